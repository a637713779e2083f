//! The sentence about a violation, with what the run shows about its cause.
//!
//! Raft guarantees its safety properties. So a forced recovery or an edit is named as the cause only if nothing else in the
//! run is outside Raft; otherwise all such things are listed, and none is blamed.

use super::departure::{Departure, departures};
use super::edit::edit_label;
use super::sentences::explain_violation;
use crate::language::Language;
use crate::language::typography::{comma, join};
use crate::say;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use raft::internal::Variants;
use raft::{NodeSet, Rule};
use sim::internal::table::{impossible_start, needs_unknown_logs};
use sim::internal::{PastDepartures, PastEdit, PastRecovery, edits, past_departures, recoveries};
use sim::{Property, Settings, Violation, World};

/// The maximum number of forced recoveries, and of edits, that a sentence names.
const MAX_NAMED: usize = 5;

/// The things in a run that are outside Raft's guarantees.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Circumstances {
    /// The first forced recoveries.
    recoveries: Vec<PastRecovery>,
    /// The number of later ones.
    more_recoveries: usize,
    /// The first edits.
    edits: Vec<PastEdit>,
    /// The number of all edits.
    edit_count: usize,
    /// The harmful variants that are or were on, in the words of a scenario.
    variants: Vec<String>,
    /// The rules that are off, or were skipped while they were.
    disabled_rules: Vec<Rule>,
    /// The servers whose disks were wiped or corrupted.
    damaged_disks: NodeSet,
    /// True if the start cannot occur, which has a remark of its own.
    is_start_impossible: bool,
    /// True if reads rely on clocks.
    has_leases: bool,
}

impl Circumstances {
    /// Those of a run so far. Only the forced recoveries and edits up to this record count.
    #[must_use]
    pub fn of(world: &World, record: u64) -> Self {
        let settings = world.settings();
        let PastDepartures { variants, damaged_disks, .. } = past_departures(world);
        let Variants { early_step_down, ignore_stale, early_vote } = variants;
        let with_variants =
            Settings { early_step_down, ignore_stale, early_vote, ..Settings::default() };
        let variants = departures(&with_variants).into_iter();
        let was_off =
            |rule: &Rule| settings.raft.off.contains(*rule) || 0 < world.firing(*rule).missed;
        let count = recoveries(world).partition_point(|it| it.record <= record);
        let recoveries = recoveries(world)[..count.min(MAX_NAMED)].to_vec();
        let edit_count = edits(world).partition_point(|it| it.record <= record);

        // Only the sentence that blames one of those needs this, and it takes a search.
        let is_start_impossible = count + edit_count > 0
            && (impossible_start(settings).is_some() || needs_unknown_logs(settings));
        Self {
            more_recoveries: count - recoveries.len(),
            recoveries,
            edits: edits(world)[..edit_count.min(MAX_NAMED)].to_vec(),
            edit_count,
            variants: variants.map(|it| it.what).collect(),
            disabled_rules: Rule::ALL.iter().copied().filter(was_off).collect(),
            damaged_disks,
            is_start_impossible,
            has_leases: settings.raft.lease_reads,
        }
    }

    /// The sentence about a violation, and one about its cause if there is something to say.
    #[must_use]
    pub fn explain(&self, violation: &Violation, language: Language) -> String {
        let sentence = explain_violation(violation, language);
        join([sentence, self.cause(violation.property, language).unwrap_or_default()])
    }

    /// One sentence about a violation: the run's departures from Raft, or else the violation itself.
    #[must_use]
    pub fn origin(&self, violation: &Violation, language: Language) -> String {
        if let Some(cause) = self.cause(violation.property, language) {
            return cause;
        }
        if self.disabled_rules.is_empty() && self.damaged_disks.is_empty() {
            return explain_violation(violation, language);
        }
        say!(language, "non-standard", list = self.list(language))
    }

    /// The sentence about the cause alone. It is the only place that blames a forced recovery or an edit.
    #[must_use]
    pub fn cause(&self, property: Property, language: Language) -> Option<String> {
        // The steps that lead to a violation name a disabled rule already.
        if self.recoveries.is_empty() && self.edits.is_empty() && self.variants.is_empty() {
            return None;
        }
        let is_to_blame = self.would_otherwise_hold(property);
        Some(match (&self.recoveries[..], &self.edits[..]) {
            ([], [past]) if is_to_blame => {
                say!(language, "edit-cause", edit = edit_label(past), time = past.time)
            }
            ([past], []) if is_to_blame => {
                say!(language, "recovery-cause", server = past.recovery.server, time = past.time)
            }
            _ => say!(language, "non-standard", list = self.list(language)),
        })
    }

    /// True if the run shows that this property would hold without forced recoveries and edits.
    fn would_otherwise_hold(&self, property: Property) -> bool {
        let depends_on_clocks = property == Property::ReadsAreCurrent && self.has_leases;
        let is_guaranteed = !property.is_of_time() && !depends_on_clocks;
        let is_otherwise_standard = self.variants.is_empty()
            && self.disabled_rules.is_empty()
            && self.damaged_disks.is_empty()
            && !self.is_start_impossible;
        is_guaranteed && is_otherwise_standard
    }

    fn list(&self, language: Language) -> String {
        let mut all = Vec::new();
        for PastRecovery { recovery, time, .. } in &self.recoveries {
            all.push(say!(
                language,
                "non-standard-recovery",
                server = recovery.server,
                time = time
            ));
        }
        if 0 < self.more_recoveries {
            all.push(say!(language, "non-standard-more", count = self.more_recoveries));
        }
        for past in &self.edits {
            all.push(say!(
                language,
                "non-standard-edit",
                edit = edit_label(past),
                time = past.time
            ));
        }
        if self.edit_count > MAX_NAMED {
            all.push(say!(
                language,
                "non-standard-more-edits",
                count = self.edit_count - MAX_NAMED
            ));
        }
        for id in self.damaged_disks.iter() {
            all.push(say!(language, "non-standard-disk", server = id));
        }
        all.extend(self.disabled_rules.iter().map(|rule| format!("{} off", rule.id())));
        all.extend(self.variants.iter().cloned());
        all.join(comma(language))
    }
}

/// The list of ways in which the run has left Raft up to this moment. A rule stays in it after it is
/// enabled again, because the state may still show the damage.
#[must_use]
pub fn modifications(world: &World, language: Language) -> Option<String> {
    let present = departures(world.settings()).into_iter().filter(|it| it.is_of_raft);
    let mut all: Vec<String> = present.map(|it| it.what).collect();

    let past = past_departures(world);
    let Variants { early_step_down, ignore_stale, early_vote } = past.variants;
    let mut ever = Settings { early_step_down, ignore_stale, early_vote, ..Settings::default() };
    ever.raft.off = past.disabled_rules;
    if ever != Settings::default() {
        for Departure { what, .. } in departures(&ever) {
            if !all.contains(&what) {
                all.push(say!(language, "modified-earlier", what = what));
            }
        }
    }

    let recovered: NodeSet = recoveries(world).iter().map(|past| past.recovery.server).collect();
    if !recovered.is_empty() {
        all.push(say!(language, "modified-recovery", servers = recovered));
    }

    match edits(world).len() {
        0 => {}
        1 => all.push(say!(language, "modified-edit").into()),
        count => all.push(say!(language, "modified-edits", count = count)),
    }

    if all.is_empty() { None } else { Some(all.join(comma(language))) }
}

/// The sentence about a violation in this record, with what the run shows about its cause.
#[must_use]
pub fn explain_violation_in(
    world: &World,
    record: u64,
    violation: &Violation,
    language: Language,
) -> String {
    Circumstances::of(world, record).explain(violation, language)
}
