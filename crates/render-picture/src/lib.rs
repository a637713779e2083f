//! A moment or a range of a run as a picture, for paper, books, slides and readers without scripts.
//!
//! `view` lays out the panels for the page and for pictures alike, and this crate translates them to
//! SVG. A picture is self-contained: it needs no stylesheet, font file or script, and it describes
//! itself for screen readers.
//!
//! # Invariants
//!
//! - A picture paints the same shapes as the page (`web/tests/pictures.test.mjs`).

#![allow(
    clippy::float_arithmetic,
    reason = "places in a picture are floats; nothing of a run depends on them"
)]

mod animation;
mod bare;
mod cluster;
#[cfg(feature = "command")]
mod command;
mod flights;
mod frames;
mod gif;
mod images;
mod logs;
mod mermaid;
mod open;
mod pace;
mod palette;
mod parts;
mod pins;
mod plot;
#[cfg(feature = "png")]
mod png;
mod puzzle;
mod responsive;
mod roles;
mod scenes;
mod shape;
mod shared;
mod stage;
mod svg_writer;
mod timeline;

pub use bare::{BareStage, adaptive_colours, message_symbol};
#[cfg(feature = "command")]
pub use command::Moment;
#[cfg(feature = "command")]
pub use command::command;
pub use frames::Frames;
pub use gif::{EncodingError, GIF_SCALE, GifWriter, Pixels};
pub use images::{FigureImages, Image};
pub use mermaid::{MermaidError, mermaid};
pub use open::open;
pub use pace::{AnimationRange, Speed};
pub use palette::Palette;
pub use plot::{bare_plot, plot_description, plot_file};
#[cfg(feature = "png")]
pub use png::{Fonts, png_with_fonts};
pub use puzzle::responsive_puzzle;
pub use responsive::{FIGURE_CLASS, FigureOptions, responsive_svg};
pub use shared::{Captions, FigurePictures};
pub use svg_writer::is_forbidden_in_xml;

use stage::StageAt;
use std::fmt;
use std::rc::Rc;
use svg_writer::SvgWriter;
use view_player::choice::{Panel, Tab, Theme};
use view_player::drawing::{Font, ListingDrawing, ScreenSpeed, Shape};
use view_player::geometry::{Point, Round, text_width};
use view_player::panel::{Header, Headline, LogTable, Motion, RecordExplanation};
use view_player::stage::StageSize;
use view_player::stage::measures::figure;
use view_player::tools::{AlgorithmView, StoryView};
use view_player::{Player, PlayerMsg, RunView, Shared, WhyView};

const FONTS: &str = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";

/// The number of the story's rows in the caption of a still.
const STORY_ROWS: usize = 2;

/// The contents of a picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The panels, from top to bottom: the cluster, the logs, the roles, the timeline, and why.
    pub panels: Vec<Panel>,
    /// Light, unless it says dark.
    pub theme: Theme,
    /// The width in CSS pixels, from [`Picture::NARROWEST`] to [`Picture::WIDEST`].
    pub width: f64,
}

/// A panel that no picture has: it is there to be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnsupportedPanel(pub Panel);

impl fmt::Display for UnsupportedPanel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "a picture supports cluster, logs, roles, timeline and why, but not {}",
            self.0.id()
        )
    }
}

impl std::error::Error for UnsupportedPanel {}

impl Default for Picture {
    fn default() -> Self {
        let panels = vec![Panel::Cluster, Panel::Tab(Tab::Why)];
        Self { panels, theme: Theme::Light, width: 640.0 }
    }
}

impl Picture {
    /// The narrowest that there is.
    pub(crate) const NARROWEST: f64 = 320.0;
    /// The widest that there is.
    pub const WIDEST: f64 = 1_600.0;
    /// The distance between the edges and the drawing.
    pub(crate) const MARGIN: f64 = figure::MARGIN as f64;
    const TITLE: f64 = figure::TITLE_HEIGHT as f64;

    /// True if a picture can have this panel.
    pub(crate) const fn supports(panel: Panel) -> bool {
        matches!(
            panel.lab_counterpart(),
            Panel::Cluster | Panel::Timeline | Panel::Tab(Tab::Why | Tab::Logs | Tab::Roles)
        )
    }

    /// Checks that a picture can have all its panels.
    ///
    /// # Errors
    /// The first that cannot.
    pub(crate) fn check(&self) -> Result<(), UnsupportedPanel> {
        match self.panels.iter().find(|panel| !Self::supports(**panel)) {
            Some(panel) => Err(UnsupportedPanel(*panel)),
            None => Ok(()),
        }
    }

    /// True if it has Why, or the algorithm in its place.
    fn has_why(&self) -> bool {
        self.panels.iter().any(|panel| panel.lab_counterpart() == Panel::Tab(Tab::Why))
    }

    /// The moment that `player` shows, as SVG.
    ///
    /// # Errors
    /// A panel that no picture has.
    pub fn draw(&self, player: &Player) -> Result<String, UnsupportedPanel> {
        self.draw_on(player, None)
    }

    /// The same with a stage of this size in the place of the cluster, if one is given.
    ///
    /// # Errors
    /// A panel that no picture has.
    pub fn draw_on(
        &self,
        player: &Player,
        stage: Option<StageSize>,
    ) -> Result<String, UnsupportedPanel> {
        self.check()?;
        Ok(self.still(player, stage))
    }

    /// The same for panels that are known to be supported.
    fn still(&self, player: &Player, stage: Option<StageSize>) -> String {
        let (svg, header, run) = self.body(player, stage);
        let size = (self.width.clamp(Self::NARROWEST, Self::WIDEST), svg.height() + 10.0);
        let texts = (&*Motion::of(player).clock, &*description(player, &run));
        let sheet = SvgWriter::new(svg.palette(), run.language);
        document(&header, sheet, texts, &svg.into_text(), size)
    }

    /// The panels and the pins, below the space for the title, with the header and the run that they show.
    fn body(&self, player: &Player, stage: Option<StageSize>) -> (SvgWriter, Rc<Header>, RunView) {
        let width = self.width.clamp(Self::NARROWEST, Self::WIDEST);
        let mut player = player.for_picture();
        // A new store explains a violation only after a message. This is also the first that the page sends.
        player.dispatch(PlayerMsg::SetLogWidth(width as u32));
        // The timeline of an embed already spans its run, as in the player.
        if self.panels.contains(&Panel::Timeline) && player.clip.is_none() {
            player.dispatch(PlayerMsg::Fit);
        }

        let table = LogTable::of_picture(&player, width - 2.0 * Self::MARGIN);
        let mut run = self.run_view(&player, &table, ScreenSpeed::Paused);
        if let Some(headline) = full_caption(&player) {
            let term = run.cluster.servers.iter().map(|it| it.term).max().unwrap_or_default();
            let mut why = WhyView::clone(&run.why);
            why.panel.records = Rc::new(vec![RecordExplanation {
                record: player.timeline().record(),
                time: String::new(),
                term,
                headline,
                reasons: Vec::new(),
                message_fields: String::new(),
            }]);
            run.why = Shared::new(why);
        }

        let header = Rc::new(Header::of(&player));
        let scene = stage.map(|plan| StageAt::of(&player, plan));
        let svg = self.panels(&header, &run, &Motion::of(&player), scene.as_ref());
        (svg, header, run)
    }

    /// The panels at the player's moment, with the columns of this table.
    fn run_view(&self, player: &Player, table: &LogTable, speed: ScreenSpeed) -> RunView {
        let has_why = self.has_why();
        let algorithm = if has_why { AlgorithmView::of_picture(player) } else { None };
        let highlight = algorithm.as_ref().map(|view| view.highlight.clone()).unwrap_or_default();

        let mut run = RunView::with_table(player, table.filled(player), speed, &highlight);
        run.why =
            Shared::new(WhyView { algorithm: algorithm.map(Rc::new), ..WhyView::clone(&run.why) });
        run
    }

    /// Draws every panel and the pins, below the title.
    fn panels(
        &self,
        header: &Header,
        run: &RunView,
        motion: &Motion,
        stage: Option<&StageAt>,
    ) -> SvgWriter {
        let width = self.width.clamp(Self::NARROWEST, Self::WIDEST);
        let mut pinned = run.pinned.as_deref().cloned().unwrap_or_default();
        let mut svg = SvgWriter::new(Palette::of(self.theme), run.language);

        svg.down(Self::TITLE);
        if let Some(staged) = stage {
            stage::draw(&mut svg, staged, width);
        }
        for panel in &self.panels {
            match panel {
                Panel::Cluster | Panel::Stage if stage.is_some() => {}
                Panel::Cluster | Panel::Stage => cluster::draw(&mut svg, run, motion, width),
                Panel::Tab(Tab::Logs) => {
                    // The table shows the pinned variables for which it has columns.
                    let count = run.logs.panel.table.pinned_count().min(pinned.variables.len());
                    let variables: Vec<_> = pinned.variables.drain(..count).collect();
                    logs::draw(&mut svg, &run.logs_drawing(&variables), width);
                }
                Panel::Tab(Tab::Roles) => roles::draw(&mut svg, run, width),
                Panel::Timeline => timeline::draw(&mut svg, run, motion.now, width),
                Panel::Tab(_) | Panel::Algorithm | Panel::Tool(_) => match &run.why.algorithm {
                    Some(view) => listings(&mut svg, view, width),
                    None => write_caption(&mut svg, run, width),
                },
            }
        }

        if !pinned.pins.is_empty() {
            pins::draw(&mut svg, &pinned, width);
        }

        // A narrow heading shortens this list, and would lose the name of a disabled rule.
        let raft = &header.raft;
        if !header.is_standard && text_width(raft, 12.0) > width - responsive::FOOTER_RESERVE {
            svg.add_footnote(raft);
        }

        let footnotes = svg.take_footnotes();
        if !footnotes.is_empty() {
            svg.part("footnotes");
            svg.down(6.0);
            logs::small_print(&mut svg, &footnotes, width - 2.0 * Self::MARGIN);
        }
        svg
    }
}

/// A copy of the player that has explained its violation, as a new one does only after a message.
fn explained(player: &Player) -> Player {
    let mut player = player.for_picture();
    player.dispatch(PlayerMsg::HoverMessage(false));
    player
}

/// The words of the player: so many of the last rows of its story, if it shows them, and the state of the cluster.
/// None where it lists single records instead.
fn caption(player: &Player, rows: usize) -> Option<String> {
    if let Some(headline) = Headline::of_embed(player) {
        return Some(headline.sentence);
    }
    let past = StoryView::of(player)?.rows.into_iter().filter(|row| !row.is_later);
    let mut sentences: Vec<String> = past.take(rows).map(|row| row.sentence).collect();
    sentences.reverse();
    sentences.push(Headline::of(player).sentence);
    Some(scenario::typography::join(sentences))
}

/// The caption of a still, which has room for earlier lost writes and for the reason of the state. An embed shows
/// neither, so its picture does not.
fn full_caption(player: &Player) -> Option<String> {
    let caption = caption(player, STORY_ROWS)?;
    if Headline::of_embed(player).is_some() {
        return Some(caption);
    }

    let mut sentences = StoryView::earlier_losses(player, STORY_ROWS);
    sentences.extend([caption, Headline::of(player).detail]);
    Some(scenario::typography::join(sentences))
}

/// Draws the title, and the kind of Raft with the time. If they do not fit on one line, each gets its own.
fn heading(sheet: &mut SvgWriter, header: &Header, (title, when): (&str, &str), width: f64) {
    let palette = sheet.palette();
    let space = width - 2.0 * Picture::MARGIN;
    let time = format!(" · {when}");
    let raft =
        svg_writer::shortened(&header.raft, space - text_width(&time, 12.0), Font::new(12.0))
            + &time;
    // The title is bold, and so wider than its size.
    let fits = text_width(title, 15.0) + text_width(&raft, 12.0) < space;
    let (upper, lower) = if fits { (25, 25) } else { (18, 32) };
    let style = format!("font-size=\"14\" font-weight=\"700\" fill=\"{}\"", palette.ink);
    sheet.text_within(&format!("x=\"14\" y=\"{upper}\" {style}"), title, space, Font::new(14.0));
    let fill = if header.is_standard { palette.muted } else { palette.warning };
    let right = (width - Picture::MARGIN).px();
    let location = format!("x=\"{right}\" y=\"{lower}\" text-anchor=\"end\" fill=\"{fill}\"");
    sheet.element("text", &location, &raft);
}

/// Writes the drawing on an empty sheet, with its title, its time and its description.
fn document(
    header: &Header,
    mut sheet: SvgWriter,
    (when, description): (&str, &str),
    drawing: &str,
    (width, height): (f64, f64),
) -> String {
    let title = header.figure_title();
    let palette = sheet.palette();
    let w = width.px();
    let h = height.px();
    sheet.raw(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"raft-picture {}\" viewBox=\"0 0 {w} {h}\" width=\"{w}\" height=\"{h}\" role=\"img\" lang=\"{}\" font-family=\"{FONTS}\" font-size=\"12\">",
        palette.name,
        sheet.language().code(),
    ));
    sheet.element("title", "", &format!("{title}, {when}"));
    sheet.element("desc", "", description);
    sheet.raw(&format!(
        "<rect x=\".5\" y=\".5\" width=\"{}\" height=\"{}\" rx=\"8\" fill=\"{}\" stroke=\"{}\"/>",
        (width - 1.0).px(),
        (height - 1.0).px(),
        palette.panel,
        palette.line,
    ));
    heading(&mut sheet, header, (title, when), width);
    sheet.raw(drawing);
    sheet.raw("</svg>\n");
    sheet.into_text()
}

/// The description for readers who do not see the picture.
fn description(player: &Player, run: &RunView) -> String {
    let language = run.language;
    let servers = run.cluster.servers.iter().map(|server| {
        let role = run.cluster.state_name(server, language);
        let term = scenario::text!(language, "term", term = server.term.0);
        let mut lines = vec![format!("{}: {role}, {term}", server.id)];
        lines.extend(server.role_details(language));
        lines.extend(server.activities(language));
        lines.join(", ")
    });

    let last_record = run.why.panel.records.first().map(|why| why.headline.clone());
    let algorithm = AlgorithmView::of_picture(player).map(|view| view.description());
    let why = algorithm.or_else(|| full_caption(&explained(player))).or(last_record);
    why.into_iter().chain(servers.map(|text| format!("{text}."))).collect::<Vec<_>>().join(" ")
}

/// Writes the caption or the last event, in as many lines as it needs.
fn write_caption(svg: &mut SvgWriter, run: &RunView, width: f64) {
    let Some(why) = run.why.panel.records.first() else { return };
    paragraph(svg, &why.headline, svg.palette().term(why.term).line, width);
}

/// Draws the handlers of an event, below its sentence and above those of other rules.
fn listings(svg: &mut SvgWriter, view: &AlgorithmView, width: f64) {
    let bar = svg.palette().accent;
    if !view.headline.is_empty() {
        paragraph(svg, &view.headline, bar, width);
    }

    for listing in &view.listings {
        let drawing = ListingDrawing::of(listing, width - 2.0 * Picture::MARGIN);
        svg.shape(&Shape::group(drawing.shapes).at(Point::new(Picture::MARGIN, svg.height())));
        svg.down(drawing.height + 8.0);
    }

    for note in &view.notes {
        paragraph(svg, &note.text, bar, width);
    }
}

/// Writes a text beside a bar of this colour.
fn paragraph(svg: &mut SvgWriter, text: &str, bar: &str, width: f64) {
    let palette = svg.palette();
    let lines = svg_writer::lines(text, width - 2.0 * Picture::MARGIN - 12.0, 13.0);
    let high = 18.0 * lines.len() as f64;
    let top = svg.height() + 4.0;
    svg.raw(&format!(
        "<path d=\"M15.500 {}V{}\" stroke=\"{bar}\" stroke-width=\"3\"/>",
        top.px(),
        (top + high).px()
    ));
    for (position, line) in lines.iter().enumerate() {
        let y = (top + 13.5 + 18.0 * position as f64).px();
        svg.element(
            "text",
            &format!("x=\"26\" y=\"{y}\" font-size=\"13\" fill=\"{}\"", palette.ink),
            line,
        );
    }
    svg.down(high + 10.0);
}
