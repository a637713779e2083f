//! The lines that ran in one event, and the values that they could have used.

use crate::program::OwnServer;
use crate::tokens::{Token, tokens};
use raft::{NodeId, NodeSet};
use sim::{Run, Script, Time};

/// The course of one event through somebody's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trail {
    /// The lines at which a statement began, in their order.
    pub lines: Vec<u32>,
    /// The last line that changed the watched field.
    pub changed: Option<u32>,
    /// The arguments and the fields before the event: `this.votedFor`, `null`. The sender is `from`.
    pub knew: Vec<(String, String)>,
}

impl Trail {
    /// Plays a script again with a mark before each statement, and watches a field in this record. None
    /// if the marks change the run, which is compared with the script's own.
    #[must_use]
    pub fn of(code: &str, script: &Script, record: u64, field: &str) -> Option<Self> {
        let server = OwnServer::load_blind(&marked(code)).ok()?;
        let mut watched = script.clone();
        watched.settings.own = Some(server.on(NodeSet::first(NodeId::MAX)));
        let (mut run, mut plain) = (Run::new(&watched), Run::new(script));
        let mut play = || {
            while run.world().record().number < record {
                if run.world().record().number + 1 == record {
                    server.with(|engine| engine.ask("__watch", field)).ok()?;
                }
                run.step(&watched, Time::NEVER).and(plain.step(script, Time::NEVER))?;
            }
            let is_same = run.world().digest() == plain.world().digest();
            server.with(|engine| engine.ask("__trail", "")).ok().filter(|_| is_same)
        };
        let report = play();
        server.unload();
        let report = report?;
        let mut parts = report.lines();
        Some(Self {
            changed: parts.next()?.parse().ok().filter(|line| 0 < *line),
            lines: parts.next()?.split(' ').filter_map(|line| line.parse().ok()).collect(),
            knew: parts
                .filter_map(|it| it.split_once(' '))
                .map(|(name, value)| (name.into(), value.into()))
                .collect(),
        })
    }
}

/// The code with `__at(line);` before each statement that begins a line within a block.
fn marked(code: &str) -> String {
    const GO_ON: [&str; 7] = ["else", "case", "default", "catch", "finally", "in", "instanceof"];
    let mut text = String::new();
    // Each open bracket, with the token before it.
    let mut open: Vec<(&str, &str)> = Vec::new();
    let (mut line, mut last_line, mut last, mut may_begin) = (1, 0, "", false);
    for (token, piece) in tokens(code) {
        if !matches!(token, Token::Space | Token::Comment) {
            let is_in_block =
                matches!(open.last(), Some(("{", ")" | ">" | "else" | "try" | "finally")));
            if token == Token::Word
                && last_line < line
                && may_begin
                && is_in_block
                && !GO_ON.contains(&piece)
            {
                text += &format!("__at({line});");
            }
            may_begin = match piece {
                "(" | "[" | "{" => {
                    open.push((piece, last));
                    true
                }
                ")" | "]" | "}" => !matches!(open.pop(), Some((_, "if" | "for" | "while" | "do"))),
                "+" | "-" => last == piece,
                _ => piece == ";" || token != Token::Sign && piece != "else",
            };
            (last, last_line) = (piece, line);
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
    fn a_mark_stands_only_where_a_statement_begins() {
        let code = "s({\nf() {\nlet a = b ||\nc // {\nif (a)\nd('{')\nelse\ne()\nreturn {\ng: 1 }\n},\nh: 2})";
        let marked = marked(code);
        let lines: Vec<&str> = marked.lines().filter(|line| line.contains("__at")).collect();
        assert_eq!(lines, ["__at(3);let a = b ||", "__at(5);if (a)", "__at(9);return {"]);
    }
}
