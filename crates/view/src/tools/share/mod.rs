//! The Share dialog.

pub mod animation;
pub(crate) mod state;
pub(crate) mod view;

use super::views::Views;
use crate::frame::Dialog;
use crate::state::choice::{Opening, Shared};
use crate::state::msg::Msg;
use crate::state::store::{Effect, Handler, Store};
use crate::state::tool_id::ToolId;
use crate::tools::share::state::ShareMsg;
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
            ShareMsg::FromStart(is_so) => {
                (share.is_from_start, share.is_copied) = (Some(is_so), false)
            }
            ShareMsg::InLab(is_so) => (share.in_lab, share.is_copied) = (Some(is_so), false),
            ShareMsg::Copied => share.is_copied = true,
            ShareMsg::Film(animation) => share.animation = Some(animation),
            ShareMsg::Form(form) => {
                share.form = form;
                share.is_copied = false;
                if form == Shared::Moving {
                    share.animation.get_or_insert_with(|| AnimationOptions::of(&store.play));
                }
            }
        }
        None
    }
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(store: &Store, views: &mut Views) {
    if store.dialogs.open != Some(Opening::Share) {
        return;
    }

    let text = store.text_of(&store.scenario());
    let exports = view::Exports::of(store);
    views.dialog = Some(Dialog::Share {
        said: exports.text(store.share.form).to_owned(),
        shared: store.share.form,
        copied: store.share.is_copied,
        text,
        film: view::film(store),
        page: (store.share.form == Shared::Page).then(|| exports.page.clone()),
    });

    let draft = store.scenario.draft.as_ref();
    views.sharing.has_draft = draft.is_some_and(|it| !it.is_applied || it.is_outdated);
    if store.editor.is_none() && !store.is_asking() && store.play.first_fragment().is_some() {
        views.sharing.is_from_start = Some(store.shares_beginning());
    }
    views.sharing.exports = Some(Rc::new(exports));
    if store.fits_stage() && !store.is_task() {
        views.sharing.in_lab = Some(store.shares_lab());
    }
    views.sharing.has_walkthrough = store.has_walkthrough();
    if !store.play.lesson_is_left() && store.code().is_none() && store.editor.is_none() {
        views.sharing.lesson = store.play.lesson().and_then(|lesson| lesson.name);
    }
}
