//! The contents of the Share dialog.

use super::exports::Exports;
use super::figure::{FigureKind, SharedFigure, offered_panels, reaching};
use super::range::RangeView;
use super::state::Destination;
use crate::state::lab::Lab;
use playback::clock::clock;
use scenario::text;
use view_player::choice::{Panel, Theme};

/// The contents of the Share dialog.
#[derive(Clone, Debug, PartialEq)]
pub struct ShareView {
    /// The figure.
    pub figure: SharedFigure,
    /// The text in the title's field; none if the run cannot be renamed.
    pub typed_title: Option<String>,
    /// The panels to choose from; empty if the figure has no choice.
    pub panels: Vec<Panel>,
    /// The range, if the figure has one to choose.
    pub range: Option<RangeView>,
    /// The destinations to choose from.
    pub destinations: Vec<Destination>,
    /// The chosen destination.
    pub destination: Destination,
    /// The colours of the figure at that destination.
    pub theme: Theme,
    /// The colours to choose from; empty for a player, which follows its page.
    pub themes: &'static [Theme],
    /// True if the picture has a caption; none if that is no choice.
    pub has_captions: Option<bool>,
    /// The run in each form.
    pub exports: Exports,
    /// The run as a scenario.
    pub text: String,
    /// The moment at which the link opens, in a sentence.
    pub opening_text: String,
    /// True if the link leads to the beginning of the open lesson; none if that is no choice.
    pub is_from_start: Option<bool>,
    /// True if the link opens in the lab; none if the stage cannot show the run.
    pub in_lab: Option<bool>,
    /// True if the scenario editor has changes that the link lacks.
    pub has_draft: bool,
    /// True if the link offers Watch what happened.
    pub has_walkthrough: bool,
    /// The name of the open lesson, if it is a built-in one on its own run.
    pub lesson: Option<&'static str>,
}

impl ShareView {
    pub(crate) fn of(lab: &Lab) -> Self {
        let has_beginning = lab.editor.is_none()
            && !lab.is_asking()
            && lab.player.playback.first_fragment().is_some();
        let has_screens = lab.fits_stage() && !lab.is_task();
        let is_on_user_run = !lab.player.playback.lesson_is_left()
            && lab.player.code().is_none()
            && lab.editor.is_none();
        let lesson =
            if is_on_user_run { lab.player.playback.lesson().and_then(|it| it.name) } else { None };
        let draft = lab.scenario.draft.as_ref();

        let figure = SharedFigure::of(lab);
        let exports = Exports::of(lab, &figure);
        let destinations = destinations(lab, &figure);
        let destination = destination(lab, &destinations, &exports);

        let themes = themes(destination, figure.kind);

        let has_panels = matches!(figure.kind, FigureKind::Range { .. } | FigureKind::Lesson);
        let has_caption_choice =
            has_panels && destination.is_picture() && !figure.panels.contains(&Panel::Algorithm);
        let can_rename = has_panels && lesson.is_none() && lab.editor.is_none();
        let range = match figure.kind {
            FigureKind::Range { from, until } if lab.editor.is_none() => {
                RangeView::of(lab, from, until.time)
            }
            FigureKind::Range { .. } | FigureKind::Lesson | FigureKind::Task | FigureKind::Plot => {
                None
            }
        };

        Self {
            typed_title: if can_rename { Some(typed_title(lab, &figure)) } else { None },
            panels: if has_panels { offered_panels(lab, &figure.panels) } else { Vec::new() },
            range,
            destinations,
            destination,
            theme: theme(lab, destination, themes),
            themes,
            has_captions: if has_caption_choice {
                Some(!lab.share.preferences.hides_captions)
            } else {
                None
            },
            text: lab.scenario.text_of(&reaching(lab.scenario(), lab.player.playback.now())),
            opening_text: opening(lab, figure.kind),
            figure,
            exports,
            is_from_start: if has_beginning { Some(lab.shares_beginning()) } else { None },
            in_lab: if has_screens { Some(lab.shares_lab()) } else { None },
            has_draft: draft.is_some_and(|it| !it.is_applied || it.is_outdated),
            has_walkthrough: lab.has_walkthrough(),
            lesson,
        }
    }
}

fn typed_title(lab: &Lab, figure: &SharedFigure) -> String {
    let title = || figure.scenario.title.read(lab.player.language).to_owned();
    lab.share.typed_title.clone().unwrap_or_else(title)
}

/// The destinations of a figure. A player has no engine for user code, and does not plot.
fn destinations(lab: &Lab, figure: &SharedFigure) -> Vec<Destination> {
    let has_player = lab.player.code().is_none() && figure.kind != FigureKind::Plot;
    Destination::ALL.into_iter().filter(|it| has_player || !it.is_live()).collect()
}

fn destination(lab: &Lab, offered: &[Destination], exports: &Exports) -> Destination {
    let default = if exports.is_local() { Destination::Slides } else { Destination::Web };
    let wanted = lab.share.preferences.destination.unwrap_or(default);
    if offered.contains(&wanted) { wanted } else { Destination::Slides }
}

/// The colours that a picture can have. Only the SVG of a run can follow its reader's preference.
fn themes(destination: Destination, kind: FigureKind) -> &'static [Theme] {
    match destination {
        Destination::Readme if kind != FigureKind::Plot => {
            &[Theme::System, Theme::Light, Theme::Dark]
        }
        Destination::Readme | Destination::Slides => &[Theme::Light, Theme::Dark],
        Destination::Web | Destination::Wiki | Destination::Docs | Destination::File => &[],
    }
}

fn theme(lab: &Lab, destination: Destination, offered: &[Theme]) -> Theme {
    let default = if destination == Destination::Readme { Theme::System } else { lab.theme };
    let wanted = lab.share.preferences.theme.unwrap_or(default);
    match offered.first() {
        Some(_) if offered.contains(&wanted) => wanted,
        Some(first) => *first,
        None => lab.theme,
    }
}

/// The sentence about the place at which the link opens.
fn opening(lab: &Lab, kind: FigureKind) -> String {
    let language = lab.player.language;
    if kind == FigureKind::Plot {
        return text!(language, "share-opens-plot").to_owned();
    }

    let has_moment = lab.shared_beginning().is_none() && lab.editor.is_none();
    let clock = clock(lab.player.timeline().now());

    match (has_moment, lab.is_task()) {
        (true, true) => text!(language, "share-opens-task-at", clock = clock),
        (true, false) => text!(language, "share-opens-at", clock = clock),
        (false, true) => text!(language, "share-opens-task").to_owned(),
        (false, false) => text!(language, "share-opens-first").to_owned(),
    }
}
