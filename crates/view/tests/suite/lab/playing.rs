//! Playing, stepping, and what the panels then show.

use super::*;
use crate::support::in_lab;
use scenario::rows;
use view_player::PlayerMsg;
use view_player::geometry::RolePair;

#[test]
fn a_fresh_page_plays_and_its_cluster_is_electing() {
    let lab = open("");
    assert!(lab.player().is_moving());
    let motion = Motion::of(lab.player());
    assert!(!motion.messages.is_empty(), "the first candidate asks for votes");
    assert_eq!(motion.timers.len(), 5);
    let page = Page::of(&lab, false);
    assert_eq!(page.run().cluster.servers.len(), 5);
    assert!(page.run().cluster.servers.iter().any(|server| server.role == RoleKind::Candidate));
    assert!(page.chrome.notice.is_none());
}

#[test]
fn it_has_a_leader_within_two_seconds_of_real_time() {
    let mut lab = open("");
    play(&mut lab, 2_000);
    assert_eq!(leaders(&lab).len(), 1);
}

#[test]
fn actions_still_to_come_are_marks_before_they_happen() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(5)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Restart(server(5)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(300)));
    let link = lab.visit().fragment;
    let to_come = |lab: &Lab| {
        let markers = Page::of(lab, false).run().timeline.markers.clone();
        let coming = markers.into_iter().filter(|marker| marker.is_future);
        coming.map(|marker| (marker.time, marker.label)).collect::<Vec<_>>()
    };
    let mut opened = open(&link);
    let actions: Vec<_> =
        to_come(&opened).into_iter().filter(|(_, label)| label.contains("S5")).collect();
    assert_eq!(actions.len(), 2, "{actions:?}");
    assert_eq!(actions[0].0, Time::ms(600));
    opened.dispatch(PlayerMsg::Seek(Time::ms(950)));
    assert!(to_come(&opened).is_empty());
}

#[test]
fn a_put_is_acknowledged_and_is_in_every_store() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::TypeRequest("put x 7".into()));
    lab.dispatch(PlayerMsg::SendRequest);
    assert_eq!(Page::of(&lab, false).run().client.requests[0].state, RequestState::Pending);
    lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
    let page = Page::of(&lab, false);
    assert_eq!(page.run().client.requests[0].state, RequestState::Acknowledged);
    for row in &page.run().logs.panel.table.rows {
        let held = row.volatile.as_ref().expect("every server is up");
        assert_eq!((held.store.as_str(), held.commit), ("x=7", Index(2)), "{}", row.id);
    }
}

#[test]
fn a_leader_without_a_majority_is_shown_as_cut_off() {
    let mut lab = led();
    let leader = leaders(&lab)[0];
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Partition));
    lab.dispatch(PlayerMsg::MoveToNextGroup(leader));
    make(&mut lab);
    let page = Page::of(&lab, false);
    let cut_off: Vec<NodeId> =
        page.run().cluster.servers.iter().filter(|one| one.cut_off).map(|one| one.id).collect();
    assert_eq!(cut_off, [leader]);
}

/// A run says so where it is not Raft as it is written, or not a usual network.
#[test]
fn standard_is_reported_of_standard_raft_only() {
    let opened = |lines: &str| {
        let text = format!("raft-scenario 1\nservers 5\nseed 7\n{lines}");
        let script = scenario::parse(&text).expect("a scenario").script;
        let world = sim::World::new(script.settings, script.seed);
        let link = scenario::link::encode(&scenario::link::ShareLink::to(script, &world));
        Page::of(&open(&link.expect("a link")), false).chrome.header
    };
    let usual = opened("");
    assert!(usual.is_standard);
    assert_eq!(usual.raft, "standard Raft");
    let lossy = opened("network loss 30%\n");
    assert!(lossy.is_standard);
    assert_eq!(lossy.raft, "standard Raft · network loss 30%");
    let option = opened("raft pre-vote on\n");
    assert!(option.is_standard);
    assert_eq!(option.raft, "standard Raft · pre-vote on");
    let modified = opened("rules off keeps-vote\n");
    assert!(!modified.is_standard);
    assert_eq!(modified.raft, "modified Raft: keeps-vote off");
}

#[test]
fn each_edge_of_the_role_diagram_is_counted_and_leads_to_when_it_was_taken() {
    let mut lab = led();
    let page = Page::of(&lab, false);
    let count = |from, to| -> usize {
        let transitions = page.run().roles.transitions.iter();
        transitions
            .filter(|it| it.latest.from == from && it.latest.to == to)
            .map(|it| it.count)
            .sum()
    };
    assert_eq!(count(RoleKind::Candidate, RoleKind::Leader), 1);
    assert_eq!(count(RoleKind::Leader, RoleKind::Follower), 0);

    lab.dispatch(PlayerMsg::SeekArrow(RolePair {
        from: Some(RoleKind::Candidate),
        to: RoleKind::Leader,
    }));
    let page = Page::of(&lab, false);
    let elected =
        |why: &view_player::panel::RecordExplanation| why.record == page.run().timeline.record;
    assert!(page.run().why.panel.records.first().is_some_and(elected));
    assert_eq!(leaders(&lab).len(), 1);
    lab.dispatch(PlayerMsg::StepBack);
    assert!(leaders(&lab).is_empty());
}

#[test]
fn a_jump_that_finds_nothing_says_so_and_leaves_the_run_as_it_is() {
    let mut lab = led();
    let before = Page::of(&lab, false);
    lab.dispatch(PlayerMsg::Jump(JumpTarget::Fault, true));
    let after = Page::of(&lab, false);
    assert!(after.chrome.notice.is_some());
    assert_eq!(after.run().timeline.end, before.run().timeline.end);
    assert_eq!(after.run().timeline.record, before.run().timeline.record);
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(5)).into()));
    assert_eq!(Page::of(&lab, false).run().timeline.branches.len(), 1);
    lab.dispatch(PlayerMsg::Seek(Time::ZERO));
    lab.dispatch(PlayerMsg::Jump(JumpTarget::Fault, true));
    assert_eq!(Page::of(&lab, false).run().cluster.servers[4].role, RoleKind::Down);
}

#[test]
fn the_page_says_the_same_in_both_languages() {
    let mut lab = open("#lesson/cut-off-leader");
    let english = in_lab(&lab);
    lab.dispatch(PlayerMsg::SetLanguage(Language::KOREAN));
    let korean = in_lab(&lab);
    assert_ne!(korean.chrome.header.title, english.chrome.header.title);
    assert_ne!(korean.lesson, english.lesson);
    assert_eq!(korean.run().logs.panel.table, english.run().logs.panel.table);
    assert_eq!(korean.run().why.panel.records.len(), english.run().why.panel.records.len());
}

#[test]
fn a_message_that_has_arrived_is_not_inspected_any_more() {
    let mut lab = open("");
    let id = Motion::of(lab.player()).messages[0].id;
    lab.dispatch(PlayerMsg::SelectMessage(id));
    let card = Page::of(&lab, false).run().card.view.clone().expect("a card");
    let has_action = |label| card.actions.iter().any(|action| action.label == label);
    assert!(has_action("Drop") && has_action("Deliver now"), "{:?}", card.actions);
    lab.dispatch(PlayerMsg::Act(MessageAction::Drop(id).into()));
    assert!(Page::of(&lab, false).run().card.inspector.is_none());
}

#[test]
fn a_hundred_thousand_records_later_everything_still_answers() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::SetSpeed(40));
    lab.dispatch(PlayerMsg::PlayOrPause);
    play(&mut lab, 60_000);
    let page = Page::of(&lab, false);
    assert!(100_000 < page.run().timeline.record, "{}", page.run().timeline.record);
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_000)));
    lab.dispatch(PlayerMsg::StepBack);
    assert!(Motion::of(lab.player()).now < Time::ms(1_000));
}

#[test]
fn a_fresh_cluster_follows_from_its_seed() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(1)).into()));
    let engine = |lab: &mut Lab, seed| {
        lab.dispatch(Msg::Restart(seed));
        lab.dispatch(PlayerMsg::Seek(Time::ms(600)));
        Page::of(lab, false).chrome.header.engine.clone()
    };
    let first = engine(&mut lab, 11);
    assert_ne!(engine(&mut lab, 12), first);
    assert_eq!(engine(&mut lab, 11), first);
    assert_eq!(Page::of(&lab, false).run().timeline.branches.len(), 1);
}

#[test]
fn a_message_dropped_early_in_flight_is_drawn_as_far_as_it_came() {
    let mut lab = open("");
    let moving = Motion::of(lab.player()).messages[0].clone();
    assert!(moving.progress < 0.3);
    lab.dispatch(PlayerMsg::Act(MessageAction::Drop(moving.id).into()));
    let flights = Page::of(&lab, false).run().timeline.flights.clone();
    let lost: Vec<f32> =
        flights.iter().filter(|line| line.lost).map(|line| line.progress).collect();
    assert_eq!(lost, [moving.progress]);
}

/// A test walks all faults that last: each has its mark, its line in the trace and its sentence.
#[test]
fn every_fault_that_lasts_is_marked_reported_and_explained() {
    for (action, id) in [
        ("disk S2 slow", "disk-slow"),
        ("disk S2 stalled", "disk-stalled"),
        ("disk S2 full", "disk-full"),
        ("corrupt S2 1", "disk-corrupt"),
        ("clock S2 120%", "clock-fast"),
        ("clock S2 80%", "clock-slow"),
        ("jump S2 5ms", "clock-jumped"),
        ("jump S2 5ms back", "clock-jumped"),
        ("pause S2", "inbox"),
        ("cut S2->S3", "link-one-way"),
        ("link S2<->S3 network latency 80ms", "link-slow"),
        ("link S2<->S3 network tail 5%", "link-slow"),
        ("link S2->S3 network loss 20%", "link-lossy"),
        ("link S2->S3 network twice 20%", "link-twice"),
        ("link S2->S3 network overtaken 20%", "link-shuffles"),
        ("link S2->S3 network bandwidth 9000", "link-narrow"),
    ] {
        let text = format!("raft-scenario 1\nseed 7\nat 600ms {action}\nend 700ms\n");
        let scenario = scenario::parse(&text).unwrap_or_else(|error| panic!("{action}: {error}"));
        let link = sim_link(&scenario);
        for language in Language::ALL.iter().copied() {
            let mut lab = Lab::open(ADDRESS, &link, language, Theme::System);
            lab.dispatch(PlayerMsg::Seek(Time::ms(610)));
            let page = Page::of(&lab, false);
            let marks: Vec<_> = page.run().cluster.marks().iter().map(|mark| mark.id()).collect();
            assert!(marks.contains(&id), "{action}: {marks:?}");
            assert!(!language.part(rows!("mark"), id, 0).is_empty());
            let said = |why: &view_player::panel::RecordExplanation| {
                why.time == "0.600" && !why.headline.is_empty()
            };
            assert!(
                page.run().why.panel.records.iter().any(said),
                "{action}: {:?}",
                page.run().why.panel.records.first()
            );
        }
        let trace = scenario::trace(&scenario);
        assert!(trace.contains(action), "{action} is not in the trace");
    }
}

#[test]
fn what_a_crashed_server_saved_stays_saved() {
    let mut lab = open("servers=3&seed=7&at=600ms");
    let saved = |lab: &Lab| {
        let row = Page::of(lab, false).run().logs.panel.table.rows[2].clone();
        row.cells.iter().flatten().map(|cell| cell.is_committed).collect::<Vec<_>>()
    };
    let before = saved(&lab);
    assert!(before.contains(&true));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(3)).into()));
    assert_eq!(saved(&lab), before);
}

#[test]
fn a_removed_server_is_no_member_wherever_its_role_is_reported() {
    let mut lab = open("servers=3&seed=7&at=600ms");
    lab.dispatch(PlayerMsg::Act(MemberAction::Remove(server(3)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_500)));
    lab.dispatch(PlayerMsg::Select(server(3)));
    lab.dispatch(Msg::OpenTool(Tool::Status));
    let page = Page::of(&lab, false);
    assert_eq!(page.run().cluster.servers[2].role_name(Language::ENGLISH), "Not a member");
    assert_eq!(page.run().card.inspector.clone().map(|it| it.state).as_deref(), Some("Removed"));
    let Some(Content::Status(Some(status))) = page.drawer.map(|it| it.content.as_ref().clone())
    else {
        panic!("the status is open")
    };
    assert!(status.facts.iter().any(|(_, value)| value == "Removed"), "{:?}", status.facts);
}

#[test]
fn a_server_that_joins_has_a_band_from_then_on() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(sim::MemberAction::Add(server(6)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(900)));
    let bands = Page::of(&lab, false).run().timeline.bands.clone();
    let [.., fifth, sixth] = bands.as_slice() else { panic!("six bands") };
    assert_eq!(sixth.id, server(6));
    assert_eq!(fifth.pieces.first().map(|piece| piece.from), Some(Time(0)));
    assert_eq!(sixth.pieces.first().map(|piece| piece.from), Some(Time::ms(600)));
}
