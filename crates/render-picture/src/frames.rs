//! A range of a run as still pictures of one size, from which a GIF is made.

use crate::pace::{AnimationRange, Pace};
use crate::palette::Palette;
use crate::scenes::Scenes;
use crate::svg_writer::SvgWriter;
use crate::{Picture, document};
use std::rc::Rc;
use view_player::drawing::ScreenSpeed;
use view_player::panel::{Header, Motion};
use view_player::stage::StageSize;
use view_player::{EmbedMoment, Player};

/// The time from one frame to the next, in seconds.
pub(crate) const INTERVAL: f64 = 0.08;

/// One moment of a range.
pub(crate) struct Frame {
    header: Rc<Header>,
    clock: String,
    panels: String,
    caption: String,
    /// The heights of the panels and of the caption.
    heights: [f64; 2],
}

impl Frame {
    /// Draws the moment that the scenes are at.
    pub(crate) fn of(scenes: &Scenes) -> Self {
        let run = scenes.run_view();
        let motion = Motion::of(&scenes.player);
        let panels = scenes.draw(&run, Some(&motion));
        let caption = scenes.caption(&run).map(|(_, caption)| caption).unwrap_or_default();

        Self {
            header: Rc::new(Header::of(&scenes.player)),
            clock: motion.clock,
            heights: [panels.height(), scenes.draw_caption(&caption, 0.0).height()],
            panels: panels.into_text(),
            caption,
        }
    }

    /// The SVG, at its own height.
    pub(crate) fn to_svg(&self, scenes: &Scenes, description: &str) -> String {
        self.to_svg_within(scenes, description, self.heights)
    }

    fn to_svg_within(&self, scenes: &Scenes, description: &str, heights: [f64; 2]) -> String {
        let [panels_height, caption_height] = heights;
        let caption = scenes.draw_caption(&self.caption, panels_height).into_text();
        let drawing = format!("{}{caption}", self.panels);

        let sheet = SvgWriter::new(Palette::of(scenes.picture.theme), scenes.player.language);
        let size = (scenes.picture.width, (panels_height + caption_height + 10.0).ceil());
        document(&self.header, sheet, (&self.clock, description), &drawing, size)
    }
}

/// The frames of a range. They are drawn one by one, so that a page can show its progress.
pub struct Frames {
    scenes: Scenes,
    pace: Pace,
    until: EmbedMoment,
    drawn: Vec<Frame>,
    /// The greatest heights of the panels and of the caption so far.
    heights: [f64; 2],
}

impl Frames {
    pub(crate) fn new(
        picture: &Picture,
        player: &Player,
        range: AnimationRange,
        stage: Option<StageSize>,
    ) -> Self {
        let pace = Pace::of(player, range);
        let mut scenes = Scenes::new(picture, player, range.until, stage, true);
        scenes.speed = ScreenSpeed::at_rate(&scenes.player, pace.lowest_rate());
        Self { scenes, pace, until: range.until, drawn: Vec::new(), heights: [0.0; 2] }
    }

    /// The number of frames, which is at least two.
    #[must_use]
    pub fn count(&self) -> usize {
        ((self.pace.seconds() / INTERVAL).ceil() as usize).max(1) + 1
    }

    /// Draws the next frame. All must be drawn before [`Self::svg`], because the tallest decides their height.
    pub fn draw_next(&mut self) {
        let position = self.drawn.len();
        if position + 1 < self.count() {
            self.scenes.seek(EmbedMoment::at(self.pace.time_at(INTERVAL * position as f64)));
        } else {
            self.scenes.seek(self.until);
            self.scenes.speed = ScreenSpeed::Paused;
        }

        let frame = Frame::of(&self.scenes);
        for (greatest, height) in self.heights.iter_mut().zip(frame.heights) {
            *greatest = greatest.max(height);
        }
        self.drawn.push(frame);
    }

    /// The frame at this position.
    #[must_use]
    pub fn svg(&self, position: usize) -> String {
        self.drawn[position].to_svg_within(&self.scenes, "", self.heights)
    }

    /// The positions of the frames from which a palette is chosen.
    #[must_use]
    pub fn samples(&self) -> [usize; 3] {
        [0, self.count() / 2, self.count() - 1]
    }

    /// The colours in which they are drawn.
    #[must_use]
    pub const fn palette(&self) -> Palette {
        Palette::of(self.scenes.picture.theme)
    }
}
