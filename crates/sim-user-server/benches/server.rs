//! Measures a server in JavaScript beside ours, on the same runs.

#![allow(clippy::float_arithmetic, reason = "a benchmark prints rates")]

use raft::{NodeId, NodeSet};
use sim::{ClientAction, Command, Run, Script, Target, Time, TimedAction, UserServers};
use sim_user_server::{SERVER, UserServer};
use std::time::Instant;

fn main() {
    let all = NodeSet::first(NodeId::MAX);
    let told = |error: sim_user_server::LoadError| panic!("{error}");
    let compared = UserServer::load(SERVER).unwrap_or_else(told).on_servers(all);
    let blind = UserServer::load_blind(SERVER).unwrap_or_else(told).on_servers(all);
    let kinds = [("ours", None), ("compared with ours", Some(compared)), ("alone", Some(blind))];
    let mut times = kinds.map(|_| Vec::new());
    // In turn, so that other work on the machine meets all alike.
    for _ in 0..9 {
        for ((_, user_servers), times) in kinds.iter().zip(&mut times) {
            times.push(time(*user_servers));
        }
    }
    let medians = times.map(|mut times| {
        times.sort_by(f64::total_cmp);
        times[times.len() / 2]
    });
    for ((name, _), took) in kinds.iter().zip(medians) {
        println!("{name}: {took:.1} µs per event, {:.1} times ours", took / medians[0]);
    }
    println!("commands: ms for the reference server, and for ours");
    let mut previous = None;
    for commands in [100, 1_000, 10_000] {
        let median = |user_servers| {
            let mut times = [(); 3].map(|()| run(user_servers, commands).0);
            times.sort_by(f64::total_cmp);
            times[1] * 1e3
        };
        let (theirs, ours) = (median(Some(compared)), median(None));
        let growth =
            previous.replace(theirs).map(|it| format!(" ({:.1} times the last)", theirs / it));
        println!("{commands}: {theirs:.0}{}, {ours:.1}", growth.unwrap_or_default());
    }
}

/// Microseconds per event with 200 writes.
fn time(user_servers: Option<UserServers>) -> f64 {
    let (seconds, events) = run(user_servers, 200);
    seconds * 1e6 / events as f64
}

/// The seconds and the events of a run with three servers and ten writes per second.
fn run(user_servers: Option<UserServers>, commands: u64) -> (f64, u64) {
    let end = 500 + 100 * commands;
    let mut script = Script { seed: 7, ..Script::default() };
    script.settings.servers = 3;
    script.settings.user_servers = user_servers;
    for at in (500..end).step_by(100) {
        let command = Command::Put { key: "x".into(), value: at.to_string() };
        let action = ClientAction::from_operation(Target::Leader, command).into();
        script.actions.push(TimedAction { at: Time::ms(at), events_before: 0, action });
    }
    let mut run = Run::new(&script);
    let start = Instant::now();
    while run.step(&script, Time::ms(end)).is_some() {}
    assert!(run.world().violations().is_empty());
    (start.elapsed().as_secs_f64(), run.world().record().number)
}
