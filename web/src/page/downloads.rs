//! The download of the tools, and of the texts for which messages wait.

use super::app::App;
use super::events::AppMsg;
use super::focus::watched;
use crate::downloads::{self, Failure};
use crate::player::deferred::PlayerRoot;
use crate::player::texts::Texts;
use crate::tools::{self, Arrival};
use gloo_timers::callback::Timeout;
use view::Download;
use view::msg::Msg;
use view_player::choice::FocusTarget;
use view_player::{PlayerMsg, ToolGroup};
use yew::html::Scope;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The time that the first frames have to themselves before the tools are prefetched, in milliseconds.
const PREFETCH_MS: u32 = 100;

/// The downloads that follow the lab at once.
const FIRST: &[Download] = &[Download::Player(ToolGroup::Card), Download::Dialogs];
/// All downloads. The first are listed again, so that they have the connection to themselves.
const ALL: &[Download] = &[
    Download::Player(ToolGroup::Card),
    Download::Dialogs,
    Download::Player(ToolGroup::Algorithm),
    Download::Player(ToolGroup::Violation),
    Download::Tools,
    Download::Import,
];

impl App {
    /// Downloads the card and the small dialogs in the background, and outside a frame all other tools after them.
    pub(super) fn prefetch_tools(&mut self, ctx: &Context<Self>) {
        spawn_local(prefetch(ctx.link().clone(), FIRST));
        if !self.is_framed && !downloads::saves_data() {
            let all = prefetch(ctx.link().clone(), ALL);
            self.prefetch_timer = Some(Timeout::new(PREFETCH_MS, || spawn_local(all)));
        }
    }

    /// Starts or ends the download of the tools that are needed now.
    pub(super) fn request_missing_tools(&mut self, ctx: &Context<Self>) {
        if self.downloads.has(Download::Import) && !self.dropped.is_empty() {
            let files = core::mem::take(&mut self.dropped);
            for tool in &self.lab_tools.0 {
                tool.open_files(&files, &self.dispatch);
            }
        }

        let missing = self.lab.missing_tools().or(self.dropped.first().map(|_| Download::Import));
        let link = ctx.link().clone();
        let on_cancel = ctx.link().callback(|()| AppMsg::CancelDownload);
        self.downloads.wait_for(missing, move |download| load(link.clone(), download), on_cancel);
    }

    /// Installs a group of tools, and handles the messages that have waited for it.
    pub(super) fn install(
        &mut self,
        ctx: &Context<Self>,
        download: Download,
        arrival: Arrival,
    ) -> bool {
        if !self.downloads.accept(download) {
            return false;
        }

        let had_menu = watched(&self.page).menu().is_some();
        let tools = match arrival {
            Arrival::Player(factory) => self.downloads.add_components(factory).into(),
            Arrival::Lab(factory) => {
                let (tools, components) = factory();
                self.lab_tools.0.extend(components);
                tools
            }
        };
        self.viewers.extend(tools.viewers);
        for msg in self.lab.install(tools.toolbox) {
            self.handle(ctx, msg);
        }

        // The tools may draw a panel that was missing.
        self.surface.measure_again();
        self.refresh(ctx);
        if !had_menu && watched(&self.page).menu().is_some() {
            self.surface.focus_target(FocusTarget::Menu);
        }
        true
    }

    /// Returns a message if it can be handled now, and keeps it until its texts have arrived otherwise.
    pub(super) fn admit(&mut self, ctx: &Context<Self>, msg: Msg) -> Option<Msg> {
        #[allow(
            clippy::wildcard_enum_match_arm,
            reason = "only these open a run or choose a language"
        )]
        let missing = match &msg {
            Msg::OpenFragment(run) => Texts::for_run(run),
            Msg::Navigate(visit) | Msg::Reload(visit)
                if !scenario::has_lessons() && visit.names_lesson() =>
            {
                Some(Texts::Lessons)
            }
            Msg::Player(PlayerMsg::SetLanguage(language)) => Texts::for_language(*language),
            _ => None,
        };
        if missing.is_none() {
            return Some(msg);
        }

        self.waiting.push(msg, missing, ctx.link().callback(AppMsg::TextDownloadFinished));
        None
    }
}

/// Downloads a group of tools, and sends it to the root.
async fn load(link: Scope<App>, download: Download) -> Result<(), Failure> {
    // A walkthrough ends with the forecast, which comes with the card.
    if download == Download::Dialogs {
        downloads::prefetch("dialogs");
        let card = Download::Player(ToolGroup::Card);
        link.send_message(AppMsg::Downloaded(card, tools::load_for_lab(card).await?));
    }

    link.send_message(AppMsg::Downloaded(download, tools::load_for_lab(download).await?));
    Ok(())
}

/// Downloads these groups, one after the other. A failure shows only when a tool is needed.
async fn prefetch(link: Scope<App>, downloads: &[Download]) {
    for &download in downloads {
        _ = load(link.clone(), download).await;
    }
}
