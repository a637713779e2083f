//! The view model of the algorithm.

use super::facts;
use super::state::{Replayed, Subject};
use crate::geometry::roles::RolePair;
use crate::panel::Reason;
use crate::panel::listing::{ListingLine, ListingView};
use crate::state::player::Player;
use playback::clock;
use playback::messages::headline;
use raft::{Fired, Rule};
use scenario::{Language, rows, text};
use sim::Record;
use sim_pseudocode::{Handler, LineId, LineState, Listing, Row};
use std::ops::RangeInclusive;

/// The things that a line of the algorithm is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The entries that it reads or writes.
    pub cells: Vec<(raft::NodeId, RangeInclusive<raft::Index>)>,
    /// The arrow that its server takes.
    pub arrow: Option<RolePair>,
}

/// The maximum number of listings of one event, and of the sentences after them.
const MAX_LISTINGS: usize = 3;
const MAX_NOTES: usize = 12;

/// The algorithm at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AlgorithmView {
    /// The event in one sentence; empty without one.
    pub headline: String,
    /// The sentence that only the selected server is followed; empty without one.
    pub filter: String,
    /// True if the event is the delivery of a message that still waits.
    pub is_preview: bool,
    /// Its handler, and those of the disk writes that follow. Empty if only sentences explain it.
    pub listings: Vec<ListingView>,
    /// The sentences about the rules that those do not tell.
    pub notes: Vec<Reason>,
    /// The marks of the line that is pointed at or chosen.
    pub highlight: Highlight,
    /// True during the search for the chosen line.
    pub is_searching: bool,
    /// True if Run to this line is offered.
    pub can_run: bool,
    /// True if Strike out and Restore are offered.
    pub can_strike: bool,
    /// True if a line offers its counterexample, which replaces the run.
    pub offers_counterexamples: bool,
}

type Step<'a> = (&'a Record, &'a Listing);

impl AlgorithmView {
    /// The algorithm for a picture; none unless the user has turned to it.
    #[must_use]
    pub fn of_picture(player: &Player) -> Option<Self> {
        player.algorithm_option()?;
        Some(Self::of(player)).filter(|view| !view.listings.is_empty())
    }

    /// The lit line, if a search from the shown time finds it at once.
    pub fn line_at_moment(&self, player: &Player) -> Option<LineId> {
        let is_now = player
            .replayed()
            .first()
            .is_some_and(|(record, _)| record.time == player.playback.now());
        if !is_now || self.is_preview {
            return None;
        }
        let mut lines = self.listings.iter().flat_map(|listing| &listing.lines);
        lines.find(|line| line.is_highlighted && line.state.is_hit()).map(|line| line.id)
    }

    /// The event and the lit line with its values, for readers who do not see a picture.
    #[must_use]
    pub fn description(&self) -> String {
        let mut lines = self.listings.iter().flat_map(|listing| &listing.lines);
        let Some(highlighted) = lines.find(|line| line.is_highlighted && line.state.is_reached())
        else {
            return self.headline.clone();
        };
        let values = format!("{}{}", highlighted.verdict, highlighted.values);
        format!("{} “{}” {values}", self.headline, highlighted.text).trim_end().to_owned() + "."
    }

    pub(super) fn of(player: &Player) -> Self {
        let mut view = Self {
            is_searching: player.is_searching_line(),
            can_run: true,
            can_strike: true,
            offers_counterexamples: true,
            ..Self::default()
        };

        let event = player.replayed();
        let chosen = LineId::from_name(&player.algorithm.chosen);
        let steps = shown_steps(&event, chosen, player);
        if let Some(handler) = player.chosen_handler()
            && steps.iter().all(|(_, listing)| listing.handler != handler)
        {
            view.listings.push(without_values(handler, chosen, player));
            return view;
        }
        let Some((record, _)) = steps.first() else { return view };

        view.is_preview = matches!(player.algorithm_subject(), Subject::Preview(..));
        view.headline = if view.is_preview {
            scenario::headline(record, player.language)
        } else {
            headline(player.timeline(), record, player.language)
        };
        if let Some(server) = player.selected.server() {
            view.filter = text!(player.language, "algorithm-only", server = server);
        }
        view.notes = notes(&event, &steps, player.language);

        // Two disk writes have the same lines, of which only one can be the chosen one.
        let chosen = chosen.and_then(|line| Some((position_of(line, &steps)?, line)));
        view.highlight = player
            .algorithm
            .highlight
            .or(chosen)
            .and_then(|it| marks(it, &steps))
            .unwrap_or_default();
        for (position, step) in steps.iter().enumerate() {
            let own_line = chosen.filter(|(of, _)| *of == position).map(|(_, line)| line);
            let mut listing = with_values(*step, own_line, player.language);
            if chosen.is_none()
                && position == 0
                && let Some(row) = deciding_row(*step)
            {
                listing.lines[row].is_highlighted = true;
            }
            if view.is_preview {
                listing.time.clear();
            }
            view.listings.push(listing);
        }
        view
    }
}

/// The first handler of an event, or the one with the chosen line, and its server's disk writes after it.
fn shown_steps<'a>(event: &'a Replayed, chosen: Option<LineId>, player: &Player) -> Vec<Step<'a>> {
    // A disk write alone would not explain an action that has only sentences.
    if event.first().is_none_or(|(_, listings)| listings.is_empty()) && chosen.is_none() {
        return Vec::new();
    }

    let mut all: Vec<Step<'a>> = Vec::new();
    for (record, listings) in event {
        all.extend(listings.iter().map(|listing| (record, listing)));
    }
    all.retain(|(_, listing)| player.selected.server().is_none_or(|id| id == listing.server));
    if all.iter().any(|(_, listing)| has_effect(listing)) {
        all.retain(|(_, listing)| has_effect(listing));
    }

    let usual = with_disk_writes(&all);
    let hit_among = |steps: &[Step<'_>]| {
        steps.iter().position(|(_, listing)| chosen.is_some_and(|line| listing.executes(line)))
    };
    match (hit_among(&usual), hit_among(&all)) {
        (None, Some(position)) => with_disk_writes(&all[position..]),
        _ => usual,
    }
}

fn has_effect(listing: &Listing) -> bool {
    listing.rows.iter().any(|row| row.state.is_hit())
}

fn with_disk_writes<'a>(steps: &[Step<'a>]) -> Vec<Step<'a>> {
    let Some((&(record, first), later)) = steps.split_first() else { return Vec::new() };
    let writes = later.iter().filter(|(_, listing)| {
        listing.server == first.server && listing.handler == Handler::DiskDone
    });
    [(record, first)].into_iter().chain(writes.copied()).take(MAX_LISTINGS).collect()
}

/// The position of the step in which a line ran, or else of the first with its handler.
fn position_of(line: LineId, steps: &[Step<'_>]) -> Option<usize> {
    let hit = steps.iter().position(|(_, listing)| listing.executes(line));
    hit.or_else(|| steps.iter().position(|(_, listing)| listing.handler == line.handler))
}

fn marks((position, line): (usize, LineId), steps: &[Step<'_>]) -> Option<Highlight> {
    let (_, listing) =
        steps.get(position).filter(|(_, listing)| listing.handler == line.handler)?;
    let row = listing.rows.iter().find(|row| row.line.id == line.id)?;
    Some(Highlight {
        cells: row.cells.clone(),
        arrow: row.transition.map(|(from, to)| RolePair::new(from, to)),
    })
}

fn notes(event: &Replayed, shown: &[Step<'_>], language: Language) -> Vec<Reason> {
    let mut notes = Vec::new();
    for (record, listings) in event {
        let mut untold = record.consequences.rules.clone();
        let mut others = Vec::new();
        for listing in listings {
            untold.retain(|fired| !listing.fired.contains(fired));
            if shown.iter().all(|(_, it)| !std::ptr::eq(*it, listing)) {
                others.push(listing);
            }
        }
        notes.extend(untold.iter().map(|fired| Reason::of(record, fired, language)));

        // A further handler is told by its main rule.
        for listing in others {
            let Some(fired) = scenario::by_weight(&listing.fired).into_iter().next() else {
                continue;
            };
            let reason = Reason::of(record, fired, language);
            notes.push(Reason { text: format!("{}: {}", listing.server, reason.text), ..reason });
        }
    }
    notes.truncate(MAX_NOTES);
    notes
}

/// The position of the line whose rule the headline tells, or else of the last one on the path.
#[allow(clippy::wildcard_enum_match_arm, reason = "every other decision names its rule")]
fn deciding_row((_, listing): Step<'_>) -> Option<usize> {
    for fired in scenario::by_weight(&listing.fired) {
        let position = listing.rows.iter().position(|row| match fired {
            Fired::SkipsDisabledRule { rule } => {
                row.state == LineState::Disabled && row.line.rule == *rule
            }
            _ => explains_rule(row, fired.rule()),
        });
        if position.is_some() {
            return position;
        }
    }
    listing.rows.iter().rposition(|row| row.state.is_reached())
}

/// True if this row is the reason why a rule fired.
#[allow(clippy::wildcard_enum_match_arm, reason = "every other rule has the row that fires it")]
fn explains_rule(row: &Row, rule: Rule) -> bool {
    match rule {
        Rule::ElectionTimeout | Rule::SplitVote => row.line.id == "term",
        Rule::OldTermNotCounted
        | Rule::RevertsToFollower
        | Rule::HasEntries
        | Rule::FollowsLeader => row.line.rule == rule,
        _ => row.fired == Some(rule),
    }
}

/// The rule that fired for the row at this position, or for the first line of its block.
fn fired_by(listing: &Listing, position: usize) -> Option<&Fired> {
    let row = &listing.rows[position];
    if row.line.is_replacement || !row.state.is_reached() {
        return None;
    }

    let block = listing.rows.get(position + 1).filter(|next| next.line.depth > row.line.depth);
    listing.fired.iter().find(|fired| {
        let rule = fired.rule();
        explains_rule(row, rule)
            || row.state.is_hit() && row.line.rule == rule
            || block.is_some_and(|next| next.fired == Some(rule))
    })
}

/// A handler with the values of one step.
pub fn with_values(
    (record, listing): Step<'_>,
    chosen: Option<LineId>,
    language: Language,
) -> ListingView {
    let mut lines = lines(listing.handler, &listing.rows, chosen, language);
    if let Some(position) = lines.iter().position(|line| line.reason.is_some())
        && let Some(fired) = fired_by(listing, position)
    {
        lines[position].reason = Some(Reason::of(record, fired, language));
    }

    // The block of the chosen line stays open, so that every line can be reached.
    for block in lines.chunk_by_mut(|_, next| next.line.depth > 0) {
        let is_open = block.iter().any(|line| line.reason.is_some());
        for line in block {
            line.can_fold = !is_open && line.line.depth > 0 && line.state == LineState::Skipped;
        }
    }

    ListingView {
        handler: listing.handler,
        title: facts::title(listing, language),
        time: clock::brief(record.time),
        has_values: true,
        input: facts::input(listing),
        lines,
        changes: facts::changes(listing, language),
    }
}

/// A handler that has not run.
pub fn without_values(handler: Handler, chosen: Option<LineId>, player: &Player) -> ListingView {
    let rows = Row::without_values(handler, player.timeline().world().settings());
    ListingView {
        handler,
        title: format!("on {}", handler.id()),
        time: String::new(),
        has_values: false,
        input: Vec::new(),
        lines: lines(handler, &rows, chosen, player.language),
        changes: Vec::new(),
    }
}

fn lines(
    handler: Handler,
    rows: &[Row],
    chosen: Option<LineId>,
    language: Language,
) -> Vec<ListingLine> {
    let translate = |english| language.translate(rows!("pseudocode"), english);
    let mut lines = Vec::new();
    for row in rows {
        let id = LineId { handler, id: row.line.id };
        let is_chosen = chosen == Some(id);
        let mut verdict = match row.state {
            LineState::Yes => text!(language, "algorithm-yes").to_owned(),
            LineState::No => text!(language, "algorithm-no").to_owned(),
            LineState::Waiting => text!(language, "algorithm-waits").to_owned(),
            LineState::Ran | LineState::Skipped | LineState::Disabled => String::new(),
        };
        if !verdict.is_empty() && !row.formula.is_empty() {
            verdict += ", ";
        }

        lines.push(ListingLine {
            id,
            line: row.line,
            text: translate(row.line.text),
            state: row.state,
            verdict,
            values: row.formula.text(&translate),
            is_highlighted: is_chosen,
            can_fold: false,
            reason: if is_chosen { Some(general_reason(row, language)) } else { None },
        });
    }
    lines
}

/// The rule of a line, without the values of an event. Quotations from the paper are not translated.
fn general_reason(row: &Row, language: Language) -> Reason {
    let rule = row.line.rule;
    let text = if row.line.is_replacement || row.state == LineState::Disabled {
        text!(language, "algorithm-without", instead = language.part(rows!("off"), rule.id(), 0))
    } else if rule.can_be_off() && language != Language::ENGLISH {
        language.part(rows!("protection"), rule.id(), 0).to_owned()
    } else {
        rule.sentence().to_owned()
    };
    Reason { text, section: rule.section(), rule }
}
