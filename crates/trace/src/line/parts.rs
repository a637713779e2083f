//! The parts of a log: its files, tests that ran one after the other, and groups that one process serves.

use crate::line::names::{Names, Slot};
use crate::line::report::{Number, Report};
use crate::text::heading::Heading;
use crate::text::stamp::Written;
use alloc::vec::Vec;
use sim::Sorted;

/// The parts of a log, while it is read.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parts {
    /// The state of each file. Files are parsed independently, so their lines can arrive in any order.
    cursors: Vec<Cursor>,
    source: usize,
    /// The kinds of each name, by its place.
    kinds: Vec<Kinds>,
    /// The name of each test. Test 0 is for lines before any heading.
    tests: Vec<Option<Slot>>,
    /// The clusters, by their numbers.
    clusters: Vec<Cluster>,
    numbers: Sorted<(u32, Option<Slot>), u32>,
    /// The first report of each test but the first.
    borders: Vec<usize>,
}

/// The parser's state in one file.
#[derive(Clone, Debug)]
pub(crate) struct Cursor {
    /// The name that all rotations of the file share.
    stream: Slot,
    /// The file or the server that the last heading names.
    writer: Slot,
    test: u32,
    /// The last line that was read.
    pub(crate) above: Option<Above>,
    /// True if the file was truncated since its last report.
    pub(crate) is_reset: bool,
}

/// The facts of a line that also hold for indented lines below it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Above {
    pub(crate) stamp: Option<Written>,
    pub(crate) group: Option<Slot>,
    pub(crate) term: Number,
    /// The server whose term that is.
    pub(crate) server: Option<Slot>,
}

impl Above {
    /// The term of an indented line, and the server whose term it is. A log with a column for each server is
    /// indented too, so a line that names a server never takes the term of a line that names one.
    pub(crate) fn term_of(&self, stated: Number, server: Option<Slot>) -> (Number, Option<Slot>) {
        let is_own_line = server.is_some() && self.server.is_some();
        if stated.term().is_some() || is_own_line {
            (stated, server)
        } else {
            (stated.or(self.term), self.server)
        }
    }
}

#[derive(Clone, Copy, Debug, Default)]
struct Kinds {
    is_file: bool,
    is_prefix: bool,
    /// The last test of this name, or 0.
    test: u32,
}

/// A cluster of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub(crate) test: u32,
    pub(crate) group: Option<Slot>,
}

/// The name of a server that no line names, in a file without a name.
const NAMELESS: &str = "this server";
/// The most reports by which a heading may come too late or too early.
const LATE: usize = 64;

impl Parts {
    /// Adds a file whose server has this name.
    pub(crate) fn add(&mut self, names: &mut Names, label: &str) {
        let stream = names.slot(if matches!(label, "" | "-") { NAMELESS } else { label });
        self.kinds_mut(stream).is_file = true;
        self.cursors.push(Cursor { stream, writer: stream, test: 0, above: None, is_reset: false });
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
    pub(crate) fn stream(&self, source: u32) -> Slot {
        self.cursors[source as usize].stream
    }

    /// True if the log has several files or headings.
    pub(crate) fn has_several(&self) -> bool {
        1 < self.cursors.len()
    }

    /// The server that writes lines without a name.
    pub(crate) fn writer(&self) -> Option<Slot> {
        self.cursors.get(self.source).map(|cursor| cursor.writer)
    }

    fn kinds_mut(&mut self, name: Slot) -> &mut Kinds {
        if self.kinds.len() <= name.place() {
            self.kinds.resize(name.place() + 1, Kinds::default());
        }
        &mut self.kinds[name.place()]
    }

    /// True if the name is that of a file or of a heading.
    pub(crate) fn is_file(&self, name: Slot) -> bool {
        self.kinds.get(name.place()).is_some_and(|kinds| kinds.is_file)
    }

    /// True if lines begin with this name, as `alpha1  | …` does.
    pub(crate) fn is_prefix(&self, name: Slot) -> bool {
        self.kinds.get(name.place()).is_some_and(|kinds| kinds.is_prefix)
    }

    /// Remembers a name with which a line begins.
    pub(crate) fn add_prefix(&mut self, name: Slot) {
        self.kinds_mut(name).is_prefix = true;
    }

    /// Takes a heading that stands behind so many reports.
    pub(crate) fn take(&mut self, heading: Heading<'_>, names: &mut Names, reports: usize) {
        match heading {
            Heading::File(name) => {
                let name = names.slot(name);
                self.current().writer = name;
                self.kinds_mut(name).is_file = true;
            }
            Heading::Test(name) => self.begin_test(Some(names.slot(name)), reports),
            Heading::End(name) => {
                let test = self.current().test as usize;
                if self.tests.len() <= test {
                    self.tests.push(None);
                }
                let name = (!name.is_empty()).then(|| names.slot(name));
                self.tests[test] = self.tests[test].or(name);
                self.begin_test(None, reports);
            }
            Heading::Again(name) => {
                let known = self.kinds_mut(names.slot(name)).test;
                if 0 < known {
                    self.current().test = known;
                }
            }
        }
    }

    /// Begins a test behind so many reports. Of two headings without a line between, the last one counts.
    fn begin_test(&mut self, name: Option<Slot>, reports: usize) {
        if self.tests.is_empty() {
            self.tests.push(None);
        }
        // Parallel Go tests print all their headings first, so a named test keeps its number.
        let is_same = self.borders.last() == Some(&reports);
        if !is_same || name.is_some() && self.tests.last().is_some_and(Option::is_some) {
            self.tests.push(None);
        }
        if !is_same {
            self.borders.push(reports);
        }
        let test = self.tests.len() - 1;
        self.current().test = test as u32;
        self.tests[test] = name.or(self.tests[test]);
        if let Some(name) = name {
            self.kinds_mut(name).test = test as u32;
        }
    }

    /// The number of the cluster of this group, in the present test.
    pub(crate) fn cluster(&mut self, group: Option<Slot>) -> u32 {
        let test = self.current().test;
        self.number(Cluster { test, group })
    }

    fn number(&mut self, cluster: Cluster) -> u32 {
        *self.numbers.entry((cluster.test, cluster.group), || {
            self.clusters.push(cluster);
            self.clusters.len() as u32 - 1
        })
    }

    pub(crate) fn clusters(&self) -> &[Cluster] {
        &self.clusters
    }

    /// The name of a cluster: its group's, or that of its test.
    pub(crate) fn name(&self, cluster: Cluster) -> Option<Slot> {
        cluster.group.or(self.tests.get(cluster.test as usize).copied().flatten())
    }

    /// Returns the cluster of each report. A clock that counts from the start of a test corrects a heading
    /// that came too late, too early or not at all; that may add clusters.
    pub(crate) fn assign(&mut self, reports: &[Report]) -> Vec<u32> {
        let mut of: Vec<u32> = reports.iter().map(|report| report.cluster).collect();
        let borders = core::mem::take(&mut self.borders);
        if borders.is_empty() {
            return of;
        }
        let number = |report: &Report| match report.stamp {
            Some(Written::Number(stamp)) => Some(stamp),
            Some(Written::Seconds(_) | Written::Again(..)) | None => None,
        };
        // The places at which the clock begins anew. Without tests they are restarts of servers.
        let restarts = |place: &usize| {
            let before = &reports[place - 1];
            let here = &reports[*place];
            let stamps = number(before).zip(number(here));
            before.source == here.source
                && stamps.is_some_and(|(before, it)| it.is_far_below(before))
        };
        let restarts: Vec<usize> = (1..reports.len()).filter(restarts).collect();
        let near = |all: &[usize], place: usize| {
            let at = all.partition_point(|it| *it < place);
            let both = all[at.saturating_sub(1)..all.len().min(at + 1)].iter().copied();
            both.filter(|it| it.abs_diff(place) < LATE).min_by_key(|it| it.abs_diff(place))
        };
        for border in borders.iter().copied() {
            let place = near(&restarts, border).filter(|it| near(&borders, *it) == Some(border));
            let Some(place) = place else { continue };
            let model = if place < border { border } else { border.saturating_sub(1) };
            if let Some(test) = of.get(model).map(|it| self.clusters[*it as usize].test) {
                self.set_test(&mut of[place.min(border)..place.max(border)], test);
            }
        }
        // A heading that is missing.
        for (number, place) in restarts.iter().copied().enumerate() {
            if near(&borders, place).is_none() {
                let next = borders.get(borders.partition_point(|border| *border <= place));
                let end = next.into_iter().chain(restarts.get(number + 1)).copied().min();
                self.tests.push(None);
                let test = self.tests.len() as u32 - 1;
                let end = end.unwrap_or(reports.len());
                self.set_test(&mut of[place..end], test);
            }
        }
        of
    }

    /// Moves reports to another test.
    fn set_test(&mut self, clusters: &mut [u32], test: u32) {
        for cluster in clusters {
            let group = self.clusters[*cluster as usize].group;
            *cluster = self.number(Cluster { test, group });
        }
    }
}
