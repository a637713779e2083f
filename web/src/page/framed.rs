//! The lab behind an embed whose panels name one of the drawer's tools.

use super::dialog::DialogHost;
use super::inbox::Inbox;
use crate::dispatch::Dispatch;
use crate::downloads::Failure;
use crate::panel::drawer::Drawer;
use crate::panel::drawing::drawn;
use crate::player::embedded::{AddLab, Embedded};
use crate::tools::lab_tool::{DialogContext, LabTools};
use crate::tools::{self, Arrival};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Dialog, DrawerPanel, ToolSet, Viewers};
use view::{Download, Effect, FramedLab};
use view_figure::{FigureMsg, Frame};
use view_player::Player;
use view_player::panel::Header;
use yew::prelude::*;

struct LabInFrame {
    framed: FramedLab,
    tools: LabTools,
    viewers: Viewers,
    inbox: Inbox,
    dispatch: Dispatch<Msg>,
    drawer: Option<Rc<DrawerPanel>>,
    dialog: Option<Rc<Dialog>>,
}

/// Downloads the tools, and returns the function that builds a lab with them.
pub(crate) async fn load() -> Result<AddLab, Failure> {
    let mut set = ToolSet::default();
    let mut tools = LabTools::default();
    for download in [Download::Tools, Download::Dialogs] {
        if let Arrival::Lab(factory) = tools::load_for_lab(download).await? {
            let (more, components) = factory();
            set.extend(more);
            tools.0.extend(components);
        }
    }

    Ok(Box::new(move |figure, announce| {
        let inbox = Inbox::default();
        let posted = inbox.clone();
        let dispatch = Dispatch::new(move |msg| {
            posted.push(msg);
            announce.emit(());
        });

        let framed = FramedLab::around(figure, set.toolbox);
        Box::new(LabInFrame {
            framed,
            tools,
            viewers: set.viewers,
            inbox,
            dispatch,
            drawer: None,
            dialog: None,
        })
    }))
}

impl LabInFrame {
    /// Carries out the tool's effects. An embed has no history, preferences or progress of its own.
    fn perform(&self, effects: Vec<Effect>) {
        for effect in effects {
            super::effects::perform_for_tools(
                &effect,
                &self.tools,
                self.framed.lab(),
                &self.dispatch,
            );
        }
    }
}

impl Embedded for LabInFrame {
    fn frame(&self) -> &Frame {
        self.framed.frame()
    }

    fn player(&self) -> &Player {
        self.framed.lab().player()
    }

    fn player_mut(&mut self) -> &mut Player {
        self.framed.player_mut()
    }

    fn dispatch(&mut self, msg: FigureMsg) {
        let effects = self.framed.dispatch(msg);
        self.perform(effects);
    }

    fn handle_tool_msg(&mut self) {
        if let Some(msg) = self.inbox.pop() {
            let effects = self.framed.dispatch_to_tool(msg);
            self.perform(effects);
        }
    }

    fn refresh_tool(&mut self) -> bool {
        let (drawer, dialog) = self.framed.tool_views(&self.viewers);
        if (drawer.as_ref(), dialog.as_ref()) == (self.drawer.as_deref(), self.dialog.as_deref()) {
            return false;
        }

        self.drawer = drawer.map(Rc::new);
        self.dialog = dialog.map(Rc::new);
        true
    }

    fn drawer(&self) -> Html {
        let drawer = Drawer {
            panel: self.drawer.clone(),
            tools: self.tools.clone(),
            language: self.player().language,
            dispatch: self.dispatch.clone(),
        };
        drawn("drawer", drawer)
    }

    fn dialog(&self) -> Html {
        let player = self.player();
        let context =
            DialogContext::of(player, Rc::new(Header::of(player)), self.frame().options().theme);
        html! {
            <DialogHost
                panel={self.dialog.clone()}
                tools={self.tools.clone()}
                {context}
                language={player.language}
                dispatch={self.dispatch.clone()}
            />
        }
    }
}
