//! The built page and a run in one file, which opens without a network.
//!
//! The page names its files in attributes that begin with `./`. In one file these are `data:`
//! addresses. Its policy allows nothing else, so that file sends nothing anywhere.

/// The attributes of the page's root: the run that it opens with, where the page is published, and the
/// log that it shows, with its name.
const RUN: &str = "data-run=\"";
const HOME: &str = "data-home=\"";
const LOG: &str = "data-log=\"";
const LOG_NAME: &str = "data-log-name=\"";
/// The link for whoever looks at the file where no script runs, such as in a phone's preview.
const ELSEWHERE: &str = "class=\"elsewhere\" href=\"";
/// The attributes that lead to the static pages of the course, which one file lacks, each with its replacement.
const COURSE: [(&str, &str); 2] = [
    (" data-course=\"course/\"", ""),
    (" href=\"course/en/how-raft-works.html\"", " href=\"#lesson/why-consensus\""),
];
/// The mark of a page that does not begin with the first screen.
const WAITS: &str = "<html data-waits=\"\" ";

/// The files with the licences of the typeface and the crates, which each copy must carry.
pub const LICENSES: [&str; 2] = ["./licenses.txt", "./inter.txt"];

/// The files that a built page names: none, if it is one file already.
#[must_use]
pub fn files(page: &str) -> Vec<&str> {
    let mut files: Vec<&str> = page.split('"').filter(|value| value.starts_with("./")).collect();
    files.sort_unstable();
    files.dedup();
    files
}

/// The type of a file, which its `data:` address says.
#[must_use]
pub fn kind(file: &str) -> &'static str {
    match file.rsplit('.').next() {
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        Some(_) | None => "application/octet-stream",
    }
}

/// The page as one file. `contents` has the `data:` address of each of [`files`]; `run` is a link's
/// part after `#`; `home` is the address to which links lead, or nothing for the one that the page was built with.
#[must_use]
pub fn page(page: &str, contents: &[(String, String)], run: &str, home: &str) -> String {
    let built_home = value(page, HOME);
    let home = if home.is_empty() { &built_home } else { home };

    let mut page = without_preloads(page).replace("'self'", "data:");
    for (attribute, replacement) in COURSE {
        page = page.replacen(attribute, replacement, 1);
    }
    for (file, address) in contents {
        page = page.replace(&format!("\"{file}\""), &format!("\"{address}\""));
    }
    if !home.is_empty() {
        page = with_attribute(page, ELSEWHERE, &format!("{home}#{run}"));
    }
    // A page that is saved again may have a log, which is no part of this run.
    let page = with_log(with_attribute(with_attribute(page, RUN, run), HOME, home), "", "");
    if page.contains(WAITS) || !page.contains(ELSEWHERE) {
        page
    } else {
        page.replacen("<html ", WAITS, 1)
    }
}

/// The same with the texts of [`LICENSES`], for whoever reads its source.
#[must_use]
pub fn with_licenses(page: &str, texts: &str) -> String {
    let texts = texts.replace("</", "<\\/").replace("<!--", "<\\!--");
    page.replacen("</head>", &format!("<script type=\"text/plain\">\n{texts}</script>\n</head>"), 1)
}

/// The same with the log of another cluster, which it shows at once.
#[must_use]
pub fn with_log(page: String, name: &str, log: &str) -> String {
    with_attribute(with_attribute(page, LOG_NAME, name), LOG, log)
}

/// The file holds everything, so nothing is loaded ahead.
fn without_preloads(page: &str) -> String {
    let mut parts = page.split("<link ");
    let mut kept = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let attributes = part.split('>').next().unwrap_or_default();
        if attributes.contains("preload\"") {
            kept.push_str(part.get(attributes.len() + 1..).unwrap_or_default());
        } else {
            kept.push_str("<link ");
            kept.push_str(part);
        }
    }
    kept
}

/// The value of an attribute; empty if the page lacks it.
fn value(page: &str, attribute: &str) -> String {
    let after = page.split_once(attribute).map_or("", |(_, after)| after);
    after.split('"').next().unwrap_or_default().replace("&amp;", "&")
}

/// The page with this value in an attribute that it has.
fn with_attribute(page: String, attribute: &str, value: &str) -> String {
    let Some((before, after)) = page.split_once(attribute) else { return page };
    let after = after.split_once('"').map_or(after, |(_, after)| after);
    let value = html_escape::encode_double_quoted_attribute(value).replace('\r', "&#13;");
    [before, attribute, &value, "\"", after].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    const BUILT: &str = r#"<html lang="en" data-run="" data-home=""><a class="elsewhere" href="">there</a><meta content="script-src 'self'; worker-src blob:">
<link rel="modulepreload" href="./a.js"><link rel="preload" href="./a.wasm" as="fetch"><link rel="stylesheet" href="./a.css"/>
<script src="./loader.js" data-js="./a.js" data-wasm="./a.wasm"></script>"#;

    fn contents() -> Vec<(String, String)> {
        files(BUILT).iter().map(|it| ((*it).to_owned(), format!("data:{},", kind(it)))).collect()
    }

    #[test]
    fn every_file_is_in_it() {
        assert_eq!(files(BUILT), ["./a.css", "./a.js", "./a.wasm", "./loader.js"]);
        let whole = page(BUILT, &contents(), "lesson/joint", "https://raft.example/");
        assert_eq!(
            whole,
            r#"<html data-waits="" lang="en" data-run="lesson/joint" data-home="https://raft.example/"><a class="elsewhere" href="https://raft.example/#lesson/joint">there</a><meta content="script-src data:; worker-src blob:">
<link rel="stylesheet" href="data:text/css,"/>
<script src="data:text/javascript," data-js="data:text/javascript," data-wasm="data:application/wasm,"></script>"#
        );
        assert!(files(&whole).is_empty());
    }

    #[test]
    fn the_public_address_of_the_build_stays_unless_another_is_given() {
        let built = BUILT.replace(r#"data-home="""#, r#"data-home="https://a.example/r&amp;d/""#);
        assert_eq!(page(&built, &[], "AQ", ""), page(BUILT, &[], "AQ", "https://a.example/r&d/"));
        assert!(!page(&built, &[], "AQ", "https://b.example/").contains("a.example"));
    }

    #[test]
    fn a_log_is_text_and_nothing_else() {
        let page = with_log(
            r#"<html data-log="" data-log-name="">"#.to_owned(),
            "a.log",
            "{\"t\":1}\n<b>&amp;",
        );
        let text =
            "<html data-log=\"{&quot;t&quot;:1}\n&lt;b&gt;&amp;amp;\" data-log-name=\"a.log\">";
        assert_eq!(page, text);
    }

    #[test]
    fn saved_again_with_a_run_it_has_no_log() {
        let built = r#"<html data-run="" data-log="" data-log-name="">"#;
        let exported = with_log(built.to_owned(), "a.log", "S1 leads");
        assert_eq!(page(&exported, &[], "AQ", ""), page(built, &[], "AQ", ""));
    }

    #[test]
    fn saved_again_it_has_another_run() {
        let whole = page(BUILT, &contents(), "AQ", "https://raft.example/");
        let again = page(&whole, &[], "Ag\"&", "https://raft.example/");
        let again_whole = whole.replace("\"AQ\"", "\"Ag&quot;&amp;\"");
        assert_eq!(again, again_whole.replace("#AQ\"", "#Ag&quot;&amp;\""));
    }
}
