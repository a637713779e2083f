//! The actions on whole sites in a script, for its text, its story, its timeline and its warnings.

use super::run::Script;
use crate::action::Action;
use crate::action::site::{SiteAction, SiteFold};
use alloc::vec::Vec;
use core::ops::Range;

/// The actions on sites among these actions of a script, each with the position of its first.
#[must_use]
pub fn site_folds(script: &Script, positions: Range<usize>) -> Vec<(usize, SiteFold)> {
    let mut folds = Vec::new();
    if script.settings.sites.is_empty() {
        return folds;
    }

    let mut servers = script.settings.all_servers();
    let mut next = positions.start;
    let actions = &script.actions[..positions.end.min(script.actions.len())];
    for (position, timed) in actions.iter().enumerate() {
        if let Some(id) = timed.action.joining_server() {
            servers.insert(id);
        }
        if position < next {
            continue;
        }

        // No site has more pairs of servers with the others.
        const MAX_PARTS: usize = 160;
        let moment = actions[position..]
            .iter()
            .take_while(|it| (it.at, it.events_before) == (timed.at, timed.events_before));
        let moment: Vec<&Action> = moment.take(MAX_PARTS).map(|it| &it.action).collect();
        if let Some(fold) = SiteAction::fold(&moment, &script.settings.sites.among(servers)) {
            next = position + fold.count;
            folds.push((position, fold));
        }
    }
    folds
}
