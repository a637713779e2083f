//! The small signs of messages, faults, roles and steps, each around the origin.

use super::mark::Mark;
use super::paint::Colour;
use super::shape::Shape;
use crate::geometry::shapes::CROWN;
use crate::panel::FaultMark as Fault;
use raft::Term;
use sim::{MessageKind, RoleKind};

const DISK_PLATE: &str = "M-10.5-8.9a10.5 2.6 0 0 1 21 0v17.8a10.5 2.6 0 0 1-21 0Z";
const DISK_FACE: &str = "M-7.5-5.9a7.5 2.6 0 0 1 15 0v11.8a7.5 2.6 0 0 1-15 0Z";

/// A message. A heartbeat points to the right.
pub fn message(kind: MessageKind, colour: Colour) -> Shape {
    let circle = Shape::circle(9.0);
    let square = Shape::centred_rect(16.0, 14.0, 2.0);
    match kind {
        MessageKind::VoteRequest | MessageKind::PreVoteRequest | MessageKind::ReadIndexRequest => {
            hollow(circle, "M-2.8-2.3a2.8 2.8 0 1 1 4.3 2.4C.4.8 0 1.2 0 2.2M0 4.9v.2", colour)
        }
        MessageKind::Vote | MessageKind::PreVote | MessageKind::ReadIndex => {
            hollow(circle, "m-3.8.2 2.7 2.8L4-2.8", colour)
        }
        MessageKind::VoteDenial | MessageKind::PreVoteDenial => {
            hollow(circle, "m-3-3 6 6M3-3l-6 6", colour)
        }
        MessageKind::TimeoutNow => {
            hollow(circle, "M-4.2-3.5-.7 0l-3.5 3.5M.7-3.5 4.2 0 .7 3.5", colour)
        }
        MessageKind::Acknowledgement | MessageKind::SnapshotProgress => {
            hollow(square, "m-3.5.2 2.5 2.6 4.7-5.2", colour)
        }
        MessageKind::Rejection => hollow(square, "m-2.8-2.8 5.6 5.6m0-5.6-5.6 5.6", colour),
        MessageKind::Entries => {
            solid(Shape::centred_rect(23.0, 16.0, 2.5), "M-6.5-2.7h13m-13 5.4h13", colour)
        }
        MessageKind::Snapshot => {
            let cube = Shape::path("M0-11 9.5-5.5v11L0 11-9.5 5.5v-11Z");
            solid(cube, "M-9.5-5.5 0 0l9.5-5.5M0 0v11", colour)
        }
        MessageKind::Heartbeat => Shape::path("M-8-7.5 10 0-8 7.5Z").fill(colour),
    }
}

/// The rotation of a message that flies in this direction. Only a heartbeat points somewhere.
#[must_use]
pub fn message_rotation(kind: MessageKind, heading: f64) -> f64 {
    if kind == MessageKind::Heartbeat { heading.round() } else { 0.0 }
}

/// The cross over a lost message.
pub fn lost() -> Shape {
    line("m-12-12 24 24m0-24-24 24", Colour::Danger, 2.6).marked(Mark::Lost)
}

fn hollow(outline: Shape, sign: &str, colour: Colour) -> Shape {
    Shape::group(vec![outline.fill(Colour::Panel).stroke(colour, 2.0), line(sign, colour, 1.8)])
}

fn solid(body: Shape, cuts: &str, colour: Colour) -> Shape {
    Shape::group(vec![body.fill(colour), Shape::path(cuts).stroke(Colour::Panel, 2.0)])
}

fn line(data: &str, colour: Colour, width: f64) -> Shape {
    Shape::path(data).stroke(colour, width).round()
}

/// A fault of a disk, a clock or a link.
pub fn fault(fault: Fault) -> Shape {
    match fault {
        Fault::DiskWriting => disk(line("M0-1.4V6m-2.6-2.8L0 6l2.6-2.8", Colour::Ink, 1.5)),
        Fault::DiskSlow => disk(line("M-3.8 3h.01M0 3h.01M3.8 3h.01", Colour::Ink, 2.4)),
        Fault::DiskStalled => disk(line("M-2.4-.4v6.2M2.4-.4v6.2", Colour::Ink, 2.4)),
        Fault::DiskFull => {
            let contents = "M-7.5-5.9a7.5 2.6 0 0 0 15 0v11.8a7.5 2.6 0 0 1-15 0Z";
            disk(Shape::path(contents).fill(Colour::Ink))
        }
        Fault::DiskCorrupt => disk(line("m1.5-3.5-4 4.2 4.4 1.6-3.4 5", Colour::Danger, 1.8)),
        Fault::DiskTorn => {
            disk(line("m-7.5 2.2 3 2.2L-1.8 2l3 2.4L4.2 2l3.3 2.2", Colour::Danger, 1.8))
        }
        Fault::DiskWiped => {
            let face = Shape::path(DISK_FACE).dashed(2.5, 2.5);
            badge(Shape::path(DISK_PLATE), face, "M-3 2h6")
        }
        Fault::ClockFast => clock("M-4-3.4 0 0-4 3.4M.6-3.4 4.6 0 .6 3.4"),
        Fault::ClockSlow => clock("M4-3.4 0 0 4 3.4M-.6-3.4-4.6 0-.6 3.4"),
        Fault::ClockJumped => clock("M-4.4 2.6a4.6 5 0 0 1 8.6-1.2M4.7-2.2v4H.8"),
        Fault::Inbox => {
            let plate = Shape::centred_rect(32.0, 24.0, 6.0);
            badge(plate, Shape::centred_rect(26.0, 16.0, 1.0), "M-13 4h6l2.5 4M13 4H7L4.5 8")
        }
        Fault::LinkSlow => link("M-16 0q4-8 8 0t8 0 8 0 8 0"),
        Fault::LinkLossy => link("M-16 0h32").dashed(7.0, 5.0),
        Fault::LinkDuplicates => link("M-16-3h32m-32 6h32"),
        Fault::LinkReorders => link("M-16-4c12 0 20 8 32 8m-32 0c12 0 20-8 32-8"),
        Fault::LinkNarrow => link("M-16-5c10 0 8 4 16 4s6-4 16-4m-32 10c10 0 8-4 16-4s6 4 16 4"),
        Fault::LinkOneWay => line("M-14 0H5M-1-5.5 5 0l-6 5.5M9-9V9", Colour::Danger, 1.8),
    }
}

/// An outlined face with some lines, on a plate that keeps other lines away.
fn badge(plate: Shape, face: Shape, lines: &str) -> Shape {
    Shape::group(vec![
        plate.fill(Colour::Panel),
        face.stroke(Colour::Ink, 1.5),
        line(lines, Colour::Ink, 1.5),
    ])
}

fn disk(sign: Shape) -> Shape {
    let rim = "M-7.5-5.9a7.5 2.6 0 0 0 15 0";
    Shape::group(vec![badge(Shape::path(DISK_PLATE), Shape::path(DISK_FACE), rim), sign])
}

fn clock(sign: &str) -> Shape {
    badge(Shape::circle(12.0), Shape::circle(8.7), &format!("M0-11.2v2.2M-2-11.4h4{sign}"))
}

fn link(data: &str) -> Shape {
    line(data, Colour::Muted, 1.3)
}

/// A role before a server's name: a shape, so that colour is never alone.
pub(crate) fn role(role: RoleKind, term: Term) -> Shape {
    let colour = Colour::Term(term);
    match role {
        RoleKind::Leader => Shape::path(CROWN).fill(colour).scaled(0.8),
        RoleKind::Follower => Shape::circle(4.5).fill(colour),
        RoleKind::Learner => Shape::centred_rect(8.0, 8.0, 2.0).stroke(colour, 2.0),
        RoleKind::PreCandidate => Shape::circle(4.0).stroke(colour, 2.0),
        RoleKind::Candidate => Shape::circle(4.0).stroke(colour, 2.0).dashed(2.6, 1.6),
        RoleKind::Down => Shape::path("m-4-4 8 8m0-8-8 8").stroke(Colour::Muted, 2.0),
    }
}

/// The ring around the selected step towards a violation.
pub(crate) fn step(radius: f64) -> Shape {
    Shape::circle(radius).stroke(Colour::Danger, 2.0).marked(Mark::ViolationRing)
}
