//! The bar on top.

use crate::state::past::Label;
use crate::state::store::Store;
use playback::OpenLog;
use playback::internal::summary;
use scenario::internal::typography::{colon, comma};
use scenario::{Language, say};
use sim::ENGINE_VERSION;
use trace::internal::Details;

/// The bar on top.
#[derive(Clone, Debug, PartialEq)]
pub struct Header {
    /// The title of the scenario.
    pub title: String,
    /// The last action, which can be undone, or the run that this one replaced.
    pub undo: Option<String>,
    /// True if Raft runs as published, with every rule on.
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
    pub(super) fn of(store: &Store) -> Self {
        if let Some(log) = store.play.log() {
            return of_log(log, store.language);
        }
        let world = store.timeline().world();
        // With the rules put back, a run is not what its title says.
        let is_other = store.play.pair().is_some_and(|pair| pair.is_changed);
        let title = match store.play.lesson().filter(|it| it.name.is_some() || !is_other) {
            Some(lesson) => lesson.scenario.title.read(store.language).to_owned(),
            None => String::new(),
        };
        let departures = scenario::departures(world.settings());
        let is_standard = !departures.iter().any(|departure| departure.is_of_raft);
        let language = store.language;
        let list = |is_of_raft: bool| {
            let those = departures.iter().filter(|departure| departure.is_of_raft == is_of_raft);
            those.map(|departure| departure.what.as_str()).collect::<Vec<_>>()
        };
        let mut raft = if store.code().is_some() {
            say!(language, "own-badge")
        } else if is_standard && world.settings().raft.paxos {
            say!(language, "paxos-badge")
        } else if is_standard {
            say!(language, "standard-raft")
        } else {
            say!(language, "modified-raft")
        }
        .to_owned();
        if !is_standard {
            raft = format!("{raft}{}{}", colon(language), list(true).join(comma(language)));
        }
        let others = list(false).into_iter().filter(|what| *what != "paxos on");
        let others =
            others.map(|it| if it == "manual on" { say!(language, "mode-badge") } else { it });
        let raft = others.fold(raft, |text, what| format!("{text} · {what}"));
        let raft = if store.is_start_impossible {
            format!("{} · {raft}", say!(language, "table-start-badge"))
        } else {
            raft
        };
        let unknown = playback::internal::table::unknown_logs(world.settings(), language);
        let raft = unknown.into_iter().fold(raft, |raft, it| format!("{it} · {raft}"));
        Self {
            title,
            is_standard: is_standard && !store.is_start_impossible && store.code().is_none(),
            is_paxos: world.settings().raft.paxos,
            raft,
            undo: undo(store),
            servers: world.servers().len() as u8,
            engine: format!("raft {ENGINE_VERSION} · {}", world.digest()),
        }
    }
}

fn undo(store: &Store) -> Option<String> {
    let language = store.language;
    if store.editor.as_ref().is_some_and(|it| !it.undo.is_empty()) {
        return Some(say!(language, "undo-change").to_owned());
    }
    let kept = || store.play.last_acts().map(Label::Acts);
    Some(match store.past.changes.last().map(|it| it.label.clone()).or_else(kept)? {
        Label::Acts(acts) => {
            let acts: Vec<_> = acts.iter().map(|act| scenario::mark(act, language)).collect();
            say!(language, "undo-act", act = acts.join(comma(language)))
        }
        Label::Answer => say!(language, "undo-answer").to_owned(),
        Label::Run => say!(language, "undo-hint").to_owned(),
        Label::Other => say!(language, "undo-change").to_owned(),
    })
}

fn of_log(log: &OpenLog, language: Language) -> Header {
    Header {
        title: title(log, language),
        undo: None,
        is_standard: log.trace.suspects().is_empty() && !log.trace.is_leaderless(),
        is_paxos: false,
        raft: summary(&log.trace, language),
        servers: log.trace.servers().len() as u8,
        engine: String::new(),
    }
}

/// The name of the log; pasted lines have none of their own.
pub(super) fn title(log: &OpenLog, language: Language) -> String {
    if log.name.is_empty() { say!(language, "log-paste").to_owned() } else { log.name.clone() }
}
