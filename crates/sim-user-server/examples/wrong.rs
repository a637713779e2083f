//! Measures how soon each planted bug is found, and how often the expected rule and line are blamed.
//!
//! `cargo run --release -p sim-user-server --example wrong -- 5` searches from five seeds, on one core. With `print`
//! it prints the servers instead, each after a form feed, for the measurement in the page.

#[path = "../tests/bugs/mod.rs"]
mod bugs;

use sim::Script;
use sim_search::{FaultMix, MAX_RECORDS, Search, SearchSpec};
use sim_user_server::{Judgement, Session, first_failure, judge};
use std::time::Instant;

const MAX_CLUSTERS: u64 = 10_000;

/// The number of random clusters up to the first failure, and its judgement.
fn search(code: &str, seed: u64) -> Option<(u64, Judgement)> {
    if let Some(failed) = first_failure(code).ok()? {
        return Some((0, failed.judgement));
    }
    let session = Session::new(code).ok()?;
    let settings = session.script(&Script::default()).settings;
    let spec =
        SearchSpec { settings, property: None, varies_settings: true, mix: FaultMix::default() };
    let mut search = Search::new(spec, seed);
    let clusters = (1..=MAX_CLUSTERS).find(|_| search.advance(1).is_shorter)?;
    let found = search.shortest()?;
    Some((clusters, judge(code, &found.script, found.at, MAX_RECORDS).ok()?))
}

fn main() {
    let argument = std::env::args().nth(1).unwrap_or_default();
    if argument == "print" {
        return bugs::all().iter().for_each(|bug| print!("\x0c// {}\n{}", bug.name, bug.code));
    }
    let seeds: u32 = argument.parse().unwrap_or(5).max(1);
    println!(
        "| bug | found | blamed as expected | most clusters | mean time |\n{}|",
        "| --- ".repeat(5)
    );
    for bugs::Bug { name, code, blame } in bugs::all() {
        let Some((rule, line)) = blame else { continue };
        let begin = Instant::now();
        let finds: Vec<_> = (1..=seeds).filter_map(|seed| search(&code, seed.into())).collect();
        let mean = (begin.elapsed() / seeds).as_secs_f64();
        let blamed = finds.iter().filter_map(|(_, it)| it.blame.as_ref()).filter(|it| {
            let text = code.lines().nth(it.line as usize - 1).unwrap_or_default();
            it.suspect.difference.rule.id() == rule && text.contains(&line)
        });
        let max = finds.iter().map(|(clusters, _)| *clusters).max().unwrap_or(MAX_CLUSTERS);
        println!("| {name} | {} | {} | {max} | {mean:.2} s |", finds.len(), blamed.count());
    }
}
