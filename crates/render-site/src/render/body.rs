//! An article from its title to its last link into the playground.

use super::context::Context;
use super::links::markup;
use super::prose::{answer, with_servers};
use super::{code, counterexample, figure, plot, runs, sources, terms};
use crate::Outcome;
use crate::article::{Block, Heading, Kind, Span, Text};
use crate::lesson::Lesson;
use maud::{Html, html};
use scenario::text;
use sim::Time;

/// Draws an article, with this line above its title. The error lists all its mistakes.
pub(crate) fn body(context: Context<'_>, kicker: &Html) -> Outcome<Html> {
    let Context { article, lesson, texts, .. } = context;
    article.check_steps(lesson.map_or(0, Lesson::step_count))?;

    let mut renderer = Renderer { context, last_figure: Time::ZERO };
    let mut blocks = String::new();
    let mut errors = Vec::new();
    for block in &article.blocks {
        match renderer.block(block) {
            Ok(html) => blocks += &html.into_string(),
            Err(why) => errors.push(why),
        }
    }
    if !errors.is_empty() {
        return Err(errors.join("\n"));
    }

    let opening = markup(&article.opening, context)?;
    let is_glossary = article.file.is_none() && lesson.is_none();
    let has_terms = !context.is_manual && !is_glossary;
    let glossary = if has_terms {
        terms::glossary(&(opening.clone().into_string() + &blocks), texts)
    } else {
        html! {}
    };

    // Nothing may push an opening figure off the first screen.
    let opens_with_figure =
        matches!(article.blocks.first(), Some(Block { kind: Kind::Run { .. }, .. }));
    Ok(html! {
        header.title {
            @if !opens_with_figure { (kicker) }
            h1 { (article.title) }
            p.start_event { (opening) }
        }
        @if !opens_with_figure { (glossary) }
        div.steps data-lesson=[lesson.and_then(Lesson::name)] { (Html::from_already_escaped(blocks)) }
        @if opens_with_figure { (glossary) }
        @if let Some(lesson) = lesson { (ending(lesson, context)) }
    })
}

struct Renderer<'a> {
    context: Context<'a>,
    /// The time of the last figure of the article's own lesson, from which the next one plays.
    last_figure: Time,
}

impl Renderer<'_> {
    fn block(&mut self, Block { line, kind }: &Block) -> Outcome<Html> {
        let context = self.context;
        let located = |why: String| context.article.error(*line, why);
        match kind {
            Kind::Heading(heading) => self.heading(heading),
            Kind::Prose(text) => markup(text, context),
            Kind::Step { lesson: None, number, span: duration, caption } => {
                self.own_step(*number, *duration, self.caption(caption)?).map_err(located)
            }
            Kind::Step { lesson: Some(name), number, span: duration, caption } => self
                .borrowed_step(name, *number, *duration, self.caption(caption)?)
                .map_err(located),
            Kind::Anchor(number) => Ok(html! { div.step id={ "step-" (number) } {} }),
            Kind::Question(number) => self.question(*number).map_err(located),
            Kind::Run { options, scenario, caption } => Ok(html! {
                figure.run {
                    (runs::embed(options, scenario, *line, context)?)
                    @if let Some(caption) = self.caption(caption)? { figcaption { (caption) } }
                }
            }),
            Kind::Plot { file, caption } => {
                plot::figure(file, self.caption(caption)?, context).map_err(located)
            }
            Kind::Listing(handler) => Ok(code::listing(*handler, context.texts.language)),
            Kind::Contrast(contrast) => Ok(code::contrast(contrast, context.texts)),
            Kind::Counterexample(rule) => counterexample::figure(*rule, context).map_err(located),
            Kind::Fold(label) => {
                let label = markup(label, context)?.into_string();
                Ok(Html::from_already_escaped(format!(
                    "<details class=\"fold\"><summary>{label}</summary>"
                )))
            }
            Kind::End => Ok(Html::from_already_escaped("</details>".to_owned())),
        }
    }

    fn heading(&self, Heading { level, id, text, .. }: &Heading) -> Outcome<Html> {
        let id = html! { (id) }.into_string();
        let text = markup(text, self.context)?.into_string();
        Ok(Html::from_already_escaped(format!("<{level} id=\"{id}\">{text}</{level}>")))
    }

    fn caption(&self, text: &Text) -> Outcome<Option<Html>> {
        if text.0.is_empty() { Ok(None) } else { markup(text, self.context).map(Some) }
    }

    fn own_step(&mut self, number: usize, duration: Span, caption: Option<Html>) -> Outcome<Html> {
        let lesson = self.context.lesson.ok_or("expected the name of a lesson")?;
        let figure =
            figure::step(lesson, number, self.last_figure, duration, caption, self.context)?;
        self.last_figure = lesson.scenario.notes[number - 1].moment.at;
        Ok(html! { div.step id={ "step-" (number) } { (figure) } })
    }

    /// A step of another lesson, which plays from the step before it.
    fn borrowed_step(
        &self,
        name: &str,
        number: usize,
        duration: Span,
        caption: Option<Html>,
    ) -> Outcome<Html> {
        let lesson = Lesson::built_in(name)?;
        let previous =
            number.checked_sub(2).and_then(|position| lesson.scenario.notes.get(position));
        let from = previous.map_or(Time::ZERO, |note| note.moment.at);
        figure::step(&lesson, number, from, duration, caption, self.context)
    }

    /// A question whose answers unfold, each with the start of the next note.
    fn question(&self, number: usize) -> Outcome<Html> {
        let texts = self.context.texts;
        let lesson = self.context.lesson.ok_or("expected an article with a lesson")?;
        let step = lesson.step(number, texts.language)?;
        let Some(question) = &step.question else {
            return Err(format!("expected a step with an ask line, found step {number}"));
        };
        let next = lesson.scenario.notes.get(number);
        let reason = next.map_or("", |note| answer(note.text.read(texts.language)));

        Ok(html! {
            section.question {
                h2 { (with_servers(&question.text, step.scene.as_ref())) }
                @for (label, is_right) in &question.answers {
                    @let verdict = if *is_right { "right" } else { "wrong" };
                    details class=(verdict) name={ "question-" (number) } {
                        summary { (label) }
                        p { b { (texts.get(verdict)) } " " (reason) }
                    }
                }
                p.hint { (texts.get("choose")) }
            }
        })
    }
}

/// The ways to go on in the playground, and the lesson's sources unless the article has its own.
fn ending(lesson: &Lesson, context: Context<'_>) -> Html {
    let texts = context.texts;
    let language = texts.language;
    let lab = format!("{};lab", lesson.step_address(lesson.step_count()));
    let exercise = lesson.name().and_then(view_player::user_code::exercise_after);
    let has_initial_logs = !lesson.scenario.script.settings.start.is_empty();
    html! {
        section.try {
            div { h2 { (texts.get("try")) } p { (texts.get("try-how")) } }
            a.button href=(context.playground(&lab)) { (texts.get("open-lab")) }
            a.button.playback href=(context.playground(&lesson.address)) { (text!(language, "stage-present")) }
            @if let Some(exercise) = exercise {
                a.button href={ (context.home) (exercise) } { (text!(language, "user-server-write")) }
            }
            @if has_initial_logs {
                a.button href={ (context.playground(&lesson.address)) ";edit" } {
                    (text!(language, "table-edit-these"))
                }
            }
        }
        @if context.article.file.is_none() { (sources::list(&lesson.scenario.lesson.further_reading, texts)) }
    }
}
