//! The choice between the first screen, the laboratory and the exercises, by the address.
//!
//! No component: one more would make the first seconds' part of the program six kilobytes larger.

use super::app::{self, App};
use super::events::Heard;
use crate::dispatch::Dispatch;
use crate::front::{self, Front};
use crate::logs;
use crate::own::{self, Own};
use crate::ports::{self, Listener};
use crate::shell;
use gloo_timers::callback::Timeout;
use playback::Playback;
use std::cell::RefCell;
use std::rc::Rc;
use view::foreign::Foreign;
use view::intent::Intent;
use view::internal::Route;
use view::store::Store;
use web_sys::{Element, Event};
use yew::{AppHandle, Callback, Renderer};

/// The screen in a playground.
enum Shown {
    Front(AppHandle<Front>),
    Lab(AppHandle<App>),
    Own(AppHandle<Own>),
}

/// A playground of the document.
#[derive(Clone)]
struct Root {
    element: Element,
    shown: Rc<RefCell<Option<Shown>>>,
}

/// Shows what the address asks for, as long as the page lives.
pub(super) fn keep(playground: &Element) {
    let root = Root { element: playground.clone(), shown: Rc::default() };
    root.look();
    for name in ["popstate", "dragover", "drop"] {
        let root = root.clone();
        core::mem::forget(Listener::new(ports::window().into(), name, move |event| {
            root.hear(name, &event)
        }));
    }
}

impl Root {
    #[inline(never)]
    fn hear(&self, name: &str, event: &Event) {
        if name == "popstate" {
            return self.look();
        }
        // The editors take their files themselves.
        if !ports::carries_files(event) || event.default_prevented() {
            return;
        }
        // Otherwise the browser would leave the page and show the file itself.
        event.prevent_default();
        if name == "drop" {
            let root = self.clone();
            logs::open_dropped(event, &Dispatch::new(move |intent| root.tell_lab(intent)));
        }
    }

    /// Sends an intent to the lab, and opens the lab first if another screen is shown.
    fn tell_lab(&self, intent: Intent) {
        if !matches!(&*self.shown.borrow(), Some(Shown::Lab(_))) {
            ports::go_to("lab");
            self.look();
        }
        if let Some(Shown::Lab(lab)) = &*self.shown.borrow() {
            lab.send_message(Heard::Told(intent));
        }
    }

    fn look(&self) {
        let route = shell::route();
        let is_there = match &*self.shown.borrow() {
            // Each address of an exercise opens anew.
            None | Some(Shown::Own(_)) => false,
            Some(Shown::Front(front)) if route == Route::Front => {
                front.send_message(front::Heard::Address);
                true
            }
            Some(Shown::Front(_)) => false,
            Some(Shown::Lab(_)) => route == Route::Lab,
        };
        if !is_there {
            self.close();
            let next = match route {
                Route::Front => self.front(),
                Route::Lab => self.lab(None),
                Route::Exercise => self.own(),
            };
            self.shown.replace(Some(next));
        }
    }

    fn close(&self) {
        match self.shown.take() {
            Some(Shown::Front(old)) => old.destroy(),
            Some(Shown::Lab(old)) => old.destroy(),
            Some(Shown::Own(old)) => old.destroy(),
            None => {}
        }
    }

    #[inline(never)]
    fn lab(&self, store: Option<Box<Store>>) -> Shown {
        let props = app::Props { playground: self.element.clone(), store: RefCell::new(store) };
        Shown::Lab(Renderer::<App>::with_root_and_props(self.element.clone(), props).render())
    }

    #[inline(never)]
    fn front(&self) -> Shown {
        ports::keep_place(false);
        let root = self.clone();
        let leave = Callback::from(move |()| {
            let root = root.clone();
            // The screen is still speaking.
            let open = move || {
                super::flight::take_off();
                root.look();
            };
            Timeout::new(0, open).forget();
        });
        Shown::Front(
            Renderer::<Front>::with_root_and_props(self.element.clone(), front::Props { leave })
                .render(),
        )
    }

    #[inline(never)]
    fn own(&self) -> Shown {
        let root = self.clone();
        let lab = Callback::from(move |run: Box<(Playback, Foreign)>| {
            let ((address, fragment), root) = (ports::address(), root.clone());
            let kept = ports::kept_visit().filter(|visit| visit.fragment == fragment);
            let play = kept.and_then(|visit| run.0.with_branches_of(&visit)).unwrap_or(run.0);
            let mut store = Box::new(
                Store::foreign(&address, play, run.1, ports::language(), ports::theme())
                    .with_learned(ports::learned()),
            );
            // Back returns to the code, unless the address has asked for the laboratory itself.
            let words: Vec<String> =
                scenario::unescaped(&fragment).split(';').skip(1).map(str::to_owned).collect();
            store.show_words(&words);
            if words.is_empty() {
                ports::push_visit(&store.visit());
            }
            let show = move || {
                root.close();
                root.shown.replace(Some(root.lab(Some(store))));
            };
            Timeout::new(0, show).forget();
        });
        Shown::Own(
            Renderer::<Own>::with_root_and_props(self.element.clone(), own::Props { lab }).render(),
        )
    }
}
