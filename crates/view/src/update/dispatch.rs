//! The one path by which the page's state changes: guard, handler, follow-up.

use crate::state::choice::Place;
use crate::state::choice::{Opening, Tab, Tool};
use crate::state::intent::Intent;
use crate::state::kind::{Class, Kind};
use crate::state::msg::{LessonAsk, Msg};
use crate::state::notice::Notice;
use crate::state::request::Opened;
use crate::state::selection::Selection;
use crate::state::store::{Effect, Request, Store};
use crate::state::tool_id::ToolId;
use playback::Destination;
use scenario::Pin;
use sim::{BranchId, MessageId, Time};

impl Store {
    /// Handles a message or an intent, and returns what the browser must do.
    #[doc(hidden)]
    pub fn dispatch(&mut self, intent: impl Into<Intent>) -> Vec<Effect> {
        self.handle(intent.into())
    }

    fn handle(&mut self, intent: Intent) -> Vec<Effect> {
        let screen = self.screen();
        let follows = self.follows_log();
        let mut effects = self.admit(intent).map_or(Vec::new(), |intent| self.apply(intent));
        effects.extend((screen != self.screen()).then(|| Effect::Screen(self.screen())));
        effects.extend((follows != self.follows_log()).then_some(Effect::FollowLog(!follows)));
        effects.extend(self.notify_tools());
        effects
    }

    /// Turns a press into the message that it stands for, and drops what the embed or the log does not allow.
    fn admit(&mut self, intent: Intent) -> Option<Intent> {
        let has_run = self.play.log().is_none();
        let intent = if let (Intent::Press(press), true) = (&intent, has_run) {
            self.press(*press)?.into()
        } else if intent == Intent::Advance && has_run {
            self.advance()?.into()
        } else {
            intent
        };
        let needs_run = !matches!(intent, Intent::Msg(Msg::Fragment(_) | Msg::Option(..)));
        if self.embedded.as_ref().is_some_and(|embedded| !embedded.embed.accepts(&intent))
            || needs_run && self.embed_error().is_some()
        {
            return None;
        }
        if self.play.log().is_some() {
            match intent.class().kind {
                Kind::View => {}
                // A log has no engine.
                Kind::Run | Kind::Changes => return None,
                Kind::Opens | Kind::Address => self.close_log(),
            }
        }
        Some(intent)
    }

    /// Runs the handler, and updates everything that depends on its result.
    fn apply(&mut self, intent: Intent) -> Vec<Effect> {
        let before = self.before(&intent);
        let Class { kind, edits_draft, is_background, .. } = intent.class();
        let mut requests = Vec::new();
        let actions = self.past.revision;
        let previous = self.standing_place();
        let here = (self.timeline().current(), self.play.now(), self.play.is_manual());
        let asked = self.entry;
        let preferences = (self.language, self.theme);
        let focus = if let Intent::Msg(msg) = &intent {
            msg.focus()
        } else {
            (intent == Intent::ClusterMenu).then_some(Place::Menu)
        };
        let draft = self.draft_at_risk(&intent);
        let is_stopped = !is_background && self.play.stop();
        // Play/Pause during a long seek cancels the seek.
        if is_stopped && intent == Msg::PlayOrPause.into() {
            self.player.pause();
        } else {
            self.handle_intent(intent, &mut requests);
        }
        draft.into_iter().for_each(|it| self.keep_draft(it));
        if self.play.log().is_none() {
            self.follow_run(self.past.revision == actions && kind != Kind::Address);
        }
        self.follow_stage();
        // Panning looks elsewhere on purpose; the window comes back when the moment moves.
        if here != (self.timeline().current(), self.play.now(), self.play.is_manual()) {
            self.window_shows_now();
            self.follow_notes();
        }
        let current = self.standing_place();
        // An answer holds for one moment.
        let has_moved = current.map(|it| (it.0, it.2)) != previous.map(|it| (it.0, it.2));
        if self.entry == asked && kind != Kind::Address && has_moved
            || self.drawer.tool != Some(Tool::Find)
        {
            self.entry = None;
        }
        let is_elsewhere = current.is_some() && current != previous;
        if self.past.revision != actions || is_elsewhere {
            self.note_link();
        }
        let follow = (is_elsewhere || edits_draft).then_some(Effect::Request(Request::Follow));
        let step = before.and_then(|it| self.record(it)).or(follow);
        let mut effects: Vec<Effect> =
            requests.drain(..).map(Effect::Request).chain(step).collect();
        if (self.language, self.theme) != preferences {
            requests.push(Request::Remember(self.language, self.theme));
        }
        if let Some(lesson) = self.play.lesson() {
            self.learned.follow(lesson);
        }
        if core::mem::take(&mut self.learned.is_new) {
            requests.push(Request::Keep(self.learned.clone()));
        }
        effects.extend(requests.into_iter().chain(focus.map(Request::Focus)).map(Effect::Request));
        effects
    }

    /// Updates what depends on the run: the run beside it, expectations, goals and explanations.
    fn follow_run(&mut self, is_same_run: bool) {
        if self.play.unshelve_notes() {
            self.layout.tab = Tab::Why;
            self.show_notes();
        }
        if self.play.pair().is_some() {
            self.play.keep_pair();
        }
        self.selected.forget_what_is_gone(self.play.timeline().world());
        if self.play.reaches_goal() {
            self.player.pause();
        }
        self.account_for(is_same_run);
        if let Some(opened) = &mut self.opened {
            opened.count(self.play.timeline());
        }
    }

    fn handle_intent(&mut self, intent: Intent, requests: &mut Vec<Request>) {
        match intent {
            Intent::Msg(msg) => self.handle_msg(msg, requests),
            Intent::Explain(word) => self.explain(word),
            Intent::Screen(screen) => requests.extend(self.show_screen(screen)),
            Intent::Replay => self.replay(),
            Intent::Pin(pin) => self.toggle_pin(pin),
            Intent::PinSelected => {
                self.selected.message().into_iter().for_each(|id| self.toggle_pin(Pin::Message(id)))
            }
            Intent::Preview(id) => self.preview(id),
            Intent::BeginNote => self.begin_note(),
            Intent::TypeNote(text) => self.note = text,
            Intent::SaveNote => self.save_note(),
            Intent::LogWidth(width) => self.layout.log_width = Some(width),
            Intent::ShrinkLogs(does) => self.layout.shrinks_logs = does,
            Intent::ShareFromStart(_) | Intent::ShareInLab(_) => {
                requests.extend(self.delegate(ToolId::Share, intent))
            }
            Intent::OpenLogs(_)
            | Intent::Grow(_)
            | Intent::Load(_)
            | Intent::CanFollow(_)
            | Intent::Follow(_)
            | Intent::ShowCluster(_) => requests.extend(self.delegate(ToolId::Import, intent)),
            Intent::ClusterMenu => self.open_cluster_menu(),
            Intent::RestoreDraft | Intent::FollowLine(_) | Intent::PresentDraft => {
                requests.extend(self.delegate(ToolId::Scenario, intent))
            }
            Intent::Edit(_) => requests.extend(self.delegate(ToolId::Table, intent)),
            Intent::Search(_) => requests.extend(self.delegate(ToolId::Find, intent)),
            // `admit` has replaced these.
            Intent::Press(_) | Intent::Advance => {}
        }
    }

    pub(crate) fn handle_msg(&mut self, msg: Msg, requests: &mut Vec<Request>) {
        match msg {
            Msg::Tick(ms) => self.tick(ms),
            Msg::Columns(columns) => self.layout.columns = columns,
            Msg::PlayOrPause => self.play_or_pause(),
            Msg::StepForward => self.go(Destination::Next),
            Msg::StepBack => self.go(Destination::Previous),
            Msg::ToStart => self.seek(self.start()),
            Msg::ToEnd => self.seek(self.play.last_moment()),
            Msg::Leap(share) => self.leap(share),
            Msg::Seek(time) => self.seek(time),
            Msg::SeekRecord(record) => self.go(Destination::Record(record)),
            Msg::Jump(jump, forward) => self.jump(jump, forward),
            Msg::SeekEdge(edge) => self.seek_edge(edge),
            Msg::Speed(place) => self.player.set_speed(place),
            Msg::Fit => self.fit(),
            Msg::Zoom(factor) => self.zoom(factor),
            Msg::ZoomAt(factor, at) => self.window.zoom(factor, at),
            Msg::Pan(share) => self.window.pan(share, self.play.known_end()),
            Msg::Center(at) => self.window.from = Time(at.since(Time(self.window.length.0 / 2)).0),
            Msg::Act(act) => self.choose_action(act),
            Msg::ActAll(acts) => self.make_composed(acts),
            Msg::Select(id) => self.selected.select(Selection::Server(id)),
            Msg::Menu(of) => self.open_menu(of),
            Msg::SelectMessage(id) => self.select_message(id),
            Msg::Deselect => self.selected.clear(),
            Msg::Compose(composed) => self.compose(composed),
            Msg::SwitchSide(id) => self.switch_side(id),
            Msg::SwitchInstead(id) => self.switch_instead(id),
            Msg::Drag(id, to) => self.drag(id, to),
            Msg::GiveUpComposed => self.end_composing(),
            Msg::Type(text) => self.console.type_in(text),
            Msg::Target(target) => self.console.target = target,
            Msg::ReadBy(by) => self.console.reads = by,
            Msg::Send => self.send(),
            Msg::OpenRequest(id) => Opened::turn(&mut self.opened, id),
            Msg::ScrollLogs(from) => self.layout.logs_from = from,
            Msg::OpenLesson(name) => self.open_lesson(name),
            Msg::NextNote => self.next_note(),
            Msg::PreviousNote => self.previous_note(),
            Msg::Lesson(LessonAsk::Answer(place)) => self.answer(place),
            Msg::Lesson(LessonAsk::StartAgain) => self.start_again(),
            Msg::Lesson(_) => _ = self.delegate(ToolId::Course, msg),
            Msg::CloseLesson => self.close_lesson(),
            Msg::ReopenLesson => self.reopen_lesson(),
            Msg::Restart(seed) => self.open_run(playback::Opening::greeting(seed)),
            Msg::Branch(id) => self.switch_branch(id),
            Msg::Show(tab) => self.show_panel(tab),
            Msg::Look => self.selected.is_looking = true,
            Msg::Stretch(whole) => self.layout.is_stretched = whole,
            Msg::Open(opening) => self.open_dialog(opening),
            Msg::Close => self.dialogs.close(),
            Msg::NotSaved => self.notices.show(Notice::NotSaved),
            Msg::CopyRefused(text) => self.dialogs.show_refused(text),
            Msg::Copied | Msg::ShareAs(_) | Msg::Film(_) => _ = self.delegate(ToolId::Share, msg),
            Msg::FocusConsole => self.show_console(),
            Msg::Dismiss => self.dismiss_notice(),
            Msg::Speak(language) => self.language = language,
            Msg::Paint(theme) => self.theme = theme,
            Msg::Fragment(fragment) => self.open_here(&fragment),
            Msg::Option(name, value) => self.set_option(&name, &value),
            Msg::Return(visit) => self.navigate(&visit),
            Msg::Reload(visit) => self.reload(&visit),
            Msg::Undo => self.undo(),
            Msg::CloseAccount => self.play.close_explanation(),
            Msg::PlayAgain => self.play_again(),
            Msg::Drawer(ask) => requests.extend(self.handle_drawer_msg(ask)),
            Msg::Rename(id, name) => self.rename(id, name.trim()),
        }
    }

    /// The position of the run, unless it is playing. A log has no address.
    fn standing_place(&self) -> Option<(BranchId, Time, u64, Option<usize>)> {
        let timeline = self.timeline();
        let note = self.play.lesson().map(|lesson| lesson.place);
        let place = (timeline.current(), timeline.now(), timeline.record(), note);
        (!self.is_moving() && self.play.log().is_none()).then_some(place)
    }

    /// Updates the explanation of a broken property. It is shown where the property broke, until
    /// the run moves on.
    fn account_for(&mut self, is_same_run: bool) {
        if self.is_moving() || !is_same_run {
            self.play.forget_explanation();
        }
        let is_new = !self.is_moving() && self.play.explain();
        if is_new && self.play.lesson().is_none() {
            self.show_panel(Tab::Why);
        }
    }

    fn switch_branch(&mut self, id: BranchId) {
        self.past.revision += u64::from(id != self.timeline().current());
        self.dialogs.open = None;
        self.player.pause();
        if self.timeline().beside().is_some_and(|(beside, _)| beside == id) {
            self.selected.clear();
        }
        self.play.switch(id);
    }

    fn select_message(&mut self, id: MessageId) {
        // While the run plays, the message would arrive before anyone has read its fields.
        self.player.pause();
        self.selected.select_again(Selection::Message(id));
    }

    fn send(&mut self) {
        if let Some(act) = self.console.act() {
            self.act(act);
        }
    }

    fn show_console(&mut self) {
        // The drawer has its place.
        self.drawer.tool = None;
        self.show_panel(Tab::Client);
    }

    fn open_dialog(&mut self, opening: Opening) {
        self.player.pause();
        self.dialogs.open(opening);
        self.share.reset();
        if opening == Opening::Share
            && let Err(error) = self.link()
        {
            self.dialogs.close();
            self.notices.show(Notice::NoLink(error));
        }
    }
}
