//! Parts of the cluster while they are composed.

use crate::state::choice::ComposeKind;
use raft::{Configuration, NodeId, NodeSet};

/// The selection that is being composed.
#[derive(Clone, Debug, PartialEq)]
pub enum GroupDraft {
    /// The groups of a partition.
    Partition(Groups),
    /// New members: voters, learners, and other servers.
    Members(FixedGroups<3>),
    /// Several servers: those not selected, and those selected.
    Servers(FixedGroups<2>),
}

impl GroupDraft {
    pub(crate) const fn of(&self) -> ComposeKind {
        match self {
            Self::Partition(_) => ComposeKind::Partition,
            Self::Members(_) => ComposeKind::Members,
            Self::Servers(_) => ComposeKind::Servers,
        }
    }

    /// The parts, of which a server is in one.
    pub(crate) fn parts(&self) -> Vec<NodeSet> {
        match self {
            Self::Partition(groups) => groups.groups().to_vec(),
            Self::Members(groups) => groups.parts.to_vec(),
            Self::Servers(groups) => groups.parts.to_vec(),
        }
    }

    /// On to the next part.
    pub(crate) fn move_to_next_group(&mut self, id: NodeId) {
        match self {
            Self::Partition(groups) => groups.move_to_next_group(id),
            Self::Members(groups) => groups.move_to_next_group(id),
            Self::Servers(groups) => groups.move_to_next_group(id),
        }
    }

    /// Moves a server to the next part, instead of the last change.
    pub(crate) fn replace_last_move(&mut self, id: NodeId) {
        match self {
            Self::Partition(groups) => groups.replace_last_move(id),
            Self::Members(groups) => groups.replace_last_move(id),
            Self::Servers(groups) => groups.replace_last_move(id),
        }
    }
}

/// A fixed number of parts; each server is in one of them.
#[derive(Clone, Debug, PartialEq)]
pub struct FixedGroups<const PARTS: usize> {
    parts: [NodeSet; PARTS],
    /// The same before the last press, which a second digit takes back.
    before: [NodeSet; PARTS],
}

impl<const PARTS: usize> FixedGroups<PARTS> {
    const fn of(parts: [NodeSet; PARTS]) -> Self {
        Self { parts, before: parts }
    }

    fn move_to_next_group(&mut self, id: NodeId) {
        self.before = self.parts;
        let position = self.parts.iter().position(|part| part.contains(id)).unwrap_or(PARTS - 1);
        self.parts[position].remove(id);
        self.parts[(position + 1) % PARTS].insert(id);
    }

    fn replace_last_move(&mut self, id: NodeId) {
        self.parts = self.before;
        self.move_to_next_group(id);
    }
}

impl FixedGroups<3> {
    /// As these servers are members now.
    pub(crate) fn of_members(all: NodeSet, configuration: &Configuration) -> Self {
        let voters = configuration.voters;
        let learners = configuration.learners;
        Self::of([voters, learners, all.without(voters.union(learners))])
    }

    /// The voters and, if there are any, the learners.
    pub(crate) fn members(&self) -> Vec<NodeSet> {
        let [voters, learners, _] = self.parts;
        [voters].into_iter().chain(Some(learners).filter(|it| !it.is_empty())).collect()
    }
}

impl FixedGroups<2> {
    /// Of all these, those are chosen already.
    pub(crate) const fn of_chosen(all: NodeSet, chosen: NodeSet) -> Self {
        Self::of([all.without(chosen), chosen])
    }

    /// The selected servers.
    pub(crate) const fn selected(&self) -> NodeSet {
        self.parts[1]
    }
}

/// The groups of a partition that is being composed; the first is where all begin.
#[derive(Clone, Debug, PartialEq)]
pub struct Groups {
    groups: Vec<NodeSet>,
    /// The same before the last press, which a second digit takes back.
    before: Vec<NodeSet>,
}

impl Groups {
    pub(crate) fn of(all: NodeSet) -> Self {
        Self { groups: vec![all], before: vec![all] }
    }

    /// The groups that are not empty.
    pub(crate) fn groups(&self) -> &[NodeSet] {
        &self.groups
    }

    pub(crate) fn place(&self, id: NodeId) -> usize {
        self.groups.iter().position(|group| group.contains(id)).unwrap_or(0)
    }

    /// Puts it into the group at this place, which may be one more than there are.
    pub(crate) fn put(&mut self, id: NodeId, position: usize) {
        self.before.clone_from(&self.groups);
        let alone = [id].into_iter().collect();
        for group in &mut self.groups {
            *group = group.without(alone);
        }
        if self.groups.len() <= position {
            self.groups.push(NodeSet::EMPTY);
        }
        if let Some(group) = self.groups.get_mut(position) {
            group.insert(id);
        }
        self.groups.retain(|group| !group.is_empty());
    }

    /// On to the next group: after the last one to a new one, unless it is alone there; then back.
    pub(crate) fn move_to_next_group(&mut self, id: NodeId) {
        let position = self.place(id);
        let is_alone = self.groups.get(position).is_some_and(|group| group.len() == 1);
        let is_last = position + 1 == self.groups.len();
        self.put(id, if is_last && is_alone { 0 } else { position + 1 });
    }

    /// Moves a server to the next group, instead of the last change.
    pub(crate) fn replace_last_move(&mut self, id: NodeId) {
        self.groups.clone_from(&self.before);
        self.move_to_next_group(id);
    }
}
