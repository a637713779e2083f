//! The keys of the lab: those of its dialogs, its log editor and its lesson view, and then the player's.

use crate::state::dialogs::DialogKind;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::table::state::{Editor, TableMsg};
use view_player::panel::{Keystroke, LessonPanel, MenuView};
use view_player::stage::Screen;
use view_player::{Player, PlayerMsg};

impl Lab {
    /// The message that a key stands for. `menu` is the open menu. `can_present` is false in a frame, whose page
    /// keeps a presenter's keys for its own slides.
    #[must_use]
    pub fn key_msg(&self, key: &str, menu: Option<&MenuView>, can_present: bool) -> Option<Msg> {
        let screen = self.walkthrough.as_ref().map_or(self.screen(), |it| it.screen());
        let stroke = Keystroke {
            key,
            player: self.on_screen(),
            run: self.run_on_screen(),
            menu,
            is_on_stage: screen != Screen::Lab,
        };

        let in_lesson = || if can_present { self.in_lesson(key, screen) } else { None };

        // A walkthrough covers whatever else is open.
        if self.walkthrough.is_some() {
            let in_mode = stroke.msg_in_mode().map(Msg::from);
            return in_mode.or_else(in_lesson).or_else(|| stroke.usual_msg().map(Msg::from));
        }
        if self.dialogs.open.is_some() {
            return if key == "Escape" { Some(Msg::CloseDialog) } else { None };
        }

        if !stroke.is_for_form()
            && let Some(msg) = self.msg_in_mode(stroke, in_lesson)
        {
            return Some(msg);
        }
        let has_form = menu.is_some() || self.player.group_draft.is_some();
        if key == "Escape" && !has_form && self.drawer.tool.is_some() {
            return Some(Msg::CloseDrawer);
        }
        stroke.usual_msg().map(Msg::from)
    }

    fn msg_in_mode(
        &self,
        stroke: Keystroke<'_>,
        in_lesson: impl FnOnce() -> Option<Msg>,
    ) -> Option<Msg> {
        if let Some(editor) = &self.editor {
            return in_log_editor(stroke.key, editor);
        }
        if let Some(msg) = stroke.msg_in_mode() {
            return Some(msg.into());
        }

        match stroke.key {
            // A note with a text closes only by its buttons.
            "Escape" if self.note.as_ref().is_some_and(String::is_empty) => {
                Some(Msg::TypeNote(None))
            }
            "q" => ask(&self.player),
            _ => in_lesson(),
        }
    }

    /// The keys of a presenter, and of the lesson view.
    fn in_lesson(&self, key: &str, screen: Screen) -> Option<Msg> {
        let player = self.run_on_screen()?;
        let lesson = LessonPanel::of(player)?;
        let is_on_stage = screen != Screen::Lab;
        let is_walkthrough = self.walkthrough.is_some();
        // A goal is reached by playing on, so there Space keeps its usual meaning.
        let has_open_goal = lesson.goal.is_some_and(|goal| goal.explanation.is_none());
        let screen =
            if self.stage.presents_lab && !is_walkthrough { Screen::Present } else { screen };

        match (key, screen) {
            ("Escape", _) if is_walkthrough => Some(PlayerMsg::CloseLesson.into()),
            (" ", _) if is_walkthrough => None,
            ("w" | "Escape", Screen::Present) => Some(Msg::SetScreen(Screen::Stage)),
            ("w", _) => Some(Msg::SetScreen(Screen::Present)),
            (_, Screen::Lab) => None,
            ("PageDown", _) => Some(Msg::Advance),
            ("PageUp", _) => Some(PlayerMsg::PreviousNote.into()),
            ("ArrowRight", _) if is_on_stage => Some(Msg::Advance),
            (" ", _) if is_on_stage && !has_open_goal => Some(Msg::Advance),
            ("ArrowLeft", _) if is_on_stage => Some(PlayerMsg::PreviousNote.into()),
            ("Escape", _) if player.notices.shown.is_none() => {
                Some(Msg::OpenDialog(DialogKind::Lessons))
            }
            _ => None,
        }
    }
}

/// Asks about the selected server's last entry, then about the one before. Without a server, about the moment.
fn ask(player: &Player) -> Option<Msg> {
    if let Some((id, index)) = player.queried_entry {
        return Some(Msg::Table(TableMsg::Select(id, index.saturating_sub(1))));
    }
    let Some(id) = player.selected.server() else {
        return Some(Msg::Search(SearchMsg::Open));
    };

    let last_index = player.timeline().world().server(id)?.node().log().last_index();
    Some(Msg::Table(TableMsg::Select(id, last_index.0 as usize)))
}

/// The meaning of a key in the log editor, which takes all keys that the browser does not need.
fn in_log_editor(key: &str, editor: &Editor) -> Option<Msg> {
    let is_function_key = 1 < key.len() && key.starts_with('F');
    if key == "Tab" || is_function_key {
        return None;
    }
    Some(Msg::Table(match key {
        "Escape" if editor.text.is_some() => TableMsg::Type(None),
        "Escape" if !editor.is_edited() => TableMsg::Close,
        _ => TableMsg::Key(key.to_owned()),
    }))
}
