//! The state machine that decides, after each message, which version of a run the lab writes.

use super::runs::{SavedRuns, Storage, without_undo};
use super::version::{Version, has_table_text, is_same_work, text_of};
use crate::state::lab::Lab;
use crate::state::work::Edit;
use playback::{Playback, SavedView, Visit};
use scenario::limits::MAX_BYTES;
use sim::Script;
use view_player::choice::Tool;

/// The relation of one tab to the saved runs.
#[derive(Clone, Debug, Default)]
pub struct RunKeeper {
    state: State,
    is_too_long: bool,
}

#[derive(Clone, Debug, Default)]
enum State {
    /// The tab has shown nothing yet.
    #[default]
    Starting,
    /// The shown state is not stored, such as a link that nobody has changed.
    Unlisted(Box<Visit>),
    /// The shown state is this version, as the tab has read or written it last.
    Listed(Box<Version>, Phase),
}

/// The part of a version that its tab may still overwrite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The draft, and the run that follows it.
    Typing,
    /// Only the run, by that of the draft. The draft was pasted, opened or shared.
    Drafted,
    /// Neither. Actions and notes still change the run.
    Settled,
}

/// The effect of a message on the storage.
#[derive(Clone, Copy, Debug)]
enum Transition {
    /// Continues the version that has the shown work, if there is one.
    Find,
    /// Stores the moment and the open panels, since the work is the same.
    Refresh,
    Overwrite,
    /// Starts another version, and leaves the previous one as it is.
    Add,
    /// Deletes the version, because its only change was taken back.
    Remove,
    /// Stores nothing.
    Leave,
}

impl Phase {
    /// True if an edit that leads from `old` to `new` may overwrite the version.
    fn allows(self, edit: Edit, old: &Visit, new: &Visit) -> bool {
        let keeps_text = text_of(old).is_none() || text_of(old) == text_of(new);
        let keeps_table = old.table.is_none() || old.table == new.table;

        match (edit, self) {
            (Edit::Type, Self::Typing) => true,
            (Edit::Type, Self::Drafted | Self::Settled) | (Edit::Replace, _) => false,
            (Edit::Follow | Edit::Confirm, Self::Typing | Self::Drafted) => keeps_text,
            (Edit::Follow | Edit::Confirm, Self::Settled) => {
                keeps_text && keeps_table && old.has_same_run(new)
            }
            // Redo does not survive a reload, so a note that Undo takes back stays in its version.
            (Edit::Undo, Self::Typing) => {
                keeps_text && new.has_notes_of(old) && (new.table.is_some() || !has_table_text(old))
            }
            (Edit::Undo, Self::Drafted | Self::Settled) => {
                keeps_text && keeps_table && new.has_notes_of(old)
            }
            (Edit::Open | Edit::Share | Edit::Other, _) => keeps_text && keeps_table,
        }
    }

    /// The phase after an edit that has left the work as it was.
    const fn after_same_work(self, edit: Edit) -> Self {
        if must_stay(edit) && matches!(self, Self::Typing) { Self::Drafted } else { self }
    }

    /// The phase after an edit that has changed the work to this.
    const fn after_change(self, edit: Edit, new: &Visit) -> Self {
        let has_draft = new.draft.is_some() || new.table.is_some();
        match (edit, self) {
            (Edit::Type, _) | (Edit::Follow, Self::Typing) => Self::Typing,
            (Edit::Undo, Self::Typing) if new.table.is_some() => Self::Typing,
            (Edit::Follow | Edit::Confirm | Edit::Replace, _) if has_draft => Self::Drafted,
            (Edit::Follow | Edit::Confirm | Edit::Replace | Edit::Undo, _)
            | (Edit::Open | Edit::Share | Edit::Other, _) => Self::Settled,
        }
    }
}

impl State {
    /// The effect of an edit that has led to this visit. `is_due` is true if that holds anything of the user's.
    fn transition(&self, edit: Edit, visit: &Visit, is_due: bool) -> Transition {
        let previous = match self {
            Self::Starting => return Transition::Find,
            Self::Unlisted(previous) => previous,
            Self::Listed(version, _) => &version.visit,
        };
        let is_same_run = previous.run == visit.run;
        let is_unchanged = is_same_run && is_same_work(previous, visit);

        match self {
            Self::Listed(..) if is_unchanged => Transition::Refresh,
            _ if edit == Edit::Open => Transition::Find,
            Self::Listed(_, phase) if is_same_run && phase.allows(edit, previous, visit) => {
                if is_due {
                    Transition::Overwrite
                } else if edit == Edit::Undo || !previous.has_work {
                    Transition::Remove
                } else {
                    Transition::Leave
                }
            }
            _ if is_due && (!is_unchanged || must_stay(edit)) => Transition::Add,
            Self::Starting | Self::Unlisted(_) | Self::Listed(..) => Transition::Leave,
        }
    }
}

impl RunKeeper {
    /// Saves the effect of the lab's last message. Every message that may add a step needs its own call.
    pub fn follow(&mut self, lab: &mut Lab, runs: &mut SavedRuns<impl Storage>, now: u64) {
        self.apply(lab, runs, now);
        lab.work.edit = Edit::default();
    }

    /// The same for a page that is about to end, and can no longer change its own state.
    pub fn follow_last(&self, lab: &Lab, runs: &mut SavedRuns<impl Storage>, now: u64) {
        self.clone().apply(lab, runs, now);
    }

    fn apply(&mut self, lab: &Lab, runs: &mut SavedRuns<impl Storage>, now: u64) {
        let mut edit = lab.work.edit;
        let run = lab.work.identity.run;
        let mut visit = self.storable(lab);
        let mut has_work = lab.has_work();

        // Of a run that no visit holds, only the text is stored, and never in the place of the run.
        if !visit.is_restorable() {
            if let State::Listed(version, phase) = &mut self.state
                && version.run == run
                && version.text() == text_of(&visit)
            {
                *phase = phase.after_same_work(edit);
                return;
            }
            visit = text_alone(&visit);
            has_work = false;
            if !matches!(edit, Edit::Open | Edit::Type) {
                edit = Edit::Replace;
            }
        }

        let is_due = (has_work || has_input(&visit))
            && visit.draft != Some(scenario::template(lab.player.language));
        let transition = self.state.transition(edit, &visit, is_due);

        // Another tab may have changed or deleted this tab's version.
        let mut phase = Phase::Settled;
        let mut own = None;
        if let State::Listed(version, old_phase) = &self.state
            && version.run == run
        {
            phase = *old_phase;
            own =
                runs.get(run, version.id).filter(|stored| stored.changed_at == version.changed_at);
        }

        self.state = match (transition, own) {
            (Transition::Find, _) => match runs.find(run, &visit) {
                Some(version) => State::Listed(Box::new(version), Phase::Settled),
                None => State::Unlisted(Box::new(visit)),
            },
            (Transition::Refresh, Some(own)) if must_stay(edit) => {
                // The new time keeps another tab from typing over it.
                save(changed(own, visit, now), phase.after_same_work(edit), runs)
            }
            (Transition::Refresh, Some(own)) => save(Version { visit, ..own }, phase, runs),
            (Transition::Overwrite, Some(own)) => {
                let phase = phase.after_change(edit, &visit);
                let version = changed(own, visit, now);
                let state = save(version.clone(), phase, runs);
                if phase != Phase::Typing && matches!(edit, Edit::Follow | Edit::Confirm) {
                    runs.remove_copies(&version);
                }
                state
            }
            (Transition::Remove, Some(own)) => {
                runs.remove(&own);
                State::Unlisted(Box::new(visit))
            }
            (Transition::Refresh, None) if must_stay(edit) => {
                add(run, visit, edit, None, runs, now)
            }
            (Transition::Overwrite | Transition::Add, own) => add(run, visit, edit, own, runs, now),
            (Transition::Refresh | Transition::Remove, None) | (Transition::Leave, _) => {
                State::Unlisted(Box::new(visit))
            }
        };
    }

    /// The version that the lab shows, if that is saved.
    #[must_use]
    pub fn version(&self) -> Option<&Version> {
        match &self.state {
            State::Listed(version, _) => Some(version),
            State::Starting | State::Unlisted(_) => None,
        }
    }

    /// True if the lab holds work that is too long to be stored.
    #[must_use]
    pub const fn is_too_long(&self) -> bool {
        self.is_too_long
    }

    /// The lab's visit, without what no version keeps.
    fn storable(&mut self, lab: &Lab) -> Visit {
        let mut visit = lab.visit();
        // Each of these is a version already.
        visit.old_drafts.clear();
        if !lab.editor.as_ref().is_some_and(|editor| editor.is_edited()) {
            visit.table = None;
        }

        // A longer text is no scenario but a file that was opened by mistake, and would fill the storage.
        let has_long_draft = visit.draft.take_if(|text| text.len() > MAX_BYTES).is_some();
        self.is_too_long = has_long_draft || lab.has_work() && !visit.has_run();
        visit
    }
}

/// True if a visit has a draft, a note or a table that is not part of its run yet.
fn has_input(visit: &Visit) -> bool {
    let mut inputs = [&visit.draft, &visit.note, &visit.table].into_iter().flatten();
    inputs.any(|text| !text.trim().is_empty())
}

/// True if the edit makes the shown text one that stays.
const fn must_stay(edit: Edit) -> bool {
    matches!(edit, Edit::Confirm | Edit::Share)
}

/// The text of a run that needs user code or exceeds a link, as a draft beside a new cluster.
fn text_alone(of: &Visit) -> Visit {
    let mut visit = Playback::new(Script::default()).visit();
    let tool = Some(Tool::Scenario.id().to_owned());
    let speed = of.view.as_ref().map_or(0, |view| view.speed);
    visit.view = Some(SavedView { tool, speed, ..SavedView::default() });
    visit.run = of.run;
    visit.draft = text_of(of).map(str::to_owned);
    visit
}

/// A version with other work. Its time differs from the old one even within a millisecond.
fn changed(version: Version, visit: Visit, now: u64) -> Version {
    Version { changed_at: now.max(version.changed_at + 1), visit, ..version }
}

fn save(version: Version, phase: Phase, runs: &mut SavedRuns<impl Storage>) -> State {
    runs.put(version.clone());
    State::Listed(Box::new(version), phase)
}

/// Makes a visit the latest version of its run, after the `previous` one of this tab.
fn add(
    run: u64,
    visit: Visit,
    edit: Edit,
    previous: Option<Version>,
    runs: &mut SavedRuns<impl Storage>,
    now: u64,
) -> State {
    let mut now = now;
    if let Some(previous) = previous {
        now = now.max(previous.changed_at + 1);
        // The new version has these steps too.
        runs.put(without_undo(&previous));
    }

    // Typing would overwrite an equal version, which must stay.
    let equal = if edit == Edit::Type { None } else { runs.find(run, &visit) };
    let state = match equal {
        Some(equal) => save(changed(equal, visit, now), Phase::Settled, runs),
        None => {
            // Further steps of Undo in a table overwrite this version, like keys.
            let start = if edit == Edit::Undo { Phase::Typing } else { Phase::Settled };
            let phase = start.after_change(edit, &visit);
            let id = runs.free_id(run, now);
            save(Version { run, id, changed_at: now, visit }, phase, runs)
        }
    };
    runs.limit_clicks();
    state
}
