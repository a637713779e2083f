//! The sources in a lesson's `see` line, as links.

use crate::texts::Texts;
use maud::{Html, html};
use view_player::sources;

/// The address of each source, by the start of its name in a `see` line.
const SOURCES: [(&str, &str); 10] = [
    ("§", "https://raft.github.io/raft.pdf"),
    ("thesis", "https://github.com/ongardie/dissertation"),
    ("Howard, Mortier", "https://arxiv.org/abs/2004.05074"),
    (
        "Howard, Abraham",
        "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/",
    ),
    ("Cloudflare", "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/"),
    ("Jepsen: NATS 2.12.1", "https://jepsen.io/analyses/nats-2.12.1"),
    ("TiKV issue 15035", "https://github.com/tikv/tikv/issues/15035"),
    (
        "etcd: bootstrap.go",
        "https://github.com/etcd-io/etcd/blob/main/server/etcdserver/bootstrap.go",
    ),
    (
        "hashicorp/raft: RecoverCluster",
        "https://pkg.go.dev/github.com/hashicorp/raft#RecoverCluster",
    ),
    (
        "ScyllaDB",
        "https://github.com/scylladb/scylladb/blob/master/docs/operating-scylla/procedures/cluster-management/arbiter-dc.rst",
    ),
];

pub(super) fn list(see: &str, texts: &Texts) -> Html {
    if see.is_empty() {
        return html! {};
    }
    html! {
        section.sources {
            h2 { (texts.get("sources")) }
            ul {
                @for source in sources::split(see) {
                    @let name = sources::name(source, texts.language);
                    li { @if let Some(href) = address(source) { a href=(href) { (name) } } @else { (name) } }
                }
            }
        }
    }
}

fn address(source: &str) -> Option<&str> {
    if source.starts_with("https://") && !source.contains(' ') {
        return Some(source);
    }
    SOURCES.iter().find(|(start, _)| source.starts_with(start)).map(|(_, address)| *address)
}
