//! The layout of the lab: the header, the panels and the timeline.

use super::app::App;
use super::header::Header;
use super::tabs;
use crate::panel::drawing::drawn;
use crate::panel::headline;
use crate::panel::note::note_form;
use crate::panel::undo::Undo;
use crate::player::notice::notice;
use crate::ports;
use crate::tools::lab_tool::LabSlot;
use scenario::text;
use std::rc::Rc;
use view_player::RunView;
use view_player::choice::{Tab, Tool};
use yew::prelude::*;

impl App {
    pub(super) fn lab(&self) -> Html {
        let chrome = &self.page.chrome;
        let language = chrome.language;
        let dispatch = || self.dispatch.clone();
        // A change of language rebuilds the page, because a browser that translates replaces text nodes.
        let key = |place: u8| format!("{} {place}", language.code());
        // The scenario editor has its column to itself, so a lesson with questions takes the place of the roles.
        let moves_lesson = self.is_writing() && !self.has_only_notes();
        // A phone's headline has room for only one button, which is the repair.
        let is_watch_below_headline = self.page.chrome.offers_walkthrough
            && self.page.headline.is_some()
            && ports::is_wider_than_phone();
        let undo = Undo::of(chrome);
        let header = Header {
            header: Rc::clone(&chrome.header),
            language,
            tool: self.page.drawer.as_ref().map(|drawer| drawer.tool),
            is_log: chrome.is_log,
            is_editing: self.page.editor.is_some(),
            is_violated: self.page.chrome.is_violated,
            has_user_code: self.page.chrome.has_user_code,
            undo: if undo.is_possible() && !self.is_undo_beside_play() { Some(undo) } else { None },
            offers_last_run: self.stored.offers_last_run,
            offers_walkthrough: self.page.chrome.offers_walkthrough && !is_watch_below_headline,
            back_to_code: self.back_to_code.clone(),
            dispatch: dispatch(),
        };
        if let Some(view) = &self.page.editor {
            let editor = self.lab_tools.view(LabSlot::Editor(view), language, &self.dispatch);
            return html! {
                <>
                    { drawn(key(0), header) }
                    { editor }
                    { notice(key(3), chrome.notice.as_ref(), language, &self.dispatch.player()) }
                    { self.dialog() }
                </>
            };
        }
        let Some(run) = &self.page.run else { return Html::default() };
        let panels = self.panels(&run.pair, &run.pinned);
        // With two runs, why something happened stands where the roles were.
        let has_pair = run.pair.is_some();
        html! {
            <>
                { drawn(key(0), header) }
                <main key={key(1)} class={self.panels_class(run)}>
                    { self.cluster(&panels, &run.cluster, &run.card, &run.logs) }
                    { panels.recoveries(&run.card) }
                    { tabs::tabs(&self.page, self.why_replacement(), &self.dispatch) }
                    <div class="column story">
                        { self.tab(run, Tab::Logs) }
                        { self.tab(run, Tab::Roles) }
                        if moves_lesson { { self.tab(run, Tab::Lesson) } }
                        if has_pair { { self.tab(run, Tab::Why) } }
                    </div>
                    { self.other_panels() }
                    <div class="column talk">
                        { headline::panel(self.page.headline.clone(), is_watch_below_headline, language, dispatch()) }
                        if !moves_lesson { { self.tab(run, Tab::Lesson) } }
                        { self.pending(run) }
                        if !has_pair { { self.tab(run, Tab::Why) } }
                        { self.drawer() }
                        { self.tab(run, Tab::Client) }
                    </div>
                </main>
                { self.timeline(run) }
                { notice(key(3), chrome.notice.as_ref(), language, &self.dispatch.player()) }
                if let Some(text) = &self.page.chrome.note { { note_form(text, language, &self.dispatch) } }
                { self.dialog() }
                <p key={key(5)} class="unseen" role="status" aria-live="polite">
                    <span key={self.page.announcement.clone()}>{ &self.page.announcement }</span>
                </p>
            </>
        }
    }

    /// True unless the header has Undo: the log editor has no Play, and a narrow window covers it or scrolls it away.
    pub(super) fn is_undo_beside_play(&self) -> bool {
        self.page.editor.is_none() && !ports::is_one_column()
    }

    /// True if the scenario editor is open.
    fn is_writing(&self) -> bool {
        self.page.drawer.as_ref().is_some_and(|drawer| drawer.tool == Tool::Scenario)
    }

    /// True if the open lesson is only the user's notes, which have the place of the sentence about the cluster.
    fn has_only_notes(&self) -> bool {
        self.page
            .lesson
            .as_ref()
            .is_some_and(|lesson| lesson.has_only_notes && !lesson.is_presented)
    }

    /// The classes that select the grid of the panels.
    fn panels_class(&self, run: &RunView) -> Classes {
        let page = &self.page;
        let chrome = &page.chrome;
        let is_writing = self.is_writing();
        let servers = run.cluster.servers.len();
        let has_wide_drawer = page.drawer.as_ref().is_some_and(|it| it.is_wide);
        let is_asking = page.lesson.as_ref().is_some_and(|it| it.question.is_some());
        // The run without the difference stands at the left.
        let is_turned =
            page.compared.is_some() && run.pair.as_ref().is_some_and(|it| it.is_changed);
        classes!(
            "panels",
            page.drawer.is_some().then_some("has-drawer"),
            has_wide_drawer.then_some("is-wide"),
            tabs::class(chrome.tab),
            (run.card.replaces_panel || run.card.menu.is_some()).then_some("has-sheet"),
            run.card.has_cluster_menu().then_some("has-cluster-menu"),
            (servers > 5).then_some("has-long-table"),
            (servers > 9).then_some("has-many-servers"),
            run.why.panel.violation.is_some().then_some("has-violation"),
            run.cluster.group_picker.is_some().then_some("is-choosing"),
            page.headline.is_some().then_some("has-headline"),
            run.pair.is_some().then_some("is-comparing"),
            page.lesson.is_some().then_some("has-lesson"),
            self.has_only_notes().then_some("has-only-notes"),
            is_asking.then_some("has-question"),
            run.card.lists_recoveries.then_some("lists-recoveries"),
            page.compared.is_some().then_some("has-both"),
            is_turned.then_some("is-turned"),
            is_writing.then_some("is-writing"),
            page.pending.is_some().then_some("is-manual"),
            run.why.algorithm.is_some().then_some("with-algorithm"),
            run.logs.panel.has_initial_logs.then_some("has-table"),
            page.lesson.as_ref().is_some_and(|lesson| lesson.is_presented).then_some("is-enlarged"),
        )
    }

    /// The name of the panel that has the tab of Why, if another one does.
    fn why_replacement(&self) -> Option<&'static str> {
        self.page.pending.as_ref().map(|_| text!(self.page.chrome.language, "pending-tab"))
    }
}
