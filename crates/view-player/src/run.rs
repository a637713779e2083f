//! All panels of one run.

use crate::drawing::{LogsDrawing, ScreenSpeed};
use crate::panel::RunNames;
use crate::panel::client::ClientPanel;
use crate::panel::cluster::ClusterPanel;
use crate::panel::headline::Headline;
use crate::panel::logs::LogControls;
use crate::panel::logs::table::LogTable;
use crate::panel::pins::{PinnedVariable, PinsPanel};
use crate::panel::roles::RolesPanel;
use crate::panel::timeline::TimelinePanel;
use crate::panels::{LogsView, WhyView};
use crate::shared::Shared;
use crate::state::player::Player;
use crate::tools::algorithm::view::Highlight;
use crate::tools::card::panel::CardPanel;
use crate::tools::card::state::CardPlace;
use crate::tools::list::Viewers;
use playback::OpenLog;
use scenario::Language;
use std::rc::Rc;

/// All panels of a run or an imported log, at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct RunView {
    /// The language.
    pub language: Language,
    /// True for an imported log, on which no action is possible.
    pub is_log: bool,
    /// The names of both runs, if two are compared.
    pub pair: Option<Rc<RunNames>>,
    /// The ring of servers.
    pub cluster: Shared<ClusterPanel>,
    /// The role diagram.
    pub roles: Shared<RolesPanel>,
    /// The log table.
    pub logs: Shared<LogsView>,
    /// The pinned values.
    pub pinned: Option<Rc<PinsPanel>>,
    /// The timeline.
    pub timeline: Shared<TimelinePanel>,
    /// The explanation.
    pub why: Shared<WhyView>,
    /// The selection.
    pub card: Shared<CardPanel>,
    /// The client's console.
    pub client: Shared<ClientPanel>,
}

impl RunView {
    /// The panels with which the user works. Those that have not changed since the `earlier` ones are shared.
    #[must_use]
    pub fn of(
        player: &Player,
        viewers: &Viewers,
        headline: Option<&Headline>,
        earlier: Option<&Self>,
    ) -> Self {
        let why = player.why(viewers, |_| {}, earlier.map(|run| &run.why));
        let highlight = why.highlight();

        Self {
            language: player.language,
            is_log: false,
            pair: RunNames::of(&player.playback, player.language).map(Rc::new),
            cluster: player.cluster(earlier.map(|run| &run.cluster)),
            roles: player.roles(&highlight, earlier.map(|run| &run.roles)),
            logs: player.logs(&highlight, LogControls::of(player), earlier.map(|run| &run.logs)),
            pinned: PinsPanel::of(player).map(Rc::new),
            timeline: player.tracks(true, earlier.map(|run| &run.timeline)),
            why,
            card: player.card(viewers, CardPlace::Dock, earlier.map(|run| &run.card)),
            client: player.client(headline, earlier.map(|run| &run.client)),
        }
    }

    /// The same for an imported log.
    #[must_use]
    pub fn of_log(player: &Player<OpenLog>, viewers: &Viewers, earlier: Option<&Self>) -> Self {
        let highlight = Highlight::default();
        Self {
            language: player.language,
            is_log: true,
            pair: None,
            cluster: player.cluster(earlier.map(|run| &run.cluster)),
            roles: player.roles(&highlight, earlier.map(|run| &run.roles)),
            logs: player.logs(&highlight, LogControls::default(), earlier.map(|run| &run.logs)),
            pinned: None,
            timeline: player.tracks(earlier.map(|run| &run.timeline)),
            why: player.why(viewers, earlier.map(|run| &run.why)),
            card: player.card(viewers, earlier.map(|run| &run.card)),
            client: Shared::new(ClientPanel::default()),
        }
    }

    /// The panels without any tool or control, for a picture.
    #[must_use]
    pub fn with_table(
        player: &Player,
        table: LogTable,
        speed: ScreenSpeed,
        highlight: &Highlight,
    ) -> Self {
        Self {
            language: player.language,
            is_log: false,
            pair: RunNames::of(&player.playback, player.language).map(Rc::new),
            cluster: player.cluster(None),
            roles: player.roles(highlight, None),
            logs: Shared::new(player.logs_of_table(
                table,
                speed,
                highlight,
                LogControls::default(),
            )),
            pinned: PinsPanel::of(player).map(Rc::new),
            timeline: player.tracks(false, None),
            why: player.why(&Viewers::default(), |_| {}, None),
            card: Shared::new(CardPanel::default()),
            client: Shared::new(ClientPanel::default()),
        }
    }

    /// The log table, with a column for each of these pinned variables.
    #[must_use]
    pub fn logs_drawing<'a>(&'a self, pinned: &'a [PinnedVariable]) -> LogsDrawing<'a> {
        self.logs.drawing(pinned, self.language)
    }
}
