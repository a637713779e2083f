//! A message in flight, drawn without Yew.

use crate::panel::handle::Handle;
use crate::panel::{symbols, term_class};
use crate::ports;
use raft::NodeId;
use scenario::{rows, text};
use sim::MessageId;
use view_player::drawing::MessageDrawing;
use view_player::geometry::shapes::shape_id;
use view_player::geometry::{Point, Round};
use view_player::panel::MovingMessage;
use view_player::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::TargetCast;

const SVG: &str = "http://www.w3.org/2000/svg";

/// The elements of one message.
pub(crate) struct Drawn {
    group: Handle,
    shape: Handle,
}

impl Drawn {
    /// Draws it into `layer`.
    pub(crate) fn new(layer: &Element, moving: &MovingMessage, language: Language) -> Self {
        let MessageId { from, to, number } = moving.id;
        let kind = language.part(rows!("message"), moving.kind.id(), 0);
        let label = text!(language, "message-to", server = to);
        let group = child(layer, "g");
        child(&group, "title").set_text_content(Some(&format!("{kind} {from} → {to}")));
        Handle::new(child(&group, "circle")).set("class", "hit".to_owned());
        let shape = Handle::new(child(&group, "use"));
        let mut cross = Handle::new(child(&group, "use"));
        cross.set("href", format!("#{}", symbols::LOST));
        cross.set("class", "lost".to_owned());

        // The stylesheet shows it only for the selected message, and for the one under the pointer.
        let receiver = child(&group, "text");
        receiver.set_text_content(Some(&label));
        let mut receiver = Handle::new(receiver);
        receiver.set("class", "receiver".to_owned());
        receiver.set("y", "28".to_owned());

        let mut group = Handle::new(group);
        group.set("data-message", format!("{}-{}-{number}", from.number(), to.number()));
        group.set("role", "button".to_owned());
        group.set("aria-label", format!("{kind} {from} {label}"));
        Self { group, shape }
    }

    /// Updates the message's position and appearance.
    pub(crate) fn show(&mut self, drawing: MessageDrawing, is_selected: bool, is_tab_stop: bool) {
        let MessageDrawing { kind, term, transform, rotation, is_lost } = drawing;
        self.group.set("transform", transform.svg());
        self.shape.set("href", format!("#{}", shape_id(kind)));
        self.shape.set("transform", format!("rotate({})", rotation.px()));

        let class = format!(
            "message {}{}{}",
            term_class(term),
            if is_lost { " is-lost" } else { "" },
            if is_selected { " is-selected" } else { "" },
        );
        self.group.set("class", class);
        // While the run plays, the focus would jump from one message to another.
        self.group.set("tabindex", if is_tab_stop { "0" } else { "-1" }.to_owned());
    }

    /// True if it is still in the document. A page in another language has another layer.
    pub(crate) fn is_connected(&self) -> bool {
        self.group.is_connected()
    }

    /// Takes it away.
    pub(crate) fn remove(&self) {
        self.group.remove();
    }
}

/// The message that `element` belongs to, if it belongs to one.
pub(crate) fn message_of(element: &Element) -> Option<MessageId> {
    let group = element.closest("[data-message]").ok()??;
    let name = group.get_attribute("data-message")?;

    let mut parts = name.split('-');
    let from = parse_id(parts.next()?)?;
    let to = parse_id(parts.next()?)?;
    Some(MessageId { from, to, number: parts.next()?.parse().ok()? })
}

/// The server with this number, as an attribute holds it.
pub(super) fn parse_id(number: &str) -> Option<NodeId> {
    NodeId::new(number.parse().ok()?)
}

/// The message whose centre is nearest to a pointer on the layer of messages. Their targets overlap.
pub(crate) fn nearest(event: &PointerEvent) -> Option<MessageId> {
    let pointer = Point::new(f64::from(event.client_x()), f64::from(event.client_y()));
    let message = event.target_dyn_into::<Element>()?.closest("[data-message]").ok()??;
    let targets = message.parent_element()?.query_selector_all(".hit").ok()?;

    let mut nearest = (f64::INFINITY, message);
    for target in
        (0..targets.length()).filter_map(|it| targets.item(it)?.dyn_into::<Element>().ok())
    {
        let area = target.get_bounding_client_rect();
        let centre = Point::new(area.x() + area.width() / 2.0, area.y() + area.height() / 2.0);
        if centre.distance(pointer) < nearest.0 {
            nearest = (centre.distance(pointer), target);
        }
    }
    message_of(&nearest.1)
}

fn child(parent: &Element, name: &str) -> Element {
    let element = ports::document()
        .create_element_ns(Some(SVG), name)
        .expect("the names of SVG's elements are valid");
    // A parent of the same document takes any child.
    drop(parent.append_child(&element));
    element
}
