//! The Share dialog.

pub mod animation;
pub(crate) mod state;
pub(crate) mod view;

use super::views::Views;
use crate::state::choice::DialogKind;
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::dialog::Dialog;
use crate::tools::share::state::ShareMsg;
use crate::tools::share::view::ShareView;
use animation::AnimationOptions;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Share;

impl Handler for Share {
    fn id(&self) -> ToolId {
        ToolId::Share
    }

    fn handle(&self, store: &mut Store, msg: Msg) -> Option<Effect> {
        let Msg::Share(msg) = msg else { return None };
        let share = &mut store.share;
        match msg {
            ShareMsg::FromStart(is_so) => share.is_from_start = Some(is_so),
            ShareMsg::InLab(is_so) => share.in_lab = Some(is_so),
            ShareMsg::SetAnimation(animation) => share.animation = Some(animation),
            ShareMsg::Animate(is_on) => {
                share.is_animated = is_on;
                if is_on {
                    share.animation.get_or_insert_with(|| AnimationOptions::of(&store.playback));
                }
            }
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.dialogs.open == Some(DialogKind::Share) {
        views.dialog = Some(Dialog::Share(Rc::new(ShareView::of(store))));
    }
}
