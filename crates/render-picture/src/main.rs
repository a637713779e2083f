//! `raft-picture`: draws a moment of a run; see [`render_picture::command`].

use std::env;
use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<String> = env::args().skip(1).collect();
    render_picture::command("raft-picture", &words)
}
