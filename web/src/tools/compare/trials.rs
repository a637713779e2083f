//! The comparison over many runs: its controls, its answer and its tables.

use super::panel;
use super::plot::{Plot, trial_buttons};
use crate::dispatch::Dispatch;
use crate::panel::button::{button, choice, on_click, sign_button};
use crate::panel::select::select;
use crate::panel::shape;
use crate::ports;
use scenario::text;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::failover::{Example, Measure, Note, Row, StepRow, measure_name, step_columns};
use view::tools::{CompareView, Deployment, StudyView, TrialProgress, TrialsMsg, TrialsView};
use view_player::drawing::PlotDrawing;
use view_player::words::Language;
use web_sys::Element;
use yew::prelude::*;

/// The tool with its switch between one run and many.
pub(super) fn compare(
    view: &CompareView,
    trials: &TrialsView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let panel = trials.study.as_ref().map(|study| StudyPanel { study, language, dispatch });
    let has_callout = trials.study.as_ref().is_some_and(|study| study.open_point.is_some());
    html! {
        <>
            if let Some(study) = &trials.study { { deployment(&study.deployment) } }
            <div class="trials-bar">
                <div class="seek">
                    <div role="group">
                        { choice("", text!(language, "trials-one"), !trials.is_on, Msg::Trials(TrialsMsg::Show(false)), dispatch) }
                        { choice("", trials.label.clone(), trials.is_on, Msg::Trials(TrialsMsg::Show(true)), dispatch) }
                    </div>
                </div>
                if let Some(panel) = &panel { { panel.controls() } }
            </div>
            if let (Some(seed), false) = (trials.open_seed, has_callout) {
                <p class="trials-open">
                    { text!(language, "trials-seed-open", seed = seed) }
                    { trial_buttons(language, dispatch) }
                </p>
            }
            if let Some(panel) = &panel {
                if panel.study.shows_choices { { panel::choices(view, language, dispatch) } }
                { panel.results() }
            } else if trials.is_on {
                <p class="trials-answer" role="status">{ trials.obstacle.clone().unwrap_or_default() }</p>
                if let Some(label) = &trials.correction {
                    <button class="primary" onclick={on_click(dispatch, Msg::Trials(TrialsMsg::UseRealProfile))}>
                        { label.clone() }
                    </button>
                }
            } else {
                { panel::one_run(view, language, dispatch) }
            }
        </>
    }
}

/// The sites and their servers. Only a phone shows them, because its drawer covers the Cluster panel.
fn deployment(deployment: &Deployment) -> Html {
    html! {
        <div class="trials-deployment">
            <b>{ &deployment.summary }</b>
            <ul translate="no">
                for (name, servers) in &deployment.sites {
                    <li>
                        if !name.is_empty() { <b>{ name }</b> }
                        { for servers.iter().map(|id| html! { <span>{ id.to_string() }</span> }) }
                    </li>
                }
            </ul>
            if !deployment.round_trips.is_empty() { <p>{ &deployment.round_trips }</p> }
        </div>
    }
}

struct StudyPanel<'a> {
    study: &'a StudyView,
    language: Language,
    dispatch: &'a Dispatch<Msg>,
}

impl StudyPanel<'_> {
    fn controls(&self) -> Html {
        let Self { study, language, dispatch } = *self;
        let measures = Measure::ALL.map(|it| (it, measure_name(it, language).into()));
        let report = Rc::clone(&study.report);
        let theme = study.theme;
        let save_svg = move |_| {
            let svg = render_picture::plot_file(&report, theme, language);
            ports::save("failover.svg", &svg, "image/svg+xml");
        };

        html! {
            <>
                { select(text!(language, "trials-measure"), &measures, study.report.plot.measure, |measure| Msg::Trials(TrialsMsg::Plot(measure)), dispatch) }
                <button
                    class="link trials-add"
                    disabled={!study.can_add}
                    aria-expanded={study.shows_choices.to_string()}
                    onclick={on_click(dispatch, Msg::Trials(TrialsMsg::ToggleChoices))}
                >
                    <span aria-hidden="true">{ "≠ " }</span>
                    { text!(language, "trials-add") }
                </button>
                <details class="trials-export">
                    <summary>{ text!(language, "trials-export") }</summary>
                    <div onclick={close_menu}>
                        { button("plain", text!(language, "trials-copy"), Msg::Trials(TrialsMsg::CopyLink), dispatch) }
                        <button class="plain" onclick={save_svg}>{ text!(language, "trials-svg") }</button>
                        { button("plain", text!(language, "trials-csv"), Msg::Trials(TrialsMsg::SaveCsv), dispatch) }
                    </div>
                </details>
            </>
        }
    }

    fn results(&self) -> Html {
        let Self { study, language, dispatch } = *self;
        let report = &study.report;
        let is_running = study.progress.as_ref().is_some_and(|it| it.is_running);
        html! {
            <div class="trials">
                if let Some(progress) = &study.progress { { self.progress(progress) } }
                <p class="trials-answer" role="status" aria-busy={is_running.to_string()}>
                    if study.has_answer { { &report.answer } }
                    if !report.have_all_resumed { { " " }{ &report.counts } }
                </p>
                <div class="trials-violations">{ for report.violations.iter().map(|it| self.note(it)) }</div>
                <p class="hint">{ report.plot.title }</p>
                <Plot study={study.clone()} {language} dispatch={dispatch.clone()} />
                { self.table() }
                if !report.sites.is_empty() { <p class="hint">{ &report.site_caption }</p> }
                if !report.steps.is_empty() { { self.steps() } }
                <div>{ for report.notes.iter().map(|it| self.note(it)) }</div>
                <p class="hint">{ &report.footer }</p>
                <details class="hint">
                    <summary>{ text!(language, "trials-method") }</summary>
                    <p>{ text!(language, "trials-method-runs") }</p>
                    <p>{ text!(language, "trials-method-measures") }</p>
                    <p>{ text!(language, "trials-method-limits") }</p>
                </details>
            </div>
        }
    }

    fn progress(&self, progress: &TrialProgress) -> Html {
        let (label, msg) = if progress.is_running {
            (text!(self.language, "download-cancel"), TrialsMsg::Cancel)
        } else {
            (text!(self.language, "trials-continue"), TrialsMsg::Resume)
        };
        html! {
            <p class="trials-progress">
                <progress aria-hidden="true" max={progress.all.to_string()} value={progress.played.to_string()} />
                <span>{ &progress.text }</span>
                { button("small", label, Msg::Trials(msg), self.dispatch) }
            </p>
        }
    }

    fn table(&self) -> Html {
        let report = &self.study.report;
        let variants = report.variants.iter().enumerate().map(|(it, row)| self.variant(it, row));
        let sites = report.sites.iter().map(|row| self.site(row));
        html! {
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ report.subject }</th>
                        { for report.columns.map(|head| html! { <th scope="col">{ head }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for variants }</tbody>
                if !report.sites.is_empty() {
                    <tbody>
                        <tr>
                            <th scope="rowgroup" colspan="6">{ text!(self.language, "trials-column-site") }</th>
                        </tr>
                        { for sites }
                    </tbody>
                }
            </table>
        }
    }

    fn variant(&self, position: usize, row: &Row) -> Html {
        let Self { study, language, dispatch } = *self;
        let name = html! {
            <>
                <svg viewBox={format!("0 -4 {} 8", PlotDrawing::SWATCH_WIDTH)} aria-hidden="true">
                    { shape::draw(&PlotDrawing::swatch(position)) }
                </svg>
                { &row.name }
                { " " }
                if let Some(change) = position.checked_sub(1) {
                    { sign_button("plain", text!(language, "trials-remove"), "×", Msg::Trials(TrialsMsg::Remove(change)), dispatch) }
                } else if study.report.variants.len() > 1 {
                    <small>{ text!(language, "trials-yours") }</small>
                }
            </>
        };
        self.row(name, row)
    }

    /// A site's row. Its button plots that site's crash, and then the run's own steps again.
    fn site(&self, row: &Row) -> Html {
        let is_plotted = self.study.site == row.site;
        let msg = TrialsMsg::FailSite(if is_plotted { None } else { row.site });
        self.row(choice("link", row.name.clone(), is_plotted, Msg::Trials(msg), self.dispatch), row)
    }

    fn row(&self, name: Html, row: &Row) -> Html {
        let cells = row.cells.iter().zip(row.examples).map(|(text, example)| match example {
            Some(example) => self.opener(text, example),
            None => text.into(),
        });
        table_row(name, cells.collect())
    }

    fn steps(&self) -> Html {
        let heads = step_columns(self.language).map(|head| html! { <th scope="col">{ head }</th> });
        html! {
            <table class="trials-steps">
                <thead><tr>{ for heads }</tr></thead>
                <tbody>{ for self.study.report.steps.iter().map(|row| self.step(row)) }</tbody>
            </table>
        }
    }

    fn step(&self, row: &StepRow) -> Html {
        table_row(self.opener(&row.name, row.worst), row.cells.iter().map(Html::from).collect())
    }

    /// A button that opens a trial.
    fn opener(&self, label: &str, example: Example) -> Html {
        let onclick =
            on_click(self.dispatch, Msg::Trials(TrialsMsg::Open(example, Measure::Failover)));
        html! { <button class="link" {onclick}>{ label.to_owned() }</button> }
    }

    fn note(&self, note: &Note) -> Html {
        let label = text!(self.language, "trials-example");
        html! {
            <p class="hint">
                { &note.text }
                if let Some(example) = note.example {
                    { " " }
                    { self.opener(label, example) }
                }
            </p>
        }
    }
}

fn table_row(name: Html, cells: Vec<Html>) -> Html {
    html! {
        <tr>
            <th scope="row">{ name }</th>
            { for cells.into_iter().map(|cell| html! { <td>{ cell }</td> }) }
        </tr>
    }
}

/// Closes the menu in which a button was clicked, and returns the focus to its summary.
fn close_menu(event: MouseEvent) {
    let Ok(Some(menu)) = event.target_unchecked_into::<Element>().closest("details") else {
        return;
    };
    drop(menu.remove_attribute("open"));
    if let Some(summary) = menu.first_element_child() {
        ports::focus(&summary);
    }
}
