//! Manual mode: nothing happens until the user chooses it.

use crate::support::{act, open, press, server};
use proptest::prelude::*;
use sim::{Duration, MessageAction, MessageSelector, ServerAction, Time};
use view::Page;
use view::msg::Msg;
use view::panel::{Motion, PendingPanel};
use view::store::Store;
use view::words::Language;

fn pending(store: &mut Store) -> PendingPanel {
    (*Page::of(store, false).pending.expect("manual mode")).clone()
}

const ELECTION: &str = "raft-scenario 1\nservers 3\nseed 0\nmanual on\n\nstep timeout S1\nstep deliver S1->S2\n\
    note S2 votes.\n\nstep deliver S2->S1\nnote S1 leads.\n";

#[test]
fn nothing_happens_without_a_choice() {
    let mut store = open("servers=3&manual=on");
    act(&mut store, ServerAction::ElectionTimeout(server(1)));
    let record = store.timeline().record();
    store.dispatch(Msg::PlayOrPause);
    (0..100).for_each(|_| drop(store.dispatch(Msg::Tick(100.0))));
    store.dispatch(Msg::Seek(Time::ms(60_000)));
    store.dispatch(Msg::StepForward);
    assert_eq!((store.timeline().record(), store.is_moving()), (record, false));
    assert_eq!(Motion::of(&store).clock, "Step 1");
    let pending = pending(&mut store);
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
    let mut store = open(&open(ELECTION).link().unwrap());
    assert_eq!(
        (Motion::of(&store).clock.as_str(), store.timeline().world().leader()),
        ("Step 2", None)
    );
    store.dispatch(Msg::NextNote);
    (0..200).for_each(|_| drop(store.dispatch(Msg::Tick(16.0))));
    assert_eq!(store.timeline().world().leader(), Some(server(1)));
    let page = Page::of_one_run(&store);
    assert_eq!(
        (page.lesson.unwrap().note.as_str(), page.run.timeline.jumps[2]),
        ("S1 leads.", (0, 0))
    );
    store.dispatch(Msg::StepBack);
    assert_eq!(Motion::of(&store).clock, "Step 2");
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
    let mut store = open(ELECTION);
    store.dispatch(Msg::SetScreen(view::stage::Screen::Lab));
    store.dispatch(Msg::TogglePin(scenario::Pin::Variable(scenario::Variable::VotedFor)));
    let digest = store.timeline().world().digest();
    press(&mut store, "ArrowDown");
    assert!(pending(&mut store).preview.unwrap().1.contains("S3"));
    let votes = |store: &mut Store| {
        Page::of(store, false).run.pinned.unwrap().variables[0].values[2].clone()
    };
    assert_eq!(votes(&mut store), ("–".into(), Some("S1".into())));
    assert_eq!(store.timeline().world().digest(), digest);
    press(&mut store, "Enter");
    assert_eq!(votes(&mut store), ("S1".into(), None));
    assert_eq!(store.timeline().branches().len(), 2, "a step in the past starts a branch");
    store.dispatch(Msg::Undo);
    assert_eq!((store.timeline().world().digest(), store.timeline().now()), (digest, Time::ms(2)));
}

#[test]
fn deliver_all_delivers_only_the_listed_messages() {
    let mut store = open("servers=3&manual=on");
    act(&mut store, ServerAction::ElectionTimeout(server(1)));
    act(&mut store, MessageAction::DeliverAll(MessageSelector::All));
    assert!(pending(&mut store).messages.iter().map(|it| it.id.to).eq([server(1); 2]));
}

#[test]
#[ignore = "slow"]
fn timers_keep_their_remaining_time() {
    let mut store = open("servers=3&seed=7&at=1s");
    let timers = Motion::of(&store).timers;
    press(&mut store, "k");
    for _ in 0..400 {
        act(&mut store, ServerAction::HeartbeatTimeout(server(1)));
        act(&mut store, MessageAction::DropAll(MessageSelector::All));
    }
    assert_eq!(Motion::of(&store).timers, timers);
    press(&mut store, "k");
    assert_eq!(Motion::of(&store).timers, timers);
    store.dispatch(Msg::Seek(store.timeline().now() + Duration::ms(2_000)));
    let world = store.timeline().world();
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
        let mut store = open(&format!("servers=3&seed={seed}&at={}ms", seed * 7));
        press(&mut store, "k");
        for (kind, position) in choices {
            let (world, id) = (store.timeline().world(), server(1 + position as u8 % 3));
            let message = world.messages().nth(position % world.messages().count().max(1)).map(|it| it.id);
            let msg = match (kind, message) {
                (0..=3, Some(id)) => Msg::Act(MessageAction::Deliver(id).into()),
                (4, Some(id)) => Msg::Act(MessageAction::Drop(id).into()),
                (5, Some(id)) => Msg::Act(MessageAction::Duplicate(id).into()),
                (6, _) => Msg::Act(MessageAction::DeliverAll(MessageSelector::All).into()),
                (7, _) => Msg::Act([ServerAction::Crash, ServerAction::Restart, ServerAction::Pause][position / 3](id).into()),
                (8, _) => Msg::Act(ServerAction::Resume(id).into()),
                (9, _) => Msg::Act(sim::Action::set_manual(!world.settings().manual).unwrap()),
                (10, _) => [Msg::StepBack, Msg::StepForward, Msg::Undo][position % 3].clone(),
                (11, _) => Msg::Act(scenario::parse_action("put x 1", world.all_servers()).unwrap()),
                _ => Msg::Act(ServerAction::ElectionTimeout(id).into()),
            };
            store.dispatch(msg);
            let _ = Page::of(&mut store, false);
        }
        let digest = store.timeline().world().digest();
        prop_assert_eq!(open(&store.shared_link().unwrap()).timeline().world().digest(), digest);
        let mut reloaded = open("");
        reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
        prop_assert_eq!(reloaded.timeline().world().digest(), digest);
        let written = store.scenario();
        prop_assert_eq!(scenario::parse(&scenario::print(&written)).unwrap().script, written.script);
        act(&mut store, sim::Action::set_manual(false).unwrap());
        store.dispatch(Msg::Seek(store.timeline().now() + Duration::ms(8_000)));
        prop_assert_eq!(store.timeline().world().violations(), []);
    }
}

#[test]
fn each_branch_keeps_its_own_notes() {
    let notes = |store: &Store| -> Vec<String> {
        let all = open(&store.link().unwrap()).scenario().notes;
        assert_eq!(all, store.scenario().notes);
        all.iter().map(|it| it.text.read(Language::ENGLISH).to_owned()).collect()
    };
    let mut store = open(ELECTION);
    store.dispatch(Msg::StepBack);
    act(&mut store, MessageAction::DropAll(MessageSelector::All));
    assert!(notes(&store).is_empty(), "S2 has not voted here");
    for msg in [Msg::BeginNote, Msg::TypeNote(Some("Lost.".into())), Msg::SaveNote] {
        store.dispatch(msg);
    }
    store.dispatch(Msg::Reload(store.visit().into()));
    assert_eq!(notes(&store), ["Lost."]);
    store.dispatch(Msg::SwitchBranch(sim::BranchId(0)));
    assert_eq!(notes(&store), ["S2 votes.", "S1 leads."]);
    store.dispatch(Msg::SwitchBranch(sim::BranchId(1)));
    assert_eq!(notes(&store), ["Lost."]);
}

#[test]
fn an_entry_on_a_majority_of_the_voters_stays_committed_when_they_crash() {
    let mut store = open(
        "raft-scenario 1\nservers 5\nat 0us timeout S1\nat 100ms remove S5\nat 200ms remove S4\n\
        at 300ms crash S3\nat 300ms crash S4\nat 300ms crash S5\nat 310ms put x 1\n\
        at 500ms crash S1\nat 500ms crash S2\n",
    );
    store.dispatch(Msg::Seek(Time::ms(600)));
    let cells = &Page::of_one_run(&store).run.logs.table.rows[0].cells;
    let committed: Vec<bool> = cells.iter().flatten().map(|it| it.is_committed).collect();
    assert_eq!(committed, [true; 4]);
}

#[test]
fn a_filter_for_a_server_that_has_not_joined_hides_no_message() {
    let mut store = open("servers=3&manual=on");
    act(&mut store, ServerAction::ElectionTimeout(server(1)));
    for (number, count) in [(2, 1), (4, 2)] {
        store.dispatch(Msg::FilterPending(Some(server(number))));
        assert_eq!(pending(&mut store).messages.len(), count);
    }
}
