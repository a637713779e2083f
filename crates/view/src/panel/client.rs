//! The panel with the client's console.

use crate::frame::headline::Headline;
use crate::frame::overwritten::overwritten_requests;
use crate::frame::{Client, RequestState, RequestView};
use crate::state::store::Store;
use raft::RequestId;

/// The console, and the requests so far. It is empty for an imported log.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientPanel {
    /// The input and the requests.
    pub view: Client,
    /// The listed requests whose entries were overwritten, each with the position of that event in the story.
    pub overwritten: Vec<(RequestId, usize)>,
    /// The reason and the fate of the pending requests that the forecast covers.
    fates: Vec<(RequestId, String)>,
}

impl ClientPanel {
    pub(crate) fn of(store: &Store, headline: Option<&Headline>) -> Self {
        let view = if store.play.log().is_some() { Client::default() } else { Client::of(store) };
        Self {
            overwritten: overwritten_requests(store, &view),
            fates: headline.map(|headline| headline.fates.clone()).unwrap_or_default(),
            view,
        }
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
