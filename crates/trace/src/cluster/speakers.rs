//! The server that each line is about.
//!
//! A line has up to two names: that of its writer (a machine, a container, a file) and the one in its
//! sentence. They are the same server under two names, or a machine with several servers, or a server
//! that reports on another one. All lines of a cluster together decide which.

use crate::cluster::doubt::Naming;
use crate::cluster::event::Event;
use crate::file::Limit;
use crate::format::symptom::Symptom;
use crate::line::Reader;
use crate::line::names::{Names, Roster, Slot, are_alike, numbered};
use crate::line::report::{Basis, Number, Origin, Report};
use crate::text::words::{has_digit, is_number, is_one_of};
use alloc::vec::Vec;
use sim::{RoleKind, Sorted};

/// The names in a line, and how it uses them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Usage {
    writer: Option<Slot>,
    server: Option<Slot>,
    is_word: bool,
    is_description: bool,
    is_only_symptom: bool,
    is_product: bool,
}

impl Usage {
    fn of(report: &Report) -> Self {
        let Report { writer, server, is_word, .. } = *report;
        let is_description = report.basis == Basis::Description;
        Self {
            writer,
            server,
            is_word,
            is_description,
            is_only_symptom: report.is_only_symptom(),
            is_product: report.origin == Origin::Product,
        }
    }
}

/// The most different usages in a cluster. More need more servers than are allowed.
const MAX_USAGES: usize = 8_192;

/// True if plain words are names: they differ within a file and between files, or nothing else can name a
/// server, not even a file.
fn words_are_names(usages: &[Usage], has_names: bool) -> bool {
    /// The most plain words that are compared. A cluster has fewer servers.
    const MAX_WORDS: usize = 64;
    let words = || usages.iter().filter(|usage| usage.is_word).take(MAX_WORDS);
    let Some(first) = words().next() else { return true };
    let is_shared =
        |one: &Usage| words().any(|usage| usage.server == one.server && usage.writer != one.writer);
    if words().any(|usage| usage.server != first.server) {
        !words().any(is_shared)
    } else {
        !has_names && !is_shared(first)
    }
}

/// The servers that a writer's sentences are about.
#[derive(Clone, Debug, Default)]
struct Subjects {
    /// The servers whose actions it reports.
    acting: Vec<Slot>,
    /// The servers that it only describes.
    described: Vec<Slot>,
    /// True if a known product names the acting server. Its ids need not resemble the names of the files.
    is_product: bool,
}

/// The relation of a writer to the servers that it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Writer {
    /// The writer is this server.
    Is(Slot),
    /// The writer holds the lines of several servers.
    HasMany,
}

/// The writers of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Speakers {
    usages: Sorted<Usage, ()>,
    /// The relation of each writer, and true if it is a file.
    writers: Sorted<Slot, (Writer, bool)>,
    /// The other names of a server, such as its address.
    aliases: Sorted<Slot, Slot>,
    /// The files whose names would be those of other servers than their own, as `3.log` with the lines of server 2.
    misnamed: Vec<Slot>,
    /// The other hosts and files, which report only symptoms.
    witnesses: Vec<Slot>,
    words_are_names: bool,
    /// True if a line names its server with certainty.
    has_names: bool,
    /// The number of files and headings that hold one server each.
    pub(crate) files: usize,
    /// True if a server is named after its file, because no line there names it.
    pub(crate) has_file_names: bool,
}

impl Speakers {
    pub(crate) fn of<'a>(
        reports: impl Iterator<Item = &'a Report>,
        reader: &Reader,
    ) -> Result<Self, Limit> {
        let mut speakers = Self::default();
        let mut usages = Vec::new();
        for usage in reports.map(Usage::of) {
            // A small cluster has so few usages that comparing them all is faster than a search.
            let is_known = usages.len() <= 8 && usages.contains(&usage);
            if !is_known && speakers.usages.get(&usage).is_none() {
                speakers.usages.insert(usage, ());
                usages.push(usage);
            }
            if usages.len() > MAX_USAGES {
                return Err(Limit::Servers);
            }
        }

        speakers.has_names = usages.iter().any(|usage| usage.server.is_some() && !usage.is_word);
        speakers.words_are_names =
            words_are_names(&usages, speakers.has_names || reader.parts.has_several());
        // A symptom alone makes its writer a server only if there is no other.
        let has_states =
            usages.iter().any(|usage| !usage.is_only_symptom || usage.server.is_some());
        usages.retain(|usage| !usage.is_only_symptom || usage.server.is_some() || !has_states);

        let mut all: Sorted<Slot, Subjects> = Sorted::new();
        for usage in usages.into_iter().map(|usage| speakers.without_word(usage)) {
            let Some(writer) = usage.writer else { continue };
            let subjects = all.entry(writer, Subjects::default);
            subjects.is_product |= usage.is_product && usage.server.is_some();
            let list =
                if usage.is_description { &mut subjects.described } else { &mut subjects.acting };
            list.extend(usage.server.filter(|server| !list.contains(server)));
        }

        speakers.relate(&all, reader);
        speakers.find_witnesses(reader);
        speakers.link_addresses(reader);
        Ok(speakers)
    }

    /// Decides for each writer whether it is one server or holds the lines of several.
    fn relate(&mut self, all: &Sorted<Slot, Subjects>, reader: &Reader) {
        let Self { writers, aliases, misnamed, files, has_file_names, .. } = self;
        let names = &reader.names;
        let is_alone = all.values().count() == 1;
        for (writer, subjects) in all.iter() {
            // One server may have an address, a number and a name, but only one of each.
            let kinds = || subjects.acting.iter().map(|slot| Kind::of(names.get(*slot)));
            let is_one = kinds()
                .enumerate()
                .all(|(place, kind)| !kinds().take(place).any(|other| other == kind));
            let own =
                if is_one && subjects.acting.len() > 1 { subjects.acting.first() } else { None };
            if let Some(own) = own {
                for other in &subjects.acting {
                    aliases.insert(*other, *own);
                }
            }

            let relation = own.map_or_else(
                || relation(*writer, subjects, is_alone, names),
                |own| Writer::Is(*own),
            );
            let is_file = reader.parts.is_file(*writer);
            if let Writer::Is(own) = relation
                && is_file
                && is_same(names.get(*writer), names.get(own)) == Some(false)
            {
                misnamed.push(*writer);
            }

            *files += usize::from(is_file && relation != Writer::HasMany);
            let is_named = subjects.acting.contains(writer) || subjects.described.contains(writer);
            *has_file_names |= is_file && relation == Writer::Is(*writer) && !is_named;
            writers.insert(*writer, (relation, is_file));
        }
    }

    /// If only one writer states roles, lists the similar writers that report symptoms alone.
    fn find_witnesses(&mut self, reader: &Reader) {
        let mut writers = self.writers.iter();
        let (Some((only, (_, is_file))), None) = (writers.next(), writers.next()) else { return };
        let is_peer = |writer: &Slot| {
            reader.parts.is_file(*writer) == *is_file
                && (*is_file || are_alike(reader.names.get(*writer), reader.names.get(*only)))
        };
        let all = self.usages.iter().filter_map(|(usage, ())| usage.writer);
        self.witnesses = all.filter(|writer| writer != only).filter(is_peer).collect();
    }

    /// Makes each id that a line ties to an address another name of it, unless a server goes by that id.
    fn link_addresses(&mut self, reader: &Reader) {
        for (id, address) in reader.addresses.iter() {
            let mut usages = self.usages.iter();
            if !usages.any(|(usage, ())| usage.server == Some(*id))
                && self.writers.get(id).is_none()
            {
                self.aliases.insert(*id, self.server(*address));
            }
        }
    }

    /// True if an earlier line used the same names in the same way, so that this one changes no relation.
    pub(crate) fn knows(&self, report: &Report) -> bool {
        self.usages.get(&Usage::of(report)).is_some()
    }

    /// Removes a plain word that is no name. Among servers with names, nobody knows whose line that is.
    fn without_word(&self, usage: Usage) -> Usage {
        if !usage.is_word || self.words_are_names {
            return usage;
        }
        Usage {
            server: None,
            is_word: false,
            writer: if self.has_names { None } else { usage.writer },
            ..usage
        }
    }

    /// The server behind a name that is perhaps a writer's.
    fn server(&self, name: Slot) -> Slot {
        match self.writers.get(&name) {
            Some((Writer::Is(server), _)) if !self.misnamed.contains(&name) => *server,
            Some(_) | None => self.aliases.get(&name).copied().unwrap_or(name),
        }
    }

    /// Returns the server that a line is about, the server that wrote it, and the source of the writer's name.
    fn resolve(&self, report: &Report) -> (Option<Slot>, Option<Slot>, Naming) {
        if self.writers.is_empty() && !report.is_word {
            return (report.server, report.server, Naming::Stated);
        }

        let usage = self.without_word(Usage::of(report));
        let subject =
            usage.server.map(|server| self.aliases.get(&server).copied().unwrap_or(server));
        let named = if usage.is_word { Naming::Word } else { Naming::Stated };
        let mut writer = usage.writer.and_then(|writer| self.writers.get(&writer));
        // The transport layer of a single server may name itself differently.
        if writer.is_none()
            && usage.is_only_symptom
            && subject.is_none()
            && self.writers.values().count() == 1
            && usage.writer.is_none_or(|writer| !self.witnesses.contains(&writer))
        {
            writer = self.writers.values().next();
        }

        match writer {
            Some((Writer::Is(own), _)) if subject == Some(*own) => (subject, subject, named),
            Some((Writer::Is(own), true)) => (subject, Some(*own), Naming::File),
            Some((Writer::Is(own), false)) => (subject, Some(*own), Naming::Stated),
            Some((Writer::HasMany, _)) | None => (subject, subject, named),
        }
    }

    /// The server that wrote a line, unless the line only describes another one.
    pub(crate) fn owner(&self, report: &Report) -> Option<Slot> {
        let (subject, own, _) = self.resolve(report);
        own.filter(|own| subject.is_none_or(|subject| subject == *own))
    }

    /// Sets the server of a report, and turns a sentence about another server into what its writer knows.
    /// The report has no server if nobody knows whose it is.
    pub(crate) fn settle(&self, report: &Report) -> (Report, Naming) {
        let (subject, own, naming) = self.resolve(report);
        let mut report = Report { server: own, ..report.clone() };
        report.leader = report.leader.map(|leader| self.server(leader));
        report.peer = report.peer.map(|peer| self.server(peer));
        report.vote = report.vote.map(|vote| vote.map(|vote| self.server(vote)));

        if subject.is_some() && subject != own {
            if report.standing == Some(RoleKind::Leader) {
                report.leader = subject.or(report.leader);
            }
            report.standing = None;
            report.vote = None;
            report.log = None;
            report.commit = Number::default();
            report.applied = Number::default();
            report.basis = Basis::Mention;
            // The writer has not stopped or refused a vote if it says that another server has.
            let is_general = report.origin == Origin::General && report.peer.is_some();
            report.symptom =
                report.symptom.filter(|symptom| *symptom != Symptom::Stop && !is_general);
        }

        // A server that refuses a vote because it is the leader itself states its role.
        if report.symptom == Some(Symptom::RejectedLeader) && own.is_some() && report.leader == own
        {
            // The term in such a line may be the candidate's.
            report.standing = Some(RoleKind::Leader);
            report.term = Number::default();
            report.basis = Basis::State;
        }
        (report, naming)
    }

    /// Numbers the servers of these events. `silent` are writers of lines without an event, each with true if
    /// it is a file; they count if their names resemble those of the other servers.
    pub(crate) fn roster(
        &self,
        reader: &Reader,
        events: &[Event],
        silent: &[(Slot, bool)],
    ) -> Result<Roster, Limit> {
        // Each name, with true if it has a line of its own.
        let mut servers: Sorted<Slot, bool> = Sorted::new();
        for event in events {
            let report = &reader.reports[event.place as usize];
            if let Some(server) = event.server.or_else(|| self.resolve(report).1) {
                servers.insert(server, true);
            }
            let ends = reader.messages_of(event.place).iter().flat_map(|message| message.ends());
            for other in report.vote.flatten().map(|vote| self.server(vote)).into_iter().chain(ends)
            {
                if servers.values().nth(MAX_USAGES).is_none() {
                    servers.entry(other, || false);
                }
            }
        }

        let speaking: Vec<Slot> =
            servers.iter().filter(|(_, has_lines)| **has_lines).map(|(name, _)| *name).collect();
        if speaking.len() > Limit::Servers.most() {
            return Err(Limit::Servers);
        }

        let is_alike = |(name, is_file): &&(Slot, bool)| {
            let name = reader.names.get(self.server(*name));
            let is_like = |other: &Slot| {
                reader.parts.is_file(*other) == *is_file
                    && are_alike(name, reader.names.get(*other))
            };
            speaking.iter().any(is_like) && (!is_file || has_digit(name))
        };
        if !self.writers.is_empty() {
            let room = Limit::Servers.most() - speaking.len();
            for (name, _) in silent.iter().filter(is_alike).take(room) {
                servers.insert(self.server(*name), true);
            }
        }

        let servers: Vec<(Slot, bool)> =
            servers.iter().map(|(name, has_lines)| (*name, *has_lines)).collect();
        Ok(Roster::of(&reader.names, &servers))
    }
}

/// The kind of a server's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Address,
    Number,
    Name,
}

impl Kind {
    fn of(name: &str) -> Self {
        let is_address = name.split_once(':').is_some_and(|(_, port)| {
            port.starts_with(|character: char| character.is_ascii_digit())
        });
        match name {
            _ if is_address => Self::Address,
            _ if is_number(name) => Self::Number,
            _ => Self::Name,
        }
    }
}

/// Chooses the server that a writer is. `is_alone` is true if the cluster has no other writer.
fn relation(writer: Slot, subjects: &Subjects, is_alone: bool, names: &Names) -> Writer {
    let same =
        |other: Slot| writer == other || is_same(names.get(writer), names.get(other)) == Some(true);
    let differs = |other: Slot| {
        writer != other && is_same(names.get(writer), names.get(other)) == Some(false)
    };

    match subjects.acting.as_slice() {
        [] => match subjects.described.as_slice() {
            [one] if !differs(*one) => Writer::Is(*one),
            all => match all.iter().find(|other| same(**other)) {
                Some(own) => Writer::Is(*own),
                None if is_alone && all.len() > 1 && !all.iter().any(|other| differs(*other)) => {
                    Writer::HasMany
                }
                None => Writer::Is(writer),
            },
        },
        [one] if is_alone || subjects.is_product || !differs(*one) => Writer::Is(*one),
        [_] => Writer::Is(writer),
        _ if is_alone => Writer::HasMany,
        all => {
            all.iter().find(|other| same(**other)).map_or(Writer::HasMany, |own| Writer::Is(*own))
        }
    }
}

/// True if both names are of one server, as `node1` and `1`; false if they have different numbers, as
/// `node1` and `node3`. None if that cannot be said, as of a machine and an address.
fn is_same(one: &str, other: &str) -> Option<bool> {
    const NOUNS: [&str; 11] =
        ["s", "n", "node", "server", "peer", "replica", "raft", "member", "broker", "id", "voter"];
    let (first, one) = numbered(one);
    let (second, other) = numbered(other);
    let (one, other) = one.zip(other)?;
    let word = |name: &str| name.trim_end_matches(['-', '_', ' ', '#']).to_ascii_lowercase();
    let first = word(first);
    let second = word(second);

    let is_noun = |word: &str| is_one_of(word, &NOUNS);
    let is_bare = first.is_empty() || second.is_empty();
    let comparable = first == second || is_bare || is_noun(&first) && is_noun(&second);
    let is_plain = !has_digit(&first) && !has_digit(&second);
    // A port says nothing about the number in a file's name.
    let is_port = |number: u64| number >= 1_000;
    (comparable && is_plain && is_port(one) == is_port(other)).then_some(one == other)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The servers of lines with these writers and subjects; `is` marks a description.
    fn settled(lines: &[(&str, &str, &str)]) -> Vec<alloc::string::String> {
        let mut reader = Reader::default();
        let mut slot = |name: &str| (!name.is_empty()).then(|| reader.names.slot(name));
        let mut reports: Vec<Report> = Vec::new();
        for (writer, subject, verb) in lines {
            let basis = if *verb == "is" { Basis::Description } else { Basis::Event };
            let (writer, server) = (slot(writer), slot(subject));
            let standing = Some(RoleKind::Leader);
            reports.push(Report { writer, server, basis, standing, ..Report::default() });
        }
        let speakers = Speakers::of(reports.iter(), &reader).expect("few servers");
        reports.iter_mut().for_each(|report| *report = speakers.settle(report).0);
        let name = |slot: Option<Slot>| slot.map_or("?", |slot| reader.names.get(slot));
        let one = |it: &Report| alloc::format!("{} {}", name(it.server), name(it.leader));
        reports.iter().map(one).collect()
    }

    #[test]
    fn a_writer_and_its_only_server_are_one() {
        let lines =
            [("cp-2", "8be2", "became"), ("cp-2", "", "became"), ("cp-1", "3f1a", "became")];
        assert_eq!(settled(&lines), ["8be2 ?", "8be2 ?", "3f1a ?"]);
    }

    #[test]
    fn a_machine_may_have_several_servers() {
        let lines = [("app-1", "1", "became"), ("app-1", "2", "became"), ("app-1", "3", "is")];
        assert_eq!(settled(&lines), ["1 ?", "2 ?", "3 ?"]);
    }

    #[test]
    fn a_server_that_tells_of_another_claims_nothing() {
        let lines = [("node1", "1", "became"), ("node1", "3", "is"), ("node3", "3", "became")];
        assert_eq!(settled(&lines), ["1 ?", "1 3", "3 ?"]);
        assert_eq!(settled(&[("S2", "S1", "is")]), ["S2 S1"]);
    }
}
