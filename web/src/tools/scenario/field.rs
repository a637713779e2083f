//! The text field of the scenario editor: CodeMirror (`web/editor/scenario.js`), or a plain field if that cannot be loaded.

use js_sys::Function;
use scenario::text;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;
use view_player::words::Language;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    type ScenarioEditor;

    #[wasm_bindgen(catch, js_name = loadEditor)]
    async fn load_editor() -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method)]
    fn show(this: &ScenarioEditor, contents: JsValue);
    #[wasm_bindgen(method)]
    fn reveal(this: &ScenarioEditor, line: u32, column: u32);
    #[wasm_bindgen(method)]
    fn destroy(this: &ScenarioEditor);
}

/// An error or a warning, at its place in the text.
#[derive(Clone, PartialEq, Serialize)]
pub(super) struct Problem {
    pub(super) line: u32,
    pub(super) column: u32,
    pub(super) message: String,
    pub(super) is_error: bool,
    /// The label of the button that corrects it.
    pub(super) fix: Option<String>,
}

#[derive(Clone, PartialEq, Serialize)]
struct Contents {
    text: String,
    label: &'static str,
    problems: Vec<Problem>,
}

/// The user's input in the field.
#[derive(Deserialize)]
pub(super) enum Input {
    #[serde(rename = "Write")]
    Edit(String),
    /// A key has replaced the whole text.
    TypeOver(String),
    /// The clipboard or the editor's Undo has replaced the whole text.
    PasteOver(String),
    /// The caret rests in this line.
    #[serde(rename = "Follow")]
    MoveCaret(u32),
    /// Applies the correction of the problem at this index, which is in this line.
    Fix(usize, u32),
    Run,
}

/// A handle on CodeMirror, once it is loaded.
#[derive(Clone, Default)]
pub(super) struct Handle(Rc<RefCell<Option<Mounted>>>);

impl Handle {
    /// Moves the caret and the focus to this place.
    pub(super) fn reveal(&self, line: u32, column: u32) {
        for it in self.0.borrow().iter() {
            it.editor.reveal(line, column);
        }
    }
}

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

struct Mounted {
    editor: ScenarioEditor,
}

impl Mounted {
    fn new(
        create: &Function,
        host: &Element,
        language: Language,
        input: Callback<Input>,
    ) -> Option<Self> {
        let notify = Closure::<dyn Fn(JsValue)>::new(move |value| {
            if let Ok(it) = serde_wasm_bindgen::from_value(value) {
                input.emit(it);
            }
        });
        let complete = Closure::<dyn Fn(String) -> JsValue>::new(move |line: String| {
            let words =
                scenario::complete(&line, language).into_iter().map(|it| (it.word, it.description));
            serde_wasm_bindgen::to_value(&words.collect::<Vec<_>>()).unwrap_or_default()
        });
        // JavaScript owns the closures, because it may have queued a call when the field is removed.
        let editor =
            create.call3(&JsValue::NULL, host, &notify.into_js_value(), &complete.into_js_value());
        Some(Self { editor: editor.ok()?.unchecked_into() })
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.editor.destroy();
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Loading {
    Pending,
    Done,
    Failed,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) text: String,
    pub(super) problems: Vec<Problem>,
    pub(super) handle: Handle,
    /// Only the first values of these two reach CodeMirror.
    pub(super) language: Language,
    pub(super) input: Callback<Input>,
}

#[component]
pub(super) fn Field(props: &Props) -> Html {
    let Props { text, problems, handle, language, input } = props;
    let host = use_node_ref();
    let loading = use_state_eq(|| Loading::Pending);
    let mount = (host.clone(), loading.setter(), handle.clone(), *language, input.clone());
    use_effect_with((), move |()| {
        let (host, loading, handle, language, input) = mount;
        let mounted = handle.clone();
        spawn_local(async move {
            let create = load_editor().await.ok().map(Function::unchecked_from_js);
            let editor = create
                .zip(host.cast())
                .and_then(|(create, host)| Mounted::new(&create, &host, language, input));
            let outcome = if editor.is_some() { Loading::Done } else { Loading::Failed };
            mounted.0.replace(editor);
            loading.set(outcome);
        });
        move || drop(handle.0.take())
    });
    let label = text!(language, "editor");
    let contents = Contents { text: text.clone(), label, problems: problems.clone() };
    let handle = handle.clone();
    use_effect_with((contents, *loading), move |(contents, _)| {
        if let (Some(it), Ok(contents)) =
            (&*handle.0.borrow(), serde_wasm_bindgen::to_value(contents))
        {
            it.editor.show(contents);
        }
    });
    if *loading == Loading::Failed {
        let oninput = input.reform(|event: InputEvent| plain_input(&event));
        return html! {
            <textarea
                aria-label={label}
                spellcheck="false"
                translate="no"
                autocapitalize="off"
                value={text.clone()}
                {oninput}
            />
        };
    }
    html! {
        <div
            ref={host}
            class="scenario-field"
            translate="no"
            aria-busy={(*loading == Loading::Pending).to_string()}
        />
    }
}

/// The input of the plain field. It replaces the whole text if the field then has nothing else.
fn plain_input(event: &InputEvent) -> Input {
    let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
    let inserted = event.data().unwrap_or_default();
    if !inserted.split_whitespace().eq(text.split_whitespace()) {
        return Input::Edit(text);
    }
    if event.input_type().starts_with("insertFrom") {
        Input::PasteOver(text)
    } else {
        Input::TypeOver(text)
    }
}
