//! The actions that are offered, composed and refused.

use super::*;
use view::tools::SettingsMsg;
use view_player::PlayerMsg;

#[test]
fn a_command_that_cannot_be_read_is_reported_and_not_sent() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::TypeRequest("set x 7".into()));
    lab.dispatch(PlayerMsg::SendRequest);
    let client = Page::of(&lab, false).run().client.clone();
    assert!(client.error.clone().is_some_and(|error| error.contains("put")));
    assert!(client.requests.is_empty());
    lab.dispatch(PlayerMsg::TypeRequest("put x 7".into()));
    assert!(Page::of(&lab, false).run().client.error.is_none());
}

#[test]
fn what_cannot_be_done_is_reported_and_changes_nothing() {
    let mut lab = led();
    let before = Page::of(&lab, false).chrome.header;
    lab.dispatch(PlayerMsg::Act(ServerAction::Restart(server(1)).into()));
    let page = Page::of(&lab, false);
    assert!(page.chrome.notice.is_some_and(|notice| notice.text.contains("S1")));
    assert_eq!(page.chrome.header, before);
}

#[test]
fn a_partition_needs_a_server_on_each_side() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Partition));
    assert!(!can_make(&lab));
    make(&mut lab);
    assert!(Page::of(&lab, false).run().cluster.groups.is_empty());
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(1)));
    (0..3).for_each(|_| drop(lab.dispatch(PlayerMsg::MoveToNextGroup(server(2)))));
    assert!(can_make(&lab));
    make(&mut lab);
    let page = Page::of(&lab, false);
    assert_eq!(page.run().cluster.groups.len(), 2);
    assert_eq!(page.run().cluster.group_picker, None);
    lab.dispatch(PlayerMsg::Act(LinkAction::Heal().into()));
    assert!(Page::of(&lab, false).run().cluster.groups.is_empty());
}

#[test]
fn every_action_has_its_place_in_a_menu() {
    let mut lab = open("");
    lab.dispatch(PlayerMsg::SelectMessage(Motion::of(lab.player()).messages[0].id));
    assert!(Page::of(&lab, false).run().card.menu.is_none(), "one press shows what it holds");
    lab.dispatch(PlayerMsg::SelectMessage(Motion::of(lab.player()).messages[0].id));
    let (mut all, _) = offered(&lab);
    lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Link(server(3), server(1))));
    let (of_link, menu) = offered(&lab);
    assert_eq!(menu.title, "S1 – S3");
    all.extend(of_link);
    let mut lab = led();
    let leader = leaders(&lab)[0];
    let other = server(if leader == server(1) { 2 } else { 1 });
    for action in [None, Some(ServerAction::Pause(other)), Some(ServerAction::Crash(other))] {
        action.into_iter().for_each(|action| drop(lab.dispatch(PlayerMsg::Act(action.into()))));
        for id in [leader, other] {
            lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Server(id)));
            all.extend(offered(&lab).0);
        }
    }
    // Composed actions stand in the panel's head, settings and trouble in the drawer, requests in the
    // console.
    let others = ["members", "partition", "heal", "set", "trouble", "calm"];
    all.extend(others.map(str::to_owned));
    all.extend(ClientAction::VERBS.iter().chain(CallerAction::VERBS).map(sim::Verb::id));
    // The values of the card make the edits (`edits.rs`).
    for verb in sim::Action::verbs().filter(|verb| verb.name != "edit") {
        assert!(all.contains(&verb.id()), "{} is in no menu", verb.id());
    }
}

#[test]
fn what_cannot_be_done_stays_in_its_menu_with_the_reason_and_a_key_says_it_again() {
    let mut lab = open("");
    lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Server(server(2))));
    let (_, menu) = offered(&lab);
    let items = || menu.sections.iter().flat_map(|part| &part.rows).flat_map(|row| &row.items);
    let wipe = items().find(|item| item.key == "W").expect("it can be wiped, some time");
    assert_eq!(wipe.refusal.as_deref(), Some("S2 is up"));
    let crash = crate::support::meaning("c", &lab).expect("c crashes");
    lab.dispatch(crash);
    let (_, menu) = offered(&lab);
    let items = menu.sections.iter().flat_map(|part| &part.rows).flat_map(|row| &row.items);
    let labels: Vec<_> = items.map(|item| &*item.label).collect();
    assert!(labels.contains(&"Restart") && !labels.contains(&"Crash"), "{labels:?}");
    let shut = crate::support::meaning("Escape", &lab).expect("Escape closes it");
    assert_eq!(shut, Msg::Player(PlayerMsg::OpenMenu(MenuTarget::Nothing)));
    lab.dispatch(shut);
    assert!(
        Page::of(&lab, false).run().card.menu.is_none()
            && Page::of(&lab, false).run().card.inspector.is_some()
    );
}

/// A notice about an impossible action disappears after a while.
#[test]
fn a_word_about_what_could_not_be_done_goes_after_a_while() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Act(ServerAction::Restart(server(5)).into()));
    assert!(Page::of(&lab, false).chrome.notice.is_some());
    lab.dispatch(PlayerMsg::PlayOrPause);
    play(&mut lab, 4_000);
    assert!(Page::of(&lab, false).chrome.notice.is_some(), "there is time to read it");
    play(&mut lab, 2_000);
    assert!(Page::of(&lab, false).chrome.notice.is_none());
}

/// A number alone is meant in the unit of its control, and ranges are written in many ways.
#[test]
fn a_setting_is_typed_in_the_unit_that_it_has() {
    let rows = [
        ("network loss", "5", "5%"),
        ("heartbeat", "40", "40ms"),
        ("network latency", "15", "15ms"),
        ("network latency", "5 to 9 ms", "5ms..9ms"),
        ("network latency", "5-9", "5ms..9ms"),
        ("election timeout", "1–2s", "1s..2s"),
        ("election timeout", "200ms..300ms", "200ms..300ms"),
    ];
    for (name, typed, expected) in rows {
        let mut lab = led();
        let setting = Setting::ALL.iter().find(|row| row.name == name).expect("a row");
        lab.dispatch(Msg::OpenTool(Tool::Settings));
        lab.dispatch(Msg::Settings(SettingsMsg::Type(setting, typed.into())));
        let Some(Content::Settings(view, _)) =
            Page::of(&lab, false).drawer.map(|drawer| drawer.content.as_ref().clone())
        else {
            panic!("they are open")
        };
        let mut rows = view.groups.iter().flat_map(|group| &group.rows);
        let row = rows.find(|row| row.setting == Some(setting)).expect("its row");
        assert_eq!((row.text.as_str(), row.is_invalid), (expected, false), "{name} {typed}");
    }
}

#[test]
fn servers_are_put_into_any_number_of_groups() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Partition));
    let groups = |lab: &Lab| -> Vec<String> {
        let draft =
            Page::of(lab, false).run().cluster.group_picker.clone().map_or(vec![], |it| it.parts);
        draft.iter().map(ToString::to_string).collect()
    };
    let press = |lab: &mut Lab, number| lab.dispatch(PlayerMsg::MoveToNextGroup(server(number)));
    press(&mut lab, 4);
    press(&mut lab, 5);
    assert_eq!(groups(&lab), ["S1 S2 S3", "S4 S5"]);
    press(&mut lab, 5);
    assert_eq!(groups(&lab), ["S1 S2 S3", "S4", "S5"], "a third group");
    press(&mut lab, 5);
    assert_eq!(groups(&lab), ["S1 S2 S3 S5", "S4"], "and back to the first");
    // Dragged onto another one it joins its group, away from all it has one of its own.
    lab.dispatch(PlayerMsg::Drag(server(5), Some(server(4))));
    lab.dispatch(PlayerMsg::Drag(server(3), None));
    assert_eq!(groups(&lab), ["S1 S2", "S4 S5", "S3"]);
    make(&mut lab);
    let page = Page::of(&lab, false);
    assert_eq!(
        (page.run().cluster.groups.len(), page.run().cluster.group_picker.clone()),
        (3, None)
    );
    // Without a partition, what is dragged begins one.
    lab.dispatch(PlayerMsg::Act(LinkAction::Heal().into()));
    lab.dispatch(PlayerMsg::Drag(server(2), Some(server(1))));
    assert_eq!(groups(&lab), ["S3 S4 S5", "S1 S2"]);
}

#[test]
fn the_second_digit_of_two_takes_back_what_the_first_did() {
    let mut lab = open("");
    lab.dispatch(Msg::Settings(SettingsMsg::Set(
        Setting::by_number(1).unwrap(),
        sim::SettingValue::Number(12),
    )));
    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Partition));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(2)));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(1)));
    lab.dispatch(PlayerMsg::ReplaceLastMove(server(12)));
    let draft = Page::of(&lab, false).run().cluster.group_picker.clone().unwrap();
    assert_eq!(draft.parts[1].to_string(), "S2 S12");
}

#[test]
fn who_is_isolated_can_rejoin_from_where_it_was_isolated() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Select(server(2)));
    let isolation = |lab: &Lab| {
        let card = Page::of(lab, false).run().card.view.clone().expect("a server is shown");
        card.actions.iter().find(|action| action.key == "I").expect("an action").label.clone()
    };
    assert_eq!(isolation(&lab), "Isolate");
    lab.dispatch(PlayerMsg::Act(LinkAction::Cut(sim::LinkSelector::around(server(2))).into()));
    assert_eq!(isolation(&lab), "Reconnect");
}

#[test]
fn a_server_goes_from_voting_to_listening_to_no_member_and_back_while_members_are_composed() {
    let mut lab = led();
    lab.dispatch(PlayerMsg::Compose(ComposeKind::Members));
    let parts =
        |lab: &Lab| Page::of(lab, false).run().cluster.group_picker.clone().map(|it| it.parts);
    let told = |lab: &Lab| {
        parts(lab).unwrap().iter().map(ToString::to_string).collect::<Vec<_>>().join(" | ")
    };
    assert_eq!(told(&lab), "S1 S2 S3 S4 S5 |  | ");
    assert!(!can_make(&lab), "they are so already");
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(2)));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(4)));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(4)));
    assert_eq!(told(&lab), "S1 S3 S5 | S2 | S4");
    assert!(can_make(&lab));
    lab.dispatch(PlayerMsg::MoveToNextGroup(server(4)));
    assert_eq!(told(&lab), "S1 S3 S4 S5 | S2 | ");
    lab.dispatch(PlayerMsg::ReplaceLastMove(server(3)));
    assert_eq!(told(&lab), "S1 S5 | S2 S3 | S4");
    lab.dispatch(PlayerMsg::CancelComposing);
    assert!(parts(&lab).is_none());
}

#[test]
fn a_wiped_server_is_not_added_again_and_the_page_says_what_helps() {
    let mut lab = open(
        "raft-scenario 1\nservers 3\nseed 7\nat 700ms crash S3\nat 750ms wipe S3\nat 800ms restart S3\nat 1s remove S3\n",
    );
    lab.dispatch(PlayerMsg::Seek(Time::ms(1_500)));
    lab.dispatch(PlayerMsg::Act(MemberAction::Add(server(3)).into()));
    assert!(Page::of(&lab, false).chrome.notice.is_some_and(|it| it.text.contains("add S4")));
    assert!(!lab.player().timeline().world().members().contains(server(3)));
}
