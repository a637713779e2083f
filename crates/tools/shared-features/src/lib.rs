//! An empty crate, whose manifest fixes the features of shared dependencies.
//!
//! Cargo derives features from the selected packages, so `cargo test -p view` would compile every
//! crate again after `cargo test`. xtask adds this package to each native selection.
//! Nothing depends on it, so published builds keep their own features.
