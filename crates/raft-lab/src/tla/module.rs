//! The text of the module for TLC.

use super::spec::{Body, Entry, Id, Message, Received, SERVERS, Server, State, Step};
use scenario::{Language, Scenario};
use std::collections::BTreeSet;
use std::fmt::Write;

/// The text before the steps. The constants and variables have the names that raft.tla expects.
const HEAD: &str = r#"
EXTENDS Naturals, FiniteSets, Sequences, TLC

VARIABLES messages, elections, allLogs, currentTerm, state, votedFor, log, commitIndex,
          votesResponded, votesGranted, voterLog, nextIndex, matchIndex

\* The number of steps taken, and for each server the greatest commitIndex since it started: in
\* Figure 2 it never decreases, and raft.tla lowers it on an old message.
VARIABLES taken, committed

All == <<messages, elections, allLogs, currentTerm, state, votedFor, log, commitIndex,
         votesResponded, votesGranted, voterLog, nextIndex, matchIndex>>

Nil == "Nil"
Follower == "Follower"
Candidate == "Candidate"
Leader == "Leader"
RequestVoteRequest == "RequestVoteRequest"
RequestVoteResponse == "RequestVoteResponse"
AppendEntriesRequest == "AppendEntriesRequest"
AppendEntriesResponse == "AppendEntriesResponse"
"#;

const TAIL: &str = r#"
INSTANCE raft

\* A message is named by its fields without the history variable mlog.
Is(m, fields) == /\ DOMAIN fields \subseteq DOMAIN m
                 /\ \A field \in DOMAIN fields : m[field] = fields[field]
Sent(fields) == \E m \in DOMAIN messages : Is(m, fields)
The(fields) == CHOOSE m \in DOMAIN messages : Is(m, fields)

Equal(s) == /\ currentTerm[s.i] = s.term
            /\ state[s.i] = s.state
            /\ votedFor[s.i] = s.vote
            /\ log[s.i] = s.log
            /\ committed[s.i] = s.commit

Does(s) ==
    CASE s.do = "Restart" -> Restart(s.i)
      [] s.do = "Timeout" -> Timeout(s.i)
      [] s.do = "RequestVote" -> RequestVote(s.i, s.j)
      [] s.do = "BecomeLeader" -> BecomeLeader(s.i)
      [] s.do = "ClientRequest" -> ClientRequest(s.i, s.v)
      [] s.do = "AdvanceCommitIndex" -> AdvanceCommitIndex(s.i)
      [] s.do = "AppendEntries" -> AppendEntries(s.i, s.j)
      [] s.do = "Receive" -> Sent(s.m) /\ Receive(The(s.m))
      [] s.do = "DuplicateMessage" -> Sent(s.m) /\ DuplicateMessage(The(s.m))

Begin == Init /\ taken = 0 /\ committed = [i \in Server |-> 0]

Follow ==
    /\ taken < Len(Steps)
    /\ taken' = taken + 1
    /\ LET s == Steps[taken + 1]
       IN IF s.do = "Compare"
          THEN Equal(s) /\ UNCHANGED <<All, committed>>
          ELSE /\ Does(s)
               /\ allLogs' = allLogs \cup {log[i] : i \in Server}
               /\ committed' = [i \in Server |->
                      IF s.do = "Restart" /\ s.i = i THEN 0
                      ELSE IF committed[i] < commitIndex'[i] THEN commitIndex'[i]
                      ELSE committed[i]]

End == taken = Len(Steps) /\ UNCHANGED <<All, taken, committed>>

Behaviour == Begin /\ [][Follow \/ End]_<<All, taken, committed>>

=============================================================================
"#;

/// The module `behaviour`.
pub(super) fn text(scenario: &Scenario, steps: &[Step]) -> String {
    let mut text = String::from(
        "----------------------------- MODULE behaviour -----------------------------\n\
         \\* A run of Raft Playground as a behaviour of the unmodified raft.tla\n\
         \\* (https://github.com/ongardie/raft.tla). TLC accepts it if every step is an action\n\
         \\* of raft.tla, and if the servers stand as in the run after each record. It needs\n\
         \\* raft.tla and this behaviour.cfg beside it:\n\
         \\*     SPECIFICATION Behaviour\n\
         \\*     PROPERTY Spec\n",
    );

    let title = scenario.title.read(Language::ENGLISH);
    if !title.is_empty() {
        // Writing into a String cannot fail.
        let _ = writeln!(text, "\\* {}", title.replace(['\n', '\r'], " "));
    }
    text.push_str(HEAD);

    let names: Vec<String> = (0..SERVERS).map(name).collect();
    let client_values = steps.iter().filter_map(|step| {
        let Step::ClientRequest(_, value) = step else { return None };
        Some(*value)
    });

    let _ = writeln!(text, "\nServer == {{{}}}", names.join(", "));
    let _ = writeln!(text, "\\* 0 is the no-op of a new leader.");
    let _ = writeln!(text, "Value == 0..{}", client_values.max().unwrap_or_default());
    let _ = writeln!(text, "\nSteps == <<\n    {}\n>>", lines(steps).join(",\n    "));
    text.push_str(TAIL);
    text
}

/// The steps with the duplications that they need, and without messages that nobody receives.
fn lines(steps: &[Step]) -> Vec<String> {
    let mut lines = Vec::new();
    // The steps are read backwards. These are the messages that later steps receive.
    let mut needed: BTreeSet<Message> = BTreeSet::new();
    for step in steps.iter().rev() {
        match step {
            Step::RequestVote(message) | Step::AppendEntries(message) => {
                if needed.remove(message) {
                    let i = name(message.from);
                    let j = name(message.to);
                    let action = if matches!(message.body, Body::RequestVote { .. }) {
                        "RequestVote"
                    } else {
                        "AppendEntries"
                    };
                    lines.push(format!("[do |-> \"{action}\", i |-> {i}, j |-> {j}]"));
                }
            }
            Step::Receive(message, received) => {
                if let Received::Answered(answer) = received {
                    needed.remove(answer);
                }
                let fields = fields(message);
                lines.push(format!("[do |-> \"Receive\", m |-> {fields}]"));
                // A message that leaves the bag, and is received again later, must be duplicated first.
                let is_needed = !needed.insert(*message);
                if is_needed && *received != Received::Stays {
                    lines.push(format!("[do |-> \"DuplicateMessage\", m |-> {fields}]"));
                }
            }
            Step::Restart(i) => lines.push(server_action("Restart", *i)),
            Step::Timeout(i) => lines.push(server_action("Timeout", *i)),
            Step::BecomeLeader(i) => lines.push(server_action("BecomeLeader", *i)),
            Step::AdvanceCommitIndex(i) => lines.push(server_action("AdvanceCommitIndex", *i)),
            Step::ClientRequest(i, value) => {
                lines
                    .push(format!("[do |-> \"ClientRequest\", i |-> {}, v |-> {value}]", name(*i)));
            }
            Step::Compare(record, i, server) => lines.push(compare(*record, *i, server)),
        }
    }

    lines.reverse();
    lines
}

fn name(id: Id) -> String {
    format!("\"S{}\"", id + 1)
}

fn server_action(action: &str, i: Id) -> String {
    format!("[do |-> \"{action}\", i |-> {}]", name(i))
}

fn compare(record: u64, i: Id, server: &Server) -> String {
    let state = match server.state {
        State::Follower => "Follower",
        State::Candidate => "Candidate",
        State::Leader => "Leader",
    };
    let vote = server.voted_for.map_or("Nil".to_owned(), name);
    let log: Vec<String> = server.log.iter().map(entry).collect();
    format!(
        "[do |-> \"Compare\", record |-> {record}, i |-> {}, term |-> {}, state |-> {state}, \
         vote |-> {vote}, commit |-> {}, log |-> <<{}>>]",
        name(i),
        server.term,
        server.highest_commit,
        log.join(", ")
    )
}

fn entry(entry: &Entry) -> String {
    format!("[term |-> {}, value |-> {}]", entry.term, entry.value)
}

fn fields(message: &Message) -> String {
    let Message { from, to, term, body } = message;
    let (kind, rest) = match body {
        Body::RequestVote { last_term, last_index } => (
            "RequestVoteRequest",
            format!("mlastLogTerm |-> {last_term}, mlastLogIndex |-> {last_index}"),
        ),
        Body::Vote { granted } => {
            ("RequestVoteResponse", format!("mvoteGranted |-> {}", tla_bool(*granted)))
        }
        Body::AppendEntries { previous, previous_term, entry: sent, commit } => (
            "AppendEntriesRequest",
            format!(
                "mprevLogIndex |-> {previous}, mprevLogTerm |-> {previous_term}, \
                 mentries |-> <<{}>>, mcommitIndex |-> {commit}",
                sent.as_ref().map(entry).unwrap_or_default()
            ),
        ),
        Body::Success { matched } => {
            ("AppendEntriesResponse", format!("msuccess |-> TRUE, mmatchIndex |-> {matched}"))
        }
        Body::Failure => ("AppendEntriesResponse", "msuccess |-> FALSE".to_owned()),
    };
    format!(
        "[mtype |-> {kind}, mterm |-> {term}, msource |-> {}, mdest |-> {}, {rest}]",
        name(*from),
        name(*to)
    )
}

const fn tla_bool(value: bool) -> &'static str {
    if value { "TRUE" } else { "FALSE" }
}
