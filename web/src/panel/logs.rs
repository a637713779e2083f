//! The logs: a table of servers and indexes.

use super::broken::of_kind;
use super::button::{choice, on_click};
use super::drawing::Drawing;
use super::legend;
use super::names::{self, Names};
use super::pair::{label, whose};
use super::part::Part;
use super::pins;
use super::sign::sign;
use super::word::named;
use super::{standing_class, term_class};
use crate::dispatch::Dispatch;
use playback::internal::Gaps;
use raft::{Index, LogPosition, NodeId, NodeSet, Term};
use scenario::say;
use sim::RoleKind;
use std::rc::Rc;
use view::frame::{self, Cell, Concern, LogRow};
use view::intent::Intent;
use view::internal::{Edit, Pinned, PinnedVariable, Table};
use view::msg::Msg;
use view::words::Language;
use web_sys::Element;
use yew::prelude::*;

/// The area of the table.
pub(crate) const TABLE: &str = "logs";
/// The name of the button that opens the log editor.
pub(crate) const EDIT_LOGS: &str = "edit-logs";

/// The panel with the table.
#[derive(PartialEq)]
pub(crate) struct Logs {
    pub(crate) logs: Part<frame::Logs>,
    pub(crate) pair: Part<Option<frame::Names>>,
    pub(crate) lamps: Part<frame::PropertyBadges>,
    pub(crate) table: Table,
    /// True if entries can be selected and the logs edited.
    pub(crate) can_ask: bool,
    /// True in an embed, which has no Legend menu.
    pub(crate) has_legend: bool,
    /// True if the leader's `nextIndex` and `matchIndex` are marked.
    pub(crate) shows_progress: bool,
    /// The entry that was asked about.
    pub(crate) asked: Option<(NodeId, usize)>,
    pub(crate) pinned: Option<Rc<Pinned>>,
    /// The exception of a user server, which takes the place of the lamps.
    pub(crate) exception: Option<String>,
    /// True if the run is an imported log, which says nothing about disks and peers.
    pub(crate) is_log: bool,
    pub(crate) names: Names,
    pub(crate) gaps: Gaps,
    pub(crate) language: Language,
    pub(crate) back_to_code: Callback<MouseEvent>,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Logs {
    fn draw(&self) -> Html {
        let Self { logs, pair, lamps, table, can_ask, asked, pinned, .. } = self;
        let Self { exception, is_log, language, back_to_code, dispatch, .. } = self;
        // `nextIndex` and `matchIndex` are the leader's, so they have the colour of its term.
        let leaders = logs.rows.iter().filter(|row| row.standing == RoleKind::Leader);
        let term = leaders.map(|row| row.term).max().unwrap_or_default();
        let has_conflict =
            logs.rows.iter().flat_map(|it| &it.cells).flatten().any(|it| it.conflicts);
        let variables = pinned.as_ref().map_or(&[][..], |it| &it.variables);
        let is_progress = |it: &PinnedVariable| ["nextIndex", "matchIndex"].contains(&&*it.name);
        let pins_progress = variables.iter().any(is_progress);
        let row = |(place, row): (usize, &LogRow)| {
            let values = variables.iter().filter_map(|it| it.values.get(place));
            let values =
                values.map(|it| html! { <td class="number is-pinned">{ pins::value(it) }</td> });
            let beside = if variables.is_empty() {
                volatile(row, self.gaps, *language)
            } else {
                html! { <>{ for values }</> }
            };
            let hidden = table.hidden.get(place).copied().unwrap_or_default();
            let selected = match *asked {
                Some((server, index)) if server == row.id => Some(index as u64),
                _ => None,
            };
            let name = names::find(&self.names, row.id);
            let context = RowContext {
                name,
                is_unknown: self.gaps.role.contains(row.id),
                first: logs.first,
                hidden,
                leader_term: term,
                selected,
            };
            if self.shows_progress || pins_progress {
                return log_row(row, context, beside, *language);
            }
            let unmarked = LogRow { next_index: None, match_index: None, ..row.clone() };
            log_row(&unmarked, context, beside, *language)
        };
        let toggle_terms = Intent::ShrinkLogs(!table.is_compact);
        html! {
            <section
                class="panel logs"
                aria-label={label(say!(language, "panel.logs"), pair.as_ref())}
            >
                <div class="panel-head">
                    <h2>{ say!(language, "panel.logs") }</h2>
                    { whose(pair.as_ref()) }
                    if exception.is_none() {
                        { super::badges::badges(lamps, table.is_crowded, *language, dispatch) }
                    }
                    <p
                        class={classes!("legend", term_class(term))}
                    >
                        if has_conflict { { legend::conflict(*language) } }
                        if self.has_legend { { legend::entries(*language, *is_log) } }
                    </p>
                    { scrolling(logs, *language, dispatch) }
                    if table.is_crowded {
                        { choice("small", say!(language, "logs-terms"), table.is_compact, toggle_terms, dispatch) }
                    }
                    if *can_ask {
                        <button
                            data-name={EDIT_LOGS}
                            class="small edit"
                            onclick={on_click(dispatch, Intent::Edit(Edit::Open))}
                        >
                            { say!(language, "table-edit") }
                        </button>
                    }
                    if !*is_log {
                        { pins::menu(pinned.as_ref().map_or(&[], |it| &it.pins), *language, dispatch) }
                    }
                </div>
                <div
                    data-name={TABLE}
                    class="log-scroll"
                    tabindex="0"
                    role="group"
                    aria-label={say!(language, "panel.logs")}
                >
                    <table class={self.table_class()} translate="no">
                        { self.table_head() }
                        <tbody onclick={can_ask.then(|| on_entry_click(dispatch))}>
                            { for logs.rows.iter().enumerate().map(row) }
                        </tbody>
                    </table>
                    { for pinned.as_ref().map(|it| pins::cards(it, *language, Some(dispatch))) }
                </div>
                if let Some(says) = exception {
                    <div class="lamps" role="alert">
                        <button class="lamp is-broken" onclick={back_to_code.clone()}>
                            { "✗ " }
                            { says }
                        </button>
                    </div>
                }
            </section>
        }
    }
}

fn pinned_head((variable, width): (&PinnedVariable, &u32)) -> Html {
    let class = format!("number is-pinned wide-{width}");
    html! { <th key={variable.name.clone()} {class} scope="col">{ &variable.name }</th> }
}

/// A handler that asks about the entry that was clicked. One for the whole table keeps its cells cheap to draw.
fn on_entry_click(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let number = |name: &str| {
            let found =
                event.target_dyn_into::<Element>()?.closest(&format!("[{name}]")).ok()??;
            found.get_attribute(name)?.parse::<usize>().ok()
        };
        let server = number("data-server").and_then(|it| NodeId::new(it as u8));
        if let Some((id, index)) = server.zip(number("data-index")) {
            dispatch.emit(Intent::Edit(Edit::Select(id, index)));
        }
    })
}

/// Back and forth through a log that is longer than the table.
fn scrolling(logs: &frame::Logs, language: Language, dispatch: &Dispatch) -> Html {
    let columns = logs.columns as u64;
    if logs.first <= Index(1) && logs.last.0 <= columns {
        return Html::default();
    }
    let step = columns.saturating_sub(2).max(1);
    let to = |index: Option<Index>| on_click(dispatch, Msg::ScrollLogs(index));
    let earlier = Index(logs.first.0.saturating_sub(step).max(1));
    let later = Index(logs.first.0 + step);
    let at_end = logs.last.0 < logs.first.0 + columns;
    html! {
        <div class="scrolling" role="group" aria-label={say!(language, "panel.logs")}>
            <button
                class="small"
                aria-label={say!(language, "earlier")}
                title={say!(language, "earlier")}
                disabled={logs.first <= Index(1)}
                onclick={to(Some(earlier))}
            >
                { "◀" }
            </button>
            <button
                class="small"
                aria-label={say!(language, "later")}
                title={say!(language, "later")}
                disabled={at_end}
                onclick={to(Some(later))}
            >
                { "▶" }
            </button>
            <button class="small" onclick={to(None)}>{ say!(language, "newest") }</button>
        </div>
    }
}

/// The values that a row needs beside its log.
#[derive(Clone, Copy)]
struct RowContext<'a> {
    /// The server's name in an imported log.
    name: Option<&'a str>,
    /// True if that log does not say what its role is now.
    is_unknown: bool,
    /// The index of the first column.
    first: Index,
    /// The number of entries before and after the columns.
    hidden: [u64; 2],
    /// The term whose colour `nextIndex` and `matchIndex` have.
    leader_term: Term,
    /// The index of the entry that the user asked about.
    selected: Option<u64>,
}

/// A server's row. `beside` has the cells that follow its log.
fn log_row(row: &LogRow, context: RowContext<'_>, beside: Html, language: Language) -> Html {
    let RowContext { name, is_unknown, first, hidden, leader_term, selected } = context;
    let first_entry = row.snapshot.map_or(Index::ZERO, |last| last.index.next());
    let snapshot_columns = (first_entry.0.saturating_sub(first.0) as usize).min(row.cells.len());
    let cells = row.cells.iter().zip(first.0..).skip(snapshot_columns).map(|(entry, index)| {
        let concern =
            row.concern.filter(|(about, _)| *about == Index(index)).map(|(_, concern)| concern);
        let highlight_class = if concern.is_some() {
            Some("is-concerned")
        } else if selected == Some(index) {
            Some("is-asked")
        } else {
            None
        };
        let marks = html! {
            <>{ marks(row, Index(index), leader_term, language) }{ for concern.map(step_badge) }</>
        };
        match entry {
            Some(entry) => cell(entry, index, highlight_class, marks, language),
            None => html! {
                <td key={index} class={classes!("entry", "is-empty", highlight_class)}>
                    { marks }
                </td>
            },
        }
    });
    let compacted = (first.0..).take(snapshot_columns);
    let snapshot_marks: Html =
        compacted.map(|index| marks(row, Index(index), leader_term, language)).collect();
    html! {
        <tr
            key={row.id.number()}
            data-server={row.id.number().to_string()}
            class={standing_class(row.standing)}
        >
            <th scope="row">
                if is_unknown {
                    <span
                        class="sign is-unknown"
                        role="img"
                        aria-label={language.part("standing", "unknown", 0)}
                    >
                        { "?" }
                    </span>
                } else {
                    { sign(row.standing, row.term, language) }
                }
                { row.id.to_string() }
                if hidden != [0, 0] { { outside(hidden, language) } }
                if let Some(name) = name {
                    <small class="log-name" title={name.to_owned()}>
                        { names::shortened(name) }
                    </small>
                }
            </th>
            if 0 < snapshot_columns {
                { for row.snapshot.map(|last| snapshot(last, snapshot_columns, snapshot_marks, language)) }
            }
            { for cells }
            { beside }
        </tr>
    }
}

/// The number of a row's entries that are left and right of the table.
fn outside([before, after]: [u64; 2], language: Language) -> Html {
    let title = say!(language, "logs-hidden", count = before + after);
    let text = match (before, after) {
        (_, 0) => format!("‹{before}"),
        (0, _) => format!("{after}›"),
        _ => format!("‹{}›", before + after),
    };
    html! {
        <small key={text.clone()} class="outside" role="img" aria-label={title.clone()} {title}>
            { text }
        </small>
    }
}

/// The entries that a snapshot replaced: one cell over their indexes, in the colour of the last
/// term.
fn snapshot(last: LogPosition, columns: usize, marks: Html, language: Language) -> Html {
    let title = say!(language, "compacted", index = last.index, term = last.term);
    let range = format!("1–{}", last.index);
    let entry_class = classes!("entry", "is-snapshot", term_class(last.term));
    html! {
        <td key="snapshot" colspan={columns.to_string()} title={title.clone()} class={entry_class}>
            <span class="command" aria-hidden="true">{ range }</span>
            <span class="of-term" aria-hidden="true">{ last.term.0 }</span>
            <span class="unseen">{ title }</span>
            { marks }
        </td>
    }
}

/// The state in memory, which a server that is down does not have.
fn volatile(row: &LogRow, gaps: Gaps, language: Language) -> Html {
    let Some(held) = &row.volatile else {
        let title =
            if gaps.role.contains(row.id) { None } else { Some(say!(language, "volatile")) };
        let gone = |class: &'static str| {
            html! { <td class={classes!(class, "is-gone")} {title}>{ "–" }</td> }
        };
        return html! { <>{ gone("number") }{ gone("number applied") }{ gone("stored") }</> };
    };
    let stated = |missing: NodeSet, index: Index| {
        if missing.contains(row.id) { "–".to_owned() } else { index.0.to_string() }
    };
    let commit = stated(gaps.commit, held.commit);
    let applied = stated(gaps.applied, held.applied);
    // A new key replaces the text node, which a browser that translates may have taken over.
    html! {
        <>
            <td key={format!("commit {commit}")} class="number">{ &commit }</td>
            <td key={format!("applied {applied}")} class="number applied">{ &applied }</td>
            <td key={format!("stored {}", held.store)} class="stored" title={held.store.clone()}>
                { &held.store }
            </td>
        </>
    }
}

/// The number of the last step of a violation's explanation that is about this entry.
fn step_badge(concern: Concern) -> Html {
    let class = classes!("step", term_class(concern.term), of_kind(concern.kind));
    html! { <span {class} aria-hidden="true"><b class="place">{ concern.number }</b></span> }
}

fn cell(
    entry: &Cell,
    index: u64,
    highlight_class: Option<&'static str>,
    marks: Html,
    language: Language,
) -> Html {
    let state = if entry.is_committed {
        say!(language, "committed")
    } else {
        say!(language, "uncommitted")
    };
    let mut title =
        format!("{}, {}, {state}", entry.label, say!(language, "term", term = entry.term.0));
    for (is_so, text) in [
        (!entry.is_durable, say!(language, "not-durable")),
        (entry.conflicts, say!(language, "conflicts")),
        (entry.is_corrupt, say!(language, "mark.disk-corrupt")),
    ] {
        if is_so {
            title.push_str(", ");
            title.push_str(text);
        }
    }
    let class = classes!(
        "entry",
        term_class(entry.term),
        entry.is_committed.then_some("is-committed"),
        (!entry.is_durable).then_some("is-writing"),
        entry.is_configuration.then_some("is-configuration"),
        entry.conflicts.then_some("is-conflict"),
        entry.is_corrupt.then_some("is-corrupt"),
        highlight_class,
    );
    html! {
        <td key={index} {class} data-index={index.to_string()} title={title.clone()}>
            <span class="command" aria-hidden="true">{ &entry.brief }</span>
            <span class="of-term" aria-hidden="true">{ entry.term.0 }</span>
            <span class="unseen">{ title }</span>
            { marks }
        </td>
    }
}

/// The leader's knowledge of this index in the server's log.
fn marks(row: &LogRow, index: Index, leader: Term, language: Language) -> Html {
    let mark = |class: &'static str, sign: &'static str, means: &'static str| {
        html! {
            <span class={classes!("mark", class, term_class(leader))} title={means}>
                <span aria-hidden="true">{ sign }</span>
                <span class="unseen">{ means }</span>
            </span>
        }
    };
    html! {
        <>
            if row.next_index == Some(index) {
                { mark("is-next", "▲", say!(language, "legend-next")) }
            }
            if row.match_index == Some(index) {
                { mark("is-match", "◆", say!(language, "legend-match")) }
            }
        </>
    }
}

impl Logs {
    fn table_class(&self) -> Classes {
        let table = &self.table;
        classes!(
            table.is_compact.then_some("is-compact"),
            (!self.names.is_empty()).then_some("has-names"),
            (!table.has_store).then_some("lacks-store"),
            table.hidden.iter().any(|it| *it != [0, 0]).then_some("has-hidden")
        )
    }

    /// The indexes, and the names of the columns beside the logs.
    fn table_head(&self) -> Html {
        let Self { logs, table, language, .. } = self;
        let variables = self.pinned.as_ref().map_or(&[][..], |it| &it.variables);
        let indexes = (logs.first.0..).take(logs.columns);
        let heads = indexes.map(|index| html! { <th key={index} scope="col">{ index }</th> });
        html! {
            <thead>
                <tr>
                    <td><span class="unseen">{ say!(language, "server") }</span></td>
                    { for heads }
                    if variables.is_empty() {
                        <th class="number" scope="col">
                            { named("committed", say!(language, "commit"), *language) }
                        </th>
                        <th class="number applied" scope="col">
                            { named("applied", say!(language, "applied"), *language) }
                        </th>
                        <th class="stored" scope="col">
                            { named("store", say!(language, "store"), *language) }
                        </th>
                    } else {
                        { for variables.iter().zip(&table.pinned).map(pinned_head) }
                    }
                </tr>
            </thead>
        }
    }
}
