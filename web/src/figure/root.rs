//! The root of an embed: it owns the figure, and passes the panels of its page down.

use super::host::{FromHost, Host};
use crate::dispatch::Dispatch;
use crate::downloads::{self, Failure};
use crate::panel::scrubber;
use crate::player::deferred::{PlayerRoot, can_repeat};
use crate::player::downloads::Downloads;
use crate::player::embedded::{AddLab, Embedded};
use crate::player::input;
use crate::player::motion::Scene;
use crate::player::panes::Pane;
use crate::player::surface::{Surface, SurfaceMsg, Watched};
use crate::player::texts::Waiting;
use crate::ports::{self, KeyboardFocus, Listener};
use crate::split::split;
use crate::tools::{self, Factory};
use std::pin::Pin;
use view_figure::embed::EmbedOptions;
use view_figure::{Figure, FigureMsg, FigurePage};
use view_player::choice::FocusTarget;
use view_player::panel::Keystroke;
use view_player::tools::Viewers;
use view_player::{AnyPlayer, PlayerMsg, PlayerTools, ToolGroup};
use web_sys::Element;
use yew::html::Scope;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The height of the border around an embed's contents.
const BORDER_PX: f64 = 2.0;

/// A function that downloads the lab's tools.
type LoadLab = fn() -> Pin<Box<dyn Future<Output = Result<AddLab, Failure>>>>;

// Only an embed needs this part of the lab, so it comes with the dialogs, which have both.
split!(
    dialogs,
    fn lab_loader() -> LoadLab {
        || Box::pin(crate::page::framed::load())
    }
);

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(super) playground: Element,
}

/// A download that an embed may need.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Download {
    Tools(ToolGroup),
    Lab,
}

pub(crate) enum Msg {
    /// The reader's input.
    Figure(FigureMsg),
    /// The controls of the lab's tool have sent a message.
    Tool,
    Key(KeyboardEvent),
    Surface(SurfaceMsg),
    /// The address names another run.
    Address,
    Host(FromHost),
    ToolsArrived(ToolGroup, Factory),
    LabArrived(AddLab),
    /// The reader does not wait for the missing download any longer.
    CancelDownload,
    /// The texts for which messages wait have arrived, or the reader has cancelled their download.
    TextDownloadFinished(bool),
}

pub(crate) struct FigureRoot {
    pub(super) embedded: Box<dyn Embedded>,
    pub(super) page: FigurePage,
    pub(super) dispatch: Dispatch<FigureMsg>,
    pub(super) surface: Surface,
    /// The connection to the page around it, once all panels are there.
    pub(super) host: Option<Host>,
    pub(super) downloads: Downloads<Download>,
    pub(super) waiting: Waiting<Msg>,
    viewers: Viewers,
    _listeners: [Listener; 4],
}

impl Component for FigureRoot {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let figure = open_address();
        let viewers = Viewers::default();
        let page = FigurePage::next(figure.frame(), figure.player(), &viewers, None);
        ports::apply_chrome(page.language, page.theme, &page.header);

        // The loader sets this only for `?embed`, not for a share link in a frame.
        if let Some(root) = ports::document().document_element() {
            drop(root.set_attribute("data-embed", ""));
        }

        let sender = link.clone();
        let dispatch = Dispatch::new(move |msg| sender.send_message(Msg::Figure(msg)));
        let (listeners, on_key) =
            input::listeners(dispatch.player(), link.callback(Msg::Key), Callback::noop());
        let mut root = Self {
            embedded: Box::new(figure),
            page,
            dispatch,
            surface: Surface::new(
                ctx.props().playground.clone(),
                link.callback(Msg::Surface),
                on_key,
            ),
            host: None,
            downloads: Downloads::default(),
            waiting: Waiting::default(),
            viewers,
            _listeners: listeners,
        };

        root.refresh(ctx);
        // A failure shows only when the card is needed.
        let link = link.clone();
        spawn_local(async move { _ = load(link, Download::Tools(ToolGroup::Card)).await });
        root
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Some(msg) = self.admit(ctx, msg) else { return false };

        match msg {
            Msg::Figure(msg) => self.handle_input(ctx, |root| root.handle(ctx, msg)),
            Msg::Tool => self.handle_input(ctx, |root| {
                root.surface.last_focus = KeyboardFocus::now();
                root.embedded.handle_tool_msg();
                root.refresh(ctx)
            }),
            Msg::Key(event) => self.press_key(ctx, &event),
            Msg::Surface(msg) => self.on_surface_msg(ctx, msg),
            Msg::Address => self.handle(ctx, FigureMsg::Open(ports::address().1)),
            Msg::Host(FromHost::Connected(port, progress)) => {
                self.connect_host(ctx, port, &progress)
            }
            Msg::Host(FromHost::Query(query)) => self.answer_query(ctx, &query),
            Msg::ToolsArrived(group, factory) => self.install(ctx, group, factory),
            Msg::LabArrived(add_lab) => self.add_lab(ctx, add_lab),
            Msg::CancelDownload => {
                self.embedded.player_mut().cancel_missing_tools();
                self.refresh(ctx)
            }
            Msg::TextDownloadFinished(has_arrived) => {
                self.resume(ctx, has_arrived);
                false
            }
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.surface.attach();
        self.animate();

        // A message that had the focus is gone only now.
        if let Some(lost) = self.surface.take_lost_focus() {
            lost.move_to_neighbour();
        }
        self.after_render();
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.figure()
    }
}

impl PlayerRoot for FigureRoot {
    fn surface(&mut self) -> &mut Surface {
        &mut self.surface
    }

    fn on_screen(&self) -> &AnyPlayer {
        self.embedded.player()
    }

    fn has_deferred_work(&self) -> bool {
        self.embedded.player().has_deferred_work()
    }

    fn refresh(&mut self, ctx: &Context<Self>) -> bool {
        self.surface.mark_page(self.embedded.player());
        let missing = self.missing_download();
        let link = ctx.link().clone();
        let on_cancel = ctx.link().callback(|()| Msg::CancelDownload);
        self.downloads.wait_for(missing, move |download| load(link.clone(), download), on_cancel);

        let has_other_tool = self.embedded.refresh_tool();
        let page = FigurePage::next(
            self.embedded.frame(),
            self.embedded.player(),
            &self.viewers,
            Some(&self.page),
        );
        let is_changed = page != self.page || has_other_tool;
        let old = core::mem::replace(&mut self.page, page);

        // It is ready once it has all its panels, and has found its line.
        let becomes_ready =
            self.host.is_none() && missing.is_none() && !self.embedded.player().is_searching_line();
        if becomes_ready {
            self.host = Some(Host::new(ctx.link().callback(Msg::Host)));
            // The first height that the host learns is that of the final words, in the next render.
            self.embedded.player_mut().defer_work(true);
            self.surface.measure_again();
        }
        self.report_to_host();

        if !is_changed && !becomes_ready {
            self.animate();
            if self.has_deferred_work() {
                self.await_paint();
            }
            return false;
        }

        let page = &self.page;
        self.surface.follow(watched(&old), watched(page));
        if old.stage.is_some() != page.stage.is_some() || old.frame.panels != page.frame.panels {
            self.surface.measure_again();
        }
        if (old.language, old.theme, &old.header.title)
            != (page.language, page.theme, &page.header.title)
        {
            ports::apply_chrome(page.language, page.theme, &page.header);
        }
        true
    }

    fn tick(&mut self, ctx: &Context<Self>, elapsed: f64) -> bool {
        self.embedded.dispatch(PlayerMsg::Tick(elapsed).into());

        // The stage has no handles: Yew moves its parts.
        if self.surface.keeps_page(self.embedded.player(), elapsed) && self.page.stage.is_none() {
            self.animate();
            return false;
        }
        self.surface.last_focus = KeyboardFocus::now();
        self.refresh(ctx)
    }

    fn resize(&mut self, ctx: &Context<Self>, pane: Pane) -> bool {
        let sizes = self.surface.sizes;
        if let (Pane::Embed, Some(host)) = (pane, &mut self.host) {
            host.report_height((sizes.embed.height * ports::unit()).ceil() + BORDER_PX);
        }
        self.handle(ctx, PlayerMsg::SetLogWidth(sizes.logs.width as u32).into())
    }

    fn resume_work(&mut self) {
        self.embedded.player_mut().resume_work();
    }
}

impl FigureRoot {
    /// Passes a message to the figure. True if the page must be redrawn.
    pub(super) fn handle(&mut self, ctx: &Context<Self>, msg: FigureMsg) -> bool {
        let own = if let FigureMsg::Player(msg) = &msg { Some(msg) } else { None };
        let deselected = own.and_then(|msg| self.surface.prepare(msg, self.embedded.player()));
        let focus = own.and_then(PlayerMsg::focus);
        let can_repeat = own.is_some_and(can_repeat);
        self.surface.last_focus = KeyboardFocus::now();

        self.embedded.dispatch(msg);
        if let Some(name) = deselected {
            self.surface.focus(name);
        }
        if let Some(target) = focus {
            self.surface.focus_target(target);
        }
        if self.postpones(can_repeat) {
            return false;
        }

        let old_forms = watched(&self.page).open_forms();
        let redraws = self.refresh(ctx);
        self.surface.leave_forms(&old_forms, &watched(&self.page).open_forms());
        redraws
    }

    /// Handles a reader's input. In a recording, an action then plays on to its consequence.
    fn handle_input(
        &mut self,
        ctx: &Context<Self>,
        handle: impl FnOnce(&mut Self) -> bool,
    ) -> bool {
        let earlier_actions = self.embedded.player().action_count;
        let mut redraws = handle(self);
        if let Some(msg) = self.embedded.frame().follow_up(self.embedded.player(), earlier_actions)
        {
            redraws |= self.play_or_skip(ctx, msg);
        }
        redraws
    }

    /// Handles a message that may start playing. A reader who prefers reduced motion sees its end at once.
    pub(super) fn play_or_skip(&mut self, ctx: &Context<Self>, msg: FigureMsg) -> bool {
        let mut redraws = self.handle(ctx, msg);
        if self.embedded.player().is_moving()
            && !self.embedded.player().is_seeking()
            && ports::prefers_reduced_motion()
        {
            redraws |= self.handle(ctx, FigureMsg::Skip);
        }
        redraws
    }

    fn press_key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        if ports::find("dialog[open]").is_some() {
            return false;
        }

        let key = self.surface.key(event, self.page.header.servers);
        let menu = self.page.card.menu.as_ref();
        let player = self.embedded.player();
        let stroke = Keystroke { key: &key, player, run: Some(player), menu, is_on_stage: false };
        let Some(msg) = stroke.msg() else { return false };

        event.prevent_default();
        self.handle_input(ctx, |root| root.handle(ctx, msg.into()))
    }

    /// The download without which a panel is incomplete.
    fn missing_download(&self) -> Option<Download> {
        let player = self.embedded.player();
        let lacks_lab = self.embedded.frame().tool().is_some() && self.embedded.figure().is_some();
        if lacks_lab && !player.toolbox.is_cancelled() {
            return Some(Download::Lab);
        }

        let lacks_story = player.surroundings().has_why && player.awaits_story();
        let group = if lacks_story { Some(ToolGroup::Card) } else { player.missing_tools(true) };
        group.map(Download::Tools)
    }

    /// Installs a group of the player's tools, and handles the messages that have waited for it.
    fn install(&mut self, ctx: &Context<Self>, group: ToolGroup, factory: Factory) -> bool {
        if !self.downloads.accept(Download::Tools(group)) {
            return false;
        }

        let had_menu = self.page.card.menu.is_some();
        let tools = self.downloads.add_components(factory);
        self.viewers.extend(tools.viewers);
        for msg in self.embedded.player_mut().install(tools.toolbox) {
            self.handle(ctx, msg.into());
        }

        // The tools may draw a panel that was missing.
        self.surface.measure_again();
        self.refresh(ctx);
        if !had_menu && self.page.card.menu.is_some() {
            self.surface.focus_target(FocusTarget::Menu);
        }
        true
    }

    fn add_lab(&mut self, ctx: &Context<Self>, add_lab: AddLab) -> bool {
        let Some(figure) = self.embedded.figure() else { return false };

        self.embedded = add_lab(figure.clone(), ctx.link().callback(|()| Msg::Tool));
        self.surface.measure_again();
        self.refresh(ctx);
        true
    }

    /// Positions the messages, the timers and the scrubber.
    fn animate(&mut self) {
        let sizes = &self.surface.sizes;
        let scene = Scene {
            scrubber: Some(scrubber::scale(&self.page.frame, sizes.scrubber)),
            ..Scene::of(self.embedded.player(), self.page.cluster.as_deref(), sizes)
        };
        self.surface.animate(Some(&scene), self.embedded.player().needs_ticks());
    }
}

fn watched(page: &FigurePage) -> Watched<'_> {
    Watched { card: Some(&page.card), why: page.why.as_deref() }
}

/// Downloads something, and sends it to the root.
async fn load(link: Scope<FigureRoot>, download: Download) -> Result<(), Failure> {
    link.send_message(match download {
        Download::Tools(group) => Msg::ToolsArrived(group, tools::load(group).await?),
        Download::Lab => {
            downloads::prefetch("dialogs");
            downloads::prefetch("tools");
            downloads::fetch("page-styles").await?;
            Msg::LabArrived(lab_loader().await?().await?)
        }
    });
    Ok(())
}

/// The figure that the address names: with the options of its query, or the one that stands in for the lab.
fn open_address() -> Figure {
    let (_, fragment) = ports::address();
    let address = ports::share_address();
    let language = downloads::language();
    let options = EmbedOptions::of(&ports::query());

    let mut stand_in = None;
    if options.is_none() {
        let preferences = (language, ports::theme());
        stand_in = Figure::in_frame(
            &address,
            &fragment,
            ports::window_size(),
            preferences,
            PlayerTools::default(),
        );
    }
    let mut figure = stand_in.unwrap_or_else(|| {
        Figure::open_with(
            &address,
            &fragment,
            options.unwrap_or_default(),
            language,
            PlayerTools::default(),
        )
    });

    let usable = downloads::usable(figure.player().language);
    if usable != figure.player().language {
        figure.dispatch(PlayerMsg::SetLanguage(usable));
    }
    if figure.player().is_moving() && ports::prefers_reduced_motion() {
        figure.dispatch(FigureMsg::ReduceMotion);
    }
    figure
}
