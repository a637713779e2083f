//! The action of a forced recovery.
//!
//! The action enums are released and exhaustive, so this verb has a row but no variant. It is stored as a
//! `MemberAct::Become` without voters, which is not a valid membership change: an empty group, and then one group for
//! each style, of which one holds the server.

use super::member::MemberAct;
use super::server::restart;
use super::verb::{Kind, Prior, Value, Verb, Which};
use crate::cluster::consequences::Consequences;
use crate::cluster::recovery::{Recovery, RecoveryStyle};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use alloc::vec;
use alloc::vec::Vec;
use raft::{NodeId, NodeSet};

impl Recovery {
    pub(crate) const VERB: Verb = Verb {
        number: 50,
        name: "force-recovery",
        ending: None,
        takes: &[Kind::Server(Which::Down), Kind::Choice(RecoveryStyle::IDS)],
        usual: Prior::LATER,
    };

    /// The recovery that a stored membership change stands for, if it stands for one.
    pub(super) const fn decode(act: &MemberAct) -> Option<Self> {
        let MemberAct::Become(groups) = act else { return None };
        let [voters, etcd, hashicorp] = *groups.as_slice() else { return None };
        if !voters.is_empty() || etcd.len() + hashicorp.len() != 1 {
            return None;
        }
        let number = etcd.or(hashicorp).bits().trailing_zeros() as u8;
        let Some(server) = NodeId::new(number) else { return None };
        let style = if etcd.is_empty() { RecoveryStyle::Hashicorp } else { RecoveryStyle::Etcd };
        Some(Self { server, style })
    }

    pub(super) fn encode(self) -> MemberAct {
        let survivor: NodeSet = [self.server].into_iter().collect();
        MemberAct::Become(match self.style {
            RecoveryStyle::Etcd => vec![NodeSet::EMPTY, survivor, NodeSet::EMPTY],
            RecoveryStyle::Hashicorp => vec![NodeSet::EMPTY, NodeSet::EMPTY, survivor],
        })
    }

    pub(super) fn from_operands(values: &[Value]) -> Option<Self> {
        let [Value::Server(server), Value::Choice(id)] = values else { return None };
        let style = RecoveryStyle::ALL.into_iter().find(|it| it.id() == *id)?;
        Some(Self { server: *server, style })
    }

    pub(super) fn operands(self) -> Vec<Value> {
        vec![Value::Server(self.server), Value::Choice(self.style.id())]
    }

    pub(super) fn allows(self, cluster: &Cluster) -> Result<(), Refusal> {
        let is_up = cluster.check_survivor(self.server)?.running().is_some();
        if is_up { Err(Refusal::Up(self.server)) } else { Ok(()) }
    }

    pub(super) fn perform(self, cluster: &mut Cluster, consequences: &mut Consequences) {
        cluster.rewrite_disk(self, consequences);
        restart(cluster, self.server, consequences);
    }
}
