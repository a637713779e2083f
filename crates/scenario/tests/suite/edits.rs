//! Edits in scenarios: their syntax, their guards and their verdicts.

use scenario::{
    Language, Scenario, check, explain_violation_in, link, modifications, parse, play, print,
    refusal_text,
};
use sim::Action;

fn scenario(lines: &str) -> Scenario {
    parse(&format!("raft-scenario 1\nservers 3\n{}", lines.replace("; ", "\n"))).expect(lines)
}

#[test]
fn each_report_is_retold_only_with_its_edits() {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/corpus/edits")).unwrap();
    let texts: Vec<_> =
        files.map(|it| std::fs::read_to_string(it.unwrap().path()).unwrap()).collect();
    assert!(texts.len() >= 6);
    for text in texts {
        let mut report = parse(&text).unwrap();
        assert_eq!(check(&report), [], "{text}");
        assert_eq!(parse(&print(&report)).as_ref(), Ok(&report));

        report.script.actions.retain(|timed| !matches!(timed.action, Action::Edit(_)));
        assert_ne!(check(&report), [], "{text}");
        assert_eq!(play(&report).world.violations(), [], "{text}");
    }
}

#[test]
fn a_refused_edit_names_its_remedy_and_changes_nothing() {
    for (before, edit, remedy) in [
        ("", "S2 lastLogIndex 1", "crash it first"),
        ("", "S2 lastLogIndex 3", "ends at 2"),
        ("", "leader currentTerm 9", "crash it first"),
        ("", "S2 role leader", "time out"),
        ("", "S2 currentTerm 0", "has term 1"),
        ("", "S2 currentTerm 1", "choose another"),
        ("", "S2 members S1 S2 S3", "choose another"),
        ("", "S2 votedFor S9", "there is no S9"),
        ("", "S2->S3 voteGranted true", "after it is sent"),
        ("at 400ms pause S2", "S2 votedFor none", "resume"),
        ("at 400ms crash S2", "S2 members S2", "restart"),
        ("at 400ms crash S2", "S2 lastLogIndex 3", "ends at 2"),
        ("at 300ms snapshot S2; at 400ms crash S2", "S2 lastLogIndex 1", "snapshot ends at 2"),
        ("at 300ms crash S2; at 400ms corrupt S2 1", "S2 lastLogIndex 1", "wipe"),
        ("at 500ms timeout S2", "S2 role leader", "once the write is complete"),
    ] {
        let lines = format!("at 0us timeout S1; at 100ms put x 1; {before}; end 500ms");
        let mut world = play(&scenario(&lines)).world;
        let state = |world: &sim::World| format!("{:?} {:?}", world.servers(), world.edits());
        let unedited = state(&world);

        let action = scenario::parse_action(&format!("edit {edit}"), world.all_servers()).unwrap();
        let refusal = world.step(action.clone()).refusal.expect(edit);
        let reason = refusal_text(&refusal, Language::ENGLISH);
        assert!(reason.contains(remedy), "{edit}: {reason}");
        assert_eq!(state(&world), unedited, "{edit}");
    }

    let paxos = scenario::trace(&scenario("raft paxos on; at 1ms edit S1 votedFor S2"));
    assert!(paxos.contains("switch Paxos mode"), "{paxos}");
}

#[test]
fn an_edit_is_read_in_any_case_and_a_wrong_one_says_what_fits() {
    assert_eq!(
        scenario("at 1s EDIT s1 -> s2 votegranted = TRUE"),
        scenario("at 1s edit S1->S2 voteGranted true")
    );
    for (edit, expected) in [
        ("S1 commitIndex 3", "lastLogIndex"),
        ("S1 term 3", "currentTerm"),
        ("S1->S2 role leader", "voteGranted"),
        ("S1 role follower", "leader"),
        ("S1 currentTerm 1000001", "1000000"),
        ("S1 members S1 | S2", "one list"),
    ] {
        let error = parse(&format!("raft-scenario 1\nat 1s edit {edit}")).unwrap_err();
        assert!(error.expected(Language::ENGLISH).contains(expected), "{edit}: {error}");
    }
}

#[test]
fn a_follower_with_a_lowered_term_acknowledges_again_and_violates_nothing() {
    let run = scenario(
        "at 0us timeout S1; at 100ms crash S3; at 100ms cut S1<->S2; at 110ms edit S2 currentTerm 9; \
         at 120ms edit S2 currentTerm 1; at 120ms edit S2 votedFor none; at 130ms heal; at 200ms timeout S2; \
         at 600ms put x 1; expect finally request 1 acknowledged; expect always all",
    );
    assert_eq!((check(&run), play(&run).world.edits().len()), (vec![], 3));
}

#[test]
fn a_shortened_log_restarts_without_its_old_state() {
    for start in ["restart S2", "force-recovery S2 etcd"] {
        let run = scenario(&format!(
            "at 0us timeout S1; at 100ms put x 1; at 300ms crash S2; at 300ms crash S1; at 300ms crash S3; \
             at 310ms edit S2 lastLogIndex 1; at 320ms {start}; expect finally S2 has no x"
        ));
        assert_eq!(check(&run), [], "{start}");
    }
}

#[test]
fn an_emptied_snapshot_violates_safety_only_if_it_had_a_state_also_in_chunks() {
    for (writes, claim) in [
        ("at 110ms put balance 2500", "finally state-machine-safety breaks"),
        ("at 110ms get balance", "always all"),
    ] {
        let run = scenario(&format!(
            "network latency 10ms; disk sync 1ms; raft snapshot-chunk 4; at 0us timeout S1; at 100ms crash S3; \
             {writes}; at 200ms snapshot S1; at 300ms restart S3; at 345ms edit S1->S3 data empty; expect {claim}"
        ));
        assert_eq!(check(&run), [], "{writes}");
    }
}

#[test]
fn a_single_edit_is_blamed_and_its_delivery_says_so_even_for_a_duplicate() {
    let votes = "manual on; step timeout S1; step timeout S3; step deliver S1->S2; step deliver S2->S1; \
        step deliver S3->S2; step edit S2->S3 voteGranted true; step duplicate S2->S3; step drop S2->S3";
    for (more, blame) in [
        ("", "The violation follows from the edit at 6ms"),
        ("step edit S2 votedFor S3", "not standard Raft"),
    ] {
        let run = scenario(&format!("{votes}; {more}; step deliver S2->S3"));
        let world = play(&run).world;
        let (record, violation) = world.violations()[0];
        let sentence = explain_violation_in(&world, record, &violation, Language::ENGLISH);
        assert!(
            sentence.contains(blame) && sentence.contains("voteGranted: false → true"),
            "{sentence}"
        );
        assert!(modifications(&world, Language::ENGLISH).unwrap().contains("edit"));
        assert_eq!(scenario::trace(&run).matches("had been edited").count(), 1);
    }
}

#[path = "../../../sim/tests/common/mod.rs"]
mod random;

#[test]
fn random_edits_among_all_other_faults_replay_from_text_and_link() {
    for seed in 0..test_scale::count(300) {
        let dice = &mut random::Dice::new(seed);
        let mut timeline = sim::Timeline::new(sim::Script { seed, ..Scenario::default().script });
        let verbs: Vec<_> = sim::Action::verbs().collect();
        for count in 0..50 {
            let action = match dice.below(4) {
                0 => random::any_edit(timeline.world(), dice),
                1 => random::any(dice.one_of(&verbs), timeline.world(), dice, count),
                _ => random::try_something(timeline.world(), dice, count),
            };
            let _ = timeline.act(action);
            random::on(&mut timeline, dice.one_of(&[1, 15, 150]));
        }

        let end = timeline.now();
        let script = timeline.branch().script().clone();
        let text = print(&Scenario { script: script.clone(), end, ..Scenario::default() });
        let moment = link::RunPosition { time: end, record: 0 };
        let shared = link::ShareLink {
            script,
            moment,
            engine: sim::ENGINE_VERSION,
            digest: 0,
            lesson: None,
        };
        let linked = link::decode(&link::encode(&shared).expect(&text)).unwrap();
        for script in [parse(&text).expect(&text).script, linked.script] {
            assert_eq!(
                random::play(&script, end).world().digest(),
                timeline.world().digest(),
                "{text}"
            );
        }
    }
}

#[test]
fn the_description_of_an_edited_run_has_the_old_and_the_new_value() {
    let state = |lines: &str| {
        let lines = format!("at 0us timeout S1; at 100ms add S4 learner; {lines}; end 500ms");
        scenario::described::state(&play(&scenario(&lines)).world, Language::ENGLISH)
    };
    assert_eq!((state("").modified, state("").edits), (None, Vec::new()));

    // The members stay the same, but the learner becomes a voter.
    let edited = state("at 400ms edit S2 members S1 S2 S3 S4");
    assert_eq!(edited.modified.as_deref(), Some("1 edit"));
    assert_eq!(edited.edits, ["S2 members: S1 S2 S3 → S1 S2 S3 S4"]);
}
