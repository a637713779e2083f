//! Links, addresses and reloads.

use super::*;
use crate::support::in_lab;
use view::HistoryStep;
use view::tools::ShareView;
use view_figure::{Figure, FigurePage};
use view_player::PlayerMsg;

#[test]
fn a_link_opens_at_the_same_moment_of_the_same_run() {
    let mut lab = led();
    let leader = leaders(&lab)[0];
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(leader).into()));
    lab.dispatch(PlayerMsg::Seek(Time(912_345)));
    lab.dispatch(PlayerMsg::TypeRequest("put colour blue".into()));
    lab.dispatch(PlayerMsg::SetTarget(Some(server(if leader == server(2) { 3 } else { 2 }))));
    lab.dispatch(PlayerMsg::SendRequest);
    lab.dispatch(PlayerMsg::Seek(Time(1_500_001)));
    lab.dispatch(Msg::OpenDialog(DialogKind::Share));
    let link = lab.visit().fragment;
    let ShareView { exports, text, .. } = crate::support::sharing(&lab);
    let url = exports.url;
    assert_eq!(url, format!("{ADDRESS}#{link}"));
    assert!(text.contains(&format!("crash {leader}")), "{text}");

    let opened = open(&format!("#{link}"));
    let (ours, theirs) = (Page::of(&lab, false), Page::of(&opened, false));
    assert_eq!(theirs.chrome.header.engine, ours.chrome.header.engine);
    assert_eq!(theirs.run().logs.panel.table, ours.run().logs.panel.table);
    assert_eq!(Motion::of(opened.player()), Motion::of(lab.player()));
    assert!(theirs.chrome.notice.is_none());
    assert!(!opened.player().is_moving());
}

#[test]
fn a_reload_finds_every_branch_with_its_name_and_the_moment() {
    let mut lab = led();
    let leader = leaders(&lab)[0];
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(leader).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_500)));
    lab.dispatch(PlayerMsg::Seek(Time::ms(500)));
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(5)).into()));
    lab.dispatch(PlayerMsg::Seek(Time(1_234_567)));
    let first = Page::of(&lab, false).run().timeline.branches[0].id;
    lab.dispatch(Msg::RenameBranch(first, " what if S5 stays up ".into()));
    lab.dispatch(PlayerMsg::Select(server(3)));
    let again = visited_again(&lab);
    let (ours, theirs) = (Page::of(&lab, false), Page::of(&again, false));
    assert_eq!(theirs.chrome.header.engine, ours.chrome.header.engine);
    assert_eq!(theirs.run().timeline.branches, ours.run().timeline.branches);
    assert!(theirs.run().timeline.branches[0].label.contains("what if S5 stays up"));
    assert_eq!(theirs.run().timeline.markers, ours.run().timeline.markers);
    assert_eq!(theirs.run().card.inspector, ours.run().card.inspector);
    assert_eq!(theirs.chrome.undo, ours.chrome.undo);
    assert_eq!(Motion::of(again.player()), Motion::of(lab.player()));
    assert!(!again.player().is_moving());
}

#[test]
fn a_reload_finds_the_lesson_at_its_note() {
    let mut lab = open("#lesson/cut-off-leader");
    assert_eq!(lab.visit().fragment, "lesson/cut-off-leader");
    lab.dispatch(PlayerMsg::NextNote);
    play(&mut lab, 8_000);
    let again = visited_again(&lab);
    assert_eq!(Page::of(&again, false).lesson, Page::of(&lab, false).lesson);
    assert_eq!(Page::of(&again, false).lesson.map(|lesson| lesson.note_number), Some(2));
}

#[test]
fn a_lesson_survives_its_link_with_its_notes_and_what_the_reader_did() {
    let mut lab = open("#lesson/cut-off-leader");
    lab.dispatch(PlayerMsg::NextNote);
    play(&mut lab, 8_000);
    let shared = open(&lab.visit().fragment);
    assert_eq!(in_lab(&shared).lesson, in_lab(&lab).lesson);
    assert_eq!(in_lab(&shared).chrome.header.engine, in_lab(&lab).chrome.header.engine);

    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(4)).into()));
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_500)));
    let mut shared = open(&lab.visit().fragment);
    assert!(in_lab(&shared).chrome.notice.is_none());
    assert_eq!(in_lab(&shared).chrome.header.engine, in_lab(&lab).chrome.header.engine);
    assert!(
        in_lab(&shared).lesson.is_some_and(|lesson| lesson.has_diverged && lesson.note_number == 2)
    );
    shared.dispatch(PlayerMsg::NextNote);
    let back = in_lab(&shared);
    assert!(
        back.lesson.as_ref().is_some_and(|lesson| !lesson.has_diverged && lesson.note_number == 3)
    );
    assert_ne!(back.run().cluster.servers[3].role, RoleKind::Down);
}

#[test]
fn the_address_follows_what_is_done_and_the_current_moment() {
    let mut lab = open("");
    assert!(lab.dispatch(PlayerMsg::Tick(16.0)).is_empty(), "a run that plays goes on too fast");
    assert_eq!(lab.dispatch(PlayerMsg::PlayOrPause), [Effect::UpdateAddress]);
    assert_eq!(lab.dispatch(PlayerMsg::Seek(Time::ms(700))), [Effect::UpdateAddress]);
    assert_eq!(lab.dispatch(PlayerMsg::TypeRequest("put y 2".into())), [Effect::UpdateAddress]);
    assert_eq!(lab.dispatch(PlayerMsg::SendRequest), [Effect::History(HistoryStep::Push)]);
    assert_eq!(
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into())),
        [Effect::History(HistoryStep::Push)]
    );
    assert!(
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into())).is_empty(),
        "it is down already"
    );
    assert_eq!(lab.dispatch(PlayerMsg::StepBack), [Effect::UpdateAddress]);
    let visit = lab.visit();
    assert_eq!(lab.dispatch(Msg::Restart(3)), [Effect::History(HistoryStep::Push)]);
    let asked = lab.dispatch(Msg::Navigate(Box::new(visit.clone())));
    assert!(
        !asked.contains(&Effect::History(HistoryStep::Push)),
        "the browser has taken this step itself"
    );
    assert!(lab.visit().has_same_run(&visit));
    assert_eq!(lab.visit().fragment, visit.fragment);
}

#[test]
fn a_link_opens_with_its_moment_on_the_timeline() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Seek(Time::ms(12_345)));
    let timeline = Page::of(&open(&lab.visit().fragment), false).run().timeline.clone();
    assert!(timeline.from <= Time::ms(12_345) && Time::ms(12_345) < timeline.to);
}

#[test]
fn a_broken_link_is_reported_beside_a_working_cluster() {
    for fragment in ["#AAAA", "#not a link", "#lesson/of-no-name", "#ZZZZZZZZZZZZZZZZZZZZZZ"] {
        let mut lab = open(fragment);
        let notice = Page::of(&lab, false).chrome.notice.expect("a notice");
        assert!(notice.is_error && !notice.text.is_empty(), "{fragment}");
        play(&mut lab, 2_000);
        assert_eq!(leaders(&lab).len(), 1, "{fragment}");
        lab.dispatch(PlayerMsg::DismissNotice);
        assert!(Page::of(&lab, false).chrome.notice.is_none());
    }
}

/// Mail programs and sentences put a space or a full stop behind a link.
#[test]
fn what_a_sentence_puts_behind_a_link_does_not_break_it() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    let link = lab.link().expect("a short run has a link");
    for around in [".", "%20", "%20).", ",", " "] {
        let opened = open(&format!("#{link}{around}"));
        assert_eq!(
            Page::of(&opened, false).chrome.header.engine,
            Page::of(&lab, false).chrome.header.engine,
            "{around:?}"
        );
        assert!(Page::of(&opened, false).chrome.notice.is_none(), "{around:?}");
    }
}

/// An address from whoever knows where may ask for a day of a busy cluster: the page is there all the same.
#[test]
fn an_address_in_words_cannot_keep_the_page_from_being_there() {
    let mut lab = open("servers=9&heartbeat=1ms&at=86400s");
    let frame = Page::of(&lab, false);
    assert_eq!(frame.run().cluster.servers.len(), 9);
    assert!(frame.chrome.notice.is_none());
    // The run goes there frame by frame, until it is stopped.
    assert!(lab.player().is_moving());
    lab.dispatch(PlayerMsg::PlayOrPause);
    assert!(!lab.player().is_moving());
    let link = lab.link().expect("nobody did anything");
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
        if let Some(options) = EmbedOptions::of(query) {
            let mut figure = Figure::open(ADDRESS, fragment, options, Language::ENGLISH);
            figure.dispatch(PlayerMsg::Tick(16.0));
            assert!(FigurePage::of(&figure).header.servers > 0, "{text}");
        } else {
            let mut lab = open(fragment);
            lab.dispatch(PlayerMsg::Tick(16.0));
            assert!(Page::of(&lab, false).chrome.header.servers > 0, "{text}");
        }
    }
}

#[test]
fn what_was_done_can_be_undone_after_a_reload() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server(2)).into()));
    lab.dispatch(PlayerMsg::ActAll(vec![
        ServerAction::Crash(server(3)).into(),
        ServerAction::Crash(server(4)).into(),
    ]));
    let mut again = open("");
    again.dispatch(Msg::Reload(Box::new(lab.visit())));
    let down = |lab: &Lab| {
        let frame = Page::of(lab, false);
        frame.run().cluster.servers.iter().filter(|it| it.role == RoleKind::Down).count()
    };
    assert_eq!(down(&again), 3);
    again.dispatch(Msg::Undo);
    assert_eq!(down(&again), 1);
    again.dispatch(Msg::Undo);
    assert_eq!(down(&again), 0);
}
