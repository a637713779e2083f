//! Manual mode: nothing happens until the user chooses it.

use crate::support::in_lab;
use crate::support::{WithRun, act, open, press, server};
use proptest::prelude::*;
use sim::{Duration, MessageAction, MessageSelector, ServerAction, Time};
use view::msg::Msg;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::panel::{Motion, PendingPanel};
use view_player::words::Language;

fn pending(lab: &mut Lab) -> PendingPanel {
    (*Page::of(lab, false).pending.expect("manual mode")).clone()
}

const ELECTION: &str = "raft-scenario 1\nservers 3\nseed 0\nmanual on\n\nstep timeout S1\nstep deliver S1->S2\n\
    note S2 votes.\n\nstep deliver S2->S1\nnote S1 leads.\n";

#[test]
fn nothing_happens_without_a_choice() {
    let mut lab = open("servers=3&manual=on");
    act(&mut lab, ServerAction::ElectionTimeout(server(1)));
    let record = lab.player().timeline().record();
    lab.dispatch(PlayerMsg::PlayOrPause);
    (0..100).for_each(|_| drop(lab.dispatch(PlayerMsg::Tick(100.0))));
    lab.dispatch(PlayerMsg::Seek(Time::ms(60_000)));
    lab.dispatch(PlayerMsg::StepForward);
    assert_eq!((lab.player().timeline().record(), lab.player().is_moving()), (record, false));
    assert_eq!(Motion::of(lab.player()).clock, "Step 1");
    let pending = pending(&mut lab);
    assert_eq!(
        (pending.messages.len(), pending.timers.len()),
        (2, 3),
        "the disk has written the vote"
    );
}

#[test]
fn steps_are_listed_without_times_and_have_notes() {
    assert_eq!(scenario::print(&scenario::parse(ELECTION).unwrap()), ELECTION);
    assert_eq!(
        scenario::tidy(&ELECTION.replace("step deliver S1", "STEP  deliver s1")).unwrap(),
        ELECTION
    );
    let mut lab = open(&open(ELECTION).link().unwrap());
    assert_eq!(
        (Motion::of(lab.player()).clock.as_str(), lab.player().timeline().world().leader()),
        ("Step 2", None)
    );
    lab.dispatch(PlayerMsg::NextNote);
    (0..200).for_each(|_| drop(lab.dispatch(PlayerMsg::Tick(16.0))));
    assert_eq!(lab.player().timeline().world().leader(), Some(server(1)));
    let page = in_lab(&lab);
    assert_eq!(
        (page.lesson.as_ref().unwrap().note.as_str(), page.run().timeline.jumps[2]),
        ("S1 leads.", (0, 0))
    );
    lab.dispatch(PlayerMsg::StepBack);
    assert_eq!(Motion::of(lab.player()).clock, "Step 2");
}

#[test]
fn a_step_outside_manual_mode_is_an_error_with_its_fix() {
    let error = |text: &str| scenario::parse(text).unwrap_err().full_text(Language::ENGLISH);
    let text = error(&ELECTION.replace("manual on\n", ""));
    assert!(text.contains("line 5") && text.contains("manual on"), "{text}");
    assert!(error("raft-scenario 1\nat 1s drop S1->S2\n").contains("#12"));
}

#[test]
fn a_preview_shows_the_effect_and_changes_nothing() {
    let mut lab = open(ELECTION);
    lab.dispatch(Msg::SetScreen(view_player::stage::Screen::Lab));
    lab.dispatch(PlayerMsg::TogglePin(scenario::Pin::Variable(scenario::Variable::VotedFor)));
    let digest = lab.player().timeline().world().digest();
    press(&mut lab, "ArrowDown");
    assert!(pending(&mut lab).preview.unwrap().1.contains("S3"));
    let votes = |lab: &mut Lab| {
        Page::of(lab, false).run().pinned.clone().unwrap().variables[0].values[2].clone()
    };
    assert_eq!(votes(&mut lab), ("–".into(), Some("S1".into())));
    assert_eq!(lab.player().timeline().world().digest(), digest);
    press(&mut lab, "Enter");
    assert_eq!(votes(&mut lab), ("S1".into(), None));
    assert_eq!(lab.player().timeline().branches().len(), 2, "a step in the past starts a branch");
    lab.dispatch(Msg::Undo);
    assert_eq!(
        (lab.player().timeline().world().digest(), lab.player().timeline().now()),
        (digest, Time::ms(2))
    );
}

#[test]
fn deliver_all_delivers_only_the_listed_messages() {
    let mut lab = open("servers=3&manual=on");
    act(&mut lab, ServerAction::ElectionTimeout(server(1)));
    act(&mut lab, MessageAction::DeliverAll(MessageSelector::All));
    assert!(pending(&mut lab).messages.iter().map(|it| it.id.to).eq([server(1); 2]));
}

#[test]
#[ignore = "slow"]
fn timers_keep_their_remaining_time() {
    let mut lab = open("servers=3&seed=7&at=1s");
    let timers = Motion::of(lab.player()).timers;
    press(&mut lab, "k");
    for _ in 0..400 {
        act(&mut lab, ServerAction::HeartbeatTimeout(server(1)));
        act(&mut lab, MessageAction::DropAll(MessageSelector::All));
    }
    assert_eq!(Motion::of(lab.player()).timers, timers);
    press(&mut lab, "k");
    assert_eq!(Motion::of(lab.player()).timers, timers);
    lab.dispatch(PlayerMsg::Seek(lab.player().timeline().now() + Duration::ms(2_000)));
    let world = lab.player().timeline().world();
    assert_eq!(
        (world.server(server(1)).unwrap().node().current_term().0, world.violations()),
        (1, &[][..])
    );
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: prop::test_runner::RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow"]
    fn any_steps_are_safe_and_reopen_from_link_text_and_visit(seed in 0..99_u64, choices in prop::collection::vec((0..14_u8, 0..9_usize), 1..80)) {
        let mut lab = open(&format!("servers=3&seed={seed}&at={}ms", seed * 7));
        press(&mut lab, "k");
        for (kind, position) in choices {
            let (world, id) = (lab.player().timeline().world(), server(1 + position as u8 % 3));
            let message = world.messages().nth(position % world.messages().count().max(1)).map(|it| it.id);
            let msg = match (kind, message) {
                (0..=3, Some(id)) => Msg::Player(PlayerMsg::Act(MessageAction::Deliver(id).into())),
                (4, Some(id)) => Msg::Player(PlayerMsg::Act(MessageAction::Drop(id).into())),
                (5, Some(id)) => Msg::Player(PlayerMsg::Act(MessageAction::Duplicate(id).into())),
                (6, _) => Msg::Player(PlayerMsg::Act(MessageAction::DeliverAll(MessageSelector::All).into())),
                (7, _) => Msg::Player(PlayerMsg::Act([ServerAction::Crash, ServerAction::Restart, ServerAction::Pause][position / 3](id).into())),
                (8, _) => Msg::Player(PlayerMsg::Act(ServerAction::Resume(id).into())),
                (9, _) => Msg::Player(PlayerMsg::Act(sim::Action::set_manual(!world.settings().manual).unwrap())),
                (10, _) => [Msg::Player(PlayerMsg::StepBack), Msg::Player(PlayerMsg::StepForward), Msg::Undo][position % 3].clone(),
                (11, _) => Msg::Player(PlayerMsg::Act(scenario::parse_action("put x 1", world.all_servers()).unwrap())),
                _ => Msg::Player(PlayerMsg::Act(ServerAction::ElectionTimeout(id).into())),
            };
            lab.dispatch(msg);
            let _ = Page::of(&lab, false);
        }
        let digest = lab.player().timeline().world().digest();
        prop_assert_eq!(open(&lab.shared_link().unwrap()).player().timeline().world().digest(), digest);
        let mut reloaded = open("");
        reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
        prop_assert_eq!(reloaded.player().timeline().world().digest(), digest);
        let written = lab.scenario();
        prop_assert_eq!(scenario::parse(&scenario::print(&written)).unwrap().script, written.script);
        act(&mut lab, sim::Action::set_manual(false).unwrap());
        lab.dispatch(PlayerMsg::Seek(lab.player().timeline().now() + Duration::ms(8_000)));
        prop_assert_eq!(lab.player().timeline().world().violations(), []);
    }
}

#[test]
fn each_branch_keeps_its_own_notes() {
    let notes = |lab: &Lab| -> Vec<String> {
        let all = open(&lab.link().unwrap()).scenario().notes;
        assert_eq!(all, lab.scenario().notes);
        all.iter().map(|it| it.text.read(Language::ENGLISH).to_owned()).collect()
    };
    let mut lab = open(ELECTION);
    lab.dispatch(PlayerMsg::StepBack);
    act(&mut lab, MessageAction::DropAll(MessageSelector::All));
    assert!(notes(&lab).is_empty(), "S2 has not voted here");
    for msg in [Msg::BeginNote, Msg::TypeNote(Some("Lost.".into())), Msg::SaveNote] {
        lab.dispatch(msg);
    }
    lab.dispatch(Msg::Reload(lab.visit().into()));
    assert_eq!(notes(&lab), ["Lost."]);
    lab.dispatch(PlayerMsg::SwitchBranch(sim::BranchId(0)));
    assert_eq!(notes(&lab), ["S2 votes.", "S1 leads."]);
    lab.dispatch(PlayerMsg::SwitchBranch(sim::BranchId(1)));
    assert_eq!(notes(&lab), ["Lost."]);
}

#[test]
fn an_entry_on_a_majority_of_the_voters_stays_committed_when_they_crash() {
    let mut lab = open(
        "raft-scenario 1\nservers 5\nat 0us timeout S1\nat 100ms remove S5\nat 200ms remove S4\n\
        at 300ms crash S3\nat 300ms crash S4\nat 300ms crash S5\nat 310ms put x 1\n\
        at 500ms crash S1\nat 500ms crash S2\n",
    );
    lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
    let cells = Page::of(&lab, false).run().logs.panel.table.rows[0].cells.clone();
    let committed: Vec<bool> = cells.iter().flatten().map(|it| it.is_committed).collect();
    assert_eq!(committed, [true; 4]);
}

#[test]
fn a_filter_for_a_server_that_has_not_joined_hides_no_message() {
    let mut lab = open("servers=3&manual=on");
    act(&mut lab, ServerAction::ElectionTimeout(server(1)));
    for (number, count) in [(2, 1), (4, 2)] {
        lab.dispatch(PlayerMsg::FilterPending(Some(server(number))));
        assert_eq!(pending(&mut lab).messages.len(), count);
    }
}
