//! The answers as the page shows them. The log editor keeps its last ones in the lab.

use sim_search::Goal;

/// The answers about a server and one of its entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// The answer to whether the entry can be lost, and true if a run shows it.
    pub loss_answer: Option<(String, bool)>,
    /// In a run: that question, and `Yes.` or `No.` if the logs decide it.
    pub loss_question: Option<(String, &'static str)>,
    /// The whole command of the entry, which its cell may shorten.
    pub command: Option<String>,
    /// True if the logs do not decide whether the entry can be lost.
    pub is_undecided: bool,
    /// True if they show that it can be lost, or is.
    pub can_be_lost: bool,
    /// The answer to whether the server can be elected, and true if a run shows it.
    pub election: Option<(String, bool)>,
    /// The other servers' votes, by reason: true if granted, the servers, and the reason.
    pub votes: Vec<(bool, String, &'static str)>,
    /// The reason why an answer is missing, or an assumption that does not hold yet.
    pub caveat: Option<&'static str>,
    /// The assumptions about servers that stay down, and about unknown logs.
    pub assumptions: Vec<String>,
    /// The questions for the searches: those that the logs leave open, and the one about safety.
    pub searches: Vec<SearchView>,
}

/// A question for the searches, with its answer so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchView {
    /// The subject.
    pub goal: Goal,
    /// The question.
    pub question: String,
    /// `Yes.`, `No.` or `Not found in 900 random runs.`, and the sentence after it.
    pub verdict: Option<(String, String)>,
    /// The steps that matter.
    pub steps: Vec<String>,
    /// The sentences below: the result, hints, or the reason why a search is missing.
    pub sentences: Vec<String>,
    /// The work so far, while the search runs.
    pub progress: Option<String>,
    /// The bounds and the assumptions, which the page folds away.
    pub details: Vec<String>,
    /// The button.
    pub button: Option<SearchButton>,
}

/// The next thing that the reader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchButton {
    /// Start the search.
    Start,
    /// Stop it.
    Stop,
    /// Continue it.
    Continue,
    /// Play the run that was found.
    Play,
}
