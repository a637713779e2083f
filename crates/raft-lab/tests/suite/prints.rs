//! Our own runs, printed as other programs print theirs, are judged as the engine judges them.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use log_reader::{Assumption, Log, Options, StateAt, Trace};
use playback::messages::warnings;
use sim::{Property, RoleKind};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The log of a run, as `raft-lab trace --json -` writes it.
fn log_of(run: &str) -> Trace {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    command.args(["trace", "--json", "-"]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(run.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{run}");
    Trace::read(String::from_utf8(output.stdout).unwrap(), &[], None)
}

/// A run with random faults.
fn storm(seed: u64) -> String {
    let servers = 3 + seed % 3 * 2;
    format!(
        "raft-scenario 1\nservers {servers}\nseed {seed}\n\nat 50ms trouble 60ms crashes links messages\n\
         at 400ms put x 1\nat 4s calm\nat 5s put x 2\n"
    )
}

fn runs_in(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            runs_in(&path, found);
        } else if path.extension().is_some_and(|it| it == "raft") {
            found.push(path);
        }
    }
}

/// A way to print the new role or the vote of a server.
type Print = fn(&StateAt, Option<u8>) -> String;

/// The word for a role; none for servers that are down.
fn role(role: RoleKind) -> Option<&'static str> {
    match role {
        RoleKind::Down => None,
        RoleKind::Learner => Some("learner"),
        RoleKind::Follower => Some("follower"),
        RoleKind::PreCandidate => Some("pre-candidate"),
        RoleKind::Candidate => Some("candidate"),
        RoleKind::Leader => Some("leader"),
    }
}

const PRINTS: [(&str, Print); 5] = [
    ("etcd", |it, vote| {
        let (id, term) = (0xaa00 + u32::from(it.server.number()), it.state.term);
        match vote {
            Some(vote) => {
                let vote = 0xaa00 + u32::from(vote);
                format!(
                    "{id:x} [logterm: 1, index: 3, vote: 0] cast MsgVote for {vote:x} [logterm: 1, index: 3] at term {term}"
                )
            }
            None => format!("{id:x} became {} at term {term}", role(it.state.role).unwrap()),
        }
    }),
    ("TiKV", |it, vote| {
        let (id, term) = (it.server.number(), it.state.term);
        let text = match vote {
            Some(vote) => format!(
                "[logterm: 1, index: 3, vote: 0] cast vote for {vote} [logterm: 1, index: 3] at term {term}"
            ),
            None => format!("became {} at term {term}", role(it.state.role).unwrap()),
        };
        format!(
            "[INFO] [raft.rs:1530] [\"{text}\"] [\"msg type\"=MsgRequestVote] [term={term}] [raft_id={id}] [region_id=7]"
        )
    }),
    ("a student's print", |it, vote| match vote {
        Some(vote) => format!("{} votes for S{vote} in term {}", it.server, it.state.term),
        None => {
            let role = role(it.state.role).unwrap();
            format!("{} became {role} in term {}", it.server, it.state.term)
        }
    }),
    ("slog", |it, vote| {
        let (id, term) = (it.server.number(), it.state.term);
        match vote {
            Some(vote) => format!(r#"{{"msg":"voted for node {vote}","node":{id},"term":{term}}}"#),
            None => {
                let role = role(it.state.role).unwrap();
                format!(r#"{{"msg":"became {role}","node":{id},"term":{term}}}"#)
            }
        }
    }),
    ("a column of terms", |it, vote| match vote {
        Some(vote) => format!(
            "T{:04} VOTE {} grants S{vote}, for T{}",
            it.state.term.0, it.server, it.state.term
        ),
        None => {
            let role = role(it.state.role).unwrap();
            format!(
                "T{:04} ROLE {} converting to {role}, for T{}",
                it.state.term.0, it.server, it.state.term
            )
        }
    }),
];

/// Lines that stand between those of Raft in any log.
const NOISE: [&str; 6] = [
    "listening on 127.0.0.1:9000",
    "got a heartbeat from the leader 2 of term 99",
    "rejected a vote request from S3, its term 1 is older",
    "applied 17 entries in 3ms",
    "lost the connection to the leader, will retry",
    "snapshot done",
];

/// The properties that roles, terms and votes can break.
const TOLD: [Property; 3] =
    [Property::ElectionSafety, Property::OneVotePerTerm, Property::MonotonicTerm];

/// The run in the words of a program, with noise between.
fn printed(log: &Trace, print: Print) -> String {
    let mut text = String::new();
    for record in 1..=log.record_count() {
        let now = log.state_at_record(record).unwrap();
        let before = log.state(now.server, record - 1).map(|before| before.state);
        let is_new = before.is_none_or(|it| (it.role, it.term) != (now.state.role, now.state.term));
        let vote = now.state.vote.filter(|vote| *vote != now.server);
        let votes = vote.filter(|_| {
            before.is_none_or(|it| (it.vote, it.term) != (now.state.vote, now.state.term))
        });
        let time = format!("{:09}", now.time.0);
        if is_new && role(now.state.role).is_some() {
            text += &format!("{time} {}\n", print(now, None));
        }
        if let Some(vote) = votes {
            text += &format!("{time} {}\n", print(now, Some(vote.number())));
        }
        if record % 7 == 0 {
            text += &format!("{time} {}\n", NOISE[(record / 7) as usize % NOISE.len()]);
        }
    }
    text
}

/// The ends of the lines with which a server can lead a term without the votes of a majority.
const MINORITY_WINS: [&str; 4] =
    [" role leader\n", " off counts-vote\n", " off wins-election\n", " off reverts-to-follower\n"];

#[test]
#[ignore = "slow"]
fn a_run_is_judged_alike_in_the_words_of_any_program() {
    let mut runs = Vec::new();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../scenario");
    for part in ["lessons", "corpus"] {
        runs_in(&folder.join(part), &mut runs);
    }
    runs.sort();
    let runs = runs.iter().map(|run| std::fs::read_to_string(run).unwrap());
    let (mut violation_count, mut leaders) = (0, 0);
    for run in test_scale::sample(runs.chain((1..30).map(storm))) {
        let log = log_of(&run);
        let told = |trace: &Trace| -> Vec<Property> {
            let all = || trace.violations().iter().map(|violation| violation.violation.property);
            TOLD.into_iter().filter(|it| all().any(|property| property == *it)).collect()
        };
        let own = told(&log);
        // A crash may forget a term that was not on the disk. Without a word of the crash it looks like a fault.
        let forgets =
            (1..=log.record_count()).any(|it| log.state_at_record(it).is_some_and(|it| it.starts));
        violation_count += usize::from(!own.is_empty());
        leaders += log.leaders().len();
        for (name, print) in PRINTS {
            let text = printed(&log, print);
            let read = Trace::read(text.clone(), &[], None);
            let accused = told(&read);
            let about = format!("{name}: {own:?}, read {accused:?}\n{run}\n{text}");
            let is_right =
                |it: &Property| own.contains(it) || forgets && *it == Property::MonotonicTerm;
            assert!(accused.iter().all(is_right), "{about}");
            // Servers that all lose their terms in a crash look like a new run, until that is ruled out.
            // So do two leaders without a common voter, which need a win without a majority. They must get a
            // warning at least.
            let lacks_majority = MINORITY_WINS.iter().any(|line| run.contains(line));
            let is_split = lacks_majority && own.contains(&Property::ElectionSafety);
            assert!(
                !is_split || !accused.is_empty() || warnings(&read).next().is_some(),
                "{about}"
            );
            let assumed = if forgets || is_split { vec![Assumption::OneRun] } else { Vec::new() };
            let mut whole = Log::new(&[""], Options { assumed, ..Options::default() });
            whole.push(0, &text);
            let read = &whole.clusters()[0];
            let accused = told(read);
            assert!(accused.iter().all(is_right), "{about}");
            // Election Safety must be found broken, under this name or that of the crash behind it.
            let is_planted = own.contains(&Property::ElectionSafety);
            assert!(!is_planted || !accused.is_empty(), "{about}");
            assert_eq!(read.leaders().len(), log.leaders().len(), "{about}");
        }
    }
    assert!(test_scale::count(200) < leaders as u64, "{leaders} leaders");
    if test_scale::is_full() {
        assert!(2 < violation_count, "{violation_count} runs with a violation");
    }
}
