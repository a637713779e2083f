//! A violation as a short story, and its replay on correct Raft.

pub(crate) mod state;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::Tab;
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::notice::Notice;
use crate::state::store::{Handler, Request, Store};
use crate::state::tool_id::ToolId;
use playback::internal::Correction;
use playback::{Destination, Remark};
use scenario::{say, told_apart};
use state::ViolationMsg;
use std::rc::Rc;
use view::ViolationView;

#[derive(Debug)]
pub(super) struct Violation;

impl Handler for Violation {
    fn id(&self) -> ToolId {
        ToolId::Violation
    }

    fn handle(&self, store: &mut Store, intent: Intent) -> Option<Request> {
        match intent {
            Intent::Violation(ViolationMsg::ShowChain(does)) => store.shows_causal_chain = does,
            Intent::Violation(ViolationMsg::ShowHandler(record)) => show_handler(store, record),
            Intent::Msg(Msg::PlayAgain) => replay(store),
            _ => {}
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
    store.go(Destination::Record(record));
    store.play.close_explanation();
    store.selected.clear();
    store.choose_in_algorithm(String::new());
    store.show_panel(Tab::Why);
}

/// Repeats the run on a new branch without its edits, or else with every rule on, up to the first difference.
fn replay(store: &mut Store) {
    let last_step = store.play.account().and_then(|chain| chain.steps.last());
    let Some(violated_at) = last_step.map(|step| step.record.time) else {
        return replay_moment(store);
    };

    let language = store.language;
    let (correction, name) = if store.play.edit_count() > 0 {
        (Correction::Edits, say!(language, "replay-without-edits"))
    } else {
        (Correction::Rules, say!(language, "replay-with-rules"))
    };

    store.player.pause();
    match store.play.replay_with(correction, violated_at) {
        Ok(difference) => {
            store.past.revision += 1;
            store.selected.clear();
            store.play.rename(store.timeline().current(), name.to_owned());

            let is_safe = store.timeline().world().broken().is_empty();
            store.notices.show(Notice::Replay(match difference {
                Some(difference) => {
                    let [before, now] = told_apart(&difference, language);
                    say!(language, "replay-differs", now = now, before = before)
                }
                None if is_safe => say!(language, "replay-same-safe").to_owned(),
                None => say!(language, "replay-same").to_owned(),
            }));
        }
        Err(error) => store.notices.show(Notice::Run(Remark::NotActed(error))),
    }
}

/// Replaces the run by a corrected one at the same moment. The lesson view shows a violation at its note, without an
/// explanation or branches.
fn replay_moment(store: &mut Store) {
    let is_edited = !sim::internal::edits(store.timeline().world()).is_empty();
    let correction = if is_edited { Correction::Edits } else { Correction::Rules };
    let mut play = store.play.corrected(correction);
    play.leap_to(store.play.now());
    store.replace(play);
    store.window_shows_now();
}
