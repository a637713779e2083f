//! The ways in which the lines of a table can be read.

use super::columns::is_variable;
use super::error::NoTable;
use super::label::{Name, is_among, is_number};
use super::line::{Line, counts, counts_from};
use super::spacing::first_gap;
use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// One line for each server.
#[derive(Clone, Debug)]
pub(super) struct Reading<'a> {
    pub(super) lines: Vec<Line<'a>>,
    /// The number of a line that may be misread or was left out.
    pub(super) doubt: Option<usize>,
}

/// The readings of a table without named columns. `skipped` are the lines without contents.
pub(super) fn unnamed<'a>(
    lines: &[(usize, &'a str)],
    skipped: &[(usize, &str)],
) -> Result<Vec<Reading<'a>>, NoTable> {
    // A spreadsheet pads its rows with commas, and writes neither brackets nor spaces.
    let commas = |text: &str| text.matches(',').count();
    let is_csv = lines.iter().all(|(_, text)| {
        commas(text) == commas(lines[0].1) && !text.trim().contains([' ', '[', '(', '{'])
    });
    let mut lines: Vec<Line<'_>> =
        lines.iter().flat_map(|(number, text)| Line::of(*number, text).ungrouped()).collect();
    lines.iter_mut().for_each(|it| it.is_open &= !is_csv);
    let first = lines.first().filter(|it| it.is_heading && it.label.name != Name::Missing);
    let stray = first.or(lines.iter().find(|it| is_variable(it.title)));
    stray.map_or(Ok(()), |it| Err(NoTable::Row(it.number)))?;
    let doubt = first_gap(&lines.iter().filter_map(|it| it.spacing).collect::<Vec<_>>());
    let doubt = doubt.or(empty_row(&lines, skipped));
    // A title or a caption is no server.
    let is_title = |it: &&Line<'_>| it.label.name == Name::Unknown && !is_index_title(it.title);
    let untitled = Reading {
        lines: lines.iter().filter(|it| !is_title(it)).cloned().collect(),
        doubt: lines.iter().find(is_title).map(|it| it.number),
    };
    let mut all = Reading { lines, doubt }.without_header()?;
    if untitled.doubt.is_some() && 2 <= untitled.lines.len() {
        all.splice(0..0, untitled.without_header()?);
    }
    let with_variants =
        |it: Reading<'a>| [it.joined(), Some(it.clone()), it.numbered(), it.by_digits()];
    Ok(all.into_iter().flat_map(with_variants).flatten().collect())
}

/// The first skipped line that may be an empty log, in a table without labels.
fn empty_row(lines: &[Line<'_>], skipped: &[(usize, &str)]) -> Option<usize> {
    let (first, last) = (lines.first()?.number, lines.last()?.number);
    let may_be_row = |(number, text): &&(usize, &str)| {
        let is_border = text.contains("---") || text.contains("===");
        let has_cells = text.contains(['|', '\t', '-']) || text.contains("{}");
        !is_border && (has_cells || (first..last).contains(number))
    };
    skipped.iter().find(may_be_row).filter(|_| lines.iter().all(is_unlabelled)).map(|it| it.0)
}

fn is_index_title(title: &str) -> bool {
    let is_it =
        |word| is_among(word, "i index indexes indices idx logindex # slot pos position 인덱스");
    title.split([' ', '*', '_', '/', '\\']).any(is_it)
}

const fn number(line: &Line<'_>) -> Option<u8> {
    if let Name::Number(number) = line.label.name { Some(number) } else { None }
}

fn is_unlabelled(line: &Line<'_>) -> bool {
    line.label.name == Name::Missing
}

impl Reading<'_> {
    /// The reading without its index header; both ways if the first line may also be a log.
    fn without_header(self) -> Result<Vec<Self>, NoTable> {
        let (first, others) = self.lines.split_first().ok_or(NoTable::Empty)?;
        let (title, indexes) = (first.title.trim_matches([' ', '*']), first.words.iter().copied());
        let are_labelled = !others.iter().any(is_unlabelled);
        let start = first.words.first().and_then(|it| it.parse().ok());
        let may_be_header = 2 <= first.words.len()
            && start.is_some_and(|it| counts_from(it, indexes.clone()))
            && !others.is_empty()
            && others.iter().all(|it| it.words.len() <= first.words.len() + 1)
            && (title.is_empty() || is_among(title, "server servers node nodes log"));
        let is_header =
            is_index_title(title) || may_be_header && (are_labelled || start == Some(0));
        let starts_right = counts(indexes.filter(|it| is_number(it)));
        let is_longer = |it: &&Line<'_>| are_labelled && first.words.len() < it.words.len();
        let doubt = self.doubt.or(others.iter().find(is_longer).map(|it| it.number));
        let rest = Self { lines: others.to_vec(), doubt };
        match (is_header, starts_right) {
            (true, true) => Ok(vec![rest]),
            (true, false) => Err(NoTable::Start(first.number)),
            (false, _) => Ok([self]
                .into_iter()
                .chain((may_be_header && starts_right).then_some(rest))
                .collect()),
        }
    }

    /// The reading in which a line without a label continues the one before, if that is open or labels are used.
    fn joined(&self) -> Option<Self> {
        let are_labelled = !is_unlabelled(self.lines.first()?);
        let (mut lines, mut doubt) = (Vec::<Line<'_>>::new(), None);
        for line in &self.lines {
            match lines.last_mut().filter(|it| is_unlabelled(line) && (are_labelled || it.is_open))
            {
                Some(last) => {
                    last.words.extend(&line.words);
                    (last.is_open, doubt) = (line.is_open, doubt.or(Some(line.number)));
                }
                None => lines.push(line.clone()),
            }
        }
        doubt.map(|_| Self { lines, doubt })
    }

    /// The reading in which the first numbers count the servers, as in `Follower 2 1 1`.
    fn numbered(&self) -> Option<Self> {
        let is_it =
            |line: &Line<'_>| 1 < self.lines.iter().filter(|it| it.title == line.title).count();
        let mut lines = self.lines.clone();
        let take =
            |line: &mut Line<'_>| (!line.words.is_empty()).then(|| line.words.remove(0).to_owned());
        let numbers: Vec<_> =
            lines.iter_mut().filter(|it| is_it(it)).map(take).collect::<Option<_>>()?;
        (!numbers.is_empty() && counts(numbers.iter().map(String::as_str)))
            .then_some(Self { lines, ..*self })
    }

    /// The reading in which each digit is an entry, as in `1114455`.
    fn by_digits(&self) -> Option<Self> {
        let mut lines = self.lines.clone();
        for line in &mut lines {
            if let [word] = line.words[..] {
                line.words = (0..word.len()).filter_map(|at| word.get(at..=at)).collect();
            }
            line.words.iter().all(|it| it.len() == 1).then_some(())?;
        }
        Some(Self { lines, ..*self })
    }

    /// The reading with its rows sorted by their numbers, and the one in which a missing server has an empty log.
    pub(super) fn ordered(self) -> [Option<Self>; 2] {
        let Self { mut lines, doubt } = self;
        let are_numbered = lines.iter().all(|it| number(it).is_some());
        if are_numbered {
            sim::ascend(&mut lines, number);
        }
        let first = lines.first().and_then(number).map_or(1, |it| it.min(1));
        let is_in_place = |place: usize, line: &Line<'_>| match line.label.name {
            Name::Missing => lines.iter().all(is_unlabelled),
            Name::Number(it) => usize::from(it) == place + usize::from(first),
            Name::Letter(it) => !lines[..place]
                .iter()
                .any(|other| matches!(other.label.name, Name::Letter(earlier) if it <= earlier)),
            Name::Role => true,
            Name::Unknown => false,
        };
        // A label without the usual colon may belong to the next line.
        let has_colons = lines.iter().any(|it| it.has_colon);
        let is_wrapped = |line: &Line<'_>| has_colons && !line.has_colon && line.words.is_empty();
        let odd = lines
            .iter()
            .enumerate()
            .find(|(place, it)| !it.is_clear || is_wrapped(it) || !is_in_place(*place, it));
        let doubt = doubt.or(odd.map(|(_, it)| it.number));
        let is_distinct = lines.windows(2).all(|it| number(&it[0]) < number(&it[1]));
        let last = lines.last().and_then(number).filter(|_| are_numbered && is_distinct);
        let empty = Line::new(0, "", &[]);
        let row =
            |wanted| lines.iter().find(|it| number(it) == Some(wanted)).unwrap_or(&empty).clone();
        let padded = last.map(|last| Self { lines: (first..=last).map(row).collect(), doubt });
        [Some(Self { lines, doubt }), padded]
    }
}
