//! A run with everything that belongs to it, as a browser keeps it beside the address: a reload, Back and
//! Forward restore every branch and not only the one in the link.

use crate::playback::Playback;
use crate::state::lesson::{Lesson, SavedProgress};
use crate::state::pair::SavedPair;
use crate::state::undo::{SavedActions, UndoStack};
use scenario::link::{self, RunPosition, ShareLink};
use scenario::{Pin, Scenario};
use serde::{Deserialize, Serialize};
use sim::{Branch, BranchId, BranchScript, ENGINE_VERSION, Time, Timeline};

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
    /// The actions that can be undone. Older visits have none.
    #[serde(default)]
    #[serde(rename = "own")]
    pub(crate) undoable_actions: SavedActions,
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
    /// The changes that can be undone, oldest first: the actions of each as text, and the state before it.
    #[serde(default)]
    pub undo: Vec<(Vec<String>, Visit)>,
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

    /// True if the branches of both have the same scripts.
    #[must_use]
    pub fn has_same_actions(&self, other: &Self) -> bool {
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

    /// True if it has more than one branch.
    #[must_use]
    pub fn has_branches(&self) -> bool {
        self.branches.len() > 1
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

    /// True if both show the same moment with other pins.
    #[must_use]
    pub fn has_other_pins(&self, other: &Self) -> bool {
        (self.time, self.record) == (other.time, other.record) && self.pins != other.pins
    }

    /// True if [`Playback::reloaded`] gives its run back, up to its moment.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.has_run() && !self.has_user_code && self.record < Timeline::MAX_RESTORED
    }

    /// The approximate number of bytes in the browser's history.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let branches =
            self.branches.iter().map(|it| it.link.len() + it.notes.as_ref().map_or(0, String::len));
        500 + self.fragment.len()
            + self.lesson_text.as_ref().map_or(0, |it| it.0.len())
            + self.text.as_ref().map_or(0, String::len)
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
    pub(crate) fn restore(&self) -> Option<BranchScript> {
        let ShareLink { script, moment: RunPosition { time, record }, .. } =
            link::decode(&self.link).ok()?;
        let parent = self.parent.map(|(id, shared)| (BranchId(id), shared));
        Some(BranchScript { script, parent, end: (time, record) })
    }
}

impl Playback {
    /// The state to keep beside the address of this moment. If a branch is longer than a link can hold,
    /// the fragment is empty rather than outdated.
    #[must_use]
    pub fn visit(&self) -> Visit {
        let mut visit = self.visit_of_run(self.fragment());
        for (position, branch) in visit.branches.iter_mut().enumerate() {
            let lesson = self.other_lessons.get(&BranchId(position));
            branch.notes =
                lesson.map(|it| it.as_ref().map(Lesson::text_without_actions).unwrap_or_default());
        }

        if let Some(lesson) = &self.lesson {
            match lesson.name {
                Some(name) => visit.lesson = Some((name.to_owned(), lesson.note_index)),
                None => {
                    visit.lesson_text = Some((lesson.text_without_actions(), lesson.note_index))
                }
            }
            visit.progress = lesson.progress();
        }
        visit.pair = self.saved_pair();
        visit
    }

    /// Like [`Self::visit`], but without a lesson, notes or a comparison. The first screen has none of
    /// these, and so does not download the code that saves them.
    #[must_use]
    pub fn visit_without_texts(&self) -> Visit {
        let link = ShareLink::to(self.timeline.branch().script().clone(), self.timeline.world());
        self.visit_of_run(link::encode(&link).unwrap_or_default())
    }

    fn visit_of_run(&self, fragment: String) -> Visit {
        let branches = self.timeline.branches().iter().enumerate();
        let branches: Option<Vec<SavedBranch>> = branches
            .map(|(position, branch)| self.save_branch(BranchId(position), branch))
            .collect();
        Visit {
            fragment,
            engine: ENGINE_VERSION,
            branches: branches.unwrap_or_default(),
            current: self.timeline.current().0,
            time: self.timeline.now().0,
            record: self.timeline.record(),
            lesson: None,
            lesson_text: None,
            selected: None,
            is_on_stage: false,
            undoable_actions: self.undo_stack.save(),
            pair: None,
            has_user_code: self.timeline.world().settings().user_servers.is_some(),
            lesson_branch: self.lesson_branch.0,
            pins: self.chosen_pins().map(|pins| pins.iter().map(|it| it.option()).collect()),
            text: None,
            draft: None,
            note: None,
            table: None,
            entry: None,
            search: None,
            old_drafts: Vec::new(),
            progress: SavedProgress::default(),
            is_playing: false,
            view: None,
            undo: Vec::new(),
        }
    }

    /// The run of a visit; none if another engine made it, or if it cannot be restored. After Back and
    /// Forward, which undo each other, there is nothing to undo.
    #[must_use]
    pub fn from_visit(visit: &Visit) -> Option<Self> {
        Self::restored(visit, None)
    }

    /// The same with the program that the servers of this run have, which no visit holds.
    #[must_use]
    pub fn with_branches_of(&self, visit: &Visit) -> Option<Self> {
        Self::restored(visit, self.timeline.world().settings().user_servers)
    }

    fn restored(visit: &Visit, user_servers: Option<sim::UserServers>) -> Option<Self> {
        let scripts =
            visit.branches.iter().map(SavedBranch::restore).collect::<Option<Vec<BranchScript>>>();
        if visit.engine != ENGINE_VERSION || visit.has_user_code != user_servers.is_some() {
            return None;
        }
        let mut scripts = scripts?;
        for it in &mut scripts {
            it.script.settings.user_servers = user_servers;
        }
        let mut playback = Self::of(Timeline::restore(scripts, BranchId(visit.current))?);
        if let Some(pair) = &visit.pair {
            playback.resume_pair(pair);
        }
        let max = Timeline::MAX_RESTORED as usize;
        playback.timeline.seek_within(Time(visit.time), visit.record, max);
        for (position, branch) in visit.branches.iter().enumerate() {
            if let Some(name) = &branch.name {
                playback.names.insert(BranchId(position), name.clone());
            }
        }
        let named = visit.lesson.as_ref().and_then(|(name, position)| {
            Lesson::open_for(name, playback.timeline.branch().script(), *position)
        });
        playback.lesson_branch = BranchId(visit.lesson_branch);
        let first = playback
            .timeline
            .branches()
            .get(visit.lesson_branch)
            .map(|branch| branch.script().clone());
        let written = visit.lesson_text.as_ref().zip(first);
        let written =
            || written.and_then(|((words, position), it)| Lesson::from_text(words, &it, *position));
        playback.lesson = named.or_else(written).map(|it| it.with_progress(&visit.progress));
        for (position, (kept, branch)) in
            visit.branches.iter().zip(playback.timeline.branches()).enumerate()
        {
            if let Some(words) = &kept.notes {
                playback
                    .other_lessons
                    .insert(BranchId(position), Lesson::from_text(words, branch.script(), 0));
            }
        }
        if let Some(pins) = &visit.pins {
            let servers = playback.timeline.world().all_servers();
            playback.set_pins(pins.iter().filter_map(|it| Pin::of_option(it, servers)).collect());
        }
        Some(playback)
    }

    /// The same for a reloaded page, with the actions that can be undone.
    #[must_use]
    pub fn reloaded(visit: &Visit) -> Option<Self> {
        let mut playback = Self::from_visit(visit)?;
        playback.undo_stack =
            UndoStack::restore(&visit.undoable_actions, playback.timeline.world().all_servers());
        Some(playback)
    }

    fn save_branch(&self, id: BranchId, branch: &Branch) -> Option<SavedBranch> {
        let BranchScript { mut script, parent, end: (time, record) } = branch.save();
        script.settings.user_servers = None;
        let moment = RunPosition { time, record };
        let link = ShareLink { script, moment, engine: ENGINE_VERSION, digest: 0, lesson: None };
        Some(SavedBranch {
            link: link::encode(&link).ok()?,
            parent: parent.map(|(id, shared)| (id.0, shared)),
            name: self.names.get(&id).cloned(),
            notes: None,
        })
    }
}
