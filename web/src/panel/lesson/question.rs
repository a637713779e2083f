//! The question and the goal of a lesson.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use scenario::text;
use view_player::PlayerMsg;
use view_player::panel::{AnswerView, ConditionView, GoalView, QuestionView};
use view_player::words::Language;
use yew::prelude::*;

/// The longest answer that shares its row with others, in letters.
const MAX_SHORT_ANSWER: usize = 8;

/// A question: its text, and a button for each answer. Once the run has shown who was right, the
/// answers say so.
pub(crate) fn question(question: &QuestionView, language: Language, dispatch: &Dispatch) -> Html {
    let is_long =
        question.answers.iter().any(|answer| answer.label.chars().count() > MAX_SHORT_ANSWER);
    let class = classes!("answers", is_long.then_some("is-long"));

    let buttons = question.answers.iter().enumerate().map(|(position, answer)| {
        let (class, sign) = verdict(question, answer, language);
        let class = classes!(class, answer.is_yours.then_some("is-yours"));
        let key = format!("{position} {} {}", answer.label, answer.is_right);
        html! {
            <button
                {key}
                {class}
                disabled={!question.is_open}
                onclick={on_click(dispatch, PlayerMsg::Answer(position))}
            >
                { sign }
                <b>{ &answer.label }</b>
                if answer.is_yours { <small>{ text!(language, "yours") }</small> }
            </button>
        }
    });

    html! {
        <div class="question">
            if !question.text.is_empty() {
                <p key={question.text.clone()}><b>{ &question.text }</b></p>
            }
            <div
                {class}
                role="group"
                aria-label={question.text.clone()}
            >
                { for buttons }
            </div>
        </div>
    }
}

/// The class and the sign of a right answer, or of the reader's wrong one, once the run has shown which it is.
pub(crate) fn verdict(
    question: &QuestionView,
    answer: &AnswerView,
    language: Language,
) -> (Option<&'static str>, Html) {
    let is_decided = question.answers.iter().any(|answer| answer.is_right);
    let (class, sign, label) = if answer.is_right {
        ("is-right", "✓ ", text!(language, "is-right"))
    } else if answer.is_yours && is_decided {
        ("is-wrong", "✕ ", text!(language, "is-wrong"))
    } else {
        return (None, Html::default());
    };
    (Some(class), html! { <span role="img" aria-label={label}>{ sign }</span> })
}

/// A task: the facts that must hold, and the number of faults that it took.
pub(crate) fn goal(goal: &GoalView, language: Language, dispatch: &Dispatch) -> Html {
    let faults = match goal.explanation {
        None => text!(language, "faults-so-far", faults = goal.faults),
        Some(_) => text!(language, "goal-reached", faults = goal.faults),
    };
    html! {
        <div class="goal">
            <p key={goal.text.clone()}>
                <b>{ text!(language, "your-turn") }</b>
                { " " }
                { &goal.text }
            </p>
            { conditions(goal) }
            <div class="tally">
                <span
                    key={faults.clone()}
                    role="status"
                    class={goal.explanation.as_ref().map(|_| "holds")}
                >
                    { faults }
                </span>
                { button("small", text!(language, "start-again"), PlayerMsg::StartAgain, dispatch) }
            </div>
            if let Some(reason) = goal.explanation.as_ref().filter(|reason| !reason.is_empty()) {
                <p key={reason.clone()}>{ reason }</p>
            }
        </div>
    }
}

/// The facts that must hold, each with its state.
pub(crate) fn conditions(goal: &GoalView) -> Html {
    html! { <ul>{ for goal.conditions.iter().map(condition_item) }</ul> }
}

fn condition_item(condition: &ConditionView) -> Html {
    let (sign, class) = if condition.is_reached { ("✓", "holds") } else { ("◌", "waits") };
    html! {
        <li key={format!("{} {} {}", condition.text, condition.state, condition.is_reached)} {class}>
            <span aria-hidden="true">{ sign }</span>
            <span>{ &condition.text }</span>
            <small>{ &condition.state }</small>
        </li>
    }
}
