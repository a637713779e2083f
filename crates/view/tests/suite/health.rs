//! The facts in the sentence about the cluster, judged by counting and by playing on, and its pace.

use crate::support::{WithRun, headline, open_any, play, put};
use playback::messages::StateReport;
use playback::{Health, Wait};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use raft::{NodeId, NodeSet, Rule};
use sim::{
    Action, DiskAction, DiskState, Duration, Edit, EditTarget, Field, LinkAction, LinkSelector,
    MemberAction, Outcome, Recovery, RecoveryStyle, RequestStatus, RoleKind, Server, ServerAction,
    SettingValue, Settings, Target, Time, World, set,
};
use std::collections::BTreeSet;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Theme;
use view_player::words::Language;

const ENGLISH: Language = Language::ENGLISH;

/// The rules that some runs disable.
const DISABLED: [Rule; 4] =
    [Rule::VotedForAnother, Rule::LogNotUpToDate, Rule::OldTermNotCounted, Rule::DiskReplaced];

fn random_action(world: &World, rng: &mut TestRng) -> Option<Action> {
    let servers: Vec<NodeId> = world.all_servers().iter().collect();
    let one = servers[rng.random_range(0..servers.len())];
    let other = servers[rng.random_range(0..servers.len())];
    let side: NodeSet = servers.iter().copied().filter(|_| rng.random_bool(0.5)).collect();
    Some(match rng.random_range(0..40) {
        0..4 => ServerAction::Crash(one).into(),
        4..9 => ServerAction::Restart(one).into(),
        9 => ServerAction::Pause(one).into(),
        10 => ServerAction::Resume(one).into(),
        11..14 => LinkAction::Partition(vec![side]).into(),
        14 => LinkAction::Heal().into(),
        15 | 16 => LinkAction::Cut(LinkSelector::one(one, other)).into(),
        17 => LinkAction::Cut(LinkSelector::around(one)).into(),
        18 => LinkAction::Restore(LinkSelector::around(one)).into(),
        19 => DiskAction::SetState(one, DiskState::Stalled).into(),
        20 => DiskAction::SetState(one, DiskState::Healthy).into(),
        21 => ServerAction::Wipe(one).into(),
        22 => MemberAction::Remove(one).into(),
        23 => MemberAction::Add(world.next_server()?).into(),
        34 => MemberAction::AddLearner(world.next_server()?).into(),
        35 => MemberAction::AddLearner(one).into(),
        24 => Action::Recovery(Recovery { server: one, style: RecoveryStyle::Etcd }),
        25 => Action::set_manual(!world.settings().manual)?,
        26 => set("pre-vote", SettingValue::Switch(true))?,
        27 => {
            LinkAction::Cut(LinkSelector { from: None, ..LinkSelector::one(one, world.leader()?) })
                .into()
        }
        28..34 => Action::Edit(random_edit(world, one, side, rng)?),
        _ => put(Target::Leader, "x"),
    })
}

fn random_edit(world: &World, server: NodeId, side: NodeSet, rng: &mut TestRng) -> Option<Edit> {
    let field = Field::ALL[rng.random_range(0..Field::ALL.len())];
    if field == Field::Members {
        return Edit::of_members(server, side);
    }
    let value = if matches!(field, Field::Role) { 1 } else { rng.random_range(0..4) };
    if field.is_of_message() {
        let message = world.messages().find(|it| field.of_message(&it.message).is_some())?;
        return Edit::new(EditTarget::Message(message.id), field, value);
    }
    Edit::new(EditTarget::Server(server), field, value)
}

/// The same world in automatic mode.
fn automatic(world: &World) -> World {
    let mut world = world.clone();
    world.step(Action::set_manual(false).expect("a setting"));
    world
}

/// True if a new write to one of these servers is acknowledged within three seconds.
fn commits(world: &World, servers: NodeSet) -> bool {
    let mut world = automatic(world);
    let since = world.record().number;
    for _ in 0..30 {
        for id in servers.iter() {
            if world.server(id).is_some_and(|it| it.role() == RoleKind::Leader) {
                world.step(put(Target::Server(id), "probe"));
            }
        }
        play(&mut world, 100);
    }
    world.completed_from(0).any(|it| {
        let is_acknowledged = matches!(
            it.status,
            RequestStatus::Completed { outcome: Outcome::Acknowledged { .. }, .. }
        );
        since < it.records.0 && is_acknowledged
    })
}

fn is_up(server: &Server) -> bool {
    server.role() != RoleKind::Down && !server.is_frozen()
}

/// True if the server has this entry, and no stalled disk keeps it from being stored.
fn stores(server: &Server, entry: raft::LogPosition) -> bool {
    let holds = |log: &raft::Log| log.term_at(entry.index) == Some(entry.term);
    let is_stalled = server.disk().state() == DiskState::Stalled;
    holds(server.node().log()) && (!is_stalled || holds(&server.disk().durable().log))
}

fn leads(server: &Server) -> bool {
    is_up(server) && server.role() == RoleKind::Leader
}

/// True if a change of members is under way, which can still alter which servers count.
fn is_changing(world: &World) -> bool {
    let disagrees = |it: &Server| {
        let (configuration, index) = it.node().configuration();
        *configuration != world.configuration().0 || it.node().commit_index() < index
    };
    let is_open_change = |it: &sim::ClientRequest| {
        let is_open =
            it.status == RequestStatus::Pending || world.now() < it.sent_at + Duration::ms(50);
        matches!(it.operation, sim::ClientOperation::Change(_)) && is_open
    };
    world.servers().iter().any(disagrees)
        || world.completed_from(0).chain(world.pending()).any(is_open_change)
}

/// True if a sentence names the right sites for the leader's nearest majority.
fn is_true_distance(sentence: &str, world: &World) -> bool {
    let leader = world.servers().iter().filter(|it| leads(it));
    let leader = leader.max_by_key(|it| it.node().current_term()).expect("a leader").node();
    let sites = world.settings().sites.among(world.all_servers());
    let is_named =
        |site: &&sim::Site| sentence.split([' ', ',']).take(8).any(|it| it == site.name());
    let named =
        sites.iter().filter(is_named).fold(NodeSet::EMPTY, |all, it| all.union(it.servers()));
    let up: NodeSet =
        world.servers().iter().filter(|it| is_up(it)).map(|it| it.node().id()).collect();
    let wins = |servers: NodeSet| {
        leader.configuration().0.vote_result(servers.intersection(up), NodeSet::EMPTY)
            == raft::VoteResult::Won
    };
    let home =
        sites.iter().find(|it| it.servers().contains(leader.id())).expect("a site").servers();
    if sentence.contains("no other") {
        named == home && wins(home)
    } else {
        !wins(home) && !named.is_empty()
    }
}

/// Panics unless the English sentence is true of this world. Returns a name for its kind.
fn judge(sentence: &str, world: &World) -> &'static str {
    let words = || sentence.split(|it: char| !it.is_alphanumeric());
    let server = |word: &str| world.server(NodeId::new(word.strip_prefix('S')?.parse().ok()?)?);
    let named: Vec<&Server> = words().filter_map(server).collect();
    let numbers: Vec<usize> = words().filter_map(|it| it.parse().ok()).collect();
    let only_first = || NodeSet::from_iter([named[0].node().id()]);
    let has = |part: &str| sentence.contains(part);
    // A share is right if it is so in some server's configuration.
    let is_share = |have: usize, of: usize, counts: &dyn Fn(&Server) -> bool| {
        let configurations = world.servers().iter().map(|it| *it.node().configuration().0);
        configurations.flat_map(|it| [it.voters, it.outgoing]).any(|voters| {
            let members = voters.iter().filter_map(|id| world.server(id));
            voters.len() == of && members.filter(|it| counts(it)).count() == have
        })
    };
    let term_is = |server: &Server, term: usize| server.node().current_term().0 == term as u64;
    let is_changing = is_changing(world);
    let is_stuck = || is_changing || !commits(world, world.all_servers());
    let is_leaderless = !world.servers().iter().any(leads);

    let (kind, is_true) = if has("is violated") {
        ("violated", !world.violations().is_empty())
    } else if has("separate clusters") || has("Their running servers") {
        let are_leaders = !has("lead separate") || named.iter().all(|it| leads(it));
        let is_recovered = !world.recoveries().is_empty();
        ("separate", is_recovered && are_leaders && named.iter().all(|it| is_up(it)))
    } else if has("disagree about") {
        let voters = world.servers().iter().map(|it| it.node().configuration().0.voters.bits());
        ("disagree", voters.collect::<BTreeSet<_>>().len() > 1)
    } else if has("disk wipe") {
        ("wiped", named.iter().all(|it| it.disk().durable().replaced) && is_stuck())
    } else if has("No quorum: no") {
        ("no quorum", is_stuck())
    } else if has("No quorum") {
        let [have, of, needed] = numbers[..] else { panic!("{sentence}") };
        let is_counted = is_share(have, of, &is_up) && have < needed && needed == of / 2 + 1;
        ("no quorum", is_counted && is_stuck())
    } else if has("not know yet") {
        let is_behind = |it: &&Server| it.node().current_term() < named[0].node().current_term();
        let all_lead = named.iter().all(|it| leads(it));
        ("deposed", all_lead && term_is(named[0], numbers[0]) && named[1..].iter().all(is_behind))
    } else if has("heartbeats still reach") {
        let is_heard = |leader: &Server| {
            let id = leader.node().id();
            let hears = |it: &&Server| is_up(it) && world.connects(id, it.node().id());
            let majority = leader.node().configuration().0.voters.majority();
            leads(leader) && majority <= world.servers().iter().filter(hears).count()
        };
        ("still heard", is_changing || world.servers().iter().any(is_heard))
    } else if has("cut off from") {
        let ids: Vec<NodeId> = named.iter().map(|it| it.node().id()).collect();
        let (leader, others) = ids.split_last().expect("a leader");
        let is_apart = |id: &NodeId| !world.connects(*id, *leader) || !world.connects(*leader, *id);
        ("apart", leads(named[others.len()]) && others.iter().all(is_apart))
    } else if has("lost acknowledged entries") {
        ("emptied", named.iter().all(|it| it.disk().durable().replaced))
    } else if has("is cut off") || has("reaches only") {
        let [.., have, of, needed] = numbers[..] else { panic!("{sentence}") };
        let leader = named[0].node().id();
        let is_reached = |it: &Server| {
            let id = it.node().id();
            is_up(it) && world.connects(id, leader) && world.connects(leader, id)
        };
        let mut entries =
            world.pending().filter(|it| it.server == leader).filter_map(|it| it.entry);
        let is_counted = if has("is on") {
            entries.any(|at| is_share(have, of, &|it| stores(it, at)))
        } else {
            is_share(have, of, &is_reached)
        };
        let cannot_commit = is_changing || !commits(world, only_first());
        ("cut off", leads(named[0]) && is_counted && have < needed && cannot_commit)
    } else if has("no voter can exchange") || has("outdated log") {
        (if has("exchange") { "split" } else { "outdated" }, is_leaderless && is_stuck())
    } else if has("cannot write to disk") {
        ("stalled", named.iter().all(|it| it.disk().state() == DiskState::Stalled))
    } else if has("Commits need") {
        ("joint", world.servers().iter().any(|it| it.node().configuration().0.is_joint()))
    } else if has("Your turn") {
        let waiting = numbers.first().copied().unwrap_or(0);
        ("manual", world.settings().manual && world.messages().count() == waiting)
    } else if has("No server leads") {
        ("leaderless", is_leaderless && is_share(numbers[0], numbers[1], &is_up))
    } else if has("so writes wait for no other") || has("Every write waits for") {
        ("distance", is_true_distance(sentence, world))
    } else if sentence.starts_with("Site") {
        let sites = world.settings().sites.among(world.all_servers());
        let (names, _) = sentence.split_once(" down.").expect("a fault");
        let mut named =
            sites.iter().filter(|site| names.split([' ', ',']).any(|it| it == site.name()));
        let is_down = |id| world.server(id).is_some_and(|it| it.role() == RoleKind::Down);
        ("site", named.all(|site| site.servers().iter().all(is_down)))
    } else if has(" down.") || has(" frozen.") {
        let down = sentence.split_once(" down.").map_or(0, |(names, _)| names.matches('S').count());
        let are_down = named[..down].iter().all(|it| it.role() == RoleKind::Down);
        ("absent", !named.is_empty() && are_down && named[down..].iter().all(|it| it.is_frozen()))
    } else {
        let is_counted = numbers.len() == 1 || is_share(numbers[1], numbers[2], &is_up);
        ("leads", leads(named[0]) && term_is(named[0], numbers[0]) && is_counted)
    };
    assert!(is_true, "{sentence}");
    kind
}

#[test]
fn every_sentence_is_true_of_its_state() {
    let mut kinds = BTreeSet::new();
    for seed in 0..test_scale::count(200) {
        let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed.to_le_bytes(); 4].concat());
        let mut settings = Settings { servers: rng.random_range(1..=5), ..Settings::default() };
        if seed % 3 == 1 {
            let text = "raft-scenario 1\nsite a S1 S2\nsite b S3\nsite c S4 S5\nrtt all 10ms";
            settings = scenario::parse(text).expect("sites").script.settings;
        }
        settings.raft.paxos = seed % 7 == 0;
        if seed % 5 == 4 {
            settings.raft.off =
                settings.raft.off.with(DISABLED[rng.random_range(0..DISABLED.len())]);
        }
        let mut world = World::new(settings, seed);
        play(&mut world, 500);
        for _ in 0..12 {
            let Some(action) =
                random_action(&world, &mut rng).filter(|it| world.allows(it).is_ok())
            else {
                continue;
            };
            println!("seed {seed}, at {}: {action:?}", world.now());
            world.step(action);
            let pause =
                if world.settings().manual { 0 } else { [0, 5, 60, 600][rng.random_range(0..4)] };
            play(&mut world, pause);
            let health = Health::of(&world);
            for condition in &health.conditions {
                kinds.insert(judge(&condition.sentence(ENGLISH), &world));
            }
            for action in health.repairs.iter().flat_map(|it| it.actions()) {
                assert_eq!(world.allows(&action), Ok(()));
            }
        }
    }
    assert!(12 <= kinds.len() || !test_scale::is_full(), "{kinds:?}");
}

fn open_at(text: &str, ms: u64) -> Lab {
    let text = format!("raft-scenario 1\n{text}");
    let mut lab = open_any(&text);
    lab.dispatch(PlayerMsg::Seek(Time::ms(ms)));
    lab
}

const FIVE: &str = "servers 5\nat 0us timeout S1\nat 300ms put x 1\n";

#[test]
fn without_a_forecast_each_stuck_cluster_says_why_and_offers_its_repairs() {
    let constrained = "at 400ms cut S5<->all\nat 410ms put y 1\nat 500ms crash S1\nat 500ms cut S2<->all\n\
        at 500ms cut S3<->all\nat 500ms mend S5<->all";
    for (faults, sentence, repairs) in [
        ("", "S1 leads term 1, and 5 of 5 servers are up.", ""),
        (
            "at 400ms crash S1\nat 400ms pause S2\nat 400ms crash S3",
            "No quorum: 2 of 5 servers are up, and 3 are needed.",
            "Restart S1, Forced recovery…",
        ),
        (
            "at 400ms crash S3\nat 400ms partition S1 S2\nat 410ms put x 5",
            "The leader S1 is cut off: “put x 5” is on 2 of 5 servers and needs 3.",
            "Heal the network, Restart S3",
        ),
        (
            "at 400ms crash S1\nat 400ms partition S2 S3",
            "No leader: no voter can exchange messages with a majority.",
            "Heal the network, Restart S1",
        ),
        (
            "at 400ms cut all->S1",
            "The leader S1 is cut off one way: it hears from 1 of 5 servers and needs 3.",
            "Heal the network",
        ),
        (
            "at 400ms set network.latency 200ms\nat 400ms crash S1",
            "No server leads. Up: 4 of 5 servers.",
            "Restart S1",
        ),
        ("at 400ms disk S1 stalled", "S1 cannot write to disk.", "Repair S1’s disk"),
        (
            constrained,
            "No leader: only S5 can reach a majority, but with an outdated log.",
            "Heal the network, Restart S1",
        ),
        (
            "at 400ms cut S1<->all\nat 401ms timeout S2",
            "S2 leads term 2; S1 does not know yet.",
            "Heal the network",
        ),
    ] {
        let lab = open_at(&format!("{FIVE}{faults}\nend 2s"), 1_000);
        let shown = StateReport::of_facts(&Health::of(lab.player().timeline().world()), ENGLISH);
        let labels: Vec<String> = shown.repairs.iter().map(|it| it.label(ENGLISH)).collect();
        assert_eq!((shown.sentence.as_str(), labels.join(", ").as_str()), (sentence, repairs));
        judge(sentence, lab.player().timeline().world());
    }
}

#[test]
fn a_cluster_that_is_connected_but_stuck_says_so() {
    for (faults, other) in [
        ("at 400ms link all->S1 network latency 60s", "Faults: degraded links (latency 60s)."),
        (
            "at 400ms crash S1\nat 400ms set network.loss 99%",
            "Cause: network loss 99%. Other faults: S1 is down.",
        ),
    ] {
        let shown = headline(&mut open_at(&format!("{FIVE}{faults}\nend 6s"), 5_000));
        assert!(shown.detail.contains("No write commits."), "{shown:?}");
        let second_line = format!("{other} Next 3 s: no new write commits.");
        assert!(shown.detail.ends_with(&second_line), "{shown:?}");
    }
}

#[test]
fn a_cluster_that_is_about_to_elect_is_not_called_stuck() {
    let isolated = format!("{FIVE}at 400ms cut S5<->all\nat 5s crash S1\nend 6s");
    let shown = headline(&mut open_at(&isolated, 5_010));
    assert_eq!(shown.sentence, "No server leads. Up: 4 of 5 servers.");
    assert!(shown.detail.starts_with("S1 is down. No write commits for now."), "{shown:?}");
    assert!(shown.detail.ends_with("Writes can commit within 1 s."), "{shown:?}");
    assert_eq!([&shown.repairs[0].0, &shown.repairs[1].0], ["Play the election", "Restart S1"]);
}

#[test]
fn a_leader_is_labelled_as_cut_off_only_if_the_network_is_the_cause() {
    for (faults, is_cut_off) in [
        ("at 400ms crash S2\nat 400ms crash S3\nat 400ms crash S4", false),
        ("at 400ms cut all->S1", true),
        ("at 400ms crash S2\nat 400ms crash S3\nat 400ms cut S1<->S4", true),
        ("at 400ms cut S1<->S4", false),
    ] {
        let lab = open_at(&format!("{FIVE}{faults}\nend 2s"), 450);
        let page = Page::of(&lab, false);
        assert_eq!(page.run().cluster.servers[0].cut_off, is_cut_off, "{faults}");
    }
}

/// The recent records, which Why lists where it has no algorithm to show.
fn records(lab: &mut Lab) -> Vec<view_player::panel::RecordExplanation> {
    lab.dispatch(PlayerMsg::Story(view_player::tools::StoryMsg::ShowRecords(true)));
    Page::next(lab, &view::tools::Viewers::default(), false, None).run().why.panel.records.to_vec()
}

#[test]
fn a_timer_that_changed_nothing_is_no_event() {
    let mut lab = open_at(&format!("{FIVE}at 400ms crash S2\nat 500ms pause S3\nend 2s"), 0);
    for record in 1..300 {
        lab.dispatch(PlayerMsg::SeekRecord(record));
        assert!(records(&mut lab).iter().all(|it| it.headline != "Nothing changed."), "{record}");
    }
}

#[test]
fn manual_mode_keeps_the_past_on_the_timeline_until_the_first_step() {
    let mut lab = open_at(&format!("{FIVE}end 2s"), 500);
    let start = |lab: &mut Lab| Page::of(lab, false).run().timeline.from;
    lab.dispatch(PlayerMsg::Act(Action::set_manual(true).expect("a setting")));
    assert_eq!(start(&mut lab), Time::ZERO);
    lab.dispatch(PlayerMsg::Act(put(Target::Leader, "y")));
    assert!(Time::ms(500) <= start(&mut lab));
}

#[test]
fn the_judge_rejects_a_sentence_of_another_state() {
    let lab = open_at(&format!("{FIVE}end 2s"), 1_000);
    for sentence in [
        "S2 leads term 1, and 5 of 5 servers are up.",
        "S1 leads term 1, and 4 of 5 servers are up.",
        "No quorum: no servers are up.",
        "S2 is cut off from S1.",
        "No server leads. Up: 5 of 5 servers.",
    ] {
        let judged =
            std::panic::AssertUnwindSafe(|| judge(sentence, lab.player().timeline().world()));
        assert!(std::panic::catch_unwind(judged).is_err(), "{sentence}");
    }
}

#[test]
fn a_pending_request_says_where_its_entry_is() {
    for (faults, reason) in [
        ("at 400ms partition S1 S2\nat 410ms put y 1", "on 2 of 5 servers, needs 3"),
        (
            "at 400ms crash S4\nat 400ms crash S5\nat 410ms members S1 S4 S5",
            "on 1 of 3 new voters, needs 2",
        ),
        (
            "at 400ms disk S2 full\nat 400ms disk S3 stalled\nat 400ms pause S4\nat 410ms put y 1",
            "on 2 of 5 servers, needs 3",
        ),
        ("at 400ms pause S1\nat 410ms put y 1 to S1", "S1 is frozen"),
        ("at 400ms cut all->S1\nat 410ms put y 1", "on 5 of 5 servers, waits for acknowledgements"),
        (
            "at 400ms cut S1<->all\nat 410ms read x read-index",
            "waits until S1 knows that it is current",
        ),
    ] {
        let lab = open_at(&format!("{FIVE}{faults}\nend 2s"), 500);
        let world = lab.player().timeline().world();
        let request = world.pending().next().expect("a pending request");
        assert_eq!(Wait::of(world, request).phrase(ENGLISH), reason);
    }
}

#[test]
#[ignore = "slow"]
fn while_a_run_plays_a_sentence_is_true_or_is_replaced_in_the_next_frame() {
    const FRAME_MS: f64 = 100.0;
    let mut changes = 0;
    for lesson in scenario::lessons::ALL {
        let script = lesson.scenario().script;
        let text = scenario::print(&scenario::Scenario {
            script,
            end: Time::ms(9_000),
            ..Default::default()
        });
        for speed in [17, 24, 30] {
            let mut lab = Lab::open("", &text, ENGLISH, Theme::System);
            lab.dispatch(PlayerMsg::SetSpeed(speed));
            if !lab.player().is_moving() {
                lab.dispatch(PlayerMsg::PlayOrPause);
            }
            let mut shown = headline(&mut lab);
            for _ in 0..40 {
                lab.dispatch(PlayerMsg::Tick(FRAME_MS));
                let now = headline(&mut lab);
                if let Some((leads, _)) = now.sentence.split_once(", and writes can commit")
                    && !now.is_outdated
                {
                    judge(leads, lab.player().timeline().world());
                }
                assert!(!(shown.is_outdated && now.is_outdated), "{}: {now:?}", lesson.name);
                if now.sentence != shown.sentence {
                    changes += 1;
                }
                shown = now;
            }
        }
    }
    assert!(30 < changes, "{changes}");
}

#[test]
fn an_action_or_an_election_replaces_the_sentence_at_once() {
    let mut lab = open_at(&format!("{FIVE}end 2s"), 400);
    lab.dispatch(PlayerMsg::PlayOrPause);
    lab.dispatch(PlayerMsg::Act(ServerAction::Crash(NodeId::new(1).expect("a server")).into()));
    assert!(headline(&mut lab).sentence.starts_with("No server leads."));
    lab.dispatch(PlayerMsg::SetSpeed(30));
    lab.dispatch(PlayerMsg::Tick(900.0));
    assert!(lab.player().is_moving());
    assert!(headline(&mut lab).detail.ends_with("Writes can commit."));
}

#[test]
fn the_numbers_of_an_unstable_cluster_hold_still() {
    let mut lab = open_at(&format!("{FIVE}at 500ms cut all->S5\nend 9s"), 2_000);
    lab.dispatch(PlayerMsg::PlayOrPause);
    let first = headline(&mut lab);
    assert!(lab.player().is_moving() && first.detail.contains("of 20 writes fail"), "{first:?}");
    let forecast = &first.detail[first.detail.find("Unstable").unwrap()..];

    for _ in 0..40 {
        lab.dispatch(PlayerMsg::Tick(250.0));
        let now = headline(&mut lab).detail;
        assert!(now.ends_with(forecast), "{now}");
    }
}

#[test]
fn lost_messages_do_not_push_decisions_out_of_why() {
    let mut lab = open_at(
        &format!("{FIVE}at 400ms crash S3\nat 400ms partition S1 S2\nat 410ms put x 5\nend 9s"),
        700,
    );
    let lost = |lab: &mut Lab| {
        let whys = records(lab);
        (whys.iter().filter(|it| it.headline.contains("lost")).count(), whys.len())
    };
    assert_eq!(lost(&mut lab), (0, 12));
    lab.dispatch(PlayerMsg::ShowLosses(true));
    assert!(0 < lost(&mut lab).0);
}

#[test]
fn the_reason_names_a_second_leader_after_a_violation() {
    let three = "servers 3\nat 0us timeout S1\n";
    let split = format!(
        "{three}at 500ms partition S1 | S2 S3\nat 600ms edit S1 members S1\nat 700ms put x 1 to S1"
    );
    let shown = headline(&mut open_at(&split, 2_000));
    assert!(shown.is_violation && shown.detail.contains("S1 does not know yet."), "{shown:?}");
}
