//! A fresh engine for one play or one search.

use super::program::{Mode, UserServer};
use crate::engine::loader::Definition;
use crate::engine::script_error::ScriptError;
use raft::{NodeId, NodeSet};
use sim::{Script, UserServers};

/// A loaded server, which is freed on drop.
#[derive(Debug)]
pub struct Session(pub(crate) &'static UserServer);

impl Session {
    /// Loads a file.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn new(code: &str) -> Result<Self, ScriptError> {
        UserServer::read(code, Mode::Plain).map(Self)
    }

    /// The parts that the file defines.
    #[must_use]
    pub const fn definition(&self) -> Definition {
        self.0.definition
    }

    /// The setting that makes all servers run the file. It is valid while the session lasts.
    #[must_use]
    pub fn program(&self) -> UserServers {
        self.0.on_servers(NodeSet::first(NodeId::MAX))
    }

    /// The script with that setting.
    #[must_use]
    pub fn script(&self, script: &Script) -> Script {
        let mut script = script.clone();
        script.settings.user_servers = Some(self.program());
        script
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.0.close();
    }
}
