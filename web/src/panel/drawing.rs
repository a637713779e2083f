//! Components that are redrawn only if the shown values have changed.

use std::rc::Rc;
use yew::prelude::*;

/// The properties of a panel, which alone decide its markup.
pub(crate) trait Drawing: PartialEq + 'static {
    /// Draws the values.
    fn draw(&self) -> Html;
}

#[derive(PartialEq, Properties)]
struct Props<T: Drawing> {
    drawing: Rc<T>,
}

#[component]
fn Drawn<T: Drawing>(props: &Props<T>) -> Html {
    props.drawing.draw()
}

/// The drawing, in the place that is its own among its neighbours.
pub(crate) fn drawn<T: Drawing>(key: impl Into<yew::virtual_dom::Key>, drawing: T) -> Html {
    let drawing = Rc::new(drawing);
    html! { <Drawn<T> key={key} {drawing} /> }
}
