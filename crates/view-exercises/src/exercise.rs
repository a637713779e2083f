//! The exercises: a template, the runs that test it first, and the steps to a correct server.

use scenario::Scenario;
use sim::Time;
use sim_user_server::COURSE;

/// An exercise.
#[derive(Debug, PartialEq, Eq)]
pub struct Exercise {
    /// The name in addresses and in the keys of its texts.
    pub name: &'static str,
    /// The initial code. Links hold a diff against it, so it never changes.
    pub template: &'static str,
    /// The moment at which the first run waits for the code.
    pub(crate) opens_at: Time,
    /// The number of the server that has to answer then; 0 if it is no single one.
    pub(crate) awaited_server: u8,
    /// The staged runs. The first is that of the button.
    runs: &'static [&'static str],
    steps: &'static str,
}

/// The opening moment and the asked server of each row of `COURSE`.
const OPENINGS: [(u64, u8); COURSE.len()] = [(109, 3), (158, 3), (688, 1), (95, 0)];

/// All exercises, in their order.
pub static EXERCISES: [Exercise; COURSE.len()] = {
    let mut all = [const { Exercise::at(0) }; COURSE.len()];
    let mut position = 1;
    while position < COURSE.len() {
        all[position] = Exercise::at(position);
        position = position + 1;
    }
    all
};

/// The correction of one mistake.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    /// The key of the mistake.
    pub(crate) key: &'static str,
    /// The lines that it replaces.
    pub(crate) old: &'static str,
    /// The lines to choose from, the right ones first.
    pub(crate) choices: Vec<&'static str>,
    /// The code after all earlier steps.
    pub(crate) before: String,
}

impl Exercise {
    /// The exercise of this row of `COURSE`.
    pub(crate) const fn at(position: usize) -> Self {
        let task = &COURSE[position];
        let (ms, asked) = OPENINGS[position];
        Self {
            name: task.alias,
            template: task.template,
            opens_at: Time::ms(ms),
            awaited_server: asked,
            runs: task.staged,
            steps: task.steps,
        }
    }

    /// The exercise of this name.
    pub(crate) fn named(name: &str) -> Option<&'static Self> {
        EXERCISES.iter().find(|exercise| exercise.name.eq_ignore_ascii_case(name))
    }

    /// The fragment of its address.
    #[must_use]
    pub fn address(&self) -> String {
        format!("{}/{}", view_player::user_code::ADDRESS, self.name)
    }

    /// The exercise after this one.
    pub(crate) fn next(&self) -> Option<&'static Self> {
        EXERCISES.iter().skip_while(|exercise| exercise.name != self.name).nth(1)
    }

    /// True if it is the whole server.
    #[must_use]
    pub const fn is_whole_server(&self) -> bool {
        self.steps.is_empty()
    }

    /// The functions of the server that are given.
    #[must_use]
    pub fn provided_code(&self) -> String {
        crate::cells::provided_code(self.template)
    }

    /// The staged runs, parsed.
    pub(crate) fn runs(&self) -> impl Iterator<Item = Scenario> {
        self.runs.iter().filter_map(|text| scenario::parse(text).ok())
    }

    /// Parses the steps. Each has a line `= KEY`, the old code after a line `<`, and each choice after a line `>`.
    pub(crate) fn steps(&self) -> impl Iterator<Item = Step> {
        let mut code = self.template.to_owned();
        self.steps.trim_end().split("\n= ").skip(1).filter_map(move |text| {
            let (key, rest) = text.split_once("\n<\n")?;
            let mut parts = rest.split("\n>\n");
            let old = parts.next()?;
            let step = Step { key, old, choices: parts.collect(), before: code.clone() };

            // The next step starts from the solution of this one.
            code = step.code_with(Step::CORRECT);
            Some(step)
        })
    }
}

impl Step {
    /// The position of the correct lines in `choices`.
    pub(crate) const CORRECT: usize = 0;

    /// The code with this choice.
    pub(crate) fn code_with(&self, choice: usize) -> String {
        self.before.replacen(self.old, self.choices.get(choice).unwrap_or(&self.old), 1)
    }

    /// The user's code with the correct lines. If they do not fit into it, the exercise's own code after this step.
    pub(crate) fn written_into(&self, code: &str) -> String {
        let has_some_already =
            self.added_lines(Self::CORRECT).lines().any(|line| code.contains(line));
        let fits = code.contains(self.old) && !has_some_already;

        match self.choices.get(Self::CORRECT) {
            Some(correct) if fits => code.replacen(self.old, correct, 1),
            Some(_) | None => self.code_with(Self::CORRECT),
        }
    }

    /// The lines that this choice adds, without their common indentation.
    pub(crate) fn added_lines(&self, choice: usize) -> String {
        let indent = &self.old[..self.old.len() - self.old.trim_start().len()];
        let lines = self.choices.get(choice).unwrap_or(&"").lines();
        let new = lines.filter(|line| !self.old.lines().any(|old| old == *line));
        new.map(|line| line.strip_prefix(indent).unwrap_or(line)).collect::<Vec<_>>().join("\n")
    }
}
