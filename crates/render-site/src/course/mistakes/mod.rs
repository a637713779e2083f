//! The entries of “Mistakes in Raft implementations”: one for each rule that can be off.
//!
//! `mistakes.md` has the text around them, each language's `course.txt` their harm, and `reports.tsv` the public bugs.
//! The search also finds a mistake by its lines in `descriptions.tsv`.

mod lines;

use crate::Outcome;
use crate::article::{Article, Block, Heading, Kind, Text};
use crate::texts::Texts;
use pulldown_cmark::HeadingLevel;
use raft::Rule;
use scenario::typography::{capitalized, colon, comma};
use scenario::{Language, corpus, rows};
use view_figure::puzzle::{Address, LEVELS};

const DESCRIPTIONS: &str = include_str!("descriptions.tsv");
const REPORTS: &str = include_str!("reports.tsv");

/// The lessons that explain a rule, each with its rules.
#[rustfmt::skip]
const LESSONS: &[(&str, &[Rule])] = &[
    ("clean-election", &[Rule::VotedForAnother, Rule::KeepsVote]),
    ("newer-leader", &[Rule::NewerTerm, Rule::RevertsToFollower, Rule::StaleRequest, Rule::StaleResponse]),
    ("split-votes", &[Rule::DenialKeepsTimer]),
    ("majorities", &[Rule::CountsVote, Rule::WinsElection]),
    ("back-from-isolation", &[Rule::PreVoteIsNoVote]),
    ("up-to-date-log", &[Rule::LogNotUpToDate, Rule::GrantsVote, Rule::LaterTermWins]),
    ("way-of-a-command", &[Rule::Commits, Rule::LearnsCommit, Rule::CountsAcknowledgement]),
    ("conflicting-logs", &[
        Rule::RejectsEntries, Rule::DeletesConflict, Rule::HasEntries, Rule::Acknowledges,
        Rule::RejectionMatchesNothing, Rule::Backtracks,
    ]),
    ("old-entry", &[Rule::OldTermNotCounted]),
    ("power-cut", &[Rule::EntriesOnDisk]),
    ("first-on-disk", &[Rule::VoteOnDisk, Rule::CountsItself, Rule::DiskReplaced]),
    ("snapshots", &[
        Rule::KeepsSuffix, Rule::DropsLog, Rule::HasSnapshot, Rule::CompactedMatches, Rule::SnapshotWhenBehind,
    ]),
    ("changing-members", &[
        Rule::OneChangeAtATime, Rule::ChangesAfterOwnCommit, Rule::BothMajorities, Rule::RollsBackConfiguration,
        Rule::ExcludesItself, Rule::RemovedLeaderStepsDown, Rule::CampaignsThoughRemoved, Rule::VotesForNonMembers,
    ]),
    ("stale-read", &[Rule::ConfirmsLeadership, Rule::ReadsAfterOwnCommit, Rule::CountsRound, Rule::LeaseAllowsForDrift]),
    ("vote-during-lease", &[Rule::LeaseEndsWithTransfer]),
    ("asked-twice", &[Rule::RepeatsResponse, Rule::UnknownSession, Rule::SnapshotHoldsSessions]),
];

/// A function from the name of a lesson to the title of its article.
type LessonTitle<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The rules that a lesson explains.
pub(super) fn of_lesson(name: &str) -> &'static [Rule] {
    LESSONS.iter().find(|(lesson, _)| *lesson == name).map_or(&[], |(_, rules)| rules)
}

/// The heading of an entry: what a server does without the rule.
pub(super) fn title(rule: Rule, language: Language) -> String {
    capitalized(language.part(rows!("off"), rule.id(), 0))
}

/// Inserts the subjects with their entries before the article's last section.
pub(super) fn add_to(article: &mut Article, lessons: LessonTitle<'_>, texts: &Texts) -> Outcome {
    let last_section = article.blocks.iter().rposition(|it| matches!(it.kind, Kind::Heading(_)));
    let position = last_section.ok_or(article.error(1, "expected a section after the mistakes"))?;

    let mut kinds = Vec::new();
    for subject in &corpus::SUBJECTS {
        kinds.push(heading(HeadingLevel::H2, subject.id, subject.name(texts.language)));
        for rule in subject.rules() {
            kinds.extend(entry(rule, lessons, texts)?);
        }
    }

    let blocks = kinds.into_iter().map(|kind| Block { line: 0, kind });
    article.blocks.splice(position..position, blocks);
    Ok(())
}

fn heading(level: HeadingLevel, id: &str, text: &str) -> Kind {
    // The course's index lists the headings with a written id, and has room only for the subjects.
    let has_written_id = level == HeadingLevel::H2;
    Kind::Heading(Heading { level, id: id.to_owned(), has_written_id, text: Text::literal(text) })
}

fn entry(rule: Rule, lessons: LessonTitle<'_>, texts: &Texts) -> Outcome<[Kind; 5]> {
    let language = texts.language;
    let facts = [
        ("mistake-reports", reports(rule)),
        ("mistake-lesson", lesson_links(rule, lessons)?),
        ("mistake-puzzle", puzzle_links(rule, language)),
        ("mistake-keywords", keywords(rule, language)),
    ];
    let mut list = String::new();
    for (key, items) in facts.iter().filter(|(_, items)| !items.is_empty()) {
        list +=
            &format!("- {}{}{}\n", texts.get(key), colon(language), items.join(comma(language)));
    }

    Ok([
        heading(HeadingLevel::H3, rule.id(), &title(rule, language)),
        Kind::Prose(Text::generated(texts.get(&format!("harm.{}", rule.id())))),
        Kind::Contrast(lines::of(rule)?),
        Kind::Counterexample(rule),
        Kind::Prose(Text::generated(&list)),
    ])
}

/// The links to the public bugs that had this mistake.
fn reports(rule: Rule) -> Vec<String> {
    let mut links = Vec::new();
    for row in REPORTS.lines() {
        if let [id, name, url] = row.split('\t').collect::<Vec<_>>()[..]
            && id == rule.id()
        {
            links.push(format!("[{name}]({url})"));
        }
    }
    links
}

fn lesson_links(rule: Rule, lessons: LessonTitle<'_>) -> Outcome<Vec<String>> {
    let mut links = Vec::new();
    for (name, _) in LESSONS.iter().filter(|(_, rules)| rules.contains(&rule)) {
        let title = lessons(name).ok_or(format!("expected a lesson, found {name}"))?;
        links.push(format!("[{title}]({name}.md)"));
    }
    Ok(links)
}

fn puzzle_links(rule: Rule, language: Language) -> Vec<String> {
    let mut links = Vec::new();
    for level in &LEVELS {
        if scenario::parse(level.text).is_ok_and(|it| it.script.settings.raft.off.contains(rule)) {
            let address = Address::new(level.name, &[]);
            links.push(format!("[{}](playground:{address})", level.title(language)));
        }
    }
    links
}

/// The rule's id, and the everyday names of its mistake. Engineers use the English ones in every language.
pub(super) fn keywords(rule: Rule, language: Language) -> Vec<String> {
    let mut words = vec![rule.id().to_owned()];
    for language in [language, Language::ENGLISH] {
        for word in language.part(rows!("keywords"), rule.id(), 0).split([',', '，']) {
            let word = word.trim().to_owned();
            if !words.contains(&word) {
                words.push(word);
            }
        }
    }
    words
}

/// The mistake in the words of bug reports, in English.
pub(super) fn descriptions(rule: Rule) -> Vec<&'static str> {
    let rows = DESCRIPTIONS.lines().filter_map(|row| row.split_once('\t'));
    rows.filter(|(id, _)| *id == rule.id()).map(|(_, text)| text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::course::catalog::Catalog;

    fn switchable() -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(|rule| rule.can_be_off())
    }

    #[test]
    fn every_mistake_has_descriptions_and_every_description_a_mistake() {
        let counts: Vec<usize> = switchable().map(|rule| descriptions(rule).len()).collect();
        assert!(!counts.contains(&0));
        assert_eq!(counts.iter().sum::<usize>(), DESCRIPTIONS.lines().count() - 1);
    }

    #[test]
    fn every_rule_that_can_be_off_has_an_anchor_in_each_language_and_one_lesson() {
        for edition in Catalog::read().unwrap().0 {
            let anchors = edition.find(view_player::MISTAKES).unwrap().article.anchors();
            for rule in switchable() {
                assert_eq!(anchors.iter().filter(|id| *id == rule.id()).count(), 1, "{rule:?}");
            }
        }
        for rule in switchable() {
            assert_eq!(LESSONS.iter().filter(|(_, it)| it.contains(&rule)).count(), 1, "{rule:?}");
        }
    }

    #[test]
    fn every_report_is_listed_under_a_mistake() {
        let rows = REPORTS.lines().filter(|row| !row.starts_with('#'));
        assert_eq!(switchable().flat_map(reports).count(), rows.count());
    }

    #[test]
    fn every_puzzle_is_linked_from_one_mistake() {
        let links = switchable().flat_map(|rule| puzzle_links(rule, Language::ENGLISH));
        assert_eq!(links.count(), LEVELS.len());
    }
}
