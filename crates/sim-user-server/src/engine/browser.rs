//! The interpreter in a browser: QuickJS as a separate wasm module, loaded by
//! `web/own/own-engine.js`.

use super::interpreter::{Interpreter, MAX_INTERRUPTS, MAX_MEMORY_BYTES, Thrown};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    type Handle;

    #[wasm_bindgen(catch, js_name = newInterpreter)]
    fn open(memory: usize, max_interrupts: u32) -> Result<Handle, JsValue>;
    #[wasm_bindgen(catch, method)]
    fn run(this: &Handle, name: &str, text: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(catch, method)]
    fn call(this: &Handle, function: &str, text: &str) -> Result<String, JsValue>;
    #[wasm_bindgen(catch, method)]
    fn close(this: &Handle) -> Result<(), JsValue>;
}

pub(crate) struct QuickJs(Handle);

impl Interpreter for QuickJs {
    fn new() -> Result<Self, Thrown> {
        open(MAX_MEMORY_BYTES, MAX_INTERRUPTS).map(Self).map_err(thrown)
    }

    fn run(&self, name: &str, text: &str) -> Result<(), Thrown> {
        self.0.run(name, text).map_err(thrown)
    }

    fn call(&self, function: &str, text: &str) -> Result<String, Thrown> {
        self.0.call(function, text).map_err(thrown)
    }
}

impl Drop for QuickJs {
    fn drop(&mut self) {
        // Closing can fail after the engine has run out of memory, and nothing can be done then.
        drop(self.0.close());
    }
}

fn thrown(error: JsValue) -> Thrown {
    let parts = js_sys::Array::from(&error);
    let [message, stack, near, kind, correction] =
        [0, 1, 2, 3, 4].map(|at| parts.get(at).as_string().unwrap_or_default());
    Thrown { message, stack, near, kind, correction }
}
