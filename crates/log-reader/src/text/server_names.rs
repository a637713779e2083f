//! The form of names that end in a number, as those of servers and of threads do.

use crate::text::words::is_one_of;

/// The words that mark a name as a server's: `S3`, `host-2`, `etcd0`.
const NOUNS: &[&str] = &[
    "s", "n", "r", "node", "server", "srv", "peer", "replica", "raft", "member", "instance",
    "broker", "voter", "host", "machine", "pod", "vm", "store", "etcd", "consul", "vault", "nomad",
    "nats", "kafka", "tikv", "keeper",
];

/// Splits a name into its prefix and the number at its end.
pub(crate) fn numbered(name: &str) -> (&str, Option<u64>) {
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    let (before, number) = name.split_at(name.len() - digits);
    (before, number.parse().ok())
}

/// The word before the number at the end of a name: `node` in `raft-node-2`.
pub(crate) fn last_noun(name: &str) -> &str {
    let compound = numbered(name).0.trim_end_matches(['-', '_', ':', '.', '#']);
    compound.rsplit(['-', '_']).next().unwrap_or(compound)
}

/// True for a word with a number at its end, as threads have, and false for an address or a hash.
pub(crate) fn is_numbered_word(word: &str) -> bool {
    let (prefix, number) = numbered(word);
    let is_hash = word.len() > 5 && word.bytes().all(|it| it.is_ascii_hexdigit() || it == b'-');
    number.is_some() && prefix.starts_with(char::is_alphabetic) && !prefix.contains(':') && !is_hash
}

/// True if a name says that it is a server's: `S1`, `raft-node-2`, `KVServer3`.
pub(crate) fn has_server_noun(name: &str) -> bool {
    let noun = last_noun(name);
    let last_word = &noun[noun.rfind(char::is_uppercase).unwrap_or(0)..];
    is_one_of(noun, NOUNS) || is_one_of(last_word, NOUNS) && last_word.len() > 1
}

/// True if a part of a name means a pool of threads: `io-2`, `grpc-server-2`.
pub(crate) fn names_thread_pool(name: &str) -> bool {
    const POOLS: &[&str] = &["grpc", "rpc", "http", "https", "netty", "nio", "io", "tcp", "thread"];
    numbered(name).0.split(['-', '_']).any(|part| is_one_of(part, POOLS))
}

/// True for a server's noun with a letter in place of the number: `node-a`, `NodeB`.
pub(crate) fn is_lettered_server(name: &str) -> bool {
    let Some(rest) = name.strip_suffix(|it: char| it.is_ascii_alphabetic()) else { return false };
    let noun = match rest.strip_suffix(['-', '_']) {
        Some(noun) => noun,
        None if rest.ends_with(char::is_lowercase) && name.ends_with(char::is_uppercase) => rest,
        None => return false,
    };
    noun.len() > 1 && is_one_of(noun, NOUNS)
}
