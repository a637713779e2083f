//! A lesson as the lesson view shows it, step by step.

use crate::Outcome;
use render_embed::percent_encode;
use scenario::{Language, Scenario, lessons};
use sim::{MessageKind, Time};
use view_figure::Figure;
use view_player::panel::{LessonPanel, PinsPanel};
use view_player::stage::{Flight, Lane, Scene, StagePanel};
use view_player::tools::ToolSet;
use view_player::{Player, PlayerMsg};

/// A built-in lesson, or a teacher's own.
#[derive(Debug)]
pub(crate) struct Lesson {
    /// The fragment that opens it.
    pub(crate) address: String,
    pub(crate) scenario: Scenario,
    /// The fragment that opens its goal with buttons, if that has any. The other steps are recordings without them.
    pub(crate) task: Option<String>,
}

/// One note with its picture.
#[derive(Debug)]
pub(crate) struct Step {
    pub(crate) time: Time,
    /// The times of the actions and the changes of role up to then.
    pub(crate) events: Vec<Time>,
    pub(crate) note: String,
    pub(crate) question: Option<Question>,
    /// The task, and the conclusion after it.
    pub(crate) goal: Option<[String; 2]>,
    /// The picture; none if the lesson does not fit the stage.
    pub(crate) scene: Option<Scene>,
    pub(crate) pinned: Option<PinsPanel>,
    /// The ways in which the run has left Raft so far.
    pub(crate) modifications: Option<String>,
}

#[derive(Debug)]
pub(crate) struct Question {
    pub(crate) text: String,
    /// The answers, each with true if it is right.
    pub(crate) answers: Vec<(String, bool)>,
}

impl Lesson {
    pub(crate) fn built_in(name: &str) -> Outcome<Self> {
        let lesson = lessons::find(name)
            .ok_or(format!("expected a built-in lesson, such as old-entry, found {name:?}"))?;
        Ok(Self { address: format!("lesson/{name}"), scenario: lesson.scenario(), task: None })
    }

    pub(crate) fn own(mut scenario: Scenario) -> Self {
        let task = if scenario.is_interactive() { Some(address(&scenario)) } else { None };
        for goal in &mut scenario.lesson.goals {
            goal.buttons.clear();
            goal.wrong_choices.clear();
            goal.puzzle = None;
        }
        Self { address: address(&scenario), scenario, task }
    }

    /// The name of a built-in lesson.
    pub(crate) fn name(&self) -> Option<&str> {
        self.address.strip_prefix("lesson/")
    }

    pub(crate) fn step_count(&self) -> usize {
        self.scenario.notes.len()
    }

    /// The fragment that opens this step, counted from 1.
    pub(crate) fn step_address(&self, number: usize) -> String {
        if number <= 1 { self.address.clone() } else { format!("{};step.{number}", self.address) }
    }

    /// The step as the playground opens it by its address.
    pub(crate) fn step(&self, number: usize, language: Language) -> Outcome<Step> {
        let count = self.step_count();
        if !(1..=count).contains(&number) {
            return Err(format!(
                "expected a step from 1 to {count}, one for each note, found {number}"
            ));
        }

        let player = open(&format!("{};step.{number}", self.address), language);
        let view = &LessonPanel::of(&player).ok_or(format!("step {number} cannot be opened"))?;
        let goal = player.playback.lesson().and_then(|lesson| lesson.goal());
        let stage =
            if player.fits_stage() { StagePanel::of_lesson(&player, view, None) } else { None };
        let (scene, modifications) = match stage {
            Some(stage) => (Some(still(stage.narration.scene)), stage.modifications),
            None => Default::default(),
        };

        Ok(Step {
            time: player.timeline().now(),
            events: events(&player),
            note: view.note.clone(),
            question: Question::of(view, &player),
            goal: goal
                .map(|it| [&it.text, &it.explanation].map(|text| text.read(language).to_owned())),
            scene,
            pinned: PinsPanel::of(&player),
            modifications,
        })
    }
}

fn address(scenario: &Scenario) -> String {
    format!("scenario/{}", percent_encode(&scenario::print(scenario)))
}

fn events(player: &Player) -> Vec<Time> {
    let branch = player.timeline().branch();
    let actions = branch.script().actions.iter().map(|action| action.at);
    let changes = branch.history().changes().iter().map(|change| change.time);
    actions.chain(changes).filter(|time| *time <= player.timeline().now()).collect()
}

/// The playground at an address, once it has reached its moment.
pub(crate) fn open(fragment: &str, language: Language) -> Player {
    let mut player = Player::open(fragment, language, ToolSet::all().toolbox);
    finish_seek(&mut player);
    player
}

/// Finishes a seek, which the player does piece by piece.
pub(crate) fn finish_seek(player: &mut Player) {
    while is_on_its_way(player) {
        player.dispatch(PlayerMsg::Tick(0.0));
    }
}

/// The same for a figure.
pub(crate) fn finish_figure_seek(figure: &mut Figure) {
    while is_on_its_way(figure.player()) {
        figure.dispatch(PlayerMsg::Tick(0.0));
    }
}

fn is_on_its_way(player: &Player) -> bool {
    player.is_seeking() || player.playback.pair().is_some_and(|pair| pair.is_behind)
}

impl Question {
    fn of(view: &LessonPanel, player: &Player) -> Option<Self> {
        let shown = view.question.as_ref()?;
        let written = player.playback.open_question()?;
        let answers = shown.answers.iter().zip(&written.answers);
        let answers = answers.map(|(shown, written)| (shown.label.clone(), written.is_right));
        Some(Self { text: shown.text.clone(), answers: answers.collect() })
    }
}

/// A scene that neither moves nor takes clicks, with one message for each direction of a link.
fn still(mut scene: Scene) -> Scene {
    scene.hint.clear();
    scene.answers.clear();
    scene.is_free = false;
    let stage = &mut scene.stage;
    for server in &mut stage.servers {
        server.ring = None;
    }

    // A message that starts in another lane, or is lost in flight to a crashed server, would seem to be another's.
    let lane = |id| stage.servers.iter().find(|it| it.id == id).map_or(Lane::Down, |it| it.lane);
    stage.flights.retain(|flight: &Flight| {
        let starts_at_sender = (lane(flight.id.from).height() - flight.ends[0].1).abs() < 1.0;
        let outlives_leader =
            lane(flight.id.from) == Lane::Down && flight.kind == MessageKind::Entries;
        (starts_at_sender || outlives_leader) && lane(flight.id.to) != Lane::Down
    });

    // A follower that has accepted entries since no longer rejects.
    let accepting =
        stage.servers.iter().filter(|server| server.log.iter().any(|entry| entry.is_writing));
    stage.flights.retain(|flight| {
        flight.kind != MessageKind::Rejection || accepting.clone().all(|it| it.id != flight.id.from)
    });

    // Messages on one path would cover each other. A heartbeat says the least, and the newest the most.
    stage.flights.sort_by_key(|it| {
        (it.id.from, it.id.to, it.kind == MessageKind::Heartbeat, std::cmp::Reverse(it.id))
    });
    stage.flights.dedup_by_key(|it| (it.id.from, it.id.to));

    // A message that goes down stands halfway. Any other stays beside its sender, so that it covers neither one in
    // the other direction nor a server that it passes.
    for flight in &mut stage.flights {
        let goes_down = flight.ends[0].1 + 1.0 < flight.ends[1].1;
        let columns = f32::from(flight.id.from.number().abs_diff(flight.id.to.number()));
        flight.progress = if goes_down { 0.45 } else { 0.2 / (columns * columns) };
    }
    scene
}
