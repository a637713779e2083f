//! The diagnosis of an imported log, in sentences: its final state and its leaderless periods.

use super::findings::{opening, quoted, select};
use super::quote::{Nouns, Quoted, range, when};
use super::status::{missing, status};
use crate::clock::duration_text;
use log_reader::diagnosis::{findings, has_length, lost_contact, symptoms};
use log_reader::{Exit, Finding, Outage, OutageStart, Status, Symptom, Trace};
use scenario::typography::{comma, parenthesized};
use scenario::{Language, lessons, text};
use sim::Duration;

/// The diagnosis of one cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The state at the end of the log, in one to three sentences.
    pub status: String,
    /// The heads of a table, followed by a row for each server.
    pub servers: Vec<[String; 4]>,
    /// The logs or the log level that would say more.
    pub missing: Option<String>,
    /// True if the cluster has no leader at the end.
    pub is_leaderless: bool,
    /// The leaderless periods. Similar ones are listed once.
    pub periods: Vec<Period>,
    /// The symptoms outside these periods, in the same form.
    pub symptoms: Option<Period>,
    /// The sentence about the periods that are not listed.
    pub omitted: Option<String>,
}

/// A period without a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Period {
    /// The start, the end and the number of elections.
    pub title: String,
    /// The events, each with one line.
    pub findings: Vec<Quoted>,
    /// The name and the title of the lesson that shows the same situation.
    pub lesson: Option<(&'static str, String)>,
    /// Sentences about the symptoms that are not listed, and about earlier periods with the same symptoms.
    pub notes: Vec<String>,
}

const SECOND: u64 = 1_000_000;
/// The most periods that are listed, and the most events of each.
const MAX_PERIODS: usize = 4;
const MAX_FINDINGS: usize = 8;
/// The longest first election that needs no mention.
const MAX_FIRST_ELECTION: Duration = Duration::ms(20_000);
/// The most recent periods that are compared. The page does this for every frame.
const MAX_COMPARED: usize = 2_000;

impl Diagnosis {
    /// Describes a cluster, and summarizes repetition.
    #[must_use]
    pub fn of(trace: &Trace, language: Language) -> Self {
        // The first election of a cluster is no outage, unless it had problems.
        let is_plain = |it: &Outage| {
            it.previous.is_none()
                && length(it).is_some_and(|it| it < MAX_FIRST_ELECTION || trace.is_unit_guessed())
                && it.elections <= 1
                && findings(it).next().is_none()
        };
        let all = trace.outages();
        let all = &all[usize::from(all.first().is_some_and(is_plain))..];
        // The latest period of each kind, with the number of periods of that kind.
        let mut kinds: Vec<(&Outage, usize)> = Vec::new();
        for outage in all.iter().rev().take(MAX_COMPARED) {
            match kinds.iter_mut().find(|(known, _)| are_alike(known, outage)) {
                Some((_, count)) => *count += 1,
                None => kinds.extend((kinds.len() < MAX_PERIODS).then_some((outage, 1))),
            }
        }
        // The longest period is always listed.
        let longest = all.iter().rev().take(MAX_COMPARED).max_by_key(|it| length(it));
        if let Some(longest) =
            longest.filter(|it| kinds.iter().all(|(known, _)| !are_alike(known, it)))
        {
            kinds.push((longest, 1));
        }
        let omitted = all.len() - kinds.iter().map(|(_, count)| count).sum::<usize>();
        let period = |(outage, count): (&Outage, usize)| {
            let mut period = Period::of(trace, outage, MAX_FINDINGS, language);
            period
                .notes
                .extend((1 < count).then(|| text!(language, "outage-repeats", count = count)));
            period
        };
        let nouns = &Nouns::of(trace, language);
        let listed: Vec<&Outage> = kinds.iter().map(|(outage, _)| *outage).collect();
        Self {
            status: status(trace, nouns),
            servers: super::servers::table(trace, language),
            missing: missing(trace, nouns),
            symptoms: other_symptoms(trace, &listed, MAX_FINDINGS, language),
            is_leaderless: trace.status() == Status::NoLeader,
            periods: kinds.into_iter().map(period).collect(),
            omitted: (0 < omitted).then(|| text!(language, "outage-omitted", count = omitted)),
        }
    }

    /// Describes a cluster with each of its recent periods, the latest first.
    #[must_use]
    pub fn complete(trace: &Trace, language: Language) -> Self {
        let recent = trace.outages().iter().rev().take(MAX_COMPARED);
        let omitted = trace.outages().len() - recent.len();
        let listed: Vec<&Outage> = recent.clone().collect();
        Self {
            symptoms: other_symptoms(trace, &listed, usize::MAX, language),
            periods: recent.map(|it| Period::of(trace, it, usize::MAX, language)).collect(),
            omitted: (0 < omitted).then(|| text!(language, "outage-omitted", count = omitted)),
            ..Self::of(trace, language)
        }
    }
}

/// The length of a period that has ended.
fn length(outage: &Outage) -> Option<Duration> {
    outage.end.map(|(end, _)| end.time.since(outage.start.time))
}

/// True if a period shows the elections, but nothing of the wait that came before them.
fn is_only_election(trace: &Trace, outage: &Outage) -> bool {
    let is_timeout = matches!(outage.start_event, OutageStart::TimedOut | OutageStart::Election)
        || is_confirmed_late(outage);
    is_timeout
        && had_leader(outage)
        && !outage.is_partial
        && !trace.is_unit_guessed()
        && !trace.is_timeless()
        && (outage.end.is_some() || trace.is_leaderless())
        && findings(outage).all(|it| it.symptom != Symptom::Transfer)
        && lost_contact(trace, outage).is_none()
}

/// True if there was a leader before a period, even if the log starts after its election.
fn had_leader(outage: &Outage) -> bool {
    outage.previous.is_some() || outage.findings.iter().any(|it| it.lost_leader().is_some())
}

/// True if another server began a period, and the old leader confirmed it only later, as after a restart.
fn is_confirmed_late(outage: &Outage) -> bool {
    let has_shut_down = findings(outage).any(|it| it.symptom == Symptom::Stop);
    outage.shown_by.time > outage.start.time + Duration::ms(500) && !has_shut_down
}

/// True if a period starts at a reboot marker, which has no time.
fn starts_with_reboot(outage: &Outage) -> bool {
    let mut reboots = outage.findings.iter().filter(|it| it.exit == Some(Exit::Reboot));
    reboots.any(|it| it.quote.line == outage.start.line)
}

fn are_alike(one: &Outage, other: &Outage) -> bool {
    let covers = |one: &Outage, other: &Outage| {
        findings(one).all(|it| {
            findings(other).any(|other| (it.symptom, &it.peer) == (other.symptom, &other.peer))
        })
    };
    let scale = |it: &Outage| length(it).map(|duration| (duration.0 / 1_000_000).max(1).ilog10());
    let kind = |it: &Outage| (scale(it), it.is_partial, it.has_gap, 1 < it.elections);
    kind(one) == kind(other) && covers(one, other) && covers(other, one)
}

impl Period {
    /// Describes one period with its `max` most important symptoms.
    fn of(trace: &Trace, outage: &Outage, max: usize, language: Language) -> Self {
        let nouns = &Nouns::of(trace, language);
        let (all, mut notes) = select(findings(outage).collect(), max, language);
        let mut findings: Vec<Quoted> = all.iter().map(|it| quoted(trace, it, nouns)).collect();
        if all.iter().all(|it| it.quote.line != outage.shown_by.line) {
            let text = opening(trace, outage, nouns);
            let position = all.partition_point(|it| {
                (it.quote.time, it.quote.line) < (outage.shown_by.time, outage.shown_by.line)
            });
            findings.insert(position, Quoted::of(trace, text, outage.shown_by, language));
        }
        if is_only_election(trace, outage) {
            let is_failover = outage.end.is_some() && !outage.start_event.is_confirmed();
            let note = if is_failover {
                text!(language, "outage-only-election")
            } else {
                text!(language, "outage-began-earlier")
            };
            notes.push(note.to_owned());
        }

        let lesson = lesson(trace, outage).and_then(lessons::find);
        let lesson = lesson.map(|it| (it.name, it.title(language)));
        Self { title: title(trace, outage, nouns), findings, lesson, notes }
    }
}

/// The symptoms of the whole log that these periods do not list in full.
fn other_symptoms(
    trace: &Trace,
    listed: &[&Outage],
    max: usize,
    language: Language,
) -> Option<Period> {
    let is_listed = |it: &Finding| {
        let same = listed.iter().flat_map(|outage| &outage.findings).filter(|other| {
            (it.symptom, &it.reporter, &it.peer, &it.leader)
                == (other.symptom, &other.reporter, &other.peer, &other.leader)
        });
        it.count <= same.map(|other| other.count).sum()
    };
    let nouns = &Nouns::of(trace, language);
    let others = symptoms(trace).filter(|it| !is_listed(it)).collect();
    let (others, notes) = select(others, max, language);
    (!others.is_empty()).then(|| Period {
        title: text!(language, "log-symptoms").to_owned(),
        findings: others.iter().map(|it| quoted(trace, it, nouns)).collect(),
        lesson: None,
        notes,
    })
}

fn title(trace: &Trace, outage: &Outage, nouns: &Nouns<'_>) -> String {
    let language = nouns.language;
    let [from, to] = match outage.end {
        Some((end, _)) => range(trace, outage.start.line, end.line, language),
        None => [when(trace, outage.start.line, language), String::new()],
    };
    let server = nouns.server(trace, outage.server);
    let is_only_server = outage.end.is_none() && (outage.is_partial || trace.cut_off().is_some());
    let mut lines = Vec::from([match outage.end {
        Some(_) if outage.since != outage.start => {
            text!(language, "outage-between-silent", from = from, to = to)
        }
        Some(_) if from == to => text!(language, "outage-brief", time = from),
        Some(_) if outage.has_gap => {
            text!(language, "outage-between-unknown", from = from, to = to)
        }
        Some(_) => text!(language, "outage-between", from = from, to = to),
        None if is_only_server => text!(language, "outage-since-on", server = server, from = from),
        None => text!(language, "outage-since", from = from),
    }]);

    let end = outage.end.map_or(trace.end(), |(end, _)| end.time);
    let has_times = !trace.is_unit_guessed()
        && !trace.is_timeless()
        && !starts_with_reboot(outage)
        && has_length(trace, outage);
    let is_end_rough = outage.end.is_some_and(|(end, _)| trace.has_second_precision(end.line));
    let is_rough = |start: u32| is_end_rough || trace.has_second_precision(start);
    if has_times && outage.start.time < end {
        // A follower notices a silent leader only after its election timeout.
        let began_earlier =
            had_leader(outage) && (!outage.start_event.is_confirmed() || is_confirmed_late(outage));
        let length = end.since(outage.start.time);
        let is_rough = is_rough(outage.start.line);
        if !began_earlier {
            lines.push(duration(length, is_rough, language));
        } else if !is_rough {
            lines.push(text!(language, "outage-at-least", time = duration_text(length)));
        } else if length.0 >= 2 * SECOND {
            let time = whole_seconds(Duration(length.0 - SECOND));
            lines.push(text!(language, "outage-at-least", time = time));
        }
    }
    if let Some(lost) = lost_contact(trace, outage)
        && has_times
    {
        let time = duration(end.since(lost.time), is_rough(lost.line), language);
        let from = when(trace, lost.line, language);
        lines.push(text!(language, "outage-from-contact", time = time, from = from));
    }

    if outage.end.is_none() && outage.since != outage.start {
        let time = when(trace, outage.since.line, language);
        lines.push(if outage.is_since_start {
            text!(language, "outage-silent-until-start", time = time)
        } else {
            text!(language, "outage-silent-until", time = time)
        });
    }

    match outage.elections {
        0 => {}
        1 => lines.push(text!(language, "outage-elections.one").to_owned()),
        count => lines.push(text!(language, "outage-elections", count = count)),
    }
    if !is_only_server && (outage.is_partial || trace.servers().len() == 1) {
        lines.push(text!(language, "outage-partial", server = server));
    }
    let first = lines.remove(0);
    if lines.is_empty() {
        first
    } else {
        parenthesized(&first, &lines.join(comma(language)), language)
    }
}

/// A duration. It is rough if a timestamp has only whole seconds, and may then be wrong by almost one.
fn duration(length: Duration, is_rough: bool, language: Language) -> String {
    if !is_rough {
        return duration_text(length);
    }
    let rounded = Duration((length.0 + SECOND / 2).max(SECOND));
    text!(language, "outage-about", time = whole_seconds(rounded))
}

/// A duration without its fraction of a second.
fn whole_seconds(length: Duration) -> String {
    let seconds = length.0 / SECOND;
    if seconds < 3_600 { format!("{seconds} s") } else { duration_text(length) }
}

/// The name of the lesson that shows the same situation, if one does.
#[must_use]
pub fn lesson(trace: &Trace, outage: &Outage) -> Option<&'static str> {
    let has = |symptom: Symptom| findings(outage).any(|it| it.symptom == symptom);
    let is_open = outage.end.is_none();
    let is_cut_off = is_open && trace.cut_off().is_some();
    let silent = findings(outage).filter(|it| {
        it.server == Some(outage.server)
            && (it.is_failure() || it.symptom == Symptom::VoteRequested && 1 < it.count)
    });
    let mut silent = silent.filter_map(|it| it.peer.as_deref());
    let first = silent.next();
    let lacks_majority =
        silent.any(|it| Some(it) != first) && is_open && trace.status() == Status::NoLeader;
    let disrupts = outage.start_event == OutageStart::SteppedDown
        && has(Symptom::HigherVote)
        && has(Symptom::RejectedLog);
    let old = outage.previous.and_then(|position| trace.leaders().get(position));
    let is_old = |it: &Finding| it.is_failure() && it.peer.as_ref() == old.map(|it| &it.server);
    let is_shutdown = |it: &Finding| {
        let is_orderly = !it.is_free_form && it.exit.is_none_or(|exit| exit == Exit::Clean);
        it.symptom == Symptom::Stop && it.quote == outage.shown_by && is_orderly
    };
    let has_crashed = !findings(outage).any(is_shutdown)
        && (outage.start_event == OutageStart::Stopped
            || old.is_some() && findings(outage).any(is_old));
    let is_deposed = outage.start_event == OutageStart::SteppedDown
        && (has(Symptom::HigherVote)
            || has(Symptom::HigherTerm)
            || !is_open && findings(outage).next().is_none());
    let lessons = [
        (has(Symptom::LostQuorum), "cut-off-leader"),
        (has(Symptom::NotMember) || has(Symptom::RejectedMember), "changing-members"),
        (disrupts || is_cut_off, "back-from-isolation"),
        (lacks_majority, "majorities"),
        (has_crashed && !is_open && !outage.is_partial, "leader-crashes"),
        (has(Symptom::RejectedLog) || has(Symptom::DeniedLog), "up-to-date-log"),
        (has(Symptom::RejectedVoted) && 1 < outage.elections, "split-votes"),
        (is_deposed, "newer-leader"),
    ];
    lessons.into_iter().find_map(|(fits, name)| fits.then_some(name))
}
