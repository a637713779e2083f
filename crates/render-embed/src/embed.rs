//! One figure: its run, checked with the simulator, its attributes and its picture.

use crate::error::Error;
use crate::options::{MOVING, Options, embed_line, escape, percent_encode};
use crate::task::with_task;
use render_picture::{AnimationRange, FigureOptions, Speed, responsive_puzzle, responsive_svg};
use scenario::{Severity, graded_warnings};
use sim::Time;
use view_figure::embed::EmbedOptions;
use view_figure::puzzle::{Address, Session, puzzle_fragment};
use view_figure::{Figure, TaskView, figure_options};
use view_player::panel::Header;
use view_player::words::Language;
use view_player::{EmbedMoment, Player, PlayerMsg, words};

/// A code block or an element, as its author wrote it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Source<'a> {
    /// The attributes of its HTML. Those that are not options are ignored.
    pub attributes: &'a [(String, String)],
    /// The options after `raft` on the opening line.
    pub info: &'a str,
    /// The contents.
    pub text: &'a str,
}

/// A function from the `src` of a scenario file to its name and its bytes, or to the reason why it is missing. It returns
/// `None` if it cannot know where the file is.
pub(crate) type ReadFile<'a> = &'a dyn Fn(&str) -> Result<Option<(String, Vec<u8>)>, String>;

/// The page around a figure.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    /// The URL of the player's folder, to which the picture links.
    pub playground: Option<&'a str>,
    /// The language code of the page, or several with commas between them, of which the first known one counts.
    pub language: &'a str,
    /// The reader of scenario files.
    pub read: ReadFile<'a>,
}

/// A checked figure.
#[derive(Clone, Debug)]
pub struct FigureSource {
    pub(crate) options: Options,
    pub(crate) autoplays: bool,
    /// The title of the run, unless an option gives one.
    pub(crate) title: String,
    /// The `src` that opens the run without a download.
    pub src: String,
    /// The fragment of a share link to the first moment, if the run was given as text and fits into one.
    pub link: Option<String>,
    /// The fragment that gives Share this run, with its panels and its range. A puzzle has no Share dialog.
    pub share_fragment: Option<String>,
    /// The time of the outcome.
    end: String,
    /// The picture, as SVG on one line, and the buttons of its task.
    pub picture: String,
    /// The warnings about its scenario.
    pub warnings: Vec<Error>,
}

/// True if a `src` names a scenario file.
pub(crate) fn is_file(src: &str) -> bool {
    let path = src.split('?').next().unwrap_or(src);
    !src.contains('#') && !src.starts_with("scenario/") && path.to_lowercase().ends_with(".raft")
}

/// The warnings about the scenario in a block, or in the file `src`.
fn warnings(text: &str, src: &str) -> Vec<Error> {
    let mut found = graded_warnings(text, Language::ENGLISH);

    // A reader would meet an unwinnable task, or a false closing sentence.
    if let Ok(scenario) = scenario::parse(text)
        && (scenario.is_interactive() || scenario.is_puzzle())
    {
        for failure in scenario::check(&scenario) {
            let why = format!("expected {}, found {}", failure.expected, failure.found);
            found.push(((failure.line, why), Severity::Strict));
        }
    }

    let mut all = Vec::new();
    for ((line, why), severity) in found {
        let message = format!("warning: {why}");
        let warning = Error { line: line as usize, column: 1, message, severity };
        if src.is_empty() {
            all.push(warning);
        } else {
            all.push(Error { line: 0, message: warning.located(src, 0), ..warning });
        }
    }
    all
}

impl FigureSource {
    /// Checks a source and draws it. The picture is empty for a file that only the reader's browser can fetch.
    ///
    /// # Errors
    /// The invalid option, or each error in the scenario.
    pub fn new(source: Source, context: Context) -> Result<Self, Vec<Error>> {
        let mut options = Options::of_attributes(source.attributes);
        let line = source.text.lines().find_map(embed_line).unwrap_or_default();
        options.parse(source.info).map_err(Error::of_block)?;
        options.parse(line).map_err(Error::of_block)?;
        let mut embed = options.embed().map_err(Error::of_block)?;

        let mut figure = Self {
            src: options.get("src").unwrap_or_default().to_owned(),
            autoplays: embed.autoplays(),
            options,
            title: String::new(),
            link: None,
            share_fragment: None,
            end: String::new(),
            picture: String::new(),
            warnings: Vec::new(),
        };

        let text = figure.scenario(source.text, context.read)?;
        if text.is_none() && is_file(&figure.src) {
            return Ok(figure);
        }
        if let Some(text) = &text {
            figure.warnings = warnings(text, &figure.src);
            figure.src = format!("scenario/{}", percent_encode(text));
        }

        let src = figure.src.clone();
        let (home, run) = src.split_once('#').unwrap_or(("", &src));
        let language = words::of_codes(context.language.split(',')).unwrap_or(Language::ENGLISH);
        let mut shown = open(run, &embed, language).map_err(Error::of_block)?;
        let first_link = shown.player().link().ok();

        let puzzle = puzzle(run, language).map_err(Error::of_block)?;
        if puzzle.is_none()
            && let Some(options) = figure.choose_defaults(&shown)
        {
            embed = options.embed().map_err(Error::of_block)?;
            shown = open(run, &embed, language).map_err(Error::of_block)?;
        }

        let player = shown.player();
        let home = if home.is_empty() { context.playground } else { Some(home) };
        let href = home.map(|home| format!("{home}#{}", linked_fragment(run, player)));
        let picture = match &puzzle {
            Some(puzzle) => figure.draw_puzzle(puzzle, &embed, href.as_deref()),
            None => figure.draw(run, &shown, &embed, href.as_deref()),
        };
        figure.picture = picture.map_err(Error::of_block)?;

        if puzzle.is_none() {
            figure.share_fragment = Some(share_fragment(run, &shown, &embed));
        }
        figure.end = player.outcome_time().to_string();
        figure.link = if text.is_some() { first_link } else { None };
        if figure.options.get("title").is_none() {
            figure.title = Header::of(player).title;
        }
        Ok(figure)
    }

    /// Sets the omitted options that depend on the run. Returns those of the picture; none if the run changes nothing.
    fn choose_defaults(&mut self, figure: &Figure) -> Option<Options> {
        let player = figure.player();
        let has_any = |names: &[&str]| names.iter().any(|name| self.options.get(name).is_some());
        // A task has the stage, which shows its logs.
        let needs_logs = !has_any(&["panels", "height"])
            && figure.frame().attempt().is_none()
            && player.has_requests();
        // An empty cluster makes a poor picture, and so do logs without the scenario's writes.
        let hides_writes =
            needs_logs && self.src.starts_with("scenario/") && player.awaits_requests();
        let needs_outcome = !has_any(&["start", "from", "line", MOVING])
            && !self.autoplays
            && (player.starts_empty() || hides_writes);

        if needs_outcome {
            self.options.set("start", view_figure::embed::OUTCOME);
        }

        // The player adds the logs by itself, so the element needs no attribute for them.
        let mut options = self.options.clone();
        if needs_logs {
            options.set("panels", "cluster,logs");
        }
        if needs_outcome || needs_logs { Some(options) } else { None }
    }

    fn draw_puzzle(
        &self,
        session: &Session,
        embed: &EmbedOptions,
        href: Option<&str>,
    ) -> Result<String, String> {
        let height = self.options.height()?;
        let options =
            FigureOptions { stage: None, theme: embed.theme, href, height, animation: None };
        Ok(responsive_puzzle(session, options))
    }

    /// The picture of an opened run, with the buttons of its task.
    fn draw(
        &self,
        run: &str,
        figure: &Figure,
        embed: &EmbedOptions,
        href: Option<&str>,
    ) -> Result<String, String> {
        let player = figure.player();
        let is_moving = self.options.get(MOVING).is_some();
        let animation = if is_moving { Some(passage(run, player, embed)?) } else { None };
        let options = FigureOptions {
            stage: player.stage.size,
            theme: embed.theme,
            href,
            height: self.options.height()?,
            animation: animation.as_ref().map(|(run, passage)| (run, *passage)),
        };

        let picture = responsive_svg(figure, options);
        Ok(match TaskView::of(figure.frame(), player) {
            Some(task) => with_task(&picture, &task, player.language.code()),
            None => picture,
        })
    }

    /// The valid scenario in the block or in its file, if there is one.
    fn scenario(&self, text: &str, read: ReadFile) -> Result<Option<String>, Vec<Error>> {
        if text.lines().any(|line| !line.trim().is_empty() && embed_line(line).is_none()) {
            let both = "expected src or a scenario, found both".to_owned();
            return if self.src.is_empty() { validated(text) } else { Err(Error::of_block(both)) };
        }

        if !is_file(&self.src) || self.src.starts_with("//") || self.src.contains("://") {
            return Ok(None);
        }
        let Some((name, bytes)) = read(&self.src).map_err(Error::of_block)? else {
            return Ok(None);
        };

        let text = input_files::decode(&bytes).map_err(|error| vec![Error::from(&error)]);
        let in_file = |error: &Error| Error::of_block(error.located(&name, 0));
        text.and_then(|text| validated(&text)).map_err(|all| all.iter().flat_map(in_file).collect())
    }

    /// Makes the player stop at the outcome, unless an option names another end.
    pub fn stop_at_outcome(&mut self) {
        if self.options.get("end").is_none() {
            self.options.set("end", &self.end);
        }
    }

    /// The attributes of the element, with this `src` first. A flag has an empty value.
    #[must_use]
    pub(crate) fn attributes<'a>(&'a self, src: &'a str) -> Vec<(&'a str, &'a str)> {
        let mut attributes = vec![("src", src)];
        for (name, value) in &self.options.0 {
            if name != "src" {
                attributes.push((name, value));
            }
        }

        if !self.title.is_empty() {
            attributes.push(("title", &self.title));
        }
        attributes
    }

    /// The start tag of the element, with this `src`.
    #[must_use]
    pub fn start_tag(&self, src: &str) -> String {
        let attribute = |(name, value): (&str, &str)| match value {
            "" => format!(" {name}"),
            value => format!(" {name}=\"{}\"", escape(value)),
        };
        let attributes: String = self.attributes(src).into_iter().map(attribute).collect();
        format!("<raft-playground{attributes}>")
    }
}

/// The text of a scenario with one final line break, or its errors.
fn validated(text: &str) -> Result<Option<String>, Vec<Error>> {
    match scenario::parse_built_in(text) {
        Ok(_) => Ok(Some(format!("{}\n", text.trim_end()))),
        Err(errors) => Err(errors.iter().map(Error::from).collect()),
    }
}

/// The fragment to which a picture links: the shown moment, or else the run as it was given.
fn linked_fragment(run: &str, player: &Player) -> String {
    if Address::parse(run).is_some() {
        return run.to_owned();
    }

    match (player.link(), player.algorithm_option()) {
        (Ok(link), Some(word)) => format!("{link};{word}"),
        (Ok(link), None) => link,
        (Err(_), _) => run.to_owned(),
    }
}

/// The fragment with the panels and the range of an embedded store.
fn share_fragment(run: &str, figure: &Figure, embed: &EmbedOptions) -> String {
    let player = figure.player();
    let mut words = vec![linked_fragment(run, player)];
    if figure.frame().attempt().is_none() {
        let now = player.timeline().now();
        let until = embed.end().unwrap_or_else(|| player.outcome_time());
        let from = embed.from().unwrap_or(if now < until { now } else { Time::ZERO });

        // The algorithm explains one event, which must stay the moment of the figure.
        let until =
            if player.algorithm_option().is_some() || now == until { None } else { Some(until) };
        words.extend(figure_options(embed.panels(), Some(from), until));
    }
    words.join(";")
}

/// The puzzle that a run is, if it is one.
fn puzzle(run: &str, language: Language) -> Result<Option<Session>, String> {
    let fragment = puzzle_fragment(run).unwrap_or_else(|| run.to_owned());
    let Some(address) = Address::parse(&fragment) else { return Ok(None) };
    Session::open(&address, language).map(Some)
}

/// The state with which the figure starts, paused.
fn open(run: &str, embed: &EmbedOptions, language: Language) -> Result<Figure, String> {
    let puzzle = Address::parse(run).map(|address| address.text(language)).transpose()?;
    let run = puzzle.as_deref().unwrap_or(run);

    let mut figure = Figure::open("", run, (embed.clone(), Vec::new()), language);
    // Distant moments are reached piece by piece.
    while figure.player().is_seeking() {
        figure.dispatch(PlayerMsg::Tick(0.0));
    }
    if figure.player().is_moving() {
        figure.dispatch(PlayerMsg::PlayOrPause);
    }

    match figure.frame().notice(figure.player()) {
        Some(notice) if notice.is_error => Err(notice.text),
        Some(_) | None => Ok(figure),
    }
}

/// The run of a moving picture, and its part from the embed's start to its end.
fn passage(
    run: &str,
    player: &Player,
    embed: &EmbedOptions,
) -> Result<(Player, AnimationRange), String> {
    if player.algorithm_option().is_some() {
        return Err(format!(
            "{MOVING}: expected why in an animation, found algorithm; remove one of them"
        ));
    }

    let (from, until) = match embed.from() {
        Some(from) => (from, embed.exact_end().or(Some(EmbedMoment::at(player.outcome_time())))),
        None => (player.timeline().now(), embed.exact_end()),
    };
    let until = until.filter(|end| end.time > from);
    let example = format!("{}s", from.0 / 1_000_000 + 2);
    let until =
        until.ok_or(format!("{MOVING}: expected an end after {from}, such as end={example}"))?;

    let player = render_picture::open(run, Some(from), player.language)?;
    let speed = match embed.from() {
        _ if embed.has_fixed_speed() => Speed::Slowdown(embed.slowdown()),
        Some(_) => Speed::Fit,
        None => Speed::Slowdown(player.default_slowdown(from)),
    };
    Ok((player, AnimationRange { from, until, speed }))
}
