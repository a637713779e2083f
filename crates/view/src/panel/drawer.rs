//! The drawer, with one tool.

use super::content::Content;
use crate::state::choice::Tool;
use crate::state::store::Store;
use crate::state::user_code;

/// The open drawer.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawerPanel {
    /// The open tool.
    pub tool: Tool,
    /// True if the drawer is widened.
    pub is_wide: bool,
    /// The contents.
    pub content: Content,
    /// The tools that its tabs can open.
    pub offered: &'static [Tool],
    /// True if its contents can only be read.
    pub is_readonly: bool,
}

impl DrawerPanel {
    pub(crate) fn of(store: &Store, content: Option<Content>) -> Option<Self> {
        let tool = store.shown_tool()?;
        let content = content?;
        let offered = if store.embedded.is_some() {
            &[]
        } else if store.code().is_some() {
            user_code::TOOLS
        } else {
            Tool::ALL
        };

        Some(Self {
            tool,
            is_wide: store.drawer.is_wide,
            content,
            offered,
            is_readonly: store.embedded.as_ref().is_some_and(|it| it.embed.is_readonly),
        })
    }
}
