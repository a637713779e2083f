//! The timeline's band of leaders, the colours of its markers, and the second line of the state sentence.

use crate::support::{WithRun, at_end, headline, seek};
use sim::{RoleKind, Time, World};
use view::Page;
use view_player::PlayerMsg;

/// Two leaders lose their majority, one by a crash and one by a partition, and the logs of S3 and S4 then conflict.
const TWO_LEADERS: &str = "at 0us timeout S1; at 400ms crash S1; at 410ms timeout S3; at 800ms restart S1; \
    at 900ms partition S3 S4; at 910ms put x 1 to S3; at 920ms put x 2 to S3; at 1500ms heal; end 2s";

/// The newest leader that is connected to a majority of running servers in its own or an earlier term.
fn leader_with_majority(world: &World) -> Option<u8> {
    let running: Vec<_> = world.servers().iter().filter(|it| it.role() != RoleKind::Down).collect();
    let leaders = running.iter().filter(|it| it.role() == RoleKind::Leader).map(|it| it.node());
    let working = leaders.filter(|leader| {
        let followers = running.iter().map(|it| it.node()).filter(|it| {
            let is_connected = it.id() == leader.id() || world.connects(leader.id(), it.id());
            is_connected && it.current_term() <= leader.current_term()
        });
        2 * followers.count() > world.servers().len()
    });
    working.max_by_key(|leader| leader.current_term()).map(|leader| leader.id().number())
}

#[test]
fn the_band_names_the_leader_with_a_majority_at_every_moment() {
    for seed in 1..=test_scale::count(20) {
        let store = &mut at_end(&format!("seed {seed}; {TWO_LEADERS}"));
        store.dispatch(PlayerMsg::Fit);
        let periods = Page::of(store, false).run().timeline.band.clone().unwrap().shown;
        assert!(periods.iter().filter(|it| it.leader.is_none()).count() >= 1, "{seed}");

        for ms in (5..2_000).step_by(10) {
            seek(store, ms);
            let period = periods.iter().find(|it| (it.from..it.to).contains(&Time::ms(ms)));
            let named = period.and_then(|it| it.leader).map(|(id, _)| id.number());
            assert_eq!(
                named,
                leader_with_majority(store.player().timeline().world()),
                "{seed} at {ms}"
            );
        }
    }
}

#[test]
fn a_restart_and_a_heal_are_no_harm_before_and_after_they_happen() {
    let store = &mut at_end(TWO_LEADERS);
    store.dispatch(PlayerMsg::Fit);
    for ms in [2_000, 100] {
        seek(store, ms);
        let panel = Page::of(store, false).run().timeline.clone();
        let markers = panel.markers.iter().zip(&panel.repairs);
        let repairs: Vec<_> = markers.filter(|it| *it.1).map(|it| it.0.label.as_str()).collect();
        assert_eq!(repairs, ["S1 restarts", "heal"]);
    }
}

#[test]
fn the_second_line_names_a_repair_only_while_the_leader_reaches_a_conflicting_log() {
    let store = &mut at_end(TWO_LEADERS);
    for (ms, is_repairing) in
        [(300, false), (600, false), (1_499, false), (1_501, true), (2_000, false)]
    {
        seek(store, ms);
        let line = headline(store).detail;
        assert_eq!(
            line.contains("is repairing the logs of S3 and S4."),
            is_repairing,
            "{ms}: {line}"
        );
        assert!(!line.is_empty());
    }
}

#[test]
fn the_appends_of_a_leader_that_cannot_commit_are_one_row() {
    let store = &mut at_end(TWO_LEADERS);
    seek(store, 1_000);
    let story = Page::of(store, false).run().why.story.clone().unwrap();
    let rows: Vec<_> = story.rows.iter().filter(|row| row.sentence.contains("appended")).collect();
    assert_eq!(rows.len(), 1);
    assert_eq!(rows[0].sentence, "S3 appended x = 1 and x = 2.");
}

#[test]
fn no_entry_conflicts_with_a_leader_of_an_earlier_term() {
    let conflicts = |lines: &str| {
        let run = format!(
            "at 0us timeout S1; at 200ms partition S1 S5; at 210ms put x 1; at 220ms timeout S3; {lines}"
        );
        let logs = Page::of(&at_end(&run), false).run().logs.clone();
        let rows = logs.panel.table.rows.iter();
        let marked = rows.filter(|row| row.cells.iter().flatten().any(|cell| cell.conflicts));
        marked.map(|row| row.id.number()).collect::<Vec<_>>()
    };
    assert_eq!(conflicts("end 500ms"), [1, 5]);
    assert_eq!(conflicts("at 490ms crash S3; end 500ms"), [0_u8; 0]);
}
