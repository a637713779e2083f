//! The names of what loads later.

use std::collections::BTreeSet;

/// The list of what loads later. A line is a function, or a module with `::` at its end. Of several
/// functions with one name, ` #` and the number of its instructions tell which. The size in bytes would not
/// do: it changes whenever unrelated code moves an address.
#[derive(Clone, Debug, Default)]
pub struct Later(BTreeSet<String>);

/// A function: its name without what changes with each build, and the number of its instructions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Named {
    name: String,
    length: usize,
}

impl Named {
    pub(crate) fn new(name: &str, length: usize) -> Self {
        Self { name: plain(name), length }
    }

    fn told_apart(&self) -> String {
        format!("{} #{}", self.name, self.length)
    }
}

/// The hash table functions that run only after a collision. Hash seeds differ between visits, so a profile
/// may miss them.
const AFTER_COLLISION: [&str; 2] = ["::find_or_find_insert_index::", "::rehash_in_place"];

impl Later {
    /// Reads a list. Lines with `#` at their beginning are remarks.
    #[must_use]
    pub fn read(text: &str) -> Self {
        let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
        Self(lines.filter(|line| !line.starts_with('#')).map(str::to_owned).collect())
    }

    /// The shortest list by which none of `needed` loads later, and as many of `all` as possible do.
    pub(crate) fn without(all: &BTreeSet<Named>, needed: &BTreeSet<Named>) -> Self {
        let by_chance =
            all.iter().filter(|it| AFTER_COLLISION.iter().any(|name| it.name.contains(name)));
        let needed: BTreeSet<Named> = needed.iter().chain(by_chance).cloned().collect();
        let is_free = |start: &str| {
            let begin = Named { name: start.to_owned(), length: 0 };
            let next = needed.range(begin..).next();
            next.is_none_or(|function| !function.name.starts_with(start))
        };
        let mut later = Self::default();
        for function in all {
            let name = &function.name;
            if later.has(function) {
                continue;
            }
            let ends = name.match_indices("::").map(|(at, _)| at + 2).chain([name.len()]);
            let start = ends.map(|end| &name[..end]).find(|start| is_free(start));
            if let Some(start) = start {
                later.0.insert(start.to_owned());
            } else if !needed.contains(function) {
                later.0.insert(function.told_apart());
            }
        }
        later
    }

    /// True if this function loads later.
    pub(crate) fn has(&self, function: &Named) -> bool {
        let name = &function.name;
        let starts = name.match_indices("::").map(|(at, _)| &name[..at + 2]);
        starts.chain([name.as_str()]).any(|start| self.0.contains(start))
            || self.0.contains(&function.told_apart())
    }
}

impl std::fmt::Display for Later {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

/// The name without what changes with each build: sums and numbers at the end, and sums of crates.
fn plain(name: &str) -> String {
    let is_hex = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_hexdigit());
    let mut parts = name.split('[');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(']') {
            Some((sum, after)) if is_hex(sum) => plain.push_str(after),
            Some(_) | None => plain.extend(["[", part]),
        }
    }
    let mut start = plain.as_str();
    while let Some((before, _)) =
        start.rsplit_once('.').filter(|(_, number)| number.bytes().all(|it| it.is_ascii_digit()))
    {
        start = before;
    }
    match start.rsplit_once("::h") {
        Some((before, sum)) if sum.len() == 16 && is_hex(sum) => before.to_owned(),
        Some(_) | None => start.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_module_that_nobody_needs_is_one_line() {
        let of = |names: &[(&str, usize)]| -> BTreeSet<Named> {
            names.iter().map(|(name, length)| Named::new(name, *length)).collect()
        };
        let all = [
            ("a[0f]::b::c::h0123456789abcdef", 9),
            ("a::b::d.12", 9),
            ("a::e", 9),
            ("a::e", 7),
            ("f::g", 9),
            ("f::h", 9),
        ];
        let later = Later::without(&of(&all), &of(&[("a::e", 9), ("f::g", 9)]));
        assert_eq!(later.to_string(), "a::b::\na::e #7\nf::h\n");
        let are_later = all.map(|(name, length)| later.has(&Named::new(name, length)));
        assert_eq!(are_later, [true, true, false, true, false, true]);
        assert_eq!(Later::read(&format!("# a remark\n{later}")).to_string(), later.to_string());
    }

    #[test]
    fn what_only_a_hash_collision_calls_stays_although_the_profile_missed_it() {
        let names = [
            "hashbrown::raw::RawTable<T,A>::find_or_find_insert_index::{{closure}}::h648d570871235b43",
            "<hashbrown[5e619d7d1129c59f]::raw::RawTableInner>::rehash_in_place",
            "hashbrown::raw::RawTable<T,A>::reserve::h1c35eef01859fd2f",
        ];
        let all = names.map(|name| Named::new(name, 24));
        let later = Later::without(&all.iter().cloned().collect(), &BTreeSet::new());
        assert_eq!(all.map(|it| later.has(&it)), [false, false, true]);
    }
}
