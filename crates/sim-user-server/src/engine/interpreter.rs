//! The contract of both builds of QuickJS: the native one, and the one that a page loads.

/// The number of interrupts after which a call has run too long: ten million steps.
pub(crate) const MAX_INTERRUPTS: u32 = 1_000;
/// The memory of one program, in bytes.
pub(crate) const MAX_MEMORY_BYTES: usize = 16 << 20;

/// An exception. Parts that it does not have are empty.
#[derive(Debug, Default)]
pub(crate) struct Thrown {
    pub(crate) message: String,
    pub(crate) stack: String,
    /// A word in the line of the mistake.
    pub(crate) near: String,
    /// The kind of the mistake.
    pub(crate) kind: String,
    /// A misspelt word and the intended one, with a space between them.
    pub(crate) correction: String,
}

/// A JavaScript interpreter without access to files or the network.
pub(crate) trait Interpreter: Sized {
    fn new() -> Result<Self, Thrown>;
    /// Runs a file.
    fn run(&self, name: &str, text: &str) -> Result<(), Thrown>;
    /// Calls a global function that takes a string and returns one.
    fn call(&self, function: &str, text: &str) -> Result<String, Thrown>;
}
