//! Reading the log of another cluster.

use super::state::{ImportMsg, ImportedLog, LoadedFiles};
use crate::state::effect::Effect;
use crate::state::request::Request;
use log_reader::{Limit, Options, SkippedFile};
use playback::{Chunk, LogPosition, LogStream, OpenLog};
use view_player::{AnyPlayer, Notice, Player, PlayerMsg};

pub(crate) fn handle(
    state: &mut Option<Box<ImportedLog>>,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: ImportMsg,
) -> Option<Effect> {
    match msg {
        ImportMsg::Open(name, text) => {
            let files = LoadedFiles::Open(vec![Chunk::complete(name, text)], Vec::new(), None);
            load(state, player, requests, files);
        }
        ImportMsg::Loaded(files) => load(state, player, requests, files),
        ImportMsg::Follow(does) => state.as_mut()?.follow(does),
        ImportMsg::ShowCluster(position) => state.as_mut()?.change(|log| log.with(position)),
        ImportMsg::Patterns(patterns) => {
            let player = &mut state.as_mut()?.player;
            player.change_log(|log| OpenLog { patterns, pattern_error: None, ..log });
        }
        ImportMsg::Unit(unit) => state.as_mut()?.reparse(|log| log.unit = Some(unit)),
        ImportMsg::DateOrder(order) => state.as_mut()?.reparse(|log| log.date_order = Some(order)),
        ImportMsg::Reparse => state.as_mut()?.reparse(|_| {}),
        ImportMsg::Save => return state.as_ref().map(|_| Effect::SaveLog),
    }
    None
}

fn load(
    state: &mut Option<Box<ImportedLog>>,
    player: &Player,
    requests: &mut Vec<Request>,
    files: LoadedFiles,
) {
    let limit = match (files, state.as_mut()) {
        (LoadedFiles::Open(chunks, skipped, follows), old) => {
            match LogStream::new(chunks, &skipped, Options::default()).open() {
                Ok(log) => {
                    let shown: &AnyPlayer = old.map_or(player, |old| &old.player);
                    *state = Some(Box::new(ImportedLog::new(log, shown, follows)));
                    return requests.push(Request::ShowLog);
                }
                Err(limit) => limit,
            }
        }
        (LoadedFiles::Append(chunks, skipped), Some(log)) => match log.append(chunks, &skipped) {
            Ok(()) => return,
            Err(limit) => limit,
        },
        (LoadedFiles::Append(..), None) => return,
        (LoadedFiles::TooLong, _) => Limit::Bytes,
    };

    if let Some(log) = state {
        log.follows = None;
        log.reading = None;
    }
    requests.push(Request::Notify(Notice::LogRefused(limit)));
}

impl ImportedLog {
    fn new(log: OpenLog, shown: &AnyPlayer, follows: Option<bool>) -> Self {
        let mut imported = Self { player: Player::of_log(log, shown), follows, reading: None };
        if follows == Some(true) {
            imported.follow(true);
        }
        imported
    }

    /// Reads more of each file. The newest moment stays shown if it was.
    fn append(&mut self, chunks: Vec<Chunk>, skipped: &[SkippedFile]) -> Result<(), Limit> {
        let log = &self.player.playback;
        let position = LogPosition::of(log);
        let reading = match &mut self.reading {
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
        self.player.change_log(|_| position.restore(grown));
        Ok(())
    }

    fn follow(&mut self, does: bool) {
        self.follows = self.follows.map(|_| does);
        if does {
            self.player.dispatch(PlayerMsg::ToEnd);
        }
    }

    /// Reads the same text again, with the typed patterns and this choice.
    fn reparse(&mut self, choose: impl FnOnce(&mut OpenLog)) {
        choose(&mut self.player.playback);
        self.change(OpenLog::reparse);
        if let Some(reading) = &mut self.reading {
            let log = &self.player.playback;
            reading.resume(&log.trace, log.options());
        }
    }

    /// Shows another cluster or another reading, whole.
    fn change(&mut self, change: impl FnOnce(OpenLog) -> OpenLog) {
        self.player.change_log(change);
        if self.player.playback.pattern_error.is_none() {
            self.player.fit_log();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Page;
    use crate::state::lab::Lab;
    use crate::tools::import::state::ImportMsg;
    use crate::tools::import::view::ImportView;
    use sim::Time;
    use view_player::PlayerMsg;

    use crate::state::msg::Msg;
    use sim::ServerAction;
    use view_player::choice::{JumpTarget, Theme};
    use view_player::words::Language;

    const LOG: &str = "{'t':100,'node':1,'role':'leader','term':1}\n\
        {'t':300,'node':2,'role':'leader','term':2}\n\
        nothing\n\
        {'t':700,'node':3,'role':'leader','term':2}\n";

    fn open() -> Lab {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        lab.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), LOG.into())));
        lab
    }

    fn now(lab: &Lab) -> (u64, Time) {
        let log = lab.log_player().map(|it| &it.playback).expect("a log");
        (log.record, log.now)
    }

    #[test]
    fn a_log_opens_at_the_first_violated_property_and_is_travelled_like_a_run() {
        let mut lab = open();
        assert_eq!(now(&lab), (3, Time::ms(700)));
        assert!(Page::of(&lab, false).run.as_ref().unwrap().why.panel.violation.is_some());
        lab.dispatch(PlayerMsg::StepBack);
        assert_eq!(now(&lab), (2, Time::ms(300)));
        assert!(Page::of(&lab, false).run.as_ref().unwrap().why.panel.violation.is_none());
        lab.dispatch(PlayerMsg::Jump(JumpTarget::Election, false));
        assert_eq!(now(&lab), (1, Time::ms(100)));
        lab.dispatch(PlayerMsg::Seek(Time::ms(400)));
        assert_eq!(now(&lab), (2, Time::ms(400)));
        lab.dispatch(PlayerMsg::SetSpeed(30));
        lab.dispatch(PlayerMsg::PlayOrPause);
        (0..100).for_each(|_| drop(lab.dispatch(PlayerMsg::Tick(16.0))));
        assert_eq!(now(&lab), (3, Time::ms(700)), "it stops where a property breaks");
        assert!(!lab.player.is_moving());
    }

    #[test]
    fn the_run_stays_as_it_was_and_comes_back() {
        let mut lab = open();
        let before = (lab.player.timeline().now(), lab.player.timeline().branch().script().clone());
        let server = raft::NodeId::new(1).expect("a server");
        lab.dispatch(PlayerMsg::Act(ServerAction::Crash(server).into()));
        lab.dispatch(PlayerMsg::Seek(Time::ms(200)));
        lab.dispatch(Msg::Undo);
        assert_eq!(
            (lab.player.timeline().now(), lab.player.timeline().branch().script().clone()),
            before
        );
        lab.dispatch(Msg::CloseLog);
        assert!(lab.log_player().map(|it| &it.playback).is_none());
        assert_eq!(Page::of(&lab, false).chrome.header.servers, 5);
    }

    #[test]
    fn several_files_are_one_log_and_each_of_its_clusters_can_be_shown() {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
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
        lab.dispatch(Msg::Import(ImportMsg::Loaded(LoadedFiles::Open(files, Vec::new(), None))));
        let view = ImportView::of(lab.log.as_deref(), Language::ENGLISH);
        let of = |row: &crate::tools::ClusterRow| (row.is_shown, row.violation_count.is_some());
        assert_eq!(
            view.clusters.iter().map(of).collect::<Vec<_>>(),
            [(true, true), (false, false)]
        );
        lab.dispatch(Msg::Import(ImportMsg::ShowCluster(1)));
        assert!(ImportView::of(lab.log.as_deref(), Language::ENGLISH).clusters[1].is_shown);
    }

    #[test]
    fn a_log_that_grows_shows_its_newest_moment_unless_somebody_looks_back() {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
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
        lab.dispatch(open(None));
        assert_eq!(ImportView::of(lab.log.as_deref(), Language::ENGLISH).follows, None);
        lab.dispatch(open(Some(false)));
        lab.dispatch(Msg::Import(ImportMsg::Follow(true)));
        assert!(lab.follows_log());

        // The first reading after an opening gets the whole file.
        lab.dispatch(append(line(100, 1, 1) + &line(200, 2, 2) + &line(300, 3, 3)));
        assert_eq!(now(&lab), (3, Time::ms(300)));
        lab.dispatch(PlayerMsg::Seek(Time::ms(100)));
        lab.dispatch(append(line(400, 1, 4)));
        assert_eq!(now(&lab), (1, Time::ms(100)));
        lab.dispatch(PlayerMsg::ToEnd);
        // A violated property is shown, also when more comes after it.
        lab.dispatch(append(line(500, 2, 4) + &line(600, 3, 5)));
        assert_eq!(now(&lab), (5, Time::ms(500)));
    }

    #[test]
    fn the_picture_crowns_a_quiet_leader_but_none_that_the_diagnosis_has_lost() {
        let start = "12:00:00 a1 became leader at term 2\n12:00:00 b2 became follower at term 2\n";
        let election =
            "12:00:09 b2 became candidate at term 3\n12:00:10 b2 became candidate at term 4\n";
        for (rest, is_lost) in
            [("12:09:00 b2 became follower at term 2\n", false), (election, true)]
        {
            let mut lab = Lab::open("", "", Language::ENGLISH, Theme::System);
            let log = format!("{start}{rest}");
            lab.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log)));
            lab.dispatch(PlayerMsg::SeekRecord(u64::MAX));
            let page = crate::page::Page::of(&lab, false);
            let leader = &page.run.as_ref().unwrap().cluster.servers[0];
            assert_eq!(leader.role != sim::RoleKind::Leader, is_lost);
            assert_eq!(
                page.run.as_ref().unwrap().cluster.unknown_values.role.contains(leader.id),
                is_lost
            );
            assert_eq!(page.chrome.header.raft.contains("no leader"), is_lost);
            assert_eq!(
                page.run.as_ref().unwrap().timeline.bands[0].pieces[0].to
                    < page.run.as_ref().unwrap().timeline.end,
                is_lost
            );
            assert_eq!(
                (
                    page.run.as_ref().unwrap().cluster.unknown_values.commit.len(),
                    page.run.as_ref().unwrap().cluster.unknown_values.term.len()
                ),
                (2, 0)
            );
            lab.dispatch(PlayerMsg::SeekRecord(2));
            assert_eq!(
                Page::of(&lab, false).run.as_ref().unwrap().cluster.servers[0].role,
                sim::RoleKind::Leader
            );
        }
    }

    #[test]
    fn a_property_with_a_warning_is_not_shown_as_holding() {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log = "alice became leader in term 4\nbob became leader in term 4\n";
        lab.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        let frame = Page::of(&lab, false);
        assert_eq!(
            (frame.chrome.header.raft.as_str(), frame.chrome.header.is_standard),
            ("1 warning · guessed", false)
        );
        let badges = &frame.run.as_ref().unwrap().logs.panel.badges.named;
        assert!(badges.iter().all(|it| it.property != sim::Property::ElectionSafety), "{badges:?}");
    }

    #[test]
    fn a_reload_does_not_give_the_zoom_of_a_log_to_the_run() {
        let open = || Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let mut lab = open();
        let log = "09:00:00 a1 became leader\n12:00:00 b2 became leader\n";
        lab.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert!(lab.on_screen().window.from > Time::ms(60_000));

        let mut reloaded = open();
        reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
        assert_eq!(reloaded.player.window.from, Time::ZERO);
    }

    #[test]
    fn a_log_opens_on_its_last_leader_and_lists_all_in_its_own_times() {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log =
            "09:00:00 a1 became leader\n10:30:00 a1 became follower\n12:00:00 b2 became leader\n";
        lab.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert_eq!(now(&lab).0, 3);

        let report =
            crate::tools::import::view::ImportView::of(lab.log.as_deref(), Language::ENGLISH)
                .report
                .expect("a report");
        let rows: Vec<String> = report.leaders.iter().map(|row| row.text()).collect();
        assert_eq!(rows[1], "12:00:00  b2 was leader, in an unknown term.");

        lab.dispatch(PlayerMsg::Fit);
        assert!(
            lab.player.window.from == Time::ZERO
                && lab.player.window.to() >= lab.player.playback.now()
        );

        // The log has no terms, so the page shows none.
        let page = format!("{:?}", crate::page::Page::of(&lab, false));
        assert_eq!(page.find("term 0").map(|at| &page[at - 60..at + 6]), None);
    }

    #[test]
    fn a_log_without_a_leader_opens_at_its_end_and_claims_no_majority() {
        let mut lab = Lab::open("https://a.example/", "", Language::ENGLISH, Theme::System);
        let log = "{'t':1,'node':1,'role':'leader','term':1}\n{'t':9,'node':1,'role':'candidate','term':2}\n";
        lab.dispatch(Msg::Import(ImportMsg::Open("a.log".to_owned(), log.into())));
        assert_eq!(now(&lab).0, 2);
        assert_eq!(Page::of(&lab, false).run.as_ref().unwrap().roles.majority, "");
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
        let mut lab = open();
        lab.dispatch(Msg::OpenLesson("cut-off-leader"));
        assert!(
            lab.log_player().map(|it| &it.playback).is_none()
                && lab.player.playback.lesson().is_some()
        );
    }

    #[test]
    fn typed_patterns_are_read_or_reported_as_wrong() {
        let mut lab = open();
        lab.dispatch(Msg::Import(ImportMsg::Patterns("{server} {role".to_owned())));
        lab.dispatch(Msg::Import(ImportMsg::Reparse));
        assert!(
            lab.log_player().map(|it| &it.playback).is_some_and(|log| log.pattern_error.is_some())
        );
        lab.dispatch(Msg::Import(ImportMsg::Patterns("{server}hing".to_owned())));
        lab.dispatch(Msg::Import(ImportMsg::Reparse));
        assert!(
            lab.log_player().map(|it| &it.playback).is_some_and(|log| log.pattern_error.is_none())
        );
    }
}
