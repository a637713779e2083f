//! The Share dialog.

pub(crate) mod exports;
pub(crate) mod figure;
pub(crate) mod lab;
pub(crate) mod range;
pub(crate) mod state;
pub(crate) mod view;

use super::views::Views;
use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::tools::dialog::Dialog;
use crate::tools::share::view::ShareView;
use figure::{SharedFigure, toggled};
use sim::Time;
use state::ShareMsg;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Share;

impl Handler for Share {
    fn handle(&self, lab: &mut Lab, msg: Msg) -> Option<Effect> {
        let Msg::Share(msg) = msg else { return None };
        lab.share.last_time = Some(range::last_time(lab));

        let preferences = &mut lab.share.preferences;
        match msg {
            ShareMsg::FromStart(is_so) => lab.share.is_from_start = Some(is_so),
            ShareMsg::InLab(is_so) => lab.share.in_lab = Some(is_so),
            ShareMsg::Title(title) => write_title(lab, title),
            ShareMsg::TogglePanel(panel) => {
                let panels = toggled(SharedFigure::of(lab).panels, panel);
                lab.share.preferences.panels = Some(panels.clone());
                lab.share.panels = Some(panels);
            }
            ShareMsg::From(from) => lab.share.from = Some(from.min(lab.player.exact_moment().time)),
            ShareMsg::Until(until) => move_end(lab, until),
            ShareMsg::Destination(destination) => preferences.destination = Some(destination),
            ShareMsg::Theme(theme) => preferences.theme = Some(theme),
            ShareMsg::Captions(is_on) => preferences.hides_captions = !is_on,
        }
        None
    }
}

fn write_title(lab: &mut Lab, title: String) {
    lab.player.playback.write_title(lab.player.language, &title);
    lab.share.typed_title = Some(title);
    lab.player.revision += 1;
    // The scenario's text has changed, although its actions have not.
    lab.scenario.verdicts = None;
}

fn move_end(lab: &mut Lab, until: Time) {
    // The defaults depend on the moment, and must not change during a drag.
    let panels = SharedFigure::of(lab).panels;
    let from = lab.share.from.unwrap_or_else(|| lab.range_start());
    lab.share.panels = Some(panels);
    lab.share.from = Some(from);
    lab.share.is_from_start = Some(false);

    lab.player.seek(until.max(from));
    lab.player.playback.finish_seek();
}

/// Adds the view model, if the tool is open.
pub(super) fn add_view(lab: &Lab, views: &mut Views) {
    if lab.dialogs.open == Some(DialogKind::Share) {
        views.dialog = Some(Dialog::Share(Rc::new(ShareView::of(lab))));
    }
}
