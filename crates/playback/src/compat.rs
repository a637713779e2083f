//! Released names and items that our own code does not use. They keep earlier programs working.

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use crate::messages as told;
