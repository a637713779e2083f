//! A server's health and counters, to be read and copied.

use super::metrics::metrics;
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::term_class;
use crate::ports;
use scenario::typography::colon;
use scenario::{GlossaryTerm, rows, text};
use view::msg::Msg;
use view::tools::StatusView;
use view_player::PlayerMsg;
use view_player::words::Language;
use yew::prelude::*;

/// A chip for each server; below, the status of the chosen one.
pub(crate) fn status(view: &StatusView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let chip = |(id, _, term): &(_, _, _)| {
        let id: raft::NodeId = *id;
        let is_chosen = id == view.chosen;
        let chip_class = classes!("chip-of", term_class(*term), is_chosen.then_some("is-chosen"));
        html! {
            <button
                key={id.to_string()}
                class={chip_class}
                role="radio"
                aria-checked={is_chosen.to_string()}
                onclick={on_click(dispatch, PlayerMsg::Select(id))}
            >
                { id.to_string() }
            </button>
        }
    };

    // The card has the variables of Figure 2.
    let facts = view.facts.iter().filter(|(name, _)| GlossaryTerm::of_field(name).is_none());
    let fact = |(name, value): &(&'static str, String)| {
        html! { <div key={format!("{name} {value}")}><dt>{ *name }</dt><dd>{ value }</dd></div> }
    };
    let copy = on_click(dispatch, Msg::CopyStatus);

    let messages = view.messages.iter().map(|(name, sent, received)| {
        [(*name).to_owned(), sent.to_string(), received.to_string()].to_vec()
    });
    let peers = view.peers.iter().map(|(id, _, _, heard)| [id.to_string(), heard.clone()].to_vec());
    let entries = view.entries.iter().map(|(index, term, what, at)| {
        [index.to_string(), term.to_string(), what.clone(), at.clone()].to_vec()
    });
    let rare = view.rare.iter().map(|(id, section, count)| {
        [(*id).to_owned(), (*section).to_owned(), count.to_string()].to_vec()
    });
    let costs = view.costs.iter().map(|(name, each)| [(*name).to_owned(), each.clone()].to_vec());

    let facts_class = classes!("facts", (!view.is_healthy).then_some("is-ill"));
    let peer_columns = [text!(language, "status-peer"), text!(language, "status-last")];
    let message_columns = [
        text!(language, "status-kind"),
        text!(language, "status-sent"),
        text!(language, "status-received"),
    ];
    let entry_columns = [
        text!(language, "status-index"),
        text!(language, "status-term"),
        text!(language, "status-entry"),
        text!(language, "status-at"),
    ];
    let rule_columns = [text!(language, "status-rare"), "§", text!(language, "status-times")];
    html! {
        <div
            class="drawer-body status"
            tabindex="0"
            role="group"
            aria-label={language.part(rows!("panel"), "status", 0)}
        >
            <div class="chips" role="radiogroup" aria-label={text!(language, "server")}>
                { for view.servers.iter().map(chip) }
                <span class="spring" />
                <button onclick={copy}>{ text!(language, "copy") }</button>
            </div>
            <dl class={facts_class} translate="no">{ for facts.map(fact) }</dl>
            { table(&peer_columns, peers.collect()) }
            { table(&message_columns, messages.collect()) }
            { table(&entry_columns, entries.collect()) }
            { table(&[text!(language, "status-cost"), text!(language, "status-each")], costs.collect()) }
            { table(&rule_columns, rare.collect()) }
            { metrics(&view.metrics, language, dispatch) }
            <p class="hint">
                { ports::VERSION }
                { " · " }
                { text!(language, "engine") }
                { colon(language) }
                <code>{ &view.engine }</code>
            </p>
        </div>
    }
}

/// A table with its heads; nothing if it has no rows.
fn table(heads: &[&'static str], rows: Vec<Vec<String>>) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let cell = |cell: &String| html! { <td key={cell.clone()}>{ cell }</td> };
    let row =
        |row: Vec<String>| html! { <tr key={row.join(" ")}>{ for row.iter().map(cell) }</tr> };
    html! {
        <table translate="no">
            <thead>
                <tr>{ for heads.iter().map(|head| html! { <th scope="col">{ *head }</th> }) }</tr>
            </thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
