//! Edits of the code, by typing and by buttons. No button loses what the user wrote.

use crate::dots::Dots;
use crate::state::{Phase, Request, Workshop};
use sim_js::normalized;
use sim_js::tokens::tokens;

/// The cell position in `Msg::Type` that stands for the whole file.
pub const WHOLE_FILE: usize = usize::MAX;
/// The number of bytes from which one deletion or paste counts as replacing the code.
const LARGE_EDIT: usize = 200;

/// Adds a version to those that `Msg::Undo` brings back.
pub fn archive(workshop: &mut Workshop, code: &str) {
    if !code.trim().is_empty() && code != workshop.exercise.template {
        workshop.earlier.retain(|version| version != code);
        workshop.earlier.push(code.to_owned());
    }
}

/// The earlier versions of the code, oldest first.
#[must_use]
pub fn earlier(workshop: &Workshop) -> &[String] {
    &workshop.earlier
}

/// Takes over the code that another tab has stored. The code of a link stays in view.
pub fn follow(workshop: &mut Workshop, code: String) -> Vec<Request> {
    let mut requests = Vec::new();
    let is_new = workshop.kept.code.as_ref() != Some(&code);
    workshop.kept.code = Some(code.clone());

    if is_new && !workshop.is_from_link {
        // The other tab archives what it replaces, unless it never saw this tab's code.
        if workshop.is_unsaved {
            archive(workshop, &workshop.code.clone());
        }
        workshop.edit(&code, &mut requests);
        workshop.edition += 1;
        // Writing it back would overwrite that tab's next keystroke.
        requests.retain(|request| !matches!(request, Request::Keep(_)));
    }
    requests
}

/// Notes whether the browser could store the code.
pub const fn set_saved(workshop: &mut Workshop, is_saved: bool) {
    workshop.is_unsaved = !is_saved;
}

/// The length of the part of `old` that an edit has replaced.
fn replaced_length(old: &str, new: &str) -> usize {
    let head = old.bytes().zip(new.bytes()).take_while(|(a, b)| a == b).count();
    let tail = old.bytes().rev().zip(new.bytes().rev()).take_while(|(a, b)| a == b).count();
    old.len().saturating_sub(head + tail)
}

impl Workshop {
    /// Sets the text of the cell at this position, or of the [`WHOLE_FILE`].
    pub(crate) fn type_into(&mut self, position: usize, text: &str, out: &mut Vec<Request>) {
        if position == WHOLE_FILE {
            // Indenting a block is a large edit too, but loses no line.
            let is_large = replaced_length(&self.code, text) >= LARGE_EDIT;
            if is_large && self.code.lines().any(|line| !text.contains(line.trim())) {
                archive(self, &self.code.clone());
            }

            self.cells.retype(text, self.exercise.is_whole());
            return self.edit(text, out);
        }

        let text = normalized(text);
        if self.cells.is_file(&text) {
            self.replace(&text, out);

            // Pasted code is the user's own, so the next replacement must archive it.
            self.written.clear();
            self.cells.open(1);
            out.push(Request::Caret(1));
        } else if let Some(cell) = self.cells.get_mut(position) {
            cell.text = text;
            self.edit(&self.cells.code(), out);
        }
    }

    /// Puts an empty line before this one, and the caret into it.
    pub(crate) fn insert(&mut self, line: u32, out: &mut Vec<Request>) {
        let mut lines: Vec<&str> = self.code.split('\n').collect();
        let index = (line.saturating_sub(1) as usize).min(lines.len());
        lines.insert(index, "");

        self.edit(&lines.join("\n"), out);
        self.edition += 1;
        self.cells.open(line);
        out.push(Request::Caret(line));
    }

    /// Sets the code, discards the results of the previous code, and saves it.
    pub(crate) fn edit(&mut self, code: &str, out: &mut Vec<Request>) {
        self.code = code.to_owned();
        self.keeps_vote = false;
        self.cells.set_code(&self.code, self.exercise.is_whole());

        // These results describe the previous code.
        self.syntax_error = None;
        self.link = None;
        self.search.dots = Dots::default();
        if self.failure().is_none() && self.phase != Phase::Editing {
            self.phase = Phase::Editing;
            self.rewind();
        }

        // An empty list of jobs terminates the workers.
        out.push(Request::Work(Vec::new()));

        // Code from a link never replaces the user's saved code. If nothing is saved yet, it becomes the user's own.
        self.is_from_link &= self.kept.code.is_some();
        if self.is_from_link {
            out.extend(self.fragment().map(Request::Address));
        } else {
            self.kept.code = Some(self.code.clone());
            out.extend([
                Request::Keep(self.kept.clone()),
                Request::Address(self.exercise.address()),
            ]);
        }
    }

    /// Replaces the code by that of a button or a file. Undo brings the old code back.
    pub(crate) fn replace(&mut self, code: &str, out: &mut Vec<Request>) {
        // Only code that the user wrote is archived, so that generated versions cannot push it out.
        if code != self.code && self.code != self.written {
            archive(self, &self.code.clone());
        }

        self.edit(&normalized(code), out);
        self.written.clone_from(&self.code);
        self.edition += 1;
    }

    /// Brings the last earlier version back. This one becomes the oldest if the user wrote it, so that
    /// repeating the step visits all of them.
    pub(crate) fn restore_earlier(&mut self, out: &mut Vec<Request>) {
        self.earlier.retain(|it| *it != self.code);
        if let Some(code) = self.earlier.pop() {
            let before = self.earlier.len();
            self.replace(&code, out);
            self.earlier.rotate_left(before);
            self.written.clear();
        }
    }

    /// The code with the misspelt word corrected; none if the failure suggests no correction.
    pub(crate) fn corrected(&self) -> Option<String> {
        let (misspelt, intended) = self.failure()?.correction()?;
        let blamed_line = self.blamed_line()? as usize;
        // If the word occurs after a dot, only those occurrences are corrected: `this.server`, but not `server({`.
        let is_field = self.code.contains(&format!(".{misspelt}"));

        let mut corrected = String::new();
        let mut previous = "";
        let mut line = 1;
        for (_, token) in tokens(&self.code) {
            line += token.matches('\n').count();
            let follows_dot = previous == ".";
            previous = token;

            // A name without its `this.` may be a key or a local variable in other lines.
            let is_candidate = if intended.starts_with("this.") {
                line == blamed_line && !follows_dot
            } else {
                follows_dot || !is_field
            };
            if is_candidate && token.trim_matches(['"', '\'']) == misspelt {
                corrected += &token.replace(misspelt, intended);
            } else {
                corrected += token;
            }
        }

        if corrected == self.code { None } else { Some(corrected) }
    }
}
