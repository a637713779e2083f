//! One server on the ring: its colour is its term, its shape its role.

use super::marks::{Seat, mark as seated};
use crate::dispatch::Dispatch;
use crate::panel::broken::number;
use crate::panel::drawing::Drawing;
use crate::panel::{standing_class, term_class};
use raft::NodeId;
use scenario::say;
use sim::RoleKind;
use view::choice::{Composed, MenuOf};
use view::frame::{Concern, Mark, ServerView};
use view::geometry::{Anchor, Point, Round, translate};
use view::msg::{LessonAsk, Msg};
use view::shapes::CROWN;
use view::words::Language;
use web_sys::Element;
use yew::prelude::*;

/// The radius for which the contents of a circle are drawn; they are scaled from it.
const DRAWN_FOR: f64 = 31.0;

/// The name of a server's element.
pub(crate) fn name_of(id: NodeId) -> String {
    format!("server-{id}")
}

/// The server of this element.
pub(super) fn id_of(element: &Element) -> Option<NodeId> {
    let name = element.get_attribute("data-name")?;
    NodeId::new(name.strip_prefix("server-S")?.parse().ok()?)
}

/// The name of the arc that is its election timeout.
pub(crate) fn arc_of(id: NodeId) -> String {
    format!("arc-{id}")
}

/// A server. Its place and its timer's arc are set by hand.
#[derive(PartialEq)]
pub(crate) struct Server {
    pub(crate) server: ServerView,
    /// Its name in an imported log.
    pub(crate) log_name: Option<String>,
    /// True if that log does not say what its role is now.
    pub(crate) is_unknown: bool,
    /// False if that log has not stated its term.
    pub(crate) has_term: bool,
    /// The purpose of the current selection, and the part in which this server is.
    pub(crate) composed: Option<(Composed, usize)>,
    /// The number of its group, if only a letter can show it.
    pub(crate) group: Option<usize>,
    pub(crate) radius: f64,
    /// True if there is room for more than the name.
    pub(crate) has_labels: bool,
    /// The position of the label, relative to the server.
    pub(crate) label: Point,
    pub(crate) anchor: Anchor,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Server {
    fn draw(&self) -> Html {
        let Self { server, composed, radius, has_labels, dispatch, .. } = self;
        let is_apart = composed.map(|(_, place)| 0 < place);
        let language = self.language;
        let id = server.id;
        let answers = server.answers.map(|place| Msg::Lesson(LessonAsk::Answer(place)));
        let switched = composed.map(|_| Msg::SwitchSide(id)).or(answers);
        // A second click asks for more than the contents.
        let asks = if server.is_selected { Msg::Menu(MenuOf::Server(id)) } else { Msg::Select(id) };
        let msg = switched.clone().unwrap_or(asks);
        // By keyboard, what can be done to it is one step away.
        let key_msg = switched.clone().unwrap_or(Msg::Menu(MenuOf::Server(id)));
        let onclick = click(id, msg, composed.is_some(), dispatch);
        let oncontextmenu = {
            let dispatch = dispatch.clone();
            let msg = switched.unwrap_or(Msg::Menu(MenuOf::Server(id)));
            move |event: MouseEvent| {
                event.prevent_default();
                dispatch.emit(msg.clone());
            }
        };
        let dispatch = dispatch.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if crate::panel::presses(&event) {
                event.prevent_default();
                dispatch.emit(key_msg.clone());
            }
        };
        // A click leaves the focus where it is, so that the space bar goes on to play and pause.
        let onmousedown = |event: MouseEvent| event.prevent_default();
        let body = radius * 0.86;
        let class = server_class(server, *composed);
        let mut goes_on = self.server.goes_on(language);
        goes_on.extend(self.log_name.as_deref().map(crate::panel::names::shortened));
        let pressed = is_apart.unwrap_or(server.is_selected);
        let label_class = classes!(
            "label",
            (!server.troubles.is_empty()).then_some("trouble"),
            server.refuses.then_some("is-bad")
        );
        html! {
            <g
                data-name={name_of(id)}
                {class}
                role="button"
                tabindex="0"
                aria-pressed={pressed.to_string()}
                aria-label={name(self, language)}
                {onclick}
                {oncontextmenu}
                {onkeydown}
                {onmousedown}
            >
                if let Some(name) = &self.log_name { <title>{ name }</title> }
                <circle class="halo" r={(radius + 6.0).px().to_string()} />
                <circle class="track" r={radius.px().to_string()} />
                <circle
                    data-name={arc_of(id)}
                    class="arc"
                    r={radius.px().to_string()}
                    pathLength="1"
                    stroke-dasharray="1"
                    stroke-dashoffset="1"
                    transform="rotate(-90)"
                />
                { shape(server.standing, body) }
                { inside(self, language) }
                if let Some(label) = label(self, language) {
                    <text
                        key={label.clone()}
                        class="label"
                        x={self.label.x.px().to_string()}
                        y={self.label.y.px().to_string()}
                        text-anchor={self.anchor.svg()}
                    >
                        { label }
                    </text>
                }
                if *has_labels && !goes_on.is_empty() {
                    <text
                        key={goes_on.join(" ")}
                        class={label_class}
                        x={self.label.x.px().to_string()}
                        y={fault_at(self.label.y).px().to_string()}
                        text-anchor={self.anchor.svg()}
                    >
                        { goes_on.join(" · ") }
                    </text>
                }
                { marks(server, *radius) }
            </g>
        }
    }
}

/// The marks around a server.
fn marks(server: &ServerView, radius: f64) -> Html {
    html! {
        <>
            if let Some(receiving) = server.receiving { { bar(receiving, radius) } }
            if let Some(concern) = server.concern { { numbered(concern, radius) } }
            if let Some((old, new)) = server.in_joint { { membership(old, new, radius) } }
            if let Some(mark) = server.clock { { seated(mark, Seat::TopRight, radius, None) } }
            if let Some(mark) = server.disk { { seated(mark, Seat::BottomRight, radius, None) } }
            if let Some(count) = server.frozen {
                { seated(Mark::Inbox, Seat::BottomLeft, radius, Some(count)) }
            }
        </>
    }
}

/// The shape of a server: a circle, or a square if it has no vote.
fn shape(standing: RoleKind, body: f64) -> Html {
    if standing != RoleKind::Learner {
        return html! { <circle class="body" r={body.px().to_string()} /> };
    }
    let square = |class: &'static str, half: f64| {
        let side = (2.0 * half).px().to_string();
        let from = (-half).px().to_string();
        html! { <rect {class} x={from.clone()} y={from} width={side.clone()} height={side} rx="9" /> }
    };
    html! { <>{ square("body", body) }{ square("line-within", body - 4.0) }</> }
}

/// In which of two configurations that decide together it votes: the old one, the new one.
fn membership(old: bool, new: bool, radius: f64) -> Html {
    let far = 0.71 * radius;
    let half = |x: f64, is_in: bool, letter: &'static str| {
        html! {
            <g class={is_in.then_some("is-in")}>
                <rect x={x.px().to_string()} y="-7" width="14" height="14" rx="4" />
                <text x={(x + 7.0).px().to_string()} y="4">{ letter }</text>
            </g>
        }
    };
    html! {
        <g class="membership" transform={translate(Point::new(-far, -far))}>
            { half(-14.0, old, "o") }
            { half(0.0, new, "n") }
        </g>
    }
}

/// The snapshot that it is being sent, as far as it has arrived: a bar at its lower edge.
fn bar((place, of): (u64, u64), radius: f64) -> Html {
    let wide = 1.8 * radius;
    let y = radius - 4.0;
    let filled = wide * (place - 1) as f64 / of as f64;
    html! {
        <g class="receiving" transform={translate(Point::new(-wide / 2.0, y))}>
            <rect class="room" width={wide.px().to_string()} height="8" rx="4" />
            <rect class="taken" width={filled.px().to_string()} height="8" rx="4" />
        </g>
    }
}

/// The step of a broken property that concerns it last, beyond the seats of its marks.
fn numbered(concern: Concern, radius: f64) -> Html {
    let far = 0.71 * (radius + 14.0);
    number(concern.number, concern.kind, concern.term, Point::new(-far, -far))
}

/// The vertical position of the faults: beyond the role, seen from the circle.
fn fault_at(label: f64) -> f64 {
    if label < 0.0 { label - 14.0 } else { label + 14.0 }
}

/// The contents of the circle.
fn inside(props: &Server, language: Language) -> Html {
    let Server { server, radius, has_labels, .. } = props;
    let is_down = server.standing == RoleKind::Down && !server.refuses && !props.is_unknown;
    let leads = server.standing == RoleKind::Leader;
    if !has_labels {
        let cross = radius * 0.5;
        return html! {
            <>
                if leads {
                    <path
                        class="crown"
                        d={CROWN}
                        transform={format!("translate(0 {}) scale(.7)", (-radius * 0.5).px())}
                    />
                }
                if is_down {
                    <path class="cross" d={cross_of(cross)} />
                }
                <text class="name is-small" y={if leads { "7" } else { "4" }}>
                    { server.id.to_string() }
                </text>
            </>
        };
    }
    let votes_shown = matches!(server.standing, RoleKind::Candidate | RoleKind::PreCandidate);
    html! {
        <g transform={format!("scale({})", (radius / DRAWN_FOR).fine())} translate="no">
            if server.refuses {
                <path class="stop" d="M-4-21h8v8h-8Z" />
            } else if server.frozen.is_some() {
                <path class="bars" d="M-5-21v9M5-21v9" />
            } else if leads {
                <path class="crown" d={CROWN} transform="translate(0 -16.5) scale(.8)" />
            }
            <text class="name" y={if leads { "4" } else if votes_shown { "-3" } else { "1" }}>
                { server.id.to_string() }
            </text>
            <text class="of-term" y={if leads { "17" } else if votes_shown { "10" } else { "15" }}>
                // The number of the term has room even in clusters that ran for years.
                { if !props.has_term {
                    String::new()
                } else if server.term.0 < 100 {
                    say!(language, "term", term = server.term.0)
                } else {
                    server.term.0.to_string()
                } }
            </text>
            if votes_shown { { votes(server) } }
        </g>
    }
}

/// A tick for each vote that a candidate has, and an empty place for each that it lacks.
fn votes(server: &ServerView) -> Html {
    let needed = server.votes_needed as usize;
    let left = -(needed as f64 - 1.0) * 4.0;
    let tick = |place: usize| {
        let class = if place < server.votes.len() { "vote" } else { "vote is-missing" };
        let x = left + place as f64 * 8.0;
        // A vote that counts is a square, one that was only asked for a diamond.
        let turned = server.standing == RoleKind::PreCandidate;
        let transform = turned.then(|| format!("rotate(45 {} 17)", x.px()));
        html! {
            <rect
                {class}
                {transform}
                x={(x - 3.0).px().to_string()}
                y="14"
                width="6"
                height="6"
                rx="1.5"
            />
        }
    };
    html! { <>{ for (0..needed).map(tick) }</> }
}

/// The handler of a click. With Shift or Ctrl it starts a selection of several servers.
fn click(id: NodeId, msg: Msg, is_composing: bool, dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let adds = event.shift_key() || event.ctrl_key() || event.meta_key();
        if adds && !is_composing {
            dispatch.emit(Msg::Select(id));
            dispatch.emit(Msg::Compose(Composed::Several));
        } else {
            dispatch.emit(msg.clone());
        }
    })
}

/// The additions to a server's role.
fn besides(props: &Server, language: Language) -> Vec<String> {
    let Server { server, composed, .. } = props;
    let mut sentence = server.besides(language);
    sentence.extend(match composed {
        None | Some((Composed::Partition | Composed::Several, 0)) => None,
        Some((Composed::Several, _)) => Some(say!(language, "chosen").to_owned()),
        Some((Composed::Partition, _)) => Some(say!(language, "other-side").to_owned()),
        Some((Composed::Members, 0)) => Some(say!(language, "votes").to_owned()),
        Some((Composed::Members, 1)) => Some(say!(language, "listens").to_owned()),
        Some((Composed::Members, _)) => Some(say!(language, "no-member").to_owned()),
    });
    sentence
}

/// The label outside the circle: the role and the faults.
fn label(props: &Server, language: Language) -> Option<String> {
    let Server { server, composed, has_labels, .. } = props;
    let mut label = besides(props, language);
    let letter = props.group.and_then(|group| (b'A'..=b'Z').nth(group));
    label.extend(letter.map(|letter| char::from(letter).to_string()));
    // While members or groups are composed, what counts is what a server will be.
    let is_told = matches!(composed, Some((Composed::Members | Composed::Partition, _)));
    if props.is_unknown {
        label.insert(0, language.part("standing", "unknown", 0).to_owned());
    } else if !is_told || label.is_empty() {
        label.insert(0, server.role(language).to_owned());
    }
    let is_plain = server.standing == RoleKind::Follower
        && composed.is_none_or(|(_, place)| place == 0)
        && server.frozen.is_none();
    (*has_labels || !is_plain).then(|| label.join(" · "))
}

/// The name for screen readers.
fn name(props: &Server, language: Language) -> String {
    let Server { server, .. } = props;
    let role = if props.is_unknown { "unknown" } else { server.standing.id() };
    let mut name = vec![server.id.to_string(), language.part("standing", role, 0).to_owned()];
    if props.has_term {
        name.push(say!(language, "term", term = server.term.0));
    }
    name.extend(props.log_name.clone());
    name.extend(besides(props, language));
    name.extend(props.server.goes_on(language));
    name.join(", ")
}

fn cross_of(half: f64) -> String {
    format!("M{0} {0}L{1} {1}M{1} {0}L{0} {1}", (-half).px(), half.px())
}

/// The classes of a server. `composed` is the selection that is being composed, and the server's group in it.
fn server_class(server: &ServerView, composed: Option<(Composed, usize)>) -> Classes {
    let group_class = match composed {
        None | Some((_, 0)) => None,
        Some((Composed::Partition, _)) => Some("is-other-side"),
        Some((Composed::Members, _)) => Some("is-apart"),
        Some((Composed::Several, _)) => Some("is-chosen"),
    };
    classes!(
        "server",
        term_class(server.term),
        standing_class(server.standing),
        server.is_selected.then_some("is-selected"),
        server.frozen.is_some().then_some("is-frozen"),
        server.refuses.then_some("is-stopped"),
        server.concern.is_some().then_some("is-concerned"),
        server.answers.is_some().then_some("is-answer"),
        group_class,
    )
}
