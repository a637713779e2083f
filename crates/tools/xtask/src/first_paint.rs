//! The styles of the first paint, within the page itself: it need not wait for a second file. All
//! styles follow at the end of the page, and say the same again. The policy allows them, and the script that
//! runs before the first paint, by their checksums.

use crate::{Outcome, minify, offline};
use anyhow::Context;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// The attributes and classes that scripts give the page before the program starts.
const SET_BY_SCRIPTS: [&str; 6] =
    ["data-loader", "data-waits", "data-embed", "data-since", "data-theme", "is-pressed"];
/// Rules with a name by which others use them.
const NAMED: [&str; 2] = ["@keyframes ", "@property "];
/// The policies for styles and scripts.
const STYLES: &str = "style-src 'self'";
const SCRIPTS: &str = "script-src 'self'";

/// Puts the styles that the markup needs into the page of a build.
pub(crate) fn write() -> Outcome {
    let stage = offline::stage()?;
    let page = stage.join("index.html");
    let text = fs::read_to_string(&page)?;
    let link = text.split_inclusive('>').find(|tag| tag.contains("rel=\"stylesheet\""));
    let link = link.map(str::trim_start).context("index.html names no styles")?;
    let file = link.split("href=\"./").nth(1).and_then(|rest| rest.split('"').next());
    let file = stage.join(file.context("the styles of index.html are no file beside it")?);
    let styles = fs::read_to_string(&file)?;
    Ok(fs::write(&page, minify::markup(&with_first(&text, link, &styles, minify::script)?))?)
}

/// The page with its first styles in the place of the link, which moves behind the markup.
fn with_first(
    page: &str,
    link: &str,
    styles: &str,
    minify: fn(&str) -> Outcome<String>,
) -> Outcome<String> {
    let (head, body) = page.split_once("<body>").context("index.html has no <body>")?;
    let first = needed(styles, &Markup::of(body));
    let (before, script) = head.split_once("<script>").context("index.html has no script")?;
    let (script, after) = script.split_once("</script>").context("index.html has no script")?;
    let script = minify(script)?;
    let head = format!("{before}<script>{script}</script>{after}");
    let allowed = |policy: &str, text: &str| {
        format!("{policy} 'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(text)))
    };
    let head = head.replace(link, &format!("<style>{first}</style>"));
    let head = head.replace(STYLES, &allowed(STYLES, &first));
    let head = head.replace(SCRIPTS, &allowed(SCRIPTS, &script));
    // Behind the script, since a browser reads on only when it has the styles.
    let end = body.rfind("</body>").context("index.html has no </body>")?;
    let (body, end) = body.split_at(end);
    Ok(format!("{head}<body>{body}  {link}\n  {end}"))
}

/// The words of a piece of HTML: all that selectors can name is among them.
struct Markup<'a>(BTreeSet<&'a str>);

impl<'a> Markup<'a> {
    fn of(html: &'a str) -> Self {
        // A word of a text, too: a rule too many does no harm.
        let words = html.split(|it: char| it.is_whitespace() || "<>/=\"'".contains(it));
        Self(["html", "body"].into_iter().chain(SET_BY_SCRIPTS).chain(words).collect())
    }

    /// True if an element may have all that this selector names. What stands in round brackets is a
    /// choice, a number or an exception, and does not count.
    fn may_have(&self, selector: &str) -> bool {
        let mut depth = 0;
        let outside = |letter: &char| {
            depth += i32::from(*letter == '(') - i32::from(*letter == ')');
            depth == 0 && *letter != ')'
        };
        let plain: String = selector.chars().filter(outside).collect();
        let parts = plain.split(|it: char| it.is_whitespace() || ".#[]>+~*".contains(it));
        // A pseudo-class follows a colon, and a value an equals sign.
        let names = parts.filter_map(|part| part.split([':', '=']).next());
        names.filter(|name| !name.is_empty()).all(|name| self.0.contains(name))
    }
}

/// The rules that may apply to the markup, in their order.
fn needed(styles: &str, markup: &Markup<'_>) -> String {
    let kept = rules(styles, markup);
    // Movements and types of values count if a kept rule names them.
    let names = |name: &str| {
        kept.iter().any(|(head, body)| name_of(head) != Some(name) && body.contains(name))
    };
    let is_used = |head: &str| name_of(head).is_none_or(names);
    let kept = kept.iter().filter(|(head, _)| is_used(head));
    kept.map(|(head, body)| format!("{head}{{{body}}}")).collect()
}

/// The name that a rule gives to a movement or to a type of value.
fn name_of(head: &str) -> Option<&str> {
    NAMED.iter().find_map(|kind| head.strip_prefix(kind))
}

fn rules(styles: &str, markup: &Markup<'_>) -> Vec<(String, String)> {
    let mut kept = Vec::new();
    let mut rest = styles;
    while let Some((head, after)) = rest.split_once('{') {
        let mut depth = 1;
        let end = after.find(|letter| {
            depth += i32::from(letter == '{') - i32::from(letter == '}');
            depth == 0
        });
        let (body, later) = after.split_at(end.unwrap_or(after.len()));
        rest = later.get(1..).unwrap_or_default();
        let head = head.trim();
        if name_of(head).is_some() || head == "@font-face" {
            kept.push((head.to_owned(), body.to_owned()));
        } else if head.starts_with('@') {
            let body: String = needed(body, markup);
            if !body.is_empty() {
                kept.push((head.to_owned(), body));
            }
        } else {
            let selectors: Vec<&str> = split_selectors(head)
                .into_iter()
                .filter(|selector| markup.may_have(selector))
                .collect();
            if !selectors.is_empty() {
                kept.push((selectors.join(","), body.to_owned()));
            }
        }
    }
    kept
}

/// The selectors of a list. Commas within brackets belong to one.
fn split_selectors(list: &str) -> Vec<&str> {
    let mut depth = 0;
    let parts = list.split(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        letter == ',' && depth == 0
    });
    parts.map(str::trim).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head><meta content=\"style-src 'self'\"><script>a()</script><link rel=\"stylesheet\" href=\"./a.css\"/></head>\
        <body><main class=\"panels of-why\"><i></i></main><script src=\"./loader.js\"></script></body>";

    #[test]
    fn only_what_the_markup_has_is_kept() {
        let markup =
            Markup::of("<main class=\"panels of-why\" hidden><b data-text=\"a\"></b></main>");
        for (selector, is_there) in [
            (":root", true),
            ("html[data-waits] .panels > b:nth-of-type(2)", true),
            (".panels:not(.drawer, .menu) [data-text=title]", true),
            (".panels:is(.drawer, .of-why)", true),
            (".drawer b", false),
            ("dialog", false),
        ] {
            assert_eq!(markup.may_have(selector), is_there, "{selector}");
        }
    }

    #[test]
    fn the_page_has_its_first_styles_and_all_of_them_at_its_end() {
        let styles = "@keyframes turn{to{a:b}}@keyframes other{to{a:b}}\
            @property --far{e:f}@property --near{e:f}\
            .drawer,i{animation:turn 1s;c:var(--far)}@media print{.drawer{e:f}}";
        let link = "<link rel=\"stylesheet\" href=\"./a.css\"/>";
        let page = with_first(PAGE, link, styles, |script| Ok(script.into())).unwrap();
        let first = "@keyframes turn{to{a:b}}@property --far{e:f}i{animation:turn 1s;c:var(--far)}";
        assert!(page.contains(&format!("<style>{first}</style></head>")), "{page}");
        assert!(page.contains(&format!("{link}\n  </body>")), "{page}");
        assert!(page.contains("style-src 'self' 'sha256-"), "{page}");
    }
}
