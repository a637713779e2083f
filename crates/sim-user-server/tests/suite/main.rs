//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

mod judge;
mod server;
