//! The list of the player's tools, by download.

use super::algorithm::view::AlgorithmView;
use super::card::panel::CardPanel;
use super::card::state::CardPlace;
use super::story::view::StoryView;
use super::violation::view::ViolationView;
use super::{algorithm, card, forecast, story, violation};
use crate::state::player::{AnyPlayer, Player, PlayerTools};
use crate::state::toolbox::ToolId;
use playback::OpenLog;

/// Some tools, in the two parts that a page installs.
#[derive(Clone, Debug, Default)]
pub struct ToolSet {
    /// The handlers of their messages, for the player.
    pub toolbox: PlayerTools,
    /// The functions that compute their view models, for the page.
    pub viewers: Viewers,
}

/// The functions that compute the view models of the tools that have arrived. The default has none.
///
/// A view model is computed from the player, so the player must not know its type. Whoever draws the page keeps these.
#[derive(Clone, Copy, Debug, Default)]
pub struct Viewers {
    pub(crate) card: Option<fn(&Player, CardPlace) -> CardPanel>,
    pub(crate) log_card: Option<fn(&Player<OpenLog>) -> CardPanel>,
    pub(crate) story: Option<fn(&AnyPlayer) -> Option<StoryView>>,
    pub(crate) algorithm: Option<fn(&Player) -> Option<AlgorithmView>>,
    pub(crate) violation: Option<fn(&AnyPlayer) -> Option<ViolationView>>,
}

impl Viewers {
    /// Adds the viewers of further tools.
    pub fn extend(&mut self, more: Self) {
        self.card = self.card.or(more.card);
        self.log_card = self.log_card.or(more.log_card);
        self.story = self.story.or(more.story);
        self.algorithm = self.algorithm.or(more.algorithm);
        self.violation = self.violation.or(more.violation);
    }
}

impl ToolSet {
    /// All tools.
    #[must_use]
    pub fn all() -> Self {
        let mut all = Self::card();
        for group in [Self::algorithm(), Self::violation()] {
            all.toolbox.extend(group.toolbox);
            all.viewers.extend(group.viewers);
        }
        all
    }

    /// The group [`Card`](crate::ToolGroup::Card).
    #[must_use]
    pub fn card() -> Self {
        let mut set = Self::default();
        set.toolbox.add(ToolId::Card, &card::Card);
        set.toolbox.add(ToolId::Story, &story::Story);
        set.toolbox.add(ToolId::Forecast, &forecast::Forecaster);
        set.viewers.card = Some(card::view);
        set.viewers.log_card = Some(card::view_of_log);
        set.viewers.story = Some(StoryView::of);
        set
    }

    /// The group [`Algorithm`](crate::ToolGroup::Algorithm).
    #[must_use]
    pub fn algorithm() -> Self {
        let mut set = Self::default();
        set.toolbox.add(ToolId::Algorithm, &algorithm::Algorithm);
        set.viewers.algorithm = Some(algorithm::view);
        set
    }

    /// The group [`Violation`](crate::ToolGroup::Violation).
    #[must_use]
    pub fn violation() -> Self {
        let mut set = Self::default();
        set.toolbox.add(ToolId::Violation, &violation::Violation);
        set.viewers.violation = Some(violation::view);
        set
    }
}
