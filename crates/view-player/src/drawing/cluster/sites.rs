//! The boxes of the sites, and one line for each pair.

use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::cluster::sites::{HEADING, MAX_LABELLED, PADDING, SiteBox};
use crate::geometry::{Anchor, Point, Ring, path};
use crate::panel::cluster::sites::SiteDetails;
use scenario::{Language, text};
use sim::{ServerFault, Sites};

/// The lines, the boxes over them, and the round trips over both.
pub(crate) fn sites(details: &SiteDetails, ring: &Ring, language: Language) -> Vec<Shape> {
    let boxes = ring.boxes();
    let mut shapes = Vec::new();
    let mut labels = Vec::new();
    for (one, other) in Sites::pairs(boxes.len()) {
        let from = boxes[one].exit(boxes[other].centre());
        let to = boxes[other].exit(boxes[one].centre());
        let line = Shape::path(path(&[from, to]));
        shapes.push(if details.separated.contains(&(one, other)) {
            line.stroke(Colour::Danger, 1.6).dashed(5.0, 5.0).marked(Mark::CutSiteLink)
        } else {
            line.stroke(Colour::Strong, 1.4).marked(Mark::SiteLink)
        });

        // Among many sites, the middle of a line may lie behind a box. Its far end never does.
        let inset = (8.0 / from.distance(to).max(1.0)).min(0.5);
        let fraction = match details.selected {
            _ if boxes.len() <= MAX_LABELLED => 0.5,
            Some(selected) if selected == one => 1.0 - inset,
            Some(selected) if selected == other => inset,
            Some(_) | None => continue,
        };
        labels.push(round_trip(details, (one, other), language).at(from.toward(to, fraction)));
    }

    shapes.extend(boxes.iter().map(|frame| site(details, frame, language)));
    shapes.extend(labels);
    shapes
}

fn round_trip(details: &SiteDetails, (one, other): (usize, usize), language: Language) -> Shape {
    let text = details.settings.round_trip(one, other).to_string();
    let font = Font::SMALL;
    let background = Shape::centred_rect(font.width(&text) + 8.0, 16.0, 4.0).fill(Colour::Panel);
    let title = text!(language, "site-round-trip", time = text);
    let label = Shape::text(text, Point::new(0.0, 4.0), font, Colour::Muted);
    Shape::group(vec![background, label]).marked(Mark::RoundTrip).titled(&title)
}

/// A box with its name and its fault.
fn site(details: &SiteDetails, frame: &SiteBox, language: Language) -> Shape {
    let SiteBox { site, rect } = *frame;
    let fault = fault(details, frame, language);

    let outline = Shape::rect(rect, 10.0);
    let outline = match fault {
        Some(_) => outline.fill(Colour::Panel).stroke(Colour::Danger, 1.2).dashed(5.0, 4.0),
        None => outline.fill(Colour::Empty).stroke(Colour::Strong, 1.0),
    };
    let is_selected = details.selected == Some(site.position());
    let mut shapes = vec![if is_selected { outline.stroke(Colour::Accent, 2.0) } else { outline }];

    // The outline shows a fault too, so its word gives way to the name.
    let inset = PADDING + 3.0;
    let space = rect.width - 2.0 * inset;
    let baseline = rect.y + HEADING - 5.0;
    let font = Font::SMALL.bold().anchored(Anchor::Start);
    let name = font.shortened_name(site.name(), space);
    let rest = space - font.width(&name);
    shapes.push(Shape::text(name, Point::new(rect.x + inset, baseline), font, Colour::Ink));

    let font = Font::SMALL.anchored(Anchor::End);
    if let Some(fault) = fault.filter(|fault| font.width(fault) <= rest) {
        let at = Point::new(rect.x + rect.width - inset, baseline);
        shapes.push(Shape::text(fault, at, font, Colour::Danger).marked(Mark::SiteFault));
    }
    Shape::group(shapes).marked(Mark::Site).titled(site.name())
}

/// The word for a site that has failed as a whole. Of two separated sites, the one with a majority has not.
fn fault(
    details: &SiteDetails,
    SiteBox { site, .. }: &SiteBox,
    language: Language,
) -> Option<&'static str> {
    let is_alone = details.separations(site) + 1 == details.settings.len();
    let is_minority = details.majority != Some(site.position());
    match details.failed.iter().find(|(failed, _)| failed == site) {
        Some((_, ServerFault::Frozen)) => Some(text!(language, "frozen")),
        Some(_) => Some(text!(language, "site-down")),
        None if is_alone && is_minority => Some(text!(language, "cut-off")),
        None => None,
    }
}
