//! The pictures of the figure that Share offers. They are drawn from the player that a reader would get.

use crate::frames::{Frame, Frames};
use crate::pace::{AnimationRange, Speed};
use crate::responsive::player_height;
use crate::scenes::Scenes;
use crate::{Picture, description, palette};
use sim::Time;
use view_figure::Figure;
use view_player::EmbedMoment;
use view_player::choice::{Panel, Tab, Theme};

/// The text below the panels of a figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Captions {
    /// None.
    Off,
    /// That of the figure's player.
    OfPlayer,
    /// The last event before that, because the reader of a picture cannot step through the run.
    Story,
}

/// A figure as pictures.
pub struct FigurePictures {
    figure: Figure,
    picture: Picture,
    /// None if the figure has no range, or shows the algorithm, which cannot move.
    range: Option<AnimationRange>,
}

impl FigurePictures {
    /// Prepares the pictures of a figure that was made in `lab`.
    ///
    /// `open` makes the figure with the given panels.
    #[must_use]
    pub fn new(
        chosen: &[Panel],
        range: Option<(Time, EmbedMoment)>,
        theme: Theme,
        captions: Captions,
        open: impl FnOnce(&[Panel]) -> Figure,
    ) -> Self {
        let why = Panel::Tab(Tab::Why);
        let has = |panel| chosen.contains(&panel);
        let has_algorithm = has(Panel::Algorithm);

        // The stage has a sentence of its own.
        let needs_caption = !has(Panel::Stage) || has(why) || has(Panel::Tab(Tab::Lesson));
        let has_caption = needs_caption && !has_algorithm && captions != Captions::Off;
        let mut panels = chosen.to_vec();
        panels.retain(|panel| Picture::supports(*panel) && *panel != why);
        if has_caption {
            panels.push(why);
        }

        // A player has the story only with Why.
        let mut of_figure = chosen.to_vec();
        if has_caption && captions == Captions::Story && !chosen.contains(&why) {
            of_figure.push(why);
        }

        let range = if has_algorithm { None } else { range };
        Self {
            figure: open(&of_figure),
            picture: Picture { panels, theme, ..Picture::default() },
            range: range.map(|(from, until)| AnimationRange { from, until, speed: Speed::Fit }),
        }
    }

    /// True if it has an animation and frames.
    #[must_use]
    pub const fn can_move(&self) -> bool {
        self.range.is_some()
    }

    /// The figure at rest, as SVG: the last frame of its animation.
    #[must_use]
    pub fn still(&self) -> String {
        let player = self.figure.player();
        let picture = &self.picture;
        let stage = player.stage.size;
        let svg = if picture.panels.contains(&Panel::Algorithm) {
            picture.still(player, stage)
        } else {
            let scenes = Scenes::new(picture, player, player.exact_moment(), stage, true);
            Frame::of(&scenes).to_svg(&scenes, &description(&scenes.player, &scenes.run_view()))
        };
        palette::themed(svg, picture.theme)
    }

    /// The animated SVG; none if the figure cannot move.
    #[must_use]
    pub fn animation(&self) -> Option<String> {
        Some(self.picture.animation(
            self.figure.player(),
            self.range?,
            self.figure.player().stage.size,
        ))
    }

    /// The frames of its GIF; none if the figure cannot move.
    #[must_use]
    pub fn frames(&self) -> Option<Frames> {
        Some(Frames::new(
            &self.picture,
            self.figure.player(),
            self.range?,
            self.figure.player().stage.size,
        ))
    }

    /// The height in pixels of a frame that holds the whole player, at any width.
    #[must_use]
    pub fn player_height(&self) -> u32 {
        player_height(&self.figure)
    }
}
