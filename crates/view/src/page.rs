//! Everything that the lab shows at one moment, as one value.

use crate::drawing::LanesDrawing;
use crate::frame::details::PanelDetails;
use crate::frame::headline::Headline;
use crate::frame::overwritten::overwritten_requests;
use crate::frame::pending::Pending;
use crate::frame::pins::Pinned;
use crate::frame::table::Table;
use crate::frame::{Annex, Frame, Motion};
use crate::stage::Narration;
use crate::stage::columns::Order;
use crate::stage::details::StageDetails;
use crate::state::staging::Screen;
use crate::state::store::Store;
use crate::state::tool_id::ToolId;
use crate::tools::algorithm::view::AlgorithmView;
use crate::tools::card::view::CardView;
use crate::tools::compare::trials::view::TrialsView;
use crate::tools::find::question::answers::Answers;
use crate::tools::find::question::state::FIGURE_8;
use crate::tools::import::view::LogReport;
use crate::tools::list::ToolSet;
use crate::tools::scenario::view::DraftView;
use crate::tools::settings::sites::SitesView;
use crate::tools::share::view::Sharing;
use crate::tools::story::view::StoryView;
use crate::tools::table::view::EditorView;
use crate::tools::views::{Viewers, Views};
use raft::{NodeId, RequestId};
use scenario::internal::typography::reading_length;
use scenario::internal::{edit_label, modifications};
use sim::{Time, internal};
use std::rc::Rc;

/// The view model of the lab. The crate's documentation says which part takes a new value.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The panels.
    pub frame: Rc<Frame>,
    /// The values that are released separately.
    pub annex: Rc<Annex>,
    /// The sentence about the cluster; none for an imported log, and during a question of a lesson.
    pub headline: Option<Rc<Headline>>,
    /// The ways in which the run has left Raft, for the stage.
    pub modifications: Option<String>,
    /// The rest of what the panels draw.
    pub panel_details: Rc<PanelDetails>,
    /// The card of the selection, or else the leader's.
    pub card: Option<Rc<CardView>>,
    /// True if a change can be redone.
    pub can_redo: bool,
    /// True if the menu lists the forced recoveries.
    pub lists_recoveries: bool,
    /// True if Why lists lost messages; none if there are none to list.
    pub shows_losses: Option<bool>,
    /// True if Why lists the last records instead of the story.
    pub shows_records: bool,
    /// The story, if it is shown and its code has arrived.
    pub story: Option<Rc<StoryView>>,
    /// True if the run's servers follow the algorithm's pseudocode.
    pub has_handlers: bool,
    /// The algorithm, if it is shown and its code has arrived.
    pub algorithm: Option<Rc<AlgorithmView>>,
    /// True if the user or a link has asked for it.
    pub wants_algorithm: bool,
    /// The listed requests whose entries were overwritten, each with the position of that event.
    pub overwritten_requests: Vec<(RequestId, usize)>,
    /// The stage, if it is shown in place of the panels.
    pub narration: Option<Narration>,
    /// The rest of what the stage shows.
    pub stage_details: StageDetails,
    /// The screen of the lesson.
    pub screen: Screen,
    /// The second run of a comparison.
    pub compared: ComparedRun,
    /// The diagnosis of an imported log, while its drawer is open.
    pub log: Option<Rc<LogReport>>,
    /// True if an imported log violates a property; a warning is not enough.
    pub is_violated: bool,
    /// The events to choose from, in manual mode.
    pub pending: Option<Rc<Pending>>,
    /// The pinned values.
    pub pinned: Option<Rc<Pinned>>,
    /// The layout of the log table.
    pub table: Rc<Table>,
    /// The lanes below its rows.
    pub lanes: Rc<LanesDrawing>,
    /// The command that Write sends, such as `x=3`; none in an embed and for an imported log.
    pub next_write: Option<String>,
    /// The log editor, while it is open.
    pub editor: Option<Rc<EditorView>>,
    /// The entry that was asked about.
    pub entry: Option<(NodeId, usize)>,
    /// The questions about this moment, while their tool is open.
    pub asked: Option<Rc<Answers>>,
    /// True if the lesson ends with the questions about Figure 8.
    pub asks_figure_8: bool,
    /// True if the run starts from given logs.
    pub has_initial_logs: bool,
    /// The text of the note that is being written, and the moment that it will be attached to.
    pub note: Option<(String, String)>,
    /// The state of the scenario editor, while it is open.
    pub draft: Option<Rc<DraftView>>,
    /// The sites of the next run, while Settings is open.
    pub sites: Option<Rc<SitesView>>,
    /// The comparison over many runs, while the lab has its tool open.
    pub trials: Option<Rc<TrialsView>>,
    /// True if the timeline has its overview, its jumps and its zoom buttons.
    pub has_overview: bool,
    /// True if an embed could not open its run, and shows only the notice.
    pub has_no_run: bool,
    /// True if an embed is operated by the buttons of a task, which the page around it shows.
    pub has_task: bool,
    /// True if an embed takes the place of a step's picture, whose article has the title and the text.
    pub is_bare: bool,
    /// True if an embedded recording offers Start again, because its reader has changed it.
    pub can_start_again: bool,
    /// The choices in the Share dialog.
    pub sharing: Sharing,
    /// True if a lesson is presented in the lab.
    pub presents_lab: bool,
    /// The lines that a phone keeps for the notes on the stage; none if they need all that it can spare.
    pub note_lines: Option<usize>,
    /// True if Watch what happened is the main offer.
    pub offers_walkthrough: bool,
    /// True while a walkthrough plays, and false while it waits; none if another run is shown.
    pub walkthrough: Option<bool>,
}

impl Page {
    /// Computes the page. `is_wide` is true if the window has room for two runs side by side.
    ///
    /// The store is borrowed mutably only to look at the other run; it does not change.
    #[must_use]
    pub fn of(store: &mut Store, is_wide: bool) -> Self {
        Self::with_viewers(store, &ToolSet::all().viewers, is_wide)
    }

    /// Computes the page with only these tools.
    #[must_use]
    pub fn with_viewers(store: &mut Store, viewers: &Viewers, is_wide: bool) -> Self {
        if let Some(walkthrough) = &mut store.walkthrough {
            return Self::with_viewers(walkthrough, viewers, false);
        }

        let mut tools = viewers.views(store);
        let mut frame = Frame::with_tools(store, &mut tools);

        // The sentence could answer an open question.
        let is_asking = frame.lesson.is_some() && store.play.open_question().is_some();
        let has_headline = !frame.is_log && (!is_asking || frame.embed.is_some());
        let headline = if has_headline { Some(Rc::new(Headline::of(store))) } else { None };
        if let Some(headline) = &headline {
            headline.add_fates(&mut frame.client);
        }

        // The drawer and a lesson share the place of the second run.
        let has_room = is_wide && !(frame.lesson.is_some() && frame.drawer.is_some());
        let compared =
            if has_room { store.of_other(|other| ComparedRun::of(other, viewers)) } else { None };

        let narration = Narration::ordered(store, &frame, Order::ByGroup);
        let stage_details = match &narration {
            Some(narration) => StageDetails::of(store, &narration.scene),
            None => StageDetails::default(),
        };
        let has_preview = tools.algorithm.as_ref().is_some_and(|it| it.is_preview);
        let pending = if store.play.is_manual() {
            Some(Rc::new(Pending::of(store, has_preview)))
        } else {
            None
        };
        let has_losses = !frame.is_log && store.timeline().recent().any(internal::is_loss);
        let table = Table::of(store, &frame.logs);
        let lanes = tools.lanes(store, &table);

        Self {
            headline,
            modifications: if narration.is_some() { stage_modifications(store) } else { None },
            panel_details: Rc::new(PanelDetails {
                leaderless: tools.leaderless,
                pointed: tools.algorithm.as_ref().map(|it| it.pointed.clone()).unwrap_or_default(),
                ..PanelDetails::of(store)
            }),
            can_redo: store.can_redo(),
            lists_recoveries: frame.menu.is_some() && store.selected.is_recovery_open,
            shows_losses: has_losses.then_some(store.layout.shows_losses),
            shows_records: store.shows_records(),
            story: tools.story,
            has_handlers: store.has_handlers(),
            algorithm: tools.algorithm,
            wants_algorithm: store.algorithm_word().is_some(),
            overwritten_requests: overwritten_requests(store, &frame.client),
            annex: Rc::new(Annex::of(store)),
            narration,
            stage_details,
            screen: store.screen(),
            compared: compared.unwrap_or_default(),
            card: tools.card,
            pending,
            pinned: Pinned::of(store).map(Rc::new),
            table: Rc::new(table),
            lanes,
            next_write: store.next_write(),
            entry: store.entry,
            asks_figure_8: store.embedded.is_none()
                && store.play.lesson().is_some_and(|lesson| lesson.name == Some(FIGURE_8)),
            has_initial_logs: !store.timeline().world().settings().start.is_empty(),
            note: store.note.clone().map(|text| (text, Motion::of(store).clock)),
            draft: tools.draft,
            sites: tools.sites,
            trials: tools.trials,
            has_overview: has_overview(store),
            is_bare: store.figure_note().is_some(),
            has_task: store.attempt().is_some(),
            can_start_again: store
                .embedded
                .as_ref()
                .is_some_and(|embedded| embedded.acted_at.is_some()),
            has_no_run: store.embed_error().is_some(),
            presents_lab: store.staging.presents_lab && frame.lesson.is_some(),
            note_lines: note_lines(store),
            offers_walkthrough: store.offers_walkthrough(),
            walkthrough: store.story.pace.map(|_| store.needs_time()),
            log: tools.log,
            editor: tools.editor,
            asked: tools.answers,
            sharing: tools.sharing,
            is_violated: store.open_trace().is_some_and(|trace| !trace.broken().is_empty()),
            frame: Rc::new(frame),
        }
    }
}

/// The frame without the tools. Unlike [`Frame::of`], it does not pull every tool into the caller's download.
#[must_use]
pub fn panels(store: &Store) -> Frame {
    Frame::with_tools(store, &mut Views::default())
}

/// The panels of the second run of a comparison. They are empty unless the window has room for both runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ComparedRun {
    /// The panels.
    pub frame: Option<Rc<Frame>>,
    /// The card of the selection, or else the leader's.
    pub card: Option<Rc<CardView>>,
    /// The rest of what the panels draw.
    pub panel_details: Rc<PanelDetails>,
    /// The story, if it is shown and its code has arrived.
    pub story: Option<Rc<StoryView>>,
    /// The same for the algorithm.
    pub algorithm: Option<Rc<AlgorithmView>>,
    /// The layout of the log table.
    pub table: Option<Rc<Table>>,
    /// The lanes below its rows.
    pub lanes: Rc<LanesDrawing>,
    /// The pinned values.
    pub pinned: Option<Rc<Pinned>>,
}

impl ComparedRun {
    fn of(store: &Store, viewers: &Viewers) -> Self {
        let mut tools =
            viewers.only(&[ToolId::Card, ToolId::Story, ToolId::Algorithm]).views(store);
        let frame = Frame::with_tools(store, &mut tools);
        let table = Table::of(store, &frame.logs);
        Self {
            lanes: tools.lanes(store, &table),
            frame: Some(Rc::new(frame)),
            card: tools.card,
            panel_details: Rc::new(PanelDetails::of(store)),
            story: tools.story,
            algorithm: tools.algorithm,
            table: Some(Rc::new(table)),
            pinned: Pinned::of(store).map(Rc::new),
        }
    }
}

/// True if the run has branches or notes, or is long enough for the tracks to scroll. The last does not depend on
/// where they have scrolled to, or a click on the overview could remove it.
fn has_overview(store: &Store) -> bool {
    let can_scroll =
        store.window.from > Time::ZERO || store.play.known_end().0 > store.window.length.0 / 10 * 9;
    let has_notes = store.play.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty());
    let has_branches = store.timeline().branches().len() > 1;
    can_scroll || has_notes || has_branches || store.play.log().is_some()
}

/// The ways in which the run has left Raft, with the latest edit, for which the stage has no story.
fn stage_modifications(store: &Store) -> Option<String> {
    let world = store.timeline().world();
    let list = modifications(world, store.language)?;
    Some(match internal::edits(world).last() {
        Some(edit) => format!("{list} · {}", edit_label(edit)),
        None => list,
    })
}

/// The lines of the longest note on a phone, so that the picture keeps its size from step to step.
fn note_lines(store: &Store) -> Option<usize> {
    const LETTERS_PER_LINE: usize = 32;
    /// The picture of a walkthrough or a whole lesson gives way to its few long steps instead.
    const USUAL_LINES: usize = 6;

    let lesson = store.play.lesson()?;
    let scenario = &lesson.scenario;
    let is_walkthrough = store.story.pace.is_some();
    if store.screen() == Screen::Lab && !is_walkthrough {
        return None;
    }

    // A question, its answer and a goal need the room for their buttons.
    let is_answer = lesson.place > 0 && lesson.question_at(lesson.place - 1).is_some();
    if is_answer || lesson.question_at(lesson.place).is_some() || lesson.goal().is_some() {
        return None;
    }
    if is_walkthrough || !scenario.teaching.is_empty() {
        return Some(USUAL_LINES);
    }

    let lengths = scenario.notes.iter().map(|note| reading_length(note.text.read(store.language)));
    Some(lengths.max()?.div_ceil(LETTERS_PER_LINE) + 1)
}
