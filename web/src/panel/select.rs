//! A choice from a short list, with its name before it.

use crate::dispatch::Dispatch;
use view::intent::Intent;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// One of these values. `choose` makes the message for another one.
pub(crate) fn select<T: Copy + PartialEq + 'static, M: Into<Intent>>(
    says: &'static str,
    options: &[(T, AttrValue)],
    chosen: T,
    choose: impl Fn(T) -> M + 'static,
    dispatch: &Dispatch,
) -> Html {
    let values: Vec<T> = options.iter().map(|(value, _)| *value).collect();
    let onchange = dispatch.reform(move |event: Event| {
        let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        let value = usize::try_from(place).ok().and_then(|place| values.get(place));
        choose(value.copied().unwrap_or(chosen))
    });
    let option = |(value, says): &(T, AttrValue)| {
        html! {
            <option key={says.to_string()} selected={*value == chosen}>{ says.clone() }</option>
        }
    };
    html! {
        <label key={says}>
            <span>{ says }</span>
            <select {onchange}>{ for options.iter().map(option) }</select>
        </label>
    }
}
