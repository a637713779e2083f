//! An exercise: sentence, stage, code, and the evidence below it.

use super::editor::editor;
use super::kept;
use crate::markup::html;
use crate::panel::button::tells;
use crate::ports;
use crate::scene::scene;
use view::stage::Press;
use view::words::Language;
use web_sys::HtmlInputElement;
use workshop::{Choice, Dots, EXERCISES, Exercise, Msg, Proof, Sheet, Workshop, text};
use yew::prelude::*;

/// The links to all exercises.
pub(super) fn exercises(open: &Exercise, language: Language) -> Html {
    let link = |it: &Exercise| {
        let sign = if kept::is_done(it) {
            "✓"
        } else if it.is_whole() {
            "{ }"
        } else {
            it.name
        };
        html! {
            <a href={format!("#{}", it.address())} aria-current={(it.name == open.name).then_some("page")}>
                { sign }<span>{ " " }{ text(language, &format!("name-{}", it.name)) }</span>
            </a>
        }
    };
    html! { <nav>{ for EXERCISES.iter().map(link) }</nav> }
}

/// Everything below the header. `shared` is a link, and true if it was copied.
pub(super) fn exercise(
    workshop: &Workshop,
    sheet: &Sheet<'_>,
    shared: Option<&(String, bool)>,
    language: Language,
    tell: &Callback<Msg>,
) -> Html {
    let [head, happened, matters] = &sheet.sentence;
    let offers = sheet.scene.as_ref().is_some_and(|it| it.button.is_some());
    let press =
        tell.filter_reform(move |press| (offers && press == Press::Button).then_some(Msg::Run));
    let button = |(place, (says, msg)): (usize, &(String, Msg))| {
        let look = if place == 0 && *msg != Msg::Stop { "primary" } else { "plain" };
        let class = classes!(look, (*msg == Msg::Search).then_some("is-breaking"));
        html! { <button {class} onclick={tells(tell, msg.clone())}>{ says }</button> }
    };
    html! {
        <main>
            <div class="own-say">
                <h1>{ head }</h1>
                <p role="status"><b>{ happened }</b>{ " " }{ matters }</p>
            </div>
            <div class="front-play">
                if !sheet.notice.is_empty() { <p class="own-notice" role="alert">{ &sheet.notice }</p> }
                if let Some(view) = &sheet.scene { { scene(view, &Callback::from(move |it| { press.emit(it); })) } }
                if let Some(all) = sheet.dots { { dots(all, language, tell) } }
            </div>
            <div class="own-card">
                { editor(workshop, sheet.mark.as_ref(), language, tell) }
                if !sheet.choices.is_empty() { { choices(&sheet.choices, language, tell) } }
                if let Some([words, lines]) = &sheet.hint {
                    <div class="own-proof is-hint" role="status" tabindex="0"><p>{ words }</p>if !lines.is_empty() { <pre>{ lines }</pre> }</div>
                } else if let Some(evidence) = &sheet.proof {
                    { proof(evidence, language, tell) }
                }
                <div class="own-buttons">{ for sheet.buttons.iter().enumerate().map(button) }</div>
                if let Some((url, is_copied)) = shared {
                    <label class="own-link">
                        { text(language, "link") }if *is_copied { <b role="status">{ " · " }{ text(language, "copied") }</b> }
                        <input type="text" readonly=true value={url.clone()} onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()} />
                    </label>
                }
                if let Some(whole) = EXERCISES.last().filter(|_| !workshop.exercise().is_whole()) {
                    <details><summary>{ text(language, "given") }</summary><pre tabindex="0" translate="no">{ whole.template }</pre></details>
                }
            </div>
            { foot(workshop, sheet, language, tell) }
        </main>
    }
}

fn foot(workshop: &Workshop, sheet: &Sheet<'_>, language: Language, tell: &Callback<Msg>) -> Html {
    let tool = |(says, msg): &(String, Msg)| html! { <button key={says.clone()} class="plain" onclick={tells(tell, msg.clone())}>{ says }</button> };
    let (code, opened) = (workshop.code().to_owned(), tell.clone());
    let save = move |_: MouseEvent| ports::save("server.js", &code, "text/javascript");
    let onchange = move |event: Event| {
        let (input, tell) = (event.target_unchecked_into::<HtmlInputElement>(), opened.clone());
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            ports::read(&file, move |bytes| tell.emit(Msg::Open(bytes)));
        }
        // So that the same file can be opened again.
        input.set_value("");
    };
    html! {
        <footer>
            <>{ for sheet.tools.iter().map(tool) }</>
            if sheet.tools.len() < 3 { <span>{ text(language, "private") }</span> }
            <span class="front-spring" />
            <label>{ text(language, "open") }<input class="unseen" type="file" {onchange} /></label>
            <button class="plain" onclick={save}>{ text(language, "save") }</button>
        </footer>
    }
}

fn dots(all: &Dots, language: Language, tell: &Callback<Msg>) -> Html {
    html! {
        <button class="own-dots" onclick={tells(tell, Msg::Watch)}>
            <svg viewBox={format!("-1 -1 {} {}", Dots::WIDTH + 1, Dots::HEIGHT + 1)} aria-hidden="true">
                { for all.paths.iter().map(|path| html! { <path d={path.clone()} /> }) }
            </svg>
            <span>{ text(language, "watch-one") }</span>
        </button>
    }
}

fn choices(all: &[Choice], language: Language, tell: &Callback<Msg>) -> Html {
    let choice = |it: &Choice| {
        html! {
            <button class={it.has_failed.then_some("has-failed")} onclick={tells(tell, it.msg.clone())}>
                <b>if it.has_failed { { "✗ " } }{ &it.means }</b><code translate="no">{ &it.code }</code>
            </button>
        }
    };
    html! { <div class="own-choices"><h2>{ text(language, "choose") }</h2>{ for all.iter().map(choice) }</div> }
}

fn proof(proof: &Proof, language: Language, tell: &Callback<Msg>) -> Html {
    let handler = |(name, line): &(&'static str, Option<u32>)| match line {
        Some(line) => {
            html! { <li><button class="plain" onclick={tells(tell, Msg::Edit(*line))}>{ "✗ " }{ *name }</button></li> }
        }
        None => html! { <li>{ "✓ " }{ *name }</li> },
    };
    if *proof == Proof::default() {
        return Html::default();
    }
    html! {
        <div class="own-proof" tabindex="0">
            if !proof.error.is_empty() { <pre lang="en">{ &proof.error }</pre> }
            if let Some([old, new]) = &proof.correction { <pre translate="no"><del>{ old }</del><ins>{ new }</ins></pre> }
            if let Some((name, says)) = &proof.rule { <p><b>{ name }</b>{ " " }<span lang="en">{ *says }</span></p> }
            if !proof.values.is_empty() {
                <h2>{ &proof.title }</h2>
                <dl translate="no">{ for proof.values.iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl>
            }
            if let Some((title, faults)) = &proof.faults {
                <h2>{ title }</h2>
                <ul class="own-faults">{ for faults.iter().map(|fault| html! { <li>{ fault }</li> }) }</ul>
            }
            if !proof.handlers.is_empty() {
                <h2>{ text(language, "handlers") }</h2>
                <ul>{ for proof.handlers.iter().map(handler) }</ul>
            }
        </div>
    }
}
