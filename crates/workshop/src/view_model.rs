//! The contents of an exercise at one moment, as plain values.

use crate::dots::Dots;
use crate::editor::{CellView, Mark, cells, marks};
use crate::proof::Proof;
use crate::report::{Blame, Outcome};
use crate::sentence::sentence;
use crate::state::{Msg, Notice, Phase, Workshop};
use crate::texts::row;
use raft::{NodeId, Term};
use scenario::{Language, Line, key, say};
use sim::{MessageId, MessageKind};
use view::frame::Moving;
use view::stage::{Flight, Kind, Plan, Ring, Scene};
use view::words::parts;

/// An exercise at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewModel<'a> {
    /// The headline, what happened, and why it matters.
    pub sentence: [String; 3],
    /// The stage.
    pub scene: Option<Scene>,
    /// The message of the button on the stage.
    pub act: Option<Msg>,
    /// The server from which a line runs to the marked line of code.
    pub asked: Option<NodeId>,
    /// True if the stage shows a cluster of a search.
    pub is_of_search: bool,
    /// The dots of a search, in the place of the stage.
    pub dots: Option<&'a Dots>,
    /// The code.
    pub cells: Vec<CellView<'a>>,
    /// The lines that matter.
    pub marks: Vec<Mark>,
    /// The evidence for a failure.
    pub proof: Option<Proof>,
    /// The help in words, and as lines of code, which may be empty.
    pub hint: Option<[String; 2]>,
    /// The lines to choose from where there is no keyboard.
    pub choices: Vec<Choice>,
    /// The buttons below the code, the main one first.
    pub buttons: Vec<(String, Msg)>,
    /// The small buttons at the foot.
    pub tools: Vec<(String, Msg)>,
    /// The words about a link or a file; may be empty.
    pub notice: String,
}

/// Lines to choose.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The lines.
    pub code: String,
    /// The meaning.
    pub means: String,
    /// True if they were tried, and failed.
    pub has_failed: bool,
    /// The message that writes and tries them.
    pub msg: Msg,
}

impl<'a> ViewModel<'a> {
    /// Everything that the exercise shows now.
    #[must_use]
    pub fn of(workshop: &'a Workshop, language: Language) -> Self {
        let [head, happened, matters, label] = parts(&sentence(workshop, language));
        let failure = workshop.failure();
        let help = &workshop.help;
        let step = if failure.is_some() { help.step.as_ref() } else { None };
        let has_dots = matches!(workshop.phase, Phase::Searches | Phase::Holds);
        let mut choices: Vec<Choice> = step
            .iter()
            .flat_map(|step| {
                let means: [String; 3] = parts(&row(language, &format!("choose-{}", step.key)));
                means.into_iter().zip(0..).map(|(means, at)| Choice {
                    code: step.added(at),
                    means,
                    has_failed: 0 < at && help.tried.contains(&at),
                    msg: Msg::Choose(at),
                })
            })
            .collect();
        // The right one is not always in the same place.
        choices.rotate_right(step.map_or(0, |step| (step.key.len() + step.old.len()) % 3));
        let mut scene = if has_dots { None } else { scene(workshop, language) };
        let mut buttons = buttons(workshop, label, language);
        let act = scene.as_mut().and_then(|scene| offer(workshop, scene, &mut buttons));
        Self {
            sentence: [head, happened, matters],
            scene,
            act,
            asked: if workshop.phase == Phase::Write {
                NodeId::new(workshop.exercise.asked)
            } else {
                None
            },
            is_of_search: workshop.search.has_begun,
            dots: has_dots.then_some(&workshop.search.dots),
            cells: cells(workshop, language),
            marks: marks(workshop, language),
            proof: failure.map(|report| Proof::of(workshop, report, language)),
            hint: match step {
                Some(step) if 0 < help.hints => Some([
                    row(language, &format!("hint-{}", step.key)),
                    if 1 < help.hints { step.added(0) } else { String::new() },
                ]),
                _ => None,
            },
            choices,
            buttons,
            tools: tools(workshop, language),
            notice: match &workshop.notice {
                None if workshop.is_unsaved => say!(language, "exercise.unsaved").to_owned(),
                Some(Notice::Text(key)) => language.say(*key).to_owned(),
                Some(Notice::Link(error)) => scenario::explain_link_error(error, language),
                None if workshop.is_borrowed => say!(language, "exercise.borrowed").to_owned(),
                None => String::new(),
            },
        }
    }
}

/// Puts the button on the stage that starts the cluster, or that breaks it, and gives its message.
fn offer(workshop: &Workshop, scene: &mut Scene, buttons: &mut Vec<(String, Msg)>) -> Option<Msg> {
    if workshop.phase == Phase::Write {
        scene.offer(say!(scene.language, "exercise.run").to_owned(), Kind::Mends);
        return Some(Msg::Run);
    }
    // Beside a leader in the middle its words have no room.
    let has_room = [0, scene.stage.plan.columns - 1].contains(&scene.stage.leader()?.place());
    let (label, msg) = buttons.pop_if(|(_, msg)| has_room && *msg == Msg::Search)?;
    scene.offer(label, Kind::Breaks);
    Some(msg)
}

fn scene(workshop: &Workshop, language: Language) -> Option<Scene> {
    let replay = workshop.replay.as_ref()?;
    let has_indexes = workshop.exercise.name != "1"
        || matches!(&workshop.phase, Phase::Shows(report) if !report.lengths.is_empty());
    let rows = if has_indexes { 4 } else { 3 };
    let mut scene = Scene::of(&replay.play, Plan { has_indexes, rows, ..Plan::small(0) }, language);
    let report = if replay.is_at_stop() { workshop.report() } else { None };
    let Some(report) = report else {
        return Some(scene);
    };
    let stage = &mut scene.stage;
    if let Some(actor) = stage.servers.iter_mut().find(|it| it.id.number() == report.blame.server) {
        actor.ring = Some(Ring::Wrong);
        if report.blame.key == "forgot" {
            actor.note = say!(language, "exercise.crashed-between").to_owned();
        }
    }
    // The answers that led here are drawn once more.
    let has_failed = report.outcome != Outcome::Holds;
    let answer = |(place, &(voter, candidate, term, is_yes)): (usize, &(u8, u8, u64, bool))| {
        let id = MessageId { from: NodeId::new(voter)?, to: NodeId::new(candidate)?, number: 0 };
        let (kind, word) = if is_yes {
            (MessageKind::Vote, key!("exercise.yes"))
        } else {
            (MessageKind::VoteDenial, key!("exercise.no"))
        };
        let way = if is_yes { 0.45 + 0.2 * place as f32 } else { 0.7 };
        let flight = stage.flight(&Moving { id, kind, term: Term(term), way, is_doomed: false })?;
        let is_wrong = has_failed && place + 1 == report.answers.len();
        Some(Flight {
            label: language
                .say(if is_wrong && 0 < place { key!("exercise.yes-again") } else { word })
                .to_owned(),
            is_wrong,
            ..flight
        })
    };
    if !report.answers.is_empty() && (has_failed || replay.is_first) {
        stage.flights = report.answers.iter().enumerate().filter_map(answer).collect();
    }
    Some(scene)
}

fn buttons(workshop: &Workshop, label: String, language: Language) -> Vec<(String, Msg)> {
    let button = |key: Line, msg| Some((language.say(key).to_owned(), msg));
    let count = workshop.search.dots.count;
    let next = if Dots::ENOUGH <= count { workshop.exercise.next() } else { None };
    let next = next.map(|next| {
        let name = row(language, &format!("name-{}", next.name));
        (say!(language, "exercise.next", name = name), Msg::Next)
    });
    let buttons = match &workshop.phase {
        Phase::Write if workshop.code != workshop.exercise.template => {
            [button(key!("exercise.run"), Msg::Run), None]
        }
        Phase::Searches if workshop.search.faults.is_none() => {
            [next, button(key!("exercise.stop"), Msg::Stop)]
        }
        Phase::Holds if count < Dots::ENOUGH => {
            [button(key!("exercise.resume"), Msg::Resume), None]
        }
        Phase::Holds if count < Dots::ALL => [next, button(key!("exercise.resume"), Msg::Resume)],
        Phase::Holds => [next, button(key!("exercise.share-code"), Msg::Share)],
        Phase::Shows(report) if report.outcome == Outcome::Holds && 0 < count => {
            [next, button(key!("exercise.dots"), Msg::Stop)]
        }
        Phase::Write | Phase::Tries | Phase::Searches => [None, None],
        Phase::Shows(_) if workshop.is_moving() => [None, None],
        Phase::Shows(report) if report.outcome == Outcome::Holds => {
            [button(key!("exercise.break"), Msg::Search), None]
        }
        Phase::Shows(report) => {
            let main = if workshop.code != workshop.tried {
                button(key!("exercise.run"), Msg::Run)
            } else if workshop.corrected().is_some() {
                Some((label, Msg::Correct))
            } else {
                Some((label, place_to_fix(workshop, &report.blame)))
            };
            let hint = Some((row(language, &format!("how-{}", workshop.help.hints)), Msg::Hint));
            [main, if workshop.help.step.is_some() { hint } else { None }]
        }
    };
    buttons.into_iter().flatten().collect()
}

/// The message that puts the caret where the correction belongs, which may be before the blamed line.
fn place_to_fix(workshop: &Workshop, blame: &Blame) -> Msg {
    let Some(step) = workshop.help.step.as_ref().filter(|it| it.key == blame.key) else {
        return Msg::Edit(blame.line.max(1));
    };
    let lines: Vec<&str> = workshop.code.lines().map(str::trim).collect();
    let place = lines.iter().position(|it| it.starts_with(step.old.trim()));
    let line = place.map_or(blame.line.max(1), |place| place as u32 + 1);
    let adds_lines = step.choices.first().is_some_and(|right| right.ends_with(step.old));
    match line.checked_sub(2).and_then(|before| lines.get(before as usize)) {
        _ if !adds_lines => Msg::Edit(line),
        Some(&"") => Msg::Edit(line - 1),
        Some(_) | None => Msg::Insert(line),
    }
}

fn tools(workshop: &Workshop, language: Language) -> Vec<(String, Msg)> {
    let has_run = workshop.report().is_some_and(|report| !report.run.is_empty());
    let is_at_stop = workshop.replay.as_ref().is_some_and(|replay| replay.is_at_stop());
    let all = [
        (workshop.report().is_some(), key!("exercise.again"), Msg::Run),
        (has_run, key!("exercise.back"), Msg::Step(false)),
        (has_run && !is_at_stop, key!("exercise.forward"), Msg::Step(true)),
        (has_run, key!("exercise.lab"), Msg::Lab),
        (true, key!("exercise.share"), Msg::Share),
        (workshop.code != workshop.exercise.template, key!("exercise.start-over"), Msg::StartOver),
        (workshop.is_borrowed, key!("exercise.adopt"), Msg::Adopt),
        (workshop.earlier.iter().any(|it| *it != workshop.code), key!("exercise.undo"), Msg::Undo),
    ];
    all.into_iter()
        .filter(|it| it.0)
        .map(|(_, key, msg)| (language.say(key).to_owned(), msg))
        .collect()
}
