//! Opening a run from a fragment, an address, a file or a typed text. [`open`] reads all of them, except
//! the address of a puzzle, which has a screen of its own.
//!
//! Editors, mail programs and chats change what they pass on: they encode signs, add quotation marks
//! or a full stop, and break lines. What can still have only one meaning is read as that.

use crate::format::parameters::{FreshCluster, ParameterError, parameters};
use crate::format::parse::{ParseErrors, line_keywords, parse_all, parse_built_in};
use crate::language::Language;
use crate::library::lessons::{self, Lesson};
use crate::link::{self, LinkError, ShareLink};
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use crate::syntax::percent::unescaped;
use crate::syntax::words::is_invisible;
use crate::view_option::ViewOption;
use alloc::borrow::ToOwned;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// An opened run, and the panels and selections to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenedRun {
    /// The run.
    pub run: RunSource,
    /// The words behind `;`: servers, tabs and tools that a shared link shows.
    pub view_options: Vec<String>,
    /// The text of a scenario, if that was opened.
    pub text: Option<String>,
}

/// The kinds of things that can be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunSource {
    /// The default cluster, if the input names no run.
    Default,
    /// A lesson, from its beginning.
    Lesson(&'static Lesson),
    /// A fresh cluster of these settings.
    Fresh(Box<FreshCluster>),
    /// A moment of a shared run.
    Link(Box<ShareLink>),
    /// A scenario's text.
    Scenario(Box<Scenario>),
}

/// The reason why a run could not be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenError {
    /// The text of a scenario has mistakes.
    Scenario(Box<ParseErrors>),
    /// The text is no valid link.
    Link(LinkError),
    /// A parameter of the address cannot be read.
    Parameter(Box<ParameterError>),
    /// No lesson has this name.
    NoSuchLesson(String),
}

impl OpenError {
    /// The reason as a sentence.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        match self {
            Self::Scenario(errors) => {
                let first = format!("{}.", errors.first.full_text(language));
                match errors.others.len() {
                    0 => first,
                    count => {
                        [first, crate::text!(language, "errors-more", count = count)].join(" ")
                    }
                }
            }
            Self::Link(error) => crate::explain_link_error(error, language),
            Self::Parameter(error) => {
                crate::text!(language, "bad-parameter", mistake = error.text(language))
            }
            Self::NoSuchLesson(name) => crate::text!(language, "no-such-lesson", name = name),
        }
    }
    /// A sentence for each mistake.
    #[must_use]
    pub fn texts(&self, language: Language) -> Vec<String> {
        match self {
            Self::Scenario(errors) => {
                errors.iter().map(|error| error.full_text(language)).collect()
            }
            Self::Link(_) | Self::Parameter(_) | Self::NoSuchLesson(_) => {
                alloc::vec![self.text(language)]
            }
        }
    }
}

impl From<ParseError> for OpenError {
    fn from(error: ParseError) -> Self {
        Self::Scenario(Box::new(error.into()))
    }
}

/// Opens a run: a scenario's text; a link, a lesson or parameters; or a
/// whole address with one of them after `#`.
///
/// # Errors
/// The input is none of these, or has mistakes.
pub fn open(text: &str) -> Result<OpenedRun, OpenError> {
    open_with(text, parse_all)
}

/// Opens a run like [`open`], for a player that has only the built-in Raft.
///
/// # Errors
/// Those of [`open`], or the scenario has its own server.
pub fn open_built_in(text: &str) -> Result<OpenedRun, OpenError> {
    open_with(text, parse_built_in)
}

/// The scenario of a run that is a puzzle, as text or in a share link.
#[must_use]
pub fn puzzle_in(run: RunSource) -> Option<Scenario> {
    embedded_scenario(run).filter(Scenario::is_puzzle)
}

/// True if a run is a task with buttons, as text or in a share link that leads no further than its goal.
#[must_use]
pub fn is_task(run: RunSource) -> bool {
    let time = if let RunSource::Link(link) = &run { link.moment.time } else { sim::Time::ZERO };
    let Some(scenario) = embedded_scenario(run) else { return false };

    let is_ahead = scenario.lesson.goals.iter().all(|goal| time <= goal.moment.at);
    scenario.is_interactive() && scenario.program.is_empty() && is_ahead
}

/// The scenario that a run brings with it, as text or in a share link.
fn embedded_scenario(run: RunSource) -> Option<Scenario> {
    match run {
        RunSource::Scenario(scenario) => Some(*scenario),
        RunSource::Link(link) => {
            let texts = parse_built_in(&link.lesson?.text).ok()?;
            Some(Scenario { script: link.script, ..texts })
        }
        RunSource::Default | RunSource::Lesson(_) | RunSource::Fresh(_) => None,
    }
}

/// A reader of scenario text.
type Parser = fn(&str) -> Result<Scenario, ParseErrors>;

fn open_with(text: &str, parse: Parser) -> Result<OpenedRun, OpenError> {
    if is_scenario(text) {
        return open_scenario(text, parse);
    }

    // Words and lines that are no address get the errors of a scenario, not those of a link.
    let has_words = text.lines().any(|line| line.split_whitespace().count() > 1);
    let is_text = has_words && !text.contains("://");
    open_address(text, parse).or_else(|error| match error {
        OpenError::Link(_) if is_text => open_scenario(text, parse),
        OpenError::Parameter(_) if is_text && text.trim().contains('\n') => {
            open_scenario(text, parse)
        }
        OpenError::Link(_)
        | OpenError::Parameter(_)
        | OpenError::Scenario(_)
        | OpenError::NoSuchLesson(_) => Err(error),
    })
}

fn open_scenario(text: &str, parse: Parser) -> Result<OpenedRun, OpenError> {
    let scenario = parse(text).map_err(|errors| OpenError::Scenario(Box::new(errors)))?;
    let run = RunSource::Scenario(Box::new(scenario));
    Ok(OpenedRun { run, view_options: Vec::new(), text: Some(text.to_owned()) })
}

/// Opens a fragment, or an address with one.
fn open_address(text: &str, parse: Parser) -> Result<OpenedRun, OpenError> {
    let fragment = fragment_of(text.trim());
    // `:~:` starts a text fragment, which the browser adds to a link to a passage.
    let fragment = clean_fragment(fragment.split(":~:").next().unwrap_or_default());

    if let Some(encoded) = fragment.strip_prefix(SCENARIO_PREFIX) {
        return open_inline_scenario(encoded, parse);
    }

    let fragment = fragment.replace("&amp;", "&");
    let (run, shown) = fragment.split_once(';').unwrap_or((&fragment, ""));
    let shown = shown.split(';').filter(|word| !word.is_empty()).map(trim_view_option).collect();
    Ok(OpenedRun { run: run_of_fragment(run)?, view_options: shown, text: None })
}

/// Opens a percent-encoded scenario, which view options may follow.
fn open_inline_scenario(mut text: &str, parse: Parser) -> Result<OpenedRun, OpenError> {
    let mut shown = Vec::new();
    while let Some((before, word)) = text.rsplit_once(';')
        && is_view_option(word)
    {
        shown.insert(0, word.to_owned());
        text = before;
    }

    // If the whole fragment was encoded, `clean_fragment` has decoded the text already.
    let is_decoded = text.contains(char::is_whitespace) && !text.contains("%20");
    let text = if is_decoded { text.replace("%25", "%") } else { unescaped(text) };
    Ok(OpenedRun { view_options: shown, ..open_scenario(&text, parse)? })
}

/// True if an address may end before this character. Mail programs and networks add parameters of their own, and
/// Korean and Chinese leave no space after a link or its closing markup.
#[must_use]
pub fn ends_address(character: char) -> bool {
    matches!(character, '?' | '&' | '*' | ')' | ']' | '>' | '"') || !character.is_ascii()
}

/// A view option without the Korean or Chinese text that follows it. A pin may name a key in any script.
fn trim_view_option(word: &str) -> String {
    match word.split_once(ends_address) {
        Some((option, _)) if is_view_option(option) && !ViewOption::Pin.matches(option) => {
            option.to_owned()
        }
        Some(_) | None => word.to_owned(),
    }
}

/// The prefix of a fragment that holds a scenario's text.
const SCENARIO_PREFIX: &str = "scenario/";

/// True if the word is a view option. A note can contain `;` too, so other words belong to the scenario.
fn is_view_option(word: &str) -> bool {
    let is_plain = word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
    is_plain && ViewOption::of(word).is_some()
}

/// True if `text` is a scenario, perhaps without its first line. A line of a scenario has a space
/// behind its first word, and no address has one there.
fn is_scenario(text: &str) -> bool {
    let mut lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
    if lines.clone().any(|line| starts_with_keyword(line, "raft-scenario")) {
        return true;
    }

    let Some(first) = lines.find(|line| !line.starts_with('#')) else { return false };
    first.contains(' ') && line_keywords().any(|keyword| starts_with_keyword(first, keyword))
}

fn starts_with_keyword(line: &str, keyword: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    first.trim_end_matches(':').eq_ignore_ascii_case(keyword)
}

/// The fragment of an address: the text after `#`, empty if there is none.
fn fragment_of(address: &str) -> &str {
    let is_address = address.contains("://");
    match address.split_once('#') {
        Some((_, fragment)) => fragment.trim_start_matches('#'),
        None if is_address => address.split_once("%23").map_or("", |(_, fragment)| fragment),
        None => address,
    }
}

/// The fragment with `%2F`, `%3D` and the like decoded, and without the punctuation that a sentence
/// or a mail program added.
fn clean_fragment(fragment: &str) -> String {
    let mut fragment = fragment.to_owned();
    // Some programs encode what was encoded already.
    for _ in 0..3 {
        if fragment.starts_with(SCENARIO_PREFIX) || !fragment.contains('%') {
            break;
        }
        fragment = unescaped(&fragment);
    }

    if fragment.starts_with(SCENARIO_PREFIX) {
        return fragment;
    }
    fragment.trim_end_matches(is_trailing_punctuation).trim_start().to_owned()
}

fn is_trailing_punctuation(character: char) -> bool {
    character.is_whitespace() || ".,;:!?)]>\"'”’»*…。，、；：！？）」』".contains(character)
}

/// The fragment of the lab with the default cluster.
const LAB: &str = "lab";

/// Opens a fragment without its options: a lesson's name, parameters or a share link.
fn run_of_fragment(run: &str) -> Result<RunSource, OpenError> {
    if run.is_empty() || run == LAB {
        return Ok(RunSource::Default);
    }
    if let Some(lesson) = lessons::find(run.strip_prefix("lesson/").unwrap_or(run)) {
        return Ok(RunSource::Lesson(lesson));
    }

    // The address may be followed by markup or by the rest of a sentence.
    if let Some((before, _)) = run.split_once(ends_address)
        && !before.is_empty()
        && let Ok(run @ (RunSource::Default | RunSource::Lesson(_) | RunSource::Link(_))) =
            run_of_fragment(before)
    {
        return Ok(run);
    }
    if let Some(name) = run.strip_prefix("lesson/") {
        return Err(OpenError::NoSuchLesson(name.to_owned()));
    }

    if run.contains('=') {
        let fresh = parameters(run).or_else(|error| {
            parameters(trim_parameters(run)).map_err(|_| OpenError::Parameter(Box::new(error)))
        })?;
        return Ok(RunSource::Fresh(Box::new(fresh)));
    }

    // A mail program may have broken the line.
    let link: String = run
        .chars()
        .filter(|character| !character.is_whitespace() && !is_invisible(*character))
        .collect();
    let link = link::decode(&link).or_else(|error| restore_last_character(&link, error));
    link.map(|link| RunSource::Link(Box::new(link))).map_err(OpenError::Link)
}

/// Parameters without the sentence that follows them. A rest with a digit or `=` may be a part of them, and stays.
fn trim_parameters(run: &str) -> &str {
    let end =
        run.find(|character| character != '&' && ends_address(character)).unwrap_or(run.len());
    let (before, rest) = run.split_at(end);
    if rest.contains(|character: char| character == '=' || character.is_ascii_digit()) {
        run
    } else {
        before
    }
}

/// Restores a last `_` or `-` that chats and Markdown cut off a link, if the checksum then fits.
fn restore_last_character(link: &str, error: LinkError) -> Result<ShareLink, LinkError> {
    let may_be_cut =
        matches!(error, LinkError::NotBase64 { .. } | LinkError::Truncated | LinkError::Typo);
    if !may_be_cut {
        return Err(error);
    }
    let mut endings = ["_", "-", "__"].into_iter();
    endings.find_map(|ending| link::decode(&[link, ending].concat()).ok()).ok_or(error)
}
