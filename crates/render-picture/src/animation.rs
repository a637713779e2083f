//! A span of a run as a picture that plays by itself, without a script.
//!
//! It plays wherever a picture may stand: in documentation, in issues, on a page that forbids
//! scripts. Where nothing shall move, it is the first moment.

use crate::flights::{Flights, TimerRing};
use crate::palette::Palette;
use crate::parts::{Pace, Parts};
use crate::stage::{MessageStyle, StageAt, TIMER_RADIUS};
use crate::svg_writer::{SvgWriter, lines};
use crate::{Picture, UnsupportedPanel, caption, cluster, description, document, palette};
use scenario::Text;
use sim::Time;
use std::fmt;
use std::rc::Rc;
use view::RunView;
use view::choice::{Panel, Tab, Theme};
use view::drawing::ScreenSpeed;
use view::geometry::Round;
use view::msg::Msg;
use view::panel::{Chrome, Header, LogTable, Motion};
use view::stage::{StageMark, StageSize, marks};
use view::store::Store;
use view::tools::StoryMsg;

/// The most records of a moving picture.
const MAX: usize = 1_500;

/// The style of a picture for readers who want nothing to move, and for paper.
pub(crate) const STILL: &str = "@media \
     print,(prefers-reduced-motion:reduce){.raft-moves{display:none}.raft-stands{display:inline}}";

/// The part of a run that a moving picture shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AnimationRange {
    /// The first moment.
    pub from: Time,
    /// The last moment.
    pub until: Time,
    /// The factor by which it plays slower than the run.
    pub slowdown: f64,
}

/// The reason why there is no moving picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnimationError {
    /// A panel that no moving picture has.
    Panel(UnsupportedPanel),
    /// More happens in this span than a picture can hold. It holds what happens until this moment.
    TooMuch(Time),
}

impl fmt::Display for AnimationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Panel(UnsupportedPanel(Panel::Timeline)) => f.write_str(
                "an animated SVG supports cluster, logs, roles and why, but not timeline",
            ),
            Self::Panel(panel) => panel.fmt(f),
            Self::TooMuch(until) => {
                write!(f, "this span has too many events: expected an end before {until}")
            }
        }
    }
}

impl std::error::Error for AnimationError {}

impl Picture {
    /// Draws this part of the run that `store` shows as SVG that plays by itself. With the colours of
    /// the system it is dark where the reader prefers that.
    ///
    /// # Errors
    /// A panel that no moving picture has, or that too much happens.
    pub fn play(&self, store: &Store, passage: AnimationRange) -> Result<String, AnimationError> {
        self.play_on(store, passage, None)
    }

    /// The same with a stage of this size in the place of the cluster, if one is given.
    ///
    /// # Errors
    /// A panel that no moving picture has, or that too much happens.
    pub fn play_on(
        &self,
        store: &Store,
        passage: AnimationRange,
        stage: Option<StageSize>,
    ) -> Result<String, AnimationError> {
        let Animation { drawing, height, header, when, description } =
            self.animate(store, passage, stage, true)?;
        let palette = Palette::of(self.theme);
        let size = (self.width.clamp(Self::NARROWEST, Self::WIDEST), height + 10.0);
        let svg = document(
            &header,
            SvgWriter::new(palette, store.language()),
            (&when, &description),
            &drawing,
            size,
        );
        let svg = match self.theme {
            Theme::System => palette::adaptive_style(&svg),
            Theme::Light | Theme::Dark => svg,
        };
        Ok(svg.replacen("</desc>", &format!("</desc><style>{STILL}</style>"), 1))
    }

    /// The animated panels and their captions, below the space for the title. With `has_story`, a caption has
    /// the story's newest row before the state of the cluster.
    pub(crate) fn animate(
        &self,
        store: &Store,
        passage: AnimationRange,
        stage: Option<StageSize>,
        has_story: bool,
    ) -> Result<Animation, AnimationError> {
        self.check().map_err(AnimationError::Panel)?;
        if self.panels.contains(&Panel::Timeline) {
            return Err(AnimationError::Panel(UnsupportedPanel(Panel::Timeline)));
        }
        let palette = Palette::of(self.theme);
        let AnimationRange { from, until, slowdown } = passage;
        let pace = Pace::new(from, until, slowdown * store.slowdown_between(from, until));
        let mut scenes = Frames::new(self, store, passage, stage);
        let mut header = Chrome::of(&scenes.store).header;
        let first = scenes.run_view();
        let opening = description(&scenes.store, &first);
        let still = scenes.draw(&first, &Motion::of(&scenes.store)).into_text();
        let begin = Motion::of(&scenes.store).clock;
        let has_captions = self.has_why();
        scenes.play(if has_captions { Some(usize::from(has_story)) } else { None })?;

        // The heading stands for the whole passage, which may leave standard Raft after its first moment.
        let last = Chrome::of(&scenes.store).header;
        if !last.is_standard {
            header = last;
        }

        let width = scenes.picture.width;
        let radius = match stage {
            Some(plan) => StageAt::of(&scenes.store, plan).layout(width).radius(),
            None => cluster::ring(&first, width).radius,
        };
        let messages = scenes.flights.messages(pace, radius);
        let arcs = scenes.flights.arcs(pace);
        let moves =
            scenes.parts.to_svg(pace, &[(cluster::FLIGHTS, &messages), (cluster::TIMERS, &arcs)]);
        let captions = if has_captions { scenes.captions() } else { Vec::new() };
        let (text, below) = draw_captions(&captions, &scenes, palette, pace);
        let (first_caption, _) =
            draw_captions(&captions[..captions.len().min(1)], &scenes, palette, pace);
        let sentences = captions.into_iter().map(|(_, caption)| caption);
        let description: Vec<String> = [opening].into_iter().chain(sentences.skip(1)).collect();
        Ok(Animation {
            drawing: format!(
                "<g class=\"raft-stands\" display=\"none\">{still}{first_caption}</g><g class=\"raft-moves\">{moves}{text}</g>"
            ),
            height: scenes.height + below,
            header,
            when: format!("{begin}–{}", Motion::of(&scenes.store).clock),
            description: description.join(" "),
        })
    }
}

/// The contents of a moving picture. It needs the style `STILL`.
pub(crate) struct Animation {
    pub(crate) drawing: String,
    pub(crate) height: f64,
    /// The header of the whole passage.
    pub(crate) header: Rc<Header>,
    /// The first and the last time.
    pub(crate) when: String,
    description: String,
}

/// A run, drawn record by record.
struct Frames {
    /// The panels whose height is always the same come first.
    picture: Picture,
    store: Store,
    table: LogTable,
    speed: ScreenSpeed,
    stage: Option<StageSize>,
    until: Time,
    parts: Parts,
    flights: Flights,
    /// The words of the player, each with the time from which it has them.
    sentences: Vec<(Time, String)>,
    height: f64,
}

impl Frames {
    fn new(
        picture: &Picture,
        store: &Store,
        passage: AnimationRange,
        stage: Option<StageSize>,
    ) -> Self {
        let AnimationRange { from, until, .. } = passage;
        let order = [Panel::Cluster, Panel::Tab(Tab::Roles), Panel::Tab(Tab::Logs)];
        let is_chosen =
            |place: &Panel| picture.panels.iter().any(|it| it.lab_counterpart() == *place);
        let panels = order.into_iter().filter(is_chosen).collect();
        let width = picture.width.clamp(Picture::NARROWEST, Picture::WIDEST);
        let mut store = store.for_picture();
        // The logs keep the columns that they have at the end.
        seek(&mut store, until);
        let table = LogTable::of_picture(&store, width - 2.0 * Picture::MARGIN);
        seek(&mut store, from);
        let slowdown = passage.slowdown * store.slowdown_between(from, until);
        Self {
            picture: Picture { panels, theme: picture.theme, width },
            speed: ScreenSpeed::at_rate(&store, 1.0 / slowdown),
            store,
            table,
            stage,
            until,
            parts: Parts::default(),
            flights: Flights::new(Palette::of(picture.theme)),
            sentences: Vec::new(),
            height: 0.0,
        }
    }

    fn run_view(&self) -> RunView {
        self.picture.run_view(&self.store, &self.table, self.speed)
    }

    fn draw(&self, run: &RunView, motion: &Motion) -> SvgWriter {
        let mut stage = self.stage.map(|plan| StageAt::of(&self.store, plan));
        // Without a motion, messages and timers are animated by themselves.
        if let Some(StageAt { scene, .. }) = stage.as_mut()
            && *motion == Motion::default()
        {
            scene.stage.flights.clear();
            for server in &mut scene.stage.servers {
                server.timeout_progress = None;
            }
        }
        self.picture.panels(&Chrome::of(&self.store).header, run, motion, stage.as_ref())
    }

    /// Takes in the messages and timers of this moment.
    fn observe(&mut self, run: &RunView, now: Time) {
        let ring = cluster::ring(run, self.picture.width);
        let staged = self.stage.map(|plan| StageAt::of(&self.store, plan));
        let stage = staged.map(|it| (it.layout(self.picture.width), it));
        let setting = |id| match &stage {
            Some((layout, StageAt { scene, .. })) => {
                let server = scene.stage.servers.iter().find(|it| it.id == id)?;
                let radius = TIMER_RADIUS * layout.unit(server.lane);
                Some(TimerRing { centre: layout.place(server), radius })
            }
            None => Some(TimerRing { centre: ring.position(id)?, radius: ring.radius }),
        };
        let svg = SvgWriter::new(Palette::of(self.picture.theme), run.language);
        let mut looks = Vec::new();
        if let Some((layout, staged)) = &stage {
            for mark in marks(&staged.scene) {
                if let StageMark::Flight(it, details) = mark {
                    looks.push((it.id, MessageStyle::of(&svg, it, &details, *layout)));
                }
            }
        }
        self.flights.record(self.store.timeline().world(), &setting, &looks, now);
    }

    /// Draws every record up to the end. If captions are needed, `story_rows` is the number of rows in each.
    fn play(&mut self, story_rows: Option<usize>) -> Result<(), AnimationError> {
        let markers = self.store.timeline().branch().history().markers();
        let notable: Vec<u64> = markers.iter().map(|marker| marker.record).collect();
        for count in 0.. {
            let run = self.run_view();
            let world = self.store.timeline().world();
            let now = world.now();
            let record = world.record().number;
            if MAX < count {
                return Err(AnimationError::TooMuch(now));
            }
            self.observe(&run, now);
            let svg = self.draw(&run, &Motion::default());
            self.height = self.height.max(svg.height());
            self.parts.add(now, svg.into_parts());

            if let Some(rows) = story_rows {
                let is_notable = count == 0 || notable.binary_search(&record).is_ok();
                let event = if is_notable { run.why.records.first() } else { None };
                let sentence = caption(&self.store, rows).or(event.map(|it| it.headline.clone()));
                if let Some(sentence) = sentence
                    && self.sentences.last().is_none_or(|(_, last)| *last != sentence)
                {
                    self.sentences.push((now, sentence));
                }
            }

            self.store.dispatch(Msg::Story(StoryMsg::Seek(record + 1)));
            let world = self.store.timeline().world();
            if self.until < world.now() || world.record().number == record {
                break;
            }
        }
        seek(&mut self.store, self.until);
        self.observe(&self.run_view(), self.until);
        Ok(())
    }

    /// The notes of this part of the run, and the events that no note covers.
    fn captions(&self) -> Vec<(Time, String)> {
        let begin = self.sentences.first().map_or(self.until, |(begin, _)| *begin);
        let notes = self.store.scenario().notes;
        let early = notes.iter().rposition(|note| note.moment.at <= begin).unwrap_or(0);
        let notes = notes[early..].iter().filter(|note| note.moment.at <= self.until);
        let text = |text: &Text| text.read(self.store.language()).to_owned();
        let notes: Vec<_> = notes.map(|note| (note.moment.at, text(&note.text))).collect();
        // A note holds until the next action. From there to the next note, the events tell what happens.
        let actions = &self.store.timeline().branch().script().actions;
        let holds =
            |noted: Time, at: Time| !actions.iter().any(|timed| noted < timed.at && timed.at <= at);
        let is_noted = |at: Time| {
            notes
                .iter()
                .rfind(|(noted, _)| *noted <= at)
                .is_some_and(|(noted, _)| holds(*noted, at))
        };
        let events = self.sentences.iter().filter(|(at, _)| !is_noted(*at));
        let current = notes.iter().filter(|(noted, _)| holds(*noted, begin));
        let mut captions: Vec<_> = events.chain(current).cloned().collect();
        sim::sort_by_key(&mut captions, |(at, _)| *at);
        captions
    }
}

/// Goes to this moment, and stands there.
fn seek(store: &mut Store, at: Time) {
    store.dispatch(Msg::Seek(at));
    while store.is_seeking() {
        store.dispatch(Msg::Tick(0.0));
    }
}

/// The captions below the drawing, and the height that they need.
fn draw_captions(
    captions: &[(Time, String)],
    scenes: &Frames,
    palette: Palette,
    pace: Pace,
) -> (String, f64) {
    let width = scenes.picture.width - 2.0 * Picture::MARGIN;
    let mut parts = Parts::default();
    let mut max = 0;
    for (at, caption) in captions {
        let lines = lines(caption, width, 13.0);
        max = max.max(lines.len());
        let mut svg = SvgWriter::new(palette, scenes.store.language());
        svg.part("caption");
        for (position, line) in lines.iter().enumerate() {
            let y = (scenes.height + 18.0 + 18.0 * position as f64).px();
            let style = format!("x=\"14\" y=\"{y}\" font-size=\"13\" fill=\"{}\"", palette.ink);
            svg.element("text", &style, line);
        }
        parts.add(*at, svg.into_parts());
    }
    (parts.to_svg(pace, &[]), 18.0 * max as f64 + 6.0)
}
