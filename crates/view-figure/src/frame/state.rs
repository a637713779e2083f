//! The state of a frame, and the options that follow from it.

use crate::embed::EmbedOptions;
use scenario::Attempt;
use sim::Time;
use view_player::choice::{Panel, Tab, Tool};
use view_player::{
    AtEnd, EmbedMoment, HeadlineRoom, LostWrite, Player, Span, Speed, StageSubject, Surroundings,
    Turn,
};

/// Everything of a figure but its player.
#[derive(Clone, Debug, Default)]
pub struct Frame {
    /// The options in force, which [`Frame::apply_options`] computes from the other fields.
    pub(crate) options: EmbedOptions,
    /// The options as the author wrote them.
    pub(crate) author_options: EmbedOptions,
    /// The address of the full playground, without a fragment.
    pub(crate) address: String,
    /// The run that Start again opens.
    pub(crate) fragment: String,
    pub(crate) opened: Opened,
    /// The task, if the run has buttons.
    pub(crate) task: Option<Box<Task>>,
    /// The time of the reader's last action, if that has moved the end.
    pub(crate) acted_at: Option<Time>,
    /// The end that replaces the author's: after the reader's action, or as the still frame under reduced motion.
    pub(crate) moved_end: Option<Time>,
    /// The link to this moment for the full playground.
    pub(crate) link: String,
}

/// The facts about a run as it was opened, on which the defaults of options depend.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Opened {
    /// The revision of the undo history, which each change of the run raises.
    pub(crate) revision: u64,
    /// The run's own opening moment.
    pub(crate) moment: EmbedMoment,
    /// The time at which the run shows its outcome.
    pub(crate) end: Time,
    /// True if clients send requests.
    pub(crate) has_requests: bool,
    /// True if it is a scenario that opens before all of those.
    pub(crate) hides_writes: bool,
}

/// A task that is played by its buttons.
#[derive(Clone, Debug)]
pub(crate) struct Task {
    /// The task at the end of the current turn.
    pub(crate) attempt: Attempt,
    /// The task at its start, from which a click after a win continues.
    pub(crate) first_attempt: Attempt,
    /// True if no few further clicks win it.
    pub(crate) is_stuck: bool,
    /// True if the last click came after a win, and so started from the beginning.
    pub(crate) has_restarted: bool,
    /// The first write that the current turn removes from a log.
    pub(crate) lost_write: Option<LostWrite>,
}

impl Frame {
    /// The frame of a run that is about to begin.
    pub(crate) fn new(address: String, fragment: &str, options: EmbedOptions) -> Self {
        Self {
            options: options.clone(),
            author_options: options,
            address,
            fragment: fragment.to_owned(),
            ..Self::default()
        }
    }

    /// The options in force.
    #[must_use]
    pub const fn options(&self) -> &EmbedOptions {
        &self.options
    }

    /// The address of the full playground, without a fragment.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The tool of the lab among the panels.
    #[must_use]
    pub fn tool(&self) -> Option<Tool> {
        self.options.panels.iter().find_map(|panel| match panel {
            Panel::Tool(tool) => Some(*tool),
            Panel::Cluster | Panel::Timeline | Panel::Tab(_) | Panel::Stage | Panel::Algorithm => {
                None
            }
        })
    }

    /// The task at the end of its current turn, if the run has buttons.
    #[must_use]
    pub fn attempt(&self) -> Option<&Attempt> {
        self.task.as_ref().map(|task| &task.attempt)
    }

    /// The task to which the next click applies. After a win that is its start, and none until the turn has played out.
    pub(crate) fn clickable_attempt(&self, player: &Player) -> Option<&Attempt> {
        let Task { attempt, first_attempt, .. } = &**self.task.as_ref()?;
        if attempt.won_after.is_none() {
            return Some(attempt);
        }
        if player.playback.now() < attempt.world().now() { None } else { Some(first_attempt) }
    }

    /// The panels, each by the name of the lab's panel whose place it takes.
    #[must_use]
    pub fn panels(&self, player: &Player) -> Vec<Panel> {
        let mut panels: Vec<_> =
            self.options.panels.iter().map(|panel| panel.lab_counterpart()).collect();
        let has_table = !player.timeline().world().settings().start.is_empty();
        if (has_table && !self.options.names_panels) || self.shows_writes() {
            panels.push(Panel::Tab(Tab::Logs));
        }
        panels
    }

    /// True if the logs are added to the default panel, so that the run's writes show.
    const fn shows_writes(&self) -> bool {
        self.opened.has_requests && self.options.has_auto_height && !self.options.names_panels
    }

    /// True if it opens at the outcome although no option asks for that, because its logs would be empty.
    pub(crate) const fn defaults_to_outcome(&self) -> bool {
        let EmbedOptions { start, shows_outcome, autoplay, line, .. } = &self.options;
        let has_moment = start.is_some() || *shows_outcome || *autoplay || !line.is_empty();
        self.opened.hides_writes && self.shows_writes() && !has_moment
    }

    /// Computes the options in force, and confines the player to them.
    pub(crate) fn apply_options(&mut self, player: &mut Player) {
        self.options = self.derive_options();
        player.clip.get_or_insert_default().span = self.span();
        player.stage.subject = self.stage_subject();

        let has_stage = self.options.has_stage();
        player.set_surroundings(Surroundings {
            has_why: self.options.has_why(),
            has_room_for_story: false,
            has_logs: self.panels(player).contains(&Panel::Tab(Tab::Logs)),
            has_lesson: self.options.panels.contains(&Panel::Tab(Tab::Lesson)),
            headline: if has_stage { HeadlineRoom::Caption } else { HeadlineRoom::Line },
        });
    }

    /// The author's options, but for those that a task or the reader's action decides.
    fn derive_options(&self) -> EmbedOptions {
        let mut options = self.author_options.clone();
        if let Some(attempt) = self.attempt() {
            return options_of_task(options, attempt);
        }

        if let Some(from) = options.from {
            options.start = Some(EmbedMoment::at(from));
            options.shows_outcome = true;
        }
        if options.loops || options.from.is_some() {
            options.end.get_or_insert(EmbedMoment::at(self.opened.end));
        }
        options.speed = options.speed();
        options.end = self.moved_end.map(EmbedMoment::at).or(options.end);
        if self.acted_at.is_some() {
            options.loops = false;
            options.speed = Some(Speed::Fit);
        }
        options
    }

    fn span(&self) -> Span {
        let start = self.options.start().unwrap_or(Time::ZERO);
        let is_fitted = self.options.speed == Some(Speed::Fit);
        let at_end = if self.task.is_some() {
            AtEnd::Wait
        } else if self.options.loops {
            AtEnd::Loop
        } else {
            AtEnd::Pause
        };

        Span {
            start,
            end: self.options.end,
            at_end,
            fit_from: if is_fitted { Some(self.acted_at.unwrap_or(start)) } else { None },
            passes_violations: self.task.is_some()
                || self.author_options.speed() == Some(Speed::Fit),
        }
    }

    fn stage_subject(&self) -> StageSubject {
        if !self.options.has_stage() {
            return StageSubject::Nothing;
        }

        match &self.task {
            Some(task) => StageSubject::Task(Turn {
                task_start: task.attempt.goal.moment.at,
                start: self.acted_at,
                lost_write: task.lost_write.clone(),
            }),
            None => StageSubject::Run,
        }
    }
}

fn options_of_task(author: EmbedOptions, attempt: &Attempt) -> EmbedOptions {
    let panels = if author.names_panels { author.panels } else { vec![Panel::Stage] };
    EmbedOptions {
        panels,
        names_panels: true,
        has_controls: false,
        is_readonly: true,
        autoplay: false,
        loops: false,
        start: Some(EmbedMoment::at(attempt.goal.moment.at)),
        shows_outcome: false,
        line: String::new(),
        from: None,
        end: Some(EmbedMoment::at(attempt.world().now())),
        speed: author.speed.or(Some(Speed::Fit)),
        ..author
    }
}
