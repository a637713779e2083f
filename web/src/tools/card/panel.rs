//! The card of a server, a message, a link or the cluster.

use super::actions::{action, row};
use super::edit;
use crate::dispatch::Dispatch;
use crate::panel::arrow_keys::move_focus;
use crate::panel::button::{button, on_click, sign_button};
use crate::panel::drawing::Drawing;
use crate::panel::entries::entries;
use crate::panel::glossary::{DefinitionKeys, definition};
use crate::panel::logs::write;
use crate::panel::{MENU_FOCUS_NAME, term_class};
use scenario::{GlossaryTerm, text};
use std::rc::Rc;
use view_player::tools::{CardView, Subject};
use view_player::words::Language;
use view_player::{CardMsg, CardSection, LabRequest, PlayerMsg};
use yew::prelude::*;

/// A field with more letters than this takes a whole line.
const MAX_SHORT: usize = 18;

#[derive(PartialEq)]
pub(super) struct CardPanel {
    pub(super) card: Rc<CardView>,
    /// The legend of the ring, in the card of the cluster.
    pub(super) legend: Html,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch,
}

impl Drawing for CardPanel {
    fn draw(&self) -> Html {
        let Self { card, language, dispatch, .. } = self;
        let is_selected = card.subject != Subject::Leader;
        let has_rows = !card.rows.is_empty();
        let play = if card.is_playing { text!(language, "pause") } else { text!(language, "play") };
        html! {
            <section
                data-name={has_rows.then_some(MENU_FOCUS_NAME)}
                class={classes!("lab-card", is_selected.then_some("is-selected"))}
                role="group"
                aria-label={card.title.clone()}
                tabindex="-1"
                onkeydown={move_focus}
            >
                <header>
                    <h3 key={card.title.clone()} class={term_class(card.term)}>{ &card.title }</h3>
                    <span key={card.state.clone()} class="state">{ &card.state }</span>
                    if let Some((next, server)) = &card.next_write {
                        { write::selected_leader(next, *server, *language, dispatch) }
                    }
                    if is_selected {
                        <button class="primary card-play" onclick={on_click(dispatch, PlayerMsg::PlayOrPause)}>
                            <span key={play}>{ play }</span>
                        </button>
                        { sign_button("plain icon", text!(language, "close"), "×", PlayerMsg::Deselect, dispatch) }
                    }
                </header>
                if let Some(editing) = &card.editing {
                    { edit::form(editing, *language, dispatch) }
                } else {
                    { self.contents() }
                }
            </section>
        }
    }
}

impl CardPanel {
    /// The actions and the state.
    fn contents(&self) -> Html {
        let Self { card, language, dispatch, .. } = self;
        let has_rows = !card.rows.is_empty();
        let is_folded = card.shows_values == Some(false);
        html! {
            <>
                if !card.actions.is_empty() {
                    <div class="doings" role="group" aria-label={text!(language, "doings")}>
                        { for card.actions.iter().map(|it| action(it, "", dispatch)) }
                    </div>
                }
                if has_rows {
                    <ul class="card-rows">
                        { for card.rows.iter().map(|it| row(it, dispatch)) }
                        { for card.section_fields.iter().map(|(name, value)| html! {
                            <li translate="no"><span class="hint">{ *name }</span><div>{ self.value(name, value) }</div></li>
                        }) }
                    </ul>
                } else {
                    <div class={classes!("card-state", is_folded.then_some("is-folded"))} tabindex="0" translate="no">
                        { entries(&card.entries) }
                        <dl>
                            { for card.fields.iter().map(|(name, value)| self.field(name, value)) }
                            if !card.peers.is_empty() { { self.peers() } }
                        </dl>
                    </div>
                }
                <div class="card-sections">
                    { self.legend.clone() }
                    if card.subject == Subject::Message {
                        { button("plain", text!(language, "pin"), PlayerMsg::TogglePinOfSelected, dispatch) }
                    }
                    if card.offers_failover {
                        { button("plain", text!(language, "trials-site-question"), PlayerMsg::Lab(LabRequest::FailSelectedSite), dispatch) }
                    }
                    { for card.sections.iter().map(|(section, label)| self.section(*section, label)) }
                    if card.shows_values.is_some() {
                        { self.toggle("plain card-values", text!(language, "card-values"), !is_folded && !has_rows, PlayerMsg::ToggleCardValues) }
                    }
                </div>
            </>
        }
    }

    /// A value, as a button if it can be edited.
    fn value(&self, name: &str, value: &str) -> Html {
        let Some(editable) = self.card.editable.iter().find(|it| it.field.name() == name) else {
            return value.into();
        };
        let text =
            editable.old.as_ref().map_or(value.to_owned(), |old| format!("✎ {old} → {value}"));
        html! {
            <button
                class={classes!("editable", editable.old.is_some().then_some("is-edited"))}
                aria-label={text!(self.language, "edit-field", field = name, value = text)}
                onclick={on_click(&self.dispatch, PlayerMsg::CardMsg(CardMsg::Begin(editable.field)))}
            >
                { &text }
            </button>
        }
    }

    fn field(&self, name: &'static str, value: &str) -> Html {
        let is_long = name.chars().count() + value.chars().count() > MAX_SHORT;
        let value = self.value(name, value);
        let name = GlossaryTerm::of_field(name).map_or_else(
            || name.into(),
            |it| definition(it, name, DefinitionKeys::Arrows, self.language),
        );
        html! { <div class={is_long.then_some("is-long")}><dt>{ name }</dt><dd>{ value }</dd></div> }
    }

    /// A leader's knowledge of the others.
    fn peers(&self) -> Html {
        let peers = self.card.peers.iter();
        let next: Vec<_> = peers.clone().map(|it| format!("{}:{}", it.id, it.next_index)).collect();
        let matched: Vec<_> = peers.map(|it| format!("{}:{}", it.id, it.match_index)).collect();
        html! {
            <>
                <div class="peers"><dt>{ "nextIndex" }</dt><dd>{ next.join(" ") }</dd></div>
                <div class="peers"><dt>{ "matchIndex" }</dt><dd>{ matched.join(" ") }</dd></div>
            </>
        }
    }

    fn section(&self, section: CardSection, label: &str) -> Html {
        let is_open = self.card.open == Some(section);
        self.toggle("plain", label, is_open, PlayerMsg::ToggleCardSection(section))
    }

    /// A button that opens or closes a part of the card.
    fn toggle(&self, class: &'static str, label: &str, is_open: bool, msg: PlayerMsg) -> Html {
        html! {
            <button {class} aria-expanded={is_open.to_string()} onclick={on_click(&self.dispatch, msg)}>
                <span key={label.to_owned()}>{ label }</span>
            </button>
        }
    }
}
