//! Everything that the lab shows at one moment, as one value.

use crate::chrome::Chrome;
use crate::state::lab::Lab;
use crate::tools::dialog::Dialog;
use crate::tools::drawer::DrawerPanel;
use crate::tools::list::ToolSet;
use crate::tools::table::view::EditorView;
use crate::tools::views::{Viewers, Views};
use std::rc::Rc;
use view_player::panel::{
    ClusterPanel, Headline, LessonPanel, LogControls, PendingPanel, PinsPanel, RunNames,
};
use view_player::stage::{Screen, StagePanel};
use view_player::tools::{CardPanel, CardPlace, Highlight};
use view_player::{LogsView, Player, RunView, Shared, WhyView};

/// The view model of the lab. A value belongs to the panel that draws it, and what is not on screen is none.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The header and the notice.
    pub chrome: Chrome,
    /// The panels of the run on which the user acts, unless the stage or the log editor has their place.
    pub run: Option<RunView>,
    /// The panels of the second run of a comparison, if the window has room for both.
    pub compared: Option<ComparedRun>,
    /// The sentence about the cluster; none for an imported log, and during a question of a lesson.
    pub headline: Option<Rc<Headline>>,
    /// The events to choose from, in manual mode.
    pub pending: Option<Rc<PendingPanel>>,
    /// The open lesson.
    pub lesson: Option<Rc<LessonPanel>>,
    /// The stage, if it is shown in place of the panels.
    pub stage: Option<StagePanel>,
    /// The open drawer.
    pub drawer: Option<Rc<DrawerPanel>>,
    /// The open dialog.
    pub dialog: Option<Rc<Dialog>>,
    /// The log editor, while it is open.
    pub editor: Option<Rc<EditorView>>,
    /// The text for screen readers: the last record, in one sentence.
    pub announcement: String,
    /// True if its panels are those of a walkthrough's player.
    is_walkthrough: bool,
}

/// The panels of the second run of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct ComparedRun {
    /// The names of both runs, as this one sees them.
    pub pair: Option<Rc<RunNames>>,
    /// The ring of servers.
    pub cluster: Shared<ClusterPanel>,
    /// The selection.
    pub card: Shared<CardPanel>,
    /// The log table.
    pub logs: Shared<LogsView>,
    /// The pinned values.
    pub pinned: Option<Rc<PinsPanel>>,
    /// The explanation.
    pub why: Shared<WhyView>,
}

impl Page {
    /// Computes the page with all tools. `is_wide` is true if the window has room for two runs side by side.
    #[must_use]
    pub fn of(lab: &Lab, is_wide: bool) -> Self {
        Self::next(lab, &ToolSet::all().viewers, is_wide, None)
    }

    /// Computes the page with these tools. Panels that have not changed since the `earlier` page of this lab are
    /// shared with it.
    #[must_use]
    pub fn next(lab: &Lab, viewers: &Viewers, is_wide: bool, earlier: Option<&Self>) -> Self {
        let is_walkthrough = lab.walkthrough.is_some();
        let tools = if is_walkthrough { Views::default() } else { viewers.views(lab) };
        let chrome = Chrome::of(lab);
        let lesson = lesson(lab);

        let mut page = Self {
            stage: if chrome.screen == Screen::Lab { None } else { stage(lab, lesson.as_ref()) },
            chrome,
            run: None,
            compared: None,
            headline: None,
            pending: None,
            lesson: lesson.map(Rc::new),
            drawer: DrawerPanel::of(lab, tools.drawer).map(Rc::new),
            dialog: tools.dialog.map(Rc::new),
            editor: tools.editor,
            announcement: String::new(),
            is_walkthrough,
        };
        if page.stage.is_some() || page.editor.is_some() {
            return page;
        }

        // The versions of one player say nothing about another.
        let earlier = earlier.filter(|earlier| !earlier.is_walkthrough && !is_walkthrough);
        let earlier_run = earlier.and_then(|page| page.run.as_ref());
        let Some(player) = lab.run_on_screen() else {
            if let Some((log, view)) = lab.log_player().zip(viewers.log) {
                page.set_run(view(log, &viewers.player, earlier_run));
            }
            return page;
        };
        page.add_panels(player, viewers, earlier_run);

        // The drawer and a lesson share the place of the second run.
        if is_wide && (page.lesson.is_none() || page.drawer.is_none()) {
            let earlier = earlier.and_then(|page| page.compared.as_ref());
            page.compared =
                player.compared().map(|other| ComparedRun::of(&other, viewers, earlier));
        }
        page
    }

    fn add_panels(&mut self, player: &Player, viewers: &Viewers, earlier: Option<&RunView>) {
        // The sentence could answer an open question.
        let is_asking = self.lesson.is_some() && player.playback.open_question().is_some();
        if !is_asking {
            self.headline = Some(Rc::new(Headline::of(player)));
        }
        let run = RunView::of(player, &viewers.player, self.headline.as_deref(), earlier);

        if player.playback.is_manual() {
            let has_preview = run.why.algorithm.as_ref().is_some_and(|it| it.is_preview);
            self.pending = Some(Rc::new(PendingPanel::of(player, has_preview)));
        }

        self.set_run(run);
    }

    fn set_run(&mut self, run: RunView) {
        // A playing run has more events than a screen reader can say.
        if let Some(newest) = run.why.panel.records.first()
            && !run.timeline.is_playing
        {
            self.announcement.clone_from(&newest.headline);
        }
        self.run = Some(run);
    }
}

impl ComparedRun {
    fn of(player: &Player, viewers: &Viewers, earlier: Option<&Self>) -> Self {
        let viewers = &viewers.player;
        Self {
            pair: RunNames::of(&player.playback, player.language).map(Rc::new),
            cluster: player.cluster(earlier.map(|run| &run.cluster)),
            card: player.card(viewers, CardPlace::Dock, earlier.map(|run| &run.card)),
            logs: player.logs(
                &Highlight::default(),
                LogControls::default(),
                earlier.map(|run| &run.logs),
            ),
            pinned: PinsPanel::of(player).map(Rc::new),
            why: player.why(viewers, |_| {}, earlier.map(|run| &run.why)),
        }
    }
}

fn lesson(lab: &Lab) -> Option<LessonPanel> {
    let player = lab.run_on_screen()?;
    let panel = LessonPanel::of(player)?.with_ways_out(player);
    Some(LessonPanel { is_presented: lab.stage.presents_lab && lab.walkthrough.is_none(), ..panel })
}

fn stage(lab: &Lab, lesson: Option<&LessonPanel>) -> Option<StagePanel> {
    let Some(walkthrough) = &lab.walkthrough else {
        return StagePanel::of_lesson(&lab.player, lesson?, lab.stage.word);
    };

    let stage = StagePanel::of_lesson(&walkthrough.player, lesson?, walkthrough.word)?;
    Some(StagePanel { walkthrough: Some(walkthrough.is_playing()), ..stage })
}
