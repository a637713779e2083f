//! The compatibility check on a small crate, edited in breaking and in harmless ways.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const RELEASED: &str = "
mod private { #[derive(Clone, Default)] pub struct Message { pub from: u8 } }
pub use private::Message;
pub enum Colour { Red, Blue(u8), Other { name: String } }
#[non_exhaustive] pub enum Intent { Open }
#[non_exhaustive] pub struct Annex { pub words: u8 }
pub struct Cluster { secret: u8 }
pub trait Program { fn step(&self); }
pub fn send(message: Message) -> bool { true }
#[doc(hidden)] pub mod internal { pub enum Phase { First } }
";

fn documented(name: &str, code: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("api").join(name);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("sample.rs"), code).unwrap();
    let mut rustdoc = Command::new("rustdoc");
    rustdoc.args(["sample.rs", "--edition=2024", "-Zunstable-options", "-wjson", "-o."]);
    assert!(rustdoc.env("RUSTC_BOOTSTRAP", "1").current_dir(&folder).status().unwrap().success());
    folder
}

fn passes(released: &Path, current: &Path, updates: bool) -> bool {
    let mut api = Command::new(env!("CARGO_BIN_EXE_api"));
    api.args([released, current, current]).env_remove("UPDATE");
    api.envs(updates.then_some(("UPDATE", "1"))).output().unwrap().status.success()
}

#[test]
#[ignore = "slow"]
fn breaking_edits_fail_and_harmless_ones_pass() {
    let released = documented("released", RELEASED);
    for (is_harmless, from, to) in scale::sample([
        (false, "Colour", "Color"),
        (false, "Blue(u8)", "Blue(u16)"),
        (false, "name: String", "name: String, dark: bool"),
        (false, "Red,", "Red, Green,"),
        (false, "pub fn send", "fn send"),
        (false, "message: Message", "message: &Message"),
        (false, "pub from: u8", "pub from: u8, pub to: u8"),
        (false, "pub from: u8", "pub from: u8, to: u8"),
        (false, "pub enum Colour", "#[non_exhaustive] pub enum Colour"),
        (false, "Clone, ", ""),
        (false, "secret: u8", "secret: std::rc::Rc<u8>"),
        (false, "fn step(&self);", "fn step(&self); fn stop(&self);"),
        (false, "pub trait", "pub enum Frozen { One } pub trait"),
        (true, "Open", "Open, Close"),
        (true, "pub words: u8", "pub words: u8, pub more: u8"),
        (true, "secret: u8", "other: u16, pub size: u8"),
        (true, "Phase { First }", "Stage { Second }"),
        (true, "private", "moved"),
        (true, "message:", "renamed:"),
        (true, "fn step(&self);", "fn step(&self); fn stop(&self) {}"),
        (true, "pub trait", "#[non_exhaustive] pub enum New { One } pub trait"),
    ]) {
        assert!(RELEASED.contains(from));
        let current = documented("edited", &RELEASED.replace(from, to));
        assert_eq!(passes(&released, &current, true), is_harmless, "{from} -> {to}");
    }
}

#[test]
#[ignore = "slow"]
fn an_unlisted_addition_fails_and_so_does_a_missing_baseline() {
    let (released, current) = (documented("before", RELEASED), documented("after", RELEASED));
    assert!(passes(&released, &current, true) && passes(&released, &current, false));
    documented("after", &format!("{RELEASED} pub fn added() {{}}"));
    assert!(!passes(&released, &current, false));
    assert!(!passes(released.parent().unwrap(), &current, true));
}

#[test]
#[ignore = "slow"]
fn a_type_may_be_renamed_only_with_a_re_export_under_its_old_name() {
    let code =
        format!("{RELEASED} impl Colour {{ pub fn mix(self) {{}} }} pub fn paint(it: Colour) {{}}");
    let released = documented("named", &code);
    let renamed = code.replace("Colour", "Color");
    let alias = "pub use self::Color as Colour;";
    for (is_harmless, from, to, added) in scale::sample([
        (true, "", "", alias),
        (false, "", "", ""),
        (false, "", "", "pub type Colour = Color;"),
        (false, "", "", "pub use self::Intent as Colour;"),
        (false, "Red,", "Red, Green,", alias),
        (false, "Red,", "Rouge,", alias),
        (false, "pub fn mix", "fn mix", alias),
        (false, "it: Color", "it: Intent", alias),
        (
            false,
            "pub trait",
            "pub enum Frozen { One } pub use self::Frozen as Cold; pub trait",
            alias,
        ),
    ]) {
        let current = documented("renamed", &format!("{} {added}", renamed.replace(from, to)));
        assert_eq!(passes(&released, &current, true), is_harmless, "{from} -> {to}, {added}");
    }
}
