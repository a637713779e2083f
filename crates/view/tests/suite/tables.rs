//! The log editor, and runs that start with logs.

use crate::support::in_lab;
use crate::support::{WithRun, open, server};
use sim::Time;
use view_player::PlayerMsg;

use view::msg::Msg;
use view::tools::{Claim, EditorView, PRESETS, RowEdit, TableMsg};
use view::{Lab, Page};

fn edit(lab: &mut Lab, edit: TableMsg) {
    lab.dispatch(Msg::Table(edit));
}

fn editor(lab: &mut Lab) -> EditorView {
    (*Page::of(lab, false).editor.expect("the editor")).clone()
}

fn logs(lab: &mut Lab) -> Vec<Vec<u8>> {
    editor(lab)
        .rows
        .into_iter()
        .map(|it| it.entered.entries.iter().map(|it| it.0).collect())
        .collect()
}

#[test]
fn typing_changes_the_answers_and_undo_restores_them() {
    let mut lab = open("servers=3");
    for key in ["L", "1", " ", "1", "2", "Enter", "1", " ", "2"] {
        crate::support::press(&mut lab, key);
    }
    assert_eq!(
        (logs(&mut lab), editor(&mut lab).is_possible),
        (vec![vec![1, 12], vec![1, 2], vec![]], Some(true))
    );
    for key in ["Home", "3"] {
        crate::support::press(&mut lab, key);
    }
    let view = editor(&mut lab);
    assert_eq!(
        (view.is_possible, view.marked),
        (Some(false), vec![(server(2), 1), (server(2), 2)])
    );
    lab.dispatch(Msg::Undo);
    assert_eq!(editor(&mut lab).is_possible, Some(true));
}

#[test]
fn figure_7_has_the_papers_answers_and_a_short_link() {
    let mut lab = open("servers=3;edit");
    edit(&mut lab, TableMsg::Preset(1));
    let rows = editor(&mut lab).rows;
    assert_eq!(
        rows.iter().map(|it| it.voters.unwrap().len()).collect::<Vec<_>>(),
        [5, 4, 2, 6, 7, 3, 1]
    );
    assert_eq!(rows.iter().map(|it| it.safe.unwrap()).collect::<Vec<_>>(), [9, 9, 4, 9, 9, 5, 3]);
    let (link, text) = (lab.shared_link().unwrap(), scenario::print(&lab.scenario()));
    // The seed has its default.
    let text = text.replace("seed 0\n", "");
    assert!(link.len() <= 100 && text.lines().count() <= 10, "{link}\n{text}");
    assert_eq!(editor(&mut open(&link)).rows, rows);
    assert_eq!(editor(&mut open(&open(&text).link().map(|it| it + ";edit").unwrap())).rows, rows);
}

#[test]
fn every_preset_can_occur_and_its_history_ends_in_it() {
    for position in 0..PRESETS.len() {
        let mut lab = open("servers=3;edit");
        edit(&mut lab, TableMsg::Preset(position));
        let table = logs(&mut lab);
        edit(&mut lab, TableMsg::Show(Claim::ExtraRoles));
        let mut lab = open(&lab.link().unwrap());
        lab.dispatch(PlayerMsg::ToEnd);
        edit(&mut lab, TableMsg::Open);
        assert_eq!(logs(&mut lab), table);
    }
}

#[test]
fn an_unfinished_table_survives_a_reload() {
    let mut lab = open("servers=3;edit");
    edit(&mut lab, TableMsg::Paste("1 2 2\n1 3\n1 2 2".into()));
    let (table, visit) = (logs(&mut lab), lab.visit());
    let mut reloaded = open(&visit.fragment);
    reloaded.dispatch(Msg::Reload(visit.into()));
    assert_eq!(logs(&mut reloaded), table);
}

#[test]
fn a_violation_after_an_impossible_start_is_attributed_to_it() {
    let mut lab = open("raft-scenario 1\nservers 3\nlog S1 1 2 3\nlog S2 1 1 3\n");
    lab.dispatch(PlayerMsg::Seek(Time::ms(2_000)));
    let shown = format!("{:?}", Page::of(&lab, false));
    assert!(shown.contains("impossible start"), "{shown}");
}

#[test]
fn no_entry_is_called_safe_while_a_rule_is_off() {
    let answer = |rules: &str| {
        let mut lab = open(&format!("raft-scenario 1\nservers 3\n{rules}log S1 1\nlog S2 1\n"));
        edit(&mut lab, TableMsg::Select(server(1), 1));
        Page::of(&lab, false)
            .drawer
            .and_then(crate::support::answers)
            .unwrap()
            .loss_answer
            .clone()
            .unwrap_or_default()
            .0
    };
    assert!(answer("").contains("cannot be lost"), "{}", answer(""));
    assert!(!answer("rules off up-to-date-log\n").contains("cannot be lost"));
}

#[test]
fn initial_logs_beyond_the_limits_are_errors_with_their_place() {
    let long = format!("log S1{}", " 1".repeat(33));
    for (line, location) in [
        ("log S1 1 0", "column 10"),
        ("log S1 256", "column 8"),
        ("log S4 1", "column 5"),
        ("term S1 x", "column 9"),
        (&long, "column 72"),
    ] {
        let error = scenario::parse(&format!("raft-scenario 1\nservers 3\n{line}"))
            .unwrap_err()
            .to_string();
        assert!(error.starts_with(&format!("line 3, {location}: expected")), "{error}");
    }
}

#[test]
fn escape_keeps_a_table_that_a_reload_has_restored() {
    let mut lab = open("servers=3;edit");
    edit(&mut lab, TableMsg::Key("2".to_owned()));
    let mut reloaded = open("servers=3");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    crate::support::press(&mut reloaded, "Escape");
    assert_eq!(logs(&mut reloaded)[0], [2]);
}

#[test]
fn figure_7_is_shown_from_its_first_entry_if_exactly_its_entries_fit() {
    let mut lab = open("lesson/figure-7");
    lab.dispatch(PlayerMsg::SetLogWidth(330));
    let page = in_lab(&lab);
    assert!(
        page.run().logs.panel.table.widths.is_compact
            && page.run().logs.panel.table.columns.len() >= 12
    );
    assert!(page.run().logs.panel.table.columns.iter().all(|column| !column.is_stack()));
}

#[test]
fn a_loss_that_takes_several_elections_names_its_batch_size() {
    for (logs, entry, is_named) in
        [("a 1 1 3\nb 1 4\nc 1 4\nd\ne 2", 1, true), ("a 1 2\nb 1\nc 1 3", 2, false)]
    {
        let mut lab = open("servers=3;edit");
        edit(&mut lab, TableMsg::Paste(logs.to_owned()));
        edit(&mut lab, TableMsg::Select(server(1), entry));
        let (fate, is_lost) = editor(&mut lab).answers.loss_answer.expect("an answer");
        assert_eq!((is_lost, fate.contains("one entry per message")), (true, is_named), "{fate}");
    }
}

#[test]
fn the_ring_shows_the_election_that_makes_a_table_impossible() {
    let shown = |logs: &str| {
        let mut lab = open("servers=3;edit");
        edit(&mut lab, TableMsg::Paste(logs.to_owned()));
        let view = editor(&mut lab);
        assert_eq!(view.is_possible, Some(false), "{logs}");
        let voters = |it: raft::NodeSet| it.iter().map(|id| id.number()).collect::<Vec<_>>();
        (view.election.map(|it| (it.0, voters(it.1))), view.answers)
    };
    let (ring, answers) = shown("S1 T3: 1 2 2\nS2 T3: 1 3\nS3 T3: 1 2 2");
    assert_eq!(ring, Some((server(2), vec![2])));
    assert!(answers.election.is_some_and(|it| it.0.ends_with("1 of 3 votes (denied by S1, S3).")));
    assert_eq!(answers.votes, [(false, "S1 S3".to_owned(), "last term is higher")]);

    let (ring, answers) = shown("S1: 1 2\nS2: 5\nS3: 1 3\nS4: 5 5\nS5: 1 4");
    assert_eq!((ring, answers.votes[0].1.as_str()), (Some((server(4), vec![2, 4])), "S2"));

    // Log Matching fails; an election before the last one fails.
    for logs in ["S1: 1 2\nS2: 2 2\nS3:", "S1: 1 2\nS2: 4\nS3: 1 3 5"] {
        assert_eq!(shown(logs), (None, Default::default()), "{logs}");
    }
}

#[test]
fn cancel_in_the_field_for_pasting_returns_to_the_table() {
    let mut lab = open("servers=3;edit");
    for it in [TableMsg::Key("4".into()), TableMsg::Type(Some("S1".into())), TableMsg::Close] {
        edit(&mut lab, it);
    }
    assert_eq!((editor(&mut lab).text, logs(&mut lab)), (None, vec![vec![4], vec![], vec![]]));
    edit(&mut lab, TableMsg::Close);
    assert!(Page::of(&lab, false).editor.is_none());
}

fn pasted(table: &str) -> Lab {
    let mut lab = open("servers=3;edit");
    edit(&mut lab, TableMsg::Paste(table.to_owned()));
    lab
}

#[test]
fn a_link_and_a_reload_keep_the_fields_and_the_note_of_a_table() {
    let mut lab = pasted("A: 1 1\nB: 1 1\nC: 1");
    let of_first =
        [RowEdit::Leader(true), RowEdit::CommitIndex("9".into()), RowEdit::Command("x = 3".into())];
    of_first.into_iter().for_each(|it| edit(&mut lab, TableMsg::Row(it)));
    edit(&mut lab, TableMsg::Select(server(3), 1));
    [RowEdit::NextIndex("1".into()), RowEdit::Down(true), RowEdit::Label("(c)".into())]
        .into_iter()
        .for_each(|it| edit(&mut lab, TableMsg::Row(it)));
    edit(&mut lab, TableMsg::Note("Who can win?".into()));
    let (view, text) = (editor(&mut lab), scenario::print(&lab.scenario()));
    let lines = [
        "log S1 1:x=3 1",
        "commit S1 2",
        "leader S1",
        "next S3 1",
        "down S3",
        "label S1 A",
        "label S3 (c)",
        "note Who can win?",
    ];
    assert!(lines.iter().all(|it| text.contains(it)), "{text}");
    assert!(
        view.assumptions.contains("cluster of 3") && view.assumptions.contains("stay down"),
        "{}",
        view.assumptions
    );
    assert_eq!(editor(&mut open(&lab.shared_link().unwrap())), view);
    let mut reloaded = open("servers=3");
    reloaded.dispatch(Msg::Reload(Box::new(lab.visit())));
    assert_eq!(
        (editor(&mut reloaded).rows, editor(&mut reloaded).note),
        (view.rows.clone(), view.note)
    );
    edit(&mut lab, TableMsg::Row(RowEdit::Label("a label that is too long".into())));
    assert!(editor(&mut lab).rows == view.rows && Page::of(&lab, false).chrome.notice.is_some());
}

/// Question 3 of the Raft user study's quiz.
#[test]
fn each_follower_is_judged_beside_the_leader() {
    let mut lab = pasted(
        "leader for term 7: 1 1 3 3 3 5\n(a) 1 1 2 2 3\n(b) 1 1 2 2 4 5\n(c) 1 1 6 6 6 6 6\n(d) 1 1 3 3 2 2\n(e) 1 1 1 1 1 1",
    );
    let can_occur: Vec<_> =
        editor(&mut lab).followers.iter().map(|it| it.contains("alone can occur")).collect();
    assert_eq!(can_occur, [false, false, true, false, true]);
}

#[test]
fn a_server_that_stays_down_has_no_vote() {
    let fate = |table| editor(&mut pasted(table)).answers.loss_answer.unwrap().0;
    assert!(fate("1\n1\n-\n-\n-").contains("can still be lost"));
    assert!(
        fate("S1: 1\nS2 (down): 1\nS3: -\nS4: -\nS5 (down): -")
            .contains("every server that can ever be elected")
    );
    assert!(fate("S1: 1\nS2 (down): -\nS3 (down): -").contains("too many servers stay down"));
    assert!(fate("S1 (down): 1\nS2: -\nS3: -").contains("is lost"));
}

#[test]
fn an_unknown_log_makes_no_entry_safe_and_its_run_says_that_it_is_empty() {
    let mut lab = pasted("S1: 1\nS2: 1\nS3: ?");
    assert!(
        editor(&mut lab)
            .answers
            .loss_answer
            .unwrap()
            .0
            .ends_with("It depends on the unknown logs.")
    );
    let electable =
        |lab: &mut Lab| editor(lab).rows.iter().map(|it| it.can_be_elected).collect::<Vec<_>>();
    assert_eq!(electable(&mut lab), [Some(true), Some(true), None]);
    assert_eq!(electable(&mut pasted("S1: 1 1\nS2: 1\nS3: ?")), [Some(true), None, None]);
    edit(&mut lab, TableMsg::Run);
    assert!(Page::of(&lab, false).chrome.header.raft.starts_with("unknown logs start empty: S3"));
}
