//! Playing a second run beside the one that is shown.

use crate::frame::Names;
use crate::state::choice::Tool;
use crate::state::choosing::Choosing;
use crate::state::notice::Notice;
use crate::state::store::Store;
use playback::Remark;
use scenario::{Change, Comparison, amount};

impl Store {
    /// Opens the choice for this difference, or closes it if it was open.
    pub(crate) fn differ(&mut self, change: Change) {
        let is_open =
            self.drawer.choosing.as_ref().is_some_and(|open| match (open.change, change) {
                (Change::Setting(open, _), Change::Setting(other, amount)) => {
                    // Each rule is a value of one setting.
                    open == other
                        && (open.bounds != sim::Bounds::Rules
                            || Change::Setting(open, amount) == change)
                }
                (open, other) => open == other,
            });
        self.drawer.choosing = (!is_open).then(|| Choosing::of(change));
    }

    /// Changes the value that the other run has, as typed.
    pub(crate) fn differ_by(&mut self, typed: String) {
        let Some(open) = &mut self.drawer.choosing else { return };
        let Change::Setting(setting, _) = open.change else { return };
        match amount(setting, &typed)
            .or_else(|_| amount(setting, &super::tools::with_unit(setting, &typed)))
        {
            Ok(amount) => (open.change, open.wrong) = (Change::Setting(setting, amount), None),
            Err(_) => open.wrong = Some(typed),
        }
    }

    /// Chooses from when on the runs differ.
    pub(crate) fn differ_from_start(&mut self, is_from_start: bool) {
        if let Some(open) = &mut self.drawer.choosing {
            open.is_from_start = is_from_start || !open.change.is_live();
        }
    }

    /// Plays the chosen run beside this one.
    pub(crate) fn compare(&mut self) {
        let Some(Choosing { change, is_from_start, wrong: None }) = self.drawer.choosing.take()
        else {
            return;
        };
        self.player.pause();
        let now = self.play.now();
        match self.play.compare(Comparison { from: (!is_from_start).then_some(now), change }) {
            Ok(()) => {
                self.name_pair();
                self.past.deeds += 1;
                self.drawer.tool = Some(Tool::Compare);
            }
            Err(error) => self.notices.show(Notice::Run(Remark::NotActed(error))),
        }
    }

    /// The branch with the difference is named after it, until a person names it.
    pub(crate) fn name_pair(&mut self) {
        if let Some(id) = self.play.take_unnamed()
            && let Some(names) = Names::of(self)
        {
            self.play.rename(id, names.whole(1));
        }
    }

    /// Closes the notice, or else the warning about the comparison.
    pub(crate) fn dismiss_notice(&mut self) {
        if self.notices.shown.take().is_none() {
            self.notices.dismissed_warning = crate::frame::compare::warning(self);
        }
    }

    /// Shows the other run.
    pub(crate) fn turn_pair(&mut self) {
        if self.play.pair().is_some() {
            self.play.turn();
            self.play.forget_explanation();
            self.selected.clear();
        }
    }

    /// The result of `see` as if the other run were shown; none without another one.
    pub fn of_other<T>(&mut self, see: impl FnOnce(&Self) -> T) -> Option<T> {
        self.play.pair()?;
        // The explanation belongs to the shown run.
        let explanation = self.play.take_explanation();
        self.play.turn();
        let seen = see(self);
        self.play.turn();
        self.play.put_explanation(explanation);
        Some(seen)
    }

    /// Goes to the first difference, which the drawer explains.
    pub(crate) fn seek_difference(&mut self) {
        let found = self.play.pair().and_then(|pair| pair.parting.found());
        if let Some(at) = found.map(|found| found.at) {
            self.seek(at);
            self.drawer.tool = Some(Tool::Compare);
        }
    }
}
