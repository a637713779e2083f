//! The user's actions, by subject.
//!
//! Each subject has a file with its verbs as rows, the check whether they are possible now, and their effect. The
//! check and the effect are side by side, because they read the same state.

mod caller;
mod client;
mod clock;
mod disk;
mod edit;
pub(crate) mod event;
pub(crate) mod input;
mod link;
mod manual;
mod member;
mod message;
mod random_faults;
mod recovery;
mod server;
pub(crate) mod setting;
pub(crate) mod site;
mod verb;

pub use caller::CallerAction;
pub use client::ClientAction;
pub use clock::ClockAction;
pub use disk::DiskAction;
pub use link::LinkAction;
pub use member::MemberAction;
pub use message::MessageAction;
pub use random_faults::RandomFaultsAction;
pub use server::ServerAction;
pub use setting::SettingAction;
pub use verb::{LikelyServer, MessageSelector, OperandKind, OperandValue, Prior, StateAfter, Verb};

use crate::client::request::ClientId;
use crate::cluster::consequences::Consequences;
use crate::cluster::edit::Edit;
use crate::cluster::recovery::Recovery;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::settings::setting::SettingValue;
use alloc::vec::Vec;
use raft::{NodeId, StableHash};

/// Writes down the subjects once.
macro_rules! subjects {
    ($($(#[$doc:meta])* $name:ident($act:ident)),+ $(,)?) => {
        /// A user's action. Scripts consist of actions alone.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Action { $($(#[$doc])* $name($act)),+ }

        impl Action {
            /// Every verb there is.
            pub fn verbs() -> impl Iterator<Item = &'static Verb> + Clone {
                [$($act::VERBS),+].into_iter().flatten()
            }

            /// The action of this verb with these operands; none if they do not fit.
            #[must_use]
            pub fn of(verb: &Verb, values: &[OperandValue]) -> Option<Self> {
                let number = verb.number;
                $(if $act::VERBS.iter().any(|verb| verb.number == number) {
                    return $act::of(number, values).map(Self::$name);
                })+
                None
            }

            /// The number of the verb, and its operands.
            #[must_use]
            pub fn to_parts(&self) -> (u8, Vec<OperandValue>) {
                match self { $(Self::$name(action) => action.to_parts()),+ }
            }

            /// An error if the action cannot be done now.
            pub(crate) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
                match self { $(Self::$name(action) => action.allows(cluster)),+ }
            }

            pub(crate) fn perform(
                &self,
                cluster: &mut Cluster,
                consequences: &mut Consequences,
            ) -> Result<(), Refusal> {
                if cluster.settings.strict_reconfig {
                    cluster.note_disconnections();
                }
                cluster.note_unstable_servers();
                match self { $(Self::$name(action) => action.perform(cluster, consequences)),+ }
            }
        }

        $(impl From<$act> for Action {
            fn from(action: $act) -> Self {
                Self::$name(action)
            }
        })+

        impl StableHash for Action {
            fn words(&self, sink: &mut impl FnMut(u64)) {
                match self { $(Self::$name(action) => action.words(sink)),+ }
            }
        }
    };
}

subjects! {
    /// An action on a server.
    Server(ServerAction),
    /// An action on the links between servers.
    Link(LinkAction),
    /// An action on messages in flight.
    Message(MessageAction),
    /// An action on a server's disk.
    Disk(DiskAction),
    /// An action on clocks and timers.
    Clock(ClockAction),
    /// A client's request.
    Client(ClientAction),
    /// A request of a named client, or a retry.
    Caller(CallerAction),
    /// A membership change.
    Member(MemberAction),
    /// A change of a setting.
    Setting(SettingAction),
    /// The start or the end of random faults.
    RandomFaults(RandomFaultsAction),
    /// A forced recovery.
    Recovery(Recovery),
    /// An edit of a message or a server.
    Edit(Edit),
}

impl Action {
    /// The verb and its operands.
    #[must_use]
    pub fn verb_and_operands(&self) -> Option<(&'static Verb, Vec<OperandValue>)> {
        let (number, values) = self.to_parts();
        Self::verb_by_number(number).map(|verb| (verb, values))
    }

    /// The verb of this number.
    #[must_use]
    pub fn verb_by_number(number: u8) -> Option<&'static Verb> {
        Self::verbs().find(|verb| verb.number == number)
    }

    /// The server that the action adds to the cluster, which may be a new one.
    #[must_use]
    pub const fn joining_server(&self) -> Option<NodeId> {
        match self {
            Self::Member(MemberAction::Add(server) | MemberAction::AddLearner(server)) => {
                Some(*server)
            }
            Self::Member(MemberAction::Remove(_) | MemberAction::SetMembers(_))
            | Self::Server(_)
            | Self::Link(_)
            | Self::Message(_)
            | Self::Disk(_)
            | Self::Clock(_)
            | Self::Client(_)
            | Self::Caller(_)
            | Self::Setting(_)
            | Self::RandomFaults(_)
            | Self::Recovery(_)
            | Self::Edit(_) => None,
        }
    }

    /// The client and its request, if the action sends one for the first time.
    #[must_use]
    pub const fn client_request(&self) -> Option<(ClientId, &ClientAction)> {
        match self {
            Self::Client(request) => Some((ClientId::FIRST, request)),
            Self::Caller(CallerAction::AsClient(client, request)) => Some((*client, request)),
            Self::Caller(CallerAction::Retry(..) | CallerAction::Unwatch(_))
            | Self::Member(_)
            | Self::Server(_)
            | Self::Link(_)
            | Self::Message(_)
            | Self::Disk(_)
            | Self::Clock(_)
            | Self::Setting(_)
            | Self::RandomFaults(_)
            | Self::Recovery(_)
            | Self::Edit(_) => None,
        }
    }

    /// The server that it happens to, if it happens to one.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        let (_, values) = self.to_parts();
        values.iter().find_map(OperandValue::server)
    }

    /// True if a client sends a request.
    #[must_use]
    pub const fn is_request(&self) -> bool {
        matches!(self, Self::Client(_) | Self::Caller(_))
    }

    /// True if the action changes a server's state or a message in a way that Raft never does.
    #[must_use]
    pub const fn is_outside_raft(&self) -> bool {
        match self {
            Self::Recovery(_) | Self::Edit(_) => true,
            Self::Server(_)
            | Self::Link(_)
            | Self::Message(_)
            | Self::Disk(_)
            | Self::Clock(_)
            | Self::Client(_)
            | Self::Caller(_)
            | Self::Member(_)
            | Self::Setting(_)
            | Self::RandomFaults(_) => false,
        }
    }

    /// The mode that an action switches to, if it does: true for manual.
    #[must_use]
    pub fn switches_manual(&self) -> Option<bool> {
        let Self::Setting(SettingAction::Set((setting, value))) = self else {
            return None;
        };
        (setting.name == "manual").then_some(*value == SettingValue::Switch(true))
    }

    /// The action that switches manual mode on or off.
    #[must_use]
    pub fn set_manual(is_on: bool) -> Option<Self> {
        setting::set("manual", SettingValue::Switch(is_on))
    }
}
