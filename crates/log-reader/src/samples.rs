//! One synthetic log for each built-in format, in `tests/samples`. `UPDATE=1` rewrites `expected.txt`.

extern crate std;

use crate::cluster::options::Options;
use crate::format::pattern::Pattern;
use crate::format::{Format, Formats};
use crate::log::Log;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use std::fs;

const FOLDER: &str = env!("CARGO_MANIFEST_DIR");

/// Describes what the reader finds in a log, with all formats but the one that has these patterns.
fn read(text: &str, without: &str) -> String {
    let is_kept = |format: &Format| !format.patterns().eq(crate::pattern_lines(without));
    let patterns = Format::all()
        .filter(is_kept)
        .flat_map(Format::patterns)
        .flat_map(Pattern::read_with_optional_captures);
    let mut log = Log::new(&["sample.log"], Options::default());
    log.use_formats(Formats::of(patterns));
    log.push(0, text);

    let mut sentence = String::new();
    for trace in log.clusters() {
        sentence += &format!("  cluster {}: {:?}\n", trace.name().unwrap_or("-"), trace.status());
        for moment in (1..=trace.record_count()).filter_map(|record| trace.state_at_record(record))
        {
            let name = trace.server_name(moment.server).unwrap_or("?");
            let state = moment.state;
            sentence +=
                &format!("    line {}: {name} {:?} {}\n", moment.line + 1, state.role, state.term);
        }
        for leader in trace.leaders() {
            sentence +=
                &format!("    leader {} {:?}\n", leader.server, leader.term.map(|term| term.0));
        }
        for finding in trace.outages().iter().flat_map(|outage| &outage.findings) {
            sentence += &format!(
                "    {} {}\n",
                finding.symptom.id(),
                finding.peer.as_deref().unwrap_or("-")
            );
        }
        assert_eq!(trace.violations_and_warnings(), [], "{text}");
    }
    sentence
}

#[test]
fn every_format_has_a_sample_that_needs_its_patterns() {
    let files = fs::read_dir(format!("{FOLDER}/formats")).expect("the formats");
    let mut files: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    files.sort();
    assert_eq!(files.len(), Format::all().count());

    let mut all = String::new();
    let mut unneeded = Vec::new();
    for file in files {
        let name = file.file_stem().expect("a name").to_string_lossy();
        let sample = fs::read_to_string(format!("{FOLDER}/tests/samples/{name}.log")).expect(&name);
        let found = read(&sample, "");
        let patterns = fs::read_to_string(&file).expect("patterns");
        unneeded.extend((found == read(&sample, &patterns)).then(|| name.clone().into_owned()));
        all += &format!("{name}\n{found}");
    }

    let expected = format!("{FOLDER}/tests/samples/expected.txt");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&expected, &all).expect("a writable file");
    }
    assert!(unneeded.is_empty(), "these are read the same without their patterns: {unneeded:?}");
    assert_eq!(all, fs::read_to_string(expected).expect("the expected results"));
}
