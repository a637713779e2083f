//! The words beside a server, and its description for screen readers.

use super::ServerLayout;
use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::{Anchor, LINE, Point};
use crate::state::choice::ComposeKind;
use playback::ServerState;
use scenario::{rows, text};
use sim::RoleKind;

impl ServerLayout<'_> {
    /// Adds the role outside the ring, and the faults beyond it.
    pub(super) fn add_labels(&self, shapes: &mut Vec<Shape>, position: Point) {
        let server = self.server;
        let (mut at, anchor) = self.ring.label(position);
        if self.cut_off_with.is_some() {
            // The red ring needs this room.
            at.y += 3.0_f64.copysign(at.y);
        }

        let font = Font::SMALL.anchored(anchor);
        let colour = if self.cut_off_with.is_some() { Colour::Danger } else { Colour::Muted };
        let words = self.role_words();
        let has_role = !words.is_empty();
        if self.ring.has_side_labels() {
            return self.add_side_labels(shapes, words, colour, position);
        }

        let role = self.label(&words, position, at, font, colour);
        if !self.ring.has_labels() {
            // Small servers stand close together in their site's box.
            if has_role && self.ring.boxes().is_empty() {
                shapes.push(role);
            }
            return;
        }

        let mut notes = server.activities(self.language);
        let has_change = !notes.is_empty();

        // A list of faults would run into a neighbour's. Each fault also has its icon.
        let all_notes = notes.join(" · ");
        let is_long = font.bold().width(&all_notes) > self.ring.size().width / 3.0;
        if server.faults.len() > 1 && is_long {
            notes = vec![text!(self.language, "fault-count", count = server.faults.len())];
        }

        notes.extend(self.panel.names.short(server.id));
        let (font, colour) = if server.faults.is_empty() {
            (font, Colour::Muted)
        } else if server.refuses_to_start {
            (font.bold(), Colour::Danger)
        } else {
            (font.bold(), Colour::Warning)
        };

        // At the edge of the area and in a site, a fault takes the place of the role, which the shape shows too.
        let beyond = Point::new(at.x, at.y + LINE.copysign(at.y));
        let has_room = self.ring.boxes().is_empty()
            && (9.0..self.ring.size().height - 2.0).contains(&(position.y + beyond.y));
        let is_replaced = has_change && !has_room && self.composed.is_none();
        if has_role && !is_replaced {
            shapes.push(role);
            at = beyond;
        }
        if !notes.is_empty() {
            shapes.push(self.label(&notes, position, at, font, colour).titled(&all_notes));
        }
    }

    /// Adds the role, the faults and the name beside a server of a low ring, as far as they fit. The title has all.
    fn add_side_labels(
        &self,
        shapes: &mut Vec<Shape>,
        role: Vec<String>,
        colour: Colour,
        position: Point,
    ) {
        let server = self.server;
        let note_colour = if server.faults.is_empty() { Colour::Muted } else { Colour::Warning };
        let mut lines: Vec<_> = role.into_iter().map(|text| (text, colour)).collect();
        lines.extend(server.activities(self.language).into_iter().map(|text| (text, note_colour)));
        lines.extend(self.panel.names.short(server.id).map(|name| (name, Colour::Muted)));

        let (at, anchor) = self.ring.label(position);
        let font = Font::SMALL.anchored(anchor);
        let x = position.x + at.x;
        let space = if anchor == Anchor::End { x } else { self.ring.size().width - x };

        let words: Vec<&str> = lines.iter().map(|(text, _)| text.as_str()).collect();
        let title = words.join(" · ");
        let max_lines = if self.ring.has_labels() { 2 } else { 1 };
        let mut shown: Vec<_> =
            lines.iter().take(max_lines).map(|(text, colour)| (text.as_str(), *colour)).collect();

        // A note such as "disk stalled" wraps before it is shortened.
        if let [_, (note, colour)] = shown[..]
            && font.width(note) > space
            && let Some((first, rest)) = note.split_once(' ')
        {
            shown.splice(1.., [(first, colour), (rest, colour)]);
        }

        let mut y = at.y - LINE * (shown.len() as f64 - 1.0) / 2.0;
        for (text, colour) in shown {
            let label = Shape::text(font.shortened(text, space), Point::new(at.x, y), font, colour);
            shapes.push(label.marked(Mark::Label).titled(&title));
            y += LINE;
        }
    }

    /// A line of words at a point relative to the server's place. One that would leave the area moves
    /// along its edge, or to the server's inner side.
    fn label(
        &self,
        words: &[String],
        position: Point,
        at: Point,
        font: Font,
        colour: Colour,
    ) -> Shape {
        let text = words.join(" · ");
        if let Some(width) = self.ring.label_width() {
            let shown = font.shortened(&text, width);
            return Shape::text(shown, at, font, colour).marked(Mark::Label).titled(&text);
        }

        let width = font.width(&text);
        let x = position.x + at.x;
        let inner = Point::new(-at.x, 8.0 - at.y);
        let (at, anchor) = match font.anchor {
            Anchor::Middle => {
                (Point::new(self.ring.inside(x, width) - position.x, at.y), Anchor::Middle)
            }
            Anchor::Start if x + width > self.ring.size().width => (inner, Anchor::End),
            Anchor::End if x < width => (inner, Anchor::Start),
            Anchor::Start | Anchor::End => (at, font.anchor),
        };
        Shape::text(text, at, font.anchored(anchor), colour).marked(Mark::Label)
    }

    /// The caption, which names only what is unusual. A plain follower has none.
    fn role_words(&self) -> Vec<String> {
        let mut words = self.additions();
        if let Some(letter) = self.group.and_then(|group| ('A'..='Z').nth(group)) {
            words.push(letter.to_string());
        }

        // While members or groups are composed, the label says what a server will be.
        let shows_future =
            matches!(self.composed, Some((ComposeKind::Members | ComposeKind::Partition, _)));
        let is_follower = self.server.role == RoleKind::Follower;
        if is_follower && !self.ring.has_labels() {
            return words;
        }

        let is_plain_follower =
            self.panel.state(self.server) == ServerState::Role(RoleKind::Follower);
        if self.is_retired() && !shows_future {
            words.insert(0, self.state_name().to_owned());
        } else if let Some(cut_off) = self.cut_off_words()
            && !self.server.cut_off
            && !shows_future
            && self.ring.has_labels()
        {
            words.insert(0, cut_off);
        } else if self.is_unknown() || !is_plain_follower && (!shows_future || words.is_empty()) {
            words.insert(0, self.state_name().to_owned());
        }
        words
    }

    fn state_name(&self) -> &'static str {
        if self.is_unknown() {
            self.language.part(rows!("role"), "unknown", 0)
        } else {
            self.panel.state_name(self.server, self.language)
        }
    }

    /// `cut off, with S5`.
    fn cut_off_words(&self) -> Option<String> {
        let others = self.cut_off_with?;
        if others.is_empty() {
            return Some(text!(self.language, "cut-off").to_owned());
        }
        Some(text!(self.language, "cut-off-with", servers = others))
    }

    /// The additions to the role.
    fn additions(&self) -> Vec<String> {
        let language = self.language;
        let mut words = self.server.role_details(language);
        let part = match self.composed {
            None | Some((ComposeKind::Partition | ComposeKind::Servers, 0)) => return words,
            Some((ComposeKind::Servers, _)) => text!(language, "chosen"),
            Some((ComposeKind::Partition, _)) => text!(language, "other-side"),
            Some((ComposeKind::Members, 0)) => text!(language, "votes"),
            Some((ComposeKind::Members, 1)) => text!(language, "listens"),
            Some((ComposeKind::Members, _)) => text!(language, "no-member"),
        };
        words.push(part.to_owned());
        words
    }

    /// The words that `shape` shows, and then the other facts. Users of voice control say what they see.
    pub(super) fn description(&self, shape: &Shape) -> String {
        let facts = self.facts();
        let mut words: Vec<&str> =
            shape.texts().into_iter().flat_map(|text| text.split(" · ")).collect();
        for fact in &facts {
            if !words.contains(&fact.as_str()) {
                words.push(fact);
            }
        }
        words.join(", ")
    }

    fn facts(&self) -> Vec<String> {
        let Self { server, panel, language, .. } = *self;
        let mut words = vec![server.id.to_string(), self.state_name().to_owned()];
        if !panel.unknown_values.term.contains(server.id) {
            words.push(text!(language, "term", term = server.term.0));
        }
        words.extend(panel.names.full(server.id).map(str::to_owned));
        words.extend(panel.sites.settings.of(server.id).map(ToString::to_string));
        words.extend(self.additions());
        if !server.cut_off {
            words.extend(self.cut_off_words());
        }
        words.extend(server.activities(language));
        words
    }
}
