//! Logs that are dropped or chosen, and followed while they grow. Nothing is uploaded.

use super::js::{get, sleep, wait};
use super::source::{Failure, Source};
use crate::dispatch::Dispatch;
use crate::ports;
use crate::screen::DroppedFile;
use js_sys::{Array, Object, Reflect};
use playback::Chunk;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{ImportMsg, LoadedFiles};
use view::{FileSkipReason, Limit, SkippedFile};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

/// The files of the open log.
#[derive(Default)]
struct Files {
    sources: Vec<Source>,
    /// The notes that the lab has not been sent yet.
    skipped: Vec<SkippedFile>,
}

thread_local! {
    /// The files that can be followed. They are taken out while they are read.
    static FILES: RefCell<Rc<Cell<Option<Files>>>> = RefCell::default();
}

/// The least time between two looks at the files, in milliseconds.
const PAUSE_MS: f64 = 250.0;
/// The number of looks in a row at which a file is unreadable before that is reported. During rotation it is
/// missing for a moment.
const MAX_FAILURES: usize = 8;

/// True if the browser can choose files that can be read again.
pub(crate) fn can_choose() -> bool {
    get(&ports::window(), "showOpenFilePicker").is_function()
}

/// Opens files as one log.
pub(crate) fn open(files: Vec<File>, dispatch: &Dispatch<Msg>) {
    let sources = files.into_iter().map(|file| Source::named(JsValue::NULL, file.into()));
    spawn_local(show(sources.collect(), dispatch.clone(), false));
}

/// Opens the files and folders that were dropped.
pub(crate) fn open_dropped(files: Vec<DroppedFile>, dispatch: &Dispatch<Msg>) {
    let sources = files.into_iter().map(|(file, entry)| Source::named(entry, file));
    spawn_local(show(sources.collect(), dispatch.clone(), false));
}

/// Lets the user choose files, and follows them at once.
pub(crate) fn choose_and_follow(dispatch: &Dispatch<Msg>) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        let options = Object::new();
        // A property can always be added to a new object.
        drop(Reflect::set(&options, &"multiple".into(), &true.into()));
        if let Some(chosen) = wait(&ports::window(), "showOpenFilePicker", &[options.into()]).await
        {
            let sources =
                Array::from(&chosen).iter().map(|it| Source::named(it, JsValue::NULL)).collect();
            show(sources, dispatch, true).await;
        }
    });
}

async fn show(sources: Vec<Source>, dispatch: Dispatch<Msg>, follows: bool) {
    if sources.is_empty() {
        return;
    }
    let mut listed = Vec::new();
    let mut sources = Source::expand(sources, &mut listed).await;
    let mut chunks = Vec::new();
    let mut skipped = listed.clone();
    let mut spare = Limit::Bytes.max();
    for source in &mut sources {
        match source.read(&mut spare, &mut skipped).await {
            Ok(chunk) => chunks.push(Chunk { is_last: true, ..chunk }),
            Err(Failure::Unreadable) => skipped.push(SkippedFile {
                path: source.path.clone(),
                reason: FileSkipReason::Unreadable,
            }),
            Err(Failure::TooLong) => {
                return dispatch.emit(Msg::Import(ImportMsg::Loaded(LoadedFiles::TooLong)));
            }
        }
    }
    // Following starts from the beginning, because a last line that was taken as complete may not have been.
    let can = can_choose() && !sources.is_empty() && sources.iter().all(Source::can_grow);
    let files =
        Files { sources: sources.into_iter().map(Source::rewound).collect(), skipped: listed };
    FILES.set(Rc::new(Cell::new(Some(files))));
    dispatch.emit(Msg::Import(ImportMsg::Loaded(LoadedFiles::Open(
        chunks,
        skipped,
        can.then_some(follows),
    ))));
}

/// Reads the new lines of the log's files, until it is dropped.
pub(crate) struct Follower(Rc<Cell<bool>>);

impl Follower {
    pub(crate) fn new(dispatch: &Dispatch<Msg>) -> Self {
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

async fn follow(lives: Rc<Cell<bool>>, dispatch: Dispatch<Msg>) {
    let mut failures = 0;
    let mut is_first = true;
    while lives.get() {
        let shared = FILES.with_borrow(Rc::clone);
        let begin = js_sys::Date::now();
        // An earlier follower may still be reading.
        if let Some(mut files) = shared.take() {
            let load = files.read(&mut failures).await;
            shared.set(Some(files));
            let has_change =
                |chunks: &[Chunk]| chunks.iter().any(|it| !it.text.is_empty() || it.is_restart);
            let is_idle = match &load {
                LoadedFiles::Append(chunks, notes) => notes.is_empty() && !has_change(chunks),
                _ => false,
            };
            // The bytes have been consumed, so they are delivered even if following was turned off meanwhile.
            if (core::mem::take(&mut is_first) || !is_idle)
                && FILES.with_borrow(|it| Rc::ptr_eq(it, &shared))
            {
                dispatch.emit(Msg::Import(ImportMsg::Loaded(load)));
            }
        }
        // A long log leaves time for everything else.
        sleep(PAUSE_MS.max(js_sys::Date::now() - begin)).await;
    }
}

impl Files {
    async fn read(&mut self, failures: &mut usize) -> LoadedFiles {
        let mut chunks = Vec::new();
        let mut spare = Limit::Bytes.max();
        let before = *failures;
        *failures = 0;
        for source in &mut self.sources {
            chunks.push(match source.read(&mut spare, &mut self.skipped).await {
                Ok(chunk) => chunk,
                Err(Failure::TooLong) => return LoadedFiles::TooLong,
                Err(Failure::Unreadable) => {
                    *failures = before + 1;
                    let note = SkippedFile {
                        path: source.path.clone(),
                        reason: FileSkipReason::Unreadable,
                    };
                    self.skipped.extend((*failures == MAX_FAILURES).then_some(note));
                    Chunk { path: source.path.clone(), ..Chunk::default() }
                }
            });
        }
        LoadedFiles::Append(chunks, core::mem::take(&mut self.skipped))
    }
}
