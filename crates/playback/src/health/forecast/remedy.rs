//! The search for changes after which writes commit.

use super::experiment::Experiments;
use super::fault::Fault;
use crate::health::survey::Survey;
use sim::{Action, NetworkFault, Setting, SettingValue, World};

/// The number of faults up to which every subset is tried, the smallest first.
const MAX_EXHAUSTIVE: usize = 6;

/// The extensions that are tried, in order. A leader that hears nobody needs the last.
const EXTENSIONS: [&[&str]; 4] = [
    &["raft pre-vote"],
    &["raft check-quorum"],
    &["raft stickiness"],
    &["raft pre-vote", "raft check-quorum"],
];

/// Changes after which an experiment saw writes commit.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Remedy {
    /// The faults that end, or the extensions that were off.
    pub(crate) faults: Vec<Fault>,
    pub(crate) actions: Vec<Action>,
}

/// The repair of the fewest faults. Of many faults, it is a set from which none can be left out.
pub(super) async fn smallest_repair(
    world: &World,
    experiments: &mut Experiments,
) -> Option<Remedy> {
    let mut faults = Fault::all(world);
    faults.retain(|fault| fault.repair(world).is_some());

    let mut best = first_remedy(world, candidates(&faults), experiments).await?;
    if faults.len() <= MAX_EXHAUSTIVE {
        return Some(best);
    }

    for position in (0..best.faults.len() - 1).rev() {
        let mut fewer = best.faults.clone();
        fewer.remove(position);
        if let Some(remedy) = first_remedy(world, vec![fewer], experiments).await {
            best = remedy;
        }
    }
    Some(best)
}

/// The sets of faults to try: each alone, and then all larger subsets, or of many faults more and more.
fn candidates(faults: &[Fault]) -> Vec<Vec<Fault>> {
    let mut sets = Vec::new();
    for fault in faults {
        sets.push(vec![*fault]);
    }

    for size in 2..=faults.len() {
        if faults.len() > MAX_EXHAUSTIVE {
            sets.push(faults[..size].to_vec());
            continue;
        }
        for bits in (0..1_u32 << faults.len()).filter(|bits| bits.count_ones() as usize == size) {
            let chosen =
                faults.iter().enumerate().filter(|(position, _)| bits >> position & 1 == 1);
            sets.push(chosen.map(|(_, fault)| *fault).collect());
        }
    }
    sets
}

/// The other faults whose repair does as well as that of one in this remedy. They are causes no less.
pub(super) async fn alternatives(
    world: &World,
    remedy: &Remedy,
    experiments: &mut Experiments,
) -> Vec<Fault> {
    let mut alternatives = Vec::new();
    for other in Fault::all(world) {
        if remedy.faults.contains(&other) || !(other.is_injected() || other.is_of_timeout()) {
            continue;
        }

        let mut sets = Vec::new();
        for position in 0..remedy.faults.len() {
            let mut faults = remedy.faults.clone();
            faults[position] = other;
            sets.push(faults);
        }
        if first_remedy(world, sets, experiments).await.is_some() {
            alternatives.push(other);
        }
    }
    alternatives
}

/// The first extensions with which writes commit although all faults stay.
pub(super) async fn extension(world: &World, experiments: &mut Experiments) -> Option<Remedy> {
    let mut sets = Vec::new();
    for names in EXTENSIONS {
        let settings = Setting::ALL.iter().filter(|setting| names.contains(&setting.name));
        sets.push(settings.map(|it| Fault::Setting(it, SettingValue::Switch(false))).collect());
    }
    first_remedy(world, sets, experiments).await
}

/// The first set of faults whose repair helps, violates no safety property, and is seen to within the budget.
async fn first_remedy(
    world: &World,
    sets: Vec<Vec<Fault>>,
    experiments: &mut Experiments,
) -> Option<Remedy> {
    for faults in sets {
        if experiments.is_spent() {
            return None;
        }
        let Some((repaired, actions)) = repair(world, &faults) else { continue };

        // Counting is cheaper than playing, and rejects most attempts at a lost quorum.
        let has_majority = Survey::of(&repaired).has_connected_majority();
        if has_majority && experiments.works_safely(&repaired, world).await {
            return Some(Remedy { faults, actions });
        }
    }
    None
}

/// A copy of the world in which these faults have ended, and the actions that did it. None if that is impossible.
fn repair(world: &World, faults: &[Fault]) -> Option<(World, Vec<Action>)> {
    // A partition ends last, so that its repair does not restore links that the others reset.
    let partition = Fault::Network(NetworkFault::Partition);
    let others = faults.iter().filter(|fault| **fault != partition);
    let ordered = others.chain(faults.iter().find(|fault| **fault == partition));

    let mut repaired = world.clone();
    let mut actions = Vec::new();
    for fault in ordered {
        for action in fault.repair(&repaired)? {
            repaired.allows(&action).ok()?;
            repaired.step(action.clone());
            actions.push(action);
        }
    }
    Some((repaired, actions))
}
