//! The command that draws a moment of a run, or writes a span of it.

use crate::frames::{Frames, INTERVAL};
use crate::open::{finish_seek, show};
use crate::{AnimationRange, Picture, Speed, mermaid, palette, png};
use clap::{CommandFactory, FromArgMatches, Parser};
use output_files::{File, Replaces};
use scenario::{OpenError, OpenedRun, RunSource, ViewOption};
use sim::Time;
use std::fs;
use std::io::{ErrorKind, Write, stdin, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use view_figure::embed::rate;
use view_player::choice::{Panel, Theme};
use view_player::stage::StageSize;
use view_player::tools::{ALGORITHM, AlgorithmMsg, Purpose};
use view_player::words::Language;
use view_player::{EmbedMoment, Player, PlayerMsg};

/// Draw a moment of a run as SVG or PNG, or a time span as an animated SVG or a GIF.
#[derive(Debug, Parser)]
#[command(arg_required_else_help = true)]
struct Arguments {
    /// A scenario file, a share link, lesson/NAME, servers=3&seed=7, or - for standard input.
    run: String,
    /// The time to draw, or end for the outcome [default: the moment at which the run opens].
    #[arg(long, value_name = "1.5s|end", value_parser = moment_or_end)]
    at: Option<Moment>,
    /// Output file; its ending selects the format: .svg, .png or .gif [default: standard output].
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Comma-separated panels: cluster or stage, logs, roles, timeline, why or algorithm.
    #[arg(long, default_value = "cluster,why", value_parser = panels)]
    panels: Panels,
    /// Draw the first event in which this line of the algorithm runs, from --at on if that is given.
    #[arg(long, value_name = "HANDLER.ID", conflicts_with_all = ["from", "to", "mermaid", "text"])]
    line: Option<String>,
    /// Colour theme. With auto, an SVG follows the reader's preference.
    #[arg(long, value_name = "light|dark|auto", value_parser = theme)]
    theme: Option<Theme>,
    /// The width in CSS pixels, from 320 to 1600.
    #[arg(long, default_value = "640", value_parser = width)]
    width: f64,
    #[arg(long, default_value = "en", value_parser = language, help = format!("The language: {}", codes()))]
    lang: Language,
    /// Start time of an animation [default: 0, and for a GIF shortly before the first action].
    #[arg(long, value_name = "0.6s", value_parser = moment)]
    from: Option<Time>,
    /// End time of the animation, or end for the outcome.
    #[arg(long, value_name = "1.3s|end", value_parser = moment_or_end)]
    to: Option<Moment>,
    /// Playback speed of the animation: a fraction, or fit for a few seconds [default: fit for a GIF; otherwise
    /// 1/20, and faster with long timeouts].
    #[arg(long, value_name = "1/20|fit", value_parser = speed)]
    speed: Option<Speed>,
    /// Write this time span as a Mermaid sequence diagram instead.
    #[arg(long, value_name = "0s..1s", value_parser = span)]
    mermaid: Option<(Time, Time)>,
    /// Include heartbeats in the Mermaid diagram.
    #[arg(long)]
    heartbeats: bool,
    /// Print the trace as text instead: up to the moment, or the whole run for a scenario.
    #[arg(long)]
    text: bool,
    /// Write a PNG at this scale.
    #[arg(long, value_name = "2", value_parser = scale)]
    png: Option<f32>,
}

/// A moment on the command line.
#[derive(Clone, Copy, Debug)]
pub enum Moment {
    /// A time.
    Time(Time),
    /// The outcome, as with `start=end` in an embed.
    End,
}

impl Moment {
    /// Its time in this run.
    ///
    /// # Errors
    /// The reason why the run cannot be shown.
    pub fn time_in(self, opened: &scenario::OpenedRun) -> Result<Time, String> {
        match self {
            Self::Time(time) => Ok(time),
            Self::End => Ok(show(opened.clone(), None, Language::ENGLISH)?.outcome_time()),
        }
    }
}

const EMPTY_START: &str =
    "hint: this picture shows time 0, when nothing has happened yet; --at end shows the outcome";

/// The longest that a GIF plays, because each frame takes time and memory.
const MAX_GIF_SECONDS: f64 = 60.0;

/// The panels of a picture. Under this name, clap reads the whole list as one value.
type Panels = Vec<Panel>;

/// Runs the command with these arguments, under the `name` by which its help calls it. It fails with 2 if
/// it cannot read them or the run, or cannot write.
pub fn command(name: &str, words: &[String]) -> ExitCode {
    let words = [name].into_iter().chain(words.iter().map(String::as_str));
    let example = format!("Example: {name} split.raft --at 1.5s -o moment.svg");
    let command = Arguments::command().bin_name(name).after_help(example);
    let args =
        match command.try_get_matches_from(words).and_then(|it| Arguments::from_arg_matches(&it)) {
            Ok(args) => args,
            Err(error) => {
                // The standard output may be closed; there is nobody left to tell.
                let _ = error.print();
                return ExitCode::from(error.exit_code() as u8);
            }
        };
    match render(&args).and_then(|bytes| write(bytes, &args)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn write(bytes: Vec<u8>, args: &Arguments) -> Result<(), String> {
    match &args.output {
        Some(path) => output_files::write(
            &[File::new(path, bytes, Replaces::SameType)],
            &[Path::new(&args.run)],
        ),
        // A reader that has seen enough, such as `head`, is no error.
        None => match stdout().write_all(&bytes) {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => {
                Err(format!("standard output: {error}"))
            }
            Ok(()) | Err(_) => Ok(()),
        },
    }
}

/// The format of a picture.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Format {
    Svg,
    /// A PNG at this scale.
    Png(f32),
    Gif,
}

impl Format {
    fn of(args: &Arguments) -> Result<Self, String> {
        let file = args.output.as_deref().unwrap_or(Path::new(""));
        let extension = file.extension().map(|it| it.to_string_lossy().to_lowercase());
        let is_text = args.text || args.mermaid.is_some();
        let refuse = |expected: &str| {
            Err(format!("--output: expected {expected}, found {}", file.display()))
        };

        match (extension.as_deref(), args.png) {
            _ if file == Path::new("-") => refuse("a file (omit the option for standard output)"),
            (Some("svg" | "png" | "gif"), _) if is_text => {
                refuse("no picture's name with --text or --mermaid")
            }
            _ if is_text => Ok(Self::Svg),
            (Some("png") | None, Some(scale)) => Ok(Self::Png(scale)),
            (Some(_), Some(_)) => refuse("a name that ends in .png with --png"),
            (Some("svg") | None, None) => Ok(Self::Svg),
            (Some("png"), None) => Ok(Self::Png(2.0)),
            (Some("gif"), None) => Ok(Self::Gif),
            (Some(_), None) => refuse("a name that ends in .svg, .png or .gif"),
        }
    }
}

/// The picture as it is asked for.
fn picture(args: &Arguments, format: Format) -> Result<Picture, String> {
    if args.theme == Some(Theme::System) && format != Format::Svg {
        return Err(
            "--theme: expected light or dark for a PNG or a GIF, found auto; auto needs an SVG"
                .into(),
        );
    }

    let moves = args.from.is_some() || args.to.is_some();
    let default_theme = if moves && format == Format::Svg { Theme::System } else { Theme::Light };
    let theme = args.theme.unwrap_or(default_theme);
    Ok(Picture { panels: args.panels.clone(), theme, width: args.width })
}

/// The text of a file, the standard input or an address.
fn run(word: &str) -> Result<String, String> {
    if word == "-" {
        return input_files::read_scenario(stdin()).map_err(|why| format!("{word}: {why}"));
    }
    match fs::metadata(word) {
        Ok(it) if it.is_dir() => Err(format!("{word}: expected a file, found a folder")),
        // A pipe is read like a file.
        Ok(_) => input_files::read_scenario_file(word.as_ref()),
        Err(_) => Ok(word.to_owned()),
    }
}

/// True if this looks like the name of a file, and not like an address.
fn is_file_name(word: &str) -> bool {
    let is_address = word.contains("://") || word.contains(['#', '=']);
    !is_address && word.contains(['.', '/', '\\']) && !word.starts_with("lesson/")
}

fn opened(name: &str, language: Language) -> Result<OpenedRun, String> {
    let text = run(name)?;
    for (line, why) in scenario::static_warnings(&text, language) {
        eprintln!("warning: {name}: line {line}: {why}");
    }
    scenario::open_built_in(&text).map_err(|error| {
        if name != text {
            let lines = error.texts(language);
            lines.iter().map(|text| format!("{name}: {text}")).collect::<Vec<_>>().join("\n")
        } else if matches!(error, OpenError::Link(_)) && is_file_name(name) {
            format!("{name}: expected a file or a link, found no such file")
        } else {
            error.text(language)
        }
    })
}

fn render(args: &Arguments) -> Result<Vec<u8>, String> {
    let format = Format::of(args)?;
    let picture = picture(args, format)?;
    let opened = opened(&args.run, args.lang)?;
    // A scenario's text is its whole run; a link is a moment.
    let whole = match &opened.run {
        RunSource::Scenario(scenario) if args.text => Some(scenario.end),
        RunSource::Default
        | RunSource::Lesson(_)
        | RunSource::Fresh(_)
        | RunSource::Link(_)
        | RunSource::Scenario(_) => None,
    };
    // A GIF plays to the outcome, unless the run names a moment.
    let is_later_link =
        matches!(&opened.run, RunSource::Link(link) if link.moment.time > Time::ZERO);
    let is_step = opened.view_options.iter().any(|word| ViewOption::Step.matches(word));
    let has_moment = args.at.is_some() || is_later_link || is_step;
    let to =
        if format == Format::Gif && !has_moment { args.to.or(Some(Moment::End)) } else { args.to };
    let to = to.map(|moment| moment.time_in(&opened)).transpose()?;
    let end = args.mermaid.map(|(_, end)| end).or(to).or(whole);
    let at = match args.at {
        Some(moment) => Some(moment.time_in(&opened)?),
        None => end,
    };
    let player: Player = show(opened, at, args.lang)?;

    if let Some((from, until)) = args.mermaid {
        let diagram = mermaid(&player, from, until, args.heartbeats);
        return diagram.map(String::into_bytes).map_err(|error| error.to_string());
    }
    if args.text {
        return Ok(player.trace().into_bytes());
    }
    if args.from.is_some() || args.to.is_some() || format == Format::Gif {
        return draw_animation(args, format, to, &picture, &player);
    }

    let player = with_algorithm(args, player)?;
    if args.at.is_none() && args.line.is_none() && player.starts_empty() {
        eprintln!("{EMPTY_START}");
    }
    let svg = picture.draw_on(&player, stage(args, &player)).map_err(|why| why.to_string())?;
    let svg = palette::themed(svg, picture.theme);
    match format {
        Format::Png(scale) => png::png(&svg, scale, args.lang),
        Format::Svg | Format::Gif => Ok(svg.into_bytes()),
    }
}

/// Turns to the algorithm, and goes to a line, if the arguments ask for that.
fn with_algorithm(args: &Arguments, mut player: Player) -> Result<Player, String> {
    if let Some(line) = &args.line {
        let purpose =
            if args.at.is_some() { Purpose::OpenFromStart } else { Purpose::OpenAnywhere };
        player.dispatch(PlayerMsg::Algorithm(AlgorithmMsg::Find(line.clone(), purpose)));
        return finish_seek(player).map_err(|why| format!("--line: {why}"));
    }

    if args.panels.contains(&Panel::Algorithm) && player.algorithm_option().is_none() {
        player.show_options(&[ALGORITHM.to_owned()]);
    }
    Ok(player)
}

/// The span as a picture that plays, to `to` or else to the moment of the figure.
fn draw_animation(
    args: &Arguments,
    format: Format,
    to: Option<Time>,
    picture: &Picture,
    player: &Player,
) -> Result<Vec<u8>, String> {
    if matches!(format, Format::Png(_)) {
        return Err("expected an SVG or a GIF, found a PNG, which cannot be animated".to_owned());
    }
    if args.panels.contains(&Panel::Algorithm) || args.line.is_some() {
        return Err("--panels: expected why in an animation, found algorithm; draw that with --at or --line".to_owned());
    }
    picture.check().map_err(|error| error.to_string())?;

    let is_gif = format == Format::Gif;
    let from = args.from.unwrap_or(if is_gif { player.first_action_start() } else { Time::ZERO });
    let until = to.map_or(player.exact_moment(), EmbedMoment::at);
    if until.time <= from {
        return Err(format!("--to: expected a moment after {from}, found {}", until.time));
    }

    let default_speed =
        if is_gif { Speed::Fit } else { Speed::Slowdown(player.default_slowdown(from)) };
    let range = AnimationRange { from, until, speed: args.speed.unwrap_or(default_speed) };
    let stage = stage(args, player);
    if !is_gif {
        let svg = picture.animation(player, range, stage);
        return Ok(svg.into_bytes());
    }

    let frames = Frames::new(picture, player, range, stage);
    let seconds = (frames.count() as f64 * INTERVAL).floor();
    if seconds > MAX_GIF_SECONDS {
        return Err(format!(
            "--speed: expected a GIF of at most {MAX_GIF_SECONDS} s, found {seconds} s; use --speed fit, or a shorter span"
        ));
    }
    png::gif(frames, args.lang)
}

fn scale(value: &str) -> Result<f32, String> {
    let scale = value.parse().ok().filter(|scale| (0.25..=4.0).contains(scale));
    scale.ok_or(format!("expected a scale from 0.25 to 4, found {value}"))
}

fn speed(value: &str) -> Result<Speed, String> {
    if value == "fit" {
        return Ok(Speed::Fit);
    }

    let slowdown = rate(value).map(|rate| 1.0 / rate).filter(|it| (0.1..=1_000.0).contains(it));
    let expected = "a speed such as 1/20, from 1/1000 to 10, or fit";
    slowdown.map(Speed::Slowdown).ok_or(format!("expected {expected}, found {value}"))
}

fn moment(value: &str) -> Result<Time, String> {
    scenario::moment(value).map_err(|_| format!("expected a time such as 1.5s, found {value}"))
}

fn moment_or_end(value: &str) -> Result<Moment, String> {
    if value.eq_ignore_ascii_case(view_figure::embed::OUTCOME) {
        return Ok(Moment::End);
    }
    let time = scenario::moment(value);
    time.map(Moment::Time)
        .map_err(|_| format!("expected a time such as 1.5s, or end, found {value}"))
}

fn span(value: &str) -> Result<(Time, Time), String> {
    let ends = value.split_once("..").ok_or(format!("expected 0s..1s, found {value}"))?;
    let from = moment(ends.0)?;
    let until = moment(ends.1)?;
    if until < from {
        return Err(format!("expected the earlier time first, found {value}"));
    }
    Ok((from, until))
}

fn panels(value: &str) -> Result<Panels, String> {
    let names = "cluster, logs, roles, timeline, why, stage, algorithm";
    let named = |name: &str| Panel::named(name).ok_or(format!("expected {names}, found {name}"));
    value.split(',').map(named).collect()
}

/// The plan of the stage, if that is asked for and can show the run.
fn stage(args: &Arguments, player: &Player) -> Option<StageSize> {
    if args.panels.contains(&Panel::Stage) { StageSize::of(&player.scenario()) } else { None }
}

fn theme(value: &str) -> Result<Theme, String> {
    match value {
        "light" => Ok(Theme::Light),
        "dark" => Ok(Theme::Dark),
        "auto" => Ok(Theme::System),
        _ => Err(format!("expected light, dark or auto, found {value}")),
    }
}

fn width(value: &str) -> Result<f64, String> {
    let width = value.parse().ok();
    let fits = width.filter(|it| (Picture::NARROWEST..=Picture::WIDEST).contains(it));
    fits.ok_or(format!("expected a width from 320 to 1600, found {value}"))
}

fn codes() -> String {
    Language::ALL.iter().map(|it| it.code()).collect::<Vec<_>>().join(", ")
}

fn language(value: &str) -> Result<Language, String> {
    view_player::words::of_codes([value])
        .ok_or(format!("expected one of {}, found {value}", codes()))
}
