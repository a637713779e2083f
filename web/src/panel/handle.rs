//! Handles for elements that are moved without Yew. Each remembers its last values, because reading
//! them from the document is slow.

use crate::ports;
use litemap::LiteMap;
use web_sys::Element;

/// The attribute that names an element.
const NAME: &str = "data-name";
/// The name under which a handle remembers its text.
const TEXT: &str = "text";

/// One element.
pub(crate) struct Handle {
    element: Element,
    values: Vec<(&'static str, String)>,
}

/// Elements that components draw in a playground, by their names.
pub(crate) struct Handles {
    playground: Element,
    by_name: LiteMap<String, Handle>,
}

impl Handle {
    pub(crate) const fn new(element: Element) -> Self {
        Self { element, values: Vec::new() }
    }

    /// Sets an attribute, if its value changed.
    pub(crate) fn set(&mut self, name: &'static str, value: String) {
        if self.has_changed(name, &value) {
            // Every name that the page sets is one that the browser accepts.
            drop(self.element.set_attribute(name, &value));
            self.save_preferences(name, value);
        }
    }

    /// Sets the text, if it changed.
    pub(crate) fn text(&mut self, text: &str) {
        if self.has_changed(TEXT, text) {
            // A new node would make the browser check every `:has()` rule around it.
            match self.element.first_child() {
                Some(node) => node.set_node_value(Some(text)),
                None => self.element.set_text_content(Some(text)),
            }
            self.save_preferences(TEXT, text.to_owned());
        }
    }

    /// True if this attribute has been set.
    pub(crate) fn has_set(&self, name: &str) -> bool {
        self.values.iter().any(|(known, _)| *known == name)
    }

    /// True if the element is still in the document.
    pub(crate) fn is_connected(&self) -> bool {
        self.element.is_connected()
    }

    /// Takes the element out of the document.
    pub(crate) fn remove(&self) {
        self.element.remove();
    }

    fn has_changed(&self, name: &str, value: &str) -> bool {
        !self.values.iter().any(|(known, last)| *known == name && last == value)
    }

    fn save_preferences(&mut self, name: &'static str, value: String) {
        match self.values.iter_mut().find(|(known, _)| *known == name) {
            Some((_, last)) => *last = value,
            None => self.values.push((name, value)),
        }
    }
}

impl Handles {
    /// Of this playground.
    pub(crate) const fn new(playground: Element) -> Self {
        Self { playground, by_name: LiteMap::new() }
    }

    /// The handle on the element of this name, if the element is there.
    pub(crate) fn of(&mut self, name: &str) -> Option<&mut Handle> {
        if self.by_name.get(name).is_none() {
            let element = ports::element(&self.playground, name)?;
            self.by_name.insert(name.to_owned(), Handle::new(element));
        }
        self.by_name.get_mut(name)
    }

    /// Forgets the last values of these attributes, so that they are set again.
    pub(crate) fn forget_values(&mut self, attributes: &[&str]) {
        self.by_name.retain(|_, handle| !attributes.iter().any(|name| handle.has_set(name)));
    }

    /// Forgets the elements that are no longer in the document, or have become others.
    pub(crate) fn forget_stale(&mut self) {
        self.by_name.retain(|name, handle| {
            handle.is_connected() && handle.element.get_attribute(NAME).as_ref() == Some(name)
        });
    }
}
