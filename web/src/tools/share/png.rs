//! The buttons that export a picture as a PNG.

use crate::ports;
use scenario::text;
use view_player::words::Language;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) svg: AttrValue,
    /// The file name, without its extension.
    pub(crate) name: AttrValue,
    pub(crate) language: Language,
}

#[component]
pub(crate) fn PngButtons(props: &Props) -> Html {
    let language = props.language;
    let status = use_state(|| "");
    let copy = {
        let svg = props.svg.clone();
        let status = status.setter();
        move |_: MouseEvent| {
            let copying = ports::copy_png(&svg);
            let status = status.clone();
            spawn_local(async move {
                let is_copied = async { copying?.await }.await.is_ok();
                let refused = text!(language, "png-not-copied");
                status.set(if is_copied { text!(language, "png-copied") } else { refused });
            });
        }
    };
    let save = {
        let svg = props.svg.clone();
        let name = props.name.clone();
        let status = status.setter();
        move |_: MouseEvent| {
            let svg = svg.clone();
            let name = format!("{name}.png");
            let status = status.clone();
            spawn_local(async move {
                let is_saved = ports::save_png(&name, &svg).await.is_ok();
                status.set(if is_saved { "" } else { text!(language, "png-not-saved") });
            });
        }
    };
    html! {
        <>
            <button onclick={copy}>{ text!(language, "png-copy") }</button>
            <button onclick={save}>{ text!(language, "png-save") }</button>
            <span class="hint" role="status"><span key={*status}>{ *status }</span></span>
        </>
    }
}
