//! The bar on top.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::drawer::{button_of, tools};
use crate::panel::drawing::Drawing;
use crate::panel::headline::watch_button;
use crate::panel::learn::learn_link;
use crate::panel::undo::Undo;
use crate::preferences::{colours, languages};
use crate::{ports, site};
use scenario::text;
use std::rc::Rc;
use view::DialogKind;
use view::msg::Msg;
use view_player::choice::{Theme, Tool};
use view_player::words::Language;
use view_player::{PlayerMsg, Section};
use yew::prelude::*;

/// The name, the links of the website and the title; then the tools, Share and the menu.
#[derive(PartialEq)]
pub(crate) struct Header {
    pub(crate) header: Rc<view_player::panel::Header>,
    pub(crate) language: Language,
    pub(crate) tool: Option<Tool>,
    /// True if the log of another cluster is shown.
    pub(crate) is_log: bool,
    /// True if the log editor is open. It has the place of the tools.
    pub(crate) is_editing: bool,
    /// True if that log violates a property.
    pub(crate) is_violated: bool,
    /// True if the servers run user code.
    pub(crate) has_user_code: bool,
    /// Undo and Redo, unless they are beside Play.
    pub(crate) undo: Option<Undo>,
    /// True if the run of an earlier visit can be continued.
    pub(crate) offers_last_run: bool,
    /// True if Watch what happened is here, and not below the headline.
    pub(crate) offers_walkthrough: bool,
    pub(crate) back_to_code: Callback<MouseEvent>,
    pub(crate) dispatch: Dispatch<Msg>,
}

impl Drawing for Header {
    fn draw(&self) -> Html {
        let Self {
            header,
            language,
            tool,
            is_log,
            is_editing,
            has_user_code,
            back_to_code,
            dispatch,
            ..
        } = self;
        let offered = if *has_user_code { view_player::user_code::TOOLS } else { Tool::IN_BAR };
        let send = |msg: Msg| on_click(dispatch, msg);
        let can_redo = self.undo.as_ref().is_some_and(|undo| undo.can_redo);
        let opens_log = *tool == Some(Tool::Import);
        let needs_engine = is_log.then_some(text!(language, "log-needs-engine"));
        let button_class = classes!("plain", "tool", "open-log", opens_log.then_some("is-open"));
        let bar_class = classes!(
            "site",
            "bar",
            "has-tools",
            (!header.is_standard && !is_log && !has_user_code).then_some("has-warning"),
            (can_redo || self.offers_last_run).then_some("is-crowded")
        );
        html! {
            <header class={bar_class}>
                <h1 class="brand" title={text!(language, "tagline")}>{ site::brand() }</h1>
                <div class="site-fold">{ self.site_links() }</div>
                { site::link(Section::Search, None, "site-search", *language) }
                if *has_user_code {
                    <button class="plain" onclick={back_to_code.clone()}>
                        { text!(language, "user-server-back") }
                    </button>
                }
                if *is_log {
                    <button
                        aria-pressed={opens_log.to_string()}
                        class={button_class}
                        onclick={send(Msg::OpenTool(Tool::Import))}
                    >
                        { text!(language, "log-open") }
                    </button>
                }
                if self.offers_walkthrough {
                    { watch_button("primary watch", *language, dispatch) }
                }
                if let Some(undo) = &self.undo { { undo.buttons(false, *language, dispatch) } }
                if self.offers_last_run && header.title.is_empty() && !self.offers_walkthrough {
                    <a class="continue-run" href={format!("#{}", ports::CONTINUE)}>
                        { text!(language, "scene.continue-run") }
                    </a>
                }
                if !header.title.is_empty() {
                    <span
                        key={header.title.clone()}
                        class={classes!("title", is_log.then_some("is-log"))}
                        title={header.title.clone()}
                    >
                        { &header.title }
                    </span>
                }
                { self.badge() }
                <span class="spring" />
                { tools(if *is_editing { &[] } else { offered }, *tool, needs_engine, *language, dispatch) }
                <button
                    class="share-run"
                    disabled={*is_log}
                    title={is_log.then_some(text!(language, "log-no-link"))}
                    onclick={send(Msg::OpenDialog(DialogKind::Share))}
                >
                    { text!(language, "share") }
                </button>
                <button
                    data-name={button_of(Tool::Import)}
                    class="plain icon more"
                    aria-label={text!(language, "menu")}
                    title={text!(language, "menu")}
                    onclick={send(Msg::OpenDialog(DialogKind::Menu))}
                >
                    <svg viewBox="0 0 16 14" aria-hidden="true">
                        <path class="open" d="M0 1.5h16M0 7h16M0 12.5h16" />
                    </svg>
                </button>
            </header>
        }
    }
}

impl Header {
    /// The links of the website. Those into the lab keep its run.
    fn site_links(&self) -> Html {
        let language = self.language;
        let links = Section::MAIN.map(|section| match section {
            Section::Learn => learn_link("learn", language, &self.dispatch.player()),
            Section::Lab => html! { <span aria-current="true">{ section.label(language) }</span> },
            Section::Import => {
                let onclick = self.dispatch.reform(|event: MouseEvent| {
                    event.prevent_default();
                    Msg::OpenTool(Tool::Import)
                });
                html! { <a href={section.fragment()} {onclick}>{ section.label(language) }</a> }
            }
            Section::Practice | Section::Manual | Section::Search => {
                site::link(section, None, "", language)
            }
        });
        site::links(links, language)
    }

    /// The kind of Raft that runs.
    fn badge(&self) -> Html {
        let Self { header, is_violated, .. } = self;
        let departure = if *is_violated { "is-broken" } else { "is-modified" };
        let badge_class = classes!(
            "badge",
            (!header.is_standard).then_some(departure),
            header.is_paxos.then_some("is-paxos")
        );
        html! {
            <span
                key={header.raft.clone()}
                class={badge_class}
                title={format!("{}. {}", header.raft, header.engine)}
                data-engine={header.engine.clone()}
            >
                { for items(&header.raft) }
            </span>
        }
    }
}

/// The items of the badge. Each is shown whole or not at all, because `leader-noop` without `off` says the opposite.
fn items(badge: &str) -> impl Iterator<Item = Html> {
    badge.split_inclusive([':', ',', '·']).map(|item| {
        let words = item.trim_start();
        html! { <>{ &item[..item.len() - words.len()] }<span>{ words }</span></> }
    })
}

/// The choice of language and colours.
pub(super) fn preferences(language: Language, theme: Theme, dispatch: &Dispatch<Msg>) -> Html {
    html! {
        <>
            { languages(language, text!(language, "language"), &dispatch.reform(PlayerMsg::SetLanguage)) }
            { colours(theme, text!(language, "colours"), &dispatch.reform(Msg::SetTheme)) }
        </>
    }
}
