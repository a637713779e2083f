//! QuickJS, linked into the program.

use super::interpreter::{Interpreter, MAX_INTERRUPTS, MAX_MEMORY_BYTES, Thrown};
use super::watchdog::watched;
use rquickjs::context::EvalOptions;
use rquickjs::context::intrinsic::{
    Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays,
};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Function, Runtime};
use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

/// The built-in objects of a server's code. `Date` and `performance` are missing, because real time would
/// make a run unrepeatable.
type Intrinsics = (Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays);

const MAX_STACK_BYTES: usize = 256 << 10;
/// The time limit of one call: a step that copies or searches a large array counts only once.
const TIME_LIMIT: Duration = Duration::from_millis(1_500);

pub(crate) struct QuickJs {
    context: Context,
    /// The number of interrupts after which the running call is ended.
    interrupts_left: Rc<Cell<u32>>,
}

/// The handler that QuickJS calls at each interrupt. It returns true to abort a call that has used up its
/// interrupts or its time. `guarded` refills `interrupts_left` before each call.
fn interrupt_handler(interrupts_left: Rc<Cell<u32>>) -> impl FnMut() -> bool {
    let mut began = Instant::now();
    move || {
        // The clock starts at a call's first interrupt, so a short call on a busy machine does not time out.
        let is_first_interrupt = interrupts_left.get() == MAX_INTERRUPTS;
        if is_first_interrupt {
            began = Instant::now();
        }

        let has_timed_out = began.elapsed() > TIME_LIMIT;
        let left = if has_timed_out { 0 } else { interrupts_left.get().saturating_sub(1) };
        interrupts_left.set(left);
        left == 0
    }
}

fn engine_error(error: rquickjs::Error) -> Thrown {
    Thrown { message: error.to_string(), kind: "engine".into(), ..Thrown::default() }
}

impl Interpreter for QuickJs {
    fn new() -> Result<Self, Thrown> {
        let runtime = Runtime::new().map_err(engine_error)?;
        runtime.set_max_stack_size(MAX_STACK_BYTES);
        runtime.set_memory_limit(MAX_MEMORY_BYTES);

        let interrupts_left = Rc::new(Cell::new(MAX_INTERRUPTS));
        runtime
            .set_interrupt_handler(Some(Box::new(interrupt_handler(Rc::clone(&interrupts_left)))));

        let context = Context::custom::<Intrinsics>(&runtime).map_err(engine_error)?;
        Ok(Self { context, interrupts_left })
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
    /// Runs `work` with a fresh budget of steps, and catches its exception.
    fn guarded<T>(&self, work: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Thrown> {
        self.interrupts_left.set(MAX_INTERRUPTS);
        watched(|| {
            self.context.with(|ctx| work(&ctx).catch(&ctx).map_err(|error| self.describe(&error)))
        })
    }

    /// Converts anything that JavaScript can throw.
    fn describe(&self, error: &CaughtError<'_>) -> Thrown {
        let plain = |message: String| Thrown { message, ..Thrown::default() };

        match error {
            CaughtError::Error(_) => plain(error.to_string()),
            // QuickJS throws null when it cannot even allocate an error.
            CaughtError::Value(value) if value.is_null() => plain("out of memory".into()),
            CaughtError::Value(value) => match value.get() {
                Ok(Coerced(text)) => plain(text),
                Err(_) => plain("a value that is not valid text".into()),
            },
            CaughtError::Exception(exception) => {
                let field =
                    |name: &str| exception.as_object().get::<_, String>(name).unwrap_or_default();
                let was_interrupted = self.interrupts_left.get() == 0;
                Thrown {
                    message: field("message"),
                    stack: field("stack"),
                    near: field("near"),
                    kind: if was_interrupted { "loop".to_owned() } else { field("fault") },
                    correction: field("correction"),
                }
            }
        }
    }
}
