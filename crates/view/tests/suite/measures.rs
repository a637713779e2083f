//! The measures of the stage as the page's style sheet. `UPDATE=1` writes it anew.

#![allow(clippy::float_arithmetic, reason = "measures are floats")]

use view_player::stage::Lane;
use view_player::stage::measures::{
    BRACKETS_HEIGHT, LEGEND_HEIGHT, LOGS, Layout, MEMBERS, MEMBERS_HEIGHT, SMALL_STAGE_TERM_SIZE,
    diameter, figure,
};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/styles/measures.css");
const LANES: [(Lane, &str); 4] = [
    (Lane::Leader, "leader"),
    (Lane::Candidate, "candidate"),
    (Lane::Follower, "follower"),
    (Lane::Down, "down"),
];

/// A number with at most two decimals.
fn number(value: f32) -> f32 {
    (value * 100.0).round() / 100.0
}

fn rule(selector: &str, declarations: &[String]) -> String {
    let lines: String = declarations.iter().map(|it| format!("  {it};\n")).collect();
    format!("\n{selector} {{\n{lines}}}\n")
}

fn nested(condition: &str, rules: &str) -> String {
    let indent = |line: &str| if line.is_empty() { "\n".into() } else { format!("  {line}\n") };
    let lines: String = rules.trim_start().lines().map(indent).collect();
    format!("\n{condition} {{\n{lines}}}\n")
}

/// The values that depend on the number of lanes.
fn lanes(layout: Layout) -> Vec<String> {
    let mut all = Vec::new();
    for (lane, name) in LANES {
        all.push(format!("--{name}: {}%", layout.middle(lane)));
    }
    for (lane, name) in &LANES[..3] {
        let [top, bottom] = layout.band(*lane);
        all.push(format!("--{name}-top: {top}%"));
        all.push(format!("--{name}-bottom: {bottom}%"));
    }
    let top = layout.height_of_path(0.0);
    all.push(format!("--paths-top: {}%", number(top)));
    all.push(format!("--paths-height: {}%", number(layout.height_of_path(100.0) - top)));
    all
}

/// The rules for what depends on the width.
fn width(is_narrow: bool) -> String {
    let mut rules = String::new();
    for (selector, has_two_lanes) in [(".scene", false), (".scene.has-two-lanes", true)] {
        let layout = Layout { is_narrow, has_two_lanes };
        let mut all = if is_narrow {
            vec![format!("--leader-top: {}%", layout.band(Lane::Leader)[0])]
        } else {
            lanes(layout)
        };
        all.push(format!("--radius-across: {}", layout.radius_across()));
        all.push(format!("--radius-down: {}", layout.radius_down()));
        rules += &rule(selector, &all);
    }
    rules
}

/// The rules for an embed of this width.
fn embed(is_narrow: bool) -> String {
    let layout = Layout { is_narrow, has_two_lanes: false };
    let width = if is_narrow { figure::NARROW } else { figure::WIDE };
    let frame = [
        format!("--em: min({0}px, 100vw * {0} / {width})", figure::EM),
        format!("--inset: calc(50% - var(--em) * {})", (width / 2.0 - figure::MARGIN) / figure::EM),
        format!("--title-height: {}", number(figure::TITLE_HEIGHT / figure::EM)),
        format!("--caption-height: {}", layout.caption_height()),
        format!("--caption-size: {}", layout.caption_size(false)),
        format!("--long-caption-size: {}", layout.caption_size(true)),
        format!("--clients-height: {}", figure::CLIENTS_HEIGHT),
        format!("--figure-scale: {}", layout.figure_scale()),
        format!("--row-height: {}", figure::ROW_HEIGHT),
        format!("--figure-names: {}%", layout.figure_names(false)),
        format!("--figure-names-and-indexes: {}%", layout.figure_names(true)),
    ];
    let scale = Layout { has_two_lanes: true, ..layout }.figure_scale();
    rule(".embed.is-centred", &frame)
        + &rule(".embed .has-two-lanes", &[format!("--figure-scale: {scale}")])
}

fn style_sheet() -> String {
    let mut fixed = vec![
        format!("--logs: {}", LOGS / 100.0),
        format!("--members: {MEMBERS}%"),
        format!("--members-height: {MEMBERS_HEIGHT}"),
        format!("--brackets-height: {BRACKETS_HEIGHT}"),
        format!("--legend-height: {LEGEND_HEIGHT}"),
        format!("--small-term: {SMALL_STAGE_TERM_SIZE}px"),
    ];
    for (lane, name) in LANES {
        fixed.push(format!("--{name}-size: {}", diameter(lane)));
    }
    [
        "/* The measures of the stage, from `crates/view-player/src/stage/measures.rs`: written by the tests of view, UPDATE=1. */\n",
        &rule(".scene", &fixed),
        &width(false),
        &nested("@container stage (max-width: 760px)", &width(true)),
        &embed(false),
        &nested(&format!("@media (max-width: {}px)", figure::BREAKPOINT), &embed(true)),
    ]
    .concat()
}

#[test]
fn the_page_has_the_measures_of_the_picture() {
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(FILE, style_sheet()).expect("the style sheet can be written");
    }
    let written = std::fs::read_to_string(FILE).expect("the style sheet");
    assert!(written == style_sheet(), "run this test with UPDATE=1");
}
