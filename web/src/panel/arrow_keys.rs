//! The arrow keys within a panel, which spare its small controls a tab stop each.

use crate::ports;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Moves the focus up and down through the buttons of the panel or card that has it.
pub(crate) fn move_focus(event: KeyboardEvent) {
    let is_backward = match event.key().as_str() {
        "ArrowDown" => false,
        "ArrowUp" => true,
        _ => return,
    };

    let Some(focused) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(panel)) = focused.closest("section") else { return };
    let Ok(found) = panel.query_selector_all("button, [role=button]") else { return };
    let mut buttons: Vec<Element> =
        (0..found.length()).filter_map(|place| found.item(place)?.dyn_into().ok()).collect();
    if is_backward {
        buttons.reverse();
    }

    // From the card itself, the way down begins after the buttons of its header.
    let in_header =
        panel.query_selector_all("header button").map_or(0, |all| all.length() as usize);
    let first = if is_backward { 0 } else { in_header.max(1) };
    let place = buttons.iter().position(|button| *button == focused);
    let next = place.map_or(first, |position| position + 1);
    if buttons.iter().cycle().skip(next).take(buttons.len()).any(ports::focus) {
        event.prevent_default();
        event.stop_propagation();
    }
}
