//! The released values beside the `Frame`, assembled from a `Page`.

use crate::page::Page;
use crate::panel::lesson::new_words;
use crate::state::store::Store;
use crate::state::user_code::exercise_after;
use crate::tools::import::view::{ClusterRow, cluster_rows};
use crate::tools::list::ToolSet;
use scenario::Word;
use sim::{RoleKind, World};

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

impl Annex {
    /// The annex of the frame that the store shows now.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let page = Page::of_one_run(store, &ToolSet::all().viewers);
        let play = &store.play;
        Self {
            is_foreign: page.chrome.has_user_code,
            exception: page.run.logs.exception.clone(),
            begins: page.dialog.and_then(|dialog| dialog.sharing.is_from_start),

            // The page has these only while the lesson or the log's drawer is open.
            words: play.lesson().map_or(Vec::new(), |lesson| new_words(lesson, store.language)),
            exercise: play.lesson().and_then(|lesson| exercise_after(lesson.name?)),
            fits_stage: store.fits_stage(),
            clusters: cluster_rows(store),
            follows: store.import.follows,

            // The page never shows this.
            has_left: play.log().is_none() && has_left(play.timeline().world()),
        }
    }
}

fn has_left(world: &World) -> bool {
    let mut outside =
        world.servers().iter().filter(|it| it.standing() == RoleKind::Learner).peekable();
    outside.peek().is_some()
        && outside.all(|it| !world.configuration().0.members().contains(it.node().id()))
}
