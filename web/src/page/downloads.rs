//! The download of the tools.

use super::app::App;
use super::events::AppMsg;
use super::waiting::Downloads;
use crate::downloads::Request;
use crate::tools::{self, Factory};
use gloo_timers::callback::Timeout;
use view::ToolGroup;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::*;

/// The time that the first frames have to themselves before the tools are prefetched, in milliseconds.
const PREFETCH_MS: u32 = 100;

impl App {
    /// Downloads the card in the background, and outside an embed all other tools after it.
    pub(super) fn prefetch_tools(&mut self, ctx: &Context<Self>) {
        spawn_local(prefetch(ctx.link().clone(), &[ToolGroup::Card]));
        if !self.is_embedded && !crate::downloads::saves_data() {
            // The card is listed again so that it has the connection to itself.
            let all = prefetch(
                ctx.link().clone(),
                &[
                    ToolGroup::Card,
                    ToolGroup::Algorithm,
                    ToolGroup::Violation,
                    ToolGroup::Tools,
                    ToolGroup::Import,
                ],
            );
            self.downloads.prefetch = Some(Timeout::new(PREFETCH_MS, || spawn_local(all)));
        }
    }

    /// Starts or ends the download of the tools that are needed now.
    pub(super) fn request_missing_tools(&mut self, ctx: &Context<Self>) {
        let Downloads { installed, request, dropped, .. } = &mut self.downloads;
        if installed.contains(&ToolGroup::Import) && !dropped.is_empty() {
            let files = core::mem::take(dropped);
            for tool in &self.tools.0 {
                tool.open_files(&files, &self.dispatch);
            }
        }
        let missing = self.store.missing_tools().or(dropped.first().map(|_| ToolGroup::Import));
        if missing == request.as_ref().map(|it| it.0) {
            return;
        }
        let start = |group| {
            let link = ctx.link().clone();
            let cancel = ctx.link().clone();
            let load = move || {
                let link = link.clone();
                async move {
                    link.send_message(AppMsg::Downloaded(group, tools::load(group).await?));
                    Ok(())
                }
            };
            let done = move |has_arrived: bool| {
                if !has_arrived {
                    cancel.send_message(AppMsg::CancelDownload);
                }
            };
            Some((group, Request::new(load, done)?))
        };
        *request = missing.and_then(start);
    }

    /// Installs a group of tools, and handles the messages that have waited for it.
    pub(super) fn install(&mut self, ctx: &Context<Self>, group: ToolGroup, factory: Factory) {
        if self.downloads.installed.contains(&group) {
            return;
        }
        let (tools, components) = factory();
        self.downloads.installed.push(group);
        self.tools.0.extend(components);
        self.viewers.extend(tools.viewers);
        for msg in self.store.install(tools.toolbox) {
            self.handle(ctx, msg);
        }
    }

    pub(super) fn cancel_download(&mut self) {
        self.downloads.request = None;
        self.downloads.dropped = Vec::new();
        self.store.cancel_missing_tools();
    }
}

/// Downloads these groups, one after the other. A failure shows only when a tool is needed.
async fn prefetch(link: Scope<App>, groups: &[ToolGroup]) {
    for &group in groups {
        if let Ok(factory) = tools::load(group).await {
            link.send_message(AppMsg::Downloaded(group, factory));
        }
    }
}
