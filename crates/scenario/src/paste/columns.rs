//! Pasted tables whose header names their columns, such as `Server | currentTerm | Log`.

use super::error::NoTable;
use super::label::{is_among, is_number};
use super::line::{Line, counts, has_loose_mark, is_blank, words};
use super::spacing::is_misaligned;
use alloc::string::String;
use alloc::vec::Vec;

/// The meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Name,
    Term,
    Log,
    /// The entry at one index.
    Entry,
    /// A value that a table of logs does not have, such as `commitIndex`.
    Other,
}

const OTHERS: &str = "role state status commit commitindex committed votedfor vote applied lastapplied \
    lastindex lastterm lastlogindex lastlogterm nextindex matchindex length size loglength logsize";

/// The letters and digits of a heading, in lower case.
fn plain(heading: &str) -> String {
    heading.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}

/// The number in a heading such as `3` or `Index 3`.
fn index(heading: &str) -> Option<&str> {
    let word = heading.trim_end_matches(|it: char| it.is_ascii_digit());
    let is_index = word.is_empty() || is_among(word.trim_end(), "index idx entry log i #");
    Some(&heading[word.len()..]).filter(|it| is_index && is_number(it))
}

impl Column {
    fn of(heading: &str) -> Option<Self> {
        let all = [
            ("server servers node nodes id name peer replica serverid nodeid", Self::Name),
            ("term currentterm", Self::Term),
            ("log logs entries logentries logterms entryterms", Self::Log),
            (OTHERS, Self::Other),
        ];
        let named = all.into_iter().find(|it| is_among(&plain(heading), it.0));
        named.map(|it| it.1).or(index(heading).map(|_| Self::Entry))
    }
}

/// True if a row with this label is about a variable instead of a server.
pub(super) fn is_variable(label: &str) -> bool {
    let is_it = |text| matches!(Column::of(text), Some(Column::Term | Column::Other));
    is_it(label) || words(label).next().is_some_and(is_it)
}

/// The cells of a line. A separator within double quotes or brackets is part of its cell.
fn cells(line: &str, separator: char) -> Vec<&str> {
    let line = line.trim_matches([' ', '\u{feff}']);
    let line = line.strip_prefix('|').unwrap_or(line);
    let mut is_quoted = false;
    let splits = |it: char| {
        is_quoted ^= "\"[]".contains(it);
        it == separator && !is_quoted
    };
    let all = line.strip_suffix('|').unwrap_or(line).split(splits);
    let all = all.filter(|it| separator != ' ' || !it.is_empty());
    all.map(|it| it.trim_matches([' ', '"', '*', '`'])).collect()
}

/// The columns of a header; none unless all are known, and they hold one log in one way.
fn header(headings: &[&str]) -> Option<Vec<Column>> {
    let column = |(place, heading): (usize, &&str)| {
        if place == 0 && heading.is_empty() { Some(Column::Name) } else { Column::of(heading) }
    };
    let all: Vec<Column> = headings.iter().enumerate().map(column).collect::<Option<_>>()?;
    let count = |wanted: Column| all.iter().filter(|it| **it == wanted).count();
    let has_one_log = count(Column::Log) + count(Column::Entry).min(1) == 1;
    let is_clear = has_one_log && count(Column::Name) <= 1 && count(Column::Term) <= 1;
    // A label with indexes after it is an ordinary index header.
    let is_named = !headings.iter().skip(1).all(|it| is_number(it));
    (is_clear && is_named && counts(headings.iter().filter_map(|it| index(it)))).then_some(all)
}

fn row<'a>(columns: &[Column], number: usize, cells: &[&'a str]) -> Result<Line<'a>, NoTable> {
    // Further cells continue a log in the last column: `S1,3,1,1,2` under `server,term,log`.
    let last = columns.last().filter(|it| **it == Column::Log);
    let of = |wanted: Column| {
        let is_it = move |place: &usize| columns.get(*place).or(last) == Some(&wanted);
        (0..cells.len()).filter(is_it).map(|place| cells[place])
    };
    let lists: Vec<&str> = of(Column::Log).chain(of(Column::Entry)).collect();
    let is_shifted = last.is_none() && cells.iter().skip(columns.len()).any(|it| !it.is_empty())
        || cells.len()
            < columns
                .iter()
                .rposition(|it| ![Column::Log, Column::Entry].contains(it))
                .map_or(0, |it| it + 1)
        || 1 < lists.len() && lists.iter().any(|it| 1 < words(it).count());
    if is_shifted {
        return Err(NoTable::Cells(number));
    }
    let mut line = Line::new(number, of(Column::Name).next().unwrap_or_default(), &lists);
    let term = of(Column::Term).find(|it| !it.is_empty() && !is_blank(it));
    line.label.term = term.or(line.label.term);
    Ok(line)
}

/// The rows below a header with named columns; none without such a header.
pub(super) fn rows<'a>(lines: &[(usize, &'a str)]) -> Option<Result<Vec<Line<'a>>, NoTable>> {
    let ((_, first), others) = lines.split_first()?;
    let separator = ['|', '\t', ';', ',', ' '].into_iter().find(|it| first.contains(*it))?;
    let columns = header(&cells(first, separator))?;
    let line = |(number, text): &(usize, &'a str)| {
        let mut line = row(&columns, *number, &cells(text, separator))?;
        line.is_clear &= (separator != ' ' || !is_misaligned(first, text)) && !has_loose_mark(text);
        Ok(line.ungrouped())
    };
    Some(others.iter().map(line).collect::<Result<Vec<_>, _>>().map(|it| it.concat()))
}
