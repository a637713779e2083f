//! Actions on whole sites in words.

use crate::language::{Language, fill};
use crate::rows;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use sim::{Site, SiteAction, SiteLinks};

/// An action on a site in a word or two, for a mark on the timeline.
#[must_use]
pub fn site_mark(action: &SiteAction, language: Language) -> String {
    describe_site_action(action, 1, language)
}

/// The text of the verb that the action repeats, with sites in the place of servers.
#[must_use]
pub fn describe_site_action(action: &SiteAction, part: usize, language: Language) -> String {
    let (verb, name, value) = match action {
        SiteAction::Servers(verb, site) => (verb.name(), "server", site.to_string()),
        SiteAction::Cut(links) => ("cut", "ways", links_text(links, language)),
        SiteAction::Restore(links) => ("mend", "ways", links_text(links, language)),
        SiteAction::Partition(groups) => {
            let names =
                |group: &Vec<Site>| group.iter().map(Site::name).collect::<Vec<_>>().join(" ");
            let text = groups.iter().map(names).collect::<Vec<_>>().join(" | ");
            (if groups.len() == 1 { "partition.one" } else { "partition" }, "groups", text)
        }
    };
    fill(language.part(rows!("action"), verb, part), &[(name, &value)])
}

/// `home ↔ remote`, `home → all`.
fn links_text(links: &SiteLinks, language: Language) -> String {
    let to = links.to.as_ref().map_or(language.part(rows!("selector"), "links", 0), Site::name);
    format!("{} {} {to}", links.from, if links.is_bidirectional { "↔" } else { "→" })
}
