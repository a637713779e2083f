//! The area below the ring: the card, or the quorums of a joint configuration.

use crate::dispatch::Dispatch;
use crate::tools::tool::{Slot, Tools};
use raft::NodeId;
use scenario::text;
use sim::quorum::{VoterCount, VoterGroup};
use std::rc::Rc;
use view_player::panel::{ClusterPanel, Joint};
use view_player::tools::{CardView, Subject};
use view_player::words::Language;
use yew::prelude::*;

/// The area below the ring. It keeps its room even without a selection, so that the ring does not
/// move.
pub(crate) fn dock(
    card: Option<&Rc<CardView>>,
    legend: &Html,
    cluster: &ClusterPanel,
    is_log: bool,
    tools: &Tools,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    // The quorums matter more than the card of a leader that nobody has selected.
    let is_selected = card.is_some_and(|card| card.subject != Subject::Leader);
    let inside = match (card, &cluster.joint) {
        (_, Some(joint)) if !is_selected => joint_quorums(joint, language),
        (Some(card), _) => tools.view(Slot::Card(card, legend), language, dispatch),
        // The head of the panel says what to select then.
        (None, _) if cluster.group_picker.is_some() => Html::default(),
        (None, _) if is_log => html! { <p class="hint">{ text!(language, "log-hint") }</p> },
        (None, _) => html! { <p class="hint">{ text!(language, "cluster-hint") }</p> },
    };
    html! { <div class="dock">{ inside }</div> }
}

/// The two quorums of a joint configuration: the servers that have the entry on disk, and whether
/// they are a majority.
fn joint_quorums(joint: &Joint, language: Language) -> Html {
    let names = [text!(language, "quorum-old"), text!(language, "quorum-new")];
    let rows = names
        .into_iter()
        .zip(&joint.quorums)
        .map(|(name, quorum)| quorum_row(name, quorum, language));
    let title = text!(language, "joint-at", index = joint.index);

    html! {
        <div class="joint">
            <table>
                <caption key={title.clone()}>{ title }</caption>
                <tbody>{ for rows }</tbody>
            </table>
            <p>{ text!(language, "joint-hint") }</p>
        </div>
    }
}

/// The row of one quorum. Each server is paired with true if it has the entry.
fn quorum_row(name: &'static str, quorum: &[(NodeId, bool)], language: Language) -> Html {
    let has = quorum.iter().filter(|(_, has)| *has).count();
    let count = VoterCount { count: has, total: quorum.len(), group: VoterGroup::Voters };
    let is_agreed = count.is_majority();
    let description = if is_agreed {
        text!(language, "quorum-agreed", has = has, of = quorum.len())
    } else {
        text!(language, "quorum", has = has, of = quorum.len(), needs = count.needed())
    };
    html! {
        <tr>
            <th scope="row">{ name }</th>
            <td class="chips" translate="no">{ for quorum.iter().map(server_chip) }</td>
            <td key={description.clone()} class={is_agreed.then_some("is-agreed")}>
                { description }
            </td>
        </tr>
    }
}

fn server_chip((id, has_entry): &(NodeId, bool)) -> Html {
    let text = if *has_entry { format!("{id}✓") } else { id.to_string() };
    html! { <span key={text.clone()} class={has_entry.then_some("has-it")}>{ text }</span> }
}
