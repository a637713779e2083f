//! Markdown as HTML, with each link checked.

use super::context::Context;
use super::example::example;
use super::{code, runs};
use crate::article::{Text, decoded};
use crate::{Outcome, files};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use maud::{Html, html};
use pulldown_cmark::{Alignment, CodeBlockKind, Event, LinkType, Tag, TagEnd};
use scenario::Language;
use view_figure::puzzle::Address;
use view_player::PlayerMsg;
use view_player::choice::Theme;

/// The start of a link to an address in the playground.
const PLAYGROUND: &str = "playground:";
const EXTERNAL: [&str; 3] = ["https://", "http://", "mailto:"];

pub(super) fn markup(text: &Text, context: Context<'_>) -> Outcome<Html> {
    let mut events = Vec::new();
    let mut written = text.0.iter();
    while let Some((event, line)) = written.next() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event {
            if context.is_manual {
                let inside = written
                    .by_ref()
                    .take_while(|(event, _)| *event != Event::End(TagEnd::CodeBlock));
                let code = Text(inside.cloned().collect()).plain();
                events
                    .push(Event::Html(example(info, &code, *line, context)?.into_string().into()));
                continue;
            }
            events.push(Event::Html(code::file_name(info).into_string().into()));
        }

        let translated = translate(event.clone(), context);
        events.push(translated.map_err(|why| context.article.error(*line, why))?);
    }

    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    Ok(Html::from_already_escaped(if context.is_manual {
        for_manual(html, text, context)
    } else {
        html
    }))
}

/// Adds what the library has no events for: tables scroll, and pictures load lazily.
fn for_manual(mut html: String, text: &Text, context: Context<'_>) -> String {
    for (event, _) in &text.0 {
        if let Event::Start(Tag::Image { dest_url, .. }) = event
            && let Ok(size) = imagesize::size(context.article.resolve_path(dest_url))
        {
            let source = format!(" src=\"{dest_url}\"");
            let lazy =
                format!(" loading=\"lazy\" width=\"{}\" height=\"{}\"", size.width, size.height);
            html = html.replace(&source, &(lazy + &source));
        }
    }

    html.replace("<table>", "<div class=\"scrolls\" tabindex=\"0\"><table>")
        .replace("</table>", "</table></div>")
}

#[allow(clippy::wildcard_enum_match_arm, reason = "the library's other events need no change")]
fn translate(mut event: Event<'static>, context: Context<'_>) -> Outcome<Event<'static>> {
    match &mut event {
        Event::Start(Tag::Link { link_type, dest_url, .. }) if *link_type != LinkType::Email => {
            *dest_url = destination(dest_url, context)?.into();
        }
        Event::Start(Tag::Image { dest_url, .. }) => *dest_url = image(dest_url, context)?.into(),
        // An alignment is an inline style, which the page's policy forbids.
        Event::Start(Tag::Table(alignments)) => alignments.fill(Alignment::None),
        // HTML stays text, so that `Vec<Entry>` does not vanish.
        Event::Html(html) | Event::InlineHtml(html) => event = Event::Text(html.clone()),
        Event::Start(Tag::HtmlBlock) => event = Event::Start(Tag::Paragraph),
        Event::End(TagEnd::HtmlBlock) => event = Event::End(TagEnd::Paragraph),
        // The library would number the footnotes of each paragraph from 1.
        Event::FootnoteReference(label) => {
            let link = html! { sup { a href={ "#footnote-" (label.to_lowercase()) } { (label) } } };
            event = Event::InlineHtml(link.into_string().into());
        }
        Event::Start(Tag::FootnoteDefinition(label)) => {
            let mark =
                html! { sup id={ "footnote-" (label.to_lowercase()) } { (label) } }.into_string();
            event = Event::Html(format!("<div class=\"footnote\">{mark}").into());
        }
        _ => {}
    }
    Ok(event)
}

/// The address of a link on the published page.
fn destination(link: &str, context: Context<'_>) -> Outcome<String> {
    let lowercase = link.to_lowercase();
    if EXTERNAL.iter().any(|scheme| lowercase.starts_with(scheme)) {
        return Ok(link.to_owned());
    }
    if let Some(fragment) = link.strip_prefix(PLAYGROUND) {
        check_address(fragment)?;
        return Ok(context.playground(fragment));
    }
    if lowercase.ends_with(".raft") {
        return Ok(context.playground(&runs::opening(&context.article.resolve_path(link))?));
    }
    let Some(id) = link.strip_prefix('#') else { return (context.pages)(link) };

    let anchors = context.article.anchors();
    if !anchors.contains(&decoded(id)) {
        return Err(format!("expected a link to #{}, found {link}", anchors.join(", #")));
    }
    Ok(link.to_owned())
}

/// Checks that the playground opens a fragment without a complaint.
fn check_address(fragment: &str) -> Outcome {
    let mut exercises = view_player::user_code::LESSONS
        .into_iter()
        .filter_map(view_player::user_code::exercise_after);
    if exercises.any(|address| address.strip_prefix('#') == Some(fragment)) {
        return Ok(());
    }
    if Address::parse(fragment).is_some_and(|puzzle| puzzle.text(Language::ENGLISH).is_ok()) {
        return Ok(());
    }
    let mut lab = view::Lab::open("", fragment, Language::ENGLISH, Theme::Light);
    while lab.player().is_seeking() {
        lab.dispatch(PlayerMsg::Tick(0.0));
    }

    match view::Page::of(&lab, false).chrome.notice {
        Some(_) => Err(format!(
            "{PLAYGROUND}{fragment}: expected an address that opens, such as lesson/old-entry;step.3"
        )),
        None => Ok(()),
    }
}

/// An image as a part of the page, which requests nothing from elsewhere. The manual publishes its files.
fn image(link: &str, context: Context<'_>) -> Outcome<String> {
    let expected = || format!("expected a local PNG, JPEG, GIF, WebP or SVG file, found {link}");
    let extension = link.rsplit('.').next().unwrap_or_default().to_lowercase();
    let format = match extension.as_str() {
        _ if link.contains("://") => return Err(expected()),
        "png" | "jpeg" | "gif" | "webp" => &extension,
        "jpg" => "jpeg",
        "svg" => "svg+xml",
        _ => return Err(expected()),
    };
    let bytes = files::read(&context.article.resolve_path(link))?;
    if context.is_manual {
        return Ok(link.to_owned());
    }
    Ok(format!("data:image/{format};base64,{}", BASE64_STANDARD.encode(bytes)))
}
