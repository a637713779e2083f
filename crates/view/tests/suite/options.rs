//! Each view option after each kind of address.

use crate::support::open_any;
use scenario::ViewOption;
use view::Page;
use view_player::choice::{Tab, Tool};

/// The examples in the manual's table of options.
fn documented() -> Vec<&'static str> {
    let manual = include_str!("../../../../docs/link-format.md");
    let (_, table) = manual.split_once("| Option | Values |").expect("the table");
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    let values = rows.map(|row| row.rsplit('|').nth(1).expect("a value"));
    let examples = values.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    examples.filter(|example| !example.contains('…')).collect()
}

#[test]
fn the_manual_the_table_and_the_page_have_the_same_options() {
    let examples = documented();
    for name in ViewOption::names() {
        assert!(examples.iter().any(|it| it.split('.').next() == Some(name)), "{name}");
    }
    for example in examples {
        assert!(ViewOption::of(example).is_some(), "{example}");
    }
    assert!(Tab::ALL.iter().all(|tab| ViewOption::Tab.matches(tab.id())));
    assert!(Tool::IN_BAR.iter().all(|tool| ViewOption::Tool.matches(tool.id())));
}

#[test]
fn every_option_is_separated_from_every_kind_of_address() {
    let link = open_any("servers=3").link().expect("a link");
    let runs = [
        "",
        "lab",
        "lesson/clean-election",
        "clean-election",
        "servers=3&seed=7",
        &link,
        "scenario/raft-scenario%201%0Aservers%203",
        "scenario/raft-scenario%201%0Atitle%20Demo",
        "scenario%2Fraft-scenario%201%0Atitle%20a%3Bb",
    ];
    for run in runs {
        let address = format!("https://a.example/#{run}");
        let alone = scenario::open(&address).expect("a run").run;
        for option in documented() {
            for options in [vec![option], vec!["S2", option], vec![option, "roles"]] {
                let whole = format!("{address};{}", options.join(";"));
                let opened = scenario::open(&whole).expect(&whole);
                assert_eq!(opened.run, alone, "{whole}");
                assert_eq!(opened.view_options, options, "{whole}");
            }
        }
    }
}

#[test]
fn an_option_does_the_same_after_a_scenario_as_after_its_link() {
    let scenario = "scenario/raft-scenario%201%0Asite%20a%20S1%20S2%0Asite%20b%20S3%0Artt%20a%20b%2010ms%0Aend%200s";
    let link = open_any(scenario).link().expect("a link");
    for option in documented() {
        let inline = open_any(&format!("{scenario};{option}"));
        let linked = open_any(&format!("{link};{option}"));
        let options = |link: String| link.split_once(';').map(|(_, options)| options.to_owned());
        assert_eq!(
            Page::of(&inline, false).chrome.notice,
            Page::of(&linked, false).chrome.notice,
            "{option}"
        );
        assert_eq!(
            inline.shared_link().map(options),
            linked.shared_link().map(options),
            "{option}"
        );
    }
}

#[test]
fn the_end_of_a_sentence_stays_in_its_scenario() {
    for end in ["search.", "line", "entry", "S2.", "algorithms", "logs.2"] {
        let address = format!("scenario/raft-scenario%201%0Atitle%20Demo;{end}");
        assert_eq!(scenario::open(&address).expect("a run").view_options, [""; 0], "{end}");
    }
}
