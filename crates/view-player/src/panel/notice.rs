//! The notice about something that did not work as asked.

use crate::state::notice::{Notice, OptionError};
use crate::state::player::AnyPlayer;
use crate::state::player::Player;
use crate::text::words::Language;
use scenario::limits::{MAX_NOTES, MAX_TEXT_BYTES};
use scenario::typography::{colon, join};
use scenario::{rows, text};
use sim::InitialLogs;

/// The notice.
#[derive(Clone, Debug, PartialEq)]
pub struct NoticeView {
    /// True if it reports an error.
    pub is_error: bool,
    /// The text.
    pub text: String,
}

impl NoticeView {
    /// The warning about an unfair comparison, unless it was dismissed or the Compare tool shows it.
    pub fn of_comparison(player: &Player) -> Option<Self> {
        let is_known = |text: &String| player.notices.dismissed_warning.as_ref() == Some(text);
        let text = crate::panel::pair::warning(&player.playback, player.language)
            .filter(|it| !is_known(it))?;
        Some(Self { is_error: false, text })
    }

    /// The notice that a player shows.
    #[must_use]
    pub fn of(player: &AnyPlayer) -> Option<Self> {
        let notice = player.notices.shown.as_ref()?;
        let language = player.language;
        let (is_error, text) = match notice {
            Notice::NotOpened(error) => {
                let why = error.text(language);
                (true, join([&why, text!(language, "fresh-instead")]))
            }
            Notice::BadViewOption(word) => (true, text!(language, "bad-word", word = word)),
            Notice::BadOptions(errors) => (true, bad_options(errors, language)),
            Notice::NoteTooLong => {
                (true, text!(language, "note-too-long", max = MAX_TEXT_BYTES, notes = MAX_NOTES))
            }
            Notice::NotCopied => (
                false,
                text!(
                    language,
                    "table-not-copied",
                    servers = InitialLogs::MAX_SERVERS,
                    entries = InitialLogs::MAX_ENTRIES
                ),
            ),
            Notice::DraftKept => (false, text!(language, "draft-kept").to_owned()),
            Notice::BranchesReplaced => (false, text!(language, "branches-left").to_owned()),
            Notice::NotSaved => (true, text!(language, "page-not-saved").to_owned()),
            Notice::NoLink(error) => (true, scenario::explain_link_error(error, language)),
            Notice::Run(notice) => (true, notice.text(language)),
            Notice::LogRefused(limit) => (true, playback::messages::log_refusal(*limit, language)),
            Notice::NothingFound(jump, forward) => {
                let direction = if *forward { "later" } else { "before" };
                let sentence =
                    scenario::row_text(language, rows!("nothing-found"), jump.id(), direction);
                (false, sentence.to_owned())
            }
            Notice::Refused(why) => (true, text!(language, "not-done", why = why)),
            Notice::BadLine(text) => (true, text.clone()),
            Notice::Overwrite(text) | Notice::LineMissed(text) | Notice::Replay(text) => {
                (false, text.clone())
            }
            Notice::Word(word) => {
                let name = word.forms(language).next().unwrap_or_default();
                (false, [name, colon(language), word.definition(language)].concat())
            }
        };
        Some(Self { is_error, text })
    }
}

fn bad_options(errors: &[OptionError], language: Language) -> String {
    let one = |OptionError { name, expected, found }: &OptionError| {
        text!(language, "bad-option", name = name, expected = expected, found = found)
    };
    join(errors.iter().map(one))
}
