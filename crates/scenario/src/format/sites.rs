//! The lines `site` and `rtt`.

use crate::format::reading::{duplicate_error, too_many_error};
use crate::language::phrase::{Phrase, phrase};
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{rewrite, value, verb};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};
use sim::{Duration, DurationRange, Setting, Site, Sites};

/// The `site` and `rtt` lines that were read so far. They may come in any order.
#[derive(Clone, Default)]
pub(crate) struct SiteReader {
    sites: Vec<SiteLine>,
    round_trips: Vec<RoundTripLine>,
    /// True if a line has a mistake, so that the others cannot be judged together.
    is_incomplete: bool,
}

#[derive(Clone)]
struct SiteLine {
    name: String,
    servers: NodeSet,
    /// The servers of `add … to` lines.
    added: NodeSet,
    /// An error at the start of the line, whose expectation later lines decide.
    line_error: ParseError,
}

#[derive(Clone)]
struct RoundTripLine {
    /// The names, each with an error at its place; `all` has none.
    ends: Vec<(String, ParseError)>,
    duration: Duration,
    line_error: ParseError,
}

impl RoundTripLine {
    fn is_between(&self, one: &str, other: &str) -> bool {
        [one, other]
            .iter()
            .all(|name| self.ends.iter().any(|(end, _)| end.eq_ignore_ascii_case(name)))
    }
}

impl SiteReader {
    /// Reads the rest of a line that starts with `site`, or else with `rtt`.
    pub(crate) fn read(&mut self, is_site: bool, words: Words<'_>) -> Result<(), ParseError> {
        let result = if is_site { self.read_site(words) } else { self.read_round_trip(words) };
        self.is_incomplete |= result.is_err();
        result
    }

    fn read_site(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let line_error = words.error(words.beginning().peek(), phrase!("wants-second-site"));
        let word = words.label();
        let name = word.map_or("", |word| word.text);
        if !Site::is_name(name) {
            let error = words.error(word, phrase!("wants-site-name", max = Site::MAX_NAME_BYTES));
            return Err(error.with_hint(example_hint("site east S1 S2")));
        }
        if self.sites.iter().any(|site| site.name.eq_ignore_ascii_case(name)) {
            return Err(duplicate_error(&words, &format!("site {name}")));
        }
        if self.sites.len() == Sites::MAX {
            return Err(too_many_error(&words, phrase!("wants-sites", max = Sites::MAX)));
        }

        let servers = self.read_servers(&mut words, name)?;
        self.sites.push(SiteLine {
            name: name.to_string(),
            servers,
            added: NodeSet::EMPTY,
            line_error,
        });
        Ok(())
    }

    /// Reads the servers of the site `name`, of which there is at least one.
    fn read_servers(&self, words: &mut Words<'_>, name: &str) -> Result<NodeSet, ParseError> {
        let start = words.clone();
        let possible = NodeSet::first(Setting::MAX_SERVERS);
        let mut servers = NodeSet::EMPTY;
        while servers.is_empty() || words.clone().item().is_some() {
            let word = words.item();
            let listed = word.and_then(|word| listed_servers(word.text));
            let Some(listed) = listed.filter(|ids| ids.without(possible).is_empty()) else {
                let error = words.error(word, verb::a_server(possible));
                return Err(error.with_hint(example_hint(&corrected_site(name, start))));
            };

            for other in &self.sites {
                if let Some(id) = other.servers.intersection(listed).iter().next() {
                    let hint = phrase!("hint-other-site", server = id, site = other.name);
                    return Err(words.error(word, phrase!("wants-one-site")).with_hint(hint));
                }
            }
            servers = servers.union(listed);
        }
        Ok(servers)
    }

    fn read_round_trip(&mut self, words: Words<'_>) -> Result<(), ParseError> {
        // No name has these signs. Spaces in their place keep the columns.
        let plain = words.text().replace("<->", "   ").replace(['↔', ':'], " ");
        let mut words = words.respelled(&plain);
        let line_error = words.error(words.beginning().peek(), phrase!("wants-second-site"));

        let mut ends: Vec<(String, ParseError)> = Vec::new();
        while ends.len() < 2 && !words.take("all") {
            let word = words.item();
            let error =
                words.error(word, phrase!("wants-two-sites")).with_hint(self.round_trip_hint());
            let name = word.map_or("", |word| word.text);
            if !Site::is_name(name) || ends.iter().any(|(end, _)| end.eq_ignore_ascii_case(name)) {
                return Err(error);
            }
            ends.push((name.to_string(), error));
        }

        let duration = match read_duration(words.clone(), &ends) {
            Err(error) if !error.has_hint() => {
                return Err(error.with_hint(self.round_trip_hint()));
            }
            result => result?,
        };
        let earlier = match &ends[..] {
            [(one, _), (other, _)] => {
                self.round_trips.iter().find(|line| line.is_between(one, other))
            }
            [(site, _)] => self.line_to_all(site),
            _ => self.default_line(),
        };
        if earlier.is_some() {
            return Err(duplicate_error(&words, "rtt"));
        }

        self.round_trips.push(RoundTripLine { ends, duration, line_error });
        Ok(())
    }

    /// Examples of `rtt` lines, with the sites so far.
    fn round_trip_hint(&self) -> Phrase {
        let (one, other) = match &self.sites[..] {
            [one, other, ..] => (&*one.name, &*other.name),
            [] | [_] => ("east", "west"),
        };
        example_hint(&format!("rtt {one} {other} 20ms; rtt all 2ms"))
    }

    /// The most specific line about two sites; none if those for each of them disagree.
    fn line_between(&self, one: &str, other: &str) -> Option<&RoundTripLine> {
        if let Some(line) = self.round_trips.iter().find(|line| line.is_between(one, other)) {
            return Some(line);
        }
        match (self.line_to_all(one), self.line_to_all(other)) {
            (Some(first), Some(second)) if first.duration != second.duration => None,
            (first, second) => first.or(second).or(self.default_line()),
        }
    }

    /// The line `rtt SITE all`.
    fn line_to_all(&self, site: &str) -> Option<&RoundTripLine> {
        let mut lines = self.round_trips.iter();
        lines.find(|line| matches!(&line.ends[..], [(end, _)] if end.eq_ignore_ascii_case(site)))
    }

    /// The line `rtt all`.
    fn default_line(&self) -> Option<&RoundTripLine> {
        self.round_trips.iter().find(|line| line.ends.is_empty())
    }

    /// True if a line has a mistake, so that the servers and the names are not known.
    pub(crate) const fn is_incomplete(&self) -> bool {
        self.is_incomplete
    }

    /// Reads the site at the end of `add S4 to c`. A server that is not new can only return to its own.
    pub(crate) fn read_destination(
        &mut self,
        mut words: Words<'_>,
        server: NodeId,
        is_new: bool,
    ) -> Result<(), ParseError> {
        let word = words.next();
        let name = word.map_or("", |word| word.text);
        let Some(position) = self.sites.iter().position(|it| it.name.eq_ignore_ascii_case(name))
        else {
            let error = words.error(word, phrase!("wants-site-of", server = server));
            return Err(error.with_hint(self.names_hint()));
        };
        words.end()?;

        if is_new {
            self.sites[position].added.insert(server);
        }
        let own =
            self.groups().iter().position(|(_, servers)| servers.contains(server)).unwrap_or(0);
        if own != position {
            let hint = phrase!("hint-other-site", server = server, site = self.sites[own].name);
            return Err(words.error(word, phrase!("wants-own-site")).with_hint(hint));
        }
        Ok(())
    }

    fn names_hint(&self) -> Phrase {
        if self.sites.is_empty() {
            return phrase!("hint-no-sites");
        }
        let names: Vec<&str> = self.sites.iter().map(|site| &*site.name).collect();
        phrase!("hint-sites", sites = names.join(", "))
    }

    /// The name and the servers of each site so far.
    pub(crate) fn groups(&self) -> Vec<(&str, NodeSet)> {
        self.sites.iter().map(|site| (&*site.name, site.servers.union(site.added))).collect()
    }

    /// The number of the highest server in any site.
    pub(crate) fn server_count(&self) -> Option<u8> {
        self.sites.iter().filter_map(|site| site.servers.iter().last()).map(|id| id.number()).max()
    }

    /// The sites of a cluster with these servers.
    ///
    /// # Errors
    /// The first line that does not fit the others.
    pub(crate) fn finish(&self, servers: NodeSet) -> Result<Sites, ParseError> {
        if self.is_incomplete {
            return Ok(Sites::default());
        }

        let last = match (self.sites.last(), self.round_trips.first()) {
            (None, None) => return Ok(Sites::default()),
            (None, Some(line)) => {
                return Err(missing_line_error(
                    &line.line_error,
                    phrase!("wants-second-site"),
                    "site east S1 S2",
                ));
            }
            (Some(last), _) => last,
        };
        self.check_servers(servers, last)?;
        self.check_names()?;

        let mut round_trips = [[Duration::ZERO; Sites::MAX]; Sites::MAX];
        for (one, other) in Sites::pairs(self.sites.len()) {
            let first = &self.sites[one].name;
            let second = &self.sites[other].name;
            let Some(line) = self.line_between(first, second) else {
                let expected = phrase!("wants-round-trip", one = first, other = second);
                return Err(missing_line_error(
                    &self.sites[other].line_error,
                    expected,
                    &format!("rtt {first} {second} 20ms"),
                ));
            };
            round_trips[one][other] = line.duration;
        }

        self.build(|one, other| round_trips[one][other]).ok_or_else(|| last.line_error.clone())
    }

    fn build(&self, round_trip: impl Fn(usize, usize) -> Duration) -> Option<Sites> {
        let initial: Vec<_> = self.sites.iter().map(|site| (&*site.name, site.servers)).collect();
        let mut sites = Sites::new(&initial, round_trip)?;
        for (position, site) in self.sites.iter().enumerate() {
            for server in site.added.iter() {
                sites.choose(server, position)?;
            }
        }
        Some(sites)
    }

    /// Checks that there are two sites or more, which together have exactly the cluster's servers.
    fn check_servers(&self, servers: NodeSet, last: &SiteLine) -> Result<(), ParseError> {
        let mut unassigned = servers;
        for site in &self.sites {
            if let Some(id) = site.servers.without(servers).iter().next() {
                let error = site.line_error.clone().with_expected(verb::a_server(servers));
                let error = error.with_found(ParseError::quote(&id.to_string()));
                return Err(error.with_hint(phrase!("hint-servers-inferred")));
            }
            unassigned = unassigned.without(site.servers);
        }

        if let Some(id) = unassigned.iter().next() {
            return Err(missing_line_error(
                &last.line_error,
                phrase!("wants-site-of", server = id),
                &format!("site other {unassigned}"),
            ));
        }
        if self.sites.len() == 1 {
            let line = format!("site other S{}", servers.len() + 1);
            return Err(missing_line_error(&last.line_error, phrase!("wants-second-site"), &line));
        }
        Ok(())
    }

    /// Checks that every `rtt` line names existing sites.
    fn check_names(&self) -> Result<(), ParseError> {
        for (name, error) in self.round_trips.iter().flat_map(|line| &line.ends) {
            if self.sites.iter().all(|site| !site.name.eq_ignore_ascii_case(name)) {
                return Err(error.clone().with_hint(self.names_hint()));
            }
        }
        Ok(())
    }
}

/// The servers in one item of a site's list: `S1`, `n1`, `S1-S3` or `[S1`. Empty for punctuation alone.
fn listed_servers(item: &str) -> Option<NodeSet> {
    let item = item.trim_matches(['=', '[', ']', '{', '}', '(', ')']);
    if item.is_empty() {
        return Some(NodeSet::EMPTY);
    }

    let name = rewrite::server(&[item]).map_or(item.into(), |(_, name)| name);
    value::server_range(item).or_else(|| Some(NodeSet::from_iter([value::server(&name)?])))
}

/// A valid `site` line like a refused one. Words before the first server continue the name.
fn corrected_site(name: &str, mut rest: Words<'_>) -> String {
    let mut joined = name.to_string();
    let mut servers = NodeSet::EMPTY;
    while let Some(word) = rest.item() {
        match listed_servers(word.text) {
            Some(listed) => {
                servers = servers.union(listed.intersection(NodeSet::first(Setting::MAX_SERVERS)))
            }
            None if servers.is_empty() => joined = format!("{joined}-{}", word.text),
            None => {}
        }
    }

    let joined = joined.trim_matches(['"', '\'', ':']);
    if servers.is_empty() || !Site::is_name(joined) {
        return format!("site {name} S1 S2");
    }
    format!("site {joined} {servers}")
}

/// Reads the time at the end of the `rtt` line about these sites.
fn read_duration(
    mut words: Words<'_>,
    ends: &[(String, ParseError)],
) -> Result<Duration, ParseError> {
    words.take("=");
    let range = words.peek().and_then(|word| value::duration_range(word.text));

    let expected = phrase!("wants-time-within", min = Duration::ZERO, max = Sites::MAX_ROUND_TRIP);
    let span = words.value(&expected, |word| {
        value::duration(word).filter(|duration| *duration <= Sites::MAX_ROUND_TRIP)
    });
    match (span, range) {
        (Ok(duration), _) => words.end().map(|()| duration),
        (Err(error), Some(DurationRange { min, max })) if min < max => {
            let names: Vec<&str> =
                ends.iter().map(|(name, _)| &**name).chain(["all"]).take(2).collect();
            let latency = DurationRange { min: Duration::ZERO, max: Duration((max.0 - min.0) / 2) };
            let lines = format!("rtt {} {min}; network latency {latency}", names.join(" "));
            Err(error.with_hint(phrase!("hint-jitter", lines = lines)))
        }
        (Err(error), _) => Err(error),
    }
}

fn example_hint(lines: &str) -> Phrase {
    phrase!("hint-examples", examples = lines)
}

/// The error that a line is missing.
fn missing_line_error(line_error: &ParseError, expected: Phrase, line: &str) -> ParseError {
    let error = line_error.clone().with_expected(expected).with_found(phrase!("found-none"));
    error.with_hint(phrase!("hint-add-line", line = line))
}

/// Writes the lines of the sites.
pub(crate) fn print(sites: &Sites, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let all: Vec<&Site> = sites.iter().collect();
    for site in &all {
        writeln!(f, "site {site} {}", site.servers())?;
    }

    let first = sites.round_trip(0, 1);
    if all.len() > 2
        && Sites::pairs(all.len()).all(|(one, other)| sites.round_trip(one, other) == first)
    {
        return writeln!(f, "rtt all {first}");
    }
    for (one, other) in Sites::pairs(all.len()) {
        writeln!(f, "rtt {} {} {}", all[one], all[other], sites.round_trip(one, other))?;
    }
    Ok(())
}
