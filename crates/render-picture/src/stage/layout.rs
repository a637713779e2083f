//! The measures of the stage in pixels, for a picture of one width.

use raft::NodeId;
use view_player::geometry::Point;
use view_player::stage::measures::{Layout, figure};
use view_player::stage::{Lane, Scene, Stage, StageServer, StageSize, measures};

/// The font size.
pub(super) const EM: f64 = figure::EM as f64;
pub(super) const MARGIN: f64 = figure::MARGIN as f64;

/// A length in em as pixels.
pub(super) fn em(length: f32) -> f64 {
    f64::from(length) * EM
}

/// The places on a stage.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StageLayout {
    pub(super) measures: Layout,
    /// The width of the picture.
    pub(super) width: f64,
    /// The top of the lanes.
    pub(super) top: f64,
    pub(super) plan: StageSize,
    /// The servers from left to right.
    servers: [Option<NodeId>; StageSize::MAX_COLUMNS],
    has_clusters: bool,
    has_wide_entries: bool,
}

impl StageLayout {
    /// The room of a stage that begins at this height, with its clients.
    pub(super) fn new(scene: &Scene, width: f64, top: f64) -> Self {
        let clients = if scene.clients.is_some() { em(figure::CLIENTS_HEIGHT) } else { 0.0 };
        Self {
            measures: layout(scene, width),
            width,
            top: top + clients,
            plan: scene.stage.size,
            servers: core::array::from_fn(|column| scene.stage.servers.get(column).map(|it| it.id)),
            has_clusters: scene.clusters.is_some(),
            has_wide_entries: scene.has_wide_entries(),
        }
    }

    pub(super) fn lane_width(self) -> f64 {
        self.width - 2.0 * MARGIN
    }

    /// The left edge of the first column.
    pub(super) fn left(self) -> f64 {
        let names = f64::from(self.measures.figure_names(self.plan.has_indexes));
        MARGIN + self.lane_width() * names / 100.0
    }

    pub(super) fn column_width(self) -> f64 {
        (self.width - MARGIN - self.left()) / self.plan.columns.max(1) as f64
    }

    /// The place that is so many percent from the left of the columns.
    pub(super) fn x(self, percent: f32) -> f64 {
        self.left() + (self.width - MARGIN - self.left()) * f64::from(percent) / 100.0
    }

    /// The place at this height, in percent of the lanes' scale.
    pub(super) fn y(self, percent: f32) -> f64 {
        self.top + em(self.measures.figure_scale()) * f64::from(percent) / 100.0
    }

    /// A point of a message or a link.
    pub(super) fn on_path(self, (x, y): (f32, f32)) -> Point {
        Point::new(self.x(x), self.y(self.measures.height_of_path(y)))
    }

    pub(super) fn column_middle(self, server: NodeId) -> f64 {
        let position = self.servers.iter().position(|id| *id == Some(server));
        let column = position.unwrap_or(usize::from(server.number()) - 1);
        self.x(Stage::column(column, self.plan.columns))
    }

    /// The centre of a server.
    pub(crate) fn place(self, server: &StageServer) -> Point {
        Point::new(self.column_middle(server.id), self.y(self.measures.middle(server.lane)))
    }

    /// The radius from which the sizes of all servers follow.
    pub(crate) fn radius(self) -> f64 {
        let across = self.column_width() * f64::from(self.measures.radius_across()) / 100.0;
        across.min(self.y(self.measures.radius_down()) - self.top)
    }

    /// The pixels for one unit of the square of 100 in which a server of this lane is drawn.
    pub(crate) fn unit(self, lane: Lane) -> f64 {
        self.radius() * f64::from(measures::diameter(lane)) / 100.0
    }

    pub(super) fn logs_top(self) -> f64 {
        let members = if self.plan.has_joint { em(measures::MEMBERS_HEIGHT) } else { 0.0 };
        self.y(measures::LOGS) + members
    }

    pub(super) fn logs_bottom(self) -> f64 {
        self.logs_top() + em(figure::ROW_HEIGHT) * self.plan.rows as f64
    }

    /// The top of a row of the logs, and the height of so many rows from there.
    pub(super) fn rows(self, first: usize, count: usize) -> (f64, f64) {
        let gap = em(if self.plan.has_indexes { 0.18 } else { 0.25 });
        let pitch = (self.logs_bottom() - self.logs_top() + gap) / self.plan.rows.max(1) as f64;
        (self.logs_top() + pitch * first as f64, pitch * count as f64 - gap)
    }

    pub(super) fn entry_width(self) -> f64 {
        let whole = self.column_width() * 0.92;
        if self.has_wide_entries { whole } else { whole.min(em(10.0)) }
    }

    /// The top of the legend.
    pub(super) fn legend_top(self) -> f64 {
        let brackets = if self.has_clusters { em(measures::BRACKETS_HEIGHT) } else { 0.0 };
        self.logs_bottom() + brackets
    }

    pub(super) fn bottom(self) -> f64 {
        self.legend_top() + em(measures::LEGEND_HEIGHT)
    }
}

pub(super) fn layout(scene: &Scene, width: f64) -> Layout {
    Layout {
        is_narrow: width <= f64::from(figure::BREAKPOINT),
        has_two_lanes: scene.hides_candidate_lane,
    }
}
