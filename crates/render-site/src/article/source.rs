//! Markdown as events with their lines. Comments are removed, and every other word is kept or reported.

use super::blocks::Text;
use linkify::{LinkFinder, LinkKind};
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd, TextMergeWithOffset};

/// Heading attributes are off, because the library would take any final braces for them.
const OPTIONS: Options =
    Options::ENABLE_TABLES.union(Options::ENABLE_STRIKETHROUGH).union(Options::ENABLE_FOOTNOTES);

/// A line, and what is wrong there.
pub(super) type SourceError = (usize, &'static str);

/// A Markdown text without its comments.
pub(super) struct Source {
    markdown: String,
    first_line: usize,
    /// The offset at which each further line of the file starts.
    line_starts: Vec<usize>,
}

impl Source {
    /// Takes a text that starts in this line of its file.
    pub(super) fn new(markdown: &str, first_line: usize) -> Result<Self, SourceError> {
        let line_starts = markdown.match_indices('\n').map(|(at, _)| at + 1).collect();
        let mut source = Self { markdown: markdown.to_owned(), first_line, line_starts };

        // A comment changes how the text after it is parsed, so each is removed before the next is looked for.
        while let Some(start) = source.first_comment() {
            source.remove_comment(start)?;
        }
        Ok(source)
    }

    fn line_at(&self, offset: usize) -> usize {
        self.first_line + self.line_starts.partition_point(|start| *start <= offset)
    }

    /// The offset of the first `<!--` that is neither code nor escaped.
    fn first_comment(&self) -> Option<usize> {
        let mut code = Vec::new();
        for (event, range) in Parser::new_ext(&self.markdown, OPTIONS).into_offset_iter() {
            if matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_))) {
                code.push(range);
            }
        }

        let mut starts = self.markdown.match_indices("<!--").map(|(at, _)| at);
        starts.find(|at| {
            !self.markdown[..*at].ends_with('\\') && !code.iter().any(|range| range.contains(at))
        })
    }

    fn remove_comment(&mut self, start: usize) -> Result<(), SourceError> {
        let Some((_, mut rest)) = self.markdown[start + "<!".len()..].split_once("-->") else {
            return Err((self.line_at(start), "expected --> at the end of this comment"));
        };

        // Spaces on both sides could add up to an indentation or a line break.
        if start == 0 || self.markdown[..start].ends_with(char::is_whitespace) {
            rest = rest.trim_start_matches([' ', '\t']);
        }
        let end = self.markdown.len() - rest.len();

        self.markdown.replace_range(start..end, "");
        for offset in self.line_starts.iter_mut().filter(|offset| **offset > start) {
            *offset = start + offset.saturating_sub(end);
        }
        Ok(())
    }

    /// The outermost blocks, each with its source.
    pub(super) fn blocks(&self) -> Result<Vec<(&str, Text)>, SourceError> {
        let mut blocks = Vec::new();
        let mut events = Vec::new();
        let mut open = Vec::new();
        let mut previous_end = 0;

        let parser = Parser::new_ext(&self.markdown, OPTIONS).into_offset_iter();
        for (event, range) in TextMergeWithOffset::new(parser) {
            let line = self.line_at(range.start);
            if let Event::Start(tag) = &event {
                open.push(tag.to_end());
            } else if let Event::End(_) = event {
                open.pop();
            }

            // The library drops the cells for which the header has no column.
            let skipped = self.markdown.get(previous_end..range.end).unwrap_or_default();
            if event == Event::End(TagEnd::TableRow)
                && skipped.contains(|it: char| it != '|' && !it.is_whitespace())
            {
                return Err((
                    line,
                    "expected as many cells as in the header (write \\| for a bar in a cell)",
                ));
            }
            previous_end = range.end;

            let is_prose = !open
                .iter()
                .any(|it| matches!(it, TagEnd::Link | TagEnd::Image | TagEnd::CodeBlock));
            if is_prose && let Event::Text(text) = &event {
                events.extend(with_links(text).into_iter().map(|event| (event, line)));
            } else {
                events.push((event.into_static(), line));
            }
            if open.is_empty() {
                blocks.push((&self.markdown[range], Text(std::mem::take(&mut events))));
            }
        }
        Ok(blocks)
    }
}

/// A text whose bare web addresses are links, as on GitHub.
fn with_links(text: &str) -> Vec<Event<'static>> {
    let mut finder = LinkFinder::new();
    // Chinese text follows an address without a space.
    finder.kinds(&[LinkKind::Url]).url_can_be_iri(false);

    let mut events = Vec::new();
    for span in finder.spans(text) {
        let words = span.as_str().to_owned();
        if span.kind().is_some() && matches!(words.split_once("://"), Some(("http" | "https", _))) {
            let dest_url = words.clone().into();
            let link = Tag::Link {
                link_type: LinkType::Autolink,
                dest_url,
                title: "".into(),
                id: "".into(),
            };
            events.extend([
                Event::Start(link),
                Event::Text(words.into()),
                Event::End(TagEnd::Link),
            ]);
        } else {
            events.push(Event::Text(words.into()));
        }
    }
    events
}
