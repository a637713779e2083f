//! The choice between the first screen and the laboratory, by the address.
//!
//! No component: one more would make the first seconds' part of the program six kilobytes larger.

use super::app::{self, App};
use crate::front::{self, Front};
use crate::ports::{self, Listener};
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, Event};
use yew::{AppHandle, Callback, Renderer};

/// The screen in a playground.
enum Shown {
    Front(AppHandle<Front>),
    Lab(AppHandle<App>),
}

/// Shows what the address asks for, as long as the page lives.
pub(super) fn keep(playground: &Element) {
    let shown: Rc<RefCell<Option<Shown>>> = Rc::default();
    look(&shown, playground);
    let playground = playground.clone();
    let listener = Listener::new(ports::window().into(), "popstate", move |_: Event| {
        look(&shown, &playground);
    });
    core::mem::forget(listener);
}

fn look(shown: &Rc<RefCell<Option<Shown>>>, playground: &Element) {
    let old = shown.take();
    let is_there = match &old {
        None => false,
        Some(Shown::Front(_)) => front::is_asked(),
        Some(Shown::Lab(_)) => !front::is_asked(),
    };
    let next = match old {
        Some(old) if is_there => old,
        old => {
            match old {
                Some(Shown::Front(old)) => old.destroy(),
                Some(Shown::Lab(old)) => old.destroy(),
                None => {}
            }
            if front::is_asked() { open_front(shown, playground) } else { open_lab(playground) }
        }
    };
    shown.replace(Some(next));
}

fn open_lab(playground: &Element) -> Shown {
    let props = app::Props { playground: playground.clone() };
    Shown::Lab(Renderer::<App>::with_root_and_props(playground.clone(), props).render())
}

#[inline(never)]
fn open_front(shown: &Rc<RefCell<Option<Shown>>>, playground: &Element) -> Shown {
    ports::keep_place(false);
    let (shown, place) = (Rc::clone(shown), playground.clone());
    let leave = Callback::from(move |()| {
        let (shown, place) = (Rc::clone(&shown), place.clone());
        // The screen is still speaking.
        Timeout::new(0, move || look(&shown, &place)).forget();
    });
    let props = front::Props { leave };
    Shown::Front(Renderer::<Front>::with_root_and_props(playground.clone(), props).render())
}
