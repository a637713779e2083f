//! The duration that a line about a slow operation states.

/// The words after which products write it.
const MARKERS: [&str; 4] = ["took", "duration of", "exceeded-duration", "timeout for"];
/// Go's units, each in milliseconds. A longer name comes before its prefix.
const UNITS: [(&str, u32); 4] = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)];

/// The milliseconds in `"took":"4.0025s"` or `sync duration of 1m2.5s`.
pub(crate) fn stated_milliseconds(line: &str) -> Option<u32> {
    MARKERS.iter().find_map(|marker| {
        let (_, rest) = line.rsplit_once(marker)?;
        milliseconds(rest.trim_start_matches([' ', ':', '=', '"', '\\']))
    })
}

/// Parses a duration in Go's syntax, such as `1m2.5s`, at the start of a text.
fn milliseconds(mut text: &str) -> Option<u32> {
    let mut sum = None;
    while text.starts_with(|character: char| character.is_ascii_digit()) {
        let (number, rest) = text.split_at(
            text.find(|character: char| !character.is_ascii_digit() && character != '.')?,
        );
        let (name, unit) = UNITS.into_iter().find(|(name, _)| rest.starts_with(name))?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));

        let mut value = whole.parse::<u32>().ok()?.checked_mul(unit)?;
        let mut weight = unit;
        for digit in fraction.chars() {
            weight /= 10;
            value = value.checked_add(digit.to_digit(10)? * weight)?;
        }

        sum = Some(value.checked_add(sum.unwrap_or(0))?);
        text = &rest[name.len()..];
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_number_with_a_unit_after_a_marker_is_a_duration() {
        for (line, expected) in [
            (
                r#""msg":"slow fdatasync","took":"4.002518442s","expected-duration":"1s""#,
                Some(4_002),
            ),
            ("wal: sync duration of 1m2.5s, expected less than 1s", Some(62_500)),
            ("(exceeded the 100ms timeout for 250.7ms, to a1)", Some(250)),
            (
                r#"took too long","expected-duration":"200ms","exceeded-duration":"3.1s""#,
                Some(3_100),
            ),
            ("Raft.Ready took too long to process: 5s", None),
            ("took 12", None),
            ("took 1.2.3s", None),
            ("took 99999999999h", None),
        ] {
            assert_eq!(stated_milliseconds(line), expected, "{line}");
        }
    }
}
