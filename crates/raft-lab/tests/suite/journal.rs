//! The end of a server's process, as systemd, the kernel and the journal report it.

use crate::command::{folder, lab};
use crate::outages::{assert_says, diagnosis, report};

const ETCD: &str = "Mar 03 10:00:00 kv-a etcd[900]: 7a1c0e55d2b94f10 became leader at term 8\n";
const VAULT: &str = "Mar 03 10:00:00 kv-a vault[900]: 2026-03-03T10:00:00.120Z [INFO]  storage.raft: \
    entering candidate state: node=\"Node at 10.0.0.1:8201 [Candidate]\" term=8\n\
    Mar 03 10:00:00 kv-a vault[900]: 2026-03-03T10:00:00.140Z [INFO]  storage.raft: \
    entering leader state: leader=\"Node at 10.0.0.1:8201 [Leader]\"\n";
const LEADS: &str = "is the last known leader";
const UNKNOWN: &str = "Cannot tell whether there is a leader";
const PERHAPS_REPLACED: &str = "does not show whether it replaced";

fn later(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("Mar 03 10:04:00 kv-a {line}\n")).collect()
}

#[test]
fn a_leader_whose_process_has_ended_leads_nothing() {
    let killed = "systemd[1]: UNIT.service: Main process exited, code=killed, status=9/KILL";
    let oom = "systemd[1]: UNIT.service: Failed with result 'oom-kill'.";
    let by_signal = "systemd[1]: UNIT.service: Failed with result 'signal'.";
    let endings: [(&[&str], &str); 9] = [
        (&[killed, by_signal], "was killed."),
        (&[killed, oom], "memory ran out"),
        (
            &["kernel: Out of memory: Killed process 900 (UNIT) total-vm:9kB", killed],
            "memory ran out",
        ),
        (
            &[
                "systemd[1]: UNIT.service: Main process exited, code=exited, status=2/INVALIDARGUMENT",
            ],
            "with an error",
        ),
        (
            &["systemd[1]: UNIT@2.service: main process exited, code=dumped, status=11/SEGV"],
            "with an error",
        ),
        (&["systemd[1]: UNIT-server.service: Deactivated successfully."], "shut down"),
        (&["systemd[1]: Stopped UNIT.service - A store."], "shut down"),
        (&["systemd[1]: Stopped UNIT."], "shut down"),
        (&["systemd[1]: Stopped UNIT key-value store."], "shut down"),
    ];
    for (log, unit) in [(ETCD, "etcd"), (VAULT, "vault")] {
        assert_says(&report(log), &[LEADS], &[]);
        for (lines, cause) in endings {
            let text = report(&(log.to_owned() + &later(lines).replace("UNIT", unit)));
            assert_says(&text, &[UNKNOWN, cause, "then unknown"], &[LEADS]);
            assert!(!text.contains("was killed.") || !text.contains("memory"), "{text}");
        }
    }
}

#[test]
fn the_end_of_another_process_changes_nothing() {
    let exit = "service: Main process exited, code=killed, status=9/KILL";
    for line in [
        later(&[&format!("systemd[1]: nginx.{exit}")]),
        later(&[&format!("systemd[1]: etcd-backup.{exit}")]),
        later(&["kernel: Out of memory: Killed process 901 (etcdctl) total-vm:9kB"]),
        later(&[
            "systemd[1]: Stopped etcd-defrag.timer - Defragment.",
            "systemd[1]: Stopped etcd backup.",
        ]),
        format!("Mar 03 10:04:00 kv-b systemd[1]: etcd.{exit}\n"),
        "-- Reboot --\nMar 03 10:04:00 kv-b systemd[1]: Starting etcd...\n".to_owned(),
    ] {
        assert_says(&report(&(ETCD.to_owned() + &line)), &[LEADS], &["killed", "unknown"]);
    }
}

#[test]
fn an_exit_says_nothing_if_the_host_runs_several_servers_of_that_program() {
    let second = "Mar 03 10:00:00 kv-a etcd[901]: 1b2c0e55d2b94f22 became follower at term 8\n";
    let exit =
        later(&["systemd[1]: etcd@2.service: Main process exited, code=killed, status=9/KILL"]);
    assert_says(&report(&[ETCD, second, &exit].concat()), &[LEADS], &["killed"]);
}

#[test]
fn a_reboot_and_a_shutdown_without_its_prefix_end_a_leadership() {
    for marker in ["-- Reboot --", "-- Boot 5f1c0e55d2b94f10aa0e55d2b94f10bb --"] {
        let log = format!("{ETCD}{marker}\n{}", later(&["systemd[1]: Starting etcd..."]));
        assert_says(&report(&log), &[UNKNOWN, "was rebooted", "then unknown"], &[LEADS]);
    }

    let log =
        ETCD.to_owned() + &later(&["etcd[900]: received terminated signal, shutting down..."]);
    assert_says(&report(&log), &[UNKNOWN, "shut down"], &[LEADS]);
}

#[test]
fn a_server_that_wins_after_its_restart_leads_again() {
    let log = format!(
        "{ETCD}{}Mar 03 10:04:05 kv-a etcd[950]: 7a1c0e55d2b94f10 became follower at term 8\n\
         Mar 03 10:04:06 kv-a etcd[950]: 7a1c0e55d2b94f10 became leader at term 9\n",
        later(&["systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL"])
    );
    assert_says(&report(&log), &["last known leader, in term 9", "was killed"], &["unknown"]);
}

#[test]
fn the_journal_as_json_gives_the_same_diagnosis() {
    let entry = |second: u64, program: &str, boot: &str, message: &str| {
        let time = (1_772_532_000 + second) * 1_000_000;
        format!(
            "{{\"__REALTIME_TIMESTAMP\":\"{time}\",\"_BOOT_ID\":\"{boot}\",\"_HOSTNAME\":\"kv-a\",\
             \"SYSLOG_IDENTIFIER\":\"{program}\",\"_PID\":\"900\",\"MESSAGE\":\"{message}\"}}\n"
        )
    };
    let wins = entry(0, "etcd", "a1", "7a1c0e55d2b94f10 became leader at term 8");
    let killed = entry(240, "systemd", "a1", "etcd.service: Failed with result 'oom-kill'.");
    let rebooted = entry(240, "systemd", "b2", "Starting etcd...");

    for (ending, exit) in [(killed, "out-of-memory"), (rebooted, "reboot")] {
        let log = wins.clone() + &ending;
        assert_says(&report(&log), &[UNKNOWN], &[LEADS]);
        assert!(diagnosis(&log).to_string().contains(&format!("\"exit\":\"{exit}\"")), "{exit}");
    }
}

#[test]
fn a_member_goes_by_the_name_that_it_publishes_as_text() {
    let line = "etcd[900]: published {Name:kv-1 ClientURLs:[http://192.0.2.1:2379]} to cluster 5c2f11aa90d3e7b4";
    assert_says(
        &report(&(ETCD.to_owned() + &later(&[line]))),
        &["kv-1 is the last known leader"],
        &[],
    );
}

#[test]
fn the_first_line_after_a_reboot_is_of_the_new_process() {
    let after = later(&["etcd[990]: 7a1c0e55d2b94f10 became follower at term 8"]);
    let text = report(&format!("{ETCD}-- Reboot --\n{after}"));
    assert_says(&text, &["Follower, term 8"], &["then unknown", LEADS]);
}

#[test]
fn analyze_recognizes_the_log_of_a_cluster() {
    let log = ETCD.to_owned() + &later(&["etcd[900]: 7a1c0e55d2b94f10 became follower at term 9"]);
    let (code, _, errors) = crate::command::lab(&["analyze", "-"], &log);
    assert_eq!(code, 2);
    assert_says(&errors, &["found the log of a cluster", "raft-lab show"], &[]);
}

#[test]
fn an_older_systemd_names_a_unit_by_its_description() {
    for (log, description) in
        [(ETCD, "Etcd Server"), (VAULT, "\"HashiCorp Vault - A tool for managing secrets\"")]
    {
        let log = log.to_owned() + &later(&[&format!("systemd[1]: Stopped {description}.")]);
        assert_says(&report(&log), &[UNKNOWN, "shut down"], &[LEADS]);
    }
}

#[test]
fn a_reboot_marker_counts_at_the_end_of_the_log() {
    let text = report(&format!("{ETCD}-- Reboot --\n"));
    assert_says(&text, &[UNKNOWN, "was rebooted", "then unknown"], &[LEADS]);

    // The marker does not say which of two hosts it is about.
    let second = "Mar 03 10:00:00 kv-b etcd[901]: 1b2c0e55d2b94f22 became follower at term 8\n";
    assert_says(&report(&format!("{ETCD}{second}-- Reboot --\n")), &[LEADS], &["rebooted"]);
}

#[test]
fn only_the_unit_that_started_a_process_ends_it() {
    let start = "Mar 03 09:59:59 kv-a systemd[1]: Starting etcd@main.service - A store...\n";
    let killed = |unit: &str| {
        let exit = format!("{unit}.service: Main process exited, code=killed, status=9/KILL");
        let other_start = "systemd[1]: Started etcd@other.service - A store.";
        report(&[start, ETCD, &later(&[other_start, &exit])].concat())
    };

    assert_says(&killed("systemd[1]: etcd@main"), &[UNKNOWN, "was killed"], &[LEADS]);
    for unit in ["systemd[1]: etcd@other", "systemd[2211]: etcd@main"] {
        assert_says(&killed(unit), &[LEADS], &["killed"]);
    }
}

#[test]
fn a_helper_that_runs_out_of_memory_does_not_end_its_server() {
    let of_unit =
        "systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.";
    let of_kernel = "kernel: Out of memory: Killed process 901 (etcdctl) total-vm:9kB";
    assert_says(&report(&(ETCD.to_owned() + &later(&[of_kernel, of_unit]))), &[LEADS], &["memory"]);
    assert_says(&report(&(ETCD.to_owned() + &later(&[of_unit]))), &["memory ran out"], &[LEADS]);
}

#[test]
fn an_exit_is_placed_among_lines_of_another_time_zone() {
    // The journal's local time, at 10:00 UTC.
    for local in ["Mar 04 05", "Mar 04 10", "Mar 04 12", "Mar 04 23", "Mar 04 00"] {
        let wins = |pid: u32, minute: u32, term: u32| {
            format!(
                "{local}:0{minute}:02 kv-a etcd[{pid}]: {{\"level\":\"info\",\"ts\":\"2026-03-04T10:0{minute}:02.010Z\",\
                 \"logger\":\"raft\",\"msg\":\"7a1c0e55d2b94f10 became leader at term {term}\"}}\n"
            )
        };
        for time in ["00:02", "01:00"] {
            let exit = "etcd.service: Main process exited, code=killed, status=9/KILL";
            let killed = wins(900, 0, 2) + &format!("{local}:{time} kv-a systemd[1]: {exit}\n");
            assert_says(&report(&killed), &[UNKNOWN, "was killed"], &[LEADS]);
            assert_says(&report(&(killed + &wins(950, 2, 3))), &["leader, in term 3"], &[UNKNOWN]);
        }
    }
}

#[test]
fn an_outage_that_starts_with_a_reboot_has_no_length() {
    let boot = later(&["systemd[1]: Starting etcd..."]);
    let wins = "Mar 03 10:04:02 kv-a etcd[611]: 7a1c0e55d2b94f10 became leader at term 9\n";
    let text = report(&format!("{ETCD}-- Reboot --\n{boot}{wins}"));
    assert_says(&text, &["from line 2 to line 4"], &["2.0 s"]);
}

#[test]
fn hosts_in_different_time_zones_are_ordered_by_the_times_of_their_servers() {
    let killed = later(&["systemd[1]: vault.service: Failed with result 'oom-kill'."]);
    let successor = VAULT
        .replace("Mar 03 10:00:00 kv-a", "Mar 03 15:34:10 kv-b")
        .replace("T10:00:00.120Z", "T15:34:10.120+0530")
        .replace("T10:00:00.140Z", "T15:34:10.140+0530")
        .replace("10.0.0.1", "10.0.0.2")
        .replace("term=8", "term=9");
    assert_says(&report(&[VAULT, &killed, &successor].concat()), &["(about 10 s"], &["5 h"]);
}

#[test]
fn the_start_of_a_new_process_puts_the_old_leadership_in_doubt() {
    let json = r#"{"level":"info","ts":"2026-03-03T10:04:00.010Z","caller":"embed/etcd.go:308","msg":"starting an etcd server","etcd-version":"3.5.17","name":"kv-1"}"#;
    let etcd = "Mar 03 10:00:00 kv-a etcd[900]: {\"level\":\"info\",\"ts\":\"2026-03-03T10:00:00.010Z\",\
        \"logger\":\"raft\",\"msg\":\"7a1c0e55d2b94f10 became leader at term 8\"}\n";
    for (log, start) in [
        (ETCD, "etcd[950]: starting an etcd server"),
        (ETCD, "etcd[950]: etcd Version: 3.4.23"),
        (etcd, &format!("etcd[950]: {json}")),
        (VAULT, "vault[950]: ==> Vault server configuration:"),
        (&VAULT.replace("vault", "consul"), "consul[950]: ==> Starting Consul agent..."),
        (&VAULT.replace("vault", "nomad"), "nomad[950]: ==> Starting Nomad agent..."),
    ] {
        for lines in [later(&[start]), later(&[start, start])] {
            let text = report(&(log.to_owned() + &lines));
            let claims = [LEADS, "stopped or restarted", "Follower", "shut down"];
            assert_says(&text, &[UNKNOWN, PERHAPS_REPLACED, "then unknown"], &claims);
        }
    }
}

#[test]
fn a_new_process_that_names_the_leader_has_replaced_it() {
    let start = later(&["etcd[950]: starting an etcd server"]);
    let on_other_host = start.replace("kv-a", "kv-b").replace("950", "951");
    let second = "Mar 03 10:00:00 kv-b etcd[901]: 1b2c0e55d2b94f22 became follower at term 8\n";
    let follows = later(&["etcd[950]: 7a1c0e55d2b94f10 became follower at term 8"]);

    let text = report(&[ETCD, &start, &follows].concat());
    assert_says(&text, &["stopped or restarted", "Follower, term 8"], &[LEADS, PERHAPS_REPLACED]);

    let text = report(&[ETCD, second, &start, &on_other_host, &follows].concat());
    assert_says(&text, &["stopped or restarted"], &[LEADS, "replaced 7a1c0e55d2b94f10"]);
}

#[test]
fn the_start_of_another_server_ends_no_leadership() {
    let start = "etcd[950]: starting an etcd server";
    let follows = "etcd[950]: 1b2c0e55d2b94f22 became follower at term 8";
    let goes_on = "etcd[900]: finished scheduled compaction";
    for lines in [
        later(&[start]).replace("kv-a", "kv-b"),
        later(&[start, follows]),
        later(&[start, goes_on]),
    ] {
        let text = report(&(ETCD.to_owned() + &lines));
        assert_says(&text, &[LEADS], &["restarted", PERHAPS_REPLACED]);
    }

    let text = report(&(ETCD.to_owned() + &later(&[start, goes_on])));
    assert_says(&text, &["Leader, term 8  Mar 03 10:00:00"], &[]);
}

#[test]
fn a_helper_on_another_host_does_not_hide_a_kill() {
    let helper =
        "Mar 03 10:03:00 kv-b kernel: Out of memory: Killed process 77 (java) total-vm:9kB\n";
    let of_unit = later(&[
        "systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.",
    ]);
    assert_says(&report(&[ETCD, helper, &of_unit].concat()), &["memory ran out"], &[LEADS]);
}

#[test]
fn the_timestamp_of_a_program_is_no_server() {
    let second = VAULT.replace("[900]", "[901]").replace("10.0.0.1", "10.0.0.2");
    let follows = second.lines().next().unwrap().replace("term=8", "term=7") + "\n";
    for time in ["2026-03-03T10:00:00.130Z", "2026-03-03T10:00:00.130+0000", "2026/03/03 10:00:00"]
    {
        let won = format!(
            "Mar 03 10:00:00 kv-a vault[900]: {time} [INFO]  storage.raft: election won: term=8 tally=2\n"
        );
        let text = report(&[&follows, VAULT, &won].concat());
        assert_says(&text, &["10.0.0.1:8201 is the last known leader"], &["Violated"]);
    }
}

#[test]
fn a_unit_ends_the_process_that_it_started_beside_other_servers() {
    let start = "Mar 03 09:59:59 kv-a systemd[1]: Starting etcd@1.service - A store...\n";
    let second = "Mar 03 10:00:00 kv-a etcd[901]: 1b2c0e55d2b94f22 became follower at term 8\n";
    let killed = |unit: &str| {
        let exit =
            format!("systemd[1]: {unit}.service: Main process exited, code=killed, status=9/KILL");
        report(&[start, ETCD, second, &later(&[&exit])].concat())
    };

    assert_says(&killed("etcd@1"), &["7a1c0e55d2b94f10 was killed"], &[LEADS]);
    assert_says(&killed("etcd@2"), &[LEADS], &["7a1c0e55d2b94f10 was killed"]);
}

const FOLLOWER: &str =
    "Mar 03 10:00:00 kv-b etcd[700]: 1b2c0e55d2b94f22 became follower at term 8\n";
const GOES_ON: &str = "Mar 03 10:05:00 kv-a etcd[900]: store.index: compact 1200\n";

#[test]
fn a_boot_marker_between_two_hosts_is_a_reboot_only_if_the_id_of_one_changes() {
    let [a1, a2, b1] = ["a1", "a2", "b1"].map(|id| format!("-- Boot {id} --\n"));
    let switches = [ETCD, &b1, FOLLOWER, &a1, GOES_ON, &b1, FOLLOWER].concat();
    assert_says(&report(&[&switches, &a1, GOES_ON].concat()), &[LEADS], &["rebooted"]);
    assert_says(&report(&[&switches, &a2, GOES_ON].concat()), &["rebooted"], &[LEADS]);

    let without_ids = [ETCD, "-- Reboot --\n", FOLLOWER, "-- Reboot --\n", GOES_ON].concat();
    assert_says(&report(&without_ids), &[LEADS], &["rebooted"]);
}

#[test]
fn a_reboot_is_found_in_json_with_another_host_in_between() {
    let entry = |second: u32, boot: &str, host: &str, message: &str| {
        let fields = serde_json::json!({
            "__REALTIME_TIMESTAMP": format!("177253200{second}000000"),
            "_BOOT_ID": boot, "_HOSTNAME": host, "SYSLOG_IDENTIFIER": "etcd", "_PID": "900", "MESSAGE": message,
        });
        format!("{fields}\n")
    };
    let start = entry(0, "a1", "kv-a", "7a1c0e55d2b94f10 became leader at term 8")
        + &entry(1, "b1", "kv-b", "1b2c0e55d2b94f22 became follower at term 8");

    let after =
        |boot| report(&(start.clone() + &entry(5, boot, "kv-a", "store.index: compact 1200")));
    assert_says(&after("a1"), &[LEADS], &["rebooted"]);
    assert_says(&after("a2"), &["rebooted"], &[LEADS]);
}

#[test]
fn a_server_that_writes_again_was_not_the_process_that_ran_out_of_memory() {
    let of_unit =
        "systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.";
    assert_says(&report(&[ETCD, &later(&[of_unit]), GOES_ON].concat()), &[LEADS], &["memory"]);

    // The journal may store a process's last line after its exit.
    let exit = "systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL";
    let text = report(&[ETCD, &later(&[of_unit, exit]), GOES_ON].concat());
    assert_says(&text, &["memory ran out"], &[LEADS]);
}

#[test]
fn an_exit_is_found_in_each_short_format_of_journalctl() {
    for (server, systemd) in [
        (
            "Tue 2026-03-03 10:00:00 UTC kv-a etcd[900]",
            "Tue 2026-03-03 10:04:00 UTC kv-a systemd[1]",
        ),
        (
            "Tue 2026-03-03 10:00:00 +03 kv-a etcd[900]",
            "Tue 2026-03-03 10:04:00 +03 kv-a systemd[1]",
        ),
        ("Tue 2026-03-03 10:00:00 CEST etcd[900]", "Tue 2026-03-03 10:04:00 CEST systemd[1]"),
        (
            "Tue 2026-03-03 10:00:00 UTC kv-a etcd.service[900]",
            "Tue 2026-03-03 10:04:00 UTC kv-a init.scope[1]",
        ),
        ("[   12.345678] kv-a etcd[900]", "[  252.000001] kv-a systemd[1]"),
        ("1772532000.000000 kv-a etcd[900]", "1772532240.000000 kv-a systemd[1]"),
        ("2026-03-03T10:00:00+01:00 kv-a etcd[900]", "2026-03-03T10:04:00+01:00 kv-a systemd[1]"),
        ("Mar 03 10:00:00 etcd[900]", "Mar 03 10:04:00 systemd[1]"),
    ] {
        let log = format!(
            "{server}: 7a1c0e55d2b94f10 became leader at term 8\n\
             {systemd}: etcd.service: Main process exited, code=killed, status=9/KILL\n"
        );
        assert_says(&report(&log), &[UNKNOWN, "was killed"], &[LEADS]);
    }
}

#[test]
fn a_reboot_ends_the_servers_in_every_file_of_its_host() {
    let folder = folder("rebooted-host");
    let reboot = "-- Boot 2222222222222222bbbbbbbbbbbbbbbb --\n".to_owned()
        + &later(&["systemd[1]: Starting Journal Service..."]);
    let follower = "Mar 03 10:00:00 kv-a etcd[901]: 7a1c0e55d2b94f11 became follower at term 8\n";
    std::fs::write(folder.join("etcd1.log"), [follower, &reboot].concat()).unwrap();
    std::fs::write(folder.join("etcd2.log"), [ETCD, &reboot].concat()).unwrap();

    let (_, text, _) = lab(&["show", folder.to_str().unwrap()], "");
    assert_says(&text, &[UNKNOWN, "rebooted"], &[LEADS]);
}

#[test]
fn the_banner_of_the_kernel_shows_the_first_reboot_among_several_hosts() {
    let other_host = "-- Boot 2222222222222222bbbbbbbbbbbbbbbb --\n\
        Mar 03 10:00:00 kv-b etcd[700]: 1b2c0e55d2b94f22 became follower at term 8\n\
        -- Boot 3333333333333333aaaaaaaaaaaaaaaa --\n";
    let text = report(&[ETCD, other_host, &later(&["kernel: Linux version 6.1.0"])].concat());
    assert_says(&text, &["rebooted"], &[LEADS]);
}
