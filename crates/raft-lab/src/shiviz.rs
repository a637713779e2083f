//! A run as a log for ShiViz (<https://bestchai.bitbucket.io/shiviz/>): each event with the vector clock
//! of its server, which shows what can have caused what.

use crate::Result;
use crate::records::check_limit;
use scenario::{Language, Scenario};
use sim::{Event, MessageId, Run, WorldInput};
use std::collections::BTreeMap;
use std::fmt::Write;

/// For each server the number of its events that are known.
type Clock = BTreeMap<String, u64>;

/// The log. Two lines for each event: its text, then its server and clock.
pub(crate) fn log(scenario: &Scenario) -> Result<String> {
    let mut text = String::new();
    let mut clocks: BTreeMap<String, Clock> = BTreeMap::new();
    let mut sent: BTreeMap<MessageId, Clock> = BTreeMap::new();

    let mut run = Run::new(&scenario.script);
    while run.step(&scenario.script, scenario.end).is_some() {
        check_limit(run.world())?;
        let record = run.world().record();
        let Some(server) = record.consequences.server.map(|server| server.to_string()) else {
            continue;
        };

        let clock = clocks.entry(server.clone()).or_default();
        if let WorldInput::Event(Event::Deliver(message)) = &record.input {
            // A copy that the user made has no sender's event.
            for (other, count) in sent.get(message).into_iter().flatten() {
                let ours = clock.entry(other.clone()).or_default();
                *ours = (*ours).max(*count);
            }
        }
        *clock.entry(server.clone()).or_default() += 1;
        for flight in &record.consequences.sent {
            sent.insert(flight.id, clock.clone());
        }

        let sentence = scenario::headline(record, Language::ENGLISH);
        let clock: Vec<String> =
            clock.iter().map(|(server, count)| format!("\"{server}\": {count}")).collect();
        // Writing into a String cannot fail.
        let _ = writeln!(
            text,
            "{}ms {sentence}\n{server} {{{}}}",
            record.time.0 / 1_000,
            clock.join(", ")
        );
    }
    Ok(text)
}
