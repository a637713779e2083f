//! Divides a log into files, consecutive tests, and the Raft groups of one process.

use crate::line::names::{NameId, Names};
use crate::line::report::{Number, Report};
use crate::text::heading::Heading;
use crate::text::stamp::Timestamp;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The files, tests and groups seen so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sources {
    /// The state of each file. Files are parsed independently, so their lines can arrive in any order.
    cursors: Vec<Cursor>,
    /// The file that is being read.
    source: usize,
    /// The use of each name, indexed by its id.
    uses: Vec<NameUses>,
    /// The name of each test. Test 0 is for lines before any heading.
    tests: Vec<Option<NameId>>,
    /// The clusters, by their numbers.
    clusters: Vec<Cluster>,
    numbers: LiteMap<(u32, Option<NameId>), u32>,
    /// The index of the report at which each test after the first begins.
    boundaries: Vec<usize>,
    /// True if the log was exported from several files, of which it may have only one.
    pub(crate) has_omitted_files: bool,
}

/// The parser's state in one file.
#[derive(Clone, Debug)]
pub(crate) struct Cursor {
    /// The name that all rotations of the file share.
    stream: NameId,
    /// The file or the server that the last heading names.
    writer: NameId,
    test: u32,
    /// The last line that was read.
    pub(crate) above: Option<LineContext>,
    /// True if the file was truncated since its last report.
    pub(crate) is_reset: bool,
    start: FileStart,
}

/// The first thing of note in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileStart {
    Nothing,
    /// A heading that names a file or a server.
    Heading,
    Report,
}

impl Cursor {
    pub(crate) fn start_with(&mut self, start: FileStart) {
        if self.start == FileStart::Nothing {
            self.start = start;
        }
    }
}

/// The facts of a line that also hold for indented lines below it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct LineContext {
    pub(crate) stamp: Option<Timestamp>,
    pub(crate) group: Option<NameId>,
    pub(crate) term: Number,
    /// The server whose term that is.
    pub(crate) server: Option<NameId>,
}

impl LineContext {
    /// The term of an indented line, and the server whose term it is. A log with a column for each server is
    /// indented too, so a line that names a server never takes the term of a line that names one.
    pub(crate) fn term_of(
        &self,
        stated: Number,
        server: Option<NameId>,
    ) -> (Number, Option<NameId>) {
        let is_own_line = server.is_some() && self.server.is_some();
        if stated.term().is_some() || is_own_line {
            (stated, server)
        } else {
            (stated.or(self.term), self.server)
        }
    }
}

/// The uses of a name.
#[derive(Clone, Copy, Debug, Default)]
struct NameUses {
    is_file: bool,
    is_prefix: bool,
    /// The last test of this name, or 0.
    test: u32,
}

/// Identifies a cluster: one Raft group in one test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub(crate) test: u32,
    pub(crate) group: Option<NameId>,
}

/// The name of a server that no line names, in a file without a name.
const NAMELESS: &str = "this server";
/// The maximum distance, in reports, between a heading and the real start of its test.
const MAX_HEADING_OFFSET: usize = 64;

impl Sources {
    /// Adds a file whose server has this name.
    pub(crate) fn add(&mut self, names: &mut Names, label: &str) {
        let stream = names.intern(if matches!(label, "" | "-") { NAMELESS } else { label });
        self.uses_mut(stream).is_file = true;
        self.cursors.push(Cursor {
            stream,
            writer: stream,
            test: 0,
            above: None,
            is_reset: false,
            start: FileStart::Nothing,
        });
    }

    /// Continues with the file at this position.
    pub(crate) fn select(&mut self, source: usize) {
        self.source = source;
    }

    pub(crate) fn source(&self) -> u32 {
        self.source as u32
    }

    pub(crate) fn current(&mut self) -> &mut Cursor {
        &mut self.cursors[self.source]
    }

    /// The name that all rotations of this file share.
    pub(crate) fn stream(&self, source: u32) -> NameId {
        self.cursors[source as usize].stream
    }

    /// True if the log has several files or headings.
    pub(crate) fn has_several(&self) -> bool {
        self.cursors.len() > 1 || self.has_omitted_files
    }

    pub(crate) fn source_count(&self) -> usize {
        self.cursors.len()
    }

    /// The server that writes lines without a name.
    pub(crate) fn writer(&self) -> Option<NameId> {
        self.cursors.get(self.source).map(|cursor| cursor.writer)
    }

    fn uses_mut(&mut self, name: NameId) -> &mut NameUses {
        if self.uses.len() <= name.index() {
            self.uses.resize(name.index() + 1, NameUses::default());
        }
        &mut self.uses[name.index()]
    }

    /// True if the name is that of a file or of a heading.
    pub(crate) fn is_file(&self, name: NameId) -> bool {
        self.uses.get(name.index()).is_some_and(|uses| uses.is_file)
    }

    /// True if lines begin with this name, as `alpha1  | …` does.
    pub(crate) fn is_prefix(&self, name: NameId) -> bool {
        self.uses.get(name.index()).is_some_and(|uses| uses.is_prefix)
    }

    /// Remembers a name with which a line begins.
    pub(crate) fn add_prefix(&mut self, name: NameId) {
        self.uses_mut(name).is_prefix = true;
    }

    /// Applies a heading. `reports` is the number of reports before it.
    pub(crate) fn apply_heading(
        &mut self,
        heading: Heading<'_>,
        names: &mut Names,
        reports: usize,
    ) {
        match heading {
            Heading::Server(_) if self.current().start == FileStart::Report => {}
            Heading::File(name) | Heading::Server(name) => {
                let name = names.intern(name);
                self.current().start_with(FileStart::Heading);
                self.current().writer = name;
                self.uses_mut(name).is_file = true;
            }
            Heading::Test(name) => self.begin_test(Some(names.intern(name)), reports),
            Heading::End(name) => {
                let test = self.current().test as usize;
                if self.tests.len() <= test {
                    self.tests.push(None);
                }
                let name = if name.is_empty() { None } else { Some(names.intern(name)) };
                self.tests[test] = self.tests[test].or(name);
                self.begin_test(None, reports);
            }
            Heading::Resumed(name) => {
                let known = self.uses_mut(names.intern(name)).test;
                if known > 0 {
                    self.current().test = known;
                }
            }
        }
    }

    /// Begins a test after so many reports. Adjacent headings share one test, unless both have a name.
    fn begin_test(&mut self, name: Option<NameId>, report_count: usize) {
        // Test 0 is reserved for the lines before any heading.
        if self.tests.is_empty() {
            self.tests.push(None);
        }

        // Parallel Go tests print all their headings first, so a named test keeps its number.
        let follows_heading = self.boundaries.last() == Some(&report_count);
        let is_second_name = name.is_some() && self.tests.last().is_some_and(Option::is_some);
        if !follows_heading || is_second_name {
            self.tests.push(None);
        }
        if !follows_heading {
            self.boundaries.push(report_count);
        }

        let test = self.tests.len() - 1;
        self.current().test = test as u32;
        self.tests[test] = name.or(self.tests[test]);
        if let Some(name) = name {
            self.uses_mut(name).test = test as u32;
        }
    }

    /// The number of the cluster of this group, in the present test.
    pub(crate) fn cluster(&mut self, group: Option<NameId>) -> u32 {
        let test = self.current().test;
        self.number(Cluster { test, group })
    }

    /// The number of a cluster, which is added if it is new.
    fn number(&mut self, cluster: Cluster) -> u32 {
        *self.numbers.entry((cluster.test, cluster.group)).or_insert_with(|| {
            self.clusters.push(cluster);
            self.clusters.len() as u32 - 1
        })
    }

    pub(crate) fn clusters(&self) -> &[Cluster] {
        &self.clusters
    }

    /// The name of a cluster: its group's, or that of its test.
    pub(crate) fn name(&self, cluster: Cluster) -> Option<NameId> {
        cluster.group.or(self.tests.get(cluster.test as usize).copied().flatten())
    }

    /// Returns the cluster of each report. A clock that counts from the start of a test corrects a heading
    /// that came too late, too early or not at all; that may add clusters.
    pub(crate) fn assign(&mut self, reports: &[Report]) -> Vec<u32> {
        let mut assigned: Vec<u32> = reports.iter().map(|report| report.cluster).collect();
        let boundaries = core::mem::take(&mut self.boundaries);
        // Without tests, a clock that resets belongs to a restarted server.
        if boundaries.is_empty() {
            return assigned;
        }

        let resets = clock_resets(reports);
        self.move_boundaries(&mut assigned, &boundaries, &resets);
        self.add_missing_tests(&mut assigned, &boundaries, &resets);
        assigned
    }

    /// Moves the start of each test to a clock reset, if the two are each other's nearest.
    fn move_boundaries(&mut self, assigned: &mut [u32], boundaries: &[usize], resets: &[usize]) {
        for &boundary in boundaries {
            let Some(reset) = nearest(resets, boundary) else { continue };
            if nearest(boundaries, reset) != Some(boundary) {
                continue;
            }

            // The reports between the two belong to the test on the other side of the heading.
            let neighbour = if reset < boundary { boundary } else { boundary.saturating_sub(1) };
            let Some(&cluster) = assigned.get(neighbour) else { continue };
            let test = self.clusters[cluster as usize].test;
            self.set_test(&mut assigned[reset.min(boundary)..reset.max(boundary)], test);
        }
    }

    /// Starts a test without a name at each clock reset that has no heading nearby.
    fn add_missing_tests(&mut self, assigned: &mut [u32], boundaries: &[usize], resets: &[usize]) {
        for (index, &reset) in resets.iter().enumerate() {
            if nearest(boundaries, reset).is_some() {
                continue;
            }

            let next_heading =
                boundaries.get(boundaries.partition_point(|boundary| *boundary <= reset));
            let next = next_heading.into_iter().chain(resets.get(index + 1)).copied().min();
            let end = next.unwrap_or(assigned.len());

            let test = self.tests.len() as u32;
            self.tests.push(None);
            self.set_test(&mut assigned[reset..end], test);
        }
    }

    /// Moves reports to another test.
    fn set_test(&mut self, clusters: &mut [u32], test: u32) {
        for cluster in clusters {
            let group = self.clusters[*cluster as usize].group;
            *cluster = self.number(Cluster { test, group });
        }
    }
}

/// The indexes of the reports at which a numeric timestamp starts again within its file.
fn clock_resets(reports: &[Report]) -> Vec<usize> {
    let mut resets = Vec::new();
    for (index, pair) in (1..).zip(reports.windows(2)) {
        if pair[0].source == pair[1].source
            && let Some(Timestamp::Number(before)) = pair[0].stamp
            && let Some(Timestamp::Number(after)) = pair[1].stamp
            && after.is_far_below(before)
        {
            resets.push(index);
        }
    }
    resets
}

/// The closest of these ascending indexes to `target`, if it is within `MAX_HEADING_OFFSET`.
fn nearest(indexes: &[usize], target: usize) -> Option<usize> {
    let after = indexes.partition_point(|index| *index < target);
    let neighbours = &indexes[after.saturating_sub(1)..indexes.len().min(after + 1)];

    let closest = neighbours.iter().copied().min_by_key(|index| index.abs_diff(target))?;
    if closest.abs_diff(target) < MAX_HEADING_OFFSET { Some(closest) } else { None }
}
