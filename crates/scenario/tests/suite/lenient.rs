//! Scenarios as people type them and programs save them read as the plain form does.

use scenario::{parse, parse_all, print};
use sim::Setting;

/// A text with these lines after its first one.
fn of(lines: &str) -> String {
    format!("raft-scenario 1\n{lines}\n")
}

#[test]
fn every_clear_spelling_reads_as_the_plain_one() {
    for (typed, plain) in [
        ("at 500 ms crash S1", "at 500ms crash S1"),
        ("at 500MS crash S1", "at 500ms crash S1"),
        ("at .5s crash S1", "at 500ms crash S1"),
        ("at 1s500ms crash S1", "at 1.5s crash S1"),
        ("at 2min crash S1", "at 120s crash S1"),
        ("at 1s crash s1", "at 1s crash S1"),
        ("at 1s cut S1 -> S3", "at 1s cut S1->S3"),
        ("at 1s cut S1→S3", "at 1s cut S1->S3"),
        ("at 1s cut s1 ↔ ALL", "at 1s cut S1<->all"),
        ("at 1s drop S1 -> S3 #12", "at 1s drop S1->S3 #12"),
        ("at 1s partition S1,S2 | S3", "at 1s partition S1 S2 | S3"),
        ("at 1s partition S1, S2 | S3", "at 1s partition S1 S2 | S3"),
        ("at 1s partition S1 S2|S3", "at 1s partition S1 S2 | S3"),
        ("AT 1s PUT x 1", "at 1s put x 1"),
        ("at 1s put x = 1", "at 1s put x 1"),
        ("at 1s put x=1 to S2", "at 1s put x 1 to S2"),
        ("at 1s as C2 put x = 1", "at 1s as C2 put x 1"),
        ("at 1s Timeout S1 Heartbeat", "at 1s timeout S1 heartbeat"),
        ("servers = 3", "servers 3"),
        ("seed = 7", "seed 7"),
        ("network loss 5 %", "network loss 5%"),
        ("election timeout 150 ms .. 300 ms", "election timeout 150ms..300ms"),
        ("election timeout 150-300ms", "election timeout 150ms..300ms"),
        ("election timeout 150ms to 300ms", "election timeout 150ms..300ms"),
        ("Raft Pre-Vote ON", "raft pre-vote on"),
        ("expect finally s1 is Leader", "expect finally S1 is leader"),
    ] {
        let read = parse(&of(typed)).map(|scenario| print(&scenario));
        assert_eq!(read, parse(&of(plain)).map(|scenario| print(&scenario)), "{typed}");
    }
}

/// Spelling is lenient only where the line meant nothing before.
#[test]
fn what_was_valid_keeps_its_meaning() {
    for line in [
        "at 1s put x =",
        "at 1s put x = to S2",
        "at 1s put x=1 5",
        "at 1s cas x = 1",
        "at 1s put X a,b",
        "expect finally S1 has no = 1",
        "note KO said",
    ] {
        let scenario = parse(&of(line)).unwrap_or_else(|error| panic!("{line}: {error}"));
        assert!(print(&scenario).contains(line), "{line}:\n{}", print(&scenario));
    }
}

#[test]
fn what_comes_before_the_first_line_and_how_lines_end_says_nothing() {
    let lines = ["raft-scenario 1", "seed 3", "at 1s crash S1", "note it is down"];
    let plain = parse(&lines.join("\n")).expect("the plain form");
    for text in [
        format!("\n\n{}", lines.join("\n")),
        format!("# a comment\n  # another\n{}", lines.join("\n")),
        format!("\u{feff}{}", lines.join("\r\n")),
        lines.join("\r"),
        format!("{}\r", lines.join("\r")),
        format!("Raft-Scenario 1\n{}", lines[1..].join("\n\n")),
    ] {
        assert_eq!(parse(&text).as_ref(), Ok(&plain), "{text:?}");
    }
}

/// The hint for each mistake, with the corrected line.
#[test]
fn a_mistake_that_is_understood_comes_with_its_correction() {
    for (typed, corrected, hint) in [
        ("at 1,5s crash S1", "at 1.5s crash S1", "write 1.5s"),
        ("at 500 crash S1", "at 500ms crash S1", "write 500ms"),
        ("at 1s kill S1", "at 1s crash S1", "write crash"),
        ("at 1s stop S1", "at 1s crash S1", "write crash"),
        ("at 1s crash 1", "at 1s crash S1", "write S1"),
        ("at 1s crahs S1", "at 1s crash S1", "did you mean \"crash\"?"),
        ("network loss 5", "network loss 5%", "write 5%"),
        ("at 1s crash S1\u{200b}", "at 1s crash S1", "it has an invisible character, U+200B"),
        ("\u{200b}at 1s crash S1", "at 1s crash S1", "it has an invisible character, U+200B"),
    ] {
        let text = of(typed);
        let error = parse(&text).expect_err(typed);
        assert_eq!(error.hint(scenario::Language::ENGLISH).as_deref(), Some(hint), "{typed}");
        assert_eq!(error.correct(&text), Some(of(corrected)), "{typed}");
        assert!(parse(&of(corrected)).is_ok(), "{corrected}");
    }
    let text = "at 1s crash S1\n";
    let error = parse(text).expect_err("no first line");
    assert_eq!(error.correct(text).as_deref(), Some("raft-scenario 1\nat 1s crash S1\n"));
}

#[test]
fn every_error_of_a_text_is_reported_in_the_order_of_its_lines() {
    let text = of("servers many\nat 1s crash S9\nend 500ms\nat 2s kill S1\nnote fine\nexpect soon");
    let errors = parse_all(&text).expect_err("five mistakes");
    let lines: Vec<u32> = errors.iter().map(|error| error.line).collect();
    // S9 may be right: how many servers there are is not known.
    assert_eq!(lines, [2, 4, 5, 7]);
    let without_first = parse_all("at 1s crash S9\nat 2s heal\n").expect_err("two mistakes");
    let told: Vec<(u32, u32)> = without_first.iter().map(|it| (it.line, it.column)).collect();
    assert_eq!(told, [(1, 1), (1, 13)]);
}

/// A message is about one thing, and fits into a line.
#[test]
fn a_message_has_one_line_in_every_language() {
    let mut wrong: Vec<String> = Setting::ALL.iter().map(|row| format!("{} ?", row.name)).collect();
    let verbs = sim::Action::verbs().map(|verb| format!("at 1s {} ?", verb.name));
    wrong.extend(verbs);
    wrong.extend(["?", "at", "at 1s ?", "expect ?", "expect always ?", "raft ?"].map(Into::into));
    for line in wrong {
        let Err(error) = parse(&of(&line)) else { continue };
        for language in scenario::Language::ALL.iter().copied() {
            let text = error.text(language);
            assert!(text.chars().count() <= 110 && !text.contains('\n'), "{line}: {text}");
            let has_english = ["expected", " or ", " such as ", " from "];
            let is_english = language == scenario::Language::ENGLISH;
            assert!(is_english || has_english.iter().all(|word| !text.contains(word)), "{text}");
        }
    }
}

#[test]
fn carriage_returns_alone_end_the_lines_of_a_program_and_of_a_text_to_tidy() {
    let text = "raft-scenario 1\nseed 3\nprogram\n// mine\nlet term = 0;\n";
    assert_eq!(parse(&text.replace('\n', "\r")), Ok(parse(text).expect("the plain form")));

    let tidied = scenario::tidy("raft-scenario 1\rSEED   3\r");
    assert_eq!(tidied.as_deref(), Ok("raft-scenario 1\nseed 3\n"));
}

#[test]
fn mistakes_between_lines_count_towards_the_limit_of_reported_mistakes() {
    let text = format!("raft-scenario 1\nend 1s\nat 2s crash S1\n{}", "nonsense\n".repeat(60));
    let errors = scenario::parse_all(&text).expect_err("mistakes");
    assert_eq!(errors.iter().count(), scenario::ParseErrors::MAX);
}

#[test]
fn parameters_that_are_too_long_are_named_by_their_start() {
    let error = scenario::parameters(&"seed=1&".repeat(100_000)).expect_err("too long");
    assert!(error.text(scenario::Language::ENGLISH).starts_with("seed=1&"), "{error:?}");
}
