//! The explanation of the property that was violated at the moment that is shown.

use super::story::Narrator;
use super::violation::{SkippedRuleView, StepKind, StepView, ViolationMark, ViolationSummary};
use super::{entry, lines, record, table};
use crate::clock;
use crate::playback::Playback;
use crate::source::{Source, SourceKind};
use crate::state::log::OpenLog;
use raft::{Fired, Index, NodeId, Term};
use scenario::{Language, decision, decision_in, explain_difference, rows, text};
use sim::table::{impossible_start, needs_unknown_logs};
use sim::{Action, CausalChain, Difference, Flight, PastDeparture, SkippedRule, Step};

impl ViolationSummary {
    /// The explanation of the property that was violated at this line of an imported log, if it is open.
    #[must_use]
    pub fn of_log(log: &OpenLog, language: Language) -> Option<Self> {
        lines::causal_chain(log, language)
    }

    /// The explanation of the property that was violated here, if it is open.
    #[must_use]
    pub fn of(playback: &Playback, language: Language) -> Option<Self> {
        let chain = playback.causal_chain()?;
        let id = chain.violation.property.id();
        let name = language.part(rows!("property"), id, 0);
        let steps: Vec<StepView> = (1..)
            .zip(&chain.steps)
            .map(|(number, step)| view(playback, chain, number, step, language))
            .collect();
        let when = chain.steps.last().map(|step| clock::brief(step.record.time));
        let time = format!("{} s", when.unwrap_or_default());
        let entries = index(playback).map(|index| entries(playback, chain, index, language));
        let world = playback.timeline().world();
        let narrator = Narrator::until(playback, chain.record, language);
        let mut text = narrator.violation(chain.record, &chain.violation);
        if let Some((logs, flaw)) = impossible_start(world.settings()) {
            text = format!(
                "{text} {} {}",
                text!(language, "table-start-cause"),
                table::flaw(&logs, flaw, language)
            );
        }
        if needs_unknown_logs(world.settings()) {
            text = format!("{text} {}", text!(language, "start-needs-unknown"));
        }
        Some(Self {
            title: text!(language, "violation-at", property = name, time = time),
            text,
            sentence: language.part(rows!("property"), id, 3),
            section: chain.violation.property.section(),
            entries: entries.unwrap_or_default(),
            summary: text!(
                language,
                "violation-steps",
                steps = steps.len(),
                records = chain.record
            ),
            steps,
            can_replay: playback.edit_count() > 0
                || world.past_departures().since_start().any(is_undone_by_replay),
            cause: None,
            next: None,
        })
    }
}

/// True for the departures that a replay leaves out.
const fn is_undone_by_replay(departure: PastDeparture) -> bool {
    match departure {
        PastDeparture::DisabledRule(_) | PastDeparture::Edit(_) => true,
        PastDeparture::Recovery(_)
        | PastDeparture::DamagedDisk(_)
        | PastDeparture::Variant(_)
        | PastDeparture::ImpossibleStart
        | PastDeparture::UnknownLogs => false,
    }
}

fn view(
    playback: &Playback,
    chain: &CausalChain,
    number: usize,
    step: &Step,
    language: Language,
) -> StepView {
    let decision = step.rule.as_ref().zip(step.server);
    let mut headline = match (decision, step.sent) {
        (Some((fired, server)), _) => decision_in(&step.record, server, fired, language),
        (None, Some(Flight { id, kind, term, .. })) => {
            let message = language.part(rows!("message"), kind.id(), 2);
            text!(
                language,
                "story-sent",
                server = id.from,
                message = message,
                other = id.to,
                term = term
            )
        }
        (None, None) => record::headline(playback.timeline(), &step.record, language),
    };

    let skipped_rule = skipped_rule_view(step, language);
    if let Some(skipped_rule) = &skipped_rule
        && step.record.consequences.server.is_some()
    {
        headline = skipped_rule.sentence.clone();
    }

    StepView {
        number,
        record: step.record.number,
        at: step.record.time,
        time: clock::brief(step.record.time),
        server: step.server,
        term: step.term,
        kind: kind(chain, step),
        headline,
        section: decision.map_or("", |(fired, _)| fired.rule().section()),
        skipped_rule,
        line: None,
        is_here: playback.record() == step.record.number,
    }
}

pub(super) fn skipped_rule_view(step: &Step, language: Language) -> Option<SkippedRuleView> {
    let SkippedRule { rule, corrected } = step.skipped_rule.as_ref()?;
    let server = step.server?;
    let records = [Some(step.record.clone()), Some(corrected.clone())];
    let difference = Difference { at: step.record.time, server, records };
    let [actual, with_rule] = explain_difference(&difference, language);

    // Some decisions have a sentence of their own for this disabled rule, which names what is wrong with them.
    let wording = |fired: &Fired| decision_in(&step.record, server, fired, language);
    let is_telling = |fired: &&Fired| wording(fired) != decision(server, fired, language);
    let telling = step.record.decisions().find(is_telling).map(wording);

    let mut with = String::new();
    if !difference.decisions_only_in(1).is_empty() {
        with = text!(language, "violation-with-rule", sentence = with_rule);
    }
    let instead = language.part(rows!("off"), rule.id(), 0);
    Some(SkippedRuleView {
        rule: *rule,
        names_mistake: telling.is_some(),
        sentence: telling.unwrap_or(actual),
        without: text!(language, "story-why-off", rule = rule.id(), instead = instead),
        with,
    })
}

fn kind(chain: &CausalChain, step: &Step) -> StepKind {
    if step.record.number == chain.record {
        StepKind::Violation
    } else if step.is_fault() {
        StepKind::Fault
    } else {
        StepKind::Rule
    }
}

/// The entries that the affected servers hold at this index.
fn entries(
    playback: &Playback,
    chain: &CausalChain,
    index: Index,
    language: Language,
) -> Vec<String> {
    let holds = |server: NodeId| {
        let holder = playback.timeline().world().server(server)?;
        let node = holder.node();
        let disk = holder.disk().durable();
        Some(match node.log().entry(index) {
            Some(held) => {
                let entry = entry::label(node, index, &held.payload, entry::short);
                let term = held.term;
                if disk.log.contains(index, term) {
                    text!(
                        language,
                        "violation-entry",
                        server = server,
                        entry = entry,
                        term = term,
                        index = index
                    )
                } else {
                    text!(
                        language,
                        "violation-unwritten",
                        server = server,
                        entry = entry,
                        term = term,
                        index = index
                    )
                }
            }
            None if index <= node.log().compacted().index => {
                text!(language, "violation-compacted", server = server, index = index)
            }
            None => text!(language, "violation-no-entry", server = server, index = index),
        })
    };
    chain.involved_servers().iter().filter_map(holds).collect()
}

/// The step of the explanation that concerns this server last.
#[must_use]
pub fn violation_mark(source: &dyn Source, server: NodeId) -> Option<ViolationMark> {
    let chain = match source.kind() {
        SourceKind::Run(playback) => playback.causal_chain()?,
        SourceKind::Log(log) => return lines::violation_mark(log, server),
    };
    if !chain.involved_servers().contains(server) {
        return None;
    }
    let position = chain.steps.iter().rposition(|step| step.server == Some(server))?;
    let step = &chain.steps[position];
    Some(ViolationMark { number: position + 1, kind: kind(chain, step), term: step.term })
}

/// The mark of the server that acts at the shown moment, while a violation is explained.
#[must_use]
pub fn selected_step(source: &dyn Source, server: NodeId) -> Option<ViolationMark> {
    if !source.explains_violation() {
        return None;
    }

    let stage_server = match source.kind() {
        SourceKind::Log(log) => log.trace.state_at_record(log.record)?.server,
        SourceKind::Run(playback) => {
            let record = playback.timeline().world().record();
            let of_action =
                record.action().or(record.injected_fault.as_ref()).and_then(Action::server);
            record.consequences.server.or(of_action)?
        }
    };
    if stage_server != server {
        return None;
    }
    Some(ViolationMark { number: 0, kind: StepKind::Rule, term: Term(0) })
}

/// The index of the entry that the explanation is about.
#[must_use]
pub fn index(source: &dyn Source) -> Option<Index> {
    let violation = match source.kind() {
        SourceKind::Log(log) => &log.causal_chain()?.violation,
        SourceKind::Run(playback) => &playback.causal_chain()?.violation,
    };
    Some(violation.index).filter(|index| Index::ZERO < *index)
}
