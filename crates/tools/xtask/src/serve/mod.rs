//! `cargo xtask serve`: the page at an address, built again whenever a source changes.
//!
//! The files are served as any static host would. Trunk's own server adds a script, a
//! policy and a fall-back page, so what a contributor saw would not be what is published.

mod articles;
mod placeholders;
mod sources;

use crate::page::{Builder, Profile};
use crate::{Outcome, project, public_url, report};
use anyhow::anyhow;
use articles::Job;
use sources::Sources;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

/// The interval at which the sources are checked.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Builds and serves the page until the program is ended. Its share links lead to `url`, if there is one.
pub(crate) fn serve(expected: u16, profile: Profile, url: Option<&str>) -> Outcome {
    report::heading("build");
    // A folder of its own, so that a saved file never replaces a page under test.
    let folder = project::root().join("target/serve").join(profile.name());
    let mut sources = Sources::scan();
    let builder = Builder::new(profile)?;
    build(&builder, &folder, url)?;
    let (listener, port) = static_host::listen(expected).map_err(anyhow::Error::msg)?;
    report::heading("serve");
    if port != expected {
        report::note(&format!("port {expected} is taken, so the next free one is used"));
    }
    println!("\n   http://127.0.0.1:{port}/\n");
    if profile == Profile::Development {
        report::note("this is the development build, which is larger and slower;");
        report::note("`cargo xtask serve --release` serves the published page");
    }
    report::note("the page is built again when a source changes; Ctrl-C ends this");
    let served = folder.clone();
    thread::spawn(move || static_host::serve(&listener, &served));

    report::note("the articles are being built in the background");
    let articles = articles::start(folder.clone(), port);
    let rebuild =
        |job: Job| articles.send(job).map_err(|_| anyhow!("the build of the articles panicked"));
    rebuild(Job::All)?;

    loop {
        thread::sleep(POLL_INTERVAL);
        let now = Sources::scan();
        let changes = now.changes_since(&sources);
        let Some(changed) = changes.first() else { continue };
        report::heading(&format!("{} changed", changed.display()));
        sources = now;

        let jobs: Option<Vec<Job>> = changes.iter().map(|file| Job::after_change(file)).collect();
        if let Some(jobs) = jobs {
            jobs.into_iter().try_for_each(rebuild)?;
            continue;
        }

        let start = Instant::now();
        match build(&builder, &folder, url) {
            Ok(()) => {
                report::note(&format!("built in {}", report::duration(start.elapsed())));
                rebuild(Job::All)?;
            }
            Err(why) => report::note(&format!("{why:#}; the page from before is still served")),
        }
    }
}

fn build(builder: &Builder, folder: &Path, url: Option<&str>) -> Outcome {
    builder.build(folder)?;
    placeholders::write(folder)?;
    let Some(url) = url else { return Ok(()) };

    // The build of the articles writes `index.html` again, from `index.htm`.
    for page in ["index.html", "index.htm"] {
        public_url::write_into(&folder.join(page), url)?;
    }
    Ok(())
}
