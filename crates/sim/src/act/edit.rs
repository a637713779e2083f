//! The action of an edit.

use super::verb::{Kind, Prior, Value, Verb, Which, words_of};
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
const SERVER: Kind = Kind::Server(Which::Up);

const fn verb(number: u8, takes: &'static [Kind]) -> Verb {
    Verb { number, name: Edit::VERB_NAME, ending: None, takes, usual: Prior::LATER }
}

impl Edit {
    /// The first word of every edit.
    pub const VERB_NAME: &'static str = "edit";

    /// The field is text and no choice: the coding of a choice depends on their number, so a ninth would break links.
    pub(super) const VERBS: &'static [Verb] = &[
        verb(OF_SERVER, &[SERVER, Kind::Key, Kind::Content]),
        verb(OF_MESSAGE, &[Kind::Message, Kind::Key, Kind::Content]),
        verb(OF_MEMBERS, &[SERVER, Kind::Choice(&["members"]), Kind::Members]),
    ];

    /// The edit with these operands. Their kinds tell its three verbs apart.
    pub(super) fn of(_verb: u8, values: &[Value]) -> Option<Self> {
        let (target, name, word) = match values {
            [Value::Server(id), Value::Choice(_), Value::Groups(groups)] if groups.len() == 1 => {
                return Self::of_members(*id, groups[0]);
            }
            [Value::Server(id), Value::Text(name), Value::Text(word)] => {
                (EditTarget::Server(*id), name, word)
            }
            [Value::Message(id), Value::Text(name), Value::Text(word)] => {
                (EditTarget::Message(*id), name, word)
            }
            _ => return None,
        };
        let field = Field::ALL.into_iter().find(|field| field.name() == name)?;
        Self::new(target, field, field.parse(word)?)
    }

    /// The number of the verb, and its operands.
    #[inline(never)]
    pub(super) fn apart(self) -> (u8, Vec<Value>) {
        let name = self.field.name();
        let (number, target) = match self.target {
            EditTarget::Message(id) => (OF_MESSAGE, Value::Message(id)),
            EditTarget::Server(id) => (OF_SERVER, Value::Server(id)),
        };
        if self.field == Field::Members {
            return (
                OF_MEMBERS,
                vec![target, Value::Choice(name), Value::Groups(vec![as_set(self.value)])],
            );
        }
        (number, vec![target, Value::Text(name.into()), Value::Text(self.field.show(self.value))])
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
        cluster.check_edit(self).map_err(|why| Refusal::Edit(self, why))
    }
}

impl StableHash for Edit {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.apart(), sink);
    }
}
