//! Playing, and moving in time.

use super::pace::{MANUAL_SLOWER, QUIET_FASTER};
use crate::state::moment::EmbedMoment;
use crate::state::pace::Pace;
use crate::state::player::Player;
use crate::tools::algorithm::state::AlgorithmMsg;
use playback::Passage;
use sim::{Duration, Time};

impl Player {
    /// The factor by which a picture of this span plays slower than usual: a second per step in manual mode.
    #[must_use]
    pub fn slowdown_between(&self, from: Time, until: Time) -> f64 {
        if self.playback.is_manual_at(from) && self.playback.is_manual_at(until) {
            2.0 * MANUAL_SLOWER
        } else {
            1.0
        }
    }

    /// The factor by which an animation from this time plays slower than the run, unless its author chooses one.
    #[must_use]
    pub fn default_slowdown(&self, from: Time) -> f64 {
        if self.playback.is_manual_at(from) {
            Pace::default().default_slowdown()
        } else {
            self.pace.default_slowdown()
        }
    }

    /// Lets this many milliseconds of real time pass.
    pub fn tick(&mut self, ms: f64) {
        if self.playback.is_seeking() {
            let notice = self.playback.continue_seek();
            return self.notices.show_notice(notice);
        }
        if self.is_searching_line() {
            return self.send_to_algorithm(AlgorithmMsg::Continue);
        }
        self.algorithm.held_ms += ms;

        // An action that was impossible before may be possible by now.
        self.notices.tick(ms);
        if self.pace.is_hovered {
            return;
        }

        self.fit_speed();

        // A quiet stretch passes in usual steps, so that the event after it is seen from its beginning.
        for _ in 0..QUIET_FASTER {
            self.play_for(ms);
            if !self.pace.is_auto() || !self.is_quiet() {
                break;
            }
        }
    }

    /// Plays for this many milliseconds of real time.
    fn play_for(&mut self, ms: f64) {
        let passage = self.playback.passage().map(|passage| self.paced(passage));
        // A step of manual mode is short, and would pass too quickly to be seen.
        let ms = if self.playback.is_manual() { ms / MANUAL_SLOWER } else { ms };
        let passage = passage.map(|it| {
            if self.playback.is_manual() {
                Passage { length: Duration(it.length.0 * MANUAL_SLOWER as u64), ..it }
            } else {
                it
            }
        });
        let Some(time) = self.pace.tick(ms, self.playback.now(), passage) else { return };
        let time = self.not_beyond_end(time);
        let stops = self.playback.play_to(time, Pace::MAX_PER_TICK);
        if stops && !self.plays_whole_span() {
            self.pace.pause();
        }
        if let Some(notice) = self.playback.message_limit_notice() {
            self.pace.pause();
            self.notices.show_notice(Some(notice));
        }
        self.stop_or_loop_at_end();
    }

    /// The passage as the player takes it: one with several actions gets nearly twice the time, so that
    /// they are seen one after the other.
    fn paced(&self, passage: Passage) -> Passage {
        const SEVERAL: usize = 3;
        let actions = self.timeline().branch().script().actions.iter();
        let within = actions
            .filter(|timed| timed.at <= passage.until && passage.until < timed.at + passage.length);
        if within.count() < SEVERAL {
            passage
        } else {
            Passage { length: Duration(passage.length.0 / 15 * 8), ..passage }
        }
    }

    /// Starts a seek to a moment, and shows its note.
    pub fn go_to(&mut self, EmbedMoment { time, record }: EmbedMoment) {
        let notice = match record {
            Some(record) => self.playback.start_seek_within(time, record),
            None => self.playback.seek(playback::Destination::Time(time)),
        };
        self.notices.show_notice(notice);
        self.playback.show_note_at(time);
    }

    /// Goes to a moment, however far away that is.
    pub fn seek_at_once(&mut self, EmbedMoment { time, record }: EmbedMoment) {
        self.seek(time);
        let notice = self.playback.finish_seek();
        self.notices.show_notice(notice);
        if let Some(record) = record {
            self.playback.seek_within(time, record);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::msg::PlayerMsg;
    use crate::state::notice::Notice;
    use crate::text::words::Language;
    use crate::tools::list::ToolSet;
    use playback::RunNotice;
    use scenario::limits::MAX_RECORDS;

    /// Many messages in every millisecond.
    const BUSY: &str =
        "servers=25&seed=7&election.timeout=1ms..2ms&heartbeat=200us&network.latency=1ms..9ms";

    fn open(fragment: &str) -> Player {
        Player::open(fragment, Language::ENGLISH, ToolSet::all().toolbox)
    }

    #[test]
    fn what_is_far_off_is_reached_frame_by_frame() {
        let mut player = open(BUSY);
        player.dispatch(PlayerMsg::Seek(Time::ms(4_500)));
        let first = player.timeline().now();
        assert!(first < Time::ms(4_500), "{first:?}");
        assert!(player.is_moving());
        let mut frames = 0;
        while player.is_moving() {
            player.dispatch(PlayerMsg::Tick(16.0));
            frames += 1;
        }
        assert!(3 < frames, "{frames}");
        assert_eq!(player.timeline().now(), Time::ms(4_500));
    }

    #[test]
    #[ignore = "slow"]
    fn a_moment_beyond_the_record_limit_is_not_reached() {
        let mut player = open(BUSY);
        player.dispatch(PlayerMsg::Seek(Time::ms(86_400_000)));
        while player.is_moving() {
            player.dispatch(PlayerMsg::Tick(16.0));
        }
        assert!((MAX_RECORDS..MAX_RECORDS + 50_000).contains(&player.timeline().record()));
        assert!(matches!(player.notices.shown, Some(Notice::Run(RunNotice::TooFar))));
    }

    #[test]
    fn a_drag_past_the_edge_scrolls_to_both_ends_of_the_run() {
        let mut player = open("servers=3");
        player.dispatch(PlayerMsg::Seek(Time::ms(30_000)));
        while player.is_moving() {
            player.dispatch(PlayerMsg::Tick(16.0));
        }

        for (fraction, end) in [(-0.1, Time::ZERO), (0.1, Time::ms(30_000))] {
            for _ in 0..200 {
                let before = player.window.from;
                player.dispatch(PlayerMsg::SeekPastEdge(fraction));
                assert!(player.window.from.0.abs_diff(before.0) <= 240_000, "it does not jump");
                assert!(player.window.contains(player.playback.now()));
            }
            assert_eq!(player.playback.now(), end);
        }
    }

    #[test]
    fn whoever_asks_for_something_else_stays_where_it_came_to() {
        for msg in [PlayerMsg::PlayOrPause, PlayerMsg::StepBack, PlayerMsg::ToStart] {
            let mut player = open(BUSY);
            player.dispatch(PlayerMsg::Seek(Time::ms(60_000)));
            assert!(player.is_moving());
            player.dispatch(msg.clone());
            assert!(!player.is_moving(), "{msg:?}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_link_that_lies_far_off_is_compared_when_it_is_reached() {
        let mut player = open(BUSY);
        player.dispatch(PlayerMsg::Seek(Time::ms(2_500)));
        while player.is_moving() {
            player.dispatch(PlayerMsg::Tick(16.0));
        }
        let link = player.link().unwrap();
        let mut wrong = scenario::link::decode(&link).unwrap();
        wrong.digest ^= 1;
        for (link, differs) in [(scenario::link::decode(&link).unwrap(), false), (wrong, true)] {
            let mut player = open("");
            player.open_run(scenario::RunSource::Link(Box::new(link)));
            assert!(player.is_moving());
            assert!(player.notices.shown.is_none());
            while player.is_moving() {
                player.dispatch(PlayerMsg::Tick(16.0));
            }
            assert_eq!(player.notices.shown.is_some(), differs);
            assert_eq!(player.timeline().now(), Time::ms(2_500));
        }
    }
}
