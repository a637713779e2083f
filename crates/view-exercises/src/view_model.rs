//! The contents of an exercise at one moment, as plain values.

use crate::dots::Dots;
use crate::editor::{CellView, Mark, cells, marks};
use crate::evidence::Evidence;
use crate::exercise::Step;
use crate::report::{Blame, Outcome, Report, VoteReply};
use crate::sentence::sentence;
use crate::state::{ExerciseState, Msg, Notice, Phase};
use crate::texts::row;
use raft::{NodeId, Term};
use scenario::{Language, Line, key, text};
use sim::{MessageId, MessageKind};
use view::first_screen::ButtonKind;
use view_player::panel::MovingMessage;
use view_player::stage::{Flight, RingKind, Scene, StageSize};
use view_player::words::parts;

/// An exercise at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewModel<'a> {
    /// The headline, what happened, and why it matters.
    pub sentence: [String; 3],
    /// The stage.
    pub scene: Option<Scene>,
    /// The message of the button on the stage.
    pub button: Option<Msg>,
    /// The server from which an arrow points to the highlighted line.
    pub awaited_server: Option<NodeId>,
    /// True if the stage shows a cluster of a search.
    pub is_of_search: bool,
    /// The dots of a search, which replace the stage.
    pub dots: Option<&'a Dots>,
    /// The code.
    pub cells: Vec<CellView<'a>>,
    /// The highlighted lines.
    pub marks: Vec<Mark>,
    /// The evidence for a failure.
    pub evidence: Option<Evidence>,
    /// The help in words, and as lines of code, which may be empty.
    pub hint: Option<[String; 2]>,
    /// The lines to choose from where there is no keyboard.
    pub choices: Vec<Choice>,
    /// The buttons below the code, the main one first.
    pub buttons: Vec<(String, Msg)>,
    /// The small buttons in the footer.
    pub tools: Vec<(String, Msg)>,
    /// The notice about a link or a file; may be empty.
    pub notice: String,
}

/// One answer of a multiple-choice step.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The lines.
    pub code: String,
    /// The meaning.
    pub description: String,
    /// True if they were tried, and failed.
    pub has_failed: bool,
    /// The message that writes and tries them.
    pub msg: Msg,
}

impl<'a> ViewModel<'a> {
    /// Everything that the exercise shows now.
    #[must_use]
    pub fn of(state: &'a ExerciseState, language: Language) -> Self {
        let [head, happened, matters, label] = parts(&sentence(state, language));
        let failure = state.failure();
        let help = &state.help;
        let step = if failure.is_some() { help.step.as_ref() } else { None };

        let has_dots = matches!(state.phase, Phase::Searching | Phase::Passed);
        let mut scene = if has_dots { None } else { scene(state, language) };
        let mut buttons = buttons(state, label, language);
        let action = match &mut scene {
            Some(scene) => add_stage_button(state, scene, &mut buttons),
            None => None,
        };

        Self {
            sentence: [head, happened, matters],
            scene,
            button: action,
            awaited_server: if state.phase == Phase::Editing {
                NodeId::new(state.exercise.awaited_server)
            } else {
                None
            },
            is_of_search: state.search.has_begun,
            dots: if has_dots { Some(&state.search.dots) } else { None },
            cells: cells(state, language),
            marks: marks(state, language),
            evidence: failure.map(|report| Evidence::of(state, report, language)),
            hint: step.and_then(|step| hint(step, help.hints, language)),
            choices: step.map(|step| choices(step, &help.tried, language)).unwrap_or_default(),
            buttons,
            tools: tools(state, language),
            notice: notice(state, language),
        }
    }
}

/// The hint after this many clicks: first in words, then with its code.
fn hint(step: &Step, clicks: u8, language: Language) -> Option<[String; 2]> {
    if clicks == 0 {
        return None;
    }
    let code = if clicks > 1 { step.added_lines(Step::CORRECT) } else { String::new() };
    Some([row(language, &format!("hint-{}", step.key)), code])
}

/// The choices of a step. `tried` has the positions of those that the user has chosen.
fn choices(step: &Step, tried: &[usize], language: Language) -> Vec<Choice> {
    let meanings: [String; 3] = parts(&row(language, &format!("choose-{}", step.key)));
    let mut choices = Vec::new();
    for (position, description) in meanings.into_iter().enumerate() {
        let has_failed = position != Step::CORRECT && tried.contains(&position);
        choices.push(Choice {
            code: step.added_lines(position),
            description,
            has_failed,
            msg: Msg::Choose(position),
        });
    }

    // The correct choice must not always come first.
    choices.rotate_right((step.key.len() + step.old.len()) % 3);
    choices
}

fn notice(state: &ExerciseState, language: Language) -> String {
    match &state.notice {
        Some(Notice::Text(key)) => language.text(*key).to_owned(),
        Some(Notice::Link(error)) => scenario::explain_link_error(error, language),
        None if state.is_unsaved => text!(language, "exercise.unsaved").to_owned(),
        None if state.is_from_link => text!(language, "exercise.borrowed").to_owned(),
        None => String::new(),
    }
}

/// Puts a button on the stage, and returns its message. That is "Run" while editing, or else "Break it"
/// (`Msg::Search`), which moves there from `buttons`.
fn add_stage_button(
    state: &ExerciseState,
    scene: &mut Scene,
    buttons: &mut Vec<(String, Msg)>,
) -> Option<Msg> {
    if state.phase == Phase::Editing {
        scene.add_button(text!(scene.language, "exercise.run").to_owned(), ButtonKind::Repair);
        return Some(Msg::Run);
    }

    // The label has no room beside a leader in a middle column.
    let column = scene.stage.leader()?.column();
    if column != 0 && column != scene.stage.size.columns - 1 {
        return None;
    }

    let (label, msg) = buttons.pop_if(|(_, msg)| *msg == Msg::Search)?;
    scene.add_button(label, ButtonKind::Fault);
    Some(msg)
}

/// The stage at the shown moment. At the end of a run, it marks the blamed server and the deciding votes.
fn scene(state: &ExerciseState, language: Language) -> Option<Scene> {
    let replay = state.replay.as_ref()?;
    let is_first_exercise = state.exercise.name == "1";
    let is_shrunk_run =
        matches!(&state.phase, Phase::Showing(report) if !report.lengths.is_empty());
    let has_indexes = !is_first_exercise || is_shrunk_run;
    let rows = if has_indexes { 4 } else { 3 };
    let mut scene =
        Scene::of(&replay.play, StageSize { has_indexes, rows, ..StageSize::small(0) }, language);

    if replay.is_at_stop()
        && let Some(report) = state.report()
    {
        mark_blamed_server(&mut scene, &report.blame);
        if !report.answers.is_empty() && (report.outcome != Outcome::Passed || replay.is_first) {
            let positions = 0..report.answers.len();
            scene.stage.flights =
                positions.filter_map(|position| vote_reply(position, report, &scene)).collect();
        }
    }
    Some(scene)
}

/// Draws a ring around the server whose code made the mistake.
fn mark_blamed_server(scene: &mut Scene, blame: &Blame) {
    let mut servers = scene.stage.servers.iter_mut();
    let Some(server) = servers.find(|server| server.id.number() == blame.server) else { return };

    server.ring = Some(RingKind::Faulty);
    if blame.key == "forgot" {
        server.notes = vec![text!(scene.language, "exercise.crashed-between").to_owned()];
    }
}

/// One of the replies that decided the election, drawn as if it were still in flight.
fn vote_reply(position: usize, report: &Report, scene: &Scene) -> Option<Flight> {
    let VoteReply { voter, candidate, term, is_granted } = report.answers[position];
    let id = MessageId { from: NodeId::new(voter)?, to: NodeId::new(candidate)?, number: 0 };
    let kind = if is_granted { MessageKind::Vote } else { MessageKind::VoteDenial };

    // Granted votes are staggered along their paths, so that their labels do not overlap.
    let progress = if is_granted { 0.45 + 0.2 * position as f32 } else { 0.7 };
    let moving = MovingMessage { id, kind, term: Term(term), progress, will_be_lost: false };
    let flight = scene.stage.flight(&moving)?;

    let is_wrong = report.outcome != Outcome::Passed && position + 1 == report.answers.len();
    let label = if is_wrong && position > 0 {
        key!("exercise.yes-again")
    } else if is_granted {
        key!("exercise.yes")
    } else {
        key!("exercise.no")
    };
    Some(Flight { label: scene.language.text(label).to_owned(), violates_rule: is_wrong, ..flight })
}

/// The buttons below the code. `label` is that of the main button after a failure.
fn buttons(state: &ExerciseState, label: String, language: Language) -> Vec<(String, Msg)> {
    let button = |key: Line, msg| Some((language.text(key).to_owned(), msg));
    let passed_clusters = state.search.dots.count;
    let next = if passed_clusters >= Dots::ENOUGH { state.exercise.next() } else { None };
    let next = next.map(|next| {
        let name = row(language, &format!("name-{}", next.name));
        (text!(language, "exercise.next", name = name), Msg::Next)
    });

    let buttons = match &state.phase {
        Phase::Editing if state.code != state.exercise.template => {
            [button(key!("exercise.run"), Msg::Run), None]
        }
        Phase::Searching if state.search.faults.is_none() => {
            [next, button(key!("exercise.stop"), Msg::Stop)]
        }
        Phase::Passed if passed_clusters < Dots::ENOUGH => {
            [button(key!("exercise.resume"), Msg::Resume), None]
        }
        Phase::Passed if passed_clusters < Dots::ALL => {
            [next, button(key!("exercise.resume"), Msg::Resume)]
        }
        Phase::Passed => [next, button(key!("exercise.share-code"), Msg::Share)],
        // The user is watching one cluster of a search, and `Msg::Stop` returns to all of them.
        Phase::Showing(report) if report.outcome == Outcome::Passed && passed_clusters > 0 => {
            [next, button(key!("exercise.dots"), Msg::Stop)]
        }
        Phase::Editing | Phase::Running | Phase::Searching => [None, None],
        Phase::Showing(_) if state.is_moving() => [None, None],
        Phase::Showing(report) if report.outcome == Outcome::Passed => {
            [button(key!("exercise.break"), Msg::Search), None]
        }
        Phase::Showing(report) => {
            let hint = Some((row(language, &format!("how-{}", state.help.hints)), Msg::Hint));
            let hint = if state.help.step.is_some() { hint } else { None };
            [Some(button_after_failure(state, &report.blame, label, language)), hint]
        }
    };
    buttons.into_iter().flatten().collect()
}

/// The main button after a failure. It runs edited code, corrects a misspelt word, or goes to the mistake.
fn button_after_failure(
    state: &ExerciseState,
    blame: &Blame,
    label: String,
    language: Language,
) -> (String, Msg) {
    if state.code != state.tried_code {
        (text!(language, "exercise.run").to_owned(), Msg::Run)
    } else if state.corrected().is_some() {
        (label, Msg::Correct)
    } else {
        (label, place_to_fix(state, blame))
    }
}

/// The message that puts the caret where the correction belongs, which may be before the blamed line.
fn place_to_fix(state: &ExerciseState, blame: &Blame) -> Msg {
    let Some(step) = state.help.step.as_ref().filter(|step| step.key == blame.key) else {
        return Msg::Edit(blame.line.max(1));
    };

    let lines: Vec<&str> = state.code.lines().map(str::trim).collect();
    let index = lines.iter().position(|line| line.starts_with(step.old.trim()));
    let line = index.map_or(blame.line.max(1), |index| index as u32 + 1);

    let inserts_before_old =
        step.choices.get(Step::CORRECT).is_some_and(|correct| correct.ends_with(step.old));
    if !inserts_before_old {
        return Msg::Edit(line);
    }

    // New lines go before that one, into an empty line if there is one.
    let follows_empty_line = line >= 2 && lines.get(line as usize - 2) == Some(&"");
    if follows_empty_line { Msg::Edit(line - 1) } else { Msg::Insert(line) }
}

/// The small buttons in the footer.
fn tools(state: &ExerciseState, language: Language) -> Vec<(String, Msg)> {
    let has_run = state.report().is_some_and(|report| !report.run.is_empty());
    let is_at_stop = state.replay.as_ref().is_some_and(|replay| replay.is_at_stop());
    let all = [
        (state.report().is_some(), key!("exercise.again"), Msg::Run),
        (has_run, key!("exercise.back"), Msg::Step(false)),
        (has_run && !is_at_stop, key!("exercise.forward"), Msg::Step(true)),
        (has_run, key!("exercise.lab"), Msg::OpenLab),
        (true, key!("exercise.share"), Msg::Share),
        (state.code != state.exercise.template, key!("exercise.start-over"), Msg::StartOver),
        (state.is_from_link, key!("exercise.adopt"), Msg::SaveLinkedCode),
        (
            state.earlier.iter().any(|version| *version != state.code),
            key!("exercise.undo"),
            Msg::Undo,
        ),
    ];

    all.into_iter()
        .filter(|(is_offered, ..)| *is_offered)
        .map(|(_, key, msg)| (language.text(key).to_owned(), msg))
        .collect()
}
