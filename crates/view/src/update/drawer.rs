//! The messages about the drawer, and the tools to which they go.

use crate::state::choice::{Place, Tool};
use crate::state::msg::{Ask, Copied, Msg};
use crate::state::store::{Request, Store};
use crate::tools::handler::ToolId;
use scenario::Scenario;

impl Store {
    pub(crate) fn handle_drawer_msg(&mut self, msg: Ask) -> Option<Request> {
        let mut delegate = |id, msg| self.delegate(id, Msg::Drawer(msg));
        match msg {
            Ask::Open(tool) => self.toggle_tool(tool),
            Ask::Shut => return self.drawer.tool.take().map(|it| Request::Focus(Place::Tool(it))),
            Ask::Widen(is_wide) => self.drawer.is_wide = is_wide,
            Ask::Turn => self.turn_pair(),
            Ask::ToDifference => self.seek_difference(),
            Ask::EndComparison => self.play.end_comparison(),
            Ask::ShowBroken(place) => self.show_broken(place),
            Ask::CloseLog => self.close_log(),
            Ask::Copy(Copied::Link) => {
                return Some(Request::Copy(format!("{}#{}", self.address, self.visit().fragment)));
            }
            Ask::Copy(Copied::Trace) => {
                let scenario = self.with_code(self.play.judged_scenario());
                return Some(Request::Copy(scenario::trace(&scenario)));
            }
            Ask::Copy(Copied::Status) => return delegate(ToolId::Status, msg),
            Ask::Set(..)
            | Ask::Type(..)
            | Ask::Way(..)
            | Ask::Dial(..)
            | Ask::Same(_)
            | Ask::Profile(_)
            | Ask::List(_)
            | Ask::Words(_)
            | Ask::ShowRule(_)
            | Ask::Fold(_)
            | Ask::RunWithout(_)
            | Ask::RunNamed(_)
            | Ask::Trouble(_)
            | Ask::TroubleEvery(_)
            | Ask::Seed(_)
            | Ask::TypeSeed(_)
            | Ask::PutBack
            | Ask::Discard
            | Ask::Start => return delegate(ToolId::Settings, msg),
            Ask::Write(..)
            | Ask::File(_)
            | Ask::Run
            | Ask::Correct(_)
            | Ask::NewLesson
            | Ask::Reread
            | Ask::Save
            | Ask::Copy(Copied::Text) => return delegate(ToolId::Scenario, msg),
            Ask::Find(_)
            | Ask::Quest(_)
            | Ask::StopFinding
            | Ask::Hear(..)
            | Ask::OpenFound
            | Ask::Copy(Copied::Found) => return delegate(ToolId::Find, msg),
            Ask::Differ(_) | Ask::DifferBy(_) | Ask::DifferFromStart(_) | Ask::Compare => {
                return delegate(ToolId::Compare, msg);
            }
            Ask::OpenLog(..)
            | Ask::Patterns(_)
            | Ask::LogUnit(_)
            | Ask::ReadAgain
            | Ask::SaveLog => return delegate(ToolId::Import, msg),
        }
        None
    }

    /// Opens a tool, or closes it if it was open. A second click while it downloads changes nothing.
    fn toggle_tool(&mut self, tool: Tool) {
        // A tool needs the panels, and Undo brings the table back.
        if let Some(script) = self.edited_script() {
            self.replace_script(script);
            self.player.pause();
        }
        // Invalid text in one tool means nothing in another.
        (self.settings.invalid, self.choosing) = (None, None);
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
