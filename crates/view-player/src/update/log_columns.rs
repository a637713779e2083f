//! The columns of the log table, which stay in place while the run plays or steps.

use crate::panel::logs::table::LogTable;
use crate::state::player::Player;

impl Player {
    /// Remembers the columns that are shown now, before a change. The next table starts from them.
    pub fn keep_log_columns(&mut self, is_tick: bool) {
        if !self.surroundings.has_logs {
            self.log_columns.clear();
            self.log_columns_record = None;
            return;
        }

        // Most frames have no event, and so the same columns.
        let record = if is_tick { Some(self.playback.record()) } else { None };
        if is_tick && self.log_columns_record == record {
            return;
        }
        self.log_columns_record = record;

        let shown = LogTable::columns_to_keep(self);
        let compared = self.compared().and_then(|other| LogTable::columns_to_keep(&other));
        self.log_columns = shown.into_iter().chain(compared).collect();
    }
}
