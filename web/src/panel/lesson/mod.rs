//! The open lesson, at the reader's pace.

pub(crate) mod question;

use super::drawing::Drawing;
use super::glossary::glossary_text;
use super::pins;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click, sign_button};
use question::{goal, question};
use scenario::text;
use std::rc::Rc;
use view::tools::figure_8_title;
use view_player::panel::{LessonPanel, PinsPanel};
use view_player::sources::further_reading;
use view_player::stage::Screen;
use view_player::words::Language;
use view_player::{LabRequest, PlayerMsg};
use yew::prelude::*;

/// The name of the text.
pub(crate) const NOTE: &str = "lesson-note";

/// The lesson. Back and Next are in its head, so they never move, and it is as high as its text.
#[derive(PartialEq)]
pub(crate) struct Lesson {
    pub(crate) panel: Option<Rc<LessonPanel>>,
    /// The pinned values, for screens on which the log table is another tab.
    pub(crate) pinned: Option<Rc<PinsPanel>>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Lesson {
    fn draw(&self) -> Html {
        let Self { panel, pinned, language, dispatch } = self;
        let Some(panel) = panel else { return Html::default() };
        let lesson = &panel;

        let note_class = classes!("note", lesson.is_advancing.then_some("is-passing"));
        let (screen, screen_label) = if panel.fits_stage {
            (Screen::Stage, text!(language, "stage-return"))
        } else if panel.is_presented {
            (Screen::Lab, text!(language, "stage-leave"))
        } else {
            (Screen::Present, text!(language, "stage-present"))
        };
        let sign = if screen == Screen::Lab { "⤡" } else { "⤢" };
        let screen_class =
            if screen == Screen::Present { "plain icon small present" } else { "plain icon small" };
        let edit_logs = PlayerMsg::Lab(LabRequest::EditInitialLogs);

        html! {
            <section class="panel lesson" aria-label={text!(language, "panel.lesson")}>
                <div class="panel-head">
                    <h2>{ text!(language, "panel.lesson") }</h2>
                    <span key={lesson.title.clone()} class="name">{ &lesson.title }</span>
                    <span key={lesson.note_number} class="place">
                        { text!(language, "note-of", place = lesson.note_number, of = lesson.of) }
                    </span>
                    <span class="turn">
                        <button
                            disabled={lesson.note_number <= 1 && !lesson.has_diverged}
                            onclick={on_click(dispatch, PlayerMsg::PreviousNote)}
                        >
                            { text!(language, "back") }
                        </button>
                        { next_link(lesson, lesson.is_presented, *language, dispatch) }
                    </span>
                    { sign_button(screen_class, screen_label, sign, PlayerMsg::Lab(LabRequest::SetScreen(screen)), dispatch) }
                    { sign_button("plain icon small", text!(language, "leave-lesson"), "×", PlayerMsg::CloseLesson, dispatch) }
                </div>
                { steps(lesson) }
                <div
                    data-name={NOTE}
                    class={note_class}
                    aria-live="polite"
                    tabindex="0"
                    role="group"
                    aria-label={text!(language, "panel.lesson")}
                >
                    { result(lesson.verdict.as_ref()) }
                    if !lesson.note.is_empty() {
                        <p key={lesson.note.clone()}>{ glossary_text(&lesson.note, &panel.words, *language) }</p>
                    }
                    { for pinned.as_ref().map(|it| pins::pinned(it, *language)) }
                    if let Some(asked) = &lesson.question {
                        { question(asked, *language, dispatch) }
                    }
                    if let Some(task) = &lesson.goal { { goal(task, *language, dispatch) } }
                    { result(lesson.score.as_ref()) }
                    if !lesson.section.is_empty() && lesson.goal.as_ref().is_none_or(|goal| goal.explanation.is_some()) {
                        <p key={lesson.section.clone()} class="section">
                            { further_reading(&lesson.section, *language) }
                        </p>
                    }
                    if lesson.is_last && panel.offers_log_editor {
                        <p>
                            { button("small", text!(language, "table-edit-these"), edit_logs, dispatch) }
                        </p>
                    }
                    if lesson.is_last && panel.offers_figure_8 { { figure_8(*language, dispatch) } }
                    { exercise_link(lesson, panel.exercise.as_ref(), *language) }
                    if lesson.has_diverged { <p class="left">{ text!(language, "lesson-left") }</p> }
                </div>
            </section>
        }
    }
}

/// The line with a verdict or with the score, if there is one.
pub(crate) fn result(text: Option<&String>) -> Html {
    html! { if let Some(text) = text { <p key={text.clone()} class="lesson-result">{ text }</p> } }
}

/// The link from the last note to the lesson's exercise, if it has one.
pub(crate) fn exercise_link(
    lesson: &LessonPanel,
    exercise: Option<&String>,
    language: Language,
) -> Html {
    if !lesson.is_last {
        return Html::default();
    }
    html! {
        if let Some(address) = exercise {
            <p><a class="write-it" href={address.clone()}>{ text!(language, "user-server-write") }</a></p>
        }
    }
}

/// The progress as a line.
pub(crate) fn steps(lesson: &LessonPanel) -> Html {
    let dots = (1..=lesson.of).map(|position| {
        let class = match position.cmp(&lesson.note_number) {
            std::cmp::Ordering::Less => "is-done",
            std::cmp::Ordering::Equal => "is-here",
            std::cmp::Ordering::Greater => "",
        };
        html! { <i {class} /> }
    });
    html! { <p class="steps" aria-hidden="true">{ for dots }</p> }
}

/// The button that leads to the next note. At the last one, it opens the next article or lesson, or lets the run play on.
/// A presentation skips the article.
pub(crate) fn next_link(
    lesson: &LessonPanel,
    is_presented: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let (key, text, msg) = match lesson.next_lesson {
        _ if !lesson.is_last || lesson.has_diverged => {
            ("next", text!(language, "next"), PlayerMsg::NextNote)
        }
        Some(name) => (
            "next-lesson",
            text!(language, "next-lesson"),
            PlayerMsg::Lab(LabRequest::OpenLesson(name)),
        ),
        None => ("play-on", text!(language, "play-on"), PlayerMsg::CloseLesson),
    };

    // While something is to be answered or done, going on is not the first thing to do.
    let is_open = lesson.question.as_ref().is_some_and(|question| question.is_open)
        || lesson.goal.as_ref().is_some_and(|goal| goal.explanation.is_none());
    let class = (!is_open).then_some("primary");

    let dispatch = dispatch.clone();
    let onclick = move |_: MouseEvent| match (&msg, crate::ports::reachable_course(language)) {
        (PlayerMsg::Lab(LabRequest::OpenLesson(name)), Some(folder)) if !is_presented => {
            drop(crate::ports::window().location().set_href(&format!("{folder}{name}.html")));
        }
        _ => dispatch.emit(msg.clone()),
    };
    html! { <button {key} {class} {onclick}>{ text }</button> }
}

/// The buttons with which the lesson on Figure 8 ends.
pub(crate) fn figure_8(language: Language, dispatch: &Dispatch) -> Html {
    let buttons = [(false, "c"), (true, "e")].into_iter().map(|(is_later, part)| {
        let onclick = on_click(dispatch, PlayerMsg::Lab(LabRequest::SearchFigure8(is_later)));
        html! {
            <button class="small" title={figure_8_title(is_later, language)} {onclick}>
                { text!(language, "search-ask-figure", part = part) }
            </button>
        }
    });
    html! { <p class="figure-8">{ for buttons }</p> }
}
