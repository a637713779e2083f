//! Several files of logs as one text.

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
        for (name, bytes) in &files {
            if !is_alone {
                all.text += &format!("==> {name} <==\n");
            }
            all.parts.push((name.clone(), all.text.matches('\n').count() as u32));
            // A single byte in another encoding does not spoil a log.
            let text = scenario::decode(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes));
            all.text += &text;
            if !is_alone && !all.text.ends_with('\n') {
                all.text.push('\n');
            }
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

    /// The file of a line in the text, and the number of the line there, from 1. A single file has no name.
    #[must_use]
    pub fn place(&self, line: u32) -> (Option<&str>, u32) {
        let part = self.parts.iter().rfind(|(_, first)| *first <= line);
        let (name, first) = part.map_or(("", 0), |(name, first)| (name.as_str(), *first));
        (Some(name).filter(|_| 1 < self.parts.len()), line - first + 1)
    }
}
