//! The words of the role diagram: the label of an arrow, and the sentence about a transition.

use crate::drawing::paint::Font;
use crate::geometry::roles::{LabelArea, RolePair};
use crate::panel::roles::RolesPanel;
use scenario::typography::{comma, join};
use scenario::{Language, rows, text};
use sim::{RoleKind, Transition, TransitionCount, Trigger};

/// The sign at which a language allows a line break.
const BREAK: char = '¶';
/// The parts of a label's text in a language file.
const LONG: usize = 0;
const SHORT: usize = 1;

/// The wordings of an arrow's label, from the whole one to the shortest.
pub(super) struct Label(Vec<String>);

impl Label {
    /// The triggers that have occurred on an arrow, or else its usual one.
    pub(super) fn new(
        pair: RolePair,
        taken: &[TransitionCount],
        has_counts: bool,
        language: Language,
    ) -> Self {
        let Some(last) = taken.iter().max_by_key(|kind| kind.position) else {
            let Some(edge) = pair.edge() else { return Self(vec![String::new()]) };
            return Self(
                [LONG, SHORT]
                    .map(|part| language.part(rows!("edge"), edge.id(), part).into())
                    .into(),
            );
        };

        let mut wordings = Vec::new();
        for kinds in [taken, &[*last]] {
            for part in [LONG, SHORT] {
                wordings.push(list(kinds, part, has_counts, language));
            }
        }
        wordings.push(list(&[*last], SHORT, false, language));
        Self(wordings)
    }

    /// The whole label on one line.
    pub(super) fn full(&self) -> String {
        with_no_break_spaces(&self.0[0])
    }

    /// The lines of the longest wording that fits, or else of the shortest.
    pub(super) fn lines(&self, area: LabelArea, font: Font) -> Vec<String> {
        for wording in &self.0 {
            let one_line = with_no_break_spaces(wording);
            if font.width(&one_line) <= area.width {
                return vec![one_line];
            }

            for (position, sign) in wording.rmatch_indices(BREAK) {
                let lines = [&wording[..position], &wording[position + sign.len()..]]
                    .map(with_no_break_spaces);
                if area.lines > 1 && lines.iter().all(|line| font.width(line) <= area.width) {
                    return lines.into();
                }
            }
        }
        vec![with_no_break_spaces(&self.0[self.0.len() - 1])]
    }
}

fn with_no_break_spaces(text: &str) -> String {
    join(text.split(BREAK).filter(|piece| !piece.is_empty()))
}

/// `finds higher term ×1, is removed ×2`. The arrow into Down lists the roles that took it.
fn list(kinds: &[TransitionCount], part: usize, has_counts: bool, language: Language) -> String {
    let mut items = Vec::new();
    for TransitionCount { count, latest, .. } in kinds {
        let name = if latest.to == RoleKind::Down {
            role_name(latest.from, language)
        } else {
            trigger_id(latest).map_or("", |id| language.part(rows!("trigger"), id, part)).to_owned()
        };
        items.push(if has_counts { format!("{name}{BREAK}×{count}") } else { name });
    }

    let items = items.join(&format!("{}{BREAK}", comma(language).trim_end()));
    if kinds.iter().all(|kind| kind.latest.trigger == Trigger::Crash) {
        text!(language, "roles-crashes", roles = items)
    } else {
        items
    }
}

fn role_name(role: RoleKind, language: Language) -> String {
    language.part(rows!("role"), role.id(), 0).to_ascii_lowercase()
}

/// The row of a transition's label in the language files.
fn trigger_id(transition: &Transition) -> Option<&'static str> {
    Some(match transition.trigger {
        Trigger::Restart => "restart",
        Trigger::Recovery => "recovery",
        Trigger::Timeout if transition.from == transition.to => "timeout-again",
        Trigger::Timeout => "timeout",
        Trigger::PreVotes => "pre-votes",
        Trigger::Transfer => "transfer",
        Trigger::Votes => "votes",
        Trigger::Edit => "edit",
        Trigger::HigherTerm => "higher-term",
        Trigger::CurrentLeader => "current-leader",
        Trigger::GrantedVote => "granted-vote",
        Trigger::LostQuorum => "lost-quorum",
        Trigger::Removal => "removal",
        Trigger::Crash | Trigger::Unknown => return None,
    })
}

/// The sentence that says why a server took a transition.
pub(super) fn sentence(transition: &Transition, panel: &RolesPanel, language: Language) -> String {
    let Transition { server, from, to, term, trigger, sender, .. } = *transition;
    let server = panel.names.short(server).unwrap_or_else(|| server.to_string());
    let sender = sender.map(|id| id.to_string()).unwrap_or_default();
    match trigger {
        Trigger::Restart => text!(language, "roles-restart", server = server, term = term),
        Trigger::Recovery => text!(language, "roles-recovery", server = server),
        Trigger::Crash => text!(language, "roles-crash", server = server, term = term),
        Trigger::Timeout if to == RoleKind::PreCandidate => {
            text!(language, "roles-asks", server = server)
        }
        Trigger::Timeout => text!(language, "roles-timeout", server = server, term = term),
        Trigger::PreVotes => text!(language, "roles-pre-votes", server = server, term = term),
        Trigger::Transfer => text!(language, "roles-transfer", server = server, sender = sender),
        Trigger::Votes => text!(language, "roles-votes", server = server, term = term),
        Trigger::Edit => text!(language, "roles-edit", server = server),
        Trigger::HigherTerm => {
            text!(language, "roles-higher-term", server = server, sender = sender, term = term)
        }
        Trigger::CurrentLeader => {
            text!(language, "roles-current-leader", server = server, sender = sender, term = term)
        }
        Trigger::GrantedVote => {
            text!(language, "roles-granted-vote", server = server, sender = sender)
        }
        Trigger::LostQuorum => text!(language, "roles-lost-quorum", server = server),
        Trigger::Removal => text!(language, "roles-removal", server = server),
        Trigger::Unknown => {
            let from = role_name(from, language);
            let to = role_name(to, language);
            text!(language, "roles-unknown", server = server, from = from, to = to)
        }
    }
}
