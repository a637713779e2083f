//! No command destroys a file.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::command::folder;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const LESSON: &str = "raft-scenario 1\nservers  3\nat 500ms put x 1\nnote Written.\n";
const LOG: &str = "12:00:01 a1 became leader at term 5\n";
const PAGE: &str = r#"<!doctype html>
<html data-run="" data-home="" data-log="" data-log-name=""><head></head></html>"#;

/// A folder with a user's files, and a stand-in for the built page.
pub(crate) struct Workspace(pub(crate) PathBuf);

impl Workspace {
    pub(crate) fn new(name: &str) -> Self {
        let workspace = Self(folder(name));
        for (path, text) in [
            ("a.raft", LESSON),
            ("b.raft", LESSON),
            ("n1.log", LOG),
            ("n2.log", LOG),
            ("page/index.html", PAGE),
            ("page/index.htm", PAGE),
            ("page/licenses.txt", "The MIT licence"),
            ("page/inter.txt", "The font's licence"),
        ] {
            workspace.write(path, text);
        }
        workspace
    }

    pub(crate) fn write(&self, path: &str, text: &str) {
        let path = self.0.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub(crate) fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.join(path)).unwrap()
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
        command.args(line.split(' ')).current_dir(&self.0).env("RAFT_LAB_PAGE", "page");
        command
    }

    fn succeeds(&self, line: &str) {
        let output = self.command(line).output().unwrap();
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    }

    /// Asserts that a command exits with 2, names this file, and changes nothing.
    fn refuses(&self, line: &str, file: &str) {
        let before = contents(&self.0);
        let Output { status, stderr, .. } = self.command(line).output().unwrap();
        let error = String::from_utf8_lossy(&stderr);
        assert!(status.code() == Some(2) && error.contains(file), "{line}: {status}: {error}");
        assert!(contents(&self.0) == before, "{line}");
    }
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files.extend(contents(&path));
        } else {
            files.insert(path.clone(), fs::read(path).unwrap());
        }
    }
    files
}

/// Each command that writes one file, without that file's name.
const COMMANDS: [&str; 7] = [
    "check a.raft --junit",
    "page a.raft -o",
    "show n1.log -o",
    "picture a.raft -o",
    "picture a.raft --png=1 -o",
    "picture a.raft --text -o",
    "picture a.raft --mermaid 0s..1s -o",
];

#[test]
fn no_output_replaces_an_input_or_a_file_of_another_type() {
    let workspace = Workspace::new("outputs-others");
    let others = [
        ("home.html", "<!doctype html><html><body><svg></svg> data-run=\"\" data-home=\"\""),
        ("pom.xml", "<?xml version=\"1.0\"?><project><testsuites/></project>"),
        ("named.svg", "My notes"),
        ("mine.txt", "[1.5s] S1 leads"),
    ];
    for (path, text) in others {
        workspace.write(path, text);
    }

    for command in COMMANDS {
        for file in others.map(|(path, _)| path).into_iter().chain([
            "a.raft",
            "b.raft",
            "n1.log",
            "page",
            "page/index.html",
        ]) {
            workspace.refuses(&format!("{command} {file}"), file);
        }
    }
    workspace.refuses("check --junit a.raft b.raft", "a.raft");
    workspace.refuses("show -o n1.log n2.log", "n1.log");
}

#[test]
fn an_output_replaces_an_earlier_one_and_an_empty_file() {
    let workspace = Workspace::new("outputs-twice");
    for (number, command) in COMMANDS.into_iter().enumerate() {
        let file = format!("out{number}");
        workspace.write(&file, "");
        workspace.succeeds(&format!("{command} {file}"));
        workspace.succeeds(&format!("{command} {file}"));
        assert!(fs::metadata(workspace.0.join(file)).unwrap().len() > 0);
    }
    workspace.refuses("picture a.raft -o out0", "is not an SVG picture");
}

#[test]
fn an_exported_page_has_its_licences() {
    let workspace = Workspace::new("outputs-licences");
    workspace.succeeds("page a.raft -o a.html");
    assert!(workspace.read("a.html").contains("The MIT licenceThe font's licence"));
}

#[test]
fn a_new_exercise_is_written_whole_or_not_at_all() {
    Workspace::new("outputs-new").refuses("new a.js --server vote", "a.raft");
}

#[test]
fn only_the_same_lesson_replaces_an_article() {
    let workspace = Workspace::new("outputs-article");
    workspace.write("week2/a.raft", LESSON);
    workspace.succeeds("article a.raft -o site");
    workspace.refuses("article b.raft -o site", "site/index.html");
    workspace.refuses("article week2/a.raft -o site", "site/index.html");
    workspace.refuses("page a.raft -o site/index.html", "site/index.html");

    workspace.write("a.raft", &LESSON.replace("servers", "title Renamed\nservers"));
    workspace.succeeds("article a.raft -o site");
    assert!(workspace.read("site/index.html").contains("<h1>Renamed</h1>"));
}

#[test]
fn an_article_replaces_only_the_files_that_it_has_copied() {
    let workspace = Workspace::new("outputs-attachments");
    workspace.write("a.md", "# A\n\n[Slides](./my%20slides.pdf#page=2)\n\n{{step 1}}\n");
    workspace.write("my slides.pdf", "first");
    workspace.write("site/my slides.pdf", "unrelated");
    workspace.refuses("article a.raft -o site", "my slides.pdf");
    workspace.write("other/raft/licenses.txt", "unrelated");
    workspace.refuses("article a.raft -o other", "licenses.txt");

    workspace.succeeds("article a.raft -o new");
    workspace.write("my slides.pdf", "second");
    workspace.succeeds("article a.raft -o new");
    assert_eq!(workspace.read("new/my slides.pdf"), "second");
    workspace.succeeds("article a.raft -o .");
}

#[cfg(unix)]
mod unix {
    use super::*;
    use std::os::unix::fs::{PermissionsExt, symlink};

    fn mode(path: &Path) -> u32 {
        fs::metadata(path).unwrap().permissions().mode() & 0o777
    }

    #[test]
    fn a_failed_write_leaves_the_old_file_and_no_other() {
        let workspace = Workspace::new("outputs-full");
        let before = contents(&workspace.0);
        let script = "trap '' XFSZ; ulimit -f 0; exec \"$0\" fmt a.raft";
        let mut shell = Command::new("sh");
        shell.args(["-c", script, env!("CARGO_BIN_EXE_raft-lab")]).current_dir(&workspace.0);

        assert_eq!(shell.output().unwrap().status.code(), Some(2));
        assert!(contents(&workspace.0) == before);
    }

    #[test]
    fn a_link_a_device_and_the_permissions_stay() {
        let workspace = Workspace::new("outputs-links");
        let [file, link] = ["a.raft", "link.raft"].map(|name| workspace.0.join(name));
        fs::set_permissions(&file, fs::Permissions::from_mode(0o640)).unwrap();
        symlink(&file, &link).unwrap();
        workspace.refuses("page a.raft -o link.raft", "is an input");

        workspace.succeeds("fmt link.raft");
        assert!(link.is_symlink() && workspace.read("a.raft").contains("servers 3"));
        assert_eq!(mode(&file), 0o640);

        let output = workspace.command("picture a.raft -o /dev/stdout").output().unwrap();
        assert!(output.stdout.starts_with(b"<svg"));
        workspace.succeeds("picture a.raft -o a.svg");
        assert_eq!(mode(&workspace.0.join("a.svg")), mode(&workspace.0.join("b.raft")));
    }

    #[test]
    fn a_link_that_leads_nowhere_is_named() {
        let workspace = Workspace::new("outputs-dangling");
        symlink("missing/a.svg", workspace.0.join("link.svg")).unwrap();
        let output = workspace.command("picture a.raft -o link.svg").output().unwrap();
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && error.contains("link to missing/a.svg"),
            "{error}"
        );
    }

    #[test]
    fn a_picture_with_a_letter_that_no_font_has_is_refused() {
        let workspace = Workspace::new("outputs-letters");
        workspace
            .write("odd.raft", "raft-scenario 1\ntitle An unassigned letter: \u{2fe0}\nend 10ms\n");
        workspace.refuses("picture odd.raft -o odd.png", "a font with “\u{2fe0}”");
        workspace.refuses("picture odd.raft -o odd.gif", "a font with “\u{2fe0}”");
        workspace.succeeds("picture odd.raft -o odd.svg");
    }

    #[test]
    fn an_opened_log_is_in_a_new_private_file() {
        let workspace = Workspace::new("outputs-open");
        workspace.write("tmp/n1.log.html", "mine");
        let temporary = workspace.0.join("tmp");
        let mut command = workspace.command("show n1.log --open");
        // Without a search path, no browser starts.
        assert!(
            command.env("TMPDIR", &temporary).env("PATH", "").output().unwrap().status.success()
        );

        let mut files = contents(&temporary);
        assert_eq!(files.remove(&temporary.join("n1.log.html")).unwrap(), b"mine");
        assert_eq!(Vec::from_iter(files.keys().map(|path| mode(path))), [0o600]);
    }
}

#[test]
fn a_picture_is_never_written_under_the_name_of_another_format() {
    let folder = crate::command::folder("picture-names");
    for (name, options) in [
        ("a.jpg", &[][..]),
        ("a.pdf", &[]),
        ("a.svg", &["--png", "2"]),
        ("a.png", &["--text"]),
        ("a.SVG", &["--mermaid", "0s..1s"]),
    ] {
        let file = folder.join(name);
        let words =
            [&["picture", "servers=3&at=1s", "-o", file.to_str().unwrap()], options].concat();
        let (code, _, errors) = crate::command::lab(&words, "");
        assert!(code == 2 && errors.contains("--output: expected") && !file.exists(), "{errors}");
    }
}
