//! Code blocks: the name of a file, and the pseudocode of a handler.

use maud::{Markup, html};
use sim::Settings;
use sim_pseudocode::{Handler, Row};

/// The name in `title="split.raft"` on a block's first line, to which commands refer.
pub(super) fn file_name(info: &str) -> Markup {
    let quoted = info.split_once("title=\"").and_then(|(_, rest)| rest.split_once('"'));
    html! { @if let Some((name, _)) = quoted { p.file-name { (name) } } }
}

/// The lines that the lab shows for a handler, with the default settings.
pub(super) fn listing(handler: Handler) -> Markup {
    let mut text = format!("on {}:\n", handler.id());
    for Row { line, .. } in Row::without_values(handler, &Settings::default()) {
        text += &format!("{}{}\n", "  ".repeat(usize::from(line.depth) + 1), line.text);
    }
    html! { pre lang="en" translate="no" { code { (text) } } }
}
