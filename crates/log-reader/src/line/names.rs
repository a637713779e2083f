//! The names in a file, and the numbers of its servers here.

use crate::text::scan::unescaped;
use crate::text::server_names::numbered;
use crate::text::words::has_digit;
use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use core::num::NonZeroU32;
use litemap::LiteMap;
use raft::NodeId;
use sim::sort_by_key;

/// The position of a name in [`Names`], counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NameId(NonZeroU32);

impl NameId {
    const fn at(index: usize) -> Self {
        Self(NonZeroU32::MIN.saturating_add(index as u32))
    }

    /// The index in a list that has one element per name.
    pub(crate) fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

/// The names of servers, clusters and files, in the order of their appearance.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    all: Vec<String>,
    ids_by_name: BTreeMap<String, NameId>,
}

/// The texts that stand for no server.
const NOBODY: [&str; 9] = ["", "null", "none", "nil", "<nil>", "-1", "undefined", "na", "n/a"];

/// The most names that are compared one by one.
const MAX_SCANNED: usize = 8;

impl Names {
    /// Returns the id of this name, and adds the name if it is new.
    pub(crate) fn intern(&mut self, name: &str) -> NameId {
        if self.all.len() <= MAX_SCANNED
            && let Some(index) = self.all.iter().position(|known| known == name)
        {
            return NameId::at(index);
        }
        if let Some(known) = self.ids_by_name.get(name) {
            return *known;
        }

        let new = NameId::at(self.all.len());
        self.all.push(if name.contains("\\u") { unescaped(name) } else { name.to_owned() });
        self.ids_by_name.insert(name.to_owned(), new);
        new
    }

    pub(crate) fn find(&self, name: &str) -> Option<NameId> {
        self.ids_by_name.get(name).copied()
    }

    /// The name with this id.
    pub(crate) fn get(&self, name_id: NameId) -> &str {
        &self.all[name_id.index()]
    }

    /// The number of names.
    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    /// True if this text stands for no server.
    pub(crate) fn is_nobody(name: &str) -> bool {
        NOBODY.iter().any(|nobody| name.eq_ignore_ascii_case(nobody))
            || name == "18446744073709551615"
    }
}

/// The servers of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Roster {
    /// The server of each name that the cluster mentions; none if the name has no number here.
    ids: LiteMap<NameId, Option<NodeId>>,
    /// The servers that have lines of their own, with their names.
    pub(crate) named: Vec<(NodeId, String)>,
}

impl Roster {
    /// Numbers the servers with these names; `true` says that a server has a line of its own.
    ///
    /// Numbered servers keep their numbers: 3, S3 and node-3 are S3. Others are numbered in the order of
    /// their names.
    pub(crate) fn of(names: &Names, servers: &[(NameId, bool)]) -> Self {
        let all: Vec<(&str, bool)> =
            servers.iter().map(|(name_id, has_lines)| (names.get(*name_id), *has_lines)).collect();
        let numbers = by_number(&all).unwrap_or_else(|| in_order(&all));

        let mut ids = LiteMap::new_vec();
        let mut named: Vec<(NodeId, String)> = Vec::new();
        for (&id, &(name_id, has_lines)) in numbers.iter().zip(servers) {
            ids.insert(name_id, id);
            let Some(id) = id else { continue };
            if has_lines && !named.iter().any(|(known, _)| *known == id) {
                named.push((id, names.get(name_id).to_owned()));
            }
        }

        sort_by_key(&mut named, |(id, _)| *id);
        Self { ids, named }
    }

    /// The server of this name.
    pub(crate) fn id(&self, name_id: NameId) -> Option<NodeId> {
        self.ids.get(&name_id).copied().flatten()
    }

    /// True if the cluster had mentioned this name when the servers were numbered.
    pub(crate) fn knows(&self, name_id: NameId) -> bool {
        self.ids.get(&name_id).is_some()
    }

    /// The name of this server in the log; none if it has no line of its own.
    pub(crate) fn name(&self, id: NodeId) -> Option<&str> {
        self.named.iter().find(|(known, _)| *known == id).map(|(_, name)| name.as_str())
    }
}

/// Numbers the servers by the ends of their names, if all names allow it.
fn by_number(all: &[(&str, bool)]) -> Option<Vec<Option<NodeId>>> {
    let mut common_prefix = "";
    let mut numbers = Vec::new();
    for (name, has_lines) in all {
        let (prefix, number) = numbered(name);
        if common_prefix.is_empty() {
            common_prefix = prefix;
        }

        // Two servers may have the same number after different words. Addresses and hashes have none.
        let has_other_prefix = !prefix.is_empty() && prefix != common_prefix;
        if has_other_prefix || has_digit(prefix) {
            return None;
        }
        let number = u8::try_from(number?).ok().filter(|number| *number <= NodeId::MAX)?;
        numbers.push((number, *has_lines));
    }

    // Ids start at 1. A server 0 with lines of its own gets the id after the highest, so that the others keep theirs.
    // Otherwise 0 means nobody, as in a vote for 0.
    let last = numbers.iter().map(|(number, _)| *number).max().unwrap_or(0);
    let id_for_zero = if numbers.contains(&(0, true)) { last + 1 } else { 0 };
    if id_for_zero > NodeId::MAX {
        return None;
    }

    let ids = numbers
        .iter()
        .map(|&(number, _)| NodeId::new(if number == 0 { id_for_zero } else { number }));
    Some(ids.collect())
}

/// Numbers the servers that have lines of their own, in alphabetical order.
fn in_order(all: &[(&str, bool)]) -> Vec<Option<NodeId>> {
    let mut ids = Vec::new();
    for &(name, has_lines) in all {
        let earlier = all.iter().filter(|(other, has_lines)| *has_lines && *other < name).count();
        let id = u8::try_from(earlier + 1).ok().and_then(NodeId::new);
        ids.push(if has_lines { id } else { None });
    }
    ids
}

#[cfg(test)]
mod tests {
    use super::*;

    fn numbers(speaking: &[&str], voted: &[&str]) -> Vec<u8> {
        let mut names = Names::default();
        let mut servers = Vec::new();
        for (group, speaks) in [(speaking, true), (voted, false)] {
            for name in group {
                let name_id = names.intern(name);
                if !servers.iter().any(|(known, _)| *known == name_id) {
                    servers.push((name_id, speaks));
                }
            }
        }
        let roster = Roster::of(&names, &servers);
        roster.ids.values().map(|id| id.map_or(0, NodeId::number)).collect()
    }

    #[test]
    fn numbered_servers_keep_their_numbers() {
        assert_eq!(numbers(&["3", "1"], &["S3"]), [3, 1, 3]);
        assert_eq!(numbers(&["node-2", "node-1"], &["0"]), [2, 1, 0]);
        assert_eq!(numbers(&["0", "2"], &["1"]), [3, 2, 1]);
    }

    #[test]
    fn others_are_numbered_in_the_order_of_their_names() {
        assert_eq!(numbers(&["carol", "alice", "bob"], &["bob", "dave"]), [3, 1, 2, 0]);
        assert_eq!(numbers(&["8e9e05c52164694d", "91bc3c398fb3c146"], &[]), [1, 2]);
        assert_eq!(numbers(&["east1", "west1"], &[]), [1, 2]);
        assert_eq!(numbers(&["64", "70"], &[]), [1, 2]);
    }

    #[test]
    fn nobody_has_many_names() {
        for nobody in ["-1", "None", "null", "", "18446744073709551615"] {
            assert!(Names::is_nobody(nobody), "{nobody}");
        }
        assert!(!Names::is_nobody("0"));
    }

    #[test]
    fn a_name_has_one_place_however_many_there_are() {
        let mut names = Names::default();
        let name = |number: usize| alloc::format!("server-{}", number * 7 % 100);
        let ids: Vec<_> = (0..100).map(|number| names.intern(&name(number))).collect();
        assert_eq!((0..100).map(|number| names.intern(&name(number))).collect::<Vec<_>>(), ids);
        assert_eq!(names.len(), 100);
    }
}
