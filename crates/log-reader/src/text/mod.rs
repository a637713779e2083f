//! The text of a file: its words, values, names of fields, times and headings.

pub(crate) mod calendar;
pub(crate) mod date;
pub(crate) mod duration;
pub(crate) mod field;
pub(crate) mod grep;
pub(crate) mod heading;
pub(crate) mod path;
pub(crate) mod plain;
pub(crate) mod scan;
pub(crate) mod server_names;
pub(crate) mod stamp;
pub(crate) mod syslog;
mod table;
pub(crate) mod words;
