//! The contents of the editor, as plain values for `web/editor`.

use scenario::text;
use serde::Serialize;
use view_exercises::{CellView, ExerciseState, Mark, MarkKind};
use view_player::words::Language;

#[derive(Serialize)]
pub(super) struct Contents<'a> {
    code: &'a str,
    edition: u32,
    /// The text for screen readers: the keys, or the mistake.
    description: String,
    api: &'static str,
    sections: Vec<Section>,
    /// The line, its class, and the words at its end.
    marks: Vec<(u32, &'static str, String)>,
}

#[derive(Serialize)]
struct Section {
    title: String,
    note: String,
    first: u32,
    is_open: bool,
}

impl<'a> Contents<'a> {
    pub(super) fn of(state: &'a ExerciseState, language: Language) -> Self {
        let cells = view_exercises::cells(state, language);
        let marked = view_exercises::marks(state, language);
        let description = marked.iter().find(|it| it.kind == MarkKind::Wrong).map_or_else(
            || text!(language, "exercise.keys").to_owned(),
            |it| format!("{} {}: {}", text!(language, "exercise.line"), it.line, it.label),
        );
        let lines = cells.iter().flat_map(|cell| cell.lines.iter().zip(cell.first..));
        let given = lines
            .filter(|((_, is_given), line)| *is_given && marked.iter().all(|it| it.line != *line));
        let mut marks: Vec<_> = given.map(|(_, line)| (line, "is-given", String::new())).collect();
        marks.extend(
            marked
                .into_iter()
                .map(|Mark { line, label: text, kind: tone }| (line, class(tone), text)),
        );
        let section =
            |CellView { title, note, first, is_open, .. }| Section { title, note, first, is_open };
        Self {
            code: state.code(),
            edition: cells.first().map_or(0, |it| it.revision),
            description,
            api: view_exercises::API,
            sections: cells.into_iter().map(section).collect(),
            marks,
        }
    }
}

const fn class(tone: MarkKind) -> &'static str {
    match tone {
        MarkKind::Answers => "is-next",
        MarkKind::Right => "is-proven",
        MarkKind::Wrong => "is-blamed",
    }
}
