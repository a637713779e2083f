//! Slow elections: a split vote is called one, and the timeline shows the time without a leader.

use crate::support::{WithRun, at_end};
use sim::RoleKind;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::tools::{StoryMsg, StoryRow};

const RIVALS: &str = "at 1ms timeout S1; at 1ms timeout S2";

fn lost_elections(lab: &mut Lab) -> StoryRow {
    let story = Page::of(lab, false).run().why.story.clone().expect("a story");
    story.rows.iter().rfind(|row| row.sentence.contains("failed to win")).expect("a row").clone()
}

#[test]
fn go_there_shows_the_candidates_of_a_split_vote() {
    let lab = &mut at_end(&format!("at 0us crash S4 S5; {RIVALS}; end 1s"));
    let row = lost_elections(lab);
    assert!(row.sentence.contains("split vote"), "{row:?}");

    lab.dispatch(PlayerMsg::Story(StoryMsg::Open(Some(row.position))));
    let reason = lost_elections(lab).reason.unwrap();
    lab.dispatch(PlayerMsg::Story(StoryMsg::Seek(reason.record)));
    let servers = &lab.player().timeline().world().servers()[..3];
    assert!(servers.iter().all(|it| it.node().current_term().0 == 1));
    assert!(servers[..2].iter().all(|it| it.role() == RoleKind::Candidate));

    let winner = servers[2].node().voted_for().unwrap();
    assert!(reason.paragraphs[0].0.contains(&format!("2 for {winner}")), "{reason:?}");
}

#[test]
fn rivals_without_a_quorum_or_with_lost_replies_have_no_split_vote() {
    for fault in [
        "crash S3 S4 S5",
        "crash S4 S5; at 0us cut S2->S1",
        "crash S4 S5; at 0us disk S2 stalled",
        "partition S1 S2 | S3 | S4 S5",
        "partition S1 S3 | S2 S4 | S5",
        "cut all->S1; at 0us cut S2->all",
    ] {
        let row = lost_elections(&mut at_end(&format!("at 0us {fault}; {RIVALS}; end 310ms")));
        assert!(!row.sentence.contains("split"), "{fault}: {row:?}");
    }
}
