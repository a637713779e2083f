//! The part of the document in which a player is drawn: its sizes, its moving parts and its focus.

use super::motion::{Animator, Scene};
use super::panes::{Pane, PaneObserver, Sizes};
use crate::event_loop::EventLoop;
use crate::panel::{MENU_FOCUS_NAME, client, cluster, drawer, lesson};
use crate::ports::{self, KeyboardFocus};
use gloo_timers::callback::Timeout;
use sim::Time;
use view_player::choice::{FocusTarget, MenuTarget};
use view_player::geometry::{Scale, Size};
use view_player::panel::{ListingView, MenuView};
use view_player::tools::{CardPanel, StoryMsg};
use view_player::{AnyPlayer, PlayerMsg, WhyView, keys};
use web_sys::Element;
use yew::prelude::*;

/// The number of attempts to move the focus to an element that is not drawn yet.
const FOCUS_TRIES: u8 = 10;
/// The delay before the next attempt, in milliseconds.
const FOCUS_MS: u32 = 30;

/// Between two events, the panels are redrawn after this many milliseconds at the latest.
const MAX_PAGE_AGE_MS: f64 = 100.0;
/// The distance by which the timeline's bands may lag behind the playhead.
const MAX_LAG_PX: f64 = 2.0;

/// An event of the surface.
pub(crate) enum SurfaceMsg {
    /// The browser draws a frame at this time.
    Frame(f64),
    /// A frame has been painted, and the deferred work can continue.
    Work,
    /// A panel has this size.
    Measured(Pane, Size),
    /// Moves the focus to the element of this name, with this many further attempts.
    Focus(String, u8),
}

/// The state of a drawn player that is the browser's, and not the player's.
pub(crate) struct Surface {
    pub(crate) playground: Element,
    pub(super) send: Callback<SurfaceMsg>,
    pub(crate) sizes: Sizes,
    pane_observer: Option<PaneObserver>,
    animator: Animator,
    pub(super) event_loop: EventLoop,
    /// The time and the record at which the page was computed.
    page_moment: (Time, u64),
    /// The milliseconds of play since then.
    page_age: f64,

    /// The last digit, and when it was pressed: another may follow.
    digit: Option<(u8, f64)>,
    /// The timer of the next attempt to focus an element that is not drawn yet.
    focus_timer: Option<Timeout>,
    /// The selector of the element that gets the focus once it is drawn.
    next_focus: Option<&'static str>,
    /// The keyboard's focus before the last message.
    pub(crate) last_focus: Option<KeyboardFocus>,

    /// True if the last render has not been painted yet.
    pub(super) is_unpainted: bool,
    /// True if the player has moved on since that render.
    pub(super) is_stale: bool,
    /// True if the coming render is part of a frame.
    pub(super) is_in_frame: bool,
    /// True if the story's open row or the algorithm's line must be scrolled into view.
    pub(super) reveals_row: bool,
    pub(super) work_timer: Option<Timeout>,
}

/// The panels whose changes move the focus or scroll a list.
#[derive(Clone, Copy, Default)]
pub(crate) struct Watched<'a> {
    pub(crate) card: Option<&'a CardPanel>,
    pub(crate) why: Option<&'a WhyView>,
}

impl Watched<'_> {
    fn is_editing(&self) -> bool {
        self.card.and_then(|card| card.view.as_ref()).is_some_and(|card| card.editing.is_some())
    }

    fn listings(&self) -> &[ListingView] {
        self.why.and_then(|why| why.algorithm.as_ref()).map_or(&[], |view| &view.listings)
    }

    /// The open forms, each by the name of the button that opens it.
    pub(crate) fn open_forms(&self) -> Vec<&'static str> {
        let mut buttons = Vec::new();
        if self.card.is_some_and(CardPanel::has_cluster_menu) {
            buttons.push(cluster::MENU_BUTTON);
        }
        if self.card.is_some_and(|card| card.lists_recoveries) {
            buttons.push(crate::panel::headline::HEADLINE);
        }
        buttons
    }

    pub(crate) fn menu(&self) -> Option<&MenuView> {
        self.card?.menu.as_ref()
    }
}

impl Surface {
    pub(crate) fn new(
        playground: Element,
        send: Callback<SurfaceMsg>,
        on_key: Callback<KeyboardEvent>,
    ) -> Self {
        Self {
            animator: Animator::new(playground.clone()),
            event_loop: EventLoop::new(send.reform(SurfaceMsg::Frame), on_key),
            playground,
            send,
            sizes: Sizes::default(),
            pane_observer: None,
            page_moment: (Time::ZERO, 0),
            page_age: 0.0,
            digit: None,
            focus_timer: None,
            next_focus: None,
            last_focus: None,
            is_unpainted: false,
            is_stale: false,
            is_in_frame: false,
            reveals_row: false,
            work_timer: None,
        }
    }

    /// Notes that the page has been computed from this player.
    pub(crate) fn mark_page(&mut self, player: &AnyPlayer) {
        self.page_moment = (player.playback.now(), player.playback.record());
        self.page_age = 0.0;
        self.is_stale = false;
    }

    /// Counts a frame. True if the page still holds: only a little time has passed, without any event.
    pub(crate) fn keeps_page(&mut self, player: &AnyPlayer, elapsed: f64) -> bool {
        self.page_age += elapsed;

        let (time, record) = self.page_moment;
        let scale = Scale::of(player.window.from, player.window.to(), self.sizes.tracks.width);
        let lag = scale.x(player.playback.now()) - scale.x(time);
        player.is_moving()
            && player.playback.record() == record
            && (0.0..MAX_LAG_PX).contains(&lag)
            && self.page_age < MAX_PAGE_AGE_MS
    }

    /// Positions the moving parts, and requests another frame if the run needs one.
    pub(crate) fn animate(&mut self, scene: Option<&Scene>, needs_ticks: bool) {
        if let Some(scene) = scene {
            self.animator.show(scene);
        }
        self.event_loop.animate(needs_ticks);
    }

    /// Prepares for a message to the player: the focus must not get lost with a control that it removes.
    /// Returns the name of the element that is to get the focus afterwards.
    pub(crate) fn prepare(&mut self, msg: &PlayerMsg, player: &AnyPlayer) -> Option<String> {
        self.reveals_row |= matches!(
            msg,
            PlayerMsg::Story(StoryMsg::Open(_) | StoryMsg::Reveal(_) | StoryMsg::Seek(_))
        );

        // On its nearest button, Cancel, Enter would not confirm the selection.
        if matches!(msg, PlayerMsg::Compose(_)) && KeyboardFocus::now().is_some() {
            self.focus(cluster::GROUP_PICKER);
        }

        let closes_card =
            matches!(msg, PlayerMsg::Deselect | PlayerMsg::OpenMenu(MenuTarget::Nothing));
        if closes_card && ports::focus_is_within(".lab-card, .menu") {
            return player.selected.server().map(cluster::name_of);
        }
        None
    }

    /// Prepares for the render of a changed page.
    pub(crate) fn follow(&mut self, old: Watched<'_>, new: Watched<'_>) {
        self.reveals_row |= old.listings() != new.listings();
        if old.is_editing() != new.is_editing() {
            self.next_focus = Some(if old.is_editing() { ".lab-card" } else { ".card-edit input" });
        }
    }

    /// Returns the keyboard's focus to the button of a form that has closed.
    pub(crate) fn leave_forms(&mut self, old: &[&'static str], new: &[&'static str]) {
        if let Some(button) = old.iter().find(|button| !new.contains(button))
            && ports::focus_is_within(":focus-visible")
        {
            self.focus(*button);
        }
    }

    /// Makes the next render measure the panels anew.
    pub(crate) fn measure_again(&mut self) {
        self.pane_observer = None;
    }

    /// False if the panels have changed since the last measurement, which the next observer then repeats.
    pub(super) const fn is_measuring(&self) -> bool {
        self.pane_observer.is_some()
    }

    /// Finds the elements after a render.
    pub(crate) fn attach(&mut self) {
        if self.pane_observer.as_ref().is_none_or(|watch| !watch.is_current()) {
            let send = self.send.clone();
            let on_size = move |pane, size| send.emit(SurfaceMsg::Measured(pane, size));
            self.pane_observer = Some(PaneObserver::new(&self.playground, on_size));
        }

        self.animator.redrawn();
        if let Some(element) = self.next_focus.take().and_then(ports::find) {
            ports::focus(&element);
        }
    }

    /// The keyboard's focus before the last message, if its control has gone or was disabled.
    pub(crate) fn take_lost_focus(&mut self) -> Option<KeyboardFocus> {
        self.last_focus.take().filter(KeyboardFocus::is_lost)
    }

    /// Moves the focus to the element of this name as soon as it can: now, or once it is drawn and no dialog covers it.
    pub(crate) fn focus(&mut self, name: impl Into<String>) {
        self.try_focus(name.into(), FOCUS_TRIES);
    }

    /// The same, but not before the next render.
    pub(crate) fn focus_later(&mut self, name: &str) {
        self.retry_focus(name.to_owned(), FOCUS_TRIES, 0);
    }

    pub(crate) fn focus_target(&mut self, target: FocusTarget) {
        self.focus(match target {
            FocusTarget::Console => client::INPUT,
            FocusTarget::Menu => MENU_FOCUS_NAME,
            FocusTarget::Lesson => lesson::NOTE,
            FocusTarget::Drawer => drawer::HEADING,
            FocusTarget::Tool(tool) => drawer::button_of(tool),
        });
    }

    pub(crate) fn try_focus(&mut self, name: String, tries: u8) {
        let element = ports::element(&self.playground, &name);
        if !element.is_some_and(|element| ports::focus(&element)) && tries > 0 {
            self.retry_focus(name, tries - 1, FOCUS_MS);
        }
    }

    fn retry_focus(&mut self, name: String, tries: u8, delay_ms: u32) {
        let send = self.send.clone();
        self.focus_timer =
            Some(Timeout::new(delay_ms, move || send.emit(SurfaceMsg::Focus(name, tries))));
    }

    /// The name of the key that was pressed; of two digits that name one of these servers, both.
    pub(crate) fn key(&mut self, event: &KeyboardEvent, servers: u8) -> String {
        let name = keys::name(&event.key(), &event.code(), event.shift_key());
        // Escape also leaves the client's field, so that the page's keys work again.
        if name == "Escape" && ports::focus_is_within(".client") {
            ports::release_focus(ports::SelectState::Blurred);
        }

        let at = event.time_stamp();
        if let Some(number) = keys::two_digits(self.digit, &name, at, servers) {
            self.digit = None;
            return number.to_string();
        }
        self.digit = name.parse().ok().map(|digit| (digit, at));
        name
    }
}
