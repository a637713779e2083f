//! Inserts `__at(line)` before statements, for `runtime/trail.js`.

use crate::tokens::{Token, tokens};

/// Words that continue a statement, or that a mark must not precede.
const CONTINUES: [&str; 8] =
    ["else", "case", "default", "catch", "finally", "in", "of", "instanceof"];
/// Words after which a statement continues.
const INCOMPLETE: [&str; 6] = ["const", "let", "var", "new", "in", "of"];

/// The place of the next token.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Place {
    /// The start of a block.
    First,
    /// The start of a statement, if the token is on a new line.
    Statement,
    /// The body of an `if`, `else` or loop.
    Body,
    /// The middle of a statement.
    #[default]
    Inside,
}

/// The code with a mark before each statement that begins a block, or a line within one.
pub(super) fn marked(code: &str) -> String {
    let mut text = String::new();
    let mut syntax = Syntax::default();
    let mut line = 1;
    let mut line_of_previous = 0;

    for (token, piece) in tokens(code) {
        if !matches!(token, Token::Space | Token::Comment) {
            if token == Token::Word && syntax.begins_statement(piece, line > line_of_previous) {
                // A body without braces must remain one statement. `__at` returns nothing, so the `else` branch
                // always runs.
                let mark = format!("__at({line},{})", piece == "return");
                text += &if syntax.place == Place::Body {
                    format!("if({mark});else ")
                } else {
                    mark + ";"
                };
            }
            syntax.advance(token, piece);
            line_of_previous = line;
        }

        line += piece.matches('\n').count();
        text += piece;
    }
    text
}

/// The part of JavaScript's grammar that tells where statements begin.
#[derive(Default)]
struct Syntax<'a> {
    /// Each open bracket, with the token before it.
    open_brackets: Vec<(&'a str, &'a str)>,
    previous: &'a str,
    place: Place,
    /// True between `case` or `default` and its colon.
    is_in_case_label: bool,
    /// True between the block of a `do` and its `while`.
    awaits_do_condition: bool,
}

impl<'a> Syntax<'a> {
    /// True if the innermost bracket holds statements, and not an object or an expression.
    fn is_in_block(&self) -> bool {
        matches!(
            self.open_brackets.last(),
            Some(("{", ")" | ">" | "else" | "try" | "catch" | "finally" | "do" | "case"))
        )
    }

    /// True if a statement in a block begins with this word, which is the next token.
    fn begins_statement(&self, word: &str, starts_line: bool) -> bool {
        let is_at_boundary = match self.place {
            Place::First => true,
            Place::Statement | Place::Body => starts_line,
            Place::Inside => false,
        };
        is_at_boundary && self.is_in_block() && !CONTINUES.contains(&word)
    }

    /// Moves past a token.
    fn advance(&mut self, token: Token, piece: &'a str) {
        let previous = std::mem::replace(&mut self.previous, piece);
        if matches!(piece, "case" | "default") && previous != "." && self.is_in_block() {
            self.is_in_case_label = true;
        }

        self.place = match piece {
            "(" | "[" | "{" => {
                self.open_brackets.push((piece, previous));
                Place::First
            }
            ")" | "]" | "}" => self.close_bracket(),
            // No body follows the condition of a `do`, so this `while` is hidden from `close_bracket`.
            "while" if self.awaits_do_condition => {
                self.awaits_do_condition = false;
                self.previous = "";
                Place::Inside
            }
            // After a label, a brace opens a block and not an object.
            ":" if self.is_in_case_label => {
                self.is_in_case_label = false;
                self.previous = "case";
                Place::First
            }
            "else" => Place::Body,
            ";" => Place::Statement,
            // `++` and `--` can end a statement.
            "+" | "-" if previous == piece => Place::Statement,
            _ if token == Token::Punctuation || INCOMPLETE.contains(&piece) => Place::Inside,
            _ => Place::Statement,
        };
    }

    /// Closes the innermost bracket, and returns the place after it.
    fn close_bracket(&mut self) -> Place {
        match self.open_brackets.pop() {
            Some(("(", "if" | "for" | "while")) => Place::Body,
            Some(("{", "do")) => {
                self.awaits_do_condition = true;
                Place::Inside
            }
            Some(_) | None => Place::Statement,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_precedes_exactly_the_statements() {
        // `@` is the place of a mark, and `#` that of a mark in a body without braces.
        for expected in [
            "s({\nf() {\n@let a = b ||\nc // {\n@if (a)\n#d('{')\nelse\n#e()\n@g({\nh: 1 })\n},\ni: 2})",
            "class A {\nx = 1\nf() { @g(/[{/]'/) }\n}",
            "f(() => {\n@do {\n@a()\n}\nwhile (b)\n@const c = `${`(`}\nd`\n})",
            "f(() => {\n@switch (a) {\ncase 1: @b()\ncase 2: {\n@c(d ? e :\nf)\n}\n}\n})",
        ] {
            let lines = expected.lines().zip(1..).map(|(text, line)| {
                let mark = format!("__at({line},false)");
                text.replace('@', &format!("{mark};")).replace('#', &format!("if({mark});else "))
            });
            assert_eq!(
                marked(&expected.replace(['@', '#'], "")),
                lines.collect::<Vec<_>>().join("\n")
            );
        }
    }
}
