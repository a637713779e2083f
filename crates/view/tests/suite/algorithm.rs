//! The algorithm in Why: the shown handler, and its lines as handles.

use crate::support::{WithRun, act, at_end, open, seek, server, sharing};
use raft::{Index, Rule};
use sim::{RoleKind, ServerAction, Time};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::ShareMsg;
use view::{Lab, Page};
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, FigurePage};
use view_player::panel::ListingLine;
use view_player::tools::{AlgorithmMsg, AlgorithmView, Purpose, StoryMsg};
use view_player::words::Language;
use view_player::{Handler, LineState, PlayerMsg};

/// S1 has two entries that S2 replaces, two at a time.
const REPAIR: &str = "servers 3; seed 7; raft batch 2; at 10ms timeout S1; at 300ms put x 1; at 400ms isolate S1; \
    at 420ms put x 8 to S1; at 430ms put x 9 to S1; at 440ms timeout S2; at 800ms put x 2; at 900ms put x 3; \
    at 1.2s heal; at 1.6s put y 1; end 1.7s";

fn send(lab: &mut Lab, msg: AlgorithmMsg) {
    lab.dispatch(PlayerMsg::Algorithm(msg));
}

/// Returns the number of frames that it took.
fn arrive(lab: &mut Lab) -> usize {
    let mut frames = 0;
    while lab.player().is_seeking() {
        lab.dispatch(PlayerMsg::Tick(16.0));
        frames += 1;
    }
    frames
}

fn run_to(lab: &mut Lab, name: &str) -> usize {
    send(lab, AlgorithmMsg::Find(name.to_owned(), Purpose::RunTo));
    arrive(lab)
}

fn at_truncation() -> Lab {
    let mut lab = at_end(REPAIR);
    seek(&mut lab, 0);
    run_to(&mut lab, "append-entries.truncate");
    lab
}

fn shown(lab: &mut Lab) -> Rc<AlgorithmView> {
    Page::of(lab, false).run().why.algorithm.clone().expect("the algorithm")
}

fn handlers(lab: &mut Lab) -> Vec<Handler> {
    shown(lab).listings.iter().map(|it| it.handler).collect()
}

fn line(lab: &mut Lab, id: &str) -> ListingLine {
    shown(lab).listings[0].lines.iter().find(|it| it.line.id == id).expect("the line").clone()
}

fn notice(lab: &mut Lab) -> String {
    Page::of(lab, false).chrome.notice.as_ref().expect("a notice").text.clone()
}

#[test]
fn run_to_a_line_shows_its_values_and_marks_its_cells() {
    let lab = &mut at_truncation();
    assert_eq!(shown(lab).listings[0].title, "S1 receives AppendEntries from S2");
    assert_eq!(line(lab, "limit").values, "min(5, 4) = 4");
    assert_eq!((line(lab, "newer").state, &*line(lab, "newer").values), (LineState::No, "2 = 2"));
    assert_eq!(
        Page::of(lab, false).run().logs.panel.highlighted_cells,
        [(server(1), Index(3)..=Index(4))]
    );

    let check = line(lab, "check").id;
    send(lab, AlgorithmMsg::Point(Some((0, check))));
    assert_eq!(shown(lab).highlight.cells, [(server(1), Index(2)..=Index(2))]);
}

#[test]
fn a_story_row_leads_to_its_handler_whose_line_marks_its_arrow() {
    let lab = &mut at_end(REPAIR);
    let won = |lab: &mut Lab| {
        let story = Page::of(lab, false).run().why.story.clone().unwrap();
        story.rows.iter().find(|row| row.sentence.contains("won term 2")).unwrap().clone()
    };
    let row = won(lab);
    lab.dispatch(PlayerMsg::Story(StoryMsg::Open(Some(row.position))));
    let record = won(lab).handler.unwrap();
    lab.dispatch(PlayerMsg::Story(StoryMsg::ShowHandler(record)));
    assert!(line(lab, "won").is_highlighted);

    send(lab, AlgorithmMsg::Choose("vote-reply.lead".into()));
    let arrow = shown(lab).highlight.arrow.unwrap();
    assert_eq!((arrow.from, arrow.to), (Some(RoleKind::Candidate), RoleKind::Leader));
}

#[test]
fn a_struck_line_handles_the_same_message_again_until_restore_or_undo() {
    let automatic = at_truncation();
    let manual = at_end(
        "servers 3; manual on; log S1 1 1 1; log S2 1 2; log S3 1 2; at 1ms timeout S1; at 2ms deliver S1->S2; end 2ms",
    );
    for (mut lab, id, rule) in
        [(automatic, "conflict", Rule::HasEntries), (manual, "older", Rule::LogNotUpToDate)]
    {
        let lab = &mut lab;
        let original = shown(lab).listings[0].clone();
        let digest = lab.player().timeline().world().digest();

        send(lab, AlgorithmMsg::Switch(rule));
        assert_eq!(shown(lab).listings[0].input, original.input);
        assert_eq!(line(lab, id).state, LineState::Disabled);
        assert!(line(lab, &format!("{id}-off")).state.is_reached());
        assert_eq!(shown(&mut open(&lab.shared_link().unwrap())), shown(lab));

        send(lab, AlgorithmMsg::Switch(rule));
        assert_eq!(shown(lab).listings[0].lines, original.lines);

        lab.dispatch(Msg::Undo);
        assert_eq!(line(lab, id).state, LineState::Disabled);
        lab.dispatch(Msg::Undo);
        assert_eq!(lab.player().timeline().world().digest(), digest);
        assert_eq!(shown(lab).listings[0], original);
    }
}

#[test]
fn a_search_without_a_hit_takes_many_frames_stays_and_says_so() {
    let lab = &mut at_truncation();
    let moment = lab.link().unwrap();
    assert_eq!(run_to(lab, "restart.load"), 99);
    assert!(notice(lab).contains("restart.load does not run in the next 100000 events"));
    assert_eq!(lab.link().unwrap(), moment);

    send(lab, AlgorithmMsg::Find("restart.load".into(), Purpose::RunTo));
    assert!(lab.needs_ticks());
    lab.dispatch(PlayerMsg::PlayOrPause);
    assert!(!lab.needs_ticks());
}

#[test]
fn a_link_and_a_reload_keep_the_chosen_line() {
    let lab = &mut at_truncation();
    let link = lab.shared_link().unwrap();
    assert!(link.ends_with(";algorithm.append-entries.truncate"), "{link}");
    assert_eq!(shown(&mut open(&link)), shown(lab));

    let reloaded = &mut open("servers=3");
    reloaded.dispatch(Msg::Reload(lab.visit().into()));
    assert_eq!(shown(reloaded), shown(lab));

    lab.dispatch(Msg::OpenDialog(view::DialogKind::Share));
    lab.dispatch(Msg::Share(ShareMsg::FromStart(false)));
    let sharing = format!("{:?}", sharing(lab));
    assert!(sharing.contains("line=append-entries.truncate"), "{sharing}");
}

#[test]
fn an_embed_opens_at_its_line_or_names_the_nearest() {
    let expected = at_truncation().player().timeline().record();
    let at_end = at_end(REPAIR).link().unwrap();
    let embed = |options: &str| {
        let embed = EmbedOptions::of(&format!("embed&panels=algorithm&{options}")).unwrap();
        crate::support::figure_at_rest(Figure::open("", &at_end, embed, Language::ENGLISH))
    };
    let notice = |figure: &Figure| FigurePage::of(figure).notice.expect("a notice").text;

    let linked = &mut open(&format!("{at_end};line.append-entries.truncate"));
    arrive(linked);
    assert_eq!(linked.player().timeline().record(), expected);
    assert_eq!(embed("line=append-entries.truncate").player().timeline().record(), expected);
    assert_eq!(
        embed("line=client-request.append&start=850ms").player().timeline().now(),
        Time::ms(900)
    );
    assert!(
        notice(&embed("line=append-entries.truncate&start=1.5s&end=2s")).contains("does not run")
    );
    assert!(
        notice(&embed("line=AppendEntries.trunc")).contains("nearest are append-entries.truncate")
    );
}

#[test]
fn manual_mode_shows_a_step_with_its_disk_write_and_previews_a_message() {
    let lab = &mut at_end("servers 3; manual on; at 1ms timeout S1; end 1ms");
    assert_eq!(handlers(lab), [Handler::ElectionTimeout, Handler::DiskDone]);

    let id = lab.player().timeline().world().messages().next().unwrap().id;
    lab.dispatch(PlayerMsg::PreviewMessage(id));
    let preview = shown(lab);
    assert!(preview.is_preview);

    act(lab, sim::MessageAction::Deliver(id));
    assert_eq!(handlers(lab), [Handler::RequestVote, Handler::DiskDone]);
    assert_eq!(shown(lab).listings[0].lines, preview.listings[0].lines);
}

#[test]
fn a_selected_server_shows_its_own_handler_and_an_event_without_one_its_sentences() {
    let lab = &mut at_truncation();
    lab.dispatch(PlayerMsg::Select(server(3)));
    assert!(shown(lab).listings[0].title.starts_with("S3"));

    lab.dispatch(PlayerMsg::Deselect);
    act(lab, ServerAction::Crash(server(3)));
    assert_eq!(handlers(lab), []);
    assert_eq!(Page::of(&open("raft.paxos=on&at=1s;algorithm"), false).run().why.algorithm, None);
}

#[test]
fn a_playing_run_shows_at_most_two_listings_per_second() {
    let lab = &mut at_truncation();
    seek(lab, 11);
    lab.dispatch(PlayerMsg::PlayOrPause);
    let mut seen = Vec::new();
    for _ in 0..100 {
        lab.dispatch(PlayerMsg::Tick(20.0));
        seen.push(shown(lab));
    }
    seen.dedup();
    assert!((3..=5).contains(&seen.len()), "{}", seen.len());
}
