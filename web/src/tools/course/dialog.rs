//! The list of lessons, as a course.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::ports;
use crate::tools::scenario::editor::open_file;
use scenario::text;
use view::msg::Msg;
use view::tools::{ChapterRows, Course, CourseMsg, LessonRow, NextLesson, ScenarioMsg};
use view_player::PlayerMsg;
use view_player::words::Language;
use yew::prelude::*;

/// The lesson to continue with, the chapters, and the reader's own lessons. The articles have their own list, so
/// beside them only the last are shown.
pub(crate) fn course(course: &Course, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    if let Some(href) = ports::reachable_course(language) {
        return html! {
            <div class="course">
                <p><a {href}>{ text!(language, "stage-lessons") }</a>{ " · " }{ &course.summary }</p>
                { user_lessons(course, language, dispatch) }
            </div>
        };
    }

    let current = course.next.as_ref().map(|next| next.row.name);
    html! {
        <div class="course">
            <p class="hint">
                { &course.summary }
                { " " }
                <a href="#start">{ text!(language, "new-here") }</a>
            </p>
            if let Some(next) = &course.next { { resume_button(next, language, dispatch) } }
            <div class="chapters">
                { for course.chapters.iter().map(|it| chapter(it, current, language, dispatch)) }
                { user_lessons(course, language, dispatch) }
            </div>
        </div>
    }
}

fn resume_button(next: &NextLesson, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let LessonRow { name, number, title, .. } = &next.row;
    let part = |position: usize| {
        let class = match position.cmp(&next.note_number) {
            std::cmp::Ordering::Less => "is-done",
            std::cmp::Ordering::Equal => "is-here",
            std::cmp::Ordering::Greater => "",
        };
        html! { <i {class} /> }
    };
    let label = if next.note_number == 0 {
        text!(language, "course-begin")
    } else {
        text!(language, "course-continue")
    };
    html! {
        <div class="go-on">
            <b class="number">{ number.to_string() }</b>
            <b key={title.clone()}>{ title }</b>
            if 0 < next.note_number {
                <span class="steps" aria-hidden="true">{ for (1..=next.of).map(part) }</span>
            }
            <span
                key={next.summary.clone()}
                class="told"
            >
                { &next.summary }
            </span>
            <button
                key={label}
                class="primary"
                autofocus=true
                onclick={on_click(dispatch, Msg::Course(CourseMsg::Resume(name)))}
            >
                { label }
            </button>
        </div>
    }
}

/// A chapter. A phone shows the lessons of the current one only, until another is opened.
fn chapter(
    chapter: &ChapterRows,
    current: Option<&'static str>,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let row = |row: &LessonRow| {
        let name = row.name;
        let is_current = current == Some(row.name);
        let sign = if row.is_done { "✓".to_owned() } else { row.number.to_string() };
        let about = (!row.about.is_empty()).then(|| row.about.clone());
        html! {
            <li key={name}>
                <button
                    class={classes!("choice", row.is_done.then_some("is-done"))}
                    aria-current={is_current.then_some("true")}
                    title={about}
                    onclick={on_click(dispatch, Msg::OpenLesson(name))}
                >
                    <span class="number">{ sign }</span>
                    <span>{ &row.title }</span>
                    if 0 < row.minutes {
                        <small>{ text!(language, "course-minutes", minutes = row.minutes) }</small>
                    }
                </button>
                if let Some(address) = view_player::user_code::exercise_after(name) {
                    <a
                        class="write-it"
                        href={address}
                        title={text!(language, "user-server-write")}
                        aria-label={format!("{}: {}", text!(language, "user-server-write"), row.title)}
                    />
                }
            </li>
        }
    };
    let unit_class = classes!("unit", chapter.is_current.then_some("is-current"));
    html! {
        <details
            key={chapter.title}
            open={chapter.is_current || ports::is_wider_than_phone()}
            class={unit_class}
        >
            <summary>
                <h3>{ chapter.title }</h3>
                <small>{ chapter.left.as_deref().unwrap_or("✓") }</small>
            </summary>
            <ol>{ for chapter.lessons.iter().map(row) }</ol>
        </details>
    }
}

/// The reader's own lessons, and the ways to get one more.
fn user_lessons(course: &Course, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let row = |(position, (title, minutes)): (usize, &(String, u32))| {
        let forget = text!(language, "forget-lesson", title = title);
        html! {
            <li key={format!("{position} {title}")}>
                <button
                    class="choice"
                    onclick={on_click(dispatch, Msg::Course(CourseMsg::OpenUserLesson(position)))}
                >
                    <span class="number" />
                    <span>{ title }</span>
                    if 0 < *minutes {
                        <small>{ text!(language, "course-minutes", minutes = minutes) }</small>
                    }
                </button>
                <button
                    class="plain icon small"
                    aria-label={forget.clone()}
                    title={forget}
                    onclick={on_click(dispatch, Msg::Course(CourseMsg::RemoveUserLesson(position)))}
                >
                    { "×" }
                </button>
            </li>
        }
    };
    html! {
        <section class="unit is-own">
            <header><h3>{ text!(language, "course-user-lessons") }</h3></header>
            if let Some(closed) = &course.closed_scenario {
                <button class="choice" onclick={on_click(dispatch, PlayerMsg::ReopenLesson)}>
                    { closed.clone() }
                </button>
            }
            <ol>
                { for course.user_lessons.iter().enumerate().map(row) }
            </ol>
            if let Some(title) = &course.removed {
                <button
                    key={title.clone()}
                    onclick={on_click(dispatch, Msg::Course(CourseMsg::RestoreUserLesson))}
                >
                    { text!(language, "course-undo", title = title) }
                </button>
            }
            <div
                class="text-tools"
            >
                { button("", text!(language, "new-lesson"), Msg::Scenario(ScenarioMsg::NewLesson), dispatch) }
                { open_file(language, dispatch) }
            </div>
        </section>
    }
}
