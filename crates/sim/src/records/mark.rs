//! Marks on the timeline.

use crate::action::{Action, MessageAction, ServerAction, SettingAction};
use crate::check::violation::Property;
use crate::settings::setting::Section;
use crate::time::Time;
use raft::{NodeId, Term};

/// Something worth a mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marker {
    /// The record.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The mark.
    pub mark: Mark,
}

/// The subject of a marker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The user did this.
    Action(Action),
    /// A random fault.
    RandomFault(Action),
    /// A server won an election.
    Election(NodeId, Term),
    /// A leader committed entries.
    Commit(NodeId),
    /// A property was violated.
    Violation(Property),
}

/// The kind of a marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// The user did something to the cluster.
    Fault,
    /// A request of a client, or of an operator.
    Request,
    /// See [`Mark::Election`].
    Election,
    /// See [`Mark::Commit`].
    Commit,
    /// See [`Mark::Violation`].
    Violation,
}

impl MarkKind {
    /// The number of kinds.
    pub(crate) const COUNT: usize = Self::Violation as usize + 1;

    /// The kind of mark that an action leaves.
    #[must_use]
    pub const fn of(action: &Action) -> Self {
        match action {
            Action::Client(_) | Action::Caller(_) | Action::Member(_) => Self::Request,
            // Changes of the configuration come from the operator.
            Action::Setting(SettingAction::Set((setting, _)))
                if !matches!(
                    setting.section,
                    Section::Network | Section::Disk | Section::Rules
                ) =>
            {
                Self::Request
            }
            Action::Server(_)
            | Action::Message(_)
            | Action::Link(_)
            | Action::Disk(_)
            | Action::Clock(_)
            | Action::RandomFaults(_)
            | Action::Recovery(_)
            | Action::Edit(_)
            | Action::Setting(_) => Self::Fault,
        }
    }
}

impl Mark {
    /// The kind.
    #[must_use]
    pub const fn kind(&self) -> MarkKind {
        match self {
            Self::Action(action) | Self::RandomFault(action) => MarkKind::of(action),
            Self::Election(..) => MarkKind::Election,
            Self::Commit(_) => MarkKind::Commit,
            Self::Violation(_) => MarkKind::Violation,
        }
    }
}

/// True if the action is a delivery or a timeout, which in manual mode is no fault.
#[must_use]
pub const fn is_routine(action: &Action) -> bool {
    matches!(
        action,
        Action::Message(MessageAction::Deliver(_) | MessageAction::DeliverAll(_))
            | Action::Server(ServerAction::ElectionTimeout(_) | ServerAction::HeartbeatTimeout(_))
    )
}
