//! The glossary of a language, as an article.

use super::site::docs_folder;
use crate::Outcome;
use crate::article::{Article, Block, Heading, Kind, Text};
use crate::render::term_name;
use crate::texts::Texts;
use pulldown_cmark::HeadingLevel;
use scenario::{GlossaryTerm, Language};

/// The glossary for readers of the repository. A test writes its Raft terms from the same table.
pub(super) const FILE: &str = "glossary.md";

/// The terms that the articles use, but the lab does not explain.
const FURTHER_TERMS: [&str; 4] = ["commit index", "quorum", "lease", "linearizability"];

pub(super) fn article(texts: &Texts) -> Outcome<Article> {
    let language = texts.language;
    let mut terms = Vec::new();
    for word in GlossaryTerm::ALL {
        terms.push((
            term_name(*word, Language::ENGLISH),
            term_name(*word, language),
            word.definition(language),
        ));
    }
    for english in FURTHER_TERMS {
        let key = format!("term.{}", english.replace(' ', "-"));
        let (name, definition) = texts.get(&key).split_once(" | ").unwrap_or_default();
        terms.push((english, name, definition));
    }
    terms.sort_by_key(|(english, ..)| english.to_lowercase());

    let mut blocks = Vec::new();
    for (english, name, definition) in terms {
        let name = if name == english { name.to_owned() } else { format!("{name} · {english}") };
        let id = english.to_lowercase().replace(' ', "-");
        let heading = Heading {
            level: HeadingLevel::H2,
            id,
            has_written_id: false,
            text: Text::literal(&name),
        };
        blocks.push(Block { line: 0, kind: Kind::Heading(heading) });
        blocks.push(Block { line: 0, kind: Kind::Prose(Text::generated(definition)) });
    }

    if language == Language::ENGLISH {
        blocks.extend(playground_terms()?);
    }

    let title = texts.get("short.glossary").to_owned();
    Ok(Article { file: None, title, opening: Text::literal(texts.get("glossary-about")), blocks })
}

/// The terms that only the manual uses, which is English.
fn playground_terms() -> Outcome<impl Iterator<Item = Block>> {
    let blocks = Article::read(&docs_folder().join(FILE))?.blocks.into_iter();
    Ok(blocks.skip_while(
        |block| !matches!(&block.kind, Kind::Heading(heading) if heading.id == "playground-terms"),
    ))
}
