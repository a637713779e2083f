//! Labels that name several servers, such as `S2, S3`, `Servers 2 and 3` or `B-D`.

use super::label::{NOUNS, Name, ROLES, is_among, is_number, tokens};
use alloc::string::String;
use alloc::vec::Vec;
use sim::InitialLogs;

/// The servers that share a row.
#[derive(Debug)]
pub(super) struct Group {
    pub(super) names: Vec<Name>,
    /// True if no number in the label can be a term, as in `S2, 3`, and no role another server, as in `Leader, A, B`.
    pub(super) is_clear: bool,
}

/// The meaning of the text between two names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Joint {
    Space,
    List,
    Range,
}

impl Joint {
    fn of(text: &str) -> Option<Self> {
        let marks: String = text.chars().filter(|it| !" *`\"()".contains(*it)).collect();
        let all = [
            (", / & + and ,and", Self::List),
            ("- – ~ .. ... … ,..., ,…, to through", Self::Range),
        ];
        let joint = all.into_iter().find(|it| is_among(&marks, it.0)).map(|it| it.1);
        // The second name in `S1 (S2)` is a remark.
        let is_balanced = text.matches('(').count() == text.matches(')').count();
        joint.or(text.trim().is_empty().then_some(Self::Space)).filter(|_| is_balanced)
    }
}

impl Group {
    /// None unless the label names at least two servers, and has no other words than their roles.
    pub(super) fn of(text: &str) -> Option<Self> {
        let (all, mut rest) = (tokens(text), text);
        let is_plural = is_among(all.first()?, "servers nodes peers replicas followers");
        let (mut group, mut between) = (Self { names: Vec::new(), is_clear: true }, String::new());
        for (place, word) in all.iter().enumerate() {
            let gap;
            (gap, rest) = rest.split_once(word)?;
            between += gap;
            let precedes_number = all.get(place + 1).is_some_and(|it| is_number(it));
            let has_noun = 0 < place && is_among(all[place - 1], NOUNS);
            let name = match word.as_bytes() {
                _ if is_number(word) => Name::Number(word.parse().ok()?),
                [letter] if !precedes_number => Name::Letter(letter.to_ascii_lowercase()),
                _ => {
                    let is_known = [NOUNS, ROLES].iter().any(|it| is_among(word, it));
                    group.is_clear &= !is_among(word, ROLES) || between.ends_with('(');
                    between += if is_known || is_plural && place == 0 { "" } else { word };
                    continue;
                }
            };
            let is_bare = is_number(word) && !has_noun && !is_plural;
            group.is_clear &= !is_bare;
            group.add(name, &core::mem::take(&mut between), is_bare)?;
        }
        let has_more = between.contains(char::is_alphanumeric);
        Some(group).filter(|it| 1 < it.names.len() && !has_more)
    }

    /// Adds a name, or the range up to it. `is_bare` is true for a number without a noun.
    fn add(&mut self, name: Name, before: &str, is_bare: bool) -> Option<()> {
        let (last, next, of): (u8, u8, fn(u8) -> Name) = match (self.names.last(), name) {
            (None, _) if !before.contains(char::is_alphanumeric) => {
                self.names.push(name);
                return Some(());
            }
            (Some(&Name::Number(last)), Name::Number(next)) => (last, next, Name::Number),
            (Some(&Name::Letter(last)), Name::Letter(next)) => (last, next, Name::Letter),
            (None | Some(_), _) => return None,
        };
        match Joint::of(before)? {
            Joint::Range if last < next => {
                // A longer range is too large as well.
                self.names.extend((last + 1..=next).take(InitialLogs::MAX_SERVERS).map(of));
            }
            Joint::Space if !is_bare => self.names.push(name),
            Joint::List => self.names.push(name),
            Joint::Range | Joint::Space => return None,
        }
        Some(())
    }
}
