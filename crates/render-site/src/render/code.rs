//! Code blocks: the name of a file, the pseudocode of a handler, and a right line beside a wrong one.

use crate::article::Contrast;
use crate::texts::Texts;
use maud::{Html, html};
use scenario::{Language, rows};
use sim::Settings;
use sim_pseudocode::{Handler, Row};

/// The name in `title="split.raft"` on a block's first line, to which commands refer.
pub(super) fn file_name(info: &str) -> Html {
    let quoted = info.split_once("title=\"").and_then(|(_, rest)| rest.split_once('"'));
    html! { @if let Some((name, _)) = quoted { p.file-name { (name) } } }
}

/// The lines that the lab shows for a handler, with the default settings.
pub(super) fn listing(handler: Handler, language: Language) -> Html {
    let mut text = format!("on {}:\n", handler.id());
    for Row { line, .. } in Row::without_values(handler, &Settings::default()) {
        text += &format!(
            "{}{}\n",
            "  ".repeat(usize::from(line.depth) + 1),
            translated(line.text, language)
        );
    }
    html! { pre translate="no" { code { (text) } } }
}

/// The right lines beside the wrong ones. A line that the mistake leaves out is struck out.
pub(super) fn contrast(contrast: &Contrast, texts: &Texts) -> Html {
    let Contrast { before, right, wrong, after } = *contrast;
    let translate = |line| translated(line, texts.language);
    let right = translate(right);
    let before = before.map(translate);
    let after = after.map(translate);
    let wrong = match wrong {
        Some(line) => html! { b { (translate(line)) } },
        None => html! { del { (right) } },
    };

    html! {
        div.contrast {
            @for (side, line) in [("right", html! { b { (right) } }), ("wrong", wrong)] {
                div class=(side) {
                    p { (texts.get(&format!("line-{side}"))) }
                    pre translate="no" {
                        @if let Some(before) = before { (before) "\n  " }
                        (line)
                        @if let Some(after) = after { "\n  " @if before.is_some() { "  " } (after) }
                    }
                }
            }
        }
    }
}

fn translated(line: &'static str, language: Language) -> &'static str {
    language.translate(rows!("pseudocode"), line)
}
