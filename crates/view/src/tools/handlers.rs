//! The connection of each tool to the lab: it lends the tool the player, the tool's own state, and what else that
//! must know.

use super::compare::trials;
use super::find::question;
use super::share::figure::SharedFigure;
use super::share::state::ShareMsg;
use super::status::view::StatusView;
use super::table::state::Analysis;
use super::{compare, course, find, import, scenario, settings, share, table, walkthrough};
use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::{Handler, Lab};
use crate::state::msg::Msg;
use crate::state::request::Request;
use std::rc::Rc;
use view_player::choice::{FocusTarget, Tool};

#[derive(Debug)]
pub(super) struct Settings;

impl Handler for Settings {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Lab { player, settings: state, .. } = lab;
        match msg {
            Msg::Settings(msg) => settings::update::handle(state, player, requests, msg),
            Msg::Sites(msg) => settings::sites::update(state, player, msg),
            _ => {}
        }
        None
    }
}

#[derive(Debug)]
pub(super) struct Scenario;

impl Handler for Scenario {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Msg::Scenario(msg) = msg else { return None };
        let is_in_lessons = lab.dialogs.open == Some(DialogKind::Lessons);
        scenario::update::handle(&mut lab.scenario, &lab.player, requests, msg, is_in_lessons)
    }

    fn after_message(&self, lab: &mut Lab, _: &mut Vec<Request>) -> Option<Effect> {
        let is_open = lab.shown_tool() == Some(Tool::Scenario);
        scenario::update::judge(&mut lab.scenario, &lab.player, is_open);
        None
    }
}

#[derive(Debug)]
pub(super) struct Compare;

impl Handler for Compare {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Lab { player, compare: state, scenario, address, .. } = lab;
        let text = scenario.user_text.as_deref();
        match msg {
            Msg::Compare(msg) => compare::update::handle(state, player, requests, msg),
            Msg::Trials(msg) => trials::update::handle(state, player, text, address, requests, msg),
            _ => None,
        }
    }

    fn after_message(&self, lab: &mut Lab, requests: &mut Vec<Request>) -> Option<Effect> {
        // The page drops the effects of a tool that it is still installing. The waiting message follows at once.
        if lab.toolbox.waiting().any(|msg| matches!(msg, Msg::Compare(_) | Msg::Trials(_))) {
            return None;
        }

        let is_open = lab.shown_tool() == Some(Tool::Compare);
        let text = lab.scenario.user_text.as_deref();
        trials::sync::sync(&mut lab.compare, &lab.player, text, requests, is_open)
    }
}

#[derive(Debug)]
pub(super) struct Status;

impl Handler for Status {
    fn handle(&self, lab: &mut Lab, _: Msg, _: &mut Vec<Request>) -> Option<Effect> {
        Some(Effect::Copy(StatusView::of(&lab.player).map(|it| it.text()).unwrap_or_default()))
    }
}

#[derive(Debug)]
pub(super) struct Find;

impl Handler for Find {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Lab { player, find: state, searches, address, .. } = lab;
        match msg {
            Msg::Find(msg) => find::update::handle(state, player, address, requests, msg),
            Msg::Search(msg) => question::update::handle_search(searches, player, requests, msg),
            _ => None,
        }
    }

    fn after_message(&self, lab: &mut Lab, _: &mut Vec<Request>) -> Option<Effect> {
        let is_open = lab.drawer.tool == Some(Tool::Find);
        question::update::search_effect(&mut lab.searches, &lab.player, is_open)
    }

    fn view_option(&self, lab: &Lab) -> Option<String> {
        if lab.drawer.tool != Some(Tool::Find) {
            return None;
        }
        question::update::latest_search_option(&lab.searches, &lab.player)
    }
}

#[derive(Debug)]
pub(super) struct Table;

impl Handler for Table {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Msg::Table(msg) = msg else { return None };
        let is_find_open = lab.drawer.tool == Some(Tool::Find);
        table::update::edit(&mut lab.editor, &lab.player, requests, msg);

        // An entry that is asked about opens a tool, which takes the focus.
        let asks = requests.iter().any(|request| {
            matches!(request, Request::QueryEntry(Some(_)) | Request::Send(Msg::Search(_)))
        });
        if asks && !is_find_open { Some(Effect::Focus(FocusTarget::Drawer)) } else { None }
    }

    fn after_message(&self, lab: &mut Lab, _: &mut Vec<Request>) -> Option<Effect> {
        if !self.has_work(lab) {
            let last = lab.table_analysis.as_ref();
            lab.table_analysis =
                lab.editor.as_ref().and_then(|editor| Analysis::shown(&lab.player, last, editor));
        }
        None
    }

    fn has_work(&self, lab: &Lab) -> bool {
        let last = lab.table_analysis.as_ref();
        lab.editor.as_ref().is_some_and(|editor| Analysis::is_deferred(&lab.player, last, editor))
    }

    fn resume_work(&self, lab: &mut Lab) {
        let analysis = lab.editor.as_ref().and_then(|editor| Analysis::of(&lab.player, editor));
        lab.table_analysis = analysis.map(Rc::new);
    }
}

#[derive(Debug)]
pub(super) struct Share;

impl Handler for Share {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Msg::Share(msg) = msg else { return None };
        // Planning the figure can replay the run, which is too slow for each key in the title.
        let fixes_panels = matches!(msg, ShareMsg::TogglePanel(_) | ShareMsg::Until(_));
        let shown = share::update::Shown {
            panels: if fixes_panels { SharedFigure::of(lab).panels } else { Vec::new() },
            from: lab.share.from.unwrap_or_else(|| lab.range_start()),
            last_time: share::range::last_time(lab),
        };
        share::update::handle(&mut lab.share, &lab.player, requests, msg, shown);
        None
    }
}

#[derive(Debug)]
pub(super) struct Course;

impl Handler for Course {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Msg::Course(msg) = msg else { return None };
        course::update::handle(&mut lab.course_progress, &mut lab.dialogs.dropped, requests, msg);
        None
    }
}

#[derive(Debug)]
pub(super) struct Import;

impl Handler for Import {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let Msg::Import(msg) = msg else { return None };
        import::update::handle(&mut lab.log, &lab.player, requests, msg)
    }
}

/// The walkthrough.
#[derive(Debug)]
pub(super) struct Guide;

impl Handler for Guide {
    fn handle(&self, lab: &mut Lab, msg: Msg, requests: &mut Vec<Request>) -> Option<Effect> {
        let end = lab.walkthrough_end();
        let Lab { player, walkthrough: state, .. } = lab;
        match msg {
            Msg::Walkthrough(msg) => walkthrough::update::handle(state, player, requests, msg, end),
            Msg::Player(msg) => {
                walkthrough::update::control(state.as_mut()?, player, requests, msg, end)
            }
            _ => None,
        }
    }
}

/// The small dialogs. They have no messages of their own.
#[derive(Debug)]
pub(super) struct SmallDialogs;

impl Handler for SmallDialogs {}
