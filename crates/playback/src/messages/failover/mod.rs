//! A study of failover times as sentences, tables and CSV.

mod csv;
mod notes;
mod numbers;
mod report;
mod sentence;

pub use csv::{csv_header, csv_row};
pub use notes::{Example, Note};
pub use numbers::{bracket_label, exact_time, grouped, rounded_time};
pub use report::{Curve, Plot, Report, Row, measure_name};
pub use sentence::obstacle_reason;
