//! The command line.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use std::io::Write;
use std::process::{Command, Stdio};

/// The output, or the error message.
fn told(words: &[&str]) -> Result<String, String> {
    let output = Command::new(env!("CARGO_BIN_EXE_raft-picture"))
        .args(words)
        .output()
        .expect("it was built");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it writes text");
    if output.status.success() {
        assert!(output.stderr.is_empty());
        Ok(text(output.stdout))
    } else {
        assert!(output.stdout.is_empty());
        Err(text(output.stderr))
    }
}

#[test]
fn it_draws_what_an_address_names() {
    let svg = told(&[
        "https://a.example/#lesson/cut-off-leader",
        "--at",
        "1.1s",
        "--panels",
        "logs,timeline",
        "--theme",
        "dark",
    ])
    .unwrap();
    assert!(svg.starts_with("<svg ") && svg.contains("is-dark") && svg.contains("x=7"));
    let text = told(&["lesson/clean-election", "--at", "400ms", "--text"]).unwrap();
    assert!(text.contains("becomes candidate") || text.contains("election timeout"), "{text}");
    assert!(!text.contains("[ 401ms]"), "{text}");
    let diagram = told(&["servers=3&seed=7", "--mermaid", "0s..300ms"]).unwrap();
    assert!(diagram.starts_with("sequenceDiagram\n    participant S1\n"));
}

/// The GIF of a run, with these further arguments.
fn gif(run: &str, arguments: &[&str]) -> Result<Vec<u8>, String> {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("run.GIF");
    told(&[&[run, "-o", file.to_str().unwrap()], arguments].concat())?;
    Ok(std::fs::read(file).unwrap())
}

/// The delay of each frame in hundredths of a second, all of which must use the global palette.
fn delays(gif: &[u8]) -> Vec<u16> {
    let frames = gif::Decoder::new(gif).unwrap().into_iter().map(Result::unwrap);
    frames.inspect(|frame| assert_eq!(frame.palette, None)).map(|frame| frame.delay).collect()
}

#[test]
fn a_name_that_ends_in_gif_gets_a_gif_that_holds_its_last_frame() {
    let arguments = ["--from", "0s", "--to", "200ms", "--speed", "1", "--width", "320"];
    assert_eq!(delays(&gif("servers=3&seed=7", &arguments).unwrap()), [8, 8, 8, 300]);

    for (arguments, expected) in [
        (&["--theme", "auto"][..], "--theme: expected light or dark"),
        (&["--png", "2"], "--output: expected a name that ends in .png"),
        (&["--speed", "1/1000"], "--speed: expected a GIF of at most 60 s"),
        (&["--from", "9s"], "--to: expected a moment after 9s"),
    ] {
        let error = gif("lesson/cut-off-leader", arguments).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
#[ignore = "slow"]
fn ten_seconds_of_five_servers_take_under_a_megabyte() {
    let range = ["--from", "700ms", "--to", "1.2s", "--speed", "1/20"];
    let gif =
        gif("lesson/cut-off-leader", &[&range[..], &["--panels", "cluster,logs,why"]].concat())
            .unwrap();
    assert_eq!(delays(&gif).iter().sum::<u16>(), 1_300);
    assert!(gif.len() < 1_000_000, "{}", gif.len());
}

#[test]
fn what_it_cannot_do_it_refuses_with_a_sentence() {
    let refused = [
        (vec!["lesson/none"], "There is no lesson"),
        (vec!["lesson/clean-election", "--panels", "client"], "a picture supports cluster, logs"),
        (vec!["lesson/clean-election", "--panels", "clutser"], "expected cluster, logs"),
        (
            vec!["lesson/clean-election", "--at", "soon"],
            "expected a time such as 1.5s, or end, found soon",
        ),
        (vec!["lesson/clean-election", "--at"], "a value is required for '--at <1.5s|end>'"),
        (vec!["lesson/clean-election", "--wide"], "unexpected argument '--wide'"),
        (
            vec!["lesson/clean-election", "--width", "31"],
            "expected a width from 320 to 1600, found 31",
        ),
        (vec!["lesson/clean-election", "--mermaid", "2s..1s"], "expected the earlier time first"),
        (vec!["one", "two"], "unexpected argument 'two'"),
    ];
    for (words, text) in refused {
        let why = told(&words).unwrap_err();
        assert!(why.contains(text), "{words:?}: {why}");
    }
    assert!(told(&["--help"]).unwrap().contains("--mermaid"));
}

#[test]
fn a_file_with_a_mistake_is_named_with_its_line() {
    let temporary = tempfile::tempdir().unwrap();
    let file = temporary.path().join("a.raft");
    std::fs::write(&file, "raft-scenario 1\nservers 3\nat noon crash S1\n").unwrap();
    let name = file.to_string_lossy().into_owned();
    let why = told(&[&name]).unwrap_err();
    assert!(why.starts_with(&format!("{name}: line 3, column 4: expected ")), "{why}");
    std::fs::write(&file, "raft-scenario 1\nservers 3\nseed 7\nnetwork loss 5%\n").unwrap();
    assert!(told(&[&name, "--at", "1s"]).unwrap().starts_with("<svg "));
    std::fs::remove_file(&file).unwrap();
}

#[test]
#[cfg(feature = "png")]
fn a_picture_may_be_of_pixels() {
    let words = ["lesson/cut-off-leader", "--at", "1.1s", "--png", "2", "--width", "400"];
    let output = Command::new(env!("CARGO_BIN_EXE_raft-picture")).args(words).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let bytes = output.stdout;
    assert_eq!(bytes[..8], [0x89, b'P', b'N', b'G', 13, 10, 26, 10]);
    let number = |at: usize| u32::from_be_bytes(bytes[at..at + 4].try_into().unwrap());
    assert_eq!(number(16), 800);
    assert!((600..900).contains(&number(20)), "{}", number(20));
    // A picture without its texts and circles would be much smaller.
    assert!(20_000 < bytes.len(), "{}", bytes.len());
    assert!(told(&["lesson/cut-off-leader", "--png", "9"]).unwrap_err().contains("from 0.25 to 4"));
}

const SCENARIO: &str = "raft-scenario 1\nservers 3\nseed 7\nat 700ms crash S2\n";

/// The output for this standard input.
fn piped(words: &[&str], input: &[u8]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-picture"));
    let mut child =
        command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{words:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_scenario_is_read_from_a_file_a_pipe_or_the_standard_input() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path().to_owned();
    let (file, other) = (folder.join("run.raft"), folder.join("windows.raft"));
    std::fs::write(&file, SCENARIO).unwrap();
    let units = SCENARIO.replace('\n', "\r\n");
    let units = units.encode_utf16().flat_map(u16::to_le_bytes);
    std::fs::write(&other, [0xff, 0xfe].into_iter().chain(units).collect::<Vec<u8>>()).unwrap();
    // A scenario without a moment is told to its end.
    let whole = told(&[&file.to_string_lossy(), "--text"]).unwrap();
    assert!(whole.contains("S2  crashes"), "{whole}");
    assert_eq!(told(&[&other.to_string_lossy(), "--text"]).unwrap(), whole);
    assert_eq!(piped(&["-", "--text"], SCENARIO.as_bytes()), whole);
    #[cfg(unix)]
    assert_eq!(piped(&["/dev/stdin", "--text"], SCENARIO.as_bytes()), whole);
    // `--at=1s` is `--at 1s`, and the picture can go to a file.
    let svg = folder.join("moment.svg");
    let words = [&*file.to_string_lossy(), "--at=1s", "-o", &*svg.to_string_lossy()];
    assert_eq!(told(&words).unwrap(), "");
    let printed = told(&[&file.to_string_lossy(), "--at", "1s"]).unwrap();
    assert_eq!(std::fs::read_to_string(&svg).unwrap(), printed);
}

#[test]
fn a_file_that_is_not_there_is_no_damaged_link() {
    let why = told(&["./no-such.raft"]).unwrap_err();
    assert_eq!(why, "./no-such.raft: expected a file or a link, found no such file\n");
}

#[test]
fn the_end_is_the_outcome_and_an_empty_start_gets_a_hint() {
    let run = "raft-scenario 1\nservers 3\nat 400ms put balance 2500\nend 1s";
    let end = told(&[run, "--at", "end", "--panels", "logs"]).unwrap();
    assert_eq!(end, told(&[run, "--at", "1s", "--panels", "logs"]).unwrap());
    assert!(end.contains("balance=2500"));

    let output = Command::new(env!("CARGO_BIN_EXE_raft-picture")).arg(run).output().unwrap();
    assert_eq!(String::from_utf8(output.stdout).unwrap(), told(&[run, "--at", "0s"]).unwrap());
    assert!(String::from_utf8(output.stderr).unwrap().contains("--at end"));
}

#[test]
fn a_still_svg_can_follow_the_theme_of_its_reader() {
    let words = ["lesson/clean-election", "--theme", "auto"];
    let svg = told(&words).unwrap();
    assert!(svg.contains("raft-picture is-auto") && svg.contains("prefers-color-scheme:dark"));
    assert!(told(&[&words[..], &["--png", "2"]].concat()).unwrap_err().contains("needs an SVG"));
}
