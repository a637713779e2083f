//! The contents of an embed: a figure, or the lab that a tool among its panels has brought.

use view_figure::{Figure, FigureMsg, Frame};
use view_player::Player;
use yew::prelude::*;

/// A player in a frame. The root calls the lab only through this trait, so that it can be downloaded later.
pub(crate) trait Embedded {
    fn frame(&self) -> &Frame;

    fn player(&self) -> &Player;

    /// The player, to install its tools and to run its deferred work.
    fn player_mut(&mut self) -> &mut Player;

    fn dispatch(&mut self, msg: FigureMsg);

    /// The figure, while no lab is around its player.
    fn figure(&self) -> Option<&Figure> {
        None
    }

    /// Handles the next message from the tool's controls.
    fn handle_tool_msg(&mut self) {}

    /// Recomputes the tool's view model. True if that has changed.
    fn refresh_tool(&mut self) -> bool {
        false
    }

    /// The drawer with the tool.
    fn drawer(&self) -> Html {
        Html::default()
    }

    /// The tool's dialog.
    fn dialog(&self) -> Html {
        Html::default()
    }
}

/// A function that builds a lab around a figure. The callback announces each message from the tool's controls.
pub(crate) type AddLab = Box<dyn FnOnce(Figure, Callback<()>) -> Box<dyn Embedded>>;

impl Embedded for Figure {
    fn frame(&self) -> &Frame {
        Self::frame(self)
    }

    fn player(&self) -> &Player {
        Self::player(self)
    }

    fn player_mut(&mut self) -> &mut Player {
        Self::player_mut(self)
    }

    fn dispatch(&mut self, msg: FigureMsg) {
        Self::dispatch(self, msg);
    }

    fn figure(&self) -> Option<&Figure> {
        Some(self)
    }
}
