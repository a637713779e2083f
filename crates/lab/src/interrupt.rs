//! Ctrl-C and SIGTERM end a search, which still prints what it found.

use crate::Outcome;
use std::sync::atomic::{AtomicBool, Ordering};

static IS_ASKED: AtomicBool = AtomicBool::new(false);

/// Takes interrupts from now on. The second one ends the program at once.
pub(crate) fn install() -> Outcome {
    let asked = || {
        if IS_ASKED.swap(true, Ordering::Relaxed) {
            std::process::exit(130);
        }
    };
    match ctrlc::set_handler(asked) {
        Ok(()) | Err(ctrlc::Error::MultipleHandlers) => Ok(()),
        Err(why) => Err(format!("cannot install the interrupt handler: {why}")),
    }
}

/// True if the user or a system asked for the end.
pub(crate) fn is_asked() -> bool {
    IS_ASKED.load(Ordering::Relaxed)
}
