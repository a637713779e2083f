//! The lines `site` and `rtt`.

use crate::format::reading::{duplicate_error, too_many_error};
use crate::language::phrase::{Phrase, phrase};
use crate::syntax::error::ParseError;
use crate::syntax::words::Words;
use crate::syntax::{value, verb};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::NodeSet;
use sim::{Setting, Site, Sites, Span};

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
    /// An error at the start of the line, whose expectation later lines decide.
    line_error: ParseError,
}

#[derive(Clone)]
struct RoundTripLine {
    /// The names, each with an error at its place; empty for `all`.
    ends: Vec<(String, ParseError)>,
    span: Span,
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
            let error = words.error(word, phrase!("wants-site-name", most = Site::MAX_NAME_BYTES));
            return Err(error.with_hint(example_hint("site east S1 S2")));
        }
        if self.sites.iter().any(|site| site.name.eq_ignore_ascii_case(name)) {
            return Err(duplicate_error(&words, &format!("site {name}")));
        }
        if self.sites.len() == Sites::MAX {
            return Err(too_many_error(&words, phrase!("wants-sites", most = Sites::MAX)));
        }

        let servers = self.read_servers(&mut words, name)?;
        self.sites.push(SiteLine { name: name.to_string(), servers, line_error });
        Ok(())
    }

    /// Reads the servers of the site `name`, of which there is at least one.
    fn read_servers(&self, words: &mut Words<'_>, name: &str) -> Result<NodeSet, ParseError> {
        let possible = NodeSet::first(Setting::MAX_SERVERS);
        let mut servers = NodeSet::EMPTY;
        while servers.is_empty() || words.clone().item().is_some() {
            let word = words.item();
            let id =
                word.and_then(|word| value::server(word.text)).filter(|id| possible.contains(*id));
            let Some(id) = id else {
                // The word may continue a name with a space, so the hint joins the two.
                let name = match word {
                    Some(word) if servers.is_empty() && Site::is_name(word.text) => {
                        format!("{name}-{}", word.text)
                    }
                    Some(_) | None => name.to_string(),
                };
                let error = words.error(word, verb::a_server(possible));
                return Err(error.with_hint(example_hint(&format!("site {name} S1 S2"))));
            };

            if let Some(other) = self.sites.iter().find(|site| site.servers.contains(id)) {
                let error = words.error(word, phrase!("wants-one-site"));
                return Err(error.with_hint(phrase!(
                    "hint-other-site",
                    server = id,
                    site = other.name
                )));
            }
            servers.insert(id);
        }
        Ok(servers)
    }

    fn read_round_trip(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        const EXAMPLES: &str = "rtt east west 20ms; rtt all 2ms";
        let line_error = words.error(words.beginning().peek(), phrase!("wants-second-site"));

        let mut ends: Vec<(String, ParseError)> = Vec::new();
        let count = if words.take("all") { 0 } else { 2 };
        while ends.len() < count {
            let word = words.item();
            let error =
                words.error(word, phrase!("wants-two-sites")).with_hint(example_hint(EXAMPLES));
            let name = word.map_or("", |word| word.text);
            if !Site::is_name(name) || ends.iter().any(|(end, _)| end.eq_ignore_ascii_case(name)) {
                return Err(error);
            }
            ends.push((name.to_string(), error));
        }

        let expected =
            phrase!("wants-time-within", least = Span::ZERO, most = Sites::MAX_ROUND_TRIP);
        let span = words.value(&expected, |word| {
            value::span(word).filter(|span| *span <= Sites::MAX_ROUND_TRIP)
        });
        let span = match span {
            Ok(span) => span,
            Err(error) if error.hint.is_some() => return Err(error),
            Err(error) => return Err(error.with_hint(example_hint(EXAMPLES))),
        };
        words.end()?;

        let earlier = match &ends[..] {
            [(one, _), (other, _)] => {
                self.round_trips.iter().find(|line| line.is_between(one, other))
            }
            _ => self.default_line(),
        };
        if earlier.is_some() {
            return Err(duplicate_error(&words, "rtt"));
        }

        self.round_trips.push(RoundTripLine { ends, span, line_error });
        Ok(())
    }

    /// The line `rtt all`.
    fn default_line(&self) -> Option<&RoundTripLine> {
        self.round_trips.iter().find(|line| line.ends.is_empty())
    }

    /// True if a line has a mistake, so that the servers and the names are not known.
    pub(crate) const fn is_incomplete(&self) -> bool {
        self.is_incomplete
    }

    /// The name and the initial servers of each site.
    pub(crate) fn groups(&self) -> Vec<(&str, NodeSet)> {
        self.sites.iter().map(|site| (&*site.name, site.servers)).collect()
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

        let mut round_trips = [[Span::ZERO; Sites::MAX]; Sites::MAX];
        for (one, other) in Sites::pairs(self.sites.len()) {
            let first = &self.sites[one].name;
            let second = &self.sites[other].name;
            let explicit = self.round_trips.iter().find(|line| line.is_between(first, second));
            let Some(line) = explicit.or(self.default_line()) else {
                let expected = phrase!("wants-round-trip", one = first, other = second);
                return Err(missing_line_error(
                    &self.sites[other].line_error,
                    expected,
                    &format!("rtt {first} {second} 20ms"),
                ));
            };
            round_trips[one][other] = line.span;
        }

        Sites::new(&self.groups(), |one, other| round_trips[one][other])
            .ok_or_else(|| last.line_error.clone())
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
                let names: Vec<&str> = self.sites.iter().map(|site| &*site.name).collect();
                return Err(error
                    .clone()
                    .with_hint(phrase!("hint-sites", sites = names.join(", "))));
            }
        }
        Ok(())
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
