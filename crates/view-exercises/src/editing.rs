//! Edits of the code, by typing and by buttons. No button loses what the user wrote.

use crate::dots::Dots;
use crate::state::{Effect, ExerciseState, Phase};
use sim_user_server::normalized;
use sim_user_server::tokens::tokens;

/// The cell position in `Msg::TypeRequest` that stands for the whole file.
pub const WHOLE_FILE: usize = usize::MAX;
/// The number of bytes from which one deletion or paste counts as replacing the code.
const LARGE_EDIT: usize = 200;

/// Adds a version to those that `Msg::Undo` brings back.
pub fn archive(state: &mut ExerciseState, code: &str) {
    if !code.trim().is_empty() && code != state.exercise.template {
        state.earlier.retain(|version| version != code);
        state.earlier.push(code.to_owned());
    }
}

/// The earlier versions of the code, oldest first.
#[must_use]
pub fn earlier(state: &ExerciseState) -> &[String] {
    &state.earlier
}

/// Takes over the code that another tab has stored. The code of a link stays in view.
pub fn follow(state: &mut ExerciseState, code: String) -> Vec<Effect> {
    let mut requests = Vec::new();
    let is_new = state.saved.code.as_ref() != Some(&code);
    state.saved.code = Some(code.clone());

    if is_new && !state.is_from_link {
        // The other tab archives what it replaces, unless it never saw this tab's code.
        if state.is_unsaved {
            archive(state, &state.code.clone());
        }
        state.edit(&code, &mut requests);
        state.revision += 1;
        // Writing it back would overwrite that tab's next keystroke.
        requests.retain(|request| !matches!(request, Effect::Save(_)));
    }
    requests
}

/// Notes whether the browser could store the code.
pub const fn set_saved(state: &mut ExerciseState, is_saved: bool) {
    state.is_unsaved = !is_saved;
}

/// The length of the part of `old` that an edit has replaced.
fn replaced_length(old: &str, new: &str) -> usize {
    let head = old.bytes().zip(new.bytes()).take_while(|(a, b)| a == b).count();
    let tail = old.bytes().rev().zip(new.bytes().rev()).take_while(|(a, b)| a == b).count();
    old.len().saturating_sub(head + tail)
}

impl ExerciseState {
    /// Sets the text of the cell at this position, or of the [`WHOLE_FILE`].
    pub(crate) fn type_into(&mut self, position: usize, text: &str, out: &mut Vec<Effect>) {
        if position == WHOLE_FILE {
            // Indenting a block is a large edit too, but loses no line.
            let is_large = replaced_length(&self.code, text) >= LARGE_EDIT;
            if is_large && self.code.lines().any(|line| !text.contains(line.trim())) {
                archive(self, &self.code.clone());
            }

            self.cells.retype(text, self.exercise.is_whole_server());
            return self.edit(text, out);
        }

        let text = normalized(text);
        if self.cells.is_file(&text) {
            self.replace(&text, out);

            // Pasted code is the user's own, so the next replacement must archive it.
            self.inserted_code.clear();
            self.cells.open(1);
            out.push(Effect::MoveCaret(1));
        } else if let Some(cell) = self.cells.get_mut(position) {
            cell.text = text;
            self.edit(&self.cells.code(), out);
        }
    }

    /// Puts an empty line before this one, and the caret into it.
    pub(crate) fn insert(&mut self, line: u32, out: &mut Vec<Effect>) {
        let mut lines: Vec<&str> = self.code.split('\n').collect();
        let index = (line.saturating_sub(1) as usize).min(lines.len());
        lines.insert(index, "");

        self.edit(&lines.join("\n"), out);
        self.revision += 1;
        self.cells.open(line);
        out.push(Effect::MoveCaret(line));
    }

    /// Sets the code, discards the results of the previous code, and saves it.
    pub(crate) fn edit(&mut self, code: &str, out: &mut Vec<Effect>) {
        self.code = code.to_owned();
        self.keeps_vote = false;
        self.cells.set_code(&self.code, self.exercise.is_whole_server());

        // These results describe the previous code.
        self.syntax_error = None;
        self.link = None;
        self.search.dots = Dots::default();
        if self.failure().is_none() && self.phase != Phase::Editing {
            self.phase = Phase::Editing;
            self.rewind();
        }

        // An empty list of jobs terminates the workers.
        out.push(Effect::StartWorkers(Vec::new()));

        // Code from a link never replaces the user's saved code. If nothing is saved yet, it becomes the user's own.
        self.is_from_link &= self.saved.code.is_some();
        if self.is_from_link {
            out.extend(self.fragment().map(Effect::UpdateAddress));
        } else {
            self.saved.code = Some(self.code.clone());
            out.extend([
                Effect::Save(self.saved.clone()),
                Effect::UpdateAddress(self.exercise.address()),
            ]);
        }
    }

    /// Replaces the code by that of a button or a file. Undo brings the old code back.
    pub(crate) fn replace(&mut self, code: &str, out: &mut Vec<Effect>) {
        // Only code that the user wrote is archived, so that generated versions cannot push it out.
        if code != self.code && self.code != self.inserted_code {
            archive(self, &self.code.clone());
        }

        self.edit(&normalized(code), out);
        self.inserted_code.clone_from(&self.code);
        self.revision += 1;
    }

    /// Brings the last earlier version back. This one becomes the oldest if the user wrote it, so that
    /// repeating the step visits all of them.
    pub(crate) fn restore_earlier(&mut self, out: &mut Vec<Effect>) {
        self.earlier.retain(|it| *it != self.code);
        if let Some(code) = self.earlier.pop() {
            let before = self.earlier.len();
            self.replace(&code, out);
            self.earlier.rotate_left(before);
            self.inserted_code.clear();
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
