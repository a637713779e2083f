//! The steps of a plan in the words of a scenario. A step is all actions of one moment, except client requests.

use super::plan::Plan;
use super::trial::Trial;
use core::ops::Range;
use raft::NodeSet;
use scenario::written_among;
use sim::{Time, Value, site_folds};

impl Plan {
    /// The lines at this time, each with the positions of its actions in the script.
    fn lines_at(&self, time: Time) -> Vec<(String, Range<usize>)> {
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

            lines.push((text, position..position + count));
            position += count;
        }
        lines
    }

    /// The lines that had no effect in a trial, in order, each with its time.
    #[must_use]
    pub(crate) fn lines_without_effect(&self, trial: &Trial) -> Vec<(Time, String)> {
        let mut times: Vec<Time> =
            trial.without_effect.iter().map(|position| self.script.acts[*position].at).collect();
        sim::ascend(&mut times, |time| *time);
        times.dedup();

        let mut lines = Vec::new();
        for time in times {
            for (line, mut actions) in self.lines_at(time) {
                let is_idle = |position| {
                    trial.without_effect.contains(&position) && !self.acts_on_all(position, trial)
                };
                if actions.all(is_idle) {
                    lines.push((time, line));
                }
            }
        }
        lines
    }

    /// True if an action is part of one on all servers, such as `restart all`, of which some part had an effect.
    fn acts_on_all(&self, position: usize, trial: &Trial) -> bool {
        let acts = &self.script.acts;
        let time = acts[position].at;
        let (verb, _) = acts[position].act.apart();

        let mut servers = NodeSet::EMPTY;
        let mut has_effect = false;
        let first = acts.partition_point(|timed| timed.at < time);
        for (other, timed) in (first..).zip(&acts[first..]).take_while(|(_, it)| it.at == time) {
            let (other_verb, operands) = timed.act.apart();
            if let [Value::Server(id)] = operands[..]
                && other_verb == verb
            {
                servers.insert(id);
                has_effect |= !trial.without_effect.contains(&other);
            }
        }
        has_effect && self.script.settings.all().without(servers).is_empty()
    }

    /// The step at this time, with at most so many of its lines: `crash S1; crash S2; …`.
    #[must_use]
    pub fn step_text(&self, time: Time, max_lines: usize) -> String {
        let mut lines = self.lines_at(time);
        lines.retain(|(_, actions)| self.script.acts[actions.start].act.asks().is_none());
        if time == Time::ZERO {
            lines.retain(|(_, actions)| self.is_step(&self.script.acts[actions.start]));
        }

        let mut lines: Vec<String> = lines.into_iter().map(|(text, _)| text).collect();
        if lines.len() > max_lines {
            lines.truncate(max_lines);
            lines.push("…".to_owned());
        }
        lines.join("; ")
    }
}
