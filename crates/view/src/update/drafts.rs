//! The texts that the user has typed: that of the run, and the drafts that something else has replaced in the editor.

use crate::state::intent::Intent;
use crate::state::kind::Kind;
use crate::state::msg::{DrawerMsg, Msg};
use crate::state::notice::Notice;
use crate::state::store::Store;
use scenario::Scenario;

impl Store {
    /// The text of a scenario of this run: as the user wrote it if it is still the same, or else with their comments.
    pub(crate) fn text_of(&self, scenario: &Scenario) -> String {
        let printed = scenario::print(scenario);
        let Some(written) = &self.scenario.written else { return printed };

        let is_same = scenario::parse(written)
            .is_ok_and(|own| scenario::print(&Scenario { end: scenario.end, ..own }) == printed);
        if is_same { written.clone() } else { scenario::with_comments(&printed, written) }
    }

    /// The draft that this intent may replace. Typing, a correction and Run continue it, and Restore keeps it itself.
    pub(crate) fn draft_at_risk(&self, intent: &Intent) -> Option<String> {
        let draft = self.scenario.draft.as_ref()?;
        let continues = matches!(
            intent,
            Intent::RestoreDraft
                | Intent::SeekToLine(_)
                | Intent::PresentDraft
                | Intent::Msg(Msg::Drawer(
                    DrawerMsg::Write(..) | DrawerMsg::Correct(_) | DrawerMsg::Run
                ))
        );
        (!continues && intent.class().kind != Kind::View).then(|| draft.text.clone())
    }

    /// Keeps an earlier draft, unless the editor still has it or nobody has written it.
    pub(crate) fn keep_draft(&mut self, text: String) {
        let current = self.scenario.draft.as_ref().map(|it| &it.text);
        if current == Some(&text)
            || text.trim().is_empty()
            || text == scenario::template(self.language)
        {
            return;
        }
        let drafts = &mut self.past.drafts;
        drafts.retain(|it| *it != text && Some(it) != current);
        drafts.push(text);
        if self.notices.shown.is_none() && current.is_none() {
            self.notices.show(Notice::DraftKept);
        }
    }
}
