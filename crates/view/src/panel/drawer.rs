//! The drawer, with one tool.

use crate::frame::DrawerView;
use crate::state::choice::Tool;
use crate::state::store::Store;
use crate::state::user_code;
use crate::tools::compare::trials::view::TrialsView;
use crate::tools::find::question::model::Answers;
use crate::tools::import::view::ImportView;
use crate::tools::scenario::view::DraftView;
use crate::tools::settings::sites::SitesView;
use crate::tools::views::Views;
use std::rc::Rc;

/// The open drawer. Each optional value belongs to one tool, and is present while that is open.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawerPanel {
    /// The tool, and its released view model.
    pub view: DrawerView,
    /// The tools that its tabs can open.
    pub offered: &'static [Tool],
    /// True if its contents can only be read.
    pub is_readonly: bool,
    /// The sites of the next run, in Settings.
    pub sites: Option<Rc<SitesView>>,
    /// The state of the scenario editor.
    pub draft: Option<Rc<DraftView>>,
    /// The questions about this moment.
    pub answers: Option<Rc<Answers>>,
    /// The comparison over many runs. An embed has none.
    pub trials: Option<Rc<TrialsView>>,
    /// The clusters and the diagnosis of an imported log.
    pub import: Option<Rc<ImportView>>,
}

impl DrawerPanel {
    pub(crate) fn of(store: &Store, tools: &mut Views) -> Option<Self> {
        let tool = store.shown_tool()?;
        let content = tools.drawer.take()?;
        let offered = if store.embedded.is_some() {
            &[]
        } else if store.code().is_some() {
            user_code::TOOLS
        } else {
            Tool::ALL
        };

        Some(Self {
            view: DrawerView { tool, is_wide: store.drawer.is_wide, content },
            offered,
            is_readonly: store.embedded.as_ref().is_some_and(|it| it.embed.is_readonly),
            sites: tools.sites.take(),
            draft: tools.draft.take(),
            answers: tools.answers.take(),
            trials: tools.trials.take(),
            import: tools.import.take(),
        })
    }
}
