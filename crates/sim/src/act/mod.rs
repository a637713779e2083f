//! The user's actions, by subject.
//!
//! Each subject has a file with its verbs as rows, the check whether they are possible now, and their effect. The
//! check and the effect are side by side, because they read the same state.

pub(crate) mod action;
mod caller;
mod client;
mod clock;
mod disk;
mod edit;
pub(crate) mod event;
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

pub use caller::CallerAct;
pub use client::ClientAct;
pub use clock::ClockAct;
pub use disk::DiskAct;
pub use link::LinkAct;
pub use member::MemberAct;
pub use message::MessageAct;
pub use random_faults::TroubleAct;
pub(crate) use random_faults::inject;
pub use server::ServerAct;
pub use setting::SettingAct;
pub use verb::{Kind, Leaves, Prior, Several, Value, Verb, Which};

use crate::client::request::ClientId;
use crate::cluster::consequences::Consequences;
use crate::cluster::edit::Edit;
use crate::cluster::recovery::Recovery;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::settings::setting::Amount;
use alloc::vec::Vec;
use raft::{NodeId, StableHash};

/// Writes down the subjects once.
macro_rules! subjects {
    ($($(#[$doc:meta])* $name:ident($act:ident)),+ $(,)?) => {
        /// A user's action. Scripts consist of actions alone.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Act { $($(#[$doc])* $name($act)),+ }

        impl Act {
            /// Every verb there is.
            pub fn verbs() -> impl Iterator<Item = &'static Verb> + Clone {
                [$($act::VERBS),+].into_iter().flatten()
            }

            /// The action of this verb with these operands; none if they do not fit.
            #[must_use]
            pub fn of(verb: &Verb, values: &[Value]) -> Option<Self> {
                let number = verb.number;
                $(if $act::VERBS.iter().any(|verb| verb.number == number) {
                    return $act::of(number, values).map(Self::$name);
                })+
                None
            }

            /// The number of the verb, and its operands.
            #[must_use]
            pub fn apart(&self) -> (u8, Vec<Value>) {
                match self { $(Self::$name(act) => act.apart()),+ }
            }

            /// An error if the action cannot be done now.
            pub(crate) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
                match self { $(Self::$name(act) => act.allows(cluster)),+ }
            }

            pub(crate) fn perform(
                &self,
                cluster: &mut Cluster,
                consequences: &mut Consequences,
            ) -> Result<(), Refusal> {
                if cluster.settings.strict_reconfig {
                    cluster.note_disconnections();
                }
                match self { $(Self::$name(act) => act.perform(cluster, consequences)),+ }
            }
        }

        $(impl From<$act> for Act {
            fn from(act: $act) -> Self {
                Self::$name(act)
            }
        })+

        impl StableHash for Act {
            fn words(&self, sink: &mut impl FnMut(u64)) {
                match self { $(Self::$name(act) => act.words(sink)),+ }
            }
        }
    };
}

subjects! {
    /// An action on a server.
    Server(ServerAct),
    /// An action on the links between servers.
    Link(LinkAct),
    /// An action on messages in flight.
    Message(MessageAct),
    /// An action on a server's disk.
    Disk(DiskAct),
    /// An action on clocks and timers.
    Clock(ClockAct),
    /// A client's request.
    Client(ClientAct),
    /// A request of a named client, or a retry.
    Caller(CallerAct),
    /// A membership change.
    Member(MemberAct),
    /// A change of a setting.
    Setting(SettingAct),
    /// The start or the end of random faults.
    Trouble(TroubleAct),
    /// A forced recovery.
    Recovery(Recovery),
    /// An edit of a message or a server.
    Edit(Edit),
}

impl Act {
    /// The verb and its operands.
    #[must_use]
    pub fn said(&self) -> Option<(&'static Verb, Vec<Value>)> {
        let (number, values) = self.apart();
        Self::numbered(number).map(|verb| (verb, values))
    }

    /// The verb of this number.
    #[must_use]
    pub fn numbered(number: u8) -> Option<&'static Verb> {
        Self::verbs().find(|verb| verb.number == number)
    }

    /// The server that the action adds to the cluster, which may be a new one.
    #[must_use]
    pub const fn joins(&self) -> Option<NodeId> {
        match self {
            Self::Member(MemberAct::Add(server) | MemberAct::AddLearner(server)) => Some(*server),
            Self::Member(MemberAct::Remove(_) | MemberAct::Become(_))
            | Self::Server(_)
            | Self::Link(_)
            | Self::Message(_)
            | Self::Disk(_)
            | Self::Clock(_)
            | Self::Client(_)
            | Self::Caller(_)
            | Self::Setting(_)
            | Self::Trouble(_)
            | Self::Recovery(_)
            | Self::Edit(_) => None,
        }
    }

    /// The client and its request, if the action sends one for the first time.
    #[must_use]
    pub const fn asks(&self) -> Option<(ClientId, &ClientAct)> {
        match self {
            Self::Client(asks) => Some((ClientId::FIRST, asks)),
            Self::Caller(CallerAct::As(client, asks)) => Some((*client, asks)),
            Self::Caller(CallerAct::Retry(..) | CallerAct::Unwatch(_))
            | Self::Member(_)
            | Self::Server(_)
            | Self::Link(_)
            | Self::Message(_)
            | Self::Disk(_)
            | Self::Clock(_)
            | Self::Setting(_)
            | Self::Trouble(_)
            | Self::Recovery(_)
            | Self::Edit(_) => None,
        }
    }

    /// The server that it happens to, if it happens to one.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        let (_, values) = self.apart();
        values.iter().find_map(Value::server)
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
            | Self::Trouble(_) => false,
        }
    }

    /// The mode that an action switches to, if it does: true for manual.
    #[must_use]
    pub fn switches_manual(&self) -> Option<bool> {
        let Self::Setting(SettingAct::Set((setting, amount))) = self else {
            return None;
        };
        (setting.name == "manual").then_some(*amount == Amount::Switch(true))
    }

    /// The action that switches manual mode on or off.
    #[must_use]
    pub fn set_manual(is_on: bool) -> Option<Self> {
        setting::set("manual", Amount::Switch(is_on))
    }
}
