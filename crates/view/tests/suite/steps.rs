//! The picture of a walkthrough's step shows what its text tells.

use crate::support::clusters::random_cluster;
use crate::support::{WithRun, at_end, open};
use view::Page;
use view::msg::Msg;
use view::tools::WalkthroughMsg;
use view_player::stage::{EntryView, Lane, Stage};

/// Equal writes on both sides of a partition of servers that are no neighbours.
const CLICKS: &str = "seed 5; at 400ms put x 1; at 988.637ms crash S1; at 1.189113s restart S1; \
    at 1.281828s partition S2 S3 S4 | S1 S5; at 1.281828s put x 1; at 1.281828s put x 1; at 1.437193s put x 1; \
    at 1.462252s put x 1; at 1.487312s put x 1; at 1.487312s heal; end 1.622s";

/// The text and the page of each step.
fn pages(lines: &str) -> Vec<(String, Page)> {
    let mut store = open(&at_end(lines).link().expect("a link"));
    let mut pages = Vec::new();
    loop {
        store.dispatch(Msg::Walkthrough(WalkthroughMsg::ResumeWatching(pages.len())));
        let page = Page::of(&store, false);
        let lesson = page.lesson.clone().map(|it| (*it).clone()).expect("a step");
        pages.push((lesson.note.clone(), page));
        if lesson.is_last {
            return pages;
        }
    }
}

/// The text and the picture of each step.
fn steps(lines: &str) -> Vec<(String, Stage)> {
    let pages = pages(lines).into_iter();
    pages.map(|(text, page)| (text, page.stage.expect("a stage").narration.scene.stage)).collect()
}

fn find<'a, T>(steps: &'a [(String, T)], words: &str) -> &'a (String, T) {
    let texts: Vec<_> = steps.iter().map(|it| &it.0).collect();
    steps
        .iter()
        .find(|(text, _)| text.contains(words))
        .unwrap_or_else(|| panic!("{words}: {texts:#?}"))
}

/// The servers and indexes of some entries.
fn cells(stage: &Stage, is_wanted: impl Fn(&EntryView) -> bool) -> Vec<(u8, u64)> {
    let all =
        stage.servers.iter().flat_map(|it| it.log.iter().map(|entry| (it.id.number(), entry)));
    all.filter(|(_, entry)| is_wanted(entry)).map(|(id, entry)| (id, entry.index.0)).collect()
}

#[test]
fn the_voters_of_a_winner_are_not_shown_rejecting_its_rival() {
    let steps = steps(CLICKS);
    let (_, stage) = find(&steps, "S1 won term 1 with S2 and S5");
    assert_eq!([stage.servers[1].note(), stage.servers[4].note()], ["voted S1"; 2]);
    assert!(stage.flights.iter().all(|flight| flight.id.from.number() == 1));
}

#[test]
fn a_truncation_is_one_sentence_that_strikes_its_own_entries() {
    let steps = steps(CLICKS);
    let (text, stage) = find(&steps, "overwritten");
    assert_eq!(text.matches("overwritten").count(), 1, "{text}");
    assert_eq!(cells(stage, |it| it.is_highlighted), []);
    let struck = cells(stage, |it| it.conflicts);
    assert_eq!(struck, [1, 5].map(|id| [4, 5, 6, 7].map(|index| (id, index))).concat());
    assert_eq!(find(&steps, "S5 is a leader too").1.leaders().count(), 2);
}

#[test]
fn deleted_entries_are_in_view_below_a_long_log() {
    let writes = "at 800ms put n 1; ".repeat(30);
    let steps = steps(&format!(
        "at 0us timeout S1; at 200ms isolate S1; at 210ms put x 1; {writes}at 1s heal; end 2s"
    ));
    assert_eq!(cells(&find(&steps, "overwritten").1, |it| it.conflicts), [(1, 2)]);
}

#[test]
fn a_lost_quorum_and_a_split_vote_have_their_steps() {
    let isolated = steps("raft check-quorum on; at 0us timeout S1; at 200ms isolate S1; end 2s");
    assert!(find(&isolated, "lost its quorum").0.starts_with("S1 stepped down"));

    let split = steps("at 0us crash S4 S5; at 1ms timeout S1; at 1ms timeout S2; end 1s");
    let servers = &find(&split, "Split vote in term 1").1.servers;
    assert_eq!(servers.iter().filter(|it| it.lane == Lane::Candidate).count(), 2);
}

#[test]
fn a_retried_write_is_no_loss_of_the_outcome() {
    let steps = steps(
        "servers 3; client timeout 300ms; client retries 3; at 0us timeout S1; at 500ms isolate S1; \
         at 510ms put x 1; at 520ms timeout S2; at 1.5s heal; end 2s",
    );
    assert!(find(&steps, "One attempt at x = 1").0.contains("another committed"));
    assert!(!find(&steps, "The outcome").0.contains("x = 1"));
}

#[test]
#[ignore = "slow"]
fn the_text_of_a_random_step_names_its_voters_and_its_marked_writes() {
    let mut counts = [0; 2];
    for seed in 0..test_scale::count(150).max(30) {
        for (text, stage) in steps(&random_cluster(seed)) {
            for server in &stage.servers {
                if let Some((_, candidate)) = server.note().split_once("voted ") {
                    let is_told = text.contains(&format!("{candidate} won"))
                        && text.contains(&server.id.to_string());
                    assert!(
                        is_told || text.contains(&format!("for {candidate}")),
                        "seed {seed}: {text}"
                    );
                    counts[0] += 1;
                }
                for entry in server
                    .log
                    .iter()
                    .filter(|it| (it.is_highlighted || it.conflicts) && it.text.contains('='))
                {
                    assert!(
                        text.replace(' ', "").contains(&entry.text.replace(' ', "")),
                        "seed {seed}: {text}"
                    );
                    counts[1] += 1;
                }
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 30), "{counts:?}");
}

#[test]
fn a_truncation_of_committed_entries_is_one_sentence_too() {
    let store = &mut at_end(
        "servers 3; rules off lost-its-identity; at 0us timeout S1; at 100ms isolate S3; at 110ms put x 1; \
         at 110ms put y 2; at 150ms crash S1 S2; at 150ms wipe S2; at 150ms restart S2; at 150ms heal; \
         at 151ms timeout S3; at 400ms restart S1; end 1s",
    );
    let story = Page::of(store, false).run().why.story.clone().expect("a story");
    let rows: Vec<_> =
        story.rows.iter().map(|row| &row.sentence).filter(|it| it.contains("overwr")).collect();
    assert_eq!(
        rows,
        [
            "2 committed entries were overwritten on S1: x = 1 and y = 2. Lost on all servers: x = 1 and y = 2."
        ]
    );
}

#[test]
fn a_server_whose_removal_was_lost_is_no_new_voter() {
    let steps = steps(
        "servers 4; at 0us timeout S1; at 100ms remove S4; at 150ms pause S4; at 200ms cut S1->all; \
         at 210ms remove S1; at 220ms timeout S2; end 400ms",
    );
    let servers = &find(&steps, "S2 won term 2").1.servers;
    assert!(
        servers[0].note().starts_with("Voter") && servers[3].note().contains("Removed"),
        "{servers:?}"
    );
}

#[test]
fn a_step_draws_its_own_request_and_no_other() {
    let pages = pages(
        "servers 3; at 0us timeout S1; at 100ms isolate S1; at 110ms put x 1; at 120ms timeout S2; \
         at 300ms put x 2; at 400ms get x; at 500ms heal; end 1s",
    );
    for (words, expected) in [
        ("S1 appended x = 1", "S1: put x 1, Pending"),
        ("S2 won", "S1: put x 1, Pending"),
        ("S2 committed x = 2", "S2: put x 2, Acknowledged"),
        ("“get x”", "S2: get x = 2, Acknowledged"),
        ("overwritten", "S1: put x 1, Unknown"),
    ] {
        let clients = find(&pages, words)
            .1
            .stage
            .as_ref()
            .unwrap()
            .narration
            .scene
            .clients
            .as_ref()
            .expect("a row of clients");
        let cards = clients.cards.iter();
        let cards = cards.map(|it| format!("{}: {}, {:?}", it.server, it.request, it.state));
        assert_eq!(cards.collect::<Vec<_>>(), [expected], "{words}");
    }
    assert!(find(&pages, "The outcome").0.contains("Earlier, at 0.5"));
}

#[test]
fn the_client_row_has_the_outcome_that_the_text_tells() {
    let start = "servers 3; client timeout 300ms; client retries 3; at 0us timeout S1; at 500ms";
    for (lines, words, outcome) in [
        (
            "isolate S1; at 510ms put x 1; at 520ms timeout S2; at 1.5s heal",
            "One attempt",
            "acknowledged",
        ),
        ("cas lock free bob", "no effect", "no effect"),
        ("crash S1; at 510ms put x 1 to S1", "not possible", "request not sent"),
    ] {
        let pages = pages(&format!("{start} {lines}; end 2s"));
        let clients = find(&pages, words)
            .1
            .stage
            .as_ref()
            .unwrap()
            .narration
            .scene
            .clients
            .as_ref()
            .expect("a row");
        assert_eq!(clients.cards.first().map_or(clients.idle, |it| &it.outcome), outcome);
    }
}
