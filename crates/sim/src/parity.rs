//! Runs that reach every action and every setting, for comparing builds: natively and in wasm, in debug
//! and release, today and in next year's build they have the digests of `tests/digests.txt`.
//!
//! The first twenty were written down action by action, and stay as they are. The others are drawn from the
//! rows. A new verb or setting needs new runs at the end, which the tests of `crates/tools/parity` ask for.

use crate::action::{
    Action, ClientAction, LikelyServer, LinkAction, MemberAction, MessageAction, MessageSelector,
    OperandKind, OperandValue, ServerAction,
};
use crate::client::request::{ClientId, Target};
use crate::cluster::edit::{Edit, EditTarget, Field};
use crate::cluster::recovery::{Recovery, RecoveryStyle};
use crate::draw::{Purpose, Randomness};
use crate::network::flight::MessageKind;
use crate::play::run::{Run, Script, TimedAction};
use crate::play::world::World;
use crate::records::digest::Digest;
use crate::settings::initial::InitialLogs;
use crate::settings::link::{Link, LinkSelector};
use crate::settings::setting::{Bounds, Section, Setting, SettingValue};
use crate::settings::sites::Sites;
use crate::settings::values::{ClientSettings, Settings};
use crate::time::{Duration, DurationRange, Time};
use alloc::string::ToString;
use alloc::vec::Vec;
use raft::{Config, Index, NodeId, NodeSet, RequestId, Rule, RuleSet};

/// The end of each run.
pub const END: Time = Time::ms(3_000);
/// The runs that were written down.
pub const WRITTEN: u64 = 20;
/// The runs of Raft. Those after them elect leaders as in Paxos.
const OF_RAFT: u64 = 220;
/// The last run of Paxos. Those after it are of Raft again, and repair losses.
const OF_PAXOS: u64 = 240;
/// The last run that is automatic throughout. Those after it start in manual mode, and switch three times.
const AUTOMATIC: u64 = 255;
/// The last run without the variants of Raft. Those after it start with a leader and all variants, and end with none.
const UNVARIED: u64 = 260;
/// The last run without forced recoveries.
const UNFORCED: u64 = 262;
/// The last run without edits.
const UNEDITED: u64 = 266;
/// The last run without the mechanisms of real systems. Those after it start with all of them, and end with none.
const IDEALIZED: u64 = 272;
/// The last run without a back-off. Those after it start with one, and end without.
const EAGER: u64 = 278;
/// The last run without one of [`LATER_SWITCHES`]. Each run after it disables the next one.
const STRICT: u64 = 284;
/// The last run of an earlier revision. Those after it have the newest.
const EARLIER: u64 = STRICT + LATER_SWITCHES.len() as u64;
/// The last run without [`PROCEDURE_MECHANISMS`]. Those after it start with all of them, and end with none.
const LONG_RUNNING: u64 = EARLIER + 12;
/// The last run without [`MEMBERSHIP_CHECKS`]. Those after it start with all of them, and end with none.
const UNCHECKED: u64 = LONG_RUNNING + 6;
const RUNS: u64 = UNCHECKED + 6;
const REAL_MECHANISMS: [(&str, SettingValue); 5] = [
    ("disk tail", SettingValue::Fraction(100_000)),
    ("disk tail-length", SettingValue::Duration(Duration::ms(120))),
    ("disk blocking", SettingValue::Switch(true)),
    ("raft polling", SettingValue::Switch(true)),
    ("raft fast-step-down", SettingValue::Switch(true)),
];
const PROCEDURE_MECHANISMS: [(&str, SettingValue); 3] = [
    ("raft slow-start", SettingValue::Switch(true)),
    ("raft transfer-delay", SettingValue::Duration(Duration::ms(60))),
    ("raft strict-reconfig", SettingValue::Switch(true)),
];
const MEMBERSHIP_CHECKS: [(&str, SettingValue); 5] = [
    ("raft strict-reconfig", SettingValue::Switch(true)),
    ("raft strict-removal", SettingValue::Switch(true)),
    ("raft strict-promotion", SettingValue::Switch(true)),
    ("raft max-learners", SettingValue::Number(1)),
    ("raft autopilot", SettingValue::Switch(true)),
];
const VARIANTS: [&str; 3] = ["raft early-step-down", "raft ignore-stale", "raft early-vote"];
const ACTIONS: u64 = 100;

/// The digest at [`END`] of the run of this seed.
#[must_use]
pub fn digest(seed: u64) -> Digest {
    play(&script(seed)).world().digest()
}

/// The runs' scripts, from seed 1 on.
pub fn scripts() -> impl Iterator<Item = Script> {
    (1..=RUNS).map(script)
}

fn play(script: &Script) -> Run {
    let mut run = Run::new(script);
    while run.step(script, END).is_some() {}
    run
}

/// A script of random possible actions. Some fall between two events, some on the same microsecond as
/// one.
fn script(seed: u64) -> Script {
    let settings = if seed <= WRITTEN { settings(seed) } else { any_settings(seed) };
    let mut script = Script { settings, seed, actions: Vec::new() };
    let mut run = Run::new(&script);
    for count in 0..ACTIONS {
        let draw = |what| Randomness::new(seed).draw(Purpose::Action, what, count);
        let time = Time(END.0 * count / ACTIONS + draw(0) % 10_000);
        while run.step(&script, time).is_some() {}
        if draw(1).is_multiple_of(4) {
            run.step(&script, END);
        }
        // Autopilot first checks a server up to 12 s after it has joined, so many join before the faults.
        let action = if seed > UNCHECKED && count < 30 {
            run.world().next_server().map(|id| MemberAction::Add(id).into())
        } else if seed > LONG_RUNNING {
            let position = count.checked_sub(90);
            match position.and_then(|position| named(mechanisms(seed)).nth(position as usize)) {
                Some((setting, _)) => crate::set(setting.name, setting.default),
                None => any_action(run.world(), count, draw),
            }
        } else if seed <= WRITTEN || seed > STRICT {
            Some(act(run.world(), count, draw))
        } else if seed > EAGER && count == 90 {
            crate::set("raft back-off", SettingValue::Switch(false))
        } else if seed > IDEALIZED {
            match count
                .checked_sub(80)
                .and_then(|position| named(&REAL_MECHANISMS).nth(position as usize))
            {
                Some((setting, _)) => crate::set(setting.name, setting.default),
                None => any_action(run.world(), count, draw),
            }
        } else if UNEDITED < seed && count % 2 == 0 {
            any_edit(run.world(), draw(0)).map(Action::Edit)
        } else if UNFORCED < seed && (count % 20 == 14 || count % 20 == 15) {
            let server = run.world().all_servers().iter().last().unwrap_or(FIRST);
            let recovery = Recovery { server, style: RecoveryStyle::ALL[place(seed, 2)] };
            Some(if count % 20 == 14 {
                ServerAction::Crash(server).into()
            } else {
                Action::Recovery(recovery)
            })
        } else if AUTOMATIC < seed && count % 30 == 29 {
            Action::set_manual(!run.world().settings().manual)
        } else if AUTOMATIC < seed && count == 70 {
            crate::set("raft leader-noop", SettingValue::Switch(true))
        } else if UNVARIED < seed && (71..74).contains(&count) {
            crate::set(VARIANTS[count as usize - 71], SettingValue::Switch(false))
        } else {
            any_action(run.world(), count, draw)
        };
        let Some(action) = action else { continue };
        if run.world().allows(&action).is_ok() {
            let (at, after) = run.moment();
            script.actions.push(TimedAction { at, events_before: after, action });
            run.step(&script, at);
        }
    }
    script
}

fn settings(seed: u64) -> Settings {
    let nth = |choices: &[u64], every| choices[place(seed / every, choices.len())];
    Settings {
        servers: nth(&[3, 5, 7, 2, 9, 1, 4], 1) as u8,
        election_timeout: DurationRange::ms(150, nth(&[300, 151, 600], 1)),
        heartbeat: Duration::ms(nth(&[50, 20], 2)),
        link: Link {
            latency: if seed.is_multiple_of(5) {
                DurationRange::fixed(Duration(nth(&[0, 10_000], 5)))
            } else {
                DurationRange { min: Duration(500), max: Duration::ms(nth(&[20, 2, 60], 1)) }
            },
            loss_ppm: nth(&[0, 50_000, 200_000], 1) as u32,
            ..Link::default()
        },
        disk_sync: DurationRange { min: Duration::ZERO, max: Duration::ms(nth(&[3, 0, 40], 2)) },
        clients: ClientSettings::default(),
        disk_tail_ppm: 0,
        disk_tail: Duration::ms(200),
        disk_blocking: false,
        group_wait: Duration::ZERO,
        batch_wait: Duration::ZERO,
        sites: Sites::default(),
        user_servers: None,
        repairs_losses: false,
        revision: 0,
        manual: false,
        slow_start: false,
        transfer_delay: Duration::ZERO,
        strict_reconfig: false,
        strict_removal: false,
        strict_promotion: false,
        max_learners: 0,
        autopilot: false,
        start: InitialLogs::default(),
        raft: Config {
            fast_backtracking: nth(&[1, 0], 1) == 1,
            eager_commit: nth(&[1, 0], 2) == 1,
            batch: nth(&[64, 1, 3], 3) as u32,
            window: nth(&[256, 2, 8], 1) as u32,
            ..Settings::default().raft
        },
    }
}

fn act(world: &World, count: u64, draw: impl Fn(u64) -> u64) -> Action {
    let servers = world.settings().servers;
    let one_of = |all: NodeSet, which: u64| all.iter().nth(place(which, all.len()));
    let server = one_of(world.settings().all_servers(), draw(2)).unwrap_or(FIRST);
    let target = if draw(3).is_multiple_of(3) { Target::Server(server) } else { Target::Leader };
    let key = (draw(4) % 5).to_string();
    match draw(5) % 16 {
        0 => ServerAction::Crash(server).into(),
        1 | 2 => ServerAction::Restart(server).into(),
        3 => {
            let group = (draw(6) % (1 << servers)) << 1;
            LinkAction::Partition(NodeSet::from_bits(group).into_iter().collect()).into()
        }
        4 => LinkAction::Heal().into(),
        5 => ServerAction::ElectionTimeout(server).into(),
        6 => ServerAction::HeartbeatTimeout(world.leader().unwrap_or(server)).into(),
        7 | 8 => {
            let position = place(draw(7), world.message_count());
            let flight = world.messages().nth(position);
            flight.map_or(LinkAction::Heal().into(), |flight| MessageAction::Drop(flight.id).into())
        }
        9 => ClientAction::Delete(key, target).into(),
        10 | 11 => ClientAction::Get(key, target).into(),
        _ => ClientAction::Put(key, count.to_string(), target).into(),
    }
}

/// The rules that are disabled by seed, and not at random, so that they do not change the older runs.
const LATER_SWITCHES: [Rule; 12] = [
    Rule::NewerTerm,
    Rule::RevertsToFollower,
    Rule::StaleRequest,
    Rule::StaleResponse,
    Rule::VotedForAnother,
    Rule::GrantsVote,
    Rule::CountsVote,
    Rule::WinsElection,
    Rule::RejectsEntries,
    Rule::DeletesConflict,
    Rule::CountsAcknowledgement,
    Rule::HasSnapshot,
];

/// The last seed whose run has revision 0.
const UNREVISED: u64 = 250;

/// The settings that get random values. Later ones are set by name, so that they do not change the older runs.
fn drawn_settings() -> impl Iterator<Item = &'static Setting> + Clone {
    Setting::ALL.iter().filter(|setting| setting.number <= 35)
}

fn named(
    values: &[(&'static str, SettingValue)],
) -> impl Iterator<Item = (&'static Setting, SettingValue)> {
    values.iter().filter_map(|&(name, value)| {
        Some((Setting::ALL.iter().find(|setting| setting.name == name)?, value))
    })
}

/// The settings with which a run after [`LONG_RUNNING`] starts.
const fn mechanisms(seed: u64) -> &'static [(&'static str, SettingValue)] {
    if seed > UNCHECKED { &MEMBERSHIP_CHECKS } else { &PROCEDURE_MECHANISMS }
}

/// Settings of which about every third is not as usual.
fn any_settings(seed: u64) -> Settings {
    let draw = |what| Randomness::new(seed).draw(Purpose::Action, what, ACTIONS);
    let mut settings = Settings { revision: 0, ..Settings::default() };
    for setting in drawn_settings() {
        let number = u64::from(setting.number);
        if draw(number).is_multiple_of(3) {
            setting.set(&mut settings, any_value(setting.bounds, draw(64 + number)));
        }
    }
    if seed > EARLIER {
        settings.revision = 2;
        if seed > LONG_RUNNING {
            for (setting, value) in named(mechanisms(seed)) {
                setting.set(&mut settings, value);
            }
        }
        return settings;
    }
    if seed > STRICT {
        settings.raft.off = RuleSet::NONE.with(LATER_SWITCHES[place(seed, LATER_SWITCHES.len())]);
        return settings;
    }
    if seed > IDEALIZED {
        settings.raft.check_quorum = true;
        settings.raft.variants.back_off = seed > EAGER;
        for (setting, value) in named(&REAL_MECHANISMS) {
            setting.set(&mut settings, value);
        }
        return settings;
    }

    settings.raft.paxos = (OF_RAFT + 1..=OF_PAXOS).contains(&seed);
    settings.repairs_losses = OF_PAXOS < seed;
    settings.manual = AUTOMATIC < seed;
    settings.raft.leader_noop = seed <= AUTOMATIC;
    [
        settings.raft.variants.early_step_down,
        settings.raft.variants.ignore_stale,
        settings.raft.variants.early_vote,
    ] = [UNVARIED < seed; 3];
    if AUTOMATIC < seed {
        for id in settings.all_servers().iter() {
            _ = settings.start.set_log(id, &[1, 1, 2][..usize::from(id.number()).min(3)])
        }
    }
    if UNVARIED < seed {
        let mut rows = settings.start.rows(settings.servers);
        if let Some(it) = rows.last_mut() {
            (it.is_leader, it.commit_index) = (true, 1);
        }
        settings.start = InitialLogs::from_rows(&rows).unwrap_or_default();
    }
    settings.revision = u32::from(UNREVISED < seed);
    settings
}

/// A value within these bounds that a cluster still runs with.
fn any_value(bounds: Bounds, draw: u64) -> SettingValue {
    let short = 1 + draw % 40_000;
    match bounds {
        Bounds::Number(min, max) => SettingValue::Number(min + (draw % 9) as u32 % (max - min)),
        Bounds::Fraction => SettingValue::Fraction((draw % 200_000) as u32),
        Bounds::Duration(min, _) => SettingValue::Duration(Duration(min.0 + short)),
        Bounds::Range(min, _) => {
            let min = Duration(min.0 + short);
            SettingValue::Range(DurationRange { min, max: Duration(min.0 + draw % 7 * 30_000) })
        }
        Bounds::Switch => SettingValue::Switch(draw.is_multiple_of(2)),
        Bounds::Rules => {
            // One more rule here or in `LATER_SWITCHES` would give the pinned runs other scripts.
            let is_drawn = |rule: &Rule| {
                rule.can_be_off() && !LATER_SWITCHES.contains(rule) && *rule != Rule::LaterTermWins
            };
            let rules: Vec<Rule> = Rule::ALL.iter().copied().filter(is_drawn).collect();
            SettingValue::Rules(RuleSet::NONE.with(rules[place(draw, rules.len())]))
        }
    }
}

/// A random action of any verb, with random operands.
fn any_action(world: &World, count: u64, draw: impl Fn(u64) -> u64) -> Option<Action> {
    let servers = world.all_servers();
    let server = servers.iter().nth(place(draw(2), servers.len()))?;
    let value = |kind: &OperandKind| {
        Some(match kind {
            OperandKind::Server(LikelyServer::New) if draw(18).is_multiple_of(2) => {
                OperandValue::Server(NodeId::new(servers.len() as u8 + 1)?)
            }
            OperandKind::Server(_) => OperandValue::Server(server),
            OperandKind::Message => OperandValue::Message(
                world.messages().nth(place(draw(7), world.message_count()))?.id,
            ),
            OperandKind::Groups => {
                let group = (draw(6) % (1 << servers.len())) << 1;
                OperandValue::Groups(NodeSet::from_bits(group).into_iter().collect())
            }
            OperandKind::Members => {
                let all = servers.bits();
                let listen = NodeSet::from_bits(all & draw(19) & draw(6)).unwrap_or_default();
                let vote = NodeSet::from_bits(all & draw(19) & !draw(6)).unwrap_or_default();
                let groups = [vote, listen];
                OperandValue::Groups(groups.into_iter().filter(|group| !group.is_empty()).collect())
            }
            OperandKind::Key => OperandValue::Text(match draw(4) % 6 {
                5 => "*".into(),
                key => key.to_string(),
            }),
            OperandKind::Content => OperandValue::Text(count.to_string()),
            OperandKind::Target if draw(3).is_multiple_of(3) => {
                OperandValue::Target(Target::Server(server))
            }
            OperandKind::Target => OperandValue::Target(Target::Leader),
            OperandKind::Setting => {
                let rows = drawn_settings();
                let setting = rows.clone().nth(place(draw(8), rows.count()))?;
                OperandValue::Setting((setting, any_value(setting.bounds, draw(9))))
            }
            OperandKind::LinkSetting => {
                let settings = drawn_settings().filter(|row| row.section == Section::Network);
                let setting = settings.clone().nth(place(draw(8), settings.count()))?;
                OperandValue::Setting((setting, any_value(setting.bounds, draw(9))))
            }
            OperandKind::Messages => OperandValue::Messages(match draw(10) % 3 {
                0 => MessageSelector::All,
                1 => MessageSelector::To(server),
                _ => MessageSelector::Kind(MessageKind::ALL[place(draw(11), MessageKind::COUNT)]),
            }),
            OperandKind::Links => {
                let to = servers.iter().nth(place(draw(12), servers.len()));
                let links = LinkSelector {
                    from: Some(server),
                    to,
                    is_bidirectional: draw(13).is_multiple_of(2),
                };
                OperandValue::Links(if links.is_valid() {
                    links
                } else {
                    LinkSelector::around(server)
                })
            }
            OperandKind::Duration => OperandValue::Duration(Duration(1 + draw(14) % 300_000)),
            OperandKind::Fraction(min, max) => {
                OperandValue::Fraction(min + (draw(15) % u64::from(max - min)) as u32)
            }
            OperandKind::Index => OperandValue::Index(Index(1 + draw(16) % 9)),
            OperandKind::Choices(words) => {
                OperandValue::Choices(1 + (draw(17) % ((1 << words.len()) - 1)) as u32, words)
            }
            OperandKind::Choice(words) => OperandValue::Choice(words[place(draw(17), words.len())]),
            OperandKind::Client => OperandValue::Client(ClientId::new(1 + (draw(20) % 3) as u8)?),
            OperandKind::Request => OperandValue::Request(RequestId(1 + draw(21) % (count + 1))),
            OperandKind::Operation => {
                let key = (draw(4) % 5).to_string();
                let value = count.to_string();
                asks(&ClientAction::Append(key, value, Target::Leader))
            }
        })
    };
    // Later rows must not change the older runs.
    let verbs = Action::verbs().filter(|it| it.number < Recovery::VERB_NUMBER);
    let verb = verbs.clone().nth(place(draw(5), verbs.count()))?;
    Action::of(verb, &verb.operands.iter().map(value).collect::<Option<Vec<_>>>()?)
}

/// An edit of any field, which the world may refuse.
fn any_edit(world: &World, draw: u64) -> Option<Edit> {
    let field = Field::ALL[place(draw, Field::ALL.len())];
    let target = if field.is_of_message() {
        EditTarget::Message(world.messages().find(|it| field.of_message(&it.message).is_some())?.id)
    } else {
        EditTarget::Server(world.all_servers().iter().nth(place(draw >> 8, world.servers().len()))?)
    };
    (0..=(draw >> 16) % 8).rev().find_map(|value| Edit::new(target, field, value))
}

/// One of `count` places. The rest is taken before the number is cut to the target's word.
fn place(draw: u64, count: usize) -> usize {
    (draw % count.max(1) as u64) as usize
}

const FIRST: NodeId = NodeId::new(1).expect("1 is a server's number");

/// A client's request as an operand.
fn asks(action: &ClientAction) -> OperandValue {
    let (number, values) = Action::from(action.clone()).to_parts();
    OperandValue::Operation(number, values)
}
