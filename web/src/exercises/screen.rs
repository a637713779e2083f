//! The root of an exercise: it owns its state, and performs its effects.

use super::editor::Contents;
use super::threads::Engine;
use super::{draw, storage};
use crate::event_loop::EventLoop;
use crate::ports::Listener;
use crate::preferences::{colours, languages};
use crate::{ports, site};
use gloo_timers::callback::Timeout;
use playback::Playback;
use scenario::{Line, key, text};
use view::Route;
use view_exercises::{Effect, ExerciseState, Msg, ViewModel};
use view_player::Section;
use view_player::choice::Theme;
use view_player::user_code::UserCode;
use view_player::words::Language;
use yew::prelude::*;

/// The time after the last key at which the code is read, in milliseconds.
const REST_MS: u32 = 1_000;
/// The time between two pictures of a search, whose threads need the processors.
const REDRAW_MS: f64 = 400.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// Called with a run for the lab.
    pub(crate) lab: Callback<Box<(Playback, UserCode)>>,
}

/// A message to the screen.
pub(crate) enum ExerciseMsg {
    /// The engine is there, or cannot be had.
    Loaded(Option<Engine>),
    Input(Msg),
    /// The browser draws a frame at this time.
    Frame(f64),
    Preferences(Language, Theme),
    /// The link is in the clipboard.
    Copied,
    /// Another tab has written to the storage.
    Stored,
}

/// The screen of an exercise.
pub(crate) struct ExerciseScreen {
    /// The exercise, or the reason why it is not there.
    open: Result<(ExerciseState, Engine), Line>,
    language: Language,
    theme: Theme,
    /// The link that was asked for, and true if it is in the clipboard.
    shared: Option<(String, bool)>,
    /// The marked line that was scrolled to.
    shown_line: Option<u32>,
    /// The line into which the caret goes once its cell is drawn.
    caret: Option<u32>,
    drawn_at: f64,
    event_loop: EventLoop,
    idle_timer: Option<Timeout>,
    stored: storage::Stored,
    _storage: Listener,
}

impl Component for ExerciseScreen {
    type Message = ExerciseMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let keys = ctx.link().clone();
        let on_worker_msg = move |msg| link.send_message(ExerciseMsg::Input(msg));
        let loaded = ctx.link().clone();
        let stored = ctx.link().clone();
        wasm_bindgen_futures::spawn_local(async move {
            loaded.send_message(ExerciseMsg::Loaded(Engine::load(on_worker_msg).await))
        });
        let on_key = move |event: KeyboardEvent| {
            if (event.ctrl_key() || event.meta_key()) && event.key() == "Enter" {
                event.prevent_default();
                keys.send_message(ExerciseMsg::Input(Msg::Run));
            }
        };
        let language = crate::downloads::language();
        let theme = ports::theme();
        ports::apply_preferences(language, theme);
        ports::document()
            .set_title(&format!("{} · Raft Playground", text!(language, "user-server-rules")));
        Self {
            open: Err(key!("exercise.loading")),
            language,
            theme,
            shared: None,
            shown_line: None,
            caret: None,
            drawn_at: 0.0,
            event_loop: EventLoop::new(ctx.link().callback(ExerciseMsg::Frame), on_key.into()),
            idle_timer: None,
            stored: storage::Stored::default(),
            _storage: Listener::new(ports::window().into(), "storage", move |_: Event| {
                stored.send_message(ExerciseMsg::Stored)
            }),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: ExerciseMsg) -> bool {
        match msg {
            ExerciseMsg::Loaded(None) => self.open = Err(key!("exercise.not-loaded")),
            ExerciseMsg::Loaded(Some(engine)) => {
                let threads = crate::workers::count();
                let (mut state, mut requests) =
                    ExerciseState::open(&ports::address().1, threads, storage::load);
                let has_link = !requests.is_empty();
                requests.extend(self.stored.follow(&mut state));
                requests.extend(storage::restore_unsaved(&mut state, has_link));
                self.open = Ok((state, engine));
                self.perform(ctx, requests);
            }
            ExerciseMsg::Stored => {
                let Ok((state, _)) = &mut self.open else { return false };
                let requests = self.stored.follow(state);
                self.perform(ctx, requests);
            }
            ExerciseMsg::Input(msg) => return self.handle(ctx, msg),
            ExerciseMsg::Frame(now) => {
                let elapsed = self.event_loop.begin_frame(now);
                let ms = if ports::prefers_reduced_motion() { 60_000.0 } else { elapsed };
                return self.handle(ctx, Msg::Tick(ms));
            }
            ExerciseMsg::Preferences(language, theme) => {
                self.language = language;
                self.theme = theme;
                ports::save_preferences(language, theme);
                ports::apply_preferences(language, theme);
            }
            ExerciseMsg::Copied => {
                self.shared.iter_mut().for_each(|(_, is_copied)| *is_copied = true)
            }
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let Ok((state, engine)) = &self.open else { return };
        self.drawn_at = js_sys::Date::now();
        self.event_loop.animate(state.is_moving());
        engine.draw(&Contents::of(state, self.language));
        let line = state.blamed_line();
        if line != self.shown_line
            && let Some(line) = line
        {
            engine.show_line(line, false);
        }
        self.shown_line = line;
        if let Some(line) = self.caret.take() {
            engine.show_line(line, true);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, Self { language, theme, .. }) = (ctx.link(), self);
        let language = *language;
        let theme = *theme;
        let state = self.open.as_ref().map(|(state, _)| state);
        let is_whole = state.is_ok_and(|it| it.exercise().is_whole_server());
        let page_class = classes!("front", "own", is_whole.then_some("is-all"));
        let on_language = link.callback(move |it| ExerciseMsg::Preferences(it, theme));
        let on_theme = link.callback(move |it| ExerciseMsg::Preferences(language, it));
        let on_input = link.callback(ExerciseMsg::Input);
        let main = match state {
            Ok(it) => draw::exercise(
                it,
                &ViewModel::of(it, language),
                self.shared.as_ref(),
                language,
                &on_input,
            ),
            Err(why) => html! { <main><p role="status">{ language.text(*why) }</p></main> },
        };
        let preferences = html! {
            <>
                { languages(language, text!(language, "language"), &on_language) }
                { colours(theme, text!(language, "colours"), &on_theme) }
            </>
        };

        html! {
            <div class={page_class} key={language.code()}>
                <header class="site front-bar has-tools has-tabs">
                    { site::navigation(Some(Section::Practice), preferences, language) }
                    { site::practice_tabs(Route::Exercise, language) }
                    if let Ok(state) = state {
                        { draw::exercises(state.exercise(), language) }
                    }
                    <span
                        class="front-spring"
                    />
                    { site::help_link("own-raft.html", language) }
                </header>
                { main }
            </div>
        }
    }
}

impl ExerciseScreen {
    /// Passes a message to the exercise's state. True if the screen must be redrawn.
    fn handle(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Ok((state, _)) = &mut self.open else { return false };
        if matches!(msg, Msg::Type(..)) {
            let link = ctx.link().clone();
            self.idle_timer = Some(Timeout::new(REST_MS, move || {
                link.send_message(ExerciseMsg::Input(Msg::Idle))
            }));
        }
        if !matches!(msg, Msg::Tick(_) | Msg::Worker(_) | Msg::Idle) {
            self.shared = None;
        }
        if matches!(msg, Msg::Run | Msg::Search | Msg::Choose(_) | Msg::Correct) {
            // In one column the picture stands above the code.
            ports::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        let counts = matches!(msg, Msg::Worker(view_exercises::WorkerMsg::Passed(..)));
        let requests = state.update(msg);
        let redraws =
            !counts || !requests.is_empty() || REDRAW_MS < js_sys::Date::now() - self.drawn_at;
        self.perform(ctx, requests);
        redraws
    }

    fn perform(&mut self, ctx: &Context<Self>, requests: Vec<Effect>) {
        let Ok((state, engine)) = &mut self.open else { return };
        for request in requests {
            match request {
                Effect::StartWorkers(jobs) => engine.work(&jobs),
                Effect::Save(saved) => self.stored.keep(state, &saved),
                Effect::MoveCaret(line) => self.caret = Some(line),
                Effect::UpdateAddress(fragment) => ports::replace_fragment(&fragment),
                Effect::Navigate(fragment) => ports::go_to(&fragment),
                Effect::Share(fragment) => {
                    let url = format!("{}#{fragment}", ports::share_address());
                    let link = ctx.link().clone();
                    ports::copy(&url, move || link.send_message(ExerciseMsg::Copied), || {});
                    self.shared = Some((url, false));
                }
                Effect::OpenLab(run) => ctx.props().lab.emit(run),
            }
        }
    }
}
