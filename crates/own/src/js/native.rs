//! QuickJS, linked into the program.

use super::interpreter::{Interpreter, MEMORY, PATIENCE, Thrown};
use rquickjs::context::{EvalOptions, intrinsic};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Function, Runtime};
use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

const STACK: usize = 256 << 10;
/// The time limit of one call: a step that copies or searches a large array counts only once.
const LONGEST: Duration = Duration::from_millis(1_500);

pub(crate) struct QuickJs {
    context: Context,
    /// The number of interrupts after which the running call is ended.
    left: Rc<Cell<u32>>,
}

impl Interpreter for QuickJs {
    fn new() -> Result<Self, Thrown> {
        let describe_error = |error: rquickjs::Error| Thrown {
            message: error.to_string(),
            kind: "engine".into(),
            ..Thrown::default()
        };
        let runtime = Runtime::new().map_err(describe_error)?;
        runtime.set_max_stack_size(STACK);
        runtime.set_memory_limit(MEMORY);
        let left = Rc::new(Cell::new(PATIENCE));
        let asks = Rc::clone(&left);
        let mut began = Instant::now();
        runtime.set_interrupt_handler(Some(Box::new(move || {
            // The clock starts at a call's first interrupt, so a short call on a busy machine is safe.
            if asks.get() == PATIENCE {
                began = Instant::now();
            }
            asks.set(if LONGEST < began.elapsed() { 0 } else { asks.get().saturating_sub(1) });
            asks.get() == 0
        })));
        use intrinsic::{Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays};
        type Parts = (Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays);
        Ok(Self { context: Context::custom::<Parts>(&runtime).map_err(describe_error)?, left })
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
                    let message =
                        match &error {
                            // QuickJS throws null when it cannot even allocate an error.
                            CaughtError::Value(value) if value.is_null() => {
                                Some("out of memory".into())
                            }
                            CaughtError::Value(value) => Some(value.get().map_or(
                                "a value that is not valid text".into(),
                                |Coerced(text)| text,
                            )),
                            CaughtError::Error(_) | CaughtError::Exception(_) => None,
                        };
                    return Thrown {
                        message: message.unwrap_or_else(|| error.to_string()),
                        ..Thrown::default()
                    };
                };
                let part =
                    |name: &str| exception.as_object().get::<_, String>(name).unwrap_or_default();
                let kind = if self.left.get() == 0 { "loop".to_owned() } else { part("fault") };
                Thrown {
                    message: part("message"),
                    stack: part("stack"),
                    near: part("near"),
                    kind,
                    correction: part("correction"),
                }
            })
        })
    }
}
