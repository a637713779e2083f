//! The columns of the log table, which stay in place while the run plays or steps.

use crate::panel::logs::table::LogTable;
use crate::state::player::Player;
use playback::Source;

impl<S: Source> Player<S> {
    /// Remembers the columns of the log table. True unless it has no table, or only time has passed since the last call.
    pub(super) fn keep_own_log_columns(&mut self, is_tick: bool) -> bool {
        if !self.surroundings.has_logs {
            self.log_columns.clear();
            self.log_columns_record = None;
            return false;
        }

        // The table changes only with a record, so most frames have nothing to do.
        let record = if is_tick { Some(self.playback.record()) } else { None };
        if is_tick && self.log_columns_record == record {
            return false;
        }
        self.log_columns_record = record;

        let shown = LogTable::columns_to_keep(self);
        let branch = self.playback.branch();
        self.log_columns.retain(|(other, _)| *other != branch);
        self.log_columns.extend(shown);
        true
    }
}

impl Player {
    /// Remembers the columns of both runs' log tables, so that the next ones can keep them.
    pub fn keep_log_columns(&mut self, is_tick: bool) {
        if !self.keep_own_log_columns(is_tick) {
            return;
        }

        let compared = self.compared().and_then(|other| LogTable::columns_to_keep(&other));
        let shown = self.timeline().current();
        self.log_columns.retain(|(branch, _)| *branch == shown);
        self.log_columns.extend(compared);
    }
}
