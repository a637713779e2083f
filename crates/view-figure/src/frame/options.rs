//! The beginning of a figure, the later changes of its options, and its link to the full playground.

use super::state::{Frame, Opened, Task};
use scenario::Attempt;
use sim::Time;
use view_player::panel::range_title;
use view_player::tools::{AlgorithmMsg, Purpose};
use view_player::{EmbedMoment, Player, PlayerMsg};

impl Frame {
    /// Shows another run in the same frame: from its own moment, paused.
    pub(super) fn open(&mut self, player: &mut Player, fragment: &str) {
        let mut options = self.author_options.clone();
        for name in ["start", "from", "end", "line", "autoplay"] {
            options.unset(name);
        }

        *self = Self::new(core::mem::take(&mut self.address), fragment, options);
        player.open_fragment(fragment);
        self.begin(player);
    }

    /// Starts a run that has just been opened as the options ask: at a moment, playing or not.
    pub(crate) fn begin(&mut self, player: &mut Player) {
        let (time, record) = player.playback.destination();
        self.opened = Opened {
            revision: player.revision,
            moment: EmbedMoment { time, record: Some(record) },
            end: player.outcome_time(),
            has_requests: player.has_requests(),
            hides_writes: self.fragment.starts_with("scenario/") && player.awaits_requests(),
        };

        let attempt = player.playback.lesson().and_then(|lesson| Attempt::start(&lesson.scenario));
        self.task = attempt.map(|attempt| {
            Box::new(Task {
                first_attempt: attempt.clone(),
                attempt,
                is_stuck: false,
                has_restarted: false,
                lost_write: None,
            })
        });
        player.clip = None;
        self.apply_options(player);
        if player.notices.open_error().is_some() {
            return player.pace.pause();
        }

        if let Some(speed) = self.options.speed {
            player.pace.choose_speed(speed);
        }
        if self.options.has_algorithm() {
            player.story.wants_records = Some(true);
        }
        self.go_to_start(player);
        player.plan_stage();
        self.go_to_line(player);

        if self.options.autoplay {
            player.pace.play();
        } else {
            player.pace.pause();
        }
        player.scroll_window_to_now();
        self.update_link(player);
    }

    /// Goes to the moment that the options ask for, if they ask for one.
    fn go_to_start(&self, player: &mut Player) {
        let options = &self.options;
        let shows_outcome =
            (options.shows_outcome && !options.autoplay) || self.defaults_to_outcome();

        if shows_outcome {
            let end = options.end.unwrap_or(EmbedMoment::at(self.opened.end));
            let actions = player.timeline().branch().script().actions.len();
            player.clip.get_or_insert_default().outcome = Some((end.time, actions));
            player.go_to(end);
        } else if let Some(start) = options.start {
            player.go_to(start);
        }
    }

    /// Searches for the algorithm's line that the options name, if they name one.
    fn go_to_line(&self, player: &mut Player) {
        if self.options.line.is_empty() {
            return;
        }

        let has_start = self.options.start.is_some();
        let purpose = if has_start { Purpose::OpenFromStart } else { Purpose::OpenAnywhere };
        player.handle(PlayerMsg::Algorithm(AlgorithmMsg::Find(self.options.line.clone(), purpose)));
    }

    /// Changes an option, or without a value gives it its default. The value was found valid before.
    pub(super) fn set_option(&mut self, player: &mut Player, name: &str, value: Option<&str>) {
        let had_algorithm = self.options.has_algorithm();
        match value {
            Some(value) => drop(self.author_options.set(name, value)),
            None => self.author_options.unset(name),
        }
        if name == "end" {
            self.moved_end = None;
        }
        player.clip.get_or_insert_default().fitted = None;
        self.apply_options(player);

        player.language = self.options.language.unwrap_or(player.language);
        if self.options.has_algorithm() != had_algorithm {
            player.story.wants_records = Some(self.options.has_algorithm());
        }

        // The reader may have chosen another speed or moment since, which any other option leaves alone.
        if matches!(name, "speed" | "from") {
            match self.author_options.speed.or(self.options.speed) {
                Some(speed) => player.pace.choose_speed(speed),
                None => player.pace.reset_speed(),
            }
        }
        if name == "line" && !self.options.line.is_empty() {
            player.go_to(self.opened.moment);
            self.go_to_start(player);
            self.go_to_line(player);
        }
        player.plan_stage();
        player.scroll_window_to_now();
        self.update_range_title(player);
    }

    /// Pauses for a reader who prefers reduced motion. A figure that would show an empty cluster, or that
    /// has no controls to continue with, shows its outcome instead; Play then starts it again.
    pub(super) fn reduce_motion(&mut self, player: &mut Player) {
        player.pace.pause();
        player.clip.get_or_insert_default().outcome = None;

        let is_empty = player.playback.now() == Time::ZERO;
        if self.options.line.is_empty() && (is_empty || !self.options.has_controls) {
            let end = self.options.end().unwrap_or(self.opened.end);
            self.moved_end = Some(end);
            self.apply_options(player);
            player.seek(end.max(player.playback.now()));
            player.scroll_window_to_now();
        }
    }

    /// Updates the link to the full playground.
    pub(super) fn update_link(&mut self, player: &mut Player) {
        self.link = player.playback.fragment();
        if let Some(word) = player.algorithm_option() {
            self.link = format!("{};{word}", self.link);
        }
        self.update_range_title(player);
    }

    /// Names a range after its events, until the reader changes the run.
    fn update_range_title(&self, player: &mut Player) {
        if self.opened.revision != player.revision {
            return;
        }

        let title = match self.options.from.zip(self.options.end) {
            Some((from, end)) => range_title(player.playback.history(), from, end, player.language),
            None => String::new(),
        };
        player.clip.get_or_insert_default().title = title;
    }
}
