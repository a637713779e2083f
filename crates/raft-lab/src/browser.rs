//! Showing the page in the user's browser.

use crate::{Result, print};
use std::ffi::OsStr;
use std::path::Path;

/// The preferred port of the page.
const PORT: u16 = 8080;

/// Serves the built page on this machine until the program is ended, and opens the run in it.
pub(crate) fn serve_and_open(folder: &Path, fragment: &str) -> Result<()> {
    let (listener, port) = static_host::listen(PORT)?;
    let address = format!("http://127.0.0.1:{port}/#{fragment}");

    print(&format!("{address}\n"))?;
    note!("serving the page; press Ctrl-C to stop");
    open(&address);

    static_host::serve(&listener, folder);
    Ok(())
}

/// Opens an address or a file in the default browser, or else asks the user to.
pub(crate) fn open(address: impl AsRef<OsStr>) {
    if let Err(error) = open::that_detached(address) {
        note!("no browser could be started ({error}); open the address yourself");
    }
}
