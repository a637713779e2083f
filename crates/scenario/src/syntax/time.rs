//! A time in a run, such as `1.5s`, `1s 500ms` or `[500ms]`.

use crate::language::phrase::phrase;
use crate::syntax::error::ParseError;
use crate::syntax::limits::MAX_TIME;
use crate::syntax::value;
use crate::syntax::words::Words;
use sim::Time;

/// The punctuation that people put before a time.
const LEADING: [char; 2] = ['(', '['];
/// The punctuation that people put after a time, as in `500ms, put x 1` or `500ms – put x 1`.
const TRAILING: [char; 9] = [',', ';', ':', ')', ']', '-', '–', '—', '→'];

/// Reads a time, with its punctuation. It may be a sum of parts, each smaller than the one before.
pub(crate) fn read_time(words: &mut Words<'_>) -> Result<Time, ParseError> {
    let mut total = words.value(&phrase!("wants-moment"), parse_part)?;

    let mut previous_part = total;
    while let Some(next) = words.peek() {
        let is_punctuation = next.text.chars().all(|character| TRAILING.contains(&character));
        if let Some(part) = parse_part(next.text)
            && part < previous_part
        {
            total = Time(total.0 + part.0);
            previous_part = part;
        } else if !is_punctuation {
            break;
        }
        words.next();
    }
    Ok(total)
}

/// The time that one word states, unless it is later than a run may last.
fn parse_part(word: &str) -> Option<Time> {
    let bare = word.trim_start_matches(LEADING).trim_end_matches(TRAILING);
    let time = Time(value::duration(bare)?.0);
    if time <= MAX_TIME { Some(time) } else { None }
}
