//! The rows of actions on whole sites. Each has one row, in the place of the first of its parts that was possible.

use super::narrator::Narrator;
use raft::NodeSet;
use scenario::{describe_site_action, key, refusal_text, text};
use sim::story::{Event, EventKind, Row};
use sim::{OperandValue, ServerVerb, SiteAction, SiteFold, site_folds};

/// An action on a site, with the positions and the events of its parts.
struct Group<'a> {
    fold: SiteFold,
    parts: Vec<(usize, &'a Event)>,
}

impl Group<'_> {
    /// The position of the event whose row tells it.
    fn position(&self) -> Option<usize> {
        let performed =
            self.parts.iter().find(|(_, event)| matches!(event.kind, EventKind::Action(_)));
        performed.or(self.parts.last()).map(|(position, _)| *position)
    }
}

impl<'a> Narrator<'a> {
    /// The newest rows, at most `max`, from the newest back.
    #[must_use]
    pub fn rows(&self, max: usize) -> Vec<Row<'a>> {
        let mut count = max;
        loop {
            let mut rows = self.story.rows(count);
            let has_all = rows.len() < count;
            rows.retain(|row| !self.is_part_of_another(row));
            if has_all || rows.len() >= max {
                rows.truncate(max);
                return rows;
            }
            count = count.saturating_mul(4);
        }
    }

    fn is_part_of_another(&self, row: &Row<'_>) -> bool {
        self.group_of(row).is_some_and(|group| group.position() != Some(row.position))
    }

    /// The sentence of a row, if it tells an action on a site.
    pub(super) fn site_sentence(&self, row: &Row<'_>) -> Option<String> {
        let language = self.language;
        let Group { fold, parts } = self.group_of(row)?;
        if let EventKind::Refused(_, refusal) = &row.event.kind {
            let why = refusal_text(refusal, language);
            return Some(text!(language, "story-impossible", act = fold.action, why = why));
        }

        let (line, site) = match &fold.action {
            SiteAction::Servers(ServerVerb::Crash, site) => (key!("story-site-crashed"), site),
            SiteAction::Servers(ServerVerb::Restart, site) => (key!("story-site-restarted"), site),
            SiteAction::Servers(ServerVerb::Pause, site) => (key!("story-site-frozen"), site),
            SiteAction::Servers(ServerVerb::Resume, site) => (key!("story-site-resumed"), site),
            SiteAction::Cut(links) if !fold.is_complete => (key!("story-site-cut"), &links.from),
            SiteAction::Restore(links) if !fold.is_complete => {
                (key!("story-site-mended"), &links.from)
            }
            SiteAction::Cut(_) | SiteAction::Restore(_) | SiteAction::Partition(_) => {
                return Some(describe_site_action(&fold.action, 2, language));
            }
        };

        let subject = if fold.is_complete {
            text!(language, "story-site", site = site)
        } else {
            text!(language, "story-site-part", site = site)
        };
        let servers = self.servers(affected_servers(&parts));
        Some(language.format(
            line,
            &[("subject", &subject), ("site", site), ("servers", &servers), ("count", &fold.count)],
        ))
    }

    /// The servers that a row's action on a site has affected.
    pub(super) fn site_servers(&self, row: &Row<'_>) -> NodeSet {
        self.group_of(row).map(|group| affected_servers(&group.parts)).unwrap_or_default()
    }

    /// The action on a site that all events of a row belong to.
    fn group_of(&self, row: &Row<'_>) -> Option<Group<'a>> {
        let script = self.script.filter(|script| !script.settings.sites.is_empty())?;
        if !is_scripted(row.event) {
            return None;
        }

        // The script's actions at one time have their events in the same order.
        let time = row.event.time;
        let event_at =
            |position| Some((position, self.story.event(position).filter(|it| it.time == time)?));
        let start = (0..=row.position).rev().map_while(event_at).last()?.0;
        let events: Vec<_> =
            (start..).map_while(event_at).filter(|(_, event)| is_scripted(event)).collect();

        let offset = script.actions.partition_point(|timed| timed.at < time);
        site_folds(script, offset..offset + events.len()).into_iter().find_map(|(first, fold)| {
            let parts = events.get(first - offset..first - offset + fold.count)?.to_vec();
            let has = |position| parts.iter().any(|(part, _)| *part == position);
            if has(row.position) && has(row.first) { Some(Group { fold, parts }) } else { None }
        })
    }
}

/// True for the event of one of the script's actions.
fn is_scripted(event: &Event) -> bool {
    match &event.kind {
        EventKind::Action(action) => !action.is_random,
        EventKind::Refused(..) => true,
        EventKind::Server(..) | EventKind::Violation(..) => false,
    }
}

/// The servers that the possible parts were about.
fn affected_servers(parts: &[(usize, &Event)]) -> NodeSet {
    let mut servers = NodeSet::EMPTY;
    for (_, event) in parts {
        if let EventKind::Action(action) = &event.kind
            && let [OperandValue::Server(id)] = action.action.to_parts().1[..]
        {
            servers.insert(id);
        }
    }
    servers
}
