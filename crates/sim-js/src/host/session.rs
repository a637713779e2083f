//! A fresh engine for one play or one search.

use super::program::{Mode, OwnServer};
use crate::js::engine::Definition;
use crate::js::mistake::Mistake;
use raft::{NodeId, NodeSet};
use sim::{Own, Script};

/// A loaded server, which is freed on drop.
#[derive(Debug)]
pub struct Session(pub(crate) &'static OwnServer);

impl Session {
    /// Loads a file.
    ///
    /// # Errors
    /// The first mistake, with its line.
    pub fn new(code: &str) -> Result<Self, Mistake> {
        OwnServer::read(code, Mode::Plain).map(Self)
    }

    /// The parts that the file defines.
    #[must_use]
    pub const fn definition(&self) -> Definition {
        self.0.definition
    }

    /// The setting that makes all servers run the file. It is valid while the session lasts.
    #[must_use]
    pub fn program(&self) -> Own {
        self.0.on(NodeSet::first(NodeId::MAX))
    }

    /// The script with that setting.
    #[must_use]
    pub fn script(&self, script: &Script) -> Script {
        let mut script = script.clone();
        script.settings.own = Some(self.program());
        script
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.0.close();
    }
}
