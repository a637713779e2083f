//! Everything that a figure shows at one moment, as one value.

use crate::figure::Figure;
use crate::frame::state::Frame;
use crate::frame_view::EmbedView;
use playback::Source;
use std::rc::Rc;
use view_player::choice::{Panel, Tab, Theme};
use view_player::panel::{
    ClientPanel, ClusterPanel, Header, Headline, LessonPanel, LogControls, NoticeView, PinsPanel,
    RolesPanel, RunNames, TimelinePanel,
};
use view_player::stage::StagePanel;
use view_player::tools::{AlgorithmView, CardPanel, CardPlace, ToolSet, Viewers};
use view_player::words::Language;
use view_player::{LogsView, Player, Shared, WhyView};

/// The view model of a figure. A panel that it does not show is none.
#[derive(Clone, Debug, PartialEq)]
pub struct FigurePage {
    /// The language.
    pub language: Language,
    /// The colour theme.
    pub theme: Theme,
    /// The title, and the badge of the algorithm.
    pub header: Rc<Header>,
    /// The order of the panels, and the controls.
    pub frame: Rc<EmbedView>,
    /// The notice.
    pub notice: Option<NoticeView>,
    /// True if the run is playing or seeking.
    pub is_playing: bool,
    /// True in manual mode.
    pub is_manual: bool,
    /// True if Why shows the algorithm because the reader or the author has asked for it.
    pub wants_algorithm: bool,
    /// The names of both runs, if two are compared.
    pub pair: Option<Rc<RunNames>>,
    /// The stage, in the place of the ring.
    pub stage: Option<StagePanel>,
    /// The ring of servers.
    pub cluster: Option<Shared<ClusterPanel>>,
    /// The selection.
    pub card: Shared<CardPanel>,
    /// The role diagram.
    pub roles: Option<Shared<RolesPanel>>,
    /// The log table.
    pub logs: Option<Shared<LogsView>>,
    /// The pinned values.
    pub pinned: Option<Rc<PinsPanel>>,
    /// The timeline.
    pub timeline: Option<Shared<TimelinePanel>>,
    /// The explanation: as a panel, for a violation, or for the sentence about the last event.
    pub why: Option<Shared<WhyView>>,
    /// The client's console.
    pub client: Option<Shared<ClientPanel>>,
    /// The open lesson.
    pub lesson: Option<Rc<LessonPanel>>,
    /// The sentence about the cluster.
    pub headline: Option<Rc<Headline>>,
}

impl FigurePage {
    /// Computes the page with all tools.
    #[must_use]
    pub fn of(figure: &Figure) -> Self {
        Self::next(&figure.frame, &figure.player, &ToolSet::all().viewers, None)
    }

    /// Computes the page with these tools. Panels that have not changed since the `earlier` page are shared with it.
    #[must_use]
    pub fn next(frame: &Frame, player: &Player, viewers: &Viewers, earlier: Option<&Self>) -> Self {
        let view = EmbedView::of(frame, player);
        let has = |tab| view.panels.contains(&Panel::Tab(tab));
        let is_manual = player.playback.is_manual();
        let stage = StagePanel::of_figure(player, !view.is_readonly);

        // A paused run tells its last event to screen readers, and a manual one to everybody.
        let tells_event = stage.is_none() && (is_manual || !player.is_moving());
        let why =
            (has(Tab::Why) || tells_event || player.playback.explains_violation()).then(|| {
                let restrict = |algorithm: &mut AlgorithmView| {
                    algorithm.can_run = view.has_controls;
                    algorithm.can_strike = !view.is_readonly;
                    algorithm.offers_counterexamples = false;
                };
                player.why(viewers, restrict, earlier.and_then(|page| page.why.as_ref()))
            });
        let highlight = why.as_ref().map(|why| why.highlight()).unwrap_or_default();

        let has_headline = !has(Tab::Why) || stage.is_some() || has(Tab::Client);
        let headline = has_headline.then(|| Rc::new(Headline::of(player)));
        let has_ring = stage.is_none() && view.panels.contains(&Panel::Cluster);
        let has_timeline = view.panels.contains(&Panel::Timeline);

        Self {
            language: player.language,
            theme: frame.options.theme,
            header: Rc::new(Header::of(player)),
            notice: frame.notice(player),
            is_playing: player.is_moving(),
            is_manual,
            wants_algorithm: player.algorithm_option().is_some(),
            pair: RunNames::of(&player.playback, player.language).map(Rc::new),
            cluster: has_ring
                .then(|| player.cluster(earlier.and_then(|page| page.cluster.as_ref()))),
            card: player.card(viewers, CardPlace::Overlay, earlier.map(|page| &page.card)),
            roles: has(Tab::Roles)
                .then(|| player.roles(&highlight, earlier.and_then(|page| page.roles.as_ref()))),
            logs: has(Tab::Logs).then(|| {
                player.logs(
                    &highlight,
                    LogControls::default(),
                    earlier.and_then(|page| page.logs.as_ref()),
                )
            }),
            pinned: PinsPanel::of(player).map(Rc::new),
            timeline: has_timeline
                .then(|| player.tracks(false, earlier.and_then(|page| page.timeline.as_ref()))),
            client: has(Tab::Client).then(|| {
                player.client(headline.as_deref(), earlier.and_then(|page| page.client.as_ref()))
            }),
            lesson: if has(Tab::Lesson) { LessonPanel::of(player).map(Rc::new) } else { None },
            stage,
            why,
            headline,
            frame: Rc::new(view),
        }
    }

    /// The text for screen readers: the last record, in one sentence. A stage has its own.
    #[must_use]
    pub fn announcement(&self) -> &str {
        let newest = self.why.as_ref().and_then(|why| why.panel.records.first());
        match newest {
            Some(record) if !self.is_playing && self.stage.is_none() => &record.headline,
            Some(_) | None => "",
        }
    }
}
