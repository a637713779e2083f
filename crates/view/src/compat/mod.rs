//! Released names and items that our own code does not use. They keep earlier programs working.

pub(crate) mod annex;
mod diagram;
pub(crate) mod frame;
pub(crate) mod roles;
pub(crate) mod shapes;

pub use diagram::{Diagram, EdgeLine};

use crate::stage::Scene;
use crate::stage::drawing::wins;
use crate::start::View;
use crate::state::intent::Intent;
use crate::state::msg::Msg;
use crate::state::past::HistoryStep;
use crate::state::store::{Effect, Request, Store};
use crate::state::tool_id::ToolId;
use crate::text::words::parts;
use core::fmt::Display;
use scenario::{Language, fill};

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use crate::animation::AnimationOptions as Film;
pub use crate::finder::SearchOptions as Quest;
pub use crate::frame::PropertyBadges as Lamps;
pub use crate::host::{events as told, queries as asked};
pub use crate::msg::DrawerMsg as Ask;
pub use crate::stage::{EntryView as Saved, Narration as Telling};
pub use crate::user_code::UserCode as Foreign;
pub use crate::{animation as film, user_code as foreign};

/// The part of the lab's first run that a page can paint before the program has loaded. Our page paints the first
/// screen instead.
pub const PAINTED: sim::Span = sim::Span::ms(220);
/// The milliseconds for which that part plays, at the lab's initial speed.
pub const PAINTED_MS: f64 = 4_390.0;

impl Store {
    /// Handles a message, and returns the requests to the browser.
    pub fn update(&mut self, msg: Msg) -> Vec<Request> {
        self.intend(msg.into())
    }

    /// Handles an intent, as [`Store::update`] handles a message.
    pub fn intend(&mut self, intent: Intent) -> Vec<Request> {
        let request = |effect| match effect {
            Effect::Request(request) => Some(request),
            Effect::History(HistoryStep::Replace(true)) => Some(Request::Step),
            Effect::History(_)
            | Effect::FollowLog(_)
            | Effect::Screen(_)
            | Effect::Search(_)
            | Effect::Trials(_) => None,
        };
        self.dispatch(intent).into_iter().filter_map(request).collect()
    }

    /// All clusters of the imported log.
    #[must_use]
    pub fn open_traces(&self) -> &[std::rc::Rc<trace::Trace>] {
        self.play.log().map_or(&[], |log| &log.clusters)
    }

    /// Shows another cluster of the imported log, by its position in [`Store::open_traces`].
    pub fn show_cluster(&mut self, place: usize) {
        self.delegate(ToolId::Import, Intent::ShowCluster(place));
    }
}

impl Msg {
    /// True if the message can change the run itself, not only the view of it.
    #[must_use]
    pub const fn is_deed(&self) -> bool {
        self.class().changes_run()
    }
}

fn scene_text(language: Language, key: &str, values: &[(&str, &dyn Display)]) -> String {
    fill(language.find("scene", key, "").unwrap_or(key), values)
}

impl View {
    /// A text of the screen, by its key.
    #[must_use]
    pub fn say(&self, key: &str) -> String {
        scene_text(self.language, key, &[])
    }
}

impl Scene {
    /// A text of the stage, by its key.
    #[must_use]
    pub fn say(&self, key: &str) -> String {
        scene_text(
            self.language,
            key,
            &[("needed", &self.stage.needed), ("all", &self.stage.voters)],
        )
    }

    /// The same in its two parts.
    #[must_use]
    pub fn both(&self, key: &str) -> [String; 2] {
        parts(&self.say(key))
    }

    /// The key of the words at the arrow to the Leader lane.
    #[must_use]
    pub const fn wins(&self) -> &'static str {
        wins(self).1
    }
}

/// The texts of a screen in each language.
#[derive(Clone, Copy, Debug)]
pub struct Sheets {
    /// The English lines.
    pub english: &'static str,
    /// The Korean lines, in the same order.
    pub korean: &'static str,
}

impl Sheets {
    /// The text with this key and these values; the key itself if there is none.
    #[must_use]
    pub fn say(&self, language: Language, key: &str, values: &[(&str, &dyn Display)]) -> String {
        let sheet = if language.code() == "ko" { self.korean } else { self.english };
        let text = sheet.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": "));
        fill(text.unwrap_or(key), values)
    }

    /// The first key whose place, number of parts or values differ between the languages.
    #[must_use]
    pub fn first_difference(&self) -> Option<&'static str> {
        let forms = |sheet: &'static str| {
            let lines = sheet.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
            lines.chain(["(end)"]).map(|line| {
                let (key, text) = line.split_once(": ").unwrap_or((line, ""));
                let names =
                    text.split('{').skip(1).filter_map(|rest| rest.split(['}', ':']).next());
                (key, text.split(" | ").count(), names.collect::<std::collections::BTreeSet<_>>())
            })
        };
        forms(self.english)
            .zip(forms(self.korean))
            .find(|(one, other)| one != other)
            .map(|(one, _)| one.0)
    }
}

impl crate::stage::Plan {
    /// [`Self::MAX_COLUMNS`].
    #[deprecated(note = "renamed to MAX_COLUMNS")]
    pub const MOST_COLUMNS: usize = Self::MAX_COLUMNS;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_released_entry_points_return_the_released_requests() {
        let theme = crate::choice::Theme::Light;
        let mut store = Store::open("", "servers=3&at=1s", Language::ENGLISH, theme);
        assert_eq!(store.update(Msg::StepBack), [Request::Follow]);
        assert_eq!(store.update(Msg::Open(crate::choice::Opening::Help)), []);
        // The new run takes the dialog's entry in the browser's history, which these callers know as a step.
        assert_eq!(store.intend(Msg::Restart(3).into()), [Request::Step]);
        assert_eq!(store.timeline().branch().script().seed, 3);
    }

    #[test]
    fn sheets_look_up_texts_and_compare_languages() {
        let sheets =
            Sheets { english: "a: one {n}\nb: two", korean: "a: 하나 {n}\nb: 둘 | 셋" };
        assert_eq!(sheets.say(Language::KOREAN, "a", &[("n", &1)]), "하나 1");
        assert_eq!(sheets.say(Language::ENGLISH, "c", &[]), "c");
        assert_eq!(sheets.first_difference(), Some("b"));
    }

    #[test]
    fn released_keys_still_find_their_texts() {
        assert_eq!(scene_text(Language::ENGLISH, "term", &[("term", &2)]), "term 2");
        assert_eq!(scene_text(Language::ENGLISH, "unknown", &[]), "unknown");
    }
}
