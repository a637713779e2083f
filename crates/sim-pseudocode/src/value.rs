//! The values of variables and of a message's fields.

use raft::{Index, NodeId, NodeSet, Term};
use sim::RoleKind;
use std::fmt;

/// The value of a variable or a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// No vote, or the term of a missing entry.
    None,
    /// A flag.
    Bool(bool),
    /// A term, an index or a count.
    Number(u64),
    /// A server, a role or a membership change.
    Name(String),
    /// Several servers.
    Servers(NodeSet),
    /// Entries, each by its term.
    Terms(Vec<Term>),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("none"),
            Self::Bool(flag) => flag.fmt(f),
            Self::Number(number) => number.fmt(f),
            Self::Name(name) => f.write_str(name),
            Self::Servers(servers) => write!(f, "{{{}}}", joined(servers.iter(), ", ")),
            Self::Terms(terms) => write!(f, "[{}]", joined(terms.iter(), ", ")),
        }
    }
}

pub(crate) fn joined(items: impl Iterator<Item = impl ToString>, separator: &str) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}

impl From<bool> for Value {
    fn from(flag: bool) -> Self {
        Self::Bool(flag)
    }
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<Term> for Value {
    fn from(term: Term) -> Self {
        Self::Number(term.0)
    }
}

impl From<Index> for Value {
    fn from(index: Index) -> Self {
        Self::Number(index.0)
    }
}

impl From<NodeId> for Value {
    fn from(server: NodeId) -> Self {
        Self::Name(server.to_string())
    }
}

impl From<NodeSet> for Value {
    fn from(servers: NodeSet) -> Self {
        Self::Servers(servers)
    }
}

impl From<RoleKind> for Value {
    fn from(role: RoleKind) -> Self {
        Self::Name(role.id().to_owned())
    }
}

impl<T: Into<Self>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}
