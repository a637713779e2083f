//! A violation as a short story, and its replay on correct Raft.

pub(crate) mod player;
pub(crate) mod state;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::Tab;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::notice::Notice;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use playback::{Correction, Destination, RunNotice};
use raft::{Rule, RuleSet};
use scenario::{explain_difference, text};
use state::ViolationMsg;
use std::rc::Rc;
use view::ViolationView;

#[derive(Debug)]
pub(super) struct Violation;

impl Handler for Violation {
    fn id(&self) -> ToolId {
        ToolId::Violation
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::Violation(msg) = msg else { return None };
        match msg {
            ViolationMsg::ShowChain(does) => store.shows_causal_chain = does,
            ViolationMsg::ShowHandler(record) => show_handler(store, record),
            ViolationMsg::Replay => replay(store),
        }
        None
    }
}

pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.explains_violation() {
        views.violation = ViolationView::of(store).map(Rc::new);
    }
}

fn show_handler(store: &mut Store, record: u64) {
    store.seek_to(Destination::Record(record));
    store.playback.close_explanation();
    store.selected.clear();
    store.choose_in_algorithm(String::new());
    store.show_panel(Tab::Why);
}

/// Repeats the run on a new branch without its edits, or else with every rule on, up to the first difference.
fn replay(store: &mut Store) {
    let last_step = store.playback.causal_chain().and_then(|chain| chain.steps.last());
    let Some(violated_at) = last_step.map(|step| step.record.time) else {
        return replay_moment(store);
    };

    let language = store.language;
    let (correction, name) = if store.playback.edit_count() > 0 {
        (Correction::Edits, text!(language, "replay-without-edits").to_owned())
    } else {
        rules_to_enable(store)
    };

    store.player.pause();
    match store.playback.replay_with(correction, violated_at) {
        Ok(difference) => {
            store.undo_history.revision += 1;
            store.selected.clear();
            store.playback.rename(store.timeline().current(), name);

            let is_safe = store.timeline().world().violations().is_empty();
            store.notices.show(Notice::Replay(match difference {
                Some(difference) => {
                    let [before, now] = explain_difference(&difference, language);
                    text!(language, "replay-differs", now = now, before = before)
                }
                None if is_safe => text!(language, "replay-same-safe").to_owned(),
                None => text!(language, "replay-same").to_owned(),
            }));
        }
        Err(error) => store.notices.show(Notice::Run(RunNotice::ActionFailed(error))),
    }
}

/// The correction that enables the blamed rules, or all if none is blamed, with the name of its branch.
fn rules_to_enable(store: &Store) -> (Correction, String) {
    let disabled = store.timeline().branch().script().disabled_rules(None);
    let steps = store.playback.causal_chain().into_iter().flat_map(|chain| &chain.steps);
    let blamed: RuleSet = steps.filter_map(|step| Some(step.skipped_rule.as_ref()?.rule)).collect();
    if blamed.is_empty() || blamed == disabled {
        return (
            Correction::Rules(disabled),
            text!(store.language, "replay-with-rules").to_owned(),
        );
    }

    let names: Vec<&str> = blamed.iter().map(Rule::id).collect();
    (Correction::Rules(blamed), text!(store.language, "replay-with-some", rules = names.join(", ")))
}

/// Replaces the run by a corrected one at the same moment. The lesson view shows a violation at its note, without an
/// explanation or branches.
fn replay_moment(store: &mut Store) {
    let is_edited = !store.timeline().world().edits().is_empty();
    let disabled = store.timeline().branch().script().disabled_rules(None);
    let correction = if is_edited { Correction::Edits } else { Correction::Rules(disabled) };
    let mut playback = store.playback.corrected(correction);
    playback.seek_at_once(store.playback.now());
    store.replace(playback);
    store.scroll_window_to_now();
}
