//! The logs on the stage, with their indexes, their brackets and their legend.

use super::label::{Label, SMALLEST};
use super::layout::{MARGIN, StageLayout, em};
use crate::svg_writer::{SvgWriter, lines};
use raft::{Index, Term};
use view_player::geometry::{Anchor, Point, Round, translate};
use view_player::stage::measures::LEGEND_HEIGHT;
use view_player::stage::{Cluster, EntryMark, EntryView, Lane, Scene, StageServer};

/// The log of one server, which is drawn row by row.
pub(super) struct Log {
    svg: SvgWriter,
    layout: StageLayout,
    /// The left edge of its entries.
    left: f64,
    next_row: usize,
    is_dimmed: bool,
}

impl Log {
    pub(super) fn new(svg: SvgWriter, server: &StageServer, layout: StageLayout) -> Self {
        let left = layout.column_middle(server.id) - layout.entry_width() / 2.0;
        Self { svg, layout, left, next_row: 0, is_dimmed: server.lane == Lane::Down }
    }

    /// Adds the finished log to a drawing.
    pub(super) fn finish(mut self, svg: &mut SvgWriter) {
        for note in self.svg.take_footnotes() {
            svg.add_footnote(&note);
        }

        let text = self.svg.into_text();
        svg.raw(&if self.is_dimmed { format!("<g opacity=\".72\">{text}</g>") } else { text });
    }

    /// Draws a box over so many rows from the next one, larger by `outset` on each side.
    fn cell(&mut self, rows: usize, outset: f64, style: &str) {
        let (top, height) = self.layout.rows(self.next_row, rows);
        let width = self.layout.entry_width();
        let [x, y, width, height] =
            [self.left - outset, top - outset, width + 2.0 * outset, height + 2.0 * outset]
                .map(Round::px);
        self.svg.raw(&format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"4\" {style}/>"
        ));
    }

    pub(super) fn empty_row(&mut self) {
        self.cell(1, 0.0, &format!("fill=\"{}\"", self.svg.palette().empty));
        self.next_row += 1;
    }

    pub(super) fn entry(&mut self, scene: &Scene, entry: &EntryView, details: &[EntryMark]) {
        let palette = self.svg.palette();
        let colours = palette.term(entry.term);
        let rows = entry.covers.max(1);
        let mut fill = colours.tint;
        let mut line = colours.line;
        let mut dashes = "";
        let mut is_striped = false;
        let mut is_struck = false;
        let mut term = None;
        for detail in details {
            match detail {
                EntryMark::Uncommitted => {
                    fill = palette.panel;
                    dashes = " stroke-dasharray=\"4 3\"";
                }
                EntryMark::OnlyTerm => fill = colours.tint,
                EntryMark::Unsynced => {
                    fill = palette.panel;
                    is_striped = true;
                }
                EntryMark::Conflicting => {
                    line = palette.danger;
                    is_struck = true;
                }
                EntryMark::Highlighted => {
                    let accent = palette.accent;
                    let style = format!("fill=\"none\" stroke=\"{accent}\" stroke-width=\"1.6\"");
                    self.cell(rows, 1.8, &style);
                }
                // `text` fits every command into its cell.
                EntryMark::Long(_) => {}
                EntryMark::Term => term = Some(entry.term),
            }
        }
        self.cell(rows, -0.5, &format!("fill=\"{fill}\" stroke=\"{line}\"{dashes}"));
        if is_striped {
            self.stripes(colours.tint);
        }
        self.text(&scene.entry(entry), term, rows, is_struck);
        self.next_row += rows;
    }

    fn stripes(&mut self, colour: &str) {
        let (top, height) = self.layout.rows(self.next_row, 1);
        let down = (height - 4.0).px();
        let count = ((self.layout.entry_width() - 12.0) / 8.0) as usize;
        let stripes = format!("l-8 {down}m16-{down}").repeat(count);
        let start = translate(Point::new(self.left + 11.0, top + 2.0));
        self.svg.raw(&format!(
            "<path d=\"M0 0{stripes}\" transform=\"{start}\" stroke=\"{colour}\" stroke-width=\"4\"/>"
        ));
    }

    /// Writes an entry's command in the middle. Its term stands above it, or in a low row as a badge before it.
    fn text(&mut self, command: &str, term: Option<Term>, rows: usize, is_struck: bool) {
        let palette = self.svg.palette();
        let width = self.layout.entry_width();
        let (top, height) = self.layout.rows(self.next_row, rows);
        let y = top + height / 2.0;
        let size = if term.is_some() { (0.19 * width).clamp(SMALLEST, em(0.9)) } else { em(0.9) };
        let mut label = Label::new(palette.ink, size).code();
        if is_struck {
            label = label.struck();
        }
        let Some(term) = term else {
            let at = Point::new(self.left + width / 2.0, y);
            return label.centred().write_within(&mut self.svg, at, command, width - 2.0);
        };

        let number = term.0.to_string();
        let solid = palette.term(term).solid;
        let middle = self.left + width / 2.0;
        if height >= 2.33 * size {
            Label::new(solid, size).bold().centred().write(
                &mut self.svg,
                Point::new(middle, y - 0.5 * size),
                &number,
            );
            let at = Point::new(middle, y + 0.45 * size);
            return label.centred().write_within(&mut self.svg, at, command, width - 2.0);
        }

        let on_badge = Label::new(palette.on_solid, size).bold().centred();
        let badge = (1.2 * size).max(on_badge.width(&number));
        self.svg.raw(&format!(
            "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"3\" fill=\"{solid}\"/>",
            self.left.px(),
            top.px(),
            badge.px(),
            height.px()
        ));
        on_badge.write(&mut self.svg, Point::new(self.left + badge / 2.0, y), &number);
        let at = Point::new(middle + badge / 2.0, y);
        label.centred().write_within(&mut self.svg, at, command, width - badge - 2.0);
    }

    /// Points at the row from which the leader sends.
    pub(super) fn next_index(&mut self, row: usize, text: &str, is_beside: bool) {
        let accent = self.svg.palette().accent;
        let (top, height) = self.layout.rows(row, 1);
        let x = if is_beside { self.left - 5.0 } else { self.left };
        let at = Point::new(x, top + height / 2.0);
        self.svg.raw(&format!(
            "<path d=\"M0-6l9 6-9 6Z\" fill=\"{accent}\" transform=\"{}\"/>",
            translate(at)
        ));
        if !is_beside {
            let label = Label::new(accent, em(0.8)).bold();
            let width = self.layout.entry_width() - 12.0;
            label.write_within(&mut self.svg, Point::new(at.x + 12.0, at.y), text, width);
        }
    }
}

pub(super) fn indexes(svg: &mut SvgWriter, rows: &[(Index, Option<usize>)], layout: StageLayout) {
    let palette = svg.palette();
    let x = layout.left()
        + ((layout.column_width() - layout.entry_width()) / 2.0 - em(0.2)).max(0.0)
        - em(0.6);
    for (row, (index, answer)) in rows.iter().enumerate() {
        let (top, height) = layout.rows(row, 1);
        let colour = if answer.is_some() { palette.accent } else { palette.muted };
        let at = Point::new(x, top + height / 2.0);
        Label::new(colour, em(0.8)).centred().write(svg, at, &index.0.to_string());
    }
}

/// Draws a bracket below the logs of one cluster.
pub(super) fn cluster(svg: &mut SvgWriter, cluster: &Cluster, layout: StageLayout) {
    let ink = svg.palette().ink;
    let size = em(0.75);
    let left = layout.left() + layout.column_width() * cluster.columns.start as f64 + 3.0;
    let width = layout.column_width() * cluster.columns.len() as f64 - 6.0;
    let top = layout.logs_bottom() + 3.0;
    let [x, y, across] = [left, top, width].map(Round::px);
    svg.raw(&format!(
        "<path d=\"M{x} {y}v5h{across}v-5\" fill=\"none\" stroke=\"{ink}\" stroke-width=\"1.5\"/>"
    ));
    let label = Label::new(ink, size).bold().centred();
    for (row, line) in lines(&cluster.name, width, size).iter().enumerate() {
        let y = top + 8.0 + 1.1 * size * (row as f64 + 0.5);
        label.write(svg, Point::new(left + width / 2.0, y), line);
    }
}

/// Writes the name of the logs and the meaning of a dashed entry, below them.
pub(super) fn legend(svg: &mut SvgWriter, [name, caption]: &[String; 2], layout: StageLayout) {
    let palette = svg.palette();
    let y = layout.legend_top() + em(LEGEND_HEIGHT) * 0.6;
    Label::new(palette.ink, em(0.72)).bold().write(svg, Point::new(MARGIN + 2.0, y), name);
    let label = Label::new(palette.muted, em(0.72)).anchored(Anchor::End);
    label.write(svg, Point::new(layout.width - MARGIN, y), caption);
}
