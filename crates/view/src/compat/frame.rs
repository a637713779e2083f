//! The released view model, assembled from a `Page`.

use super::roles::Roles;
use crate::frame::{
    BrokenView, Client, Cluster, Content, Dialog, Doing, DrawerView, EmbedView, Header, Inspector,
    Item, LessonView, Logs, MenuView, Names, NoticeView, PropertyBadges, TimelineView, Why,
};
use crate::page::Page;
use crate::stage::columns::Order;
use crate::stage::narration::{Narration, Sources};
use crate::state::choice::{Tab, Theme};
use crate::state::selection::Selection;
use crate::state::store::Store;
use crate::text::words::Language;
use crate::tools::card::menu::MenuBuilder;
use crate::tools::list::ToolSet;
use sim::RoleKind;
use std::rc::Rc;

/// The page at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// The language.
    pub language: Language,
    /// The colours.
    pub theme: Theme,
    /// The controls around the panels of an embedded playground.
    pub embed: Option<EmbedView>,
    /// True if the log of another cluster is shown: actions need an engine.
    pub is_log: bool,
    /// The bar on top.
    pub header: Header,
    /// The ring of servers.
    pub cluster: Cluster,
    /// The role diagram.
    pub roles: Roles,
    /// The last events with their reasons, the newest first, which is shown in full.
    pub why: Vec<Why>,
    /// The explanation of a broken property, while it is shown.
    pub broken: Option<BrokenView>,
    /// The log tables.
    pub logs: Logs,
    /// The properties that are checked.
    pub lamps: PropertyBadges,
    /// The client's console.
    pub client: Client,
    /// The timeline.
    pub timeline: TimelineView,
    /// The names of both runs, if two are compared.
    pub pair: Option<Names>,
    /// The server or message that was clicked.
    pub inspector: Option<Inspector>,
    /// The open menu of the selection.
    pub menu: Option<MenuView>,
    /// The lesson, if one is open.
    pub lesson: Option<LessonView>,
    /// The panel that is shown where there is room for one.
    pub tab: Tab,
    /// True if the place that explains events shows the selection instead. Without effect where the
    /// selection has a place of its own.
    pub is_looking: bool,
    /// The open drawer.
    pub drawer: Option<DrawerView>,
    /// The share, lesson or help dialog, if one is open.
    pub dialog: Option<Dialog>,
    /// The current notice.
    pub notice: Option<NoticeView>,
    /// The text for screen readers: the last notable event, in one sentence.
    pub announcement: String,
}

impl Frame {
    /// Everything that the page shows now. A log has the panels of a run, without what needs an engine.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let Page { chrome, run, lesson, drawer, dialog, announcement, .. } =
            Page::of_one_run(store, &ToolSet::all().viewers);
        let shown = store.play.shown();

        // The page shows neither the inspector's actions nor these completions, so it leaves them empty.
        let inspector = run.card.inspector.map(|it| Inspector { doings: doings(store), ..it });
        let mut drawer = drawer.map(|drawer| Rc::unwrap_or_clone(drawer).view);
        if let Some(DrawerView { content: Content::Text(text), .. }) = &mut drawer
            && let Some(draft) = &store.scenario.draft
        {
            text.completions = scenario::complete(&draft.line, store.language);
        }

        Self {
            language: chrome.language,
            theme: chrome.theme,
            embed: chrome.embed.map(|embed| Rc::unwrap_or_clone(embed).view),
            is_log: run.is_log,
            header: Rc::unwrap_or_clone(chrome.header),
            cluster: Rc::unwrap_or_clone(run.cluster).view,
            roles: Roles::of(&run.roles, &shown, store.language),
            why: crate::frame::Why::all(store),
            broken: run.why.violation.map(Rc::unwrap_or_clone),
            logs: Logs::window(store, &shown),
            lamps: Rc::unwrap_or_clone(run.logs).badges,
            client: Rc::unwrap_or_clone(run.client).view,
            timeline: Rc::unwrap_or_clone(run.timeline).view,
            pair: run.pair.map(Rc::unwrap_or_clone),
            inspector,
            menu: run.card.menu,
            lesson: lesson.map(|lesson| Rc::unwrap_or_clone(lesson).view),
            tab: chrome.tab,
            is_looking: run.card.is_looking,
            drawer,
            dialog: dialog.map(|dialog| Rc::unwrap_or_clone(dialog).view),
            notice: chrome.notice,
            announcement,
        }
    }
}

impl Narration {
    /// The stage of this store with its frame; none while the lab's panels are shown.
    #[must_use]
    pub fn of(store: &Store, frame: &Frame) -> Option<Self> {
        let sources = Sources {
            is_embedded: frame.embed.is_some(),
            lesson: frame.lesson.as_ref(),
            client: &frame.client,
        };
        Self::ordered(store, sources, Order::ByNumber)
    }
}

/// The main actions on the selected server or message that are possible now.
fn doings(store: &Store) -> Vec<Doing> {
    let Some(world) = store.play.shown().world else { return Vec::new() };
    let menu = MenuBuilder { store };
    match store.selected.what {
        Some(Selection::Server(id)) => {
            let Some(server) = world.server(id) else { return Vec::new() };
            let is_down = server.standing() == RoleKind::Down;
            let keys: &[&str] = if is_down { &["r"] } else { &["c", "z", "I"] };
            with_keys(&menu.main_server_actions(server), keys)
        }
        Some(Selection::Message(id)) => with_keys(&menu.main_message_actions(id), &["x", "G"]),
        Some(Selection::Link(..) | Selection::Site(_)) | None => Vec::new(),
    }
}

/// The possible actions that have these shortcuts.
fn with_keys(actions: &[Item], keys: &[&str]) -> Vec<Doing> {
    let chosen = keys.iter().filter_map(|key| actions.iter().find(|action| action.key == *key));
    let possible = chosen.filter(|action| action.refusal.is_none()).cloned();
    possible.map(|Item { label, message, is_harm, .. }| Doing { label, message, is_harm }).collect()
}
