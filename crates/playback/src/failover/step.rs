//! The steps of a plan in the words of a scenario. A step is all actions of one moment, except client requests.

use super::plan::Plan;
use super::trial::Trial;
use core::ops::Range;
use raft::NodeSet;
use scenario::written_among;
use sim::{OperandValue, Time, site_folds};

impl Plan {
    /// The lines at this time, each with the positions of its actions in the script.
    fn lines_at(&self, time: Time) -> Vec<(String, Range<usize>)> {
        let actions = &self.script.actions;
        let mut position = actions.partition_point(|timed| timed.at < time);
        let end = actions.partition_point(|timed| timed.at <= time);
        let folds = site_folds(&self.script, position..end);

        let mut lines = Vec::new();
        while position < end {
            let action = &actions[position].action;
            let fold = folds.iter().find(|(first, fold)| *first == position && fold.is_complete);
            let (text, count) = match fold {
                Some((_, fold)) => (fold.action.to_string(), fold.count),
                None => (written_among(action, &self.script.settings.sites), 1),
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
            trial.without_effect.iter().map(|position| self.script.actions[*position].at).collect();
        sim::sort_by_key(&mut times, |time| *time);
        times.dedup();

        let mut lines = Vec::new();
        for time in times {
            for (line, mut actions) in self.lines_at(time) {
                let is_idle = |position| {
                    trial.without_effect.contains(&position)
                        && !self.affects_all_servers(position, trial)
                };
                if actions.all(is_idle) {
                    lines.push((time, line));
                }
            }
        }
        lines
    }

    /// True if an action is part of one on all servers, such as `restart all`, of which some part had an effect.
    fn affects_all_servers(&self, position: usize, trial: &Trial) -> bool {
        let actions = &self.script.actions;
        let time = actions[position].at;
        let (verb, _) = actions[position].action.to_parts();

        let mut servers = NodeSet::EMPTY;
        let mut has_effect = false;
        let first = actions.partition_point(|timed| timed.at < time);
        for (other, timed) in (first..).zip(&actions[first..]).take_while(|(_, it)| it.at == time) {
            let (other_verb, operands) = timed.action.to_parts();
            if let [OperandValue::Server(id)] = operands[..]
                && other_verb == verb
            {
                servers.insert(id);
                has_effect |= !trial.without_effect.contains(&other);
            }
        }
        has_effect && self.script.settings.all_servers().without(servers).is_empty()
    }

    /// The step at this time, with at most so many of its lines: `crash S1; crash S2; …`.
    #[must_use]
    pub fn step_text(&self, time: Time, max_lines: usize) -> String {
        let mut lines = self.lines_at(time);
        lines.retain(|(_, actions)| {
            self.script.actions[actions.start].action.client_request().is_none()
        });
        if time == Time::ZERO {
            lines.retain(|(_, actions)| self.is_step(&self.script.actions[actions.start]));
        }

        let mut lines: Vec<String> = lines.into_iter().map(|(text, _)| text).collect();
        if lines.len() > max_lines {
            lines.truncate(max_lines);
            lines.push("…".to_owned());
        }
        lines.join("; ")
    }
}
