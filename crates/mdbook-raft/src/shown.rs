//! The result of a fence: its run, its options, and its picture.

use crate::Book;
use crate::attribute::attribute;
use crate::fence::Fence;
use picture::{Passage, Picture};
use scenario::ParseError;
use std::path::Path;
use view::choice::{Panel, Tab};
use view::embed::Embed;
use view::frame::Frame;
use view::stage::Plan;
use view::store::Store;
use view::words::Language;

/// The options of the element besides those of [`Embed`].
const OTHERS: [&str; 3] = ["src", "height", "title"];
/// The option by which the picture plays.
const MOVING: &str = "moving";

/// The result of a fence.
#[derive(Debug)]
pub(crate) struct Shown {
    /// The fragment that opens the run.
    run: String,
    options: Vec<(String, String)>,
    title: String,
    picture: String,
}

/// A mistake in a fence.
#[derive(Debug)]
pub(crate) struct Mistake {
    /// The line in the fence: 0 is that of its marks.
    pub(crate) line: usize,
    pub(crate) column: usize,
    pub(crate) says: String,
}

impl Shown {
    pub(crate) fn of(fence: &Fence, book: &Book, chapter: &str) -> Result<Self, Vec<Mistake>> {
        let first = |says: String| vec![Mistake { line: 0, column: fence.indent + 1, says }];
        let more = fence.text.lines().find_map(options_line).unwrap_or_default();
        let (embed, options) = options(&format!("{} {more}", fence.info)).map_err(first)?;
        let src = options.iter().find(|(name, _)| name == "src").map(|(_, value)| value.as_str());
        let has_text =
            fence.text.lines().any(|line| !line.trim().is_empty() && options_line(line).is_none());
        let is_file =
            src.is_some_and(|it| !it.contains('#') && it.to_lowercase().ends_with(".raft"));
        let run = match (src, has_text) {
            (Some(src), false) if is_file => {
                let file = Path::new(chapter).with_file_name(src);
                read(&book.root, &file)
                    .map_err(|all| all.into_iter().flat_map(first).collect::<Vec<_>>())?
            }
            (Some(src), false) => src.split_once('#').map_or(src, |(_, run)| run).to_owned(),
            (None, true) => {
                let mistake = |error: &ParseError| Mistake {
                    line: error.line as usize,
                    column: fence.indent + error.column as usize,
                    says: told(error),
                };
                scenario::parse_all(&fence.text)
                    .map_err(|mistakes| mistakes.iter().map(mistake).collect::<Vec<_>>())?;
                fence.text.clone()
            }
            (Some(_), true) => return Err(first("expected src or a scenario, found both".into())),
            (None, false) => String::new(),
        };
        let language = embed.language.or(book.language).unwrap_or(Language::ENGLISH);
        let store = picture::open(&run, embed.start(), language).map_err(first)?;
        let picture =
            Picture { panels: drawn(embed.panels()), theme: embed.theme, ..Picture::default() };
        let picture = if options.iter().any(|(name, _)| name == MOVING) {
            play(&picture, &store, &embed).map_err(first)?
        } else {
            picture.draw_on(&store, stage(&store, &embed)).map_err(|why| first(why.to_string()))?
        };
        // A text inside would be too long for many an address; the link says the same.
        let run = if has_text || is_file {
            store.link().map_err(|_| {
                first("expected a run that a link can hold, found a longer one".into())
            })?
        } else {
            run
        };
        let given =
            options.iter().find(|(name, _)| name == "title").map(|(_, value)| value.clone());
        let title = given.unwrap_or_else(|| Frame::of(&store).header.title);
        Ok(Self { run, options, title, picture: picture.trim_end().to_owned() })
    }

    /// An element that plays, with the picture inside; or the picture alone.
    pub(crate) fn markup(&self, book: &Book) -> String {
        let Some(playground) = book.playground.as_ref().filter(|_| book.is_html) else {
            return format!("<div class=\"raft-picture-of\">\n{}\n</div>\n", self.picture);
        };
        // Without an address of its own an element asks where its script came from.
        let home = if playground.starts_with('.') { "" } else { playground };
        let mut attributes = format!("src=\"{}#{}\"", attribute(home), attribute(&self.run));
        for (name, value) in &self.options {
            if !["src", "title", MOVING].contains(&name.as_str()) {
                attributes += &if value.is_empty() {
                    format!(" {name}")
                } else {
                    format!(" {name}=\"{}\"", attribute(value))
                };
            }
        }
        if !self.title.is_empty() {
            attributes += &format!(" title=\"{}\"", attribute(&self.title));
        }
        format!("<raft-playground {attributes}>\n{}\n</raft-playground>\n", self.picture)
    }
}

/// The options in a line `# embed: …`, which works in every documentation tool.
fn options_line(line: &str) -> Option<&str> {
    let (name, options) = line.trim_start().strip_prefix('#')?.split_once(':')?;
    name.trim_start().eq_ignore_ascii_case("embed").then_some(options)
}

/// The text of a valid scenario file, or its errors.
fn read(root: &Path, file: &Path) -> Result<String, Vec<String>> {
    let name = file.display();
    let bytes = std::fs::read(root.join(file)).map_err(|why| {
        vec![format!("cannot read {name}: {why}; src is relative to the chapter")]
    })?;
    let located =
        |error: &ParseError| format!("{name}:{}:{}: {}", error.line, error.column, told(error));
    let text = scenario::decode(&bytes).map_err(|error| vec![located(&error)])?;
    scenario::parse_all(&text).map_err(|errors| errors.iter().map(located).collect::<Vec<_>>())?;
    Ok(text.to_string())
}

/// The picture of the run from its start to its end, as it plays.
fn play(picture: &Picture, store: &Store, embed: &Embed) -> Result<String, String> {
    let from = embed.start().unwrap_or(store.timeline().now());
    let until = embed.end().filter(|end| from < *end);
    let until = until.ok_or(format!("{MOVING}: expected an end after {from}, such as end=2s"))?;
    let passage = Passage { from, until, slower: embed.slower() };
    picture.play_on(store, passage, stage(store, embed)).map_err(|why| why.to_string())
}

/// The size of the stage, if the fence asks for it and it has room for the run.
fn stage(store: &Store, embed: &Embed) -> Option<Plan> {
    embed.has_stage().then(|| Plan::of(&store.scenario())).flatten()
}

/// The mistake, with a guess at the intended text.
fn told(error: &ParseError) -> String {
    let hint = error.hint.as_ref().map(|hint| format!(" ({hint})")).unwrap_or_default();
    format!("expected {}, found {}{hint}", error.expected, error.found)
}

/// `panels=cluster,logs start=1.5s readonly`.
fn options(info: &str) -> Result<(Embed, Vec<(String, String)>), String> {
    let words = words(info);
    let words = words.iter().map(|word| word.split_once('=').unwrap_or((word, "")));
    let options: Vec<(String, String)> =
        words.map(|(name, value)| (name.to_owned(), value.replace('"', ""))).collect();
    let is_known =
        |name: &str| OTHERS.contains(&name) || Embed::OPTIONS.contains(&name) || name == MOVING;
    if let Some((name, _)) = options.iter().find(|(name, _)| !is_known(name)) {
        let names: Vec<&str> =
            OTHERS.iter().chain(Embed::OPTIONS.iter()).chain([&MOVING]).copied().collect();
        return Err(format!("expected one of {}, found {name}", names.join(", ")));
    }
    let escaped = |value: &str| value.replace('%', "%25").replace('&', "%26").replace('+', "%2B");
    let query: String =
        options.iter().map(|(name, value)| format!("&{name}={}", escaped(value))).collect();
    let (embed, errors) = Embed::of(&format!("embed{query}")).unwrap_or_default();
    match errors.first() {
        Some(error) => Err(error.to_string()),
        None => Ok((embed, options)),
    }
}

/// Of the panels those that a picture has, and why, as a frame says it.
fn drawn(panels: &[Panel]) -> Vec<Panel> {
    let is_drawn =
        |panel: &&Panel| Picture { panels: vec![**panel], ..Picture::default() }.check().is_ok();
    let mut drawn: Vec<Panel> = panels.iter().filter(is_drawn).copied().collect();
    if drawn.is_empty() {
        drawn.push(Panel::Cluster);
    }
    let why = Panel::Tab(Tab::Why);
    if !drawn.contains(&why) {
        drawn.insert(1.min(drawn.len()), why);
    }
    drawn
}

/// The words between spaces; quotes keep spaces together.
fn words(info: &str) -> Vec<String> {
    let (mut words, mut is_quoted) = (vec![String::new()], false);
    for sign in info.chars() {
        is_quoted ^= sign == '"';
        match words.last_mut() {
            Some(word) if is_quoted || !sign.is_whitespace() => word.push(sign),
            _ => words.push(String::new()),
        }
    }
    words.retain(|word| !word.is_empty());
    words
}
