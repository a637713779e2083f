//! The bar on top.

use crate::state::lab_state::ChangeLabel;
use crate::state::store::Store;
use playback::OpenLog;
use playback::messages::{profile_name, summary};
use scenario::typography::{colon, comma};
use scenario::{Departure, Language, Profile, modifications, site_mark, text};
use sim::{Action, ENGINE_VERSION, Settings, SiteAction};

/// The bar on top.
#[derive(Clone, Debug, PartialEq)]
pub struct Header {
    /// The title of the scenario.
    pub title: String,
    /// The last action, which can be undone, or the run that this one replaced.
    pub undo: Option<String>,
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

    pub(crate) fn of(store: &Store) -> Self {
        if let Some(log) = store.playback.log() {
            return of_log(log, store.language);
        }
        let world = store.timeline().world();
        // With the rules put back, a run is not what its title says.
        let is_other = store.playback.pair().is_some_and(|pair| pair.is_changed);
        let mut title = match store.playback.lesson().filter(|it| it.name.is_some() || !is_other) {
            Some(lesson) => lesson.scenario.title.read(store.language).to_owned(),
            None => String::new(),
        };
        if title.is_empty()
            && let Some(embedded) = &store.embedded
        {
            title.clone_from(&embedded.range_title);
        }

        let modifications = modifications(world, store.language);
        Self {
            title,
            is_standard: modifications.is_none()
                && !store.is_start_impossible
                && store.code().is_none(),
            is_paxos: world.settings().raft.paxos,
            raft: badge(store, modifications.as_deref()),
            undo: undo(store),
            servers: world.servers().len() as u8,
            engine: format!("raft {ENGINE_VERSION} · {}", world.digest()),
        }
    }
}

/// The remarks about the start, the protocol, and the other settings that differ from the default.
fn badge(store: &Store, modifications: Option<&str>) -> String {
    let language = store.language;
    let settings = store.timeline().world().settings();
    let mut parts = Vec::from_iter(playback::messages::table::unknown_logs(settings, language));
    if store.is_start_impossible {
        parts.push(text!(language, "table-start-badge").to_owned());
    }

    let protocol = if store.code().is_some() {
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
pub(crate) fn other_settings(settings: &Settings, language: Language) -> Vec<String> {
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

fn undo(store: &Store) -> Option<String> {
    let language = store.language;
    Some(match &store.undo_history.changes.last()?.step.label {
        ChangeLabel::Actions(actions) => {
            text!(language, "undo-action", act = marks(store, actions))
        }
        ChangeLabel::Answer => text!(language, "undo-answer").to_owned(),
        ChangeLabel::Run => text!(language, "undo-hint").to_owned(),
        ChangeLabel::Other => text!(language, "undo-change").to_owned(),
    })
}

/// The actions of one change in a few words.
fn marks(store: &Store, actions: &[Action]) -> String {
    let language = store.language;
    let world = store.timeline().world();
    let parts: Vec<&Action> = actions.iter().collect();
    if let Some(fold) = SiteAction::fold(&parts, &world.settings().sites.among(world.all_servers()))
        && fold.count == actions.len()
    {
        return site_mark(&fold.action, language);
    }

    let marks: Vec<_> = actions.iter().map(|action| scenario::mark(action, language)).collect();
    marks.join(comma(language))
}

fn of_log(log: &OpenLog, language: Language) -> Header {
    Header {
        title: title(log, language),
        undo: None,
        is_standard: log.trace.violations_and_warnings().is_empty() && !log.trace.is_leaderless(),
        is_paxos: false,
        raft: summary(&log.trace, language),
        servers: log.trace.servers().len() as u8,
        engine: String::new(),
    }
}

/// The name of the log; pasted lines have none of their own.
pub(crate) fn title(log: &OpenLog, language: Language) -> String {
    if log.name.is_empty() { text!(language, "log-paste").to_owned() } else { log.name.clone() }
}
