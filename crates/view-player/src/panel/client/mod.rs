//! The panel with the client's console.

pub(crate) mod requests;

use super::headline::Headline;
use super::logs::overwritten::overwritten_requests;
use crate::state::console::{ConsoleError, is_get, suggestion, usages};
use crate::state::player::Player;
use crate::text::words;
use crate::text::words::Language;
use raft::{NodeId, RequestId};
use requests::{RequestState, RequestView};
use scenario::text;
use sim::ReadMethod;

/// The console, and the requests so far. It is empty for an imported log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClientPanel {
    /// The typed text.
    pub input: String,
    /// The mistake in it, after it was sent.
    pub error: Option<String>,
    /// The server to which it goes; none for the leader.
    pub target: Option<NodeId>,
    /// The way in which a read is answered, if the text is one; none for a read through the log.
    pub reads: Option<Option<ReadMethod>>,
    /// The last requests, newest first.
    pub requests: Vec<RequestView>,
    /// The listed requests whose entries were overwritten, each with the position of that event in the story.
    pub overwritten: Vec<(RequestId, usize)>,
    /// The reason and the fate of the pending requests that the forecast covers.
    fates: Vec<(RequestId, String)>,
}

impl ClientPanel {
    pub(crate) fn of(player: &Player, headline: Option<&Headline>) -> Self {
        let console = &player.console;
        let offers_reads = is_get(&console.input) && player.code().is_none();
        let requests = requests::latest(player);
        Self {
            input: console.input.clone(),
            error: console
                .error
                .as_ref()
                .map(|error| error_text(error, &console.input, player.language)),
            target: console.target,
            reads: if offers_reads { Some(console.reads) } else { None },
            overwritten: overwritten_requests(player, &requests),
            requests,
            fates: headline.map(|headline| headline.fates.clone()).unwrap_or_default(),
        }
    }

    pub(crate) fn has_fates(&self, fates: &[(RequestId, String)]) -> bool {
        self.fates == fates
    }

    /// The explanation of a request's outcome, or of its wait.
    #[must_use]
    pub fn hint<'a>(&'a self, request: &'a RequestView) -> Option<&'a String> {
        match self.fates.iter().find(|(id, _)| *id == request.id) {
            Some((_, fate)) if request.state == RequestState::Pending => Some(fate),
            Some(_) | None => request.hint.as_ref(),
        }
    }
}

/// The mistake in the typed text, as a sentence.
fn error_text(error: &ConsoleError, input: &str, language: Language) -> String {
    match error {
        ConsoleError::NoSuchCommand => {
            if let Some(command) = suggestion(input) {
                return text!(language, "console.did-you-mean", command = command);
            }
            let commands = usages().collect::<Vec<_>>().join(", ");
            text!(language, "console.no-such-command", commands = commands)
        }
        ConsoleError::Syntax { expected } => {
            text!(language, "console.wrong-count", expected = expected)
        }
        ConsoleError::Refused(refusal) => words::refusal(refusal, language),
    }
}
