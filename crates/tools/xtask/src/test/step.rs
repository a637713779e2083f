//! The steps of `cargo xtask test`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// The toolchains and the crates are fetched.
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
    /// A few browser tests, on the development page.
    Smoke,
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
    /// The npm packages and the archives are built.
    Package,
    /// The packages are installed and used, and the engine has the same digests in wasm.
    Published,
    /// A second build in another folder makes the same bytes. It begins with the first one.
    Reproducible,
    /// Site generators build sites with the player.
    Sites,
    /// The page works in Firefox and WebKit.
    Browsers,
}

impl Step {
    /// The quick tier, in an order in which a mistake shows early.
    pub(crate) const QUICK: &[Step] =
        &[Step::Setup, Step::Format, Step::Cycles, Step::Native, Step::Smoke];

    /// The release tier: the lints, and everything that is published.
    pub(crate) const RELEASE: &[Step] = &[
        Step::Tools,
        Step::Lint,
        Step::Clippy,
        Step::ToolLints,
        Step::Deny,
        Step::NoStd,
        Step::Parity,
        Step::Page,
        Step::Browser,
        Step::Package,
        Step::Published,
    ];

    /// The steps that `--strict` adds to the release tier. Each installs or builds large programs of its own.
    pub(crate) const STRICT: &[Step] = &[
        Step::Reproducible,
        Step::Others,
        Step::Peers,
        Step::Planted,
        Step::Sites,
        Step::Browsers,
    ];

    /// All steps, in the order in which they run.
    pub(crate) fn all() -> Vec<Step> {
        [Self::QUICK, Self::RELEASE, Self::STRICT].concat()
    }

    /// The names of these steps, separated by commas.
    pub(super) fn names(steps: &[Step]) -> String {
        let names: Vec<&str> = steps.iter().map(|step| step.name()).collect();
        names.join(", ")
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
            Step::Deny => "deny",
            Step::NoStd => "no-std",
            Step::Parity => "parity",
            Step::Others => "others",
            Step::Peers => "peers",
            Step::Planted => "planted",
            Step::Package => "package",
            Step::Published => "published",
            Step::Reproducible => "reproducible",
            Step::Sites => "sites",
            Step::Browsers => "browsers",
        }
    }

    pub(crate) fn about(self) -> &'static str {
        match self {
            Step::Setup => "fetches the toolchains and the crates",
            Step::Format => "the sources are formatted",
            Step::Cycles => "no files or folders import each other in a cycle",
            Step::Native => "the tests that need no browser",
            Step::Lint => "no warning in new JavaScript and CSS",
            Step::Clippy => "no warning, natively and for the page",
            Step::Smoke => "a few tests in Chromium, on the development page",
            Step::ToolLints => "no warning in the programs that build the page",
            Step::Page => "builds the release page and the course into dist/",
            Step::Browser => "the tests of the page in Chromium",
            Step::Tools => "fetches what the release tier needs",
            Step::Deny => "licences and sources of dependencies, if cargo-deny is there",
            Step::NoStd => "the engine builds where there is no std",
            Step::Parity => "builds the engine as wasm, to compare its digests",
            Step::Others => "the logs of real clusters, and another Raft's tables",
            Step::Peers => "the same schedules and histories through ours and others",
            Step::Planted => "faults planted into a copy of the algorithm are found",
            Step::Package => "builds the npm packages and the archives",
            Step::Published => "tries the packages; the same digests in wasm",
            Step::Reproducible => "a build elsewhere makes the same bytes",
            Step::Sites => "the player in mdBook, MkDocs, VitePress and reveal.js",
            Step::Browsers => "the page in Firefox and WebKit",
        }
    }

    /// The step without which this one would say nothing.
    pub(super) fn needs(self) -> Option<Step> {
        match self {
            Step::Browser | Step::Reproducible | Step::Package | Step::Browsers => Some(Step::Page),
            Step::Published | Step::Sites => Some(Step::Package),
            Step::Setup | Step::Format | Step::Cycles | Step::Native => None,
            Step::Lint | Step::Clippy | Step::Page | Step::Tools => None,
            Step::Deny | Step::NoStd | Step::Parity | Step::Others | Step::Peers => None,
            Step::Planted | Step::Smoke | Step::ToolLints => None,
        }
    }
}
