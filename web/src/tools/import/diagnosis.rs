//! The diagnosis of an imported log: its final state, warnings and leaderless periods.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use playback::messages::{Claim, LeaderRow, Period, Quoted};
use scenario::text;
use view::msg::Msg;
use view::tools::LogReport;
use view_player::PlayerMsg;
use view_player::words::Language;
use yew::prelude::*;

pub(crate) fn diagnosis(
    LogReport { is_guessed, diagnosis, leaders, warnings, checked }: &LogReport,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let quoted = |it: &Quoted| {
        html! {
            <li key={format!("{} {}", it.location, it.sentence)}>
                <span>{ &it.sentence }{ " " }</span>
                <button
                    class="link"
                    translate="no"
                    onclick={on_click(dispatch, PlayerMsg::Seek(it.time))}
                >
                    { &it.location }
                </button>
                <code class="source" translate="no">{ &it.text }</code>
            </li>
        }
    };
    let hint = |text: &String| html! { <p key={text.clone()} class="hint">{ text }</p> };
    let warning = |it: &Claim| {
        html! {
            <section key={it.title.clone()}>
                <b>{ &it.title }</b>
                <p>{ &it.sentence }</p>
                <ul>{ for it.lines.iter().map(quoted) }</ul>
                { for it.assumptions.iter().map(hint) }
            </section>
        }
    };
    let period = |(position, it): (usize, &Period)| {
        html! {
            <section key={format!("{position} {:?}", it.lesson)}>
                <b key={it.title.clone()}>{ &it.title }</b>
                <ul>{ for it.findings.iter().map(quoted) }</ul>
                { for it.notes.iter().map(hint) }
                if let Some((lesson, title)) = &it.lesson {
                    // A new tab keeps the log open.
                    <a href={format!("#lesson/{lesson}")} target="_blank">
                        { text!(language, "outage-lesson", title = title) }
                    </a>
                }
            </section>
        }
    };
    html! {
        <div class="diagnosis">
            <h3>{ text!(language, "log-diagnosis") }</h3>
            if *is_guessed {
                <p key="guessed" class="guessed">
                    { text!(language, "log-guessed") }
                    { " " }
                    { text!(language, "log-guessed-edit") }
                </p>
            }
            <p
                key={diagnosis.status.clone()}
                class={diagnosis.is_leaderless.then_some("error")}
            >
                <b>{ &diagnosis.status }</b>
            </p>
            { servers(&diagnosis.servers) }
            { for diagnosis.missing.iter().map(hint) }
            { hint(checked) }
            { for warnings.iter().map(warning) }
            { for diagnosis.periods.iter().chain(&diagnosis.symptoms).enumerate().map(period) }
            { for diagnosis.omitted.iter().map(hint) }
            if !leaders.is_empty() {
                <section key="leaders" class="leaders">
                    <b>{ text!(language, "log-leaders") }</b>
                    <ul>{ for leaders.iter().map(|row| leader(row, dispatch)) }</ul>
                </section>
            }
        </div>
    }
}

fn leader(row: &LeaderRow, dispatch: &Dispatch<Msg>) -> Html {
    match row {
        LeaderRow::Leader { time, sentence, record } => html! {
            <li key={format!("{record} {}", row.text())}>
                <button
                    class="link"
                    translate="no"
                    onclick={on_click(dispatch, PlayerMsg::SeekRecord(*record))}
                >
                    { time }
                </button>
                <span>{ " " }{ sentence }</span>
            </li>
        },
        LeaderRow::Omitted(summary) => html! { <li key={summary.clone()}>{ summary }</li> },
    }
}

/// The table of servers. A drawer is too narrow for four columns, so each row has its heads beside its values.
fn servers(table: &[[String; 4]]) -> Html {
    let Some((heads, rows)) = table.split_first() else { return Html::default() };
    let row = |cells: &[String; 4]| {
        let fact =
            |(head, cell): (&String, &String)| html! { <><dt>{ head }</dt><dd>{ cell }</dd></> };
        html! {
            <li key={cells.join(" ")}>
                <b translate="no">{ &cells[0] }</b>
                <dl>{ for heads.iter().zip(cells).skip(1).map(fact) }</dl>
            </li>
        }
    };
    html! { <ul class="server-rows">{ for rows.iter().map(row) }</ul> }
}
