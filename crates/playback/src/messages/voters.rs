//! The votes that won an election, in words.

use raft::{Index, Node, NodeId, Term};
use scenario::typography::{comma, join};
use scenario::{Language, text};
use sim::{Server, World};

/// The sentences about the voters of a leader that has just won, and their logs. Empty if it needed no other vote.
pub(super) fn sentences(world: &World, leader: NodeId, language: Language) -> String {
    let Some(winner) = world.server(leader).map(Server::node) else { return String::new() };
    let term = winner.current_term();
    let own_end = log_end(winner, term);
    let mut voters = Vec::new();
    let mut is_most_up_to_date = true;
    for node in world.servers().iter().map(Server::node) {
        let has_voted = node.current_term() == term && node.voted_for() == Some(leader);
        if has_voted && node.id() != leader {
            let end = log_end(node, term);
            is_most_up_to_date &= end <= own_end;
            voters.push(format!("{} ({})", node.id(), position(end, language)));
        }
    }
    if voters.is_empty() {
        return String::new();
    }

    let own_log = if own_end.1 == Index::ZERO {
        text!(language, "witness-log-empty").to_owned()
    } else {
        text!(language, "witness-log", position = position(own_end, language))
    };
    let votes = text!(language, "witness-votes", voters = voters.join(comma(language)));
    // With a rule disabled, a server may vote for a worse log than its own.
    let reason = if is_most_up_to_date { text!(language, "witness-votes-why") } else { "" };
    join([&own_log, &votes, reason])
}

/// The last entry before this term, in the order in which voters compare logs.
fn log_end(node: &Node, election: Term) -> (Term, Index) {
    let log = node.log();
    let mut index = log.last_index();
    while Index::ZERO < index && log.term_at(index) == Some(election) {
        index.0 -= 1;
    }
    (log.term_at(index).unwrap_or_default(), index)
}

fn position((term, index): (Term, Index), language: Language) -> String {
    if index == Index::ZERO {
        text!(language, "witness-position-empty").to_owned()
    } else {
        text!(language, "witness-position", index = index, term = term)
    }
}
