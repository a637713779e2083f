//! Times as JavaScript counts them: in milliseconds.

use scenario::limits::MAX_TIME;
use sim::Time;

pub(crate) use scenario::described::ms;

/// Converts milliseconds, rounded to the nearest microsecond.
///
/// # Errors
/// The number is negative, not finite, or later than a run can last.
#[allow(clippy::float_arithmetic, reason = "JavaScript counts in milliseconds, with fractions")]
pub(crate) fn time(ms: f64) -> Result<Time, String> {
    let max = self::ms(MAX_TIME);
    if (0.0..=max).contains(&ms) {
        Ok(Time((ms * 1_000.0).round() as u64))
    } else {
        Err(format!("expected a time of 0 to {max} milliseconds, found {ms}"))
    }
}
