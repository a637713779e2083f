//! The choices in the Share dialog.

use super::figure::toggled;
use super::state::{ShareMsg, ShareState};
use crate::state::request::Request;
use sim::Time;
use view_player::Player;
use view_player::choice::Panel;

/// The values that the dialog shows before a message. They follow the moment until a choice fixes them.
pub(crate) struct Shown {
    /// The panels, if the message fixes them.
    pub(crate) panels: Vec<Panel>,
    /// The start of the range.
    pub(crate) from: Time,
    /// The last time that the range can reach.
    pub(crate) last_time: Time,
}

pub(crate) fn handle(
    state: &mut ShareState,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: ShareMsg,
    shown: Shown,
) {
    state.last_time = Some(shown.last_time);
    match msg {
        ShareMsg::FromStart(is_so) => state.is_from_start = Some(is_so),
        ShareMsg::InLab(is_so) => state.in_lab = Some(is_so),
        ShareMsg::Title(title) => {
            requests.push(Request::WriteTitle(title.clone()));
            state.typed_title = Some(title);
        }
        ShareMsg::TogglePanel(panel) => {
            let panels = toggled(shown.panels, panel);
            state.preferences.panels = Some(panels.clone());
            state.panels = Some(panels);
        }
        ShareMsg::From(from) => state.from = Some(from.min(player.exact_moment().time)),
        ShareMsg::Until(until) => {
            // The defaults must not change during a drag.
            state.panels = Some(shown.panels);
            state.from = Some(shown.from);
            state.is_from_start = Some(false);
            requests.push(Request::SeekAtOnce(until.max(shown.from)));
        }
        ShareMsg::Destination(destination) => state.preferences.destination = Some(destination),
        ShareMsg::Theme(theme) => state.preferences.theme = Some(theme),
        ShareMsg::Captions(is_on) => state.preferences.hides_captions = !is_on,
    }
}
