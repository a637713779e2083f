//! The picture of an embed: one inline SVG that adapts to the width and the colours of its page.
//!
//! It has a wide and a narrow layout, of which a container query shows one. Its height is fixed, so that the player can
//! take its place without moving the page. Where a policy forbids its style, it stays wide and light.

use crate::animation::STILL;
use crate::bare::adaptive_colours;
use crate::pace::AnimationRange;
use crate::palette::{Palette, dark_rules};
use crate::svg_writer::{SvgWriter, escaped, lines};
use crate::{FONTS, Picture, description, paragraph};
use std::rc::Rc;
use view_figure::{EmbedView, Figure};
use view_player::choice::{Panel, Tab, Theme};
use view_player::drawing::{Font, ScreenSpeed};
use view_player::geometry::Round;
use view_player::panel::{Header, LessonPanel, LogTable, Motion};
use view_player::stage::StageSize;
use view_player::stage::measures::figure;
use view_player::tools::Highlight;
use view_player::{AtEnd, Player, RunView};

/// The class of the picture.
pub const FIGURE_CLASS: &str = "raft-figure";
/// The colours in which it is drawn, and printed. Its style gives it the others on the screen.
pub(crate) const DRAWN_THEME: Theme = Theme::Light;
/// The class of a picture with `theme=dark`.
const DARK_CLASS: &str = "is-dark-on-screen";
/// The widths of the layouts.
pub(crate) const WIDE: f64 = figure::WIDE as f64;
pub(crate) const NARROW: f64 = figure::NARROW as f64;
/// The widest container with the narrow layout.
const BREAKPOINT: u32 = figure::BREAKPOINT as u32;
const TITLE_LINE: f64 = 20.0;
const CAPTION_LINE: f64 = 18.0;
/// The room above and below the stage of a task.
const TASK_MARGIN: f64 = 18.0;
/// The height of the row that has the time and room for a Play button.
pub(crate) const FOOTER: f64 = 48.0;
/// The heights of the player's controls, in the wide and in the narrow layout.
const WIDE_CONTROLS: f64 = 44.0;
const NARROW_CONTROLS: f64 = 53.0;
/// The width of the Play button and the time.
pub(crate) const FOOTER_RESERVE: f64 = 200.0;

/// The panels that a picture can draw, with the last event where the player shows it.
#[must_use]
pub(crate) fn drawable(panels: &[Panel], has_stage: bool) -> Vec<Panel> {
    let mut drawn: Vec<Panel> =
        panels.iter().copied().filter(|it| Picture::supports(*it)).collect();
    if drawn.is_empty() {
        drawn.push(Panel::Cluster);
    }
    let why = Panel::Tab(Tab::Why);
    if !has_stage && !drawn.iter().any(|panel| panel.lab_counterpart() == why) {
        drawn.insert(1, why);
    }
    drawn
}

/// The options of a figure's picture.
#[derive(Clone, Copy, Debug)]
pub struct FigureOptions<'a> {
    /// The stage, if it replaces the cluster.
    pub stage: Option<StageSize>,
    /// The colours; `System` follows the page.
    pub theme: Theme,
    /// The URL to which the picture links.
    pub href: Option<&'a str>,
    /// A fixed height, at which the screen cuts the drawing off like the player.
    pub height: Option<u32>,
    /// The run outside an embed, and the part of it that the picture plays.
    pub animation: Option<(&'a Player, AnimationRange)>,
}

/// Draws the moment that an embedded store shows.
#[must_use]
pub fn responsive_svg(figure: &Figure, options: FigureOptions) -> String {
    let (description, layouts) = described_layouts(figure, options);
    framed(figure.player(), &description, layouts, options)
}

/// The moment that an embedded store shows: in words, and in the wide and the narrow layout.
pub(crate) fn described_layouts(figure: &Figure, options: FigureOptions) -> (String, [Layout; 2]) {
    let player = figure.player();
    let embed = EmbedView::of(figure.frame(), player);
    let table = LogTable::of_picture(player, WIDE);
    let run = RunView::with_table(player, table, ScreenSpeed::Paused, &Highlight::default());

    let wide = layout(player, &embed, options, WIDE);
    let narrow = layout(player, &embed, options, NARROW);
    (description(player, &run), [wide, narrow])
}

/// The height of an embedded store's player, in the taller of its layouts.
pub(crate) fn player_height(figure: &Figure) -> u32 {
    let player = figure.player();
    let embed = EmbedView::of(figure.frame(), player);
    let stage = player.stage.size;
    let options =
        FigureOptions { stage, theme: DRAWN_THEME, href: None, height: None, animation: None };
    layout(player, &embed, options, WIDE).height.max(layout(player, &embed, options, NARROW).height)
}

/// The SVG around a wide and a narrow layout, with the styles that choose between them.
pub(crate) fn framed(
    player: &Player,
    description: &str,
    layouts: [Layout; 2],
    options: FigureOptions,
) -> String {
    let FigureOptions { theme, href, height, animation, .. } = options;
    let [wide, narrow] = layouts;
    let palette = Palette::of(DRAWN_THEME);
    let wide_height = height.unwrap_or(wide.height);
    let narrow_height = height.unwrap_or(narrow.height);

    let title =
        escaped(&format!("{}, {}", Header::of(player).figure_title(), Motion::of(player).clock));
    let description = escaped(description);
    // A task has one border around its picture and its buttons.
    let border = if player.span().at_end == AtEnd::Wait { palette.panel } else { palette.line };
    let drawing = format!(
        "<rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"{}\" stroke=\"{}\" stroke-width=\"2\"/>\
         <g class=\"raft-wide\">{}</g><g class=\"raft-narrow\" display=\"none\">{}</g>",
        palette.panel, border, wide.svg, narrow.svg,
    );

    // The routers of VitePress and MkDocs Material fail on an SVG link, and leave an HTML link with a target alone.
    let (role, content) = match href.map(escaped) {
        Some(href) => (
            "figure",
            format!(
                "<g aria-hidden=\"true\">{drawing}</g><foreignObject width=\"100%\" height=\"100%\">\
                 <a href=\"{href}\" target=\"_self\" xmlns=\"http://www.w3.org/1999/xhtml\" aria-label=\"{title}. {description}\"></a></foreignObject>"
            ),
        ),
        None => ("img", drawing),
    };

    // Pictures on one page share their styles, so a rule with heights needs a class of its own.
    let mut size = format!("raft-{wide_height}-{narrow_height}");
    if height.is_some() {
        size += &format!("-of-{}-{}", wide.height, narrow.height);
    }
    let (colours, mut style) = match theme {
        Theme::System => ("is-adaptive", adaptive_colours(&content, "is-adaptive")),
        Theme::Light => (palette.name, String::new()),
        Theme::Dark => (DARK_CLASS, dark_on_screen(&content)),
    };
    if animation.is_some() {
        style += STILL;
    }
    if let Some((wide_top, narrow_top)) = wide.button_top.zip(narrow.button_top) {
        size += &format!("-{wide_top}-{narrow_top}");
        let button = format!("raft-playground:has(>.{size})::part(play)");
        style += &format!(
            "{button}{{top:{wide_top}px}}@container raft (max-width:{BREAKPOINT}px){{{button}{{top:{narrow_top}px}}}}"
        );
    }
    style += &print_style(&size, wide.height, narrow.height);

    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"raft-picture {FIGURE_CLASS} {colours} {size}\" width=\"100%\" \
         height=\"{wide_height}\" role=\"{role}\" lang=\"{}\" font-family=\"{FONTS}\" font-size=\"12\">\
         <title>{title}</title><desc>{description}</desc><style>\
         raft-playground:has(>.{FIGURE_CLASS})>pre{{display:none}}\
         :where(raft-playground,.raft-picture-of):has(>.{FIGURE_CLASS}):not([hidden]){{display:block;margin:1em 0;container:raft/inline-size;\
         contain-intrinsic-width:min({WIDE}px,80vw);min-width:0;max-width:100%}}\
         svg.{size}{{display:block;height:{wide_height}px!important;border-radius:8px;break-inside:avoid;\
         font-style:normal;font-weight:400;letter-spacing:normal;direction:ltr}}\
         .{FIGURE_CLASS} a{{display:block;height:100%;outline-offset:-2px}}\
         @container raft (max-width:{BREAKPOINT}px){{svg.{size}{{height:{narrow_height}px!important}}\
         .raft-wide{{display:none}}.raft-narrow{{display:inline}}}}{style}</style>{content}</svg>",
        player.language.code(),
    )
}

/// The style that makes this light picture dark, except on paper.
fn dark_on_screen(markup: &str) -> String {
    format!("@media screen{{{}}}", dark_rules(markup, DARK_CLASS, |_, dark| dark.to_owned()))
}

/// The rules that print the whole layout on one sheet, even if the screen cuts it off at a fixed height.
///
/// The tangent is the ratio of the two heights, which not every browser can divide. The sheet has a least height,
/// because a browser may not resolve `vh` against the paper.
fn print_style(class: &str, wide_height: u32, narrow_height: u32) -> String {
    format!(
        "@media print{{svg.{class}{{--sheet:max(98vh,400px);--whole:{wide_height}px;\
         height:min(var(--sheet),var(--whole))!important}}\
         @container raft (max-width:{BREAKPOINT}px){{svg.{class}{{--whole:{narrow_height}px}}}}\
         .{class} :is(.raft-wide,.raft-narrow){{scale:min(1,tan(atan2(var(--sheet),var(--whole))));\
         transform-origin:50% 0}}}}"
    )
}

/// The panels of a layout, below the space for its title.
struct Body {
    drawing: String,
    height: f64,
    /// The time, or the first and the last one.
    when: String,
    /// The kind of Raft that it shows.
    header: Rc<Header>,
}

fn body(player: &Player, embed: &EmbedView, options: FigureOptions, width: f64) -> Body {
    let FigureOptions { stage, animation, .. } = options;
    let panels = &embed.panels;
    let picture = Picture { panels: drawable(panels, stage.is_some()), theme: DRAWN_THEME, width };
    if let Some((run, passage)) = animation {
        let has_story = panels.contains(&Panel::Tab(Tab::Why));
        let it = picture.animate(run, passage, stage, has_story);
        return Body { drawing: it.drawing, height: it.height, when: it.when, header: it.header };
    }

    let (mut svg, header, run) = picture.body(player, stage);
    let palette = svg.palette();
    if let Some(violation) = &run.why.panel.violation {
        let text = format!("✗ {}: {}", violation.title, violation.text);
        paragraph(&mut svg, &text, palette.danger, width);
    }
    let has_note = panels.contains(&Panel::Tab(Tab::Lesson));
    if has_note
        && let Some(lesson) = LessonPanel::of(player)
        && !lesson.note.is_empty()
    {
        paragraph(&mut svg, &lesson.note, palette.accent, width);
    }

    let when = Motion::of(player).clock;
    Body { height: svg.height(), drawing: svg.into_text(), when, header }
}

/// The picture for one width.
pub(crate) struct Layout {
    /// An SVG that is centred in a wider parent and shrinks in a narrower one.
    pub(crate) svg: String,
    pub(crate) height: u32,
    /// The distance of the Play button from the top; none if it is at the bottom.
    button_top: Option<u32>,
}

fn layout(player: &Player, embed: &EmbedView, options: FigureOptions, width: f64) -> Layout {
    let body = body(player, embed, options, width);
    let palette = Palette::of(DRAWN_THEME);
    let has_stage = options.stage.is_some();
    let mut svg = SvgWriter::new(palette, player.language);
    if embed.has_task {
        let spare = if has_stage { TASK_MARGIN } else { FOOTER };
        return task_layout(svg, &body, width, spare);
    }

    let header = Header::of(player);
    let title = lines(header.figure_title(), width - 2.0 * Picture::MARGIN, 15.0);
    for line in &title {
        let y = (svg.height() + 25.0).px();
        let style = format!("font-size=\"14\" font-weight=\"700\" fill=\"{}\"", palette.ink);
        svg.element("text", &format!("x=\"14\" y=\"{y}\" {style}"), line);
        svg.down(TITLE_LINE);
    }

    let mut spare = spare_height(player, embed, has_stage, width == NARROW);
    if options.animation.is_some() && !has_stage && width == NARROW {
        // An animation already has room for its longest caption.
        spare -= CAPTION_LINE;
    }
    let mut top = svg.height() - TITLE_LINE;
    let height = (top + body.height + spare + FOOTER).ceil();

    // The Play button and the time stand where the player will have its controls.
    let mut row_top = height - FOOTER;
    let mut button_top = None;
    if !has_stage && has_controls_first(embed) {
        row_top = top + Picture::TITLE;
        button_top = Some(row_top as u32 + 4);
        top += if width == NARROW { NARROW_CONTROLS } else { WIDE_CONTROLS };
    }

    svg.raw(&format!("<g transform=\"translate(0 {})\">{}</g>", top.px(), body.drawing));
    draw_settings_and_time(&mut svg, &body, row_top, width);
    Layout { button_top, ..centred(svg, width, height) }
}

/// True if the player has its controls above the first panel, whose height changes with each event.
fn has_controls_first(embed: &EmbedView) -> bool {
    embed.has_controls && embed.panels.first() == Some(&Panel::Tab(Tab::Why))
}

fn draw_settings_and_time(svg: &mut SvgWriter, body: &Body, row_top: f64, width: f64) {
    let settings = match &lines(&body.header.raft, width - FOOTER_RESERVE, 12.0)[..] {
        _ if !body.header.needs_badge() => String::new(),
        [first, _, ..] => format!("{first} … · "),
        _ => format!("{} · ", body.header.raft),
    };

    let palette = svg.palette();
    let fill = if body.header.is_standard { palette.muted } else { palette.warning };
    let x = (width - Picture::MARGIN).px();
    let y = (row_top + 28.0).px();
    svg.element(
        "text",
        &format!("x=\"{x}\" y=\"{y}\" text-anchor=\"end\" fill=\"{fill}\""),
        &format!("{settings}{}", body.when),
    );
}

/// The layout above the buttons of a task. It has neither title nor time, only a warning about modified Raft.
fn task_layout(mut svg: SvgWriter, body: &Body, width: f64, spare: f64) -> Layout {
    let top = TASK_MARGIN - Picture::TITLE;
    svg.raw(&format!("<g transform=\"translate(0 {})\">{}</g>", top.px(), body.drawing));

    if !body.header.is_standard {
        let right = (width - Picture::MARGIN).px();
        let style = format!(
            "x=\"{right}\" y=\"16\" text-anchor=\"end\" fill=\"{}\"",
            svg.palette().warning
        );
        svg.text_within(&style, &body.header.raft, width - 2.0 * Picture::MARGIN, Font::new(12.0));
    }
    centred(svg, width, (top + body.height + spare).ceil())
}

pub(crate) fn centred(writer: SvgWriter, width: f64, height: f64) -> Layout {
    let view = format!(
        "viewBox=\"0 0 {width} {height}\" height=\"{height}\" preserveAspectRatio=\"xMidYMin\""
    );
    let svg = format!("<svg {view}>{}</svg>", writer.into_text());
    Layout { svg, height: height as u32, button_top: None }
}

/// The pixels by which the player is taller than this layout, as measured in Chromium and rounded up. Panels that a
/// picture lacks are not counted: their height depends on the run.
fn spare_height(player: &Player, embed: &EmbedView, has_stage: bool, is_narrow: bool) -> f64 {
    let has = |panel| embed.panels.contains(&panel);
    let has_ring = has(Panel::Cluster) && !has_stage;
    let has_buttons = has_ring && !embed.is_readonly;
    let has_note = has(Panel::Tab(Tab::Lesson));
    let has_question = LessonPanel::of(player).is_some_and(|it| it.question.is_some());
    let server_count = player.playback.observed().servers.len();
    // For a wide and for a narrow player.
    let parts = [
        (true, [-44.0, -10.0]),
        (embed.has_controls, [44.0, 54.0]),
        (!has_stage, [24.0, 32.0]),
        (has_stage, [8.0, 14.0]),
        (has_buttons, [if server_count < 8 { 0.0 } else { 48.0 }, 52.0]),
        (has(Panel::Tab(Tab::Logs)), [20.0, -20.0]),
        (has(Panel::Tab(Tab::Why)), [24.0, 24.0]),
        (has_note, [50.0, 56.0]),
        (has_note && has_question, [56.0, 44.0]),
        (has(Panel::Timeline), [8.0, 8.0]),
    ];
    parts.iter().filter(|it| it.0).map(|it| it.1[usize::from(is_narrow)]).sum::<f64>().max(0.0)
}
