//! The drawer with one tool.

use super::drawing::Drawing;
use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, sign_button};
use crate::site;
use crate::tools::lab_tool::{LabSlot, LabTools};
use scenario::{rows, text};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::DrawerPanel;
use view_player::choice::Tool;
use view_player::words::Language;
use yew::prelude::*;

/// The heading of the drawer, which takes the focus when a tool is opened.
pub(crate) const HEADING: &str = "drawer-heading";

/// The button of a tool.
#[must_use]
pub(crate) const fn button_of(tool: Tool) -> &'static str {
    match tool {
        Tool::Settings | Tool::Network | Tool::Rules => "tool-settings",
        Tool::Scenario => "tool-text",
        Tool::Find | Tool::Compare | Tool::Status => "tool-analyze",
        Tool::Import => "main-menu",
    }
}

/// The tools as buttons of the bar.
///
/// `refusal` is the reason why none can be used.
pub(crate) fn tools(
    offered: &[Tool],
    open: Option<Tool>,
    refusal: Option<&'static str>,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let buttons = GROUPS.iter().filter_map(|group| {
        let first = group.iter().copied().find(|tool| offered.contains(tool))?;
        // A second click closes the drawer, whichever tool of the group it shows.
        let shown = open.filter(|tool| group.contains(tool));
        let name = if group.contains(&Tool::Find) {
            text!(language, "analyze")
        } else {
            language.part(rows!("panel"), group[0].id(), 0)
        };
        Some(html! {
            <button
                data-name={button_of(first)}
                class={classes!("plain", "tool", shown.map(|_| "is-open"))}
                aria-pressed={shown.is_some().to_string()}
                disabled={refusal.is_some()}
                title={refusal}
                onclick={on_click(dispatch, Msg::OpenTool(shown.unwrap_or(first)))}
            >
                { name }
            </button>
        })
    });

    html! { <nav class="tools">{ for buttons }</nav> }
}

/// The tools that share a button in the header. The drawer has a tab for each.
const GROUPS: [&[Tool]; 3] = [
    &[Tool::Settings, Tool::Network, Tool::Rules],
    &[Tool::Scenario],
    &[Tool::Find, Tool::Compare, Tool::Status],
];

fn group_of(tool: Tool) -> &'static [Tool] {
    GROUPS.into_iter().find(|group| group.contains(&tool)).unwrap_or_default()
}

/// The tabs of the tools in the same group.
fn siblings(open: Tool, offered: &[Tool], language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let group: Vec<Tool> =
        group_of(open).iter().copied().filter(|tool| offered.contains(tool)).collect();

    html! {
        if group.len() > 1 {
            <div class="siblings" role="tablist">
                { for group.iter().map(|tool| tab(*tool, open, language, dispatch)) }
            </div>
        }
    }
}

fn tab(tool: Tool, open: Tool, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let label = language.part(rows!("panel"), tool.id(), 0);
    let tooltip = language.part(rows!("panel"), tool.id(), 1);

    // `Open` closes a tool that is open, so that tab has no handler.
    let is_open = tool == open;
    let msg = Msg::OpenTool(tool);
    let onclick = if is_open { None } else { Some(on_click(dispatch, msg)) };
    let button_class = classes!("plain", "tool", is_open.then_some("is-open"));

    html! {
        <button
            role="tab"
            title={tooltip}
            class={button_class}
            aria-selected={is_open.to_string()}
            {onclick}
        >
            { label }
        </button>
    }
}

/// A card in the column of Why and Client; a sheet from below where there is no such column.
#[derive(PartialEq)]
pub(crate) struct Drawer {
    pub(crate) panel: Option<Rc<DrawerPanel>>,
    pub(crate) tools: LabTools,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch<Msg>,
}

impl Drawing for Drawer {
    fn draw(&self) -> Html {
        let Self { panel, tools, language, dispatch } = self;
        let Some(panel) = panel else { return Html::default() };
        let DrawerPanel { tool, is_wide, .. } = **panel;
        let close = Msg::CloseDrawer;

        html! {
            <section
                class="panel drawer"
                aria-label={language.part(rows!("panel"), tool.id(), 0)}
                key={button_of(tool)}
            >
                <header>
                    <h2 data-name={HEADING} tabindex="-1">
                        { language.part(rows!("panel"), tool.id(), 0) }
                    </h2>
                    { siblings(tool, panel.offered, *language, dispatch) }
                    <span class="filler" />
                    { site::help_link(manual_part(tool), *language) }
                    <button
                        class="plain icon widen"
                        aria-pressed={is_wide.to_string()}
                        aria-label={text!(language, "widen")}
                        title={text!(language, "widen")}
                        onclick={on_click(dispatch, Msg::WidenDrawer(!is_wide))}
                    >
                        { "⇔" }
                    </button>
                    { sign_button("plain icon", text!(language, "close-drawer"), "×", close, dispatch) }
                </header>
                { content(panel.is_readonly && tool != Tool::Status, tools.view(LabSlot::Drawer(panel), *language, dispatch)) }
            </section>
        }
    }
}

/// The part of the manual about a tool.
const fn manual_part(tool: Tool) -> &'static str {
    match tool {
        Tool::Settings => "scenario-format.html#settings",
        Tool::Network => "playground.html#inject-faults",
        Tool::Rules => "rules.html",
        Tool::Scenario => "playground.html#write-a-scenario",
        Tool::Compare => "playground.html#compare-two-runs",
        Tool::Status => "playground-reference.html#tools",
        Tool::Find => "exhaustive.html",
        Tool::Import => "own-log.html",
    }
}

/// Disables the contents of a read-only tool.
fn content(is_readonly: bool, content: Html) -> Html {
    if is_readonly {
        return html! { <fieldset disabled=true>{ content }</fieldset> };
    }
    content
}
