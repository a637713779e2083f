//! Tables of logs as people write them.
//!
//! A text is loaded at once only if it has one reading, and every word and number in it has a known meaning.
//! Otherwise the user confirms a reading, or gets an error.

mod columns;
mod label;
mod line;
#[cfg(test)]
mod tests;

use label::{Label, Name, is_among, is_number};
use line::{Line, counts, has_contents};
use sim::InitialLogs;

/// The log and the stated `currentTerm` of each server, from S1 on.
pub(crate) type Rows = Vec<(Vec<u8>, Option<u8>)>;

/// The meaning of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Pasted {
    Certain(Rows),
    /// The readings from which the user chooses; there may be only one.
    Uncertain(Vec<Rows>),
    Refused(NoTable),
}

/// The reason why a text is no table. Lines count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NoTable {
    Empty,
    /// A word that is no term, with its line.
    Word(usize, String),
    /// An index header, on this line, that does not count from 0 or 1.
    Start(usize),
    /// A line that is not about one server: a header with unknown columns, or a variable.
    Row(usize),
    /// A line whose cells do not match the header's.
    Cells(usize),
    TooLarge,
}

/// The lines of one reading, and true if they are the whole text in its plain meaning.
type Reading<'a> = (Vec<Line<'a>>, bool);

/// Reads a text as a table.
pub(crate) fn read(text: &str) -> Pasted {
    if let Some(rows) = of_scenario(text) {
        return fitting(rows).map_or_else(Pasted::Refused, Pasted::Certain);
    }
    let mut text = text.replace("\r\n", "\n").replace('\r', "\n");
    if text.trim_start().starts_with("[[") {
        text = text.replace("],", "]\n");
    }
    let lines: Vec<_> = (1..).zip(text.lines()).filter(|it| has_contents(it.1)).collect();
    let named = columns::rows(&lines).map(|rows| rows.map(|it| vec![(it, true)]));
    match named.unwrap_or_else(|| unnamed(&lines)) {
        Ok(readings) => choose(readings.into_iter().flat_map(ordered)),
        Err(error) => Pasted::Refused(error),
    }
}

/// The readings of a table without named columns.
fn unnamed<'a>(lines: &[(usize, &'a str)]) -> Result<Vec<Reading<'a>>, NoTable> {
    let lines: Vec<Line<'_>> = lines.iter().map(|(number, text)| Line::of(*number, text)).collect();
    let first = lines.first().filter(|it| it.is_heading && it.label.name != Name::Missing);
    let stray = first.or(lines.iter().find(|it| columns::is_variable(it.title)));
    stray.map_or(Ok(()), |it| Err(NoTable::Row(it.number)))?;
    let mut all = without_header(lines.clone(), true)?;
    // A title or a caption is no server.
    let is_title = |it: &Line<'_>| it.label.name == Name::Unknown && !is_index_title(it.title);
    let servers: Vec<_> = lines.iter().filter(|it| !is_title(it)).cloned().collect();
    if servers.len() < lines.len() && 2 <= servers.len() {
        all.splice(0..0, without_header(servers, false)?);
    }
    Ok(all.into_iter().flat_map(variants).collect())
}

fn is_index_title(title: &str) -> bool {
    let is_it =
        |word| is_among(word, "index indexes indices idx logindex # slot pos position 인덱스");
    title.split([' ', '*', '_', '/', '\\']).any(is_it)
}

/// The lines without their index header; both ways if the first line may also be a log.
fn without_header(lines: Vec<Line<'_>>, is_plain: bool) -> Result<Vec<Reading<'_>>, NoTable> {
    let (first, others) = lines.split_first().ok_or(NoTable::Empty)?;
    let longest = others.iter().map(|it| it.words.len()).max().unwrap_or(usize::MAX);
    let title = first.title.trim_matches([' ', '*']);
    let may_be_header = first.counts()
        && longest <= first.words.len() + 1
        && (title.is_empty() || is_among(title, "server node log"));
    let are_labelled = others.iter().all(|it| it.label.name != Name::Missing);
    let rest =
        (others.to_vec(), is_plain && longest <= first.words.len() + usize::from(!are_labelled));
    if is_index_title(first.title)
        && !counts(first.words.iter().copied().filter(|it| is_number(it)))
    {
        Err(NoTable::Start(first.number))
    } else if is_index_title(first.title)
        || may_be_header && (are_labelled || first.words[0] == "0")
    {
        Ok(vec![rest])
    } else {
        Ok([(lines, is_plain)].into_iter().chain(may_be_header.then_some(rest)).collect())
    }
}

/// A reading, and those in which the rows are numbered or each digit is an entry.
fn variants((lines, is_plain): Reading<'_>) -> Vec<Reading<'_>> {
    let mut all = vec![(lines.clone(), is_plain)];
    let numbers =
        || lines.iter().filter(|it| it.lacks_number()).map(|it| it.words.first().copied());
    if 2 <= numbers().count() && counts(numbers().map(Option::unwrap_or_default)) {
        let mut lines = lines.clone();
        lines.iter_mut().filter(|it| it.lacks_number()).for_each(|it| _ = it.words.remove(0));
        all.push((lines, is_plain));
    }
    let mut words = lines.iter().flat_map(|it| &it.words);
    if lines.iter().all(|it| it.words.len() <= 1) && words.any(|it| 1 < it.len() && is_number(it)) {
        let mut lines = lines;
        for line in &mut lines {
            let word = line.words.pop().unwrap_or_default();
            line.words.extend((0..word.len()).filter_map(|at| word.get(at..=at)));
        }
        all.push((lines, is_plain));
    }
    all
}

/// Sorts the rows by their numbers. If a server is missing, it may also have an empty log.
fn ordered((mut lines, is_plain): Reading<'_>) -> Vec<Reading<'_>> {
    let number =
        |it: &Line<'_>| if let Name::Number(number) = it.label.name { Some(number) } else { None };
    let are_numbered = lines.iter().all(|it| number(it).is_some());
    if are_numbered {
        sim::ascend(&mut lines, number);
    }
    let first = lines.first().and_then(number).map_or(1, |it| it.min(1));
    let is_unlabelled = |it: &Line<'_>| it.label.name == Name::Missing;
    let is_in_place = |(place, line): (usize, &Line<'_>)| match line.label.name {
        Name::Missing => lines.iter().all(is_unlabelled),
        Name::Number(it) => usize::from(it) == place + usize::from(first),
        Name::Letter(it) => !lines[..place]
            .iter()
            .any(|other| matches!(other.label.name, Name::Letter(earlier) if it <= earlier)),
        Name::Role => true,
        Name::Unknown => false,
    };
    let is_plain = is_plain
        && lines.iter().enumerate().all(is_in_place)
        && lines.iter().all(|it| it.is_regular);
    let is_distinct = lines.windows(2).all(|it| number(&it[0]) < number(&it[1]));
    let last = lines.last().and_then(number).filter(|_| are_numbered && is_distinct);
    let padded = last.map(|last| {
        let empty = Line { label: Label::default(), ..Line::new(0, "", &[]) };
        let row =
            |wanted| lines.iter().find(|it| number(it) == Some(wanted)).unwrap_or(&empty).clone();
        ((first..=last).map(row).collect(), false)
    });
    [(lines, is_plain)].into_iter().chain(padded).collect()
}

/// The different readings that are tables, or else the first one's error.
fn choose<'a>(readings: impl Iterator<Item = Reading<'a>>) -> Pasted {
    let (mut all, mut error, mut is_certain) = (Vec::new(), None, false);
    for (lines, is_plain) in readings {
        match rows(&lines) {
            Ok(rows) => {
                is_certain |= is_plain;
                all.extend(Some(rows).filter(|it| !all.contains(it)));
            }
            Err(why) => error = error.or(Some(why)),
        }
    }
    match all.len() {
        0 => Pasted::Refused(error.unwrap_or(NoTable::Empty)),
        1 if is_certain => Pasted::Certain(all.remove(0)),
        _ => Pasted::Uncertain(all),
    }
}

/// The initial logs of a scenario, or of its `log` and `term` lines alone.
fn of_scenario(text: &str) -> Option<Rows> {
    let is_whole = text.to_ascii_lowercase().contains("servers");
    let headed = |header: &str| scenario::parse(&format!("{header}{text}")).ok();
    let header = if is_whole { "raft-scenario 1\n" } else { "raft-scenario 1\nservers 9\n" };
    let settings = headed("").or_else(|| headed(header))?.script.settings;
    let start = Some(settings.start).filter(|it| !it.is_empty())?;
    let named =
        settings.all().iter().filter(|id| text.to_ascii_uppercase().contains(&id.to_string()));
    let count = if is_whole || text.contains("raft-scenario") {
        settings.servers
    } else {
        named.last()?.number()
    };
    Some(
        settings
            .all()
            .iter()
            .take(count.into())
            .map(|id| (start.log(id).to_vec(), start.term(id)))
            .collect(),
    )
}

fn rows(lines: &[Line<'_>]) -> Result<Rows, NoTable> {
    let row = |line: &Line<'_>| {
        let term = |word: &str, least: u8| {
            let term = word.parse().ok().filter(|it| least <= *it);
            term.ok_or_else(|| NoTable::Word(line.number, word.to_owned()))
        };
        let stated = line.label.term.map(|it| term(it, 0)).transpose()?;
        Ok((line.words.iter().map(|it| term(it, 1)).collect::<Result<_, _>>()?, stated))
    };
    fitting(lines.iter().map(row).collect::<Result<_, _>>()?)
}

fn fitting(rows: Rows) -> Result<Rows, NoTable> {
    if rows.iter().all(|it| it.0.is_empty()) {
        Err(NoTable::Empty)
    } else if InitialLogs::MOST_SERVERS < rows.len()
        || rows.iter().any(|it| InitialLogs::MOST_ENTRIES < it.0.len())
    {
        Err(NoTable::TooLarge)
    } else {
        Ok(rows)
    }
}
