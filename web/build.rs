//! Keeps the relocations in a program that is to be split, because the splitter follows them.

use std::env::var;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is_wasm = var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32");
    if is_wasm && var("CARGO_FEATURE_SPLIT").is_ok() {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
