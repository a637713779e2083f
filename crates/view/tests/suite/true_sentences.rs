//! The sentences about runs that break Raft's usual assumptions, or start in the middle.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::{at_end, headline, open, seek};
use playback::Wait;
use playback::messages::Narrator;
use view_player::PlayerMsg;
use view_player::words::Language;

const TWO_LEADERS: &str = include_str!("../../../scenario/corpus/rules/one-vote-per-term.raft");

#[test]
fn two_leaders_of_a_term_are_both_named_and_only_one_command_at_a_position_is_committed() {
    let mut store = open(TWO_LEADERS);
    seek(&mut store, 72);
    let world = store.player().timeline().world();
    let facts = playback::Health::of(world).conditions;
    let sentences: Vec<String> = facts.iter().map(|it| it.sentence(Language::ENGLISH)).collect();
    assert_eq!(sentences[1], "Term 1 has more than one leader: S1 and S3.");
    assert!(!sentences.concat().contains("leads term"), "{sentences:?}");

    let get = world.pending().next().unwrap();
    assert!(matches!(Wait::of(world, get), Wait::Copies(copies) if copies.count == 1));
}

#[test]
fn a_playing_run_never_says_that_nobody_leads_beside_two_leaders() {
    let mut store = open(TWO_LEADERS);
    seek(&mut store, 0);
    store.dispatch(PlayerMsg::SetSpeed(30));
    let mut frames_with_two = 0;
    while store.player().timeline().now() < sim::Time::ms(90) {
        if !store.player().is_moving() {
            store.dispatch(PlayerMsg::PlayOrPause);
        }
        store.dispatch(PlayerMsg::Tick(2.0));

        let servers = store.player().timeline().world().servers();
        if servers.iter().filter(|it| it.role() == sim::RoleKind::Leader).count() == 2 {
            let shown = headline(&mut store);
            assert!(![shown.sentence, shown.detail].concat().contains("No server leads"));
            frames_with_two += 1;
        }
    }
    assert!(frames_with_two > 10);
}

#[test]
fn a_count_of_voters_says_whose_it_is_if_a_voter_counts_others() {
    let disputed = "servers 2; seed 7; rules off removed-leader-steps-down; at 0us timeout S1; \
        at 200ms cut S1<->S2; at 210ms remove S1; at 250ms mend all; end 2s";
    let sentence = headline(&mut at_end(disputed)).sentence;
    assert!(
        sentence.ends_with("1 of 1 voters. That is S1’s count; S2 counts S1 and S2."),
        "{sentence}"
    );

    let agreed = "servers 3; at 0us timeout S1; at 200ms remove S3; at 400ms crash S1; end 410ms";
    assert!(!headline(&mut at_end(agreed)).sentence.contains("count"));
}

#[test]
fn an_entry_that_starts_committed_is_not_committed_again() {
    let story = |commit: &str| {
        let logs = "servers 3; log S1 1:x=1; log S2 1:x=1; log S3 1:x=1; leader S1";
        let store = at_end(&format!("{logs}{commit}; at 0us crash S1; end 2s"));
        let narrator = Narrator::of(&store.player().playback, Language::ENGLISH);
        narrator.rows(usize::MAX).iter().map(|row| narrator.sentence(row)).collect::<String>()
    };
    assert!(story("").contains("committed x = 1"));
    assert!(!story("; commit S1 1").contains("committed x = 1"));
}

#[test]
fn the_lost_writes_in_a_caption_lend_their_time_to_no_later_sentence() {
    let store = at_end(
        "servers 3; seed 1; rules off stale-request; at 0us timeout S1; at 80ms put y 1; \
         at 80ms drop S1->S2 #4; at 90ms delay S1->S3 #4 90ms; at 90ms timeout S2; at 100ms crash S1; \
         at 130ms put x 1; at 150ms restart S1; at 170ms crash S2; at 170ms restart S2; end 400ms",
    );
    let losses = Narrator::of(&store.player().playback, Language::ENGLISH).earlier_losses(0);
    assert!(!losses.is_empty() && losses.iter().all(|it| !it.starts_with("At ")), "{losses:?}");
}
