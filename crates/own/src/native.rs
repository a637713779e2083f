//! QuickJS, linked into the program.

use crate::interpreter::{Interpreter, MEMORY, PATIENCE, Thrown};
use rquickjs::context::{EvalOptions, intrinsic};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Function, Runtime};
use std::cell::Cell;
use std::rc::Rc;

const STACK: usize = 256 << 10;

pub(crate) struct QuickJs {
    context: Context,
    /// The number of interrupts after which the running call is ended.
    left: Rc<Cell<u32>>,
}

impl Interpreter for QuickJs {
    fn new() -> Result<Self, Thrown> {
        let told = |error: rquickjs::Error| Thrown {
            message: error.to_string(),
            kind: "engine".into(),
            ..Thrown::default()
        };
        let runtime = Runtime::new().map_err(told)?;
        runtime.set_max_stack_size(STACK);
        runtime.set_memory_limit(MEMORY);
        let left = Rc::new(Cell::new(PATIENCE));
        let asks = Rc::clone(&left);
        runtime.set_interrupt_handler(Some(Box::new(move || {
            asks.set(asks.get().saturating_sub(1));
            asks.get() == 0
        })));
        type Parts = (intrinsic::Eval, intrinsic::Json, intrinsic::MapSet, intrinsic::Promise);
        Ok(Self { context: Context::custom::<Parts>(&runtime).map_err(told)?, left })
    }

    fn run(&self, name: &str, text: &str) -> Result<(), Thrown> {
        let mut options = EvalOptions::default();
        options.filename = Some(name.to_owned());
        self.guarded(|ctx| ctx.eval_with_options(text, options))
    }

    fn call(&self, function: &str, text: &str) -> Result<String, Thrown> {
        self.guarded(|ctx| {
            let function: Function<'_> = ctx.globals().get(function)?;
            function.call((text,)).map(|Coerced(text)| text)
        })
    }
}

impl QuickJs {
    fn guarded<T>(&self, work: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Thrown> {
        self.left.set(PATIENCE);
        self.context.with(|ctx| {
            work(&ctx).catch(&ctx).map_err(|error| {
                let CaughtError::Exception(exception) = &error else {
                    return Thrown { message: error.to_string(), ..Thrown::default() };
                };
                let part =
                    |name: &str| exception.as_object().get::<_, String>(name).unwrap_or_default();
                let kind = if self.left.get() == 0 { "loop".to_owned() } else { part("fault") };
                Thrown { message: part("message"), stack: part("stack"), near: part("near"), kind }
            })
        })
    }
}
