//! The bar on top.

use crate::state::player::Player;
use playback::OpenLog;
use playback::messages::{profile_name, summary};
use scenario::typography::colon;
use scenario::{Departure, Language, Profile, modifications, text};
use sim::{ENGINE_VERSION, Settings};

/// The bar on top.
#[derive(Clone, Debug, PartialEq)]
pub struct Header {
    /// The title of the scenario.
    pub title: String,
    /// True if Raft has run as published so far, with every rule on.
    pub is_standard: bool,
    /// True if leaders are elected as in Paxos.
    pub is_paxos: bool,
    /// The protocol, with the settings that differ from the default: `standard Raft · network loss
    /// 30%`.
    pub raft: String,
    /// The number of servers.
    pub servers: u8,
    /// The version of the engine and the digest at this moment, in hexadecimal, to compare with a
    /// native run.
    pub engine: String,
}

impl Header {
    /// The header of an imported log.
    #[must_use]
    pub fn of_log(log: &OpenLog, language: Language) -> Self {
        Self {
            title: title(log, language),
            is_standard: log.trace.violations_and_warnings().is_empty()
                && !log.trace.is_leaderless(),
            is_paxos: false,
            raft: summary(&log.trace, language),
            servers: log.trace.servers().len() as u8,
            engine: String::new(),
        }
    }

    /// The heading of a figure.
    #[must_use]
    pub fn figure_title(&self) -> &str {
        if self.title.is_empty() { "Raft" } else { &self.title }
    }

    /// True if a figure names its protocol, because that is not Raft as published.
    #[must_use]
    pub const fn needs_badge(&self) -> bool {
        !self.is_standard || self.is_paxos
    }

    /// The title and the badge of the shown run or log.
    pub fn of(player: &Player) -> Self {
        let world = player.timeline().world();
        // With the rules put back, a run is not what its title says.
        let is_other = player.playback.pair().is_some_and(|pair| pair.is_changed);
        let mut title = match player.playback.lesson().filter(|it| it.name.is_some() || !is_other) {
            Some(lesson) => lesson.scenario.title.read(player.language).to_owned(),
            None => String::new(),
        };
        if title.is_empty()
            && let Some(clip) = &player.clip
        {
            title.clone_from(&clip.title);
        }

        let modifications = modifications(world, player.language);
        Self {
            title,
            is_standard: modifications.is_none()
                && !player.is_start_impossible
                && player.code().is_none(),
            is_paxos: world.settings().raft.paxos,
            raft: badge(player, modifications.as_deref()),
            servers: world.servers().len() as u8,
            engine: format!("raft {ENGINE_VERSION} · {}", world.digest()),
        }
    }
}

/// The remarks about the start, the protocol, and the other settings that differ from the default.
fn badge(player: &Player, modifications: Option<&str>) -> String {
    let language = player.language;
    let settings = player.timeline().world().settings();
    let mut parts = Vec::from_iter(playback::messages::table::unknown_logs(settings, language));
    if player.is_start_impossible {
        parts.push(text!(language, "table-start-badge").to_owned());
    }

    let protocol = if player.code().is_some() {
        text!(language, "user-server-badge")
    } else if modifications.is_some() {
        text!(language, "modified-raft")
    } else if settings.raft.paxos {
        text!(language, "paxos-badge")
    } else {
        text!(language, "standard-raft")
    };
    parts.push(match modifications {
        Some(list) => [protocol, colon(language), list].concat(),
        None => protocol.to_owned(),
    });

    parts.extend(other_settings(settings, language));
    parts.join(" · ")
}

/// The system, the number of sites, and the remaining settings that differ from the default without modifying Raft.
pub fn other_settings(settings: &Settings, language: Language) -> Vec<String> {
    let mut parts = Vec::new();

    // The name of a real system's profile stands for its many settings.
    let mut others = *settings;
    if let Some(profile) = Profile::of(settings)
        && profile.id != "paper"
    {
        parts.push(profile_name(profile, language));
        for (setting, _) in profile.values() {
            setting.set(&mut others, setting.default);
        }
    }
    if !settings.sites.is_empty() {
        parts.push(text!(language, "site-count", count = settings.sites.len()));
    }

    for Departure { is_of_raft, difference: what } in scenario::departures(&others) {
        if what == "manual on" {
            parts.push(text!(language, "mode-badge").to_owned());
        } else if !is_of_raft && what != "paxos on" {
            parts.push(what);
        }
    }
    parts
}

/// The name of the log; pasted lines have none of their own.
pub(crate) fn title(log: &OpenLog, language: Language) -> String {
    if log.name.is_empty() { text!(language, "log-paste").to_owned() } else { log.name.clone() }
}
