//! The messages about the drawer, and the tools to which they go.

use crate::state::choice::{Place, Tool};
use crate::state::msg::{Copied, DrawerMsg, Msg};
use crate::state::store::{Request, Store};
use crate::state::tool_id::ToolId;
use scenario::Scenario;

impl Store {
    pub(crate) fn handle_drawer_msg(&mut self, msg: DrawerMsg) -> Option<Request> {
        let mut delegate = |id, msg| self.delegate(id, Msg::Drawer(msg));
        match msg {
            DrawerMsg::Open(tool) => self.toggle_tool(tool),
            DrawerMsg::Shut => {
                return self.drawer.tool.take().map(|it| Request::Focus(Place::Tool(it)));
            }
            DrawerMsg::Widen(is_wide) => self.drawer.is_wide = is_wide,
            DrawerMsg::Turn => self.turn_pair(),
            DrawerMsg::ToDifference => self.seek_difference(),
            DrawerMsg::EndComparison => self.play.end_comparison(),
            DrawerMsg::ShowBroken(place) => self.show_broken(place),
            DrawerMsg::CloseLog => self.close_log(),
            DrawerMsg::Copy(Copied::Link) => {
                if self.save_typed_note() {
                    return Some(Request::Copy(format!(
                        "{}#{}",
                        self.address,
                        self.visit().fragment
                    )));
                }
            }
            DrawerMsg::Copy(Copied::Status) => return delegate(ToolId::Status, msg),
            DrawerMsg::Set(..)
            | DrawerMsg::Type(..)
            | DrawerMsg::Way(..)
            | DrawerMsg::Dial(..)
            | DrawerMsg::Same(_)
            | DrawerMsg::Profile(_)
            | DrawerMsg::List(_)
            | DrawerMsg::Words(_)
            | DrawerMsg::ShowRule(_)
            | DrawerMsg::Fold(_)
            | DrawerMsg::RunWithout(_)
            | DrawerMsg::RunNamed(_)
            | DrawerMsg::Trouble(_)
            | DrawerMsg::TroubleEvery(_)
            | DrawerMsg::Seed(_)
            | DrawerMsg::TypeSeed(_)
            | DrawerMsg::PutBack
            | DrawerMsg::Discard
            | DrawerMsg::Start => return delegate(ToolId::Settings, msg),
            DrawerMsg::Write(..)
            | DrawerMsg::File(_)
            | DrawerMsg::Run
            | DrawerMsg::Correct(_)
            | DrawerMsg::NewLesson
            | DrawerMsg::Reread
            | DrawerMsg::Save
            | DrawerMsg::Copy(Copied::Text | Copied::Trace) => {
                return delegate(ToolId::Scenario, msg);
            }
            DrawerMsg::Find(_)
            | DrawerMsg::Quest(_)
            | DrawerMsg::StopFinding
            | DrawerMsg::Hear(..)
            | DrawerMsg::OpenFound
            | DrawerMsg::Copy(Copied::Found) => return delegate(ToolId::Find, msg),
            DrawerMsg::Differ(_)
            | DrawerMsg::DifferBy(_)
            | DrawerMsg::DifferFromStart(_)
            | DrawerMsg::Compare => {
                return delegate(ToolId::Compare, msg);
            }
            DrawerMsg::OpenLog(..)
            | DrawerMsg::Patterns(_)
            | DrawerMsg::LogUnit(_)
            | DrawerMsg::LogDateOrder(_)
            | DrawerMsg::ReadAgain
            | DrawerMsg::SaveLog => return delegate(ToolId::Import, msg),
        }
        None
    }

    /// Pauses, and opens the questions about this moment.
    pub(crate) fn open_questions(&mut self) {
        self.player.pause();
        self.drawer.tool = Some(Tool::Find);
    }

    /// Opens a tool, or closes it if it was open. A second click while it downloads changes nothing.
    fn toggle_tool(&mut self, tool: Tool) {
        // A tool needs the panels, and Undo brings the table back.
        self.run_table();
        // Invalid text in one tool means nothing in another.
        self.settings.invalid = None;
        self.compare.choosing = None;
        let closes = self.drawer.tool == Some(tool) && self.missing_tools().is_none();
        self.drawer.tool = (!closes).then_some(tool);
    }

    /// The trace of the run up to this moment.
    #[must_use]
    pub fn trace(&self) -> String {
        scenario::trace(&Scenario {
            end: self.timeline().now(),
            ..self.with_code(self.play.judged_scenario())
        })
    }
}
