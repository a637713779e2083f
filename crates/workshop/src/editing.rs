//! The changes of the code, by keys and by buttons. No button loses what a person wrote.

use crate::dots::Dots;
use crate::state::{Phase, Request, Workshop};
use own::tokens::tokens;

impl Workshop {
    pub(crate) fn type_into(&mut self, place: usize, text: &str, out: &mut Vec<Request>) {
        let text = plain(text);
        if self.cells.is_file(&text) {
            self.replace(&text, out);
            self.written.clear();
            self.cells.open(1, false);
            out.push(Request::Caret(1));
        } else if let Some(cell) = self.cells.get_mut(place) {
            cell.text = text;
            self.edit(&self.cells.code(), out);
        }
    }

    /// Puts an empty line before this one, and the caret into it.
    pub(crate) fn insert(&mut self, line: u32, out: &mut Vec<Request>) {
        let mut lines: Vec<&str> = self.code.split('\n').collect();
        lines.insert((line.saturating_sub(1) as usize).min(lines.len()), "");
        self.edit(&lines.join("\n"), out);
        self.edition += 1;
        self.cells.open(line, false);
        out.push(Request::Caret(line));
    }

    pub(crate) fn edit(&mut self, code: &str, out: &mut Vec<Request>) {
        self.code = plain(code);
        self.cells.follow(&self.code, self.exercise.is_whole());
        // The dots are about the code as it was.
        (self.typo, self.link, self.hunt.dots) = (None, None, Dots::default());
        if self.failure().is_none() && self.phase != Phase::Write {
            self.phase = Phase::Write;
            self.rewind();
        }
        out.push(Request::Work(Vec::new()));
        // The code of a link never replaces one's own.
        self.is_borrowed &= self.kept.code.is_some();
        if self.is_borrowed {
            out.extend(self.fragment().map(Request::Address));
        } else {
            self.kept.code = Some(self.code.clone());
            out.extend([
                Request::Keep(self.kept.clone()),
                Request::Address(self.exercise.address()),
            ]);
        }
    }

    pub(crate) fn replace(&mut self, code: &str, out: &mut Vec<Request>) {
        // A text that a button wrote never takes the place of one that a person wrote.
        if code != self.code && self.code != self.written {
            self.undo = Some(self.code.clone());
        }
        self.edit(code, out);
        self.written.clone_from(&self.code);
        self.edition += 1;
    }

    /// Brings the earlier code back, and keeps this one if a person wrote it.
    pub(crate) fn swap(&mut self, out: &mut Vec<Request>) {
        if let Some(code) = self.undo.take() {
            self.replace(&code, out);
            self.written.clear();
        }
    }

    /// The code with the word that is meant in the place of the misspelt one.
    pub(crate) fn corrected(&self) -> Option<String> {
        let (wrong, right) = self.failure()?.correction()?;
        // `this.server` is misspelt, and `server({` is not.
        let (is_field, mut last) = (self.code.contains(&format!(".{wrong}")), "");
        let correct = |(_, piece)| {
            let is_in_place = core::mem::replace(&mut last, piece) == "." || !is_field;
            if is_in_place && piece.trim_matches(['"', '\'']) == wrong {
                piece.replace(wrong, right)
            } else {
                piece.to_owned()
            }
        };
        Some(tokens(&self.code).map(correct).collect()).filter(|code| *code != self.code)
    }
}

/// The text with the line ends and the quotes that JavaScript has here.
fn plain(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    text.replace(['“', '”'], "\"").replace(['‘', '’'], "'")
}
