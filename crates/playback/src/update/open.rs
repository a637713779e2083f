//! Opening a run: its timeline, its first moment, and the lesson beside it.

use crate::notice::RunNotice;
use crate::playback::Playback;
use crate::state::lesson::Lesson;
use scenario::link::ShareLink;
use scenario::{RunSource, Scenario};
use sim::{Script, Time, Timeline};

/// The seed of the default cluster: S1 wins its first election, in term 1.
pub const DEFAULT_SEED: u64 = 7;

/// A run that is about to be shown.
#[derive(Debug)]
pub struct OpenRequest {
    timeline: Timeline,
    lesson: Option<Lesson>,
    start: StartAt,
    notice: Option<RunNotice>,
}

/// The moment at which an opened run is shown.
#[derive(Debug)]
enum StartAt {
    /// The run plays from the position of its timeline.
    Plays,
    /// At a time.
    At(Time),
    /// At the moment of a link.
    AtLink(Box<ShareLink>),
    /// At this note of its lesson.
    AtNote(usize),
}

/// An opened run.
#[derive(Debug)]
pub struct OpenResult {
    /// The run at its moment.
    pub playback: Playback,
    /// True if it is meant to play from there.
    pub should_play: bool,
    /// Something that the user should know about it.
    pub notice: Option<RunNotice>,
}

impl From<RunSource> for OpenRequest {
    fn from(run: RunSource) -> Self {
        match run {
            RunSource::Default => Self::default_cluster(DEFAULT_SEED),
            RunSource::Lesson(lesson) => {
                Self::lesson(lesson.name, 0).unwrap_or_else(|| Self::default_cluster(DEFAULT_SEED))
            }
            RunSource::Fresh(fresh) => {
                Self::starting_at(Timeline::new(fresh.script), StartAt::At(fresh.at))
            }
            RunSource::Link(link) => Self::link(*link),
            RunSource::Scenario(scenario) => Self::scenario(*scenario),
        }
    }
}

impl OpenRequest {
    /// A fresh cluster of five, at the moment when the first candidate asks for votes.
    #[must_use]
    pub fn default_cluster(seed: u64) -> Self {
        let mut timeline = Timeline::new(Script { seed, ..Script::default() });
        while timeline.world().message_count() == 0 && timeline.record() < 1_000 {
            timeline.step_forward();
        }
        Self::starting_at(timeline, StartAt::Plays)
    }

    /// The lesson of this name at one of its notes; none if there is no such lesson.
    #[must_use]
    pub fn lesson(name: &str, note: usize) -> Option<Self> {
        Lesson::open(name, note).map(|lesson| Self::of_lesson(lesson, note))
    }

    pub(crate) fn of_lesson(lesson: Lesson, note: usize) -> Self {
        let timeline = Timeline::new(lesson.scenario.script.clone());
        Self { lesson: Some(lesson), ..Self::starting_at(timeline, StartAt::AtNote(note)) }
    }

    /// A scenario of the reader's own, at its first note, or playing from its beginning.
    #[must_use]
    pub fn scenario(scenario: Scenario) -> Self {
        Self::scenario_at(scenario, 0)
    }

    /// A scenario of the reader's own at one of its notes; without notes it plays from its beginning.
    /// One with its own server is not opened, because the built-in Raft would play another run under its notes.
    #[must_use]
    pub fn scenario_at(scenario: Scenario, note: usize) -> Self {
        if !scenario.program.is_empty() {
            return Self {
                notice: Some(RunNotice::HoldsProgram),
                ..Self::default_cluster(DEFAULT_SEED)
            };
        }

        let timeline = Timeline::new(scenario.script.clone());
        let start = if scenario.notes.is_empty() { StartAt::Plays } else { StartAt::AtNote(note) };
        Self { lesson: Lesson::of(scenario, 0), ..Self::starting_at(timeline, start) }
    }

    /// The run of a share link, with the lesson that it names or the notes that it carries.
    fn link(link: ShareLink) -> Self {
        let mut lesson = None;
        let mut notice = None;
        if let Some(reading) = &link.lesson {
            let note = reading.note as usize;
            lesson = Lesson::open_for(&reading.name, &link.script, note)
                .or_else(|| Lesson::from_text(&reading.text, &link.script, note));
            if lesson.is_none() {
                notice = Some(RunNotice::LessonGone(reading.name.clone()));
            }
        }

        let timeline = match &lesson {
            Some(lesson) => lesson.timeline_with(&link.script, link.moment),
            None => Timeline::new(link.script.clone()),
        };
        Self { lesson, notice, ..Self::starting_at(timeline, StartAt::AtLink(Box::new(link))) }
    }

    const fn starting_at(timeline: Timeline, start: StartAt) -> Self {
        Self { timeline, lesson: None, start, notice: None }
    }
}

impl Playback {
    /// Opens a run at its moment.
    #[must_use]
    pub fn open(opening: impl Into<OpenRequest>) -> OpenResult {
        let OpenRequest { timeline, lesson, start, notice } = opening.into();
        let mut playback = Self { lesson, ..Self::of(timeline) };
        let comparison_notice = playback.begin_comparison();
        let plays = matches!(start, StartAt::Plays);

        let seek_notice = match start {
            StartAt::Plays => None,
            StartAt::At(time) => playback.start_seek(time),
            StartAt::AtLink(link) => playback.start_seek_to_link(*link),
            StartAt::AtNote(note) => playback.go_to_note(note),
        };

        playback.sync_pair();
        OpenResult {
            playback,
            should_play: plays,
            notice: notice.or(seek_notice).or(comparison_notice),
        }
    }
}
