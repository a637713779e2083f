//! Dialogs in front of the page.

use crate::frame::course::Course;
use crate::frame::keys;
use crate::state::choice::{Opening, Shared};
use crate::state::film::Film;
use crate::state::store::Store;
use crate::text::file_name;
use scenario::say;
use sim::Time;

/// A dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The lessons.
    Lessons(Course),
    /// The link to this moment.
    Share {
        /// The link, in the selected form.
        said: String,
        /// The selected form.
        shared: Shared,
        /// True if it was copied.
        copied: bool,
        /// The scenario as text.
        text: String,
        /// The moving picture, if that is the form.
        film: Option<FilmView>,
        /// The page in one file, if that is the form.
        page: Option<PageFile>,
    },
    /// A text that the browser refused to copy.
    Text(String),
    /// The keys with their effects.
    Help(Vec<(&'static str, String)>),
    /// The branches.
    Branches,
    /// The controls that have no room in a phone's bar.
    Menu,
}

/// A moving picture that is to be shared.
#[derive(Clone, Debug, PartialEq)]
pub struct FilmView {
    /// The choices.
    pub film: Film,
    /// The last moment that can be in it.
    pub end: Time,
    /// The name of its file.
    pub file: String,
}

/// The page and the run in one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageFile {
    /// The name of the file.
    pub name: String,
    /// The run: a link's part after `#`.
    pub run: String,
    /// The address to which its links lead; none, if nobody else can open it.
    pub home: String,
    /// The log of another cluster that it shows instead of the run: its name and its text.
    pub log: Option<(String, String)>,
}

impl Dialog {
    pub(super) fn of(store: &Store, opening: Opening) -> Self {
        let language = store.language;
        match opening {
            Opening::Lessons => Self::Lessons(Course::of(store, closed_scenario(store))),
            Opening::Share => Self::Share {
                said: said(store),
                shared: store.dialogs.shared,
                copied: store.dialogs.copied,
                text: scenario::print(&store.shared_scenario()),
                film: film(store),
                page: (store.dialogs.shared == Shared::Page).then(|| page(store)),
            },
            Opening::Text => Self::Text(store.dialogs.refused.clone()),
            Opening::Help => Self::Help(keys::help(language)),
            Opening::Branches => Self::Branches,
            Opening::Menu => Self::Menu,
        }
    }
}

/// The name of the reader's own scenario, if it has notes and its panel is closed.
fn closed_scenario(store: &Store) -> Option<String> {
    let lesson = store.play.lesson().filter(|lesson| lesson.is_closed)?;
    lesson.scenario.notes.first()?;
    Some(match lesson.scenario.title.read(store.language) {
        "" => say!(store.language, "own-scenario-untitled").to_owned(),
        title => say!(store.language, "own-scenario", title = title),
    })
}

fn film(store: &Store) -> Option<FilmView> {
    let film = store.dialogs.film.clone().filter(|_| store.dialogs.shared == Shared::Moving)?;
    let end = store.play.last_moment().max(film.until);
    Some(FilmView { film, end, file: picture_file(store) })
}

fn page(store: &Store) -> PageFile {
    PageFile {
        name: format!("{}.html", file_name(&store.scenario(), store.language)),
        run: shared(store),
        home: home(store),
        log: None,
    }
}

fn home(store: &Store) -> String {
    let home = store.address.split('?').next().unwrap_or_default();
    if home.starts_with("https:") { home.to_owned() } else { String::new() }
}

impl PageFile {
    /// The page with the log that is shown, if one is.
    #[must_use]
    pub fn of_log(store: &Store) -> Option<Self> {
        let log = store.play.log()?;
        Some(Self {
            name: format!("{}.html", if log.name.is_empty() { "raft-log" } else { &log.name }),
            run: String::new(),
            home: home(store),
            log: Some((log.name.clone(), log.trace.text().to_owned())),
        })
    }
}

/// The link that is shared: a lesson's begins with it, unless the reader chose this moment.
fn shared(store: &Store) -> String {
    let begins =
        store.link_to_beginning().filter(|_| !store.dialogs.is_here && store.code().is_none());
    begins.or_else(|| store.shared_link().ok()).unwrap_or_default()
}

fn picture_file(store: &Store) -> String {
    format!("{}.svg", file_name(&store.scenario(), store.language))
}

/// A text that Markdown takes for nothing but text between its brackets.
fn in_brackets(text: &str) -> String {
    text.replace('\\', r"\\").replace('[', r"\[").replace(']', r"\]")
}

/// The link to this moment, in the selected form.
fn said(store: &Store) -> String {
    let url = format!("{}#{}", store.address, shared(store));
    let title = store.scenario().title;
    let title = title.get(store.language).unwrap_or("Raft Playground");
    match store.dialogs.shared {
        Shared::Link | Shared::Page => url,
        Shared::Markdown => format!("[{}]({url})", in_brackets(title)),
        Shared::Moving => {
            format!("[![{}]({})]({url})", in_brackets(title), picture_file(store))
        }
        Shared::Html => {
            let title = title.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;");
            let page = store.address.split('?').next().unwrap_or_default();
            let home = page.trim_end_matches("index.html");
            let link = shared(store);
            format!(
                r#"<script defer src="{home}embed.js"></script> <raft-playground src="{page}#{link}" title="{title}"></raft-playground>"#
            )
        }
    }
}
