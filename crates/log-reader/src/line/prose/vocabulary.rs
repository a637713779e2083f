//! The words with which free-form lines report roles, votes and servers.

/// True if a word is in a space-separated list, ignoring case.
pub(super) fn is_in(word: &str, list: &str) -> bool {
    let list = list.as_bytes();
    let word = word.as_bytes();
    let Some(first) = word.first().map(u8::to_ascii_lowercase) else { return false };

    // The lists are in lower case, so most positions fail at their first letter.
    list.iter().enumerate().any(|(start, letter)| *letter == first && is_word_at(list, start, word))
}

/// True if the whole word of the list that starts at this byte is `word`.
fn is_word_at(list: &[u8], start: usize, word: &[u8]) -> bool {
    let end = start + word.len();
    let is_delimited =
        (start == 0 || list[start - 1] == b' ') && list.get(end).is_none_or(|byte| *byte == b' ');
    is_delimited && list.get(start..end).is_some_and(|known| known.eq_ignore_ascii_case(word))
}

/// The verbs before a new role: `became leader`.
pub(super) const BECOMES: &str = "became becomes become becoming turned turns turning turn entering enters \
    entered starts started starting elected promoted promoting demoted won assuming";

/// The verbs that need a `to` before the role: `switching to leader`, but not `changed leader`.
pub(super) const CHANGES: &str = "converted converts convert converting change changed changes changing switched \
    switches switching transitioned transitions transitioning transition stepping steps stepped reverting \
    reverts reverted moved moves moving falling falls went promoted demoted goes going";

/// The verbs before a role that has been there for some time.
pub(super) const IS: &str = "is am are now remains running acting currently";

/// The words before a claim about another server: `thinks bob is leader`.
pub(super) const BELIEVES: &str =
    "thinks believes knows sees says learns learned hears heard reports assumes considers that";

/// The words that may stand between such a verb and the role.
pub(super) const BETWEEN: &str =
    "to into as the a an new state role status down up back itself myself in";

/// The verbs of a refusal.
pub(super) const REFUSES: &str =
    "deny denies denied denying reject rejects rejected rejecting refuse refuses refused refusing";

/// The words that say that it did not happen, or not yet, or not any more.
pub(super) const NOT: &str = "not no never failed fails fail failing cannot can lost try tries trying tried want \
    wants if will would should may might could unless until when was were wait waiting \
    waits expected expects before isn wasn doesn didn whether once without need";

/// Phrases of other kinds of leadership: Kubernetes leases, and the gossip of Akka Cluster.
pub(super) const NOT_RAFT: [&[&str]; 2] = [&["leaderelection"], &["among", "reachable"]];

/// The nouns before a server's name: `node 3`.
pub(super) const SERVERS: &str = "node server peer replica raft member id me instance broker voter self \
    candidate nodeid serverid myid peerid";

/// The names of fields behind a sentence that hold the server that wrote it: `became leader, id: 1`.
pub(super) const FIELDS: &str =
    "id node server me self nodeid serverid node_id server_id raft_id replica_id";

/// The nouns before a number that names no server: `thread-7`, `term 2`.
pub(super) const OTHERS: &str = "t term thread worker pool goroutine v version level shard epoch line pid tid seq \
    index idx log exec executor port round attempt timeout after of with has got actors actor ms size count task \
    http nio grpc test req request group region partition replexec conn replcoord space part \
    stdout stderr core cpu at entry entries commit step job main partitions rpc timer scheduler eventloop dispatcher netty \
    time tick ticks";

/// Those of them that name a thread.
pub(super) const THREADS: &str = "thread worker goroutine exec executor actor actors";

/// The words that may stand between a vote and the server that gets it.
pub(super) const FOR: &str = "for to the its a node server peer replica member candidate given goes granted vote \
    msgvote id";

/// The words before a verb that are no names of servers, although they may stand where names do.
pub(super) const NO_NAMES: &str = "info warn warning error debug trace notice fatal inf wrn dbg err log raft node \
    server i we you it he she they has have had just and or the a an successfully election consensus peer replica \
    state role main then now self me my our your their new old current to is are was become candidate leader \
    follower core module member process this that timeout votes vote out manager service cluster system app \
    thread timer heartbeat rpc store storage network config test result finally again also already only still \
    status event message update change changed won win lost after before when while machine instance majority quorum \
    raft-atomix";

/// The log levels.
pub(super) const LEVELS: &str = "trace debug info notice warn warning error fatal dbg inf wrn err";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_log_level_can_name_a_server() {
        for level in LEVELS.split(' ') {
            assert!(is_in(level, NO_NAMES), "{level}");
        }
    }
}
