//! The browser's side of the store's effects: history, storage, files, focus and searches.

use super::app::{AGAIN_MS, App, FOCUS_TRIES};
use super::events::Heard;
use crate::finder::{self, Threads};
use crate::logs::Follower;
use crate::panel::{client, drawer, lesson, menu};
use crate::{ports, whole};
use gloo_timers::callback::Timeout;
use view::choice::Place;
use view::finder::Task;
use view::frame::PageFile;
use view::intent::Intent;
use view::internal::{Effect, SearchTask};
use view::msg::{Ask, Msg};
use view::stage::Screen;
use view::store::Request;
use view::visit::Visit;
use yew::prelude::*;

/// The delay before the address is updated, in milliseconds. Browsers limit how often it may change.
const FOLLOW_MS: u32 = 250;
/// The delay before the focus is tried again, in milliseconds.
const FOCUS_MS: u32 = 30;

impl App {
    /// Carries out an effect. `before` is the visit that a step in the history leaves.
    pub(super) fn carry_out(
        &mut self,
        ctx: &Context<Self>,
        effect: Effect,
        before: Option<&Visit>,
    ) {
        match effect {
            Effect::Request(request) => self.fulfil(ctx, request, before),
            Effect::FollowLog(does) => self.follower = does.then(|| Follower::new(&self.dispatch)),
            Effect::Exhaustive(task) => self.search_exhaustively(ctx, task.as_deref()),
            Effect::Screen(screen) => {
                self.watch = None;
                ports::fill_screen(screen == Screen::Present);
                ports::keep_place(screen == Screen::Lab);
            }
        }
    }

    fn fulfil(&mut self, ctx: &Context<Self>, request: Request, before: Option<&Visit>) {
        match request {
            // Options of the page around this one are no choice of the reader's.
            Request::Remember(..) if self.host.is_some() => {}
            Request::Remember(language, theme) => ports::remember(language, theme),
            Request::Keep(_) if self.is_embedded => {}
            Request::Keep(learned) => ports::keep_learned(&learned),
            Request::Search(None) => self.threads = None,
            Request::Search(Some(task)) => self.search(ctx, task),
            Request::SaveLog => {
                let link = ctx.link().clone();
                let fail = move || link.send_message(Heard::Told(Msg::NotSaved.into()));
                PageFile::of_log(&self.store)
                    .iter()
                    .for_each(|file| whole::save(file, fail.clone()));
            }
            Request::Save(name, text) => ports::save(&name, &text, "text/plain"),
            Request::Step => {
                self.follow = None;
                if let Some(before) = before {
                    let kept = ports::replace_visit(before);
                    if !(ports::push_visit(&self.store.visit()) && kept) {
                        self.follow_in(ctx, AGAIN_MS);
                    }
                }
            }
            // Typing has no pauses, and a reload must not lose it.
            Request::Follow if self.page.editor.is_some() => self.follow_in(ctx, 0),
            Request::Follow => self.follow_in(ctx, FOLLOW_MS),
            Request::Copy(text) => {
                let link = ctx.link().clone();
                let told = text.clone();
                let refused =
                    move || link.send_message(Heard::Told(Msg::CopyRefused(told.clone()).into()));
                ports::copy(&text, || {}, refused);
            }
            Request::Focus(place) => self.focus(ctx, name_of(place).to_owned(), FOCUS_TRIES),
        }
    }

    /// Searches on all processors, in the place of an earlier search.
    fn search(&mut self, ctx: &Context<Self>, task: Task) {
        let (told, died) = (ctx.link().clone(), ctx.link().clone());
        let hear =
            move |news, ms| told.send_message(Heard::Told(Msg::Drawer(Ask::Hear(news, ms)).into()));
        let fail = move || died.send_message(Heard::ThreadDied);
        self.threads = Some(Threads::start(task, hear, fail));
    }

    #[inline(never)]
    fn search_exhaustively(&mut self, ctx: &Context<Self>, task: Option<&SearchTask>) {
        let link = ctx.link().clone();
        let tell = move |it| link.send_message(Heard::Told(Intent::Exhaustive(it)));
        self.search = task.map(|task| finder::search_exhaustively(task, tell));
    }

    /// Updates the address after this many milliseconds.
    pub(super) fn follow_in(&mut self, ctx: &Context<Self>, ms: u32) {
        let link = ctx.link().clone();
        let follow = move || link.send_message(Heard::Follow);
        self.follow = Some(Timeout::new(ms, follow));
    }

    /// The focus goes there as soon as it can: now, or once it is drawn and no dialog covers it.
    pub(super) fn focus(&mut self, ctx: &Context<Self>, name: String, tries: u8) {
        let element = ports::element(&ctx.props().playground, &name);
        if !element.is_some_and(|it| ports::focus(&it)) && 0 < tries {
            let link = ctx.link().clone();
            let again = move || link.send_message(Heard::Focus(name, tries - 1));
            self.focus = Some(Timeout::new(FOCUS_MS, again));
        }
    }
}

const fn name_of(place: Place) -> &'static str {
    match place {
        Place::Console => client::INPUT,
        Place::Menu => menu::MENU,
        Place::Lesson => lesson::NOTE,
        Place::Drawer => drawer::HEADING,
        Place::Tool(tool) => drawer::button_of(tool),
    }
}
