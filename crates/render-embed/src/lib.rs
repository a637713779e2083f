//! Turns `raft` code blocks and `<raft-playground>` elements into embeds with a picture, at build time.
//!
//! `raft-lab render`, the mdBook preprocessor and, as WebAssembly, the player's command and plugins all use this crate.
//! It does no I/O: callers pass a function that reads scenario files.
//!
//! # Invariants
//!
//! - Rendering a page changes only its figures, and is idempotent (`tests/page.rs`).

mod embed;
mod error;
#[cfg(target_arch = "wasm32")]
#[allow(unreachable_pub, reason = "wasm-bindgen exports only `pub` functions")]
mod js;
mod options;
mod page;
mod scan;
mod task;
pub use embed::{Context, FigureSource, Source};
pub use error::Error;
pub use options::{escape, percent_encode};
pub use page::{Rendered, render_page};
