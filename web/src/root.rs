//! The choice between the first screen, the lab, a task, the puzzles and the exercises, by the address.

use crate::downloads::{Failure, Request};
use crate::figure;
use crate::player::route::{needs_lessons, route};
use crate::ports::Listener;
use crate::screen::{DroppedFile, Entry, OpenScreen, Screen};
use crate::split::split;
use crate::{
    downloads, event_loop, exercises, first_screen, page, ports, puzzle, task, tools, transition,
    workers,
};
use gloo_timers::callback::Timeout;
use scenario::has_lessons;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use view::Route;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, Event};
use yew::Callback;

split!(
    front,
    fn front() -> first_screen::Entry {
        first_screen::open
    }
);
split!(
    lab,
    fn lab() -> RunScreen {
        RunScreen {
            open: |element, _| page::open(element, None),
            route: || route(Route::of_run),
            needs_lessons,
        }
    }
);

split!(
    figure,
    fn figure() -> RunScreen {
        RunScreen { open: figure::open, route: || route(Route::of_framed_run), needs_lessons }
    }
);

split!(
    puzzles,
    fn tasks() -> Entry {
        task::open
    }
);
split!(
    puzzles,
    fn puzzles() -> Entry {
        puzzle::open
    }
);
split!(
    exercises,
    fn exercises() -> Entry {
        exercises::open
    }
);
split!(
    exercises,
    fn user_server() -> workers::Work {
        exercises::work
    }
);
split!(
    tools,
    fn search() -> workers::Work {
        tools::search
    }
);

/// A screen that shows any run, with the functions that need the parser of runs.
struct RunScreen {
    open: Entry,
    route: fn() -> Route,
    needs_lessons: fn() -> bool,
}

/// Starts every playground of the document; in a worker, its task.
pub fn run() {
    crate::claims::keep();
    if let Some(worker) = workers::Scope::current() {
        return spawn_local(async move {
            let work = if worker.has_engine() { user_server().await } else { search().await };
            worker.run(work.ok());
        });
    }

    ports::guard_double_clicks();
    for element in ports::playgrounds() {
        let root = Rc::new(Root {
            element,
            screen: RefCell::default(),
            front: Cell::default(),
            lab: Cell::default(),
            figure: Cell::default(),
            exercises: Cell::default(),
            puzzles: Cell::default(),
            tasks: Cell::default(),
            route: Cell::new(event_loop::route),
            request: RefCell::default(),
            dropped: RefCell::default(),
        });
        root.follow_address();
        for name in ["popstate", "dragover", "drop"] {
            let root = Rc::clone(&root);
            let handle = move |event| root.handle(name, &event);
            core::mem::forget(Listener::new(ports::window().into(), name, handle));
        }
    }
}

/// A playground of the document, which lives as long as the page.
struct Root {
    element: Element,
    screen: RefCell<Option<Box<dyn Screen>>>,
    /// The screens that have been downloaded.
    front: Cell<Option<first_screen::Entry>>,
    lab: Cell<Option<Entry>>,
    figure: Cell<Option<Entry>>,
    exercises: Cell<Option<Entry>>,
    puzzles: Cell<Option<Entry>>,
    tasks: Cell<Option<Entry>>,
    /// The function that finds the screen. The lab and a figure bring one that also recognizes a teacher's puzzle or task.
    route: Cell<fn() -> Route>,
    /// The download of the screen that the address asks for. The previous screen stays meanwhile.
    request: RefCell<Option<Request>>,
    /// The files that wait for the lab.
    dropped: RefCell<Vec<DroppedFile>>,
}

impl Root {
    fn handle(self: &Rc<Self>, name: &str, event: &Event) {
        if name == "popstate" {
            return self.follow_address();
        }
        // The editors take their files themselves.
        if !ports::carries_files(event) || event.default_prevented() {
            return;
        }
        // Otherwise the browser would leave the page and show the file itself.
        event.prevent_default();
        if name == "drop" {
            self.dropped.replace(ports::dropped_files(event));
            if !self.pass_files() {
                ports::go_to("lab");
                self.follow_address();
            }
        }
    }

    /// Offers the dropped files to the screen. True if none is left.
    fn pass_files(&self) -> bool {
        if let Some(screen) = &*self.screen.borrow() {
            self.dropped.replace(screen.open_files(self.dropped.take()));
        }
        self.dropped.borrow().is_empty()
    }

    fn follow_address(self: &Rc<Self>) {
        self.request.take();

        let route = self.route.get()();
        if self.screen.borrow().as_ref().is_some_and(|it| it.follow(route)) {
            return;
        }
        let entry = match route {
            Route::FirstScreen => match self.front.get() {
                Some(open) => return self.show(self.show_first_screen(open)),
                None => None,
            },
            Route::Lab | Route::Figure if self.screen.borrow().is_some() && !has_lessons() => None,
            Route::Lab => self.lab.get(),
            Route::Figure => self.figure.get(),
            Route::Exercise => self.exercises.get(),
            Route::Puzzle => self.puzzles.get(),
            Route::Task => self.tasks.get(),
        };
        let Some(entry) = entry else { return self.download(route) };
        let root = Rc::clone(self);
        let replace = Callback::from(move |next: OpenScreen| {
            let root = Rc::clone(&root);
            // The screen that asks is still handling its message.
            Timeout::new(0, move || root.show(next)).forget();
        });
        self.show(Box::new(move |element| entry(element, replace)));
    }

    fn show(&self, open: OpenScreen) {
        if let Some(old) = self.screen.take() {
            old.close();
        }
        self.screen.replace(Some(open(&self.element)));
        self.pass_files();
    }

    async fn load(self: Rc<Self>, route: Route) -> Result<(), Failure> {
        // The styles and the lessons arrive together with the program, not after it.
        let is_first_screen = self.screen.borrow().is_none();
        let (download, needs_lessons) = match route {
            Route::FirstScreen => ("front", false),
            Route::Lab => ("lab", !is_first_screen),
            Route::Figure => ("figure", !is_first_screen),
            Route::Puzzle | Route::Task => ("puzzles", false),
            Route::Exercise => ("exercises", true),
        };
        downloads::prefetch(download);
        downloads::fetch(if route == Route::Figure { "figure-styles" } else { "page-styles" })
            .await?;
        if needs_lessons {
            downloads::lessons().await?;
        }

        match route {
            Route::FirstScreen => self.front.set(Some(front().await?)),
            Route::Lab => self.lab.set(Some(self.prepare(lab().await?).await?)),
            Route::Figure => self.figure.set(Some(self.prepare(figure().await?).await?)),
            Route::Puzzle | Route::Task => {
                downloads::fetch("puzzle-styles").await?;
                self.puzzles.set(Some(puzzles().await?));
                self.tasks.set(Some(tasks().await?));
            }
            Route::Exercise => self.exercises.set(Some(exercises().await?)),
        }
        Ok(())
    }

    /// Downloads what the address needs on this screen, and takes over its way of finding the screen.
    async fn prepare(&self, screen: RunScreen) -> Result<Entry, Failure> {
        if (screen.needs_lessons)() {
            downloads::lessons().await?;
        }
        self.route.set(screen.route);
        Ok(screen.open)
    }

    fn download(self: &Rc<Self>, route: Route) {
        let loader = Rc::clone(self);
        let root = Rc::clone(self);
        let done = move |has_arrived| {
            root.request.take();
            if has_arrived {
                root.follow_address();
            } else if root.screen.borrow().is_some() {
                // Forward returns to the address that could not be shown.
                root.dropped.take();
                drop(ports::window().history().and_then(|it| it.back()));
            } else {
                ports::go_to("start");
            }
        };
        self.request.replace(Request::new(move || Rc::clone(&loader).load(route), done));
    }

    /// The first screen. The lab is prefetched behind it.
    fn show_first_screen(self: &Rc<Self>, open: first_screen::Entry) -> OpenScreen {
        ports::save_last_screen(false);
        if !downloads::saves_data() {
            let loader = Rc::clone(self);
            spawn_local(async move { _ = loader.load(Route::Lab).await });
        }

        let root = Rc::clone(self);
        let leave = Callback::from(move |()| {
            let root = Rc::clone(&root);
            let open_lab = move || {
                if root.lab.get().is_some() {
                    transition::begin();
                }
                root.follow_address();
            };
            // The screen is still handling its message.
            Timeout::new(0, open_lab).forget();
        });
        Box::new(move |element| open(element, leave))
    }
}
