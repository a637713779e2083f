//! Choosing the difference between two runs.

use super::state::Choosing;
use crate::state::choice::Tool;
use crate::state::notice::Notice;
use crate::state::store::Store;
use playback::Remark;
use scenario::{Change, Comparison, amount};

impl Store {
    /// Opens the choice for this difference, or closes it if it was open.
    pub(super) fn differ(&mut self, change: Change) {
        let is_open = self.choosing.as_ref().is_some_and(|open| match (open.change, change) {
            (Change::Setting(open, _), Change::Setting(other, amount)) => {
                // Each rule is a value of one setting.
                open == other
                    && (open.bounds != sim::Bounds::Rules
                        || Change::Setting(open, amount) == change)
            }
            (open, other) => open == other,
        });
        self.choosing = (!is_open).then(|| Choosing::of(change));
    }

    /// Changes the value that the other run has, as typed.
    pub(super) fn differ_by(&mut self, typed: String) {
        let Some(open) = &mut self.choosing else { return };
        let Change::Setting(setting, _) = open.change else { return };
        match amount(setting, &typed).or_else(|_| {
            amount(setting, &crate::tools::settings::update::with_unit(setting, &typed))
        }) {
            Ok(amount) => (open.change, open.wrong) = (Change::Setting(setting, amount), None),
            Err(_) => open.wrong = Some(typed),
        }
    }

    /// Chooses from when on the runs differ.
    pub(super) fn differ_from_start(&mut self, is_from_start: bool) {
        if let Some(open) = &mut self.choosing {
            open.is_from_start = is_from_start || !open.change.is_live();
        }
    }

    /// Plays the chosen run beside this one.
    pub(super) fn compare(&mut self) {
        let Some(Choosing { change, is_from_start, wrong: None }) = self.choosing.take() else {
            return;
        };
        self.player.pause();
        let now = self.play.now();
        match self.play.compare(Comparison { from: (!is_from_start).then_some(now), change }) {
            Ok(()) => {
                self.name_pair();
                self.past.revision += 1;
                self.drawer.tool = Some(Tool::Compare);
                // Until the runs differ, the comparison has nothing to show.
                if let Some(at) = self.play.find_difference().filter(|at| now < *at) {
                    self.seek(at);
                }
            }
            Err(error) => self.notices.show(Notice::Run(Remark::NotActed(error))),
        }
    }
}
