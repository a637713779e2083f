//! The player's side of the algorithm in Why: when it is shown, and its word in an address.

use super::state::AlgorithmMsg;
use crate::state::choice::Tab;
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::toolbox::ToolId;
use playback::Source;
use scenario::ViewOption;

impl<S: Source + ?Sized> Player<S> {
    /// True if this run's servers follow the pseudocode.
    pub(crate) fn has_handlers(&self) -> bool {
        let settings = self.world().map(|world| world.settings());
        settings.is_some_and(|it| it.user_servers.is_none() && !it.raft.paxos)
    }

    pub(crate) fn shows_algorithm(&self) -> bool {
        self.shows_records() && self.has_handlers()
    }

    /// Switches Why to the algorithm, with this handler or line; the name may be empty.
    pub fn choose_in_algorithm(&mut self, name: String) {
        self.story.wants_records = Some(true);
        self.algorithm.chosen = name;
    }
}

impl Player {
    /// True during the search for a line.
    #[must_use]
    pub const fn is_searching_line(&self) -> bool {
        self.algorithm.search.is_some()
    }

    /// The name that was given to that, if Why has been switched.
    pub fn algorithm_choice(&self) -> Option<String> {
        if self.story.wants_records == Some(true) {
            Some(self.algorithm.chosen.clone())
        } else {
            None
        }
    }

    /// `algorithm` or `algorithm.HANDLER.LINE`, unless a link opens with the same view anyway.
    #[must_use]
    pub fn algorithm_option(&self) -> Option<String> {
        let has_stepped =
            self.story.is_stepping && !self.playback.is_manual() && self.surroundings.has_why;
        if !self.has_handlers() || !(has_stepped || self.story.wants_records == Some(true)) {
            return None;
        }

        let option = ViewOption::Algorithm.name();
        Some(match self.algorithm.chosen.as_str() {
            "" => option.to_owned(),
            name => format!("{option}.{name}"),
        })
    }

    /// Opens the algorithm with a handler or a line, and sends it `msg` about that. The name may be empty.
    pub(crate) fn show_in_algorithm(&mut self, name: &str, msg: AlgorithmMsg) {
        self.choose_in_algorithm(name.to_owned());
        self.show_panel(Tab::Why);
        if !name.is_empty() {
            self.send_to_algorithm(msg);
        }
    }

    pub(crate) fn send_to_algorithm(&mut self, msg: AlgorithmMsg) {
        self.delegate(ToolId::Algorithm, PlayerMsg::Algorithm(msg));
    }
}
