//! The names that an imported log has for its servers.

use raft::NodeId;

/// The servers whose names in the log differ from S1, S2 and so on.
pub(crate) type Names = Vec<(NodeId, String)>;

pub(crate) fn find(names: &Names, id: NodeId) -> Option<&str> {
    names.iter().find(|(it, _)| *it == id).map(|(_, name)| name.as_str())
}

/// A name that fits beside a server. Hosts differ at their start, and addresses at their end.
pub(crate) fn shortened(name: &str) -> String {
    const MAX_CHARS: usize = 21;
    let chars: Vec<char> = name.chars().collect();
    if chars.len() <= MAX_CHARS {
        return name.to_owned();
    }
    chars[..14].iter().chain(&['…']).chain(&chars[chars.len() - 6..]).collect()
}
