//! A choice from a short list, with its name before it.

use crate::dispatch::Dispatch;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// One of these values. `choose` makes the message for another one.
pub(crate) fn select<T: Copy + PartialEq + 'static, M: 'static>(
    name: &'static str,
    options: &[(T, AttrValue)],
    chosen: T,
    choose: impl Fn(T) -> M + 'static,
    dispatch: &Dispatch<M>,
) -> Html {
    let values: Vec<T> = options.iter().map(|(value, _)| *value).collect();
    let onchange = dispatch.reform(move |event: Event| {
        let position = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        let value = usize::try_from(position).ok().and_then(|position| values.get(position));
        choose(value.copied().unwrap_or(chosen))
    });
    let options = options.iter().map(|(value, text)| {
        html! {
            <option key={text.to_string()} selected={*value == chosen}>{ text.clone() }</option>
        }
    });

    html! {
        <label key={name}>
            <span>{ name }</span>
            <select {onchange}>{ for options }</select>
        </label>
    }
}
