//! Chooses the difference that keeps a cluster from making progress.

use super::evidence::{Evidence, Suspect};
use crate::host::difference::{Difference, Part};
use raft::{NodeSet, Rule, Timer};
use sim_search::Stall;

/// The frequency that makes a difference the cause of a stall. A mere delay is harmless.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Frequency {
    /// A difference at any time: a timer that was not restarted never fires again.
    Ever,
    /// A difference while the stall was watched.
    Once,
    /// A difference that recurs in the second half of that time.
    Persistent,
    /// A difference, in that half, whenever this timer of its server fired.
    Constant(Timer),
}

/// The differences that can cause a stall, the most direct first. Each row has a part, the rule that governs it,
/// and how often the difference must occur. Most are omitted steps; `is_cause` names the exceptions.
const fn causes(stall: Stall) -> &'static [(Part, Rule, Frequency)] {
    use Frequency::{Constant, Ever, Once, Persistent};
    match stall {
        Stall::NoLeader => &[
            (Part::Vote, Rule::NewerTerm, Persistent),
            (Part::Request, Rule::LogNotUpToDate, Persistent),
            (Part::Answer, Rule::GrantsVote, Persistent),
            (Part::Role, Rule::WinsElection, Persistent),
            (Part::Timer, Rule::ElectionTimeout, Ever),
            (Part::Term, Rule::NewerTerm, Persistent),
            (Part::Role, Rule::ElectionTimeout, Constant(Timer::Election)),
            (Part::Term, Rule::ElectionTimeout, Constant(Timer::Election)),
            (Part::Omission, Rule::VotesForItself, Constant(Timer::Election)),
        ],
        Stall::Unstable => &[
            (Part::Timer, Rule::FollowsLeader, Persistent),
            (Part::Omission, Rule::SendsHeartbeat, Constant(Timer::Heartbeat)),
        ],
        Stall::NotCommitted => &[
            (Part::Log, Rule::AppendsCommand, Once),
            (Part::Request, Rule::RejectsEntries, Persistent),
            (Part::Answer, Rule::Acknowledges, Persistent),
            (Part::NextIndex, Rule::Backtracks, Persistent),
            (Part::Commit, Rule::Commits, Persistent),
            (Part::Commit, Rule::LearnsCommit, Persistent),
            (Part::Omission, Rule::AppendsEntries, Constant(Timer::Heartbeat)),
            (Part::Omission, Rule::LearnsCommit, Constant(Timer::Heartbeat)),
            (Part::Omission, Rule::SendsHeartbeat, Constant(Timer::Heartbeat)),
        ],
    }
}

/// True if the difference is this cause. An omitted message counts only if its receiver runs.
fn is_cause(difference: &Difference, part: Part, rule: Rule, running: NodeSet) -> bool {
    // These two causes are steps that Raft forbids. The others are steps that the server leaves out.
    let is_forbidden = part == Part::Request || (part, rule) == (Part::Term, Rule::ElectionTimeout);
    if difference.part != part || difference.rule != rule || difference.is_unsafe != is_forbidden {
        return false;
    }

    part != Part::Omission || difference.peer.is_some_and(|peer| running.contains(peer))
}

impl Evidence {
    /// The cause of a stall that was watched from the first of these records to the second, while these servers ran.
    pub(super) fn of_stall(
        &self,
        stall: Stall,
        first_watched: u64,
        last_watched: u64,
        running: NodeSet,
    ) -> Option<Suspect> {
        for &(part, rule, frequency) in causes(stall) {
            let counted_from = match frequency {
                Frequency::Ever => 0,
                Frequency::Once => first_watched,
                Frequency::Persistent | Frequency::Constant(_) => {
                    first_watched.midpoint(last_watched)
                }
            };
            let occurrences: Vec<Suspect> = self
                .suspects
                .iter()
                .filter(|suspect| is_cause(&suspect.difference, part, rule, running))
                .copied()
                .collect();
            let recent: Vec<&Suspect> =
                occurrences.iter().filter(|suspect| suspect.record >= counted_from).collect();

            let lasting = recent.iter().copied().find(|suspect| match frequency {
                Frequency::Constant(timer) => {
                    self.recurs_at_each(timer, suspect, &recent, counted_from)
                }
                Frequency::Ever | Frequency::Once | Frequency::Persistent => true,
            });
            let Some(lasting) = lasting else { continue };

            // The first occurrence is the one that the reader sees in the run.
            let earliest = occurrences.iter().find(|suspect| {
                suspect.record >= first_watched
                    && suspect.difference.server == lasting.difference.server
            });
            return Some(*earliest.unwrap_or(lasting));
        }
        None
    }

    /// True if the suspect is among the `recent` ones as often as its server's timer has fired since the
    /// record `from`.
    fn recurs_at_each(
        &self,
        timer: Timer,
        suspect: &Suspect,
        recent: &[&Suspect],
        from: u64,
    ) -> bool {
        let Difference { server, peer, .. } = suspect.difference;

        let timeouts = self
            .timeouts
            .iter()
            .filter(|(record, id, fired)| *record >= from && *id == server && *fired == timer);
        let repeats = recent
            .iter()
            .filter(|other| other.difference.server == server && other.difference.peer == peer);
        repeats.count() == timeouts.count()
    }
}
