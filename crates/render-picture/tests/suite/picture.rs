//! The contents of pictures, and their limits.

use render_picture::{Picture, UnsupportedPanel, open};
use sim::Time;
use view_player::choice::{Panel, Tab, Theme, Tool};
use view_player::words::Language;

const ALL: [Panel; 5] = [
    Panel::Cluster,
    Panel::Tab(Tab::Why),
    Panel::Tab(Tab::Logs),
    Panel::Tab(Tab::Roles),
    Panel::Timeline,
];

fn draw(fragment: &str, ms: u64, language: Language, theme: Theme, width: f64) -> String {
    let store = open(fragment, Some(Time::ms(ms)), language).expect(fragment);
    Picture { panels: ALL.to_vec(), theme, width }.draw(&store).expect("every panel is drawn")
}

/// Every text of the picture, in order.
fn texts(svg: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(svg).unwrap_or_else(|error| panic!("{error}\n{svg}"));
    let texts = document
        .descendants()
        .filter(|node| node.has_tag_name(("http://www.w3.org/2000/svg", "text")));
    texts.map(|node| node.text().unwrap_or_default().to_owned()).collect()
}

#[test]
#[ignore = "slow"]
fn every_lesson_is_a_picture_at_every_note_in_every_language_and_theme_at_every_width() {
    for lesson in scenario::lessons::ALL {
        let notes = scenario::parse(lesson.text).unwrap().notes;
        for note in test_scale::sample(notes) {
            let ms = note.moment.at.0 / 1_000;
            for (language, theme, width) in [
                (Language::ENGLISH, Theme::Light, 320.0),
                (Language::ENGLISH, Theme::Dark, 640.0),
                (Language::KOREAN, Theme::Light, 1_600.0),
                (Language::from_code("zh").unwrap(), Theme::Dark, 640.0),
            ] {
                let svg = draw(&format!("lesson/{}", lesson.name), ms, language, theme, width);
                let text = texts(&svg);
                assert!(text.contains(&lesson.title(language)), "{text:?}");
                assert!(!svg.contains("NaN") && !svg.contains("inf"), "{svg}");
            }
        }
    }
}

#[test]
fn a_command_is_whole_or_has_an_ellipsis_and_is_whole_in_the_legend() {
    let run = "scenario/raft-scenario 1\nservers 3\nat 400ms put stock 100\nat 410ms put stock 15\nat 420ms put balance 2500\n";
    let store = open(run, Some(Time::ms(900)), Language::ENGLISH).unwrap();
    let logs = |width| {
        let picture = Picture { panels: vec![Panel::Tab(Tab::Logs)], width, ..Picture::default() };
        texts(&picture.draw(&store).unwrap())
    };
    for command in ["stock=100", "stock=15", "balance=2500"] {
        assert_eq!(logs(640.0).iter().filter(|it| *it == command).count(), 3, "{command}");
    }

    let narrow = logs(400.0);
    assert!(narrow.iter().any(|it| it.starts_with("bal") && it.ends_with("…=2500")), "{narrow:?}");
    assert!(narrow.concat().contains("4:\u{a0}balance=2500"), "{narrow:?}");
}

#[test]
fn whoever_does_not_see_it_gets_a_description() {
    let svg = draw("lesson/cut-off-leader", 1_100, Language::ENGLISH, Theme::Light, 640.0);
    let document = roxmltree::Document::parse(&svg).unwrap();
    let root = document.root_element();
    assert_eq!(root.attribute("role"), Some("img"));
    let text =
        |name: &str| root.children().find(|it| it.has_tag_name(name)).and_then(|it| it.text());
    assert_eq!(text("title"), Some("A cut-off leader, 0:01.100"));
    let desc = text("desc").unwrap();
    assert!(desc.contains("S1: Leader, term 1, cut off. S2: Follower, term 1."), "{desc}");
    let korean = draw("lesson/cut-off-leader", 1_100, Language::KOREAN, Theme::Light, 640.0);
    assert!(korean.contains("lang=\"ko\"") && korean.contains("S1: 리더"), "{korean}");
}

#[test]
fn what_is_wrong_with_servers_links_and_disks_is_in_it() {
    let text = "scenario/raft-scenario 1\nservers 5\nseed 7\nat 500ms pause S2\nat 500ms crash S3\nat 500ms disk S4 stalled\nat 500ms cut S1->S5\n";
    let store = open(text, Some(Time::ms(700)), Language::ENGLISH);
    let store = store.unwrap_or_else(|why| panic!("{why}"));
    let svg = Picture { panels: vec![Panel::Cluster], ..Picture::default() }.draw(&store).unwrap();
    let cluster = store.cluster(None);
    let text = texts(&svg);
    for server in &cluster.servers {
        for random_fault in &server.faults {
            assert!(
                text.iter().any(|it| it.contains(random_fault.as_str())),
                "{random_fault}: {text:?}"
            );
        }
    }
    // A mark of the disk, one of the inbox, one of a link that is cut one way.
    for shape in ["disk-badge", "inbox-badge", "one-way-cut"] {
        assert_eq!(svg.matches(shape).count(), 1, "{shape}: {svg}");
    }
    // The colours need no style sheet, which a page's policy may forbid.
    assert!(!svg.contains("<style") && !svg.contains("class='"), "{svg}");
}

#[test]
fn a_text_is_never_anything_but_text() {
    let text = "scenario/raft-scenario 1\ntitle <script>alert(1)</script> & \"x\" ]]>\nservers 3\nseed 7\nat 500ms put a<b ]]>&\n";
    let store =
        open(text, Some(Time::ms(900)), Language::ENGLISH).unwrap_or_else(|why| panic!("{why}"));
    let svg = Picture { panels: ALL.to_vec(), ..Picture::default() }.draw(&store).unwrap();
    assert!(texts(&svg).contains(&"<script>alert(1)</script> & \"x\" ]]>".to_owned()));
    assert!(!svg.contains("<script"));
    // One blank line would end it in a book.
    assert_eq!(svg.trim_end().lines().count(), 1);
}

#[test]
fn a_panel_that_no_picture_has_is_refused_by_name() {
    let store = open("", None, Language::ENGLISH).unwrap();
    let picture = Picture { panels: vec![Panel::Tool(Tool::Rules)], ..Picture::default() };
    let why = picture.draw(&store).unwrap_err();
    assert_eq!(why, UnsupportedPanel(Panel::Tool(Tool::Rules)));
    assert_eq!(
        why.to_string(),
        "a picture supports cluster, logs, roles, timeline and why, but not rules"
    );
}

#[test]
fn a_run_that_cannot_be_opened_says_why() {
    let why = |fragment: &str| open(fragment, None, Language::ENGLISH).unwrap_err();
    assert!(why("lesson/none").contains("There is no lesson “none”"));
    assert!(why("scenario/raft-scenario 1\nservers many").contains("line 2, column 9"));
    assert!(why("servers=many").contains("servers=many"));
}

#[test]
fn the_same_moment_is_the_same_picture() {
    let once = || {
        draw("#servers=7&seed=3&network.loss=10%", 2_000, Language::ENGLISH, Theme::Light, 800.0)
    };
    assert_eq!(once(), once());
}

#[test]
fn the_title_and_the_time_share_a_line_only_if_both_fit() {
    let share_a_line = |width: f64| {
        let svg = draw("lesson/old-entry", 350, Language::ENGLISH, Theme::Light, width);
        let document = roxmltree::Document::parse(&svg).unwrap();
        let mut texts = document.descendants().filter(|it| it.tag_name().name() == "text");
        texts.next().unwrap().attribute("y") == texts.next().unwrap().attribute("y")
    };
    assert_eq!([320.0, 1_600.0].map(share_a_line), [false, true]);
}

#[test]
#[ignore = "slow"]
fn each_fault_has_its_mark_with_any_number_of_servers() {
    let faults: [(&str, &[&str]); 16] = [
        ("partition S1 S2", &["border"]),
        ("partition S1 S3", &["border", "cut-off"]),
        ("cut S2<->all", &["cut-off"]),
        ("cut S1<->S3", &["two-way-cut"]),
        ("cut S1->S3", &["one-way-cut"]),
        ("cut all->S3", &["one-way-cut"]),
        ("link S1->S3 network loss 20%", &["lossy-link"]),
        ("link S1->S3 network latency 80ms", &["slow-link"]),
        ("set network loss 20%", &["network-faults"]),
        ("set network latency 80ms", &["network-faults"]),
        ("disk S2 slow", &["disk-badge"]),
        ("disk S2 stalled", &["disk-badge"]),
        ("disk S2 full", &["disk-badge"]),
        ("clock S2 50%", &["clock-badge"]),
        ("jump S2 5ms", &["clock-badge"]),
        ("pause S2", &["inbox-badge"]),
    ];
    let picture = Picture { panels: vec![Panel::Cluster], width: 340.0, ..Picture::default() };
    for servers in 3..=25 {
        for (fault, marks) in faults {
            let is_marked = [5, 15].map(|ms| {
                let run = format!("raft-scenario 1\nservers {servers}\nat 10ms {fault}\n");
                let svg = picture
                    .draw(&open(run, Some(Time::ms(ms)), Language::ENGLISH).unwrap())
                    .unwrap();
                marks.iter().any(|mark| svg.contains(&format!("data-mark=\"{mark}\"")))
            });
            assert_eq!(is_marked, [false, true], "{fault} with {servers} servers");
        }
    }
}

#[test]
fn a_narrow_picture_names_every_disabled_rule() {
    let text = "raft-scenario 1\nrules off up-to-date-log current-term-only keeps-vote";
    let shown = texts(&draw(text, 400, Language::ENGLISH, Theme::Light, 320.0)).join(" ");
    for rule in ["up-to-date-log", "current-term-only", "keeps-vote"] {
        assert!(shown.contains(rule), "{shown}");
    }
}

#[test]
fn the_label_of_simultaneous_faults_counts_the_others() {
    let text =
        "raft-scenario 1\nat 300ms crash S1\nat 300ms crash S2\nat 300ms pause S3\nat 2s crash S4";
    let shown = texts(&draw(text, 2_100, Language::ENGLISH, Theme::Light, 900.0));
    for label in ["S1 crashes +2", "S4 crashes"] {
        assert!(shown.iter().any(|it| it == label), "{shown:?}");
    }
}

#[test]
fn a_picture_has_the_story_and_the_forecast_of_its_player() {
    let picture = Picture { width: Picture::WIDEST, ..Picture::default() };
    let failover = "raft-scenario 1\nseed 7\nat 400ms crash S1";
    let store = open(failover, Some(Time::ms(2_000)), Language::ENGLISH).unwrap();
    let svg = picture.draw(&store).unwrap();
    assert!(
        svg.contains(">S1 crashed. S") && svg.contains("S1 is down. Writes can commit.</text>")
    );

    let unstable = "raft-scenario 1\nheartbeat 400ms";
    let store = open(unstable, Some(Time::ms(2_000)), Language::ENGLISH).unwrap();
    let stage = Picture { panels: vec![Panel::Cluster], ..picture };
    let svg = stage.draw_on(&store, Some(view_player::stage::StageSize::small(5))).unwrap();
    assert!(svg.contains("Unstable: leaders"));
}

#[test]
fn every_kind_of_picture_describes_the_state_and_not_the_last_record() {
    let run =
        "raft-scenario 1\nservers 3\nat 0us timeout S1\nat 300ms crash S2\nat 300ms crash S3\n";
    let store = open(run, Some(Time::ms(400)), Language::ENGLISH).unwrap();
    let state = view_player::panel::Headline::of(&store).sentence;
    let passage = render_picture::AnimationRange {
        from: Time::ms(400),
        until: view_player::EmbedMoment::at(Time::ms(450)),
        speed: render_picture::Speed::Slowdown(10.0),
    };
    let picture = Picture { panels: vec![Panel::Cluster], ..Picture::default() };
    let options = render_picture::FigureOptions {
        stage: None,
        theme: Theme::Light,
        href: None,
        height: None,
        animation: None,
    };

    for svg in [
        picture.draw(&store).unwrap(),
        picture.play(&store, passage).unwrap(),
        render_picture::responsive_svg(
            &view_figure::Figure::around(store.clone(), "", "", Default::default()),
            options,
        ),
    ] {
        let document = roxmltree::Document::parse(&svg).unwrap();
        let description = document.descendants().find(|node| node.tag_name().name() == "desc");
        let text = description.unwrap().text().unwrap();
        assert!(
            text.contains(&format!("{state} S2 and S3 are down. No write commits. S1: ")),
            "{text}"
        );
    }
}

#[test]
fn a_still_names_the_cause_and_an_earlier_lost_write() {
    let start = "raft-scenario 1\nservers 3\nat 0us timeout S1\nat 300ms crash S3\n";
    for (actions, words) in [
        ("at 400ms cut S1<->S2", "Joint causes: "),
        (
            "at 400ms put invoice/9 paid\nat 600ms crash S1 S2\nat 1s force-recovery S3 etcd\n\
             at 2s put a 1\nat 2200ms clock S3 110%",
            "invoice/9 = paid was acknowledged",
        ),
    ] {
        let svg = draw(&format!("{start}{actions}"), 3_000, Language::ENGLISH, Theme::Light, 900.0);
        let shown = texts(&svg).join(" ");
        assert!(shown.contains(words), "{shown}");
    }
}
