//! The search for the next record in which a line runs. It plays a copy, a little in each frame.

use super::names::parse_line;
use super::state::{LineSearch, Purpose};
use crate::state::notice::Notice;
use crate::state::player::Player;
use scenario::text;
use sim::Time;
use sim::replay::{ServerStep, run_before, step_run};
use sim_pseudocode::{Handler, LineId, Listing};

/// The maximum number of records in a search, and in one frame.
const MAX_RECORDS: u32 = 100_000;
const MAX_PER_FRAME: u32 = 1_000;

impl Player {
    pub(super) fn find_line(&mut self, name: &str, purpose: Purpose) {
        let line = match parse_line(name, self.language) {
            Ok(line) => line,
            Err(why) => return self.notices.show(Notice::BadLine(why)),
        };
        let is_by_user = matches!(purpose, Purpose::RunTo | Purpose::BackTo);
        if is_by_user || self.clip.is_none() {
            self.pace.pause();
        }
        if is_by_user {
            self.notices.dismiss();
        }

        self.choose_in_algorithm(line.to_string());
        let search =
            LineSearch { line, purpose, run: None, until: Time::NEVER, count: 0, last_hit: None };
        self.algorithm.search = Some(Box::new(search));
        if !self.playback.is_seeking() {
            self.continue_line_search();
        }
    }

    pub(super) fn continue_line_search(&mut self) {
        let Some(mut search) = self.algorithm.search.take() else { return };
        if search.run.is_none() {
            let first = self.first_searched_record(search.purpose);
            self.start_line_search(&mut search, first);
        }
        let Some(run) = &mut search.run else { return };

        let is_backwards = search.purpose == Purpose::BackTo;
        let first_shown = self.first_shown_record();
        for _ in 0..MAX_PER_FRAME {
            if is_backwards && run.world().record().number + 1 >= first_shown {
                return self.end_line_search(search);
            }
            let Some(steps) = step_run(run, self.timeline().branch().script(), search.until) else {
                return self.end_line_search(search);
            };
            search.count += 1;

            if self.has_line(&steps, search.line) {
                // A manual step includes the disk writes after its action.
                let record = run.world().record();
                let last = if run.world().settings().manual { u64::MAX } else { record.number };
                if !is_backwards {
                    return self.go_to_line(record.time, last);
                }
                search.last_hit = Some((record.time, last));
            }
        }

        if search.count >= MAX_RECORDS {
            return self.end_line_search(search);
        }
        self.algorithm.search = Some(search);
    }

    fn first_searched_record(&self, purpose: Purpose) -> u64 {
        let shown = self.playback.record();
        match purpose {
            Purpose::RunTo => shown + 1,
            Purpose::BackTo => shown.saturating_sub(u64::from(MAX_RECORDS)) + 1,
            Purpose::OpenAnywhere => self.first_shown_record(),
            Purpose::OpenFromStart => self.first_record_of_now(),
        }
    }

    /// The first record of the shown event. A manual step stands for all records of its time.
    fn first_shown_record(&self) -> u64 {
        if self.playback.is_manual() { self.first_record_of_now() } else { self.playback.record() }
    }

    fn first_record_of_now(&self) -> u64 {
        let now = self.playback.now();
        let records = self.timeline().records(now, now, 1);
        records.first().map_or(self.playback.record() + 1, |record| record.number)
    }

    fn start_line_search(&self, search: &mut LineSearch, first: u64) {
        let end = if search.purpose == Purpose::OpenAnywhere {
            self.known_or_written_end()
        } else {
            Time::NEVER
        };
        search.until = self.not_beyond_end(end);
        search.run = Some(run_before(self.timeline(), first));
        search.count = 0;
    }

    /// True if a line runs in a record with these steps, on the selected server if there is one.
    fn has_line(&self, steps: &[ServerStep], line: LineId) -> bool {
        if steps.iter().all(|step| Handler::of(step) != Some(line.handler)) {
            return false;
        }
        let selected = self.selected.server();
        let mut listings = Listing::of_record(steps).into_iter();
        listings
            .any(|listing| listing.executes(line) && selected.is_none_or(|id| id == listing.server))
    }

    fn go_to_line(&mut self, time: Time, record: u64) {
        // The preview of a selected message would take the place of the found event.
        if self.selected.message().is_some() {
            self.selected.clear();
        }
        let notice = self.playback.start_seek_within(time, record);
        self.notices.show_notice(notice);
        self.playback.show_note_at(time);
    }

    /// Goes to the line's last run, or reports that it does not run. The beginning of the run may still be to search.
    fn end_line_search(&mut self, mut search: Box<LineSearch>) {
        let LineSearch { line, count, purpose, last_hit, .. } = *search;
        if let Some((time, record)) = last_hit {
            return self.go_to_line(time, record);
        }

        let language = self.language;
        let text = match self.selected.server() {
            _ if purpose == Purpose::BackTo => {
                text!(language, "algorithm-not-before", line = line, count = count)
            }
            _ if count == 0 => text!(language, "algorithm-no-events", line = line),
            Some(server) => {
                text!(language, "algorithm-missed-on", line = line, server = server, count = count)
            }
            None => text!(language, "algorithm-missed", line = line, count = count),
        };

        match purpose {
            Purpose::RunTo | Purpose::BackTo => self.notices.show(Notice::LineMissed(text)),
            Purpose::OpenFromStart => self.notices.show(Notice::BadLine(text)),
            Purpose::OpenAnywhere => {
                search.purpose = Purpose::OpenFromStart;
                self.start_line_search(&mut search, 1);
                self.algorithm.search = Some(search);
            }
        }
    }
}
