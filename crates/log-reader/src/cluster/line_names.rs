//! The names that a line has for its writer and its server, and how two names are related.

use crate::file::Limit;
use crate::line::Reader;
use crate::line::likeness::{NameKind, are_alike, is_same};
use crate::line::names::{NameId, Names};
use crate::line::report::{LineKind, Origin, Report};
use crate::text::words::has_digit;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The names in a line, and how it uses them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LineNames {
    pub(super) writer: Option<NameId>,
    /// The server that the sentence is about.
    pub(super) server: Option<NameId>,
    /// True if that name is a plain word, and so perhaps no name.
    pub(super) is_name_uncertain: bool,
    /// True if the line describes the server (`S1 is leader`), and reports no action of it.
    pub(super) is_description: bool,
    /// True if the line reports a symptom, and no state.
    pub(super) is_only_symptom: bool,
    /// True if the line has the format of a known product.
    pub(super) is_product: bool,
}

impl LineNames {
    pub(super) fn of(report: &Report) -> Self {
        let Report { writer, server, is_name_uncertain, .. } = *report;
        let is_description = report.line_kind == LineKind::Description;
        Self {
            writer,
            server,
            is_name_uncertain,
            is_description,
            is_only_symptom: report.is_only_symptom(),
            is_product: report.origin == Origin::Product,
        }
    }

    /// True if the line has only a symptom, and names no server.
    pub(super) const fn is_anonymous_symptom(self) -> bool {
        self.is_only_symptom && self.server.is_none()
    }
}

/// The most combinations of names in a cluster. More need more servers than are allowed.
const MAX_COMBINATIONS: usize = 8_192;

/// The different combinations of names in these reports, in the order of their appearance.
pub(super) fn distinct_line_names<'a>(
    reports: impl Iterator<Item = &'a Report>,
) -> Result<Vec<LineNames>, Limit> {
    /// The most combinations for which comparing them all is faster than a search. A small cluster has no more.
    const MAX_SCANNED: usize = 8;

    let mut combinations = Vec::new();
    let mut seen = LiteMap::new_vec();
    for line in reports.map(LineNames::of) {
        if combinations.len() <= MAX_SCANNED && combinations.contains(&line) {
            continue;
        }

        let is_new = seen.insert(line, ()).is_none();
        if is_new {
            combinations.push(line);
        }
        if combinations.len() > MAX_COMBINATIONS {
            return Err(Limit::Servers);
        }
    }
    Ok(combinations)
}

/// True if plain words are names: they differ within a file and between files, or nothing else can name a
/// server, not even a file.
pub(super) fn words_are_names(combinations: &[LineNames], has_names: bool) -> bool {
    /// The most plain words that are compared. A cluster has fewer servers.
    const MAX_WORDS: usize = 64;
    let words: Vec<&LineNames> =
        combinations.iter().filter(|line| line.is_name_uncertain).take(MAX_WORDS).collect();
    let Some(first) = words.first() else { return true };

    let words_differ = words.iter().any(|line| line.server != first.server);
    let writers_share_word = words.iter().any(|one| {
        words.iter().any(|other| other.server == one.server && other.writer != one.writer)
    });
    !writers_share_word && (words_differ || !has_names)
}

/// True if a name has the form of one of these servers, and both or neither are files. A file also needs a number.
pub(super) fn resembles_any(
    server: NameId,
    is_file: bool,
    others: &[NameId],
    reader: &Reader,
) -> bool {
    let name = reader.names.get(server);
    if is_file && !has_digit(name) {
        return false;
    }
    others.iter().any(|&other| {
        reader.sources.is_file(other) == is_file && are_alike(name, reader.names.get(other))
    })
}

/// Chooses the server that a writer is. `is_alone` is true if the cluster has no other writer.
pub(super) fn relation(
    writer: NameId,
    subjects: &Subjects,
    is_alone: bool,
    names: &Names,
) -> Writer {
    // None means that the names cannot be compared, so the writer may still be that server.
    let compare = |server: NameId| {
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

    // The only acting server is the writer, unless their numbers differ, the log has other writers, and no product
    // names the server.
    if let [server] = subjects.acting[..] {
        let is_that_server = is_alone || subjects.is_product || compare(server) != Some(false);
        return Writer::Is(if is_that_server { server } else { writer });
    }

    // Of several acting servers, the writer is the one with its name. A log's only writer holds them all.
    match subjects.acting.iter().find(|server| compare(**server) == Some(true)) {
        Some(namesake) if !is_alone => Writer::Is(*namesake),
        Some(_) | None => Writer::HasMany,
    }
}

/// The servers that a writer's sentences are about.
#[derive(Clone, Debug, Default)]
pub(super) struct Subjects {
    /// The servers whose actions it reports.
    pub(super) acting: Vec<NameId>,
    /// The servers that it only describes.
    pub(super) described: Vec<NameId>,
    /// True if a known product names the acting server. Its ids need not resemble the names of the files.
    is_product: bool,
}

impl Subjects {
    pub(super) fn add(&mut self, line: LineNames) {
        let Some(server) = line.server else { return };
        self.is_product |= line.is_product;

        let servers = if line.is_description { &mut self.described } else { &mut self.acting };
        if !servers.contains(&server) {
            servers.push(server);
        }
    }

    /// True if the acting servers are several names of one. It may have an address, a number and a name, but only
    /// one of each.
    pub(super) fn are_names_of_one_server(&self, names: &Names) -> bool {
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

/// The relation of a writer to the servers that it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Writer {
    /// The writer is this server.
    Is(NameId),
    /// The writer holds the lines of several servers.
    HasMany,
}
