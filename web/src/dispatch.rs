//! The one callback through which panels send messages.

use view_player::PlayerMsg;
use yew::Callback;

/// A sender of messages to a player, or to an owner whose messages `M` include the player's.
#[derive(Clone, PartialEq)]
pub(crate) struct Dispatch<M = PlayerMsg> {
    own: Callback<M>,
    /// The same receiver for the player's panels. It is kept, because a new callback would redraw them.
    player: Callback<PlayerMsg>,
}

impl<M: From<PlayerMsg> + 'static> Dispatch<M> {
    pub(crate) fn new(send: impl Fn(M) + 'static) -> Self {
        let own = Callback::from(send);
        Self { player: own.reform(M::from), own }
    }
}

impl<M: 'static> Dispatch<M> {
    /// Sends a message.
    pub(crate) fn emit(&self, msg: impl Into<M>) {
        self.own.emit(msg.into());
    }

    /// A handler that sends the message that it makes of its event.
    pub(crate) fn reform<E, R: Into<M>>(&self, make: impl Fn(E) -> R + 'static) -> Callback<E> {
        self.own.reform(move |event| make(event).into())
    }

    /// The sender for a panel of the player.
    pub(crate) fn player(&self) -> Dispatch {
        Dispatch { own: self.player.clone(), player: self.player.clone() }
    }
}
