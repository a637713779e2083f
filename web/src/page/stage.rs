//! A lesson on the stage, and the same for a projector.

use super::app::App;
use super::header::preferences;
use crate::panel::button::{button, on_click};
use crate::panel::glossary::{DefinitionKeys, definition, with_glossary};
use crate::panel::lesson::question::{conditions, verdict};
use crate::panel::lesson::{NOTE, exercise_link, next_link, result, steps};
use crate::panel::pins::pinned;
use crate::player::notice::notice;
use crate::player::stage_parts::{clients, faults, runs, violation, with_servers};
use crate::scene::{RESTART, glyph, scene};
use crate::site;
use scenario::typography::colon;
use scenario::{GlossaryTerm, rows, text};
use view::DialogKind;
use view::msg::Msg;
use view::tools::TableMsg;
use view_player::panel::{AnswerView, LessonPanel, QuestionView};
use view_player::sources::further_reading;
use view_player::stage::{Screen, StagePanel, with_no_break_spaces};
use view_player::tools::ViolationMsg;
use view_player::{PlayerMsg, Section};
use yew::prelude::*;

impl App {
    /// The page with a lesson on the stage.
    fn staged(&self, stage: &StagePanel, panel: &LessonPanel) -> Html {
        let narration = &stage.narration;
        let lesson = &panel;
        let language = self.page.chrome.language;
        let dispatch = &self.dispatch;
        let edit_logs = Msg::Table(TableMsg::OpenInitial);
        let presents = self.page.chrome.screen == Screen::Present;
        let go = |screen| on_click(&self.dispatch, Msg::SetScreen(screen));
        let lines = if presents { None } else { stage.note_lines };
        let title = self.article_title().unwrap_or(&lesson.title);
        let page_class = classes!(
            "front",
            "is-lesson",
            presents.then_some("is-presented"),
            lines.and_then(notes_class)
        );

        html! {
            <div key={format!("{} stage", language.code())} class={page_class}>
                { self.stage_bar(stage) }
                <main>
                    <div class="front-play">
                        if let Some(tabs) = &narration.scene.runs { { runs(tabs, language, &dispatch.player()) } }
                        if let Some(row) = &narration.scene.clients { { clients(row, &narration.scene) } }
                        { scene(&narration.scene, &dispatch.reform(Msg::ClickStage)) }
                        { faults(&narration.scene.footnotes()) }
                        { self.below(stage, lesson) }
                    </div>
                    <div class="telling">
                        <h1 title={title.to_owned()}>
                            if let Some(number) = narration.number {
                                <b>{ number.to_string() }</b>
                                { " " }
                            }
                            { title }
                        </h1>
                        if let Some(list) = &stage.modifications {
                            <p key={list.clone()} class="telling-modified">
                                { text!(language, "modified-raft") }
                                { colon(language) }
                                { list }
                            </p>
                        }
                        { self.text(stage, panel) }
                        { for stage.pinned.as_ref().map(|it| pinned(it, language)) }
                        if !narration.status.is_empty() {
                            <p class="telling-status">{ &narration.status }</p>
                        }
                        if lesson.is_last && panel.offers_figure_8 {
                            { crate::panel::lesson::figure_8(language, &dispatch.player()) }
                        }
                        if lesson.is_last && panel.offers_log_editor && !presents && stage.walkthrough.is_none() {
                            <p>
                                { button("small", text!(language, "table-edit-these"), edit_logs, dispatch) }
                            </p>
                        }
                        { exercise_link(lesson, panel.exercise.as_ref(), language) }
                        { steps(lesson) }
                        <div
                            class="telling-turn"
                        >
                            <button
                                disabled={lesson.note_number <= 1 && !lesson.has_diverged}
                                onclick={on_click(dispatch, PlayerMsg::PreviousNote)}
                            >
                                { text!(language, "back") }
                            </button>
                            <span>
                                { text!(language, "note-of", place = lesson.note_number, of = lesson.of) }
                            </span>
                            if !presents { { self.article_link(lesson) } }
                            if lesson.is_last && stage.walkthrough.is_some() {
                                { button("primary", text!(language, "watch-done"), PlayerMsg::CloseLesson, dispatch) }
                            } else {
                                { next_link(lesson, presents, language, &dispatch.player()) }
                            }
                            if presents {
                                <button
                                    aria-label={text!(language, "stage-leave")}
                                    onclick={go(Screen::Stage)}
                                >
                                    { "×" }
                                </button>
                            }
                        </div>
                    </div>
                </main>
            </div>
        }
    }

    fn stage_bar(&self, stage: &StagePanel) -> Html {
        let language = self.page.chrome.language;
        let dispatch = &self.dispatch;
        let preferences = preferences(language, self.page.chrome.theme, dispatch);
        html! {
            <header class="site front-bar has-tools">
                { site::navigation(Some(Section::Learn), preferences, language) }
                <span class="front-spring" />
                if stage.walkthrough.is_some() {
                    { button("lab", text!(language, "close"), PlayerMsg::CloseLesson, dispatch) }
                } else {
                    if crate::ports::reachable_course(language).is_none() {
                        { button("plain", text!(language, "stage-lessons"), Msg::OpenDialog(DialogKind::Lessons), dispatch) }
                    }
                    { button("plain is-wide", text!(language, "stage-present"), Msg::SetScreen(Screen::Present), dispatch) }
                    { button("plain is-wide", text!(language, "share"), Msg::OpenDialog(DialogKind::Share), dispatch) }
                    { button("lab", text!(language, "stage-open-lab"), Msg::SetScreen(Screen::Lab), dispatch) }
                }
            </header>
        }
    }

    /// The name that the course gives this lesson. Without the articles, the list of lessons has the short one.
    fn article_title(&self) -> Option<&str> {
        let language = self.page.chrome.language;
        crate::ports::reachable_course(language)?;
        language.find(rows!("article"), self.lab.player().playback.lesson()?.name?, "")
    }

    /// The link to this step in the lesson's article, if the site has one.
    fn article_link(&self, lesson: &LessonPanel) -> Html {
        let language = self.page.chrome.language;
        let name = self.lab.player().playback.lesson().and_then(|it| it.name);
        let (Some(folder), Some(name)) = (crate::ports::reachable_course(language), name) else {
            return Html::default();
        };

        let mut href = format!("{folder}{name}.html");
        if lesson.note_number > 1 {
            href += &format!("#step-{}", lesson.note_number);
        }
        html! { <a {href}>{ text!(language, "stage-article") }</a> }
    }

    /// The same with what may lie over it.
    pub(super) fn stage_page(&self, stage: &StagePanel, lesson: &LessonPanel) -> Html {
        let chrome = &self.page.chrome;
        let notice = notice(
            "notice".to_owned(),
            chrome.notice.as_ref(),
            chrome.language,
            &self.dispatch.player(),
        );
        html! { <>{ self.staged(stage, lesson) }{ notice }{ self.dialog() }</> }
    }

    /// The line below the picture.
    fn below(&self, stage: &StagePanel, lesson: &LessonPanel) -> Html {
        let language = self.page.chrome.language;
        let dispatch = &self.dispatch;
        let is_playing = stage.walkthrough.unwrap_or(self.lab.player().is_moving());
        let plays = if is_playing { text!(language, "pause") } else { text!(language, "play") };
        html! {
            <footer>
                if lesson.goal.is_some() {
                    { button("plain", text!(language, "start-again"), PlayerMsg::StartAgain, dispatch) }
                } else if lesson.note_number > 1 && stage.walkthrough.is_none() {
                    <button class="plain" onclick={on_click(&self.dispatch, PlayerMsg::ReplayStep)}>
                        { glyph(RESTART) }
                        { text!(language, "stage-replay") }
                    </button>
                }
                if is_playing || stage.walkthrough.is_some() || !self.lab.player().playback.is_at_note() {
                    { button("plain", plays, PlayerMsg::PlayOrPause, dispatch) }
                }
            </footer>
        }
    }

    /// The text, which is the only live region.
    fn text(&self, stage: &StagePanel, panel: &LessonPanel) -> Html {
        let narration = &stage.narration;
        let lesson = &panel;
        let language = self.page.chrome.language;
        let is_large = |word: &&GlossaryTerm| word.find(&narration.main_text, language).is_some();
        let (large, rest): (Vec<GlossaryTerm>, Vec<GlossaryTerm>) =
            panel.words.iter().partition(is_large);
        // A question follows its setup, which scrolls if both do not fit.
        let is_asking = lesson.question.as_ref().is_some_and(|it| !it.text.is_empty());
        let setup = is_asking.then_some("is-setup");
        let tabindex = is_asking.then_some("0");
        // While a step plays, the text is about an earlier picture.
        let described = if lesson.is_advancing { None } else { Some(&narration.scene) };
        let with_terms = |text: &str, words: &[GlossaryTerm]| {
            let between = |plain: &str| with_servers(plain, described);
            with_glossary(&with_no_break_spaces(text, language), words, language, &between)
        };
        let note = || {
            html! {
                if let Some(asked) = narration.word {
                    <p key={asked.id()} class={classes!("telling-word", setup)}>
                        { definition(asked, &format!("× {}", asked.forms(language).next().unwrap_or_default()), DefinitionKeys::Tab, language) }
                        { colon(language) }
                        { asked.definition(language) }
                    </p>
                } else {
                    <p
                        key={narration.remaining_text.clone()}
                        class={classes!("telling-rest", setup)}
                        {tabindex}
                    >
                        { with_terms(&narration.remaining_text, &rest) }
                    </p>
                }
            }
        };
        let text_class = classes!("telling-text", lesson.is_advancing.then_some("is-passing"));
        html! {
            <div
                data-name={NOTE}
                class={text_class}
                aria-live="polite"
                tabindex="0"
                role="group"
                aria-label={text!(language, "panel.lesson")}
            >
                { result(lesson.verdict.as_ref()) }
                if !narration.above.is_empty() {
                    <p key={narration.above.clone()} class="telling-above">
                        { with_servers(&narration.above, described) }
                    </p>
                }
                if is_asking {
                    { note() }
                }
                <h2 key={narration.main_text.clone()} class={narration.is_long().then_some("is-long")}>
                    { with_terms(&narration.main_text, &large) }
                </h2>
                if let Some(goal) = &lesson.goal {
                    <div class="goal">
                        { conditions(goal) }
                        if goal.explanation.is_none() {
                            <small>{ text!(language, "stage-crash") }</small>
                        }
                    </div>
                } else if let Some(question) = &lesson.question {
                    { self.answers(question) }
                }
                if !is_asking { { note() } }
                { result(lesson.score.as_ref()) }
                if let Some(texts) = &stage.narration.scene.violation {
                    { violation(texts, &narration.scene) }
                }
                if let (Some(label), None) = (stage.narration.scene.replay, stage.walkthrough) {
                    <p>{ button("small", label, PlayerMsg::Violation(ViolationMsg::Replay), &self.dispatch) }</p>
                }
                if lesson.has_diverged {
                    <p class="telling-above">{ text!(language, "lesson-left") }</p>
                }
                if !lesson.section.is_empty() && lesson.goal.as_ref().is_none_or(|goal| goal.explanation.is_some()) {
                    <p class="telling-above is-aside">
                        { further_reading(&lesson.section, language) }
                    </p>
                }
            </div>
        }
    }

    /// The answers as buttons, unless all are servers; afterwards the right ones and the reader's.
    fn answers(&self, question: &QuestionView) -> Html {
        let language = self.page.chrome.language;
        // One button beside several servers would stand out as the answer.
        let has_buttons = question.answers.iter().any(|it| it.server.is_none());
        let answer = |(position, it): (usize, &AnswerView)| {
            if question.is_open {
                let onclick = on_click(&self.dispatch, PlayerMsg::Answer(position));
                return html! { if has_buttons { <button {onclick}>{ &it.label }</button> } };
            }
            let (class, sign) = verdict(question, it, language);
            html! {
                if it.is_right || it.is_yours {
                    <span {class}>
                        { sign }
                        { &it.label }
                        if it.is_yours { <small>{ " · " }{ text!(language, "stage-yours") }</small> }
                    </span>
                }
            }
        };
        html! {
            <div class="telling-answers">
                { for question.answers.iter().enumerate().map(answer) }
            </div>
        }
    }
}

/// The classes that keep room for this many lines of a note on a phone.
const fn notes_class(lines: usize) -> Option<&'static str> {
    match lines {
        0..=3 => Some("has-short-notes of-3-lines"),
        4..=6 => Some("has-short-notes"),
        _ => None,
    }
}
