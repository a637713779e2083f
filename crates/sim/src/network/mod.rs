//! The network: messages in flight, links that are cut or differ from the default, and traffic.

pub(crate) mod annotations;
pub(crate) mod fault;
pub(crate) mod flight;
pub(crate) mod index;
pub(crate) mod links;
pub(crate) mod message;
pub(crate) mod traffic;
pub(crate) mod waiting;
