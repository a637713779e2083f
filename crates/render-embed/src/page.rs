//! An HTML page with a picture in each of its embeds.

use crate::embed::{Context, FigureSource, Source, is_file};
use crate::error::Error;
use crate::options::escape;
use crate::scan::{Found, Script, scan};
use scenario::Severity;
use std::ops::Range;

/// The result for one page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rendered {
    /// The page. All bytes outside its embeds are as they were.
    pub html: Vec<u8>,
    /// The number of its embeds.
    pub figures: usize,
    /// The doubts about its scenarios, each as `file:line:column: warning: message`.
    pub warnings: Vec<String>,
    /// Those among them that do not fail `--strict`.
    pub advisories: Vec<String>,
}

const UNMARKED: &str = "this block holds a scenario, but the site generator has not marked it as raft, so it is no \
    figure; make the generator keep the block's language, or start the block with \"# source\" to show it as text";

const EMPTY: &str = "warning: this block is empty, so its figure shows a new cluster; write a scenario or \
    \"# embed: src=…\" in it";

const NO_PLAYER: &str = "this file is missing, so no figure can be played; copy the player there with \"raft-playground copy\"";

/// A function from a path in the site, with `/` between its parts, to the file's bytes.
type ReadSite<'a> = &'a dyn Fn(&str) -> Option<Vec<u8>>;
type Edit = (Range<usize>, String);

/// Renders the page at `path` in the folder `site`. A `playground` URL without a host or a leading `/` is relative to
/// the site's root.
///
/// # Errors
/// Each error, as `file:line:column: message`.
pub fn render_page(
    html: &[u8],
    (site, path): (&str, &str),
    playground: Option<&str>,
    read: ReadSite,
) -> Result<Rendered, Vec<String>> {
    let name = |path: &str| format!("{}/{path}", site.trim_end_matches('/'));
    // The gallery belongs to a copy of the player, and shows its elements as they are.
    let folder = path.strip_suffix("gallery.html");
    if folder.is_some_and(|it| read(&format!("{it}embed.d.ts")).is_some()) {
        return Ok(Rendered { html: html.to_vec(), figures: 0, ..Rendered::default() });
    }
    let page = scan(html);
    let missing_script = playground.and_then(script_in_site).filter(|it| read(it).is_none());
    let given = playground.map(|url| from_page(url, path));
    let script = page.scripts.iter().rfind(|it| is_player(it, path, given.as_deref(), read));
    let own = script.and_then(|it| Some(it.src.rsplit_once("embed.js")?.0));
    let read = |src: &str| {
        let paths = candidates(src, path);
        let found = paths.iter().find_map(|it| Some((name(it), read(it)?)));
        let tried = paths.first().map_or(src.to_owned(), |it| name(it));
        found.map(Some).ok_or(format!("cannot read {tried}; src is relative to the page's URL"))
    };
    let playground = given.as_deref().or(own.map(|it| if it.is_empty() { "./" } else { it }));

    let mut edits = Vec::new();
    let mut errors = Vec::new();
    let mut warnings = Vec::new();
    let mut advisories = Vec::new();
    let line = |offset: usize| html[..offset].iter().filter(|it| **it == b'\n').count();
    for found in &page.embeds {
        let locate = |error: &Error| {
            let start =
                if error.line == 0 { line(found.start) + 1 } else { line(found.text_start) };
            error.located(&name(path), start)
        };
        let context = Context { playground, language: &found.language, read: &read };
        match render(found, script, context) {
            Ok((edit, doubts)) => {
                edits.extend(edit);
                warnings.extend(doubts.iter().map(locate));
                let advisory = doubts.iter().filter(|doubt| doubt.severity == Severity::Advisory);
                advisories.extend(advisory.map(locate));
            }
            Err(all) => errors.extend(all.iter().map(locate)),
        }
    }
    for start in &page.unmarked {
        warnings.push(format!("{}:{}: warning: {UNMARKED}", name(path), line(*start) + 1));
    }
    if let Some(script) = missing_script
        && !page.embeds.is_empty()
    {
        warnings.push(format!("{}: warning: {NO_PLAYER}", name(&script)));
    }
    if !errors.is_empty() {
        return Err(errors);
    }
    if let (Some(url), Some(first)) = (&given, page.embeds.first()) {
        let src = escape(&format!("{url}embed.js"));
        let has_script = script.is_some() || contains(html, format!("\"{src}\"").as_bytes());
        let at = page.head_end.map_or(first.start, |it| it.min(first.start));
        if !has_script {
            edits.insert(0, (at..at, format!("<script defer src=\"{src}\"></script>")));
        }
    }
    Ok(Rendered { html: apply(html, &edits), figures: page.embeds.len(), warnings, advisories })
}

/// True if a script of the page at `path` is the player's. Its file decides, if the site has it.
///
/// Otherwise its address must say so, unless it is local and no other player was named.
fn is_player(script: &Script, path: &str, playground: Option<&str>, read: ReadSite) -> bool {
    let src = script.src.as_str();
    if src.is_empty() || playground.is_some_and(|url| src.starts_with(&format!("{url}embed.js"))) {
        return true;
    }

    let is_remote = src.starts_with("//") || src.contains("://");
    if !is_remote && let Some(file) = candidates(src, path).iter().find_map(|it| read(it)) {
        return contains(&file, b"raft-playground");
    }
    src.to_lowercase().contains("raft") || !is_remote && playground.is_none()
}

/// The change to a code block or an element, if it needs one, and its warnings.
fn render(
    found: &Found,
    script: Option<&Script>,
    context: Context,
) -> Result<(Option<Edit>, Vec<Error>), Vec<Error>> {
    let Some(end_tag) = found.end_tag.clone() else {
        return Err(Error::of_block("expected an end tag, found the end of the page".to_owned()));
    };
    let src = found.attributes.iter().find(|it| it.0 == "src").map_or("", |it| &it.1);
    // The element shows any other text only without JavaScript.
    let is_fallback = found.is_element() && (!src.is_empty() || !looks_like_scenario(&found.text));
    let text = if is_fallback { "" } else { &found.text };
    if text.contains(char::REPLACEMENT_CHARACTER) {
        let message = "expected text in the page's encoding; declare it in <meta charset>, or save the page as UTF-8";
        return Err(Error::of_block(message.to_owned()));
    }
    let source = Source { attributes: &found.attributes, info: "", text };
    let mut figure = FigureSource::new(source, context)?;
    if found.is_element() {
        // A scenario file can change after its page was rendered.
        let outdated = if is_file(src) { found.figure.clone() } else { None };
        let place = outdated.or((!found.has_picture).then_some(end_tag.start..end_tag.start));
        return Ok((place.map(|it| (it, figure.picture)), figure.warnings));
    }
    if figure.options.get("src").is_some_and(is_file) {
        figure.title.clear();
    }
    if text.trim().is_empty() && src.is_empty() {
        figure.warnings.extend(Error::of_block(EMPTY.to_owned()));
    }
    let has_load_default = script.is_some_and(|it| it.has_load_default);
    if figure.options.get("load").is_none() && !figure.autoplays && !has_load_default {
        figure.options.set("load", "click");
    }
    // Links to the block lead to the figure.
    if let Some((name, id)) = found.attributes.iter().find(|it| it.0 == "id") {
        figure.options.set(name, id);
    }
    let src = figure.options.get("src").filter(|it| is_file(it)).unwrap_or(&figure.src);
    let element = format!("{}{}</raft-playground>", figure.start_tag(src), figure.picture);
    Ok((Some((found.start..end_tag.end, element)), figure.warnings))
}

/// True if a line starts as only a scenario's would. `embed.js` refuses such a text if it is incomplete.
fn looks_like_scenario(text: &str) -> bool {
    text.lines().any(|line| {
        let (word, rest) = line.trim().split_once([' ', '\t']).unwrap_or_default();
        word.eq_ignore_ascii_case("raft-scenario")
            || ["servers", "seed"].contains(&word) && rest.trim().parse::<u64>().is_ok()
    })
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|it| it == part)
}

/// Applies edits that are in order. Their text becomes ASCII, which is right in any encoding of the page.
fn apply(html: &[u8], edits: &[Edit]) -> Vec<u8> {
    let mut result = Vec::with_capacity(html.len());
    let mut next = 0;
    for (range, text) in edits {
        result.extend(&html[next..range.start]);
        for it in text.chars() {
            match u8::try_from(it).ok().filter(u8::is_ascii) {
                Some(byte) => result.push(byte),
                None => result.extend(format!("&#{};", u32::from(it)).bytes()),
            }
        }
        next = range.end;
    }
    result.extend(&html[next..]);
    result
}

/// The URL of the player's folder as the page at `path` must write it.
fn from_page(url: &str, path: &str) -> String {
    let url = url.strip_suffix("embed.js").or(url.strip_suffix("index.html")).unwrap_or(url);
    let folder = format!("{}/", url.trim_end_matches('/'));
    if url.starts_with('/') || url.contains("://") {
        return folder;
    }
    let up = "../".repeat(path.matches('/').count());
    format!("./{up}{}", folder.trim_start_matches("./").trim_start_matches('/'))
}

/// The path of the player's script in the site; none if its URL is absolute, so that it can be anywhere.
fn script_in_site(url: &str) -> Option<String> {
    let folder = from_page(url, "");
    let folder = folder.strip_prefix("./")?;
    if folder.starts_with("../") { None } else { Some(format!("{folder}embed.js")) }
}

/// The paths in the site that a `src` on the page at `path` may mean. An absolute one may start with the site's base path.
fn candidates(src: &str, path: &str) -> Vec<String> {
    let src = scenario::decoded(&src.split('?').next().unwrap_or(src).replace('+', "%2B"));
    let mut parts: Vec<&str> = path.split('/').collect();
    parts.truncate(if src.starts_with('/') { 0 } else { parts.len() - 1 });
    for part in src.split(['/', '\\']).filter(|it| !matches!(*it, "" | ".")) {
        if part != ".." {
            parts.push(part);
        } else if parts.pop().is_none() {
            return Vec::new();
        }
    }
    let count = if src.starts_with('/') { parts.len() } else { 1 };
    (0..count).map(|skipped| parts[skipped..].join("/")).collect()
}
