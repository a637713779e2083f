//! Tables of logs as people write them.

use super::columns::{is_variable, rewritten};
use sim::InitialLogs;

/// The log and the stated `currentTerm` of each server, from S1 on.
pub(crate) type Rows = Vec<(Vec<u8>, Option<u8>)>;

/// The reason why a text is no table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NoTable {
    Empty,
    /// A word that is no term, with its line from 1.
    Word(usize, String),
    /// An index header, on this line, that does not start at 0 or 1.
    Start(usize),
    /// A line that is not about one server: a header with unknown columns, or a variable.
    Row(usize),
    TooLarge,
}

/// A line with its label, if it has one.
#[derive(Clone)]
struct Line<'a> {
    number: usize,
    label: Option<&'a str>,
    words: Vec<&'a str>,
    /// True if it has several cells with words, and no term.
    is_heading: bool,
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit())
}

impl<'a> Line<'a> {
    /// None for a line without contents, such as a Markdown rule or a comment.
    fn of(number: usize, text: &'a str) -> Option<Self> {
        let text = text.trim_matches([' ', '\u{feff}']).trim_start_matches('|');
        let is_rule = text.chars().all(|it| "-=:|+ \t`".contains(it)) && text.trim() != "-";
        if is_rule || text.starts_with("```") || text.starts_with("# ") && !text.contains('|') {
            return None;
        }
        let is_gap = |it: char| it.is_whitespace() || ",;|[]()*`".contains(it);
        let words = |text: &'a str| text.split(is_gap).filter(|it| !it.is_empty());
        let is_blank = |word: &&str| ["-", "–", "—", ".", "_", "∅", "empty"].contains(word);
        let first_cell = text.split_once(['|', '\t']).filter(|(cell, _)| {
            cell.contains(|it: char| it.is_ascii_alphabetic() || !it.is_ascii() || it == '#')
                && words(cell).filter(|it| is_number(it)).count() < 2
        });
        let (label, mut rest): (_, Vec<&str>) =
            match text.split_once(':').or(text.split_once('=')).or(first_cell) {
                Some((label, rest)) => (Some(label), words(rest).collect()),
                None => (None, words(text).collect()),
            };
        let mut label = label;
        if label.is_none() {
            let names = rest.iter().take_while(|it| !is_number(it) && !is_blank(it)).count();
            // `Server 1 1 1 2` has a number in its label.
            let is_noun =
                |it: &&str| ["server", "node"].iter().any(|noun| noun.eq_ignore_ascii_case(it));
            let names = names
                + usize::from(rest[..names].last().is_some_and(is_noun) && names < rest.len());
            label = rest.drain(..names).next_back();
        }
        while rest.last().is_some_and(is_blank) {
            rest.pop();
        }
        // An empty cell between two terms, or a pair such as `(1,1)`, must not shift the entries.
        let cells =
            text.split([',', '\t', '|', ';']).map(str::trim).skip_while(|it| !is_number(it));
        let has_gap = cells.skip_while(|it| !it.is_empty()).any(is_number);
        let mut pairs = text
            .split_inclusive([')', ']'])
            .filter(|it| it.contains(',') && it.contains(['(', '[']));
        rest.extend(pairs.nth(1).map(|it| it.trim_matches([' ', ','])).or(has_gap.then_some("")));
        // In `S1 | 2 | 2 2`, one of the cells is not the log.
        let numbers = || {
            text.split([',', '\t', '|', ';'])
                .map(|it| (it, words(it).filter(|it| is_number(it)).count()))
        };
        let lists = || numbers().skip(usize::from(label.is_some())).filter(|it| 0 < it.1);
        rest.extend(
            lists().find(|it| 1 < it.1).filter(|_| 1 < lists().count()).map(|it| it.0.trim()),
        );
        let names = numbers().filter(|it| it.0.contains(|it: char| it.is_ascii_alphabetic()));
        let is_heading = 1 < names.count() && !words(text).any(is_number);
        Some(Self { number, label, words: rest, is_heading })
    }

    /// The number in a label such as `S3` or `Server 3`, and the term in one such as `S3 (term 5)`.
    fn numbers(&self) -> (Option<u8>, Option<u8>) {
        let label = self.label.unwrap_or_default().to_ascii_lowercase();
        let first =
            |text: &str| text.split(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse().ok());
        // `T5` and `t=5` are short for `term 5`.
        let is_short = |at: &usize| {
            label[..*at].ends_with([' ', '(', '['])
                && label[at + 1..]
                    .trim_start_matches('=')
                    .starts_with(|it: char| it.is_ascii_digit())
        };
        let short =
            label.match_indices('t').map(|it| it.0).find(is_short).map(|at| label.split_at(at));
        let (name, term) = label.split_once("term").or(short).unwrap_or((&label, ""));
        (first(name), first(term))
    }

    /// True if the words count from 0 or 1.
    fn counts(&self) -> bool {
        2 <= self.words.len()
            && [0, 1].into_iter().any(|first| {
                self.words.iter().zip(first..).all(|(word, it): (_, u32)| word.parse() == Ok(it))
            })
    }
}

/// The possible readings of a text; more than one if it is ambiguous.
pub(crate) fn readings(text: &str) -> Result<Vec<Rows>, NoTable> {
    if let Some(rows) = of_scenario(text) {
        return fitting(rows).map(|it| vec![it]);
    }
    // `[[1, 1], [1]]` has a log in each inner list.
    let text = &if text.trim_start().starts_with("[[") {
        text.replace("],", "]\n")
    } else {
        rewritten(text).unwrap_or_else(|| text.to_owned())
    };
    let mut lines: Vec<Line<'_>> = text
        .split(['\n', '\r'])
        .filter(|it| !it.is_empty() || !text.contains('\r'))
        .zip(1..)
        .filter_map(|(text, number)| Line::of(number, text))
        .collect();
    let (first, others) = lines.split_first().ok_or(NoTable::Empty)?;
    let is_stray = |it: &&Line<'_>| it.label.is_some_and(is_variable);
    if let Some(line) = Some(first).filter(|it| it.is_heading).or(lines.iter().find(is_stray)) {
        return Err(NoTable::Row(line.number));
    }
    let label = first.label.unwrap_or_default().to_ascii_lowercase();
    let is_named = ["ind", "idx", "#", "slot", "pos", "인덱스"].iter().any(|it| label.contains(it));
    let is_titled = ["server", "node", "log", ""].contains(&label.trim_matches([' ', '*']));
    let may_be_header = first.counts()
        && !others.is_empty()
        && others.iter().all(|it| it.words.len() <= first.words.len() + 1);
    let is_header = is_named
        || may_be_header
            && is_titled
            && (others.iter().all(|it| it.label.is_some()) || first.words[0] == "0");
    let may_be_header = may_be_header && is_titled && !is_header;
    if is_header && first.words.first().is_some_and(|it| is_number(it) && !["0", "1"].contains(it))
    {
        return Err(NoTable::Start(first.number));
    } else if is_header {
        lines.remove(0);
    }
    if lines.iter().all(|it| it.numbers().0.is_some()) {
        sim::ascend(&mut lines, |it| it.numbers().0);
    }
    valid(&ways(lines, may_be_header))
}

/// The ways to read these lines: as they are, without a header, with numbered rows, or with a digit per entry.
fn ways(lines: Vec<Line<'_>>, may_be_header: bool) -> Vec<Vec<Line<'_>>> {
    let mut ways = vec![lines.clone()];
    ways.extend(may_be_header.then(|| lines[1..].to_vec()));
    for lines in ways.clone() {
        let is_numbered = |first: u32| {
            lines.iter().zip(first..).all(|(line, it)| {
                line.label.is_none()
                    && line.words.first().is_some_and(|word| word.parse() == Ok(it))
            })
        };
        if 2 <= lines.len() && (is_numbered(0) || is_numbered(1)) {
            ways.push(
                lines
                    .iter()
                    .map(|it| Line { words: it.words[1..].to_vec(), ..it.clone() })
                    .collect(),
            );
        }
    }
    // `1114455`: a digit for each entry.
    if lines.iter().all(|it| it.words.len() <= 1)
        && lines.iter().flat_map(|it| &it.words).any(|it| 1 < it.len() && is_number(it))
    {
        let digits = |line: &Line<'_>| line.words.first().map_or(0, |it| it.len());
        ways.push(
            lines
                .iter()
                .map(|it| Line {
                    words: (0..digits(it)).filter_map(|at| it.words[0].get(at..=at)).collect(),
                    ..it.clone()
                })
                .collect(),
        );
    }
    ways
}

/// The readings that are tables, or else the first one's error.
fn valid(ways: &[Vec<Line<'_>>]) -> Result<Vec<Rows>, NoTable> {
    let results: Vec<Result<Rows, NoTable>> = ways.iter().map(|lines| rows(lines)).collect();
    let all: Vec<Rows> = results.iter().flatten().cloned().collect();
    match results.into_iter().find_map(Result::err) {
        Some(error) if all.is_empty() => Err(error),
        Some(_) | None => Ok(all),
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
        let term = |word: &&str| {
            word.parse()
                .ok()
                .filter(|it| 0 < *it)
                .ok_or_else(|| NoTable::Word(line.number, (*word).to_owned()))
        };
        Ok((line.words.iter().map(term).collect::<Result<_, _>>()?, line.numbers().1))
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

#[cfg(test)]
mod tests {
    use super::*;

    fn table(logs: &[&[u8]]) -> Rows {
        logs.iter().map(|it| (it.to_vec(), None)).collect()
    }

    #[test]
    fn a_stated_term_is_kept() {
        for text in ["log S1 1 2\nlog S2 1\nterm S2 5", "S1: 1 2\nS2 (term 5): 1"] {
            assert_eq!(
                readings(text),
                Ok(vec![vec![(vec![1, 2], None), (vec![1], Some(5))]]),
                "{text}"
            );
        }
    }

    #[test]
    fn usual_spellings_give_the_same_table() {
        for text in [
            "1 1 4\n1 1\n-",
            "\u{feff}1,1,4\r\n1,1\r\n[]\r\n",
            "S1: 1 1 4\nS2: [1, 1]\nS3:",
            "Server 1 1 1 4\nServer 2 1 1 -\nServer 3",
            "leader\t1\t1\t4\n(a)\t1\t1\t\n(b)\t\t\t",
            "| | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 4 |\n| Server 2 | 1 | 1 | |\n| S3 | | | |",
            "```text\nlog index 1 2 3\n\n(a) 1 1 4\n(b) 1 1\n(c)\n```",
            "Server | 1 | 2 | 3\nA | 1 | 1 | 4\nB | 1 | 1\nC |",
            "1: 1 1 4\n2: 1 1\n3: empty",
            "log S1 1 1 4\nlog S2 1 1\nlog S3",
            "raft-scenario 1\nservers 3\nlog S2 1 1\nlog S1 1 1 4",
            "S3:\nS1: 1 1 4\nS2: 1 1",
            "[[1, 1, 4], [1, 1], []]",
            "0 1 2\n1 1 4\n1 1\n-",
        ] {
            assert_eq!(readings(text), Ok(vec![table(&[&[1, 1, 4], &[1, 1], &[]])]), "{text}");
        }
        assert_eq!(readings("a 1114\nb 11"), Ok(vec![table(&[&[1, 1, 1, 4], &[1, 1]])]));
    }

    #[test]
    fn named_columns_and_short_labels_keep_the_term_apart_from_the_log() {
        for text in [
            "| Server | currentTerm | 1 | 2 |\n|-|-|-|-|\n| **S1** (leader) | 4 | 1 | 2 |\n| S2 | 3 | 1 | - |",
            "| Node | Term | Log |\n|---|---|---|\n| A | T4 | 1, 2 |\n| B | T3 | 1 |",
            "id\tterm\tvotedFor\tcommitIndex\tlog\n1\t4\t1\t0\t1 2\n2\t3\t1\t0\t1",
            "server,1,2,currentTerm\r\nS1,1,2,4\r\nS2,1,,3\r\n",
            "node,log,current_term\nn1,\"1,2\",4\nn2,1,3",
            "server,role,term,log\n1,leader,4,1,2\n2,follower,3,1",
            "S1 T4 | 1 2\nS2 (T3): 1",
            "S1 (currentTerm=4): 1 2\nS2 t=3: 1",
        ] {
            assert_eq!(
                readings(text),
                Ok(vec![vec![(vec![1, 2], Some(4)), (vec![1], Some(3))]]),
                "{text}"
            );
        }
    }

    #[test]
    fn a_line_that_is_about_no_server_is_not_taken_for_one() {
        for (text, line) in [
            ("S1: 1 1\nS2: 1\ncurrentTerm: 2 3", 3),
            ("S1: 1 1\ncommitIndex: 2", 2),
            ("index,S1,S2\n1,1,1\n2,1,", 1),
            ("| S1 | S2 |\n|---|---|\n| 1 | 1 |", 1),
            ("server,colour,log\nS1,red,1 1", 1),
        ] {
            assert_eq!(readings(text), Err(NoTable::Row(line)), "{text}");
        }
        assert_eq!(readings("S1 | 2 | 2 2\nS2 | 2 | 2"), Err(NoTable::Word(1, "2 2".into())));
    }

    #[test]
    fn an_ambiguous_table_has_several_readings() {
        for text in ["1 2 3\n1 1\n1", "1 1 1\n2 2\n3 3", "11\n12\n1"] {
            assert_eq!(readings(text).map(|it| it.len()), Ok(2), "{text}");
        }
    }

    #[test]
    fn other_texts_are_errors_with_their_line() {
        assert_eq!(readings(" \n"), Err(NoTable::Empty));
        assert_eq!(readings("hello world"), Err(NoTable::Empty));
        assert_eq!(readings("1 1\n\n1 x 2"), Err(NoTable::Word(3, "x".into())));
        assert_eq!(readings("1 1\n1 - 2"), Err(NoTable::Word(2, "-".into())));
        assert_eq!(readings("S1,1,,2\nS2,1"), Err(NoTable::Word(1, String::new())));
        assert_eq!(readings("S1: (1,1) (2,1)"), Err(NoTable::Word(1, "(2,1)".into())));
        assert_eq!(readings("index 10 11\nS1 1 1"), Err(NoTable::Start(1)));
        assert_eq!(readings("1 300"), Err(NoTable::Word(1, "300".into())));
        assert_eq!(readings(&"1 1\n".repeat(10)), Err(NoTable::TooLarge));
        assert_eq!(readings(&"1 ".repeat(33)), Err(NoTable::TooLarge));
    }
}
