//! The page: the view models, drawn with Yew, and the connection to the browser.
//!
//! Down go plain values, up goes one callback. `page` is the root of the [`view::Lab`], and `figure` that of an embed.
//! `player` and `panel` have what both draw.

#![cfg(target_arch = "wasm32")]
#![allow(
    clippy::float_arithmetic,
    reason = "places on the page are floats; nothing of a run depends on them"
)]

mod claims;
mod dispatch;
mod downloads;
mod event_loop;
mod exercises;
mod figure;
mod first_screen;
mod page;
mod panel;
mod player;
mod ports;
mod preferences;
mod puzzle;
mod root;
mod scene;
mod screen;
mod single_file;
mod site;
mod split;
mod task;
mod tools;
mod transition;
mod workers;

pub use root::run;
