//! The answers about a table of logs, in sentences and as runs with notes.

use super::voters;
use raft::{LogPosition, NodeId, NodeSet};
use scenario::typography::{comma, join};
use scenario::{Language, Moment, Scenario, Text, key, text};
use sim::table::{Impossibility, Leadership, Logs, Vote, row};
use sim::{RoleKind, Run, Script, Settings, Time, World};
use sim_search::{LogQuestions, LossAnswer, Occurrence, Unsupported, Witness};

/// The reason why a table cannot occur.
#[must_use]
pub fn flaw(logs: &Logs, flaw: Impossibility, language: Language) -> String {
    let term = |id: NodeId, index: usize| logs.of(id).get(index - 1).copied().unwrap_or_default();
    match flaw {
        Impossibility::Decreases(server, index) => {
            let before = term(server, index - 1);
            let term = term(server, index);
            text!(
                language,
                "flaw-decreases",
                server = server,
                term = term,
                before = before,
                index = index
            )
        }
        Impossibility::Mismatch([server, other], index, earlier) => {
            let term = term(server, index);
            text!(
                language,
                "flaw-mismatch",
                server = server,
                other = other,
                term = term,
                index = index,
                earlier = earlier
            )
        }
        Impossibility::StartsTwice(term, [(server, index), (other, later)]) => {
            text!(
                language,
                "flaw-starts-twice",
                term = term,
                server = server,
                index = index,
                other = other,
                later = later
            )
        }
        Impossibility::NoWinner(term) => text!(language, "flaw-no-winner", term = term),
        Impossibility::TermsTooLow(term) => text!(language, "flaw-terms-too-low", term = term),
        Impossibility::TermBelowLog(server) => text!(language, "flaw-term-below", server = server),
        Impossibility::NoMajority(term) => text!(language, "flaw-no-majority", term = term),
        Impossibility::NeedsLaterTerm(term) => text!(language, "flaw-later-term", term = term),
        Impossibility::Commands([server, other], index) => {
            text!(language, "flaw-commands", server = server, other = other, index = index)
        }
        Impossibility::LeaderLacks([server, other], index) => {
            text!(language, "flaw-leader-lacks", server = server, other = other, index = index)
        }
        Impossibility::NotElected(server, term) => {
            text!(language, "flaw-not-elected", server = server, term = term)
        }
        Impossibility::NotCommitted(server, index) => {
            text!(language, "flaw-not-committed", server = server, index = index)
        }
    }
}

/// The answer to whether a table can occur.
#[must_use]
pub fn occurrence(question: &LogQuestions<'_>, answer: &Occurrence, language: Language) -> String {
    let logs = &question.table().logs;
    match answer {
        // The present logs may be possible, as after a repair.
        Occurrence::Impossible(why) if *logs != question.logs => {
            join([text!(language, "table-start-impossible"), &flaw(logs, *why, language)])
        }
        Occurrence::Possible(witness)
            if witness.leaderships.last().is_some_and(|(_, it)| logs.highest() < it.term) =>
        {
            text!(language, "table-possible-later", term = logs.highest())
        }
        Occurrence::Possible(_) => text!(language, "table-possible").to_owned(),
        Occurrence::Impossible(why) if why.depends_on_size() => {
            let verdict = text!(language, "table-impossible-with", count = logs.0.len());
            let larger = question.larger_cluster().map(|(count, log)| {
                let log = log.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
                match log.is_empty() {
                    true => text!(language, "table-possible-with", count = count),
                    false => {
                        text!(language, "table-possible-with-copies", count = count, log = log)
                    }
                }
            });
            let all = [verdict, flaw(logs, *why, language)].into_iter().chain(larger);
            join(all)
        }
        Occurrence::Impossible(why) => {
            let verdict = text!(language, "table-impossible");
            let size = text!(language, "table-any-size");
            join([verdict, &flaw(logs, *why, language), size])
        }
        Occurrence::Unknown => text!(language, "table-unknown").to_owned(),
    }
}

fn names(servers: NodeSet) -> String {
    let names: Vec<String> = servers.iter().map(|id| id.to_string()).collect();
    names.join(", ")
}

/// The followers whose logs can occur beside the leader's, and those whose logs cannot, if the whole table cannot.
#[must_use]
pub fn followers(
    question: &LogQuestions<'_>,
    answer: &Occurrence,
    language: Language,
) -> Vec<String> {
    let all =
        if matches!(answer, Occurrence::Impossible(_)) { question.followers() } else { Vec::new() };
    let line = |(server, answer): &(NodeId, Occurrence)| match answer {
        Occurrence::Possible(_) => text!(language, "table-follower-possible", server = server),
        Occurrence::Impossible(why) => {
            let verdict = text!(language, "table-follower-impossible", server = server);
            join([verdict, flaw(&question.table().logs, *why, language)])
        }
        Occurrence::Unknown => text!(language, "table-follower-unknown", server = server),
    };
    if all.len() < 2 {
        return Vec::new();
    }
    all.iter().map(line).collect()
}

/// The facts that the answers about a table take for granted.
#[must_use]
pub fn assumptions(question: &LogQuestions<'_>, answer: &Occurrence, language: Language) -> String {
    let table = question.table();
    let all = question.logs.servers();
    let leads =
        |id: NodeId| text!(language, "assumes-leader", server = id, term = table.terms[row(id)]);
    let sentences = [
        Some(text!(language, "assumes-size", count = all.len())),
        matches!(answer, Occurrence::Possible(_))
            .then(|| text!(language, "assumes-larger").to_owned()),
        table.leader.map(leads),
        table
            .commit_indexes
            .iter()
            .any(|it| 0 < *it)
            .then(|| text!(language, "assumes-commits").to_owned()),
    ];
    join(sentences.into_iter().flatten().chain(server_assumptions(question.world(), language)))
}

/// The remark of a run whose unknown logs start empty.
#[must_use]
pub fn unknown_logs(settings: &Settings, language: Language) -> Option<String> {
    let unknown = settings.start.unknown().intersection(settings.all_servers());
    (!unknown.is_empty()).then(|| text!(language, "table-unknown-badge", servers = names(unknown)))
}

/// An election that a table needs, and that its leader cannot win.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedElection {
    /// A server with the leader's log.
    pub candidate: NodeId,
    /// The servers that may have voted for it.
    pub voters: NodeSet,
    /// The explanation.
    pub sentence: String,
    /// The other servers' votes, as in [`votes`].
    pub votes: Vec<(bool, String, &'static str)>,
}

/// The election that shows why a table cannot occur, if there is one.
#[must_use]
pub fn failed_election(
    question: &LogQuestions<'_>,
    answer: &Occurrence,
    language: Language,
) -> Option<FailedElection> {
    let Occurrence::Impossible(flaw) = answer else { return None };
    let logs = &question.table().logs;
    let (candidate, before) = logs.failed_election(*flaw)?;
    let all = logs.servers();
    let voters = before.voters(candidate, logs.servers());
    let is_copy = |id: &NodeId| *id != candidate && logs.of(*id) != before.of(*id);
    let copies: NodeSet = all.iter().filter(is_copy).collect();
    let copied = (true, copies.to_string(), text!(language, "elect-copy"));
    let others = votes_of(all.without(copies), &before, candidate, language);
    Some(FailedElection {
        candidate,
        voters,
        sentence: text!(
            language,
            "elect-failed",
            term = logs.highest(),
            server = candidate,
            count = voters.len(),
            all = all.len(),
            servers = names(all.without(voters))
        ),
        votes: if copies.is_empty() {
            others
        } else {
            [copied].into_iter().chain(others).collect()
        },
    })
}

/// The reason why the logs alone do not answer.
#[must_use]
pub fn unsupported(reason: Unsupported, language: Language) -> &'static str {
    language.text(match reason {
        Unsupported::ImpossibleStart => key!("unsupported-start"),
        Unsupported::UnknownLogs => key!("unsupported-unknown"),
        Unsupported::RuleOff => key!("unsupported-rule"),
        Unsupported::Edited => key!("unsupported-edit"),
        Unsupported::DamagedDisk => key!("unsupported-disk"),
        Unsupported::Membership => key!("unsupported-members"),
        Unsupported::Snapshot => key!("unsupported-snapshot"),
        Unsupported::Paxos => key!("unsupported-paxos"),
        Unsupported::Program => key!("unsupported-program"),
    })
}

/// The answer to whether a server can be elected.
#[must_use]
pub fn election(question: &LogQuestions<'_>, server: NodeId, language: Language) -> String {
    let LogQuestions { logs, up, .. } = question;
    if !up.contains(server) {
        return text!(language, "elect-stays-down", server = server);
    }
    let Some(can_win) = question.can_be_elected(server) else {
        return text!(language, "elect-depends", server = server);
    };
    let count = logs.voters(server, *up).len();
    let all = logs.0.len();
    let line = if can_win { key!("elect-yes") } else { key!("elect-no") };
    let last = match logs.of(server).last() {
        Some(term) => text!(language, "elect-last", term = term, index = logs.of(server).len()),
        None => text!(language, "elect-empty").to_owned(),
    };
    let answer = language.format(line, &[("server", &server), ("count", &count), ("all", &all)]);
    if question.unknown_logs().contains(server) { answer } else { join([answer, last]) }
}

/// The other servers' votes for a candidate, by reason: true if granted, the servers, and the reason.
#[must_use]
pub fn votes(
    LogQuestions { logs, up, .. }: &LogQuestions<'_>,
    candidate: NodeId,
    language: Language,
) -> Vec<(bool, String, &'static str)> {
    if !up.contains(candidate) {
        return Vec::new();
    }
    let down = Some(logs.servers().without(*up)).filter(|it| !it.is_empty());
    let down = down.map(|it| (false, it.to_string(), text!(language, "elect-down")));
    votes_of(*up, logs, candidate, language).into_iter().chain(down).collect()
}

fn votes_of(
    servers: NodeSet,
    logs: &Logs,
    candidate: NodeId,
    language: Language,
) -> Vec<(bool, String, &'static str)> {
    let group = |vote: Vote| {
        let voters: NodeSet = servers
            .iter()
            .filter(|id| *id != candidate && logs.vote(candidate, *id) == vote)
            .collect();
        let (is_granted, line) = match vote {
            Vote::LowerTerm => (true, key!("elect-lower")),
            Vote::NotLonger => (true, key!("elect-not-longer")),
            Vote::Longer => (false, key!("elect-longer")),
            Vote::HigherTerm => (false, key!("elect-higher")),
        };
        (!voters.is_empty()).then(|| (is_granted, voters.to_string(), language.text(line)))
    };
    Vote::ALL.into_iter().filter_map(group).collect()
}

/// The answer that a committed entry cannot be lost.
#[must_use]
pub fn committed(
    server: NodeId,
    LogPosition { index, term }: LogPosition,
    language: Language,
) -> String {
    let entry = text!(language, "fate-entry", server = server, index = index, term = term);
    text!(language, "fate-committed", entry = entry)
}

/// The answer to whether an entry can still be lost.
#[must_use]
pub fn fate(
    question: &LogQuestions<'_>,
    (server, index): (NodeId, usize),
    answer: &LossAnswer,
    language: Language,
) -> String {
    let term = question.logs.of(server).get(index - 1).copied().unwrap_or_default();
    let entry = text!(language, "fate-entry", server = server, index = index, term = term);
    let (first, more) = match answer {
        LossAnswer::Committed => (text!(language, "fate-committed", entry = entry), None),
        LossAnswer::Safe => (text!(language, "fate-safe", entry = entry), None),
        LossAnswer::NoQuorum => (text!(language, "fate-no-quorum", entry = entry), None),
        LossAnswer::OnlyDown => (text!(language, "fate-only-down", entry = entry), None),
        LossAnswer::Lost(witness) => {
            let leader =
                witness.leaderships.last().map(|(_, it)| it.leader.to_string()).unwrap_or_default();
            let first = match witness.leaderships.len() - 1 {
                0 => text!(language, "fate-lost", entry = entry, leader = leader),
                count => {
                    let lost = text!(
                        language,
                        "fate-lost-later",
                        entry = entry,
                        leader = leader,
                        count = count
                    );
                    // One election overwrites the entry with any batch size.
                    if witness.limits_batch {
                        join([&lost, text!(language, "fate-batch")])
                    } else {
                        lost
                    }
                }
            };
            let has_unknown = !question.unknown_logs().intersection(question.up).is_empty();
            let first =
                if has_unknown { join([&first, text!(language, "fate-if-empty")]) } else { first };
            (first, witness.skips_noop.then(|| text!(language, "fate-no-noop")))
        }
        LossAnswer::Unknown => {
            let busy = (!question.is_at_rest()).then(|| text!(language, "fate-not-at-rest"));
            let busy = busy
                .or((!question.unknown_logs().is_empty())
                    .then(|| text!(language, "fate-unknown-logs")));
            (
                text!(language, "fate-unknown", entry = entry),
                question.unsupported().map(|it| unsupported(it, language)).or(busy),
            )
        }
    };
    join([first.as_str(), more.unwrap_or_default()])
}

/// The work of one leader.
#[must_use]
pub fn leadership_text(leadership: &Leadership, language: Language) -> String {
    reign_with_votes(leadership, "", language)
}

fn reign_with_votes(leadership: &Leadership, votes: &str, language: Language) -> String {
    let wins = text!(language, "witness-wins", server = leadership.leader, term = leadership.term);
    let mut lines = vec![wins, votes.to_owned()];
    match leadership.appends {
        0 => {}
        1 => lines.push(text!(language, "witness-appends.one").to_owned()),
        count => lines.push(text!(language, "witness-appends", count = count)),
    }
    let copies: Vec<String> = leadership
        .copies
        .iter()
        .map(|it| text!(language, "witness-copy", server = it.0, index = it.1))
        .collect();
    lines.extend(
        (!copies.is_empty())
            .then(|| text!(language, "witness-copies", copies = copies.join(comma(language)))),
    );
    lines.extend(
        (0 < leadership.commits)
            .then(|| text!(language, "witness-commits", index = leadership.commits)),
    );
    join(lines)
}

/// A witness as a scenario with a note for each leader, between a first note and a last sentence.
#[must_use]
pub fn scenario(witness: Witness, texts: &[String; 3], language: Language) -> Scenario {
    let mut run = Run::new(&witness.script);
    let mut notes = Vec::new();
    for (at, leadership) in &witness.leaderships {
        let mut votes = String::new();
        while let Some(record) = run.step(&witness.script, *at) {
            let has_won = record.consequences.role_change.is_some_and(|change| {
                change.to == RoleKind::Leader && change.term.0 == leadership.term
            });
            if has_won {
                votes = voters::sentences(run.world(), leadership.leader, language);
            }
        }
        notes.push((*at, reign_with_votes(leadership, &votes, language)));
    }
    let end = notes.last().map_or(witness.start, |it| it.0);
    with_narration(witness.script, (witness.start, &notes, end), texts, language)
}

/// A script with a title, a first note, these notes and a last sentence.
#[must_use]
pub fn with_narration(
    script: Script,
    (begin, notes, end): (Time, &[(Time, String)], Time),
    [title, first, last]: &[String; 3],
    language: Language,
) -> Scenario {
    let title = Text::default().with(language, title);
    let mut scenario = Scenario { title, script, ..Scenario::default() };
    let notes = notes.iter().map(|(at, note)| (*at, note));
    for (at, note) in [(begin, first)].into_iter().chain(notes).chain([(end, last)]) {
        scenario.add_note(Moment::new(at), language, note);
    }
    scenario.end = scenario.default_end();
    scenario
}

/// The assumptions about servers that stay down, and about unknown logs.
#[must_use]
pub fn server_assumptions(world: &World, language: Language) -> Vec<String> {
    let down = world.stay_down();
    let unknown = world.settings().start.unknown().intersection(world.all_servers());
    let line = |(line, servers): (_, NodeSet)| {
        (!servers.is_empty()).then(|| language.format(line, &[("servers", &names(servers))]))
    };
    [(key!("assumes-down"), down), (key!("assumes-unknown"), unknown)]
        .into_iter()
        .filter_map(line)
        .collect()
}
