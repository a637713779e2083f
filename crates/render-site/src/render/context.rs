//! The surroundings of an article.

use crate::Outcome;
use crate::article::Article;
use crate::lesson::Lesson;
use crate::texts::Texts;

/// The other pages of a site: a function from a relative link to its address, or to the reason why it is dead.
/// An empty address leaves the link's text alone.
pub(crate) type Pages<'a> = &'a dyn Fn(&str) -> Outcome<String>;

#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) article: &'a Article,
    /// The article's own lesson.
    pub(crate) lesson: Option<&'a Lesson>,
    pub(crate) texts: &'a Texts,
    /// The address of the playground's folder, with a final slash.
    pub(crate) home: &'a str,
    /// True for a page of the manual, whose pictures are files of their own and whose scenarios open in the lab.
    pub(crate) is_manual: bool,
    pub(crate) pages: Pages<'a>,
    /// A function that takes each warning, which has its file and line.
    pub(crate) warn: &'a dyn Fn(String),
}

impl Context<'_> {
    /// The address that opens a fragment in the playground.
    pub(super) fn playground(&self, fragment: &str) -> String {
        format!("{}#{fragment}", self.home)
    }
}
