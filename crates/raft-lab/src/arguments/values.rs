//! The parsers of single values on the command line.

use raft::NodeId;
use render_picture::Moment;
use scenario::Language;
use sim::Time;
use sim_search::{Bound, Fault, Frequency};

pub(crate) fn time(text: &str) -> Result<Time, String> {
    let duration =
        scenario::duration(text.trim()).ok_or("expected a time such as 400ms or 1.5s")?;
    Ok(Time(duration.0))
}

pub(crate) fn time_or_end(text: &str) -> Result<Moment, String> {
    if text.trim().eq_ignore_ascii_case("end") {
        return Ok(Moment::End);
    }
    time(text).map(Moment::Time).map_err(|why| format!("{why}, or end"))
}

/// Parses a fault's frequency, such as `crashes=often`.
pub(crate) fn fault(text: &str) -> Result<(Fault, Frequency), String> {
    let (kind, share) = text.split_once('=').unwrap_or((text, ""));
    let fault = Fault::ALL.into_iter().find(|fault| fault.id().eq_ignore_ascii_case(kind.trim()));
    let frequency =
        Frequency::ALL.into_iter().find(|known| known.id().eq_ignore_ascii_case(share.trim()));
    if let (Some(fault), Some(frequency)) = (fault, frequency) {
        return Ok((fault, frequency));
    }

    let kinds = Fault::ALL.map(Fault::id).join(", ");
    let shares = Frequency::ALL.map(Frequency::id).join(", ");
    Err(format!("expected one of {kinds}, then = and one of {shares}, such as crashes=often"))
}

/// Parses a shard. `2/10` is the third of ten.
pub(crate) fn shard(text: &str) -> Result<(u64, u64), String> {
    if let Some((index, count)) = text.split_once('/')
        && let Ok(index) = index.trim().parse()
        && let Ok(count) = count.trim().parse()
        && index < count
    {
        return Ok((index, count));
    }
    Err("expected a shard index, from 0, and the number of shards, such as 2/10".to_owned())
}

pub(crate) fn language_codes() -> String {
    Language::ALL.iter().map(|language| language.code()).collect::<Vec<_>>().join(", ")
}

pub(crate) fn language(code: &str) -> Result<Language, String> {
    Language::from_code(code).ok_or_else(|| format!("expected one of {}", language_codes()))
}

/// Parses a server with an optional log index: `S2` or `S2:3`.
pub(crate) fn entry(text: &str) -> Result<(NodeId, Option<usize>), String> {
    const EXPECTED: &str = "expected a server and an index from 1, such as S2:3";
    let (server, index) = match text.split_once(':') {
        Some((server, index)) => (server, Some(index)),
        None => (text, None),
    };

    let number = server.trim().trim_start_matches(['S', 's']).parse().map_err(|_| EXPECTED)?;
    let id = NodeId::new(number).ok_or(EXPECTED)?;

    let Some(index) = index else { return Ok((id, None)) };
    match index.trim().parse() {
        Ok(index @ 1..) => Ok((id, Some(index))),
        Ok(0) | Err(_) => Err(EXPECTED.to_owned()),
    }
}

/// Parses a bound of the exhaustive search, such as `terms=2`.
pub(crate) fn bound(text: &str) -> Result<(Bound, u8), String> {
    let (name, count) = text.split_once('=').ok_or("expected KIND=N, such as terms=2")?;
    let bound = Bound::ALL.into_iter().find(|bound| bound.id().eq_ignore_ascii_case(name.trim()));
    let Some(bound) = bound else {
        return Err(format!("expected one of {}", Bound::ALL.map(Bound::id).join(", ")));
    };

    let count = count.trim().parse().map_err(|_| "expected a number from 0 to 255 after =")?;
    Ok((bound, count))
}
