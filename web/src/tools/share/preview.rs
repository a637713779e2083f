//! The preview of a figure, which can be played.

use super::pictures::Pictures;
use crate::ports;
use scenario::text;
use std::rc::Rc;
use view_player::words::Language;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) pictures: Rc<Pictures>,
    pub(super) language: Language,
}

#[component]
pub(super) fn Preview(Props { pictures, language }: &Props) -> Html {
    // Another figure is at rest again.
    let played = use_state(|| None::<Rc<Pictures>>);
    let is_playing = played.as_ref().is_some_and(|it| Rc::ptr_eq(it, pictures));
    let src = use_memo((Rc::clone(pictures), is_playing), |(pictures, is_playing)| {
        let svg = if *is_playing { pictures.animation() } else { pictures.still.clone() };
        AttrValue::from(ports::svg_address(&svg))
    });

    let toggle = {
        let next = if is_playing { None } else { Some(Rc::clone(pictures)) };
        move |_| played.set(next.clone())
    };
    let label = if is_playing { text!(language, "share-stop") } else { text!(language, "play") };
    html! {
        <div class="preview">
            <img src={(*src).clone()} alt={text!(language, "share-preview")} />
            if pictures.can_move() { <button onclick={toggle}>{ label }</button> }
        </div>
    }
}
