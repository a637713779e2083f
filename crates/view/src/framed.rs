//! The lab behind an embed whose panels name one of the drawer's tools.

use crate::state::effect::Effect;
use crate::state::lab::{Lab, Toolboxes};
use crate::state::msg::Msg;
use crate::tools::dialog::Dialog;
use crate::tools::drawer::{Content, DrawerPanel};
use crate::tools::views::Viewers;
use view_figure::{Figure, FigureMsg, Frame};
use view_player::{Player, PlayerMsg};

/// A figure whose player has moved into a lab, so that the lab's tools work on it.
#[derive(Clone, Debug)]
pub struct FramedLab {
    lab: Lab,
    frame: Frame,
}

impl FramedLab {
    /// Builds a lab around a figure, which keeps its run and its moment.
    #[must_use]
    pub fn around(figure: Figure, tools: Toolboxes) -> Self {
        let (player, frame) = figure.into_parts();
        let mut lab = Lab::around(player, frame.address(), frame.options().theme, tools.lab);
        lab.drawer.tool = frame.tool();
        lab.notify_tools();
        Self { lab, frame }
    }

    /// The lab.
    #[must_use]
    pub const fn lab(&self) -> &Lab {
        &self.lab
    }

    /// The frame.
    #[must_use]
    pub const fn frame(&self) -> &Frame {
        &self.frame
    }

    /// The player, to install its tools and to run its deferred work.
    pub const fn player_mut(&mut self) -> &mut Player {
        &mut self.lab.player
    }

    /// Handles a message to the figure, and returns what the browser must do for the tool.
    pub fn dispatch(&mut self, msg: FigureMsg) -> Vec<Effect> {
        if let FigureMsg::Player(request @ PlayerMsg::Lab(_)) = msg {
            return self.dispatch_to_tool(request.into());
        }

        let old_revision = self.lab.player.revision;
        let chooses_panels = matches!(
            msg,
            FigureMsg::SetOption(..)
                | FigureMsg::Open(_)
                | FigureMsg::Resume(_)
                | FigureMsg::StartAgain
        );
        self.frame.dispatch(&mut self.lab.player, msg);

        let lab = &mut self.lab;
        lab.follow_replaced_run();
        if lab.player.revision != old_revision {
            lab.outdate_draft();
        }
        if chooses_panels {
            lab.drawer.tool = self.frame.tool();
            lab.theme = self.frame.options().theme;
        }
        lab.notify_tools()
    }

    /// Handles a message from the tool's own controls.
    pub fn dispatch_to_tool(&mut self, msg: Msg) -> Vec<Effect> {
        if let Msg::Player(msg) = msg {
            return self.dispatch(msg.into());
        }
        if !self.frame.allows(msg.class()) {
            return Vec::new();
        }

        let mut effects = Vec::new();
        let change = self.lab.handle_and_follow_up(msg, &mut effects);
        // The frame has no lesson view.
        self.lab.stage = Default::default();
        self.frame.follow(&mut self.lab.player, change);
        effects.extend(self.lab.notify_tools());
        effects
    }

    /// The tool and its dialog, without the controls that lead to the rest of the lab.
    #[must_use]
    pub fn tool_views(&self, viewers: &Viewers) -> (Option<DrawerPanel>, Option<Dialog>) {
        let mut views = viewers.views(&self.lab);
        match &mut views.drawer {
            Some(Content::Compare(_, trials)) => *trials = None,
            Some(Content::Scenario(view)) => view.is_lesson = false,
            Some(_) | None => {}
        }

        let is_readonly = self.frame.options().is_readonly;
        let drawer = DrawerPanel::of(&self.lab, views.drawer);
        (drawer.map(|drawer| DrawerPanel { offered: &[], is_readonly, ..drawer }), views.dialog)
    }
}
