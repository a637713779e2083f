//! The shared run in every form that is a text or a file.

use super::figure::SharedFigure;
use crate::state::lab::Lab;
use html_escape::encode_double_quoted_attribute as escaped;
use view_player::file_name;

/// The page and the run in one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageFile {
    /// The name of the file.
    pub name: String,
    /// The run: a link's part after `#`.
    pub run: String,
    /// The address to which its links lead; none, if nobody else can open it.
    pub home: String,
    /// The log of another cluster that it shows instead of the run: the name and the text of its export.
    pub log: Option<(String, String)>,
}

impl PageFile {
    /// The page with the log that is shown, if one is.
    #[must_use]
    pub fn of_log(lab: &Lab) -> Option<Self> {
        let (name, text) = lab.log_player()?.playback.export();
        Some(Self {
            name: format!("{}.html", if name.is_empty() { "raft-log" } else { &name }),
            run: String::new(),
            home: home(lab),
            log: Some((name, text)),
        })
    }
}

fn home(lab: &Lab) -> String {
    let home = lab.address.split('?').next().unwrap_or_default();
    if is_local(home) { String::new() } else { home.to_owned() }
}

/// The shared run in every form that is a text or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exports {
    /// The share link.
    pub url: String,
    /// The script and the element of the figure.
    pub html: String,
    /// The address that shows the figure in a frame.
    pub frame_url: String,
    /// The figure as a `raft` code block.
    pub block: String,
    /// Markdown that shows the figure's SVG.
    pub markdown: String,
    /// The name of the figure's files, without an extension.
    pub name: String,
    /// The offline page.
    pub page: PageFile,
    /// The address of the playground's folder; empty for a file.
    pub folder: String,
    /// The figure's name for screen readers.
    label: String,
}

impl Exports {
    pub(super) fn of(lab: &Lab, figure: &SharedFigure) -> Self {
        let link = lab.shared_beginning().or_else(|| lab.shared_link().ok()).unwrap_or_default();
        let url = format!("{}#{link}", lab.address);
        let address = lab.address.split('?').next().unwrap_or_default();
        let folder = folder(address);
        let name = file_name(&figure.title);
        let label = if figure.title.is_empty() { "Raft" } else { &figure.title };

        let image = format!("![{}]({name}.svg)", in_brackets(label));
        Self {
            html: element(figure, address, &folder, label),
            frame_url: format!("{address}#{}", figure.fragment()),
            block: code_block(figure),
            markdown: if is_local(&url) { image } else { format!("[{image}]({url})") },
            page: PageFile { name: format!("{name}.html"), run: link, home: home(lab), log: None },
            label: label.to_owned(),
            name,
            url,
            folder,
        }
    }

    /// The figure as an iframe of this height.
    #[must_use]
    pub fn iframe(&self, height: u32) -> String {
        let src = escaped(&self.frame_url);
        let title = escaped(&self.label);
        format!(
            r#"<iframe src="{src}" title="{title}" width="100%" height="{height}" loading="lazy" frameborder="0"></iframe>"#
        )
    }

    /// True if the links lead to this computer, so that nobody else can open them.
    #[must_use]
    pub fn is_local(&self) -> bool {
        is_local(&self.url)
    }
}

/// The script and the element. The link inside remains on a host that removes scripts.
fn element(figure: &SharedFigure, address: &str, folder: &str, label: &str) -> String {
    let src = escaped(&format!("{address}#{}", figure.link)).into_owned();
    let title = escaped(label);
    let attributes = figure.attributes().into_iter();
    let attributes: String =
        attributes.map(|(name, value)| format!(r#" {name}="{value}""#)).collect();

    format!(
        "<script defer src=\"{folder}embed.js\"></script>\n\
         <raft-playground src=\"{src}\" title=\"{title}\"{attributes}><a href=\"{src}\">{title}</a></raft-playground>"
    )
}

fn code_block(figure: &SharedFigure) -> String {
    let mut options = figure.attributes();
    let mut text = String::new();
    if figure.needs_link {
        options.insert(0, ("src", figure.link.clone()));
    } else {
        options.extend(figure.line.clone().map(|line| ("line", line)));
        text = figure.text();
    }

    let words: Vec<String> =
        options.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let line =
        if words.is_empty() { String::new() } else { format!("# embed: {}\n", words.join(" ")) };
    format!("```raft\n{line}{text}```")
}

/// A text that Markdown takes for nothing but text between its brackets.
fn in_brackets(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if r"\[]<>*_`~&|$".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

/// The folder of the page at this address, with a final slash; empty for a file.
fn folder(address: &str) -> String {
    if !address.starts_with("http") || !address.contains("://") {
        return String::new();
    }
    let folder = address.trim_end_matches("index.html").trim_end_matches("index.htm");
    format!("{}/", folder.trim_end_matches('/'))
}

/// True for a file or a loopback host. The browser has normalized the address.
#[must_use]
pub fn is_local(url: &str) -> bool {
    let Some(("http" | "https", rest)) = url.split_once("://") else { return true };
    let host = rest.split([':', '/']).next().unwrap_or_default();
    let is_numeric = host.bytes().all(|it| it.is_ascii_digit() || it == b'.');

    host.rsplit('.').next() == Some("localhost")
        || is_numeric && (host.starts_with("127.") || host == "0.0.0.0")
        || rest.starts_with("[::1]")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_stays_text_in_markdown() {
        assert_eq!(in_brackets("Why Vec<Entry> loses *two*"), r"Why Vec\<Entry\> loses \*two\*");
    }

    #[test]
    fn the_script_of_an_embed_is_beside_the_page() {
        for address in
            ["https://a.example/r", "https://a.example/r/", "https://a.example/r/index.html"]
        {
            assert_eq!(folder(address), "https://a.example/r/");
        }
        assert_eq!(folder("http-notes.html"), "");
    }

    #[test]
    fn only_files_and_loopback_hosts_are_local() {
        for url in
            ["http://127.0.0.1:8080/#a", "https://a.localhost/", "http://[::1]/", "file:///a.html"]
        {
            assert!(is_local(url), "{url}");
        }
        for url in
            ["https://127.example/", "https://localhost.example/localhost", "http://10.0.0.5:80/"]
        {
            assert!(!is_local(url), "{url}");
        }
    }
}
