//! The user's messages that the lab has not handled yet.
//!
//! Yew keeps its own queue to itself, and drops it if the page ends while it has given way to the browser.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use view::msg::Msg;

/// The messages, oldest first. Its clones share them.
#[derive(Clone, Default)]
pub(super) struct Inbox(Rc<RefCell<VecDeque<Msg>>>);

impl Inbox {
    pub(super) fn push(&self, msg: Msg) {
        self.0.borrow_mut().push_back(msg);
    }

    pub(super) fn pop(&self) -> Option<Msg> {
        self.0.borrow_mut().pop_front()
    }

    /// A copy of the messages that may change the user's work.
    pub(super) fn changes(&self) -> Vec<Msg> {
        self.0.borrow().iter().filter(|msg| msg.may_add_step()).cloned().collect()
    }
}
