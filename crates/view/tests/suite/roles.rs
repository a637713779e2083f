//! The role diagram draws each transition on its arrow, with its cause.

use crate::support::{act, at_end, open, run_view, seek, server};
use view::Lab;
use view::msg::Msg;
use view::tools::ImportMsg;
use view_player::PlayerMsg;
use view_player::drawing::{ArrowDrawing, RolesDrawing};
use view_player::geometry::Size;

const QUORUM: &str =
    "servers 3; raft pre-vote on; raft check-quorum on; at 0us timeout S1; at 200ms crash S2 S3";

fn drawing(lab: &Lab) -> RolesDrawing {
    let space = Size { width: 600.0, height: 300.0 };
    RolesDrawing::of(&run_view(lab).roles, space, lab.player().language)
}

fn arrow(lab: &Lab, roles: &str) -> ArrowDrawing {
    drawing(lab).arrows.into_iter().find(|arrow| arrow.description.contains(roles)).expect(roles)
}

/// The description of the one highlighted arrow.
fn lit(lab: &Lab) -> String {
    let mut arrows = drawing(lab).arrows;
    arrows.retain(|arrow| format!("{:?}", arrow.shape).contains("LastTransition"));
    assert_eq!(arrows.len(), 1);
    arrows.remove(0).description
}

#[test]
fn the_latest_arrow_has_its_true_cause_and_its_server() {
    let pre_vote = "set raft pre-vote on";
    for (steps, expected) in [
        ("timeout S1", "times out again ×1 (Candidate → Candidate). S1 timed out"),
        (&*format!("{pre_vote}; timeout S1"), "times out ×1 (Candidate → Pre-candidate). S1"),
        (
            &format!("{pre_vote}; timeout S2; timeout S2"),
            "times out again ×1 (Pre-candidate → Pre-candidate). S2",
        ),
        (
            &format!("{pre_vote}; timeout S2; set raft pre-vote off; timeout S2"),
            "times out ×1 (Pre-candidate → Candidate)",
        ),
        ("edit S1 role leader", "is edited ×1 (Candidate → Leader). S1"),
        (
            "timeout S2; edit S1 votedFor none; deliver S2->S1",
            "votes for another ×1 (Candidate → Follower). S1",
        ),
        ("crash S2; crash S1", "crashes as follower ×1, candidate ×1 (→ Down). S1"),
        ("crash S1; restart S1", "starts up ×1 (Down → Follower). S1"),
    ] {
        let steps = steps.replace("; ", "; step ");
        let found = lit(&at_end(&format!("servers 3; manual on; step timeout S1; step {steps}")));
        assert!(found.starts_with(expected), "{steps}: {found}");
    }
}

#[test]
fn a_forced_recovery_is_not_called_a_restart() {
    let lab = at_end(
        "servers 3; at 0us timeout S1; at 200ms crash S1 S2 S3; at 300ms restart S1; \
         at 400ms force-recovery S2 etcd",
    );
    let found = arrow(&lab, "Down → Follower").description;
    assert!(found.starts_with("starts up ×1, is recovered ×1"), "{found}");
}

#[test]
fn a_leader_steps_down_for_three_different_causes() {
    for (lines, expected) in [
        (QUORUM, "loses quorum ×1"),
        ("at 0us timeout S1; at 200ms remove S1", "is removed ×1"),
        ("at 0us timeout S1; at 200ms transfer S2", "finds higher term ×1"),
    ] {
        let mut lab = at_end(lines);
        lab.dispatch(PlayerMsg::SeekArrow(arrow(&lab, "Leader → Follower").pair));
        assert!(lit(&lab).starts_with(expected), "{}", lit(&lab));
    }
}

#[test]
fn a_single_server_takes_two_arrows_in_one_record() {
    let lab = at_end("servers 1; raft pre-vote on");
    assert!(arrow(&lab, "Follower → Pre-candidate").is_taken);
    assert!(arrow(&lab, "Pre-candidate → Candidate").is_taken);
}

#[test]
fn a_branch_has_only_the_transitions_before_its_fork() {
    let mut lab = at_end(QUORUM);
    seek(&mut lab, 150);
    act(&mut lab, sim::ServerAction::Crash(server(1)));
    seek(&mut lab, 1_200);
    assert!(arrow(&lab, "→ Down").description.starts_with("crashes as leader ×1 ("));
    assert!(arrow(&lab, "Candidate → Leader").description.contains("×2"));
}

#[test]
fn an_imported_log_gets_no_cause_and_no_intermediate_step() {
    let log = "t=1 node=S1 role=follower term=1\nt=2 node=S1 role=leader term=2\n\
        t=3 node=S2 role=follower term=2\n";
    let mut lab = open("");
    lab.dispatch(Msg::Import(ImportMsg::Open("a.log".into(), log.into())));
    lab.dispatch(PlayerMsg::ToEnd);
    assert!(lit(&lab).starts_with("×1 (Follower → Leader). S1 went"), "{}", lit(&lab));
    assert_eq!(drawing(&lab).arrows.iter().filter(|arrow| arrow.is_taken).count(), 1);
}
