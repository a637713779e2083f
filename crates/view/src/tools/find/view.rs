//! The find tool: a search for the shortest run that breaks without a rule.

use crate::tools::find::finder::SearchOptions;
use crate::tools::find::state::{FindState, RandomSearch};
use crate::tools::find::update::can_find_from_now;
use playback::clock;
use raft::Rule;
use scenario::{rows, text};
use sim::Time;
use view_player::Player;

/// The find tool.
#[derive(Clone, Debug, PartialEq)]
pub struct FindView {
    /// The rules that are off, each with the behaviour of servers without it.
    pub off: Vec<(&'static str, &'static str)>,
    /// The rules that can be off, to choose one.
    pub choices: Vec<(Rule, &'static str)>,
    /// The choices for the search.
    pub options: SearchOptions,
    /// True if a search can continue from the moment that is shown.
    pub can_continue: bool,
    /// True if threads search now.
    pub is_running: bool,
    /// `9120 clusters, 3800 a second`; empty before the first search.
    pub progress: String,
    /// The number of rules that decided something in these clusters: what never happened was not searched.
    pub coverage: String,
    /// The shortest run that was found.
    pub found: Option<FoundView>,
}

/// A found run.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundView {
    /// The violated property, or that the servers never agree.
    pub violation: String,
    /// `found after 0.8 s`.
    pub after: String,
    /// The actions with their times, as in a scenario.
    pub actions: Vec<(String, String)>,
    /// The steps in which it became shorter; none if it was as short from the beginning.
    pub steps: Option<StepsView>,
}

/// The number of actions of the shortest run over time, as a line that falls in steps.
#[derive(Clone, Debug, PartialEq)]
pub struct StepsView {
    /// The line.
    pub line: String,
    /// The numbers of actions, each where its step begins.
    pub counts: Vec<(u32, u32, usize)>,
}

impl StepsView {
    /// The size of the drawing.
    pub const SIZE: (u32, u32) = (340, 44);
    /// The least time that it shows, in milliseconds.
    const MIN_MS: f64 = 5_000.0;
    /// The width of a number.
    const COUNT: u32 = 18;

    fn of(search: &RandomSearch) -> Option<Self> {
        let ((_, max), (_, min)) = (search.steps.first()?, search.steps.last()?);
        let (width, height) = (f64::from(Self::SIZE.0 - Self::COUNT), Self::SIZE.1);
        let across = |ms: f64| (ms * width / search.ms.max(Self::MIN_MS)) as u32;
        // The first step has room for its number above it.
        let down =
            |actions: usize| height - 2 - (actions * (height as usize - 16) / (*max).max(1)) as u32;
        let mut line = String::new();
        let mut counts = Vec::new();
        for (ms, actions) in &search.steps {
            let (x, y) = (across(*ms), down(*actions));
            let verb = if line.is_empty() { format!("M{x} {y}") } else { format!("H{x}V{y}") };
            line.push_str(&verb);
            // A run with fewer servers or an earlier end has as many actions.
            if counts.last().is_some_and(|(_, _, last)| last == actions) {
                continue;
            }
            let room = counts.last().is_none_or(|(last, _, _)| last + Self::COUNT <= x);
            if !room && actions == min {
                counts.pop();
            }
            if room || actions == min {
                counts.push((x, y - 4, *actions));
            }
        }
        line.push_str(&format!("H{}", across(search.ms)));
        (min < max).then_some(Self { line, counts })
    }
}

impl FindView {
    pub(crate) fn of(state: &FindState, player: &Player) -> Self {
        let language = player.language;
        let search = state.search.as_ref();
        let off = search.map_or(player.timeline().world().settings().raft.off, |search| search.off);
        let rules = Rule::ALL.iter().copied().filter(|rule| rule.can_be_off());
        let off = rules.clone().filter(|rule| off.contains(*rule));
        let progress = |search: &RandomSearch| {
            let rate = (search.worlds as f64 * 1_000.0 / search.ms.max(1.0)) as u64;
            text!(language, "find-progress", worlds = search.worlds, rate = rate)
        };
        Self {
            off: off.map(|rule| (rule.id(), language.part(rows!("off"), rule.id(), 0))).collect(),
            options: state.options,
            can_continue: can_find_from_now(state, player),
            choices: rules
                .map(|rule| (rule, language.part(rows!("protection"), rule.id(), 0)))
                .collect(),
            is_running: search.is_some_and(|search| search.is_running),
            progress: search.map_or(String::new(), progress),
            coverage: search.map_or(String::new(), |search| {
                text!(language, "find-reached", rules = search.rules.len())
            }),
            found: search.and_then(|search| found(search, player)),
        }
    }
}

fn found(search: &RandomSearch, player: &Player) -> Option<FoundView> {
    let language = player.language;
    let (scenario, (ms, _)) = search.shortest.as_ref().zip(search.steps.last())?;
    let violated = crate::tools::find::found::violation(scenario).map(|(_, property)| property);
    let action =
        |timed: &sim::TimedAction| (clock::brief(timed.at), scenario::action_text(&timed.action));
    let tenths = (ms / 100.0) as u64;
    Some(FoundView {
        violation: crate::tools::find::found::failure(violated, language),
        after: text!(language, "find-after", span = Time(tenths * 100_000)),
        actions: scenario.script.actions.iter().map(action).collect(),
        steps: StepsView::of(search),
    })
}
