//! A run with everything that belongs to it, as a browser keeps it beside the address: a reload, Back and
//! Forward restore every branch and not only the one in the link.

use super::run_state::RunState;
use crate::playback::Playback;
use crate::state::lesson::{Lesson, SavedProgress};
use crate::state::pair::{PairState, SavedPair};
use litemap::LiteMap;
use scenario::link::{self, RunPosition, ShareLink};
use scenario::{Pin, Scenario};
use serde::{Deserialize, Serialize};
use sim::{Branch, BranchId, BranchScript, ENGINE_VERSION, Time, Timeline, UserServers};

/// One entry of the browser's history: the address, and what does not fit into it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visit {
    /// The fragment of the address. If the address differs, the address wins.
    pub fragment: String,
    /// The engine that made it; another would play other runs.
    pub(crate) engine: u32,
    pub(crate) branches: Vec<SavedBranch>,
    pub(crate) current: usize,
    pub(crate) time: u64,
    pub(crate) record: u64,
    pub(crate) lesson: Option<(String, usize)>,
    /// The texts of a reader's own scenario, and the number of the current note.
    #[serde(rename = "written")]
    pub(crate) lesson_text: Option<(String, usize)>,
    /// The number of the selected server.
    pub selected: Option<u8>,
    /// True if its lesson is shown on the stage. Older visits are in the lab.
    #[serde(default)]
    pub is_on_stage: bool,
    /// The id of the saved run to which it belongs. Older visits have none.
    #[serde(default)]
    pub run: Option<u64>,
    /// True if the user has changed that run, and not only opened it.
    #[serde(default)]
    pub has_work: bool,
    /// The actions that an older visit can undo without an entry in `undo`.
    #[serde(default)]
    #[serde(rename = "own")]
    pub(crate) counted_actions: Option<CountedActions>,
    /// The run beside the current one. Older visits have none.
    #[serde(default)]
    pub(crate) pair: Option<SavedPair>,
    /// True if its servers ran user code, without which it is another run.
    #[serde(default)]
    #[serde(rename = "is_foreign")]
    pub(crate) has_user_code: bool,
    /// The branch that the notes are about.
    #[serde(default)]
    #[serde(rename = "home")]
    pub(crate) lesson_branch: usize,
    /// The pins that the user chose, as options of an address.
    #[serde(default)]
    pub(crate) pins: Option<Vec<String>>,
    /// The scenario as the user wrote it, with its comments. Later actions may have changed the run.
    #[serde(default)]
    pub text: Option<String>,
    /// The text in the scenario editor, if it has not been run.
    #[serde(default)]
    pub draft: Option<String>,
    /// The earlier texts that can be restored in that editor.
    #[serde(default)]
    pub old_drafts: Vec<String>,
    /// The text of a note that has not been saved.
    #[serde(default)]
    pub note: Option<String>,
    /// The table in the log editor as a link, and on further lines a pasted text that has not been read.
    #[serde(default)]
    pub table: Option<String>,
    /// The same table as a link, with the rows that its unknown logs hide.
    #[serde(default)]
    pub known_table: Option<String>,
    /// The entry that was asked about, by the number of its server and its index.
    #[serde(default)]
    pub entry: Option<(u8, usize)>,
    /// The latest exhaustive search, by its word in an address.
    #[serde(default)]
    pub search: Option<String>,
    /// The reader's progress in the lesson.
    #[serde(default)]
    pub(crate) progress: SavedProgress,
    /// True if the run continues at once, because the first screen was playing it.
    #[serde(default)]
    pub is_playing: bool,
    /// The open panels and their state. Older visits have none.
    #[serde(default)]
    pub view: Option<SavedView>,
    /// In a step of `undo`, the kind of run that its change opened.
    #[serde(default)]
    pub opened: Option<Opened>,
    /// The changes that can be undone, oldest first: the actions of each as text, and the state before it.
    #[serde(default)]
    pub undo: Vec<(Vec<String>, Visit)>,
}

/// The actions of the user in an older visit, which `counted_actions.rs` turns into steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CountedActions {
    pub(super) count: usize,
    /// The actions that were done together, each with its record and as scenario text.
    pub(super) together: Vec<Vec<(u64, String)>>,
    /// For each opened answer: the count with it, and the branch, time and record of its question.
    #[serde(default)]
    pub(super) questions: Vec<(usize, usize, u64, u64)>,
}

/// The kind of run that a change has opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Opened {
    /// The run of an answer, on a branch.
    Answer,
    /// Another run.
    Run,
}

/// The open panels of the page and their state, by the names that addresses use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SavedView {
    /// The tool in the drawer.
    pub tool: Option<String>,
    /// True if the drawer is wide.
    pub is_wide: bool,
    /// The dialog.
    pub dialog: Option<String>,
    /// The shown tab.
    pub tab: String,
    /// True if an earlier release had its What if panel open, which is now the Find tool.
    pub asks_what_if: bool,
    /// The selected link or message.
    pub selection: Option<String>,
    /// The position of the speed slider.
    pub speed: u8,
    /// The start and the length of the timeline's window, in microseconds. The length 0 leaves it as it is.
    pub window: (u64, u64),
    /// The text in the client's input.
    pub input: String,
    /// The options of the comparison over many runs, as words of an address.
    pub trials: Vec<String>,
    /// The user's run, while one of its trials is open.
    pub trial_origin: Option<Box<Visit>>,
    /// The measured period on the timeline, as its word.
    pub bracket: Option<String>,
    /// The time at which the story of a received link ends, and its last record if that is known.
    pub received: Option<(u64, Option<u64>)>,
    /// The chosen handler or line, which may be empty, if the user has switched Why to the algorithm.
    pub algorithm: Option<String>,
    /// The branch and the moment up to which the story keeps its later rows.
    pub story_left_at: Option<(usize, (u64, Option<u64>))>,
    /// The step of the open walkthrough.
    pub walkthrough: Option<usize>,
}

impl SavedView {
    /// The tool in the drawer, also in a visit that has the What if panel.
    #[must_use]
    pub fn tool(&self) -> Option<&str> {
        if self.asks_what_if { Some("find") } else { self.tool.as_deref() }
    }
}

impl Visit {
    /// True if both have the same branches, notes and comparison, whatever moment and panels they show.
    #[must_use]
    pub fn has_same_run(&self, other: &Self) -> bool {
        let has_same_texts = |(one, other): (&SavedBranch, &SavedBranch)| {
            (one.parent, &one.name, &one.notes) == (other.parent, &other.name, &other.notes)
        };
        self.identity() == other.identity()
            && self.branches.iter().zip(&other.branches).all(has_same_texts)
            && self.has_same_actions(other)
    }

    /// True if it has each title, note and name of a branch that the other one has.
    #[must_use]
    pub fn has_notes_of(&self, other: &Self) -> bool {
        let ours = self.notes();
        other.notes().iter().all(|text| ours.contains(text))
    }

    fn notes(&self) -> Vec<&String> {
        let of_branches = self.branches.iter().flat_map(|branch| [&branch.notes, &branch.name]);
        let shown = self.lesson_text.as_ref().map(|(text, _)| text);
        of_branches.flatten().chain(shown).filter(|text| !text.is_empty()).collect()
    }

    /// True if the branches of both have the same scripts.
    fn has_same_actions(&self, other: &Self) -> bool {
        let script = |it: &SavedBranch| it.restore().map(|it| it.script);
        let is_same = |(one, other): (&SavedBranch, &SavedBranch)| {
            one.link == other.link || script(one) == script(other)
        };
        self.branches.len() == other.branches.len()
            && self.branches.iter().zip(&other.branches).all(is_same)
    }

    fn identity(&self) -> impl PartialEq {
        // Either run of a comparison may be the one that is shown.
        let base =
            self.pair.as_ref().filter(|it| it.is_changed).map_or(self.current, |it| it.compared);
        let texts = [&self.lesson, &self.lesson_text].map(|it| it.as_ref().map(|it| &it.0));
        (
            base,
            texts,
            self.pair.as_ref().map(|it| &it.comparison),
            self.has_user_code,
            self.progress.is_closed,
        )
    }

    /// The script of the shown branch, with the title and the notes. The run is not played for it.
    #[must_use]
    pub fn scenario(&self) -> Option<Scenario> {
        let script = self.branches.get(self.current)?.restore()?.script;
        let lesson = match (&self.lesson, &self.lesson_text) {
            (Some((name, _)), _) => Lesson::open_for(name, &script, 0),
            (None, Some((words, _))) => Lesson::from_text(
                words,
                &self.branches.get(self.lesson_branch)?.restore()?.script,
                0,
            ),
            (None, None) => None,
        };
        let texts = lesson.map(|lesson| Scenario::clone(&lesson.scenario)).unwrap_or_default();
        Some(Scenario { script, ..texts })
    }

    /// True if a link could hold each of its branches.
    #[must_use]
    pub fn has_run(&self) -> bool {
        !self.branches.is_empty()
    }

    /// True if it has anything that was typed, and so cannot be repeated with a few clicks.
    #[must_use]
    pub fn has_writing(&self) -> bool {
        let of_branches = self.branches.iter().flat_map(|branch| [&branch.notes, &branch.name]);
        let mut texts =
            of_branches.chain([&self.text, &self.draft, &self.note, &self.table]).flatten();
        let has_initial_logs =
            || self.scenario().is_some_and(|run| !run.script.settings.start.is_empty());

        texts.any(|text| !text.is_empty())
            || self.lesson_text.is_some()
            || self.trial_origin().is_some_and(Self::has_writing)
            || has_initial_logs()
    }

    /// True if it, or a state that Undo returns to, is in a lesson of the course.
    #[must_use]
    pub fn names_lesson(&self) -> bool {
        self.lesson.is_some()
            || self.trial_origin().is_some_and(Self::names_lesson)
            || self.undo.iter().any(|(_, before)| before.names_lesson())
    }

    fn trial_origin(&self) -> Option<&Self> {
        self.view.as_ref()?.trial_origin.as_deref()
    }

    /// True if each of its branches can be read.
    #[must_use]
    pub fn is_intact(&self) -> bool {
        self.current < self.branches.len()
            && self.branches.iter().all(|branch| branch.restore().is_some())
    }

    /// True if it holds its whole run, which needs no user code.
    #[must_use]
    pub fn is_restorable(&self) -> bool {
        self.has_run() && !self.has_user_code
    }

    /// The approximate number of bytes in the browser's history.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let branches =
            self.branches.iter().map(|it| it.link.len() + it.notes.as_ref().map_or(0, String::len));
        500 + self.fragment.len()
            + self.lesson_text.as_ref().map_or(0, |it| it.0.len())
            + self.text.as_ref().map_or(0, String::len)
            + self.table.as_ref().map_or(0, String::len)
            + self.trial_origin().map_or(0, Self::bytes)
            + branches.sum::<usize>()
    }
}

/// A branch, as a link to its end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedBranch {
    pub(crate) link: String,
    pub(crate) parent: Option<(usize, usize)>,
    pub(crate) name: Option<String>,
    /// The texts about it, if the shown notes are about another branch. Empty if it shows none.
    #[serde(default)]
    pub(crate) notes: Option<String>,
}

impl SavedBranch {
    fn of(branch: &BranchScript) -> Option<Self> {
        let BranchScript { mut script, parent, end: (time, record) } = branch.clone();
        script.settings.user_servers = None;
        let moment = RunPosition { time, record };
        let link = ShareLink { script, moment, engine: ENGINE_VERSION, digest: 0, lesson: None };
        Some(Self {
            link: link::encode(&link).ok()?,
            parent: parent.map(|(id, shared)| (id.0, shared)),
            name: None,
            notes: None,
        })
    }

    fn restore(&self) -> Option<BranchScript> {
        let ShareLink { script, moment: RunPosition { time, record }, .. } =
            link::decode(&self.link).ok()?;
        let parent = self.parent.map(|(id, shared)| (BranchId(id), shared));
        Some(BranchScript { script, parent, end: (time, record) })
    }
}

impl Visit {
    /// Branches at a moment, and nothing else. It has none if one is longer than a link can hold.
    fn of_branches(branches: &[BranchScript], current: BranchId, moment: RunPosition) -> Self {
        let saved: Option<Vec<SavedBranch>> = branches.iter().map(SavedBranch::of).collect();
        Self {
            fragment: String::new(),
            engine: ENGINE_VERSION,
            branches: saved.unwrap_or_default(),
            current: current.0,
            time: moment.time.0,
            record: moment.record,
            lesson: None,
            lesson_text: None,
            selected: None,
            is_on_stage: false,
            run: None,
            has_work: false,
            counted_actions: None,
            pair: None,
            has_user_code: branches[current.0].script.settings.user_servers.is_some(),
            lesson_branch: 0,
            pins: None,
            text: None,
            draft: None,
            note: None,
            table: None,
            known_table: None,
            entry: None,
            search: None,
            old_drafts: Vec::new(),
            progress: SavedProgress::default(),
            is_playing: false,
            view: None,
            opened: None,
            undo: Vec::new(),
        }
    }
}

impl RunState {
    /// The state as the browser stores it, without an address.
    #[must_use]
    pub fn visit(&self) -> Visit {
        let Self {
            branches,
            current,
            time,
            record,
            pair,
            lesson,
            lesson_branch,
            other_lessons,
            pins,
            names,
        } = self;
        let moment = RunPosition { time: *time, record: *record };
        let mut visit = Visit::of_branches(branches, *current, moment);
        visit.pair = pair.map(PairState::saved);
        visit.lesson_branch = lesson_branch.0;
        visit.pins = pins.as_ref().map(|pins| pins.iter().map(|pin| pin.option()).collect());

        for (position, branch) in visit.branches.iter_mut().enumerate() {
            let lesson = other_lessons.get(&BranchId(position));
            branch.name = names.get(&BranchId(position)).cloned();
            branch.notes =
                lesson.map(|it| it.as_ref().map(Lesson::text_without_actions).unwrap_or_default());
        }

        if let Some(lesson) = lesson {
            match lesson.name {
                Some(name) => visit.lesson = Some((name.to_owned(), lesson.note_index)),
                None => {
                    visit.lesson_text = Some((lesson.text_without_actions(), lesson.note_index))
                }
            }
            visit.progress = lesson.progress();
        }
        visit
    }

    /// The state that a visit has stored; none if another engine made it, or if it is damaged. No visit holds the
    /// program of its servers, so that is an argument.
    #[must_use]
    pub fn of_visit(visit: &Visit, user_servers: Option<UserServers>) -> Option<Self> {
        let is_playable = visit.engine == ENGINE_VERSION
            && visit.has_user_code == user_servers.is_some()
            && visit.branches.len() <= Timeline::MAX_BRANCHES;
        if !is_playable {
            return None;
        }

        let mut branches = Vec::new();
        let mut other_lessons = LiteMap::new();
        let mut names = LiteMap::new();
        for (position, saved) in visit.branches.iter().enumerate() {
            let mut branch = saved.restore()?;
            branch.script.settings.user_servers = user_servers;
            if let Some(name) = &saved.name {
                names.insert(BranchId(position), name.clone());
            }
            if let Some(text) = &saved.notes {
                other_lessons
                    .insert(BranchId(position), Lesson::from_text(text, &branch.script, 0));
            }
            branches.push(branch);
        }

        let script = &branches.get(visit.current)?.script;
        let home = &branches.get(visit.lesson_branch)?.script;
        let lesson = match (&visit.lesson, &visit.lesson_text) {
            (Some((name, position)), _) => Lesson::open_for(name, script, *position),
            (None, Some((text, position))) => Lesson::from_text(text, home, *position),
            (None, None) => None,
        };
        let servers = script.all_servers();
        let pins = visit.pins.as_ref().map(|options| {
            options.iter().filter_map(|option| Pin::of_option(option, servers)).collect()
        });

        Some(Self {
            current: BranchId(visit.current),
            time: Time(visit.time),
            record: visit.record,
            pair: visit.pair.as_ref().and_then(PairState::restored),
            lesson: lesson.map(|lesson| lesson.with_progress(&visit.progress)),
            lesson_branch: BranchId(visit.lesson_branch),
            branches,
            other_lessons,
            pins,
            names,
        })
    }
}

impl Playback {
    /// The state to keep beside the address of this moment. If a branch is longer than a link can hold,
    /// the fragment is empty rather than outdated.
    #[must_use]
    pub fn visit(&self) -> Visit {
        Visit { fragment: self.fragment(), ..self.state().visit() }
    }

    /// Like [`Self::visit`], but with nothing besides the branches. The first screen has no more, and so does not
    /// download the code that saves the rest.
    #[must_use]
    pub fn visit_without_texts(&self) -> Visit {
        let timeline = &self.timeline;
        let link = ShareLink::to(timeline.branch().script().clone(), timeline.world());
        let branches: Vec<BranchScript> = timeline.branches().iter().map(Branch::save).collect();
        let moment = RunPosition { time: timeline.now(), record: timeline.record() };

        let mut visit = Visit::of_branches(&branches, timeline.current(), moment);
        visit.fragment = link::encode(&link).unwrap_or_default();
        visit
    }

    /// The run of a visit; none if another engine made it, or if it cannot be restored.
    #[must_use]
    pub fn from_visit(visit: &Visit) -> Option<Self> {
        Some(RunState::of_visit(visit, None)?.restore(&mut Vec::new()))
    }

    /// The same with the program that the servers of this run have.
    #[must_use]
    pub fn with_branches_of(&self, visit: &Visit) -> Option<Self> {
        let user_servers = self.timeline.world().settings().user_servers;
        Some(RunState::of_visit(visit, user_servers)?.restore(&mut Vec::new()))
    }
}
