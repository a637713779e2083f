//! Parses a Markdown file into an article.

use super::blocks::{Article, Block, Heading, Kind, Text};
use super::directive::{self, Directive};
use super::source::Source;
use crate::{Outcome, files};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use std::path::Path;

/// The signs that end the name of a directive.
const DIRECTIVE_SEPARATORS: [char; 2] = [':', '：'];

impl Article {
    /// Reads a file. Its title is empty if it has none.
    pub(crate) fn read(file: &Path) -> Outcome<Self> {
        let whole = files::read_text(file)?;
        let (front_matter, body) = split_front_matter(&whole);
        let mut article = Self { file: Some(file.to_owned()), ..Self::default() };

        let first_line = 1 + front_matter.lines().count();
        let body = Source::new(body, first_line).map_err(|(line, why)| article.error(line, why))?;
        for (source, text) in body.blocks().map_err(|(line, why)| article.error(line, why))? {
            article.add(source.trim(), text)?;
        }
        article.check_folds()?;

        if article.title.is_empty() {
            article.title = title_in(front_matter).unwrap_or_default();
        }
        Ok(article)
    }

    fn add(&mut self, source: &str, text: Text) -> Outcome {
        let Some((first, line)) = text.0.first().cloned() else { return Ok(()) };
        let is_at_top = self.blocks.is_empty() && self.opening.0.is_empty();
        let is_paragraph = first == Event::Start(Tag::Paragraph);
        let braced = source.strip_prefix("{{").and_then(|rest| rest.strip_suffix("}}"));
        if let Some(directive) = braced.filter(|it| is_paragraph && !it.contains("{{")) {
            return self
                .add_directive(directive, without_outer_tags(text), line)
                .map_err(|why| self.error(line, why));
        }
        if let Some(options) = raft_block_options(&first) {
            let kind = Kind::Run { options, scenario: text.plain(), caption: Text::default() };
            self.blocks.push(Block { line, kind });
            return Ok(());
        }
        self.check_prose(&text)?;

        if let Event::Start(Tag::Heading { level, .. }) = first {
            let mut text = without_outer_tags(text);
            let id = take_id(&mut text);
            if level == HeadingLevel::H1 && is_at_top && self.title.is_empty() {
                self.title = text.plain();
                return Ok(());
            }
            let heading = self.heading(level, id.as_deref(), text);
            let kind = Kind::Heading(heading.map_err(|why| self.error(line, why))?);
            self.blocks.push(Block { line, kind });
        } else if is_paragraph && is_at_top {
            self.opening = without_outer_tags(text);
        } else {
            self.blocks.push(Block { line, kind: Kind::Prose(text) });
        }
        Ok(())
    }

    fn add_directive(&mut self, source: &str, text: Text, line: usize) -> Outcome {
        let (head, text) = match source.split_once(DIRECTIVE_SEPARATORS) {
            Some((head, _)) => (head, after_colon(text)),
            None => (source, Text::default()),
        };

        match directive::parse(head, text)? {
            Directive::Block(kind) => self.blocks.push(Block { line, kind }),
            Directive::Caption(text) => {
                let Some(Block { kind: Kind::Run { caption, .. }, .. }) = self.blocks.last_mut()
                else {
                    return Err("expected a raft code block before this caption".to_owned());
                };
                if !caption.0.is_empty() {
                    return Err("expected one caption for a raft block; join the two".to_owned());
                }
                *caption = text;
            }
        }
        Ok(())
    }

    fn heading(&self, level: HeadingLevel, written: Option<&str>, text: Text) -> Outcome<Heading> {
        let is_taken = |id: &str| {
            let is_step = id.strip_prefix("step-").is_some_and(|it| it.parse::<usize>().is_ok());
            id.is_empty() || is_step || self.headings().any(|heading| heading.id == id)
        };
        if let Some(id) = written.filter(|id| is_taken(id)) {
            return Err(format!("expected an id that no step or other heading has, found #{id}"));
        }

        let mut id = written.map_or_else(|| slug(&text.plain()), str::to_owned);
        while is_taken(&id) {
            id += "-1";
        }
        Ok(Heading {
            level: level.max(HeadingLevel::H2),
            id,
            has_written_id: written.is_some(),
            text,
        })
    }

    /// Rejects a directive or a `raft` block inside other text, where it would silently stay text.
    fn check_prose(&self, text: &Text) -> Outcome {
        let mut is_in_code = false;
        for (event, line) in &text.0 {
            if raft_block_options(event).is_some() {
                return Err(self.error(*line, "expected a raft block outside lists and quotations"));
            }
            if matches!(event, Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock)) {
                is_in_code = !is_in_code;
            }
            if !is_in_code && matches!(event, Event::Text(text) if text.contains("{{")) {
                let why =
                    "expected {{…}} as a whole paragraph (close it, and add blank lines around it)";
                return Err(self.error(*line, why));
            }
        }
        Ok(())
    }

    fn check_folds(&self) -> Outcome {
        let mut open = Vec::new();
        for block in &self.blocks {
            if let Kind::Fold(_) = block.kind {
                open.push(block.line);
            } else if matches!(block.kind, Kind::End) && open.pop().is_none() {
                return Err(self.error(block.line, "expected {{fold: LABEL}} before this {{end}}"));
            }
        }
        match open.pop() {
            Some(line) => Err(self.error(line, "expected an {{end}} for this fold")),
            None => Ok(()),
        }
    }
}

impl Text {
    /// Parses Markdown that is in no file, and so has no lines.
    pub(crate) fn generated(markdown: &str) -> Self {
        Self(Parser::new(markdown).map(|event| (event.into_static(), 0)).collect())
    }
}

/// The front matter with its fences, and the rest. The library would also take two rules in the text for front matter.
fn split_front_matter(text: &str) -> (&str, &str) {
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
        | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let first = Parser::new_ext(text, options).into_offset_iter().next();
    let Some((Event::Start(Tag::MetadataBlock(_)), range)) = first else { return ("", text) };

    let (front_matter, rest) = text.split_at(text[..range.end].trim_end().len());
    (front_matter, rest.split_once('\n').map_or("", |(_, body)| body))
}

fn title_in(front_matter: &str) -> Option<String> {
    let mut lines = front_matter.lines();
    let mut pairs = lines.by_ref().filter_map(|line| line.split_once([':', '=']));
    let (_, first) = pairs.find(|(key, _)| key.trim_end() == "title")?;

    // YAML continues a value on indented lines, after an optional sign.
    let mut parts = vec![first.trim().trim_start_matches(['>', '|', '-', '+'])];
    parts.extend(lines.take_while(|line| line.starts_with(' ')).map(str::trim));

    let joined = parts.join(" ");
    let title = joined.trim();
    let unquoted =
        ['"', '\''].into_iter().find_map(|quote| title.strip_prefix(quote)?.strip_suffix(quote));
    Some(unquoted.unwrap_or(title).to_owned())
}

/// The caption or the label of a directive: its text between the colon and the closing braces.
fn after_colon(mut text: Text) -> Text {
    if let Some((Event::Text(first), _)) = text.0.first_mut() {
        *first = first
            .split_once(DIRECTIVE_SEPARATORS)
            .map_or("", |(_, rest)| rest.trim_start())
            .to_owned()
            .into();
    }
    if let Some((Event::Text(last), _)) = text.0.last_mut() {
        *last = last.strip_suffix("}}").unwrap_or(last).trim_end().to_owned().into();
    }

    text.0.retain(|(event, _)| *event != Event::Text("".into()));
    text
}

/// Removes a final `{#id}` from a heading, and returns the id. Classes are ignored, and any other braces are text.
fn take_id(heading: &mut Text) -> Option<String> {
    let (Event::Text(last), _) = heading.0.last_mut()? else { return None };
    let (words, attributes) = last.strip_suffix('}')?.rsplit_once('{')?;

    let mut id = None;
    let mut has_class = false;
    for attribute in attributes.split_whitespace() {
        if attribute.strip_prefix('.').is_some_and(|name| name.starts_with(char::is_alphabetic)) {
            has_class = true;
        } else if id.is_none() && !attribute.contains(',') {
            id = Some(attribute.strip_prefix('#')?.to_owned());
        } else {
            return None;
        }
    }

    if id.is_some() || has_class {
        *last = words.trim_end().to_owned().into();
    }
    id
}

/// A paragraph or a heading without its own tags.
fn without_outer_tags(mut text: Text) -> Text {
    text.0.pop();
    text.0.remove(0);
    text
}

/// The options of a `raft` block, if the event starts one.
fn raft_block_options(event: &Event<'_>) -> Option<String> {
    let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { return None };
    let (language, options) = info.split_once(char::is_whitespace).unwrap_or((info, ""));
    if language.eq_ignore_ascii_case("raft") { Some(options.to_owned()) } else { None }
}

/// The id that GitHub gives a heading.
fn slug(heading: &str) -> String {
    let kept = heading.chars().filter(|it| it.is_alphanumeric() || " -_".contains(*it));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}
