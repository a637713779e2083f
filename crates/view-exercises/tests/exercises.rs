//! The exercises from their first press to their end, with threads that answer at once.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::Language;
use std::collections::BTreeSet;
use view_player::choice::{MenuTarget, Theme};

use view::Lab;
use view_exercises::{
    EXERCISES, Effect, ExerciseState, MarkKind, Msg, SavedExercise, ViewModel, WorkerMsg,
};

/// An exercise with a browser around it.
struct Page {
    workshop: ExerciseState,
    requests: Vec<Effect>,
    /// The number of clusters after which a search is left.
    clusters: usize,
}

impl Page {
    fn open(fragment: &str, code: Option<&str>) -> Self {
        let saved = SavedExercise { code: code.map(str::to_owned), is_done: false };
        let (state, requests) = ExerciseState::open(fragment, 1, |_| saved.clone());
        let mut page = Self { workshop: state, requests: Vec::new(), clusters: 2_000 };
        page.carry_out(requests);
        page
    }

    fn tell(&mut self, msg: Msg) -> String {
        let requests = self.workshop.update(msg);
        self.carry_out(requests);
        assert!(!ViewModel::of(&self.workshop, Language::KOREAN).sentence.concat().contains('{'));
        self.sheet().sentence.join(" ")
    }

    fn carry_out(&mut self, requests: Vec<Effect>) {
        for request in &requests {
            let Effect::StartWorkers(jobs) = request else { continue };
            let mut count = 0;
            for job in jobs {
                job.run(&mut |message| {
                    count += if let WorkerMsg::Passed(more) = &message { more.len() } else { 0 };
                    self.requests.extend(self.workshop.update(Msg::Worker(message)));
                    count < self.clusters
                });
            }
        }
        self.requests.extend(requests);
        while self.workshop.is_moving() {
            self.requests.extend(self.workshop.update(Msg::Tick(50.0)));
        }
    }

    fn sheet(&self) -> ViewModel<'_> {
        ViewModel::of(&self.workshop, Language::ENGLISH)
    }

    fn marked(&self) -> &str {
        let line = self.sheet().marks[0].line;
        self.workshop.code().lines().nth(line as usize - 1).unwrap().trim()
    }

    #[track_caller]
    fn says(&mut self, msg: Msg, text: &str) {
        let said = self.tell(msg);
        assert!(
            said.contains(text),
            "{said}\n{:?}\n{}",
            self.sheet().evidence,
            self.workshop.code()
        );
    }

    /// Tries both wrong choices, which fail at once or in a search.
    fn chooses_wrongly(&self) {
        for choice in [1, 2] {
            let mut page =
                Self::open(&self.workshop.exercise().address(), Some(self.workshop.code()));
            page.tell(Msg::Run);
            if page.sheet().choices.is_empty() {
                page.tell(Msg::Search);
            }
            let mut text = page.tell(Msg::Choose(choice));
            if page.sheet().choices.is_empty() {
                text = page.tell(Msg::Search);
            }
            assert!(page.sheet().choices.iter().any(|it| it.has_failed), "{choice}: {text}");
        }
    }

    fn link(&mut self) -> String {
        self.tell(Msg::Share);
        let Some(Effect::Share(link)) = self.requests.pop() else {
            panic!("{}", self.sheet().notice)
        };
        link
    }

    fn lab(&mut self) -> Lab {
        let lab = self
            .requests
            .drain(..)
            .find_map(|it| if let Effect::OpenLab(run) = it { Some(run) } else { None });
        let (playback, foreign) = *lab.unwrap();
        Lab::showing_user_code(
            "https://a.example/",
            playback,
            foreign,
            Language::ENGLISH,
            Theme::Light,
        )
    }
}

/// The first exercise with a line in its gap.
fn with_line(line: &str) -> String {
    EXERCISES[0].template.replacen("\n\n", &format!("\n{line}\n"), 1)
}

#[test]
fn a_check_of_a_vote_that_was_never_recorded_has_its_own_sentence() {
    let mut page = Page::open("own", None);
    page.says(Msg::Run, "S3 cannot say no.");
    page.says(
        Msg::Choose(2),
        "Two leaders! Nothing wrote S3’s vote down. Your line 5 reads votedFor",
    );
}

#[test]
#[ignore = "slow"]
fn the_vote_fails_in_three_ways_each_at_its_line() {
    let mut page = Page::open("own", None);
    page.says(Msg::Run, "Two leaders! S3 cannot say no. Your line 5 let S3 vote twice in term 1: first for S1, then for S2");
    let variables = [
        ["candidate", "\"S2\"", "the requesting server"],
        ["this.votedFor", "null", "its earlier vote, which was never recorded"],
    ];
    assert_eq!(page.sheet().evidence.unwrap().values, variables);
    page.chooses_wrongly();
    page.tell(Msg::Hint);
    page.tell(Msg::Hint);
    page.says(Msg::Hint, "S1 leads, and your code elected it!");
    page.says(Msg::Search, "S3 crashed, and forgot its vote.");
    assert!(page.marked().starts_with("memory"));
    page.chooses_wrongly();
    page.says(Msg::Choose(0), "S2 is the leader, but it lacks");
    assert_eq!(page.marked(), "return { voteGranted: true }");
    page.chooses_wrongly();
    page.clusters = 100;
    page.says(Msg::Choose(0), "100 clusters, and no failure yet.");
    let paths = page.sheet().dots.unwrap().paths.concat();
    let mut watched = BTreeSet::new();
    for dot in paths.split_terminator("h0").take(3) {
        let (x, y) = dot[1..].split_once(' ').unwrap();
        page.says(Msg::Watch(x.parse().unwrap(), y.parse().unwrap()), " of 100.");
        watched.insert(page.link());
    }
    assert_eq!(watched.len(), 3, "each dot is a cluster of its own");
}

#[test]
#[ignore = "slow"]
fn the_log_fails_by_a_late_message_and_without_the_consistency_check() {
    let mut page = Page::open("own/2", None);
    page.says(Msg::Run, "S3 truncated a correct log.");
    assert!(page.marked().starts_with("this.log.splice"));
    page.chooses_wrongly();
    page.says(Msg::Choose(0), "The old message did no harm.");
    page.says(Msg::Search, "though its log differs");
    let longer = page.sheet().evidence.unwrap().longer;
    assert!(1 < longer.len() && longer.is_sorted_by(|a, b| a > b), "{longer:?}");
    page.chooses_wrongly();
    page.clusters = 100;
    page.says(Msg::Choose(0), "100 clusters");
}

#[test]
#[ignore = "slow"]
fn counting_copies_fails_as_in_figure_8() {
    let mut page = Page::open("own/3", None);
    let servers = page.sheet().scene.unwrap().stage.servers;
    let copies =
        servers.iter().flat_map(|it| &it.log).filter(|it| it.text == "x = 2" && !it.is_safe);
    assert_eq!(copies.count(), 3, "as the headline says");
    page.says(Msg::Run, "Copies were not enough.");
    assert!(page.marked().starts_with("if (copies"));
    page.chooses_wrongly();
    page.says(Msg::Choose(0), "S5 is the leader, and no committed entry is lost.");
    page.clusters = 100;
    page.says(Msg::Search, "100 clusters");
}

#[test]
#[ignore = "slow"]
fn the_whole_server_holds_and_an_edit_ends_what_the_search_said() {
    let mut page = Page::open("own/all", None);
    page.says(Msg::Run, "S2 leads");
    page.clusters = 40;
    page.says(Msg::Search, "40 clusters");
    page.says(
        Msg::Type(0, with_line("return { voteGranted: false }")),
        "What does your code do now?",
    );
    page.says(Msg::Run, "No leader is elected.");
}

#[test]
fn a_mistake_in_the_code_is_marked_at_its_line() {
    for (line, text) in [
        ("while (!this.votedFor) {}", "S3 stopped at your line 4. A loop never ends."),
        ("this.requestVote({ term })", "no verdict"),
        ("if (this.votedFor) { // }", "A “}” is missing."),
        ("if (this.votedFor)) return", "one “)” too many"),
        ("if (votedFor) return", "line 4. There is no “votedFor”. Did you mean “this.votedFor”?"),
        ("if (term", "cannot start"),
        ("this.votedfor = candidate", "line 4. There is no “votedfor”. Did you mean “votedFor”?"),
    ] {
        let mut page = Page::open("own", Some(&with_line(line)));
        page.says(Msg::Run, text);
        page.tell(Msg::Correct);
        assert!(!page.workshop.code().contains("votedfor"));
    }
}

#[test]
fn a_link_has_code_result_and_moment_and_never_replaces_ones_own_code() {
    let mut page = Page::open("own", Some(&with_line("// 표")));
    page.tell(Msg::Run);
    page.tell(Msg::Step(false));
    let link = page.link();
    for link in [format!("{link}?utm_source=mail"), link.replace('/', "%2F")] {
        let mut other = Page::open(&link, Some("mine"));
        assert_eq!(other.workshop.code(), page.workshop.code());
        assert_eq!(
            (other.sheet().sentence, other.sheet().scene),
            (page.sheet().sentence, page.sheet().scene)
        );
        assert!(other.sheet().notice.contains("runs shared code"));
        other.tell(Msg::Type(0, "theirs".into()));
        assert!(!other.requests.iter().any(|it| matches!(it, Effect::Save(_))));
    }
    assert!(!Page::open(&link[..link.len() - 9], None).sheet().notice.is_empty());
}

#[test]
fn the_lab_shows_the_same_run_links_to_it_and_offers_no_action_that_the_code_lacks() {
    let mut page = Page::open("own/2", None);
    page.tell(Msg::Run);
    page.tell(Msg::OpenLab);
    let mut lab = page.lab();
    let again = Page::open(&lab.visit().fragment, None).lab();
    assert_eq!(
        again.player().timeline().world().digest(),
        lab.player().timeline().world().digest()
    );
    let kept = again.player().playback.with_branches_of(&lab.visit()).unwrap();
    assert_eq!(kept.timeline().world().digest(), lab.player().timeline().world().digest());
    assert!(playback::Playback::from_visit(&lab.visit()).is_none(), "never with our algorithm");
    // The quote marks a sentence that is shown: the page also holds the language with all its texts.
    assert!(!format!("{:?}", view::Page::of(&lab, false)).contains("\"Nothing changed"));
    assert_eq!(lab.scenario().program, EXERCISES[1].template);
    lab.dispatch(view_player::PlayerMsg::OpenMenu(MenuTarget::Server(
        raft::NodeId::new(1).unwrap(),
    )));
    let menu = format!("{:?}", view::Page::of(&lab, false).run.as_ref().unwrap().card.menu);
    assert!(
        menu.contains("Crash") && !menu.contains("Remove") && !menu.contains("Compact"),
        "{menu}"
    );
}

#[test]
fn a_file_from_windows_is_the_same_code() {
    let mut page = Page::open("own", Some("mine"));
    let text = format!("\u{feff}{}", EXERCISES[0].template.replace('\n', "\r\n").replace('"', "”"));
    page.tell(Msg::Open(text));
    assert_eq!(page.workshop.code(), EXERCISES[0].template);
    page.tell(Msg::Undo);
    assert_eq!(page.workshop.code(), "mine");
}

#[test]
fn every_opened_file_comes_back_after_a_button_has_replaced_it() {
    let mut page = Page::open("own", None);
    let files: BTreeSet<String> =
        (0..12).map(|number| format!("// {number}\n{}", EXERCISES[0].template)).collect();
    for file in &files {
        page.tell(Msg::Open(file.clone()));
        page.tell(Msg::StartOver);
    }

    let mut restored = BTreeSet::new();
    for _ in &files {
        page.tell(Msg::Undo);
        restored.insert(page.workshop.code().to_owned());
    }
    assert_eq!(restored, files);
}

#[test]
fn the_templates_never_change_because_links_name_their_lines() {
    let sum =
        |text: &str| text.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31) ^ u32::from(byte));
    assert_eq!(
        EXERCISES.each_ref().map(|it| sum(it.template)),
        [1_409_798_735, 2_449_195_307, 2_189_554_230, 3_191_102_719]
    );
}

#[test]
fn a_failure_that_is_being_shortened_is_never_called_no_failure() {
    let mut page = Page::open("own/all", None);
    page.clusters = 20;
    page.tell(Msg::Search);
    for msg in [Msg::Worker(WorkerMsg::Shrinking(9)), Msg::Watch(0, 0), Msg::Stop] {
        page.says(msg, "One cluster failed.");
    }
}

#[test]
fn no_button_loses_code_that_a_person_wrote() {
    let mine = with_line("// mine");
    let mut page = Page::open("own", Some(&mine));
    for msg in [Msg::Run, Msg::Choose(2), Msg::StartOver, Msg::Type(0, with_line("// newer"))] {
        page.tell(msg);
    }
    for code in [mine, with_line("// newer")] {
        page.tell(Msg::Undo);
        assert_eq!(page.workshop.code(), code);
    }
}

#[test]
fn help_with_half_a_solution_writes_a_whole_one() {
    let mut page = Page::open("own", Some(&with_line("this.votedFor = candidate")));
    for msg in [Msg::Run, Msg::Hint, Msg::Hint] {
        page.tell(msg);
    }
    page.says(Msg::Hint, "S1 leads");
}

#[test]
fn a_correction_changes_only_the_field_and_a_loop_that_ends_is_not_blamed() {
    let template = EXERCISES[2].template;
    let mut page = Page::open("own/3", Some(&template.replace("this.servers", "this.server")));
    page.says(Msg::Run, "line 9");
    assert_eq!(page.sheet().choices, []);
    page.tell(Msg::Correct);
    assert_eq!(page.workshop.code(), template);
    page.tell(Msg::Type(0, template.replacen("    }\n", "    }\nfor (;;) this.lastEntry()\n", 1)));
    page.says(Msg::Run, "line 2. A loop never ends.");
}

#[test]
fn a_top_level_variable_is_lost_in_a_crash() {
    let line = "if (voted[this.id + term] || this.votedFor) return { voteGranted: false }; voted[this.id + term] = this.votedFor = candidate";
    let mut page = Page::open("own", Some(&format!("const voted = {{}}\n{}", with_line(line))));
    page.says(Msg::Search, "S3 crashed, and forgot its vote.");
}

#[test]
fn a_whole_server_that_differs_only_in_its_timer_is_not_accused() {
    let code =
        sim_user_server::SERVER.replace("candidate\n    restartElectionTimer()", "candidate");
    assert_ne!(code, sim_user_server::SERVER);
    let mut page = Page::open("own/all", Some(&code));
    page.clusters = 20;
    page.says(Msg::Search, "20 clusters");
}

#[test]
fn each_answer_is_at_its_line_and_only_the_cell_that_matters_is_open() {
    let lines = "if (this.votedFor) return { voteGranted: false }\nthis.votedFor = candidate";
    let mut page = Page::open("own", Some(&with_line(lines)));
    let open = |page: &Page| {
        page.sheet().cells.iter().map(|it| (it.first, it.is_open)).collect::<Vec<_>>()
    };
    page.says(Msg::Run, "S3 said yes to S1 and no to S2.");
    let marks = page.sheet().marks;
    let marks: Vec<_> = marks.iter().map(|it| (it.line, it.label.as_str(), it.kind)).collect();
    assert_eq!(marks, [(6, "yes to S1", MarkKind::Right), (4, "no to S2", MarkKind::Right)]);
    assert_eq!(open(&page), [(1, true), (9, false)]);
    page.tell(page.sheet().button.unwrap());
    assert_eq!(open(&page), [(1, false), (9, true)]);
    assert_eq!(page.sheet().cells[1].note, "");
    page.tell(Msg::Choose(0));
    assert_eq!(page.sheet().cells[1].note, "votedFor is on disk ✓");
}

#[test]
fn a_cell_keeps_its_borders_while_somebody_types_and_a_pasted_file_replaces_all_cells() {
    let mut page = Page::open("own", None);
    page.tell(Msg::Type(1, "  dis “".into()));
    assert_eq!(page.sheet().cells[1].text, "  dis \"");
    let typed = page.workshop.code().to_owned();
    assert!(typed.starts_with("server({") && typed.ends_with("},\n\n  dis \""));
    page.tell(Msg::Type(0, sim_user_server::SERVER.into()));
    assert_eq!(page.workshop.code(), sim_user_server::SERVER);
    page.tell(Msg::Undo);
    assert_eq!(page.workshop.code(), typed);
}

#[test]
fn the_given_functions_leave_out_the_solution() {
    for (exercise, name) in
        EXERCISES.iter().zip(["requestVote(", "appendEntries(", "appendEntriesReply("])
    {
        assert!(
            exercise.provided_code().contains("lastEntry() {")
                && !exercise.provided_code().contains(name)
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_main_button_puts_the_caret_where_the_correction_belongs() {
    let at_caret = |page: &mut Page| {
        page.tell(page.sheet().buttons[0].1.clone());
        let Some(Effect::MoveCaret(line)) = page.requests.pop() else { panic!("no caret") };
        page.workshop
            .code()
            .lines()
            .skip(line as usize - 1)
            .take(2)
            .map(str::trim)
            .collect::<Vec<_>>()
            .join("|")
    };
    let (mut vote, mut log) = (Page::open("own", None), Page::open("own/2", None));
    for msg in [Msg::Run, Msg::Choose(0), Msg::Search] {
        vote.tell(msg.clone());
        log.tell(msg);
    }
    vote.tell(Msg::Choose(0));
    assert_eq!(at_caret(&mut vote), "|this.votedFor = candidate");
    assert!(at_caret(&mut log).starts_with("if (!this.log[prevLogIndex])"));
}

#[test]
#[ignore = "slow"]
fn a_stopped_search_goes_on_with_other_clusters() {
    let mut page = Page::open("own/all", None);
    page.clusters = 20;
    page.tell(Msg::Search);
    let first = format!("{:?}", page.requests.pop());
    page.tell(Msg::Stop);
    page.says(page.sheet().buttons[0].1.clone(), "40 clusters");
    assert_ne!(format!("{:?}", page.requests.pop()), first);
}

#[test]
fn a_tick_comes_from_behaviour_and_not_from_a_comment() {
    for (field, is_ticked) in [("/* votedFor: null, */", false), ("\n    votedFor: null,", true)] {
        let code = EXERCISES[0].template.replace("disk: {", &format!("disk: {{ {field}"));
        let mut page = Page::open("own", Some(&code));
        page.tell(Msg::Idle);
        assert_eq!(!page.sheet().cells[1].note.is_empty(), is_ticked, "{field}");
    }
}

#[test]
fn every_version_that_was_started_over_can_be_brought_back() {
    let versions = ["// one", "// two", "// three"].map(with_line);
    let mut page = Page::open("own", None);
    for code in &versions {
        page.tell(Msg::Type(view_exercises::WHOLE_FILE, code.clone()));
        page.tell(Msg::StartOver);
    }
    for code in versions.iter().rev().cycle().take(4) {
        page.tell(Msg::Undo);
        assert_eq!(page.workshop.code(), code);
    }
}
