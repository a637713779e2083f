//! The moments of a range, drawn alike: with the same columns, and with the caption last.

use crate::palette::Palette;
use crate::stage::StageAt;
use crate::svg_writer::{SvgWriter, lines};
use crate::{Picture, caption};
use sim::Time;
use view_player::choice::{Panel, Tab};
use view_player::drawing::ScreenSpeed;
use view_player::geometry::Round;
use view_player::panel::{Header, LessonPanel, LogTable, Motion};
use view_player::stage::StageSize;
use view_player::{EmbedMoment, Player, PlayerMsg, RunView};

/// The panels that move. Those whose height is always the same come first.
const ORDER: [Panel; 4] =
    [Panel::Cluster, Panel::Tab(Tab::Roles), Panel::Timeline, Panel::Tab(Tab::Logs)];
const CAPTION_LINE: f64 = 18.0;

/// A run that is drawn at one moment after another.
pub(crate) struct Scenes {
    /// The panels, without the caption.
    pub(crate) picture: Picture,
    pub(crate) player: Player,
    pub(crate) stage: Option<StageSize>,
    /// The speed at which the moment passes.
    pub(crate) speed: ScreenSpeed,
    /// The number of the story's rows in a caption; none without captions.
    story_rows: Option<usize>,
    /// The logs with the columns that they have at the end.
    table: LogTable,
}

impl Scenes {
    /// Starts at the last moment, paused. With `has_story`, a caption has the story's newest row before the state of
    /// the cluster.
    pub(crate) fn new(
        picture: &Picture,
        player: &Player,
        until: EmbedMoment,
        stage: Option<StageSize>,
        has_story: bool,
    ) -> Self {
        let is_chosen =
            |place: &Panel| picture.panels.iter().any(|it| it.lab_counterpart() == *place);
        let panels: Vec<Panel> = ORDER.into_iter().filter(is_chosen).collect();
        let width = picture.width.clamp(Picture::NARROWEST, Picture::WIDEST);

        let mut player = player.for_picture();
        player.dispatch(PlayerMsg::SeekAtOnce(until));
        if panels.contains(&Panel::Timeline) && player.clip.is_none() {
            player.dispatch(PlayerMsg::Fit);
        }

        Self {
            table: LogTable::of_picture(&player, width - 2.0 * Picture::MARGIN),
            story_rows: if picture.has_why() { Some(usize::from(has_story)) } else { None },
            picture: Picture { panels, theme: picture.theme, width },
            player,
            stage,
            speed: ScreenSpeed::Paused,
        }
    }

    pub(crate) fn seek(&mut self, moment: EmbedMoment) {
        self.player.dispatch(PlayerMsg::SeekAtOnce(moment));
    }

    pub(crate) fn run_view(&self) -> RunView {
        self.picture.run_view(&self.player, &self.table, self.speed)
    }

    /// Draws the panels. Without a motion they lack the messages and the timers, which an SVG animates by themselves.
    pub(crate) fn draw(&self, run: &RunView, motion: Option<&Motion>) -> SvgWriter {
        let mut stage = self.stage.map(|plan| StageAt::of(&self.player, plan));
        if let Some(StageAt { scene, .. }) = stage.as_mut()
            && motion.is_none()
        {
            scene.stage.flights.clear();
            for server in &mut scene.stage.servers {
                server.timeout_progress = None;
            }
        }

        let at_rest = Motion { now: self.player.timeline().now(), ..Motion::default() };
        let header = Header::of(&self.player);
        self.picture.panels(&header, run, motion.unwrap_or(&at_rest), stage.as_ref())
    }

    /// The caption of this moment, with the time from which it holds: a note, or else the words of the player.
    pub(crate) fn caption(&self, run: &RunView) -> Option<(Time, String)> {
        let rows = self.story_rows?;
        if let Some(note) = self.note() {
            return Some(note);
        }

        let last_event = || run.why.panel.records.first().map(|why| why.headline.clone());
        let text = caption(&self.player, rows).or_else(last_event)?;
        Some((self.player.timeline().now(), text))
    }

    /// The note of this moment, with its time. An embed has that of its lesson panel. Otherwise a note holds until the
    /// next action; from there to the next note, the events tell what happens.
    fn note(&self) -> Option<(Time, String)> {
        let player = &self.player;
        let now = player.timeline().now();
        if player.clip.is_some() {
            let has_lesson = player.surroundings().has_lesson;
            let lesson = if has_lesson { LessonPanel::of(player) } else { None };
            return lesson.filter(|it| !it.note.is_empty()).map(|it| (now, it.note));
        }

        let playback = &player.playback;
        if playback.lesson_is_left() {
            return None;
        }

        let notes = &playback.lesson()?.scenario.notes;
        let note = notes.iter().rfind(|note| note.moment.at <= now)?;
        let actions = &player.timeline().branch().script().actions;
        if actions.iter().any(|timed| note.moment.at < timed.at && timed.at <= now) {
            return None;
        }
        Some((note.moment.at, note.text.read(player.language).to_owned()))
    }

    /// Writes a caption below panels of this height. The writer's height is that of the caption.
    pub(crate) fn draw_caption(&self, caption: &str, top: f64) -> SvgWriter {
        let palette = Palette::of(self.picture.theme);
        let mut svg = SvgWriter::new(palette, self.player.language);
        svg.part("caption");

        for line in lines(caption, self.picture.width - 2.0 * Picture::MARGIN, 13.0) {
            svg.down(CAPTION_LINE);
            let y = (top + svg.height()).px();
            let style = format!("x=\"14\" y=\"{y}\" font-size=\"13\" fill=\"{}\"", palette.ink);
            svg.element("text", &style, &line);
        }
        svg.down(6.0);
        svg
    }
}
