//! The first screen: a [`FirstScreenView`] drawn with Yew, and the messages that go back.

use crate::event_loop::EventLoop;
use crate::preferences::{colours, languages};
use crate::scene::{PAUSE, PLAY, RESTART, glyph, scene};
use crate::screen::Screen;
use crate::{ports, site};
use scenario::typography::{needs_space, period};
use scenario::{key, text};
use std::cell::RefCell;
use view::Route;
use view::first_screen::{FirstScreen, FirstScreenView, Msg, QuestionButton};
use view_player::stage::{StageClick, with_no_break_spaces};
use view_player::{Section, shapes};
use web_sys::Element;
use yew::prelude::*;
use yew::{AppHandle, Renderer};

/// The outline of a pencil.
const PENCIL: &str = "M1 11l.8-3L8.600 1.200a1 1 0 0 1 1.400 0l.8.8a1 1 0 0 1 0 1.400L4 10.200Z";

/// The type of [`open`].
pub(crate) type Entry = fn(&Element, Callback<()>) -> Box<dyn Screen>;

/// Draws the first screen into an element. It calls `leave` when the address is the lab's.
pub(crate) fn open(element: &Element, leave: Callback<()>) -> Box<dyn Screen> {
    let renderer =
        Renderer::<FirstScreenRoot>::with_root_and_props(element.clone(), Props { leave });
    Box::new(renderer.render())
}

impl Screen for AppHandle<FirstScreenRoot> {
    fn follow(&self, route: Route) -> bool {
        if route == Route::FirstScreen {
            self.send_message(FirstScreenMsg::Address);
        }
        route == Route::FirstScreen
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}

/// The place to which the lab is called.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// Called when the address of the lab is there.
    pub(crate) leave: Callback<()>,
}

/// A message to the screen.
pub(crate) enum FirstScreenMsg {
    /// The user.
    Input(Msg),
    /// The browser draws a frame at this time.
    Frame(f64),
    /// To the lab, with the run that is shown.
    Lab,
    /// The address has changed.
    Address,
}

thread_local! {
    /// The screen as it was left for the lab.
    static SAVED: RefCell<Option<FirstScreen>> = const { RefCell::new(None) };
}

/// The first screen.
pub(crate) struct FirstScreenRoot {
    start: FirstScreen,
    event_loop: EventLoop,
    /// True if the focus goes to the one button once that is drawn.
    moves_focus: bool,
    /// True if the run of an earlier visit can be continued.
    has_last_run: bool,
}

impl Component for FirstScreenRoot {
    type Message = FirstScreenMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let on_key = move |event: KeyboardEvent| {
            if let Some(msg) = key(&event) {
                event.prevent_default();
                link.send_message(FirstScreenMsg::Input(msg));
            }
        };
        let language = crate::downloads::language();
        let theme = ports::theme();
        let kept = SAVED.take().map(|mut start| {
            start.update(Msg::SetLanguage(language));
            start.update(Msg::SetTheme(theme));
            start
        });
        let mut event_loop =
            EventLoop::new(ctx.link().callback(FirstScreenMsg::Frame), on_key.into());
        let mut start = kept.unwrap_or_else(|| {
            let mut start = FirstScreen::new(language, theme);
            if ports::prefers_reduced_motion() {
                start.update(Msg::TogglePause);
            } else if let Some((ms, now)) = ports::first_paint_time() {
                start.update(Msg::Tick(ms));
                event_loop.reset_clock(now);
            }
            start
        });
        start.open_address(&ports::address().1);
        ports::apply_preferences(language, theme);
        Self { start, event_loop, moves_focus: false, has_last_run: ports::has_last_run() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: FirstScreenMsg) -> bool {
        match msg {
            FirstScreenMsg::Input(msg) => self.handle(msg),
            FirstScreenMsg::Frame(now) => {
                let elapsed = self.event_loop.begin_frame(now);
                self.start.update(Msg::Tick(elapsed));
            }
            FirstScreenMsg::Address => self.start.open_address(&ports::address().1),
            FirstScreenMsg::Lab => {
                let mut visit = self.start.visit();
                visit.is_playing = self.start.is_moving();
                if ports::push_visit(&visit) {
                    ctx.props().leave.emit(());
                } else {
                    // The address alone opens the same run, without its branches.
                    ports::go_to(&visit.fragment);
                }
                return false;
            }
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if core::mem::take(&mut self.moves_focus)
            && let Some(button) = ports::find(".front-act")
        {
            ports::focus(&button);
        }
        self.event_loop.animate(self.start.is_moving());
    }

    fn destroy(&mut self, _: &Context<Self>) {
        SAVED.replace(Some(self.start.clone()));
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view = FirstScreenView::of(&self.start);
        let link = ctx.link();
        let language = view.language;
        let send = |msg: Msg| link.callback(move |_: MouseEvent| FirstScreenMsg::Input(msg));
        let [before, after] = &view.headline;
        let [happened, matters] =
            &view.sentence.each_ref().map(|it| with_no_break_spaces(it, view.language));
        let pause =
            language.text(if view.is_paused { key!("scene.play") } else { key!("scene.pause") });
        let [course, lessons] = view.course();
        let is_open = view.value.is_some_and(|(_, is_saved)| !is_saved);
        let value_class = classes!("value", "term-0", is_open.then_some("is-open"));

        html! {
            <div class="front" key={view.language.code()}>
                { top_bar(&view, self.has_last_run, link) }
                <main>
                    <section class="front-play">
                        <div class="say">
                            <h1>
                                <span>{ before }</span>
                                if let Some((value, _)) = view.value {
                                    { " " }
                                    <span class="whole">
                                        <button
                                            class={value_class}
                                            title={view.next_value()}
                                            aria-label={format!("x = {value}. {}", view.next_value())}
                                            onclick={send(Msg::Write)}
                                        >
                                            { format!("x = {value}") }
                                            <svg viewBox="0 0 12 12" aria-hidden="true">
                                                <path d={PENCIL} />
                                            </svg>
                                        </button>
                                        if !after.is_empty() { { period(language) } }
                                    </span>
                                    // The loader translates text nodes by position, so each language needs this one.
                                    { if needs_space(period(language), after) { " " } else { "\u{200b}" } }
                                }
                                <span>
                                    { after }
                                </span>
                            </h1>
                            <p role="status" aria-live="polite" tabindex="-1">
                                <b key={happened.clone()}>{ happened }</b>
                                if needs_space(happened, matters) { { " " } }
                                { matters }
                            </p>
                            if view.questions.iter().any(|open_question| open_question.is_open) {
                                <button
                                    class="plain leave"
                                    aria-label={text!(language, "scene.leave")}
                                    title={text!(language, "scene.leave")}
                                    onclick={send(Msg::Leave)}
                                >
                                    { "×" }
                                </button>
                            }
                        </div>
                        { scene(&view.scene(), &link.callback(pressed)) }
                        <footer>
                            if view.can_pause {
                                <button class="plain" onclick={send(Msg::TogglePause)}>
                                    { glyph(if view.is_paused { PLAY } else { PAUSE }) }
                                    { pause }
                                </button>
                                <span>{ text!(language, "scene.slow") }</span>
                            }
                            if view.button.as_ref().is_some_and(|button| button.address.is_some()) {
                                <a href="#own">{ text!(language, "user-server-rules") }</a>
                            }
                            <span class="front-spring" />
                            <a class="front-learn" href={course_address(language)} data-page={Section::Learn.page()}>
                                { course.clone() }
                            </a>
                            if view.is_touched {
                                <button class="plain" onclick={send(Msg::Restart)}>
                                    { glyph(RESTART) }
                                    { text!(language, "scene.again") }
                                </button>
                            }
                        </footer>
                    </section>
                    <nav class="doors">
                        <h2>{ text!(language, "scene.ask") }</h2>
                        <ol>
                            { for view.questions.iter().enumerate().map(|(number, open_question)| question(number, open_question, &send)) }
                        </ol>
                        <a class="front-course" href={course_address(language)} data-page={Section::Learn.page()}>
                            <span><b>{ course }</b><i>{ lessons }</i></span>
                            <span aria-hidden="true">{ "→" }</span>
                        </a>
                    </nav>
                </main>
            </div>
        }
    }
}

impl FirstScreenRoot {
    fn handle(&mut self, msg: Msg) {
        self.moves_focus |= matches!(msg, Msg::OpenQuestion(_) | Msg::Act)
            && ports::focus_is_within(":focus-visible");
        if matches!(msg, Msg::OpenQuestion(_)) {
            // On a phone the questions stand below the picture.
            ports::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        let before = self.start.preferences();
        let address = self.start.address();
        self.start.update(msg);
        if address != self.start.address() {
            ports::go_to(&self.start.address());
        }
        let (language, theme) = self.start.preferences();
        if before != (language, theme) {
            ports::save_preferences(language, theme);
            ports::apply_preferences(language, theme);
        }
    }
}

const fn pressed(click: StageClick) -> FirstScreenMsg {
    FirstScreenMsg::Input(match click {
        StageClick::Button | StageClick::Answer(_) => Msg::Act,
        StageClick::Server(id) => Msg::Server(id),
        StageClick::AfterColumn(columns) => Msg::CutAfterColumn(columns),
    })
}

/// The message of a key, where no control has the focus that takes it.
fn key(event: &KeyboardEvent) -> Option<Msg> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    match event.key().as_str() {
        " " if !ports::focus_is_within("button, a, select") => Some(Msg::TogglePause),
        "Escape" => Some(Msg::Leave),
        // A presenter's remote has no other key.
        "PageDown" if !ports::is_one_column() => Some(Msg::Act),
        _ => None,
    }
}

fn question(
    number: usize,
    question: &QuestionButton,
    send: &impl Fn(Msg) -> Callback<MouseEvent>,
) -> Html {
    let does = question.answer.as_ref().map_or(&question.action_label, |(answer, ..)| answer);
    let item_class = classes!(
        question.is_open.then_some("is-open"),
        question.answer.as_ref().map(|_| "is-done")
    );
    html! {
        <li key={number.to_string()} class={item_class}>
            <button
                class="door"
                aria-current={question.is_open.then_some("true")}
                onclick={send(Msg::OpenQuestion(number))}
            >
                { sign(number) }
                <span>
                    <b>{ &question.question }</b>
                    <i>if question.answer.is_some() { <em>{ "✓ " }</em> }{ does }</i>
                </span>
            </button>
            if let Some((_, address, lesson)) = &question.answer {
                <a href={address.clone()}>{ lesson }</a>
            }
        </li>
    }
}

/// The picture of a question.
fn sign(number: usize) -> Html {
    let inside = match number {
        0 => {
            html! {
                <>
                    <rect class="cell" x="1" y="11" width="28" height="18" rx="4" />
                    <path class="front-tick" d="m9 20 5 5 8-10" />
                    <circle class="gone" cx="44" cy="20" r="11" />
                    <path class="front-cross" d="m40 16 8 8m0-8-8 8" />
                </>
            }
        }
        1 => {
            html! {
                <>
                    <circle cx="13" cy="20" r="11" />
                    <path class="front-crown" transform="translate(13 20)" d={shapes::CROWN} />
                    <path class="cutting" d="M30 4v32" />
                    <circle class="front-other" cx="47" cy="20" r="11" />
                    <path class="front-crown" transform="translate(47 20)" d={shapes::CROWN} />
                </>
            }
        }
        2 => {
            html! {
                <>
                    <circle cx="6" cy="13" r="4.500" />
                    <circle cx="18" cy="13" r="4.500" />
                    <circle class="gone" cx="30" cy="13" r="4.500" />
                    <circle class="gone" cx="42" cy="13" r="4.500" />
                    <circle cx="6" cy="28" r="4.500" />
                    <circle cx="18" cy="28" r="4.500" />
                    <circle cx="30" cy="28" r="4.500" />
                    <circle class="gone" cx="42" cy="28" r="4.500" />
                    <circle class="gone" cx="54" cy="28" r="4.500" />
                </>
            }
        }
        _ => {
            html! {
                <>
                    <circle cx="30" cy="20" r="16" />
                    <path class="crack" d="m28 2 5 10-7 6 9 6-5 14" />
                </>
            }
        }
    };
    html! { <svg class="term-0" viewBox="0 0 60 40" aria-hidden="true">{ inside }</svg> }
}

/// The overview; in a copy without the articles, the first lesson.
fn course_address(language: scenario::Language) -> String {
    let overview = Section::Learn.page().and_then(|page| site::page_address(page, language));
    overview.unwrap_or("#lesson/why-consensus".to_owned())
}

fn top_bar(
    view: &FirstScreenView,
    has_last_run: bool,
    link: &html::Scope<FirstScreenRoot>,
) -> Html {
    let language = view.language;
    let on_language = link.callback(|it| FirstScreenMsg::Input(Msg::SetLanguage(it)));
    let on_theme = link.callback(|it| FirstScreenMsg::Input(Msg::SetTheme(it)));
    let preferences = html! {
        <>
            { languages(language, text!(language, "scene.language"), &on_language) }
            { colours(view.theme, text!(language, "scene.colours"), &on_theme) }
        </>
    };

    // The link to the lab takes the run along.
    let onclick = link.batch_callback(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>()?;
        let href = target.closest("a").ok()??.get_attribute("href");
        let opens_new_tab = event.ctrl_key() || event.meta_key() || event.shift_key();
        if opens_new_tab || href.as_deref() != Section::Lab.fragment() {
            return None;
        }
        event.prevent_default();
        Some(FirstScreenMsg::Lab)
    });

    html! {
        <header class={classes!("site", "front-bar", has_last_run.then_some("is-crowded"))} {onclick}>
            { site::navigation(None, preferences, language) }
            <span class="front-spring" />
            if has_last_run {
                <a class="continue-run" href={format!("#{}", ports::CONTINUE)}>
                    { text!(language, "scene.continue-run") }
                </a>
            }
        </header>
    }
}
