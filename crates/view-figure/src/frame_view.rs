//! The controls around the panels of an embedded playground.

use crate::frame::state::Frame;
use sim::Time;
use view_player::Player;
use view_player::choice::{Panel, Tool};
use view_player::panel::{MarkerView, NoticeView, markers};

/// The controls around the panels of an embedded playground.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedView {
    /// The places of its panels, in this order. `Page::stage` and Why say what fills them.
    pub panels: Vec<Panel>,
    /// True if there are playback controls and a time line.
    pub has_controls: bool,
    /// True if readers cannot act on the cluster.
    pub is_readonly: bool,
    /// The part of the run that it shows.
    pub from: Time,
    /// See `from`.
    pub to: Time,
    /// The events of the run.
    pub markers: Vec<MarkerView>,
    /// The address of the same moment in the full playground.
    pub link: String,
    /// True if it could not open its run, and shows only the notice.
    pub has_no_run: bool,
    /// True if it is operated by the buttons of a task, which the page around it shows.
    pub has_task: bool,
    /// True if it takes the place of a step's picture, whose article has the title and the text.
    pub is_bare: bool,
    /// True if it stands in for the lab in a frame of a fixed size.
    pub is_framed: bool,
    /// True if it offers Start again, because its reader has changed the recording.
    pub can_start_again: bool,
}

impl EmbedView {
    /// The frame of a figure at its moment.
    #[must_use]
    pub fn of(frame: &Frame, player: &Player) -> Self {
        let options = &frame.options;
        let mut window = player.clip_window().unwrap_or(player.window);
        if let (Some(start), Some(end)) = (options.start(), options.end())
            && start < end
            && start <= player.playback.now()
        {
            window.from = start;
            window.length = end.since(start);
        }

        Self {
            panels: frame.panels(player),
            has_controls: options.has_controls,
            is_readonly: options.is_readonly,
            from: window.from,
            to: window.to(),
            markers: markers(player, window),
            link: format!("{}#{}", frame.address, frame.link),
            has_no_run: player.notices.open_error().is_some(),
            has_task: frame.task.is_some(),
            is_bare: player.figure_note().is_some(),
            is_framed: options.is_framed,
            can_start_again: frame.acted_at.is_some(),
        }
    }
}

impl Frame {
    /// The notice that the figure shows.
    #[must_use]
    pub fn notice(&self, player: &Player) -> Option<NoticeView> {
        // No fresh cluster is shown instead, as it is in the lab.
        if let Some(error) = player.notices.open_error() {
            return Some(NoticeView { is_error: true, text: error.text(player.language) });
        }

        let notice = NoticeView::of(player);
        if notice.is_some() || self.tool() == Some(Tool::Compare) {
            return notice;
        }
        NoticeView::of_comparison(player)
    }
}
