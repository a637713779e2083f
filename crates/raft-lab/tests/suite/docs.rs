//! The terminal examples in the documentation print what they show.
//!
//! A code block with `title="NAME"` is saved as that file. In a `console` block, each `$` line runs in
//! a shell, and the lines after it are its output; `...` stands for any lines. `UPDATE=1` rewrites the
//! outputs that differ.
#![cfg(unix)]
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use snapbox::IntoData;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// Replaces the measurements, which differ between runs: `0.3 s` and `120 per second`.
fn without_timings(text: &str) -> String {
    let line = |line: &str| {
        let words: Vec<&str> = line.trim_end().split(' ').collect();
        let is_timing = |at: usize| {
            let unit = words.get(at + 1).map(|it| it.trim_end_matches([':', ',']));
            let is_elapsed =
                unit == Some("s") && words[at].split('.').nth(1).is_some_and(|it| it.len() == 1);
            is_elapsed || unit == Some("per") && words[at].parse::<u64>().is_ok()
        };
        let masked = (0..words.len()).map(|at| if is_timing(at) { "N" } else { words[at] });
        masked.collect::<Vec<_>>().join(" ") + "\n"
    };
    text.lines().map(line).collect()
}

struct Terminal {
    folder: PathBuf,
    status: i32,
    commands: usize,
}

impl Terminal {
    fn run(&mut self, command: &str) -> String {
        let programs = Path::new(env!("CARGO_BIN_EXE_raft-lab")).parent().unwrap();
        let output = Command::new("sh")
            .args(["-c", &format!("exec 2>&1; (exit {}); {command}", self.status)])
            .env("PATH", format!("{}:{}", programs.display(), env::var("PATH").unwrap()))
            .current_dir(&self.folder)
            .output()
            .unwrap();
        self.status = output.status.code().unwrap();
        self.commands += 1;

        String::from_utf8(output.stdout).unwrap()
    }

    /// The block, with the actual output wherever it differs from the shown one.
    fn replay(&mut self, block: &str) -> String {
        let mut replayed = String::new();
        for example in format!("\n{block}").split("\n$ ").skip(1) {
            let (command, shown) = example.split_once('\n').unwrap_or((example, ""));
            let actual = self.run(command);
            let [found, expected] = [&actual, shown].map(|it| without_timings(it).into_data());
            let is_same = snapbox::Assert::new().try_eq(None, found, expected).is_ok();
            replayed += &format!("$ {command}\n");
            replayed
                .extend(if is_same { shown } else { &actual }.lines().map(|it| format!("{it}\n")));
        }
        replayed
    }
}

/// Checks one document, and returns the number of its commands.
fn check(document: &Path) -> usize {
    let folder =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join("docs").join(document.file_stem().unwrap());
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    let mut terminal = Terminal { folder, status: 0, commands: 0 };
    let text = fs::read_to_string(document).unwrap();
    let mut parts: Vec<String> = text.split("```").map(str::to_owned).collect();
    for part in &mut parts {
        let Some((info, block)) = part.split_once('\n') else { continue };
        if let Some((_, name)) = info.split_once(" title=") {
            fs::write(terminal.folder.join(name.trim_matches('"')), block).unwrap();
        } else if info == "console" {
            *part = format!("console\n{}", terminal.replay(block));
        }
    }
    let replayed = parts.join("```");
    if env::var_os("UPDATE").is_some() && replayed != text {
        fs::write(document, replayed).unwrap();
    } else if let Err(difference) =
        snapbox::Assert::new().try_eq(None, replayed.into_data(), text.raw())
    {
        panic!("{}: UPDATE=1 rewrites it\n{difference}", document.display());
    }
    terminal.commands
}

#[test]
fn every_terminal_example_prints_what_it_shows() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let pages = fs::read_dir(root.join("docs")).unwrap().map(|entry| entry.unwrap().path());
    let pages = pages.filter(|page| page.extension().is_some_and(|it| it == "md"));
    let commands: usize = pages.chain([root.join("README.md")]).map(|page| check(&page)).sum();
    assert!(15 <= commands, "only {commands} commands ran");
}

/// The cells of the table row that starts with `first`.
fn row<'a>(document: &'a str, first: &str) -> Vec<&'a str> {
    let line = document.lines().find(|it| it.starts_with(&format!("| {first} |")));
    line.unwrap_or_else(|| panic!("no row {first}")).split('|').map(str::trim).skip(1).collect()
}

#[test]
fn the_figures_in_the_readme_equal_their_source() {
    let readme = include_str!("../../../../README.md");
    let source = include_str!("../../../../docs/performance.md");
    let cell = |first: &str, column: usize| -> f64 {
        row(source, first)[column].replace(',', "").parse().unwrap()
    };
    let seconds = |first: &str, column: usize| format!("{:.1} s", cell(first, column) / 1e3);
    let etcd = row(include_str!("../../../../docs/deployment.md"), "etcd 3.4");
    let median = |column: usize| etcd[column].split(' ').next().unwrap();
    let first_screen = "first screen, 1.6 Mbit/s, 150 ms";
    let expected = [
        format!("{} s simulated, {} s in a real etcd", median(4), median(3)),
        format!(
            "first paint after {}, interactive after {}",
            seconds(first_screen, 1),
            seconds(first_screen, 2)
        ),
    ];
    let table = readme.split_once("| Measurement | Result |").unwrap().1.lines().skip(2);
    let results =
        table.take_while(|it| !it.is_empty()).map(|it| it.split('|').nth(2).unwrap().trim());
    assert_eq!(results.collect::<Vec<_>>(), expected);
    assert!(readme.contains(&format!("[{} lessons]", scenario::lessons::ALL.len())));
}
