//! The stage: roles as the room in which the servers stand, with their logs below. The first screen,
//! lessons, embeds and the exercises all draw it here.
//!
//! Every place is a share of the picture, by classes and by percentages, so nothing here is measured.

use crate::markup::html;
use crate::panel::term_class;
use sim::{Edge, MessageKind, Standing};
use view::geometry::Round;
use view::shapes::{CROWN, shape_id};
use view::stage::{Actor, Flight, Kind, Lane, Members, Place, Press, Ring, Saved, Scene, Stage};
use yew::prelude::*;

/// The picture with its one button.
pub(crate) fn scene(view: &Scene, tell: &Callback<Press>) -> Html {
    let stage = &view.stage;
    let size = format!("of-{} rows-{}", stage.plan.columns, stage.plan.rows);
    let falls = [Edge::LeaderStepsDown, Edge::CandidateStepsDown];
    let has_fallen =
        stage.leader().is_some() && stage.taken.is_some_and(|edge| falls.contains(&edge));
    let is_crowned = stage.taken == Some(Edge::WinsElection);
    html! {
        <div class={classes!("scene", size, stage.first.map(|_| "has-indexes"), stage.plan.has_joint.then_some("has-joint"), is_crowned.then_some("is-crowned"))}>
            <span class={classes!("bracket", has_fallen.then_some("is-lit"))} />
            { lane(view, "front-lane in-leader", "role-leader", Some(Lane::Leader)) }
            { lane(view, "front-lane in-candidate", "role-candidate", Some(Lane::Candidate)) }
            { lane(view, "front-lane in-follower", "role-follower", Some(Lane::Follower)) }
            { lane(view, "front-lane in-logs", "logs", None) }
            <div class="lights"><svg aria-hidden="true">{ for stage.leaders().map(|it| light(stage, it)) }</svg></div>
            { edge(view, "front-edge wins", view.wins(), &[Edge::WinsElection]) }
            { edge(view, "front-edge stands", "edge-stands", &[Edge::StartsElection, Edge::NewElection]) }
            { edge(view, "front-edge falls", "edge-falls", &falls) }
            <div class="front-room">
                <svg class="front-flights" aria-hidden="true">{ for stage.flights.iter().enumerate().map(flight) }</svg>
                <>{ for stage.cuts.iter().map(|cut| html! { <span class={classes!("front-border", at(*cut))} /> }) }</>
                if let Some(Place::Cut(cut)) = view.button.as_ref().map(|it| it.place).filter(|_| stage.cuts.is_empty()) {
                    <span class={classes!("front-border", "is-planned", at(cut))} />
                }
                if let Some(first) = stage.first {
                    <ol class="log indexes" aria-hidden="true">
                        { for (first.0..).take(stage.plan.rows).map(|it| index(view, it, tell)) }
                    </ol>
                }
                { act(view, tell) }
                <>{ for stage.servers.iter().map(|it| column(view, it, tell)) }</>
                if view.can_cut { { for (1..stage.servers.len()).map(|place| between(view, place, tell)) } }
                { throne(view) }
            </div>
            if !view.members.is_empty() { <div class="front-members">{ for view.members.iter().map(members) }</div> }
        </div>
    }
}

fn lane(view: &Scene, class: &'static str, key: &str, lane: Option<Lane>) -> Html {
    let [name, does] = view.both(key);
    html! { <div class={class}><b>{ name }</b><i>{ does }</i>if let Some(lane) = lane { <span class="unseen">{ view.names_in(lane) }</span> }</div> }
}

fn edge(view: &Scene, class: &'static str, key: &str, taken: &[Edge]) -> Html {
    let is_lit = view.stage.taken.is_some_and(|edge| taken.contains(&edge));
    html! { <span class={classes!(class, is_lit.then_some("is-lit"))}>{ view.say(key) }</span> }
}

/// An index beside the logs. As an answer it is for pointers: the same button stands in the text.
#[inline(never)]
fn index(view: &Scene, index: u64, tell: &Callback<Press>) -> Html {
    match view.answers.iter().find(|(it, _)| it.0 == index) {
        Some(&(_, place)) => {
            html! { <li class="is-asked" onclick={tell.reform(move |_: MouseEvent| Press::Answer(place))}>{ index.to_string() }</li> }
        }
        None => html! { <li>{ index.to_string() }</li> },
    }
}

/// A list of members: a bar in the column of each, filled if it has the entry.
#[inline(never)]
fn members(list: &Members) -> Html {
    let bar = |(id, has_it): &(raft::NodeId, bool)| {
        html! { <b class={classes!(at(usize::from(id.number()) - 1), has_it.then_some("has-it"))}>{ format!(" {id}") }</b> }
    };
    html! { <p>{ list.name }<>{ for list.all.iter().map(bar) }</>{ ": " }{ &list.sum }</p> }
}

/// The class of a column, by its place from 0.
fn at(place: usize) -> String {
    format!("at-{place}")
}

fn percent(share: f32) -> String {
    format!("{}%", f64::from(share).fine())
}

/// The light of a leader on the lanes, which ends where the network is cut.
fn light(stage: &Stage, leader: &Actor) -> Html {
    let (place, columns) = (leader.place(), stage.plan.columns);
    let border = |cut: &usize| *cut as f32 * 100.0 / columns as f32;
    let left = stage.cuts.iter().rfind(|cut| **cut <= place).map_or(-50.0, border);
    let right = stage.cuts.iter().find(|cut| place < **cut).map_or(100.0, border);
    let (x, id) = (Stage::column(place, columns), format!("light-{place}"));
    html! {
        <g key={id.clone()} class={term_class(leader.term)}>
            <linearGradient id={id.clone()} gradientUnits="userSpaceOnUse" x1={percent(x - 65.0)} x2={percent(x + 65.0)}>
                <stop stop-opacity="0" /><stop offset=".5" /><stop offset="1" stop-opacity="0" />
            </linearGradient>
            <rect x={percent(left)} width={percent(right - left)} height="100%" fill={format!("url(#{id})")} />
        </g>
    }
}

/// The words in the Leader lane: that nobody leads, or that a server is to be pressed.
fn throne(view: &Scene) -> Html {
    let has_hint = !view.hint.is_empty();
    let side = match view.stage.leader() {
        Some(_) if !has_hint => return Html::default(),
        Some(leader) if 2 * leader.place() < view.stage.plan.columns => Some("at-right"),
        Some(_) => Some("is-asked"),
        None => view.button.as_ref().map(|_| "is-asked"),
    };
    html! {
        <p class={classes!("throne", side, has_hint.then_some("is-hint"))}>
            if view.stage.leader().is_none() { <svg viewBox="-11 -7 22 13" aria-hidden="true"><path d={CROWN} /></svg> }
            { if has_hint { view.hint.clone() } else { view.say("nobody") } }
        </p>
    }
}

/// A server, and its log below.
fn column(view: &Scene, actor: &Actor, tell: &Callback<Press>) -> Html {
    let id = actor.id;
    let press = tell.reform(move |_: MouseEvent| Press::Server(id));
    let lane = match actor.standing {
        Standing::Leader => "is-leader",
        Standing::Candidate => "is-candidate",
        Standing::PreCandidate => "is-candidate is-early",
        Standing::Follower | Standing::Learner => "is-follower",
        Standing::Down => "is-down",
    };
    let ring = actor.ring.map(|ring| match ring {
        Ring::Asked => "has-ring",
        Ring::Right => "has-ring is-right",
        Ring::Wrong => "has-ring is-wrong",
    });
    let is_from_throne = |it: &Flight| it.id.from == id && it.ends[0].1 <= Lane::Leader.height();
    let has_left = actor.lane != Lane::Leader && view.stage.flights.iter().any(is_from_throne);
    let filled: usize = actor.log.iter().map(|it| it.covers.max(1)).sum();
    html! {
        <div class={classes!("front-column", at(actor.place()), lane, has_left.then_some("has-left"))} key={id.to_string()}>
            <span class="front-rail" />
            <button class={classes!("front-server", term_class(actor.term), ring)} aria-label={view.describe(actor)}
                aria-disabled={(!view.takes_press(actor)).then_some("true")} onclick={press}>
                { face(view, actor) }
                if actor.lane == Lane::Down { <span class="front-label">{ format!("{id} {}", view.say("down")) }</span> }
                if !actor.note.is_empty() { <span class="front-note">{ &actor.note }</span> }
            </button>
            <ol class="log" aria-hidden="true">
                { for actor.log.iter().map(|it| entry(view, it)) }
                { for (filled..view.stage.plan.rows).map(|_| html! { <li class="is-empty" /> }) }
                if let Some(row) = actor.next_row.filter(|row| *row < view.stage.plan.rows) {
                    <li class={classes!("sends-from", at(row), (row < filled).then_some("is-beside"))}><span>{ scenario::say!(view.language, "stage-next") }</span></li>
                }
            </ol>
        </div>
    }
}

fn entry(view: &Scene, it: &Saved) -> Html {
    let looks = [
        (!it.is_safe, "is-open"),
        (it.is_writing, "is-unsynced"),
        (it.conflicts, "is-struck"),
        (it.is_lit, "is-named"),
    ];
    let mut class = classes!(term_class(it.term));
    looks.into_iter().filter(|(is_so, _)| *is_so).for_each(|(_, look)| class.push(look));
    if 0 < it.covers {
        class.push(format!("covers {}", at(it.covers)));
    }
    html! {
        <li {class}>
            { view.entry(it) }
            if view.stage.first.is_some() && it.covers == 0 { <small data-term={it.term.0.to_string()}><span>{ view.term(it.term) }</span></small> }
        </li>
    }
}

fn face(view: &Scene, actor: &Actor) -> Html {
    let needed = if view.hides_majority { actor.votes } else { view.stage.needed };
    let is_round = actor.standing != Standing::Learner;
    html! {
        <svg viewBox="-50 -50 100 100" aria-hidden="true">
            if actor.lane != Lane::Down && is_round { <circle class="front-track" r="47" /> }
            if let Some(waited) = actor.waited {
                <circle class="front-arc" r="47" pathLength="1" transform="rotate(-90)" stroke-dasharray={format!("{} 1", f64::from(waited).fine())} />
            }
            if is_round { <circle class="front-body" r="42" /> } else { <rect class="front-body" x="-38" y="-38" width="76" height="76" rx="12" /> }
            if actor.lane == Lane::Leader {
                <path class="front-crown" transform="translate(0 -21) scale(1.6)" d={CROWN} />
                <text class="name" y="13">{ actor.id.to_string() }</text>
                <text class="front-of-term" y="29">{ view.term(actor.term) }</text>
            } else if actor.lane == Lane::Down {
                <path class="front-cross" d="m-16-16 32 32m0-32-32 32" />
            } else if actor.lane == Lane::Candidate {
                <text class="name" y="5">{ actor.id.to_string() }</text>
                <g class="front-votes">{ for (0..needed).map(|it| vote(it, needed, it < actor.votes)) }</g>
            } else {
                <text class="name" y="11">{ actor.id.to_string() }</text>
            }
        </svg>
    }
}

/// One of the votes that a candidate needs.
fn vote(place: usize, needed: usize, is_there: bool) -> Html {
    let x = place as i32 * 13 - needed as i32 * 13 / 2 + 2;
    html! { <rect class={classes!("vote", (!is_there).then_some("is-missing"))} x={x.to_string()} y="15" width="9" height="9" rx="2" /> }
}

/// A message. It is the marker at the end of a line, so the browser turns and scales it.
fn flight((number, flight): (usize, &Flight)) -> Html {
    let ([(x1, y1), (x2, y2)], (x, y)) = (flight.ends, flight.place());
    let id = format!("flight-{number}");
    // A word on a level way stands above it.
    let (dx, dy, anchor) =
        if (y2 - y1).abs() < 1.0 { ("0", "-1em", "middle") } else { ("1.1em", ".35em", "start") };
    // Only a heartbeat points somewhere.
    let orient = if flight.kind == MessageKind::Heartbeat { "auto" } else { "0" };
    html! {
        <g class={classes!("front-flight", term_class(flight.term), flight.is_doomed.then_some("is-lost"), flight.is_wrong.then_some("is-wrong"))}>
            <line x1={percent(x1)} y1={percent(y1)} x2={percent(x2)} y2={percent(y2)} />
            <marker id={id.clone()} {orient}><use href={format!("#{}", shape_id(flight.kind))} /></marker>
            <line class="carrier" x1={percent(x1)} y1={percent(y1)} x2={percent(x)} y2={percent(y)} marker-end={format!("url(#{id})")} />
            if flight.is_doomed { <svg x={percent(x2)} y={percent(y2)}><path class="front-lost" d="m-7-7 14 14m0-14L-7 7" /></svg> }
            if !flight.label.is_empty() { <text x={percent(x)} y={percent(y)} {dx} {dy} text-anchor={anchor}>{ &flight.label }</text> }
        </g>
    }
}

/// The place between two servers, where the network can be cut.
fn between(view: &Scene, place: usize, tell: &Callback<Press>) -> Html {
    let press = tell.reform(move |_: MouseEvent| Press::Between(place));
    let label = view.say(if view.stage.cuts.is_empty() { "cut-here" } else { "mend-here" });
    html! {
        <button key={format!("between {place}")} class={classes!("between", at(place))} aria-label={label.clone()} title={label} onclick={press} />
    }
}

/// The one button. It stays where it is while there is nothing to do, so that the focus does, too.
fn act(view: &Scene, tell: &Callback<Press>) -> Html {
    let press = tell.reform(|_: MouseEvent| Press::Button);
    let (look, place, text) = match &view.button {
        None => ("is-away", "at-throne".to_owned(), String::new()),
        Some(button) => {
            let look = match button.kind {
                Kind::Breaks => "is-breaking",
                Kind::Mends => "is-mending",
                Kind::Quiet => "is-quiet",
            };
            (look, place(&view.stage, button.place), button.text.clone())
        }
    };
    if let Some(address) = view.button.as_ref().and_then(|button| button.address.clone()) {
        return html! { <a key="act" class={classes!("front-act", look, place)} href={address}>{ text }</a> };
    }
    let is_away = view.button.is_none();
    html! {
        <button key="act" class={classes!("front-act", look, place)} tabindex={is_away.then_some("-1")} aria-label={is_away.then(|| view.say("watch"))}
            aria-disabled={is_away.then_some("true")} onclick={press}>{ text }</button>
    }
}

/// The classes of the button's place. Beside a server it is on the side that has more room.
fn place(stage: &Stage, place: Place) -> String {
    match place {
        Place::Throne => "at-throne".to_owned(),
        Place::Cut(columns) => {
            let is_near = |it: &Actor| (it.place()..=it.place() + 1).contains(&columns);
            let has_room = stage.leader().is_some() && !stage.leaders().any(is_near);
            at(columns) + if has_room { " on-cut has-room" } else { " on-cut" }
        }
        Place::Beside(id) => {
            let column = usize::from(id.number()) - 1;
            at(column) + if 2 * column < stage.plan.columns { "" } else { " is-left" }
        }
    }
}

/// The signs of the small buttons below the stage.
pub(crate) const PAUSE: &str = "M4 2v8M8 2v8";
pub(crate) const PLAY: &str = "M3 2v8l7-4Z";
pub(crate) const AGAIN: &str = "M2.500 4A4 4 0 1 1 2.100 7M2 1.500v3h3";

/// One of those signs.
pub(crate) fn glyph(path: &'static str) -> Html {
    html! { <svg class="front-glyph" viewBox="0 0 12 12" aria-hidden="true"><path d={path} /></svg> }
}
