//! The sites in a link.

use crate::link::coder::{Coder, Number};
use crate::link::error::LinkError;
use crate::link::strings::Letters;
use alloc::string::String;
use alloc::vec::Vec;
use raft::NodeSet;
use sim::{Duration, Setting, Site, Sites};

/// The field. It follows all settings, so the number of servers is known before it.
pub(super) const FIELD: u64 = 60;
/// The field in its place if a site was chosen for an added server.
pub(super) const WITH_ADDED: u64 = 59;

const BAD: LinkError = LinkError::Bad { value: "sites", action: 0 };
/// The number of bits of a site's position, and of the number of sites.
const POSITION_BITS: u32 = 3;

/// Codes the names, the site of each server, and the round trips.
pub(super) fn sites(
    coder: &mut dyn Coder,
    servers: NodeSet,
    known: &Sites,
) -> Result<Sites, LinkError> {
    let count = coder.even_bits(POSITION_BITS, known.len() as u64)? as usize;
    let mut letters = Letters::new();
    let mut groups: Vec<(String, NodeSet)> = Vec::new();
    for position in 0..count {
        let name = letters.code(coder, known.iter().nth(position).map_or("", Site::name))?;
        groups.push((name, NodeSet::EMPTY));
    }

    for id in servers.iter() {
        let position =
            coder.even_bits(POSITION_BITS, known.of(id).map_or(0, Site::position) as u64)?;
        groups.get_mut(position as usize).ok_or(BAD)?.1.insert(id);
    }

    let mut number = Number::any();
    let mut round_trips = [[Duration::ZERO; 1 << POSITION_BITS]; 1 << POSITION_BITS];
    for (one, other) in Sites::pairs(count) {
        round_trips[one][other] = Duration(number.code(coder, known.round_trip(one, other).0)?);
    }

    let groups: Vec<(&str, NodeSet)> =
        groups.iter().map(|(name, servers)| (&**name, *servers)).collect();
    Sites::new(&groups, |one, other| round_trips[one][other]).ok_or(BAD)
}

/// Codes the site of each server that could be added: its position plus 1, or 0 if none was chosen.
pub(super) fn added(
    coder: &mut dyn Coder,
    sites: &mut Sites,
    known: &Sites,
) -> Result<(), LinkError> {
    for id in NodeSet::first(Setting::MAX_SERVERS).without(sites.servers()).iter() {
        let chosen = if known.added().contains(id) { known.of(id) } else { None };
        let number = chosen.map_or(0, |site| site.position() + 1);

        let number = coder.even_bits(POSITION_BITS, number as u64)? as usize;
        if let Some(position) = number.checked_sub(1) {
            sites.choose(id, position).ok_or(BAD)?;
        }
    }

    if sites.added().is_empty() { Err(BAD) } else { Ok(()) }
}
