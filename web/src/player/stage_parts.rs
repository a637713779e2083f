//! The parts of the lesson view around the stage: the switch between two runs, the clients, and a violation.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::client::outcome_class;
use crate::panel::term_class;
use crate::scene::place::{at, percent};
use raft::Term;
use scenario::text;
use view_player::PlayerMsg;
use view_player::geometry::shapes::CLIENT;
use view_player::stage::{ClientCard, Clients, Lane, RunTab, Scene, server_names};
use view_player::words::Language;
use yew::prelude::*;

/// The switch between the two runs of a lesson.
pub(crate) fn runs(tabs: &[RunTab; 2], language: Language, dispatch: &Dispatch) -> Html {
    let tab = |tab: &RunTab| {
        let can_turn = !tab.is_shown && !tab.is_later;
        let onclick = can_turn.then(|| on_click(dispatch, PlayerMsg::SwapPair));
        html! {
            <button aria-pressed={tab.is_shown.to_string()} disabled={tab.is_later} {onclick}>
                <b key={tab.name.clone()}>{ &tab.name }</b>
                <small class={tab.is_violated.then_some("is-violated")}>
                    if tab.is_violated {
                        <span role="img" aria-label={text!(language, "violated")}>{ "✕ " }</span>
                    }
                    { &tab.summary }
                </small>
                <svg aria-hidden="true">{ for tab.leaders.iter().map(leader) }</svg>
            </button>
        }
    };
    html! {
        <div class="run-switch" role="group" aria-label={text!(language, "stage-runs")}>
            { for tabs.iter().map(tab) }
        </div>
    }
}

/// The time during which one server led.
fn leader(&(term, [start, end]): &(Term, [f32; 2])) -> Html {
    html! {
        <rect
            class={term_class(term)}
            x={percent(start)}
            width={percent(end - start)}
            height="100%"
        />
    }
}

/// The row of the clients, each above the server that it asks.
pub(crate) fn clients(clients: &Clients, scene: &Scene) -> Html {
    let Clients { name, caption, cards, idle } = clients;
    let icon = || html! { <svg viewBox="0 0 16 12" aria-hidden="true"><path d={CLIENT} /></svg> };
    let card = |card: &ClientCard| {
        let class = classes!(at(scene.stage.column_of(card.server)), outcome_class(card.state));
        html! {
            <li {class} key={format!("{} {} {}", card.server, card.request, card.outcome)}>
                { icon() }
                <span class="unseen">{ format!("{}: ", card.server) }</span>
                <code translate="no">{ &card.request }</code>
                <b>{ &card.outcome }</b>
            </li>
        }
    };
    let class = format!("client-row of-{}", scene.stage.size.columns);
    html! {
        <div {class}>
            <p><b>{ name }</b><i>{ caption }</i></p>
            <ul>
                if cards.is_empty() {
                    <li key={*idle} class="is-idle">{ icon() }<b>{ *idle }</b></li>
                } else {
                    { for cards.iter().map(card) }
                }
            </ul>
        </div>
    }
}

/// The violation of this step.
pub(crate) fn violation([title, sentence]: &[String; 2], scene: &Scene) -> Html {
    html! {
        <p class="telling-violation" key={sentence.clone()}>
            <b><span aria-hidden="true">{ "✕ " }</span>{ title }</b>
            { " " }
            { with_servers(sentence, Some(scene)) }
        </p>
    }
}

/// A text in which each server's name looks like its circle in this scene; without one, like a plain circle.
pub(crate) fn with_servers(text: &str, scene: Option<&Scene>) -> Html {
    let mut parts = Vec::new();
    let mut from = 0;
    for (place, id) in server_names(text) {
        let mut class = classes!("server-name");
        if let Some(server) = scene.and_then(|it| it.stage.servers.iter().find(|it| it.id == id)) {
            match server.lane {
                Lane::Leader => class.push([term_class(server.term), "leads"].join(" ")),
                Lane::Candidate => class.push([term_class(server.term), "campaigns"].join(" ")),
                Lane::Follower => class.push(term_class(server.term)),
                Lane::Down => class.push("has-crashed"),
            }
        }
        parts.push(html! { { text[from..place.start].to_owned() } });
        from = place.end;
        parts.push(html! { <span {class} translate="no">{ text[place].to_owned() }</span> });
    }
    parts.push(html! { { text[from..].to_owned() } });
    html! { <>{ for parts }</> }
}

/// The faults that have no room on the stage.
pub(crate) fn faults(listed: &[String]) -> Html {
    html! {
        if !listed.is_empty() {
            <ul class="listed-faults">
                { for listed.iter().map(|it| html! { <li>{ it }</li> }) }
            </ul>
        }
    }
}
