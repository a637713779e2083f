//! The articles of the served page. A thread builds them, so that the page never waits for them.

use crate::{Outcome, bundle, project, report, run, workspace};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Sender};
use std::thread;

/// The articles that are out of date.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Job {
    All,
    One(String),
}

impl Job {
    /// The job after a change to this file; none if it is a source of the playground itself.
    pub(super) fn after_change(file: &Path) -> Option<Self> {
        const SHARED: [&str; 4] = [
            "crates/render-site",
            "crates/scenario/lessons/runs",
            "crates/scenario/lessons/tasks",
            "web/course",
        ];
        if SHARED.iter().any(|folder| file.starts_with(folder)) {
            return Some(Self::All);
        }
        if file.starts_with("docs") {
            return Some(Self::One("manual".to_owned()));
        }

        let name = file.strip_prefix("crates/scenario/lessons").ok()?.to_str()?;
        let (lesson, _) = name.split_once('.')?;
        if name.ends_with(".md") { Some(Self::One(lesson.to_owned())) } else { None }
    }

    fn run(&self, folder: &Path) -> Outcome {
        let mut course = run::program(project::root().join("target/debug/render-site"));
        course.arg(folder);
        match self {
            Self::All => {
                bundle::search(folder)?;
                workspace::build_site_renderer()?;
                run::succeed(&mut course)?;
                bundle::train_search(folder)
            }
            Self::One(name) => run::succeed(course.args(["--only", name])),
        }
    }
}

/// Starts the thread that writes the articles into the served folder.
pub(super) fn start(folder: PathBuf, port: u16) -> Sender<Job> {
    let (sender, jobs) = mpsc::channel::<Job>();
    thread::spawn(move || {
        let mut is_complete = false;
        while let Ok(first) = jobs.recv() {
            let others = jobs.try_iter().filter(|job| *job != first).count();
            let job = if is_complete && others == 0 { first } else { Job::All };

            let outcome = job.run(&folder);
            if job == Job::All {
                is_complete = outcome.is_ok();
            }
            match outcome {
                Ok(()) => report::note(&format!("articles: http://127.0.0.1:{port}/course/en/")),
                Err(why) => report::note(&format!("{why:#}")),
            }
        }
    });
    sender
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_article_is_built_without_the_page() {
        let job = |file: &str| Job::after_change(&Path::new("crates/scenario/lessons").join(file));
        assert_eq!(job("old-entry.ko.md"), Some(Job::One("old-entry".to_owned())));
        assert_eq!(job("runs/figure-8e.raft"), Some(Job::All));
        assert_eq!(job("old-entry.raft"), None);
    }
}
