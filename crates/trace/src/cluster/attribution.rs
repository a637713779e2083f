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
use crate::line::likeness::{NameKind, are_alike, is_same};
use crate::line::message::Message;
use crate::line::names::{Names, Roster, Slot};
use crate::line::report::{Basis, Number, Origin, Report};
use crate::text::words::has_digit;
use alloc::vec::Vec;
use sim::{RoleKind, Sorted};

/// The names in a line, and how it uses them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Usage {
    writer: Option<Slot>,
    /// The server that the sentence is about.
    server: Option<Slot>,
    /// True if that name is a plain word, and so perhaps no name.
    is_word: bool,
    /// True if the line describes the server (`S1 is leader`), and reports no action of it.
    is_description: bool,
    /// True if the line reports a symptom, and no state.
    is_only_symptom: bool,
    /// True if the line has the format of a known product.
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

    /// True if the line has only a symptom, and names no server.
    const fn is_anonymous_symptom(self) -> bool {
        self.is_only_symptom && self.server.is_none()
    }
}

/// The most different usages in a cluster. More need more servers than are allowed.
const MAX_USAGES: usize = 8_192;

/// The different usages in these reports, in the order of their appearance.
fn distinct_usages<'a>(reports: impl Iterator<Item = &'a Report>) -> Result<Vec<Usage>, Limit> {
    /// The most usages for which comparing them all is faster than a search. A small cluster has no more.
    const MAX_SCANNED: usize = 8;

    let mut usages = Vec::new();
    let mut seen = Sorted::new();
    for usage in reports.map(Usage::of) {
        if usages.len() <= MAX_SCANNED && usages.contains(&usage) {
            continue;
        }

        let is_new = seen.insert(usage, ()).is_none();
        if is_new {
            usages.push(usage);
        }
        if usages.len() > MAX_USAGES {
            return Err(Limit::Servers);
        }
    }
    Ok(usages)
}

/// True if plain words are names: they differ within a file and between files, or nothing else can name a
/// server, not even a file.
fn words_are_names(usages: &[Usage], has_names: bool) -> bool {
    /// The most plain words that are compared. A cluster has fewer servers.
    const MAX_WORDS: usize = 64;
    let words: Vec<&Usage> = usages.iter().filter(|usage| usage.is_word).take(MAX_WORDS).collect();
    let Some(first) = words.first() else { return true };

    let words_differ = words.iter().any(|usage| usage.server != first.server);
    let writers_share_word = words.iter().any(|one| {
        words.iter().any(|other| other.server == one.server && other.writer != one.writer)
    });
    !writers_share_word && (words_differ || !has_names)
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

impl Subjects {
    fn add(&mut self, usage: Usage) {
        let Some(server) = usage.server else { return };
        self.is_product |= usage.is_product;

        let servers = if usage.is_description { &mut self.described } else { &mut self.acting };
        if !servers.contains(&server) {
            servers.push(server);
        }
    }

    /// True if the acting servers are several names of one. It may have an address, a number and a name, but only
    /// one of each.
    fn are_names_of_one_server(&self, names: &Names) -> bool {
        let mut kinds = Vec::new();
        for server in &self.acting {
            let kind = NameKind::of(names.get(*server));
            if kinds.contains(&kind) {
                return false;
            }
            kinds.push(kind);
        }
        kinds.len() > 1
    }
}

/// The servers of one line.
struct Resolved {
    /// The server that the line is about.
    subject: Option<Slot>,
    /// The server that wrote it.
    author: Option<Slot>,
    /// The source of the author's name.
    naming: Naming,
}

/// The relation of a writer to the servers that it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Writer {
    /// The writer is this server.
    Is(Slot),
    /// The writer holds the lines of several servers.
    HasMany,
}

/// The rules by which each line of a cluster gets its server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Attribution {
    usages: Sorted<Usage, ()>,
    /// The relation of each writer, and true if it is a file.
    writers: Sorted<Slot, (Writer, bool)>,
    /// The other names of a server, such as its address.
    aliases: Sorted<Slot, Slot>,
    /// The files whose names would be those of other servers than their own, as `3.log` with the lines of server 2.
    misnamed: Vec<Slot>,
    /// The other hosts and files, which report only symptoms.
    symptom_writers: Vec<Slot>,
    words_are_names: bool,
    /// True if a line names its server with certainty.
    has_names: bool,
    /// The number of files and headings that hold one server each.
    pub(crate) files: usize,
    /// True if a server is named after its file, because no line there names it.
    pub(crate) has_file_names: bool,
}

impl Attribution {
    /// Infers from all reports of a cluster which server each writer is, and which names belong to one server.
    pub(crate) fn of<'a>(
        reports: impl Iterator<Item = &'a Report>,
        reader: &Reader,
    ) -> Result<Self, Limit> {
        let usages = distinct_usages(reports)?;
        let has_names = usages.iter().any(|usage| usage.server.is_some() && !usage.is_word);
        let mut attribution = Self {
            usages: usages.iter().map(|usage| (*usage, ())).collect(),
            has_names,
            words_are_names: words_are_names(&usages, has_names || reader.parts.has_several()),
            ..Self::default()
        };

        let subjects_by_writer = attribution.subjects_by_writer(&usages);
        attribution.relate(&subjects_by_writer, reader);
        attribution.find_symptom_writers(reader);
        attribution.link_addresses(reader);
        Ok(attribution)
    }

    /// The servers that each writer's lines are about.
    fn subjects_by_writer(&self, usages: &[Usage]) -> Sorted<Slot, Subjects> {
        // An anonymous symptom makes its writer a server only if the log has no other lines.
        let has_other_lines = usages.iter().any(|usage| !usage.is_anonymous_symptom());

        let mut by_writer = Sorted::new();
        for usage in usages {
            if usage.is_anonymous_symptom() && has_other_lines {
                continue;
            }

            let usage = self.without_word(*usage);
            if let Some(writer) = usage.writer {
                by_writer.entry(writer, Subjects::default).add(usage);
            }
        }
        by_writer
    }

    /// Decides for each writer whether it is one server or holds the lines of several.
    fn relate(&mut self, subjects_by_writer: &Sorted<Slot, Subjects>, reader: &Reader) {
        let names = &reader.names;
        let is_only_writer = subjects_by_writer.len() == 1;

        for (&writer, subjects) in subjects_by_writer.iter() {
            let relation = if subjects.are_names_of_one_server(names) {
                let server = subjects.acting[0];
                for alias in &subjects.acting {
                    self.aliases.insert(*alias, server);
                }
                Writer::Is(server)
            } else {
                relation(writer, subjects, is_only_writer, names)
            };

            let is_file = reader.parts.is_file(writer);
            self.writers.insert(writer, (relation, is_file));

            if is_file && let Writer::Is(server) = relation {
                self.files += 1;
                let is_named_in_lines =
                    subjects.acting.contains(&writer) || subjects.described.contains(&writer);
                self.has_file_names |= server == writer && !is_named_in_lines;

                let has_other_number = is_same(names.get(writer), names.get(server)) == Some(false);
                if has_other_number {
                    self.misnamed.push(writer);
                }
            }
        }
    }

    /// If only one writer states roles, lists the similar writers that report symptoms alone.
    fn find_symptom_writers(&mut self, reader: &Reader) {
        let mut writers = self.writers.iter();
        let (Some((&only, &(_, is_file))), None) = (writers.next(), writers.next()) else { return };

        for writer in self.usages.iter().filter_map(|(usage, ())| usage.writer) {
            let is_same_sort = reader.parts.is_file(writer) == is_file;
            let is_similar = is_file || are_alike(reader.names.get(writer), reader.names.get(only));
            if writer != only && is_same_sort && is_similar {
                self.symptom_writers.push(writer);
            }
        }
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

    /// The servers of a line.
    fn resolve(&self, report: &Report) -> Resolved {
        if self.writers.is_empty() && !report.is_word {
            return Resolved {
                subject: report.server,
                author: report.server,
                naming: Naming::Stated,
            };
        }

        let usage = self.without_word(Usage::of(report));
        let subject =
            usage.server.map(|server| self.aliases.get(&server).copied().unwrap_or(server));
        let subject_naming = if usage.is_word { Naming::Word } else { Naming::Stated };

        let mut writer = usage.writer.and_then(|writer| self.writers.get(&writer));
        // The transport layer may log under another name. So a symptom that names no server belongs to the only known
        // writer, unless it comes from a similar host or file.
        if writer.is_none()
            && usage.is_only_symptom
            && subject.is_none()
            && self.writers.len() == 1
            && usage.writer.is_none_or(|writer| !self.symptom_writers.contains(&writer))
        {
            writer = self.writers.values().next();
        }

        match writer {
            Some(&(Writer::Is(author), is_file)) if subject != Some(author) => {
                let naming = if is_file { Naming::File } else { Naming::Stated };
                Resolved { subject, author: Some(author), naming }
            }
            Some(_) | None => Resolved { subject, author: subject, naming: subject_naming },
        }
    }

    /// The server that wrote a line, unless the line only describes another one.
    pub(crate) fn owner(&self, report: &Report) -> Option<Slot> {
        let Resolved { subject, author, .. } = self.resolve(report);
        if subject.is_none() || subject == author { author } else { None }
    }

    /// Sets the server of a report, and turns a sentence about another server into what its writer knows.
    /// The report has no server if nobody knows whose it is.
    pub(crate) fn attribute(&self, report: &Report) -> (Report, Naming) {
        let Resolved { subject, author, naming } = self.resolve(report);
        let mut report = Report { server: author, ..report.clone() };
        report.leader = report.leader.map(|leader| self.server(leader));
        report.peer = report.peer.map(|peer| self.server(peer));
        report.vote = report.vote.map(|vote| vote.map(|vote| self.server(vote)));

        // A line about another server must not change its author's role, vote, log or indexes.
        if subject.is_some() && subject != author {
            if report.role == Some(RoleKind::Leader) {
                report.leader = subject.or(report.leader);
            }
            report.role = None;
            report.vote = None;
            report.log = None;
            report.commit = Number::default();
            report.applied = Number::default();
            report.basis = Basis::Mention;

            // The writer has not stopped or refused a vote if it says that another server has.
            let is_free_form_with_peer = report.origin == Origin::General && report.peer.is_some();
            if is_free_form_with_peer || report.symptom == Some(Symptom::Stop) {
                report.symptom = None;
            }
        }

        // A server that refuses a vote because it is the leader itself states its role.
        if report.symptom == Some(Symptom::RejectedLeader)
            && author.is_some()
            && report.leader == author
        {
            // The term in such a line may be the candidate's.
            report.role = Some(RoleKind::Leader);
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
        let mut servers = self.mentioned_servers(reader, events);
        let speaking: Vec<Slot> =
            servers.iter().filter(|(_, has_lines)| **has_lines).map(|(name, _)| *name).collect();
        let Some(room) = Limit::Servers.most().checked_sub(speaking.len()) else {
            return Err(Limit::Servers);
        };

        if !self.writers.is_empty() {
            let candidates = silent.iter().map(|&(writer, is_file)| (self.server(writer), is_file));
            let similar = candidates
                .filter(|&(server, is_file)| resembles_any(server, is_file, &speaking, reader));
            for (server, _) in similar.take(room) {
                servers.insert(server, true);
            }
        }

        let servers: Vec<(Slot, bool)> =
            servers.iter().map(|(name, has_lines)| (*name, *has_lines)).collect();
        Ok(Roster::of(&reader.names, &servers))
    }

    /// The servers that these events name, each with true if it has a line of its own. Those without one are limited.
    fn mentioned_servers(&self, reader: &Reader, events: &[Event]) -> Sorted<Slot, bool> {
        let mut servers = Sorted::new();
        for event in events {
            let report = event.report(&reader.reports);
            if let Some(server) = event.server.or_else(|| self.resolve(report).author) {
                servers.insert(server, true);
            }

            let candidate = report.vote.flatten().map(|vote| self.server(vote));
            let message_ends =
                reader.messages_of(event.report_index).iter().flat_map(Message::ends);
            for other in candidate.into_iter().chain(message_ends) {
                let is_full = servers.len() > MAX_USAGES;
                if !is_full && servers.get(&other).is_none() {
                    servers.insert(other, false);
                }
            }
        }
        servers
    }
}

/// True if a name has the form of one of these servers, and both or neither are files. A file also needs a number.
fn resembles_any(server: Slot, is_file: bool, others: &[Slot], reader: &Reader) -> bool {
    let name = reader.names.get(server);
    if is_file && !has_digit(name) {
        return false;
    }
    others.iter().any(|&other| {
        reader.parts.is_file(other) == is_file && are_alike(name, reader.names.get(other))
    })
}

/// Chooses the server that a writer is. `is_alone` is true if the cluster has no other writer.
fn relation(writer: Slot, subjects: &Subjects, is_alone: bool, names: &Names) -> Writer {
    // None means that the names cannot be compared, so the writer may still be that server.
    let compare = |server: Slot| {
        if server == writer { Some(true) } else { is_same(names.get(writer), names.get(server)) }
    };

    // Of the servers that a writer describes, it is the only one or the one with its name.
    if subjects.acting.is_empty() {
        let described = &subjects.described;
        let may_be_any = described.iter().all(|server| compare(*server) != Some(false));
        return match described.iter().find(|server| compare(**server) == Some(true)) {
            Some(namesake) => Writer::Is(*namesake),
            None if may_be_any && described.len() == 1 => Writer::Is(described[0]),
            None if may_be_any && described.len() > 1 && is_alone => Writer::HasMany,
            None => Writer::Is(writer),
        };
    }

    // The only acting server is the writer, unless their numbers show otherwise in a log with several writers.
    if let [server] = subjects.acting[..] {
        let is_that_server = is_alone || subjects.is_product || compare(server) != Some(false);
        return Writer::Is(if is_that_server { server } else { writer });
    }

    // Of several acting servers, the writer is the one with its name. Otherwise it holds them all.
    match subjects.acting.iter().find(|server| compare(**server) == Some(true)) {
        Some(namesake) if !is_alone => Writer::Is(*namesake),
        Some(_) | None => Writer::HasMany,
    }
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
            let role = Some(RoleKind::Leader);
            reports.push(Report { writer, server, basis, role, ..Report::default() });
        }
        let attribution = Attribution::of(reports.iter(), &reader).expect("few servers");
        reports.iter_mut().for_each(|report| *report = attribution.attribute(report).0);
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
