//! The servers of the stage in words.

use super::cluster::StageServer;
use super::drawing::{self, ServerMark};
use super::lane::Lane;
use super::logs::EntryView;
use super::scene::Scene;
use core::fmt::Display;
use scenario::typography::comma;
use scenario::{key, text};

impl Scene {
    /// A server in words, for a screen reader. It starts with the visible text, which users of voice control say.
    #[must_use]
    pub fn describe(&self, server: &StageServer) -> String {
        let log: Vec<String> = server.log.iter().map(|it| self.describe_entry(it)).collect();
        let log = if log.is_empty() {
            text!(self.language, "scene.no-entry").to_owned()
        } else {
            log.join(", ")
        };

        let key = match server.lane {
            Lane::Leader => key!("scene.server-leader"),
            Lane::Candidate => key!("scene.server-candidate"),
            Lane::Follower => key!("scene.server-follower"),
            Lane::Down => key!("scene.server-down"),
        };
        let shown = self.visible_texts(server).join(comma(self.language));
        let values: [(&str, &dyn Display); 4] = [
            ("server", &shown),
            ("votes", &server.votes),
            ("needed", if self.hides_majority { &"?" } else { &self.stage.needed }),
            ("log", &log),
        ];
        let mut text = self.language.format(key, &values);

        let note = server.note();
        if !shown.contains(&note) {
            text = format!("{text}, {note}");
        }

        if !self.is_free {
            return text;
        }
        let does = if server.lane == Lane::Down {
            key!("scene.restart-it")
        } else {
            key!("scene.crash-it")
        };
        format!("{text}. {}", self.language.text(does))
    }

    /// An entry in words, with its term if the picture shows it.
    fn describe_entry(&self, entry: &EntryView) -> String {
        let text = self.entry(entry);
        if self.stage.size.has_indexes && !entry.text.is_empty() {
            format!("{text} ({})", self.term(entry.term))
        } else {
            text
        }
    }

    /// The texts on a server and below it, in the order of drawing.
    fn visible_texts(&self, server: &StageServer) -> Vec<String> {
        let mut texts = Vec::new();
        for mark in drawing::server(self, server) {
            if mark == ServerMark::Name {
                texts.push(server.id.to_string());
            } else if let ServerMark::Term(text) | ServerMark::Down(text) | ServerMark::Note(text) =
                mark
            {
                texts.push(text);
            }
        }
        texts
    }
}
