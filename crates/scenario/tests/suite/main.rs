//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

mod check;
mod common;
mod corpus;
mod docs;
mod edits;
mod everyday;
mod exceptions;
mod facts;
mod flow;
mod hostile;
mod initial;
mod lenient;
mod lessons;
mod links;
mod liveness;
mod marks;
mod open;
mod revision;
mod sentences;
mod spellings;
mod stored_links;
mod sums;
mod text;
mod timing;
