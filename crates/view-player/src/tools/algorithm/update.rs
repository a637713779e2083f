//! Choosing a line, and striking it out.

use super::names::parse_line;
use super::state::{AlgorithmMsg, Subject};
use crate::state::notice::Notice;
use crate::state::player::Player;
use playback::Destination;
use raft::Rule;
use sim::{Action, Record, SettingValue};
use sim_pseudocode::Handler;

impl Player {
    pub(super) fn handle_algorithm_msg(&mut self, msg: AlgorithmMsg) {
        match msg {
            AlgorithmMsg::Choose(name) => self.choose_line(name),
            AlgorithmMsg::Validate => self.validate_chosen_line(),
            AlgorithmMsg::Point(line) => self.algorithm.highlight = line,
            AlgorithmMsg::Find(name, purpose) => self.find_line(&name, purpose),
            AlgorithmMsg::Continue => self.continue_line_search(),
            AlgorithmMsg::Switch(rule) => self.switch_rule(rule),
        }
    }

    /// The handler that is chosen, or that has the chosen line.
    pub(super) fn chosen_handler(&self) -> Option<Handler> {
        Handler::from_id(self.algorithm.chosen.split('.').next()?)
    }

    /// A playing run stops at the event whose line was clicked.
    fn choose_line(&mut self, name: String) {
        if let Some((_, record)) = self.algorithm.held
            && name.contains('.')
            && !self.playback.is_manual()
        {
            self.seek_to(Destination::Record(record));
        }
        self.pace.pause();
        self.choose_in_algorithm(name);
    }

    fn validate_chosen_line(&mut self) {
        let name = &self.algorithm.chosen;
        if !name.is_empty()
            && Handler::from_id(name).is_none()
            && let Err(why) = parse_line(name, self.language)
        {
            self.algorithm.chosen.clear();
            self.notices.show(Notice::BadLine(why));
        }
    }

    /// Switches a rule, and lets the shown event happen again. A handler without values has no event, and that of a
    /// preview is still to come.
    fn switch_rule(&mut self, rule: Rule) {
        self.pace.pause();
        let event = self.replayed();
        let handler = self.chosen_handler();
        let mut listings = event.iter().flat_map(|(_, listings)| listings);
        let has_values = listings.any(|listing| handler.is_none_or(|it| it == listing.handler));
        let is_preview = matches!(self.algorithm_subject(), Subject::Preview(..));

        match event.first() {
            Some((record, _)) if has_values && !is_preview => self.switch_before(rule, record),
            _ => _ = self.act_all(self.switching(rule)),
        }
    }

    fn switch_before(&mut self, rule: Rule, record: &Record) {
        let (time, last) = self.playback.destination();
        self.seek_to(Destination::Record(record.number - 1));

        if self.playback.is_manual() {
            if self.act_all(self.switching(rule).into_iter().chain(record.action().cloned())) {
                return;
            }
        } else {
            self.playback.seek_within(record.time, record.number - 1);
            if self.act_all(self.switching(rule)) {
                return self.seek_to(Destination::Next);
            }
        }
        self.playback.seek_within(time, last);
    }

    /// The action that disables a rule now, or enables it again.
    fn switching(&self, rule: Rule) -> Option<Action> {
        let off = self.timeline().world().settings().raft.off;
        let rules = if off.contains(rule) { off.without(rule) } else { off.with(rule) };
        sim::set("rules off", SettingValue::Rules(rules))
    }
}
