//! The messages that wait for a language or for the lessons.

use super::app::App;
use super::events::AppMsg;
use super::host::FromHost;
use super::opening::names_lesson;
use crate::downloads::{self, Request};
use scenario::internal::has_lessons;
use scenario::say;
use view::intent::Intent;
use view::msg::Msg;
use view::queries::{Asked, Question};
use view::words::{self, Language};
use yew::prelude::*;

/// A download with texts.
#[derive(Clone, Copy)]
enum Texts {
    Lessons,
    Language(Language),
}

/// The texts that a message needs and that have not arrived.
fn missing(msg: &AppMsg) -> Option<Texts> {
    let lessons = |run: &str| (!has_lessons() && names_lesson(run)).then_some(Texts::Lessons);
    let language = |it: Language| (downloads::usable(it) != it).then_some(Texts::Language(it));
    #[allow(clippy::wildcard_enum_match_arm, reason = "only these open a run or choose a language")]
    match msg {
        AppMsg::Intent(Intent::Msg(Msg::Speak(it))) => language(*it),
        AppMsg::Intent(Intent::Msg(Msg::Fragment(run)))
        | AppMsg::Host(FromHost::Query(Asked { ask: Question::Open, with: run, .. })) => {
            lessons(run)
        }
        AppMsg::Intent(Intent::Msg(Msg::Return(visit) | Msg::Reload(visit)))
            if !has_lessons() && visit.names_lesson() =>
        {
            Some(Texts::Lessons)
        }
        AppMsg::Host(FromHost::Query(Asked { ask: Question::Set, with, .. })) => {
            language(words::of_codes([with.to_ascii_lowercase().strip_prefix("lang=")?.trim()])?)
        }
        _ => None,
    }
}

impl App {
    /// Returns a message if it can be handled now, and keeps it otherwise. The queries of a host stay in order.
    pub(super) fn admit(&mut self, ctx: &Context<Self>, msg: AppMsg) -> Option<AppMsg> {
        let texts = missing(&msg);
        let waiting = &mut self.waiting;
        let is_query = matches!(msg, AppMsg::Host(FromHost::Query(_) | FromHost::Task(_)));
        if texts.is_none() && (!is_query || waiting.messages.is_empty()) {
            return Some(msg);
        }
        waiting.messages.push(msg);
        if let (Some(texts), None) = (texts, &waiting.request) {
            let load = move || async move {
                match texts {
                    Texts::Lessons => downloads::lessons().await,
                    Texts::Language(language) => downloads::fetch_language(language).await,
                }
            };
            let link = ctx.link().clone();
            waiting.request =
                Request::new(load, move |it| link.send_message(AppMsg::TextDownloadFinished(it)));
        }
        None
    }

    /// Sends the waiting messages again. Without its texts, the first one fails.
    pub(super) fn resume(&mut self, ctx: &Context<Self>, has_arrived: bool) {
        let mut messages = core::mem::take(&mut self.waiting).messages.into_iter();
        let failed = (!has_arrived).then(|| messages.next()).flatten();
        if let (Some(AppMsg::Host(FromHost::Query(asked))), Some(host)) = (failed, &self.host) {
            host.answer(asked.id, Err(say!(self.store.language(), "download-failed")));
        }
        ctx.link().send_message_batch(messages.collect());
    }
}
