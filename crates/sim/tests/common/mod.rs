//! Helpers of the world's tests: a random generator, a random user, and a report of a run.

#![allow(dead_code, reason = "every test file takes what it needs")]

pub(crate) mod histories;

use raft::{NodeId, NodeSet};
use rand_xoshiro::SplitMix64;
use rand_xoshiro::rand_core::{Rng, SeedableRng};
use sim::{
    Action, ClientAction, Command, Duration, DurationRange, Edit, EditTarget, Field, LikelyServer,
    LinkAction, LinkSelector, MessageAction, MessageId, MessageSelector, OperandKind, OperandValue,
    Run, Script, ServerAction, Setting, SettingValue, Settings, Target, Time, TimedAction,
    Timeline, Verb, World,
};
use std::fmt::Write;

/// Dice that fall the same way every time.
pub(crate) struct Dice(SplitMix64);

impl Dice {
    pub(crate) fn new(seed: u64) -> Self {
        Self(SplitMix64::seed_from_u64(seed))
    }

    fn word(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A number less than `bound`.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.word() % bound
    }

    /// One of these.
    pub(crate) fn one_of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize].clone()
    }
}

pub(crate) fn server(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

pub(crate) fn set(numbers: &[u8]) -> NodeSet {
    numbers.iter().map(|number| server(*number)).collect()
}

pub(crate) fn message(from: u8, to: u8, number: u32) -> MessageId {
    MessageId { from: server(from), to: server(to), number }
}

pub(crate) fn put(key: &str, value: impl ToString) -> Command {
    Command::Put { key: key.into(), value: value.to_string() }
}

pub(crate) fn ask(target: Target, command: Command) -> Action {
    ClientAction::from_operation(target, command).into()
}

/// The user does this now, and can.
pub(crate) fn does(timeline: &mut Timeline, action: impl Into<Action>) {
    let action = action.into();
    timeline.act(action.clone()).unwrap_or_else(|error| panic!("{action:?}: {error:?}"));
}

/// So much later.
pub(crate) fn on(timeline: &mut Timeline, ms: u64) {
    timeline.seek(Time(timeline.now().0 + ms * 1_000));
}

/// The leader, and the first of the others.
pub(crate) fn both(timeline: &Timeline) -> (NodeId, NodeId) {
    let leader = timeline.world().leader().expect("somebody leads by now");
    let other = timeline.world().settings().all_servers().iter().find(|id| *id != leader);
    (leader, other.expect("there are others"))
}

pub(crate) fn act(ms: u64, action: impl Into<Action>) -> TimedAction {
    TimedAction { at: Time::ms(ms), events_before: 0, action: action.into() }
}

/// Settings in which nothing is left to chance and much happens at the same microsecond.
pub(crate) fn all_at_once(servers: u8) -> Settings {
    Settings {
        servers,
        election_timeout: DurationRange::ms(150, 152),
        heartbeat: Duration::ms(10),
        link: sim::Link { latency: DurationRange::fixed(Duration::ms(5)), ..sim::Link::default() },
        disk_sync: DurationRange::fixed(Duration::ZERO),
        ..Settings::default()
    }
}

/// The run of `script` until `end`.
pub(crate) fn play(script: &Script, end: Time) -> Run {
    let mut run = Run::new(script);
    while run.step(script, end).is_some() {}
    run
}

/// Something that the user might try, whether the world allows it or not.
pub(crate) fn try_something(world: &World, dice: &mut Dice, value: u64) -> Action {
    let servers = world.servers().len() as u8;
    let one = server(1 + dice.below(u64::from(servers)) as u8);
    let target = dice.one_of(&[Target::Leader, Target::Leader, Target::Server(one)]);
    let key = dice.one_of(&["w", "x", "y", "z"]).to_owned();
    match dice.below(21) {
        // Forced recoveries and edits void Raft's guarantees, and have tests of their own.
        20 => {
            let verbs: Vec<_> = Action::verbs()
                .filter(|it| !["force-recovery", "edit"].contains(&it.name))
                .collect();
            any(dice.one_of(&verbs), world, dice, value)
        }
        0 => ServerAction::Crash(one).into(),
        1..=3 => ServerAction::Restart(one).into(),
        4 => LinkAction::Partition(random_groups(servers, dice)).into(),
        5 | 6 => LinkAction::Heal().into(),
        7 => ServerAction::ElectionTimeout(one).into(),
        8 => ServerAction::HeartbeatTimeout(one).into(),
        9..=11 => MessageAction::Drop(some_message(world, dice)).into(),
        12 => ask(target, Command::Delete { key }),
        13 | 14 => ask(target, Command::Get { key }),
        _ => ask(target, put(&key, value)),
    }
}

/// An edit of any field, which the world allows if one of a few tries finds such.
pub(crate) fn any_edit(world: &World, dice: &mut Dice) -> Action {
    // Snapshots and votes are seldom in flight, so they get half of the edits while they are.
    let is_in_flight =
        |field: &Field| world.messages().any(|it| field.of_message(&it.message).is_some());
    let field = match [Field::Data, Field::VoteGranted].into_iter().find(is_in_flight) {
        Some(rare) if dice.below(2) == 0 => rare,
        _ => dice.one_of(&Field::ALL),
    };
    let mut tries = 0;
    loop {
        let one = server(1 + dice.below(world.servers().len() as u64) as u8);
        let term = world.server(one).expect("a server").node().current_term().0;
        let targets = [EditTarget::Server(one), EditTarget::Message(some_message(world, dice))];
        let values = [
            0,
            1,
            dice.below(8),
            dice.below(32),
            term + 1,
            term.saturating_sub(1),
            Field::MAX_NUMBER,
        ];
        let Some(edit) = Edit::new(dice.one_of(&targets), field, dice.one_of(&values)) else {
            continue;
        };
        tries += 1;
        if tries == 12 || world.allows(&Action::Edit(edit)).is_ok() {
            return Action::Edit(edit);
        }
    }
}

/// An action of this verb; what it takes is drawn by its kinds, so that no new verb goes untried.
pub(crate) fn any(verb: &Verb, world: &World, dice: &mut Dice, number: u64) -> Action {
    if verb.name == "edit" {
        return any_edit(world, dice);
    }
    let servers = world.servers().len() as u8;
    let one = server(1 + dice.below(u64::from(servers)) as u8);
    let value = |kind: &OperandKind| match kind {
        OperandKind::Server(LikelyServer::New) => {
            OperandValue::Server(dice.one_of(&[one, server(servers + 1)]))
        }
        OperandKind::Server(LikelyServer::Up | LikelyServer::Down) => OperandValue::Server(one),
        OperandKind::Message => OperandValue::Message(some_message(world, dice)),
        OperandKind::Groups => OperandValue::Groups(random_groups(servers, dice)),
        OperandKind::Members => {
            let (groups, max) = (random_groups(servers, dice), 1 + dice.below(2) as usize);
            OperandValue::Groups(groups.into_iter().take(max).collect())
        }
        OperandKind::Key => OperandValue::Text(dice.one_of(&["x", "y", "*"]).to_owned()),
        OperandKind::Content => OperandValue::Text(number.to_string()),
        OperandKind::Target => {
            OperandValue::Target(dice.one_of(&[Target::Leader, Target::Server(one)]))
        }
        OperandKind::Setting => OperandValue::Setting(some_setting(world.settings(), dice)),
        OperandKind::LinkSetting => {
            let loss = Setting::by_number(5).expect("loss");
            let servers = Setting::by_number(1).expect("servers");
            let loss = (loss, SettingValue::Fraction(dice.one_of(&[0, 50_000, 1_000_001])));
            OperandValue::Setting(dice.one_of(&[loss, loss, (servers, SettingValue::Number(3))]))
        }
        OperandKind::Messages => {
            OperandValue::Messages(dice.one_of(&[MessageSelector::To(one), MessageSelector::All]))
        }
        OperandKind::Links => {
            OperandValue::Links(dice.one_of(&[LinkSelector::around(one), LinkSelector::ALL]))
        }
        OperandKind::Duration => OperandValue::Duration(Duration(dice.one_of(&[0, 900, 50_000]))),
        OperandKind::Fraction(..) => {
            OperandValue::Fraction(dice.one_of(&[900_000, 1_000_000, 1_100_000, 1]))
        }
        OperandKind::Index => OperandValue::Index(raft::Index(1 + dice.below(20))),
        OperandKind::Choices(words) => {
            OperandValue::Choices(1 + dice.below((1 << words.len()) - 1) as u32, words)
        }
        OperandKind::Choice(words) => OperandValue::Choice(dice.one_of(words)),
        OperandKind::Client => {
            OperandValue::Client(sim::ClientId::new(1 + dice.below(3) as u8).expect("a client"))
        }
        OperandKind::Request => OperandValue::Request(raft::RequestId(1 + dice.below(number + 1))),
        OperandKind::Operation => {
            let value = number.to_string();
            asks(ClientAction::Append("x".to_owned(), value, Target::Leader))
        }
    };
    Action::of(verb, &verb.operands.iter().map(value).collect::<Vec<_>>())
        .expect("they are what it takes")
}

/// One that changes how servers decide and not how fast, so that what a storm promises stays true.
fn some_setting(settings: &Settings, dice: &mut Dice) -> (&'static Setting, SettingValue) {
    // Tests name storms by their seeds, so a later row must not shift the draw.
    let rows = Setting::ALL.iter().filter(|row| row.number <= 36);
    let setting = dice.one_of(&rows.collect::<Vec<_>>());
    match setting.get(settings) {
        SettingValue::Switch(on) if setting.name != "raft fast-backtracking" => {
            (setting, SettingValue::Switch(!on))
        }
        same @ (SettingValue::Number(_)
        | SettingValue::Fraction(_)
        | SettingValue::Duration(_)
        | SettingValue::Range(_)
        | SettingValue::Switch(_)
        | SettingValue::Rules(_)) => (setting, same),
    }
}

/// One in flight, or one that never was.
fn some_message(world: &World, dice: &mut Dice) -> MessageId {
    let in_flight = world.messages().count() as u64;
    let flight = world.messages().nth(dice.below(in_flight.max(1)) as usize);
    flight.map_or(message(1, 2, u32::MAX), |flight| flight.id)
}

/// Something that the world allows.
pub(crate) fn do_something(world: &World, dice: &mut Dice, value: u64) -> Action {
    loop {
        let action = try_something(world, dice, value);
        if world.allows(&action).is_ok() {
            return action;
        }
    }
}

/// Every server is thrown into one of up to three groups.
fn random_groups(servers: u8, dice: &mut Dice) -> Vec<NodeSet> {
    let mut groups = vec![NodeSet::EMPTY; 2 + dice.below(2) as usize];
    let count = groups.len() as u64;
    for number in 1..=servers {
        groups[dice.below(count) as usize].insert(server(number));
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// A timeline in which the user did something now and then up to `end`, at any moment or right
/// after a record, while other things of the same microsecond had yet to happen.
pub(crate) fn lived(settings: Settings, seed: u64, end: Time, actions: u64) -> Timeline {
    let dice = &mut Dice::new(seed);
    let mut timeline = Timeline::new(Script { settings, seed, actions: vec![] });
    for count in 0..actions {
        timeline.seek(timeline.now().max(Time(end.0 * (count + 1) / (actions + 1))));
        for _ in 0..dice.below(6) {
            timeline.step_forward();
        }
        let action = do_something(timeline.world(), dice, count);
        timeline.act(action).expect("the world allowed it");
    }
    timeline.seek(end.max(timeline.now()));
    timeline
}

/// All that can be seen of a world, besides its records.
pub(crate) fn view(world: &World) -> String {
    let messages: Vec<_> = world.messages().collect();
    let pending: Vec<_> = world.pending().collect();
    format!(
        "{:#?}",
        (
            world.now(),
            world.servers(),
            messages,
            world.groups(),
            pending,
            world.completed(),
            world.next()
        )
    )
}

/// The seed, settings and actions that reproduce a failure.
pub(crate) fn report(script: &Script) -> String {
    let mut text = format!("seed {}, {:?}", script.seed, script.settings);
    for TimedAction { at, events_before: after, action } in &script.actions {
        write!(text, "\n  [{at} +{after}] {action:?}").expect("a string takes all");
    }
    text
}

/// A client's request as an operand.
pub(crate) fn asks(action: ClientAction) -> OperandValue {
    let (number, values) = Action::from(action).to_parts();
    OperandValue::Operation(number, values)
}

/// Spreads the servers over two to six sites, up to 400 ms apart. One server stays without.
pub(crate) fn any_sites(servers: u8, dice: &mut Dice) -> sim::Sites {
    let count = (2 + dice.below(5) as usize).min(servers.into());
    let mut groups = ["a", "b", "c", "d", "e", "f"].map(|name| (name, NodeSet::EMPTY));
    for (position, id) in NodeSet::first(servers).iter().enumerate() {
        groups[position % count].1.insert(id);
    }
    let round_trips = [(); 6].map(|()| [(); 6].map(|()| dice.one_of(&[0, 2, 20, 70, 140, 400])));
    let round_trip = |one: usize, other: usize| Duration::ms(round_trips[one][other]);
    sim::Sites::new(&groups[..count], round_trip).unwrap_or_default()
}

/// Gives every third seed some mechanisms of real systems. It has its own dice, so that it shifts no other draw.
pub(crate) fn with_real_mechanisms(mut settings: Settings, seed: u64) -> Settings {
    if seed % 3 != 2 {
        return settings;
    }
    let dice = &mut Dice::new(!seed);
    settings.raft.variants.polling = dice.below(3) > 0;
    settings.raft.variants.fast_step_down = dice.below(3) > 0;
    settings.disk_blocking = dice.below(3) > 0;
    settings.disk_tail_ppm = dice.one_of(&[0, 20_000, 100_000]);
    settings.disk_tail = Duration::ms(dice.one_of(&[30, 80, 400]));
    settings.raft.variants.back_off = dice.below(3) > 0;
    settings.slow_start = dice.below(3) == 0;
    settings.transfer_delay = Duration::ms(dice.one_of(&[0, 0, 40, 500]));
    settings.strict_reconfig = dice.below(4) == 0;
    settings.strict_removal = dice.below(2) == 0;
    settings.strict_promotion = settings.strict_removal;
    settings.max_learners = dice.one_of(&[0, 0, 1]);
    settings.autopilot = dice.below(4) == 0;
    settings
}
