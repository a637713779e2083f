//! Links, addresses and reloads.

use super::*;
use view::HistoryStep;
use view::tools::ShareView;

#[test]
fn a_link_opens_at_the_same_moment_of_the_same_run() {
    let mut store = led();
    let leader = leaders(&store)[0];
    store.dispatch(Msg::Act(ServerAction::Crash(leader).into()));
    store.dispatch(Msg::Seek(Time(912_345)));
    store.dispatch(Msg::TypeRequest("put colour blue".into()));
    store.dispatch(Msg::SetTarget(Some(server(if leader == server(2) { 3 } else { 2 }))));
    store.dispatch(Msg::SendRequest);
    store.dispatch(Msg::Seek(Time(1_500_001)));
    store.dispatch(Msg::OpenDialog(DialogKind::Share));
    let link = store.visit().fragment;
    let ShareView { exports, text, .. } = crate::support::sharing(&store);
    let url = exports.url;
    assert_eq!(url, format!("{ADDRESS}#{link}"));
    assert!(text.contains(&format!("crash {leader}")), "{text}");

    let opened = open(&format!("#{link}"));
    let (ours, theirs) = (Page::of_one_run(&store), Page::of_one_run(&opened));
    assert_eq!(theirs.chrome.header.engine, ours.chrome.header.engine);
    assert_eq!(theirs.run.logs.table, ours.run.logs.table);
    assert_eq!(Motion::of(&opened), Motion::of(&store));
    assert!(theirs.chrome.notice.is_none());
    assert!(!opened.is_moving());
}

#[test]
fn a_reload_finds_every_branch_with_its_name_and_the_moment() {
    let mut store = led();
    let leader = leaders(&store)[0];
    store.dispatch(Msg::Act(ServerAction::Crash(leader).into()));
    store.dispatch(Msg::Seek(Time::ms(1_500)));
    store.dispatch(Msg::Seek(Time::ms(500)));
    store.dispatch(Msg::Act(ServerAction::Crash(server(5)).into()));
    store.dispatch(Msg::Seek(Time(1_234_567)));
    let first = Page::of_one_run(&store).run.timeline.branches[0].id;
    store.dispatch(Msg::RenameBranch(first, " what if S5 stays up ".into()));
    store.dispatch(Msg::Select(server(3)));
    let again = visited_again(&store);
    let (ours, theirs) = (Page::of_one_run(&store), Page::of_one_run(&again));
    assert_eq!(theirs.chrome.header.engine, ours.chrome.header.engine);
    assert_eq!(theirs.run.timeline.branches, ours.run.timeline.branches);
    assert!(theirs.run.timeline.branches[0].label.contains("what if S5 stays up"));
    assert_eq!(theirs.run.timeline.markers, ours.run.timeline.markers);
    assert_eq!(theirs.run.card.inspector, ours.run.card.inspector);
    assert_eq!(theirs.chrome.header.undo, ours.chrome.header.undo);
    assert_eq!(Motion::of(&again), Motion::of(&store));
    assert!(!again.is_moving());
}

#[test]
fn a_reload_finds_the_lesson_at_its_note() {
    let mut store = open("#lesson/cut-off-leader");
    assert_eq!(store.visit().fragment, "lesson/cut-off-leader");
    store.dispatch(Msg::NextNote);
    play(&mut store, 8_000);
    let again = visited_again(&store);
    assert_eq!(Page::of_one_run(&again).lesson, Page::of_one_run(&store).lesson);
    assert_eq!(Page::of_one_run(&again).lesson.map(|lesson| lesson.note_number), Some(2));
}

#[test]
fn a_lesson_survives_its_link_with_its_notes_and_what_the_reader_did() {
    let mut store = open("#lesson/cut-off-leader");
    store.dispatch(Msg::NextNote);
    play(&mut store, 8_000);
    let shared = open(&store.visit().fragment);
    assert_eq!(Page::of_one_run(&shared).lesson, Page::of_one_run(&store).lesson);
    assert_eq!(
        Page::of_one_run(&shared).chrome.header.engine,
        Page::of_one_run(&store).chrome.header.engine
    );

    store.dispatch(Msg::Act(ServerAction::Crash(server(4)).into()));
    store.dispatch(Msg::Seek(Time::ms(1_500)));
    let mut shared = open(&store.visit().fragment);
    assert!(Page::of_one_run(&shared).chrome.notice.is_none());
    assert_eq!(
        Page::of_one_run(&shared).chrome.header.engine,
        Page::of_one_run(&store).chrome.header.engine
    );
    assert!(
        Page::of_one_run(&shared)
            .lesson
            .is_some_and(|lesson| lesson.has_diverged && lesson.note_number == 2)
    );
    shared.dispatch(Msg::NextNote);
    let back = Page::of_one_run(&shared);
    assert!(back.lesson.is_some_and(|lesson| !lesson.has_diverged && lesson.note_number == 3));
    assert_ne!(back.run.cluster.servers[3].role, RoleKind::Down);
}

#[test]
fn the_address_follows_what_is_done_and_the_current_moment() {
    let mut store = open("");
    assert!(store.dispatch(Msg::Tick(16.0)).is_empty(), "a run that plays goes on too fast");
    assert_eq!(store.dispatch(Msg::PlayOrPause), [Effect::UpdateAddress]);
    assert_eq!(store.dispatch(Msg::Seek(Time::ms(700))), [Effect::UpdateAddress]);
    assert_eq!(store.dispatch(Msg::TypeRequest("put y 2".into())), [Effect::UpdateAddress]);
    assert_eq!(store.dispatch(Msg::SendRequest), [Effect::History(HistoryStep::Push)]);
    assert_eq!(
        store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into())),
        [Effect::History(HistoryStep::Push)]
    );
    assert!(
        store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into())).is_empty(),
        "it is down already"
    );
    assert_eq!(store.dispatch(Msg::StepBack), [Effect::UpdateAddress]);
    let visit = store.visit();
    assert_eq!(store.dispatch(Msg::Restart(3)), [Effect::History(HistoryStep::Push)]);
    let asked = store.dispatch(Msg::Navigate(Box::new(visit.clone())));
    assert!(
        !asked.contains(&Effect::History(HistoryStep::Push)),
        "the browser has taken this step itself"
    );
    assert!(store.visit().has_same_run(&visit));
    assert_eq!(store.visit().fragment, visit.fragment);
}

#[test]
fn a_link_opens_with_its_moment_on_the_timeline() {
    let mut store = led();
    store.dispatch(Msg::Seek(Time::ms(12_345)));
    let timeline = Page::of_one_run(&open(&store.visit().fragment)).run.timeline;
    assert!(timeline.from <= Time::ms(12_345) && Time::ms(12_345) < timeline.to);
}

#[test]
fn a_broken_link_is_reported_beside_a_working_cluster() {
    for fragment in ["#AAAA", "#not a link", "#lesson/of-no-name", "#ZZZZZZZZZZZZZZZZZZZZZZ"] {
        let mut store = open(fragment);
        let notice = Page::of_one_run(&store).chrome.notice.expect("a notice");
        assert!(notice.is_error && !notice.text.is_empty(), "{fragment}");
        play(&mut store, 2_000);
        assert_eq!(leaders(&store).len(), 1, "{fragment}");
        store.dispatch(Msg::DismissNotice);
        assert!(Page::of_one_run(&store).chrome.notice.is_none());
    }
}

/// Mail programs and sentences put a space or a full stop behind a link.
#[test]
fn what_a_sentence_puts_behind_a_link_does_not_break_it() {
    let mut store = led();
    store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into()));
    let link = store.link().expect("a short run has a link");
    for around in [".", "%20", "%20).", ",", " "] {
        let opened = open(&format!("#{link}{around}"));
        assert_eq!(
            Page::of_one_run(&opened).chrome.header.engine,
            Page::of_one_run(&store).chrome.header.engine,
            "{around:?}"
        );
        assert!(Page::of_one_run(&opened).chrome.notice.is_none(), "{around:?}");
    }
}

/// An address from whoever knows where may ask for a day of a busy cluster: the page is there all the same.
#[test]
fn an_address_in_words_cannot_keep_the_page_from_being_there() {
    let mut store = open("servers=9&heartbeat=1ms&at=86400s");
    let frame = Page::of_one_run(&store);
    assert_eq!(frame.run.cluster.servers.len(), 9);
    assert!(frame.chrome.notice.is_none());
    // The run goes there frame by frame, until it is stopped.
    assert!(store.is_moving());
    store.dispatch(Msg::PlayOrPause);
    assert!(!store.is_moving());
    let link = store.link().expect("nobody did anything");
    let played = scenario::link::decode(&link).expect("it was just made").moment.record;
    assert_eq!(played, 100_000);
}

/// Any address, however damaged by a host or a mail program, gives a page and a report of what was
/// unreadable.
#[test]
#[ignore = "slow"]
fn no_address_and_no_query_breaks_the_page() {
    const SEEDS: [&str; 8] = [
        "lesson/cut-off-leader;S1;roles",
        "servers=3&seed=7&network.loss=5%&at=200ms;S1-S2",
        "scenario/raft-scenario 1%0Aservers 3%0Aat 100ms crash S1%0A",
        "Ag7-1ZY5aQHkeE5zki3yGHc4kkmao2JNKLBck71hVndwG5v0gGpE;S2;rules",
        "?embed&panels=cluster,logs&start=400ms&end=1s&speed=1/20&loop&autoplay",
        "?embed&theme=dark&lang=ko&readonly=true&controls=no",
        ";;;S1;%;%2;%zz",
        "%F0%9F%92%A9=\u{1f4a9}&a=b;",
    ];
    const SIGNS: [char; 12] =
        ['%', '&', '=', ';', '#', '/', '-', 'S', '\u{0}', '\u{ad}', '9', '\u{1f4a9}'];
    let mut number = 1_u64;
    let mut draw = |below: usize| {
        number =
            number.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (number >> 33) as usize % below
    };
    for turn in 0..test_scale::count(3_000) as usize {
        let mut letters: Vec<char> = SEEDS[turn % SEEDS.len()].chars().collect();
        for _ in 0..draw(5) {
            let at = draw(letters.len().max(1)).min(letters.len());
            match draw(3) {
                0 => letters.insert(at, SIGNS[draw(SIGNS.len())]),
                1 => letters.truncate(at),
                _ if at < letters.len() => drop(letters.remove(at)),
                _ => {}
            }
        }
        let text: String = letters.into_iter().collect();
        let (query, fragment) = text.split_once('#').unwrap_or((&text, &text));
        let mut store = match EmbedOptions::of(query) {
            Some(embed) => Store::embedded(ADDRESS, fragment, embed, Language::ENGLISH),
            None => open(fragment),
        };
        store.dispatch(Msg::Tick(16.0));
        assert!(!Page::of_one_run(&store).run.cluster.servers.is_empty(), "{text}");
    }
}

#[test]
fn what_was_done_can_be_undone_after_a_reload() {
    let mut store = led();
    store.dispatch(Msg::Act(ServerAction::Crash(server(2)).into()));
    store.dispatch(Msg::ActAll(vec![
        ServerAction::Crash(server(3)).into(),
        ServerAction::Crash(server(4)).into(),
    ]));
    let mut again = open("");
    again.dispatch(Msg::Reload(Box::new(store.visit())));
    let down = |store: &Store| {
        let frame = Page::of_one_run(store);
        frame.run.cluster.servers.iter().filter(|it| it.role == RoleKind::Down).count()
    };
    assert_eq!(down(&again), 3);
    again.dispatch(Msg::Undo);
    assert_eq!(down(&again), 1);
    again.dispatch(Msg::Undo);
    assert_eq!(down(&again), 0);
}
