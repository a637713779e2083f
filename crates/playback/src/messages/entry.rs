//! An entry's content in a few letters.

use raft::{Change, Configuration, Index, MemberChange, Node, Payload};
use sim::{Command, EntryContent};

/// The content of the entry at this index; `describe` formats commands.
#[must_use]
pub fn label(
    node: &Node,
    index: Index,
    payload: &Payload,
    describe: fn(&Command) -> String,
) -> String {
    let is_configuration = matches!(payload, Payload::Configuration(_));
    let before = if is_configuration { node.configuration_before(index) } else { None };
    label_after(before, payload, describe)
}

/// The same for an entry that follows this configuration, if that is known.
pub(super) fn label_after(
    before: Option<Configuration>,
    payload: &Payload,
    describe: fn(&Command) -> String,
) -> String {
    match payload {
        Payload::Noop => "noop".to_owned(),
        Payload::Configuration(new) => configuration(new, before),
        Payload::Command(bytes) => match EntryContent::decode(bytes) {
            Some(EntryContent::Command(command) | EntryContent::InSession(_, command)) => {
                describe(&command)
            }
            Some(EntryContent::Session(_)) => "open".to_owned(),
            None => String::new(),
        },
    }
}

/// The name of a configuration if the one before it is unknown.
pub const UNKNOWN_CONFIGURATION: &str = "conf";

/// The changes of a configuration: `+S6`, `−S3`, `(S7)` for a learner; `joint` while both decide,
/// and `new` once the new one alone does.
fn configuration(new: &Configuration, before: Option<Configuration>) -> String {
    let Some(before) = before else { return UNKNOWN_CONFIGURATION.to_owned() };
    if new.is_joint() {
        return "joint".to_owned();
    }
    if before.is_joint() {
        return "new".to_owned();
    }
    let enter = new.voters.without(before.voters).iter().map(MemberChange::Voter);
    let new_learners = new.learners.without(before.learners).iter().map(MemberChange::Learner);
    let leave = before.members().without(new.members()).iter().map(MemberChange::Remove);
    members(enter.chain(new_learners).chain(leave))
}

/// A change of members as text: `+S6`, or for joint consensus the servers that enter and leave.
#[must_use]
pub fn change_label(change: &Change) -> String {
    match change {
        Change::Simple(changes) | Change::EnterJoint { changes, .. } => {
            members(changes.iter().copied())
        }
        Change::LeaveJoint => "new".to_owned(),
    }
}

fn members(changes: impl Iterator<Item = MemberChange>) -> String {
    let texts = changes.map(|change| match change {
        MemberChange::Voter(id) => format!("+{id}"),
        MemberChange::Learner(id) => format!("({id})"),
        MemberChange::Remove(id) => format!("−{id}"),
    });
    texts.collect::<Vec<_>>().join(" ")
}

/// A command in short: `x=1`, `x+=1`, `x=1→2`, `get x`, `del x`.
#[must_use]
pub fn short(command: &Command) -> String {
    match command {
        Command::Put { key, value } => format!("{key}={value}"),
        Command::Append { key, value } => format!("{key}+={value}"),
        Command::CompareAndSet { key, expected, value } => format!("{key}={expected}→{value}"),
        Command::Get { key } => format!("get {key}"),
        Command::Delete { key } => format!("del {key}"),
        Command::Push { line } => format!("push {line}"),
        Command::Query { first, last } => format!("query {first}–{last}"),
    }
}

/// A command where there is room for a few letters.
#[must_use]
pub fn brief(command: &Command) -> String {
    match command {
        Command::Put { .. } | Command::Append { .. } => short(command),
        Command::CompareAndSet { key, value, .. } => format!("{key}→{value}"),
        Command::Get { key } => format!("{key}?"),
        Command::Delete { key } => format!("−{key}"),
        Command::Push { line } => format!("+{line}"),
        Command::Query { first, last } => format!("{first}–{last}?"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::NodeSet;

    #[test]
    fn a_configuration_is_reported_by_what_it_changes() {
        let set = |numbers: &[u8]| -> NodeSet {
            numbers.iter().filter_map(|number| raft::NodeId::new(*number)).collect()
        };
        let of = |numbers: &[u8]| Configuration::of(set(numbers));
        let describe = |new: Configuration, before| configuration(&new, Some(before));
        assert_eq!(describe(of(&[1, 2, 3, 4]), of(&[1, 2, 3])), "+S4");
        assert_eq!(describe(of(&[1, 2]), of(&[1, 2, 3])), "−S3");
        let listens = Configuration { learners: set(&[4]), ..of(&[1, 2, 3]) };
        assert_eq!(describe(listens, of(&[1, 2, 3])), "(S4)");
        assert_eq!(describe(of(&[1, 2, 3, 4]), listens), "+S4");
        let joint = Configuration { outgoing: set(&[1, 2, 3]), ..of(&[1, 4]) };
        assert_eq!(describe(joint, of(&[1, 2, 3])), "joint");
        assert_eq!(describe(of(&[1, 4]), joint), "new");
        assert_eq!(configuration(&of(&[1]), None), "conf");
    }
}
