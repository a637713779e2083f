//! Forced recovery in the lab.

use crate::support::WithRun;
use raft::NodeId;
use view::msg::Msg;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::{MenuTarget, Theme};
use view_player::panel::{MenuRow, MenuView};
use view_player::words::Language;

const LAGGING: &str = "raft-scenario 1\nservers 3\nseed 1\nat 0us timeout S1\nat 200ms put x 1\n\
    at 500ms cut S3<->all\nat 510ms put y 2\nat 600ms crash S1\nat 600ms crash S2\nend 3s\n";

fn menu(lab: &Lab) -> MenuView {
    Page::of(lab, false).run().card.menu.clone().expect("an open menu")
}

fn row(menu: &MenuView, label: &str) -> MenuRow {
    let mut rows = menu.sections.iter().flat_map(|it| &it.rows);
    rows.find(|it| it.items[0].label == label).expect("the row").clone()
}

#[test]
fn the_cost_comes_before_the_recovery_and_undo_takes_it_back() {
    let mut lab = Lab::open("https://a.example/", LAGGING, Language::ENGLISH, Theme::System);
    lab.dispatch(PlayerMsg::Seek(sim::Time::ms(700)));
    let digest = lab.player().timeline().world().digest();
    lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Server(NodeId::new(3).expect("a server"))));
    lab.dispatch(row(&menu(&lab), "Forced recovery…").items[0].message.clone());
    assert_eq!(lab.player().timeline().world().digest(), digest, "nothing has happened yet");
    let costs = menu(&lab);
    let names: Vec<_> = costs.sections.iter().map(|it| it.name.as_str()).collect();
    assert_eq!(names, ["S3, up (stops first)", "S1, down", "S2, down"]);
    assert_eq!(row(&costs, "etcd").hint, "Acknowledged writes lost (1): “put y 2”.");
    assert_eq!(costs.sections[1].rows[0].hint, "Loses no acknowledged write.");

    lab.dispatch(row(&costs, "etcd").items[0].message.clone());
    assert!(Page::of(&lab, false).run().card.menu.is_none());
    assert_eq!(lab.player().timeline().world().recoveries().len(), 1);
    let mut undone = lab.clone();
    undone.dispatch(Msg::Undo);
    assert_eq!(undone.player().timeline().world().digest(), digest);

    lab.dispatch(PlayerMsg::Seek(sim::Time::ms(1_500)));
    let badges = Page::of(&lab, false).run().logs.panel.badges.named.clone();
    let sentences: Vec<_> = badges.iter().filter_map(|it| it.violation.as_ref()).collect();
    assert!(!sentences.is_empty());
    assert!(
        sentences.iter().all(|it| it.1.contains("forced recovery of S3 at 700ms")),
        "{sentences:?}"
    );
}

#[test]
fn a_write_is_lost_only_if_no_running_server_has_committed_it() {
    let later = "at 699ms crash S3\nat 700ms force-recovery S3 etcd\nat 1500ms restart S1\n\
        at 1500ms restart S2\nend 3s";
    let text = LAGGING.replace("end 3s", later);
    let mut lab = Lab::open("https://a.example/", &text, Language::ENGLISH, Theme::System);
    let mut outcome = |ms| {
        lab.dispatch(PlayerMsg::Seek(sim::Time::ms(ms)));
        let requests = Page::of(&lab, false).run().client.requests.clone();
        requests.into_iter().find(|it| it.text == "put y 2").expect("the write").outcome
    };
    assert_eq!(outcome(1_400), "acknowledged, then lost");
    assert_eq!(outcome(2_900), "acknowledged in one history");
}

#[test]
fn two_writes_at_one_index_and_term_are_each_in_one_history() {
    let text = "raft-scenario 1\nservers 3\nseed 7\nat 400ms put x 1\nat 500ms crash S1\nat 500ms crash S2\n\
        at 550ms crash S3\nat 600ms force-recovery S3 etcd\nat 1s put y 2\nat 1.1s restart S1\n\
        at 1.1s restart S2\nat 1.5s crash S3\nat 1.6s put y 3\nat 1.7s restart S3\nend 2.2s";
    let mut lab = Lab::open("https://a.example/", text, Language::ENGLISH, Theme::System);
    lab.dispatch(PlayerMsg::Seek(sim::Time::ms(2_100)));
    let requests = Page::of(&lab, false).run().client.requests.clone();
    let outcome = |text| &requests.iter().find(|it| it.text == text).expect("the write").outcome;
    assert_eq!(outcome("put x 1"), "acknowledged");
    assert_eq!([outcome("put y 2"), outcome("put y 3")], ["acknowledged in one history"; 2]);
}
