//! Checks an article, and turns it into HTML.

mod body;
mod clip;
mod code;
mod context;
pub(crate) mod counterexample;
pub(crate) mod document;
mod example;
mod figure;
mod highlight;
mod key;
mod links;
mod plot;
mod prose;
mod runs;
mod sources;
mod terms;

pub(crate) use body::body;
pub(crate) use context::{Context, Pages};
pub(crate) use terms::name as term_name;
