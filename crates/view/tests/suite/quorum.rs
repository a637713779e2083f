//! The panels agree about majorities and reachability.

#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{WithRun, run_view, seek};
use raft::NodeId;
use scenario::{Condition, Language};
use sim::RoleKind;
use view::msg::Msg;
use view::tools::Content;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::{Theme, Tool};
use view_player::stage::Stage;

/// The old majority is down during a membership change.
const JOINT: &str = "servers 5\nat 0us timeout S1\nat 400ms crash S3\nat 400ms crash S4\n\
    at 400ms crash S5\nat 410ms members S1 S2\nat 500ms put x 1\n";

fn open_at(lines: &str, ms: u64) -> Lab {
    let fragment = format!("scenario/raft-scenario 1\n{}", lines.replace('%', "%25"));
    let mut lab = Lab::open("", &fragment, Language::ENGLISH, Theme::Light);
    seek(&mut lab, ms);
    lab
}

/// A line of the status of S1.
fn status(mut lab: Lab, name: &str) -> String {
    lab.dispatch(PlayerMsg::Select(NodeId::new(1).unwrap()));
    lab.dispatch(Msg::OpenTool(Tool::Status));
    let content = Page::of(&lab, false).drawer.unwrap().content.as_ref().clone();
    let Content::Status(Some(status)) = content else { panic!("{content:?}") };
    status.facts.into_iter().find(|(fact, _)| *fact == name).unwrap().1
}

#[test]
fn a_leader_without_its_old_majority_is_unhealthy() {
    assert_eq!(status(open_at(JOINT, 390), "health"), "healthy");
    assert_eq!(
        status(open_at(JOINT, 1_400), "health"),
        "unhealthy: reaches 2 of 5 old voters, needs 3"
    );
}

#[test]
fn the_role_diagram_names_both_majorities() {
    assert_eq!(run_view(&open_at(JOINT, 390)).roles.majority, "majority: 3 of 5");
    assert_eq!(
        run_view(&open_at(JOINT, 1_400)).roles.majority,
        "majority: 3 of 5 old and 2 of 2 new"
    );
}

#[test]
fn a_goal_counts_the_half_that_lacks_its_majority() {
    let condition = Condition::Committed { key: "x".into(), value: "1".into() };
    let progress = scenario::progress(
        &condition,
        open_at(JOINT, 1_400).player().timeline().world(),
        Language::ENGLISH,
    );
    assert_eq!(progress.state, "on 2 of 5 old voters, needs 3");
}

#[test]
fn a_candidate_without_its_old_majority_lacks_a_vote() {
    let lab = open_at(&format!("{JOINT}at 600ms timeout S2\n"), 700);
    let server = &Page::of(&lab, false).run().cluster.servers[1].clone();
    assert_eq!((server.role, server.votes.len(), server.votes_needed), (RoleKind::Candidate, 2, 3));
    let stage = Stage::of(&lab.player().playback);
    assert_eq!((stage.servers[1].votes, stage.needed), (2, 3));
}

#[test]
fn a_peer_is_reachable_only_if_messages_pass_both_ways() {
    for (fault, peers) in [
        ("set network loss 50%", "2 of 2"),
        ("set network loss 100%", "0 of 2"),
        ("cut S2->S1", "1 of 2"),
        ("crash S1", "0 of 2"),
    ] {
        let lab = open_at(&format!("servers 3\nat 0us timeout S1\nat 400ms {fault}\n"), 450);
        assert_eq!(status(lab, "reachable peers"), peers, "{fault}");
    }
}
