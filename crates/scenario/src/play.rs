//! A script being run from its beginning, for a bounded number of records.

use sim::{Record, Run, Script, Time, World};

pub(crate) struct Play<'a> {
    script: &'a Script,
    run: Run,
    max: u64,
}

impl<'a> Play<'a> {
    pub(crate) fn new(script: &'a Script, max: u64) -> Self {
        Self { script, run: Run::new(script), max }
    }

    /// The next thing that happens up to `until`.
    pub(crate) fn step(&mut self, until: Time) -> Option<&Record> {
        if self.is_exhausted() { None } else { self.run.step(self.script, until) }
    }

    /// True if the run was stopped because it has too many records or waiting messages.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.world().record().number >= self.max || self.world().has_too_many_messages()
    }

    pub(crate) const fn world(&self) -> &World {
        self.run.world()
    }
}
