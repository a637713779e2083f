//! The addresses of the pages, and the playground beside them.

use crate::Outcome;
use maud::html;
use scenario::Language;
use static_host::folder_url;
use std::env;
use std::path::{Path, PathBuf};

/// The way from a page to the playground.
pub(crate) const HOME: &str = "../../";

/// A built playground that gets the course.
#[derive(Debug)]
pub(crate) struct Site {
    /// The playground's `index.html`.
    page: String,
    /// The public URL of its folder, with a final slash.
    url: Option<String>,
}

/// The file of a lesson's page, or of the index.
pub(crate) fn page_path(language: Language, lesson: Option<&str>) -> String {
    format!("course/{}/{}.html", language.code(), lesson.unwrap_or("index"))
}

/// The path by which links name that page.
pub(crate) fn page_address(language: Language, lesson: Option<&str>) -> String {
    match lesson {
        Some(_) => page_path(language, lesson),
        None => format!("course/{}/", language.code()),
    }
}

/// The file of a lesson's preview image, or of the playground's.
pub(crate) fn preview_path(lesson: Option<&str>) -> String {
    format!("course/previews/{}.png", lesson.unwrap_or("playground"))
}

/// The folder with the files of the manual.
pub(super) fn docs_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs")
}

/// The address of the repository, if GitHub Actions builds the site.
pub(super) fn repository() -> Option<String> {
    let server = env::var("GITHUB_SERVER_URL").ok()?;
    Some(format!("{server}/{}", env::var("GITHUB_REPOSITORY").ok()?))
}

impl Site {
    pub(crate) fn new(page: String, url: Option<&str>) -> Outcome<Self> {
        let url = url.map(folder_url).transpose().map_err(|why| format!("--url: {why}"))?;
        Ok(Self { page, url })
    }

    /// The public URL of a path; none without the site's.
    pub(crate) fn absolute(&self, path: &str) -> Option<String> {
        Some(format!("{}{path}", self.url.as_ref()?))
    }

    /// The files that the playground needs for a lesson in this language.
    pub(crate) fn player_files(&self, language: Language) -> Vec<&str> {
        let loader = format!("{}-loader", language.code());
        let expected =
            ["figure", "figure-styles", "lab", "page-styles", "lessons", language.code(), &loader];
        let mut files = Vec::new();
        for tag in self.page.split('<') {
            let downloads = tag.split_once("data-download=\"").and_then(|it| it.1.split_once('"'));
            if downloads.is_none_or(|(names, _)| names.split(' ').any(|it| expected.contains(&it)))
            {
                files.extend(tag.split("=\"./").skip(1).filter_map(|rest| rest.split('"').next()));
            }
        }
        files.sort_unstable();
        files.dedup();
        files
    }

    /// The playground's page, with its link to the course and its preview image.
    pub(crate) fn playground(&self) -> Outcome<String> {
        const LINK: &str = " href=\"#lesson/why-consensus\"";
        const CARD: &str = "<meta name=\"twitter:card\" content=\"summary\"";
        let overview = page_address(Language::ENGLISH, Some("how-raft-works"));
        let mut edits = vec![
            ("<html ", "<html data-course=\"course/\" ".to_owned()),
            (LINK, format!(" href=\"{overview}\"")),
        ];
        if let Some(image) = self.absolute(&preview_path(None)) {
            let tag = html! { meta property="og:image" content=(image); }.into_string();
            edits.push((CARD, tag + &CARD.replace("summary", "summary_large_image")));
        }
        let mut page = self.page.clone();
        for (old, new) in edits {
            if !page.contains(old) {
                return Err(format!("expected {old} in the playground's page"));
            }
            page = page.replacen(old, &new, 1);
        }
        Ok(page)
    }

    /// The list of all pages for search engines; none without the site's URL.
    pub(crate) fn sitemap(&self, paths: &[String]) -> Option<String> {
        let url = self.url.as_ref()?;
        let set = html! {
            urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" {
                url { loc { (url) } }
                @for path in paths { url { loc { (url) (path) } } }
            }
        };
        Some(format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n", set.into_string()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::course::catalog::Catalog;

    const PAGE: &str = "<html lang=\"en\"><meta name=\"twitter:card\" content=\"summary\"/>\
        <link href=\"./a.css\"><meta data-download=\"import lab\" content=\"./p.wasm\">\
        <meta data-download=\"tools\" content=\"./t.wasm\"><meta data-download=\"ko\" content=\"./ko.txt\">\
        <a href=\"#lesson/why-consensus\">Read</a><script src=\"./loader.js\" data-wasm=\"./m.wasm\">";

    #[test]
    fn the_player_of_a_language_has_no_tool_and_no_other_language() {
        let site = Site::new(PAGE.to_owned(), None).unwrap();
        assert_eq!(
            site.player_files(Language::ENGLISH),
            ["a.css", "loader.js", "m.wasm", "p.wasm"]
        );
        assert!(site.player_files(Language::KOREAN).contains(&"ko.txt"));
    }

    #[test]
    fn only_a_site_with_a_url_has_a_sitemap_and_an_image() {
        let site = Site::new(PAGE.to_owned(), None).unwrap();
        assert!(site.sitemap(&[]).is_none() && !site.playground().unwrap().contains("og:image"));

        let site = Site::new(PAGE.to_owned(), Some("https://a.example/r&d")).unwrap();
        let sitemap = site.sitemap(&Catalog::read().unwrap().addresses()).unwrap();
        let pages = Language::ALL.len() * (scenario::lessons::ALL.len() + 5) + 1;
        assert_eq!(sitemap.matches("<loc>https://a.example/r&amp;d/").count(), pages);
        let image = "content=\"https://a.example/r&amp;d/course/previews/playground.png\"";
        assert!(site.playground().unwrap().contains(image));
    }
}
