//! A study of outages as sentences, tables and CSV.

mod conditions;
mod csv;
mod limits;
mod notes;
mod numbers;
mod report;
mod sentence;
mod steps;
mod verdict;

pub use csv::{csv_header, csv_row};
pub use limits::Validity;
pub use notes::{Example, Note, skip_reason};
pub use numbers::{bracket_label, exact_time, grouped, rounded_time};
pub use report::{Curve, Plot, Report, Row, measure_name};
pub use sentence::{obstacle_reason, step_phrase};
pub use steps::{StepRow, step_columns};
pub use verdict::failure_headline;
