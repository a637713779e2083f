//! The picture of an embedded puzzle: its goal, its board and its moves, as high as its player.

use crate::palette::Palette;
use crate::responsive::{
    DRAWN_THEME, FOOTER, FigureOptions, Layout, NARROW, WIDE, centred, framed,
};
use crate::svg_writer::{SvgWriter, lines};
use crate::{Picture, cluster, description, logs};
use view_figure::puzzle::{FigureLayout, MoveButton, PuzzleView, Session};
use view_player::drawing::{Font, ScreenSpeed};
use view_player::geometry::{Point, Rect, Round, Size};
use view_player::panel::{LogTable, Motion};
use view_player::tools::Highlight;
use view_player::{Player, RunView};

const MARGIN: f64 = Picture::MARGIN;
const MOVE_ROW: f64 = FigureLayout::MOVE_ROW as f64;
/// The space between two moves.
const GAP: f64 = 4.0;
/// The space between the moves and the logs, in the wide layout.
const BELOW_MOVES: f64 = 18.0;
/// The height of a line of a move's label.
const LABEL_LINE: f64 = 13.0;
/// The width of a server's name beside its moves.
const NAME_WIDTH: f64 = 26.0;
/// The ring's share of the width, in the wide layout.
const RING_SHARE: f64 = 7.0 / 15.0;

/// Draws the position at which a puzzle opens.
#[must_use]
pub fn responsive_puzzle(session: &Session, options: FigureOptions) -> String {
    let player = session.player();
    let view = PuzzleView::of(session);
    let palette = Palette::of(DRAWN_THEME);

    let layouts = [WIDE, NARROW].map(|width| layout(player, &view, palette, width));
    let run = RunView::with_table(
        player,
        LogTable::of(player),
        ScreenSpeed::Paused,
        &Highlight::default(),
    );
    let description = format!("{} {}", view.heading, description(player, &run));
    framed(player, &description, layouts, options)
}

fn layout(player: &Player, view: &PuzzleView, palette: Palette, width: f64) -> Layout {
    let is_narrow = width == NARROW;
    let measures = FigureLayout::of(view, is_narrow);
    let ring_height = f64::from(measures.ring_height);
    let moves_height = f64::from(measures.moves_height);
    let mut svg = SvgWriter::new(palette, view.language);
    draw_texts(&mut svg, view, width);

    // The logs are drawn first, because the ring gets the height that is left. Long texts make the picture
    // taller than its player.
    let table = LogTable::of_picture(player, width - 2.0 * MARGIN);
    let run = RunView::with_table(
        player,
        table.filled(player),
        ScreenSpeed::Paused,
        &Highlight::default(),
    );
    let pinned = run.pinned.as_ref().map_or(&[][..], |pinned| &pinned.variables);
    let mut log_pen = SvgWriter::new(palette, run.language);
    logs::draw(&mut log_pen, &run.logs_drawing(pinned), width);
    let logs_height = log_pen.height();
    let space = f64::from(measures.height) - svg.height() - logs_height - FOOTER;

    let ring = if is_narrow {
        Size { width, height: ring_height.max(space - moves_height) }
    } else {
        Size { width: width * RING_SHARE, height: ring_height.max(space).max(moves_height) }
    };
    let ring_top = svg.height();
    cluster::draw_within(&mut svg, &run, &Motion::of(player), ring);
    svg.raw(&format!(
        "<g transform=\"translate(0 {})\">{}</g>",
        svg.height().px(),
        log_pen.into_text()
    ));
    svg.down(logs_height);

    if is_narrow {
        let corner = Point::new(MARGIN, svg.height());
        draw_moves(&mut svg, view, corner, width - MARGIN);
        svg.down(moves_height);
    } else {
        let corner =
            Point::new(ring.width, ring_top + (ring.height - moves_height - BELOW_MOVES).max(0.0));
        draw_moves(&mut svg, view, corner, width - MARGIN);
    }

    let location = format!("x=\"{}\" y=\"{}\"", (width - MARGIN).px(), (svg.height() + 28.0).px());
    svg.element(
        "text",
        &format!("{location} text-anchor=\"end\" fill=\"{}\"", palette.muted),
        &view.score,
    );
    let height = (svg.height() + FOOTER).round();
    centred(svg, width, height)
}

/// Writes the title, the goal and the missing rule.
fn draw_texts(svg: &mut SvgWriter, view: &PuzzleView, width: f64) {
    let palette = svg.palette();
    let without_rule = view.without_rule.as_deref().unwrap_or_default();
    let texts = [
        (view.header.title.as_str(), 13.0, 400, palette.muted),
        (view.heading.as_str(), 17.0, 700, palette.ink),
        (without_rule, 13.0, 400, palette.ink),
    ];

    svg.down(8.0);
    for (text, size, weight, colour) in texts {
        // Bold letters are wider.
        let measured_size = if weight > 400 { size * 1.08 } else { size };
        for line in lines(text, width - 2.0 * MARGIN, measured_size) {
            let y = (svg.height() + size).px();
            let style = format!("font-size=\"{size}\" font-weight=\"{weight}\" fill=\"{colour}\"");
            svg.element("text", &format!("x=\"{MARGIN}\" y=\"{y}\" {style}"), &line);
            svg.down(size * 1.25);
        }
        svg.down(GAP);
    }
}

/// Draws each server's moves and then the level's own, from this corner to this right edge.
fn draw_moves(svg: &mut SvgWriter, view: &PuzzleView, corner: Point, right: f64) {
    let x = corner.x + NAME_WIDTH;
    let mut row = Rect { x, y: corner.y, width: right - x, height: MOVE_ROW - GAP };

    for (server, moves) in &view.servers {
        let location = format!("x=\"{}\" y=\"{}\"", corner.x.px(), (row.y + 21.0).px());
        let style = format!("font-size=\"14\" font-weight=\"700\" fill=\"{}\"", svg.palette().ink);
        svg.element("text", &format!("{location} {style}"), &server.to_string());
        for buttons in moves.chunks(FigureLayout::MOVES_PER_ROW) {
            draw_row(svg, buttons, row);
            row.y += MOVE_ROW;
        }
    }

    for buttons in view.buttons.chunks(FigureLayout::BUTTONS_PER_ROW) {
        draw_row(svg, buttons, row);
        row.y += MOVE_ROW;
    }
}

/// Draws buttons that share a row. They are grey, because they work only once the player has loaded.
fn draw_row(svg: &mut SvgWriter, buttons: &[MoveButton], row: Rect) {
    let palette = svg.palette();
    let step = (row.width + GAP) / buttons.len() as f64;
    let width = step - GAP;

    for (position, button) in buttons.iter().enumerate() {
        let x = row.x + step * position as f64;
        svg.raw(&format!(
            "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\" fill=\"none\" stroke=\"{}\"/>",
            x.px(),
            row.y.px(),
            width.px(),
            row.height.px(),
            palette.line,
        ));

        let middle = Point::new(x + width / 2.0, row.y + row.height / 2.0);
        draw_label(svg, &button.label, middle, width - GAP);
    }
}

/// Writes a label around this point, in one line or in two.
fn draw_label(svg: &mut SvgWriter, label: &str, middle: Point, width: f64) {
    let font = Font::new(12.0);
    let mut parts = vec![label.to_owned()];
    if font.width(label) > width {
        let wrapped = lines(label, width, 12.0);
        if wrapped.len() == 2 {
            parts = wrapped;
        } else if let Some((first, rest)) = label.split_once(' ') {
            parts = vec![first.to_owned(), rest.to_owned()];
        }
    }

    let mut baseline = middle.y + 4.0 - LABEL_LINE * (parts.len() - 1) as f64 / 2.0;
    for part in parts {
        let location = format!("x=\"{}\" y=\"{}\"", middle.x.px(), baseline.px());
        let style = format!("{location} text-anchor=\"middle\" fill=\"{}\"", svg.palette().muted);
        svg.text_within(&style, &part, width, font);
        baseline += LABEL_LINE;
    }
}
