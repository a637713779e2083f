//! Several files of logs as one text, which the reader splits again at its headings.

use std::path::Path;

/// Files as one text. Each of several has a heading with its name, as `tail` prints it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Files {
    /// The name of the file; for several the name of the first and the number of the others.
    pub name: String,
    /// The text.
    pub text: String,
    /// Each file with the number of its first line in the text.
    parts: Vec<(String, u32)>,
}

impl Files {
    /// Puts these files together, each with its name and its contents.
    #[must_use]
    pub fn of(files: Vec<(String, Vec<u8>)>) -> Self {
        let mut all = Self::default();
        let is_alone = files.len() == 1;
        let mut lines = 0;
        for (name, bytes) in &files {
            if !is_alone {
                all.text += &format!("==> {name} <==\n");
                lines += 1;
            }
            all.parts.push((name.clone(), lines));
            let begins = all.text.len();
            // A single byte in another encoding does not spoil a log.
            let text = scenario::decode(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes));
            all.text += &text;
            if !is_alone && !all.text.ends_with('\n') {
                all.text.push('\n');
            }
            lines += all.text[begins..].matches('\n').count() as u32;
        }
        let first = all.parts.first().map(|(name, _)| name.as_str()).unwrap_or_default();
        let first = if first == "-" { "" } else { first };
        let first = Path::new(first).file_name().map(|name| name.to_string_lossy().into_owned());
        all.name = first.unwrap_or_default();
        if 1 < files.len() {
            all.name += &format!(" +{}", files.len() - 1);
        }
        all
    }

    /// The same for files that are still being written. A last line without its end is left out: `term=1`
    /// may be the beginning of `term=12`, and would accuse a server falsely.
    #[must_use]
    pub fn growing(mut files: Vec<(String, Vec<u8>)>) -> Self {
        for (_, bytes) in &mut files {
            let end = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
            // In UTF-16LE a zero byte belongs to the line break.
            let is_wide = end % 2 == 1 && bytes.get(end) == Some(&0);
            bytes.truncate(end + usize::from(is_wide));
        }
        Self::of(files)
    }

    /// The file of a line in the text, and the number of the line there, from 1. A single file has no name.
    #[must_use]
    pub fn place(&self, line: u32) -> (Option<&str>, u32) {
        let part = self.parts.iter().rfind(|(_, first)| *first <= line);
        let (name, first) = part.map_or(("", 0), |(name, first)| (name.as_str(), *first));
        (if 1 < self.parts.len() { Some(name) } else { None }, line - first + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_is_half_written_waits_for_its_end() {
        let text = "node=1 role=leader term=1\nnode=2 role=leader term=1";
        let wide = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [text.as_bytes().to_vec(), wide] {
            let files = Files::growing(vec![("a.log".into(), bytes)]);
            assert_eq!(files.text, "node=1 role=leader term=1\n");
        }
    }
}
