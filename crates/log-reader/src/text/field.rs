//! The fields of a line, by the names that programs give them.

use sim::RoleKind;

/// A field of a line that says something about a server or its cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
    /// The time, in some unit.
    Time,
    /// The server that the line is about.
    Server,
    /// The role, or that the server is down.
    Role,
    /// `currentTerm`.
    Term,
    /// `votedFor`.
    Vote,
    /// `commitIndex`.
    Commit,
    /// `lastApplied`.
    Applied,
    /// The entries of the log, or how many there are.
    Log,
    /// The index of the first entry in [`Field::Log`].
    FirstIndex,
    /// True if the server starts, and has lost what was in its memory.
    Start,
    /// True if the server stops.
    Stop,
    /// The cluster, where a process serves several.
    Group,
    /// The server that this one takes for the leader.
    Leader,
}

/// The names of clusters that one process serves, and of known leaders, without capitals, `_` and `-`.
const OTHERS: &[(&str, Field)] = &[
    ("group", Field::Group),
    ("groupid", Field::Group),
    ("raftgroup", Field::Group),
    ("raftgroupid", Field::Group),
    ("regionid", Field::Group),
    ("region", Field::Group),
    ("rangeid", Field::Group),
    ("range", Field::Group),
    ("channel", Field::Group),
    ("shard", Field::Group),
    ("shardid", Field::Group),
    ("partition", Field::Group),
    ("partitionid", Field::Group),
    ("tablet", Field::Group),
    ("tabletid", Field::Group),
    ("queue", Field::Group),
    ("cluster", Field::Group),
    ("clusterid", Field::Group),
    ("leader", Field::Leader),
    ("leaderid", Field::Leader),
    ("currentleader", Field::Leader),
];

/// The names of each field, without capitals, `_` and `-`.
const NAMES: &[(&str, Field)] = &[
    // Names of the documented format stand first: nearly every line has them.
    ("t", Field::Time),
    ("node", Field::Server),
    ("role", Field::Role),
    // The term of a message may stand beside the server's own.
    ("currentterm", Field::Term),
    ("term", Field::Term),
    ("vote", Field::Vote),
    ("log", Field::Log),
    ("commit", Field::Commit),
    ("applied", Field::Applied),
    ("time", Field::Time),
    ("ts", Field::Time),
    ("timestamp", Field::Time),
    ("@timestamp", Field::Time),
    ("at", Field::Time),
    // The unit at the end counts: see `Unit::of_name`.
    ("tms", Field::Time),
    ("tus", Field::Time),
    ("tns", Field::Time),
    ("timems", Field::Time),
    ("timeus", Field::Time),
    ("timens", Field::Time),
    ("server", Field::Server),
    ("id", Field::Server),
    ("nid", Field::Server),
    ("nodeid", Field::Server),
    ("serverid", Field::Server),
    ("raftid", Field::Server),
    ("me", Field::Server),
    ("peer", Field::Server),
    ("replica", Field::Server),
    ("self", Field::Server),
    ("localid", Field::Server),
    ("myid", Field::Server),
    ("state", Field::Role),
    ("standing", Field::Role),
    ("status", Field::Role),
    ("epoch", Field::Term),
    ("votedfor", Field::Vote),
    ("commitindex", Field::Commit),
    ("committed", Field::Commit),
    ("lastapplied", Field::Applied),
    ("appliedindex", Field::Applied),
    ("entries", Field::Log),
    ("lastindex", Field::Log),
    ("lastlogindex", Field::Log),
    ("loglength", Field::Log),
    ("loglen", Field::Log),
    ("from", Field::FirstIndex),
    ("start", Field::Start),
    ("starts", Field::Start),
    ("restart", Field::Start),
    ("stop", Field::Stop),
    ("crash", Field::Stop),
    ("killed", Field::Stop),
];

/// The number of names of the documented format.
const DOCUMENTED: usize = 9;
/// The longest name above.
const LONGEST: usize = 16;

impl Field {
    /// The field of this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ranked(name).map(|(field, _)| field)
    }

    /// The name in a pattern: `{term}`.
    #[must_use]
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Time => "time",
            Self::Server => "server",
            Self::Role => "role",
            Self::Term => "term",
            Self::Vote => "vote",
            Self::Commit => "commit",
            Self::Applied => "applied",
            Self::Log => "log",
            Self::FirstIndex => "from",
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Group => "group",
            Self::Leader => "leader",
        }
    }

    /// The rank of `currentTerm` among the names.
    pub(crate) const CURRENT_TERM: usize = 3;

    /// The field of this name, and its rank among the names. A lower rank takes precedence.
    pub(crate) fn ranked(name: &str) -> Option<(Self, usize)> {
        // Nearly every field has one of the documented names, spelled as here.
        if let Some(rank) = NAMES[..DOCUMENTED].iter().position(|(known, _)| *known == name) {
            return Some((NAMES[rank].1, rank));
        }

        let mut buffer = [0_u8; LONGEST];
        let mut length = 0;
        for byte in name.bytes().filter(|byte| !matches!(byte, b'_' | b'-' | b'.')) {
            *buffer.get_mut(length)? = byte.to_ascii_lowercase();
            length += 1;
        }
        let normalized = &buffer[..length];

        if let Some(rank) = NAMES.iter().position(|(known, _)| known.as_bytes() == normalized) {
            return Some((NAMES[rank].1, rank));
        }
        let rank = OTHERS.iter().position(|(known, _)| known.as_bytes() == normalized)?;
        Some((OTHERS[rank].1, rank))
    }
}

/// The words for roles. A word counts if it ends with one of these, such as `StateLeader`; so the longer
/// come first.
const ROLES: &[(&str, RoleKind)] = &[
    ("precandidate", RoleKind::PreCandidate),
    ("candidate", RoleKind::Candidate),
    ("leader", RoleKind::Leader),
    ("primary", RoleKind::Leader),
    ("follower", RoleKind::Follower),
    ("secondary", RoleKind::Follower),
    ("learner", RoleKind::Learner),
    ("observer", RoleKind::Learner),
    ("down", RoleKind::Down),
    ("dead", RoleKind::Down),
    ("crashed", RoleKind::Down),
    ("killed", RoleKind::Down),
    ("stopped", RoleKind::Down),
];

/// The role that a word names: `Leader`, `StateLeader`, `PRE_CANDIDATE`.
pub(crate) fn role(word: &str) -> Option<RoleKind> {
    let exact = ROLES.iter().find(|(name, _)| *name == word);
    let (_, role) =
        exact.or_else(|| ROLES.iter().find(|(name, _)| ends_with_letters(word, name)))?;
    Some(*role)
}

/// True if the last letters of a word are those of `name`, ignoring case and all other characters.
fn ends_with_letters(word: &str, name: &str) -> bool {
    let mut letters = word.bytes().rev().filter(u8::is_ascii_alphabetic);
    name.bytes()
        .rev()
        .all(|byte| letters.next().is_some_and(|letter| letter.eq_ignore_ascii_case(&byte)))
}

/// The role that a word of a sentence names: `Leader`, `StateLeader`, `ROLE_LEADER`, `CandidateState`, but
/// not `cheerleader` or `leadership`.
pub(crate) fn role_word(word: &str) -> Option<RoleKind> {
    let word = ROLE_SUFFIXES.iter().find_map(|suffix| without_suffix(word, suffix)).unwrap_or(word);
    let (_, role) =
        ROLES.iter().find(|(name, _)| is_spelling_of(word, name) || is_last_part(word, name))?;
    Some(*role)
}

/// True if a word is `name`, apart from capitals, `-` and `_`.
pub(crate) fn is_spelling_of(word: &str, name: &str) -> bool {
    let letters = word.bytes().filter(|letter| !matches!(letter, b'-' | b'_'));
    letters.map(|letter| letter.to_ascii_lowercase()).eq(name.bytes())
}

/// True if `name` is the last part of an identifier, as in `StateLeader`, `role_leader` or `Role.LEADER`.
fn is_last_part(identifier: &str, name: &str) -> bool {
    let Some(prefix) = without_suffix(identifier, name) else { return false };
    let previous = identifier.as_bytes()[prefix.len() - 1];
    let first = identifier.as_bytes()[prefix.len()];
    previous == b'_' || (first.is_ascii_uppercase() && !previous.is_ascii_uppercase())
}

/// The role that a value or a word of a pattern names.
pub(crate) fn any_role(word: &str) -> Option<RoleKind> {
    role(word).or_else(|| role_word(word))
}

/// A word for a role, as [`role`] reads it.
pub(crate) const fn name_of(role: RoleKind) -> &'static str {
    match role {
        RoleKind::Down => "down",
        RoleKind::Learner => "learner",
        RoleKind::Follower => "follower",
        RoleKind::PreCandidate => "pre-candidate",
        RoleKind::Candidate => "candidate",
        RoleKind::Leader => "leader",
    }
}

/// The words that may follow a role in the same word.
const ROLE_SUFFIXES: [&str; 3] = ["_state", "state", "role"];

/// Strips this suffix, ignoring case, unless nothing would remain.
fn without_suffix<'a>(word: &'a str, suffix: &str) -> Option<&'a str> {
    let (prefix, rest) = word.split_at_checked(word.len().checked_sub(suffix.len())?)?;
    if rest.eq_ignore_ascii_case(suffix) && !prefix.is_empty() { Some(prefix) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_known_however_a_program_spells_it() {
        let named = Field::named;
        for name in ["currentTerm", "current_term", "CurrentTerm", "TERM", "current-term"] {
            assert_eq!(named(name), Some(Field::Term), "{name}");
        }
        for name in ["terms", "", "_", "a very long name of some other field"] {
            assert_eq!(named(name), None, "{name}");
        }
    }

    #[test]
    fn every_name_fits() {
        assert!(NAMES.iter().all(|(name, _)| name.len() <= LONGEST));
        assert_eq!(NAMES[Field::CURRENT_TERM].0, "currentterm");
        assert!(OTHERS.iter().all(|(name, _)| name.len() <= LONGEST));
    }

    #[test]
    fn a_role_is_known_in_many_words() {
        for word in ["Leader", "StateLeader", "LEADER", "raft.Leader", "leader,"] {
            assert_eq!(role(word), Some(RoleKind::Leader), "{word}");
        }
        assert_eq!(role("StatePreCandidate"), Some(RoleKind::PreCandidate));
        assert_eq!(role("PRE_CANDIDATE"), Some(RoleKind::PreCandidate));
        assert_eq!(role("leading"), None);
    }

    #[test]
    fn a_word_of_a_print_is_a_role_only_as_a_whole() {
        for word in
            ["Leader", "StateLeader", "LEADER", "ROLE_LEADER", "LeaderState", "leader_state"]
        {
            assert_eq!(role_word(word), Some(RoleKind::Leader), "{word}");
        }
        assert_eq!(role_word("pre-candidate"), Some(RoleKind::PreCandidate));
        for word in ["cheerleader", "leadership", "newleader", "leaders", "state", "no-leader", ""]
        {
            assert_eq!(role_word(word), None, "{word}");
        }
    }
}
