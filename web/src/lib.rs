//! The page: the view model of `view`, drawn with Yew, and the connection to the browser.
//!
//! Down go plain values, up goes one callback: a [`view_player::PlayerMsg`] changes the
//! [`view::Lab`], a `Page` says what there is to show, and `page` draws it, panel by panel.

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
