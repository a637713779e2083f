//! The stage: roles as the room in which the servers stand, with their logs below. The first screen,
//! lessons, embeds and the exercises all draw it here.
//!
//! Every place is a share of the picture, by classes and by percentages, so nothing here is measured.

pub(super) mod place;
mod server;

use crate::panel::term_class;
use place::{at, percent};
use raft::Index;
use scenario::{key, text};
use server::{column, note_classes};
use sim::MessageKind;
use view::first_screen::{ButtonKind, ButtonPosition};
use view_player::geometry::Round;
use view_player::geometry::shapes::{CROWN, shape_id};
use view_player::stage::{
    Arrow, Flight, FlightMark, Lane, LinkLine, Members, Scene, Stage, StageClick, StageMark,
    StageServer, marks,
};
use yew::prelude::*;

/// The elements of a scene, by their place in the document.
#[derive(Default)]
struct Layers {
    lanes: Vec<Html>,
    lights: Vec<Html>,
    arrows: Vec<Html>,
    flights: Vec<Html>,
    cuts: Vec<Html>,
    indexes: Html,
    servers: Vec<Html>,
    leader_placeholder: Html,
    members: Vec<Html>,
    links: Vec<Html>,
    link_legend: Html,
    clusters: Vec<Html>,
}

/// The picture with its one button.
pub(crate) fn scene(view: &Scene, notify: &Callback<StageClick>) -> Html {
    let stage = &view.stage;
    let mut all = Layers::default();
    let mut has_crown = false;
    let mut has_fallen = false;
    let mut notes = Classes::new();
    for mark in marks(view) {
        match mark {
            StageMark::Lane(it, texts) => all.lanes.push(lane(view, it, texts)),
            StageMark::Light(leader, borders) => all.lights.push(light(leader, borders)),
            StageMark::Arrow(arrow, text, is_highlighted) => {
                let class = match arrow {
                    Arrow::Wins => "front-edge wins",
                    Arrow::Campaigns => "front-edge stands",
                    Arrow::StepsDown => "front-edge falls",
                };
                has_crown |= is_highlighted && arrow == Arrow::Wins;
                has_fallen |=
                    is_highlighted && arrow == Arrow::StepsDown && stage.leader().is_some();
                all.arrows.push(html! {
                    <span class={classes!(class, is_highlighted.then_some("is-lit"))}>{ text }</span>
                });
            }
            StageMark::Flight(it, details) => {
                all.flights.push(flight(all.flights.len(), it, &details))
            }
            StageMark::Cut(cut) => {
                all.cuts.push(html! { <span class={classes!("front-border", at(cut))} /> })
            }
            StageMark::PlannedCut(cut) => all
                .cuts
                .push(html! { <span class={classes!("front-border", "is-planned", at(cut))} /> }),
            StageMark::Indexes(rows) => all.indexes = indexes(&rows, notify),
            StageMark::Server(server, parts) => {
                notes.push(note_classes(stage.column_of(server.id), &parts));
                all.servers.push(column(view, server, parts, notify));
            }
            StageMark::LeaderPlaceholder(text, is_hint) => {
                all.leader_placeholder = leader_placeholder(view, text, is_hint)
            }
            StageMark::Members(list) => all.members.push(members(list, stage)),
            StageMark::Link(it) => all.links.push(link(it)),
            StageMark::LinkLegend([title, text], is_right) => {
                let class = classes!("link-legend", is_right.then_some("at-right"));
                all.link_legend = html! { <p {class}><b>{ title }</b>{ text }</p> };
            }
            StageMark::Cluster(it) => {
                all.clusters.push(html! { <b class={at(it.columns.len())}>{ &it.name }</b> });
            }
        }
    }
    let size = format!("of-{} rows-{}", stage.size.columns, stage.size.rows);
    let scene_class = classes!(
        "scene",
        size,
        notes,
        stage.first.map(|_| "has-indexes"),
        view.has_wide_entries().then_some("has-wide-entries"),
        stage.size.has_joint.then_some("has-joint"),
        view.clusters.as_ref().map(|_| "has-clusters"),
        view.hides_candidate_lane.then_some("has-two-lanes"),
        (!view.commit_indexes.is_empty()).then_some("has-legend"),
        has_crown.then_some("is-crowned")
    );
    html! {
        <div class={scene_class}>
            <span class={classes!("bracket", has_fallen.then_some("is-lit"))} />
            <>{ for all.lanes }</>
            <div class="lights"><svg aria-hidden="true">{ for all.lights }</svg></div>
            <>{ for all.arrows }</>
            <div class="front-room">
                <svg class="front-flights" aria-hidden="true">
                    <>{ for all.flights }</>
                    <>{ for all.links }</>
                </svg>
                <>{ for all.cuts }</>
                { all.indexes }
                { act(view, notify) }
                <>{ for all.servers }</>
                if view.can_cut {
                    { for (1..stage.servers.len()).map(|position| between(view, position, notify)) }
                }
                { all.leader_placeholder }
                { all.link_legend }
                if !all.clusters.is_empty() {
                    <p class="front-clusters">{ for all.clusters }</p>
                }
            </div>
            if !all.members.is_empty() { <div class="front-members">{ for all.members }</div> }
        </div>
    }
}

fn lane(view: &Scene, lane: Option<Lane>, [name, does]: [String; 2]) -> Html {
    let class = match lane {
        Some(Lane::Leader) => "front-lane in-leader",
        Some(Lane::Candidate) => "front-lane in-candidate",
        Some(Lane::Follower | Lane::Down) => "front-lane in-follower",
        None => "front-lane in-logs",
    };
    html! {
        <div class={class}>
            <b>{ name }</b>
            <i>{ does }</i>
            if let Some(lane) = lane { <span class="unseen">{ view.names_in(lane) }</span> }
        </div>
    }
}

/// The indexes beside the logs. As answers they are for pointers: the same buttons stand in the text.
fn indexes(rows: &[(Index, Option<usize>)], notify: &Callback<StageClick>) -> Html {
    let row = |&(index, answer): &(Index, Option<usize>)| match answer {
        Some(position) => {
            html! {
                <li
                    class="is-asked"
                    onclick={notify.reform(move |_: MouseEvent| StageClick::Answer(position))}
                >
                    { index.0.to_string() }
                </li>
            }
        }
        None => html! { <li>{ index.0.to_string() }</li> },
    };
    html! { <ol class="log indexes" aria-hidden="true">{ for rows.iter().map(row) }</ol> }
}

/// A list of members: a bar in the column of each, filled if it has the entry.
fn members(list: &Members, stage: &Stage) -> Html {
    let bar = |(id, has_it): &(raft::NodeId, bool)| {
        let label_class = classes!(at(stage.column_of(*id)), has_it.then_some("has-it"));
        html! { <b class={label_class}>{ format!(" {id}") }</b> }
    };
    html! { <p>{ list.name }<>{ for list.all.iter().map(bar) }</>{ ": " }{ &list.count_text }</p> }
}

/// A link. A path takes no percentages, so it stands in a picture of 100 by 100 that is stretched.
fn link(link: &LinkLine) -> Html {
    let point =
        |(x, y): (f32, f32)| format!("{} {}", f64::from(x).precise(), f64::from(y).precise());
    let curve = format!("M{}Q{} {}", point(link.ends[0]), point(link.control), point(link.ends[1]));
    let (x, y) = link.middle();
    let class = classes!("front-link", link.fault.as_ref().map(|_| "is-faulty"));
    html! {
        <>
            <svg viewBox="0 0 100 100" preserveAspectRatio="none"><path {class} d={curve} /></svg>
            if let Some(fault) = &link.fault {
                <text class="link-label" x={percent(x)} y={percent(y)} dy="-.8em">{ fault }</text>
            }
        </>
    }
}

/// The tint of a leader in its lane, which ends where the network is cut.
fn light(leader: &StageServer, [left, right]: [f32; 2]) -> Html {
    html! {
        <rect
            key={leader.id.to_string()}
            class={term_class(leader.term)}
            x={percent(left)}
            width={percent(right - left)}
            height="100%"
        />
    }
}

/// The words in the Leader lane: that nobody leads, or that a server is to be clicked.
fn leader_placeholder(view: &Scene, text: &str, is_hint: bool) -> Html {
    let side = match view.stage.leader() {
        Some(leader) if 2 * view.stage.column_of(leader.id) < view.stage.size.columns => {
            Some("at-right")
        }
        Some(_) => Some("is-asked"),
        None => view.button.as_ref().map(|_| "is-asked"),
    };
    let placeholder_class = classes!("throne", side, is_hint.then_some("is-hint"));

    html! {
        <p class={placeholder_class}>
            if view.stage.leader().is_none() {
                <svg viewBox="-11 -7 22 13" aria-hidden="true"><path d={CROWN} /></svg>
            }
            { text.to_owned() }
        </p>
    }
}

/// A message. It is the marker at the end of a line, so the browser turns and scales it.
fn flight(number: usize, flight: &Flight, details: &[FlightMark<'_>]) -> Html {
    let ([(x1, y1), (x2, y2)], (x, y)) = (flight.ends, flight.position());
    let id = format!("flight-{number}");
    // A word on a level way stands above it.
    let (dx, dy, anchor) =
        if (y2 - y1).abs() < 1.0 { ("0", "-1em", "middle") } else { ("1.1em", ".35em", "start") };
    // Only a heartbeat points somewhere.
    let orient = if flight.kind == MessageKind::Heartbeat { "auto" } else { "0" };
    let mut class = classes!("front-flight", term_class(flight.term));
    let mut more = Vec::new();
    for detail in details {
        match *detail {
            FlightMark::Lost => {
                class.push("is-lost");
                more.push(html! {
                    <svg x={percent(x2)} y={percent(y2)}>
                        <path class="front-lost" d="m-7-7 14 14m0-14L-7 7" />
                    </svg>
                });
            }
            FlightMark::ViolatesRule => class.push("is-wrong"),
            FlightMark::Label(label) => more.push(html! {
                <text x={percent(x)} y={percent(y)} {dx} {dy} text-anchor={anchor}>
                    { label.to_owned() }
                </text>
            }),
        }
    }
    html! {
        <g {class}>
            <line x1={percent(x1)} y1={percent(y1)} x2={percent(x2)} y2={percent(y2)} />
            <marker id={id.clone()} {orient}><use href={format!("#{}", shape_id(flight.kind))} /></marker>
            <line
                class="carrier"
                x1={percent(x1)}
                y1={percent(y1)}
                x2={percent(x)}
                y2={percent(y)}
                marker-end={format!("url(#{id})")}
            />
            <>{ for more }</>
        </g>
    }
}

/// The place between two servers, where the network can be cut.
fn between(view: &Scene, position: usize, notify: &Callback<StageClick>) -> Html {
    let press = notify.reform(move |_: MouseEvent| StageClick::AfterColumn(position));
    let label = view.language.text(if view.stage.cuts.is_empty() {
        key!("scene.cut-here")
    } else {
        key!("scene.heal-here")
    });
    html! {
        <button
            key={format!("between {position}")}
            class={classes!("between", at(position))}
            aria-label={label}
            title={label}
            onclick={press}
        />
    }
}

/// The one button. It stays where it is while there is nothing to do, so that the focus does, too.
fn act(view: &Scene, notify: &Callback<StageClick>) -> Html {
    let press = notify.reform(|_: MouseEvent| StageClick::Button);
    let (style, location, text) = match &view.button {
        None => ("is-away", "at-throne".to_owned(), String::new()),
        Some(button) => {
            let style = match button.kind {
                ButtonKind::Fault => "is-breaking",
                ButtonKind::Repair => "is-mending",
                ButtonKind::Quiet => "is-quiet",
            };
            (style, place(&view.stage, button.place), button.text.clone())
        }
    };
    if let Some(address) = view.button.as_ref().and_then(|button| button.address.clone()) {
        return html! {
            <a key="act" class={classes!("front-act", style, location)} href={address}>{ text }</a>
        };
    }
    let is_away = view.button.is_none();
    html! {
        <button
            key="act"
            class={classes!("front-act", style, location)}
            tabindex={is_away.then_some("-1")}
            aria-label={is_away.then_some(text!(view.language, "scene.watch"))}
            aria-disabled={is_away.then_some("true")}
            onclick={press}
        >
            { text }
        </button>
    }
}

/// The classes of the button's place. Beside a server it is on the side that has more room.
fn place(stage: &Stage, place: ButtonPosition) -> String {
    match place {
        ButtonPosition::LeaderSlot => "at-throne".to_owned(),
        ButtonPosition::Cut(columns) => {
            let is_near = |it: &StageServer| {
                [columns, columns.saturating_sub(1)].contains(&stage.column_of(it.id))
            };
            let has_room = stage.leader().is_some() && !stage.leaders().any(is_near);
            at(columns) + if has_room { " on-cut has-room" } else { " on-cut" }
        }
        ButtonPosition::Beside(id) => {
            let column = stage.column_of(id);
            at(column) + if 2 * column < stage.size.columns { "" } else { " is-left" }
        }
    }
}

/// The signs of the small buttons below the stage.
pub(crate) const PAUSE: &str = "M4 2v8M8 2v8";
pub(crate) const PLAY: &str = "M3 2v8l7-4Z";
pub(crate) const RESTART: &str = "M2.500 4A4 4 0 1 1 2.100 7M2 1.500v3h3";

/// One of those signs.
pub(crate) fn glyph(path: &'static str) -> Html {
    html! { <svg class="front-glyph" viewBox="0 0 12 12" aria-hidden="true"><path d={path} /></svg> }
}
