//! The state that Undo, Back and a reload restore, as typed values, and its form in a [`Visit`].

use super::work::Identity;
use crate::tools::table::state::Editor;
use playback::failover::Bracket;
use playback::{Address, Opened, RunState, SavedView, Visit};
use raft::NodeId;
use scenario::Pin;
use sim::{Action, BranchId, Duration, Time};
use std::cell::OnceCell;
use std::rc::Rc;
use view_player::choice::Tab;
use view_player::stage::Screen;
use view_player::tools::Moment;
use view_player::{Selection, Window};

/// The maximum size of the changes that survive a reload. Browsers limit the size of a history entry.
const MAX_SAVED_BYTES: usize = 50_000;

/// The run with all that belongs to it. Input that has not changed the run yet is no part of it.
#[derive(Clone, Debug)]
pub(crate) struct LabState {
    pub(crate) run: RunState,
    pub(crate) identity: Identity,
    /// The text that the user wrote for the run.
    pub(crate) text: Option<String>,
    /// The log editor, if it is open.
    pub(crate) table: Option<Table>,
    pub(crate) trial_origin: Option<Box<Visit>>,
    pub(crate) bracket: Option<Bracket>,
    pub(crate) story_end: Option<Moment>,
    pub(crate) story_left_at: Option<(BranchId, Moment)>,
    pub(crate) place: Place,
}

/// The log editor, with the two fields that a visit has for it.
#[derive(Clone, Debug)]
pub(crate) struct Table {
    pub(crate) editor: Box<Editor>,
    pub(crate) saved: Option<String>,
    pub(crate) saved_known: Option<String>,
}

/// The part of a run at which the user looks. It returns with another run, and stays within one.
#[derive(Clone, Debug)]
pub(crate) struct Place {
    pub(crate) screen: Screen,
    pub(crate) tab: Option<Tab>,
    pub(crate) selection: Option<Selection>,
    pub(crate) window: Option<Window>,
    pub(crate) queried_entry: Option<(NodeId, usize)>,
    /// The latest exhaustive search, by its word in an address.
    pub(crate) search: Option<String>,
}

impl LabState {
    /// The state as a visit without an address. `panels` has what is open besides.
    pub(crate) fn visit(&self, panels: SavedView) -> Visit {
        let Self {
            run,
            identity,
            text,
            table,
            trial_origin,
            bracket,
            story_end,
            story_left_at,
            place: Place { screen, tab, selection, window, queried_entry, search },
        } = self;

        let mut visit = run.visit();
        visit.run = Some(identity.run);
        visit.has_work = identity.has_work;
        visit.text.clone_from(text);
        visit.table = table.as_ref().and_then(|table| table.saved.clone());
        visit.known_table = table.as_ref().and_then(|table| table.saved_known.clone());
        visit.is_on_stage = *screen != Screen::Lab;
        visit.entry = queried_entry.map(|(id, index)| (id.number(), index));
        visit.search.clone_from(search);

        let mut word = None;
        match *selection {
            Some(Selection::Server(id)) => visit.selected = Some(id.number()),
            Some(Selection::Link(one, other)) => word = Some(format!("{one}-{other}")),
            Some(Selection::Site(position)) => word = Some(format!("site.{}", position + 1)),
            Some(Selection::Message(id)) => word = Some(Pin::Message(id).option()),
            None => {}
        }

        visit.view = Some(SavedView {
            tab: tab.map_or("", Tab::id).into(),
            selection: word,
            window: window.map_or((0, 0), |window| (window.from.0, window.length.0)),
            trial_origin: trial_origin.clone(),
            bracket: bracket.map(Bracket::word),
            received: story_end.map(Moment::saved),
            story_left_at: story_left_at.map(|(branch, moment)| (branch.0, moment.saved())),
            ..panels
        });
        visit
    }

    /// The state in a visit; none if its run cannot be restored. An older visit has no identity, and gets this one.
    pub(crate) fn of_visit(visit: &Visit, identity: Identity) -> Option<Self> {
        let run = RunState::of_visit(visit, None)?;
        let view = visit.view.clone().unwrap_or_default();

        let selection = match &view.selection {
            Some(word) => match Pin::of_option(word, run.script().all_servers()) {
                Some(Pin::Message(id)) => Some(Selection::Message(id)),
                Some(_) | None => Selection::named(word),
            },
            None => visit.selected.and_then(NodeId::new).map(Selection::Server),
        };
        let window = match view.window {
            (_, 0) => None,
            (from, length) => Some(Window { from: Time(from), length: Duration(length) }),
        };
        let table = Editor::restored(visit).map(|editor| Table {
            editor,
            saved: visit.table.clone(),
            saved_known: visit.known_table.clone(),
        });
        let left_at = view.story_left_at;

        Some(Self {
            run,
            identity: visit.run.map_or(identity, |run| Identity { run, has_work: visit.has_work }),
            text: visit.text.clone(),
            table,
            trial_origin: view.trial_origin,
            bracket: view.bracket.as_deref().and_then(Bracket::from_word),
            story_end: view.received.map(Moment::restored),
            story_left_at: left_at.map(|(id, moment)| (BranchId(id), Moment::restored(moment))),
            place: Place {
                screen: if visit.is_on_stage { Screen::Stage } else { Screen::Lab },
                tab: Tab::ALL.iter().copied().find(|tab| tab.id() == view.tab),
                selection,
                window,
                queried_entry: visit.entry.and_then(|(id, index)| Some((NodeId::new(id)?, index))),
                search: visit.search.clone(),
            },
        })
    }

    /// The open log editor.
    pub(crate) fn editor(&self) -> Option<&Editor> {
        self.table.as_ref().map(|table| &*table.editor)
    }
}

/// A step of Undo: a change, as the state before it.
#[derive(Debug)]
pub(crate) struct Step {
    pub(crate) label: ChangeLabel,
    pub(crate) state: Rc<LabState>,
    /// The state as a visit, from the first time that it was saved.
    saved: OnceCell<Visit>,
}

impl Step {
    pub(crate) fn new(label: ChangeLabel, state: Rc<LabState>) -> Rc<Self> {
        Rc::new(Self { label, state, saved: OnceCell::new() })
    }

    fn visit(&self) -> &Visit {
        self.saved.get_or_init(|| {
            let mut visit = self.state.visit(SavedView::default());
            visit.opened = match self.label {
                ChangeLabel::Answer => Some(Opened::Answer),
                ChangeLabel::Run => Some(Opened::Run),
                ChangeLabel::Actions(_) | ChangeLabel::Other => None,
            };
            visit
        })
    }

    fn action_texts(&self) -> Vec<String> {
        match &self.label {
            ChangeLabel::Actions(actions) => actions.iter().map(scenario::action_text).collect(),
            ChangeLabel::Answer | ChangeLabel::Run | ChangeLabel::Other => Vec::new(),
        }
    }
}

/// The description of a change, for the Undo button.
#[derive(Clone, Debug, Default)]
pub(crate) enum ChangeLabel {
    Actions(Vec<Action>),
    /// The run of an answer was opened.
    Answer,
    /// Another run was opened.
    Run,
    #[default]
    Other,
}

/// Everything that a visit has, before the slow work of encoding it.
#[derive(Clone, Debug)]
pub(crate) struct PendingVisit {
    pub(crate) state: Rc<LabState>,
    pub(crate) address: Address,
    /// The identity of the draft, which may be another than that of the run.
    pub(crate) identity: Identity,
    pub(crate) panels: SavedView,
    pub(crate) draft: Option<String>,
    pub(crate) old_drafts: Vec<String>,
    pub(crate) note: Option<String>,
    /// The steps of Undo, oldest first.
    pub(crate) steps: Vec<Rc<Step>>,
}

impl PendingVisit {
    pub(crate) fn encode(self) -> Visit {
        let Self { state, address, identity, panels, draft, old_drafts, note, steps } = self;
        let mut visit = state.visit(panels);
        visit.fragment = address.fragment();
        visit.run = Some(identity.run);
        visit.has_work = identity.has_work;
        visit.draft = draft;
        visit.old_drafts = old_drafts;
        visit.note = note;

        let mut bytes = 0;
        for step in steps.iter().rev() {
            bytes += step.visit().bytes();
            if bytes > MAX_SAVED_BYTES || !step.visit().is_restorable() {
                break;
            }
            visit.undo.push((step.action_texts(), step.visit().clone()));
        }
        visit.undo.reverse();
        visit
    }
}
