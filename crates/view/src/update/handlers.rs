//! The handler of each message.

use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::stage::toggle_word;
use crate::state::tool_id::ToolId;
use view_player::stage::Screen;
use view_player::{Notice, PlayerMsg};

impl Lab {
    /// Calls the handler of a message. A message for a tool waits until that tool is installed.
    pub(crate) fn handle_msg(&mut self, msg: Msg, effects: &mut Vec<Effect>) {
        match msg {
            Msg::Player(msg) => self.handle_player_msg(msg),
            Msg::RenameBranch(id, name) => self.player.rename(id, name.trim()),
            Msg::Restart(seed) => self.open_run(playback::OpenRequest::default_cluster(seed)),
            Msg::Undo => self.undo(),
            Msg::Redo => self.redo(),

            Msg::OpenLesson(name) => self.open_lesson(name),
            Msg::SetScreen(screen) => effects.extend(self.show_screen(screen)),
            Msg::BeginNote => self.begin_note(),
            Msg::TypeNote(text) => self.type_note(text),
            Msg::SaveNote => self.save_note(),
            Msg::CloseLog => self.close_log(),

            Msg::ShowPanel(tab) => self.shown_mut().show_panel(tab),
            Msg::OpenTool(tool) => self.toggle_tool(tool),
            Msg::CloseDrawer => effects.extend(self.close_drawer()),
            Msg::WidenDrawer(is_wide) => self.drawer.is_wide = is_wide,
            Msg::OpenDialog(opening) => self.open_dialog(opening),
            Msg::CloseDialog => self.dialogs.close(),
            Msg::SetTheme(theme) => self.theme = theme,
            Msg::CopyLink => effects.extend(self.copy_link()),

            Msg::OpenFragment(fragment) => self.open_fragment(&fragment),
            Msg::Navigate(visit) => self.navigate(&visit),
            Msg::Reload(visit) => self.reload(&visit),
            Msg::CopyRefused(text) => self.dialogs.show_refused(text),
            Msg::NotSaved => self.shown_mut().notices.show(Notice::NotSaved),
            Msg::Unsaved(count) => {
                self.undo_history.unsaved = count;
                self.undo_history.dismissed_unsaved =
                    self.undo_history.dismissed_unsaved.min(count);
            }

            Msg::Compare(_) | Msg::Trials(_) => effects.extend(self.delegate(ToolId::Compare, msg)),
            Msg::Course(_) => effects.extend(self.delegate(ToolId::Course, msg)),
            Msg::Find(_) | Msg::Search(_) => effects.extend(self.delegate(ToolId::Find, msg)),
            Msg::Import(_) => effects.extend(self.delegate(ToolId::Import, msg)),
            Msg::Scenario(_) => effects.extend(self.delegate(ToolId::Scenario, msg)),
            Msg::Settings(_) | Msg::Sites(_) => {
                effects.extend(self.delegate(ToolId::Settings, msg))
            }
            Msg::Share(_) => effects.extend(self.delegate(ToolId::Share, msg)),
            Msg::CopyStatus => effects.extend(self.delegate(ToolId::Status, msg)),
            Msg::Table(_) => effects.extend(self.delegate(ToolId::Table, msg)),
            Msg::Walkthrough(_) => effects.extend(self.delegate(ToolId::Walkthrough, msg)),

            // `admit` has replaced these.
            Msg::ClickStage(_) | Msg::Advance => {}
        }
    }

    /// Passes a message to the player, and opens or closes what the lab has around it.
    #[allow(
        clippy::wildcard_enum_match_arm,
        reason = "the other messages concern the player alone"
    )]
    fn handle_player_msg(&mut self, msg: PlayerMsg) {
        match msg {
            PlayerMsg::StartAgain => return self.start_again(),
            PlayerMsg::ExplainTerm(word) if self.screen() != Screen::Lab => {
                return toggle_word(&mut self.stage.word, word, &self.player);
            }
            PlayerMsg::DismissNotice if self.dismiss_unsaved() => return,
            PlayerMsg::SwitchBranch(_) | PlayerMsg::ReopenLesson => self.dialogs.close(),
            // The drawer would cover the panel that this shows.
            PlayerMsg::FocusConsole => self.drawer.tool = None,
            // Without a difference, the panel says so.
            PlayerMsg::ToDifference if self.player.playback.pair().is_some() => {
                self.show_pair_tool()
            }
            _ => {}
        }

        self.player.handle(msg);
        self.follow_replaced_run();
    }

    /// Closes the notice about unsaved work. True if that was the one on screen.
    pub(super) fn dismiss_unsaved(&mut self) -> bool {
        let is_shown =
            self.shown_mut().notices.shown.is_none() && self.undo_history.has_new_unsaved();
        if is_shown {
            self.undo_history.dismissed_unsaved = self.undo_history.unsaved;
        }
        is_shown
    }

    fn open_dialog(&mut self, opening: DialogKind) {
        self.shown_mut().pace.pause();
        if opening == DialogKind::Share && !self.save_typed_note() {
            return;
        }

        self.dialogs.open(opening);
        self.share.reset();

        if opening == DialogKind::Share
            && let Err(error) = self.link()
        {
            self.dialogs.close();
            self.player.notices.show(Notice::NoLink(error));
        }
    }
}
