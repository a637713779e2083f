//! The exercises of the page and of `raft-lab new --server`.

use crate::engine::loader::SERVER;

/// The starting code of a server, and the scenarios that test it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exercise {
    /// The name.
    pub name: &'static str,
    /// The starting code. The reference server supplies the handlers that it lacks.
    pub code: &'static str,
    /// The scenarios by which it is tested, the easiest first; none for the whole server.
    pub tests: &'static [&'static str],
    /// The name in the page's addresses.
    pub alias: &'static str,
    /// The starting file without its instructions. Links hold a diff against it, so it never changes.
    pub template: &'static str,
    /// The runs that are played first, because each is staged to show one mistake.
    pub staged: &'static [&'static str],
    /// The steps from the template to a correct server.
    pub steps: &'static str,
}

macro_rules! asset {
    ($name:expr, $extension:literal) => {
        include_str!(concat!("../exercises/", $name, $extension))
    };
}

macro_rules! exercise {
    ($alias:literal, $name:literal, [$($staged:literal),+], [$($test:literal),+], $about:literal) => {
        Exercise {
            name: $name,
            code: concat!(
                "// Exercise ", $alias, ": ", $about,
                "\n// The reference server supplies the other handlers; `raft-lab new --server` prints it.\n",
                asset!($name, ".js"),
            ),
            tests: &[$(asset!($test, ".raft")),+, $(asset!($staged, ".raft")),+],
            alias: $alias,
            template: asset!($name, ".js"),
            staged: &[$(asset!($staged, ".raft")),+],
            steps: asset!($name, ".txt"),
        }
    };
}

/// The exercises in their order, then the whole server.
pub const COURSE: [Exercise; 4] = [
    exercise!(
        "1",
        "vote",
        ["both-ask", "voter-crashes", "short-log"],
        ["vote", "vote-2", "vote-3", "vote-4"],
        "who leads? This handler grants every vote. Fix it (§5.2, §5.4.1)."
    ),
    exercise!(
        "2",
        "log",
        ["late-message"],
        ["log", "log-2"],
        "one log. This handler always truncates the log, and checks too little. Fix it (§5.3)."
    ),
    exercise!(
        "3",
        "commit",
        ["figure-8"],
        ["commit"],
        "when is it safe? This handler commits by counting replicas alone. Fix it (§5.4.2)."
    ),
    Exercise {
        name: "whole",
        code: SERVER,
        tests: &[],
        alias: "all",
        template: SERVER,
        staged: &[asset!("leader-crashes", ".raft")],
        steps: "",
    },
];

/// The reference server, extended to a cluster of one, in which no reply ever arrives. [`SERVER`] itself
/// cannot change, because links depend on its lines.
#[must_use]
pub fn standalone_server() -> String {
    let additions = [
        ("this.lastEntry())\n", "this.lead() // its own vote is a majority"),
        ("    this.heartbeat()\n", "this.commitIndex = this.log.length - 1"),
    ];
    additions.iter().fold(SERVER.to_owned(), |code, (after, line)| {
        code.replacen(after, &format!("{after}    if (this.servers === 1) {line}\n"), 1)
    })
}
