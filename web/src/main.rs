//! Starts the page.
//!
//! # Layout
//!
//! `Route::parse` (`view/src/route.rs`) chooses the first screen (`first_screen`), the lab (`page`,
//! `panel`) or an exercise (`exercises`). `root.rs` downloads and opens them; `event_loop.rs` gives each its
//! keys and animation frames. Browser APIs are in `ports`. Searches and user servers run in one
//! kind of worker pool (`workers.rs`, `web/thread.js`), whose watchdog ends code that hangs.
//! `docs/layout.md` describes the layout.
//!
//! # Invariants
//!
//! - The first screen is prerendered and animated in `index.html` (`front.test.mjs` generates it).
//!   The wasm continues from that state and handles any earlier click
//!   (`crates/view/tests/suite/painted.rs`, `start.test.mjs`).
//! - The page requests nothing outside its folder and logs no console errors (every test in
//!   `web/tests`).
//! - Text from a link is never interpreted as HTML (`embed.test.mjs`).
//! - The service worker caches a build completely or not at all (`offline.test.mjs`).
//! - An embed that cannot load its scenario shows an error instead of a run (`blocks.test.mjs`,
//!   `figures.test.mjs`).
//! - The player takes the place of its picture without moving the page, and pauses off screen
//!   (`figures.test.mjs`).
//! - An embed communicates only with its parent page (`nobody but the page around it is heard`).

#[cfg(target_arch = "wasm32")]
fn main() {
    web::run();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    eprintln!(
        "Raft Playground is a web page. Run `cargo xtask serve`, and open the URL that it prints."
    );
    eprintln!("For the command-line tool, run `cargo run --bin raft-lab`.");
    std::process::ExitCode::FAILURE
}
