//! QuickJS, linked into the program.

use super::interpreter::{Interpreter, MAX_INTERRUPTS, MEMORY, Thrown};
use rquickjs::context::{EvalOptions, intrinsic};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Function, Runtime};
use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

const STACK: usize = 256 << 10;
/// The time limit of one call: a step that copies or searches a large array counts only once.
const TIME_LIMIT: Duration = Duration::from_millis(1_500);

pub(crate) struct QuickJs {
    context: Context,
    /// The number of interrupts after which the running call is ended.
    interrupts_left: Rc<Cell<u32>>,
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

        let interrupts_left = Rc::new(Cell::new(MAX_INTERRUPTS));
        let remaining = Rc::clone(&interrupts_left);
        let mut began = Instant::now();
        runtime.set_interrupt_handler(Some(Box::new(move || {
            // The clock starts at a call's first interrupt, so a short call on a busy machine is safe.
            if remaining.get() == MAX_INTERRUPTS {
                began = Instant::now();
            }
            remaining.set(if began.elapsed() > TIME_LIMIT {
                0
            } else {
                remaining.get().saturating_sub(1)
            });
            remaining.get() == 0
        })));

        use intrinsic::{Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays};
        type Parts = (Eval, Json, MapSet, Promise, Proxy, RegExp, RegExpCompiler, TypedArrays);
        Ok(Self {
            context: Context::custom::<Parts>(&runtime).map_err(describe_error)?,
            interrupts_left,
        })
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
        self.context.with(|ctx| work(&ctx).catch(&ctx).map_err(|error| self.describe(&error)))
    }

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
