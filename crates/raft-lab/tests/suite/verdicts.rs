//! Verdicts and explanations that must agree with what happened in the run.

use crate::command::lab;
use serde_json::Value;

/// The exit code, and the standard error with the output.
pub(crate) fn on(words: &[&str], lines: &str) -> (i32, String) {
    let (code, out, errors) = lab(words, &format!("raft-scenario 1\n{lines}\n"));
    (code, errors + &out)
}

fn json(words: &[&str], text: &str) -> Value {
    serde_json::from_str(&lab(words, text).1).expect("JSON")
}

/// S3 and the two others each lead term 2, and commit another write at index 4.
const TWO_HISTORIES: &str = "servers 3\nseed 7\nat 400ms put x 1\nat 500ms crash S1\nat 500ms crash S2\n\
    at 550ms crash S3\nat 600ms force-recovery S3 etcd\nat 1s put y 2\nat 1.1s restart S1\nat 1.1s restart S2\n\
    at 1.5s crash S3\nat 1.6s put y 3\nat 1.7s restart S3\nend 2.2s";

#[test]
fn two_commands_at_one_index_violate_state_machine_safety_even_in_one_term() {
    let (code, text) = on(&["run", "-"], TWO_HISTORIES);
    assert!(code == 1 && text.contains("state-machine-safety"), "{text}");
    assert!(text.contains("cf38de7f7da707be"), "the digest is that of the release: {text}");
}

#[test]
fn a_recovery_is_blamed_only_if_nothing_else_is_outside_raft() {
    assert!(on(&["run", "-"], TWO_HISTORIES).1.contains("follows from the forced recovery of S3"));
    let unrelated = "servers 5\nseed 1\nrules off entries-on-disk\nat 0us timeout S1\nat 300ms cut S5<->all\n\
        at 300ms crash S5\nat 310ms force-recovery S5 hashicorp\nat 310ms pause S5\n\
        at 400ms set disk group-wait 120s\nat 500ms put x 1 to S1";
    let (_, text) = on(&["run", "-"], unrelated);
    assert!(!text.contains("follows from"), "{text}");
    assert!(text.contains("forced recovery of S5 at 310ms, entries-on-disk off"), "{text}");
}

#[test]
fn a_variant_or_a_lost_disk_in_the_past_keeps_a_recovery_from_being_blamed() {
    for (past, listed) in [
        ("at 1ms set raft early-vote on\nat 2ms set raft early-vote off", "early-vote on"),
        ("at 1ms crash S2\nat 2ms wipe S2\nat 3ms restart S2", "damaged disk of S2"),
    ] {
        let run = format!(
            "servers 5\n{past}\nat 4ms timeout S1\nat 500ms cut S3<->all\nat 510ms crash S3\n\
            at 520ms force-recovery S3 etcd\nat 530ms timeout S1\nat 600ms put x 1 to S1\nat 900ms put x 2 to S3"
        );
        let (_, text) = on(&["run", "-"], &run);
        assert!(text.contains(listed) && !text.contains("follows from"), "{text}");
    }
}

#[test]
fn a_violation_with_a_variant_names_it() {
    let (_, text) = on(&["run", "-"], "");
    assert!(!text.contains("not standard"), "{text}");
    let (_, text, _) = lab(&["run", "lesson/vote-during-lease"], "");
    assert!(text.contains("This run is not standard Raft: early-vote on."), "{text}");
}

#[test]
fn a_follower_whose_initial_next_index_is_one_is_repaired() {
    let start = "servers 3\nlog S1 1 1 1\nlog S2 1 1 1\nlog S3 1\nleader S1\nnext S3 1\n\
        expect finally all logs equal";
    let (code, text) = on(&["check", "-"], start);
    assert!(code == 0 && !text.contains("revision"), "{text}");
    assert_eq!(on(&["check", "-"], &format!("revision 0\n{start}")).0, 1);
    assert_eq!(on(&["find", "-", "--records", "100000", "-j", "1"], start).0, 0);
}

#[test]
fn a_table_that_needs_its_unknown_logs_is_neither_searched_nor_called_impossible() {
    let table = "servers 3\nlog S1 1 1\nlog S2 1\nlog S3 unknown\ncommit S1 2";
    for command in [
        &["analyze", "-", "--entry", "S1:2"][..],
        &["analyze", "-", "--violation"],
        &["find", "-"],
        &["run", "-"],
    ] {
        let (_, text) = on(command, table);
        assert!(text.contains("run as empty ones"), "{command:?}: {text}");
        assert!(!text.contains("Yes.") && !text.contains("cannot occur"), "{command:?}: {text}");
    }
}

#[test]
fn json_says_not_known_where_the_text_does() {
    let words = ["find", "--exhaustive", "-", "--json", "--bounds", "terms=1"];
    let table = "raft-scenario 1\nservers 3\nlog S1 1\nlog S2 1\n";
    assert_eq!(json(&words, table)["answer"], "none");
    assert_eq!(json(&words, &format!("{table}log S3 unknown"))["answer"], "not known");
}

#[test]
fn a_read_of_an_initial_value_is_linearizable() {
    let logs = "servers 3\nlog S1 1:x=3\nlog S2 1:x=3\nlog S3 1:x=3";
    for start in [logs.to_owned(), format!("{logs}\ncommit S1 1")] {
        let (code, text) = on(&["run", "-"], &format!("{start}\nat 600ms get x"));
        assert!(code == 0 && text.contains("history is linearizable"), "{text}");
    }
}

#[test]
fn a_run_that_loses_an_entry_has_no_message_left_that_brings_it_back() {
    let run = "raft-scenario 1\nservers 3\nseed 2\ndisk sync 30ms\nat 0us timeout S1\n\
        at 250ms snapshot S1\nat 400ms put x 1\n";
    let words = ["analyze", "-", "--json", "--seconds", "600", "--entry", "S1:2"];
    let link = json(&words, run)["entry"]["searches"][0]["link"].take();
    let (_, text, _) = lab(&["text", link.as_str().expect("a run")], "");
    let actions: Vec<&str> = text.lines().filter(|it| !it.starts_with("end ")).collect();
    let goes_on = format!("{}\nexpect finally leader has no x\nend 20s\n", actions.join("\n"));
    let (code, out, errors) = lab(&["check", "-"], &goes_on);
    assert!(!(out.clone() + &errors).contains("has x = 1"), "{code}: {out}{errors}");
}

#[test]
fn an_impossible_start_is_named_in_paxos_too() {
    let start = "servers 3\nraft paxos on\nlog S1 1:a 1:b\nlog S3 1\ncommit S1 2";
    let remark = "The initial logs cannot occur";
    assert!(on(&["run", "-"], &format!("{start}\nlog S2 1")).1.contains(remark));
    assert!(!on(&["run", "-"], &format!("{start}\nlog S2 1 2:b")).1.contains(remark));
}

#[test]
fn a_committed_entry_that_only_down_servers_have_is_not_called_safe() {
    let table = "servers 3\nlog S1 1 1\nlog S2 1\ncommit S1 1\ndown S1 S2";
    let (_, text) = on(&["analyze", "-", "--entry", "S1:1"], table);
    assert!(text.contains("only servers that stay down have it"), "{text}");
    assert!(!text.contains("cannot be lost"), "{text}");
}

#[test]
fn a_write_in_an_expired_session_has_failed() {
    let run = "servers 3\nclient sessions 1\nat 0us timeout S1\nat 300ms put a 1\nat 500ms as C2 put b 1\n\
        at 700ms put c 1\nexpect finally leader has no c\nexpect finally request 5";
    assert_eq!(on(&["check", "-"], &format!("{run} failed")).0, 0);
    assert_eq!(on(&["check", "-"], &format!("{run} acknowledged")).0, 1);
}

#[test]
fn a_leader_does_not_hear_from_itself_and_a_pre_vote_is_no_vote() {
    let run = "servers 3\nraft stickiness on\nat 0us timeout S1\nat 300ms timeout S3\nend 340ms";
    let (_, trace) = on(&["trace", "-"], run);
    assert_eq!(trace.matches("heard from S1").count(), 1, "only S2 has: {trace}");
    assert!(trace.contains("is the leader itself"), "{trace}");
    let (_, trace) = on(&["trace", "-"], &format!("raft pre-vote on\n{run}"));
    assert!(
        trace.contains("denies S3 its pre-vote") && !trace.contains("denies S3 its vote"),
        "{trace}"
    );
}

#[test]
fn a_transfer_in_paxos_names_the_term_that_the_target_enters() {
    let run = "servers 5\nseed 1\nraft paxos on\nat 0us timeout S1\nat 400ms transfer S4";
    let (_, trace) = on(&["trace", "-"], run);
    assert!(trace.contains("starts an election for term 4"), "{trace}");
}

#[test]
fn a_column_of_a_log_does_not_take_the_term_of_another() {
    let log = "S0 became follower in term 6\n\t\tS1 votes for S1\n\t\tS1 T+1=7\n\t\tS1 votes for S2\n\
        \t\t\t\tS2 became leader in term 7\n";
    let (code, report, _) = lab(&["show", "-"], log);
    assert!(code == 0 && !report.contains("voted twice"), "{report}");
}

#[test]
fn a_vote_that_comes_after_the_majority_is_not_missing() {
    let line = |text: &str| format!("2026-06-01 08:00:01.000000 I | raft: a1 {text}\n");
    let mut log =
        line("is starting a new election at term 1") + &line("became candidate at term 2");
    for peer in ["b2", "c3", "c3"] {
        log += &line(&format!("[logterm: 1, index: 3] sent MsgVote request to {peer} at term 2"));
    }
    log += &line("received MsgVoteResp from b2 at term 2");
    assert!(lab(&["show", "-"], &log).1.contains("did not answer"));
    let (_, report, _) = lab(&["show", "-"], &(log + &line("became leader at term 2")));
    assert!(!report.contains("did not answer"), "{report}");
}

#[test]
fn a_recovery_of_a_user_server_is_refused_for_that_reason() {
    let (_, server, _) = lab(&["new", "--server"], "");
    let run =
        format!("servers 3\nat 1s crash S1\nat 1.1s force-recovery S1 etcd\nprogram\n{server}");
    let (_, text) = on(&["run", "-"], &run);
    assert!(
        text.contains("user servers have no forced recovery") && !text.contains("a voter"),
        "{text}"
    );
}

#[test]
fn a_vote_that_a_learner_denies_is_not_blamed_on_the_candidate() {
    let run = "servers 3\nnetwork latency 10ms\nrules off votes-for-strangers\nat 0us timeout S1\n\
        at 100ms add S4 learner\nat 200ms add S5 learner\nat 300ms add S5\nat 400ms cut S1<->S4\n\
        at 410ms add S4\nat 500ms crash S1\nat 500ms crash S2\nend 1s";
    let (_, trace) = on(&["trace", "-"], run);
    assert!(trace.contains("unless both it and the candidate are voters"), "{trace}");
}

#[test]
fn a_server_that_raises_its_own_term_is_not_told_to_step_down() {
    let steps = "step deliver-all all\n".repeat(4);
    let run = format!(
        "servers 3\nmanual on\nstep timeout S1\n{steps}step timeout S2\nstep deliver S2->S3\n\
        step put x 1 to S1\nstep deliver S1->S3\nstep deliver S3->S1\nstep deliver S3->S2\nprogram\n{LATE_TERM}"
    );
    let (code, text) = on(&["run", "-"], &run);
    assert!(code == 1 && text.contains("leader-completeness"), "{text}");
    assert!(!text.contains("reverts to follower"), "{text}");
}

/// A server whose candidates enter their term only when they have won it.
const LATE_TERM: &str = r#"server({
  disk: { currentTerm: 0, votedFor: null, votedIn: 0, log: [{ term: 0 }] },
  memory: { role: "follower", commitIndex: 0, want: 0 },
  electionTimeout() {
    this.role = "candidate"
    this.want = this.votedIn = Math.max(this.currentTerm, this.votedIn) + 1
    restartElectionTimer()
    for (const peer of this.others) send(peer, "requestVote", { ...this.lastEntry(), want: this.want })
  },
  requestVote({ want }) {
    if (want <= this.votedIn) return { voteGranted: false }
    this.votedIn = want
    return { voteGranted: true }
  },
  requestVoteReply({ voteGranted }) {
    if (this.role !== "candidate" || !voteGranted) return
    this.currentTerm = this.want
    this.votedFor = this.id
    this.lead()
  },
})"#;

#[test]
fn the_long_logs_of_a_run_can_occur_only_if_it_followed_the_rules() {
    let puts: Vec<String> = (0..2500).map(|it| format!("at {}ms put x {it}", 400 + it)).collect();
    let text = format!("raft-scenario 1\n{}", puts.join("\n"));
    assert_eq!(json(&["analyze", "-", "--json"], &text)["possible"], true);
    let impossible = format!("raft-scenario 1\nlog S1 2 1\n{}", puts[..300].join("\n"));
    let answer = json(&["analyze", "-", "--json"], &impossible);
    assert!(
        answer["unsupported"].as_str().is_some_and(|it| it.contains("cannot occur")),
        "{answer}"
    );
}

#[test]
fn no_verdict_rests_on_an_empty_unknown_log_without_saying_so() {
    let logs = "servers 3\nlog S1 1 1\nlog S2 unknown\nlog S3 unknown";
    let committed = format!("{logs}\ncommit S1 2\ndown S1");
    let (_, text) = on(&["analyze", "-", "--entry", "S1:2", "--seconds", "0"], &committed);
    assert!(!text.contains("can still be lost") && text.contains("cannot be empty"), "{text}");
    let (_, text) = on(&["analyze", "-"], logs);
    assert!(text.contains("overwrite it. That run takes the unknown logs as empty."), "{text}");
    let (_, text) = on(&["analyze", "-", "--recovery"], &committed);
    assert!(!text.contains("no index 1") && text.contains("depends on the unknown"), "{text}");
}

#[test]
fn an_unknown_log_is_not_called_empty() {
    let (_, text) =
        on(&["analyze", "-"], "servers 3\nlog S1 unknown\nlog S2 1\nlog S3 1\ndown S2\ndown S3");
    assert!(text.contains("S1: ?\n") && !text.contains("Its log is empty"), "{text}");
}

#[test]
fn a_mode_without_recovery_refuses_it_for_an_unknown_log_too() {
    let scenario = "raft-scenario 1\nservers 3\nraft paxos on\nlog S1 unknown\n";
    let costs = json(&["analyze", "-", "--recovery", "--json"], scenario);
    assert_eq!(costs["recovery"][0]["possible"], false, "{costs}");
}

#[test]
fn every_command_warns_about_doubtful_punctuation() {
    for command in ["picture", "fmt", "link", "trace", "analyze"] {
        let (code, _, errors) = lab(&[command, "-"], "raft-scenario 1\nat 500ms put x=1 y=2\n");
        assert!(code == 0 && errors.contains("warning: -: line 2:"), "{command}: {errors}");
    }
}

#[test]
fn a_line_that_starts_with_a_full_width_comment_sign_is_a_comment() {
    let scenario = "＃ 注释\nraft-scenario 1\n／／ 주석\nat 500ms put x ＃\n";
    let (code, text, errors) = lab(&["fmt", "-"], scenario);
    assert_eq!((code, text.as_str()), (0, scenario), "{errors}");
}

#[test]
fn a_recovery_of_an_unknown_log_is_not_called_possible() {
    let scenario = "raft-scenario 1\nservers 3\nlog S1 unknown\nlog S2 1\n";
    let cost = &json(&["analyze", "-", "--recovery", "--json"], scenario)["recovery"][0];
    assert!(
        cost["possible"] == false && cost["sentence"] == "It depends on the unknown logs.",
        "{cost}"
    );
}

#[test]
fn a_committed_entry_is_not_safe_if_all_its_servers_stay_down() {
    let scenario =
        "raft-scenario 1\nservers 3\nlog S1 1 1\nlog S2 1 1\nlog S3 1\ncommit S1 2\ndown S1 S2\n";
    assert_eq!(json(&["analyze", "-", "--json"], scenario)["safe_through"], 1);
}

#[test]
fn a_sentence_names_only_the_first_of_many_recoveries() {
    let round = |it| {
        format!("at {it}s put x {it}\nat {it}.1s crash S1\nat {it}.2s force-recovery S1 etcd\n")
    };
    let (_, text) =
        on(&["trace", "-"], &format!("servers 3\n{}", (1..=9).map(round).collect::<String>()));
    assert!(
        text.contains("at 5.2s, further forced recoveries (4)") && !text.contains("at 6.2s"),
        "{text}"
    );
}

#[test]
fn a_follower_whose_next_index_only_circles_violates_replication_liveness() {
    let lines = "servers 3\nseed 1\nat 0us timeout S1\nat 300ms cut S1<->all\nat 310ms edit S1 members S1\n\
        at 400ms put stock 9 to S1\nat 1s heal\nat 2s put price 5\nend 60s";
    let (_, text) = on(&["run", "-"], lines);
    assert!(text.contains("S1 has not committed index 3 and is not catching up"), "{text}");
    assert!(text.contains("5c1670c93c537861"), "the digest is that of the release: {text}");
}

#[test]
fn a_history_is_not_called_linearizable_without_saying_that_local_reads_are_left_out() {
    let lines = "servers 3\nat 0us timeout S1\nat 300ms cut S3<->all\nat 400ms put x 2\nat 600ms read x local to S3";
    let (_, text) = on(&["run", "-"], lines);
    assert!(text.contains("history is linearizable; local reads were not checked"), "{text}");
}

#[test]
fn a_group_commit_that_is_slower_than_an_election_violates_no_liveness() {
    let (_, text) = on(&["run", "-"], "servers 3\ndisk group-wait 20s\nend 10s");
    assert!(text.contains("No server leads") && !text.contains("violat"), "{text}");
}

#[test]
fn a_missing_feature_gives_no_verdict_however_a_scenario_asks_for_it() {
    let server = sim_user_server::standalone_server();
    for (action, feature) in [
        ("read x lease", Some("reads that bypass the log")),
        ("as C2 read x read-index", Some("reads that bypass the log")),
        ("set raft pre-vote on", Some("pre-vote")),
        ("as C2 get x", None),
    ] {
        let lines =
            format!("servers 3\nat 500ms {action}\nexpect finally S1 has x = 9\nprogram\n{server}");
        let (_, text) = on(&["check", "-"], &lines);
        match feature {
            Some(feature) => assert!(
                text.contains(&format!("no verdict: the scenario uses {feature}")),
                "{text}"
            ),
            None => assert!(text.contains("line 4: expected finally"), "{text}"),
        }
    }
}

#[test]
fn a_get_that_a_stale_read_missed_is_not_called_a_write() {
    let lines = "servers 3\nrules off confirms-leadership\nat 0ms timeout S1\nat 500ms cut S1<->all\n\
        at 510ms timeout S2\nat 800ms get x to S2\nat 1s read x read-index to S1\nend 2s";
    let (_, text) = on(&["run", "-"], lines);
    assert!(text.contains("it missed the entry at index 3") && text.contains("“get x”"), "{text}");
}

#[test]
fn a_search_from_the_settings_of_an_old_run_has_the_newest_revision() {
    let lines = "revision 0\nservers 3\nlog S1 1 1\nterm S2 1\nterm S3 1\nleader S1\nnext S2 1";
    let (code, text) = on(&["find", "-", "--exhaustive", "--off", "keeps-vote"], lines);
    assert!(code == 1 && !text.contains("revision"), "{text}");
}
