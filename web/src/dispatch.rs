//! The one callback through which the lab's panels send messages.

use view::msg::Msg;
use yew::Callback;

/// A sender of messages to the store.
#[derive(Clone, PartialEq)]
pub(crate) struct Dispatch(Callback<Msg>);

impl Dispatch {
    pub(crate) fn new(send: impl Fn(Msg) + 'static) -> Self {
        Self(send.into())
    }

    /// Sends a message.
    pub(crate) fn emit(&self, msg: Msg) {
        self.0.emit(msg);
    }

    /// A handler that sends the message that it makes of its event.
    pub(crate) fn reform<E>(&self, make: impl Fn(E) -> Msg + 'static) -> Callback<E> {
        self.0.reform(make)
    }
}
