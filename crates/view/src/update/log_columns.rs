//! The columns of the log table, which stay in place while the run plays or steps.

use crate::panel::logs::table::LogTable;
use crate::state::store::Store;

impl Store {
    /// Remembers the columns that are shown now, before a change. The next table starts from them.
    pub(crate) fn keep_log_columns(&mut self, is_tick: bool) {
        // Most frames have no event, and so the same columns.
        let record = if is_tick { Some(self.playback.record()) } else { None };
        if is_tick && self.log_columns_record == record {
            return;
        }
        self.log_columns_record = record;

        let shown = LogTable::columns_to_keep(self);
        let compared = self.with_other_run(LogTable::columns_to_keep).flatten();
        self.log_columns = shown.into_iter().chain(compared).collect();
    }
}
