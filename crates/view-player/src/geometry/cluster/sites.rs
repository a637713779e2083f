//! The boxes of sites, with their servers in rows inside them.

use crate::geometry::{Point, Rect, Size, text_width};
use raft::NodeId;
use sim::Site;

/// The room for a site's name, above its servers.
pub(crate) const HEADING: f64 = 20.0;
/// The distance between a box's edge and its contents.
pub(crate) const PADDING: f64 = 5.0;
/// The room for the role below a server.
const LABEL: f64 = 16.0;
/// The distance between the boxes and the edge of the area.
const MARGIN: f64 = 3.0;
/// The most sites whose lines all have a label.
pub(crate) const MAX_LABELLED: usize = 3;
/// The most rows of servers in one box.
const MAX_LINES: usize = 5;

/// The positions of the sites in each row, clockwise from the top, for 2 to 6 sites. The first that fits is used.
const ARRANGEMENTS: [&[&[usize]]; 8] = [
    &[&[0, 1]],
    &[&[0], &[1]],
    &[&[0], &[2, 1]],
    &[&[0, 1], &[3, 2]],
    &[&[0], &[4, 1], &[3, 2]],
    &[&[0, 1], &[4, 3, 2]],
    &[&[0, 1], &[5, 2], &[4, 3]],
    &[&[0, 1, 2], &[5, 4, 3]],
];

/// The box of a site.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SiteBox {
    /// The site.
    pub site: Site,
    /// Its outline.
    pub rect: Rect,
}

impl SiteBox {
    /// The middle of the servers.
    pub(crate) fn centre(&self) -> Point {
        let Rect { x, y, width, height } = self.rect;
        Point::new(x + width / 2.0, y + height / 2.0)
    }

    /// The point at which a line from the centre to `target` leaves the box.
    pub(crate) fn exit(&self, target: Point) -> Point {
        let centre = self.centre();
        let across = self.rect.width / (target.x - centre.x).abs().max(0.01);
        let down = self.rect.height / (target.y - centre.y).abs().max(0.01);
        centre.toward(target, across.min(down) / 2.0)
    }
}

/// The room that one server takes in a box.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cell {
    pub(crate) radius: f64,
    pub(crate) has_label: bool,
}

impl Cell {
    pub(crate) fn width(self) -> f64 {
        if self.has_label { 2.0 * self.radius + 14.0 } else { 2.0 * self.radius + 5.0 }
    }

    fn height(self) -> f64 {
        2.0 * self.radius + 5.0 + if self.has_label { LABEL } else { 0.0 }
    }

    /// The size of a site's box if its servers stand in so many lines. A name widens it up to `fraction`.
    fn box_size(self, site: &Site, lines: usize, fraction: f64) -> Size {
        const STATUS: f64 = 50.0;
        let count = site.servers().len();
        let columns = count.div_ceil(lines);
        let heading = (text_width(site.name(), 14.0) + STATUS).min(fraction - 2.0 * PADDING);
        Size {
            width: heading.max(columns as f64 * self.width()) + 2.0 * PADDING,
            height: HEADING + count.div_ceil(columns) as f64 * self.height() + PADDING,
        }
    }

    /// The servers of a box with their positions, each line centred.
    pub(crate) fn places(self, frame: &SiteBox) -> impl Iterator<Item = (NodeId, Point)> {
        let Rect { x, y, width, height } = frame.rect;
        let count = frame.site.servers().len();
        let lines = ((height - HEADING - PADDING) / self.height()).round() as usize;
        let columns = count.div_ceil(lines.max(1));
        frame.site.servers().iter().enumerate().map(move |(position, id)| {
            let line = position / columns;
            let in_line = columns.min(count - line * columns) as f64;
            let across = ((position % columns) as f64 - (in_line - 1.0) / 2.0) * self.width();
            let down = HEADING + line as f64 * self.height() + self.radius + 3.0;
            (id, Point::new(x + width / 2.0 + across, y + down))
        })
    }
}

/// The boxes by the positions of their sites; none if they do not fit.
pub(crate) fn arrange(sites: &[Site], cell: Cell, area: Size) -> Option<Vec<SiteBox>> {
    let has_all =
        |rows: &&[&[usize]]| rows.iter().map(|row| row.len()).sum::<usize>() == sites.len();
    ARRANGEMENTS.into_iter().filter(has_all).find_map(|rows| in_rows(sites, rows, cell, area))
}

fn in_rows(sites: &[Site], rows: &[&[usize]], cell: Cell, area: Size) -> Option<Vec<SiteBox>> {
    // The gaps hold the labels of the lines.
    let gap = if sites.len() <= MAX_LABELLED {
        Size { width: 60.0, height: 24.0 }
    } else {
        Size { width: 24.0, height: 10.0 }
    };

    let mut boxes = vec![SiteBox { site: Site::default(), rect: Rect::default() }; sites.len()];
    let mut tops = Vec::new();
    let mut height = 0.0;
    for (number, row) in rows.iter().enumerate() {
        let gaps = (row.len() - 1) as f64;
        let space = area.width - 2.0 * MARGIN - gaps * gap.width;
        let sizes = box_sizes(sites, row, cell, space)?;
        let width: f64 = sizes.iter().map(|size| size.width).sum();

        // The first and the last of three rows stay closer together, so that the boxes form a ring.
        let is_inset = rows.len() == 3 && number != 1;
        let spare = (space - width).min(150.0 * gaps) * if is_inset { 0.3 } else { 1.0 };
        let tallest = sizes.iter().map(|size| size.height).fold(0.0, f64::max);

        let mut x = MARGIN + (space - width - spare) / 2.0;
        for (&position, size) in row.iter().zip(sizes) {
            let y = height + (tallest - size.height) / 2.0;
            let rect = Rect { x, y, width: size.width, height: size.height };
            boxes[position] = SiteBox { site: sites[position], rect };
            tops.push((position, number as f64));
            x += size.width + gap.width + spare / gaps.max(1.0);
        }
        height += tallest + gap.height;
    }

    let spare = area.height - 2.0 * MARGIN - (height - gap.height);
    if spare < 0.0 {
        return None;
    }
    let gaps = (rows.len() - 1) as f64;
    let wider = (spare / gaps.max(1.0)).min(110.0);
    for (position, row) in tops {
        boxes[position].rect.y += MARGIN + (spare - gaps * wider) / 2.0 + row * wider;
    }
    Some(boxes)
}

/// The sizes of the boxes of one row, with the fewest lines of servers that fit into this width.
fn box_sizes(sites: &[Site], row: &[usize], cell: Cell, space: f64) -> Option<Vec<Size>> {
    let fraction = space / row.len() as f64;
    for lines in 1..=MAX_LINES {
        // Names give way before servers do.
        for fraction in [fraction, 0.6 * fraction] {
            let sizes: Vec<Size> =
                row.iter().map(|it| cell.box_size(&sites[*it], lines, fraction)).collect();
            if sizes.iter().map(|size| size.width).sum::<f64>() <= space + 0.01 {
                return Some(sizes);
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use crate::geometry::{Rect, Ring, Size};
    use raft::NodeSet;
    use sim::{Duration, Sites};

    fn sites(sizes: &[u8]) -> Sites {
        let names = ["eu-1", "서울", "ap-northeast-2a", "b", "法兰克福", "virginia"];
        let mut count = 0;
        let mut groups = Vec::new();
        for (name, size) in names.into_iter().zip(sizes) {
            groups.push((name, NodeSet::first(count + size).without(NodeSet::first(count))));
            count += size;
        }
        Sites::new(&groups, |_, _| Duration::ms(20)).expect("sites")
    }

    fn overlap(a: Rect, b: Rect) -> bool {
        a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
    }

    #[test]
    fn every_server_lies_in_its_own_box_and_nothing_overlaps() {
        let layouts: [&[u8]; 10] = [
            &[2, 1],
            &[24, 1],
            &[13, 12],
            &[2, 2, 1],
            &[1, 1, 23],
            &[2, 2, 2, 1],
            &[5, 5, 5, 5, 5],
            &[1, 1, 1, 1, 1, 1],
            &[5, 4, 4, 4, 4, 4],
            &[1, 20, 1, 1, 1, 1],
        ];
        for (width, height) in [(400.0, 400.0), (296.0, 190.0), (720.0, 268.0), (1200.0, 500.0)] {
            for sizes in layouts {
                let sites = sites(sizes);
                let ring = Ring::with_sites(sites.servers(), &sites, Size { width, height });
                let case = format!("{sizes:?} in {width} × {height}");
                assert_eq!(ring.boxes().len(), sizes.len(), "{case}");

                for (position, one) in ring.boxes().iter().enumerate() {
                    let Rect { x, y, width: across, height: down } = one.rect;
                    assert!(
                        x >= 0.0 && y >= 0.0 && x + across <= width && y + down <= height,
                        "{case}"
                    );
                    assert!(
                        ring.boxes()[..position].iter().all(|it| !overlap(it.rect, one.rect)),
                        "{case}"
                    );
                    for id in one.site.servers().iter() {
                        let at = ring.position(id).expect("a place");
                        assert!(
                            x + ring.radius < at.x && at.x + ring.radius < x + across,
                            "{case}"
                        );
                        assert!(y + ring.radius < at.y && at.y + ring.radius < y + down, "{case}");
                    }
                }
                for (position, (_, one)) in ring.positions().iter().enumerate() {
                    let mut others = ring.positions()[..position].iter();
                    assert!(others.all(|(_, it)| it.distance(*one) > 2.0 * ring.radius), "{case}");
                }
            }
        }
    }
}
