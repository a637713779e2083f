//! Random clusters, and the moments at which a rule that is off would have decided.

use crate::faults::{Fault, Frequency};
use crate::judge::{Counterexample, Failure, SearchSpec, SearchWork};
use crate::random::action::restartable;
use crate::random::attempt::{Attempt, LENGTH};
use crate::random::coverage::RuleCoverage;
use crate::random::probe::probe;
use crate::random::recipe::Recipe;
use crate::random::rng::Rng;
use crate::random::schedule::{self, Schedule};
use crate::random::theme::{self, Theme};
use crate::shrink::Prefix;
use alloc::vec::Vec;
use raft::{NodeSet, Term};
use sim::{Action, Duration, LinkAction, Property, Script, ServerAction, Time};

/// The maximum number of moments to resume from.
const MAX_MOMENTS: usize = 64;

/// The source of random runs.
#[derive(Clone, Debug)]
pub(crate) struct Generator {
    spec: SearchSpec,
    /// The run from whose end each one continues; none if each starts from scratch.
    pub(crate) base_attempt: Option<Attempt>,
    rng: Rng,
    /// Runs up to moments at which a disabled rule would have fired. Most runs resume from one.
    resume_points: Vec<(Attempt, Theme)>,
    /// The place of the moment that the next one replaces.
    oldest: usize,
    pub(crate) coverage: RuleCoverage,
    /// The last script for a user server, and its highest term while faults lasted.
    pub(crate) last_user_run: Option<(Script, Term)>,
    /// True if a user server reached a limit in the last run.
    pub(crate) is_at_limit: bool,
}

/// A run before its random actions.
struct Opening {
    attempt: Attempt,
    theme: Theme,
    /// True if the run ends with a time without faults, after which all servers must agree.
    awaits_agreement: bool,
}

impl Generator {
    pub(crate) fn new(spec: SearchSpec, seed: u64) -> Self {
        let rng = Rng::new(seed);
        let reached = RuleCoverage::NONE;
        Self {
            spec,
            base_attempt: None,
            rng,
            resume_points: Vec::new(),
            oldest: 0,
            coverage: reached,
            last_user_run: None,
            is_at_limit: false,
        }
    }

    /// Continues with other random values.
    pub(crate) fn reseed(&mut self, seed: u64) {
        self.rng = Rng::new(seed);
    }

    /// The part that every run has in common; none if each starts from scratch.
    pub(crate) fn shared_prefix(&self) -> Option<Prefix> {
        let begin = self.base_attempt.as_ref()?;
        Some(Prefix { actions: begin.script.actions.len(), end: begin.run.world().now() })
    }

    /// Plays a random run until it violates a wanted property, or ends.
    pub(crate) fn play(&mut self, work: &mut SearchWork) -> Option<Counterexample> {
        if self.spec.settings.user_servers.is_some() {
            return self.play_user_server(work);
        }

        let resumes = !self.resume_points.is_empty() && !self.rng.once_in(4);
        let Opening { mut attempt, theme, awaits_agreement } =
            if resumes { self.resumed() } else { self.fresh() };
        let records_before = attempt.records;
        work.worlds += 1;

        // Half of the runs towards a target first heal the cluster, as the exhaustive search does.
        if !resumes && attempt.target.is_some() && self.rng.once_in(2) {
            heal(&mut attempt);
        }
        if !resumes && self.rng.once_in(2) {
            let mix = self.spec.mix;
            let rng = &mut self.rng;
            Recipe { attempt: &mut attempt, mix, rng }.follow(theme, awaits_agreement);
        }
        self.inject_faults(&mut attempt, theme);
        self.coverage = self.coverage.union(RuleCoverage::in_world(attempt.run.world()));

        if awaits_agreement {
            heal(&mut attempt);
            // The wait consumes the attempt, so its records are estimated.
            work.records += attempt.records - records_before + 1_000;
            return attempt.wait_for_agreement();
        }

        attempt.play(attempt.end);
        work.records += attempt.records - records_before;
        attempt.found()
    }

    /// Plays a schedule of short terms or random faults, and then checks progress.
    fn play_user_server(&mut self, work: &mut SearchWork) -> Option<Counterexample> {
        self.spec.mix = self.spec.mix.with(Fault::Members, Frequency::Never);
        let SearchSpec { mut settings, property, varies_settings, mix } = self.spec;
        let Opening { mut attempt, theme, awaits_agreement } = self.fresh();
        let records_before = attempt.records;

        let follows_schedule = !self.rng.once_in(3);
        if follows_schedule {
            if varies_settings && self.base_attempt.is_none() {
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
        let highest_term = terms.max().unwrap_or_default();

        // Raft promises progress only under its timing requirement.
        let is_timely = attempt.run.world().settings().is_timely();
        let checks_progress = is_timely && (property.is_none() || awaits_agreement);
        if checks_progress {
            let running = self.survivors(attempt.run.world().all_servers())?;
            let is_thorough = self.rng.once_in(4);
            probe(&mut attempt, running, is_thorough);
        } else {
            attempt.play(attempt.end);
        }

        self.last_user_run = Some((attempt.script.clone(), highest_term));
        work.worlds += 1;

        // Each run costs at least one record, so that a slice of work always ends.
        work.records = work.records + attempt.records - records_before + 1;

        self.is_at_limit = attempt.is_at_limit();
        if self.is_at_limit {
            // One more record takes a replay over the limit.
            let at = attempt.run.world().next().map_or(attempt.run.world().now(), |(at, _)| at);
            return Some(Counterexample { script: attempt.script, failure: Failure::Stuck, at });
        }
        attempt.found()
    }

    /// The servers that run during the progress check: all of them, or a bare majority.
    fn survivors(&mut self, all: NodeSet) -> Option<NodeSet> {
        let leaves_bare_majority = self.spec.mix.has(Fault::Crashes) && self.rng.once_in(2);
        if !leaves_bare_majority {
            return Some(all);
        }

        let mut running = all;
        while running.len() > all.majority() {
            let crashed = running.iter().nth(self.rng.below(running.len()))?;
            running.remove(crashed);
        }
        Some(running)
    }

    /// A copy of one of the kept moments. There must be one.
    fn resumed(&mut self) -> Opening {
        let (attempt, theme) = &self.resume_points[self.rng.below(self.resume_points.len())];
        Opening { attempt: attempt.clone(), theme: *theme, awaits_agreement: false }
    }

    /// A new cluster with a random theme, or a copy of the run that all others continue.
    fn fresh(&mut self) -> Opening {
        let SearchSpec { mut settings, property, varies_settings, .. } = self.spec;
        let is_user_server = settings.user_servers.is_some();
        let theme = if is_user_server {
            Theme::basic(&mut self.rng)
        } else if settings.raft.variants.early_vote && self.rng.once_in(2) {
            Theme::Leases
        } else {
            Theme::of(settings.raft.off, &mut self.rng)
        };
        if let Some(begin) = &self.base_attempt {
            let awaits_agreement = property.is_some_and(Property::is_liveness);
            return Opening { attempt: begin.clone(), theme, awaits_agreement };
        }

        let awaits_agreement = match property {
            Some(property) => property.is_liveness(),
            None => theme.can_get_stuck() && self.rng.once_in(4),
        };

        if varies_settings {
            theme.configure(&mut settings, &mut self.rng);
            let extensions_once_in = if settings.raft.off.is_empty() { 2 } else { 8 };
            if !is_user_server && self.rng.once_in(extensions_once_in) {
                theme::enable_extensions(&mut settings, &mut self.rng);
            }
            if awaits_agreement {
                theme::shorten_timeouts(&mut settings);
            }

            // The sites decide the number of servers.
            if !settings.sites.is_empty() {
                settings.servers = self.spec.settings.servers;
            }
        }

        let seed = 1 + self.rng.word() % 1_000_000;
        let script = Script { settings, seed, actions: Vec::new() };
        Opening { attempt: Attempt::new(script, property), theme, awaits_agreement }
    }

    /// Performs random actions of the theme, and keeps the moments at which a disabled rule would
    /// have fired.
    fn inject_faults(&mut self, attempt: &mut Attempt, theme: Theme) {
        let max_actions = self.rng.choose(&[2, 4, 6, 12, 25, 60]).unwrap_or(6);
        let mean_gap = LENGTH.0 / (max_actions as u64 + 1);

        for count in 0..max_actions {
            let now = attempt.run.world().now();
            let until = now + Duration(self.rng.word() % (2 * mean_gap));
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

            let action = self.draw_action(attempt, theme, count);
            if attempt.is_over() {
                return;
            }
            if let Some(action) = action {
                let is_performed = attempt.perform(action);
                if !is_performed {
                    return;
                }
            }
        }
    }

    /// Draws an action that is possible now. `count` is the number of earlier ones.
    fn draw_action(&mut self, attempt: &Attempt, theme: Theme, count: usize) -> Option<Action> {
        const TRIES: usize = 4;
        let world = attempt.run.world();
        // A target may need faults of several themes, such as a crash and a partition.
        let is_mixed = attempt.target.is_some() && self.rng.once_in(2);
        let theme = if is_mixed { Theme::basic(&mut self.rng) } else { theme };

        for _ in 0..TRIES {
            let Some(kind) = theme.action_kind(self.spec.mix, &mut self.rng) else { continue };
            let Some(action) = kind.action(world, count + 1, &mut self.rng) else { continue };
            if world.allows(&action).is_ok() {
                return Some(action);
            }
        }
        None
    }

    /// Keeps a moment to continue from.
    fn keep(&mut self, attempt: &Attempt, theme: Theme) {
        let moment = (attempt.clone(), theme);
        if self.resume_points.len() < MAX_MOMENTS {
            self.resume_points.push(moment);
        } else {
            self.resume_points[self.oldest] = moment;
            self.oldest = (self.oldest + 1) % MAX_MOMENTS;
        }
    }
}

/// Heals the network and restarts the servers: from now on nothing prevents a leader.
fn heal(attempt: &mut Attempt) {
    for server in restartable(attempt.run.world()) {
        attempt.perform(ServerAction::Restart(server));
    }
    attempt.perform(LinkAction::Heal());
}
