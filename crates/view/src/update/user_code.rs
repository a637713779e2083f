//! The lab with user code.

use crate::state::lab::{Lab, Toolboxes};
use crate::tools::list::ToolSet;
use playback::Playback;
use sim::Duration;
use view_player::choice::Theme;
use view_player::user_code::UserCode;
use view_player::words::Language;
use view_player::{Player, PlayerMsg};

impl Lab {
    /// Shows a run of user code, paused at its moment.
    #[must_use]
    pub fn showing_user_code(
        address: &str,
        playback: Playback,
        user_code: UserCode,
        language: Language,
        theme: Theme,
    ) -> Self {
        Self::user_code_with(
            address,
            (playback, user_code),
            language,
            theme,
            ToolSet::all().toolbox,
        )
    }

    /// The same with only these tools.
    #[must_use]
    pub fn user_code_with(
        address: &str,
        (playback, user_code): (Playback, UserCode),
        language: Language,
        theme: Theme,
        tools: Toolboxes,
    ) -> Self {
        let player = Player::new(playback, language, tools.player);
        let mut lab = Self::around(player, address, theme, tools.lab);
        lab.player.user_code = Some(user_code);
        lab.dispatch(PlayerMsg::Fit);
        // Most failures come within the first election, which the usual window would squeeze.
        let twice = Duration(2 * lab.player.playback.now().0).max(Duration::ms(300));
        lab.player.window.length = lab.player.window.length.min(twice);
        lab
    }
}
