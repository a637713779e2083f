//! A run whose servers run user code, in the lab.

use crate::state::choice::Tool;
use scenario::link::{self, LessonPosition, LinkError, RunPosition, ShareLink};
use sim::{
    Action, ClientAction, ENGINE_VERSION, ReadMethod, Script, ServerAction, Setting, SettingAction,
    Time, World,
};

/// The first word in the fragment of an exercise.
pub const ADDRESS: &str = "own";

/// The tools that work without our algorithm.
pub const TOOLS: &[Tool] = &[Tool::Settings, Tool::Network, Tool::Scenario, Tool::Status];

/// The lessons after which the exercises come, in the order of those.
pub const LESSONS: [&str; 3] = ["up-to-date-log", "conflicting-logs", "old-entry"];

/// The address of the exercise that comes after this lesson.
#[must_use]
pub fn exercise_after(lesson: &str) -> Option<String> {
    LESSONS
        .iter()
        .position(|it| *it == lesson)
        .map(|position| format!("#{ADDRESS}/{}", position + 1))
}

/// The code of a run, as its links and its scenario hold it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserCode {
    /// The fragment of its exercise.
    pub address: String,
    /// The differences from the exercise's template.
    pub changes: String,
    /// The code.
    pub code: String,
    /// The time up to which the run is judged.
    pub end: Time,
}

impl UserCode {
    /// The fragment with the code, this script, and the moment of this world or none.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn link(&self, script: &Script, world: Option<&World>) -> Result<String, LinkError> {
        let mut script = script.clone();
        script.settings.user_servers = None;
        let mut link = match world {
            Some(world) => ShareLink::to(script, world),
            None => ShareLink {
                script,
                moment: RunPosition::default(),
                engine: ENGINE_VERSION,
                digest: 0,
                lesson: None,
            },
        };
        let note = u32::try_from(self.end.0.div_ceil(1_000)).unwrap_or(u32::MAX);
        link.lesson =
            Some(LessonPosition { name: String::new(), text: self.changes.clone(), note });
        Ok(format!("{}/{}", self.address, link::encode(&link)?))
    }
}

/// True if only our algorithm reads this setting.
#[must_use]
pub fn is_reference_only(setting: &Setting) -> bool {
    setting.name.starts_with("raft ") || setting.name.starts_with("rules ")
}

/// True if the action needs something that only our algorithm has.
pub fn needs_reference_server(action: &Action) -> bool {
    match action {
        Action::Member(_) | Action::Recovery(_) | Action::Edit(_) => true,
        Action::Setting(SettingAction::Set((setting, _))) => is_reference_only(setting),
        Action::Server(action) => {
            matches!(action, ServerAction::Transfer(_) | ServerAction::Compact(_))
        }
        Action::Client(_) | Action::Caller(_) => matches!(
            action.client_request(),
            Some((_, ClientAction::Read(_, ReadMethod::ReadIndex | ReadMethod::Lease, _)))
        ),
        Action::Link(_)
        | Action::Message(_)
        | Action::Disk(_)
        | Action::Clock(_)
        | Action::RandomFaults(_) => false,
    }
}
