//! A scenario as a value: its moments, expectations, goals and questions.

pub(crate) mod button;
pub(crate) mod comparison;
pub(crate) mod condition;
pub(crate) mod cost;
pub(crate) mod detail;
pub(crate) mod expect;
pub(crate) mod highlight;
pub(crate) mod lesson;
pub(crate) mod moment;
pub(crate) mod pin;
pub(crate) mod puzzle;
pub(crate) mod require;
pub(crate) mod scenario;
