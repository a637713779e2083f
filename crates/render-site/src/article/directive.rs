//! The paragraphs in double braces.

use super::blocks::{Kind, Span, Text};
use crate::Outcome;
use sim_pseudocode::Handler;

/// A block, or the caption of the `raft` block before it.
pub(super) enum Directive {
    Block(Kind),
    Caption(Text),
}

/// Reads a directive from the words before its colon, and the text after it.
pub(super) fn parse(head: &str, text: Text) -> Outcome<Directive> {
    let lowercase = head.to_lowercase();
    let words: Vec<&str> = lowercase.split_whitespace().collect();
    let has_text = !text.0.is_empty();
    let kind = match words[..] {
        ["step", ref rest @ ..] if !rest.is_empty() => step(rest, text)?,
        ["plot", _, ..] => {
            let (_, file) = head.trim().split_once(char::is_whitespace).unwrap_or_default();
            Kind::Plot { file: file.trim().to_owned(), caption: text }
        }
        ["anchor", step] if !has_text => Kind::Anchor(number(step)?),
        ["question", step] if !has_text => Kind::Question(number(step)?),
        ["listing", name] if !has_text => Kind::Listing(handler(name)?),
        ["fold"] if has_text => Kind::Fold(text),
        ["end"] if !has_text => Kind::End,
        ["caption"] if has_text => return Ok(Directive::Caption(text)),
        _ => {
            let expected = "{{step 1: CAPTION}}, {{anchor 1}}, {{question 1}}, {{caption: TEXT}}, {{plot FILE: CAPTION}}, {{listing HANDLER}}, {{fold: LABEL}} or {{end}}";
            return Err(format!("expected {expected}, found {:?}", head.trim()));
        }
    };
    Ok(Directive::Block(kind))
}

/// Reads the words after `step`: `old-entry 3 from 500ms to 1s`, of which only the number is required.
fn step(mut words: &[&str], caption: Text) -> Outcome<Kind> {
    let mut duration = Span::default();
    if let [rest @ .., "to", time] = words {
        duration.to = Some(moment(time)?);
        words = rest;
    }
    if let [rest @ .., "from", time] = words {
        duration.from = Some(moment(time)?);
        words = rest;
    }

    let (lesson, step) = match *words {
        [step] => (None, step),
        [lesson, step] => (Some(lesson.to_owned()), step),
        _ => {
            let expected = "{{step 1: CAPTION}} or {{step 1 from 200ms to 1s: CAPTION}}";
            return Err(format!("expected {expected}, found {:?}", words.join(" ")));
        }
    };
    Ok(Kind::Step { lesson, number: number(step)?, span: duration, caption })
}

fn handler(name: &str) -> Outcome<Handler> {
    let names = Handler::ALL.map(Handler::id).join(", ");
    Handler::from_id(name).ok_or(format!("expected one of {names}, found {name:?}"))
}

fn moment(word: &str) -> Outcome<sim::Time> {
    scenario::moment(word)
        .map_err(|_| format!("expected a time such as 400ms or 1.5s, found {word:?}"))
}

fn number(word: &str) -> Outcome<usize> {
    word.parse().map_err(|_| format!("expected the number of a step, found {word:?}"))
}
