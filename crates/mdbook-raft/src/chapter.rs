//! A chapter with its fences replaced.

use crate::Book;
use crate::fence::fences;
use crate::markup::markup;
use render_embed::{Error, escape};

/// A chapter of the book.
pub(crate) struct Chapter<'a> {
    /// The file, for errors.
    pub(crate) file: &'a str,
    /// The text of that file, if it can be read. It differs from the chapter's text where mdBook
    /// has included other files.
    pub(crate) written: Option<&'a str>,
    pub(crate) book: &'a Book,
}

impl Chapter<'_> {
    /// The text with every fence replaced.
    pub(crate) fn replaced(&self, text: &str) -> Result<String, Vec<String>> {
        let fences = fences(text);
        if fences.is_empty() {
            return Ok(text.to_owned());
        }
        let lines: Vec<&str> = text.lines().collect();
        let mut written = String::new();
        let mut errors = Vec::new();
        let mut next = 0;
        for fence in fences {
            let (first, last) = fence.lines;
            for line in &lines[next..first] {
                written += line;
                written.push('\n');
            }
            let located = |error: &Error| {
                format!("{}: {}", self.place(&lines, (first, last), error), error.message)
            };
            match markup(&fence, self.book, self.file) {
                // A blank line before and after, and none within: then Markdown leaves it as it is.
                Ok(markup) => {
                    for warning in &markup.warnings {
                        eprintln!("{}", located(warning));
                    }
                    let indent = " ".repeat(fence.indent);
                    let indented = markup.html.lines().map(|line| format!("{indent}{line}\n"));
                    written += &format!("\n{}\n", indented.collect::<String>());
                }
                Err(found) => errors.extend(found.iter().map(located)),
            }
            next = last + 1;
        }
        for line in &lines[next..] {
            written += line;
            written.push('\n');
        }
        if let Some(playground) = self.book.playground.as_ref()
            && self.book.is_html
        {
            written += &format!("\n{}\n", script(playground));
        }
        if errors.is_empty() { Ok(written) } else { Err(errors) }
    }

    /// The place of a mistake: file, line and column of the source, or the line in the scenario if
    /// its fence comes from another file.
    fn place(&self, lines: &[&str], (first, last): (usize, usize), mistake: &Error) -> String {
        let fence = &lines[first..=last];
        let file = self.file;
        let column = mistake.column;
        let at = |line: usize| format!("{file}:{}:{column}", line + 1 + mistake.line);
        let Some(written) = self.written else { return at(first) };
        let written: Vec<&str> = written.lines().collect();
        let positions = |lines: &[&str]| -> Vec<usize> {
            let all = lines.windows(fence.len()).enumerate();
            all.filter(|(_, window)| *window == fence).map(|(position, _)| position).collect()
        };
        // Of several fences that say the same, the one at the same place among them.
        let before = positions(lines).iter().filter(|place| **place < first).count();
        match positions(&written).get(before) {
            Some(line) => at(*line),
            None => {
                let text = fence.get(mistake.line).map_or("", |line| line.trim());
                format!("{file}: a fence that it includes, line {}, \"{text}\"", mistake.line)
            }
        }
    }
}

/// The script that makes the elements play. mdBook shows a chapter at several depths: in its own
/// page, as `index.html` and in `print.html`. Each page says in `path_to_root` where the book begins.
fn script(playground: &str) -> String {
    let folder = playground.strip_prefix("./").unwrap_or(playground);
    match playground.starts_with('.') {
        false => format!("<script defer src=\"{}embed.js\"></script>", escape(playground)),
        true => format!(
            "<script>document.head.append(Object.assign(document.createElement('script'), {{ src: `${{path_to_root}}{}embed.js` }}));</script>",
            folder.replace(['`', '$', '<', '\\'], "")
        ),
    }
}
