//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

mod animation;
mod command;
mod mermaid;
mod picture;
