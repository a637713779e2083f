//! Seeded property tests: a log that is read while it grows, and input that is damaged.

use log_reader::{Field, Format, Log, Options, Pattern, Trace};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

fn config(cases: u32) -> Config {
    Config { cases, rng_seed: RngSeed::Fixed(52), failure_persistence: None, ..Config::default() }
}

/// The lines of three etcd servers. Each step elects one of them, or lets the leader lose its quorum.
fn history(steps: &[(usize, bool)]) -> Vec<(usize, String)> {
    let name = |server: usize| format!("{:016x}", 0xa000_0000_0000_0001_u64 + server as u64);
    let mut lines = Vec::new();
    for (term, (leader, fails)) in (3..).zip(steps.iter().copied()) {
        let mut say = |server: usize, text: String| {
            let (second, ms) = (lines.len() / 1_000, lines.len() % 1_000);
            lines.push((
                server,
                format!("2026-01-02 12:00:{second:02}.{ms:03} I | raft: {} {text}\n", name(server)),
            ));
        };
        say(leader, format!("became candidate at term {term}"));
        (0..3)
            .filter(|it| *it != leader)
            .for_each(|it| say(it, format!("became follower at term {term}")));
        say(leader, format!("became leader at term {term}"));
        say(leader, "applied a request".to_owned());
        if fails {
            say(leader, "stepped down to follower since quorum is not active".to_owned());
        }
    }
    lines
}

/// The results that do not depend on the order in which the lines arrived.
fn summary(trace: &Trace) -> String {
    let moments = (1..=trace.record_count()).filter_map(|record| trace.state_at_record(record));
    let moments: Vec<_> = moments
        .map(|it| (it.time, it.server, it.state, trace.origin(it.line), trace.line(it.line)))
        .collect();
    let outages: Vec<_> = trace
        .outages()
        .iter()
        .map(|it| (it.start.time, it.start_event, it.elections, it.findings.len()))
        .collect();
    format!(
        "{moments:?} {outages:?} {:?} {:?} {:?}",
        trace.leaders(),
        trace.status(),
        trace.violations_and_warnings()
    )
}

/// The page keeps each trace while it reads on, so the log copies its state at every step.
#[test]
fn a_table_that_grows_while_its_trace_is_held_ends_as_the_whole_one() {
    let rows = ["100,1,leader,1", "200,2,follower,1", "300,\"2\",leader,2", "400,3,leader,2"];
    for separator in [",", ";", "\t"] {
        let line = |row: &str| row.replace(',', separator) + "\n";
        let mut whole = Log::new(&["a.csv"], Options::default());
        let mut grown = Log::new(&["a.csv"], Options::default());
        let start = line("time,node,role,term") + &line(rows[0]);
        whole
            .push(0, &(start.clone() + &rows[1..].iter().map(|row| line(row)).collect::<String>()));

        grown.push(0, &start);
        let mut held = Vec::new();
        for row in &rows[1..] {
            held.push(grown.clusters().to_vec());
            grown.push(0, &line(row));
        }

        let whole = &whole.clusters()[0];
        assert_eq!(whole.leaders().len(), 3, "{separator}");
        assert_eq!(summary(&grown.clusters()[0]), summary(whole), "{separator}");
    }
}

/// Lines of every format, and the patterns themselves.
fn corpus() -> Vec<String> {
    let files =
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/samples")).expect("samples");
    let mut texts: Vec<String> = files
        .map(|it| std::fs::read_to_string(it.expect("a file").path()).expect("text"))
        .collect();
    texts.sort();
    let lines = texts.iter().flat_map(|text| text.lines().take(8));
    let patterns = Format::all().flat_map(Format::patterns).map(str::to_owned);
    lines.map(str::to_owned).chain(patterns).collect()
}

/// Pieces of the corpus, joined by characters that mean something to a parser.
fn damaged() -> impl Strategy<Value = String> {
    let glue = vec![
        "\n",
        "\n",
        "\n",
        "",
        " ",
        "{",
        "}",
        "[",
        "\"",
        "=",
        "é",
        "\\u",
        "\u{1b}[",
        "\n==> a <==\n",
        "\n=== RUN T\n",
        "18446744073709551614",
    ];
    let piece =
        (prop::sample::select(corpus()), 0..60_usize, 0..400_usize, prop::sample::select(glue));
    prop::collection::vec(piece, 0..12).prop_map(|pieces| {
        let cut = |(line, from, length, glue): &(String, usize, usize, &str)| {
            line.chars().skip(from.saturating_sub(30)).take(*length).collect::<String>() + *glue
        };
        pieces.iter().map(cut).collect()
    })
}

proptest! {
    #![proptest_config(config(24))]

    #[test]
    #[ignore = "slow"]
    fn a_log_that_grows_ends_as_the_one_that_is_read_at_once(
        steps in prop::collection::vec((0..3_usize, any::<bool>()), 100..160),
        batch in 1..40_usize,
    ) {
        let (lines, paths) = (history(&steps), ["a/etcd.log", "b/etcd.log", "c/etcd.log"]);
        let mut whole = Log::new(&paths, Options::default());
        let mut grown = Log::new(&paths, Options { discards_others: true, ..Options::default() });
        let text = |lines: &[(usize, String)], file| -> String {
            lines.iter().filter(|it| it.0 == file).map(|it| it.1.as_str()).collect()
        };
        (0..3).for_each(|file| whole.push(file, &text(&lines, file)));
        for lines in lines.chunks(batch) {
            (0..3).for_each(|file| grown.push(file, &text(lines, file)));
            grown.clusters();
        }
        let whole = &whole.clusters()[0];
        prop_assert_eq!(whole.leaders().len(), steps.len());
        prop_assert_eq!(summary(&grown.clusters()[0]), summary(whole));
        prop_assert_eq!(summary(&Log::resume(whole, Options::default()).clusters()[0]), summary(whole));
        let exported = Trace::read(whole.text().to_owned(), &[], None);
        prop_assert_eq!((exported.leaders(), exported.status()), (whole.leaders(), whole.status()));
    }
}

proptest! {
    #![proptest_config(config(1_500))]

    #[test]
    #[ignore = "slow"]
    fn damaged_logs_and_patterns_never_panic(text in damaged(), pattern in damaged()) {
        let patterns: Vec<Pattern> = pattern.lines().filter_map(|line| Pattern::read(line).ok()).collect();
        for trace in Trace::read_all("a.log", text, &patterns, None) {
            let left_out: usize = trace.skipped_lines().iter().map(|it| it.count).sum();
            prop_assert_eq!(trace.counts().read + left_out, trace.counts().lines);
            let _ = (trace.suggested_pattern(), trace.status());
            for moment in (1..=trace.record_count()).filter_map(|record| trace.state_at_record(record)) {
                let line = trace.line(moment.line);
                prop_assert!(trace.timestamp(moment.line).is_none_or(|time| line.contains(time)));
                prop_assert!(trace.field_range(moment.line, Field::Role).is_none_or(|place| line.get(place).is_some()));
            }
        }
    }
}

/// The leaders and the violations of each cluster.
fn verdicts(log: &mut Log) -> Vec<String> {
    let clusters = log.clusters().iter().map(|trace| {
        let leaders: Vec<_> = trace.leaders().iter().map(|it| (it.term, &it.server)).collect();
        let violations: Vec<_> =
            trace.violations().iter().map(|it| it.violation.property).collect();
        format!("{leaders:?} {violations:?}")
    });
    clusters.collect()
}

/// Appends a text line by line, and in pairs of lines, while the page holds the previous clusters.
fn assert_follows(text: &str) -> Vec<String> {
    let mut whole = Log::new(&["a.log"], Options::default());
    whole.push(0, text);
    let expected = verdicts(&mut whole);

    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    for count in [1, 2] {
        let mut grown = Log::new(&["a.log"], Options::default());
        let mut held = Vec::new();
        for chunk in lines.chunks(count) {
            held.push(grown.clusters().to_vec());
            grown.push(0, &chunk.concat());
        }
        assert_eq!(verdicts(&mut grown), expected, "{count} at a time:\n{text}");
    }
    expected
}

#[test]
fn a_followed_log_of_any_product_ends_with_the_leaders_and_violations_of_the_whole_file() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/samples");
    for file in std::fs::read_dir(folder).expect("samples") {
        let path = file.expect("a file").path();
        if path.extension().is_some_and(|it| it == "log") {
            assert_follows(&std::fs::read_to_string(path).expect("text"));
        }
    }
}

#[test]
fn a_followed_log_in_any_wrapper_ends_with_the_leaders_and_violations_of_the_whole_file() {
    for (start, row) in [
        ("time,node,role,term\n", "TIME,NODE,leader,2\n"),
        ("Export\n\ntime;node;role;term\n", "TIME;\"NODE\";leader;2\n"),
        ("time,message,host\n", "TIME,\"note:\nnode NODE became leader in term 2\n\",hNODE\n"),
        ("", "{\n  \"t\": TIME,\n  \"node\": NODE,\n  \"role\": \"leader\",\n  \"term\": 2\n}\n"),
        ("[\n", "  {\n    \"node\": NODE, \"role\": \"leader\",\n    \"term\": 2\n  },\n"),
        (
            "Attaching\n",
            "{\"log\":\"node NODE became leader in term 2\\n\",\"stream\":\"stdout\"}\n",
        ),
        (
            "Attaching\n",
            "2026-01-02T12:00:00.TIMEZ stdout P node NODE became\n2026-01-02T12:00:00.TIMEZ stdout F  leader in term 2\n",
        ),
        ("", "TIME:node NODE became leader in term 2\n"),
        ("", "nNODE.log:TIME:node NODE became leader in term 2\n"),
        ("", "==> nNODE.log <==\n12:00:00.TIME node NODE became leader in term 2\n"),
    ] {
        let rows =
            ["1", "2", "3"].map(|id| row.replace("NODE", id).replace("TIME", &format!("{id}00")));
        let text = [start, &rows.concat()].concat();
        let verdicts = assert_follows(&text);
        assert!(verdicts[0].contains("ElectionSafety"), "{text}{verdicts:?}");
    }
}
