//! Random clusters, and the moments at which a rule that is off would have decided.

use crate::faults::{Fault, Share};
use crate::judge::{Failure, Found, Played, Wanted};
use crate::random::action::restartable;
use crate::random::attempt::{Attempt, LENGTH};
use crate::random::coverage::Reached;
use crate::random::probe::probe;
use crate::random::recipe::Recipe;
use crate::random::rng::Rng;
use crate::random::schedule::{self, Schedule};
use crate::random::theme::{self, Theme};
use crate::shrink::Past;
use alloc::vec::Vec;
use raft::Term;
use sim::{Act, LinkAct, Property, Script, ServerAct, Span, Time};

/// The maximum number of moments to resume from.
const MAX_MOMENTS: usize = 64;

/// The source of random runs.
#[derive(Clone, Debug)]
pub(crate) struct Generator {
    wanted: Wanted,
    /// The run from whose end each one continues; none if each starts from scratch.
    pub(crate) begin: Option<Attempt>,
    rng: Rng,
    /// Runs up to moments at which a disabled rule would have fired. Most runs resume from one.
    moments: Vec<(Attempt, Theme)>,
    /// The place of the moment that the next one replaces.
    oldest: usize,
    pub(crate) reached: Reached,
    /// The last script for a user server, and its highest term while faults lasted.
    pub(crate) last: Option<(Script, Term)>,
    /// True if a user server reached a limit in the last run.
    pub(crate) is_at_limit: bool,
}

impl Generator {
    pub(crate) const fn new(wanted: Wanted, seed: u64) -> Self {
        let rng = Rng::new(seed);
        let reached = Reached::NONE;
        Self {
            wanted,
            begin: None,
            rng,
            moments: Vec::new(),
            oldest: 0,
            reached,
            last: None,
            is_at_limit: false,
        }
    }

    /// Continues with other random values.
    pub(crate) const fn reseed(&mut self, seed: u64) {
        self.rng = Rng::new(seed);
    }

    /// The part that every run has in common; none if each starts from scratch.
    pub(crate) fn past(&self) -> Option<Past> {
        let begin = self.begin.as_ref()?;
        Some((begin.script.acts.len(), begin.run.world().now()))
    }

    /// Plays a random run until it violates a wanted property, or ends.
    pub(crate) fn play(&mut self, played: &mut Played) -> Option<Found> {
        if self.wanted.settings.own.is_some() {
            return self.play_user_server(played);
        }

        let resumes = !self.moments.is_empty() && !self.rng.once_in(4);
        let place = if resumes { self.rng.below(self.moments.len()) } else { usize::MAX };
        let (mut attempt, theme, awaits_agreement) = match self.moments.get(place) {
            Some((attempt, theme)) => (attempt.clone(), *theme, false),
            None => self.fresh(),
        };
        let records = attempt.records;
        played.worlds += 1;

        // The exhaustive search starts with a recovery too.
        if !resumes && attempt.target.is_some() && self.rng.once_in(2) {
            heal(&mut attempt);
        }
        if !resumes && self.rng.once_in(2) {
            let mix = self.wanted.mix;
            let rng = &mut self.rng;
            Recipe { attempt: &mut attempt, mix, rng }.follow(theme, awaits_agreement);
        }
        self.inject_faults(&mut attempt, theme);
        self.reached = self.reached.or(Reached::in_world(attempt.run.world()));

        if awaits_agreement {
            heal(&mut attempt);
            // The length of a run is known before it is played, closely enough for a slice of work.
            played.records += attempt.records - records + 1_000;
            return attempt.wait_for_agreement();
        }

        attempt.play(attempt.end);
        played.records += attempt.records - records;
        attempt.found()
    }

    /// Plays a schedule of short terms or random faults, and then checks progress.
    fn play_user_server(&mut self, played: &mut Played) -> Option<Found> {
        self.wanted.mix = self.wanted.mix.with(Fault::Members, Share::Never);
        let Wanted { mut settings, property, varies_settings, mix } = self.wanted;
        let (mut attempt, theme, awaits_agreement) = self.fresh();
        let records = attempt.records;

        if !self.rng.once_in(3) {
            if varies_settings && self.begin.is_none() {
                schedule::configure(&mut settings, &mut self.rng);
                attempt = Attempt::new(Script { settings, ..attempt.script }, property);
            }
            Schedule::play(&mut attempt, mix, &mut self.rng);
        } else {
            if self.rng.once_in(2) {
                Recipe { attempt: &mut attempt, mix, rng: &mut self.rng }.follow(theme, false);
            }
            self.inject_faults(&mut attempt, theme);
        }

        let terms = attempt.run.world().servers().iter().map(|server| server.node().current_term());
        let term = terms.max().unwrap_or_default();
        if attempt.run.world().settings().is_timely() && (property.is_none() || awaits_agreement) {
            let mut running = attempt.run.world().all();
            let leaves_bare_majority = mix.has(Fault::Crashes) && self.rng.once_in(2);
            for _ in 0..if leaves_bare_majority { running.len() - running.majority() } else { 0 } {
                running.remove(running.iter().nth(self.rng.below(running.len()))?);
            }
            probe(&mut attempt, running, self.rng.once_in(4));
        } else {
            attempt.play(attempt.end);
        }

        self.last = Some((attempt.script.clone(), term));
        played.worlds += 1;
        played.records = played.records + attempt.records - records + 1;

        self.is_at_limit = attempt.is_at_limit();
        if self.is_at_limit {
            // One more record takes a replay over the limit.
            let at = attempt.run.world().next().map_or(attempt.run.world().now(), |(at, _)| at);
            return Some(Found { script: attempt.script, failure: Failure::Stuck, at });
        }
        attempt.found()
    }

    /// A cluster from its beginning, its theme, and whether its run ends with a quiet time.
    fn fresh(&mut self) -> (Attempt, Theme, bool) {
        let Wanted { mut settings, property, varies_settings, .. } = self.wanted;
        let is_own = settings.own.is_some();
        let theme = if is_own {
            Theme::basic(&mut self.rng)
        } else if settings.early_vote && self.rng.once_in(2) {
            Theme::Leases
        } else {
            Theme::of(settings.raft.off, &mut self.rng)
        };
        if let Some(begin) = &self.begin {
            return (begin.clone(), theme, property.is_some_and(Property::is_of_time));
        }

        let awaits_agreement = match property {
            Some(property) => property.is_of_time(),
            None => theme.can_get_stuck() && self.rng.once_in(4),
        };

        if varies_settings {
            theme.set(&mut settings, &mut self.rng);
            if !is_own && self.rng.once_in(if settings.raft.off.is_empty() { 2 } else { 8 }) {
                theme::extend(&mut settings, &mut self.rng);
            }
            if awaits_agreement {
                theme::shorten_timeouts(&mut settings);
            }

            // The sites decide the number of servers.
            if !settings.sites.is_empty() {
                settings.servers = self.wanted.settings.servers;
            }
        }

        let seed = 1 + self.rng.word() % 1_000_000;
        let script = Script { settings, seed, acts: Vec::new() };
        (Attempt::new(script, property), theme, awaits_agreement)
    }

    /// Performs random actions of the theme, and keeps the moments at which a disabled rule would
    /// have fired.
    fn inject_faults(&mut self, attempt: &mut Attempt, theme: Theme) {
        let max_actions = self.rng.of(&[2, 4, 6, 12, 25, 60]).unwrap_or(6);
        let mean_gap = LENGTH.0 / (max_actions as u64 + 1);

        for count in 0..max_actions {
            let now = attempt.run.world().now();
            let until = now + Span(self.rng.word() % (2 * mean_gap));
            // Whole milliseconds keep the scenario readable.
            let until = Time(until.0 / 1_000 * 1_000).max(now);
            if until >= attempt.end {
                return;
            }

            while let Some(has_skipped_rule) = attempt.step(until) {
                if has_skipped_rule {
                    self.keep(attempt, theme);
                }
            }

            let act = self.act(attempt, theme, count);
            if attempt.is_over() {
                return;
            }
            if let Some(act) = act {
                let is_performed = attempt.perform(act);
                if !is_performed {
                    return;
                }
            }
        }
    }

    /// An action that is possible now.
    fn act(&mut self, attempt: &Attempt, theme: Theme, count: usize) -> Option<Act> {
        const TRIES: usize = 4;
        let world = attempt.run.world();
        // A target may need faults of several themes, such as a crash and a partition.
        let is_mixed = attempt.target.is_some() && self.rng.once_in(2);
        let theme = if is_mixed { Theme::basic(&mut self.rng) } else { theme };

        (0..TRIES).find_map(|_| {
            let act = theme.action_kind(self.wanted.mix, &mut self.rng)?.act(
                world,
                count + 1,
                &mut self.rng,
            );
            act.filter(|act| world.allows(act).is_ok())
        })
    }

    /// Keeps a moment to go on from.
    fn keep(&mut self, attempt: &Attempt, theme: Theme) {
        let moment = (attempt.clone(), theme);
        if self.moments.len() < MAX_MOMENTS {
            self.moments.push(moment);
        } else {
            self.moments[self.oldest] = moment;
            self.oldest = (self.oldest + 1) % MAX_MOMENTS;
        }
    }
}

/// Heals the network and restarts the servers: from now on nothing prevents a leader.
fn heal(attempt: &mut Attempt) {
    for server in restartable(attempt.run.world()) {
        attempt.perform(ServerAct::Restart(server));
    }
    attempt.perform(LinkAct::Heal());
}
