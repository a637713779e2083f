//! The area in which tools open.

use view_player::choice::Tool;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Drawer {
    pub(crate) tool: Option<Tool>,
    pub(crate) is_wide: bool,
}
