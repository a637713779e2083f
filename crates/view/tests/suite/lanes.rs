//! The lanes of the log table: their words at known moments, their timing and their layout.

#![allow(clippy::float_arithmetic, reason = "places on the page are floats")]

use crate::support::clusters::random_cluster;
use crate::support::{WithRun, at_end, open, seek, server};
use raft::Body;
use scenario::Language;
use sim::Time;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::drawing::{LanesDrawing, ScreenSpeed, Shape, ShapeKind};
use view_player::geometry::Anchor;

/// S1 and S2 have three entries of term 1, where the others have 13 of term 2. The network heals at 1.4 s.
fn repair() -> Lab {
    let mut lines =
        "seed 7; at 0us timeout S1; at 300ms put a 1; at 400ms partition S1 S2 | S3 S4 S5; "
            .to_owned();
    for value in 1..=3 {
        lines += &format!("at {}ms put old {value} to S1; ", 410 + 10 * value);
    }
    for value in 1..=12 {
        lines += &format!("at {}ms put new {value}; ", 900 + 20 * value);
    }
    at_end(&(lines + "at 1.4s heal; at 2s put z 1; end 2.5s"))
}

fn lane(lab: &mut Lab, number: u8) -> String {
    let lanes = crate::support::run_view(lab).logs.lanes.clone();
    lanes.lane(server(number)).map(|lane| lane.description.clone()).unwrap_or_default()
}

fn lane_at(lab: &mut Lab, ms: u64, number: u8) -> String {
    seek(lab, ms);
    lane(lab, number)
}

#[test]
fn a_repair_is_a_rejection_a_step_back_a_match_and_a_deletion() {
    let lab = &mut repair();
    assert_eq!(lane_at(lab, 1_390, 2), "nextIndex 16");
    assert_eq!(lane_at(lab, 1_445, 2), "index 5: rejects · has term 1, not 2 · nextIndex 6");
    assert_eq!(
        lane_at(lab, 1_472, 2),
        "index 2: term 1? · nextIndex 3, was 6 · index 3: 13 entries to S2"
    );
    assert!(lane_at(lab, 1_479, 2).starts_with("index 2: matches · deleted: old=1, old=2"));
    assert!(lane_at(lab, 1_900, 2).starts_with("deleted: old=1"));
    assert_eq!(lane_at(lab, 2_400, 2), "");
    assert_eq!(lane(lab, 5), "committed up to index 16");
}

#[test]
fn an_older_request_never_takes_the_frame_back_to_a_later_index() {
    for seed in 0..12 {
        let lab = &mut at_end(&format!(
            "seed {seed}; at 0us timeout S1; at 200ms isolate S1; at 210ms put a 1; at 210ms put a 2; \
             at 220ms timeout S2; at 300ms put b 1; at 300ms put b 2; at 400ms heal; end 400ms"
        ));
        let mut indexes = Vec::new();
        while !lane(lab, 1).contains("deleted") {
            indexes.extend(lane(lab, 1).strip_prefix("index ").map(|rest| rest[..1].to_owned()));
            lab.dispatch(PlayerMsg::StepForward);
        }
        indexes.dedup();
        assert_eq!(indexes, ["4", "3", "1"], "seed {seed}");
    }
}

#[test]
fn a_leader_counts_only_the_copies_that_it_knows_of() {
    let lab = &mut at_end(
        "seed 7; at 0us timeout S1; at 200ms put x 1; at 390ms link S1->S2 network latency 60ms; \
         at 400ms put x 2; end 426300us",
    );
    assert_eq!(lane(lab, 1), "index 3: 2 copies confirmed, 3 needed · committed up to index 2");
    assert_eq!(lane(lab, 2), "index 3: on its way to S2");
    assert_eq!(lane(lab, 3), "index 3: reply on its way");
    assert_eq!(lane(lab, 4), "");
}

#[test]
fn a_majority_does_not_commit_an_entry_of_an_old_term() {
    let lab = &mut open("#lesson/old-entry");
    assert_eq!(lane_at(lab, 697, 1), "index 2: a majority, but an old term: not committed");
}

#[test]
fn a_joint_configuration_has_two_counts() {
    let lab = &mut at_end(
        "servers 3; seed 7; at 0us timeout S1; at 200ms put x 1; at 300ms add S4 learner; \
         at 400ms add S5 learner; at 600ms crash S4 S5; at 620ms members S1 S4 S5; end 670ms",
    );
    assert!(lane(lab, 1).starts_with("index 5: old: a majority · index 5: new: needs 1 more"));
}

#[test]
fn voters_compare_their_last_entry_with_the_candidates() {
    let lab = &mut open("#lesson/up-to-date-log");
    assert_eq!(lane_at(lab, 657, 5), "index 2: asks · last entry: index 2, term 1");
    assert_eq!(lane(lab, 4), "index 2: votes · same last entry as S5");
    assert_eq!(lane(lab, 3), "index 3: denies · same last term, longer log");
    assert_eq!(lane(lab, 1), "");
}

#[test]
fn a_selected_leader_shows_its_own_count() {
    let lab = &mut repair();
    assert_eq!(lane_at(lab, 1_300, 1), "nextIndex 16");
    lab.dispatch(PlayerMsg::Select(server(1)));
    assert!(lane(lab, 1).starts_with("index 3: 2 copies confirmed, 3 needed"));
}

#[test]
fn a_selected_heartbeat_shows_its_check_and_the_result_only_on_delivery() {
    let lab = &mut at_end("at 0us timeout S1; end 300ms");
    let heartbeat = loop {
        lab.dispatch(PlayerMsg::StepForward);
        let mut flights = lab.player().timeline().world().messages();
        if let Some(it) =
            flights.find(|it| matches!(it.message.body, Body::AppendEntriesRequest { .. }))
        {
            break it.clone();
        }
    };
    let receiver = heartbeat.id.to.number();
    assert_eq!(lane(lab, receiver), "");

    lab.dispatch(PlayerMsg::SelectMessage(heartbeat.id));
    assert_eq!(lane(lab, receiver), "index 1: term 1?");
    lab.dispatch(PlayerMsg::Seek(heartbeat.arrives_at));
    assert_eq!(lane(lab, receiver), "index 1: matches");
}

#[test]
fn the_table_of_an_idle_cluster_does_not_change() {
    for fault in ["put y 1", "crash S2", "crash S2 S3 S4", "pause S2", "set network loss 5%"] {
        let mut lab =
            at_end(&format!("at 0us timeout S1; at 200ms {fault}; at 250ms put x 1; end 800ms"));
        lab.dispatch(PlayerMsg::PlayOrPause);
        let first = Page::of(&lab, false);
        while lab.player().timeline().now() < Time::ms(1_000) {
            lab.dispatch(PlayerMsg::Tick(50.0));
            let page = Page::of(&lab, false);
            assert_eq!(
                (&page.run().logs.panel.table, &page.run().logs.lanes),
                (&first.run().logs.panel.table, &first.run().logs.lanes),
                "{fault}"
            );
        }
    }
}

#[test]
fn fast_play_keeps_only_deletions_and_the_committed_range() {
    let lab = &mut repair();
    seek(lab, 1_479);
    lab.dispatch(PlayerMsg::PlayOrPause);
    assert!(lane(lab, 1).contains("nextIndex 3, was 6"));

    lab.dispatch(PlayerMsg::SetSpeed(view_player::keys::FASTEST));
    assert_eq!(lane(lab, 1), "");
    assert!(lane(lab, 2).starts_with("deleted"));
    assert_eq!(lane(lab, 5), "committed up to index 15");
}

/// Adds the left and the right edge of each text.
fn add_texts(shape: &Shape, offset: f64, edges: &mut Vec<(f64, f64)>) {
    let offset = offset + shape.transform.origin.x;
    if let ShapeKind::Group(shapes) = &shape.kind {
        for shape in shapes {
            add_texts(shape, offset, edges);
        }
    }
    if let ShapeKind::Text(text, at, font) = &shape.kind {
        let width = font.width(text);
        let before = match font.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        edges.push((offset + at.x - before, offset + at.x - before + width));
    }
}

#[test]
#[ignore = "slow"]
fn no_text_overlaps_another_or_leaves_its_lane() {
    let mut crowded = 0;
    for seed in 0..test_scale::count(120).max(24) {
        let mut lab = if seed < 12 { repair() } else { at_end(&random_cluster(seed)) };
        lab.dispatch(PlayerMsg::SetLanguage(Language::ALL[seed as usize % 3]));
        lab.dispatch(PlayerMsg::SetLogWidth([280, 350, 568, 900][seed as usize % 4]));
        for ms in (300..1_600).step_by(7) {
            seek(&mut lab, ms);
            let table = Page::of(&lab, false).run().logs.panel.table.clone();
            for lane in LanesDrawing::of(lab.player(), &table, ScreenSpeed::Paused).lanes {
                let mut edges = vec![(f64::MIN, 0.0), (table.widths.lane(), f64::MAX)];
                for (shape, _) in &lane.shapes {
                    add_texts(shape, 0.0, &mut edges);
                }
                edges.sort_by(|one, other| one.0.total_cmp(&other.0));
                assert!(
                    edges.windows(2).all(|it| it[0].1 <= it[1].0 + 0.1),
                    "seed {seed} at {ms}: {lane:?}"
                );
                crowded += usize::from(edges.len() >= 5);
            }
        }
    }
    assert!(crowded > 50, "{crowded}");
}

#[test]
fn an_entry_of_another_term_never_matches_even_if_the_check_is_disabled() {
    let lab = &mut at_end(
        "servers 3; election timeout 60s..120s; heartbeat 100ms; rules off consistency-check; \
         at 0us timeout S1; at 300ms isolate S1; at 400ms put x 3 to S1; at 500ms timeout S2; \
         at 700ms put x 2 to S2; at 900ms heal; end 1.3s",
    );
    seek(lab, 900);

    let mut lanes = Vec::new();
    for _ in 0..60 {
        lab.dispatch(PlayerMsg::StepForward);
        lanes.push(lane(lab, 1));
    }
    assert!(lanes.iter().any(|lane| lane.starts_with("index 2: accepts")), "{lanes:?}");
    assert!(lanes.iter().all(|lane| !lane.starts_with("index 2: matches")), "{lanes:?}");
}
