//! Code in a link: its differences from the template. `docs/link-encoding.md` has the format.

/// The most bytes of code.
pub(crate) const LONGEST_CODE: usize = 1 << 16;

/// The lines of the code: `+text` for a new one, `from count` for some of the template.
pub(crate) fn changes(template: &str, code: &str) -> String {
    let (given, lines): (Vec<&str>, Vec<&str>) =
        (template.split('\n').collect(), code.split('\n').collect());
    let mut rest = lines.as_slice();
    let mut parts = Vec::new();
    while let Some(line) = rest.first() {
        let common =
            |from: usize| given[from..].iter().zip(rest).take_while(|(a, b)| a == b).count();
        let (count, from) =
            (0..given.len()).map(|from| (common(from), from)).max().unwrap_or_default();
        parts.push(if count == 0 { format!("+{line}") } else { format!("{from} {count}") });
        rest = &rest[count.max(1)..];
    }
    parts.join("\n")
}

/// The code that these changes give; none if they do not fit the template, or if it is too long.
pub(crate) fn changed(template: &str, changes: &str) -> Option<String> {
    let (given, mut code): (Vec<&str>, _) = (template.split('\n').collect(), String::new());
    for part in changes.split('\n') {
        if let Some(line) = part.strip_prefix('+') {
            code += line;
        } else {
            let (from, count) = part.split_once(' ')?;
            code += &given.get(from.parse().ok()?..)?.get(..count.parse().ok()?)?.join("\n");
        }
        if LONGEST_CODE < code.len() {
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
            assert_eq!(changed("a\nb\nc\n", &changes("a\nb\nc\n", code)).as_deref(), Some(code));
        }
        assert_eq!(changed("a", "0 2"), None);
        assert_eq!(changed(own::SERVER, &vec!["0 90"; 99].join("\n")), None);
    }
}
