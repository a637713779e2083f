//! The sentence about the cluster, with its buttons.

use crate::state::choice::{Panel, Tab};
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::store::Store;
use core::mem::{Discriminant, discriminant};
use playback::internal::{Condition, Health, Repair};

/// The state of the cluster in a sentence or two.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    /// The main sentence.
    pub sentence: String,
    /// One other fact. May be empty.
    pub other: String,
    /// The label and the message of each action that could help.
    pub repairs: Vec<(String, Intent)>,
    /// The kind of the sentence. A screen reader hears only its changes.
    pub kind: Discriminant<Condition>,
    /// True if it names a violation.
    pub is_violation: bool,
    /// True if the run has played on, and the next sentence waits until this one has been read.
    pub is_outdated: bool,
}

impl Headline {
    /// The sentence that an embed shows in the place of the last event: none if it has the panel Why, and none in manual
    /// mode, where each step matters.
    #[must_use]
    pub fn of_embed(store: &Store) -> Option<Self> {
        let panels = store.embedded.as_ref()?.embed.panels();
        if panels.contains(&Panel::Tab(Tab::Why))
            || store.play.is_manual()
            || store.play.log().is_some()
        {
            return None;
        }
        Some(Self::of(store))
    }

    pub(crate) fn of(store: &Store) -> Self {
        match &store.held_health {
            Some(held) => Self::of_health(store, &held.shown, held.is_outdated),
            None => Self::of_health(store, &Health::of(store.timeline().world()), false),
        }
    }

    fn of_health(store: &Store, health: &Health, is_outdated: bool) -> Self {
        let language = store.language;
        let shown_record = Repair::Show(store.timeline().record());
        let repairs = health.repairs.iter().filter(|it| **it != shown_record);
        Self {
            sentence: health.main.sentence(language),
            other: health.other.as_ref().map(|it| it.sentence(language)).unwrap_or_default(),
            repairs: repairs.filter_map(|it| Some((it.label(language), intent(*it)?))).collect(),
            kind: discriminant(&health.main),
            is_violation: matches!(health.main, Condition::Violated { .. }),
            is_outdated,
        }
    }
}

fn intent(repair: Repair) -> Option<Intent> {
    match repair {
        Repair::Show(record) | Repair::Rewind(record) => Some(Msg::SeekRecord(record).into()),
        Repair::Recover(id) => Some(Intent::Recoveries(id)),
        // The list of pending messages has that button.
        Repair::Deliver(_) => None,
        Repair::Restart(_) | Repair::Unfreeze(_) | Repair::Heal | Repair::Disk(_) => {
            repair.act().map(|act| Msg::Act(act).into())
        }
    }
}
