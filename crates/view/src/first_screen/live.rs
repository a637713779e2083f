//! A cluster that anybody may break, and the sentence about it.
//!
//! Invariant: a sentence follows from the state of the cluster. The run slows down so that each can be
//! read, and none is skipped.

use super::caption::{Caption, Suggestion};
use crate::state::undo_history::MAX_CHANGES;
use playback::{ObservedCluster, ObservedServer, Playback, Visit};
use raft::{LogPosition, NodeId, NodeSet, Term};
use scenario::typography::join;
use scenario::{Line, key};
use sim::quorum::{VoterCount, is_running, servers_where};
use sim::{
    Action, ClientAction, Command, Duration, LinkAction, RoleKind, Script, ServerAction, Target,
    Time, World,
};
use view_player::reading_time;
use view_player::stage::has;
use view_player::stage::saved;
use view_player::words::Language;

/// A cluster with its story.
#[derive(Clone, Debug)]
pub(super) struct LiveCluster {
    pub(super) playback: Playback,
    /// The last actions, each with the run before it, so that the lab can undo them.
    pub(super) undo: Vec<(Vec<String>, Visit)>,
    pub(super) caption: Caption,
    /// The sentence that the cluster alone gives, without a client's value.
    base: Caption,
    /// The crashed servers, the first one first.
    crashed: Vec<NodeId>,
    restarted: Option<NodeId>,
    was_stuck: bool,
    /// The leader when a server crashed last.
    last_leader: Option<NodeId>,
    pub(super) value: u8,
    /// The term of the leader that was asked for the value.
    asked_term: Option<Term>,
    /// The entries that leaders have appended for the value. Values repeat, so only these identify the request.
    entries: Vec<LogPosition>,
    is_saved: bool,
    pub(super) faults: u32,
    /// Microseconds of the run for each millisecond.
    pace: f64,
    remainder: f64,
}

impl LiveCluster {
    /// A twentieth of real time.
    const DEFAULT_RATE: f64 = 50.0;
    /// The time for which the future is looked at.
    const AHEAD: Duration = Duration::ms(800);

    /// A run at a time, in which x = 1 is saved.
    pub(super) fn new(script: Script, at: Time) -> Self {
        let mut playback = Playback::new(script);
        playback.seek_at_once(at);
        Self {
            playback,
            undo: Vec::new(),
            caption: Caption::Healthy,
            base: Caption::Healthy,
            crashed: Vec::new(),
            restarted: None,
            was_stuck: false,
            last_leader: None,
            value: 1,
            asked_term: None,
            entries: Vec::new(),
            is_saved: true,
            faults: 0,
            pace: Self::DEFAULT_RATE,
            remainder: 0.0,
        }
    }

    /// True if the user has changed something.
    pub(super) fn is_touched(&self) -> bool {
        0 < self.faults || self.value != 1 || !self.entries.is_empty()
    }

    /// True if the value in the headline is saved.
    pub(super) const fn is_saved(&self) -> bool {
        self.is_saved
    }

    /// Lets so many milliseconds of real time pass.
    pub(super) fn tick(&mut self, ms: f64, language: Language) {
        self.remainder += ms * self.pace;
        let whole = self.remainder.max(0.0) as u64;
        self.remainder -= whole as f64;
        let until = self.playback.now() + Duration(whole);
        while self.playback.now() < until {
            let record = self.playback.record();
            if !step(&mut self.playback, until) {
                return;
            }
            if self.playback.record() != record {
                let previous_caption = self.caption;
                self.follow();
                if previous_caption != self.caption {
                    // The next event waits until this was read.
                    self.adjust_pace(language);
                    self.remainder = 0.0;
                    return;
                }
            }
        }
    }

    /// Crashes a server, or brings it back.
    pub(super) fn toggle_server(&mut self, id: NodeId, language: Language) {
        let is_down = self.crashed.contains(&id);
        let action = if is_down { ServerAction::Restart(id) } else { ServerAction::Crash(id) };
        self.do_all([(action, id)], language);
    }

    /// The press of the button.
    pub(super) fn act(&mut self, language: Language) {
        match self.offer() {
            None => {}
            Some(Suggestion::Crash(id, _)) => self.toggle_server(id, language),
            Some(Suggestion::Restart(all)) => {
                let back = self.crashed.iter().take(if all { usize::MAX } else { 1 });
                let actions: Vec<_> = back.map(|id| (ServerAction::Restart(*id), *id)).collect();
                self.was_stuck &= !all;
                self.do_all(actions, language);
                if all {
                    self.restarted = None;
                    self.update_caption(language);
                }
            }
        }
    }

    /// Cuts the network right of this many columns, or heals it.
    pub(super) fn cut(&mut self, columns: usize, language: Language) {
        let all = self.playback.timeline().world().servers().len() as u8;
        let is_cut = !self.playback.timeline().world().groups().is_empty();
        let left = NodeSet::first(columns as u8);
        let groups = vec![left, NodeSet::first(all).without(left)];
        let action = if is_cut { LinkAction::Heal() } else { LinkAction::Partition(groups) };
        self.faults += u32::from(self.perform(action.into()) && !is_cut);
        self.update_caption(language);
    }

    /// Asks for the next value.
    pub(super) fn write(&mut self, language: Language) {
        self.value = self.value % 9 + 1;
        self.asked_term = None;
        self.entries = Vec::new();
        self.is_saved = false;
        self.caption = if self.send_value() { Caption::Writing } else { Caption::WritePending };
        self.adjust_pace(language);
    }

    /// Performs an action. True if it was possible.
    fn perform(&mut self, action: Action) -> bool {
        let step = (vec![scenario::action_text(&action)], self.playback.visit_without_texts());
        if self.playback.act([action]).performed.is_empty() {
            return false;
        }

        if self.undo.len() == MAX_CHANGES {
            self.undo.remove(0);
        }
        self.undo.push(step);
        true
    }

    fn do_all(
        &mut self,
        actions: impl IntoIterator<Item = (ServerAction, NodeId)>,
        language: Language,
    ) {
        let led = self.playback.timeline().world().leader();
        for (action, id) in actions {
            let crashes = matches!(action, ServerAction::Crash(_));
            if !self.perform(action.into()) {
                continue;
            }
            self.crashed.retain(|other| *other != id);
            self.restarted = (!crashes).then_some(id);
            if crashes {
                self.crashed.push(id);
                self.last_leader = led;
                self.faults += 1;
            }
        }
        self.update_caption(language);
    }

    fn update_caption(&mut self, language: Language) {
        self.base = self.situation(&self.playback);
        self.caption = self.base;
        self.was_stuck |= self.caption == Caption::NoQuorum;
        self.adjust_pace(language);
    }

    /// Follows what the last record changed.
    fn follow(&mut self) {
        let now = self.situation(&self.playback);
        if now != self.base {
            self.base = now;
            self.caption = now;
            self.was_stuck |= now == Caption::NoQuorum;
        }
        if !self.is_saved {
            if self.has_saved(&self.playback) {
                self.is_saved = true;
                self.caption = Caption::Written;
            } else if self.send_value() {
                self.caption = Caption::Writing;
            }
        }
    }

    fn has_saved(&self, playback: &Playback) -> bool {
        self.entries.iter().any(|it| playback.timeline().world().is_committed(*it))
    }

    /// Asks the leader for the value, unless that one has it. True if there is a leader.
    fn send_value(&mut self) -> bool {
        let world = self.playback.timeline().world();
        let Some(leader) = world.leader().and_then(|id| world.server(id)) else {
            return false;
        };
        let term = leader.node().current_term();
        let value = self.value.to_string();
        let log = leader.node().log();
        if self.asked_term != Some(term)
            && !self.entries.iter().any(|it| log.contains(it.index, it.term))
        {
            self.entries.push(LogPosition { term, index: log.last_index().next() });
            let command = Command::Put { key: "x".into(), value };
            self.perform(ClientAction::from_operation(Target::Leader, command).into());
        }
        let is_new = self.asked_term.replace(term) != Some(term);
        is_new || self.caption == Caption::Writing
    }

    /// The sentence that the state of a run gives.
    fn situation(&self, playback: &Playback) -> Caption {
        let shown = playback.observed();
        let world = playback.timeline().world();
        let running = running_voters(world);
        if !world.groups().is_empty() {
            return Caption::Cut;
        }
        let Some(leader) = world.leader() else {
            return if running.is_majority() {
                self.election(&shown, running.needed())
            } else {
                Caption::NoQuorum
            };
        };
        match (self.crashed.as_slice(), self.restarted) {
            ([], Some(id)) if !is_up_to_date(&shown, id, leader) => Caption::Restarted(id),
            ([], _) if self.faults == 0 => Caption::Healthy,
            ([], _) => Caption::Recovered,
            _ if !running.is_majority() => Caption::NoQuorum,
            _ if self.was_stuck => Caption::QuorumRestored,
            (_, Some(id)) => Caption::Restarted(id),
            ([gone], None) if self.last_leader == Some(leader) => Caption::FollowerDown(*gone),
            ([_], None) => Caption::Elected(leader),
            _ => Caption::ElectedByBareMajority(leader),
        }
    }

    fn election(&self, shown: &ObservedCluster<'_>, needed: usize) -> Caption {
        let asks = |it: &&ObservedServer| it.role == RoleKind::Candidate;
        let mut asking: Vec<&ObservedServer> = shown.servers.iter().filter(asks).collect();
        sim::sort_by_key(&mut asking, |it| core::cmp::Reverse((it.term, it.votes.len())));
        match asking[..] {
            [] => match self.crashed.last() {
                Some(gone) if self.restarted.is_none() && self.last_leader == Some(*gone) => {
                    Caption::LeaderCrashed(*gone)
                }
                _ => Caption::Leaderless,
            },
            [one, other, ..] if one.term == other.term && is_split(shown, one.term, needed) => {
                Caption::SplitVote(one.id.min(other.id), one.id.max(other.id))
            }
            [one, ..] => Caption::Campaigning(one.id),
        }
    }

    /// Slows the run down, so that the sentence has been read when the next thing happens.
    fn adjust_pace(&mut self, language: Language) {
        let mut ahead = self.clone();
        let begin = self.playback.now();
        let end = begin + Self::AHEAD;
        while ahead.playback.now() < end
            && ahead.caption == self.caption
            && step(&mut ahead.playback, end)
        {
            ahead.follow();
        }
        let until = ahead.playback.now().since(begin).0 as f64;
        self.pace = (until / reading_time(&self.sentence(language))).min(Self::DEFAULT_RATE);
    }

    /// The thing to do now; none while an election runs.
    pub(super) fn offer(&self) -> Option<Suggestion> {
        let world = self.playback.timeline().world();
        if !running_voters(world).is_majority() {
            return Some(Suggestion::Restart(false));
        }
        let leader = world.leader()?;
        if self.was_stuck && !self.crashed.is_empty() {
            return Some(Suggestion::Restart(true));
        }
        Some(Suggestion::Crash(leader, self.crashed.len()))
    }

    /// The sentence: what happened, and behind ` | ` why it matters.
    pub(super) fn sentence(&self, language: Language) -> String {
        let shown = self.playback.observed();
        let world = self.playback.timeline().world();
        let running = running_voters(world);
        let VoterCount { count: up, total: all, .. } = running;
        let needed = running.needed();
        let down = self.crashed.len();
        let value = self.value;
        let kept = saved(&self.playback, "x").unwrap_or_default();
        let text = |key: Line, values: &[(&str, &dyn core::fmt::Display)]| {
            let known: [(&str, &dyn core::fmt::Display); 6] = [
                ("kept", &kept),
                ("needed", &needed),
                ("all", &all),
                ("up", &up),
                ("down", &down),
                ("value", &value),
            ];
            language.format(key, &[&known, values].concat())
        };
        match self.caption {
            Caption::Healthy => text(key!("scene.healthy"), &[]),
            Caption::Recovered => text(key!("scene.recovered"), &[]),
            Caption::LeaderCrashed(gone) => text(key!("scene.silence"), &[("gone", &gone)]),
            Caption::Leaderless => text(key!("scene.waits"), &[]),
            Caption::Campaigning(server) => {
                let votes = shown.servers.iter().find(|it| it.id == server);
                let votes = votes.map_or(0, view_player::stage::votes);
                let asks = text(key!("scene.campaigns"), &[("server", &server), ("votes", &votes)]);
                let mut others = shown.servers.iter().filter(|it| it.id != server);
                match others.find(|it| it.role == RoleKind::Candidate) {
                    Some(rival) => {
                        join([asks, text(key!("scene.campaigns-too"), &[("server", &rival.id)])])
                    }
                    None => asks,
                }
            }
            Caption::SplitVote(server, other) => {
                text(key!("scene.split"), &[("server", &server), ("other", &other)])
            }
            Caption::Elected(server) => {
                let mut servers = self.playback.timeline().world().servers().iter();
                let is_everywhere = servers.all(|it| has(it.node(), "x", &kept));
                let keys = [key!("scene.elected-most"), key!("scene.elected")];
                text(keys[usize::from(is_everywhere)], &[("server", &server)])
            }
            Caption::ElectedByBareMajority(server) => {
                text(key!("scene.third"), &[("server", &server)])
            }
            Caption::NoQuorum | Caption::Writing
                if !running.is_majority() && world.leader().is_some() =>
            {
                let server = world.leader().map(|it| it.to_string()).unwrap_or_default();
                let key = if self.is_saved {
                    key!("scene.stuck-leader")
                } else {
                    key!("scene.stuck-write")
                };
                text(key, &[("server", &server)])
            }
            Caption::NoQuorum if up == 0 => text(key!("scene.stuck-none"), &[]),
            Caption::NoQuorum if up == 1 => text(key!("scene.stuck-one"), &[]),
            Caption::NoQuorum => text(key!("scene.stuck"), &[]),
            Caption::QuorumRestored => text(key!("scene.back"), &[]),
            Caption::FollowerDown(gone) => text(key!("scene.fewer"), &[("gone", &gone)]),
            Caption::Restarted(server) => {
                let node = self.playback.timeline().world().server(server).map(sim::Server::node);
                let is_whole = node.is_some_and(|node| has(node, "x", &value.to_string()));
                let key = if is_whole {
                    key!("scene.restarted-recovered")
                } else {
                    key!("scene.returned")
                };
                text(key, &[("server", &server)])
            }
            Caption::Writing => text(key!("scene.writing"), &[]),
            Caption::Written => text(key!("scene.written"), &[]),
            Caption::WritePending => text(key!("scene.waiting"), &[]),
            Caption::Cut => text(key!("scene.cut"), &[]),
        }
    }
}

/// Plays the next record, or up to this time. False if the run goes no further.
fn step(playback: &mut Playback, until: Time) -> bool {
    let before = (playback.now(), playback.record());
    playback.play_to(until, 1);
    before != (playback.now(), playback.record())
}

fn running_voters(world: &World) -> VoterCount {
    VoterCount::of(world, &world.configuration().0, servers_where(world, is_running))
}

fn is_up_to_date(shown: &ObservedCluster<'_>, id: NodeId, leader: NodeId) -> bool {
    let commit = |id: NodeId| shown.servers.iter().find(|it| it.id == id).map(|it| it.commit);
    commit(leader) <= commit(id)
}

/// True if no candidate of this term can win any more.
fn is_split(shown: &ObservedCluster<'_>, term: Term, needed: usize) -> bool {
    let up = shown.servers.iter().filter(|it| it.role != RoleKind::Down);
    let voted = |it: &&ObservedServer| it.term == term && it.voted_for.is_some();
    let free = up.clone().filter(|it| !voted(it)).count();
    let max = shown.servers.iter().map(|candidate| {
        up.clone().filter(|it| voted(it) && it.voted_for == Some(candidate.id)).count()
    });
    max.max().unwrap_or_default() + free < needed
}
