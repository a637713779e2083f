//! The handler of each message.

use crate::state::choice::Tab;
use crate::state::msg::PlayerMsg;
use crate::state::player::Player;
use crate::state::request::OpenRequest;
use crate::state::selection::Selection;
use crate::state::surroundings::Surroundings;
use crate::state::toolbox::ToolId;
use crate::state::versions::Parts;
use playback::Source;
use scenario::Pin;
use sim::{BranchId, MessageId};

impl<S: Source> Player<S> {
    /// Tells the player which panels its owner shows.
    pub fn set_surroundings(&mut self, surroundings: Surroundings) {
        if core::mem::replace(&mut self.surroundings, surroundings) != surroundings {
            self.versions.raise(Parts::ALL);
        }
    }
}

impl Player {
    /// Calls the handler of a message. A message for a tool waits until that tool is installed.
    pub fn handle(&mut self, msg: PlayerMsg) {
        match msg {
            PlayerMsg::StepForward
            | PlayerMsg::StepBack
            | PlayerMsg::ToStart
            | PlayerMsg::SeekBy(_)
            | PlayerMsg::SeekPastEdge(_)
            | PlayerMsg::Seek(_)
            | PlayerMsg::SeekRecord(_)
            | PlayerMsg::Jump(..)
            | PlayerMsg::SeekArrow(_)
            | PlayerMsg::SetSpeed(_)
            | PlayerMsg::Zoom(_)
            | PlayerMsg::ZoomAt(..)
            | PlayerMsg::Pan(_)
            | PlayerMsg::Center(_)
            | PlayerMsg::Fit
            | PlayerMsg::Select(_)
            | PlayerMsg::Deselect
            | PlayerMsg::SetLogWidth(_)
            | PlayerMsg::OpenStack(_)
            | PlayerMsg::CloseStack
            | PlayerMsg::CloseViolation
            | PlayerMsg::ExplainTerm(_)
            | PlayerMsg::ExpandTimeline(_)
            | PlayerMsg::SetLanguage(_) => self.handle_view_msg(&msg),

            PlayerMsg::Tick(ms) => self.tick(ms),
            PlayerMsg::PlayOrPause => self.play_or_pause(),
            PlayerMsg::ToEnd => self.seek(self.playback.last_moment()),
            PlayerMsg::SeekAtOnce(moment) => self.seek_for_script(moment),
            PlayerMsg::SwitchBranch(id) => self.switch_branch(id),

            PlayerMsg::Act(action) => self.choose_action(action),
            PlayerMsg::ActAll(actions) => self.perform_composed(actions),
            PlayerMsg::Write(server) => self.write(server),
            PlayerMsg::Compose(composed) => self.compose(composed),
            PlayerMsg::MoveToNextGroup(id) => self.move_to_next_group(id),
            PlayerMsg::ReplaceLastMove(id) => self.replace_last_move(id),
            PlayerMsg::Drag(id, to) => self.drag(id, to),
            PlayerMsg::CancelComposing => self.end_composing(),

            PlayerMsg::SelectMessage(id) => self.select_message(id),
            PlayerMsg::SelectSite(position) => self.selected.select(Selection::Site(position)),
            PlayerMsg::OpenMenu(of) => self.open_menu(of),
            PlayerMsg::ToggleClusterMenu => self.open_cluster_menu(),
            PlayerMsg::ToggleCardSection(section) => self.toggle_card_section(section),
            PlayerMsg::ToggleCardValues => self.toggle_card_values(),
            PlayerMsg::OpenRecoveries(id) => self.open_recoveries(id),
            PlayerMsg::PreviewMessage(id) => self.preview(id),
            PlayerMsg::FilterPending(server) => self.layout.pending_filter = server,
            PlayerMsg::HoverMessage(is_held) => self.pace.is_hovered = is_held,
            PlayerMsg::HoverLink(one, other) => {
                self.pace.is_hovered = self.message_between(one, other).is_some()
            }
            PlayerMsg::TogglePin(pin) => self.toggle_pin(pin),
            PlayerMsg::TogglePinOfSelected => {
                if let Some(id) = self.selected.message() {
                    self.toggle_pin(Pin::Message(id));
                }
            }

            PlayerMsg::TypeRequest(text) => self.console.type_in(text),
            PlayerMsg::SetTarget(target) => self.console.target = target,
            PlayerMsg::SetReadMethod(by) => self.console.reads = by,
            PlayerMsg::SendRequest => self.send_console_command(),
            PlayerMsg::FocusConsole => self.show_panel(Tab::Client),
            PlayerMsg::OpenRequest(id) => OpenRequest::toggle(&mut self.open_request, id),
            PlayerMsg::ShowLosses(is_on) => self.layout.shows_losses = is_on,

            PlayerMsg::CloseLesson => self.close_lesson(),
            PlayerMsg::ReopenLesson => self.reopen_lesson(),
            PlayerMsg::NextNote => self.next_note(),
            PlayerMsg::PreviousNote => self.previous_note(),
            PlayerMsg::Answer(position) => self.answer(position),
            PlayerMsg::StartAgain => self.start_again(),
            PlayerMsg::ReplayStep => self.replay(),

            PlayerMsg::SwapPair => self.swap_pair(),
            PlayerMsg::ToDifference => self.seek_difference(),
            PlayerMsg::EndComparison => self.playback.end_comparison(),

            PlayerMsg::DismissNotice => self.dismiss_notice(),

            PlayerMsg::Algorithm(msg) => self.send_to_algorithm(msg),
            PlayerMsg::CardMsg(_) => self.delegate(ToolId::Card, msg),
            PlayerMsg::Story(_) => self.delegate(ToolId::Story, msg),
            PlayerMsg::Violation(_) => self.delegate(ToolId::Violation, msg),

            // `resolve_click` has replaced the first, and only a lab answers the second.
            PlayerMsg::ClickLink(..) | PlayerMsg::Lab(_) => {}
            // Only an imported log lists its violations.
            PlayerMsg::ShowViolation(_) => {}
        }
    }

    /// Closes the question about an entry.
    pub fn forget_queried_entry(&mut self) {
        if self.queried_entry.take().is_some() {
            self.versions.raise(Parts::SELECTION);
        }
    }

    fn switch_branch(&mut self, id: BranchId) {
        if id != self.timeline().current() {
            self.revision += 1;
        }
        self.pace.pause();
        if self.timeline().compared().is_some_and(|(compared, _)| compared == id) {
            self.selected.clear();
        }
        self.playback.switch(id);
    }

    fn select_message(&mut self, id: MessageId) {
        // While the run plays, the message would arrive before anyone has read its fields.
        self.pace.pause();
        self.selected.select_or_open_menu(Selection::Message(id));
    }

    fn send_console_command(&mut self) {
        if let Some(action) = self.console.action() {
            self.act(action);
        }
    }

    pub(crate) fn toggle_pin(&mut self, pin: Pin) {
        let mut pins = self.playback.pins();
        match pins.iter().position(|it| *it == pin) {
            Some(position) => drop(pins.remove(position)),
            None => pins.push(pin),
        }
        self.playback.set_pins(pins);
    }

    /// Selects a message, or deselects it.
    pub(crate) fn preview(&mut self, id: MessageId) {
        let was_selected = self.selected.message() == Some(id);
        self.pace.pause();
        self.selected.clear();
        self.selected.selection = (!was_selected).then_some(Selection::Message(id));
    }
}
