//! The HTML that replaces a fence.

use crate::Book;
use crate::fence::Fence;
use render_embed::{Context, Error, FigureSource, Source};
use std::path::Path;

/// The replacement of a fence.
pub(crate) struct Markup {
    /// An element with the picture inside, or the picture alone.
    pub(crate) html: String,
    /// The doubts about its scenario.
    pub(crate) warnings: Vec<Error>,
}

/// Checks a fence and draws it. `chapter` is the path of the Markdown file.
pub(crate) fn markup(fence: &Fence, book: &Book, chapter: &str) -> Result<Markup, Vec<Error>> {
    let read = |src: &str| {
        let file = Path::new(chapter).with_file_name(src);
        let name = file.display().to_string();
        match std::fs::read(book.root.join(&file)) {
            Ok(bytes) => Ok(Some((name, bytes))),
            Err(error) => {
                Err(format!("cannot read {name}: {error}; src is relative to the chapter"))
            }
        }
    };
    let href = book.playground.as_ref().and_then(|url| match url.starts_with('.') {
        true if book.is_html => {
            let depth = chapter.strip_prefix(&book.source)?.matches('/').count();
            Some("../".repeat(depth.saturating_sub(1)) + url)
        }
        true => None,
        false => Some(url.clone()),
    });
    let context = Context { playground: href.as_deref(), language: &book.language, read: &read };
    let source = Source { attributes: &[], info: &fence.info, text: &fence.text };
    let indented = |error: Error| Error { column: fence.indent + error.column, ..error };
    let figure = FigureSource::new(source, context)
        .map_err(|errors| errors.into_iter().map(indented).collect::<Vec<_>>())?;

    let html = html(&figure, book);
    Ok(Markup { html, warnings: figure.warnings.into_iter().map(indented).collect() })
}

fn html(figure: &FigureSource, book: &Book) -> String {
    let picture = &figure.picture;
    let playground = if book.is_html { book.playground.as_ref() } else { None };
    let Some(playground) = playground else {
        return format!("<div class=\"raft-picture-of\">\n{picture}\n</div>\n");
    };
    // Without an address of its own an element asks where its script came from.
    let home = if playground.starts_with('.') { "" } else { playground };
    let run = figure.src.split_once('#').map_or(&*figure.src, |it| it.1);
    let src = match picture.as_str() {
        "" => figure.src.clone(),
        _ => format!("{home}#{}", figure.link.as_deref().unwrap_or(run)),
    };
    format!("{}\n{picture}\n</raft-playground>\n", figure.start_tag(&src))
}
