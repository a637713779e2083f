//! A server on the stage, with its log and its votes.

use super::place::at;
use crate::panel::term_class;
use sim::RoleKind;
use view_player::geometry::Round;
use view_player::geometry::shapes::CROWN;
use view_player::stage::measures::{CROWN_TRANSFORM, TERM_BASELINE, name_baseline, vote_box_left};
use view_player::stage::{
    EntryMark, EntryView, RingKind, Scene, ServerMark, StageClick, StageServer,
};
use yew::prelude::*;

/// A server, and its log below.
pub(super) fn column(
    view: &Scene,
    server: &StageServer,
    parts: Vec<ServerMark<'_>>,
    notify: &Callback<StageClick>,
) -> Html {
    let id = server.id;
    let [mut face, mut labels, mut rows]: [Vec<Html>; 3] = Default::default();
    let mut role = "";
    let mut ring = None;
    let mut has_left = false;
    let mut timer = Html::default();
    for part in parts {
        match part {
            ServerMark::FormerPlace => has_left = true,
            ServerMark::Timer(fraction) => {
                timer = html! {
                    <circle
                        class="front-arc"
                        r="47"
                        pathLength="1"
                        transform="rotate(-90)"
                        stroke-dasharray={format!("{} 1", f64::from(fraction).precise())}
                    />
                }
            }
            ServerMark::Body(role_kind) => {
                role = role_class(role_kind);
                face.push(body(role_kind, core::mem::take(&mut timer)));
            }
            ServerMark::Crown => face.push(html! {
                <path class="front-crown" transform={CROWN_TRANSFORM} d={CROWN} />
            }),
            ServerMark::Name => {
                let y = name_baseline(server.lane);
                face.push(html! { <text class="name" {y}>{ id.to_string() }</text> });
            }
            ServerMark::Term(term) => face.push(html! {
                <text class="front-of-term" y={TERM_BASELINE}>{ term }</text>
            }),
            ServerMark::Down(label) => {
                face.push(html! { <path class="front-cross" d="m-16-16 32 32m0-32-32 32" /> });
                labels.push(html! { <span class="front-label">{ label }</span> });
            }
            ServerMark::Votes(votes, boxes) => face.push(html! {
                <g class="front-votes">{ for (0..boxes).map(|it| vote(it, boxes, it < votes)) }</g>
            }),
            ServerMark::Ring(RingKind::Clickable) => ring = Some("has-ring"),
            ServerMark::Ring(RingKind::Right) => ring = Some("has-ring is-right"),
            ServerMark::Ring(RingKind::Faulty) => ring = Some("has-ring is-wrong"),
            ServerMark::Note(note) => labels.push(html! {
                <span class="front-note">{ note.to_owned() }</span>
            }),
            ServerMark::Entry(it, details) => rows.push(entry(view, it, details)),
            ServerMark::EmptyRow => rows.push(html! { <li class="is-empty" /> }),
            ServerMark::NextIndex(row, label, is_beside) => {
                let class = classes!("sends-from", at(row), is_beside.then_some("is-beside"));
                rows.push(html! { <li {class}><span>{ label }</span></li> });
            }
        }
    }
    let press = notify.reform(move |_: MouseEvent| StageClick::Server(id));
    let column_class = classes!(
        "front-column",
        at(view.stage.column_of(id)),
        role,
        has_left.then_some("has-left")
    );
    let server_class = classes!("front-server", term_class(server.term), ring);
    html! {
        <div class={column_class} key={id.to_string()}>
            <span class="front-rail" />
            <button
                class={server_class}
                aria-label={view.describe(server)}
                aria-disabled={(!view.is_clickable(server)).then_some("true")}
                onclick={press}
            >
                <svg viewBox="-50 -50 100 100" aria-hidden="true">{ for face }</svg>
                <>{ for labels }</>
            </button>
            <ol class="log" aria-hidden="true">{ for rows }</ol>
        </div>
    }
}

/// The classes by which labels give way to a note below a leader or a candidate in this column.
pub(super) fn note_classes(column: usize, parts: &[ServerMark<'_>]) -> Option<String> {
    parts.iter().find(|part| matches!(part, ServerMark::Note(_)))?;
    let role = parts.iter().find_map(|part| {
        if matches!(part, ServerMark::Body(RoleKind::Leader)) {
            Some("leader")
        } else if matches!(part, ServerMark::Body(RoleKind::Candidate | RoleKind::PreCandidate)) {
            Some("candidate")
        } else {
            None
        }
    })?;
    Some(format!("note-on-{role} note-on-{role}-{column}"))
}

const fn role_class(role: RoleKind) -> &'static str {
    match role {
        RoleKind::Leader => "is-leader",
        RoleKind::Candidate => "is-candidate",
        RoleKind::PreCandidate => "is-candidate is-early",
        RoleKind::Follower | RoleKind::Learner => "is-follower",
        RoleKind::Down => "is-down",
    }
}

/// The body of a server, inside its timer.
fn body(role: RoleKind, timer: Html) -> Html {
    let is_round = role != RoleKind::Learner;
    html! {
        <>
            if role != RoleKind::Down && is_round { <circle class="front-track" r="47" /> }
            { timer }
            if is_round {
                <circle class="front-body" r="42" />
            } else {
                <rect class="front-body" x="-38" y="-38" width="76" height="76" rx="12" />
            }
        </>
    }
}

fn entry(view: &Scene, it: &EntryView, details: Vec<EntryMark>) -> Html {
    let mut class = classes!(term_class(it.term));
    let text = view.entry(it);
    let mut title = None;
    let mut has_term = false;
    for detail in details {
        match detail {
            EntryMark::Uncommitted => class.push("is-open"),
            EntryMark::OnlyTerm => class.push("is-term"),
            EntryMark::Unsynced => class.push("is-unsynced"),
            EntryMark::Conflicting => class.push("is-struck"),
            EntryMark::Highlighted => class.push("is-named"),
            EntryMark::Long(ems) => {
                // The stylesheet has twelve steps, each of 1.5 em.
                class.push(classes!("is-long", at((2 * ems).div_ceil(3).min(12))));
                title = Some(text.clone());
            }
            EntryMark::Term => has_term = true,
        }
    }

    if has_term {
        class.push("has-term");
    }
    if it.covers > 0 {
        class.push(format!("covers {}", at(it.covers)));
    }

    // A tap focuses a long command, which unfolds it.
    let tabindex = title.as_ref().map(|_| "-1");
    html! {
        <li {class} {title} {tabindex}>
            if has_term { <small title={view.term(it.term)}>{ it.term.0 }</small> }
            <span class="command">{ text }</span>
        </li>
    }
}

/// One of the votes that a candidate needs.
fn vote(position: usize, needed: usize, is_received: bool) -> Html {
    let x = vote_box_left(position, needed);
    let vote_class = classes!("vote", (!is_received).then_some("is-missing"));
    html! { <rect class={vote_class} x={x.to_string()} y="15" width="9" height="9" rx="2" /> }
}
