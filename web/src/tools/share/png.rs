//! The buttons that export the current moment as a PNG.

use crate::ports;
use scenario::say;
use view::words::Language;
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
        let (svg, status) = (props.svg.clone(), status.setter());
        move |_: MouseEvent| {
            let (copying, status) = (ports::copy_png(&svg), status.clone());
            spawn_local(async move {
                let is_copied = async { copying?.await }.await.is_ok();
                let refused = say!(language, "png-not-copied");
                status.set(if is_copied { say!(language, "png-copied") } else { refused });
            });
        }
    };
    let save = {
        let (svg, name, status) = (props.svg.clone(), props.name.clone(), status.setter());
        move |_: MouseEvent| {
            let (svg, name, status) = (svg.clone(), format!("{name}.png"), status.clone());
            spawn_local(async move {
                let is_saved = ports::save_png(&name, &svg).await.is_ok();
                status.set(if is_saved { "" } else { say!(language, "png-not-saved") });
            });
        }
    };
    html! {
        <div class="share-actions">
            <button onclick={copy}>{ say!(language, "png-copy") }</button>
            <button onclick={save}>{ say!(language, "png-save") }</button>
            <span class="hint" role="status"><span key={*status}>{ *status }</span></span>
        </div>
    }
}
