//! The algorithm in Why: the shown handler, and its lines as handles.

use crate::support::{act, at_end, open, seek, server, sharing};
use raft::{Index, Rule};
use sim::{RoleKind, ServerAction, Time};
use std::rc::Rc;
use view::embed::EmbedOptions;
use view::msg::Msg;
use view::panel::ListingLine;
use view::store::Store;
use view::tools::{AlgorithmMsg, AlgorithmView, Purpose, ShareMsg, StoryMsg};
use view::words::Language;
use view::{Handler, LineState, Page};

/// S1 has two entries that S2 replaces, two at a time.
const REPAIR: &str = "servers 3; seed 7; raft batch 2; at 10ms timeout S1; at 300ms put x 1; at 400ms isolate S1; \
    at 420ms put x 8 to S1; at 430ms put x 9 to S1; at 440ms timeout S2; at 800ms put x 2; at 900ms put x 3; \
    at 1.2s heal; at 1.6s put y 1; end 1.7s";

fn send(store: &mut Store, msg: AlgorithmMsg) {
    store.dispatch(Msg::Algorithm(msg));
}

/// Returns the number of frames that it took.
fn arrive(store: &mut Store) -> usize {
    let mut frames = 0;
    while store.is_seeking() {
        store.dispatch(Msg::Tick(16.0));
        frames += 1;
    }
    frames
}

fn run_to(store: &mut Store, name: &str) -> usize {
    send(store, AlgorithmMsg::Find(name.to_owned(), Purpose::RunTo));
    arrive(store)
}

fn at_truncation() -> Store {
    let mut store = at_end(REPAIR);
    seek(&mut store, 0);
    run_to(&mut store, "append-entries.truncate");
    store
}

fn shown(store: &mut Store) -> Rc<AlgorithmView> {
    Page::of(store, false).run.algorithm.expect("the algorithm")
}

fn handlers(store: &mut Store) -> Vec<Handler> {
    shown(store).listings.iter().map(|it| it.handler).collect()
}

fn line(store: &mut Store, id: &str) -> ListingLine {
    shown(store).listings[0].lines.iter().find(|it| it.line.id == id).expect("the line").clone()
}

fn notice(store: &mut Store) -> String {
    Page::of(store, false).chrome.notice.as_ref().expect("a notice").text.clone()
}

#[test]
fn run_to_a_line_shows_its_values_and_marks_its_cells() {
    let store = &mut at_truncation();
    assert_eq!(shown(store).listings[0].title, "S1 receives AppendEntries from S2");
    assert_eq!(line(store, "limit").values, "min(5, 4) = 4");
    assert_eq!(
        (line(store, "newer").state, &*line(store, "newer").values),
        (LineState::No, "2 = 2")
    );
    assert_eq!(
        Page::of(store, false).run.logs.highlighted_cells,
        [(server(1), Index(3)..=Index(4))]
    );

    let check = line(store, "check").id;
    send(store, AlgorithmMsg::Point(Some((0, check))));
    assert_eq!(shown(store).highlight.cells, [(server(1), Index(2)..=Index(2))]);
}

#[test]
fn a_story_row_leads_to_its_handler_whose_line_marks_its_arrow() {
    let store = &mut at_end(REPAIR);
    let won = |store: &mut Store| {
        let story = Page::of(store, false).run.story.unwrap();
        story.rows.iter().find(|row| row.sentence.contains("won term 2")).unwrap().clone()
    };
    let row = won(store);
    store.dispatch(Msg::Story(StoryMsg::Open(Some(row.position))));
    let record = won(store).handler.unwrap();
    store.dispatch(Msg::Story(StoryMsg::ShowHandler(record)));
    assert!(line(store, "won").is_highlighted);

    send(store, AlgorithmMsg::Choose("vote-reply.lead".into()));
    let arrow = shown(store).highlight.arrow.unwrap();
    assert_eq!((arrow.from, arrow.to), (Some(RoleKind::Candidate), RoleKind::Leader));
}

#[test]
fn a_struck_line_handles_the_same_message_again_until_restore_or_undo() {
    let automatic = at_truncation();
    let manual = at_end(
        "servers 3; manual on; log S1 1 1 1; log S2 1 2; log S3 1 2; at 1ms timeout S1; at 2ms deliver S1->S2; end 2ms",
    );
    for (mut store, id, rule) in
        [(automatic, "conflict", Rule::HasEntries), (manual, "older", Rule::LogNotUpToDate)]
    {
        let store = &mut store;
        let original = shown(store).listings[0].clone();
        let digest = store.timeline().world().digest();

        send(store, AlgorithmMsg::Switch(rule));
        assert_eq!(shown(store).listings[0].input, original.input);
        assert_eq!(line(store, id).state, LineState::Disabled);
        assert!(line(store, &format!("{id}-off")).state.is_reached());
        assert_eq!(shown(&mut open(&store.shared_link().unwrap())), shown(store));

        send(store, AlgorithmMsg::Switch(rule));
        assert_eq!(shown(store).listings[0].lines, original.lines);

        store.dispatch(Msg::Undo);
        assert_eq!(line(store, id).state, LineState::Disabled);
        store.dispatch(Msg::Undo);
        assert_eq!(store.timeline().world().digest(), digest);
        assert_eq!(shown(store).listings[0], original);
    }
}

#[test]
fn a_search_without_a_hit_takes_many_frames_stays_and_says_so() {
    let store = &mut at_truncation();
    let moment = store.link().unwrap();
    assert_eq!(run_to(store, "restart.load"), 99);
    assert!(notice(store).contains("restart.load does not run in the next 100000 events"));
    assert_eq!(store.link().unwrap(), moment);

    send(store, AlgorithmMsg::Find("restart.load".into(), Purpose::RunTo));
    assert!(store.needs_ticks());
    store.dispatch(Msg::PlayOrPause);
    assert!(!store.needs_ticks());
}

#[test]
fn a_link_and_a_reload_keep_the_chosen_line() {
    let store = &mut at_truncation();
    let link = store.shared_link().unwrap();
    assert!(link.ends_with(";algorithm.append-entries.truncate"), "{link}");
    assert_eq!(shown(&mut open(&link)), shown(store));

    let reloaded = &mut open("servers=3");
    reloaded.dispatch(Msg::Reload(store.visit().into()));
    assert_eq!(shown(reloaded), shown(store));

    store.dispatch(Msg::OpenDialog(view::choice::DialogKind::Share));
    store.dispatch(Msg::Share(ShareMsg::FromStart(false)));
    let sharing = format!("{:?}", sharing(store));
    assert!(sharing.contains("line=append-entries.truncate"), "{sharing}");
}

#[test]
fn an_embed_opens_at_its_line_or_names_the_nearest() {
    let expected = at_truncation().timeline().record();
    let at_end = at_end(REPAIR).link().unwrap();
    let embed = |options: &str| {
        let embed = EmbedOptions::of(&format!("embed&panels=algorithm&{options}")).unwrap();
        let mut store = Store::embedded("", &at_end, embed, Language::ENGLISH);
        arrive(&mut store);
        store
    };

    let linked = &mut open(&format!("{at_end};line.append-entries.truncate"));
    arrive(linked);
    assert_eq!(linked.timeline().record(), expected);
    assert_eq!(embed("line=append-entries.truncate").timeline().record(), expected);
    assert_eq!(embed("line=client-request.append&start=850ms").timeline().now(), Time::ms(900));
    assert!(
        notice(&mut embed("line=append-entries.truncate&start=1.5s&end=2s"))
            .contains("does not run")
    );
    assert!(
        notice(&mut embed("line=AppendEntries.trunc"))
            .contains("nearest are append-entries.truncate")
    );
}

#[test]
fn manual_mode_shows_a_step_with_its_disk_write_and_previews_a_message() {
    let store = &mut at_end("servers 3; manual on; at 1ms timeout S1; end 1ms");
    assert_eq!(handlers(store), [Handler::ElectionTimeout, Handler::DiskDone]);

    let id = store.timeline().world().messages().next().unwrap().id;
    store.dispatch(Msg::PreviewMessage(id));
    let preview = shown(store);
    assert!(preview.is_preview);

    act(store, sim::MessageAction::Deliver(id));
    assert_eq!(handlers(store), [Handler::RequestVote, Handler::DiskDone]);
    assert_eq!(shown(store).listings[0].lines, preview.listings[0].lines);
}

#[test]
fn a_selected_server_shows_its_own_handler_and_an_event_without_one_its_sentences() {
    let store = &mut at_truncation();
    store.dispatch(Msg::Select(server(3)));
    assert!(shown(store).listings[0].title.starts_with("S3"));

    store.dispatch(Msg::Deselect);
    act(store, ServerAction::Crash(server(3)));
    assert_eq!(handlers(store), []);
    assert_eq!(Page::of(&mut open("raft.paxos=on&at=1s;algorithm"), false).run.algorithm, None);
}

#[test]
fn a_playing_run_shows_at_most_two_listings_per_second() {
    let store = &mut at_truncation();
    seek(store, 11);
    store.dispatch(Msg::PlayOrPause);
    let mut seen = Vec::new();
    for _ in 0..100 {
        store.dispatch(Msg::Tick(20.0));
        seen.push(shown(store));
    }
    seen.dedup();
    assert!((3..=5).contains(&seen.len()), "{}", seen.len());
}
