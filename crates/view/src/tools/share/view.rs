//! The contents of the Share dialog.

use super::animation::AnimationOptions;
use crate::state::choice::Shared;
use crate::state::store::Store;
use crate::text::file_name;
use sim::Time;

/// A moving picture that is to be shared.
#[derive(Clone, Debug, PartialEq)]
pub struct FilmView {
    /// The choices.
    pub film: AnimationOptions,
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

/// The parts of the Share dialog that its released type lacks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sharing {
    /// True if the link opens in the lab; none if the stage cannot show the run.
    pub in_lab: Option<bool>,
    /// True if the scenario editor has changes that the link lacks.
    pub has_draft: bool,
    /// True if the link has notes that were written about another branch.
    pub has_other_notes: bool,
    /// The name of the open lesson, if it is a built-in one on its own run.
    pub lesson: Option<&'static str>,
}

pub(super) fn film(store: &Store) -> Option<FilmView> {
    if store.share.form != Shared::Moving {
        return None;
    }
    let film = store.share.animation.clone()?;
    let end = store.play.last_moment().max(film.until);
    Some(FilmView { film, end, file: picture_file(store) })
}

pub(super) fn page(store: &Store) -> PageFile {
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
    let begins = if !store.share.is_here && store.code().is_none() {
        store.link_to_beginning()
    } else {
        None
    };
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
pub(super) fn said(store: &Store) -> String {
    let url = format!("{}#{}", store.address, shared(store));
    let title = store.scenario().title;
    let title = title.get(store.language).unwrap_or("Raft Playground");
    match store.share.form {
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
