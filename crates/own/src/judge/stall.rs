//! Chooses the difference that keeps a cluster from making progress.

use super::evidence::{Evidence, Suspect};
use crate::host::difference::{Difference, Part};
use explore::internal::Stall;
use raft::{NodeSet, Rule, Timer};

/// The evidence that makes a difference the cause of a stall. A mere delay is harmless.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Proof {
    /// A difference at any time: a timer that was not restarted never fires again.
    Ever,
    /// A difference while the stall was watched.
    Once,
    /// A difference that recurs in the second half of that time.
    Persistent,
    /// A difference, in that half, whenever this timer of its server fired.
    Constant(Timer),
}

/// The differences that can cause a stall, the most direct first.
const fn causes(stall: Stall) -> &'static [(Part, Rule, Proof)] {
    use Proof::{Constant, Ever, Once, Persistent};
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
            (Part::Request, Rule::RefusesEntries, Persistent),
            (Part::Answer, Rule::Acknowledges, Persistent),
            (Part::NextIndex, Rule::StepsBack, Persistent),
            (Part::Commit, Rule::Commits, Persistent),
            (Part::Commit, Rule::LearnsCommit, Persistent),
            (Part::Omission, Rule::AppendsEntries, Constant(Timer::Heartbeat)),
            (Part::Omission, Rule::LearnsCommit, Constant(Timer::Heartbeat)),
            (Part::Omission, Rule::SendsHeartbeat, Constant(Timer::Heartbeat)),
        ],
    }
}

impl Evidence {
    /// The cause of a stall that was watched from the first of these records to the second, while these servers ran.
    pub(super) fn of_stall(
        &self,
        stall: Stall,
        (first, last): (u64, u64),
        running: NodeSet,
    ) -> Option<Suspect> {
        causes(stall).iter().find_map(|&(part, rule, proof)| {
            let from = match proof {
                Proof::Ever => 0,
                Proof::Once => first,
                Proof::Persistent | Proof::Constant(_) => first.midpoint(last),
            };

            let is_forbidden =
                part == Part::Request || (part, rule) == (Part::Term, Rule::ElectionTimeout);
            let fits = |difference: &Difference| {
                (difference.part, difference.rule, difference.is_unsafe)
                    == (part, rule, is_forbidden)
                    && (part != Part::Omission
                        || difference.peer.is_some_and(|peer| running.contains(peer)))
            };
            let occurrences = || self.suspects.iter().filter(|suspect| fits(&suspect.difference));
            let recent = || occurrences().filter(|suspect| from <= suspect.record);

            let is_proved = |suspect: &&Suspect| {
                let Proof::Constant(timer) = proof else { return true };
                let Difference { server, peer, .. } = suspect.difference;

                let timeouts = self.timeouts.iter().filter(|(record, id, fired)| {
                    *record >= from && *id == server && *fired == timer
                });
                let repeats = recent().filter(|other| {
                    other.difference.server == server && other.difference.peer == peer
                });
                repeats.count() == timeouts.count()
            };

            let lasting = recent().find(is_proved)?;
            // The first occurrence is the one that the reader sees in the run.
            occurrences()
                .find(|suspect| {
                    first <= suspect.record
                        && suspect.difference.server == lasting.difference.server
                })
                .or(Some(lasting))
                .copied()
        })
    }
}
