//! The supported values of the page beside [`Frame`](super::Frame). `Page` holds both.

use crate::state::choice::Opening;
use crate::state::store::Store;
use crate::state::user_code::exercise_after;
use playback::messages::count_broken;
use playback::{Lesson, OpenLog};
use scenario::{Language, Word, say};
use sim::{RoleKind, World, internal};
use std::rc::Rc;
use trace::Trace;

/// Further values of the page at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Annex {
    /// The words of Raft that the lesson says here for the first time.
    pub words: Vec<Word>,
    /// True if the stage can show the open lesson.
    pub fits_stage: bool,
    /// True if the servers run user code.
    pub is_foreign: bool,
    /// The address of the exercise that comes after the open lesson.
    pub exercise: Option<String>,
    /// True if all servers that stand where learners do were removed.
    pub has_left: bool,
    /// True if the shared link leads to the beginning of the open lesson; none without one.
    pub begins: Option<bool>,
    /// The clusters of the log, if it tells of several.
    pub clusters: Vec<ClusterRow>,
    /// True if the log is read on while it grows; none if the browser cannot do that.
    pub follows: Option<bool>,
    /// The sentence about the first exception in a user server, if there was one.
    pub exception: Option<String>,
}

/// A cluster of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterRow {
    /// The name of its group or test.
    pub name: String,
    /// `servers: 3, elections: 2`.
    pub told: String,
    /// `1 property broken`; none if nothing broke.
    pub broken: Option<String>,
    /// True if it is shown.
    pub is_shown: bool,
}

impl Annex {
    /// The annex of the frame that the store shows now.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let play = &store.play;
        let language = store.language;
        let shares = store.dialogs.open == Some(Opening::Share)
            && store.editor.is_none()
            && !store.is_asking()
            && play.first_fragment().is_some();
        Self {
            words: play.lesson().map_or(Vec::new(), |lesson| words(lesson, language)),
            is_foreign: store.code().is_some(),
            exercise: play.lesson().and_then(|lesson| exercise_after(lesson.name?)),
            fits_stage: store.fits_stage(),
            has_left: play.log().is_none() && has_left(play.timeline().world()),
            begins: shares.then_some(!store.share.is_here),
            clusters: play.log().map_or(Vec::new(), |log| clusters(log, language)),
            follows: store.import.follows,
            exception: internal::faults(play.timeline().world()).first().map(|it| {
                say!(language, "own-stopped", server = it.server, handler = it.value.handler)
            }),
        }
    }
}

fn words(lesson: &Lesson, language: Language) -> Vec<Word> {
    let notes = lesson.scenario.notes.iter().take(lesson.place + 1);
    let texts: Vec<&str> = notes.map(|note| note.text.read(language)).collect();
    texts.split_last().map_or(Vec::new(), |(text, before)| Word::first_said(text, before, language))
}

fn has_left(world: &World) -> bool {
    let mut outside =
        world.servers().iter().filter(|it| it.standing() == RoleKind::Learner).peekable();
    outside.peek().is_some()
        && outside.all(|it| !world.configuration().0.members().contains(it.node().id()))
}

fn clusters(log: &OpenLog, language: Language) -> Vec<ClusterRow> {
    if log.clusters.len() < 2 {
        return Vec::new();
    }
    let row = |trace: &Rc<Trace>| {
        let servers = trace.servers().len();
        let leaders = trace.leaders().len();
        let broken = trace.broken().len();
        ClusterRow {
            name: trace.name().unwrap_or(say!(language, "log-cluster-unnamed")).to_owned(),
            told: say!(language, "log-cluster-told", servers = servers, leaders = leaders),
            broken: (0 < broken).then(|| count_broken(broken, language)),
            is_shown: Rc::ptr_eq(trace, &log.trace),
        }
    };
    log.clusters.iter().map(row).collect()
}
