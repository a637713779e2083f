//! The effect of messages on an exercise.

use crate::dots::Dots;
use crate::editing::archive;
use crate::exercise::Step;
use crate::job::{Job, Work, WorkerMsg};
use crate::replay::Replay;
use crate::report::{Outcome, Report};
use crate::share::MAX_CODE_BYTES;
use crate::state::{Effect, ExerciseState, Help, Msg, Notice, Phase, SearchState};
use crate::trial::{printed, proven_lines};
use sim::Time;

/// The part of a found run that plays before its failure.
const BEFORE_FAILURE: Time = Time::ms(150);

impl ExerciseState {
    /// Handles a message, and returns the requests to the browser.
    pub fn update(&mut self, msg: Msg) -> Vec<Effect> {
        let mut requests = Vec::new();
        let out = &mut requests;
        let blamed_before = self.blamed_line();

        match msg {
            Msg::Tick(ms) => {
                if let Some(replay) = &mut self.replay {
                    replay.tick(ms);
                }
            }
            Msg::Type(position, text) => self.type_into(position, &text, out),
            Msg::ToggleCell(position) => {
                if let Some(cell) = self.cells.get_mut(position) {
                    cell.is_open = !cell.is_open;
                }
            }
            Msg::Idle if self.code == self.tried_code => {}
            Msg::Idle => out.push(Effect::StartWorkers(vec![self.job(Work::Read)])),
            Msg::Open(code) => {
                if code.len() > MAX_CODE_BYTES || scenario::check_decoded(&code).is_err() {
                    self.notice = Some(Notice::Text(scenario::key!("exercise.no-code")));
                } else {
                    self.replace_and_run(&code, out);
                    // A file is the user's own, so the next replacement must archive it.
                    self.inserted_code.clear();
                }
            }
            Msg::Run => self.run(out),
            Msg::Search => self.search(out),
            Msg::Resume => self.resume(out),
            // A failure that is being shortened must not get lost.
            Msg::Stop | Msg::Watch(..) if self.search.faults.is_some() => {}
            Msg::Stop => self.start(Phase::Passed, [], out),
            Msg::Watch(x, y) => {
                if let Some((number, run)) = self.search.dots.nearest(x, y) {
                    self.search.watched = number;
                    self.start(Phase::Running, [Work::Play(run)], out);
                }
            }
            Msg::Step(is_forward) => {
                if let Some(replay) = &mut self.replay {
                    replay.step(is_forward);
                }
            }
            Msg::Edit(line) => {
                self.cells.open(line);
                out.push(Effect::MoveCaret(line));
            }
            Msg::Insert(line) => self.insert(line, out),
            Msg::Hint => self.hint(out),
            Msg::Choose(choice) => {
                if let Some(code) = self.help.step.as_ref().map(|step| step.code_with(choice)) {
                    self.help.tried.push(choice);
                    self.replace_and_run(&code, out);
                }
            }
            Msg::Correct => {
                if let Some(code) = &self.corrected() {
                    self.replace_and_run(code, out);
                }
            }
            Msg::StartOver => self.start_over(out),
            Msg::Undo => self.restore_earlier(out),
            Msg::SaveLinkedCode => {
                archive(self, &self.saved.code.clone().unwrap_or_default());
                self.is_from_link = false;
                // The code stays the same, and is now saved.
                self.edit(&self.code.clone(), out);
            }
            Msg::NoThread => {
                // The code stays the same, but the workers stop and their results are discarded.
                self.edit(&self.code.clone(), out);
                self.notice = Some(Notice::Text(scenario::key!("exercise.no-thread")));
            }
            Msg::Share => out.extend(self.fragment().map(Effect::Share)),
            Msg::OpenLab => {
                out.extend(self.fragment().map(Effect::UpdateAddress));
                self.open_lab(out);
            }
            Msg::Next => {
                out.extend(self.exercise.next().map(|next| Effect::Navigate(next.address())))
            }
            Msg::Worker(message) => self.handle_worker_msg(message, out),
            Msg::WorkerTimedOut => self.show(Report::error("silence", String::new(), 0), out),
        }

        // A new failure shows only the cell with the blamed line.
        if let Some(line) = self.blamed_line()
            && line > 0
            && Some(line) != blamed_before
        {
            self.cells.open_only(line);
        }
        self.seek_to_link(out);
        requests
    }

    fn job(&self, work: Work) -> Job {
        Job { code: self.code.clone(), work }
    }

    /// Enters a phase, and replaces the running jobs.
    pub(super) fn start(
        &mut self,
        phase: Phase,
        work: impl IntoIterator<Item = Work>,
        out: &mut Vec<Effect>,
    ) {
        if self.code.len() > MAX_CODE_BYTES {
            self.notice = Some(Notice::Text(scenario::key!("exercise.no-code")));
            return;
        }

        self.phase = phase;
        self.syntax_error = None;
        self.notice = None;
        self.link = None;
        self.tried_code.clone_from(&self.code);
        out.push(Effect::StartWorkers(work.into_iter().map(|work| self.job(work)).collect()));
    }

    /// Tries the code in the exercise's first run, or in the run that has just failed. After a search, it searches again.
    fn run(&mut self, out: &mut Vec<Effect>) {
        if self.search.has_begun {
            return self.search(out);
        }

        // A failure from a link or the lab is tried again until it is fixed.
        let first = self.exercise.runs().next();
        let run = match self.failure() {
            Some(report) if self.needs_own_run(report, first.as_ref().map(|first| first.end)) => {
                Some(report.run.clone())
            }
            Some(_) | None => first.map(|first| printed(first.script, first.end)),
        };
        self.start(Phase::Running, run.map(Work::Play), out);
    }

    /// True if the exercise's first run, which has this end, would not repeat a failure.
    fn needs_own_run(&self, failure: &Report, first_end: Option<Time>) -> bool {
        let is_other_run = self.replay.as_ref().is_some_and(|replay| !replay.is_first);

        // The lab can play the first run past its end. So does the progress check, which repeats anyway.
        let is_past_end = first_end.is_some_and(|end| Time(failure.stop.0) > end);
        let is_stall = matches!(failure.outcome, Outcome::Stuck(_));
        !failure.run.is_empty() && (is_other_run || (is_past_end && !is_stall))
    }

    /// Starts a search, with one seed for each thread.
    fn search(&mut self, out: &mut Vec<Effect>) {
        self.search = SearchState { has_begun: true, ..SearchState::default() };
        self.rewind();
        self.start(Phase::Searching, (1..=self.threads).map(Work::Search), out);
    }

    /// Resumes a search from other seeds, so that no cluster counts twice.
    fn resume(&mut self, out: &mut Vec<Effect>) {
        if self.phase == Phase::Passed {
            let used = self.search.dots.count as u32 * self.threads;
            self.start(Phase::Searching, (used + 1..=used + self.threads).map(Work::Search), out);
        }
    }

    /// Restores the template, and forgets the search and the hints.
    fn start_over(&mut self, out: &mut Vec<Effect>) {
        self.replace(self.exercise.template, out);
        self.cells.open_only(1);
        self.phase = Phase::Editing;
        self.search = SearchState::default();
        self.help = Help::default();
        self.rewind();
    }

    fn replace_and_run(&mut self, code: &str, out: &mut Vec<Effect>) {
        self.replace(code, out);
        self.run(out);
    }

    /// Shows the next hint. The third click writes the correct lines, and runs them.
    fn hint(&mut self, out: &mut Vec<Effect>) {
        self.help.hints += 1;
        if let Some(step) = self.help.step.as_ref()
            && self.help.hints > 2
        {
            let code = step.written_into(&self.code);
            self.help.hints = 0;
            self.replace_and_run(&code, out);
        }
    }

    /// Handles a message from a worker.
    fn handle_worker_msg(&mut self, message: WorkerMsg, out: &mut Vec<Effect>) {
        if let WorkerMsg::Done(report) = &message {
            self.keeps_vote = report.keeps_vote;
        }

        match message {
            WorkerMsg::Done(report) if matches!(self.phase, Phase::Running | Phase::Searching) => {
                self.show(*report, out)
            }
            // While the user edits, a worker only parses the code.
            WorkerMsg::Done(report) => {
                if let Outcome::Error(_, text) = report.outcome {
                    self.cells.open(report.blame.line);
                    self.syntax_error = Some((report.blame.line, text));
                }
            }
            WorkerMsg::Shrinking(faults) => {
                self.search.faults = self.search.faults.max(Some(faults))
            }
            // Another worker is shrinking a failure, so clusters that pass no longer count.
            WorkerMsg::Passed(..) if self.search.faults.is_some() => {}
            WorkerMsg::Passed(clusters) => self.add_passed_clusters(clusters, out),
        }
    }

    /// Adds a dot for each cluster, given as its number of elections and its run.
    fn add_passed_clusters(&mut self, clusters: Vec<(u8, String)>, out: &mut Vec<Effect>) {
        if self.search.dots.count == 0 {
            // The prepared runs have passed, and a voter crashes in one of them.
            self.keeps_vote = true;
            self.search.proven = proven_lines(&self.code);
        }

        for (elections, run) in clusters {
            self.search.dots.add(elections, run);
        }

        let count = self.search.dots.count;
        if count >= Dots::ENOUGH && !self.saved.is_done && !self.is_from_link {
            self.saved.is_done = true;
            out.push(Effect::Save(self.saved.clone()));
        }
        if count == Dots::ALL {
            self.start(Phase::Passed, [], out);
        }
    }

    /// Begins to play the run of a report.
    fn show(&mut self, report: Report, out: &mut Vec<Effect>) {
        out.push(Effect::StartWorkers(Vec::new()));
        self.tried_code.clone_from(&self.code);
        self.replay = self.replay_of(&report);

        if self.replay.is_none() {
            self.link = None;
            self.rewind();
        }

        self.choose_step(&report);
        self.phase = Phase::Showing(Box::new(report));
    }

    /// The replay of a report's run; none if there is no run, or the code does not load.
    fn replay_of(&self, report: &Report) -> Option<Replay> {
        if report.run.is_empty() {
            return None;
        }
        let run = scenario::parse(&report.run).ok()?;
        let is_first = self
            .exercise
            .runs()
            .next()
            .is_some_and(|first| first.script.is_same_but_for_corrections(&run.script));

        let (micros, record) = report.stop;
        let end = Time(micros);

        // The animation skips what precedes the interesting part.
        let from = match report.outcome {
            _ if self.link.is_some() => end,
            Outcome::Error(..) => end,
            _ if is_first => self.exercise.opens_at.min(end),
            Outcome::Passed => Time::ZERO,
            Outcome::Violated | Outcome::Stuck(_) => Time::ZERO + end.since(BEFORE_FAILURE),
        };

        let mut replay = Replay::new(&self.code, &run, from, (end, record))?;
        replay.is_first = is_first;
        Some(replay)
    }

    /// Offers the step that helps with this report. Its hints start afresh if it is another one than before.
    fn choose_step(&mut self, report: &Report) {
        if report.outcome == Outcome::Passed {
            self.help = Help::default();
            return;
        }

        let has_error = matches!(report.outcome, Outcome::Error(..));
        let step = if has_error { None } else { self.helpful_step(report) };
        if step.as_ref().map(|step| step.key) != self.help.step.as_ref().map(|step| step.key) {
            self.help = Help { step, ..Help::default() };
        }
    }

    /// The step of a wrong choice, else that of the mistake, else the one that is being worked on, else the first
    /// whose lines the code lacks.
    fn helpful_step(&self, report: &Report) -> Option<Step> {
        let steps: Vec<Step> = self.exercise.steps().collect();

        let of_wrong_choice = steps
            .iter()
            .find(|step| (1..step.choices.len()).any(|wrong| step.code_with(wrong) == self.code));
        let of_mistake = steps.iter().find(|step| step.key == report.blame.key);
        let in_progress =
            self.help.step.as_ref().filter(|step| step.code_with(Step::CORRECT) != self.code);
        let first_missing = steps.iter().find(|step| {
            !step.added_lines(Step::CORRECT).lines().all(|line| self.code.contains(line))
        });

        of_wrong_choice.or(of_mistake).or(in_progress).or(first_missing).or(steps.last()).cloned()
    }

    /// Hands the replay over to the lab.
    pub(super) fn open_lab(&mut self, out: &mut Vec<Effect>) {
        let Some(replay) = &self.replay else { return };
        let code = self.user_code(&replay.code, replay);
        out.push(Effect::OpenLab(Box::new((replay.play.clone(), code))));

        // The lab now owns the engine, so the replay must not unload it.
        if let Some(replay) = &mut self.replay {
            replay.server = None;
        }
    }
}
