//! Sites in the lab: their card, their settings, and the speed of real timeouts.

use crate::support::{WithRun, at_end, headline};
use view::tools::SettingsMsg;
use view_player::PlayerMsg;
use view_player::choice::Tool;

use view::msg::Msg;
use view::tools::{SiteField, SitesMsg};
use view::{Lab, Page};

const RUN: &str = "profile etcd-3.6; site virginia S1 S2; site ohio S3 S4; site oregon S5; \
    rtt virginia ohio 12ms; rtt virginia oregon 70ms; rtt ohio oregon 50ms; at 0us timeout S1; end 2s";

fn press(lab: &mut Lab, label: &str) {
    let card = Page::of(lab, false).run().card.view.clone().expect("a card");
    let action = card.actions.iter().find(|it| it.label == label).expect(label);
    lab.dispatch(action.message.clone());
}

fn text(lab: &Lab) -> String {
    scenario::print(&lab.scenario()).to_string()
}

#[test]
fn a_site_fails_with_one_click_one_row_one_marker_and_one_undo() {
    for (label, line) in [
        ("Crash the site", "crash virginia"),
        ("Isolate", "isolate virginia"),
        ("Freeze", "pause virginia"),
    ] {
        let mut lab = at_end(RUN);
        let before = Page::of(&lab, false);
        lab.dispatch(PlayerMsg::SelectSite(0));
        press(&mut lab, label);
        assert!(text(&lab).contains(line), "{}", text(&lab));

        let after = Page::of(&lab, false);
        let rows = |page: &Page| page.run().why.story.as_ref().expect("a story").rows.len();
        assert_eq!(rows(&after), rows(&before) + 1, "{label}");
        assert_eq!(
            after.run().timeline.markers.len(),
            before.run().timeline.markers.len() + 1,
            "{label}"
        );
        assert!(after.chrome.undo.as_ref().is_some_and(|it| it.contains("virginia")), "{label}");

        lab.dispatch(Msg::Undo);
        assert_eq!(
            Page::of(&lab, false).chrome.header.engine,
            before.chrome.header.engine,
            "{label}"
        );
    }
}

#[test]
fn the_sentence_names_the_failed_site_and_the_one_for_which_writes_wait() {
    let shown = headline(&mut at_end(&RUN.replace(
        "end 2s",
        "at 2s crash virginia; at 2.9s timeout S3; at 3.2s timeout S3; end 6s",
    )));
    assert!(shown.detail.contains("Site virginia is down."), "{}", shown.detail);
    assert!(shown.detail.contains("a round trip of 50ms"), "{}", shown.detail);
}

#[test]
fn two_sites_can_swap_their_names() {
    let mut lab = at_end("seed 7; end 1s");
    lab.dispatch(Msg::Sites(SitesMsg::Layout(1)));
    for (position, name) in [(0, "backup"), (1, ""), (1, "main")] {
        lab.dispatch(Msg::Sites(SitesMsg::Type(SiteField::Name(position), name.to_owned())));
    }
    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    assert!(text(&lab).contains("site backup S1 S2 S3\nsite main S4 S5\n"), "{}", text(&lab));
}

#[test]
fn settings_build_a_deployment_and_keep_it_through_a_mistake() {
    let mut lab = at_end("seed 7; end 1s");
    lab.dispatch(Msg::OpenTool(Tool::Settings));
    let typed = |field, text: &str| SitesMsg::Type(field, text.to_owned());
    for msg in [
        SitesMsg::Layout(1),
        typed(SiteField::Name(0), " 서울 "),
        SitesMsg::Add,
        typed(SiteField::Size(0), "2"),
        typed(SiteField::RoundTrip(1, 2), "1.5 ms"),
        typed(SiteField::RoundTrip(0, 2), "35"),
    ] {
        lab.dispatch(Msg::Sites(msg));
    }

    for (field, wrong) in [
        (SiteField::Name(1), "서울"),
        (SiteField::Name(1), "new york"),
        (SiteField::Size(1), "0"),
        (SiteField::Size(1), "23"),
        (SiteField::RoundTrip(0, 1), "far"),
    ] {
        lab.dispatch(Msg::Sites(typed(field, wrong)));
        let view =
            Page::of(&lab, false).drawer.and_then(crate::support::sites).expect("the section");
        let mut inputs = view.sites.iter().flatten().chain(&view.round_trips);
        assert!(
            inputs.any(|it| it.field == field && it.text == wrong && it.error.is_some()),
            "{wrong}"
        );
    }

    // A run with a name that the user did not choose must not start.
    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    assert!(!text(&lab).contains("site"));
    for (field, right) in [
        (SiteField::Name(1), "backup"),
        (SiteField::Size(1), "2"),
        (SiteField::RoundTrip(0, 1), "20"),
    ] {
        lab.dispatch(Msg::Sites(typed(field, right)));
    }

    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    let lines = "site 서울 S1 S2\nsite backup S3 S4\nsite site-3 S5\n\
        rtt 서울 backup 20ms\nrtt 서울 site-3 35ms\nrtt backup site-3 1.5ms\n";
    assert!(text(&lab).contains(lines) && !text(&lab).contains("latency"), "{}", text(&lab));

    lab.dispatch(Msg::Sites(SitesMsg::Layout(0)));
    lab.dispatch(Msg::Settings(SettingsMsg::Start));
    assert_eq!(lab.player().timeline().world().settings().link, sim::Link::default());
}

#[test]
fn real_timeouts_show_a_failover_within_ten_seconds() {
    for (profile, name) in
        [("etcd-3.6", "etcd 3.6"), ("consul-1.20", "Consul"), ("tikv-real", "TiKV")]
    {
        let mut lab =
            at_end(&format!("profile {profile}; at 0us timeout S1; at 1s crash S1; end 1s"));
        lab.dispatch(PlayerMsg::PlayOrPause);
        for _ in 0..100 {
            lab.dispatch(PlayerMsg::Tick(100.0));
        }
        assert!(lab.player().timeline().world().leader().is_some(), "{profile}");
        assert!(Page::of(&lab, false).chrome.header.raft.ends_with(name), "{profile}");
    }
}
