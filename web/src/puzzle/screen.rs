//! The component that owns a session, and connects it to the address, the storage and an embedding page.

use super::board::board;
use super::progress;
use super::side::{HEADING, Side, levels};
use crate::dispatch::Dispatch;
use crate::event_loop::EventLoop;
use crate::figure::host::{FromHost, Host, fragment_of};
use crate::panel::scrubber::EMBED;
use crate::player::motion::Animator;
use crate::player::panes::{Pane, PaneObserver, Sizes};
use crate::ports::Listener;
use crate::preferences::{colours, languages};
use crate::{downloads, ports, site};
use scenario::text;
use view::Route;
use view::tools::is_local;
use view_figure::TaskView;
use view_figure::embed::EmbedOptions;
use view_figure::puzzle::{Address, FigureLayout, LEVELS, Phase, PuzzleMsg, PuzzleView, Session};
use view_figure::queries::{HostCommand, HostRequest, State};
use view_player::choice::Theme;
use view_player::geometry::Size;
use view_player::panel::Motion;
use view_player::words::Language;
use view_player::{PlayerMsg, Section};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, MessagePort};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(super) playground: Element,
}

pub(crate) enum Msg {
    Input(PuzzleMsg),
    /// A message of the log table.
    Table(PlayerMsg),
    /// The browser draws a frame at this time.
    Frame(f64),
    Measured(Pane, Size),
    Preferences(Language, Theme),
    Share,
    Copied,
    /// Another tab has changed the storage.
    Stored,
    Host(FromHost),
}

pub(crate) struct Puzzle {
    /// The session and its view model, or the reason why the address has no level.
    open: Result<(Session, PuzzleView), String>,
    titles: Vec<String>,
    language: Language,
    theme: Theme,
    /// The link that Share shows, and true if it was copied.
    shared: Option<(String, bool)>,
    /// The phase that was drawn last.
    drawn_phase: Option<Phase>,
    /// The connection to the embedding page; none outside an embed.
    host: Option<Host>,
    /// The height of the level in a wide and in a narrow embed; none without a level.
    figure_heights: Option<[u32; 2]>,
    sizes: Sizes,
    pane_observer: Option<PaneObserver>,
    animator: Animator,
    event_loop: EventLoop,
    _storage: Listener,
}

impl Component for Puzzle {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link();
        let embed = EmbedOptions::of(&ports::query()).map(|(embed, _)| embed);
        let language = embed
            .as_ref()
            .and_then(|it| it.language)
            .map_or_else(downloads::language, downloads::usable);
        let theme = embed.as_ref().map_or_else(ports::theme, |it| it.theme);
        ports::apply_preferences(language, theme);
        ports::save_last_screen(false);

        let on_storage = link.callback(|_| Msg::Stored);
        let open = open_address(language, theme);
        Self {
            figure_heights: open.as_ref().ok().map(|(_, view)| figure_heights(view)),
            open,
            titles: titles(language),
            language,
            theme,
            shared: None,
            drawn_phase: None,
            host: embed.map(|_| Host::new(link.callback(Msg::Host))),
            sizes: Sizes::default(),
            pane_observer: None,
            animator: Animator::new(ctx.props().playground.clone()),
            event_loop: EventLoop::new(link.callback(Msg::Frame), link.batch_callback(shortcut)),
            _storage: Listener::new(ports::window().into(), "storage", move |event| {
                on_storage.emit(event)
            }),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Input(input) => self.handle(input),
            Msg::Table(msg) => self.adjust_table(msg),
            Msg::Frame(now) => {
                let elapsed = self.event_loop.begin_frame(now);
                self.handle(PuzzleMsg::Tick(elapsed));
            }
            Msg::Measured(pane, size) => self.resize(pane, size),
            Msg::Preferences(language, theme) => self.set_preferences(language, theme),
            Msg::Share => self.share(ctx),
            Msg::Copied => self.shared.iter_mut().for_each(|(_, is_copied)| *is_copied = true),
            Msg::Stored => {}
            Msg::Host(message) => self.on_host_message(ctx, message),
        }

        if let Ok((session, view)) = &mut self.open {
            *view = PuzzleView::of(session);
            if let Some(host) = &mut self.host {
                host.send_events(
                    session.host_subject(),
                    TaskView::default(),
                    None,
                    session.address().moves,
                );
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let playground = &ctx.props().playground;
        if self.pane_observer.as_ref().is_none_or(|watch| !watch.is_current()) {
            let link = ctx.link().clone();
            self.pane_observer = Some(PaneObserver::new(playground, move |pane, size| {
                link.send_message(Msg::Measured(pane, size))
            }));
        }
        let Ok((session, view)) = &self.open else { return };
        let player = session.player();

        self.animator.redrawn();
        self.animator.place_messages(
            &Motion::of(player),
            &view.cluster.layout(self.sizes.stage),
            None,
            false,
            self.language,
        );
        self.event_loop.animate(session.is_busy());

        // The button that led here is gone, and on a phone the heading may be out of view.
        let is_new_phase = self.drawn_phase.replace(view.phase) != Some(view.phase);
        let keeps_focus = ports::focus_is_within(".puzzle-switch, .puzzle-controls");
        if is_first {
            ports::window().scroll_to_with_x_and_y(0.0, 0.0);
        } else if is_new_phase
            && !keeps_focus
            && let Some(heading) = ports::element(playground, HEADING)
        {
            drop(heading.unchecked_into::<HtmlElement>().focus());
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let language = self.language;
        html! {
            <div data-name={EMBED} class="puzzle">
                if self.host.is_none() { { self.header(ctx) } }
                if let Some((url, is_copied)) = &self.shared {
                    <label class="puzzle-shared">
                        <b role="status">{ if *is_copied { text!(language, "copied") } else { text!(language, "share") } }</b>
                        <input type="text" readonly=true value={url.clone()} />
                        if is_local(url) { { text!(language, "link-local") } }
                    </label>
                }
                { self.main(ctx) }
            </div>
        }
    }
}

impl Puzzle {
    fn handle(&mut self, input: PuzzleMsg) {
        let Ok((session, _)) = &mut self.open else { return };
        let previous = session.game().moves();
        session.update(input);
        if ports::prefers_reduced_motion() {
            session.update(PuzzleMsg::Skip);
        }

        if session.game().moves() != previous && !ports::is_embedded() {
            ports::replace_fragment(&session.address().to_string());
            progress::save(session);
            self.shared = None;
        }
    }

    fn adjust_table(&mut self, msg: PlayerMsg) {
        if let Ok((session, _)) = &mut self.open {
            session.adjust_table(msg);
        }
    }

    fn resize(&mut self, pane: Pane, size: Size) {
        self.sizes.set(pane, size);
        self.adjust_table(PlayerMsg::SetLogWidth(self.sizes.logs.width as u32));
        if pane != Pane::Embed {
            return;
        }

        // The height depends on the width alone, so that no move changes it.
        let height = match self.figure_heights {
            Some(heights) => f64::from(heights[usize::from(ports::is_narrow())]),
            None => size.height,
        };
        if let Some(host) = &mut self.host {
            host.report_height((height * ports::unit()).ceil());
        }
    }

    fn set_preferences(&mut self, language: Language, theme: Theme) {
        if self.host.is_none() {
            ports::save_preferences(language, theme);
        }
        ports::apply_preferences(language, theme);
        self.language = language;
        self.theme = theme;
        self.titles = titles(language);

        match &mut self.open {
            Ok((session, _)) => {
                session.update(PuzzleMsg::SetLanguage(language));
                ports::apply_chrome(language, theme, &PuzzleView::of(session).header);
            }
            Err(_) => self.open = open_address(language, theme),
        }
    }

    /// Shows the link and copies it, or hides it again.
    fn share(&mut self, ctx: &Context<Self>) {
        let (Ok((session, _)), None) = (&self.open, self.shared.take()) else { return };
        let url = format!("{}#{}", ports::share_address(), session.address());
        let link = ctx.link().clone();
        ports::copy(&url, move || link.send_message(Msg::Copied), || {});
        self.shared = Some((url, false));
    }

    fn on_host_message(&mut self, ctx: &Context<Self>, message: FromHost) {
        match message {
            FromHost::Connected(port, moves) => self.connect_host(port, moves),
            FromHost::Query(query) => {
                self.answer(ctx, &query);
                if query.command == HostCommand::Reset {
                    self.handle(PuzzleMsg::StartAgain);
                }
            }
        }
    }

    /// Plays the moves that the reader has made in an earlier frame, and accepts the host's port.
    fn connect_host(&mut self, port: MessagePort, moves: String) {
        let Some(host) = &mut self.host else { return };
        let (session, _) = match &mut self.open {
            Ok(open) => open,
            Err(why) => return host.connect_without_run(port, why),
        };

        let continues = !moves.is_empty();
        let address = Address { moves, ..session.address() };
        if continues && let Ok(resumed) = Session::open(&address, self.language) {
            *session = resumed;
        }
        host.connect(port, session.host_subject(), continues);
    }

    fn answer(&mut self, ctx: &Context<Self>, query: &HostRequest) {
        let response = match (query.command, &self.open) {
            (HostCommand::Open, _) => {
                let validity =
                    Address::check_fragment(&fragment_of(&query.argument), self.language);
                if let Some(host) = &mut self.host {
                    host.open_other_screen(query, validity);
                }
                return;
            }
            (HostCommand::Set, _) => {
                self.set_option(ctx, &query.argument);
                Ok(None)
            }
            (HostCommand::Reset | HostCommand::Unset, _) => Ok(None),
            (HostCommand::Click, _) => Err(text!(self.language, "puzzle-only-moves")),
            (_, Err(why)) => Err(why.as_str()),
            (HostCommand::State, Ok((session, _))) => Ok(Some(State::of(session.player()))),
            (HostCommand::Play | HostCommand::Pause, Ok(_)) => Ok(None),
            (HostCommand::Seek | HostCommand::Act, Ok(_)) => {
                Err(text!(self.language, "puzzle-only-moves"))
            }
        };
        if let Some(host) = &self.host {
            host.answer(query.id, response);
        }
    }

    /// Follows the host's `theme=…` or `lang=…`. The other options do not apply to a puzzle.
    fn set_option(&self, ctx: &Context<Self>, option: &str) {
        let Some((embed, _)) = EmbedOptions::of(&format!("?embed&{option}")) else { return };
        let language = embed.language.unwrap_or(self.language);
        let theme = if option.starts_with("theme=") { embed.theme } else { self.theme };

        let link = ctx.link().clone();
        downloads::with_language(language, move || {
            link.send_message(Msg::Preferences(language, theme))
        });
    }

    fn header(&self, ctx: &Context<Self>) -> Html {
        let Self { language, theme, .. } = *self;
        let link = ctx.link();
        let preferences = html! {
            <>
                { languages(language, text!(language, "language"), &link.callback(move |it| Msg::Preferences(it, theme))) }
                { colours(theme, text!(language, "colours"), &link.callback(move |it| Msg::Preferences(language, it))) }
            </>
        };

        html! {
            <header class="site front-bar has-tools">
                { site::navigation(Some(Section::Practice), preferences, language) }
                { site::practice_tabs(Route::Puzzle, language) }
                <span class="puzzle-spring" />
                if self.open.is_ok() {
                    <button class="plain" onclick={link.callback(|_| Msg::Share)}>{ text!(language, "share") }</button>
                }
                { site::help_link("puzzles.html", language) }
            </header>
        }
    }

    fn main(&self, ctx: &Context<Self>) -> Html {
        let language = self.language;
        let view = match &self.open {
            Ok((_, view)) => view,
            Err(why) => return self.error(why),
        };

        let send = &ctx.link().callback(Msg::Input);
        let link = ctx.link().clone();
        let dispatch = Dispatch::new(move |msg| link.send_message(Msg::Table(msg)));
        let side =
            Side { view, titles: &self.titles, is_embedded: self.host.is_some(), language, send };
        let class = match view.phase {
            Phase::Playing => "is-unsolved",
            Phase::Won => "is-won",
            Phase::Replay => "is-replay",
        };

        html! {
            <main {class}>
                { side.task() }
                { board(view, self.sizes.stage, &dispatch, send) }
                { side.game() }
            </main>
        }
    }

    fn error(&self, why: &str) -> Html {
        html! {
            <main class="puzzle-error">
                <p role="alert">{ why }</p>
                if self.host.is_none() { { levels(None, &self.titles, self.language) } }
            </main>
        }
    }
}

/// Opens the level in the address. A reload then gives the same game, whatever another tab has stored since.
fn open_address(language: Language, theme: Theme) -> Result<(Session, PuzzleView), String> {
    let (_, fragment) = ports::address();
    let address =
        progress::resume(Address::parse(&fragment).unwrap_or_else(|| Address::new(&fragment, &[])));
    let session = Session::open(&address, language)?;
    ports::replace_fragment(&address.to_string());

    let view = PuzzleView::of(&session);
    ports::apply_chrome(language, theme, &view.header);
    Ok((session, view))
}

fn figure_heights(view: &PuzzleView) -> [u32; 2] {
    [false, true].map(|is_narrow| FigureLayout::of(view, is_narrow).height)
}

fn titles(language: Language) -> Vec<String> {
    LEVELS.iter().map(|level| level.title(language)).collect()
}

/// Undo, for Ctrl+Z or Cmd+Z.
fn shortcut(event: KeyboardEvent) -> Option<Msg> {
    let has_modifier = (event.ctrl_key() || event.meta_key()) && !event.shift_key();
    if !has_modifier || view_player::panel::keys::name(&event.key(), &event.code(), false) != "z" {
        return None;
    }

    event.prevent_default();
    Some(Msg::Input(PuzzleMsg::Undo))
}
