//! The values of a scenario, each a single word: times, shares, numbers, servers, messages.

use alloc::format;
use alloc::string::{String, ToString};
use core::fmt;
use raft::{NodeId, NodeSet};
use sim::{ClientId, Duration, DurationRange, FOLLOWER, LEADER, LinkSelector, MessageId};

/// The units of time and how many microseconds each has, the longest first.
const UNITS: [(&str, u64); 5] = [
    ("h hour hours", 3_600_000_000),
    ("min mins minute minutes", 60_000_000),
    ("s sec secs second seconds", 1_000_000),
    ("ms msec millisecond milliseconds", 1_000),
    ("us µs μs", 1),
];

/// `400ms`, `1.5s`, `250us`, also `1s500ms`, `.5s` and `2MIN`: nothing finer than a microsecond.
#[must_use]
pub fn duration(word: &str) -> Option<Duration> {
    let mut rest = word;
    let mut total = 0_u64;
    let mut last = u64::MAX;
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(|character| !is_of_number(character))?);
        let (name, after) = after.split_at(after.find(is_of_number).unwrap_or(after.len()));
        let (_, unit) = UNITS
            .iter()
            .find(|(names, _)| names.split(' ').any(|it| it.eq_ignore_ascii_case(name)))?;
        if last <= *unit {
            return None;
        }
        total = total.checked_add(decimal(number, *unit)?)?;
        rest = after;
        last = *unit;
    }
    (!word.is_empty()).then_some(Duration(total))
}

const fn is_of_number(character: char) -> bool {
    character.is_ascii_digit() || character == '.'
}

/// `10ms..20ms`, or `10ms` for always the same. In `10-20ms` the unit belongs to both.
pub(crate) fn duration_range(word: &str) -> Option<DurationRange> {
    let Some((min, max)) = range_ends(word) else {
        return duration(word).map(DurationRange::fixed);
    };
    let unit = max.trim_start_matches(is_of_number);
    let min = duration(min).or_else(|| duration(&format!("{min}{unit}")))?;
    Some(DurationRange { min, max: duration(max)? })
}

fn range_ends(word: &str) -> Option<(&str, &str)> {
    ["..", "-", "–", "~"].iter().find_map(|separator| word.split_once(separator))
}

/// True if [`duration_range`] may read a range otherwise than it is meant: `1..2s500ms` begins at 1.5 s, and `0.1...5s`
/// ends at 0.5 s. Stored scenarios must keep these readings.
pub(crate) fn is_doubtful_range(word: &str) -> bool {
    let Some((min, max)) = range_ends(word) else { return false };
    let unit = max.trim_start_matches(is_of_number);
    let borrows_a_number = duration(min).is_none() && unit.contains(is_of_number);
    borrows_a_number || word.contains("...")
}

/// The parts per million in one per cent.
pub(crate) const PPM_OF_PERCENT: u32 = 10_000;

/// `1%`, `0.25%`, in millionths.
pub(crate) fn fraction(word: &str) -> Option<u32> {
    let millionths = decimal(word.strip_suffix('%')?, u64::from(PPM_OF_PERCENT))?;
    u32::try_from(millionths).ok()
}

/// Parts per million as a percentage.
pub(crate) struct Percent(pub(crate) u32);

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.0 / PPM_OF_PERCENT;
        let part = self.0 % PPM_OF_PERCENT;
        if part == 0 {
            return write!(f, "{whole}%");
        }
        // Four digits, without the zeros at their end.
        let (mut part, mut digits) = (part, 4);
        while part.is_multiple_of(10) {
            part /= 10;
            digits -= 1;
        }
        write!(f, "{whole}.{part:0digits$}%")
    }
}

/// `5x`, `1.8x`, more than once as much, in tenths.
pub(crate) fn factor(word: &str) -> Option<u32> {
    let tenths = decimal(word.strip_suffix('x')?, 10)?;
    u32::try_from(tenths).ok().filter(|tenths| 10 < *tenths)
}

/// A number of decimal digits only.
pub(crate) fn number<T: TryFrom<u64>>(word: &str) -> Option<T> {
    let digits = !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit());
    if !digits {
        return None;
    }
    T::try_from(word.parse().ok()?).ok()
}

/// `S3` or `s3`; `leader` and `follower` name the server with that role at the time.
pub(crate) fn server(word: &str) -> Option<NodeId> {
    if let Some((_, id)) = ROLES.iter().find(|(name, _)| name.eq_ignore_ascii_case(word)) {
        return Some(*id);
    }
    NodeId::new(number(word.strip_prefix(['S', 's'])?)?)
}

/// `S1-S3` or `S1..S3`.
pub(crate) fn server_range(word: &str) -> Option<NodeSet> {
    let (first, last) = range_ends(word)?;
    let numbers = server(first)?.number()..=server(last)?.number();
    if numbers.is_empty() { None } else { Some(numbers.filter_map(NodeId::new).collect()) }
}

/// The names that stand for the server with a role.
const ROLES: [(&str, NodeId); 2] = [("leader", LEADER), ("follower", FOLLOWER)];

/// Text with the names of roles instead of their reserved identities.
pub(crate) fn with_roles(text: String) -> String {
    ROLES.iter().fold(text, |text, (name, id)| text.replace(&id.to_string(), name))
}

/// `C2`, `c2`.
pub(crate) fn client(word: &str) -> Option<ClientId> {
    ClientId::new(number(word.strip_prefix(['C', 'c'])?)?)
}

/// The two ends of `S1->S3` or `S1→S3`.
fn ends(word: &str) -> Option<(&str, &str)> {
    word.split_once("->").or_else(|| word.split_once('→'))
}

/// `S1->S3`.
pub(crate) fn link(word: &str) -> Option<(NodeId, NodeId)> {
    let (from, to) = ends(word)?;
    let (from, to) = (server(from)?, server(to)?);
    (from != to).then_some((from, to))
}

/// `S1->S3`, `S1<->S3`, `S1->all`, `all->S3`, `S1<->all`, `all`.
pub(crate) fn links(word: &str) -> Option<LinkSelector> {
    let is_all = |word: &str| word.eq_ignore_ascii_case("all");
    if is_all(word) {
        return Some(LinkSelector::ALL);
    }
    let (both, (from, to)) = match word.split_once("<->").or_else(|| word.split_once('↔')) {
        Some(ends) => (true, ends),
        None => (false, ends(word)?),
    };
    let end = |word| if is_all(word) { Some(None) } else { server(word).map(Some) };
    let (from, to) = (end(from)?, end(to)?);
    // In both directions `all<->S1` is `S1<->all`.
    let (from, to) = if both && from.is_none() { (to, from) } else { (from, to) };
    let links = LinkSelector { from, to, is_bidirectional: both };
    (links.is_valid() && links != LinkSelector::ALL).then_some(links)
}

/// `#12` or `copy#3` on the link `S1->S3`.
pub(crate) fn message(link: (NodeId, NodeId), word: &str) -> Option<MessageId> {
    let (from, to) = link;
    let (is_copy, word) = match word.strip_prefix("copy") {
        Some(copy) => (true, copy),
        None => (false, word),
    };
    let number = number(word.strip_prefix('#')?)?;
    let id =
        if is_copy { MessageId::copy(from, to, number) } else { MessageId { from, to, number } };
    (0 < number && id.as_copy().is_some() == is_copy).then_some(id)
}

/// A decimal number of something that has `unit` parts, in these parts; exact or nothing.
fn decimal(number_word: &str, unit: u64) -> Option<u64> {
    let (whole, part) = match number_word.split_once('.') {
        Some((whole, part)) if !part.is_empty() => (whole, part),
        Some(_) => return None,
        None => (number_word, ""),
    };
    let whole = if whole.is_empty() && !part.is_empty() { 0 } else { number::<u64>(whole)? };
    let mut value = whole.checked_mul(unit)?;
    let mut unit = unit;
    for digit in part.bytes() {
        let digit = u64::from(char::from(digit).to_digit(10)?);
        if (unit == 0 || !unit.is_multiple_of(10)) && digit != 0 {
            return None;
        }
        unit /= 10;
        value = value.checked_add(digit * unit)?;
    }
    Some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_in_both_directions_may_be_named_from_either_end() {
        let all = [("all<->S1", "S1<->all"), ("ALL↔s2", "S2<->all"), ("all->S1", "all->S1")];
        for (text, canonical) in all {
            assert_eq!(links(text).map(|links| links.to_string()).as_deref(), Some(canonical));
        }
        assert_eq!(links("S1<->S1").or(links("all<->all")), None);
    }

    #[test]
    fn a_time_is_exact_or_it_is_none() {
        assert_eq!(duration("1.9s"), Some(Duration(1_900_000)));
        assert_eq!(duration("0us"), Some(Duration(0)));
        assert_eq!(duration("1.050ms"), Some(Duration(1_050)));
        assert_eq!(duration("61.000001s"), Some(Duration(61_000_001)));
        for (text, micros) in [
            (".5s", 500_000),
            ("500MS", 500_000),
            ("1s500ms", 1_500_000),
            ("2min", 120_000_000),
            ("1.5min", 90_000_000),
            ("1h", 3_600_000_000),
            ("30µs", 30),
        ] {
            assert_eq!(duration(text), Some(Duration(micros)), "{text}");
        }
        for bad in [
            "",
            "s",
            "1",
            "1.s",
            "1.0005us",
            "-1s",
            "+1s",
            "1 s",
            "99999999999999999s",
            "1ms1s",
            "1s2s",
            ".",
        ] {
            assert_eq!(duration(bad), None, "{bad}");
        }
    }

    #[test]
    fn a_range_names_its_ends_or_is_always_the_same() {
        assert_eq!(duration_range("10ms..20ms"), Some(DurationRange::ms(10, 20)));
        assert_eq!(duration_range("10ms"), Some(DurationRange::ms(10, 10)));
        for text in ["10..20ms", "10-20ms", "10ms-20ms", "10~20ms"] {
            assert_eq!(duration_range(text), Some(DurationRange::ms(10, 20)), "{text}");
        }
        assert_eq!(duration_range("10..20"), None);
    }

    #[test]
    fn a_message_is_named_by_its_link_and_a_number_from_one() {
        let link = link("S1->S3").unwrap();
        assert_eq!(message(link, "#12").unwrap().number, 12);
        assert_eq!(message(link, "#0"), None);
        assert_eq!(super::link("S1->S1"), None);
        assert_eq!(server("S64"), None);
        assert_eq!(fraction("0.0001%"), Some(1));
        assert_eq!(fraction("100%"), Some(1_000_000));
    }
}
