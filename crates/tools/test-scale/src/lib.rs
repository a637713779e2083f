//! The amount of work in heavy tests, as a percentage in `RAFT_PLAYGROUND_SCALE`.
//!
//! The default is 20. `.ci/run --strict` sets 100, and a longer run by hand sets more:
//!
//! ```sh
//! RAFT_PLAYGROUND_SCALE=10000 cargo test --release -p sim --test suite storms
//! ```

/// The environment variable with the percentage.
pub const VARIABLE: &str = "RAFT_PLAYGROUND_SCALE";
/// The percentage at which a test does all its work.
pub const FULL: u64 = 100;
/// The percentage without the variable.
pub const QUICK: u64 = 20;

/// Scales a number of seeds, rounds or expected cases. The result is at least 1.
pub fn count(full: u64) -> u64 {
    count_at(percent(), full)
}

/// Keeps an evenly spread share of a fixed list of cases, starting with the first.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    sample_at(percent(), cases)
}

/// True if no work is left out, so that a test can require that its rarest cases occurred.
pub fn is_full() -> bool {
    percent() >= FULL
}

/// Reads a value of the variable.
pub fn parse(text: &str) -> Result<u64, String> {
    match text.trim().parse() {
        Ok(percent) if percent > 0 => Ok(percent),
        Ok(_) | Err(_) => {
            Err(format!("expected a percentage such as 20 or 100 in {VARIABLE}, found {text:?}"))
        }
    }
}

fn percent() -> u64 {
    match std::env::var(VARIABLE) {
        Ok(text) => parse(&text).unwrap_or_else(|why| panic!("{why}")),
        Err(_) => QUICK,
    }
}

fn count_at(percent: u64, full: u64) -> u64 {
    (full.saturating_mul(percent) / FULL).max(1)
}

fn sample_at<T>(percent: u64, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for (position, case) in (0..).zip(cases) {
        let is_below_share = kept.len() as u64 * FULL <= position * percent.min(FULL);
        if is_below_share {
            kept.push(case);
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_is_scaled_but_never_zero() {
        assert_eq!(count_at(100, 150), 150);
        assert_eq!(count_at(20, 150), 30);
        assert_eq!(count_at(1_000, 150), 1_500);
        assert_eq!(count_at(20, 4), 1);
    }

    #[test]
    fn a_sample_is_spread_evenly_and_whole_at_full_scale() {
        assert_eq!(sample_at(20, 0..12), [0, 5, 10]);
        assert_eq!(sample_at(1, 0..3), [0]);
        assert_eq!(sample_at(100, 0..3), [0, 1, 2]);
        assert_eq!(sample_at(500, 0..3), [0, 1, 2]);
    }

    #[test]
    fn only_a_positive_number_is_a_percentage() {
        assert_eq!(parse("20"), Ok(20));
        for text in ["0", "", "full", "-5", "0.5"] {
            assert!(parse(text).is_err_and(|why| why.contains(VARIABLE)), "{text}");
        }
    }
}
