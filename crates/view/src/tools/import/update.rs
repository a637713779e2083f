//! Reading the log of another cluster.

use crate::state::choice::Tool;
use crate::state::effect::Effect;
use crate::state::notice::Notice;
use crate::state::store::Store;
use crate::tools::import::state::LoadedFiles;
use log_reader::{DateOrder, Limit, Options, SkippedFile, Unit};
use playback::{Chunk, LogPosition, LogStream, OpenLog};
use sim::{Duration, Time};

/// Shows a log in the place of the run, which comes back when the log is closed.
pub(super) fn open_file(store: &mut Store, name: String, text: String) {
    load(store, LoadedFiles::Open(vec![Chunk::complete(name, text)], Vec::new(), None));
}

pub(super) fn load(store: &mut Store, load: LoadedFiles) {
    let result = match load {
        LoadedFiles::Open(chunks, skipped, follows) => open_log(store, chunks, &skipped, follows),
        LoadedFiles::Append(chunks, skipped) => append_log(store, chunks, &skipped),
        LoadedFiles::TooLong => Err(Limit::Bytes),
    };
    if let Err(limit) = result {
        store.import.follows = None;
        store.import.reading = None;
        store.notices.show(Notice::LogRefused(limit));
    }
}

fn open_log(
    store: &mut Store,
    chunks: Vec<Chunk>,
    skipped: &[SkippedFile],
    follows: Option<bool>,
) -> Result<(), Limit> {
    let log = LogStream::new(chunks, skipped, Options::default()).open()?;
    store.import.follows = follows;
    store.import.reading = None;
    store.notices.dismiss();
    store.leave_run();
    store.drawer.tool = Some(Tool::Import);
    store.playback.open_log(log);
    fit_log(store);
    if follows == Some(true) {
        follow_log(store, true);
    }
    Ok(())
}

/// Reads more of each file. The newest moment stays shown if it was.
fn append_log(store: &mut Store, chunks: Vec<Chunk>, skipped: &[SkippedFile]) -> Result<(), Limit> {
    let Some(log) = store.playback.log() else { return Ok(()) };
    let position = LogPosition::of(log);
    let reading = match &mut store.import.reading {
        Some(reading) => {
            for note in skipped {
                reading.skip(note);
            }
            for (file, chunk) in chunks.into_iter().enumerate() {
                reading.push(file, chunk);
            }
            reading
        }
        none => none.insert(Box::new(LogStream::new(chunks, skipped, log.options()))),
    };
    let grown = reading.open()?;
    store.playback.change_log(|_| position.restore(grown));
    Ok(())
}

pub(super) fn follow_log(store: &mut Store, does: bool) {
    store.import.follows = store.import.follows.map(|_| does);
    if does {
        let end = store.playback.last_moment();
        store.seek(end);
    }
}

/// Shows another cluster of the log that is open, by its place in [`Store::imported_trace`].
pub(super) fn show_cluster(store: &mut Store, position: usize) {
    change_log(store, |log| log.with(position));
}

pub(super) fn type_patterns(store: &mut Store, patterns: String) {
    store.playback.change_log(|log| OpenLog { patterns, pattern_error: None, ..log });
}

pub(super) fn choose_unit(store: &mut Store, unit: Unit) {
    store.playback.change_log(|log| OpenLog { unit: Some(unit), ..log });
    reparse(store);
}

pub(super) fn choose_date_order(store: &mut Store, order: DateOrder) {
    store.playback.change_log(|log| OpenLog { date_order: Some(order), ..log });
    reparse(store);
}

/// Reads the same text with the typed patterns.
pub(super) fn reparse(store: &mut Store) {
    change_log(store, OpenLog::reparse);
    if let Some((reading, log)) = store.import.reading.as_mut().zip(store.playback.log()) {
        reading.resume(&log.trace, log.options());
    }
}

fn change_log(store: &mut Store, change: impl FnOnce(OpenLog) -> OpenLog) {
    store.playback.change_log(change);
    if store.playback.log().is_some_and(|log| log.pattern_error.is_none()) {
        fit_log(store);
    }
}

fn fit_log(store: &mut Store) {
    let now = store.playback.now();
    let end = store.playback.known_end();
    store.window.fit(end);
    if MAX_INITIAL_WINDOW < end.since(Time::ZERO) {
        let half = Duration(MAX_INITIAL_WINDOW.0 / 2);
        store.window.length = MAX_INITIAL_WINDOW;
        store.window.from = Time(now.since(Time::ZERO + half).0);
    }
}

pub(super) fn save_log(store: &Store) -> Option<Effect> {
    store.playback.log().map(|_| Effect::SaveLog)
}

/// The longest part of a log that the timeline shows at first.
const MAX_INITIAL_WINDOW: Duration = Duration::ms(6_000);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Page;
    use crate::tools::import::state::ImportMsg;
    use crate::tools::import::view::ImportView;

    use crate::state::choice::{JumpTarget, Theme};
    use crate::state::msg::Msg;
    use crate::text::words::Language;
    use sim::ServerAction;

    const LOG: &str = "{'t':100,'node':1,'role':'leader','term':1}\n\
        {'t':300,'node':2,'role':'leader','term':2}\n\
        nothing\n\
        {'t':700,'node':3,'role':'leader','term':2}\n";

    fn open() -> Store {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        store.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), LOG.into())));
        store
    }

    fn now(store: &Store) -> (u64, Time) {
        let log = store.playback.log().expect("a log");
        (log.record, log.now)
    }

    #[test]
    fn a_log_opens_at_the_first_violated_property_and_is_travelled_like_a_run() {
        let mut store = open();
        assert_eq!(now(&store), (3, Time::ms(700)));
        assert!(Page::of_one_run(&store).run.why.violation.is_some());
        store.dispatch(Msg::StepBack);
        assert_eq!(now(&store), (2, Time::ms(300)));
        assert!(Page::of_one_run(&store).run.why.violation.is_none());
        store.dispatch(Msg::Jump(JumpTarget::Election, false));
        assert_eq!(now(&store), (1, Time::ms(100)));
        store.dispatch(Msg::Seek(Time::ms(400)));
        assert_eq!(now(&store), (2, Time::ms(400)));
        store.dispatch(Msg::SetSpeed(30));
        store.dispatch(Msg::PlayOrPause);
        (0..100).for_each(|_| drop(store.dispatch(Msg::Tick(16.0))));
        assert_eq!(now(&store), (3, Time::ms(700)), "it stops where a property breaks");
        assert!(!store.is_moving());
    }

    #[test]
    fn the_run_stays_as_it_was_and_comes_back() {
        let mut store = open();
        let before = (store.timeline().now(), store.timeline().branch().script().clone());
        let server = raft::NodeId::new(1).expect("a server");
        store.dispatch(Msg::Act(ServerAction::Crash(server).into()));
        store.dispatch(Msg::Seek(Time::ms(200)));
        store.dispatch(Msg::Undo);
        assert_eq!((store.timeline().now(), store.timeline().branch().script().clone()), before);
        store.dispatch(Msg::CloseLog);
        assert!(store.playback.log().is_none());
        assert_eq!(Page::of_one_run(&store).chrome.header.servers, 5);
    }

    #[test]
    fn several_files_are_one_log_and_each_of_its_clusters_can_be_shown() {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let line = |group: &str, node: u8, term: u8| {
            format!(
                "{{\"t\":100,\"group\":\"{group}\",\"node\":{node},\"role\":\"leader\",\"term\":{term}}}\n"
            )
        };
        let one = [line("a", 1, 1), line("b", 1, 1)].concat();
        let other = [line("a", 2, 1), line("b", 2, 2)].concat();
        let files = vec![
            Chunk::complete("s1.log".to_owned(), one),
            Chunk::complete("s2.log".to_owned(), other),
        ];
        store.dispatch(Msg::Import(ImportMsg::Loaded(LoadedFiles::Open(files, Vec::new(), None))));
        let view = ImportView::of(&store);
        let of = |row: &crate::tools::ClusterRow| (row.is_shown, row.violation_count.is_some());
        assert_eq!(
            view.clusters.iter().map(of).collect::<Vec<_>>(),
            [(true, true), (false, false)]
        );
        store.dispatch(Msg::Import(ImportMsg::ShowCluster(1)));
        assert!(ImportView::of(&store).clusters[1].is_shown);
    }

    #[test]
    fn a_log_that_grows_shows_its_newest_moment_unless_somebody_looks_back() {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let line = |t: u32, node: u32, term: u32| {
            format!("{{'t':{t},'node':{node},'role':'leader','term':{term}}}\n")
        };
        let chunks =
            |text: String| vec![Chunk { path: "a.log".to_owned(), text, ..Chunk::default() }];
        let open = |follows| {
            Msg::Import(ImportMsg::Loaded(LoadedFiles::Open(
                chunks(line(100, 1, 1) + &line(200, 2, 2)),
                Vec::new(),
                follows,
            )))
        };
        let append =
            |text| Msg::Import(ImportMsg::Loaded(LoadedFiles::Append(chunks(text), Vec::new())));
        store.dispatch(open(None));
        assert_eq!(ImportView::of(&store).follows, None);
        store.dispatch(open(Some(false)));
        store.dispatch(Msg::Import(ImportMsg::Follow(true)));
        assert!(store.follows_log());

        // The first reading after an opening gets the whole file.
        store.dispatch(append(line(100, 1, 1) + &line(200, 2, 2) + &line(300, 3, 3)));
        assert_eq!(now(&store), (3, Time::ms(300)));
        store.dispatch(Msg::Seek(Time::ms(100)));
        store.dispatch(append(line(400, 1, 4)));
        assert_eq!(now(&store), (1, Time::ms(100)));
        store.dispatch(Msg::ToEnd);
        // A violated property is shown, also when more comes after it.
        store.dispatch(append(line(500, 2, 4) + &line(600, 3, 5)));
        assert_eq!(now(&store), (5, Time::ms(500)));
    }

    #[test]
    fn the_picture_crowns_a_quiet_leader_but_none_that_the_diagnosis_has_lost() {
        let start = "12:00:00 a1 became leader at term 2\n12:00:00 b2 became follower at term 2\n";
        let election =
            "12:00:09 b2 became candidate at term 3\n12:00:10 b2 became candidate at term 4\n";
        for (rest, is_lost) in
            [("12:09:00 b2 became follower at term 2\n", false), (election, true)]
        {
            let mut store = Store::open("", "", Language::ENGLISH, Theme::System);
            let log = format!("{start}{rest}");
            store.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log)));
            store.dispatch(Msg::SeekRecord(u64::MAX));
            let page = crate::page::Page::of(&mut store, false);
            let leader = &page.run.cluster.servers[0];
            assert_eq!(leader.role != sim::RoleKind::Leader, is_lost);
            assert_eq!(page.run.cluster.unknown_values.role.contains(leader.id), is_lost);
            assert_eq!(page.chrome.header.raft.contains("no leader"), is_lost);
            assert_eq!(page.run.timeline.bands[0].pieces[0].to < page.run.timeline.end, is_lost);
            assert_eq!(
                (
                    page.run.cluster.unknown_values.commit.len(),
                    page.run.cluster.unknown_values.term.len()
                ),
                (2, 0)
            );
            store.dispatch(Msg::SeekRecord(2));
            assert_eq!(Page::of_one_run(&store).run.cluster.servers[0].role, sim::RoleKind::Leader);
        }
    }

    #[test]
    fn a_property_with_a_warning_is_not_shown_as_holding() {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log = "alice became leader in term 4\nbob became leader in term 4\n";
        store.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        let frame = Page::of_one_run(&store);
        assert_eq!(
            (frame.chrome.header.raft.as_str(), frame.chrome.header.is_standard),
            ("1 warning · guessed", false)
        );
        let badges = &frame.run.logs.badges.named;
        assert!(badges.iter().all(|it| it.property != sim::Property::ElectionSafety), "{badges:?}");
    }

    #[test]
    fn a_reload_does_not_give_the_zoom_of_a_log_to_the_run() {
        let open = || Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let mut store = open();
        let log = "09:00:00 a1 became leader\n12:00:00 b2 became leader\n";
        store.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert!(store.window.from > Time::ms(60_000));

        let mut reloaded = open();
        reloaded.dispatch(Msg::Reload(Box::new(store.visit())));
        assert_eq!(reloaded.window.from, Time::ZERO);
    }

    #[test]
    fn a_log_opens_on_its_last_leader_and_lists_all_in_its_own_times() {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log =
            "09:00:00 a1 became leader\n10:30:00 a1 became follower\n12:00:00 b2 became leader\n";
        store.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert_eq!(now(&store).0, 3);

        let report = crate::tools::import::view::ImportView::of(&store).report.expect("a report");
        let rows: Vec<String> = report.leaders.iter().map(|row| row.text()).collect();
        assert_eq!(rows[1], "12:00:00  b2 was leader, in an unknown term.");

        store.dispatch(Msg::Fit);
        assert!(store.window.from == Time::ZERO && store.window.to() >= store.playback.now());

        // The log has no terms, so the page shows none.
        let page = format!("{:?}", crate::page::Page::of(&mut store, false));
        assert_eq!(page.find("term 0").map(|at| &page[at - 60..at + 6]), None);
    }

    #[test]
    fn a_log_without_a_leader_opens_at_its_end_and_claims_no_majority() {
        let mut store = Store::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log = "{'t':1,'node':1,'role':'leader','term':1}\n{'t':9,'node':1,'role':'candidate','term':2}\n";
        store.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert_eq!(now(&store).0, 2);
        assert_eq!(Page::of_one_run(&store).run.roles.majority, "");
    }

    #[test]
    fn the_lesson_about_a_crash_is_suggested_only_if_a_line_reports_one() {
        let lesson = |cause: &str| {
            let log = format!(
                "S1 became leader in term 1\n{cause}S2 became candidate in term 2\nS2 became leader in term 2\n"
            );
            let trace = log_reader::Trace::read(log, &[], None);
            playback::messages::lesson(&trace, &trace.outages()[0])
        };
        assert_eq!(lesson(""), None);
        assert_eq!(lesson("S1 crashed\n"), Some("leader-crashes"));
        assert_eq!(lesson("S1 became follower in term 2\n"), Some("newer-leader"));
    }

    #[test]
    fn a_lesson_takes_the_place_of_a_log() {
        let mut store = open();
        store.dispatch(Msg::OpenLesson("cut-off-leader"));
        assert!(store.playback.log().is_none() && store.playback.lesson().is_some());
    }

    #[test]
    fn typed_patterns_are_read_or_reported_as_wrong() {
        let mut store = open();
        store.dispatch(Msg::Import(ImportMsg::Patterns("{server} {role".to_owned())));
        store.dispatch(Msg::Import(ImportMsg::Reparse));
        assert!(store.playback.log().is_some_and(|log| log.pattern_error.is_some()));
        store.dispatch(Msg::Import(ImportMsg::Patterns("{server}hing".to_owned())));
        store.dispatch(Msg::Import(ImportMsg::Reparse));
        assert!(store.playback.log().is_some_and(|log| log.pattern_error.is_none()));
    }
}
