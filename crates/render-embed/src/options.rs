//! The options of a figure: the attributes of its element.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use view_figure::embed::EmbedOptions;

/// The attributes that the element handles itself. The player handles those of [`EmbedOptions`].
const ELEMENT: [&str; 4] = ["src", "height", "title", "load"];
/// The option that animates the picture. The element ignores it, and keeps it for the next rendering.
pub(crate) const MOVING: &str = "moving";
const LOAD_VALUES: [&str; 2] = ["click", "visible"];

/// The options in the order in which they were written. A flag has an empty value.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options(pub(crate) Vec<(String, String)>);

fn names() -> impl Iterator<Item = &'static str> {
    let (first, last) = ELEMENT.split_at(3);
    first.iter().chain(&EmbedOptions::OPTIONS).chain(last).chain(&[MOVING]).copied()
}

/// The options in a line `# embed: …`.
pub(crate) fn embed_line(line: &str) -> Option<&str> {
    let (name, options) = line.trim_start().strip_prefix('#')?.split_once(':')?;
    name.trim_start().eq_ignore_ascii_case("embed").then_some(options)
}

impl Options {
    /// The options among the attributes of an HTML element.
    pub(crate) fn of_attributes(attributes: &[(String, String)]) -> Self {
        let mut options = Self::default();
        for (name, value) in attributes {
            // Pandoc writes unknown attributes with this prefix.
            let name = name.strip_prefix("data-").filter(|it| *it != "lang").unwrap_or(name);
            if names().any(|it| it == name) {
                options.set(name, value);
            }
        }
        options
    }

    /// Adds options such as `panels=cluster,logs title="A run" readonly`.
    pub(crate) fn parse(&mut self, text: &str) -> Result<(), String> {
        let mut is_quoted = false;
        let words = text.split(|it: char| {
            is_quoted ^= it == '"';
            !is_quoted && it.is_whitespace()
        });
        for word in words.filter(|it| !it.is_empty()) {
            let (name, value) = word.split_once('=').unwrap_or((word, ""));
            if !names().any(|it| it == name) {
                let names: Vec<&str> = names().collect();
                let is_split = self.0.last().is_some_and(|it| it.1.ends_with(','));
                let hint = if is_split { " (remove the space after the comma)" } else { "" };
                return Err(format!("expected one of {}, found {name}{hint}", names.join(", ")));
            }
            self.set(name, &value.replace('"', ""));
        }
        Ok(())
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.0.retain(|it| it.0 != name);
        self.0.push((name.to_owned(), value.to_owned()));
    }

    /// The fixed height in pixels, if there is one. Browsers also accept a fraction or a percentage, which fix nothing here.
    pub(crate) fn height(&self) -> Result<Option<u32>, String> {
        let Some(found) = self.get("height") else { return Ok(None) };
        if !found.trim().starts_with(|it: char| it.is_ascii_digit()) {
            return Err(format!("height=\"{found}\": expected pixels, such as 400"));
        }
        Ok(found.trim().trim_end_matches("px").parse().ok())
    }

    /// The options of the player, or the first invalid value.
    pub(crate) fn embed(&self) -> Result<EmbedOptions, String> {
        if let Some(found) = self.get("load").filter(|it| !LOAD_VALUES.contains(it)) {
            return Err(format!("load=\"{found}\": expected {}", LOAD_VALUES.join(", ")));
        }
        let pair = |(name, value): &(String, String)| format!("&{name}={}", percent_encode(value));
        let query: String = self.0.iter().map(pair).collect();
        let (embed, errors) = EmbedOptions::of(&format!("embed{query}")).unwrap_or_default();
        if let Some(error) = errors.first() {
            return Err(error.to_string());
        }

        for (name, start) in [("start", embed.start()), ("from", embed.from())] {
            if let (Some(start), Some(end)) = (start, embed.end())
                && end < start
            {
                return Err(format!(
                    "end=\"{end}\": expected a time that is not before {name}=\"{start}\""
                ));
            }
        }
        Ok(embed)
    }
}

/// A text as a part of a URL.
#[must_use]
pub fn percent_encode(text: &str) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// A text as the contents of an HTML element, or as the value of an attribute.
#[must_use]
pub fn escape(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).replace('\n', " ")
}
