//! The figure that is shared. The preview and every destination derive from it, so they cannot disagree.

use crate::state::lab::Lab;
use playback::Playback;
use scenario::{Scenario, Text, ViewOption};
use sim::Time;
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, figure_options};
use view_player::choice::{Panel, Tab, Tool};
use view_player::panel::range_title;
use view_player::tools::AlgorithmView;
use view_player::{EmbedMoment, pin_options, with_options};

/// The panels of a figure, from top to bottom.
const ORDER: [Panel; 6] = [
    Panel::Cluster,
    Panel::Tab(Tab::Roles),
    Panel::Timeline,
    Panel::Tab(Tab::Logs),
    Panel::Tab(Tab::Why),
    Panel::Tab(Tab::Lesson),
];

/// The part of a run that a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureKind {
    /// A range, of which the figure shows the end until it is played. It may be empty.
    Range {
        /// The start.
        from: Time,
        /// The end.
        until: EmbedMoment,
    },
    /// A lesson, from its first step.
    Lesson,
    /// A task with buttons, or a puzzle.
    Task,
    /// The plot of many runs.
    Plot,
}

/// A figure.
#[derive(Clone, Debug, PartialEq)]
pub struct SharedFigure {
    /// The part of the run that it shows.
    pub kind: FigureKind,
    /// The run's title, or else the events of the range; may be empty.
    pub title: String,
    /// The panels, from top to bottom.
    pub panels: Vec<Panel>,
    /// The fragment that opens its run.
    pub(super) link: String,
    /// The same run as a scenario.
    pub(super) scenario: Scenario,
    /// True if the link also has pins or the second run of a lesson, which the scenario cannot name.
    pub(super) needs_link: bool,
    /// The chosen line of the algorithm, which the link names and the scenario cannot.
    pub(super) line: Option<String>,
}

impl SharedFigure {
    pub(crate) fn of(lab: &Lab) -> Self {
        let own_run = own_run(lab);
        let playback = own_run.as_ref().unwrap_or(&lab.player.playback);
        let beginning =
            if lab.shared_beginning().is_some() { playback.first_fragment() } else { None };
        let scenario = match beginning.as_deref().map(scenario::open_built_in) {
            // The beginning of a goal lacks the author's attempt at it.
            Some(Ok(opened)) => Playback::open(opened.run).playback.scenario(),
            Some(Err(_)) | None => {
                reaching(lab.player.with_code(playback.scenario()), playback.now())
            }
        };
        let kind = kind(lab, &scenario);
        let panels = panels(lab, kind);

        let mut title = scenario.title.read(lab.player.language).to_owned();
        if let FigureKind::Range { from, until } = kind
            && title.is_empty()
            && from < until.time
        {
            title = range_title(playback.history(), from, until, lab.player.language);
        }

        let mut line = None;
        if panels.contains(&Panel::Algorithm) {
            line = AlgorithmView::of_picture(&lab.player)
                .and_then(|view| view.line_at_moment(&lab.player));
        }

        let link = match kind {
            FigureKind::Range { .. } => link(lab, playback, &panels),
            FigureKind::Lesson | FigureKind::Task => playback.first_fragment(),
            FigureKind::Plot => None,
        };
        let link = link.or_else(|| lab.shared_link().ok()).unwrap_or_default();
        let has_view_options = is_second_run(playback) || playback.chosen_pins().is_some();
        let needs_link = has_view_options && matches!(kind, FigureKind::Range { .. });
        let line = line.map(|line| line.to_string());
        Self { kind, title, panels, link, scenario, needs_link, line }
    }

    /// The text of its scenario.
    #[must_use]
    pub fn text(&self) -> String {
        scenario::print(&self.scenario)
    }

    /// The range, unless it is empty or the figure has none.
    #[must_use]
    pub fn range(&self) -> Option<(Time, EmbedMoment)> {
        match self.kind {
            FigureKind::Range { from, until } if from < until.time => Some((from, until)),
            FigureKind::Range { .. } | FigureKind::Lesson | FigureKind::Task | FigureKind::Plot => {
                None
            }
        }
    }

    /// The attributes of its element, and the options of its code block.
    pub(super) fn attributes(&self) -> Vec<(&'static str, String)> {
        self.attributes_with(&self.panels)
    }

    fn attributes_with(&self, panels: &[Panel]) -> Vec<(&'static str, String)> {
        let names: Vec<&str> = panels.iter().map(|panel| panel.id()).collect();
        let panels = ("panels", names.join(","));
        let speed = ("speed", "auto".to_owned());

        match self.kind {
            FigureKind::Range { from, until } if from < until.time => {
                vec![panels, ("from", from.to_string()), ("end", until.to_string())]
            }
            FigureKind::Range { until, .. } => vec![panels, ("start", until.to_string()), speed],
            FigureKind::Lesson => vec![panels, speed],
            FigureKind::Task | FigureKind::Plot => Vec::new(),
        }
    }

    /// The fragment that shows it in a frame.
    pub(super) fn fragment(&self) -> String {
        if matches!(self.kind, FigureKind::Task | FigureKind::Plot) {
            return self.link.clone();
        }
        let from = self.range().map(|(from, _)| from);
        with_options(self.link.clone(), &figure_options(&self.panels, from, None))
    }

    /// The figure that its reader gets, but with these panels.
    #[must_use]
    pub fn open(&self, lab: &Lab, panels: &[Panel]) -> Figure {
        let mut options = EmbedOptions::default();
        for (name, value) in self.attributes_with(panels) {
            let result = options.set(name, &value);
            debug_assert_eq!(result, Ok(()), "{name}={value}");
        }

        // A copy of the lab's player has reached the moment already, and can run user code.
        let mut player = lab.player.for_picture();
        match self.kind {
            FigureKind::Lesson | FigureKind::Task => player.open_fragment(&self.link),
            FigureKind::Range { .. } | FigureKind::Plot => {
                if let Some(run) = own_run(lab) {
                    player.replace(run);
                }
            }
        }

        let mut figure = Figure::around(player, &lab.address, &self.link, options);
        figure.player_mut().playback.finish_seek();
        figure
    }
}

/// The run of a figure, if it is not the lab's: the edited table, or the branch on screen without the lesson, the
/// task or the comparison that is about another one.
fn own_run(lab: &Lab) -> Option<Playback> {
    if let Some(run) = lab.edited_run() {
        return Some(run);
    }

    let playback = &lab.player.playback;
    let lesson = playback.lesson();
    let is_course = lesson.is_some_and(|lesson| lesson.name.is_some());
    let tells_of_both = lesson.is_some_and(|lesson| lesson.first_note_of_second_run().is_some());
    let is_other_run = is_second_run(playback) && !tells_of_both;
    let is_attempt = lab.is_task() && !lab.shares_beginning();
    let has_left_course = is_course && playback.lesson_is_left();
    if lab.player.code().is_some() || !(is_other_run || is_attempt || has_left_course) {
        return None;
    }

    let title = if is_course { Text::default() } else { playback.scenario().title };
    let mut run = playback.shown_run(title);
    run.set_pins(playback.pins());
    Some(run)
}

/// A scenario that lasts at least until this time, unless its author has chosen its end.
pub(super) fn reaching(mut scenario: Scenario, time: Time) -> Scenario {
    if scenario.end == scenario.default_end() {
        scenario.end = scenario.end.max(time);
    }
    scenario
}

fn is_second_run(playback: &Playback) -> bool {
    playback.pair().is_some_and(|pair| pair.is_changed)
}

fn kind(lab: &Lab, scenario: &Scenario) -> FigureKind {
    let trials = &lab.compare.trials;
    if lab.drawer.tool == Some(Tool::Compare) && trials.origin.is_none() && !trials.words.is_empty()
    {
        return FigureKind::Plot;
    }
    if lab.editor.is_some() {
        return FigureKind::Range { from: Time::ZERO, until: EmbedMoment::default() };
    }
    if lab.player.code().is_none() && (scenario.is_interactive() || scenario.is_puzzle()) {
        return FigureKind::Task;
    }
    if lab.shared_beginning().is_some() {
        return FigureKind::Lesson;
    }

    let until = lab.player.exact_moment();
    let from = lab.share.from.unwrap_or_else(|| lab.range_start());
    FigureKind::Range { from: from.min(until.time), until }
}

/// The link to this moment, with the view options that a player shows.
fn link(lab: &Lab, playback: &Playback, panels: &[Panel]) -> Option<String> {
    let mut words = pin_options(playback);
    if is_second_run(playback) {
        words.push(ViewOption::SecondRun.name().to_owned());
    }
    if panels.contains(&Panel::Algorithm) {
        words.extend(lab.player.algorithm_option());
    }
    Some(with_options(playback.link().ok()?, &words))
}

fn panels(lab: &Lab, kind: FigureKind) -> Vec<Panel> {
    let [cluster, logs, lesson] = [Panel::Cluster, Panel::Tab(Tab::Logs), Panel::Tab(Tab::Lesson)];
    if kind == FigureKind::Task {
        return vec![Panel::Stage];
    }
    if let Some(panels) = &lab.share.panels {
        return panels.clone();
    }

    // The stage has a step's note as its caption.
    let has_stage = lab.fits_stage();
    if kind == FigureKind::Lesson {
        return if has_stage { vec![Panel::Stage, lesson] } else { vec![cluster, logs, lesson] };
    }
    if lab.player.algorithm_choice().is_some() && lab.player.algorithm_option().is_some() {
        return vec![Panel::Algorithm, logs];
    }
    if lab.is_at_step() {
        return if has_stage { vec![Panel::Stage] } else { vec![cluster, logs, lesson] };
    }

    let offered = offered_panels(lab, &[]);
    let mut preferred = lab.share.preferences.panels.clone().unwrap_or_default();
    preferred.retain(|panel| offered.contains(panel));
    if preferred.is_empty() { vec![cluster, logs] } else { preferred }
}

/// The panels to choose from, with those that are `chosen`.
pub(super) fn offered_panels(lab: &Lab, chosen: &[Panel]) -> Vec<Panel> {
    let has_notes = lab.player.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
    let has_algorithm =
        lab.player.algorithm_option().is_some() || chosen.contains(&Panel::Algorithm);
    let servers = lab.player.timeline().world().servers().len();

    let mut panels = Vec::new();
    if servers <= view_player::stage::StageSize::MAX_COLUMNS {
        panels.push(Panel::Stage);
    }
    for panel in ORDER {
        match panel {
            Panel::Tab(Tab::Lesson) if !has_notes || lab.player.playback.lesson_is_left() => {}
            Panel::Tab(Tab::Why) if has_algorithm && !chosen.contains(&panel) => {
                panels.push(Panel::Algorithm);
            }
            Panel::Cluster
            | Panel::Timeline
            | Panel::Tab(_)
            | Panel::Stage
            | Panel::Algorithm
            | Panel::Tool(_) => panels.push(panel),
        }
    }

    let others: Vec<Panel> = chosen.iter().copied().filter(|it| !panels.contains(it)).collect();
    panels.extend(others);
    panels
}

/// The panels with this one, or without it. The stage and the cluster replace each other, and one panel always stays.
pub(super) fn toggled(mut panels: Vec<Panel>, panel: Panel) -> Vec<Panel> {
    if panels == [panel] {
        return panels;
    }

    let was_chosen = panels.contains(&panel);
    panels.retain(|other| other.lab_counterpart() != panel.lab_counterpart());
    if !was_chosen {
        panels.push(panel);
    }

    panels.sort_by_key(|panel| ORDER.iter().position(|it| *it == panel.lab_counterpart()));
    panels
}
