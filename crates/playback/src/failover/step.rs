//! The steps of a plan in the words of a scenario. A step is all actions of one moment, except client requests.

use super::plan::Plan;
use core::ops::Range;
use scenario::internal::written_among;
use sim::Time;
use sim::internal::site_folds;

impl Plan {
    /// The lines of the step at this time, each with the positions of its actions in the script.
    #[must_use]
    pub fn lines_at(&self, time: Time) -> Vec<(String, Range<usize>)> {
        let acts = &self.script.acts;
        let mut position = acts.partition_point(|timed| timed.at < time);
        let end = acts.partition_point(|timed| timed.at <= time);
        let folds = site_folds(&self.script, position..end);

        let mut lines = Vec::new();
        while position < end {
            let act = &acts[position].act;
            let fold = folds.iter().find(|(first, fold)| *first == position && fold.is_whole);
            let (text, count) = match fold {
                Some((_, fold)) => (fold.act.to_string(), fold.count),
                None => (written_among(act, &self.script.settings.sites), 1),
            };

            if act.asks().is_none() {
                lines.push((text, position..position + count));
            }
            position += count;
        }
        lines
    }

    /// The step at this time, with at most so many of its lines: `crash S1; crash S2; …`.
    #[must_use]
    pub fn step_text(&self, time: Time, max_lines: usize) -> String {
        let mut lines: Vec<String> =
            self.lines_at(time).into_iter().map(|(text, _)| text).collect();
        if lines.len() > max_lines {
            lines.truncate(max_lines);
            lines.push("…".to_owned());
        }
        lines.join("; ")
    }
}
