//! The import of logs from a real cluster.

mod diagnosis;
mod files;
mod js;
mod panel;
mod source;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::screen::DroppedFile;
use crate::single_file;
use files::Follower;
use std::cell::RefCell;
use view::msg::Msg;
use view::tools::{Content, PageFile};
use view::{Effect, Lab};
use view_player::words::Language;
use yew::Html;

#[derive(Default)]
pub(super) struct Import {
    follower: RefCell<Option<Follower>>,
}

impl LabTool for Import {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Drawer(drawer) = slot else { return None };
        let Content::Import(view) = &*drawer.content else { return None };
        Some(panel::import_panel(view, language, dispatch))
    }

    fn perform(&self, effect: &Effect, lab: &Lab, dispatch: &Dispatch<Msg>) {
        match effect {
            Effect::FollowLog(does) => {
                _ = self.follower.replace(does.then(|| Follower::new(dispatch)))
            }
            Effect::SaveLog => {
                let (Some(file), dispatch) = (PageFile::of_log(lab), dispatch.clone()) else {
                    return;
                };
                single_file::save(&file, move || dispatch.emit(Msg::NotSaved));
            }
            _ => {}
        }
    }

    fn open_files(&self, dropped: &[DroppedFile], dispatch: &Dispatch<Msg>) {
        files::open_dropped(dropped.to_vec(), dispatch);
    }
}
