//! Queries from the page around an embedded playground.
//!
//! Invariant: what cannot be done is an answer that says why, and changes nothing.

use super::task;
use crate::embed::EmbedOptions;
use crate::frame::state::Frame;
use crate::msg::FigureMsg;
use json_types::ServerSummary;
use scenario::limits::MAX_TIME;
use scenario::{described, text};
use serde::{Deserialize, Serialize};
use sim::{Time, World};
use view_player::{EmbedMoment, Player, PlayerMsg};

/// One question.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct HostRequest {
    /// The number that its answer has.
    pub id: u32,
    /// The query.
    #[serde(rename = "ask")]
    pub command: HostCommand,
    /// The argument: a time in milliseconds, an action, a link.
    #[serde(default)]
    #[serde(rename = "with")]
    pub argument: String,
}

/// All that can be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum HostCommand {
    /// Play.
    Play,
    /// Pause.
    Pause,
    /// Go to a time.
    Seek,
    /// Do something to the cluster, as a scenario writes it.
    Act,
    /// Show another run: a link, a lesson, or a scenario's text.
    Open,
    /// Change an option: `theme=dark`.
    Set,
    /// Give the option of this name its default.
    Unset,
    /// Return the state of the cluster.
    State,
    /// Click the button of a task at this position, from 0.
    #[serde(rename = "press")]
    Click,
    /// Return to the run as it was opened.
    Reset,
}

/// The state of the run for the page around it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct State {
    /// The time in milliseconds.
    pub time: f64,
    /// The number of the last record.
    pub record: u64,
    /// True if the run is playing.
    pub playing: bool,
    /// The digest of the run up to here: the same run has the same.
    pub digest: String,
    /// The link to this moment: the part of an address after `#`.
    pub link: String,
    /// The title of the run; empty without one.
    pub title: String,
    /// Every server, by its number.
    pub servers: Vec<ServerSummary>,
}

impl HostRequest {
    /// The messages that carry out the query; none if nothing needs to change.
    ///
    /// # Errors
    /// Why it cannot be done, in the page's language.
    pub fn messages(&self, frame: &Frame, player: &Player) -> Result<Vec<FigureMsg>, String> {
        let needs_run =
            !matches!(self.command, HostCommand::Open | HostCommand::Set | HostCommand::Unset);
        if needs_run && let Some(error) = player.notices.open_error() {
            return Err(error.text(player.language));
        }

        let messages = match self.command {
            HostCommand::Play if !player.is_moving() => vec![PlayerMsg::PlayOrPause.into()],
            HostCommand::Pause if player.is_moving() => vec![PlayerMsg::PlayOrPause.into()],
            HostCommand::Play | HostCommand::Pause | HostCommand::State => Vec::new(),
            HostCommand::Seek | HostCommand::Act if frame.attempt().is_some() => {
                return Err(text!(player.language, "task-only-buttons").to_owned());
            }
            HostCommand::Seek => vec![seek(self.time(player)?)],
            HostCommand::Act => self.action(frame, player)?,
            HostCommand::Open => vec![self.open(player)?],
            HostCommand::Set => vec![self.option(player)?],
            HostCommand::Unset => vec![FigureMsg::SetOption(self.argument.clone(), None)],
            HostCommand::Click => vec![task::click(frame, player, &self.argument)?],
            HostCommand::Reset => vec![FigureMsg::StartAgain],
        };

        if !messages.iter().all(|msg| frame.accepts(msg)) {
            return Err(text!(player.language, "only-to-look-at").to_owned());
        }
        Ok(messages)
    }

    fn time(&self, player: &Player) -> Result<Time, String> {
        let micros = self.argument.parse().ok().map(|ms: f64| (ms * 1_000.0).round());
        let micros = micros.filter(|micros| (0.0..=MAX_TIME.0 as f64).contains(micros));
        let found = self.argument.as_str();
        let wrong = || text!(player.language, "error", expected = "0 … 86400000", found = found);
        micros.map(|micros| Time(micros as u64)).ok_or_else(wrong)
    }

    /// The messages of an action. A script that has named no moment expects to act at the start, although a default
    /// figure shows its outcome. An action that is impossible there, such as `crash leader`, means what is shown.
    fn action(&self, frame: &Frame, player: &Player) -> Result<Vec<FigureMsg>, String> {
        if frame.defaults_to_outcome() && player.is_at_outcome() {
            let start = frame.opened.moment.time;
            let mut timeline = player.timeline().clone();
            timeline.seek(start);
            if let Ok(action) = self.action_in(timeline.world(), player) {
                return Ok(vec![seek(start), action]);
            }
        }
        Ok(vec![self.action_in(player.timeline().world(), player)?])
    }

    fn action_in(&self, world: &World, player: &Player) -> Result<FigureMsg, String> {
        let actions = scenario::actions(&self.argument, world)
            .map_err(|error| error.full_text(player.language))?;

        // An action on a site succeeds if any of its parts does.
        let mut possible = Vec::new();
        let mut refusal = String::new();
        for action in actions {
            match world.allows(&action) {
                Ok(()) => possible.push(action),
                Err(error) => refusal = playback::refusal(&error, player.language),
            }
        }
        match &possible[..] {
            [] => Err(refusal),
            [action] => Ok(PlayerMsg::Act(action.clone()).into()),
            [_, _, ..] => Ok(PlayerMsg::ActAll(possible).into()),
        }
    }

    /// The message that opens a run. An invalid one changes nothing.
    fn open(&self, player: &Player) -> Result<FigureMsg, String> {
        match scenario::open_built_in(&self.argument) {
            Ok(_) => Ok(FigureMsg::Open(self.argument.clone())),
            Err(error) => Err(error.text(player.language)),
        }
    }

    fn option(&self, player: &Player) -> Result<FigureMsg, String> {
        let (name, value) = self.argument.split_once('=').unwrap_or((&self.argument, ""));
        let tried = EmbedOptions::default().set(name, value.trim());
        let wrong = |expected: String| {
            text!(player.language, "bad-option", name = name, expected = expected, found = value)
        };
        tried
            .map_err(wrong)
            .map(|()| FigureMsg::SetOption(name.to_owned(), Some(value.trim().to_owned())))
    }
}

impl State {
    /// The current state.
    #[must_use]
    pub fn of(player: &Player) -> Self {
        let world = player.timeline().world();
        let servers = world.servers().iter().map(described::summary);
        let title =
            player.playback.lesson().map(|lesson| lesson.scenario.title.read(player.language));
        Self {
            time: ms(world.now()),
            record: world.record().number,
            playing: player.is_moving(),
            digest: world.digest().to_string(),
            link: player.playback.fragment(),
            title: title.unwrap_or_default().to_owned(),
            servers: servers.collect(),
        }
    }
}

/// A time in milliseconds.
pub use scenario::described::ms;

const fn seek(time: Time) -> FigureMsg {
    FigureMsg::Player(PlayerMsg::SeekAtOnce(EmbedMoment::at(time)))
}
