//! The keyboard focus.

use super::document::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, SvgElement};

/// Moves the focus to this element, and selects its text if it is an input. True if it has the
/// focus now: an element behind a dialog takes none.
pub(crate) fn focus(element: &Element) -> bool {
    match element.dyn_ref::<HtmlElement>() {
        Some(html) => drop(html.focus()),
        None => drop(element.dyn_ref::<SvgElement>().map(|svg| svg.focus())),
    }
    if let Some(input) = element.dyn_ref::<HtmlInputElement>() {
        input.select();
    }
    document().active_element().is_some_and(|focused| focused == *element)
}

/// True if the focus is in an element that matches `selector`.
pub(crate) fn focus_is_within(selector: &str) -> bool {
    let focused = document().active_element();
    focused.is_some_and(|element| element.closest(selector).ok().flatten().is_some())
}

/// Tells the stylesheets whether the keyboard's focus is in a panel, which a tablet's drawer could cover.
pub(crate) fn mark_focus_in_panel() {
    let is_in_panel = focus_is_within(".panel:not(.drawer) :focus-visible");
    if let Some(root) = document().document_element() {
        drop(root.toggle_attribute_with_force("data-focus-in-panel", is_in_panel));
    }
}

/// The control that had the keyboard's focus at some moment.
pub(crate) struct KeyboardFocus {
    control: Element,
    panel: Option<Element>,
}

impl KeyboardFocus {
    /// The focused control; none if a pointer has focused it.
    pub(crate) fn now() -> Option<Self> {
        let control = document().active_element()?;
        if !control.matches(":focus-visible").ok()? {
            return None;
        }
        let panel = control.closest(".panel, .health, .column").ok()?;
        Some(Self { control, panel })
    }

    /// True if the control has gone or is disabled, and no other has the focus.
    pub(crate) fn is_lost(&self) -> bool {
        let is_disabled = self.control.matches(":disabled").unwrap_or_default();
        (is_disabled || !self.control.is_connected()) && !focus_is_within(":focus:not(:disabled)")
    }

    /// Focuses another message or the first button of the control's panel, or else the panel.
    pub(crate) fn move_to_neighbour(&self) {
        let Some(panel) = &self.panel else { return };
        let selectors = ["[data-message][tabindex='0']", "button:not(:disabled, details *)"];
        let was_message = self.control.has_attribute("data-message");
        let mut candidates = selectors.iter().skip(usize::from(!was_message));
        let neighbour = candidates.find_map(|selector| panel.query_selector(selector).ok()?);
        focus(neighbour.as_ref().unwrap_or(panel));
    }
}

/// The possible state of a select element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SelectState {
    /// Yes: without the focus it would close.
    Open,
    /// Something was chosen.
    Chosen,
    /// The user left it.
    Blurred,
}

/// Removes the lines of Why that have no room from the order of focus. They are in a hidden column
/// beside the list.
pub(crate) fn untab_hidden_lines(playground: &Element) {
    let Ok(Some(list)) = playground.query_selector(".why .records") else { return };
    let right = list.get_bounding_client_rect().right();
    let lines = list.children();
    for line in (0..lines.length()).filter_map(|place| lines.item(place)) {
        let is_seen = line.get_bounding_client_rect().left() < right - 1.0;
        // The name is valid, so it cannot be refused.
        drop(line.toggle_attribute_with_force("inert", !is_seen));
    }
}

/// Scrolls the list of pending messages, but not the page, so that the selected one is whole.
pub(crate) fn reveal_selected_message(playground: &Element) {
    reveal(playground, ".pending-messages", ".is-selected");
}

/// The same for the story and its open row.
pub(crate) fn reveal_open_row(playground: &Element) {
    reveal(playground, ".story-rows", ".is-open");
}

/// Scrolls the algorithm to its chosen or deciding line.
pub(crate) fn reveal_highlighted_line(playground: &Element) {
    reveal(playground, ".algorithm", ".is-lit");
}

fn reveal(playground: &Element, list: &str, row: &str) {
    let Ok(Some(row)) = playground.query_selector(&format!("{list} {row}")) else { return };
    let Ok(Some(list)) = row.closest(list) else { return };
    let sticky_head = list.query_selector(":scope > .handler > .handler-head").ok().flatten();
    let covered = sticky_head.map_or(0.0, |head| f64::from(head.client_height()));
    let row = row.get_bounding_client_rect();
    let area = list.get_bounding_client_rect();

    // The reader has scrolled into a row that is higher than its list.
    if row.height() > area.height() && (row.top()..row.bottom()).contains(&area.top()) {
        return;
    }
    let distance = (row.bottom() - area.bottom()).max(0.0).min(row.top() - area.top() - covered);
    list.set_scroll_top(list.scroll_top() + distance.ceil() as i32);
}

/// Closes the open dropdown, unless it contains `target`. True if it did.
pub(crate) fn close_dropdown(target: Option<&Element>) -> bool {
    let Some(open) = document().query_selector(".dropdown[open]").ok().flatten() else {
        return false;
    };
    if target.is_some_and(|target| open.contains(Some(target)) || !target.is_connected()) {
        return false;
    }

    // The focus would be lost with the hidden items.
    let button = open.first_element_child().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if open.matches(":focus-within").unwrap_or(false)
        && let Some(button) = button
    {
        drop(button.focus());
    }
    open.remove_attribute("open").is_ok()
}

/// Removes the focus from a clicked control, unless text is typed there or a dialog holds it.
pub(crate) fn release_focus(choosing: SelectState) {
    let keeps = match choosing {
        SelectState::Open => "input:not([type=range]), textarea, .scenario-field, dialog, select",
        SelectState::Chosen => "input:not([type=range]), textarea, .scenario-field, dialog",
        SelectState::Blurred => "dialog",
    };

    // A long command stays unfolded while it has the focus.
    let unfolded = if super::document::media_matches("(hover: none)") {
        ".log .is-long, .log-scroll"
    } else {
        ".log .is-long"
    };
    if focus_is_within(keeps) || focus_is_within(unfolded) {
        return;
    }

    let Some(element) = document().active_element() else { return };
    // An element that lost the focus already loses nothing.
    match element.dyn_into::<HtmlElement>() {
        Ok(element) => drop(element.blur()),
        Err(element) => drop(element.dyn_into::<SvgElement>().map(|element| element.blur())),
    }
}

/// True if an input method takes this key. Safari ends a composition before the key that confirms or cancels it, and
/// marks that key only by its code. Outside a text field nothing is composed, so shortcuts work there.
pub(crate) fn is_for_ime(event: &web_sys::KeyboardEvent) -> bool {
    const PROCESS_KEY: u32 = 229;
    event.is_composing()
        || event.key_code() == PROCESS_KEY && focus_is_within("input, textarea, [contenteditable]")
}
