//! Two runs side by side, as the page shows them.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::in_lab;
use crate::support::{WithRun, open_any};
use raft::{NodeId, Rule};
use scenario::Change;
use sim::{ServerAction, Setting, SettingValue, Time};
use view::msg::Msg;
use view::tools::{CompareMsg, CompareView, Content, PairView, RuleRow, SettingsMsg};
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Tool;

/// S5 is alone from 600 ms to 1 s.
const RUN: &str = "raft-scenario 1
seed 7
at 400ms put x 1
at 600ms partition S1 S2 S3 S4 | S5
at 1s heal
at 1100ms put z 9
";

/// A page with this run, paused.
fn open_paused(run: &str) -> Lab {
    let mut lab = open_any(run);
    if lab.player().is_moving() {
        lab.dispatch(PlayerMsg::PlayOrPause);
    }
    lab
}

fn tell(lab: &mut Lab, msgs: impl IntoIterator<Item = Msg>) {
    for msg in msgs {
        lab.dispatch(msg);
        for _ in 0..100 {
            lab.dispatch(PlayerMsg::Tick(0.0));
        }
        assert!(!lab.needs_ticks());
    }
}

fn view(lab: &Lab) -> CompareView {
    match Page::of(lab, false).drawer.expect("a drawer").content.as_ref().clone() {
        Content::Compare(view, _) => view,
        Content::Settings(..)
        | Content::Network(_)
        | Content::Rules(_)
        | Content::Scenario(_)
        | Content::Status(_)
        | Content::Find(..)
        | Content::Import(_) => panic!("another tool"),
    }
}

fn pair(lab: &Lab) -> PairView {
    view(lab).pair.expect("two runs")
}

const TURN: Msg = Msg::Player(PlayerMsg::SwapPair);

fn setting(name: &str) -> &'static Setting {
    Setting::ALL.iter().find(|setting| setting.name == name).unwrap()
}

fn pre_vote() -> Change {
    Change::Setting(setting("raft pre-vote"), SettingValue::Switch(true))
}

/// Both runs from 300 ms on, at `ms`.
fn compared(ms: u64) -> Lab {
    let mut lab = open_paused(RUN);
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(300)))]);
    tell(&mut lab, [pre_vote()].map(|change| Msg::Compare(CompareMsg::Choose(change))));
    tell(&mut lab, [Msg::Compare(CompareMsg::SetFromStart(false))]);
    tell(&mut lab, [Msg::Compare(CompareMsg::Start), Msg::Player(PlayerMsg::Seek(Time::ms(ms)))]);
    lab
}

#[test]
fn the_same_run_with_one_difference_says_who_decided_differently_and_what_it_cost() {
    let lab = compared(1_500);
    let pair = pair(&lab);
    assert_eq!(
        (pair.names.full(0), pair.names.full(1)),
        ("Pre-vote off".into(), "Pre-vote on".into())
    );
    assert_eq!(pair.since, "since 0:00.300");
    let first = pair.first_difference.unwrap();
    assert_eq!(
        first.actions,
        ["S5 started an election for term 2.", "S5 requested pre-votes for term 2."]
    );
    assert_eq!(first.rule, Some(Rule::RequestsPreVotes));
    assert_eq!(pair.stats[0], ("Leaders deposed", ["1, by S5".into(), "0".into()]));
    let elections = &pair.stats[2];
    assert!(elections.0.starts_with("Elections") && elections.1[1] == "0", "{elections:?}");
    assert_ne!(elections.1[0], "0");
}

#[test]
fn either_run_is_shown_and_what_is_done_happens_in_both() {
    let mut lab = compared(700);
    let crash = ServerAction::Crash(NodeId::new(2).unwrap());
    tell(
        &mut lab,
        [Msg::Player(PlayerMsg::Act(crash.into())), Msg::Player(PlayerMsg::Seek(Time::ms(1_200)))],
    );
    let down = |lab: &Lab| {
        let servers = Page::of(lab, false).run().cluster.servers.clone();
        servers.iter().filter(|server| server.role == sim::RoleKind::Down).count()
    };
    let digest = |lab: &Lab| lab.player().timeline().world().digest();
    let (here, own) = (down(&lab), digest(&lab));
    tell(&mut lab, [TURN]);
    assert_eq!((here, down(&lab)), (1, 1));
    assert_ne!(own, digest(&lab));
    assert!(Page::of(&lab, false).run().pair.clone().unwrap().is_changed);
    // Undo works in both runs, too.
    tell(&mut lab, [Msg::Undo, Msg::Player(PlayerMsg::Seek(Time::ms(1_200)))]);
    assert_eq!(down(&lab), 0);
    tell(&mut lab, [TURN]);
    assert_eq!(down(&lab), 0);
}

#[test]
fn a_link_and_a_reload_bring_both_runs_back_to_the_digest() {
    let mut lab = compared(1_000);
    tell(
        &mut lab,
        [Msg::Player(PlayerMsg::Act(ServerAction::Crash(NodeId::new(1).unwrap()).into()))],
    );
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(1_400)))]);
    let digests = |lab: &mut Lab| {
        let here = lab.player().timeline().world().digest();
        tell(lab, [TURN]);
        let other = lab.player().timeline().world().digest();
        tell(lab, [TURN]);
        [here, other]
    };
    let both = digests(&mut lab);
    for from_other in [false, true] {
        if from_other {
            tell(&mut lab, [TURN]);
        }
        let mut linked = open_paused(&lab.link().unwrap());
        tell(&mut linked, [Msg::Player(PlayerMsg::Tick(0.0))]);
        assert_eq!(digests(&mut linked), both);
        let mut again = open_paused("");
        assert!(again.return_to(&lab.visit()));
        tell(&mut again, [Msg::Player(PlayerMsg::Tick(0.0))]);
        assert_eq!(again.player().timeline().world().digest(), both[usize::from(from_other)]);
        assert_eq!(Page::of(&again, false).run().pair, Page::of(&lab, false).run().pair);
    }
    // A text, too.
    let text = scenario::print(&lab.scenario());
    assert!(text.contains("compare from 300ms raft pre-vote on"), "{text}");
}

#[test]
fn an_action_before_the_runs_differ_moves_that_moment() {
    let mut lab = compared(900);
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(200))), TURN]);
    tell(
        &mut lab,
        [Msg::Player(PlayerMsg::Act(ServerAction::Crash(NodeId::new(1).unwrap()).into()))],
    );
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(900)))]);
    let shown = pair(&lab);
    assert!(shown.names.is_changed);
    assert_eq!(shown.since, "since 0:00.200");
    assert!(lab.player().timeline().world().settings().raft.pre_vote);
}

#[test]
fn a_rule_a_profile_and_a_number_of_servers_can_differ() {
    let mut lab = open_paused(RUN);
    let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == "up-to-date-log").unwrap();
    tell(
        &mut lab,
        [Msg::Player(PlayerMsg::Seek(Time::ms(300))), Msg::Settings(SettingsMsg::ShowRule(rule))],
    );
    let row = |lab: &Lab| -> RuleRow {
        let Content::Rules(rules) = Page::of(lab, false).drawer.unwrap().content.as_ref().clone()
        else {
            panic!()
        };
        let mut mistakes = rules.subjects.into_iter().flat_map(|subject| subject.mistakes);
        mistakes.find(|mistake| mistake.rule == rule).unwrap().row.unwrap()
    };
    let (setting_of_rules, off) = row(&lab).switch.unwrap();
    tell(&mut lab, [Msg::Compare(CompareMsg::Choose(Change::Setting(setting_of_rules, off)))]);
    assert_eq!(row(&lab).draft.unwrap().title, "Compare with up-to-date-log off");
    tell(&mut lab, [Msg::Compare(CompareMsg::Start)]);
    assert_eq!(pair(&lab).names.runs, ["on", "off"]);

    tell(&mut lab, [Msg::Player(PlayerMsg::EndComparison), Msg::OpenTool(Tool::Settings)]);
    tell(&mut lab, [Msg::OpenTool(Tool::Compare)]);
    let choices = view(&lab).choices;
    let servers =
        choices.iter().flat_map(|(_, of)| of).find(|(_, text)| text == "Servers 7").unwrap();
    tell(
        &mut lab,
        [
            Msg::Compare(CompareMsg::Choose(servers.0)),
            Msg::Compare(CompareMsg::TypeValue("3".into())),
        ],
    );
    let open = view(&lab).draft.unwrap();
    assert_eq!(
        (open.title.as_str(), open.from, open.is_possible),
        ("Compare with Servers 3", None, true)
    );
    tell(
        &mut lab,
        [Msg::Compare(CompareMsg::Start), Msg::Player(PlayerMsg::Seek(Time::ms(1_500))), TURN],
    );
    assert_eq!(Page::of(&lab, false).run().cluster.servers.len(), 3);
    // Nobody can be cut off who is not there.
    let left_out = pair(&lab).skipped_actions;
    assert!(left_out[0].starts_with("Servers 3 skipped partition"), "{left_out:?}");
}

#[test]
fn a_value_that_cannot_be_is_reported_and_the_same_value_is_no_difference() {
    let mut lab = open_paused(RUN);
    let heartbeat = setting("heartbeat");
    tell(&mut lab, [Msg::OpenTool(Tool::Compare)]);
    let own = heartbeat.get(lab.player().timeline().world().settings());
    tell(&mut lab, [Msg::Compare(CompareMsg::Choose(Change::Setting(heartbeat, own)))]);
    assert!(!view(&lab).draft.unwrap().is_possible);
    tell(&mut lab, [Msg::Compare(CompareMsg::TypeValue("soon".into()))]);
    let open = view(&lab).draft.unwrap();
    assert!(open.is_invalid && !open.is_possible);
    assert_eq!(open.value.unwrap().1, "soon");
    tell(&mut lab, [Msg::Compare(CompareMsg::TypeValue("80".into()))]);
    assert!(view(&lab).draft.unwrap().is_possible);
}

#[test]
fn a_setting_that_is_changed_in_the_past_keeps_what_people_did_later() {
    let mut lab = open_paused(RUN);
    let actions = lab.player().timeline().branch().script().actions.len();
    tell(
        &mut lab,
        [
            Msg::Player(PlayerMsg::Seek(Time::ms(1_200))),
            Msg::Player(PlayerMsg::Seek(Time::ms(300))),
        ],
    );
    let pre_vote = setting("raft pre-vote");
    tell(&mut lab, [Msg::Settings(SettingsMsg::Set(pre_vote, SettingValue::Switch(true)))]);
    assert_eq!(lab.player().timeline().branches().len(), 2);
    assert_eq!(lab.player().timeline().branch().script().actions.len(), actions + 1);
    tell(&mut lab, [Msg::Undo]);
    assert_eq!(lab.player().timeline().branch().script().actions.len(), actions);
}

#[test]
fn a_run_that_another_one_replaced_comes_back_with_its_compared_run() {
    let mut lab = compared(700);
    let before = in_lab(&lab).run().pair.clone();
    tell(&mut lab, [Msg::OpenLesson("clean-election")]);
    assert!(in_lab(&lab).run().pair.is_none());
    tell(&mut lab, [Msg::Undo]);
    assert_eq!(in_lab(&lab).run().pair, before);
    let (compared, _) = lab.player().timeline().compared().unwrap();
    tell(&mut lab, [Msg::Player(PlayerMsg::SwitchBranch(compared))]);
    assert_eq!(lab.player().timeline().current(), compared);
    assert!(in_lab(&lab).run().pair.clone().unwrap().is_changed);
}

#[test]
fn an_action_that_only_one_run_takes_is_announced_until_that_is_dismissed() {
    let mut lab = open_paused(
        "raft-scenario 1\nservers 3\nseed 1\nnetwork latency 10ms\ncompare client sessions 8\nat 10ms timeout S1\n\
         at 100ms put x foo\nat 300ms append x bar\nat 315ms crash S1\nat 900ms retry 2\n",
    );
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(800)))]);
    assert_eq!(Page::of(&lab, false).chrome.notice, None);
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(1_100)))]);
    let mut reader = open_paused(&lab.shared_link().unwrap());
    tell(&mut reader, [Msg::Player(PlayerMsg::Seek(Time::ms(1_100)))]);
    for lab in [&lab, &reader] {
        let notice = Page::of(lab, false).chrome.notice.unwrap();
        assert!(
            notice.text.contains("skipped retry 2") && notice.text.contains("a different request"),
            "{notice:?}"
        );
        assert!(!notice.is_error, "a picture and an embed still show the run");
    }
    tell(&mut lab, [Msg::Player(PlayerMsg::DismissNotice)]);
    assert_eq!(Page::of(&lab, false).chrome.notice, None);
}

#[test]
fn choosing_another_rule_keeps_the_form_open() {
    let without = |rule| {
        let off = SettingValue::Rules(raft::RuleSet::NONE.with(rule));
        Msg::Compare(CompareMsg::Choose(Change::Setting(setting("rules off"), off)))
    };
    let mut lab = open_paused("servers=3&at=1s;compare");
    tell(&mut lab, [without(raft::Rule::KeepsVote), without(raft::Rule::LogNotUpToDate)]);
    assert!(view(&lab).draft.is_some_and(|it| it.title.contains("up-to-date-log")));
    tell(&mut lab, [without(raft::Rule::LogNotUpToDate)]);
    assert_eq!(view(&lab).draft, None);
}

#[test]
fn a_comparison_begins_at_the_start() {
    let mut lab = open_paused(RUN);
    tell(&mut lab, [Msg::Player(PlayerMsg::Seek(Time::ms(1_000)))]);
    tell(&mut lab, [Msg::Compare(CompareMsg::Choose(pre_vote())), Msg::Compare(CompareMsg::Start)]);
    let pair = view(&lab).pair.unwrap();
    assert!(pair.first_difference.is_some() && pair.since == "from the start");
}

#[test]
fn a_violation_of_one_run_is_listed() {
    let mut lab = open_paused("lesson/figure-8-in-paxos;step.5;compare");
    tell(&mut lab, [Msg::Player(PlayerMsg::Tick(0.0))]);
    let (name, runs) = &view(&lab).pair.unwrap().stats[0];
    assert_eq!((*name, runs), ("First violation", &["–".into(), "Leader Completeness".into()]));
}

#[test]
fn a_system_is_offered_only_with_its_real_times() {
    for profile in ["hashicorp-1.7", "consul"] {
        let mut lab = open_paused(&format!("raft-scenario 1\nprofile {profile}\n"));
        tell(&mut lab, [Msg::OpenTool(Tool::Compare)]);

        let names = view(&lab).choices.into_iter().flat_map(|(_, of)| of).map(|(_, name)| name);
        assert_eq!(names.filter(|name| name.contains("etcd")).collect::<Vec<_>>(), ["etcd 3.6"]);
    }
}

/// A run with these lines at its end, beside the one that this click on ≠ starts.
fn compared_from_start(lines: &str, change: impl FnOnce(&mut Lab) -> Change) -> Lab {
    let mut lab = crate::support::at_end(lines);
    let change = change(&mut lab);
    tell(&mut lab, [Msg::Compare(CompareMsg::Choose(change)), Msg::Compare(CompareMsg::Start)]);
    lab
}

fn other_script(lab: &Lab) -> &sim::Script {
    lab.player().timeline().branches()[lab.player().timeline().compared().unwrap().0.0].script()
}

#[test]
fn a_setting_that_the_run_changes_differs_throughout_and_the_names_say_so() {
    let lines =
        "seed 7; at 500ms set raft pre-vote on; at 600ms isolate S2; at 1.6s heal; end 2.5s";
    let off = Change::Setting(setting("raft pre-vote"), SettingValue::Switch(false));
    let lab = compared_from_start(lines, |_| off);

    assert_eq!(pair(&lab).names.runs, ["off → on", "off"]);
    assert!(!other_script(&lab).settings_at(Time::NEVER).raft.pre_vote);
    assert_eq!(
        pair(&lab).first_difference.unwrap().actions,
        ["S2 requested pre-votes for term 2.", "S2 started an election for term 2."]
    );
}

#[test]
fn comparing_one_struck_rule_leaves_the_times_of_the_others() {
    let lines = "seed 7; at 300ms set rules off keeps-vote; at 500ms set rules off keeps-vote commits; end 1s";
    let lab = compared_from_start(lines, |lab| {
        lab.dispatch(Msg::OpenTool(Tool::Rules));
        let Content::Rules(rules) = Page::of(lab, false).drawer.unwrap().content.as_ref().clone()
        else {
            panic!()
        };
        let mut mistakes = rules.subjects.into_iter().flat_map(|subject| subject.mistakes);
        mistakes.find(|it| it.rule == Rule::Commits).unwrap().row.unwrap().change.unwrap()
    });

    assert_eq!(pair(&lab).names.subject, "commits");
    assert_eq!(pair(&lab).names.runs, ["on → off", "on"]);
    let off_at = |ms| other_script(&lab).settings_at(Time::ms(ms)).raft.off.iter().collect();
    let off: [Vec<Rule>; 3] = [100, 400, 600].map(off_at);
    assert_eq!(off, [vec![], vec![Rule::KeepsVote], vec![Rule::KeepsVote]]);
}

#[test]
fn changing_the_compared_setting_ends_the_comparison_in_the_shown_run() {
    let mut lab = compared(700);
    tell(&mut lab, [TURN]);
    let shown = lab.player().timeline().current();

    tell(
        &mut lab,
        [Msg::Settings(SettingsMsg::Set(setting("raft pre-vote"), SettingValue::Switch(false)))],
    );
    assert!(Page::of(&lab, false).run().pair.is_none());
    assert!(lab.player().timeline().current() >= shown);
    assert!(lab.player().timeline().branch().script().settings_at(Time::ms(699)).raft.pre_vote);
    assert!(!lab.player().timeline().world().settings().raft.pre_vote);
}

#[test]
fn before_the_first_leader_the_texts_fit_the_picture() {
    let mut lab = compared_from_start("seed 7; end 0ms", |_| pre_vote());
    tell(&mut lab, [TURN]);
    assert!(lab.player().timeline().world().messages().count() > 0);

    let figures = pair(&lab).stats;
    assert_eq!(figures[0], ("Time without a leader", ["no leader yet"; 2].map(String::from)));
    assert_eq!(crate::support::run_view(&lab).why.panel.hint, "No election has started yet.");
}

#[test]
fn a_remedy_that_was_switched_on_after_the_faults_is_offered_from_the_start() {
    let offered = |lab: &Lab| {
        let mut changes = view(lab).choices.into_iter().flat_map(|(_, changes)| changes);
        changes.find(|(it, _)| it.setting() == pre_vote().setting()).unwrap().0
    };
    let faults = "at 600ms isolate S3\nat 1s heal";
    let off = Change::read("raft pre-vote off").unwrap();
    for (actions, expected) in [
        (format!("{faults}\nat 1.2s set raft pre-vote on"), pre_vote()),
        (format!("{faults}\nat 1s set raft pre-vote on\nat 1.2s put x 1"), pre_vote()),
        (format!("at 300ms set raft pre-vote on\n{faults}"), off),
        (faults.to_owned(), pre_vote()),
    ] {
        let mut lab = open_paused(&format!("raft-scenario 1\n{actions}\n"));
        tell(
            &mut lab,
            [Msg::Player(PlayerMsg::Seek(Time::ms(1_500))), Msg::OpenTool(Tool::Compare)],
        );
        assert_eq!(offered(&lab), expected, "{actions}");

        tell(&mut lab, [CompareMsg::Choose(expected), CompareMsg::Start].map(Msg::Compare));
        let [original, changed] = pair(&lab).names.runs;
        assert_ne!(original, changed, "{actions}");

        lab.dispatch(Msg::Trials(view::tools::TrialsMsg::Show(true)));
        let saved = format!("{:?}", Page::of(&lab, false).drawer);
        assert!(saved.contains("Pre-vote on") && saved.contains("Pre-vote off"), "{actions}");
    }
}

#[test]
fn a_variant_that_equals_the_original_is_refused() {
    let mut lab = open_paused(RUN);
    tell(&mut lab, [Msg::OpenTool(Tool::Compare)]);
    let same = Change::read("heartbeat 50ms").unwrap();
    tell(&mut lab, [Msg::Compare(CompareMsg::Choose(same))]);
    let draft = view(&lab).draft.unwrap();
    assert!(!draft.is_possible && draft.summary.contains("would be the same"));

    tell(&mut lab, [Msg::Compare(CompareMsg::Start)]);
    assert!(view(&lab).pair.is_none());
}
