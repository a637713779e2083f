//! Inserts `__at(line)` before statements, for `runtime/trail.js`.

use crate::tokens::{Token, tokens};

/// Words that continue a statement, or that a mark must not precede.
const CONTINUES: [&str; 8] =
    ["else", "case", "default", "catch", "finally", "in", "of", "instanceof"];
/// Words after which a statement continues.
const INCOMPLETE: [&str; 6] = ["const", "let", "var", "new", "in", "of"];

/// The place of the next token.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// The start of a block.
    First,
    /// The start of a statement, if the token is on a new line.
    Statement,
    /// The body of an `if`, `else` or loop.
    Body,
    Inside,
}

/// The code with a mark before each statement that begins a block, or a line within one.
pub(super) fn marked(code: &str) -> String {
    let mut text = String::new();
    // Each open bracket, with the token before it.
    let mut open_brackets: Vec<(&str, &str)> = Vec::new();
    let mut line = 1;
    let mut last_line = 0;
    let mut previous = "";
    let mut place = Place::Inside;
    let mut is_case = false;
    let mut ends_do = false;

    for (token, piece) in tokens(code) {
        if !matches!(token, Token::Space | Token::Comment) {
            let is_in_block = matches!(
                open_brackets.last(),
                Some(("{", ")" | ">" | "else" | "try" | "catch" | "finally" | "do" | "case"))
            );
            let begins_statement =
                place == Place::First || place != Place::Inside && last_line < line;
            if token == Token::Word
                && begins_statement
                && is_in_block
                && !CONTINUES.contains(&piece)
            {
                let mark = format!("__at({line},{})", piece == "return");
                text +=
                    &if place == Place::Body { format!("if({mark});else ") } else { mark + ";" };
            }

            let mut current = piece;
            place = match piece {
                "(" | "[" | "{" => {
                    open_brackets.push((piece, previous));
                    Place::First
                }
                ")" | "]" | "}" => match open_brackets.pop() {
                    Some(("(", "if" | "for" | "while")) => Place::Body,
                    Some(("{", "do")) => {
                        ends_do = true;
                        Place::Inside
                    }
                    Some(_) | None => Place::Statement,
                },
                "while" if std::mem::take(&mut ends_do) => {
                    current = "";
                    Place::Inside
                }
                ":" if std::mem::take(&mut is_case) => {
                    current = "case";
                    Place::First
                }
                "else" => Place::Body,
                "+" | "-" if previous == piece => Place::Statement,
                _ if piece == ";" || token != Token::Sign && !INCOMPLETE.contains(&piece) => {
                    Place::Statement
                }
                _ => Place::Inside,
            };

            is_case |= is_in_block && previous != "." && ["case", "default"].contains(&piece);
            previous = current;
            last_line = line;
        }

        line += piece.matches('\n').count();
        text += piece;
    }
    text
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
