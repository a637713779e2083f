use super::*;
use crate::palette::Palette;
use raft::{Index, NodeId, Term};
use scenario::Language;
use sim::{MessageId, MessageKind, RoleKind};
use view_player::choice::Theme;
use view_player::panel::{MovingMessage, RequestState};
use view_player::stage::{
    Button, ButtonKind, ButtonPosition, ClientCard, Clients, Cluster, EntryView, Lane, LinkLine,
    Members, RingKind,
};

/// A leader, a candidate and a follower with one entry each, and one message.
fn scene() -> Scene {
    let player = Player::open("servers=3", Language::ENGLISH, Default::default());
    let mut scene = Scene::of(&player.playback, StageSize::small(3), Language::ENGLISH);
    let roles = [
        (RoleKind::Leader, Lane::Leader),
        (RoleKind::Candidate, Lane::Candidate),
        (RoleKind::Follower, Lane::Follower),
    ];
    for (server, role) in scene.stage.servers.iter_mut().zip(roles) {
        (server.role, server.lane) = role;
        server.log =
            vec![EntryView { text: "x = 1".into(), is_safe: true, ..EntryView::default() }];
    }
    let [from, to] = [1, 3].map(|number| NodeId::new(number).expect("a server"));
    let id = MessageId { from, to, number: 0 };
    let moving = MovingMessage {
        id,
        kind: MessageKind::Entries,
        term: Term(1),
        progress: 0.5,
        will_be_lost: false,
    };
    scene.stage.flights = scene.stage.flight(&moving).into_iter().collect();
    scene
}

type Change = (&'static str, fn(&mut Scene));

const CHANGES: &[Change] = &[
    ("nothing", |_| {}),
    ("lost", |it| it.stage.flights[0].will_be_lost = true),
    ("wrong", |it| it.stage.flights[0].violates_rule = true),
    ("label", |it| it.stage.flights[0].label = "no".into()),
    ("cut", |it| it.stage.cuts = vec![1]),
    ("planned cut", |it| {
        it.button = Some(Button {
            text: String::new(),
            kind: ButtonKind::Fault,
            place: ButtonPosition::Cut(1),
            address: None,
        })
    }),
    ("indexes", |it| it.stage.first = Some(Index(1))),
    ("answer", |it| (it.stage.first, it.answers) = (Some(Index(1)), vec![(Index(2), 0)])),
    ("hint", |it| it.hint = "choose".into()),
    ("members", |it| {
        it.members = vec![Members { name: "Old", all: Vec::new(), count_text: "1".into() }]
    }),
    ("former place", |it| it.stage.servers[0].lane = Lane::Follower),
    ("timer", |it| it.stage.servers[2].timeout_progress = Some(0.77)),
    ("learner", |it| it.stage.servers[2].role = RoleKind::Learner),
    ("pre-candidate", |it| it.stage.servers[1].role = RoleKind::PreCandidate),
    ("down", |it| it.stage.servers[2].lane = Lane::Down),
    ("votes", |it| it.stage.servers[1].votes = 1),
    ("asked", |it| it.stage.servers[2].ring = Some(RingKind::Clickable)),
    ("right", |it| it.stage.servers[2].ring = Some(RingKind::Right)),
    ("mistaken", |it| it.stage.servers[2].ring = Some(RingKind::Faulty)),
    ("note", |it| it.stage.servers[2].notes = vec!["cut off".into()]),
    ("nextIndex", |it| it.stage.servers[2].next_row = Some(1)),
    ("only a term", |it| it.stage.servers[2].log[0].text.clear()),
    ("uncommitted", |it| it.stage.servers[2].log[0].is_safe = false),
    ("unsynced", |it| it.stage.servers[2].log[0].is_writing = true),
    ("conflicting", |it| it.stage.servers[2].log[0].conflicts = true),
    ("highlighted", |it| it.stage.servers[2].log[0].is_highlighted = true),
];

type DetailChange = (&'static str, fn(&mut Scene));

fn line(fault: Option<&str>) -> Vec<LinkLine> {
    let fault = fault.map(str::to_owned);
    vec![LinkLine { ends: [(10.0, 10.0), (50.0, 50.0)], control: (30.0, 30.0), fault }]
}

fn clients(states: &[RequestState]) -> Option<Clients> {
    let card = |state: &RequestState| ClientCard {
        server: NodeId::new(1).expect("a server"),
        request: "put x 1".into(),
        outcome: "…".into(),
        state: *state,
    };
    let cards = states.iter().map(card).collect();
    Some(Clients { name: "Client".into(), caption: String::new(), cards, idle: "no request" })
}

const DETAIL_CHANGES: &[DetailChange] = &[
    ("commit indexes", |it| it.commit_indexes = vec![Index(0); 3]),
    ("shortened", |it| it.is_shortened = true),
    ("working link", |it| it.links.lines = line(None)),
    ("faulty link", |it| it.links.lines = line(Some("cut"))),
    ("link legend", |it| it.links.legend = Some(["3 cut".into(), "others".into()])),
    ("cluster", |it| {
        it.clusters = Some(vec![Cluster { name: "Old".into(), columns: 0..2, is_site: false }])
    }),
    ("two lanes", |it| it.hides_candidate_lane = true),
    ("idle client", |it| it.clients = clients(&[])),
    ("pending request", |it| it.clients = clients(&[RequestState::Pending])),
    ("acknowledged request", |it| it.clients = clients(&[RequestState::Acknowledged])),
];

#[test]
fn each_mark_changes_the_picture() {
    let plain = StageAt { scene: scene(), sentence: String::new(), has_task: false };
    let mut all = Vec::new();
    for (name, change) in CHANGES {
        let mut staged = plain.clone();
        change(&mut staged.scene);
        all.push((name, staged));
    }
    for (name, change) in DETAIL_CHANGES {
        let mut staged = plain.clone();
        change(&mut staged.scene);
        all.push((name, staged));
    }

    let mut seen: Vec<(&str, String)> = Vec::new();
    for (name, staged) in all {
        let mut writer = SvgWriter::new(Palette::of(Theme::Light), Language::ENGLISH);
        draw(&mut writer, &staged, 620.0);
        let svg = writer.into_text();
        let same = seen.iter().find(|(_, other)| *other == svg).map(|(other, _)| other);
        assert_eq!(same, None, "{name} is not drawn");
        seen.push((name, svg));
    }
}

#[test]
fn a_narrow_picture_names_the_followers_below_a_note_too() {
    let mut scene = scene();
    scene.stage.servers[0].notes = vec!["applied: x=1".to_owned()];
    scene.hides_candidate_lane = true;
    let mut svg = SvgWriter::new(Palette::of(Theme::Light), Language::ENGLISH);
    draw_bare(&mut svg, &scene, 340.0);
    assert!(svg.into_text().contains(">Follower<"));
}
