//! Choosing the difference between two runs.

use super::state::{ChangeDraft, CompareState};
use super::trials::update::add_difference;
use super::view::compared_script;
use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::tools::compare::state::CompareMsg;
use crate::tools::settings::typed::read_value;
use scenario::{Change, Comparison};
use sim::{Bounds, SettingValue, Timeline};
use view_player::Player;

pub(crate) fn handle(
    state: &mut CompareState,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: CompareMsg,
) -> Option<Effect> {
    let comparison = state.update(msg, player.playback.timeline())?;
    let script = compared_script(state, &player.playback);
    if comparison.changed(script) == *script {
        return None;
    }

    if state.trials.study().is_some() {
        add_difference(state, requests, comparison.change);
        return Some(Effect::UpdateAddress);
    }
    requests.push(Request::Compare(comparison));
    None
}

impl CompareState {
    /// Handles a message. Returns the comparison to start, once the user has confirmed one.
    pub(super) fn update(&mut self, msg: CompareMsg, timeline: &Timeline) -> Option<Comparison> {
        match msg {
            CompareMsg::Choose(change) => self.toggle(change),
            CompareMsg::TypeValue(typed) => self.draft.as_mut()?.type_value(typed),
            CompareMsg::SetFromStart(is_from_start) => {
                let draft = self.draft.as_mut()?;
                draft.is_from_start = is_from_start || !draft.change.is_live();
            }
            CompareMsg::Start => {
                let draft = self.draft.take()?;
                if draft.invalid.is_none() {
                    return Some(draft.comparison(timeline));
                }
            }
        }
        None
    }

    /// Opens the form for this difference, or closes it if it was open.
    fn toggle(&mut self, change: Change) {
        let is_open = self.draft.as_ref().is_some_and(|open| open.is_about(change));
        self.draft = if is_open { None } else { Some(ChangeDraft::of(change)) };
    }
}

impl ChangeDraft {
    /// True if the form is about the subject of this difference, whatever value was typed.
    fn is_about(&self, change: Change) -> bool {
        match (self.change, change) {
            // All rules are values of one setting, but each is a subject of its own.
            (Change::Setting(open, _), Change::Setting(other, _))
                if open.bounds != Bounds::Rules =>
            {
                open == other
            }
            (open, other) => open == other,
        }
    }

    /// Changes the value that the other run has.
    fn type_value(&mut self, typed: String) {
        let Change::Setting(setting, _) = self.change else { return };
        match read_value(setting, &typed) {
            Some(value) => {
                self.change = Change::Setting(setting, value);
                self.invalid = None;
            }
            None => self.invalid = Some(typed),
        }
    }

    /// The comparison that the form describes at the timeline's moment.
    pub(super) fn comparison(&self, timeline: &Timeline) -> Comparison {
        let from = if self.is_from_start { None } else { Some(timeline.now()) };
        let script = timeline.branch().script();

        // A remedy that is offered from the start is in effect by now.
        if let Some(now) = from
            && let Change::Setting(setting, SettingValue::Switch(_)) = self.change
            && let SettingValue::Switch(is_on) = setting.get(&script.settings_at(now))
        {
            return Comparison {
                from,
                change: Change::Setting(setting, SettingValue::Switch(!is_on)),
            };
        }

        let Change::Setting(setting, SettingValue::Rules(rules)) = self.change else {
            return Comparison { from, change: self.change };
        };

        // A rule's button names the other disabled rules too. Those that are on again by now stay on.
        let ever_off = script.disabled_rules(None);
        let still_off = script.disabled_rules(from);
        let rules = rules.iter().filter(|it| still_off.contains(*it) || !ever_off.contains(*it));
        Comparison { from, change: Change::Setting(setting, SettingValue::Rules(rules.collect())) }
    }
}
