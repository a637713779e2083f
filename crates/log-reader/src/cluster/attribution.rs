//! The server that each line is about.
//!
//! A line has up to two names: that of its writer (a machine, a container, a file) and the one in its
//! sentence. They are the same server under two names, or a machine with several servers, or a server
//! that reports on another one. All lines of a cluster together decide which.

use super::line_names::{LineNames, distinct_line_names, relation, resembles_any, words_are_names};
use super::line_names::{Subjects, Writer};
use super::tags::{Evidence, Tags};
use crate::cluster::doubt::Naming;
use crate::cluster::event::Event;
use crate::file::Limit;
use crate::format::symptom::Symptom;
use crate::line::likeness::{are_alike, is_same};
use crate::line::message::Message;
use crate::line::names::{NameId, Names, Roster};
use crate::line::report::{LineKind, Number, Origin, Report};
use crate::line::{Reader, SilentWriter};
use alloc::vec::Vec;
use litemap::LiteMap;
use sim::RoleKind;

/// The most servers that are remembered although they have no line of their own.
const MAX_MENTIONED_SERVERS: usize = 8_192;

/// The servers of one line.
struct Resolved {
    /// The server that the line is about.
    subject: Option<NameId>,
    /// The server that wrote it.
    author: Option<NameId>,
    /// The source of the author's name.
    naming: Naming,
}

/// The rules by which each line of a cluster gets its server.
#[derive(Clone, Debug, Default)]
pub(crate) struct Attribution {
    combinations: LiteMap<LineNames, ()>,
    /// The relation of each writer, and true if it is a file.
    writers: LiteMap<NameId, (Writer, bool)>,
    /// The other names of a server, such as its address.
    aliases: LiteMap<NameId, NameId>,
    /// The files whose names would be those of other servers than their own, as `3.log` with the lines of server 2.
    misnamed: Vec<NameId>,
    /// The other hosts and files, which report only symptoms.
    symptom_writers: Vec<NameId>,
    words_are_names: bool,
    pub(super) tags: Tags,
    /// True if a line names its server with certainty.
    pub(super) has_names: bool,
    /// The number of files and headings that hold one server each.
    pub(crate) files: usize,
    /// True if a server is named after its file, because no line there names it.
    pub(crate) has_file_names: bool,
}

impl Attribution {
    /// Infers from all reports of a cluster which server each writer is, and which names belong to one server.
    pub(crate) fn of<'a>(
        reports: impl Iterator<Item = &'a Report> + Clone,
        reader: &Reader,
    ) -> Result<Self, Limit> {
        let combinations = distinct_line_names(reports.clone())?;
        let has_names =
            combinations.iter().any(|line| line.server.is_some() && !line.is_name_uncertain);
        let tags = Tags::of(&combinations, reports, &reader.names);
        let others: Vec<LineNames> =
            combinations.iter().copied().filter(|line| !tags.has_tag(line)).collect();
        let mut attribution = Self {
            tags,
            combinations: combinations.iter().map(|line| (*line, ())).collect(),
            has_names,
            words_are_names: words_are_names(&others, has_names || reader.sources.has_several()),
            ..Self::default()
        };

        let subjects_by_writer = attribution.subjects_by_writer(&combinations);
        attribution.relate(&subjects_by_writer, reader);
        attribution.find_symptom_writers(reader);
        attribution.link_addresses(reader);
        Ok(attribution)
    }

    /// The servers that each writer's lines are about.
    fn subjects_by_writer(&self, combinations: &[LineNames]) -> LiteMap<NameId, Subjects> {
        // An anonymous symptom makes its writer a server only if the log has no other lines.
        let has_other_lines = combinations.iter().any(|line| !line.is_anonymous_symptom());

        let mut by_writer: LiteMap<NameId, Subjects> = LiteMap::new();
        for line in combinations {
            if line.is_anonymous_symptom() && has_other_lines {
                continue;
            }

            let line = self.without_false_name(*line);
            if let Some(writer) = line.writer {
                by_writer.entry(writer).or_default().add(line);
            }
        }
        by_writer
    }

    /// Decides for each writer whether it is one server or holds the lines of several.
    fn relate(&mut self, subjects_by_writer: &LiteMap<NameId, Subjects>, reader: &Reader) {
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

            let is_file = reader.sources.is_file(writer);
            self.writers.insert(writer, (relation, is_file));

            if is_file && let Writer::Is(server) = relation {
                self.note_file_of_server(writer, server, subjects, names);
            }
        }
    }

    /// Counts a file that holds one server, and notes how the two names are related.
    fn note_file_of_server(
        &mut self,
        file: NameId,
        server: NameId,
        subjects: &Subjects,
        names: &Names,
    ) {
        self.files += 1;

        let is_named_in_lines =
            subjects.acting.contains(&file) || subjects.described.contains(&file);
        if server == file && !is_named_in_lines {
            self.has_file_names = true;
        }

        // `3.log` may hold the lines of server 2.
        let has_other_number = is_same(names.get(file), names.get(server)) == Some(false);
        if has_other_number {
            self.misnamed.push(file);
        }
    }

    /// If only one writer states roles, lists the similar writers that report symptoms alone.
    fn find_symptom_writers(&mut self, reader: &Reader) {
        let mut writers = self.writers.iter();
        let (Some((&only, &(_, is_file))), None) = (writers.next(), writers.next()) else { return };

        for writer in self.combinations.iter().filter_map(|(line, ())| line.writer) {
            let is_same_sort = reader.sources.is_file(writer) == is_file;
            let is_similar = is_file || are_alike(reader.names.get(writer), reader.names.get(only));
            if writer != only && is_same_sort && is_similar {
                self.symptom_writers.push(writer);
            }
        }
    }

    /// Makes each id that a line ties to an address another name of it, unless a server goes by that id.
    fn link_addresses(&mut self, reader: &Reader) {
        for (id, address) in reader.addresses.iter() {
            let mut combinations = self.combinations.iter();
            if !combinations.any(|(line, ())| line.server == Some(*id))
                && self.writers.get(id).is_none()
            {
                self.aliases.insert(*id, self.server(*address));
            }
        }
    }

    /// True if an earlier line used the same names in the same way, so that this one changes no relation.
    pub(crate) fn knows(&self, report: &Report) -> bool {
        self.combinations.get(&LineNames::of(report)).is_some() && !self.tags.is_affected_by(report)
    }

    /// Removes a plain word that has turned out not to be a name. If other lines name their servers, this one is then
    /// attributed to nobody, so its writer is removed too.
    fn without_false_name(&self, line: LineNames) -> LineNames {
        if !line.is_name_uncertain {
            return line;
        }

        if self.tags.has_tag(&line) {
            match self.tags.evidence {
                Evidence::Mention => return LineNames { is_name_uncertain: false, ..line },
                Evidence::Conflict => return line,
                Evidence::None => {}
            }
        } else if self.words_are_names {
            return line;
        }
        LineNames {
            server: None,
            is_name_uncertain: false,
            writer: if self.has_names { None } else { line.writer },
            ..line
        }
    }

    /// The server behind a name that is perhaps a writer's.
    fn server(&self, name: NameId) -> NameId {
        match self.writers.get(&name) {
            Some((Writer::Is(server), _)) if !self.misnamed.contains(&name) => *server,
            Some(_) | None => self.aliases.get(&name).copied().unwrap_or(name),
        }
    }

    /// The servers of a line.
    fn resolve(&self, report: &Report) -> Resolved {
        if self.writers.is_empty() && !report.is_name_uncertain {
            return Resolved {
                subject: report.server,
                author: report.server,
                naming: Naming::Stated,
            };
        }

        let line = self.without_false_name(LineNames::of(report));
        let subject =
            line.server.map(|server| self.aliases.get(&server).copied().unwrap_or(server));
        let subject_naming =
            if line.is_name_uncertain { Naming::PlainWord } else { Naming::Stated };

        let mut writer = line.writer.and_then(|writer| self.writers.get(&writer));
        // The transport layer may log under another name. So a symptom that names no server belongs to the only known
        // writer, unless it comes from a similar host or file.
        if writer.is_none()
            && line.is_only_symptom
            && subject.is_none()
            && self.writers.len() == 1
            && line.writer.is_none_or(|writer| !self.symptom_writers.contains(&writer))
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
    pub(crate) fn owner(&self, report: &Report) -> Option<NameId> {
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
            report.line_kind = LineKind::Mention;

            // The writer has not stopped or refused a vote if it says that another server has.
            let is_free_form_with_peer = report.origin == Origin::FreeForm && report.peer.is_some();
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
            report.line_kind = LineKind::State;
        }
        (report, naming)
    }

    /// Numbers the servers of these events. A silent writer counts as a server too if its name resembles theirs.
    pub(crate) fn roster(
        &self,
        reader: &Reader,
        events: &[Event],
        silent_writers: &[SilentWriter],
    ) -> Result<Roster, Limit> {
        let mut servers = self.mentioned_servers(reader, events);
        let mut with_events = Vec::new();
        for (&name, &has_lines) in servers.iter() {
            if has_lines {
                with_events.push(name);
            }
        }
        let Some(space) = Limit::Servers.max().checked_sub(with_events.len()) else {
            return Err(Limit::Servers);
        };

        // A silent writer has lines of its own, although they yield no event. It can be a server only in a log
        // whose lines are attributed by their writers.
        if !self.writers.is_empty() {
            let similar = silent_writers.iter().filter(|writer| {
                resembles_any(
                    self.server(writer.name),
                    writer.is_named_by_file,
                    &with_events,
                    reader,
                )
            });
            for writer in similar.take(space) {
                let has_lines = true;
                servers.insert(self.server(writer.name), has_lines);
            }
        }

        let servers: Vec<(NameId, bool)> =
            servers.iter().map(|(name, has_lines)| (*name, *has_lines)).collect();
        Ok(Roster::of(&reader.names, &servers))
    }

    /// The servers that these events name, each with true if it has a line of its own. The number of those without one is limited.
    fn mentioned_servers(&self, reader: &Reader, events: &[Event]) -> LiteMap<NameId, bool> {
        let mut servers = LiteMap::new_vec();
        for event in events {
            let report = event.report(&reader.reports);
            if let Some(server) = event.server.or_else(|| self.resolve(report).author) {
                servers.insert(server, true);
            }

            let candidate = report.vote.flatten().map(|vote| self.server(vote));
            let message_ends =
                reader.messages_of(event.report_index).iter().flat_map(Message::ends);
            for other in candidate.into_iter().chain(message_ends) {
                let is_full = servers.len() > MAX_MENTIONED_SERVERS;
                if !is_full && servers.get(&other).is_none() {
                    servers.insert(other, false);
                }
            }
        }
        servers
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The servers of lines with these writers and subjects; `is` marks a description.
    fn settled(combinations: &[(&str, &str, &str)]) -> Vec<alloc::string::String> {
        let mut reader = Reader::default();
        let mut name_id = |name: &str| (!name.is_empty()).then(|| reader.names.intern(name));
        let mut reports: Vec<Report> = Vec::new();
        for (writer, subject, verb) in combinations {
            let line_kind = if *verb == "is" { LineKind::Description } else { LineKind::Event };
            let (writer, server) = (name_id(writer), name_id(subject));
            let role = Some(RoleKind::Leader);
            reports.push(Report { writer, server, line_kind, role, ..Report::default() });
        }
        let attribution = Attribution::of(reports.iter(), &reader).expect("few servers");
        reports.iter_mut().for_each(|report| *report = attribution.attribute(report).0);
        let name =
            |name_id: Option<NameId>| name_id.map_or("?", |name_id| reader.names.get(name_id));
        let one = |it: &Report| alloc::format!("{} {}", name(it.server), name(it.leader));
        reports.iter().map(one).collect()
    }

    #[test]
    fn a_writer_and_its_only_server_are_one() {
        let combinations =
            [("cp-2", "8be2", "became"), ("cp-2", "", "became"), ("cp-1", "3f1a", "became")];
        assert_eq!(settled(&combinations), ["8be2 ?", "8be2 ?", "3f1a ?"]);
    }

    #[test]
    fn a_machine_may_have_several_servers() {
        let combinations =
            [("app-1", "1", "became"), ("app-1", "2", "became"), ("app-1", "3", "is")];
        assert_eq!(settled(&combinations), ["1 ?", "2 ?", "3 ?"]);
    }

    #[test]
    fn a_server_that_tells_of_another_claims_nothing() {
        let combinations =
            [("node1", "1", "became"), ("node1", "3", "is"), ("node3", "3", "became")];
        assert_eq!(settled(&combinations), ["1 ?", "1 3", "3 ?"]);
        assert_eq!(settled(&[("S2", "S1", "is")]), ["S2 S1"]);
    }
}
