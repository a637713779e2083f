//! Helpers of the tests: a small random generator, and scenarios and sessions made with it.
#![allow(dead_code, reason = "each test file uses a part of it")]
#![allow(clippy::unwrap_used, reason = "the servers made here are servers")]

use raft::{Index, NodeId, NodeSet, RequestId, Rule, Term};
use rand_xoshiro::SplitMix64;
use rand_xoshiro::rand_core::{Rng, SeedableRng};
use scenario::{
    Answer, Change, Choice, Claim, Comparison, Condition, Cost, Expectation, Fact, Goal, GoalLine,
    Language, LessonParts, Metric, Moment, Profile, Question, RequestResult, Scenario, SourceLine,
    Text,
};
use sim::{
    Action, Bounds, ClientAction, ClientId, Duration, DurationRange, LikelyServer, LinkAction,
    LinkSelector, MessageAction, MessageId, MessageKind, MessageSelector, Mutability, OperandKind,
    OperandValue, Property, RoleKind, Script, Section, ServerAction, Setting, SettingValue,
    Settings, Target, Time, TimedAction,
};

/// SplitMix64: the same numbers on every machine.
pub(crate) struct Chance(SplitMix64);

impl Chance {
    pub(crate) fn new(seed: u64) -> Self {
        Self(SplitMix64::seed_from_u64(seed))
    }

    pub(crate) fn next(&mut self) -> u64 {
        self.0.next_u64()
    }

    pub(crate) fn below(&mut self, end: u64) -> u64 {
        self.next() % end
    }

    pub(crate) fn within(&mut self, min: u64, max: u64) -> u64 {
        min + self.below(max - min + 1)
    }

    pub(crate) fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    pub(crate) fn of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize].clone()
    }

    pub(crate) fn server(&mut self, count: u8) -> NodeId {
        NodeId::new(self.within(1, u64::from(count)) as u8).unwrap()
    }
}

/// A value within these bounds.
fn amount(chance: &mut Chance, bounds: Bounds) -> SettingValue {
    let number = |chance: &mut Chance, min: u32, max: u32| {
        let min = u64::from(min);
        chance.within(min, u64::from(max)) as u32
    };
    match bounds {
        Bounds::Number(min, max) => SettingValue::Number(number(chance, min, max)),
        Bounds::Fraction => {
            SettingValue::Fraction(chance.of(&[1, 10, 1_200, 10_000, 123_456, 1_000_000]))
        }
        Bounds::Duration(min, max) => {
            SettingValue::Duration(Duration(chance.within(min.0, max.0.min(99_999))))
        }
        Bounds::Range(min, _) => {
            let min = chance.within(min.0, 400_000);
            let max = Duration(min + chance.of(&[0, 1, 1_000, 12_345]));
            SettingValue::Range(DurationRange { min: Duration(min), max })
        }
        Bounds::Switch => SettingValue::Switch(chance.one_in(2)),
        Bounds::Rules => {
            let off = Rule::ALL.iter().copied().filter(|rule| rule.can_be_off());
            SettingValue::Rules(off.filter(|_| chance.one_in(8)).collect())
        }
    }
}

pub(crate) fn settings(chance: &mut Chance) -> Settings {
    let mut settings = Settings::default();
    for setting in Setting::ALL {
        if chance.one_in(2) {
            assert!(setting.set(&mut settings, amount(chance, setting.bounds)));
        }
    }
    // A message needs two servers.
    settings.servers = settings.servers.max(2);
    settings
}

fn word(chance: &mut Chance) -> String {
    chance
        .of(&[
            "x",
            "y",
            "1",
            "007",
            "to",
            "no",
            "=",
            "|",
            "키",
            "in",
            "S1",
            "a-b",
            "18446744073709551616",
        ])
        .into()
}

/// Two groups at least, or one and the rest.
fn groups(chance: &mut Chance, servers: u8) -> Vec<NodeSet> {
    let count = chance.within(1, u64::from(servers.min(4))) as usize;
    let mut groups = vec![NodeSet::EMPTY; count];
    for (position, server) in NodeSet::first(servers).iter().enumerate() {
        let group = if position < count { position as u64 } else { chance.below(count as u64 + 1) };
        if let Some(group) = groups.get_mut(group as usize) {
            group.insert(server);
        }
    }
    let all = groups.iter().fold(NodeSet::EMPTY, |all, group| all.union(*group));
    if count == 1 && all.len() == usize::from(servers) {
        groups[0].remove(NodeId::new(servers).unwrap());
    }
    groups
}

/// An action of any verb; what it takes is drawn by its kinds, so that no new verb goes untried.
pub(crate) fn act(chance: &mut Chance, servers: u8) -> Action {
    let verb = chance.of(&Action::verbs().collect::<Vec<_>>());
    let server = chance.server(servers);
    // The field and the value of an edit are texts, but not any.
    let mut edited = match verb.id().as_str() {
        "edit" => chance.of(&[
            "role leader",
            "currentTerm 0",
            "votedFor S1",
            "votedFor none",
            "lastLogIndex 7",
        ]),
        "edit-message" => chance.of(&["voteGranted false", "term 1000000", "data empty"]),
        _ => "",
    }
    .split(' ');
    let value = |kind: &OperandKind| match kind {
        OperandKind::Key | OperandKind::Content if verb.name == "edit" => {
            OperandValue::Text(edited.next().unwrap().into())
        }
        OperandKind::Members if verb.name == "edit" => {
            OperandValue::Groups(vec![[server, chance.server(servers)].into_iter().collect()])
        }
        OperandKind::Server(LikelyServer::New) => {
            let next = NodeId::new((servers + 1).min(Setting::MAX_SERVERS)).unwrap();
            OperandValue::Server(chance.of(&[server, next]))
        }
        OperandKind::Server(LikelyServer::Up | LikelyServer::Down) => OperandValue::Server(server),
        OperandKind::Message => {
            let to = NodeId::new(server.number() % servers + 1).unwrap();
            let number = chance.within(1, 9_999) as u32;
            let copy = MessageId::copy(server, to, number);
            let id = MessageId { from: server, to, number };
            OperandValue::Message(if chance.one_in(3) { copy } else { id })
        }
        OperandKind::Groups => OperandValue::Groups(groups(chance, servers)),
        OperandKind::Members => {
            let mut groups = groups(chance, servers);
            groups.truncate(2);
            OperandValue::Groups(groups)
        }
        OperandKind::Key | OperandKind::Content => OperandValue::Text(word(chance)),
        OperandKind::Setting => {
            let live = Setting::ALL.iter().filter(|setting| setting.mutability == Mutability::Live);
            let setting = chance.of(&live.collect::<Vec<_>>());
            OperandValue::Setting((setting, amount(chance, setting.bounds)))
        }
        OperandKind::LinkSetting => {
            let settings = Setting::ALL.iter().filter(|row| row.section == Section::Network);
            let setting = chance.of(&settings.collect::<Vec<_>>());
            OperandValue::Setting((setting, amount(chance, setting.bounds)))
        }
        OperandKind::Messages => OperandValue::Messages(match chance.below(4) {
            0 => MessageSelector::All,
            1 => MessageSelector::To(server),
            2 => {
                let to = NodeId::new(server.number() % servers + 1).unwrap();
                MessageSelector::Link(server, to, chance.of(&MessageKind::ALL))
            }
            _ => MessageSelector::Kind(chance.of(&MessageKind::ALL)),
        }),
        OperandKind::Links => {
            let end = |chance: &mut Chance| {
                if chance.one_in(3) { None } else { Some(chance.server(servers)) }
            };
            let links = LinkSelector {
                from: end(chance),
                to: end(chance),
                is_bidirectional: chance.one_in(2),
            };
            OperandValue::Links(if links.is_valid() { links } else { LinkSelector::ALL })
        }
        OperandKind::Duration => OperandValue::Duration(Duration(chance.within(1, 9_999_999))),
        OperandKind::Fraction(min, max) => {
            OperandValue::Fraction(chance.within(u64::from(*min), u64::from(*max)) as u32)
        }
        OperandKind::Index => OperandValue::Index(Index(chance.within(1, 9_999))),
        OperandKind::Choices(words) => {
            OperandValue::Choices(chance.within(1, (1 << words.len()) - 1) as u32, words)
        }
        OperandKind::Choice(words) => OperandValue::Choice(chance.of(words)),
        OperandKind::Client => {
            OperandValue::Client(ClientId::new(chance.within(1, 16) as u8).unwrap())
        }
        OperandKind::Request => OperandValue::Request(RequestId(chance.within(1, 9_999))),
        OperandKind::Operation => {
            let (key, value) = (word(chance), word(chance));
            asks(ClientAction::Append(key, value, Target::Server(server)))
        }
        OperandKind::Target => {
            let to = Target::Server(server);
            OperandValue::Target(if chance.one_in(2) { Target::Leader } else { to })
        }
    };
    Action::of(verb, &verb.operands.iter().map(value).collect::<Vec<_>>()).unwrap()
}

fn fact(chance: &mut Chance, servers: u8) -> Fact {
    let server = chance.server(servers);
    match chance.below(6) {
        0 => Fact::HasRole {
            server,
            role: chance.of(&[
                RoleKind::Down,
                RoleKind::Learner,
                RoleKind::Follower,
                RoleKind::PreCandidate,
                RoleKind::Candidate,
                RoleKind::Leader,
            ]),
            term: chance.of(&[None, Some(Term(0)), Some(Term(7))]),
        },
        1 => Fact::HasValue { server, key: word(chance), value: word(chance) },
        2 => Fact::LacksKey { server, key: word(chance) },
        3 => Fact::CommitIndex { server, index: Index(chance.below(99)) },
        4 => chance.of(&[Fact::LogsEqual, Fact::NoLeader]),
        _ => Fact::Request {
            number: chance.within(1, 99),
            result: chance.of(&[
                RequestResult::Pending,
                RequestResult::Acknowledged,
                RequestResult::Failed,
                RequestResult::Unknown,
            ]),
        },
    }
}

fn text(chance: &mut Chance) -> String {
    let words = ["ko", "en", "a", "leader", "# no comment", "#7", "리더는", "at", "\"", "…", "1"];
    let count = chance.within(1, 60);
    (0..count).map(|_| chance.of(&words)).collect::<Vec<_>>().join(" ")
}

/// Any scenario that a text can say.
pub(crate) fn scenario(seed: u64) -> Scenario {
    let mut chance = Chance::new(seed);
    let settings = settings(&mut chance);
    let script = Script { settings, seed: chance.next(), actions: Vec::new() };
    let mut scenario = Scenario { script, ..Scenario::default() };
    let mut moment = Moment::default();
    let mut servers = settings.servers;
    for _ in 0..chance.below(40) {
        match chance.below(6) {
            0 | 1 => {
                moment =
                    Moment::new(Time(moment.at.0 + chance.of(&[1, 999, 1_000, 400_000, 1_234_567])))
            }
            2 => moment.after += chance.below(3) as u32,
            3 => {
                let said = text(&mut chance);
                scenario.add_note(moment, chance.of(Language::ALL), &said);
            }
            _ => {
                let action = act(&mut chance, servers);
                servers +=
                    u8::from(action.joining_server().is_some_and(|it| servers < it.number()));
                scenario.script.actions.push(TimedAction {
                    at: moment.at,
                    events_before: moment.after,
                    action,
                });
            }
        }
    }
    for language in Language::ALL.iter().copied() {
        if chance.one_in(2) {
            scenario.title.add(language, &text(&mut chance));
        }
    }
    for _ in 0..chance.below(6) {
        let fact = fact(&mut chance, settings.servers);
        let claim = match chance.below(6) {
            0 => Claim::At(Time(chance.below(9_000_000)), fact),
            1 => Claim::Finally(fact),
            2 => Claim::Always(None),
            5 => {
                let setting = chance.of(&Setting::ALL.iter().collect::<Vec<_>>());
                let tenths = chance.within(11, 999) as u32;
                let (metric, value) =
                    (chance.of(&Metric::ALL), amount(&mut chance, setting.bounds));
                Claim::CostRatio(Cost { tenths, metric, setting, value })
            }
            3 => {
                let time = Time(chance.below(9_000_000));
                Claim::Violates(time, chance.of(Property::ALL))
            }
            _ => Claim::Always(Some(chance.of(Property::ALL))),
        };
        scenario.expectations.push(Expectation { line: SourceLine(0), claim });
    }
    scenario.end = scenario.default_end();
    if chance.one_in(3) {
        scenario.end = Time(scenario.last_named().0 + chance.below(5_000_000));
    }
    scenario.lesson = teaching(&mut chance, &scenario);
    scenario
}

/// Questions and goals at some of the notes, and a description.
fn teaching(chance: &mut Chance, scenario: &Scenario) -> LessonParts {
    let servers = scenario.script.settings.servers;
    let mut parts = LessonParts::default();
    if chance.one_in(3) {
        parts.about = title(&text(chance));
        parts.minutes = chance.within(1, 9) as u32;
        parts.further_reading = "§5.4.1, and thesis §3.6".into();
    }
    parts.comparison = comparison(chance);
    for moment in scenario.notes.iter().map(|note| note.moment) {
        if chance.one_in(3) {
            let phrase = format!("It is {}", text(chance));
            let phrase = title(&phrase).with(Language::KOREAN, &text(chance));
            let server = Choice::Server(chance.server(servers));
            let choices = [server, Choice::Number(3), Choice::Yes, Choice::Phrase(phrase)];
            let answers = choices.into_iter().zip([true, false, false, chance.one_in(2)]);
            let answers = answers.map(|(choice, is_right)| Answer { choice, is_right }).collect();
            parts.questions.push(Question { moment, text: title(&text(chance)), answers });
        }
        if chance.one_in(3) {
            let property = chance.of(Property::ALL);
            let committed = Condition::Committed { key: "x".into(), value: "2".into() };
            let fact = Condition::Fact(fact(chance, servers));
            let aims = [Condition::Down(2), committed, Condition::Violated(property), fact];
            let conditions =
                aims.map(|condition| GoalLine { line: SourceLine(0), condition }).into();
            let reason = title(&text(chance));
            parts.goals.push(Goal {
                text: title(&text(chance)),
                lines: conditions,
                explanation: reason,
                ..Goal::at(moment)
            });
        }
    }
    parts
}

/// A run beside this one, in one of three scenarios.
fn comparison(chance: &mut Chance) -> Option<Comparison> {
    if !chance.one_in(3) {
        return None;
    }
    let change = if chance.one_in(3) {
        Change::Profile(chance.of(&Profile::ALL.iter().collect::<Vec<_>>()))
    } else {
        let setting = chance.of(&Setting::ALL.iter().collect::<Vec<_>>());
        Change::Setting(setting, amount(chance, setting.bounds))
    };
    let from = (change.is_live() && chance.one_in(2)).then(|| Time(chance.below(9_000_000)));
    Some(Comparison { from, change })
}

/// The actions of the user in a session: `count` actions, about one per second, at multiples of `grain`
/// microseconds. Four of ten are puts of short keys and values.
pub(crate) fn session(seed: u64, count: usize, grain: u64) -> Script {
    let mut chance = Chance::new(seed);
    let servers = 5;
    let mut script = Script { seed: chance.below(10_000), ..Script::default() };
    let (mut at, mut down, mut cut, mut value) = (400_000, Vec::new(), false, 0);
    while script.actions.len() < count {
        // From 2^17 to 2^21: most deltas have twenty bits or twenty-one.
        at += chance.within(1 << 17, 1 << 21);
        let action = match chance.below(10) {
            0..4 => {
                value += 1;
                let text = chance.of(&["on", "off", "red", "green", "hello"]);
                let value = if chance.one_in(4) { text.into() } else { value.to_string() };
                let key = chance.of(&["x", "x", "x", "y", "color"]).into();
                let server = Target::Server(chance.server(servers));
                let target = if chance.one_in(4) { server } else { Target::Leader };
                ClientAction::Put(key, value, target).into()
            }
            4 | 5 if down.len() < 2 => {
                let server = chance.server(servers);
                if down.contains(&server) {
                    continue;
                }
                down.push(server);
                ServerAction::Crash(server).into()
            }
            4..7 if !down.is_empty() => ServerAction::Restart(down.remove(0)).into(),
            7 | 8 => {
                cut = !cut;
                let side = chance.within(1, 2);
                let some =
                    |chance: &mut Chance| (0..side).map(|_| chance.server(servers)).collect();
                let minority: NodeSet = some(&mut chance);
                let parts = vec![minority, NodeSet::first(servers).without(minority)];
                if cut { LinkAction::Partition(parts).into() } else { LinkAction::Heal().into() }
            }
            6 => ServerAction::ElectionTimeout(chance.server(servers)).into(),
            _ => {
                let from = chance.server(servers);
                let to = NodeId::new(from.number() % servers + 1).unwrap();
                let number = (at / 60_000 + chance.below(20)) as u32;
                MessageAction::Drop(MessageId { from, to, number }).into()
            }
        };
        script.actions.push(TimedAction { at: Time(at / grain * grain), events_before: 0, action });
    }
    script
}

pub(crate) fn title(text: &str) -> Text {
    Text::english(text)
}

/// A client's request as an operand.
pub(crate) fn asks(action: ClientAction) -> OperandValue {
    let (number, values) = Action::from(action).to_parts();
    OperandValue::Operation(number, values)
}

/// The text without its translations, whose lines may break anywhere.
pub(crate) fn english(text: &str) -> Vec<&str> {
    let is_translation = |line: &str| {
        let code = line.split(' ').nth(1).unwrap_or_default().trim_end_matches(':');
        scenario::Language::from_code(code).is_some()
    };
    text.lines().filter(|line| !is_translation(line)).collect()
}
