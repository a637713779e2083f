//! Sites in the lab: their card, their settings, and the speed of real timeouts.

use crate::support::{at_end, headline};
use view::choice::Tool;
use view::tools::SettingsMsg;

use view::Page;
use view::msg::Msg;
use view::store::Store;
use view::tools::{SiteField, SitesMsg};

const RUN: &str = "profile etcd-3.6; site virginia S1 S2; site ohio S3 S4; site oregon S5; \
    rtt virginia ohio 12ms; rtt virginia oregon 70ms; rtt ohio oregon 50ms; at 0us timeout S1; end 2s";

fn press(store: &mut Store, label: &str) {
    let card = Page::of(store, false).run.card.view.expect("a card");
    let action = card.actions.iter().find(|it| it.label == label).expect(label);
    store.dispatch(action.message.clone());
}

fn text(store: &Store) -> String {
    scenario::print(&store.scenario()).to_string()
}

#[test]
fn a_site_fails_with_one_click_one_row_one_marker_and_one_undo() {
    for (label, line) in [
        ("Crash the site", "crash virginia"),
        ("Isolate", "isolate virginia"),
        ("Freeze", "pause virginia"),
    ] {
        let mut store = at_end(RUN);
        let before = Page::of(&mut store, false);
        store.dispatch(Msg::SelectSite(0));
        press(&mut store, label);
        assert!(text(&store).contains(line), "{}", text(&store));

        let after = Page::of(&mut store, false);
        let rows = |page: &Page| page.run.story.as_ref().expect("a story").rows.len();
        assert_eq!(rows(&after), rows(&before) + 1, "{label}");
        assert_eq!(
            after.run.timeline.markers.len(),
            before.run.timeline.markers.len() + 1,
            "{label}"
        );
        assert!(
            after.chrome.header.undo.as_ref().is_some_and(|it| it.contains("virginia")),
            "{label}"
        );

        store.dispatch(Msg::Undo);
        assert_eq!(
            Page::of_one_run(&store).chrome.header.engine,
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
    let mut store = at_end("seed 7; end 1s");
    store.dispatch(Msg::Sites(SitesMsg::Layout(1)));
    for (position, name) in [(0, "backup"), (1, ""), (1, "main")] {
        store.dispatch(Msg::Sites(SitesMsg::Type(SiteField::Name(position), name.to_owned())));
    }
    store.dispatch(Msg::Settings(SettingsMsg::Start));
    assert!(text(&store).contains("site backup S1 S2 S3\nsite main S4 S5\n"), "{}", text(&store));
}

#[test]
fn settings_build_a_deployment_and_keep_it_through_a_mistake() {
    let mut store = at_end("seed 7; end 1s");
    store.dispatch(Msg::OpenTool(Tool::Settings));
    let typed = |field, text: &str| SitesMsg::Type(field, text.to_owned());
    for msg in [
        SitesMsg::Layout(1),
        typed(SiteField::Name(0), " 서울 "),
        SitesMsg::Add,
        typed(SiteField::Size(0), "2"),
        typed(SiteField::RoundTrip(1, 2), "1.5 ms"),
        typed(SiteField::RoundTrip(0, 2), "35"),
    ] {
        store.dispatch(Msg::Sites(msg));
    }

    for (field, wrong) in [
        (SiteField::Name(1), "서울"),
        (SiteField::Name(1), "new york"),
        (SiteField::Size(1), "0"),
        (SiteField::Size(1), "23"),
        (SiteField::RoundTrip(0, 1), "far"),
    ] {
        store.dispatch(Msg::Sites(typed(field, wrong)));
        let view = Page::of(&mut store, false)
            .drawer
            .and_then(crate::support::sites)
            .expect("the section");
        let mut inputs = view.sites.iter().flatten().chain(&view.round_trips);
        assert!(
            inputs.any(|it| it.field == field && it.text == wrong && it.error.is_some()),
            "{wrong}"
        );
    }

    // A run with a name that the user did not choose must not start.
    store.dispatch(Msg::Settings(SettingsMsg::Start));
    assert!(!text(&store).contains("site"));
    for (field, right) in [
        (SiteField::Name(1), "backup"),
        (SiteField::Size(1), "2"),
        (SiteField::RoundTrip(0, 1), "20"),
    ] {
        store.dispatch(Msg::Sites(typed(field, right)));
    }

    store.dispatch(Msg::Settings(SettingsMsg::Start));
    let lines = "site 서울 S1 S2\nsite backup S3 S4\nsite site-3 S5\n\
        rtt 서울 backup 20ms\nrtt 서울 site-3 35ms\nrtt backup site-3 1.5ms\n";
    assert!(text(&store).contains(lines) && !text(&store).contains("latency"), "{}", text(&store));

    store.dispatch(Msg::Sites(SitesMsg::Layout(0)));
    store.dispatch(Msg::Settings(SettingsMsg::Start));
    assert_eq!(store.timeline().world().settings().link, sim::Link::default());
}

#[test]
fn real_timeouts_show_a_failover_within_ten_seconds() {
    for (profile, name) in
        [("etcd-3.6", "etcd 3.6"), ("consul-1.20", "Consul"), ("tikv-real", "TiKV")]
    {
        let mut store =
            at_end(&format!("profile {profile}; at 0us timeout S1; at 1s crash S1; end 1s"));
        store.dispatch(Msg::PlayOrPause);
        for _ in 0..100 {
            store.dispatch(Msg::Tick(100.0));
        }
        assert!(store.timeline().world().leader().is_some(), "{profile}");
        assert!(Page::of_one_run(&store).chrome.header.raft.ends_with(name), "{profile}");
    }
}
