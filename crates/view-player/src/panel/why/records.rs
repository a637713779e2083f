//! The explanation of recent events.

use crate::panel::clock;
use crate::state::player::Player;
use crate::text::fields::message_fields;
use playback::messages::headline;
use playback::{OpenLog, messages};
use raft::{Fired, Rule, Term};
use scenario::Language;
use sim::{Event, Record, Time, Timeline, WorldInput};

/// The explanation of one record.
#[derive(Clone, Debug, PartialEq)]
pub struct RecordExplanation {
    /// The record; clicking goes there.
    pub record: u64,
    /// The time: `1.409`.
    pub time: String,
    /// The term of the server that acted, which decides the colour.
    pub term: Term,
    /// The event in one sentence.
    pub headline: String,
    /// The rules that fired, first the one that decided.
    pub reasons: Vec<Reason>,
    /// The message, as the paper names its fields.
    pub message_fields: String,
}

/// The reason why a rule fired, and its consequence.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    /// Reason and consequence.
    pub text: String,
    /// The section that states the rule.
    pub section: &'static str,
    /// The rule.
    pub rule: Rule,
}

impl Reason {
    pub(crate) fn of(record: &Record, fired: &Fired, language: Language) -> Self {
        let explained = scenario::explain_in(record, fired, language);
        Self {
            text: format!("{} → {}", explained.reason, explained.consequence),
            section: explained.section,
            rule: fired.rule(),
        }
    }
}

/// The number of recent records on the page.
const MAX: usize = 12;

impl RecordExplanation {
    /// The recent decisions. If the run has stopped exactly at a record, as after a step, that one comes first,
    /// even if it is only a heartbeat.
    pub(crate) fn all(player: &Player) -> Vec<Self> {
        Self::recent(player, MAX)
    }

    /// The same without the earlier ones, where they are not listed.
    pub(crate) fn newest(player: &Player) -> Vec<Self> {
        Self::recent(player, 1)
    }

    fn recent(player: &Player, count: usize) -> Vec<Self> {
        if player.playback.is_manual() {
            return of_steps(player);
        }
        let current = player.timeline().world().record();
        let is_stepped_to =
            !player.is_moving() && 0 < current.number && current.time == player.timeline().now();
        let has_change = player.code().is_some() || !is_idle_timer(current);
        let current = if is_stepped_to && has_change { Some(current) } else { None };
        let is_earlier = |it: &&Record| current.is_none_or(|current| it.number < current.number);
        let records = current.into_iter().chain(listed(player).filter(is_earlier));
        let mut all = records.take(count).map(|record| why(player, record)).collect();
        add_console(&mut all, player.timeline().world());
        all
    }
}

/// True if the record is a timer that changed nothing.
pub(crate) fn is_idle_timer(record: &Record) -> bool {
    let is_timer = matches!(
        record.input,
        WorldInput::Event(
            Event::Timeout(..) | Event::BatchTimeout(_) | Event::RandomFault | Event::Autopilot(_)
        )
    );
    is_timer
        && record.consequences.rules.is_empty()
        && record.injected_fault.is_none()
        && !record.is_notable()
}

/// The notable records, the newest first. Lost messages are folded, unless the user has asked for them.
fn listed(player: &Player) -> impl Iterator<Item = &Record> {
    player.timeline().recent().rev().filter(|it| player.layout.shows_losses || !it.is_loss())
}

/// The current step of manual mode, and the notable records before it.
fn of_steps(player: &Player) -> Vec<RecordExplanation> {
    let timeline = player.timeline();
    let step = &step_records(timeline, timeline.now(), timeline.record());
    let earlier =
        listed(player).filter(|it| step.first().is_none_or(|action| it.number < action.number));
    let mut all = step_why(player, step)
        .into_iter()
        .chain(earlier.map(|it| why(player, it)))
        .take(MAX)
        .collect();
    add_console(&mut all, timeline.world());
    all
}

/// The records of the manual step at this time, from its action up to the record `last`.
pub(crate) fn step_records(timeline: &Timeline, time: Time, last: u64) -> Vec<Record> {
    let mut records = timeline.records(time, time, MAX_IN_STEP);
    records.retain(|it| it.number <= last);
    let action = records.iter().rposition(|it| matches!(it.input, WorldInput::Action(_)));
    records.split_off(action.unwrap_or(records.len()))
}

/// The most records of one step that are explained.
const MAX_IN_STEP: usize = 2_000;

/// An action and the records that follow it at once, as one explanation.
pub(crate) fn step_why(player: &Player, records: &[Record]) -> Option<RecordExplanation> {
    let server = |it: &Record| it.consequences.server.or(it.input.server());
    let deciding =
        || records.iter().filter(|it| !it.consequences.rules.is_empty()).filter_map(server);
    let has_several = deciding().min() != deciding().max();
    let mut whys = records.iter().map(|record| {
        let mut why = why(player, record);
        if has_several && let Some(id) = server(record) {
            for it in &mut why.reasons {
                it.text = format!("{id}: {}", it.text);
            }
        }
        why
    });
    let mut first = whys.next()?;
    first.reasons.extend(whys.flat_map(|it| it.reasons));
    // The disk has completed its writes by the end of the step.
    first.reasons.retain(|it| it.rule != Rule::WaitsForDisk || records.len() == 1);
    Some(first)
}

/// Adds the console output of user servers: to the explanation of its record, or as one of its own.
fn add_console(all: &mut Vec<RecordExplanation>, world: &sim::World) {
    let by_record = world.console().chunk_by(|a, b| a.record == b.record);
    for lines in by_record.rev().take(MAX) {
        let sim::Stamped { record, time, server, .. } = lines[0];
        let printed = lines.iter().fold(server.to_string(), |text, it| text + " › " + &it.value);
        let position = all.partition_point(|it| record < it.record);
        if let Some(why) = all.get_mut(position).filter(|it| it.record == record) {
            why.headline = format!("{printed} · {}", why.headline);
        } else {
            let term = world.server(server).map_or(Term(0), |it| it.node().current_term());
            let time = clock::brief(time);
            let reasons = Vec::new();
            let detail = String::new();
            all.insert(
                position,
                RecordExplanation {
                    record,
                    time,
                    term,
                    headline: printed,
                    reasons,
                    message_fields: detail,
                },
            );
        }
    }
    all.truncate(MAX);
}

fn why(player: &Player, record: &Record) -> RecordExplanation {
    let language = player.language;
    let world = player.timeline().world();
    let server = record.consequences.server.or(record.input.server());
    let term = match record.consequences.role_change {
        Some(change) => change.term,
        None => server
            .and_then(|id| world.server(id))
            .map_or(Term(0), |server| server.node().current_term()),
    };

    RecordExplanation {
        record: record.number,
        time: clock::brief(record.time),
        term,
        headline: headline(player.timeline(), record, language),
        reasons: scenario::by_weight(&record.consequences.rules)
            .into_iter()
            .map(|fired| Reason::of(record, fired, language))
            .collect(),
        message_fields: record
            .consequences
            .message
            .as_ref()
            .map(message_fields)
            .unwrap_or_default(),
    }
}

/// The most letters of a line that are shown.
const MAX_LETTERS: usize = 400;

/// The last lines, each with what it says.
pub(super) fn of_log(log: &OpenLog, language: Language) -> Vec<RecordExplanation> {
    let records = (1..=log.record).rev().take(MAX);
    let view = |moment: &log_reader::StateAt| RecordExplanation {
        record: moment.record,
        time: clock::brief(moment.time),
        term: moment.state.term,
        headline: messages::notable_fact(log, moment, language),
        reasons: Vec::new(),
        message_fields: log.trace.line(moment.line).chars().take(MAX_LETTERS).collect(),
    };
    records.filter_map(|record| log.trace.state_at_record(record)).map(view).collect()
}
