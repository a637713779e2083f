//! Pasted tables whose header names their columns, such as `Server | currentTerm | Log`.

/// The meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Name,
    Term,
    /// The whole log, or one entry.
    Log,
    /// A value that a table of logs does not have, such as `commitIndex`.
    Other,
}

/// The letters and digits of a heading, in lower case.
fn plain(heading: &str) -> String {
    heading.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}

impl Column {
    fn of(heading: &str) -> Option<Self> {
        let heading = plain(heading);
        let begins = |words: &[&str]| words.iter().any(|it| heading.starts_with(it));
        match heading.as_str() {
            "server" | "node" | "id" | "name" | "peer" | "replica" => Some(Self::Name),
            "term" | "currentterm" => Some(Self::Term),
            _ if begins(&[
                "role", "state", "commit", "vote", "last", "applied", "next", "match",
            ]) =>
            {
                Some(Self::Other)
            }
            _ if begins(&["log", "entr"]) || heading.parse::<u32>().is_ok() => Some(Self::Log),
            _ => None,
        }
    }
}

/// True if a row with this label is about a variable instead of a server.
pub(super) fn is_variable(label: &str) -> bool {
    matches!(Column::of(label), Some(Column::Term | Column::Other))
        && !label.contains(|it: char| it.is_ascii_digit())
}

/// The cells of a line. A separator within double quotes is part of its cell.
fn cells(line: &str, separator: char) -> Vec<&str> {
    let line = line.trim_matches([' ', '\u{feff}']);
    let line = line.strip_prefix('|').unwrap_or(line);
    let mut is_quoted = false;
    let splits = |it: char| {
        is_quoted ^= it == '"';
        it == separator && !is_quoted
    };
    line.strip_suffix('|')
        .unwrap_or(line)
        .split(splits)
        .map(|it| it.trim_matches([' ', '"', '*', '`']))
        .collect()
}

/// The same table with lines such as `S1 (term 4): 1,1,2`, in the same places. None unless the header names a
/// column other than the server and the indexes, and only known ones.
pub(super) fn rewritten(text: &str) -> Option<String> {
    let is_content = |line: &&str| {
        line.contains(|it: char| it.is_ascii_alphanumeric()) && !line.starts_with("```")
    };
    let header = text.lines().find(is_content)?;
    let separator = ['|', '\t', ';', ','].into_iter().find(|it| header.contains(*it))?;
    let headings = cells(header, separator);
    let column = |(place, heading): (usize, &&str)| {
        if place == 0 && heading.is_empty() { Some(Column::Name) } else { Column::of(heading) }
    };
    let columns: Vec<Column> = headings.iter().enumerate().map(column).collect::<Option<_>>()?;
    let is_index = |it: &&&str| it.parse::<u32>().is_ok();
    let first_index = headings.iter().find(is_index);
    let is_plain = headings[1..].iter().all(|it| is_index(&it));
    if is_plain
        || !columns.contains(&Column::Log)
        || first_index.is_some_and(|it| !["0", "1"].contains(it))
    {
        return None;
    }
    let row = |line: &str| {
        let cells = cells(line, separator);
        // Further cells continue the last column: `S1,3,1,1,2` under `server,term,log`.
        let of = |wanted: Column| {
            let is_it = |place: &usize| columns.get(*place).or(columns.last()) == Some(&wanted);
            (0..cells.len()).filter(is_it).map(|place| cells[place]).collect::<Vec<_>>().join(",")
        };
        let term =
            Some(of(Column::Term)).filter(|it| !it.is_empty()).map(|it| format!(" (term {it})"));
        format!(
            "server {}{}: {}\n",
            of(Column::Name).replace(':', ""),
            term.unwrap_or_default(),
            of(Column::Log)
        )
    };
    let mut contents = 0;
    let line = |line: &str| {
        contents += usize::from(is_content(&line));
        if is_content(&line) && 1 < contents { row(line) } else { "\n".to_owned() }
    };
    Some(text.lines().map(line).collect())
}
