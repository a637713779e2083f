//! The action of an edit.

use super::verb::{LikelyServer, OperandKind, OperandValue, Prior, Verb, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::edit::{Edit, EditTarget, Field, as_set};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use alloc::vec;
use alloc::vec::Vec;
use raft::StableHash;

const OF_SERVER: u8 = 51;
const OF_MESSAGE: u8 = 52;
const OF_MEMBERS: u8 = 53;
const SERVER: OperandKind = OperandKind::Server(LikelyServer::Up);

const fn verb(number: u8, takes: &'static [OperandKind]) -> Verb {
    Verb { number, name: Edit::VERB_NAME, suffix: None, operands: takes, prior: Prior::LATER }
}

impl Edit {
    /// The first word of every edit.
    pub const VERB_NAME: &'static str = "edit";

    /// The field is text and no choice: the coding of a choice depends on their number, so a ninth would break links.
    pub(super) const VERBS: &'static [Verb] = &[
        verb(OF_SERVER, &[SERVER, OperandKind::Key, OperandKind::Content]),
        verb(OF_MESSAGE, &[OperandKind::Message, OperandKind::Key, OperandKind::Content]),
        verb(OF_MEMBERS, &[SERVER, OperandKind::Choice(&["members"]), OperandKind::Members]),
    ];

    /// The edit with these operands. Their kinds tell its three verbs apart.
    pub(super) fn of(_verb: u8, values: &[OperandValue]) -> Option<Self> {
        let (target, name, word) = match values {
            [OperandValue::Server(id), OperandValue::Choice(_), OperandValue::Groups(groups)]
                if groups.len() == 1 =>
            {
                return Self::of_members(*id, groups[0]);
            }
            [OperandValue::Server(id), OperandValue::Text(name), OperandValue::Text(word)] => {
                (EditTarget::Server(*id), name, word)
            }
            [OperandValue::Message(id), OperandValue::Text(name), OperandValue::Text(word)] => {
                (EditTarget::Message(*id), name, word)
            }
            _ => return None,
        };
        let field = Field::ALL.into_iter().find(|field| field.name() == name)?;
        Self::new(target, field, field.parse(word)?)
    }

    /// The number of the verb, and its operands.
    #[inline(never)]
    pub(super) fn to_parts(self) -> (u8, Vec<OperandValue>) {
        let name = self.field.name();
        let (number, target) = match self.target {
            EditTarget::Message(id) => (OF_MESSAGE, OperandValue::Message(id)),
            EditTarget::Server(id) => (OF_SERVER, OperandValue::Server(id)),
        };
        if self.field == Field::Members {
            return (
                OF_MEMBERS,
                vec![
                    target,
                    OperandValue::Choice(name),
                    OperandValue::Groups(vec![as_set(self.value)]),
                ],
            );
        }
        (
            number,
            vec![
                target,
                OperandValue::Text(name.into()),
                OperandValue::Text(self.field.format(self.value)),
            ],
        )
    }

    pub(super) fn allows(self, cluster: &Cluster) -> Result<(), Refusal> {
        self.old_value(cluster).map(drop)
    }

    pub(super) fn perform(
        self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let old = self.old_value(cluster)?;
        cluster.edit(self, old, consequences);
        Ok(())
    }

    fn old_value(self, cluster: &Cluster) -> Result<u64, Refusal> {
        cluster.check_edit(self).map_err(|error| Refusal::Edit(self, error))
    }
}

impl StableHash for Edit {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
