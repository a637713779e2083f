//! The outages of random procedures, judged by an oracle that knows nothing of the client's schedule.

use crate::failover::{assert_replays, json, list, micros};
use serde_json::Value;
use sim::{
    ClientAction, Outcome, Purpose, Randomness, RequestStatus, Run, Script, Target, Time,
    TimedAction,
};

const TIMEOUT: u64 = 500_000;
/// The delay with which the study may see an outage that begins by itself.
const BLIND_TIME: u64 = 1_100_000;

/// Faults and their ends. `A` and `B` are two servers.
const FAULTS: [(&str, &str); 22] = [
    ("crash A", "restart A"),
    ("crash A B", "restart A B"),
    ("crash leader", "restart all"),
    ("crash A torn", "restart A"),
    ("crash A; wipe A", "restart A"),
    ("corrupt A 1; crash A", "restart A"),
    ("crash all; force-recovery A etcd", "restart A"),
    ("pause A", "resume A"),
    ("transfer A", "timeout B"),
    ("partition A B", "heal"),
    ("cut all->A", "mend all->A"),
    ("cut A<->B", "heal"),
    ("link A<->all network loss 100%", "heal"),
    ("set network loss 100%", "set network loss 0%"),
    ("link A<->all network latency 100ms", "heal"),
    ("disk A stalled", "disk A fine"),
    ("disk A full; disk B full", "disk A fine"),
    ("disk A slow", "snapshot A"),
    ("clock A 300%", "jump B 2s"),
    ("remove A", "add A"),
    ("members A | B", "drop-all heartbeat"),
    ("trouble 2s crashes", "calm"),
];

fn chance(seed: u64) -> impl FnMut(usize) -> usize {
    let mut count = 0;
    move |choices| {
        count += 1;
        (Randomness::new(seed).draw(Purpose::Action, 0, count) % choices as u64) as usize
    }
}

fn random_procedure(seed: u64) -> String {
    let mut draw = chance(seed);
    let servers = 3 + draw(3);
    let mut steps = Vec::new();
    for fault in [seed as usize % FAULTS.len(), draw(FAULTS.len()), draw(FAULTS.len())] {
        let one = draw(servers);
        let [a, b] = [one, (one + 1) % servers].map(|it| format!("S{}", it + 1));
        let start = 1_000 + draw(12_000);
        let (begin, end) = FAULTS[fault];
        for (ms, lines) in
            [(start, begin), (start + draw(6_000), end)].into_iter().take(1 + draw(4))
        {
            steps.extend(lines.split("; ").map(|it| (ms, it.replace('A', &a).replace('B', &b))));
        }
    }

    steps.sort_by_key(|(ms, _)| *ms);
    let steps: String = steps.iter().map(|(ms, line)| format!("; at {ms}ms {line}")).collect();
    let profile = ["etcd-3.6; disk blocking off", "etcd-3.6", "nomad-1.10"][draw(3)];
    format!("profile {profile}; servers {servers}; seed {seed}{steps}")
}

/// The times at which each acknowledged request was sent and answered.
fn successes(script: &Script, end: u64) -> Vec<(u64, u64)> {
    let mut run = Run::new(script);
    while run.step(script, Time(end)).is_some() {}
    let writes = run
        .world()
        .completed_from(0)
        .filter(|it| matches!(it.operation, sim::ClientOperation::Command(_)));
    let times = writes.filter_map(|request| {
        let RequestStatus::Completed { at, outcome: Outcome::Acknowledged { .. } } = request.status
        else {
            return None;
        };
        Some((request.sent_at.0, at.0))
    });
    times.collect()
}

fn own_write_succeeds(script: &Script, time: u64) -> bool {
    let mut script = script.clone();
    let action = ClientAction::Put("oracle".into(), "1".into(), Target::Leader).into();
    script.insert(TimedAction { at: Time(time), events_before: 0, action });
    successes(&script, time + TIMEOUT).iter().any(|(sent, _)| *sent == time)
}

/// Judges the claim that a run has these outages. The end of an open one is `u64::MAX`.
fn judge(script: &Script, outages: &[(u64, u64)], duration: u64) -> Result<(), String> {
    let successes = successes(script, duration);
    for &(from, to) in outages {
        let mut later = successes.iter().filter(|(sent, _)| *sent >= from);
        if to <= duration && !later.clone().any(|(_, answered)| *answered == to) {
            return Err(format!("no write is acknowledged at {to}"));
        }
        if later.any(|(sent, answered)| *answered < to && answered - sent <= TIMEOUT) {
            return Err(format!("a write succeeds between {from} and {to}"));
        }
        let length = to.min(duration) - from;
        if length > 4 * TIMEOUT && own_write_succeeds(script, from + length / 2) {
            return Err(format!("another client succeeds between {from} and {to}"));
        }
    }

    for time in (700_001..duration - BLIND_TIME - TIMEOUT).step_by(700_000) {
        let is_near = outages.iter().any(|(from, to)| time + BLIND_TIME >= *from && time <= *to);
        if !is_near && !own_write_succeeds(script, time) {
            return Err(format!("a write at {time} fails outside every outage"));
        }
    }
    Ok(())
}

fn script_of(run: &Value) -> Script {
    let link = run["link"].as_str().and_then(|it| it[1..].split(';').next()).expect("a link");
    scenario::link::decode(link).expect("a run").script
}

#[test]
fn another_client_fails_during_the_outages_of_a_random_procedure_and_at_no_other_time() {
    let mut falsified = 0;
    for seed in 0..test_scale::count(110).max(22) {
        let lines = random_procedure(seed);
        let run = &json(&lines, &["--seeds", "1"])["variants"][0]["runs"][0];
        assert_replays(run);

        let span =
            |it: &Value| (micros(&it["from"]).unwrap(), micros(&it["to"]).unwrap_or(u64::MAX));
        let outages: Vec<_> = list(&run["outages"]).iter().map(span).collect();
        let (script, duration) = (script_of(run), micros(&run["duration"]).unwrap());
        assert_eq!(judge(&script, &outages, duration), Ok(()), "{lines}: {outages:?}");

        let is_open = outages.last().is_some_and(|(_, to)| *to == u64::MAX);
        let total = (!is_open).then(|| outages.iter().map(|(from, to)| to - from).sum());
        assert_eq!(micros(&run["downtime"]), total, "{lines}");
        assert_eq!(run["outcome"], if is_open { "stuck" } else { "resumed" }, "{lines}");

        if let [(from, to)] = outages[..]
            && to - from > 6 * TIMEOUT
        {
            let late = from + 5 * TIMEOUT;
            for wrong in [&[][..], &[(0, to)], &[(late, to)], &[(from, late)]] {
                assert!(judge(&script, wrong, duration).is_err(), "{lines}: {wrong:?}");
            }
            falsified += 1;
        }
    }
    assert!(falsified > 2);
}

/// A cluster in three sites after some membership changes, with the site of each server and its voters.
fn random_membership(seed: u64) -> (String, Vec<usize>, Vec<usize>) {
    let mut draw = chance(seed);
    let mut lines = format!(
        "profile etcd-3.6; seed {seed}; site x0 S1 S2; site x1 S3 S4; site x2 S5; rtt all 10ms; rtt x0 x2 {}ms; \
         at 0us timeout S1; at 0us link S3<->all network latency {}ms",
        20 + draw(60),
        1 + draw(30),
    );

    let mut positions = vec![0, 0, 1, 1, 2];
    let mut voters = vec![1, 2, 3, 4, 5];
    for second in 1..=draw(5) {
        let kind = draw(4);
        let server =
            if kind < 2 { voters.remove(1 + draw(voters.len() - 1)) } else { positions.len() + 1 };
        let site = draw(3);
        lines += &match kind {
            0 => format!("; at {second}s remove S{server}; at {second}.5s crash S{server}"),
            1 => format!("; at {second}s add S{server} learner"),
            2 => format!("; at {second}s add S{server} learner to x{site}"),
            _ => format!("; at {second}s add S{server} to x{site}"),
        };
        positions.extend((kind >= 2).then_some(site));
        voters.extend((kind == 3).then_some(server));
    }
    (lines, positions, voters)
}

#[test]
#[ignore = "slow"]
fn each_site_row_agrees_with_that_crash_written_by_hand() {
    let mut outcomes = [0, 0];
    for seed in 0..test_scale::count(40).max(8) {
        let (lines, positions, voters) = random_membership(seed);
        for row in list(&json(&lines, &["--seeds", "30"])["sites"]) {
            let site = row["name"].as_str().unwrap();
            let inside: Vec<_> =
                voters.iter().filter(|it| format!("x{}", positions[*it - 1]) == site).collect();
            let survives = 2 * inside.len() < voters.len();
            outcomes[usize::from(survives)] += 1;

            let leader = inside.first().map_or(1, |it| **it);
            let lines = format!("{lines}; at 6s transfer S{leader}; at 9s crash {site}");
            let by_hand = &json(&lines, &["--seeds", "30"])["variants"][0];
            assert_eq!(
                [&row["resumed"], &by_hand["resumed"]],
                [30 * u64::from(survives); 2],
                "{lines}"
            );

            // Without an outage, the longest wait may follow an earlier step.
            if survives && !inside.is_empty() {
                for (measure, rank, slack) in
                    [("latencyBefore", "p50", 2_000), ("failover", "min", 300_000)]
                {
                    let [ours, theirs] =
                        [row, by_hand].map(|it| micros(&it[measure][rank]).unwrap());
                    assert!(ours.abs_diff(theirs) < slack, "{lines}: {measure} {ours} {theirs}");
                }
            }
        }
    }
    assert!(outcomes.iter().all(|count| *count > 2), "{outcomes:?}");
}
