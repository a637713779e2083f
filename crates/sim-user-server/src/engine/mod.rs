//! The JavaScript side: QuickJS, the user's file in it, and the servers that it runs.

#[cfg(target_arch = "wasm32")]
mod browser;
mod interpreter;
pub(crate) mod loader;
#[cfg(not(target_arch = "wasm32"))]
mod native;
pub(crate) mod process;
pub(crate) mod report;
pub(crate) mod script_error;
pub(crate) mod source;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod watchdog;
