//! The moving parts between two records: messages, timers, the playhead and the clock. Each is
//! moved by its own handle.

use super::panes::Sizes;
use crate::panel::cluster::Drawn;
use crate::panel::handle::{Handle, Handles};
use crate::panel::{cluster, scrubber, shape, timeline};
use crate::ports;
use core::f64::consts::TAU;
use litemap::LiteMap;
use sim::MessageId;
use view_player::AnyPlayer;
use view_player::drawing::{MessageDrawing, timer_offset};
use view_player::geometry::{OverviewLayout, Point, Ring, Round, Scale, translate};
use view_player::panel::{ClusterPanel, Motion};
use view_player::words::Language;
use web_sys::Element;

/// Positions the moving parts through their DOM handles.
pub(crate) struct Animator {
    playground: Element,
    handles: Handles,
    messages: LiteMap<MessageId, Drawn>,
}

/// The positions and scales of one animation frame.
pub(crate) struct Scene {
    pub(crate) motion: Motion,
    /// The ring, if one is drawn.
    pub(crate) ring: Option<Ring>,
    pub(crate) scale: Scale,
    /// The scale of an embed's scrubber.
    pub(crate) scrubber: Option<Scale>,
    /// The layout of the timeline's overview, while that is open.
    pub(crate) lanes: Option<OverviewLayout>,
    pub(crate) selected: Option<MessageId>,
    pub(crate) is_playing: bool,
    pub(crate) language: Language,
}

impl Scene {
    /// The frame of a player with this ring, and without a scrubber or an overview.
    pub(crate) fn of(player: &AnyPlayer, cluster: Option<&ClusterPanel>, sizes: &Sizes) -> Self {
        Self {
            motion: Motion::of(player),
            ring: cluster.map(|cluster| cluster.layout(sizes.stage)),
            scale: Scale::of(player.window.from, player.window.to(), sizes.tracks.width),
            scrubber: None,
            lanes: None,
            selected: player.selected_message(),
            is_playing: player.is_moving(),
            language: player.language,
        }
    }
}

impl Animator {
    /// The moving parts of this playground.
    pub(crate) fn new(playground: Element) -> Self {
        let handles = Handles::new(playground.clone());
        Self { playground, handles, messages: LiteMap::new() }
    }

    /// Draws one animation frame.
    pub(crate) fn show(&mut self, scene: &Scene) {
        if let Some(ring) = &scene.ring {
            self.place_messages(
                &scene.motion,
                ring,
                scene.selected,
                !scene.is_playing,
                scene.language,
            );
            self.show_timers(scene, ring);
        }
        self.show_time(scene);
    }

    /// Notes that the page was redrawn, so that elements may be new.
    pub(crate) fn redrawn(&mut self) {
        self.handles.forget_stale();
        // The drawings of the timers and the veil have these attributes too, so Yew may have set them.
        self.handles.forget_values(&["stroke-dashoffset", "width"]);
        self.messages.retain(|_, drawn| drawn.is_connected());
    }

    /// Moves only the messages. `are_targets` is true if the keyboard can reach them.
    pub(crate) fn place_messages(
        &mut self,
        motion: &Motion,
        ring: &Ring,
        selected: Option<MessageId>,
        are_targets: bool,
        language: Language,
    ) {
        let Some(layer) = ports::element(&self.playground, cluster::MESSAGES) else { return };

        self.messages.retain(|id, drawn| {
            let is_in_flight = motion.messages.iter().any(|moving| moving.id == *id);
            if !is_in_flight {
                drawn.remove();
            }
            is_in_flight
        });

        for moving in &motion.messages {
            let Some(drawing) = MessageDrawing::of(moving, ring) else { continue };
            let drawn = self
                .messages
                .entry(moving.id)
                .or_insert_with(|| Drawn::new(&layer, moving, language));
            let is_selected = selected == Some(moving.id);
            drawn.show(drawing, is_selected, are_targets);
        }
    }

    /// Each server's arc is as long as the share of its election timeout that is over.
    fn show_timers(&mut self, scene: &Scene, ring: &Ring) {
        // The arcs of a crowded ring are small and many, so they move by whole pixels while the run plays.
        let is_coarse = scene.is_playing && !ring.has_labels();
        let pixels = (TAU * ring.radius) as f32;

        for &(id, fraction) in &scene.motion.timers {
            let fraction = if is_coarse { (fraction * pixels).floor() / pixels } else { fraction };
            if let Some(arc) = self.handles.of(&shape::timer_name(id)) {
                arc.set("stroke-dashoffset", timer_offset(ring.radius, fraction));
            }
        }
    }

    /// Moves everything that shows the current time: the overview's cursor, the playhead, the scrubber,
    /// the veil over the future, and the clock.
    fn show_time(&mut self, scene: &Scene) {
        let motion = &scene.motion;
        let unclamped_x = scene.scale.x(motion.now);
        let x = unclamped_x.clamp(scene.scale.left, scene.scale.right());

        if let Some(lanes) = &scene.lanes
            && let Some(now) = self.handles.of(timeline::NOW)
        {
            let x = lanes.x(motion.now).px().to_string();
            now.set("x1", x.clone());
            now.set("x2", x);
        }

        if let Some(playhead) = self.handles.of(timeline::PLAYHEAD) {
            // The playhead is hidden if the reader has panned away from it.
            let class = if x == unclamped_x { "playhead" } else { "playhead is-away" };
            playhead.set("class", class.to_owned());
            move_slider(playhead, x, scene);
        }

        if let Some(scale) = scene.scrubber {
            let x = scale.x(motion.now).clamp(scale.left, scale.right());
            if let Some(knob) = self.handles.of(scrubber::KNOB) {
                move_slider(knob, x, scene);
            }
            if let Some(played_part) = self.handles.of(scrubber::DONE) {
                played_part.set("width", (x - scale.left).px().to_string());
            }
        }

        if let Some(veil) = self.handles.of(timeline::FUTURE_OVERLAY) {
            veil.set("x", x.px().to_string());
            veil.set("width", (scene.scale.right() - x).px().to_string());
        }
        if let Some(clock) = self.handles.of(timeline::CLOCK) {
            clock.text(&motion.clock);
        }
    }
}

/// Moves the thumb of a time slider to `x`, and updates the value that screen readers announce.
fn move_slider(thumb: &mut Handle, x: f64, scene: &Scene) {
    thumb.set("transform", translate(Point::new(x, 0.0)));

    // While the run plays, a screen reader could not keep up.
    if !scene.is_playing || !thumb.has_set("aria-valuenow") {
        thumb.set("aria-valuenow", (scene.motion.now.0 / 1_000).to_string());
        thumb.set("aria-valuetext", scene.motion.clock.clone());
    }
}
