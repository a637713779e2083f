//! Ctrl-C and SIGTERM end a search, which still prints what it found.

use crate::Result;
use std::sync::atomic::{AtomicBool, Ordering};

static IS_REQUESTED: AtomicBool = AtomicBool::new(false);

/// Installs the handler for interrupts.
pub(crate) fn install() -> Result<()> {
    match ctrlc::set_handler(on_interrupt) {
        Ok(()) | Err(ctrlc::Error::MultipleHandlers) => Ok(()),
        Err(error) => Err(format!("cannot install the interrupt handler: {error}")),
    }
}

/// Asks the command to finish. A second interrupt exits at once, with the shell's code for SIGINT.
fn on_interrupt() {
    if IS_REQUESTED.swap(true, Ordering::Relaxed) {
        std::process::exit(130);
    }
}

/// True if an interrupt has arrived.
pub(crate) fn is_requested() -> bool {
    IS_REQUESTED.load(Ordering::Relaxed)
}
