//! A run beside the same run with one difference.

use crate::arguments::Compare;
use crate::records::seek_within_limit;
use crate::table::aligned;
use crate::{Result, print};
use scenario::{
    Change, Comparison, Language, Scenario, action_text, described, edit_label, explain_difference,
    refusal_text,
};
use serde_json::{Value, json};
use sim::{
    Baseline, BranchId, Difference, Disruptions, DivergenceSearch, RunStats, Script, SkippedAction,
    Time, TimedAction, Timeline,
};

/// Two runs at their end.
struct Pair {
    change: Change,
    /// The names of the runs.
    names: [String; 2],
    /// True if the original run has the difference already.
    has_change_already: bool,
    first: Option<Difference>,
    runs: [RunResult; 2],
    /// The actions whose request number stands for different requests in the two runs.
    renumbered: Vec<TimedAction>,
    /// True if the servers run a user's code, whose decisions are not recorded.
    is_user_server: bool,
}

/// The outcome of one of the two runs.
struct RunResult {
    digest: String,
    stats: RunStats,
    disruptions: Disruptions,
    skipped_actions: Vec<SkippedAction>,
    /// The edits that were made, each with its old and its new value.
    edits: Vec<String>,
    /// The property that was violated first.
    violated: Option<&'static str>,
}

impl RunResult {
    fn of(timeline: &Timeline, baseline: &Baseline) -> Self {
        let branch = timeline.branch();
        let world = timeline.world();
        Self {
            digest: world.digest().to_string(),
            stats: RunStats::of(branch, world, baseline),
            disruptions: Disruptions::of(branch, world, baseline),
            violated: world.violations().first().map(|(_, violation)| violation.property.id()),
            skipped_actions: branch.history().skipped_actions().to_vec(),
            edits: world.edits().iter().map(edit_label).collect(),
        }
    }

    fn json(&self, name: &str, language: Language) -> Value {
        let mut left_out = Vec::new();
        for SkippedAction { time, action, refusal, .. } in &self.skipped_actions {
            let why = refusal_text(refusal, language);
            left_out.push(
                json!({ "act": action_text(action), "time": described::ms(*time), "why": why }),
            );
        }

        let stats = &self.stats;
        json!({
            "name": name,
            "digest": self.digest,
            "leaderless": described::ms(Time(stats.leaderless.0)),
            "elections": stats.elections,
            "messages": stats.messages,
            "bytes": stats.bytes,
            "commands": stats.commands,
            "answered": stats.answered,
            "requests": stats.requests,
            "leftOut": left_out,
            "edits": self.edits,
        })
    }
}

/// Plays both runs, and prints their figures and their first difference.
pub(super) fn report(args: &Compare, scenario: &Scenario, comparison: &Comparison) -> Result<()> {
    let (mut timeline, baseline) = play(scenario.script.clone(), scenario.end, comparison)?;
    let pair = Pair::of(&mut timeline, comparison, &baseline).ok_or("nothing to compare")?;
    let text =
        if args.json { pair.json(args.language.value) } else { pair.text(args.language.value) };
    print(&text)?;

    for TimedAction { at, action, .. } in &pair.renumbered {
        let warning = scenario::text!(
            args.language.value,
            "compare-renumbered",
            act = action_text(action),
            clock = at
        );
        note!("warning: {warning}");
    }
    Ok(())
}

/// Both runs at their end, and the counts from which their figures are measured.
pub(super) fn play(
    script: Script,
    end: Time,
    comparison: &Comparison,
) -> Result<(Timeline, Baseline)> {
    let mut timeline = Timeline::new(script);
    if let Some(from) = comparison.from {
        seek_within_limit(&mut timeline, from)?;
    }
    let baseline = comparison.begin(&mut timeline).map_err(|_| "there are too many branches")?;

    // The changed run follows the original to its end.
    let end = end.max(timeline.now());
    seek_within_limit(&mut timeline, end)?;
    timeline.swap_compared();
    seek_within_limit(&mut timeline, end)?;
    timeline.swap_compared();
    Ok((timeline, baseline))
}

impl Pair {
    fn of(timeline: &mut Timeline, comparison: &Comparison, baseline: &Baseline) -> Option<Self> {
        let (other, _) = timeline.compared()?;
        let branches: [BranchId; 2] = [timeline.current(), other];
        let settings = timeline.branch().script().settings;
        let mut divergence = DivergenceSearch::new(timeline, branches)?;
        divergence.advance(timeline, timeline.now(), usize::MAX);

        // Each turn swaps the two runs, so the second one restores the order.
        let original = RunResult::of(timeline, baseline);
        timeline.swap_compared();
        let changed = RunResult::of(timeline, baseline);
        timeline.swap_compared();

        let runs = [original, changed];
        let scripts = branches.map(|id| timeline.branches()[id.0].script());
        let renumbered = timeline.renumbered().cloned().collect();
        Some(Self {
            change: comparison.change,
            names: comparison.names(scripts),
            has_change_already: comparison.is_met_by(scripts[0]),
            first: divergence.found_at_end(),
            runs,
            renumbered,
            is_user_server: settings.user_servers.is_some(),
        })
    }

    fn text(&self, language: Language) -> String {
        let mut rows = vec![["".to_owned(), self.names[0].clone(), self.names[1].clone()]];
        rows.push(self.row("without a leader", |run| run.leaderless.to_string()));
        rows.push(self.row("elections", |run| run.elections.to_string()));
        rows.push(self.row("messages", |run| run.messages.to_string()));
        rows.push(self.row("bytes", |run| run.bytes.to_string()));
        if self.runs.iter().any(|run| run.stats.commands > 0) {
            rows.push(
                self.row("messages per command", |run| per_command(run.messages, run.commands)),
            );
            rows.push(self.row("bytes per command", |run| per_command(run.bytes, run.commands)));
        }
        if self.runs.iter().any(|run| run.stats.requests > 0) {
            rows.push(
                self.row("requests answered", |run| {
                    format!("{} of {}", run.answered, run.requests)
                }),
            );
        }

        rows.extend(self.disruptions());
        if self.runs.iter().any(|run| run.violated.is_some()) {
            let [original, changed] =
                self.runs.each_ref().map(|run| run.violated.unwrap_or("none").to_owned());
            rows.push(["first violation".to_owned(), original, changed]);
        }

        let mut text = aligned(&rows) + "\n";
        text.push_str(&self.first_difference(language));
        for (name, run) in self.names.iter().zip(&self.runs) {
            if !run.edits.is_empty() {
                let edits = run.edits.join("; ");
                text.push_str(&format!("modified Raft with {name}: edited {edits}\n"));
            }
            for SkippedAction { time, action, refusal, .. } in &run.skipped_actions {
                let why = refusal_text(refusal, language);
                let action = action_text(action);
                text.push_str(&format!("skipped with {name}: {action} at {time}: {why}\n"));
            }
        }
        text
    }

    /// A row of the table: its name, and a cell for each run.
    fn row(&self, name: &str, cell: impl Fn(&RunStats) -> String) -> [String; 3] {
        let [original, changed] = self.runs.each_ref().map(|run| cell(&run.stats));
        [name.to_owned(), original, changed]
    }

    /// The row about deposed leaders, if there were any.
    fn disruptions(&self) -> Option<[String; 3]> {
        let runs = self.runs.each_ref().map(|run| run.disruptions);
        if runs.iter().all(|run| run.deposed == 0) {
            return None;
        }

        let [original, changed] = runs.map(|run| match run.deposed {
            0 => "0".to_owned(),
            count => format!("{count}, by {}", run.candidates),
        });
        Some(["leaders deposed".to_owned(), original, changed])
    }

    /// The first difference, and what each server did.
    fn first_difference(&self, language: Language) -> String {
        if self.has_change_already {
            return format!(
                "\nboth runs are the same, because the scenario has {} already\n",
                self.change
            );
        }
        if self.is_user_server {
            return "\nthe first difference is not known, because a user server reports no decisions\n".to_owned();
        }
        let Some(first) = &self.first else {
            return "\nno server decided differently\n".to_owned();
        };

        let Difference { at, server, .. } = first;
        let mut text = format!("\nfirst difference at {at}, {server}:\n");
        for (name, decision) in self.names.iter().zip(explain_difference(first, language)) {
            text += &format!("  {name}: {decision}\n");
        }
        text
    }

    fn json(&self, language: Language) -> String {
        let mut first = Value::Null;
        if let Some(Difference { at, server, records }) = &self.first {
            let records = records
                .each_ref()
                .map(|record| Some(described::record(record.as_ref()?, language)));
            first = json!({ "time": described::ms(*at), "server": server.to_string(), "records": records });
        }

        let runs = self.names.iter().zip(&self.runs).map(|(name, run)| run.json(name, language));
        let runs: Vec<Value> = runs.collect();
        let pair = json!({ "difference": self.change.to_string(), "first": first, "runs": runs });
        format!("{pair:#}\n")
    }
}

/// The average per command with one decimal, such as `4.7`; `-` without a command.
fn per_command(sum: u64, commands: u64) -> String {
    if commands == 0 {
        return "-".to_owned();
    }

    let tenths = sum * 10 / commands;
    format!("{}.{}", tenths / 10, tenths % 10)
}
