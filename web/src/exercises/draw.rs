//! An exercise: sentence, stage, code, and the evidence below it.

use super::storage;
use crate::ports;
use crate::scene::scene;
use scenario::text;
use scenario::typography::needs_space;
use view_exercises::{Choice, Dots, Evidence, Exercise, ExerciseState, Msg, ViewModel};
use view_player::stage::StageClick;
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The links to all exercises.
pub(super) fn exercises(open: &Exercise, language: Language) -> Html {
    let link = |it: &Exercise| {
        let sign = if storage::is_done(it) {
            "✓"
        } else if it.is_whole_server() {
            "{ }"
        } else {
            it.name
        };
        html! {
            <a
                href={format!("#{}", it.address())}
                aria-current={(it.name == open.name).then_some("page")}
            >
                { sign }
                <span>{ " " }{ view_exercises::row(language, &format!("name-{}", it.name)) }</span>
            </a>
        }
    };
    html! { <nav>{ for view_exercises::EXERCISES.iter().map(link) }</nav> }
}

/// Everything below the header. `shared` is a link, and true if it was copied.
pub(super) fn exercise(
    state: &ExerciseState,
    sheet: &ViewModel<'_>,
    shared: Option<&(String, bool)>,
    language: Language,
    notify: &Callback<Msg>,
) -> Html {
    let [head, happened, matters] = &sheet.sentence;
    let action = sheet.button.clone();
    let console = view_exercises::console(state);
    let click =
        notify.filter_reform(
            move |click| if click == StageClick::Button { action.clone() } else { None },
        );
    let button = |(position, (text, msg)): (usize, &(String, Msg))| {
        let style = if position == 0 && *msg != Msg::Stop { "primary" } else { "plain" };
        let class = classes!(style, (*msg == Msg::Search).then_some("is-breaking"));
        html! { <button {class} onclick={on_click(notify, msg.clone())}>{ text }</button> }
    };
    let section_class = classes!("front-play", sheet.is_of_search.then_some("is-of-search"));
    html! {
        <main>
            <div class="own-say">
                <h1>{ head }</h1>
                <p role="status">
                    <b>{ happened }</b>
                    if needs_space(happened, matters) { { " " } }
                    { matters }
                </p>
            </div>
            <div class={section_class}>
                if !sheet.notice.is_empty() {
                    <p class="own-notice" role="alert">{ &sheet.notice }</p>
                }
                if let Some(view) = &sheet.scene {
                    { scene(view, &Callback::from(move |it| { click.emit(it); })) }
                }
                if let Some(all) = sheet.dots { { dots(all, language, notify) } }
            </div>
            <div class="own-card">
                <div class="own-code" translate="no" />
                if !console.is_empty() {
                    <section
                        class="own-console"
                        aria-label={text!(language, "exercise.console")}
                        tabindex="0"
                    >
                        <pre translate="no">{ console }</pre>
                    </section>
                }
                if !sheet.choices.is_empty() {
                    { choices(&sheet.choices, language, notify) }
                }
                if let Some([words, lines]) = &sheet.hint {
                    <div class="own-proof is-hint" role="status" tabindex="0">
                        <p>{ words }</p>
                        if !lines.is_empty() { <pre>{ lines }</pre> }
                    </div>
                } else if let Some(evidence) = &sheet.evidence {
                    { evidence_panel(evidence, language, notify) }
                }
                <div class="own-buttons">{ for sheet.buttons.iter().enumerate().map(button) }</div>
                if let Some((url, is_copied)) = shared {
                    <label class="own-link">
                        { text!(language, "exercise.link") }
                        if *is_copied {
                            <b role="status">{ " · " }{ text!(language, "exercise.copied") }</b>
                        }
                        if view::tools::is_local(url) {
                            { " " }{ text!(language, "link-local") }
                        }
                        <input
                            type="text"
                            readonly=true
                            value={url.clone()}
                            onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()}
                        />
                    </label>
                }
                { reference(state, language) }
            </div>
            if let Some(id) = sheet.awaited_server {
                <svg
                    class="own-wire"
                    data-place={(id.number() - 1).to_string()}
                    aria-hidden="true"
                >
                    <path />
                </svg>
            }
            { foot(state, sheet, language, notify) }
        </main>
    }
}

fn foot(
    state: &ExerciseState,
    sheet: &ViewModel<'_>,
    language: Language,
    notify: &Callback<Msg>,
) -> Html {
    let tool = |(text, msg): &(String, Msg)| {
        html! {
            <button key={text.clone()} class="plain" onclick={on_click(notify, msg.clone())}>
                { text }
            </button>
        }
    };
    let code = state.code().to_owned();
    let opened = notify.clone();
    let save = move |_: MouseEvent| ports::save("server.js", &code, "text/javascript");
    let onchange = move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let notify = opened.clone();
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            ports::read(&file, move |code| notify.emit(Msg::Open(code)));
        }
        // So that the same file can be opened again.
        input.set_value("");
    };
    html! {
        <footer>
            <>{ for sheet.tools.iter().map(tool) }</>
            if sheet.tools.len() < 3 { <span>{ text!(language, "exercise.private") }</span> }
            <span class="front-spring" />
            <label>
                { text!(language, "exercise.open") }
                <input class="unseen" type="file" {onchange} />
            </label>
            <button class="plain" onclick={save}>{ text!(language, "exercise.save") }</button>
        </footer>
    }
}

fn dots(all: &Dots, language: Language, notify: &Callback<Msg>) -> Html {
    html! {
        <button class="own-dots" onclick={notify.reform(|event| watch(&event))}>
            <svg
                viewBox={format!("-1 -1 {} {}", Dots::WIDTH + 1, Dots::HEIGHT + 1)}
                aria-hidden="true"
            >
                { for all.paths.iter().map(|path| html! { <path d={path.clone()} /> }) }
            </svg>
            <span>{ text!(language, "exercise.watch-one") }</span>
        </button>
    }
}

/// The message for a click on the dots. A key, which has no place, takes any of them.
fn watch(event: &MouseEvent) -> Msg {
    let is_pointer = 0 < event.detail();
    let picture = if is_pointer { ports::find(".own-dots svg") } else { None };
    let Some(picture) = picture else {
        let any = ports::seed() as usize;
        return Msg::Watch((any % Dots::WIDTH) as u8, (any / Dots::WIDTH % Dots::HEIGHT) as u8);
    };
    let space = picture.get_bounding_client_rect();
    let columns = Dots::WIDTH as f64;
    let rows = Dots::HEIGHT as f64;
    let dot = (space.width() / (columns + 1.0)).min(space.height() / (rows + 1.0));
    let x = (f64::from(event.client_x()) - space.x() - space.width() / 2.0) / dot + columns / 2.0;
    let y = (f64::from(event.client_y()) - space.y() - space.height() / 2.0) / dot + rows / 2.0;
    Msg::Watch(x as u8, y as u8)
}

fn choices(all: &[Choice], language: Language, notify: &Callback<Msg>) -> Html {
    let choice = |it: &Choice| {
        html! {
            <button
                class={it.has_failed.then_some("has-failed")}
                onclick={on_click(notify, it.msg.clone())}
            >
                <b>if it.has_failed { { "✗ " } }{ &it.description }</b>
                <code translate="no">{ &it.code }</code>
            </button>
        }
    };
    html! {
        <div class="own-choices">
            <h2>{ text!(language, "exercise.choose") }</h2>
            { for all.iter().map(choice) }
        </div>
    }
}

fn evidence_panel(proof: &Evidence, language: Language, notify: &Callback<Msg>) -> Html {
    let handler = |(name, line): &(&'static str, Option<u32>)| match line {
        Some(line) => {
            html! {
                <li>
                    <button class="plain" onclick={on_click(notify, Msg::Edit(*line))}>
                        { "✗ " }
                        { *name }
                    </button>
                </li>
            }
        }
        None => html! { <li>{ "✓ " }{ *name }</li> },
    };
    let value = |[name, value, description]: &[String; 3]| {
        html! {
            <div>
                <dt translate="no">{ name }</dt>
                <dd>
                    <span translate="no">{ value }</span>
                    if !description.is_empty() { { " " }<i>{ description }</i> }
                </dd>
            </div>
        }
    };
    let longer = |actions: &u32| {
        html! { <p><>{ for (0..*actions).map(|_| html! { <i /> }) }</>{ actions.to_string() }</p> }
    };
    if *proof == Evidence::default() {
        return Html::default();
    }
    html! {
        <div class="own-proof" tabindex="0">
            if !proof.error.is_empty() { <pre lang="en">{ &proof.error }</pre> }
            if let Some([old, new]) = &proof.correction {
                <pre translate="no"><del>{ old }</del><ins>{ new }</ins></pre>
            }
            if !proof.values.is_empty() {
                <h2>{ &proof.title }</h2>
                <dl>{ for proof.values.iter().map(value) }</dl>
            }
            if let Some((name, text)) = &proof.rule {
                <p><b>{ name }</b>{ " " }<span lang="en">{ *text }</span></p>
            }
            if let Some((title, faults)) = &proof.faults {
                <h2>{ title }</h2>
                <div class="own-longer">{ for proof.longer.iter().map(longer) }</div>
                <ul class="own-faults">
                    { for faults.iter().map(|fault| html! { <li>{ fault }</li> }) }
                </ul>
            }
            if !proof.handlers.is_empty() {
                <h2>{ text!(language, "exercise.handlers") }</h2>
                <ul>{ for proof.handlers.iter().map(handler) }</ul>
            }
        </div>
    }
}

fn on_click(notify: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    notify.reform(move |_| msg.clone())
}

/// The shortcut, the given code and the API, below the editor.
fn reference(state: &ExerciseState, language: Language) -> Html {
    html! {
        <div class="own-rest">
            <span>
                <kbd>{ "Ctrl" }</kbd>
                { " " }
                <kbd>{ "Enter" }</kbd>
                { " " }
                { text!(language, "exercise.runs-it") }
            </span>
            if !state.exercise().is_whole_server() {
                <details>
                    <summary>{ text!(language, "exercise.given") }</summary>
                    <pre tabindex="0" translate="no">{ state.exercise().provided_code() }</pre>
                </details>
            }
            <details>
                <summary>{ text!(language, "exercise.api") }</summary>
                <pre tabindex="0" lang="en" translate="no">{ view_exercises::API }</pre>
            </details>
        </div>
    }
}
