//! The time to read a million lines, to find moments in them, and to follow one more line.

#![allow(clippy::float_arithmetic, reason = "a benchmark prints seconds")]

use log_reader::{Log, Options, Trace};
use std::time::Instant;

const LINES: u64 = 1_000_000;

/// One line for each change of one of five servers.
fn least_form() -> String {
    let mut text = String::new();
    for line in 0..LINES {
        let (node, round) = (line % 5 + 1, line / 5);
        let role = if node == round % 5 + 1 { "leader" } else { "follower" };
        text += &format!(
            "{{\"t\":{},\"node\":{node},\"role\":\"{role}\",\"term\":{round}}}\n",
            line * 7
        );
    }
    text
}

/// The log of a service, in which one line of a thousand is about Raft and hardly two are alike.
fn service_log() -> String {
    const WORDS: [&str; 13] = [
        "user", "order", "cache", "request", "handler", "session", "token", "item", "payment",
        "query", "worker", "upload", "report",
    ];
    let line = |it: usize| {
        let time = format!("12:{:02}:{:02}.{:03}", it / 60_000, it / 1_000 % 60, it % 1_000);
        if it.is_multiple_of(1_000) {
            return format!("{time} a{} became leader at term {}\n", it % 3 + 1, it / 1_000 + 1);
        }
        let word = |place: u32| WORDS[it / WORDS.len().pow(place) % WORDS.len()];
        format!("{time} INFO {} id={it}\n", [0, 1, 2, 3, 4, 5].map(word).join(" "))
    };
    (0..LINES as usize).map(line).collect()
}

/// Prints the median time to add one line to a followed log of this size, and to update its clusters.
fn follow(megabytes: usize) {
    let line = |it: u64| {
        format!("{{\"t\":{it},\"node\":{},\"role\":\"leader\",\"term\":{it}}}\n", it % 3 + 1)
    };
    let (mut text, mut count) = (String::new(), 1);
    while text.len() < megabytes * 1_000_000 {
        text += &line(count);
        count += 1;
    }
    let mut log = Log::new(&["raft.log"], Options::default());
    log.push(0, &text);
    log.clusters();
    let mut times: Vec<f64> = Vec::new();
    for it in count..count + 1_001 {
        let begins = Instant::now();
        log.push(0, &line(it));
        assert_eq!(log.clusters()[0].record_count(), it);
        times.push(begins.elapsed().as_secs_f64() * 1e6);
    }
    times.sort_by(f64::total_cmp);
    println!("one more line after {megabytes} MB: {:.1} µs", times[times.len() / 2]);
}

fn main() {
    follow(7);
    follow(70);
    let text = service_log();
    let begins = Instant::now();
    assert_eq!(Trace::read(text, &[], None).record_count(), LINES / 1_000);
    println!("read {LINES} lines of a service: {:.2} s", begins.elapsed().as_secs_f64());
    let text = least_form();
    let megabytes = text.len() as f64 / 1e6;
    let begins = Instant::now();
    let trace = Trace::read(text, &[], None);
    let seconds = begins.elapsed().as_secs_f64();
    assert_eq!(trace.record_count(), LINES);
    println!("read {LINES} lines, {megabytes:.0} MB: {seconds:.2} s");
    let begins = Instant::now();
    let mut found = 0;
    for record in (1..=LINES).step_by(7) {
        found +=
            trace.servers().iter().filter(|(id, _)| trace.state(*id, record).is_some()).count();
    }
    let each = begins.elapsed().as_secs_f64() * 7e9 / LINES as f64;
    println!("the state of all servers at a moment: {each:.0} ns ({found} states)");
}
