//! Logs that are dropped or chosen, and read again while they grow: where the browser gives the handle of a
//! file, one's own cluster is shown live, without a server in between.

use crate::ports;
use js_sys::{Array, Object, Promise, Reflect, Uint8Array};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use view::intent::Intent;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Event, File};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    /// A file that can be read again.
    #[wasm_bindgen(extends = Object)]
    #[derive(Clone)]
    type Handle;

    #[wasm_bindgen(method, catch, js_name = getFile)]
    async fn file(this: &Handle) -> Result<JsValue, JsValue>;

    /// A thing that was dropped.
    type Item;

    #[wasm_bindgen(method, catch, js_name = getAsFileSystemHandle)]
    fn handle(this: &Item) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch, js_name = showOpenFilePicker)]
    async fn choose(options: &JsValue) -> Result<JsValue, JsValue>;
}

thread_local! {
    /// The files of the log that is open, if they can be read again.
    static HANDLES: RefCell<Vec<Handle>> = const { RefCell::new(Vec::new()) };
}

/// The least time between two looks at the files, in milliseconds.
const PAUSE_MS: f64 = 250.0;

/// True if the browser can choose files that can be read again.
pub(crate) fn can_choose() -> bool {
    Reflect::has(&ports::window(), &"showOpenFilePicker".into()).unwrap_or(false)
}

/// Opens files as one log.
pub(crate) fn open(files: Vec<File>, dispatch: &Callback<Intent>) {
    let dispatch = dispatch.clone();
    spawn_local(async move { show(&files, &dispatch).await });
}

/// Opens the files that were dropped, and keeps what they can be read with again.
pub(crate) fn open_dropped(event: &Event, dispatch: &Callback<Intent>) {
    let Some(transfer) = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer) else {
        return;
    };
    let files = transfer.files();
    let files: Vec<File> =
        files.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.get(at))).collect();
    // The items are there only while the event is.
    let items = Reflect::get(&transfer, &"items".into()).map(|items| Array::from(&items));
    let items = items.unwrap_or_default();
    let handles: Vec<Promise> =
        items.iter().filter_map(|item| item.unchecked_into::<Item>().handle().ok()).collect();
    let dispatch = dispatch.clone();
    spawn_local(async move {
        show(&files, &dispatch).await;
        let mut found = Vec::new();
        for handle in handles {
            if let Ok(handle) = JsFuture::from(handle).await
                && !handle.is_null()
            {
                found.push(handle.unchecked_into());
            }
        }
        let can = !found.is_empty() && found.len() == files.len();
        keep(found, can, &dispatch);
    });
}

/// Lets a person choose files, and follows them at once.
pub(crate) fn choose_and_follow(dispatch: &Callback<Intent>) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        let options = Object::new();
        // A property can always be added to a new object.
        drop(Reflect::set(&options, &"multiple".into(), &true.into()));
        // A person who gives up has chosen nothing.
        let Ok(chosen) = choose(&options).await else { return };
        let handles: Vec<Handle> =
            Array::from(&chosen).iter().map(JsCast::unchecked_into).collect();
        show(&files_of(&handles).await, &dispatch).await;
        let can = !handles.is_empty();
        keep(handles, can, &dispatch);
        dispatch.emit(Intent::Follow(can));
    });
}

fn keep(handles: Vec<Handle>, can: bool, dispatch: &Callback<Intent>) {
    HANDLES.set(handles);
    dispatch.emit(Intent::CanFollow(can));
}

async fn show(files: &[File], dispatch: &Callback<Intent>) {
    let read = contents(files).await;
    if !read.is_empty() {
        dispatch.emit(Intent::OpenLogs(read));
    }
}

/// The files behind these handles. One that is gone for a moment is left out.
async fn files_of(handles: &[Handle]) -> Vec<File> {
    let mut files = Vec::new();
    for handle in handles {
        files.extend(handle.file().await.ok().and_then(|file| file.dyn_into().ok()));
    }
    files
}

/// The names and bytes of files. One that cannot be read is as if nobody had chosen it.
async fn contents(files: &[File]) -> Vec<(String, Vec<u8>)> {
    let mut read = Vec::new();
    for file in files {
        if let Ok(bytes) = JsFuture::from(file.array_buffer()).await {
            read.push((file.name(), Uint8Array::new(&bytes).to_vec()));
        }
    }
    read
}

/// Reads the files of the log again whenever they grow, until it is dropped.
pub(crate) struct Follower(Rc<Cell<bool>>);

impl Follower {
    pub(crate) fn new(dispatch: &Callback<Intent>) -> Self {
        let lives = Rc::new(Cell::new(true));
        spawn_local(follow(Rc::clone(&lives), dispatch.clone()));
        Self(lives)
    }
}

impl Drop for Follower {
    fn drop(&mut self) {
        self.0.set(false);
    }
}

async fn follow(lives: Rc<Cell<bool>>, dispatch: Callback<Intent>) {
    let handles = HANDLES.with_borrow(Vec::clone);
    let (mut known, mut pause) = (Vec::new(), PAUSE_MS);
    while lives.get() {
        let begin = js_sys::Date::now();
        let files = files_of(&handles).await;
        let now: Vec<(f64, f64)> =
            files.iter().map(|file| (file.size(), file.last_modified())).collect();
        if now != known && files.len() == handles.len() {
            let read = contents(&files).await;
            if lives.get() && read.len() == files.len() {
                known = now;
                dispatch.emit(Intent::Grow(read));
            }
            // A long log leaves time for everything else.
            pause = PAUSE_MS.max(2.0 * (js_sys::Date::now() - begin));
        }
        rest(pause).await;
    }
}

async fn rest(ms: f64) {
    let promise = Promise::new(&mut |done, _| {
        let asked =
            ports::window().set_timeout_with_callback_and_timeout_and_arguments_0(&done, ms as i32);
        drop(asked);
    });
    // A timer only rings.
    drop(JsFuture::from(promise).await);
}
