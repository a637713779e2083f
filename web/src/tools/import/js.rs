//! Calls into browser APIs by name. A binding for each would add to the script that every visitor loads first.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns a property; `undefined` if there is none.
pub(crate) fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Calls a method. Returns none if it is missing or throws.
pub(crate) fn call(object: &JsValue, name: &str, arguments: &[JsValue]) -> Option<JsValue> {
    let method: Function = get(object, name).dyn_into().ok()?;
    Reflect::apply(&method, object, &arguments.iter().collect::<Array>()).ok()
}

/// Calls a method and waits for its promise. Returns none if that is rejected.
pub(crate) async fn wait(object: &JsValue, name: &str, arguments: &[JsValue]) -> Option<JsValue> {
    JsFuture::from(call(object, name, arguments)?.unchecked_into::<Promise>()).await.ok()
}

/// Calls a method that takes one callback for success and one for failure, and waits for either.
pub(crate) async fn called_back(object: &JsValue, name: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        if call(object, name, &[resolve.into(), reject.clone().into()]).is_none() {
            call(&reject, "call", &[]);
        }
    });
    JsFuture::from(promise).await.ok()
}

/// Constructs an object of a global class.
pub(crate) fn construct(class: &str, argument: &JsValue) -> Option<JsValue> {
    let global = crate::ports::window();
    let arguments = [get(&global, class), [argument].into_iter().collect::<Array>().into()];
    call(&get(&global, "Reflect"), "construct", &arguments)
}

/// Waits for this many milliseconds.
pub(crate) async fn sleep(ms: f64) {
    let promise = Promise::new(&mut |resolve, _| {
        call(&crate::ports::window(), "setTimeout", &[resolve.into(), ms.into()]);
    });
    // A timer does not fail.
    drop(JsFuture::from(promise).await);
}
