//! The explanation of the property that broke at the moment that is shown.

use super::story::Narrator;
use super::violation::{BrokenView, Concern, MistakeView, StepKind, StepView};
use super::{entry, lines, record, table};
use crate::clock;
use crate::playback::Playback;
use raft::{Fired, Index, NodeId, Term};
use scenario::{Language, did, did_in, explain_difference, say};
use sim::table::{impossible_start, needs_unknown_logs};
use sim::{Action, CausalChain, Difference, Flight, Mistake, PastDeparture, Step};

impl BrokenView {
    /// The explanation of the property that broke here, if it is open.
    #[must_use]
    pub fn of(playback: &Playback, language: Language) -> Option<Self> {
        if let Some(log) = playback.log() {
            return lines::account(log, language);
        }
        let account = playback.account()?;
        let id = account.violation.property.id();
        let name = language.part("property", id, 0);
        let steps: Vec<StepView> = (1..)
            .zip(&account.steps)
            .map(|(number, step)| view(playback, account, number, step, language))
            .collect();
        let when = account.steps.last().map(|step| clock::brief(step.record.time));
        let time = format!("{} s", when.unwrap_or_default());
        let entries = index(playback).map(|index| entries(playback, account, index, language));
        let world = playback.timeline().world();
        let narrator = Narrator::until(playback, account.broke, language);
        let mut says = narrator.violation(account.broke, &account.violation);
        if let Some((logs, flaw)) = impossible_start(world.settings()) {
            says = format!(
                "{says} {} {}",
                say!(language, "table-start-cause"),
                table::flaw(&logs, flaw, language)
            );
        }
        if needs_unknown_logs(world.settings()) {
            says = format!("{says} {}", say!(language, "start-needs-unknown"));
        }
        Some(Self {
            title: say!(language, "broke-at", property = name, time = time),
            says,
            sentence: language.part("property", id, 3),
            section: account.violation.property.section(),
            entries: entries.unwrap_or_default(),
            told: say!(language, "broke-steps", steps = steps.len(), records = account.broke),
            steps,
            can_play_again: playback.edit_count() > 0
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
    account: &CausalChain,
    number: usize,
    step: &Step,
    language: Language,
) -> StepView {
    let told = step.told.as_ref().zip(step.server);
    let mut headline = match (told, step.sent) {
        (Some((fired, server)), _) => did_in(&step.record, server, fired, language),
        (None, Some(Flight { id, kind, term, .. })) => {
            let message = language.part("message", kind.id(), 2);
            say!(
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

    let mistake = mistake_view(step, language);
    if let Some(mistake) = &mistake
        && step.record.consequences.server.is_some()
    {
        headline = mistake.sentence.clone();
    }

    StepView {
        number,
        record: step.record.number,
        at: step.record.time,
        time: clock::brief(step.record.time),
        server: step.server,
        term: step.term,
        kind: kind(account, step),
        headline,
        section: told.map_or("", |(fired, _)| fired.rule().section()),
        mistake,
        line: None,
        is_here: playback.record() == step.record.number,
    }
}

fn mistake_view(step: &Step, language: Language) -> Option<MistakeView> {
    let Mistake { rule, corrected } = step.mistake.as_ref()?;
    let server = step.server?;
    let records = [Some(step.record.clone()), Some(corrected.clone())];
    let difference = Difference { at: step.record.time, server, records };
    let [actual, with_rule] = explain_difference(&difference, language);

    // Some decisions have a sentence of their own for this disabled rule, which names what is wrong with them.
    let wording = |fired: &Fired| did_in(&step.record, server, fired, language);
    let is_telling = |fired: &&Fired| wording(fired) != did(server, fired, language);
    let telling = step.record.decisions().find(is_telling).map(wording);

    let mut with = String::new();
    if !difference.decisions_only_in(1).is_empty() {
        with = say!(language, "broke-with-rule", sentence = with_rule);
    }
    let instead = language.part("off", rule.id(), 0);
    Some(MistakeView {
        rule: *rule,
        is_telling: telling.is_some(),
        sentence: telling.unwrap_or(actual),
        without: say!(language, "story-why-off", rule = rule.id(), instead = instead),
        with,
    })
}

fn kind(account: &CausalChain, step: &Step) -> StepKind {
    if step.record.number == account.broke {
        StepKind::Break
    } else if step.is_fault() {
        StepKind::Fault
    } else {
        StepKind::Rule
    }
}

/// The entries that the affected servers hold at this index.
fn entries(
    playback: &Playback,
    account: &CausalChain,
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
                    say!(
                        language,
                        "broke-entry",
                        server = server,
                        entry = entry,
                        term = term,
                        index = index
                    )
                } else {
                    say!(
                        language,
                        "broke-unwritten",
                        server = server,
                        entry = entry,
                        term = term,
                        index = index
                    )
                }
            }
            None if index <= node.log().compacted().index => {
                say!(language, "broke-compacted", server = server, index = index)
            }
            None => say!(language, "broke-no-entry", server = server, index = index),
        })
    };
    account.concerned().iter().filter_map(holds).collect()
}

/// The step of the explanation that concerns this server last.
#[must_use]
pub fn concern(playback: &Playback, server: NodeId) -> Option<Concern> {
    if let Some(log) = playback.log() {
        return lines::concern(log, server);
    }
    let account = playback.account()?;
    if !account.concerned().contains(server) {
        return None;
    }
    let place = account.steps.iter().rposition(|step| step.server == Some(server))?;
    let step = &account.steps[place];
    Some(Concern { number: place + 1, kind: kind(account, step), term: step.term })
}

/// The mark of the server that acts at the shown moment, while a violation is explained.
#[must_use]
pub fn selected_step(playback: &Playback, server: NodeId) -> Option<Concern> {
    let actor = match playback.log() {
        Some(log) if log.account().is_some() => log.trace.moment(log.record)?.server,
        None if playback.account().is_some() => {
            let record = playback.timeline().world().record();
            let of_action =
                record.action().or(record.injected_fault.as_ref()).and_then(Action::server);
            record.consequences.server.or(of_action)?
        }
        Some(_) | None => return None,
    };
    if actor != server {
        return None;
    }
    Some(Concern { number: 0, kind: StepKind::Rule, term: Term(0) })
}

/// The index of the entry that the explanation is about.
#[must_use]
pub fn index(playback: &Playback) -> Option<Index> {
    let violation = match playback.log() {
        Some(log) => &log.account()?.violation,
        None => &playback.account()?.violation,
    };
    Some(violation.index).filter(|index| Index::ZERO < *index)
}
