//! The sentences of a note.

use maud::{Html, html};
use scenario::typography::{reading_length, sentence_end};
use view_player::geometry::shapes::TERM_COLOURS;
use view_player::stage::{Lane, Scene, server_names, with_no_break_spaces};

/// The first sentence, and the rest with the space before it.
pub(super) fn first_sentence(note: &str) -> (&str, &str) {
    note.split_at(sentence_end(note))
}

/// The answer with which the note after a question begins: its first sentence, or two if that is short.
pub(super) fn answer(note: &str) -> &str {
    /// The length up to which a sentence may give no reason.
    const BARE: usize = 45;
    let (first, rest) = first_sentence(note);
    if BARE < reading_length(first) {
        return first;
    }
    let rest = rest.trim_start();
    &note[..note.len() - rest.len() + sentence_end(rest)]
}

/// A text in which each server's name looks like its circle in this scene.
pub(super) fn with_servers(text: &str, scene: Option<&Scene>) -> Html {
    let Some(scene) = scene else { return html! { (text) } };
    let text = with_no_break_spaces(text, scene.language);
    let mut parts = Vec::new();
    let mut from = 0;
    for (place, id) in server_names(&text) {
        let server = scene.stage.servers.iter().find(|it| it.id == id);
        let class = match server.map(|it| (it.lane, term_class(it.term))) {
            Some((Lane::Leader, term)) => format!("server leads {term}"),
            Some((Lane::Candidate, term)) => format!("server dashed {term}"),
            Some((Lane::Follower, term)) => format!("server {term}"),
            Some((Lane::Down, _)) | None => "server dashed".to_owned(),
        };
        parts.push(
            html! { (&text[from..place.start]) span class=(class) { (&text[place.clone()]) } },
        );
        from = place.end;
    }
    html! { @for part in parts { (part) } (&text[from..]) }
}

/// The class of `tokens.css` for a term.
fn term_class(term: raft::Term) -> String {
    match term.0 {
        0 => "term-none".to_owned(),
        term => format!("term-{}", (term - 1) % TERM_COLOURS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_includes_its_reason() {
        assert_eq!(answer("No. Two are few. S4 won."), "No. Two are few.");
        let long = "It steps down at once, because its term is stale.";
        assert_eq!(answer(&format!("{long} S4 won.")), long);
        assert_eq!(answer("不能。两台太少。S4 当选。"), "不能。两台太少。");
        assert_eq!(answer("Two."), "Two.");
    }
}
