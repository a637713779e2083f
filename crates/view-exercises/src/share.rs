//! Code in a link: its differences from the template. `docs/link-encoding.md` has the format.

/// The maximum size of the code.
pub(crate) const MAX_CODE_BYTES: usize = 1 << 16;

/// The diff of the code: `+text` for a new line, and `from count` for lines of the template.
pub(crate) fn diff(template: &str, code: &str) -> String {
    let given: Vec<&str> = template.split('\n').collect();
    let lines: Vec<&str> = code.split('\n').collect();
    let mut rest = lines.as_slice();
    let mut parts = Vec::new();

    while let Some(line) = rest.first() {
        // The longest run of template lines with which the rest starts.
        let matches = (0..given.len()).map(|from| (common_length(&given[from..], rest), from));
        let (count, from) = matches.max().unwrap_or_default();

        parts.push(if count == 0 { format!("+{line}") } else { format!("{from} {count}") });
        rest = &rest[count.max(1)..];
    }
    parts.join("\n")
}

/// The number of lines with which both lists start.
fn common_length(one: &[&str], other: &[&str]) -> usize {
    one.iter().zip(other).take_while(|(left, right)| left == right).count()
}

/// The code that these changes give; none if they do not fit the template, or if it is too long.
pub(crate) fn apply_diff(template: &str, changes: &str) -> Option<String> {
    let given: Vec<&str> = template.split('\n').collect();
    let mut code = String::new();
    for part in changes.split('\n') {
        if let Some(line) = part.strip_prefix('+') {
            code += line;
        } else {
            let (from, count) = part.split_once(' ')?;
            let from: usize = from.parse().ok()?;
            let count: usize = count.parse().ok()?;
            code += &given.get(from..)?.get(..count)?.join("\n");
        }

        if code.len() > MAX_CODE_BYTES {
            return None;
        }
        code.push('\n');
    }

    code.pop();
    Some(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_code_comes_back_from_its_changes() {
        for code in ["", "\n", "a\nb\nc\n", "c\n+표\n0 1\na\nb"] {
            assert_eq!(apply_diff("a\nb\nc\n", &diff("a\nb\nc\n", code)).as_deref(), Some(code));
        }
        assert_eq!(apply_diff("a", "0 2"), None);
        assert_eq!(apply_diff(sim_user_server::SERVER, &vec!["0 90"; 99].join("\n")), None);
    }
}
