//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

mod find;
mod inquiry;
mod lessons;
mod log;
mod manual;
mod painted;
mod pair;
mod pins;
mod stage;
mod start;
mod store;
mod tables;
mod written;
