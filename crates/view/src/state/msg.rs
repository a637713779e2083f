//! The messages to the page.

use crate::state::choice::{
    Composed, Jump, Listed, MenuOf, Opening, Place, Shared, Tab, Theme, Tool,
};
use crate::text::words::Language;
use crate::tools::find::finder::{News, SearchOptions};
use crate::tools::share::animation::AnimationOptions;
use playback::Visit;
use raft::{NodeId, RequestId, Rule};
use scenario::{Change, Profile};
use sim::{
    Act, Amount, BranchId, Edge, LinkSelector, MessageId, RandomFaults, ReadBy, Setting, Time,
};
pub use trace::{DateOrder, Unit};

/// A message from the user, the clock or the browser.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Real time that has passed, in milliseconds.
    Tick(f64),
    /// Play if paused, pause if playing.
    PlayOrPause,
    /// One notable record forward.
    StepForward,
    /// One notable record back.
    StepBack,
    /// To the beginning.
    ToStart,
    /// To the farthest moment that is known.
    ToEnd,
    /// By this share of the window, back or forward.
    Leap(f64),
    /// To this moment.
    Seek(Time),
    /// To this record.
    SeekRecord(u64),
    /// To the next (or, with false, previous) election won, commit, or fault.
    Jump(Jump, bool),
    /// To where this edge of the role diagram was last taken.
    SeekEdge(Edge),
    /// The position on the scale of speeds, from 0 to 40.
    Speed(u8),
    /// Zoom the timeline: a factor above or below 1 on the window's length.
    Zoom(f64),
    /// The same about this moment, which stays where it is.
    ZoomAt(f64, Time),
    /// Move the window by this share of its length.
    Pan(f64),
    /// Move the window so that this is its middle.
    Center(Time),
    /// Show all of the run that is known.
    Fit,
    /// Do this to the cluster, now.
    Act(Act),
    /// Show this server.
    Select(NodeId),
    /// Open this menu, or none.
    Menu(MenuOf),
    /// Show this message.
    SelectMessage(MessageId),
    /// Show neither.
    Deselect,
    /// Performs several actions now, as composed.
    ActAll(Vec<Act>),
    /// Begin to compose this.
    Compose(Composed),
    /// Put this server into the next part of it.
    SwitchSide(NodeId),
    /// Not the one that was switched last, but this one.
    SwitchInstead(NodeId),
    /// A server was dragged onto another one, or away from all.
    Drag(NodeId, Option<NodeId>),
    /// Give it up.
    GiveUpComposed,
    /// The console's text changed.
    Type(String),
    /// Ask this server, or the leader.
    Target(Option<NodeId>),
    /// A value that is asked for is answered so; with nothing through the log.
    ReadBy(Option<ReadBy>),
    /// Sends the typed request.
    Send,
    /// The browser refused to copy this.
    CopyRefused(String),
    /// The page could not be saved as one file.
    NotSaved,
    /// Share the moment as this.
    ShareAs(Shared),
    /// Change the choices for a moving picture.
    Film(AnimationOptions),
    /// Look at this request, or no more.
    OpenRequest(RequestId),
    /// Shows the newest entries again, after a stack of older ones was opened.
    CloseStack,
    /// Open this lesson.
    OpenLesson(&'static str),
    /// The next note.
    NextNote,
    /// The note before.
    PreviousNote,
    /// To the course or the open lesson.
    Lesson(LessonAsk),
    /// Leave it, and keep the cluster.
    CloseLesson,
    /// Show the notes of the reader's own scenario again.
    ReopenLesson,
    /// Starts a fresh cluster with this seed.
    Restart(u64),
    /// Go to this branch.
    Branch(BranchId),
    /// Show this panel, where there is room for one.
    Show(Tab),
    /// Shows the selection there.
    Look,
    /// On a phone: shows the whole timeline, or a strip of it.
    Stretch(bool),
    /// Open a dialog.
    Open(Opening),
    /// Close it.
    Close,
    /// The link was copied.
    Copied,
    /// Type into the console.
    FocusConsole,
    /// Dismiss the notice.
    Dismiss,
    /// Speak this language.
    Speak(Language),
    /// Use these colours.
    Paint(Theme),
    /// The fragment of the address changed: a link was opened.
    Fragment(String),
    /// The page around this one changes an option of its frame.
    Option(String, String),
    /// Back or forward in the browser's history.
    Return(Box<Visit>),
    /// The page was reloaded at this visit.
    Reload(Box<Visit>),
    /// Back to the run that a new cluster, a lesson or a link took the place of.
    Undo,
    /// Returns from the explanation of a broken property to the last events.
    CloseAccount,
    /// The same run once more, as Raft is written.
    PlayAgain,
    /// To the drawer.
    Drawer(DrawerMsg),
    /// Give this branch a name; an empty one takes it away.
    Rename(BranchId, String),
}

impl Msg {
    /// The place that receives the focus with this message.
    #[must_use]
    pub const fn focus(&self) -> Option<Place> {
        if matches!(self, Self::FocusConsole) {
            Some(Place::Console)
        } else if matches!(self, Self::Menu(of) if !matches!(of, MenuOf::Nothing)) {
            Some(Place::Menu)
        } else if matches!(
            self,
            Self::OpenLesson(_)
                | Self::ReopenLesson
                | Self::Lesson(LessonAsk::GoOnWith(_) | LessonAsk::OpenOwn(_))
        ) {
            Some(Place::Lesson)
        } else if matches!(self, Self::Drawer(DrawerMsg::Open(_) | DrawerMsg::ShowRule(_))) {
            Some(Place::Drawer)
        } else {
            None
        }
    }
}

/// A message to the course or the open lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonAsk {
    /// Go on with the lesson of this name where it was left.
    GoOnWith(&'static str),
    /// Open the reader's own lesson at this place of the list.
    OpenOwn(usize),
    /// Take it off the list.
    DropOwn(usize),
    /// Put the last one back.
    PutBackOwn,
    /// Answers the question with the answer at this place.
    Answer(usize),
    /// Begins the task again.
    StartAgain,
}

/// A message to the drawer.
#[derive(Clone, Debug, PartialEq)]
pub enum DrawerMsg {
    /// Open this tool in the drawer, or close it.
    Open(Tool),
    /// Close the drawer.
    Shut,
    /// Make the drawer wide, or as it was.
    Widen(bool),
    /// Changes a setting, at once or in the next run.
    Set(&'static Setting, Amount),
    /// Changes a setting to a typed value.
    Type(&'static Setting, String),
    /// Selects a link; if it is selected already, cuts or restores it.
    Way(NodeId, NodeId),
    /// Changes a setting of some links to a typed value.
    Dial(LinkSelector, &'static Setting, String),
    /// Sets these links like the selected one.
    Same(LinkSelector),
    /// Changes every setting of a profile to its value.
    Profile(&'static Profile),
    /// List these rules.
    List(Listed),
    /// List those that have these words.
    Words(String),
    /// Show this rule in the list of all.
    ShowRule(Rule),
    /// Fold this chapter, or unfold it.
    Fold(&'static str),
    /// Show the run that breaks without this rule.
    RunWithout(Rule),
    /// Search for a run that breaks without this rule; with none, without those that are off.
    Find(Option<Rule>),
    /// Choose what to search for.
    Quest(SearchOptions),
    /// Stop the search.
    StopFinding,
    /// A thread of the search reports, so many milliseconds after the start.
    Hear(News, f64),
    /// Open the found run.
    OpenFound,
    /// Show the run of this name that shows something which is no rule.
    RunNamed(&'static str),
    /// Changes the random faults, at once if they are on.
    Trouble(RandomFaults),
    /// Changes the average time between random faults, as typed.
    TroubleEvery(String),
    /// The next run's seed.
    Seed(u64),
    /// Changes the seed, as typed.
    TypeSeed(String),
    /// Resets every setting to its default.
    PutBack,
    /// Discards the changes that wait for the next run.
    Discard,
    /// The next run starts now.
    Start,
    /// The scenario is written like this.
    Write(String),
    /// Puts a file's contents into the editor.
    File(Vec<u8>),
    /// Opens the edited scenario.
    Run,
    /// The mistake at this place in the list is corrected.
    Correct(usize),
    /// The editor gets the beginning of a new lesson.
    NewLesson,
    /// Returns to the text of the run.
    Reread,
    /// Saves the scenario as a file.
    Save,
    /// Copies a text to the clipboard.
    Copy(Copied),
    /// Choose this difference for a second run, or no more.
    Differ(Change),
    /// The value of the setting there, as typed.
    DifferBy(String),
    /// True if the runs differ from the beginning.
    DifferFromStart(bool),
    /// Play the second run beside this one.
    Compare,
    /// Show the other one of both.
    Turn,
    /// To the first difference between them.
    ToDifference,
    /// Compare no more.
    EndComparison,
    /// Show the log of another cluster: the name of its file, and its contents.
    OpenLog(String, Vec<u8>),
    /// The patterns for its plain prints, as typed.
    Patterns(String),
    /// The unit of its times.
    LogUnit(Unit),
    /// The numeric dates of the log have this order.
    LogDateOrder(DateOrder),
    /// Read it again with these patterns.
    ReadAgain,
    /// Save the page with the log as one file.
    SaveLog,
    /// Explain the broken property at this place.
    ShowBroken(usize),
    /// Back to the run.
    CloseLog,
}

/// A text that can be copied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copied {
    /// The link to this moment.
    Link,
    /// The link to the found run.
    Found,
    /// The scenario.
    Text,
    /// The trace of the run.
    Trace,
    /// A server's status.
    Status,
}
