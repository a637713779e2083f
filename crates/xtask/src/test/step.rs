//! The steps of `cargo xtask test`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// Tools for the quick tier are fetched, so that each takes its own time only.
    Setup,
    /// The sources are formatted.
    Format,
    /// No files or folders import each other in a cycle.
    Cycles,
    /// The tests that need no browser.
    Native,
    /// New JavaScript and CSS have no warning, and new JavaScript has right types.
    Lint,
    /// Neither the native nor the wasm build has a warning.
    Clippy,
    /// One browser test for each feature, on the development page.
    Smoke,
    /// Programs written against the last release still compile.
    Released,
    /// The page is built for publication.
    Page,
    /// The tests of the page, in a browser.
    Browser,
    /// Tools for the release tier are fetched.
    Tools,
    /// The programs that build the page have no warning.
    ToolLints,
    /// Licences and sources of the dependencies are among those allowed.
    Deny,
    /// The engine builds for a target that has no std.
    NoStd,
    /// The engine does the same in a release build, and is there as wasm for the browser tests.
    Parity,
    /// Clusters of other programs, and another implementation's tables.
    Others,
    /// The same schedules end alike with other people's Raft, and histories are judged alike.
    Peers,
    /// Faults planted into a copy of the algorithm are found.
    Planted,
    /// The npm package and the archive of `raft-lab` are built as they are published.
    Package,
    /// A second build in another folder makes the same bytes. It begins with the first one.
    Reproducible,
    /// The tests of what is published besides the page, and of the page in other browsers.
    Browsers,
}

impl Step {
    /// The quick tier, in an order in which a mistake shows early.
    pub(crate) const QUICK: &[Step] = &[
        Step::Setup,
        Step::Format,
        Step::Cycles,
        Step::Native,
        Step::Lint,
        Step::Clippy,
        Step::Smoke,
    ];

    /// The release tier: all other steps.
    pub(crate) const RELEASE: &[Step] = &[
        Step::Tools,
        Step::ToolLints,
        Step::Released,
        Step::Deny,
        Step::NoStd,
        Step::Parity,
        Step::Others,
        Step::Peers,
        Step::Planted,
        Step::Page,
        Step::Browser,
        Step::Package,
        Step::Reproducible,
        Step::Browsers,
    ];

    /// All steps, in the order in which they run.
    pub(crate) fn all() -> Vec<Step> {
        [Self::QUICK, Self::RELEASE].concat()
    }

    /// These steps, once each, in the order in which they run.
    pub(super) fn in_order(steps: &[Step]) -> Vec<Step> {
        Self::all().into_iter().filter(|step| steps.contains(step)).collect()
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Step::Setup => "setup",
            Step::Format => "fmt",
            Step::Cycles => "cycles",
            Step::Native => "native",
            Step::Lint => "lint",
            Step::Clippy => "clippy",
            Step::Smoke => "smoke",
            Step::ToolLints => "tool-lints",
            Step::Page => "page",
            Step::Browser => "browser",
            Step::Tools => "tools",
            Step::Released => "released",
            Step::Deny => "deny",
            Step::NoStd => "no-std",
            Step::Parity => "parity",
            Step::Others => "others",
            Step::Peers => "peers",
            Step::Planted => "planted",
            Step::Package => "package",
            Step::Reproducible => "reproducible",
            Step::Browsers => "browsers",
        }
    }

    pub(crate) fn about(self) -> &'static str {
        match self {
            Step::Setup => "fetches what these steps need",
            Step::Format => "the sources are formatted",
            Step::Cycles => "no files or folders import each other in a cycle",
            Step::Native => "the tests that need no browser",
            Step::Lint => "no warning in new JavaScript and CSS",
            Step::Clippy => "no warning, natively and for the page",
            Step::Smoke => "each feature once, in Chromium, on the development page",
            Step::ToolLints => "no warning in the programs that build the page",
            Step::Page => "builds the release page and the course into dist/",
            Step::Browser => "the tests of the page in Chromium",
            Step::Tools => "fetches what the steps after it need",
            Step::Released => "programs written against the last release compile",
            Step::Deny => "licences and sources of dependencies, if cargo-deny is there",
            Step::NoStd => "the engine builds where there is no std",
            Step::Parity => "the same digests in release; builds the engine as wasm",
            Step::Others => "the logs of real clusters, and another Raft's tables",
            Step::Peers => "the same schedules and histories through ours and others",
            Step::Planted => "faults planted into a copy of the algorithm are found",
            Step::Package => "builds the npm packages and the archives",
            Step::Reproducible => "a build elsewhere makes the same bytes (only with --strict)",
            Step::Browsers => "packages, books, sites, digests in wasm; Firefox and WebKit",
        }
    }

    /// The step without which this one would say nothing.
    pub(super) fn needs(self) -> Option<Step> {
        match self {
            Step::Browser | Step::Reproducible | Step::Package => Some(Step::Page),
            Step::Browsers => Some(Step::Package),
            Step::Setup | Step::Format | Step::Cycles | Step::Native => None,
            Step::Lint | Step::Clippy | Step::Page | Step::Tools | Step::Released => None,
            Step::Deny | Step::NoStd | Step::Parity | Step::Others | Step::Peers => None,
            Step::Planted | Step::Smoke | Step::ToolLints => None,
        }
    }
}
