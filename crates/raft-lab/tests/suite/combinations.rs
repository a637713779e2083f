//! Every command in every mode and pair of modes: a right answer, or a refusal that names its cause.
//!
//! All rules are on and every start can occur, so no command may report a failure. `combinations.txt` lists the
//! refusals, so that a new one is noticed; `UPDATE=1` rewrites it.

use crate::command::{folder, lab};
use serde_json::Value;
use std::fmt::Write;
use std::fs;

/// A feature that a scenario can use.
struct Mode {
    name: &'static str,
    /// The lines before the actions.
    settings: &'static str,
    /// The actions, each with its time in milliseconds. `every` repeats one until the last command has committed.
    actions: &'static [(u32, &'static str)],
    /// The words of which a refusal must have one to blame this mode.
    causes: &'static [&'static str],
}

const USER_SERVER: &str = "user server";
const MODES: &[Mode] = &[
    Mode {
        name: "manual",
        settings: "manual on",
        // The run ends without a leader, and nothing elects one.
        actions: &[
            (20, "every deliver-all all"),
            (30, "every timeout S1 heartbeat"),
            (1_250, "crash S1"),
        ],
        causes: &["manual"],
    },
    Mode {
        name: "initial logs",
        settings: "log S1 1 2\nlog S2 1 2\nlog S3 1 1",
        actions: &[],
        causes: &["initial log", "log and term lines"],
    },
    Mode {
        name: "initial leader",
        settings: "leader S1\ndown S3",
        actions: &[],
        causes: &["initial log"],
    },
    Mode {
        name: "variants",
        settings: "raft early-step-down on\nraft ignore-stale on\nraft early-vote on",
        actions: &[],
        causes: &["ignore-stale"],
    },
    Mode {
        name: "real mechanisms",
        settings: "raft polling on\nraft fast-step-down on\nraft back-off on\ndisk blocking on\ndisk tail 10%\ndisk tail-length 60ms",
        actions: &[],
        causes: &[],
    },
    Mode { name: USER_SERVER, settings: "", actions: &[], causes: &["user server", "program"] },
    Mode { name: "Paxos", settings: "raft paxos on", actions: &[], causes: &["Paxos"] },
    Mode {
        name: "comparison",
        settings: "compare heartbeat 30ms",
        actions: &[],
        causes: &["compar"],
    },
    Mode {
        name: "stalled disk",
        settings: "",
        actions: &[(850, "disk S3 stalled")],
        causes: &["stalled"],
    },
    Mode {
        name: "snapshots",
        settings: "raft snapshot-every 1",
        actions: &[],
        causes: &["snapshot"],
    },
    Mode { name: "membership", settings: "", actions: &[(500, "add S4")], causes: &["membership"] },
    Mode {
        name: "forced recovery",
        settings: "",
        // The leader survives, so nothing is lost. The restart is for the modes that refuse a recovery.
        actions: &[
            (201, "crash S3"),
            (202, "crash S1"),
            (203, "force-recovery S1 etcd"),
            (204, "restart S1"),
            (205, "timeout S1"),
            (285, "add S2"),
        ],
        causes: &["forced recovery"],
    },
    Mode {
        name: "sites",
        settings: "site 서울 S1 S2\nsite eu-1 S3\nrtt all 24ms",
        actions: &[(1_210, "isolate eu-1")],
        causes: &["sites"],
    },
    Mode { name: "sessions", settings: "client sessions 4", actions: &[], causes: &["sessions"] },
];

/// The moment at which both commands have committed.
const MOMENT: &str = "1.2s";

fn scenario(modes: &[&Mode]) -> String {
    let mut actions = vec![(1, "timeout S1"), (400, "put x 1 to S1"), (900, "put x 2 to S1")];
    let mut text = "raft-scenario 1\nservers 3\nseed 7\n".to_owned();
    for mode in modes {
        text += &format!("{}\n", mode.settings);
        for (at, action) in mode.actions {
            match action.strip_prefix("every ") {
                Some(action) => actions.extend((*at..1_200).step_by(20).map(|at| (at, action))),
                None => actions.push((*at, action)),
            }
        }
    }
    actions.sort_unstable();
    actions.iter().for_each(|(at, action)| text += &format!("at {at}ms {action}\n"));
    text += &format!("expect at {MOMENT} S2 has x = 2\nend 1.3s\n");
    if modes.iter().any(|it| it.name == USER_SERVER) {
        text += &format!("program\n{}", sim_user_server::SERVER);
    }
    text
}

/// The standard output of a command that succeeds; otherwise all that it prints.
fn output(words: &[&str]) -> Result<String, String> {
    match lab(words, "") {
        (0, out, _) => Ok(out),
        (code, out, errors) => Err(format!("exit {code}: {errors}{out}")),
    }
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

/// The digest of the run, which `trace` prints even where `run` has no verdict.
fn digest(run: &str) -> Result<String, String> {
    let trace = output(&["trace", run])?;
    let last = trace.lines().last().and_then(|it| it.strip_prefix("digest ")?.split(' ').next());
    Ok(last.expect("a digest").to_owned())
}

/// A command on a file. It returns true if its answer is right, and otherwise its refusal.
type Command = fn(&str) -> Result<bool, String>;

const COMMANDS: &[(&str, Command)] = &[
    ("run", |file| {
        let state = json(&output(&["run", file, "--json"])?);
        Ok(state["digest"] == digest(file)? && state["servers"][1]["store"]["x"] == "2")
    }),
    (
        "check",
        |file| Ok(output(&["check", file])?.starts_with("1 passed, 0 failed; 1 expectation")),
    ),
    ("trace", |file| {
        let trace = output(&["trace", file])?;
        Ok(!trace.contains("VIOLATED")
            && !trace.contains("STOPPED")
            && trace.contains("done, index"))
    }),
    ("compare", |file| {
        let has_own = fs::read_to_string(file).is_ok_and(|it| it.contains("\ncompare "));
        let with: &[&str] = if has_own { &[] } else { &["--with", "disk sync 3ms"] };
        let pair = json(&output(&[&["compare", file, "--json"], with].concat())?);
        Ok(pair["runs"][0]["digest"] == digest(file)?)
    }),
    ("find", |file| {
        let summary = json(&output(&["find", file, "--records", "20000", "-j", "1", "--json"])?);
        // Without messages and timers, a cluster has only a few records.
        Ok(summary["worlds"].as_u64().is_some_and(|it| (2..200).contains(&it)))
    }),
    ("find --at", |file| {
        let find = ["find", file, "--at", MOMENT, "--records", "10000", "-j", "1", "--json"];
        output(&[&find[..], &["--property", "leader-in-time"]].concat())?;
        Ok(json(&output(&find)?)["found"] == false)
    }),
    ("find --exhaustive", |file| {
        let find =
            ["find", file, "--exhaustive", "--bounds", "terms=1", "--seconds", "600", "--json"];
        let answers = [output(&find)?, output(&[&find[..], &["--at", MOMENT]].concat())?];
        Ok(answers.iter().all(|it| json(it)["answer"] == "none"))
    }),
    ("analyze", |file| {
        let analysis = json(&output(&["analyze", file, "--at", MOMENT, "--json"])?);
        if let Some(reason) = analysis["unsupported"].as_str() {
            return Err(format!("exit 2: {reason}"));
        }
        let last = analysis["servers"][1]["log"].as_array().map(Vec::len);
        Ok(analysis["possible"] == true
            && analysis["safe_through"].as_u64() == last.map(|it| it as u64))
    }),
    ("analyze --violation", |file| {
        let analysis = json(&output(&[
            "analyze",
            file,
            "--at",
            MOMENT,
            "--violation",
            "--seconds",
            "0",
            "--json",
        ])?);
        Ok(analysis["violation"]["found"] == false)
    }),
    ("picture", |file| {
        let svg = output(&["picture", file, "--at", MOMENT, "--panels", "cluster,logs"])?;
        let text = output(&["picture", file, "--text"])?;
        let drawn = roxmltree::Document::parse(&svg).expect("XML");
        let has_leader =
            drawn.descendants().any(|it| it.text().is_some_and(|it| it.contains("Leader")));
        Ok(has_leader && text.contains(&digest(file)?))
    }),
    ("link and back", |file| {
        let back = format!("{file}.back");
        fs::write(&back, output(&["text", output(&["link", file])?.trim()])?).expect("written");
        let comparison = |file| fs::read_to_string(file).is_ok_and(|it| it.contains("\ncompare "));
        Ok(digest(&back)? == digest(file)? && comparison(&*back) == comparison(file))
    }),
];

/// The refusals of all commands in these modes, and the wrong answers.
fn row(modes: &[&Mode], file: &str) -> (String, Vec<String>) {
    fs::write(file, scenario(modes)).expect("written");
    let name = modes.iter().map(|it| it.name).collect::<Vec<_>>().join(" + ");
    let (mut refused, mut wrong) = (Vec::new(), Vec::new());
    for (command, run) in COMMANDS {
        let names_cause = |text: &str| {
            let is_refusal = text.starts_with("exit 2") || text.contains("no verdict");
            // Remarks come before the reason, and the summary of `check` after it.
            let mut lines = text.lines().rev().filter(|it| !it.contains(" passed, "));
            let reason = lines.clone().find(|it| it.contains("no verdict")).or(lines.next());
            let reason = reason.unwrap_or_default().replace(file, "");
            is_refusal && modes.iter().flat_map(|it| it.causes).any(|it| reason.contains(it))
        };
        match run(file) {
            Ok(true) => {}
            Err(text) if names_cause(&text) => refused.push(*command),
            Ok(false) => wrong.push(format!("{name}, {command}: a wrong answer for {file}")),
            Err(text) => wrong.push(format!("{name}, {command}: {file}: {text:.400}")),
        }
    }
    let refused = if refused.is_empty() { "none".to_owned() } else { refused.join(", ") };
    (format!("{}: {refused}", if modes.is_empty() { "plain" } else { &name }), wrong)
}

#[test]
#[ignore = "slow"]
fn every_command_answers_rightly_or_names_the_mode_that_it_refuses() {
    let singles = MODES.iter().map(|it| vec![it]);
    let pairs =
        (1..).zip(MODES).flat_map(|(next, one)| MODES[next..].iter().map(move |it| vec![one, it]));
    let is_update = std::env::var_os("UPDATE").is_some();
    let is_whole = is_update || test_scale::is_full();
    let pairs = if is_whole { pairs.collect() } else { test_scale::sample(pairs) };
    let (folder, mut table, mut wrong) = (folder("combinations"), String::new(), Vec::new());
    for (number, modes) in [Vec::new()].into_iter().chain(singles).chain(pairs).enumerate() {
        let (refusals, failures) =
            row(&modes, &folder.join(format!("{number}.raft")).to_string_lossy());
        writeln!(table, "{refusals}").expect("a string");
        wrong.extend(failures);
    }
    let snapshot = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/combinations.txt");
    if is_update {
        fs::write(snapshot, &table).expect("written");
    }
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
    let expected = fs::read_to_string(snapshot).expect("the snapshot");
    if is_whole {
        snapbox::assert_data_eq!(table, expected);
    } else {
        for row in table.lines() {
            assert!(expected.lines().any(|it| it == row), "not in {snapshot}: {row}");
        }
    }
}
