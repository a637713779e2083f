//! A scenario's text, line by line.

mod lenient;
mod setup;
mod timed;

use crate::format::buttons::ButtonReader;
use crate::format::default_end::default_end;
use crate::format::initial::{self, InitialLine, InitialReader};
use crate::format::lesson_lines::{self, LessonLine, LessonReader};
use crate::format::outline::Outline;
use crate::format::puzzle::{PuzzleLine, PuzzleReader};
use crate::format::reading::{insert_by_line, too_many_error};
use crate::format::sites::SiteReader;
use crate::format::wrong_choices::WrongChoiceReader;
use crate::language::phrase::{Phrase, phrase};
use crate::model::moment::Moment;
use crate::model::require::{self, Requirement};
use crate::model::scenario::Scenario;
use crate::syntax::error::{Correction, ParseError, Severity};
use crate::syntax::limits::{MAX_BYTES, MAX_LINES};
use crate::syntax::profile::Profile;
use crate::syntax::setting;
use crate::syntax::value;
use crate::syntax::words::Words;
use alloc::borrow::Cow;
use alloc::format;
use alloc::vec::Vec;
use raft::NodeSet;
use sim::{Setting, Settings, Time};

/// The version of the text format, in its first line.
pub(crate) const TEXT_VERSION: u32 = 1;

/// The line after which everything is the program of the servers.
pub(crate) const PROGRAM_KEYWORD: &str = "program";

/// Reads a scenario.
///
/// # Errors
/// The first mistake; [`parse_all`] has them all.
pub fn parse(text: &str) -> Result<Scenario, ParseError> {
    parse_all(text).map_err(|errors| errors.first)
}

/// The mistakes of a text, in the order of its lines: one at least.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseErrors {
    /// The first.
    pub first: ParseError,
    /// All others.
    pub others: Vec<ParseError>,
}

impl ParseErrors {
    /// The maximum number of mistakes that are reported for one text.
    pub const MAX: usize = 50;

    /// All mistakes.
    pub fn iter(&self) -> impl Iterator<Item = &ParseError> {
        core::iter::once(&self.first).chain(&self.others)
    }
}

impl From<ParseError> for ParseErrors {
    fn from(first: ParseError) -> Self {
        Self { first, others: Vec::new() }
    }
}

/// Reads a scenario.
///
/// # Errors
/// Every mistake, [`ParseErrors::MAX`] at most.
pub fn parse_all(text: &str) -> Result<Scenario, ParseErrors> {
    let reader = read_lines(text)?;
    let has_end = reader.end.is_some();
    let mut scenario = reader.finish()?;
    if !has_end {
        scenario.end = default_end(&scenario);
    }
    Ok(scenario)
}

/// Reads a scenario for a player that has only the built-in Raft.
///
/// # Errors
/// Every mistake, or else the line from which the scenario has a program: its notes would describe another run.
pub fn parse_built_in(text: &str) -> Result<Scenario, ParseErrors> {
    let scenario = parse_all(text)?;
    if scenario.program.is_empty() {
        return Ok(scenario);
    }

    let text = with_line_feeds(text);
    let (before_program, _) = split_program(&text);
    let line = before_program.lines().count() as u32 + 1;
    let words = Words::new(line, PROGRAM_KEYWORD);
    let error = words.error(words.peek(), phrase!("wants-built-in"));
    Err(error.with_hint(phrase!("hint-program")).into())
}

/// A valid scenario, with what only its text shows.
pub(crate) struct Parsed {
    pub(crate) scenario: Scenario,
    /// The warnings about lines that were read leniently, by line number.
    pub(crate) leniency_warnings: Vec<(u32, Phrase, Severity)>,
    pub(crate) initial: InitialReader,
    /// The profile, with the number of its line.
    pub(crate) profile: Option<(u32, &'static Profile)>,
}

/// Reads a scenario for its warnings; none if it has a mistake.
pub(crate) fn parse_for_warnings(text: &str) -> Option<Parsed> {
    let mut reader = read_lines(text).ok()?;
    let leniency_warnings = core::mem::take(&mut reader.leniency_warnings);
    let initial = reader.initial.clone();
    let profile = reader.profile;
    Some(Parsed { scenario: reader.finish().ok()?, leniency_warnings, initial, profile })
}

/// The requirements that the text of a scenario makes of the server under test.
#[must_use]
pub fn requirements(text: &str) -> Vec<Requirement> {
    read_lines(text).map(|reader| reader.requirements).unwrap_or_default()
}

/// The places of a text's lines in its run.
#[must_use]
pub fn outline(text: &str) -> Outline {
    read_lines(text).map(|reader| reader.outline).unwrap_or_default()
}

/// Reads the lines, up to `MAX_LINES` of them or `ParseErrors::MAX` mistakes. Only a text of more than `MAX_BYTES`
/// fails here; other mistakes are in the reader.
fn read_lines(text: &str) -> Result<Reader, ParseErrors> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if text.len() > MAX_BYTES {
        let error = Words::new(1, "").error(None, phrase!("wants-text", max = MAX_BYTES));
        return Err(error.with_found(phrase!("found-bytes", count = text.len())).into());
    }

    let text = with_line_feeds(text);
    let (text, program) = split_program(&text);
    let mut reader = Reader::default();
    reader.scenario.program = program.into();

    let mut lines = text.lines().zip(1..).map(|(line, number)| Words::new(number, line));
    let first = lines.find(|words| words.peek().is_some()).unwrap_or_else(|| Words::new(1, ""));
    if let Err(error) = check_header(first.clone()) {
        reader.errors.push(error);

        // A text that only lacks its header is still read, for its other mistakes.
        let word = first.peek().map_or("", |word| word.text);
        if line_keywords().any(|keyword| keyword.eq_ignore_ascii_case(word)) {
            reader.read_line(first);
        }
    }

    for words in lines {
        if words.line() > MAX_LINES {
            reader.errors.push(too_many_error(&words, phrase!("wants-lines", max = MAX_LINES)));
            break;
        }
        reader.read_line(words);
    }
    Ok(reader)
}

/// The text with line feeds, if its lines end with a carriage return alone, as in classic Mac OS.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    if text.contains('\n') { Cow::Borrowed(text) } else { Cow::Owned(text.replace('\r', "\n")) }
}

/// The lines of the scenario, and the program after them.
pub(crate) fn split_program(text: &str) -> (&str, &str) {
    let mut end = 0;
    for line in text.split_inclusive('\n') {
        if line.trim().eq_ignore_ascii_case(PROGRAM_KEYWORD) {
            return (&text[..end], &text[end + line.len()..]);
        }
        end += line.len();
    }
    (text, "")
}

fn check_header(mut words: Words<'_>) -> Result<(), ParseError> {
    const KEYWORD: &str = "raft-scenario";
    let has_keyword = words.take(KEYWORD) || words.take("raft-scenario:");
    if !has_keyword {
        let error = words.error(words.peek(), phrase!("wants-first-line"));
        let with = format!("{KEYWORD} {TEXT_VERSION}\n");
        return Err(error.with_correction(Correction { column: 1, length: 0, replacement: with }));
    }

    let word = words.peek();
    let expected = phrase!("wants-version", version = TEXT_VERSION);
    let version: u32 = words.value(&expected, value::number)?;
    if version != TEXT_VERSION {
        let error = words.error(word, expected);
        let is_newer = version > TEXT_VERSION;
        return Err(if is_newer { error.with_hint(phrase!("hint-newer")) } else { error });
    }
    words.end()
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LineKind {
    Title,
    Profile,
    Setting,
    Seed,
    Site,
    RoundTrip,
    Initial(InitialLine),
    At,
    Step,
    Note,
    Expect,
    Require,
    End,
    Lesson(LessonLine),
    Button,
    Do,
    If,
    Explain,
    Puzzle(PuzzleLine),
}

/// The words that a line can begin with.
pub(crate) fn line_keywords() -> impl Iterator<Item = &'static str> {
    keyword_table().into_iter().map(|(word, _)| word)
}

/// The words with which a line can start: keywords, and the first words of settings' names.
fn keyword_table() -> Vec<(&'static str, LineKind)> {
    let mut keywords = alloc::vec![
        ("title", LineKind::Title),
        ("profile", LineKind::Profile),
        ("seed", LineKind::Seed)
    ];
    keywords.extend(setting::heads().map(|word| (word, LineKind::Setting)));
    keywords.extend_from_slice(&[("site", LineKind::Site), ("rtt", LineKind::RoundTrip)]);
    keywords.extend_from_slice(&initial::HEADS.map(|(word, line)| (word, LineKind::Initial(line))));
    keywords.extend_from_slice(&[
        ("at", LineKind::At),
        ("step", LineKind::Step),
        ("note", LineKind::Note),
        ("expect", LineKind::Expect),
        ("end", LineKind::End),
        ("require", LineKind::Require),
    ]);

    for (word, line) in
        lesson_lines::DESCRIPTION_KEYWORDS.into_iter().chain(lesson_lines::TIMED_KEYWORDS)
    {
        keywords.push((word, LineKind::Lesson(line)));
    }
    keywords.extend_from_slice(&[
        ("button", LineKind::Button),
        ("do", LineKind::Do),
        ("if", LineKind::If),
        ("explain", LineKind::Explain),
        ("moves", LineKind::Puzzle(PuzzleLine::Moves)),
        ("hint", LineKind::Puzzle(PuzzleLine::Hint)),
        ("solution", LineKind::Puzzle(PuzzleLine::Solution)),
    ]);
    keywords
}

/// The `end` line. Only the later lines show whether it is too early.
struct EndLine {
    time: Time,
    /// An error that points at the time.
    error: ParseError,
    /// The number of characters in the time, for its correction.
    length: u32,
}

/// The state of the parser between two lines.
struct Reader {
    /// The words with which a line can start.
    line_keywords: Vec<(&'static str, LineKind)>,
    scenario: Scenario,
    lesson: LessonReader,
    buttons: ButtonReader,
    wrong_choices: WrongChoiceReader,
    puzzle: PuzzleReader,
    initial: InitialReader,
    sites: SiteReader,
    requirements: Vec<Requirement>,
    /// The servers that actions have added.
    joined: NodeSet,
    /// The mode that the last `set manual` chose.
    manual_override: Option<bool>,
    end: Option<EndLine>,
    /// The profile, with the number of its line.
    profile: Option<(u32, &'static Profile)>,
    /// The error of a line `compare servers`, which applies if there are sites.
    compare_servers_error: Option<ParseError>,
    /// The mistakes so far.
    errors: Vec<ParseError>,
    /// The warnings about lines that were read leniently, by line number.
    leniency_warnings: Vec<(u32, Phrase, Severity)>,
    progress: Progress,
    outline: Outline,
    /// The number of rewritten lines that may still be tried, which bounds the time for a hostile text.
    rewrites_left: usize,
}

/// The state that even a line with an error can change.
#[derive(Clone, Default)]
struct Progress {
    /// The settings given so far.
    given: Vec<&'static Setting>,
    seed_given: bool,
    profile_given: bool,
    /// The moment of the last line with one; none before the first.
    moment: Option<Moment>,
    /// True if the line that says how many servers there are has a mistake.
    servers_unknown: bool,
}

impl Default for Reader {
    fn default() -> Self {
        Self {
            line_keywords: keyword_table(),
            scenario: Scenario::default(),
            lesson: LessonReader::default(),
            buttons: ButtonReader::default(),
            wrong_choices: WrongChoiceReader::default(),
            puzzle: PuzzleReader::default(),
            initial: InitialReader::default(),
            sites: SiteReader::default(),
            requirements: Vec::new(),
            joined: NodeSet::EMPTY,
            manual_override: None,
            end: None,
            profile: None,
            compare_servers_error: None,
            errors: Vec::new(),
            leniency_warnings: Vec::new(),
            progress: Progress::default(),
            outline: Outline::default(),
            rewrites_left: 5 * MAX_LINES as usize,
        }
    }
}

impl Reader {
    /// Reads a line, or records its mistake.
    fn read_line(&mut self, words: Words<'_>) {
        if self.errors.len() >= ParseErrors::MAX {
            return;
        }

        let actions_before = self.scenario.script.actions.len();
        if let Err(error) = self.read_in_any_width(&words) {
            self.errors.push(error);
        }
        self.outline.add(&words, self.progress.moment, &self.scenario, actions_before);
    }

    /// Parses a line exactly as it is written.
    fn parse_line(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        if words.peek().is_none() {
            return Ok(());
        }

        let start = words.clone();
        let head = words.choice(&self.line_keywords, Some(phrase!("wants-line")))?;
        match head {
            LineKind::Site | LineKind::RoundTrip => self.read_site_line(head, words),
            LineKind::Setting => self.read_setting(start),
            LineKind::Title => self.read_title(words),
            LineKind::Profile => self.read_profile(words),
            LineKind::Seed => self.read_seed(words),
            LineKind::Initial(kind) => {
                self.require_untimed(&words)?;
                self.initial.read(kind, words)
            }
            LineKind::At => self.read_at(words),
            LineKind::Step => self.read_step(words),
            LineKind::Note => self.read_note(words),
            LineKind::Expect => self.read_expect(words),
            LineKind::Require => require::read(words, &mut self.requirements),
            LineKind::End => self.read_end(words),
            LineKind::Lesson(kind) => self.read_lesson_line(kind, words),
            LineKind::Button => self.read_button(words),
            LineKind::If => self.read_condition(words),
            LineKind::Explain => self.wrong_choices.read_sentence(words),
            LineKind::Puzzle(kind) => self.read_puzzle_line(kind, words),
            LineKind::Do => self.read_button_action(&words),
        }
    }

    /// True once a button or a puzzle's line has left the rest of the run to the reader.
    const fn is_task(&self) -> bool {
        !self.buttons.is_empty() || !self.puzzle.is_empty()
    }

    /// The servers that a line may name: the initial and the added ones, or any if a mistake hides their number.
    fn servers(&self) -> NodeSet {
        if self.progress.servers_unknown || self.sites.is_incomplete() {
            return Settings { servers: Setting::MAX_SERVERS, ..Settings::default() }.all_servers();
        }
        self.scenario.script.settings.all_servers().union(self.joined)
    }

    /// Checks the lines against each other, and returns the scenario or all its mistakes.
    fn finish(mut self) -> Result<Scenario, ParseErrors> {
        self.scenario.end = self.finish_end();

        if !self.progress.servers_unknown && !self.sites.is_incomplete() {
            let mut errors = self.finish_sites();
            errors.extend(self.initial.finish(&mut self.scenario.script.settings));
            for error in errors {
                insert_by_line(&mut self.errors, error);
            }
        }

        self.scenario.lesson = self.lesson.finish(&mut self.errors);
        let mut errors = self.buttons.finish(&mut self.scenario);
        errors.extend(self.puzzle.finish(&mut self.scenario));
        errors.extend(self.wrong_choices.finish(&mut self.scenario.lesson));
        for error in errors {
            insert_by_line(&mut self.errors, error);
        }

        let mut errors = self.errors.into_iter().take(ParseErrors::MAX);
        match errors.next() {
            None => Ok(self.scenario),
            Some(first) => Err(ParseErrors { first, others: errors.collect() }),
        }
    }
}
