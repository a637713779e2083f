//! The action of a forced recovery.

use super::server::restart;
use super::verb::{LikelyServer, OperandKind, OperandValue, Prior, Verb, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::recovery::{Recovery, RecoveryStyle};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use alloc::vec;
use alloc::vec::Vec;
use raft::{NodeSet, StableHash};

impl Recovery {
    pub(crate) const VERB_NUMBER: u8 = 50;

    pub(super) const VERBS: &'static [Verb] = &[Verb {
        number: Self::VERB_NUMBER,
        name: "force-recovery",
        suffix: None,
        operands: &[
            OperandKind::Server(LikelyServer::Down),
            OperandKind::Choice(RecoveryStyle::IDS),
        ],
        prior: Prior::LATER,
    }];

    pub(super) fn of(_verb: u8, values: &[OperandValue]) -> Option<Self> {
        let [OperandValue::Server(server), OperandValue::Choice(id)] = values else { return None };
        let style = RecoveryStyle::ALL.into_iter().find(|it| it.id() == *id)?;
        Some(Self { server: *server, style })
    }

    pub(super) fn to_parts(self) -> (u8, Vec<OperandValue>) {
        (
            Self::VERB_NUMBER,
            vec![OperandValue::Server(self.server), OperandValue::Choice(self.style.id())],
        )
    }

    pub(super) fn allows(self, cluster: &Cluster) -> Result<(), Refusal> {
        let is_up = cluster.check_survivor(self.server)?.running().is_some();
        if is_up { Err(Refusal::Up(self.server)) } else { Ok(()) }
    }

    pub(super) fn perform(
        self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        cluster.rewrite_disk(self, consequences);
        restart(cluster, self.server, consequences);
        Ok(())
    }
}

/// The digests in links fix these words: the verb `members`, an empty group, and a group for each style.
impl StableHash for Recovery {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        const MEMBERS: u8 = 41;
        let survivor: NodeSet = [self.server].into_iter().collect();
        let groups = match self.style {
            RecoveryStyle::Etcd => vec![NodeSet::EMPTY, survivor, NodeSet::EMPTY],
            RecoveryStyle::Hashicorp => vec![NodeSet::EMPTY, NodeSet::EMPTY, survivor],
        };
        words_of((MEMBERS, vec![OperandValue::Groups(groups)]), sink);
    }
}
