//! A range of a run as an SVG that plays by itself, without a script.
//!
//! It plays wherever a picture may stand: in documentation, in issues, on a page that forbids
//! scripts. Where nothing shall move, it is the last moment.

use crate::flights::{Flights, TimerRing};
use crate::pace::{AnimationRange, Pace};
use crate::palette::Palette;
use crate::parts::Parts;
use crate::scenes::Scenes;
use crate::stage::{MessageStyle, StageAt, TIMER_RADIUS};
use crate::svg_writer::SvgWriter;
use crate::{Picture, UnsupportedPanel, cluster, description, document, palette};
use sim::Time;
use std::rc::Rc;
use view_player::drawing::ScreenSpeed;
use view_player::panel::{Header, Motion};
use view_player::stage::{StageMark, StageSize, marks};
use view_player::tools::StoryMsg;
use view_player::{EmbedMoment, Player, PlayerMsg, RunView};

/// The most records that are all drawn. Of a range with more, about as many moments are.
const MAX_RECORDS: u64 = 1_500;

/// The style of a picture for readers who want nothing to move, and for paper.
pub(crate) const STILL: &str = "@media \
     print,(prefers-reduced-motion:reduce){.raft-moves{display:none}.raft-stands{display:inline}}";

impl Picture {
    /// Draws this range of the run that `player` shows as SVG that plays by itself. With the colours of
    /// the system it is dark where the reader prefers that.
    ///
    /// # Errors
    /// A panel that no picture has.
    pub fn play(&self, player: &Player, range: AnimationRange) -> Result<String, UnsupportedPanel> {
        self.play_on(player, range, None)
    }

    /// The same with a stage of this size in the place of the cluster, if one is given.
    ///
    /// # Errors
    /// A panel that no picture has.
    pub fn play_on(
        &self,
        player: &Player,
        range: AnimationRange,
        stage: Option<StageSize>,
    ) -> Result<String, UnsupportedPanel> {
        self.check()?;
        Ok(self.animation(player, range, stage))
    }

    /// The same for panels that are known to be supported.
    pub(crate) fn animation(
        &self,
        player: &Player,
        range: AnimationRange,
        stage: Option<StageSize>,
    ) -> String {
        let Animation { drawing, height, header, when, description } =
            self.animate(player, range, stage, true);

        let sheet = SvgWriter::new(Palette::of(self.theme), player.language);
        let size = (self.width.clamp(Self::NARROWEST, Self::WIDEST), height + 10.0);
        let svg = document(&header, sheet, (&when, &description), &drawing, size);
        let svg = palette::themed(svg, self.theme);
        svg.replacen("</desc>", &format!("</desc><style>{STILL}</style>"), 1)
    }

    /// The animated panels and their captions, below the space for the title. With `has_story`, a caption has
    /// the story's newest row before the state of the cluster.
    pub(crate) fn animate(
        &self,
        player: &Player,
        range: AnimationRange,
        stage: Option<StageSize>,
        has_story: bool,
    ) -> Animation {
        let pace = Pace::of(player, range);
        let mut scenes = Scenes::new(self, player, range.until, stage, has_story);
        let last_record = scenes.player.timeline().record();

        scenes.seek(EmbedMoment::at(range.from));
        scenes.speed = ScreenSpeed::at_rate(&scenes.player, pace.lowest_rate());
        let opening = description(&scenes.player, &scenes.run_view());
        let first_header = Rc::new(Header::of(&scenes.player));
        let first_clock = Motion::of(&scenes.player).clock;

        let mut recorder = Recorder::new(scenes);
        recorder.record_until(last_record);
        recorder.scenes.seek(range.until);
        recorder.scenes.speed = ScreenSpeed::Paused;
        let last = recorder.record();

        // The heading stands for the whole range, which may be standard Raft at only one of its ends.
        let player = &recorder.scenes.player;
        let last_header = Rc::new(Header::of(player));
        let motion = Motion::of(player);
        let still = recorder.scenes.draw(&last, Some(&motion)).into_text();
        let panels = recorder.panels(&last, &pace);
        let (captions, last_caption, caption_height) = recorder.captions(&pace);

        let later = recorder.captions.iter().skip(1).map(|(_, caption)| caption.as_str());
        let description: Vec<&str> = [opening.as_str()].into_iter().chain(later).collect();
        Animation {
            drawing: format!(
                "<g class=\"raft-stands\" display=\"none\">{still}{last_caption}</g><g class=\"raft-moves\">{panels}{captions}</g>"
            ),
            height: recorder.height + caption_height,
            header: if last_header.is_standard { first_header } else { last_header },
            when: format!("{first_clock}–{}", motion.clock),
            description: description.join(" "),
        }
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

/// The changes of a run, record by record.
struct Recorder {
    scenes: Scenes,
    parts: Parts,
    flights: Flights,
    /// The captions, each with the time from which it holds.
    captions: Vec<(Time, String)>,
    /// The greatest height of the panels.
    height: f64,
}

impl Recorder {
    fn new(scenes: Scenes) -> Self {
        let flights = Flights::new(Palette::of(scenes.picture.theme));
        Self { scenes, parts: Parts::default(), flights, captions: Vec::new(), height: 0.0 }
    }

    /// Records this moment, and those of the following records up to this one.
    fn record_until(&mut self, last_record: u64) {
        self.record();

        let first_record = self.scenes.player.timeline().record();
        let stride = last_record.saturating_sub(first_record).div_ceil(MAX_RECORDS).max(1);
        for record in (first_record + stride..=last_record).step_by(stride as usize) {
            self.scenes.player.dispatch(PlayerMsg::Story(StoryMsg::Seek(record)));
            self.record();
        }
    }

    /// Records this moment, and returns its panels.
    fn record(&mut self) -> RunView {
        let run = self.scenes.run_view();
        let now = self.scenes.player.timeline().now();
        self.record_flights(&run, now);

        let svg = self.scenes.draw(&run, None);
        self.height = self.height.max(svg.height());
        self.parts.add(now, svg.into_parts());

        if let Some((since, caption)) = self.scenes.caption(&run) {
            match self.captions.last() {
                Some((_, last)) if *last == caption => {}
                Some((last_since, _)) => self.captions.push((since.max(*last_since), caption)),
                None => self.captions.push((now, caption)),
            }
        }
        run
    }

    fn record_flights(&mut self, run: &RunView, now: Time) {
        let Scenes { picture, player, stage, .. } = &self.scenes;
        let ring = cluster::ring(run, picture.width);
        let staged = stage.map(|plan| StageAt::of(player, plan));
        let stage = staged.map(|it| (it.layout(picture.width), it));
        let setting = |id| match &stage {
            Some((layout, StageAt { scene, .. })) => {
                let server = scene.stage.servers.iter().find(|it| it.id == id)?;
                let radius = TIMER_RADIUS * layout.unit(server.lane);
                Some(TimerRing { centre: layout.place(server), radius })
            }
            None => Some(TimerRing { centre: ring.position(id)?, radius: ring.radius }),
        };
        let svg = SvgWriter::new(Palette::of(picture.theme), run.language);
        let mut looks = Vec::new();
        if let Some((layout, staged)) = &stage {
            for mark in marks(&staged.scene) {
                if let StageMark::Flight(it, details) = mark {
                    looks.push((it.id, MessageStyle::of(&svg, it, &details, *layout)));
                }
            }
        }
        self.flights.record(player.timeline().world(), &setting, &looks, now);
    }

    /// The animated panels. `run` is their last moment.
    fn panels(&self, run: &RunView, pace: &Pace) -> String {
        let Scenes { picture, player, stage, .. } = &self.scenes;
        let radius = match stage {
            Some(plan) => StageAt::of(player, *plan).layout(picture.width).radius(),
            None => cluster::ring(run, picture.width).radius,
        };

        let messages = self.flights.messages(pace, radius);
        let arcs = self.flights.arcs(pace);
        self.parts.to_svg(pace, &[(cluster::FLIGHTS, &messages), (cluster::TIMERS, &arcs)])
    }

    /// The animated captions, the last one alone, and the height that they need.
    fn captions(&self, pace: &Pace) -> (String, String, f64) {
        let mut parts = Parts::default();
        let mut height: f64 = 6.0;
        for (since, caption) in &self.captions {
            let svg = self.scenes.draw_caption(caption, self.height);
            height = height.max(svg.height());
            parts.add(*since, svg.into_parts());
        }

        let last = self.captions.last().map_or("", |(_, caption)| caption);
        let last = self.scenes.draw_caption(last, self.height).into_text();
        (parts.to_svg(pace, &[]), last, height)
    }
}
