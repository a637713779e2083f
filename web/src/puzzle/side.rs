//! The texts and controls around the board.

use super::progress;
use crate::panel::listing::{facts, line_class, line_text};
use crate::ports;
use crate::site::mistake_link;
use scenario::text;
use view_figure::puzzle::{Address, LEVELS, Phase, PuzzleMsg, PuzzleView};
use view_player::panel::ListingView;
use view_player::words::Language;
use yew::prelude::*;

/// The name of the heading, which takes the focus when the buttons go.
pub(super) const HEADING: &str = "puzzle-heading";

#[derive(Clone, Copy)]
pub(super) struct Side<'a> {
    pub(super) view: &'a PuzzleView,
    /// The titles of the built-in levels.
    pub(super) titles: &'a [String],
    pub(super) is_embedded: bool,
    pub(super) language: Language,
    pub(super) send: &'a Callback<PuzzleMsg>,
}

impl Side<'_> {
    /// The level's name, the goal or the result, and the handler.
    pub(super) fn task(self) -> Html {
        let Self { view, language, .. } = self;
        html! {
            <div class="puzzle-task">
                <div class="puzzle-name">
                    <p>
                        if let Some(position) = view.position {
                            { text!(language, "puzzle-number", number = position + 1) }{ " · " }
                        }
                        { &view.header.title }
                    </p>
                    if view.position.is_some() && !self.is_embedded { { levels(view.position, self.titles, language) } }
                </div>
                <div class="puzzle-goal" aria-live="polite">
                    <h1 data-name={HEADING} tabindex="-1">{ &view.heading }</h1>
                    if let Some(violation) = &view.violation { <p class="puzzle-violation">{ "✗ " }{ violation }</p> }
                    <p class="puzzle-text">{ &view.text }</p>
                </div>
                if let Some(sentence) = &view.without_rule { <p class="puzzle-without">{ sentence }</p> }
                if view.phase != Phase::Playing { { self.switch() } }
                <div class="puzzle-rule algorithm">
                    if let Some(listing) = &view.listing { { handler(listing, language) } }
                </div>
            </div>
        }
    }

    /// The moves so far, the hints, and the buttons that are no moves.
    pub(super) fn game(self) -> Html {
        let Self { view, language, .. } = self;
        // An embed has the list of moves only for screen readers.
        let tabindex = if self.is_embedded { None } else { Some("0") };
        html! {
            <div class="puzzle-game">
                <h2>{ text!(language, "puzzle-moves") }</h2>
                <p class="puzzle-score">{ &view.score }</p>
                <div class="puzzle-history" role="log" {tabindex} aria-label={text!(language, "puzzle-moves")}>
                    if view.moves.is_empty() { { self.instructions() } }
                    <ol>
                        for (number, (name, story)) in (1..).zip(&view.moves) {
                            <li><span>{ number }</span><b>{ name }</b><span>{ story }</span></li>
                        }
                    </ol>
                </div>
                <div class="puzzle-hints" role="status">
                    if view.phase == Phase::Playing { { self.latest() } }
                    if let Some(notice) = &view.notice { <p class="is-notice">{ notice }</p> }
                    if view.phase == Phase::Playing {
                        { for view.hints.iter().map(|hint| html! { <p>{ hint }</p> }) }
                    }
                </div>
                { self.controls() }
                { self.links() }
            </div>
        }
    }

    /// The newest move, or the set-up, for a screen that has no room for the list of moves.
    fn latest(self) -> Html {
        let newest = self.view.moves.last();
        html! {
            <p class="puzzle-latest" aria-hidden={newest.map(|_| "true")}>
                if let Some((name, story)) = newest {
                    <b>{ name }</b>{ " · " }{ story }
                } else {
                    { &self.view.text }
                }
            </p>
        }
    }

    fn instructions(self) -> Html {
        let buttons = self.view.servers.last().into_iter().flat_map(|(_, buttons)| buttons);
        html! {
            <div class="puzzle-help">
                <p>{ text!(self.language, "puzzle-how") }</p>
                <dl>
                    for button in buttons {
                        <dt>{ &button.label }</dt>
                        <dd>{ &button.help }</dd>
                    }
                </dl>
            </div>
        }
    }

    fn switch(self) -> Html {
        let is_correct = self.view.phase == Phase::Replay;
        html! {
            <div class="puzzle-switch">
                <button aria-pressed={(!is_correct).to_string()} onclick={self.on_click(PuzzleMsg::ShowViolation)}>
                    { text!(self.language, "puzzle-violated") }
                </button>
                <button aria-pressed={is_correct.to_string()} onclick={self.on_click(PuzzleMsg::ShowCorrect)}>
                    { text!(self.language, "puzzle-correct") }
                </button>
            </div>
        }
    }

    fn controls(self) -> Html {
        let Self { view, language, .. } = self;
        html! {
            <div class="puzzle-controls">
                { self.button(text!(language, "undo"), PuzzleMsg::Undo, view.can_undo) }
                { self.button(text!(language, "start-again"), PuzzleMsg::StartAgain, !view.moves.is_empty()) }
                { self.button(text!(language, "puzzle-hint"), PuzzleMsg::Hint, view.has_next_hint) }
            </div>
        }
    }

    /// The ways on: to the lab and the article, and after a win to the replay and the next level.
    fn links(self) -> Html {
        let Self { view, language, is_embedded, .. } = self;
        let target = is_embedded.then_some("_blank");
        let home = if is_embedded { ports::share_address() } else { String::new() };
        let lab = format!("{}#{}", home.split('?').next().unwrap_or_default(), view.lab_link);

        html! {
            <div class="puzzle-links">
                <a href={lab} {target}>{ text!(language, "puzzle-lab") }</a>
                if let (Some(position), false) = (view.position, is_embedded) {
                    <a href={article(LEVELS[position].lesson, language)}>{ text!(language, "puzzle-article") }</a>
                    { mistake_link(view.rule, language) }
                    if view.phase == Phase::Replay { { next_link(position, language) } }
                }
                if view.phase == Phase::Won {
                    <button class="primary puzzle-onward" onclick={self.on_click(PuzzleMsg::ShowCorrect)}>
                        { text!(language, "puzzle-replay") }
                    </button>
                }
            </div>
        }
    }

    fn button(self, label: &str, msg: PuzzleMsg, is_enabled: bool) -> Html {
        html! { <button aria-disabled={(!is_enabled).to_string()} onclick={self.on_click(msg)}>{ label }</button> }
    }

    fn on_click(self, msg: PuzzleMsg) -> Callback<MouseEvent> {
        self.send.reform(move |_| msg.clone())
    }
}

/// The link to the next level, and from the last one to the exercises.
fn next_link(position: usize, language: Language) -> Html {
    let (href, label) = match LEVELS.get(position + 1) {
        Some(next) => {
            (format!("#{}", Address::new(next.name, &[])), text!(language, "puzzle-next"))
        }
        None => ("#own".to_owned(), text!(language, "user-server-rules")),
    };
    html! { <a class="puzzle-onward" {href}>{ label }</a> }
}

/// The address of a lesson's article, or without the articles that of the lesson.
fn article(lesson: &str, language: Language) -> String {
    match ports::reachable_course(language) {
        Some(folder) => format!("{folder}{lesson}.html"),
        None => format!("#lesson/{lesson}"),
    }
}

/// The links to all built-in levels.
pub(super) fn levels(current: Option<usize>, titles: &[String], language: Language) -> Html {
    let mut links = Vec::new();
    for (position, (level, title)) in LEVELS.iter().zip(titles).enumerate() {
        let is_solved = progress::is_solved(level.name);
        let mut label =
            format!("{} · {title}", text!(language, "puzzle-number", number = position + 1));
        if is_solved {
            label += &format!(" · {}", text!(language, "puzzle-solved"));
        }

        links.push(html! {
            <a
                href={format!("#{}", Address::new(level.name, &[]))}
                class={is_solved.then_some("is-solved")}
                aria-current={(current == Some(position)).then_some("page")}
                aria-label={label.clone()}
                title={label}
            >
                { position + 1 }
            </a>
        });
    }
    html! { <nav class="puzzle-levels" aria-label={text!(language, "puzzle-list")}>{ for links }</nav> }
}

fn handler(listing: &ListingView, language: Language) -> Html {
    let end = listing.lines.iter().rposition(|line| line.state.is_reached());
    html! {
        <div class={classes!("handler", listing.has_values.then_some("has-values"))}>
            <div class="handler-head"><b>{ &listing.title }</b></div>
            { facts(&listing.input) }
            <ol translate="no">
                for (row, line) in listing.lines.iter().enumerate() {
                    <li
                        class={line_class(line, end == Some(row))}
                        data-line={line.id.to_string()}
                        data-depth={line.line.depth.to_string()}
                    >
                        <div class="handler-line">{ line_text(line, listing.has_values, language) }</div>
                    </li>
                }
            </ol>
        </div>
    }
}
