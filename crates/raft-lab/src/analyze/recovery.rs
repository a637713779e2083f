//! `analyze --recovery`: the cost of a forced recovery, for each survivor and style.

use scenario::typography::{colon, join, period};
use scenario::{Language, explain_cost, rows, text};
use serde::Serialize;
use sim::{AffectedWrite, CostError, Recovery, RecoveryStyle, Refusal, World};

/// The maximum number of writes in a sentence. The JSON lists have all of them.
const MAX_WRITES: usize = 20;

/// The cost of one recovery. A missing value is not known.
#[derive(Debug, Serialize)]
pub(super) struct RecoveryRow {
    server: String,
    is_up: bool,
    style: &'static str,
    /// True if the run accepts the action once the server is stopped.
    possible: bool,
    kept_through: Option<u64>,
    lost: Option<Vec<Write>>,
    /// The writes that only the recovery commits.
    forced: Option<Vec<Write>>,
    sentence: String,
}

#[derive(Debug, Serialize)]
struct Write {
    index: u64,
    command: String,
}

pub(super) fn costs(world: &World, language: Language) -> Vec<RecoveryRow> {
    let mut costs = Vec::new();
    for server in world.servers() {
        for style in RecoveryStyle::ALL {
            costs.push(recovery_row(world, server, style, language));
        }
    }
    costs
}

/// The row for restarting this server alone as a new cluster, in the style of etcd or of hashicorp/raft.
fn recovery_row(
    world: &World,
    server: &sim::Server,
    style: RecoveryStyle,
    language: Language,
) -> RecoveryRow {
    let id = server.node().id();
    let result = Recovery { server: id, style }.cost(world);

    // An unknown log runs as an empty one, which is refused as `NotOnDisk`. Neither that refusal nor a cost
    // says anything about the real log.
    let depends_on_log = match &result {
        Ok(_) | Err(CostError::Diverged(_)) => true,
        Err(CostError::Refused(error)) => matches!(error, Refusal::NotOnDisk(..)),
    };
    let is_unknown = depends_on_log && world.settings().start.unknown().contains(id);
    let known_cost = if is_unknown { None } else { result.as_ref().ok() };

    RecoveryRow {
        server: id.to_string(),
        is_up: server.running().is_some(),
        style: style.id(),
        possible: !matches!(result, Err(CostError::Refused(_))),
        kept_through: known_cost.map(|cost| cost.kept_through.0),
        lost: known_cost.map(|cost| writes(&cost.lost)),
        forced: known_cost.map(|cost| writes(&cost.forced)),
        sentence: if is_unknown {
            text!(language, "fate-unknown-logs").to_owned()
        } else {
            explain_cost(&result, MAX_WRITES, language)
        },
    }
}

fn writes(affected: &[AffectedWrite]) -> Vec<Write> {
    affected
        .iter()
        .map(|write| Write { index: write.index.0, command: write.command.to_string() })
        .collect()
}

/// True if the running servers are no majority, and a recovery is possible.
pub(super) fn is_needed(world: &World, costs: &[RecoveryRow]) -> bool {
    let up = world
        .servers()
        .iter()
        .filter(|server| server.running().is_some())
        .map(|server| server.node().id());
    let result = world.configuration().0.vote_result(up.collect(), raft::NodeSet::EMPTY);
    result != raft::VoteResult::Won && costs.iter().any(|cost| cost.possible)
}

pub(super) fn text(world: &World, costs: &[RecoveryRow], language: Language) -> String {
    let title = text!(language, "recovery-title");
    let description = text!(language, "recovery-means");
    let mut lines = vec![join([&format!("{title}{}", period(language)), description])];
    for id in RecoveryStyle::IDS {
        lines.push(format!("  {id}{}{}", colon(language), language.part(rows!("choice"), id, 1)));
    }

    if !world.settings().start.is_empty() {
        lines.push(text!(language, "recovery-initial-logs").to_owned());
    }
    for earlier in world.recoveries() {
        let server = earlier.recovery.server;
        lines.push(text!(language, "recovery-earlier", server = server, time = earlier.time));
    }
    lines.push(text!(language, "recovery-at", time = world.now()));

    for cost in costs {
        // Each server has one heading, above the first of its styles.
        if cost.style == RecoveryStyle::IDS[0] {
            lines.push(if cost.is_up {
                text!(language, "recovery-server-up", server = cost.server)
            } else {
                text!(language, "recovery-server-down", server = cost.server)
            });
        }
        let kept = cost.kept_through.map(|index| text!(language, "recovery-keeps", index = index));
        let sentences = join(kept.iter().chain([&cost.sentence]));
        lines.push(format!("  {}{}{sentences}", cost.style, colon(language)));
    }
    lines.join("\n")
}
