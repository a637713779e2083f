//! Fences in Markdown, as CommonMark has them.

/// A fence whose info string starts with `raft`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fence {
    /// The first and the last line, including the marks, from 0.
    pub(crate) lines: (usize, usize),
    /// The indentation.
    pub(crate) indent: usize,
    /// The text after `raft`.
    pub(crate) info: String,
    /// The contents without the indentation.
    pub(crate) text: String,
}

/// The marks that open or close a fence: indentation, character, count, and the text after them.
fn marks(line: &str) -> Option<(usize, char, usize, &str)> {
    let rest = line.trim_start_matches(' ');
    let indent = line.len() - rest.len();
    let character = rest.chars().next().filter(|character| matches!(character, '`' | '~'))?;
    let info = rest.trim_start_matches(character);
    let count = rest.len() - info.len();
    let is_fence = indent < 4 && 3 <= count && (character == '~' || !info.contains('`'));
    is_fence.then_some((indent, character, count, info.trim()))
}

/// HTML blocks that continue to their own end mark, as in CommonMark.
const RAW: [(&str, &str); 8] = [
    ("<!--", "-->"),
    ("<script", "</script>"),
    ("<pre", "</pre>"),
    ("<style", "</style>"),
    ("<textarea", "</textarea>"),
    ("<?", "?>"),
    ("<![CDATA[", "]]>"),
    ("<!", ">"),
];

/// The last line of an HTML block that begins at line `at`, in which a fence is text; nothing if none
/// begins there.
fn raw_until(lines: &[&str], at: usize) -> Option<usize> {
    let line = lines[at].trim_start_matches(' ');
    if 3 < lines[at].len() - line.len() {
        return None;
    }
    let line = line.to_ascii_lowercase();
    let (begin, end) =
        RAW.iter().find(|(begin, _)| line.starts_with(&begin.to_ascii_lowercase()))?;
    let ends = |line: &str| line.to_ascii_lowercase().contains(&end.to_ascii_lowercase());
    if ends(&line[begin.len()..]) {
        return Some(at);
    }
    let length = lines[at + 1..].iter().position(|line| ends(line));
    Some(length.map_or(lines.len() - 1, |length| at + 1 + length))
}

/// All fences, in order. One inside another fence or an HTML comment is text.
pub(crate) fn fences(text: &str) -> Vec<Fence> {
    let lines: Vec<&str> = text.lines().collect();
    let mut fences = Vec::new();
    let mut at = 0;
    while at < lines.len() {
        let Some((indent, character, count, info)) = marks(lines[at]) else {
            at = raw_until(&lines, at).unwrap_or(at) + 1;
            continue;
        };
        let closes = |line: &&str| {
            marks(line).is_some_and(|(_, other, many, rest)| {
                other == character && count <= many && rest.is_empty()
            })
        };
        // A fence that is never closed goes to the end.
        let length = lines[at + 1..].iter().position(closes);
        let end = length.map_or(lines.len(), |length| at + 1 + length);
        if let Some(info) =
            info.strip_prefix("raft").filter(|rest| rest.is_empty() || rest.starts_with([' ', ',']))
        {
            let inside = lines[at + 1..end].iter().map(|line| {
                let spaces = line.len() - line.trim_start_matches(' ').len();
                format!("{}\n", &line[spaces.min(indent)..])
            });
            let last = end.min(lines.len().saturating_sub(1));
            fences.push(Fence {
                lines: (at, last),
                indent,
                info: info.trim_matches([' ', ',']).to_owned(),
                text: inside.collect(),
            });
        }
        at = end + 1;
    }
    fences
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fence_in_a_comment_or_in_other_html_is_text() {
        for text in [
            "<!--\n```raft\nno\n```\n-->",
            "  <!-- a\n\n```raft\n```\n",
            "<pre>\n```raft\n```\n</pre>",
        ] {
            assert_eq!(fences(text), [], "{text}");
        }
        assert_eq!(fences("<!-- a --> b\n```raft\n```\n").len(), 1);
        assert_eq!(fences("<!--\n-->\n```raft\n```\n").len(), 1);
    }

    #[test]
    fn fences_are_found_where_markdown_has_them() {
        let text = "a\n```raft panels=logs\nx\n\ny\n```\n````md\n```raft\nno\n```\n````\n  ~~~ raft\n  z\n  ~~~\n```raftish\n```\n    ```raft\n    code\n    ```\n```raft\nnever closed";
        let found = fences(text);
        let of = |lines, indent, info: &str, text: &str| Fence {
            lines,
            indent,
            info: info.into(),
            text: text.into(),
        };
        assert_eq!(
            found,
            [
                of((1, 5), 0, "panels=logs", "x\n\ny\n"),
                of((11, 13), 2, "", "z\n"),
                of((19, 20), 0, "", "never closed\n"),
            ]
        );
    }
}
