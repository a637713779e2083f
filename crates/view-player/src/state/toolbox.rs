//! The tools that have arrived, and the messages that wait for the others.

/// A tool of the player. Each has a folder of this name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolId {
    /// The card of the selection.
    Card,
    /// The forecast in the headline.
    Forecast,
    /// The story in Why.
    Story,
    /// The handlers in Why.
    Algorithm,
    /// The explanation of a violation.
    Violation,
}

/// A group of the player's tools that the page downloads together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToolGroup {
    /// The card, the forecast and the story.
    Card,
    /// The handlers in Why.
    Algorithm,
    /// The explanation of a violation.
    Violation,
}

impl ToolId {
    pub(crate) const fn group(self) -> ToolGroup {
        match self {
            Self::Card | Self::Forecast | Self::Story => ToolGroup::Card,
            Self::Algorithm => ToolGroup::Algorithm,
            Self::Violation => ToolGroup::Violation,
        }
    }
}

/// The handlers `H` of the installed tools, and the messages `M` that wait for the others. The default has none.
#[derive(Clone, Debug)]
pub struct Toolbox<Id, H, M> {
    installed: Vec<(Id, H)>,
    waiting: Vec<(Id, M)>,
    is_cancelled: bool,
}

impl<Id, H, M> Default for Toolbox<Id, H, M> {
    fn default() -> Self {
        Self { installed: Vec::new(), waiting: Vec::new(), is_cancelled: false }
    }
}

impl<Id: Copy + PartialEq, H: Copy, M: PartialEq> Toolbox<Id, H, M> {
    /// The handler of a tool, if that is installed.
    pub fn get(&self, id: Id) -> Option<H> {
        self.installed.iter().find(|(other, _)| *other == id).map(|(_, handler)| *handler)
    }

    /// The handlers of all installed tools.
    #[must_use]
    pub fn handlers(&self) -> Vec<H> {
        self.installed.iter().map(|(_, handler)| *handler).collect()
    }

    /// Installs a tool. False if it was there already.
    pub fn add(&mut self, id: Id, handler: H) -> bool {
        let is_new = self.get(id).is_none();
        if is_new {
            self.installed.push((id, handler));
        }
        is_new
    }

    /// Installs the tools of another toolbox, and returns the handlers that are new.
    pub fn extend(&mut self, more: Self) -> Vec<H> {
        let mut added = Vec::new();
        for (id, handler) in more.installed {
            if self.add(id, handler) {
                added.push(handler);
            }
        }
        added
    }

    /// Keeps a message until its tool is installed.
    pub fn wait(&mut self, id: Id, msg: M) {
        // A second click on a button that seems to do nothing means the same as the first.
        let message = (id, msg);
        if self.waiting.last() != Some(&message) {
            self.waiting.push(message);
        }
    }

    /// The messages that wait.
    pub fn waiting(&self) -> impl Iterator<Item = &M> {
        self.waiting.iter().map(|(_, msg)| msg)
    }

    /// Removes the waiting messages whose tools have arrived.
    pub fn take_ready(&mut self) -> Vec<M> {
        let waiting = core::mem::take(&mut self.waiting).into_iter();
        let (ready, others): (Vec<_>, _) = waiting.partition(|(id, _)| self.get(*id).is_some());
        self.waiting = others;
        ready.into_iter().map(|(_, msg)| msg).collect()
    }

    /// The first tool that is not installed, among those with a waiting message and the needed ones.
    pub fn first_missing(&self, needed: &[Id]) -> Option<Id> {
        let mut all = self.waiting.iter().map(|(id, _)| id).chain(needed).copied();
        all.find(|id| self.get(*id).is_none())
    }

    /// Drops the waiting messages, because the user has cancelled a download.
    pub fn cancel(&mut self) {
        self.waiting.clear();
        self.is_cancelled = true;
    }

    /// True if the user has cancelled a download. What opens by itself then waits unseen until its tool arrives.
    #[must_use]
    pub const fn is_cancelled(&self) -> bool {
        self.is_cancelled
    }

    /// The same tools. Messages about the previous run are dropped.
    #[must_use]
    pub fn for_another_run(&self) -> Self {
        Self { installed: self.installed.clone(), ..Self::default() }
    }
}
