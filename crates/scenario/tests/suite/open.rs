//! Opening a run from a fragment, an address, a file or a text, however it was passed on.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::link::{self, LinkError, ShareLink};
use scenario::{OpenError, OpenedRun, RunSource, open, parse};
use sim::{Script, Time};

fn run(text: &str) -> RunSource {
    open(text).unwrap_or_else(|error| panic!("{text}: {error:?}")).run
}

fn lesson(name: &str) -> RunSource {
    RunSource::Lesson(scenario::lessons::find(name).unwrap())
}

#[test]
fn an_address_opens_the_same_run_with_its_signs_encoded() {
    let cut = lesson("cut-off-leader");
    for text in [
        "lesson/cut-off-leader",
        "#lesson/cut-off-leader",
        "lesson%2Fcut-off-leader",
        "lesson%252Fcut-off-leader",
        "https://a.example/raft/#lesson%2Fcut-off-leader",
        "https://a.example/raft/%23lesson/cut-off-leader",
        "lesson/Cut-off-leader).",
    ] {
        assert_eq!(run(text), cut, "{text}");
    }
    let fresh = run("servers=3&seed=7&network.loss=5%");
    for text in [
        "servers%3D3%26seed%3D7%26network.loss%3D5%25",
        "servers=3&amp;seed=7&amp;network.loss=5%25",
        "servers%253D3%2526seed%253D7%2526network.loss%253D5%2525",
        "https://a.example/?embed#servers=3&seed=7&network.loss=5%25",
        "Servers=3&SEED=7&network.loss=5%25",
    ] {
        assert_eq!(run(text), fresh, "{text}");
    }
    assert_eq!(run(""), RunSource::Default);
    assert_eq!(run("#lab"), RunSource::Default);
    assert_eq!(run("https://a.example/#lab?utm_source=mail"), RunSource::Default);
    assert_eq!(run("https://a.example/raft/"), RunSource::Default);
}

#[test]
fn what_is_shown_besides_is_distinguished() {
    let OpenedRun { run, view_options: shown, .. } = open("lesson/stale-read%3BS1%3Blogs").unwrap();
    assert_eq!((run, shown), (lesson("stale-read"), vec!["S1".to_owned(), "logs".to_owned()]));
}

#[test]
fn a_text_opens_from_a_file_and_from_an_address() {
    const TEXT: &str = "raft-scenario 1\nnetwork loss 5%\nat 1s crash S1\nnote 100% sure.\n";
    let scenario = RunSource::Scenario(Box::new(parse(TEXT).unwrap()));
    let encoded: String = TEXT
        .bytes()
        .map(|byte| {
            if byte.is_ascii_alphanumeric() {
                char::from(byte).to_string()
            } else {
                format!("%{byte:02X}")
            }
        })
        .collect();
    for text in [
        TEXT.to_owned(),
        format!("# mine\n\n{TEXT}"),
        format!("#mine\n{TEXT}"),
        format!("scenario/{encoded}"),
        format!("https://a.example/#scenario/{encoded}"),
        format!("scenario%2F{}", encoded.replace('%', "%25")),
        format!("scenario%2F{encoded}"),
        format!("scenario/{}", TEXT.replace('%', "%25")),
    ] {
        assert_eq!(run(&text), scenario, "{text}");
    }
    // Without its first line it is still a scenario, and that line is what is wrong.
    let Err(OpenError::Scenario(errors)) = open("at 1s crash S1\n") else { panic!("no error") };
    assert_eq!(errors.first.column, 1);
}

/// A link to the start of a run with this seed.
fn linked(seed: u64) -> (String, ShareLink) {
    let script = Script { seed, ..Script::default() };
    let link = ShareLink::to(script.clone(), sim::Timeline::new(script).world());
    (link::encode(&link).unwrap(), link)
}

#[test]
fn a_link_is_restored_where_a_program_cut_its_last_sign_or_broke_its_line() {
    let mut cut = 0;
    for seed in 0..2_000 {
        // The seed's length decides whether a link can end with such a sign.
        let (text, link) = linked(seed << (seed % 24));
        let link = RunSource::Link(Box::new(link));
        if let Some(short) = text.strip_suffix(['_', '-']) {
            assert_eq!(run(short), link, "{text}");
            cut += 1;
        }
        if seed < 20 {
            let (head, tail) = text.split_at(text.len() / 2);
            assert_eq!(run(&format!("{head}\n  {tail}")), link);
            assert_eq!(run(&format!("<https://a.example/#{text}>.")), link);
            assert_eq!(run(&format!("{head}\u{200b}{tail}")), link);
        }
    }
    assert!(10 < cut, "{cut}");
}

#[test]
fn what_cannot_be_opened_says_why() {
    let why = |text: &str| open(text).unwrap_err().text(scenario::Language::ENGLISH);
    assert_eq!(why("lesson/none"), "There is no lesson “none”.");
    assert_eq!(
        why("servers=many"),
        "Invalid address: servers=many: expected a number, found \"many\"."
    );
    assert_eq!(
        why("raft-scenario 1\nservers many\nseed x\n"),
        "line 2, column 9: expected a number, found \"many\". Further errors: 1."
    );
    let (text, _) = linked(7);
    let damaged = open(&text.replacen('A', "B", 1));
    assert!(matches!(damaged, Err(OpenError::Link(LinkError::Typo | LinkError::NewerFormat(_)))));
    assert_eq!(parse("raft-scenario 1\nat 1s heal").unwrap().script.actions[0].at, Time::ms(1_000));
}

#[test]
fn a_link_ends_where_a_korean_or_chinese_sentence_continues() {
    let script = parse("raft-scenario 1\nat 1s put 재고 15").unwrap().script;
    let moment = link::RunPosition { time: Time::ms(1_500), record: 0 };
    let shared = ShareLink { script, moment, engine: sim::ENGINE_VERSION, digest: 0, lesson: None };
    let shared = link::encode(&shared).unwrap();
    for address in [&shared, "lesson/snapshots", "lesson/snapshots;step.2", "servers=3&seed=7"] {
        let expected = open(address).unwrap();
        for rest in
            ["。", "，然后", "）", "…", "**", "**에서", ")请看", "에서", "%EC%97%90%EC%84%9C"]
        {
            assert_eq!(open(&format!("{address}{rest}")).unwrap(), expected, "{address}{rest}");
        }
    }
    assert!(open(&format!("{}에서", &shared[..shared.len() - 3])).is_err());
    for unclear in ["latency=10ms到20ms", "servers=3＆seed=7", "servers=에서"] {
        assert!(open(unclear).is_err(), "{unclear}");
    }
}
