//! The contents of the Share dialog.

use super::animation::AnimationOptions;
use crate::panel::clock::clock;
use crate::state::stage_size::StageSize;
use crate::state::start::Start;
use crate::state::store::Store;
use crate::text::file_name;
use crate::tools::algorithm::view::AlgorithmView;
use scenario::text;
use sim::Time;

/// A moving picture that is to be shared.
#[derive(Clone, Debug, PartialEq)]
pub struct AnimationView {
    /// The choices.
    pub options: AnimationOptions,
    /// The last moment that can be in it.
    pub end: Time,
    /// The name of its file.
    pub file: String,
}

/// The page and the run in one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageFile {
    /// The name of the file.
    pub name: String,
    /// The run: a link's part after `#`.
    pub run: String,
    /// The address to which its links lead; none, if nobody else can open it.
    pub home: String,
    /// The log of another cluster that it shows instead of the run: the name and the text of its export.
    pub log: Option<(String, String)>,
}

/// The contents of the Share dialog.
#[derive(Clone, Debug, PartialEq)]
pub struct ShareView {
    /// The run in each form.
    pub exports: Exports,
    /// The run as a scenario.
    pub text: String,
    /// The animation, while it is chosen.
    pub animation: Option<AnimationView>,
    /// True if the link leads to the beginning of the open lesson; none if that is no choice.
    pub is_from_start: Option<bool>,
    /// True if the link opens in the lab; none if the stage cannot show the run.
    pub in_lab: Option<bool>,
    /// True if the scenario editor has changes that the link lacks.
    pub has_draft: bool,
    /// True if the link offers Watch what happened.
    pub has_walkthrough: bool,
    /// The name of the open lesson, if it is a built-in one on its own run.
    pub lesson: Option<&'static str>,
}

impl ShareView {
    pub(super) fn of(store: &Store) -> Self {
        let has_beginning = store.editor.is_none()
            && !store.is_asking()
            && store.playback.first_fragment().is_some();
        let has_screens = store.fits_stage() && !store.is_task();
        let is_on_user_run =
            !store.playback.lesson_is_left() && store.code().is_none() && store.editor.is_none();
        let draft = store.scenario.draft.as_ref();

        Self {
            exports: Exports::of(store),
            text: store.text_of(&store.scenario()),
            animation: animation(store),
            is_from_start: if has_beginning { Some(store.shares_beginning()) } else { None },
            in_lab: if has_screens { Some(store.shares_lab()) } else { None },
            has_draft: draft.is_some_and(|it| !it.is_applied || it.is_outdated),
            has_walkthrough: store.has_walkthrough(),
            lesson: if is_on_user_run {
                store.playback.lesson().and_then(|it| it.name)
            } else {
                None
            },
        }
    }
}

fn animation(store: &Store) -> Option<AnimationView> {
    if !store.share.is_animated {
        return None;
    }
    let animation = store.share.animation.clone()?;
    let end = store.playback.last_moment().max(animation.until);
    Some(AnimationView { options: animation, end, file: picture_file(store) })
}

pub(super) fn page(store: &Store) -> PageFile {
    PageFile {
        name: format!("{}.html", file_name(&store.scenario(), store.language)),
        run: shared(store),
        home: home(store),
        log: None,
    }
}

fn home(store: &Store) -> String {
    let home = store.address.split('?').next().unwrap_or_default();
    if is_local(home) { String::new() } else { home.to_owned() }
}

impl PageFile {
    /// The page with the log that is shown, if one is.
    #[must_use]
    pub fn of_log(store: &Store) -> Option<Self> {
        let (name, text) = store.playback.log()?.export();
        Some(Self {
            name: format!("{}.html", if name.is_empty() { "raft-log" } else { &name }),
            run: String::new(),
            home: home(store),
            log: Some((name, text)),
        })
    }
}

/// The link to the beginning of a lesson, if that is shared.
fn beginning(store: &Store) -> Option<String> {
    if store.shares_beginning() && store.code().is_none() {
        store.link_to_beginning()
    } else {
        None
    }
}

/// The link that is shared.
fn shared(store: &Store) -> String {
    beginning(store).or_else(|| store.shared_link().ok()).unwrap_or_default()
}

fn picture_file(store: &Store) -> String {
    format!("{}.svg", file_name(&store.scenario(), store.language))
}

/// A text that Markdown takes for nothing but text between its brackets.
fn in_brackets(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if r"\[]<>*_`~&|$".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

/// The shared run in every form that is a text or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exports {
    /// The address.
    pub url: String,
    /// The moment at which it opens, in a sentence.
    pub opening_text: String,
    /// A Markdown link.
    pub markdown: String,
    /// Markdown that shows the animated SVG as a link.
    pub animation: String,
    /// The script and the element of an embed.
    pub html: String,
    /// A `raft` code block.
    pub block: String,
    /// The offline page.
    pub page: PageFile,
    /// The address of the playground's folder; empty for a file.
    pub folder: String,
}

impl Exports {
    pub(super) fn of(store: &Store) -> Self {
        let language = store.language;
        let link = shared(store);
        let url = format!("{}#{link}", store.address);

        let title = store.scenario().title;
        let title = if title.is_empty() { "Raft Playground" } else { title.read(language) };
        let label = in_brackets(title);
        let quoted = html_escape::encode_double_quoted_attribute(title);

        let address = store.address.split('?').next().unwrap_or_default();
        let folder = folder(address);
        let has_moment = beginning(store).is_none() && store.editor.is_none();
        let start = if has_moment { Some(store.timeline().now()) } else { None };

        // The preview draws the algorithm if that is open, or else the stage if that can show the run.
        let mut options = vec![("speed", "auto")];
        if has_moment && store.algorithm_option().is_some() {
            options.insert(0, ("panels", "algorithm,logs"));
        } else if StageSize::of(&store.scenario()).is_some() {
            options.insert(0, ("panels", "stage"));
        }
        let attributes: String =
            options.iter().map(|(name, value)| format!(" {name}=\"{value}\"")).collect();

        // The element's link names the line itself.
        let line = AlgorithmView::of_picture(store).and_then(|view| view.line_at_moment(store));
        let line = line.map(|line| line.to_string());
        if let (Some(name), true) = (&line, has_moment) {
            options.push(("line", name));
        }

        let figure = if has_moment {
            store.with_code(store.playback.figure_scenario())
        } else {
            store.scenario()
        };
        let block_start = start.map(|time| {
            let record = if store.timeline().has_due_step() {
                Some(store.timeline().record())
            } else {
                None
            };
            Start { time, record }
        });

        Self {
            opening_text: opening(store, start),
            markdown: format!("[{label}]({url})"),
            animation: format!("[![{label}]({})]({url})", picture_file(store)),
            html: format!(
                r#"<script defer src="{folder}embed.js"></script> <raft-playground src="{address}#{link}" title="{quoted}"{attributes}></raft-playground>"#
            ),
            block: code_block(&scenario::print(&figure), &options, block_start),
            page: page(store),
            url,
            folder,
        }
    }

    /// True if the links lead to this computer, so that nobody else can open them.
    #[must_use]
    pub fn is_local(&self) -> bool {
        is_local(&self.url)
    }
}

/// The sentence about the place at which a link opens. `start` is none for the beginning of a lesson or a task.
fn opening(store: &Store, start: Option<Time>) -> String {
    let language = store.language;
    match (start, store.is_task()) {
        (Some(time), true) => text!(language, "share-opens-task-at", clock = clock(time)),
        (Some(time), false) => text!(language, "share-opens-at", clock = clock(time)),
        (None, true) => text!(language, "share-opens-task").to_owned(),
        (None, false) => text!(language, "share-opens-first").to_owned(),
    }
}

/// The folder of the page at this address, with a final slash; empty for a file.
fn folder(address: &str) -> String {
    if !address.starts_with("http") || !address.contains("://") {
        return String::new();
    }
    let folder = address.trim_end_matches("index.html").trim_end_matches("index.htm");
    format!("{}/", folder.trim_end_matches('/'))
}

/// True for a file or a loopback host. The browser has normalized the address.
#[must_use]
pub fn is_local(url: &str) -> bool {
    let Some(("http" | "https", rest)) = url.split_once("://") else { return true };
    let host = rest.split([':', '/']).next().unwrap_or_default();
    let is_numeric = host.bytes().all(|it| it.is_ascii_digit() || it == b'.');

    host.rsplit('.').next() == Some("localhost")
        || is_numeric && (host.starts_with("127.") || host == "0.0.0.0")
        || rest.starts_with("[::1]")
}

/// The scenario in a fenced block. Unlike a link, its text has no moment, so that is one more option.
fn code_block(text: &str, options: &[(&str, &str)], start: Option<Start>) -> String {
    let mut words: Vec<String> =
        options.iter().map(|(name, value)| format!("{name}={value}")).collect();
    if let Some(start) = start {
        words.insert(words.len() - 1, format!("start={start}"));
    }
    format!("```raft\n# embed: {}\n{text}```", words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_stays_text_in_markdown() {
        assert_eq!(in_brackets("Why Vec<Entry> loses *two*"), r"Why Vec\<Entry\> loses \*two\*");
    }

    #[test]
    fn the_script_of_an_embed_is_beside_the_page() {
        for address in
            ["https://a.example/r", "https://a.example/r/", "https://a.example/r/index.html"]
        {
            assert_eq!(folder(address), "https://a.example/r/");
        }
        assert_eq!(folder("http-notes.html"), "");
    }

    #[test]
    fn only_files_and_loopback_hosts_are_local() {
        for url in
            ["http://127.0.0.1:8080/#a", "https://a.localhost/", "http://[::1]/", "file:///a.html"]
        {
            assert!(is_local(url), "{url}");
        }
        for url in
            ["https://127.example/", "https://localhost.example/localhost", "http://10.0.0.5:80/"]
        {
            assert!(!is_local(url), "{url}");
        }
    }
}
