//! Links: short, exact, and never anything but a link or an error.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::common::Chance;
use scenario::link::{
    self, LINK_VERSION, LessonPosition, LinkError, Replay, RunPosition, ShareLink,
};
use scenario::{lessons, limits, parse};
use sim::{
    Action, ClientAction, DurationRange, ENGINE_VERSION, LinkAction, MemberAction, Run, Script,
    ServerAction, Setting, SettingAction, SettingValue, Settings, Target, Time, TimedAction,
};

/// `https://`, a host of thirty characters, `/#`.
const ADDRESS: usize = 8 + 30 + 2;
const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

fn link_of(script: Script) -> ShareLink {
    let time = script.actions.last().map_or(Time::ZERO, |action| Time(action.at.0 + 987_654));
    let moment = RunPosition { time, record: time.0 / 4_321 };
    ShareLink { script, moment, engine: ENGINE_VERSION, digest: 0x9e37_79b9, lesson: None }
}

/// The link to where the script has come to at `time`.
fn played(script: Script, time: Time) -> ShareLink {
    let mut run = Run::new(&script);
    while run.step(&script, time).is_some() {}
    ShareLink::to(script, run.world())
}

/// Base64url and the checksum once more, from the specification.
fn sealed(bytes: &[u8]) -> String {
    let crc = bytes.iter().fold(0xffff_u16, |crc, byte| {
        (0..8).fold(crc ^ u16::from(*byte) << 8, |crc, _| {
            if crc & 0x8000 == 0 { crc << 1 } else { crc << 1 ^ 0x1021 }
        })
    });
    let bytes = bytes.iter().copied().chain(crc.to_be_bytes());
    let bits = bytes.flat_map(|byte| (0..8).map(move |bit| byte >> (7 - bit) & 1));
    let bits: Vec<u8> = bits.collect();
    let letter = |six: &[u8]| {
        let value = (0..6).fold(0, |value, bit| value << 1 | six.get(bit).copied().unwrap_or(0));
        char::from(LETTERS[usize::from(value)])
    };
    bits.chunks(6).map(letter).collect()
}

pub(crate) fn opened(text: &str) -> Vec<u8> {
    let value = |letter| LETTERS.iter().position(|other| *other == letter).unwrap();
    let bits =
        text.bytes().flat_map(|letter| (0..6).map(move |bit| value(letter) >> (5 - bit) & 1));
    let bits: Vec<usize> = bits.collect();
    let bytes = bits
        .as_chunks::<8>()
        .0
        .iter()
        .map(|byte| byte.iter().fold(0, |value, bit| value << 1 | bit) as u8);
    let mut bytes: Vec<u8> = bytes.collect();
    bytes.truncate(bytes.len() - 2);
    bytes
}

/// The longest of many sessions, with the address.
fn longest(count: usize, grain: u64) -> usize {
    let lengths = (0..50).map(|seed| {
        let link = link_of(crate::common::session(seed, count, grain));
        ADDRESS + link::encode(&link).unwrap().len()
    });
    lengths.max().unwrap()
}

#[test]
fn a_link_of_a_session_is_short_enough_to_be_sent() {
    for (count, bound) in [(30, 250), (100, 600), (300, 1_600)] {
        let (fine, coarse) = (longest(count, 1), longest(count, 1_000));
        println!("{count} acts: {fine} characters by microseconds, {coarse} by milliseconds");
        assert!(fine <= bound && coarse < fine, "{count} acts: {fine} and {coarse}, not {bound}");
    }
}

#[test]
fn what_a_link_says_comes_back() {
    for seed in 0..2_000 {
        let link = link_of(crate::common::scenario(seed).script);
        let text = link::encode(&link).unwrap();
        assert_eq!(link::decode(&text).as_ref(), Ok(&link), "seed {seed}: {text}");
        assert_eq!(sealed(&opened(&text)), text, "seed {seed}");
    }
}

/// A lesson goes with its link, and costs a link without one nothing: that one is still of format 1.
#[test]
fn a_link_remembers_the_lesson_it_was_made_in() {
    for (seed, note) in (0..200).zip([0, 1, 6, 4_000_000_000].into_iter().cycle()) {
        let bare = link_of(crate::common::scenario(seed).script);
        assert_eq!(opened(&link::encode(&bare).unwrap()).first(), Some(&1), "its format");
        let name = lessons::ALL[seed as usize % lessons::ALL.len()].name.to_owned();
        let lesson = Some(LessonPosition { name, note, text: String::new() });
        let link = ShareLink { lesson, ..bare.clone() };
        let text = link::encode(&link).unwrap();
        assert_eq!(opened(&text).first(), Some(&2), "its format");
        assert_eq!(link::decode(&text), Ok(link), "seed {seed}: {text}");
        let text = scenario::print(&crate::common::scenario(seed));
        let lesson = Some(LessonPosition { name: String::new(), note, text });
        let link = ShareLink { lesson, ..bare };
        let text = link::encode(&link).unwrap();
        assert_eq!(opened(&text).first(), Some(&3), "its format");
        assert_eq!(link::decode(&text), Ok(link), "seed {seed}: {text}");
    }
    let nameless = Some(LessonPosition { name: String::new(), note: 0, text: String::new() });
    let link = ShareLink { lesson: nameless, ..link_of(Script::default()) };
    assert!(matches!(link::encode(&link), Err(LinkError::Bad { action: 0, .. })));
}

#[test]
fn every_single_wrong_character_and_every_swap_of_neighbours_is_found() {
    for seed in 0..3 {
        let text = link::encode(&link_of(crate::common::session(seed, 12, 1))).unwrap();
        for position in 0..text.len() {
            let mut wrong = text.clone().into_bytes();
            for letter in LETTERS.iter().filter(|letter| **letter != text.as_bytes()[position]) {
                wrong[position] = *letter;
                let wrong = core::str::from_utf8(&wrong).unwrap();
                assert!(link::decode(wrong).is_err(), "{text}\n{wrong}");
            }
            let mut swapped = text.clone().into_bytes();
            swapped.swap(position, (position + 1).min(text.len() - 1));
            let swapped = String::from_utf8(swapped).unwrap();
            assert!(swapped == text || link::decode(&swapped).is_err(), "{text}\n{swapped}");
            assert!(link::decode(&text[..position]).is_err(), "cut off at {position}: {text}");
        }
    }
}

/// The number of each kind of answer.
#[derive(Debug, Default)]
struct Seen {
    link: u32,
    too_long: u32,
    not_base64: u32,
    truncated: u32,
    typo: u32,
    trailing: u32,
    newer_format: u32,
    newer: u32,
    bad: u32,
    out_of_bounds: u32,
}

impl Seen {
    fn take(&mut self, text: &str) {
        match link::decode(text) {
            Ok(link) => {
                self.link += 1;
                assert!(link.script.actions.len() <= limits::MAX_ACTIONS);
                if self.link.is_multiple_of(8) {
                    let again = link::encode(&link);
                    let again = again.unwrap_or_else(|error| panic!("{error}: {text}"));
                    assert_eq!(link::decode(&again).as_ref(), Ok(&link), "{text}");
                }
            }
            Err(LinkError::TooLong) => self.too_long += 1,
            Err(LinkError::NotBase64 { .. }) => self.not_base64 += 1,
            Err(LinkError::Truncated) => self.truncated += 1,
            Err(LinkError::Typo) => self.typo += 1,
            Err(LinkError::Trailing) => self.trailing += 1,
            Err(LinkError::NewerFormat(_)) => self.newer_format += 1,
            Err(LinkError::Newer { .. }) => self.newer += 1,
            Err(LinkError::OutOfBounds(_)) => self.out_of_bounds += 1,
            Err(LinkError::Bad { .. }) => self.bad += 1,
        }
    }
}

#[test]
#[ignore = "slow"]
fn hostile_texts_give_links_or_errors() {
    let mut chance = Chance::new(7);
    let mut server = Seen::default();
    let good: Vec<_> = (0..64).map(|seed| link_of(crate::common::scenario(seed).script)).collect();
    let good: Vec<_> = good.iter().map(|link| opened(&link::encode(link).unwrap())).collect();
    for round in 0..test_scale::count(200_000) {
        let mut bytes = match round % 4 {
            0 => (0..chance.below(80)).map(|_| chance.next() as u8).collect(),
            _ => chance.of(&good),
        };
        if round % 4 == 0 && !bytes.is_empty() && !chance.one_in(8) {
            bytes[0] = 1 + chance.below(u64::from(LINK_VERSION)) as u8;
        }
        for _ in 0..chance.below(4) {
            let position = chance.below(bytes.len() as u64 + 1) as usize;
            match chance.below(4) {
                0 => bytes.truncate(position.max(1)),
                1 => bytes.insert(position, chance.next() as u8),
                _ if position < bytes.len() => bytes[position] ^= 1 << chance.below(8),
                _ => {}
            }
        }
        // Most must pass the checksum, or nothing behind it is tried.
        let mut text = sealed(&bytes);
        match chance.below(64) {
            0 => text.insert(chance.below(text.len() as u64) as usize, '%'),
            1 => text.push('A'),
            2 => text.truncate(chance.below(text.len() as u64) as usize),
            _ => {}
        }
        server.take(&text);
    }
    server.take(&"A".repeat(limits::MAX_LINK_BYTES + 1));
    println!("{server:?}");
    let Seen {
        link,
        too_long,
        not_base64,
        truncated,
        typo,
        trailing,
        newer_format,
        newer,
        bad,
        out_of_bounds,
    } = server;
    let all = [
        link,
        too_long,
        not_base64,
        truncated,
        typo,
        trailing,
        newer_format,
        newer,
        bad,
        out_of_bounds,
    ];
    assert!(0 < link && 0 < typo, "{all:?}");
    if test_scale::is_full() {
        assert!(all.iter().all(|count| 0 < *count), "{all:?}");
    }
}

#[test]
fn the_largest_link_is_read_and_a_larger_one_is_not_made() {
    let action =
        |at| TimedAction { at: Time(at), events_before: 0, action: LinkAction::Heal().into() };
    let max = (0..limits::MAX_ACTIONS as u64).map(action).collect();
    let mut link = link_of(Script { actions: max, ..Script::default() });
    assert_eq!(link::decode(&link::encode(&link).unwrap()).as_ref(), Ok(&link));
    link.script.actions.push(action(1 << 30));
    assert_eq!(link::encode(&link), Err(LinkError::TooLong));
    link.script.actions.clear();
    link.moment.record = limits::MAX_RECORDS + 1;
    assert_eq!(link::encode(&link), Err(LinkError::TooLong));
}

#[test]
fn what_no_link_can_hold_is_not_made_into_one() {
    let server = |number| raft::NodeId::new(number).unwrap();
    let at = |at, action: Action| TimedAction { at: Time(at), events_before: 0, action };
    let actions = |actions| Script { actions, ..Script::default() };
    let set = |setting: &str, value| {
        let setting = Setting::ALL.iter().find(|row| row.name == setting).unwrap();
        Action::from(SettingAction::Set((setting, value)))
    };
    let with = |settings| Script { settings, ..Script::default() };
    let groups = |groups: &[&[u8]]| {
        let group = |group: &&[u8]| group.iter().map(|number| server(*number)).collect();
        LinkAction::Partition(groups.iter().map(group).collect()).into()
    };
    let heal = || LinkAction::Heal().into();
    let wrong = [
        (
            actions(vec![at(2, heal()), at(1, heal())]),
            "action 2 of the link contains actions that are out",
        ),
        (
            actions(vec![at(1, ServerAction::Crash(server(6)).into())]),
            "a server that the cluster does not",
        ),
        // A server that joins is there from then on; asking one to vote that is there already makes
        // nobody join.
        (
            actions(vec![
                at(1, MemberAction::Add(server(6)).into()),
                at(2, MemberAction::AddLearner(server(2)).into()),
                at(3, ServerAction::Crash(server(6)).into()),
                at(4, ServerAction::Crash(server(7)).into()),
            ]),
            "action 4 of the link contains a server that the cluster does not",
        ),
        (actions(vec![at(1, groups(&[]))]), "a partition without a group"),
        (actions(vec![at(1, groups(&[&[1, 2], &[2]]))]), "in two groups"),
        (actions(vec![at(1, groups(&[&[1], &[6]]))]), "in no cluster"),
        (actions(vec![at(1, groups(&[&[1, 2, 3, 4, 5]]))]), "divides nothing"),
        (actions(vec![at(limits::MAX_TIME.0 + 1, heal())]), "a time later than a day"),
        (
            actions(vec![at(1, ClientAction::Get("a b".into(), Target::Leader).into())]),
            "not one word",
        ),
        (
            actions(vec![at(1, set("network loss", SettingValue::Fraction(1_000_001)))]),
            "sets network loss to a value outside a percentage from 0% to 100%",
        ),
        (
            actions(vec![at(1, set("servers", SettingValue::Number(3)))]),
            "cannot change while the cluster runs",
        ),
        (with(Settings { servers: 26, ..Settings::default() }), "sets servers to a value outside"),
        (
            with(Settings {
                link: sim::Link { latency: DurationRange::ms(2, 1), ..sim::Link::default() },
                ..Settings::default()
            }),
            "sets network latency to a value outside a range",
        ),
    ];
    for (script, text) in wrong {
        let made = link::encode(&link_of(script.clone()));
        let why = made.expect_err(text).to_string();
        assert!(why.contains(text), "{script:?}: {why}");
    }
}

#[test]
fn a_link_shows_the_run_that_was_shared_or_says_that_it_cannot() {
    for lesson in lessons::ALL {
        let scenario = parse(lesson.text).unwrap();
        for time in [Time::ZERO, Time::ms(333), scenario.end] {
            let link = played(scenario.script.clone(), time);
            let mut shared = link::decode(&link::encode(&link).unwrap()).unwrap();
            assert_eq!(shared.replay(), Replay::Same, "{} at {time}", lesson.name);
            shared.digest ^= 1;
            assert_eq!(shared.replay(), Replay::Differs { engine: ENGINE_VERSION });
        }
    }
}

/// The example that `docs/link-encoding.md` works out.
#[test]
fn the_example_of_the_specification_is_this_link() {
    let scenario = parse(
        "raft-scenario 1\nseed 7\nrevision 0\nnetwork loss 1%\nat 400ms put x 1\nat 700ms crash S1",
    );
    let moment = RunPosition { time: Time::ms(900), record: 100 };
    let script = scenario.unwrap().script;
    let link = ShareLink { script, moment, engine: 1, digest: 0x0123_abcd, lesson: None };
    let text = link::encode(&link).unwrap();
    let hex: Vec<String> = opened(&text).iter().map(|byte| format!("{byte:02x}")).collect();
    let name = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/link-encoding.md");
    let specification = std::fs::read_to_string(name).unwrap();
    for part in [&hex.join(" "), &text] {
        assert!(specification.contains(part.as_str()), "the specification should say {part}");
    }
}

/// A scenario that names the leader survives its link, and an old playground says that it is too old.
#[test]
fn a_link_holds_who_has_a_role() {
    let text = "raft-scenario 1\ntitle Any seed\nservers 5\nseed 7\nat 600ms crash leader\n\
                at 1.2s partition leader S2 | follower\nat 1.3s put x 1 to leader\nat 2s heal\n\
                at 2.1s add S6\nat 2.2s restart S1\nexpect at 700ms no leader\nexpect finally leader is leader\n";
    let scenario = scenario::parse(text).unwrap();
    assert_eq!(scenario::check(&scenario), []);
    let words = scenario::print(&scenario);
    assert!(
        words.contains("crash leader") && words.contains("partition S2 leader | follower"),
        "{words}"
    );
    assert_eq!(scenario::parse(&words).as_ref(), Ok(&scenario));
    for lesson in [
        None,
        Some(LessonPosition { name: "clean-election".into(), text: String::new(), note: 2 }),
        Some(LessonPosition { name: String::new(), text: words, note: 0 }),
    ] {
        let world = sim::World::new(scenario.script.settings, 7);
        let link = ShareLink { lesson, ..ShareLink::to(scenario.script.clone(), &world) };
        let text = link::encode(&link).unwrap();
        assert_eq!(opened(&text)[0], 4, "the format of {text}");
        assert_eq!(link::decode(&text), Ok(link));
    }
    // Another seed has another leader, and the same story.
    for seed in 1..20 {
        let mut other = scenario.clone();
        other.script.seed = seed;
        assert_eq!(scenario::check(&other), [], "seed {seed}");
    }
}
