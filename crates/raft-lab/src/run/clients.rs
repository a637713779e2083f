//! The row of the summary about what the clients saw.

use super::requests::response_text;
use super::text::NAME_WIDTH;
use scenario::{Departures, Language, described};
use sim::{
    ClientOperation, ClientRequest, Command, Outcome, Property, ReadMethod, RequestStatus,
    Response, World,
};
use sim_search::history::{self, Verdict};

/// The number of steps after which the search for an explanation of the clients' history ends.
const MAX_LINEARIZABILITY_STEPS: usize = 30_000;

/// The judgement of what clients saw, without a look into the servers. It repeats no cause that the summary has.
pub(super) fn linearizability_text(world: &World, summary: &str, language: Language) -> String {
    match history::check_all(world, MAX_LINEARIZABILITY_STEPS) {
        Verdict::Linearizable if has_query(world) => {
            "history of the keys is linearizable; that of the journal was not checked".to_owned()
        }
        Verdict::Linearizable if has_local_read(world) => {
            "history is linearizable; local reads were not checked".to_owned()
        }
        Verdict::Linearizable if has_retry_without_session(world) => {
            "history is linearizable if each retry counts as a request of its own".to_owned()
        }
        Verdict::Linearizable => "history is linearizable".to_owned(),
        Verdict::Impossible(request) => {
            let mut text =
                format!("history is not linearizable: see the reply to request {request}");
            for number in history::contradiction(world, MAX_LINEARIZABILITY_STEPS) {
                if let Some(conflicting) = find_request(world, number) {
                    text += &format!("\n{}", request_line(conflicting));
                }
            }

            let record = find_request(world, request).map_or(u64::MAX, |request| request.records.1);
            match Departures::of(world, record).cause(Property::LinearizableReads, language) {
                Some(cause) if !summary.contains(&cause) => {
                    format!("{text}\n{:NAME_WIDTH$} {cause}", "")
                }
                Some(_) | None => text,
            }
        }
        Verdict::Undecided => {
            "history was not checked: it reads a prefix of keys, or exceeds the search limit"
                .to_owned()
        }
    }
}

fn find_request(world: &World, number: u64) -> Option<&ClientRequest> {
    world.completed_from(0).chain(world.pending()).find(|request| request.id.0 == number)
}

fn has_local_read(world: &World) -> bool {
    world
        .completed_from(0)
        .any(|request| matches!(request.operation, ClientOperation::Read(_, ReadMethod::Local)))
}

fn has_retry_without_session(world: &World) -> bool {
    world.completed_from(0).any(|request| request.retry_of.is_some() && request.serial.is_none())
}

fn has_query(world: &World) -> bool {
    let mut requests = world.completed_from(0);
    requests
        .any(|request| matches!(request.operation, ClientOperation::Command(Command::Query { .. })))
}

/// A request as its client saw it: `  request 2  get x  801.2ms to 812.5ms: 1`. It is part of a contradiction, so
/// it was not refused.
fn request_line(request: &ClientRequest) -> String {
    let operation = described::operation(&request.operation);
    let start = request.sent_at;
    let RequestStatus::Completed { at, outcome } = &request.status else {
        return format!("{:NAME_WIDTH$} request {}  {operation}  from {start}", "", request.id.0);
    };

    let line = format!("{:NAME_WIDTH$} request {}  {operation}  {start} to {at}", "", request.id.0);
    let (Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. }) = outcome else {
        return line;
    };

    if *response == Response::Done { line } else { format!("{line}: {}", response_text(response)) }
}
