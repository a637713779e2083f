//! The ring of servers, and the actions on it.

mod dock;
mod drag;
pub(crate) mod legend;
mod message;
mod server;

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::tools::tool::Tools;
pub(crate) use message::Drawn;
pub(crate) use server::name_of;
use view_player::Shared;

use super::drawing::{Drawing, drawn};
use super::logs::write;
use super::pair::{label, run_label, switch};
use dock::dock;
use message::{message_of, nearest, parse_id};
use raft::NodeId;
use scenario::{rows, text};
use server::Server;
use sim::{LinkAction, RoleKind, ServerAction};
use std::rc::Rc;
use view_player::choice::{ComposeKind, MenuTarget};
use view_player::drawing::ClusterDrawing;
use view_player::geometry::{Rect, Ring, Round, SiteBox, Size, path};
use view_player::panel::ClusterPanel;
use view_player::tools::CardView;
use view_player::words::Language;
use view_player::{NextWrite, PlayerMsg};
use web_sys::Element;
use yew::prelude::*;

/// The area of the ring.
pub(crate) const STAGE: &str = "stage";
/// The button of the cluster's menu.
pub(crate) const MENU_BUTTON: &str = "cluster-menu";
/// The line of a selection of several servers.
pub(crate) const GROUP_PICKER: &str = "composer";
/// The layer that messages are drawn into.
pub(crate) const MESSAGES: &str = "messages";

/// The panel with the ring.
#[derive(PartialEq)]
pub(crate) struct Cluster {
    pub(crate) panel: Shared<ClusterPanel>,
    pub(crate) pair: Option<Rc<view_player::panel::RunNames>>,
    /// The card below the ring.
    pub(crate) card: Option<Rc<CardView>>,
    pub(crate) tools: Tools,
    pub(crate) ring: Rc<Ring>,
    pub(crate) size: Size,
    /// True if the cluster is known from a log: nothing can be done to it.
    pub(crate) is_log: bool,
    /// True if the other run has a panel of its own, so that none must be chosen.
    pub(crate) has_both: bool,
    /// True if the legend is offered: in the open card of the cluster, or in the head for an imported log.
    pub(crate) has_legend: bool,
    /// The offer of Write, if that button is among the faults.
    pub(crate) next_write: Option<NextWrite>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Cluster {
    fn draw(&self) -> Html {
        let Self { panel, pair, card, ring, size, is_log, has_both, language, dispatch, .. } = self;

        let cluster = &panel;
        let Size { width, height } = *size;
        let composing = cluster.group_picker.as_ref();

        // The timers are moved by their handles.
        let ClusterDrawing { network, servers } = ClusterDrawing::of(panel, ring, &[], *language);
        let servers = cluster.servers.iter().zip(servers).map(|(server, drawing)| {
            let dispatch = dispatch.clone();
            drawn(
                server.id.number(),
                Server { server: server.clone(), drawing, radius: ring.radius, dispatch },
            )
        });
        let targets = LinkTargets {
            ring: Rc::clone(ring),
            selected: cluster.selected,
            language: *language,
            dispatch: dispatch.clone(),
        };

        let card_legend = html! { if self.has_legend && !*is_log { { legend::menu(cluster, false, *language) } } };
        let is_even = cluster.servers.len().is_multiple_of(2);
        let panel_class = classes!(
            "panel",
            "cluster",
            (!panel.sites.settings.is_empty()).then_some("has-sites"),
            (cluster.servers.len() >= 6).then_some("has-six"),
            (cluster.servers.len() >= 8).then_some("has-eight")
        );
        let panel_head_class =
            classes!("panel-head", is_even.then_some("is-even"), composing.map(|_| "is-composing"));
        let stage_class = classes!(
            "stage",
            composing.map(|_| "is-composing"),
            (!ring.has_labels()).then_some("is-crowded")
        );

        html! {
            <section
                class={panel_class}
                aria-label={label(text!(language, "panel.cluster"), pair.as_deref())}
            >
                <div class={panel_head_class}>
                    <h2>{ text!(language, "panel.cluster") }</h2>
                    if *has_both {
                        { run_label(pair.as_deref()) }
                    } else if let Some(names) = pair {
                        { switch(names, dispatch) }
                    }
                    if *is_log {
                        <p class="hint">{ text!(language, "log-readonly") }</p>
                        if self.has_legend { { legend::menu(cluster, true, *language) } }
                    } else {
                        { head(cluster, self.next_write.as_ref(), *language, dispatch) }
                    }
                </div>
                <div data-name={STAGE} translate="no" class={stage_class}>
                    <svg
                        viewBox={format!("0 0 {} {}", width.px(), height.px())}
                        role="group"
                        onpointerdown={drag::begin}
                        onpointermove={drag::on_move(ring.clone(), *language)}
                        onpointerup={drag::end(ring.clone(), dispatch)}
                        onpointercancel={drag::cancel}
                        aria-label={text!(language, "panel.cluster")}
                    >
                        { drawn("network", network) }
                        { drawn("links", targets) }
                        <g class="servers">{ for servers }</g>
                        <g
                            data-name={MESSAGES}
                            onpointerdown={select_by_pointer(dispatch)}
                            onpointermove={dispatch.reform(|event: PointerEvent| PlayerMsg::HoverMessage(event.pointer_type() != "touch"))}
                            onpointerout={dispatch.reform(|_| PlayerMsg::HoverMessage(false))}
                            onkeydown={select_by_key(dispatch)}
                        />
                        <text data-name={drag::HINT} class="drop-hint" text-anchor="middle" />
                    </svg>
                </div>
                { dock(card.as_ref(), &card_legend, cluster, *is_log, &self.tools, *language, dispatch) }
            </section>
        }
    }
}

/// The head of the panel: the most common faults, and the menu with all others.
fn head(
    cluster: &ClusterPanel,
    next_write: Option<&NextWrite>,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    if let Some(picker) = &cluster.group_picker {
        return compose(picker, language, dispatch);
    }
    if cluster.awaits_answer {
        return html! { <p key="asks" class="asks">{ text!(language, "click-server") }</p> };
    }

    let groups: Vec<String> = cluster.groups.iter().map(ToString::to_string).collect();
    let groups = groups.join(" | ");
    let leaders = cluster.servers.iter().filter(|server| server.role == RoleKind::Leader);
    let crash = leaders
        .max_by_key(|server| server.term)
        .map(|server| on_click(dispatch, PlayerMsg::Act(ServerAction::Crash(server.id).into())));

    html! {
        <div key={if cluster.can_heal { "cut" } else { "whole" }} class="composer">
            if !groups.is_empty() {
                <span key={groups.clone()} class="groups unseen" translate="no">{ &groups }</span>
            }
            if let Some(next) = next_write { { write::newest_leader(next, language, dispatch) } }
            <button
                class="danger is-extra"
                disabled={crash.is_none()}
                onclick={crash}
            >
                { text!(language, "scene.do-crash") }
            </button>
            if cluster.can_heal {
                <button
                    class="primary heal"
                    aria-label={text!(language, "heal")}
                    onclick={on_click(dispatch, PlayerMsg::Act(LinkAction::Heal().into()))}
                >
                    { language.part(rows!("action"), "heal", 0) }
                </button>
            } else if cluster.servers.len() > 1 {
                { button("partition", language.part(rows!("action"), "partition", 0), PlayerMsg::Compose(ComposeKind::Partition), dispatch) }
            }
            <button
                data-name={MENU_BUTTON}
                class="icon cluster-menu"
                aria-label={text!(language, "cluster-menu")}
                title={text!(language, "cluster-menu")}
                onclick={on_click(dispatch, PlayerMsg::ToggleClusterMenu)}
            >
                { "⋯" }
            </button>
        </div>
    }
}

/// The selection that is being composed, and the possible actions. Impossible ones give their reason.
fn compose(
    picker: &view_player::panel::GroupPicker,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let name = match picker.kind {
        ComposeKind::Partition => language.part(rows!("action"), "partition", 0),
        ComposeKind::Members => language.part(rows!("action"), "members", 0),
        ComposeKind::Servers => text!(language, "select-servers"),
    };

    html! {
        <div key="composing" data-name={GROUP_PICKER} class="composer" tabindex="-1" role="group" aria-label={name}>
            <span role="status">{ picker.hint }</span>
            { for picker.actions.iter().map(|item| composed_action(item, dispatch)) }
            { button("small", text!(language, "cancel"), PlayerMsg::CancelComposing, dispatch) }
        </div>
    }
}

fn composed_action(item: &view_player::panel::Item, dispatch: &Dispatch) -> Html {
    let class = classes!("small", item.is_harmful.then_some("danger"));
    html! {
        <button
            key={item.label.clone()}
            {class}
            disabled={item.refusal.is_some()}
            title={item.refusal.clone()}
            onclick={on_click(dispatch, item.message.clone())}
        >
            { &item.label }
        </button>
    }
}

/// A band over each link and an area over each site, which a pointer can hit.
#[derive(PartialEq)]
struct LinkTargets {
    ring: Rc<Ring>,
    selected: Option<(NodeId, NodeId)>,
    language: Language,
    dispatch: Dispatch,
}

impl Drawing for LinkTargets {
    fn draw(&self) -> Html {
        let places = self.ring.positions();
        let mut bands = Vec::new();
        for (position, &(one, from)) in places.iter().enumerate() {
            for &(other, to) in &places[position + 1..] {
                let name = format!("{}-{}", one.number(), other.number());
                let class = (self.selected == Some((one, other))).then_some("is-selected");
                let d = path(&[from, to]);
                bands.push(html! { <path key={name.clone()} {class} data-link={name} {d} /> });
            }
        }

        bands.extend(self.ring.boxes().iter().map(|frame| self.site(frame)));

        let dispatch = &self.dispatch;
        let point = on_link(dispatch, PlayerMsg::HoverLink);
        let onpointermove = Callback::from(move |event: PointerEvent| {
            if event.pointer_type() != "touch" && event.buttons() == 0 {
                point.emit(event.into());
            }
        });

        html! {
            <g
                class="ways"
                onclick={on_link(dispatch, PlayerMsg::ClickLink)}
                oncontextmenu={on_link(dispatch, |one, other| PlayerMsg::OpenMenu(MenuTarget::Link(one, other)))}
                {onpointermove}
                onpointerout={dispatch.reform(|_| PlayerMsg::HoverMessage(false))}
            >
                { for bands }
            </g>
        }
    }
}

impl LinkTargets {
    fn site(&self, SiteBox { site, rect }: &SiteBox) -> Html {
        let Rect { x, y, width, height } = *rect;
        let position = site.position();
        let dispatch = self.dispatch.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if super::is_activation_key(&event) {
                event.prevent_default();
                dispatch.emit(PlayerMsg::SelectSite(position));
            }
        });

        html! {
            <path
                key={site.to_string()}
                class="site-area"
                d={format!("M{} {}h{}v{}H{}Z", x.px(), y.px(), width.px(), height.px(), x.px())}
                role="button"
                tabindex="0"
                aria-label={text!(self.language, "story-site", site = site)}
                onclick={on_click(&self.dispatch, PlayerMsg::SelectSite(position))}
                {onkeydown}
            />
        }
    }
}

/// Sends a message about the link under the pointer.
fn on_link(dispatch: &Dispatch, msg: fn(NodeId, NodeId) -> PlayerMsg) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        if let Some((one, other)) = link_at(&event) {
            event.prevent_default();
            dispatch.emit(msg(one, other));
        }
    })
}

/// The ends of the link under the pointer.
fn link_at(event: &MouseEvent) -> Option<(NodeId, NodeId)> {
    let name = event.target_dyn_into::<Element>()?.get_attribute("data-link")?;
    let (one, other) = name.split_once('-')?;
    Some((parse_id(one)?, parse_id(other)?))
}

/// A message is picked when the pointer goes down on it: it moves on before the pointer comes up.
fn select_by_pointer(dispatch: &Dispatch) -> Callback<PointerEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        if let Some(id) = nearest(&event) {
            dispatch.emit(PlayerMsg::SelectMessage(id));
        }
    })
}

fn select_by_key(dispatch: &Dispatch) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let message = event.target_dyn_into::<Element>().as_ref().and_then(message_of);
        if let Some(id) = message
            && super::is_activation_key(&event)
        {
            event.prevent_default();
            dispatch.emit(PlayerMsg::SelectMessage(id));
        }
    })
}
