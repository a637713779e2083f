//! From every start that can occur, Raft converges without faults, and clients see a linearizable history.

use crate::common::{Dice, act, ask, play, put, report};
use sim::{Command, InitialLogs, InitialRow, Script, Settings, Target, Time, Timeline};
use sim_search::history::{Verdict, check_all};
use sim_search::{LogQuestions, Occurrence};

/// Rows that are prefixes of one or two logs, with commands, commit indexes and perhaps a leader.
fn rows(dice: &mut Dice) -> Vec<InitialRow> {
    let logs: [&[u8]; 2] = [&[1, 1, 1], dice.one_of(&[&[1, 1, 1][..], &[1, 2, 2], &[1, 1, 3]])];
    let mut rows = Vec::new();
    for _ in 0..dice.one_of(&[1, 3, 3, 5]) {
        let mut row = InitialRow::of(&dice.one_of(&logs)[..dice.below(4) as usize]);
        for (index, (term, command)) in row.entries.iter_mut().enumerate() {
            *command = format!("x={term}{index}");
        }
        row.commit_index = dice.one_of(&[0, 0, 1, 2]).min(row.entries.len() as u8);
        rows.push(row);
    }
    if 0 < dice.below(3) {
        rows[0].is_leader = true;
        let last = rows[0].entries.len() as u64;
        for row in &mut rows[1..] {
            row.next_index = Some(1 + dice.below(last + 1) as u8);
        }
    }
    rows
}

#[test]
fn servers_converge_and_reads_are_linearizable_from_every_start_that_can_occur() {
    let seeds = test_scale::count(2_000);
    let mut played = 0;
    for seed in 0..seeds {
        let dice = &mut Dice::new(seed);
        let rows = rows(dice);
        let start = InitialLogs::from_rows(&rows).expect("it fits");
        let settings = Settings { servers: rows.len() as u8, start, ..Settings::default() };
        let mut script = Script { settings, seed, actions: Vec::new() };
        let timeline = Timeline::new(script.clone());
        let occurrence = LogQuestions::of(&timeline).expect("a table").occurrence();
        if !matches!(occurrence, Occurrence::Possible(_)) {
            continue;
        }
        played += 1;
        // A write would repair a follower that the leader has forgotten, so the logs are compared first.
        let quiet = play(&script, Time::ms(2_000));
        let leader = quiet.world().leader().and_then(|id| quiet.world().server(id));
        let leaders_log = leader.expect("a leader").node().log();
        for server in quiet.world().servers() {
            let has_all =
                server.node().log().has_same_prefix(leaders_log, leaders_log.last_index());
            assert!(has_all, "{rows:?}\n{}", report(&script));
        }
        let get = || ask(Target::Leader, Command::Get { key: "x".into() });
        let write = ask(Target::Leader, put("x", "new"));
        script.actions = vec![act(2_000, get()), act(2_100, write), act(2_200, get())];
        let run = play(&script, Time::ms(3_000));
        assert_eq!(run.world().commands_acknowledged(), 3, "{rows:?}");
        assert_eq!(run.world().violations(), [], "{rows:?}");
        assert_eq!(check_all(run.world(), 10_000), Verdict::Linearizable, "{rows:?}");
    }
    assert!(seeds / 5 < played, "{played} of {seeds} starts can occur");
}
