//! The ways in which the lines of a table can be read.

use super::columns::is_variable;
use super::facts::Name;
use super::line::{Line, Reading, counts_from};
use super::outcome::{Doubt, TableError};
use super::spacing::first_gap;
use super::token::{Kind, tokens};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// The most lines, and the most that name a server. The work grows with their square, and no table has as many.
const MAX_LINES: usize = 1_000;
const MAX_NAMED: usize = 100;

/// The readings of a table without named columns. `skipped` are the lines without contents.
pub(super) fn unnamed<'a>(
    texts: &[(usize, &'a str)],
    skipped: &[(usize, &str)],
) -> Result<Vec<Reading<'a>>, TableError> {
    let lines: Vec<Line<'_>> = texts.iter().map(|(number, text)| Line::of(*number, text)).collect();
    let named: usize = lines.iter().map(|it| it.facts.names.len()).sum();
    if MAX_LINES < lines.len() || MAX_NAMED < named {
        return Err(TableError::TooLarge);
    }
    let heading = lines.first().filter(|it| is_heading(it));
    if let Some(line) = heading.or(lines.iter().find(|it| is_variable(it.label))) {
        return Err(TableError::Row(line.number));
    }
    let lines = with_statements(lines.into_iter().flat_map(Line::ungrouped).collect())?;
    let (prose, rows): (Vec<_>, Vec<_>) = lines.iter().cloned().partition(|it| {
        it.may_be_prose() && !is_index_label(it.label) && !is_empty_or_corner(it.label)
    });
    let reading = |lines: Vec<Line<'a>>, mut doubts: Vec<Doubt>| {
        let gap = first_gap(&lines.iter().filter_map(|it| it.spacing).collect::<Vec<_>>());
        doubts.extend(gap.or(empty_row(&lines, skipped)).map(Doubt::Unclear));
        Reading { lines, first_index: 1, doubts }.without_header()
    };
    let mut all = Vec::new();
    if !prose.is_empty() && 2 <= rows.len() {
        all = reading(
            rows,
            prose.iter().map(|it| Doubt::Ignored(it.number, it.text.trim().into())).collect(),
        )?;
    }
    all.extend(reading(lines, Vec::new())?);
    // A spreadsheet pads its rows with commas, and writes neither brackets nor spaces.
    let commas = |text: &str| text.matches(',').count();
    let is_csv = texts.iter().all(|it| {
        commas(it.1) == commas(texts[0].1) && !it.1.trim().contains([' ', '[', '(', '{'])
    });
    let with_variants = |it: Reading<'a>| {
        let index_first = it.paired(0);
        let term_first = it.paired(1);
        let joined = it.joined(is_csv);
        let plain = Some(it.clone());
        // The user is offered the readings in this order.
        [index_first, term_first, joined, plain, it.numbered(), it.by_digits(), it.indexed()]
    };
    Ok(all.into_iter().flat_map(with_variants).flatten().collect())
}

/// The lines without those such as `leader: S1`, whose facts go to the rows that they name.
fn with_statements(lines: Vec<Line<'_>>) -> Result<Vec<Line<'_>>, TableError> {
    let (statements, mut rows): (Vec<_>, Vec<_>) =
        lines.into_iter().partition(|it| it.statement().is_some());
    for (number, facts) in statements.iter().filter_map(|it| Some((it.number, it.statement()?))) {
        for (wanted, _) in &facts.names {
            let row = rows.iter_mut().find(|it| name(it) == Some(*wanted));
            let row = &mut row.ok_or(TableError::Row(number))?.facts;
            row.is_leader = row.is_leader || facts.is_leader;
            row.is_down = row.is_down || facts.is_down;
            row.term = facts.term.or(row.term);
            row.commit_index = facts.commit_index.or(row.commit_index);
            row.next_index = facts.next_index.or(row.next_index);
        }
    }
    Ok(rows)
}

/// True if a line has several words in cells of their own, or several names, and no entry.
fn is_heading(line: &Line<'_>) -> bool {
    let all = tokens(line.text);
    let cells = all
        .split(|it| it.is(", \t | ;"))
        .filter(|cell| cell.iter().any(|it| it.kind == Kind::Word))
        .count();
    let is_sentence = line.text.contains(", ") && !line.facts.ignored.is_empty();
    line.separator != ":"
        && !all.iter().any(|it| matches!(it.kind, Kind::Number | Kind::Entry))
        && !is_sentence
        && 1 < cells.max(line.facts.names.len())
}

/// The first skipped line that may be an empty log, in a table without labels.
fn empty_row(lines: &[Line<'_>], skipped: &[(usize, &str)]) -> Option<usize> {
    let first = lines.first()?.number;
    let last = lines.last()?.number;
    let may_be_row = |(number, text): &&(usize, &str)| {
        let is_border = text.contains("---") || text.contains("===");
        let has_cells = text.contains(['|', '\t', '-']) || text.contains("{}");
        !is_border && (has_cells || (first..last).contains(number))
    };
    if lines.iter().all(is_unlabelled) {
        skipped.iter().find(may_be_row).map(|it| it.0)
    } else {
        None
    }
}

fn is_index_label(label: &str) -> bool {
    let all = tokens(label);
    all.len() <= 3
        && all.iter().any(|it| {
            it.is("i index indexes indices idx logindex log_index slot pos position 인덱스")
        })
        || label == "#"
}

/// True if a label can stand in the top left corner, before an index header: `Server | 1 | 2 | 3`.
fn is_empty_or_corner(label: &str) -> bool {
    tokens(label).iter().all(|it| it.is("server servers node nodes log"))
}

fn name(line: &Line<'_>) -> Option<Name> {
    line.facts.names.first().map(|it| it.0)
}

fn number(line: &Line<'_>) -> Option<u8> {
    if let Some(Name::Number(number)) = name(line) { Some(number) } else { None }
}

const fn is_unlabelled(line: &Line<'_>) -> bool {
    line.label.is_empty()
}

impl Reading<'_> {
    fn with_doubt(mut self, line: Option<usize>) -> Self {
        self.doubts.extend(line.map(Doubt::Unclear));
        self
    }

    /// The reading without its index header; both ways if the first line may also be a log.
    fn without_header(self) -> Result<Vec<Self>, TableError> {
        let (first, others) = self.lines.split_first().ok_or(TableError::Empty)?;
        let start = counts_from(first.cells.iter().copied());
        let are_labelled = !others.iter().any(is_unlabelled);
        // A header counts up, and is about as long as the logs: one entry may stick out.
        let may_be_header = 2 <= first.cells.len()
            && start.is_some()
            && !others.is_empty()
            && others.iter().all(|it| it.cells.len() <= first.cells.len() + 1)
            && is_empty_or_corner(first.label);
        // No log starts with term 0, and none lacks a label if all others have one.
        let is_header =
            is_index_label(first.label) || may_be_header && (are_labelled || start == Some(0));
        if !is_header && !may_be_header {
            return Ok(vec![self]);
        }
        let Some(first_index) = start else { return Err(TableError::Start(first.number)) };
        let longer = others.iter().find(|it| are_labelled && first.cells.len() < it.cells.len());
        let without = Self { lines: others.to_vec(), first_index, doubts: self.doubts.clone() };
        let without = without.with_doubt(longer.map(|it| it.number));
        Ok(if is_header { vec![without] } else { vec![self, without] })
    }

    /// The reading in which a line without a label continues the one before, if that is open or labels are used.
    fn joined(&self, is_csv: bool) -> Option<Self> {
        let are_labelled = !is_unlabelled(self.lines.first()?);
        let mut lines = Vec::<Line<'_>>::new();
        let mut doubt = None;
        let mut is_open = false;
        for line in &self.lines {
            let continues = is_unlabelled(line) && (are_labelled || is_open);
            match lines.last_mut() {
                Some(last) if continues => {
                    last.cells.extend(&line.cells);
                    last.facts.ignored.extend(&line.facts.ignored);
                    last.gaps.clear();
                    doubt = doubt.or(Some(line.number));
                }
                _ => lines.push(line.clone()),
            }
            is_open = line.is_open() && !is_csv;
        }
        doubt.map(|_| Self { lines, ..self.clone() }.with_doubt(doubt))
    }

    /// The reading in which the first numbers count the servers, as in `Follower 2 1 1`.
    fn numbered(&self) -> Option<Self> {
        let is_repeated =
            |line: &Line<'_>| 1 < self.lines.iter().filter(|it| it.label == line.label).count();
        let mut other = self.clone();
        let mut numbers = Vec::new();
        for line in other.lines.iter_mut().filter(|it| is_repeated(it)) {
            if line.cells.is_empty() {
                return None;
            }
            numbers.push(line.cells.remove(0));
        }
        // Servers are counted from 0 or from 1.
        if counts_from(numbers.into_iter())? <= 1 { Some(other) } else { None }
    }

    /// The reading in which each digit is an entry, as in `1114455`. Beside other numbers, two digits are a term.
    fn by_digits(&self) -> Option<Self> {
        let has_longer_than =
            |line: &Line<'_>, length| line.cells.iter().any(|it| length < it.len());
        let mixed = self.lines.iter().find(|line| 1 < line.cells.len() && has_longer_than(line, 1));
        if mixed.is_some() && !self.lines.iter().any(|line| has_longer_than(line, 2)) {
            return None;
        }
        let mut other = self.clone().with_doubt(mixed.map(|it| it.number));
        for line in &mut other.lines {
            line.cells = line.cells.iter().flat_map(|cell| split_digits(cell)).collect();
        }
        Some(other)
    }

    /// The reading in which `3:1` is index 3 with term 1, and not term 3 with a command.
    fn indexed(&self) -> Option<Self> {
        let mut other = self.clone();
        for line in other.lines.iter_mut().filter(|it| !it.cells.is_empty()) {
            let pairs: Vec<_> =
                line.cells.iter().map(|it| it.split_once(':')).collect::<Option<_>>()?;
            counts_from(pairs.iter().map(|it| it.0)).filter(|it| *it == self.first_index)?;
            line.cells = pairs.into_iter().map(|it| it.1).collect();
        }
        Some(other)
    }

    /// The reading in which each entry is a pair, such as `1-2` or `(1,2)`, whose half at `index_at` is its index.
    fn paired(&self, index_at: usize) -> Option<Self> {
        let mut other = self.clone().with_doubt(self.lines.first().map(|it| it.number));
        for line in other.lines.iter_mut().filter(|it| !it.cells.is_empty()) {
            let pairs = line.cells.len() / 2;
            let is_joint = |text: &&str| !text.contains(char::is_alphanumeric);
            let joints = line.facts.ignored.iter().copied().filter(is_joint).count();
            let brackets = line.gaps.iter().filter(|gap| gap.contains(['(', '[', '{'])).count();
            if line.cells.len() % 2 == 1
                || (joints != pairs && brackets != pairs && !has_comma_pairs(line))
            {
                return None;
            }
            let half = |at: usize| line.cells.iter().copied().skip(at).step_by(2);
            if counts_from(half(index_at))? != self.first_index {
                return None;
            }
            line.cells = half(1 - index_at).collect();
            line.facts.ignored.retain(|text| !is_joint(text));
            line.gaps.clear();
        }
        // A list of two entries in brackets is no evidence of pairs.
        let has_several_pairs = other.lines.iter().any(|it| 1 < it.cells.len());
        if has_several_pairs { Some(other) } else { None }
    }

    /// The reading with its rows sorted by their numbers, and the one in which a missing server has an empty log.
    pub(super) fn ordered(mut self) -> [Option<Self>; 2] {
        let are_numbered = self.lines.iter().all(|it| number(it).is_some());
        if are_numbered {
            sim::sort_by_key(&mut self.lines, number);
        }
        let misplaced = self.first_misplaced_line();
        let sorted = self.with_doubt(misplaced);
        let padded = if are_numbered { sorted.with_missing_servers() } else { None };
        [Some(sorted), padded]
    }

    /// The number from which the servers are counted: 0 or 1.
    fn first_server(&self) -> u8 {
        if self.lines.first().and_then(number) == Some(0) { 0 } else { 1 }
    }

    /// The first line whose label does not fit its position.
    fn first_misplaced_line(&self) -> Option<usize> {
        let has_colons = self.lines.iter().any(|it| it.separator == ":");
        for (position, line) in self.lines.iter().enumerate() {
            let mut earlier = self.lines[..position].iter();
            let is_in_place = match name(line) {
                None => self.lines.iter().all(is_unlabelled),
                Some(Name::Number(it)) => {
                    usize::from(it) == position + usize::from(self.first_server())
                }
                Some(Name::Letter(letter)) => !earlier
                    .any(|it| matches!(name(it), Some(Name::Letter(other)) if letter <= other)),
                // `Leader: 1` after `S1` may name that server.
                Some(Name::Role) => earlier.all(|it| number(it).is_none()),
            };
            // A label without the usual colon may belong to the next line.
            let is_wrapped = has_colons && line.separator != ":" && line.cells.is_empty();
            if is_wrapped || !is_in_place {
                return Some(line.number);
            }
        }
        None
    }

    /// The sorted reading with an empty log for each number that is left out; none if a number occurs twice.
    fn with_missing_servers(&self) -> Option<Self> {
        if !self.lines.windows(2).all(|pair| number(&pair[0]) < number(&pair[1])) {
            return None;
        }
        let last = number(self.lines.last()?)?;
        let row = |wanted| {
            self.lines.iter().find(|it| number(it) == Some(wanted)).cloned().unwrap_or_default()
        };
        Some(Self { lines: (self.first_server()..=last).map(row).collect(), ..self.clone() })
    }
}

/// True if commas join every other two cells, and only those, as in `1,1 1,2`.
fn has_comma_pairs(line: &Line<'_>) -> bool {
    let mut gaps = line.gaps.iter().enumerate().take(line.cells.len()).skip(1);
    !line.gaps.is_empty() && gaps.all(|(position, gap)| (gap == ",") == (position % 2 == 1))
}

/// Each digit of a number; any other cell whole.
fn split_digits(cell: &str) -> Vec<&str> {
    if cell.is_empty() || !cell.bytes().all(|it| it.is_ascii_digit()) {
        return vec![cell];
    }
    (0..cell.len()).map(|at| &cell[at..=at]).collect()
}

/// The name of a line's server in the source, unless that is its name here.
pub(super) fn label(line: &Line<'_>, position: usize) -> String {
    match line.facts.names.first() {
        Some((Name::Number(number), _)) if usize::from(*number) == position + 1 => String::new(),
        Some((_, spelling)) => spelling.clone(),
        None => line.label.into(),
    }
}
