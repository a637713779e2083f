//! The names that the servers of an imported log have there.

use crate::state::player::AnyPlayer;
use playback::messages::is_named_by_number;
use raft::NodeId;

/// The names that differ from S1, S2 and so on. A simulated run has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerNames(Vec<(NodeId, String)>);

impl ServerNames {
    pub(super) fn of(player: &AnyPlayer) -> Self {
        let Some(trace) = player.imported_trace() else { return Self::default() };
        let unusual = trace.servers().iter().filter(|(id, name)| !is_named_by_number(*id, name));
        Self(unusual.cloned().collect())
    }

    /// True if no server has a name of its own.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// A server's name.
    #[must_use]
    pub fn full(&self, server: NodeId) -> Option<&str> {
        self.0.iter().find(|(id, _)| *id == server).map(|(_, name)| name.as_str())
    }

    /// A server's name, short enough to stand beside it. Hosts differ at their start, and addresses at their end.
    #[must_use]
    pub fn short(&self, server: NodeId) -> Option<String> {
        const MAX_CHARS: usize = 21;
        let name = self.full(server)?;
        let chars: Vec<char> = name.chars().collect();
        if chars.len() <= MAX_CHARS {
            return Some(name.to_owned());
        }
        Some(chars[..14].iter().chain(&['…']).chain(&chars[chars.len() - 6..]).collect())
    }
}
