//! The text format: parsing, printing, formatting and completion.

mod buttons;
pub(crate) mod comments;
pub(crate) mod complete;
pub(crate) mod default_end;
pub(crate) mod initial;
pub(crate) mod lesson_lines;
pub(crate) mod outline;
pub(crate) mod parameters;
pub(crate) mod parse;
pub(crate) mod print;
mod puzzle;
pub(crate) mod reading;
pub(crate) mod sites;
pub(crate) mod tidy;
pub(crate) mod unreal_profile;
mod wrong_choices;
