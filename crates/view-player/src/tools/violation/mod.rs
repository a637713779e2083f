//! A violation as a short story, and its replay on correct Raft.

pub(crate) mod player;
pub(crate) mod state;
pub(crate) mod view;

use crate::state::choice::Tab;
use crate::state::msg::PlayerMsg;
use crate::state::notice::Notice;
use crate::state::player::{AnyPlayer, Handler, Player};
use crate::tools::violation::view::ViolationView;
use playback::{Correction, Destination, RunNotice};
use raft::{Rule, RuleSet};
use scenario::{explain_difference, text};
use state::ViolationMsg;

#[derive(Debug)]
pub(super) struct Violation;

impl Handler for Violation {
    fn handle(&self, player: &mut Player, msg: PlayerMsg) {
        let PlayerMsg::Violation(msg) = msg else { return };
        match msg {
            ViolationMsg::ShowChain(does) => player.shows_causal_chain = does,
            ViolationMsg::ShowHandler(record) => show_handler(player, record),
            ViolationMsg::Replay => replay(player),
        }
    }
}

pub(super) fn view(player: &AnyPlayer) -> Option<ViolationView> {
    if player.playback.explains_violation() { ViolationView::of(player) } else { None }
}

fn show_handler(player: &mut Player, record: u64) {
    player.seek_to(Destination::Record(record));
    player.playback.close_explanation();
    player.selected.clear();
    player.choose_in_algorithm(String::new());
    player.show_panel(Tab::Why);
}

/// Repeats the run on a new branch without its edits, or else with every rule on, up to the first difference.
fn replay(player: &mut Player) {
    let last_step = player.playback.causal_chain().and_then(|chain| chain.steps.last());
    let Some(violated_at) = last_step.map(|step| step.record.time) else {
        return replay_moment(player);
    };

    let language = player.language;
    let (correction, name) = if player.playback.edit_count() > 0 {
        (Correction::Edits, text!(language, "replay-without-edits").to_owned())
    } else {
        rules_to_enable(player)
    };

    player.pace.pause();
    match player.playback.replay_with(correction, violated_at) {
        Ok(difference) => {
            player.revision += 1;
            player.selected.clear();
            player.playback.rename(player.timeline().current(), name);

            let is_safe = player.timeline().world().violations().is_empty();
            player.notices.show(Notice::Replay(match difference {
                Some(difference) => {
                    let [before, now] = explain_difference(&difference, language);
                    text!(language, "replay-differs", now = now, before = before)
                }
                None if is_safe => text!(language, "replay-same-safe").to_owned(),
                None => text!(language, "replay-same").to_owned(),
            }));
        }
        Err(error) => player.notices.show(Notice::Run(RunNotice::ActionFailed(error))),
    }
}

/// The correction that enables the blamed rules, or all if none is blamed, with the name of its branch.
fn rules_to_enable(player: &Player) -> (Correction, String) {
    let disabled = player.timeline().branch().script().disabled_rules(None);
    let steps = player.playback.causal_chain().into_iter().flat_map(|chain| &chain.steps);
    let blamed: RuleSet = steps.filter_map(|step| Some(step.skipped_rule.as_ref()?.rule)).collect();
    if blamed.is_empty() || blamed == disabled {
        return (
            Correction::Rules(disabled),
            text!(player.language, "replay-with-rules").to_owned(),
        );
    }

    let names: Vec<&str> = blamed.iter().map(Rule::id).collect();
    (
        Correction::Rules(blamed),
        text!(player.language, "replay-with-some", rules = names.join(", ")),
    )
}

/// Replaces the run by a corrected one at the same moment. The lesson view shows a violation at its note, without an
/// explanation or branches.
fn replay_moment(player: &mut Player) {
    let is_edited = !player.timeline().world().edits().is_empty();
    let disabled = player.timeline().branch().script().disabled_rules(None);
    let correction = if is_edited { Correction::Edits } else { Correction::Rules(disabled) };
    let mut playback = player.playback.corrected(correction);
    playback.seek_at_once(player.playback.now());
    player.replace(playback);
    player.scroll_window_to_now();
}
