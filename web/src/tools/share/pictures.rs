//! The pictures of the Share dialog.

use render_picture::{Captions, FigurePictures, Frames, plot_file};
use std::rc::Rc;
use view::tools::failover::Report;
use view::tools::{Content, FigureKind, ShareView, SharedFigure};
use view::{Lab, Page};
use view_player::choice::Theme;

/// The values on which the pictures depend.
#[derive(PartialEq)]
pub(super) struct Key {
    figure: SharedFigure,
    theme: Theme,
    captions: Captions,
    /// The report of a plot, as far as it has been computed.
    report: Option<Rc<Report>>,
}

impl Key {
    pub(super) fn of(view: &ShareView, page: &Page) -> Self {
        let mut report = None;
        if view.figure.kind == FigureKind::Plot
            && let Some(Content::Compare(_, Some(trials))) =
                page.drawer.as_ref().map(|it| &*it.content)
        {
            report = trials.study.as_ref().map(|study| Rc::clone(&study.report));
        }

        let captions = match view.has_captions {
            Some(true) => Captions::Story,
            Some(false) => Captions::Off,
            None => Captions::OfPlayer,
        };
        let figure = view.figure.clone();
        Self { figure, theme: view.theme, captions, report }
    }
}

/// The pictures of a figure.
pub(super) struct Pictures {
    pub(super) key: Key,
    /// The figure at rest, as SVG.
    pub(super) still: String,
    figure: FigurePictures,
}

impl PartialEq for Pictures {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Pictures {
    pub(super) fn new(key: Key, lab: &Lab) -> Self {
        let figure = FigurePictures::new(
            &key.figure.panels,
            key.figure.range(),
            key.theme,
            key.captions,
            |panels| key.figure.open(lab, panels),
        );
        let still = match &key.report {
            Some(report) => plot_file(report, key.theme, lab.player().language),
            None => figure.still(),
        };
        Self { key, still, figure }
    }

    pub(super) const fn can_move(&self) -> bool {
        self.figure.can_move()
    }

    /// The animated SVG, or the still one if the figure cannot move.
    pub(super) fn animation(&self) -> String {
        self.figure.animation().unwrap_or_else(|| self.still.clone())
    }

    pub(super) fn frames(&self) -> Option<Frames> {
        self.figure.frames()
    }

    pub(super) fn player_height(&self) -> u32 {
        self.figure.player_height()
    }
}
