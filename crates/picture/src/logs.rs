//! The logs: a table of servers and indexes.

use crate::Picture;
use crate::pen::{Pen, cut, lines};
use raft::{Index, Term};
use scenario::say;
use sim::RoleKind;
use view::frame::{Cell, Frame, LogRow};
use view::geometry::Round;
use view::msg::Msg;
use view::shapes::CROWN;
use view::store::Store;

/// The width of a server's name and commit index, and the minimum width of a cell.
const NAME: f64 = 54.0;
const COMMIT: f64 = 62.0;
const CELL: f64 = 54.0;
const GAP: f64 = 3.0;
const ROW: f64 = 28.0;
const HEAD: f64 = 24.0;

/// The minimum width of a cell that shows only its term.
const TERM: f64 = 17.0;
/// The narrowest cell that shows a command.
const NARROWEST_COMMAND: f64 = 42.0;

/// Sets the number of columns: those for whole entries if the logs fit, otherwise narrower ones for terms.
pub(crate) fn fit(store: &mut Store, width: f64) {
    let count = |cell: f64| {
        (((width - 2.0 * Picture::MARGIN - NAME - COMMIT + GAP) / (cell + GAP)) as usize).max(3)
    };
    let needed = usize::try_from(view::internal::panels(store).logs.last.0)
        .unwrap_or(usize::MAX)
        .saturating_add(1);
    store.dispatch(Msg::Columns(needed.clamp(count(CELL), count(TERM))));
}

pub(crate) fn draw(pen: &mut Pen, frame: &Frame, width: f64) {
    let logs = &frame.logs;
    let palette = pen.palette();
    let room = width - 2.0 * Picture::MARGIN - NAME - COMMIT;
    let step = room / logs.columns.max(1) as f64;
    let x = |column: usize| Picture::MARGIN + NAME + step * column as f64;
    let top = pen.height();
    let mono = "font-family=\"ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace\"";
    let head = format!(
        "y=\"{}\" text-anchor=\"middle\" {mono} fill=\"{}\"",
        (top + 15.0).px(),
        palette.muted
    );
    pen.part("indexes");
    for column in 0..logs.columns {
        let index = logs.first.0 + column as u64;
        pen.element(
            "text",
            &format!("x=\"{}\" {head}", (x(column) + (step - GAP) / 2.0).px()),
            &index.to_string(),
        );
    }
    let commit = width - Picture::MARGIN - COMMIT / 2.0;
    pen.element("text", &format!("x=\"{}\" {head}", commit.px()), say!(pen.language(), "commit"));
    let leads = logs.rows.iter().filter(|row| row.standing == RoleKind::Leader);
    let term = leads.map(|row| row.term).max().unwrap_or_default();
    pen.part("logs");
    pen.raw(&format!("<g {mono}>"));
    for (place, row) in logs.rows.iter().enumerate() {
        let y = top + HEAD + ROW * place as f64;
        pen.part(format!("log of {}", row.id));
        name(pen, row, y);
        for (column, cell) in row.cells.iter().enumerate() {
            let index = Index(logs.first.0 + column as u64);
            pen.part(format!("{} at {column}", row.id));
            let is_compacted = row.snapshot.is_some_and(|last| index <= last.index);
            let marks = (row.next_index == Some(index), row.match_index == Some(index));
            draw_cell(pen, cell.as_ref(), is_compacted, (x(column), y, step - GAP));
            arrows(pen, marks, term, (x(column), y, step - GAP));
        }
        pen.part(format!("commit of {}", row.id));
        let held = row.volatile.as_ref().map_or("–".to_owned(), |held| held.commit.0.to_string());
        pen.element(
            "text",
            &format!(
                "x=\"{}\" y=\"{}\" text-anchor=\"middle\" font-size=\"13\" fill=\"{}\"",
                commit.px(),
                (y + 17.5).px(),
                palette.ink
            ),
            &held,
        );
    }
    if Index(1) < logs.first {
        pen.part("hidden");
        let look = format!("x=\"14\" y=\"{}\" fill=\"{}\"", (top + 15.0).px(), palette.muted);
        pen.element("text", &look, &format!("‹{}", logs.first.0 - 1));
    }
    pen.part("logs end");
    pen.raw("</g>");
    pen.down(HEAD + ROW * logs.rows.len() as f64 + 6.0);
    legend(pen, &logs.rows, width);
}

/// Explains the marks that occur in the table.
fn legend(pen: &mut Pen, rows: &[LogRow], width: f64) {
    const SIZE: f64 = 11.0;
    let language = pen.language();
    let cells = || rows.iter().flat_map(|row| row.cells.iter().flatten());
    let mut parts = Vec::new();
    if cells().any(|cell| !cell.is_committed) {
        parts.push(say!(language, "scene.logs-dashed").to_owned());
    }
    if cells().any(|cell| cell.conflicts) {
        parts.push(say!(language, "legend-red", meaning = say!(language, "legend-conflict")));
    }
    if rows.iter().any(|row| row.next_index.is_some()) {
        parts.push("▲\u{a0}nextIndex · ◆\u{a0}matchIndex".to_owned());
    }
    pen.part("logs legend");
    let muted = pen.palette().muted;
    for line in lines(&parts.join(" · "), width - 2.0 * Picture::MARGIN, SIZE) {
        let y = (pen.height() + 7.0).px();
        pen.element(
            "text",
            &format!("x=\"14\" y=\"{y}\" font-size=\"11\" fill=\"{muted}\""),
            &line,
        );
        pen.down(14.0);
    }
}

fn name(pen: &mut Pen, row: &LogRow, y: f64) {
    let palette = pen.palette();
    let colour = palette.term(row.term).solid;
    let sign = match row.standing {
        RoleKind::Leader => {
            format!("<path d=\"{CROWN}\" transform=\"scale(.8)\" fill=\"{colour}\"/>")
        }
        RoleKind::Follower => format!("<circle r=\"4.5\" fill=\"{colour}\"/>"),
        RoleKind::Learner => format!(
            "<rect x=\"-4\" y=\"-4\" width=\"8\" height=\"8\" rx=\"2\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"1.800\"/>"
        ),
        RoleKind::PreCandidate | RoleKind::Candidate => {
            format!("<circle r=\"4\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"1.800\"/>")
        }
        RoleKind::Down => format!(
            "<path d=\"m-4-4 8 8m0-8-8 8\" stroke=\"{}\" stroke-width=\"1.800\"/>",
            palette.muted
        ),
    };
    pen.raw(&format!("<g transform=\"translate(22 {})\">{sign}</g>", (y + 13.0).px()));
    pen.element(
        "text",
        &format!(
            "x=\"36\" y=\"{}\" font-size=\"13\" font-weight=\"700\" fill=\"{}\"",
            (y + 17.5).px(),
            palette.ink
        ),
        &row.id.to_string(),
    );
}

fn draw_cell(
    pen: &mut Pen,
    cell: Option<&Cell>,
    is_compacted: bool,
    (x, y, width): (f64, f64, f64),
) {
    let palette = pen.palette();
    let place = format!(
        "x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"4\"",
        x.px(),
        y.px(),
        width.px(),
        (ROW - GAP).px()
    );
    let Some(cell) = cell else {
        let dashes = if is_compacted {
            format!(" stroke=\"{}\" stroke-dasharray=\"2 3\"", palette.strong)
        } else {
            String::new()
        };
        pen.raw(&format!("<rect {place} fill=\"{}\"{dashes}/>", palette.empty));
        return;
    };
    let colours = palette.term(cell.term);
    let (fill, stroke, dashes) = match cell {
        Cell { is_corrupt: true, .. } => (palette.danger_tint, palette.danger, ""),
        Cell { conflicts: true, .. } => (palette.danger_tint, palette.danger, "3 2"),
        Cell { is_committed: true, .. } => (colours.tint, colours.line, ""),
        Cell { .. } => (palette.panel, colours.line, "3 2"),
    };
    let dashes = if cell.is_durable { dashes } else { "1.500 2.500" };
    pen.raw(&format!(
        "<rect {place} fill=\"{fill}\" stroke=\"{stroke}\" stroke-width=\"1.4\" \
         stroke-dasharray=\"{dashes}\"/>"
    ));
    if width < NARROWEST_COMMAND || cell.label.is_empty() {
        let x = (x + width / 2.0).px();
        let y = (y + 17.0).px();
        let ink = palette.ink;
        let look = format!(
            "x=\"{x}\" y=\"{y}\" text-anchor=\"middle\" font-weight=\"600\" fill=\"{ink}\""
        );
        return pen.element("text", &look, &cell.term.0.to_string());
    }
    let line = if cell.conflicts { "line-through" } else { "none" };
    let weight = if cell.is_configuration { 700 } else { 400 };
    let label = cut(&cell.label, width - 16.0, 12.5);
    pen.element(
        "text",
        &format!(
            "x=\"{}\" y=\"{}\" text-anchor=\"middle\" font-size=\"12\" font-weight=\"{weight}\" \
         text-decoration=\"{line}\" fill=\"{}\"",
            (x + width / 2.0 - 3.0).px(),
            (y + 18.0).px(),
            palette.ink
        ),
        &label,
    );
    pen.element(
        "text",
        &format!(
            "x=\"{}\" y=\"{}\" text-anchor=\"end\" font-size=\"10\" fill=\"{}\"",
            (x + width - 3.0).px(),
            (y + 10.0).px(),
            palette.muted
        ),
        &cell.term.0.to_string(),
    );
}

/// Draws the leader's knowledge: the next index, and the index up to which the logs agree.
fn arrows(
    pen: &mut Pen,
    (next, matches): (bool, bool),
    term: Term,
    (x, y, width): (f64, f64, f64),
) {
    let colour = pen.palette().term(term).solid;
    if next {
        pen.raw(&format!(
            "<path d=\"M{} {}l4 6h-8Z\" fill=\"{colour}\"/>",
            (x + width / 2.0).px(),
            (y + 15.0).px()
        ));
    }
    if matches {
        pen.raw(&format!(
            "<path d=\"M{} {}l3.2 3.600-3.2 3.600-3.2-3.600Z\" fill=\"{colour}\"/>",
            (x + width - 6.0).px(),
            (y + 16.5).px()
        ));
    }
}
