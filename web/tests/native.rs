//! The page's program, started outside a browser.

use std::process::Command;

#[test]
fn the_native_program_says_how_to_serve_the_page() {
    let output = Command::new(env!("CARGO_BIN_EXE_raft-playground")).output().unwrap();
    assert!(!output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).contains("`cargo xtask serve`"));
}
