//! A player in a frame.

use crate::embed::EmbedOptions;
use crate::frame::state::Frame;
use crate::msg::FigureMsg;
use view_player::tools::ToolSet;
use view_player::words::Language;
use view_player::{Journal, Notice, OptionError, Player, PlayerTools, SelectionState};

/// A run as an embed, a task or a picture shows it.
#[derive(Clone, Debug)]
pub struct Figure {
    pub(crate) player: Player,
    pub(crate) frame: Frame,
}

impl Figure {
    /// Opens a fragment. `errors` are the invalid options, and `address` is that of the full playground.
    #[must_use]
    pub fn open(
        address: &str,
        fragment: &str,
        (options, errors): (EmbedOptions, Vec<OptionError>),
        preferred: Language,
    ) -> Self {
        Self::open_with(address, fragment, (options, errors), preferred, ToolSet::all().toolbox)
    }

    /// The same with only these tools.
    #[must_use]
    pub fn open_with(
        address: &str,
        fragment: &str,
        (options, errors): (EmbedOptions, Vec<OptionError>),
        preferred: Language,
        tools: PlayerTools,
    ) -> Self {
        let mut player = Player::open(fragment, options.language.unwrap_or(preferred), tools);
        let address = address.split('?').next().unwrap_or(address);
        let mut frame = Frame::new(address.to_owned(), fragment, options);
        frame.begin(&mut player);

        if !errors.is_empty() && player.notices.open_error().is_none() {
            player.notices.show(Notice::BadOptions(errors));
        }
        Self { player, frame }
    }

    /// Frames a player that shows the run of this fragment already. Only the options choose what is open.
    #[must_use]
    pub fn around(
        mut player: Player,
        address: &str,
        fragment: &str,
        options: EmbedOptions,
    ) -> Self {
        player.selected = SelectionState::default();
        player.story.wants_records = None;
        player.story.is_stepping = false;

        let mut frame = Frame::new(address.to_owned(), fragment, options);
        frame.begin(&mut player);
        Self { player, frame }
    }

    /// Handles a message.
    pub fn dispatch(&mut self, msg: impl Into<FigureMsg>) {
        self.frame.dispatch(&mut self.player, msg.into());
        // A figure has no Undo.
        self.player.journal = Journal::default();
    }

    /// The player.
    #[must_use]
    pub const fn player(&self) -> &Player {
        &self.player
    }

    /// The player, to install its tools and to run its deferred work.
    pub const fn player_mut(&mut self) -> &mut Player {
        &mut self.player
    }

    /// The frame.
    #[must_use]
    pub const fn frame(&self) -> &Frame {
        &self.frame
    }

    /// Takes it apart, for an owner that has more to put around the player.
    #[must_use]
    pub fn into_parts(self) -> (Player, Frame) {
        (self.player, self.frame)
    }
}
