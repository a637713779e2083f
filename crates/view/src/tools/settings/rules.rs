//! The rules tool: the mistakes by subject, the other rules by chapter, and their counts in this run.

use crate::tools::compare::state::CompareState;
use crate::tools::compare::view::ChangeDraftView;
use crate::tools::settings::state::SettingsState;
use playback::clock;
use raft::{Guarantee, Rule, RuleSet, Term};
use scenario::{Change, GlossaryTerm, corpus, rows, text};
use sim::{RuleCount, Setting, SettingValue};
use view_player::Player;
use view_player::choice::RuleFilter;
use view_player::words::Language;

/// The rules.
#[derive(Clone, Debug, PartialEq)]
pub struct RulesView {
    /// `88 sentences, 30 can be off`.
    pub summary: String,
    /// The filter of the list.
    pub filter: RuleFilter,
    /// Words that each of them has.
    pub query: String,
    /// The listed rules that can be off.
    pub subjects: Vec<SubjectView>,
    /// The other listed rules.
    pub chapters: Vec<ChapterView>,
    /// Runs with partial connectivity, by name and title.
    pub runs: Vec<Runs>,
    /// The number of rules that are off, and the setting that switches them all on.
    pub off: Option<(String, &'static Setting, SettingValue)>,
}

/// The mistakes in one part of Raft.
#[derive(Clone, Debug, PartialEq)]
pub struct SubjectView {
    /// The heading.
    pub name: &'static str,
    /// The listed mistakes.
    pub mistakes: Vec<MistakeView>,
}

/// A rule that can be off, by what a server then does.
#[derive(Clone, Debug, PartialEq)]
pub struct MistakeView {
    /// The rule.
    pub rule: Rule,
    /// `acknowledges entries before persisting them`.
    pub behaviour: &'static str,
    /// The rule with its switch; none while it is on and folded.
    pub row: Option<RuleRow>,
}

/// The rules of a chapter that cannot be off.
#[derive(Clone, Debug, PartialEq)]
pub struct ChapterView {
    /// `§5.2`, `thesis §4.1`.
    pub section: &'static str,
    /// The name.
    pub name: &'static str,
    /// `14 rules, fired ×61`.
    pub summary: String,
    /// The listed rules; none if the chapter is folded.
    pub rules: Vec<RuleRow>,
    /// True if the chapter is unfolded.
    pub is_open: bool,
}

/// One rule.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleRow {
    /// The rule.
    pub rule: Rule,
    /// A short name of the protection that it gives, if it can be off.
    pub protection: &'static str,
    /// The number of times it fired: `fired ×3`, `not fired yet`, `disregarded ×2`.
    pub fired: String,
    /// The record in which it last fired, with its time, server and term.
    pub last: Option<(u64, String, Term)>,
    /// The property that it protects, if it can be off.
    pub property: Option<String>,
    /// The setting that switches it, if it can be off.
    pub switch: Option<(&'static Setting, SettingValue)>,
    /// The difference of a run that has only this rule switched.
    pub change: Option<Change>,
    /// True if it is off.
    pub is_off: bool,
    /// The choice of a second run with this rule switched, if it is open here.
    pub draft: Option<ChangeDraftView>,
}

impl RulesView {
    /// The words of Raft that are sought, with their meanings.
    #[must_use]
    pub fn explained(&self, language: Language) -> Vec<(&'static str, &'static str)> {
        explained(&self.query, language)
    }

    pub(crate) fn of(state: &SettingsState, player: &Player, compare: &CompareState) -> Self {
        let language = player.language;
        let list = &state.rules;
        let off = player.timeline().world().settings().raft.off;
        let of_raft = || Rule::ALL.iter().copied().filter(|rule| rule.section().contains('§'));
        let mut chapters: Vec<ChapterView> = Vec::new();
        for rule in of_raft().filter(|rule| !rule.can_be_off() && is_listed(state, player, *rule)) {
            let section = chapter_of(rule);
            let at = chapters.iter().position(|chapter| chapter.section == section);
            let at = at.unwrap_or_else(|| {
                chapters.push(chapter(state, player, section));
                chapters.len() - 1
            });
            let Some(chapter) = chapters.get_mut(at) else { continue };
            if chapter.is_open {
                chapter.rules.push(row(player, compare, rule, off));
            }
        }
        sim::sort_by_key(&mut chapters, |chapter| order(chapter.section));
        let count = off.iter().count();
        Self {
            summary: text!(
                language,
                "rules-summary",
                count = of_raft().count(),
                some = of_raft().filter(|rule| rule.can_be_off()).count()
            ),
            filter: list.filter,
            query: list.query.clone(),
            subjects: subjects(state, player, compare, off),
            chapters,
            runs: runs(state, player),
            off: if count > 0 {
                let label = text!(language, "rules-off", count = count);
                Some((label, Setting::rules(), SettingValue::Rules(RuleSet::NONE)))
            } else {
                None
            },
        }
    }
}

/// The subjects that have a listed mistake.
fn subjects(
    state: &SettingsState,
    player: &Player,
    compare: &CompareState,
    off: RuleSet,
) -> Vec<SubjectView> {
    let language = player.language;
    let mut subjects = Vec::new();
    for subject in &corpus::SUBJECTS {
        let mut mistakes = Vec::new();
        for rule in subject.rules().filter(|rule| is_listed(state, player, *rule)) {
            let is_open = state.rules.is_open(rule.id()) || off.contains(rule);
            let row = if is_open { Some(row(player, compare, rule, off)) } else { None };
            let behaviour = language.part(rows!("off"), rule.id(), 0);
            mistakes.push(MistakeView { rule, behaviour, row });
        }

        if !mistakes.is_empty() {
            subjects.push(SubjectView { name: subject.name(language), mistakes });
        }
    }
    subjects
}

/// The words that are sought by one of their forms, or by its beginning.
fn explained(sought: &str, language: Language) -> Vec<(&'static str, &'static str)> {
    let sought = sought.trim().to_lowercase();
    let is_it = |word: &GlossaryTerm| {
        2 <= sought.chars().count()
            && word.forms(language).any(|form| form.to_lowercase().starts_with(&sought))
    };
    let words = GlossaryTerm::ALL.iter().copied().filter(is_it);
    words
        .map(|it| (it.forms(language).next().unwrap_or_default(), it.definition(language)))
        .collect()
}

/// A heading, its explanation, and runs by name and title.
pub type Runs = (&'static str, &'static str, Vec<(&'static str, &'static str)>);

/// The runs that show the limits of Raft and the effect of settings. They are no rules, so a search
/// omits them.
fn runs(state: &SettingsState, player: &Player) -> Vec<Runs> {
    let list = &state.rules;
    let language = player.language;
    if list.filter != RuleFilter::All || list.has_query() {
        return Vec::new();
    }
    let titles = |runs: &[(&'static str, &'static str)]| {
        runs.iter().map(|(name, text)| (*name, corpus::title(text, language))).collect()
    };
    vec![
        (
            text!(language, "runs-partial"),
            text!(language, "runs-partial-hint"),
            titles(corpus::PARTIAL),
        ),
        (text!(language, "runs-flow"), text!(language, "runs-flow-hint"), titles(corpus::FLOW)),
        (
            text!(language, "runs-variants"),
            text!(language, "runs-variants-hint"),
            titles(corpus::VARIANTS),
        ),
    ]
}

/// True if the rule matches the filter and the search.
fn is_listed(state: &SettingsState, player: &Player, rule: Rule) -> bool {
    let list = &state.rules;
    let RuleCount { count, skipped: missed, .. } = player.timeline().world().rule_count(rule);
    let is_kind = match list.filter {
        RuleFilter::All => true,
        RuleFilter::Fired => 0 < count + missed,
    };
    if !is_kind || !list.has_query() {
        return is_kind;
    }
    let describe = |kind| player.language.find(kind, rule.id(), "").unwrap_or_default();
    let keeps = protection_name(player.language, rule);
    let texts = [
        rule.sentence(),
        rule.id(),
        keeps,
        rule.section(),
        describe(rows!("off")),
        describe(rows!("rule")),
        describe(rows!("tells")),
        describe(rows!("keywords")),
        // Engineers use the English terms in every language.
        Language::ENGLISH.find(rows!("keywords"), rule.id(), "").unwrap_or_default(),
    ];
    let texts = texts.map(str::to_lowercase);
    let words = list.query.to_lowercase();
    // Each word may stand anywhere.
    words.split_whitespace().all(|word| texts.iter().any(|text| text.contains(word)))
}

fn protection_name(language: Language, rule: Rule) -> &'static str {
    if rule.can_be_off() { language.part(rows!("protection"), rule.id(), 0) } else { "" }
}

fn chapter(state: &SettingsState, player: &Player, section: &'static str) -> ChapterView {
    let list = &state.rules;
    let language = player.language;
    let world = player.timeline().world();
    let rules =
        Rule::ALL.iter().copied().filter(|rule| !rule.can_be_off() && chapter_of(*rule) == section);
    let fired: u32 = rules.clone().map(|rule| world.fired(rule)).sum();
    ChapterView {
        section,
        name: language.part(
            rows!("chapter"),
            section.replace(" §", "-").trim_start_matches('§'),
            0,
        ),
        summary: match rules.count() {
            1 => text!(language, "chapter-summary.one", fired = fired),
            count => text!(language, "chapter-summary", count = count, fired = fired),
        },
        rules: Vec::new(),
        is_open: list.is_open(section),
    }
}

fn row(player: &Player, compare: &CompareState, rule: Rule, off: RuleSet) -> RuleRow {
    let language = player.language;
    let world = player.timeline().world();
    let RuleCount { count, skipped: missed, last: (record, time, server) } =
        *world.rule_count(rule);
    let is_off = off.contains(rule);
    let fired = match (count, missed) {
        (0, 0) => text!(language, "fired-not").to_owned(),
        (_, missed) if is_off => text!(language, "fired-missed", count = missed),
        (count, _) => text!(language, "fired", count = count),
    };
    let last = server.map(|server| {
        let term = world.server(server).map(|server| server.node().current_term());
        let clock = clock::brief(time);
        (
            record,
            text!(language, "rule-last", clock = clock, server = server),
            term.unwrap_or_default(),
        )
    });
    let switched = if is_off { off.without(rule) } else { off.with(rule) };
    let switch = if rule.can_be_off() {
        Some((Setting::rules(), SettingValue::Rules(switched)))
    } else {
        None
    };

    // The other rules stay as they are, even if the run switches them.
    let disabled = player.timeline().branch().script().disabled_rules(None);
    let compared =
        if disabled.contains(rule) { disabled.without(rule) } else { disabled.with(rule) };
    let change = switch.map(|(setting, _)| Change::Setting(setting, SettingValue::Rules(compared)));
    let open = compare.draft.as_ref().map(|open| open.change);
    RuleRow {
        rule,
        protection: protection_name(language, rule),
        fired,
        last,
        property: protection(rule, language),
        switch,
        change,
        is_off,
        draft: if open.is_some() && open == change {
            ChangeDraftView::of(compare, &player.playback, player.language)
        } else {
            None
        },
    }
}

/// The sentence about the property that a rule protects; none if it cannot be disabled.
fn protection(rule: Rule, language: Language) -> Option<String> {
    match rule.property() {
        Some(property) => {
            let property = language.part(rows!("property"), checked(property), 0);
            Some(text!(language, "guards", property = property))
        }
        None if rule.can_be_off() => Some(text!(language, "guards-nothing").to_owned()),
        None => None,
    }
}

/// The name of the check that reports when this property is violated.
const fn checked(property: Guarantee) -> &'static str {
    match property {
        Guarantee::ElectionSafety
        | Guarantee::LogMatching
        | Guarantee::LeaderCompleteness
        | Guarantee::StateMachineSafety => property.id(),
        Guarantee::Linearizability => "reads-are-current",
        Guarantee::Liveness => "leader-in-time",
    }
}

/// `§5.4` of `§5.4.1`: of several the first, and no deeper than two levels.
fn chapter_of(rule: Rule) -> &'static str {
    let section = rule.section();
    let first = section.split(',').next().unwrap_or(section);
    let mut dots = first.match_indices('.').map(|(at, _)| at);
    let end = dots.nth(1).unwrap_or(first.len());
    &first[..end]
}

/// The paper first, then the thesis, by their numbers.
fn order(section: &str) -> (bool, u32, u32) {
    let (work, numbers) = section.split_once('§').unwrap_or_default();
    let (chapter, part) = numbers.split_once('.').unwrap_or((numbers, "0"));
    (!work.is_empty(), chapter.parse().unwrap_or(0), part.parse().unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lab::Lab;
    use view_player::choice::Theme;

    #[test]
    fn every_rule_of_raft_has_a_chapter_with_a_name_in_every_language() {
        for rule in Rule::ALL.iter().copied().filter(|rule| rule.section().contains('§')) {
            let section = chapter_of(rule);
            for language in Language::ALL.iter().copied() {
                let id = section.replace(" §", "-");
                let name = language.part(rows!("chapter"), id.trim_start_matches('§'), 0);
                assert!(!name.is_empty(), "{section}");
            }
        }
        assert_eq!(chapter_of(Rule::OldTermNotCounted), "§5.4");
        assert!(order("§8") < order("thesis §3.8") && order("thesis §9.6") < order("thesis §10.2"));
    }

    #[test]
    fn each_rule_is_listed_once_and_as_a_mistake_if_it_can_be_off() {
        let mut lab = Lab::open("", "", Language::ENGLISH, Theme::System);
        // Every section has this sign, and a search unfolds what it finds.
        lab.settings.rules.query = "§".to_owned();
        let view = RulesView::of(&lab.settings, &lab.player, &lab.compare);

        let mistakes = view.subjects.iter().flat_map(|it| &it.mistakes);
        let mut listed: Vec<_> = mistakes.map(|it| (it.row.as_ref().unwrap().rule, true)).collect();
        listed.extend(view.chapters.iter().flat_map(|it| &it.rules).map(|it| (it.rule, false)));
        listed.sort();

        let of_raft = Rule::ALL.iter().filter(|rule| **rule != Rule::SkipsDisabledRule);
        let mut expected: Vec<_> = of_raft.map(|rule| (*rule, rule.can_be_off())).collect();
        expected.sort();
        assert_eq!(listed, expected);
    }

    #[test]
    fn a_rule_is_found_by_what_happens_without_it() {
        let mut lab = Lab::open("", "", Language::ENGLISH, Theme::System);
        lab.settings.rules.query = "older last term".to_owned();
        let found: Vec<Rule> = Rule::ALL
            .iter()
            .copied()
            .filter(|rule| is_listed(&lab.settings, &lab.player, *rule))
            .collect();
        assert_eq!(found, [Rule::LogNotUpToDate]);
        lab.settings.rules.query = "counting replicas".to_owned();
        assert!(
            is_listed(&lab.settings, &lab.player, Rule::OldTermNotCounted),
            "as the lessons say it"
        );
    }

    #[test]
    fn a_mistake_is_found_by_its_everyday_name() {
        let chinese = Language::from_code("zh").unwrap();
        for (language, query, expected) in [
            (Language::ENGLISH, "fsync", "entries-on-disk"),
            (Language::ENGLISH, "Duplicate vote", "counts-vote"),
            (Language::ENGLISH, "truncate", "has-entries"),
            (Language::KOREAN, "중복 투표", "one-vote-per-term"),
            (Language::KOREAN, "split brain", "wins-election"),
            (chinese, "脑裂", "reverts-to-follower"),
        ] {
            let mut lab = Lab::open("", "", language, Theme::System);
            lab.settings.rules.query = query.to_owned();
            let listed =
                Rule::ALL.iter().filter(|rule| is_listed(&lab.settings, &lab.player, **rule));
            let found: Vec<&str> = listed.map(|rule| rule.id()).collect();
            assert!(found.contains(&expected) && found.len() < 15, "{query}: {found:?}");
        }
    }

    #[test]
    fn a_word_that_is_sought_is_explained() {
        let names = |sought| {
            let words = explained(sought, Language::ENGLISH);
            words.into_iter().map(|(name, _)| name).collect::<Vec<_>>()
        };
        assert_eq!(names("no-op"), ["noop"]);
        assert_eq!(names("Terms"), ["term"]);
        assert_eq!(names("t"), [""; 0]);
    }
}
