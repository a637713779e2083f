//! The stage draws any partition as groups.

use crate::support::at_end;
use view_player::stage::{Scene, Stage, StageMark, StageSize, captioned, marks};

fn stage_of(lines: &str) -> Scene {
    let store = at_end(lines);
    let (scene, _) = captioned(store.player(), StageSize::small(0));
    scene
}

/// The stage from left to right: `S1 S5 | S2 S3 S4`.
fn drawn(stage: &Stage) -> String {
    let names = stage.servers.iter().enumerate().map(|(column, server)| {
        format!("{}{}", if stage.cuts.contains(&column) { "| " } else { "" }, server.id)
    });
    names.collect::<Vec<_>>().join(" ")
}

/// All ways to divide so many servers, each with its groups in the order of their first servers.
fn splits(servers: u8) -> Vec<Vec<String>> {
    if servers == 0 {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for mut groups in splits(servers - 1) {
        for position in 0..groups.len() {
            let mut joined = groups.clone();
            joined[position] += &format!(" S{servers}");
            all.push(joined);
        }
        groups.push(format!("S{servers}"));
        all.push(groups);
    }
    all
}

#[test]
fn every_split_of_five_servers_and_a_sample_of_nine_has_only_borders() {
    assert_eq!(splits(5).len(), 52);
    for (servers, step) in [(5, 1), (9, 997)] {
        for groups in splits(servers).iter().skip(1).step_by(step) {
            let split = groups.join(" | ");
            let lines =
                format!("servers {servers}; at 0us partition {split}; at 0us timeout S2; end 4ms");
            let scene = stage_of(&lines);
            assert_eq!(drawn(&scene.stage), split);
            assert_eq!((scene.links.lines.len(), scene.links.legend), (0, None), "{split}");

            // No message crosses a border.
            assert_eq!(scene.stage.flights.len(), usize::from(servers) - 1);
            for flight in &scene.stage.flights {
                let [(from, _), (to, _)] = flight.ends;
                let mut borders =
                    scene.stage.cuts.iter().map(|cut| *cut as f32 * 100.0 / f32::from(servers));
                assert!(borders.all(|x| (x - from) * (x - to) > -0.1), "{split}: {flight:?}");
            }
        }
    }
}

#[test]
fn a_site_keeps_its_bracket_and_a_cut_within_a_group_keeps_its_line() {
    let sites = "site east S1 S2; site west S3 S4; site north S5; rtt all 20ms";
    let scene = stage_of(&format!("{sites}; at 0us isolate west; at 0us cut S1->S5; end 2ms"));
    assert_eq!(drawn(&scene.stage), "S1 S2 S5 | S3 S4");

    let brackets: Vec<_> =
        scene.clusters.iter().flatten().map(|it| (&*it.name, it.columns.clone())).collect();
    assert_eq!(brackets, [("east", 0..2), ("north", 2..3), ("west", 3..5)]);
    let faults: Vec<_> = scene.links.lines.iter().map(|line| line.fault.as_deref()).collect();
    assert_eq!(faults, [Some("S1 → S5 cut")]);
}

#[test]
fn the_legend_of_the_links_moves_below_a_stage_with_a_leader_on_each_side() {
    let start = "at 0us timeout S1; at 100ms partition S1 S5 | S2 S3 S4; at 120ms timeout S4";
    for (end, is_on_stage) in [(125, true), (200, false)] {
        let scene = stage_of(&format!("{start}; at {end}ms set network loss 1%; end {end}ms"));
        let has_legend = marks(&scene).iter().any(|it| matches!(it, StageMark::LinkLegend(..)));
        assert_eq!((has_legend, scene.footnotes().is_empty()), (is_on_stage, is_on_stage));
    }
}

#[test]
fn the_first_screens_stage_keeps_each_server_in_the_column_of_its_number() {
    let store = at_end("at 0us partition S1 S5 | S2 S3 S4; end 2ms");
    assert_eq!(drawn(&Stage::of(&store.player().playback)), "S1 S2 S3 S4 S5");
}

#[test]
fn a_few_cuts_without_room_for_labels_are_drawn_and_listed() {
    let scene = stage_of("at 0us cut S2->S1; at 0us cut S3->S1; at 0us cut S1<->S4; end 2ms");
    assert_eq!(scene.links.lines.len(), 3);
    assert_eq!(scene.footnotes(), ["S2 → S1 cut, S3 → S1 cut, S1 ↔ S4 cut"]);
}
