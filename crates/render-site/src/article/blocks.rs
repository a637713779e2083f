//! The parts of an article.

use crate::Outcome;
use pulldown_cmark::{Event, HeadingLevel};
use sim::Time;
use std::fmt::Display;
use std::path::{Path, PathBuf};

#[derive(Debug, Default)]
pub(crate) struct Article {
    /// Its Markdown file; none if it was derived from a lesson's notes.
    pub(crate) file: Option<PathBuf>,
    pub(crate) title: String,
    /// The first paragraph, which answers the title.
    pub(crate) opening: Text,
    pub(crate) blocks: Vec<Block>,
}

#[derive(Debug)]
pub(crate) struct Block {
    pub(crate) line: usize,
    pub(crate) kind: Kind,
}

#[derive(Debug)]
pub(crate) enum Kind {
    Heading(Heading),
    /// A paragraph, a list, a quotation, a table or code.
    Prose(Text),
    /// The figure of a step, of the article's own lesson unless another is named. Without a caption, it has its note.
    Step {
        lesson: Option<String>,
        number: usize,
        span: Span,
        caption: Text,
    },
    /// The place of a step whose picture adds nothing.
    Anchor(usize),
    /// The question of a step, with its answers.
    Question(usize),
    /// A `raft` code block.
    Run {
        options: String,
        scenario: String,
        caption: Text,
    },
    /// The failover times of a scenario file over many seeds.
    Plot {
        file: String,
        caption: Text,
    },
    /// The pseudocode of a handler, without values.
    Listing(sim_pseudocode::Handler),
    /// The line that a rule is about, beside the wrong one.
    Contrast(Contrast),
    /// The figure of the run that breaks without a rule.
    Counterexample(raft::Rule),
    /// The start of a fold, with its label.
    Fold(Text),
    /// The end of a fold.
    End,
}

/// A few lines of pseudocode, as they are in Raft and with a mistake.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Contrast {
    /// The line that opens the block around them.
    pub(crate) before: Option<&'static str>,
    pub(crate) right: &'static str,
    /// The line in its place; none if the mistake is to leave it out.
    pub(crate) wrong: Option<&'static str>,
    /// The first line of the block that they open.
    pub(crate) after: Option<&'static str>,
}

/// The part of the run that a figure plays, as far as its author has chosen it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Span {
    pub(crate) from: Option<Time>,
    pub(crate) to: Option<Time>,
}

#[derive(Debug)]
pub(crate) struct Heading {
    pub(crate) level: HeadingLevel,
    pub(crate) id: String,
    /// True if the author wrote the id, which is then the same in all languages.
    pub(crate) has_written_id: bool,
    pub(crate) text: Text,
}

/// Markdown events, each with its line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Text(pub(crate) Vec<(Event<'static>, usize)>);

impl Text {
    /// A text without markup.
    pub(crate) fn literal(text: &str) -> Self {
        Self(vec![(Event::Text(text.to_owned().into()), 0)])
    }

    /// The words alone.
    pub(crate) fn plain(&self) -> String {
        let mut plain = String::new();
        for (event, _) in &self.0 {
            if let Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) = event {
                plain += text;
            } else if matches!(event, Event::SoftBreak | Event::HardBreak) {
                plain += " ";
            }
        }
        plain
    }
}

/// A link without its percent-encoding.
pub(crate) fn decoded(link: &str) -> String {
    percent_encoding::percent_decode_str(link).decode_utf8_lossy().into_owned()
}

impl Article {
    /// The path of its file, or an empty one.
    pub(crate) fn path(&self) -> &Path {
        self.file.as_deref().unwrap_or(Path::new(""))
    }

    /// The file that a relative link names.
    pub(crate) fn resolve_path(&self, link: &str) -> PathBuf {
        self.path().parent().unwrap_or(Path::new("")).join(decoded(link))
    }

    /// An error in this line.
    pub(crate) fn error(&self, line: usize, why: impl Display) -> String {
        match &self.file {
            Some(file) => format!("{}:{line}: {why}", file.display()),
            None => why.to_string(),
        }
    }

    pub(crate) fn headings(&self) -> impl Iterator<Item = &Heading> {
        self.blocks.iter().filter_map(|block| {
            if let Kind::Heading(heading) = &block.kind { Some(heading) } else { None }
        })
    }

    /// The steps of its own lesson, each with its line.
    fn steps(&self) -> impl Iterator<Item = (usize, usize)> {
        self.blocks.iter().filter_map(|block| {
            let (Kind::Step { lesson: None, number, .. } | Kind::Anchor(number)) = block.kind
            else {
                return None;
            };
            Some((number, block.line))
        })
    }

    /// The ids to which a link can lead.
    pub(crate) fn anchors(&self) -> Vec<String> {
        let steps = self.steps().map(|(number, _)| format!("step-{number}"));
        self.headings().map(|heading| heading.id.clone()).chain(steps).collect()
    }

    /// Checks that each of so many steps is placed once and in order, so that its address and the progress work.
    pub(crate) fn check_steps(&self, count: usize) -> Outcome {
        let missing = |number: usize| {
            format!(
                "expected {{{{step {number}}}}}, or {{{{anchor {number}}}}} to omit its picture"
            )
        };
        let mut expected = 1;
        for (number, line) in self.steps() {
            if expected > count || number > count {
                let why = format!("expected {count} steps, one for each note, found step {number}");
                return Err(self.error(line, why));
            }
            if number != expected {
                return Err(self.error(line, format!("{}, found step {number}", missing(expected))));
            }
            expected += 1;
        }

        if expected <= count {
            let line = self.blocks.last().map_or(1, |block| block.line);
            return Err(self.error(line, format!("{}, found the end", missing(expected))));
        }
        Ok(())
    }
}
