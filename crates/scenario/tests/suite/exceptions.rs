//! Responses whose fired rule alone would give a false sentence.

fn trace(text: &str) -> String {
    scenario::trace(&scenario::parse(&format!("raft-scenario 1\n{text}")).expect("a scenario"))
}

const DUPLICATE: &str = "manual on\nstep timeout S1\nstep deliver S1->S2\nstep duplicate S2->S1\n\
    step deliver S2->S1\nstep deliver S2->S1\n";

const WIPED: &str = "servers 3\nrules off lost-its-identity\nat 0us timeout S1\nat 100ms put x 1\n\
    at 300ms crash S3\nat 310ms wipe S3\nat 320ms restart S3\nend 1s\n";

#[test]
fn a_duplicated_vote_or_pre_vote_is_reported_to_count_once() {
    for (setting, vote) in
        [("", "vote"), ("raft paxos on\n", "vote"), ("raft pre-vote on\n", "pre-vote")]
    {
        let trace = trace(&format!("{setting}{DUPLICATE}"));
        assert_eq!(trace.matches(&format!("counts the {vote}")).count(), 1, "{trace}");
        assert_eq!(
            trace.matches(&format!("S2's {vote} was counted already")).count(),
            1,
            "{trace}"
        );
    }
}

#[test]
fn a_leader_that_ignores_an_emptied_follower_says_why_and_what_helps() {
    let stuck = trace(WIPED);
    assert!(stuck.contains("S3 rejects index 2, which it once acknowledged"), "{stuck}");
    assert!(stuck.contains("raft repair-losses on"), "{stuck}");

    let repaired = trace(&format!("raft repair-losses on\n{WIPED}"));
    assert_eq!(repaired.matches("resets its matchIndex").count(), 1, "{repaired}");
    assert!(!repaired.contains("with an empty disk"), "{repaired}");
}

#[test]
fn no_rejection_is_blamed_on_lost_entries_while_all_disks_are_intact() {
    let mut rejections = 0;
    for seed in 0..10 {
        let mut text = format!("seed {seed}\nnetwork loss 20%\nat 0us trouble 5ms messages\n");
        for n in 0..100 {
            text += &format!("at {}ms put x {n}\n", 400 + 5 * n);
        }
        let trace = trace(&text);
        assert!(!trace.contains("once acknowledged"), "seed {seed}");
        rejections += trace.matches("rejects").count();
    }
    assert!(rejections > 100, "{rejections}");
}
