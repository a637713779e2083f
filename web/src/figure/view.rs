//! An embedded playground: title, panels, the last event, the time line, and the link to the full
//! playground.

use super::root::FigureRoot;
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::drawing::drawn;
use crate::panel::pins::pinned;
use crate::panel::scrubber::{EMBED, Scrubber};
use crate::panel::why::why_line;
use crate::player::notice::notice;
use crate::player::panels::{Panels, TimelineExtras};
use crate::player::stage_parts::{clients, faults};
use crate::scene::scene;
use scenario::text;
use std::rc::Rc;
use view_figure::{EmbedView, FigureMsg};
use view_player::PlayerMsg;
use view_player::choice::{Panel, Tab};
use view_player::stage::StagePanel;
use yew::prelude::*;

impl FigureRoot {
    pub(super) fn figure(&self) -> Html {
        let page = &self.page;
        let embed = &page.frame;
        let language = page.language;
        let dispatch = self.dispatch.player();

        // The stage takes the place of the cluster and of the last event.
        let stage = self.page.stage.as_ref();
        let (first, others) = match embed.panels.split_first() {
            Some((first, others)) if stage.is_none() && is_diagram(*first) => {
                (Some(*first), others)
            }
            Some(_) | None => (None, &*embed.panels),
        };
        let key = |place: u8| format!("{} {place}", language.code());
        if let Some(notice) = &page.notice
            && embed.has_no_run
        {
            return html! {
                <article key={key(0)} data-name={EMBED} class="embed">
                    <p class="notice is-error" role="alert" key={notice.text.clone()}>
                        { &notice.text }
                    </p>
                </article>
            };
        }
        let has_why = embed.panels.contains(&Panel::Tab(Tab::Why));
        let has_story = has_why && !page.wants_algorithm;
        let has_logs = embed.panels.contains(&Panel::Tab(Tab::Logs));
        let class = classes!(
            "embed",
            self.is_centred(embed).then_some("is-centred"),
            embed.is_readonly.then_some("is-readonly"),
            self.page.wants_algorithm.then_some("with-algorithm"),
            embed.is_bare.then_some("is-bare"),
            embed.is_framed.then_some("is-framed"),
            embed.has_task.then_some("has-task"),
            self.page.stage.is_some().then_some("has-stage")
        );
        let raft = |place: u8| {
            let header = &page.header;
            if !header.needs_badge() {
                return Html::default();
            }
            let class = classes!("badge", (!header.is_standard).then_some("is-modified"));
            html! {
                <span
                    key={format!("{place} {}", header.raft)}
                    {class}
                    title={header.engine.clone()}
                >
                    { &header.raft }
                </span>
            }
        };
        let title = page.header.figure_title();
        let scrubber = Scrubber {
            embed: Rc::clone(embed),
            is_playing: page.is_playing,
            size: self.surface.sizes.scrubber,
            language,
            dispatch: dispatch.clone(),
        };
        // The log table shows the pins itself.
        let pins = if has_logs { None } else { page.pinned.as_ref() };
        let others = others.iter().filter(|panel| stage.is_none() || **panel != Panel::Cluster);
        html! {
            <article key={key(0)} data-name={EMBED} {class} aria-label={title.to_owned()}>
                <header class="embed-head">
                    <h1 key={title.to_owned()}>{ title }</h1>
                    { raft(0) }
                    if embed.can_start_again { { self.start_again() } }
                    { self.playground_link(embed) }
                </header>
                { notice(key(3), page.notice.as_ref(), language, &dispatch) }
                if let Some(stage) = stage { { self.embedded_stage(stage) } }
                if let Some(panel) = first { { self.panel(panel) } }
                { self.panels().recoveries(&page.card) }
                if let Some(it) = pins { { pinned(it, language) } }
                if page.why.as_ref().is_some_and(|why| why.causes.is_some()) && !has_story && !embed.is_bare {
                    { self.panel(Panel::Tab(Tab::Why)) }
                } else if !has_why && stage.is_none() {
                    { self.embedded_sentence() }
                }
                if embed.has_controls { { drawn("scrubber", scrubber) } }
                <>{ for others.map(|panel| self.embedded_panel(*panel)) }</>
                { self.embedded.dialog() }
                <footer class="embed-foot">{ self.playground_link(embed) }{ raft(1) }</footer>
                <p class="unseen" role="status" aria-live="polite">
                    <span key={page.announcement()}>{ page.announcement().to_owned() }</span>
                </p>
            </article>
        }
    }

    /// True if the first panel has the width of its picture. The ring and the logs need all the room that there is.
    fn is_centred(&self, embed: &EmbedView) -> bool {
        let first = embed.panels.first();
        self.page.stage.is_some()
            || matches!(first, Some(Panel::Timeline | Panel::Tab(Tab::Roles | Tab::Why)))
    }

    /// A violation takes the place of the story. Beside the algorithm, it has its own place above the panels.
    fn embedded_panel(&self, panel: Panel) -> Html {
        match &self.page.why {
            Some(why) if panel == Panel::Tab(Tab::Why) && self.page.wants_algorithm => {
                self.panels().why(why, "")
            }
            Some(_) | None => self.panel(panel),
        }
    }

    fn panel(&self, panel: Panel) -> Html {
        let page = &self.page;
        let panels = self.panels();
        let html = match panel {
            Panel::Cluster | Panel::Stage => page
                .cluster
                .as_ref()
                .map(|cluster| drawn("cluster", panels.cluster(cluster, &page.card))),
            Panel::Timeline => page.timeline.as_ref().map(|timeline| {
                panels.timeline(
                    timeline,
                    self.embedded.player().playback.now(),
                    TimelineExtras::default(),
                )
            }),
            Panel::Tab(Tab::Roles) => page.roles.as_ref().map(|roles| panels.roles(roles)),
            Panel::Tab(Tab::Logs) => page.logs.as_ref().map(|logs| panels.logs(logs, None, None)),
            Panel::Tab(Tab::Lesson) => Some(panels.lesson(page.lesson.clone())),
            Panel::Tab(Tab::Why) | Panel::Algorithm => {
                page.why.as_ref().map(|why| panels.violation_or_why(why, ""))
            }
            Panel::Tab(Tab::Client) => {
                page.client.as_ref().map(|client| panels.client(client, page.header.servers, None))
            }
            Panel::Tool(_) => Some(self.embedded.drawer()),
        };
        html.unwrap_or_default()
    }

    fn panels(&self) -> Panels<'_> {
        Panels {
            language: self.page.language,
            is_log: false,
            pair: self.page.pair.clone(),
            pinned: self.page.pinned.clone(),
            sizes: &self.surface.sizes,
            tools: &self.downloads.tools,
            dispatch: self.dispatch.player(),
        }
    }

    /// The state of the cluster, or in manual mode the last step. `Headline::of_embed` decides the same for a picture.
    fn embedded_sentence(&self) -> Html {
        match &self.page.headline {
            Some(it) if !self.page.is_manual => html! {
                <p
                    key={it.sentence.clone()}
                    class={classes!("panel", "why-line", "term-none", it.is_outdated.then_some("is-outdated"))}
                >
                    <b class="headline">{ &it.sentence }</b>
                </p>
            },
            Some(_) | None => self.page.why.as_deref().map(why_line).unwrap_or_default(),
        }
    }

    fn start_again(&self) -> Html {
        let onclick = on_click(&self.dispatch, FigureMsg::StartAgain);
        html! {
            <button class="small start-again" {onclick}>
                { text!(self.page.language, "start-again") }
            </button>
        }
    }

    /// The stage with its one sentence.
    fn embedded_stage(&self, stage: &StagePanel) -> Html {
        let StagePanel { narration, .. } = stage;
        let headline = self.page.headline.as_ref();
        let is_outdated =
            headline.is_some_and(|it| it.is_outdated && it.sentence == narration.main_text);
        let class = classes!(
            narration.is_long().then_some("is-long"),
            is_outdated.then_some("is-outdated")
        );
        html! {
            <div class="front is-embedded">
                <h2 {class} aria-live="polite">{ &narration.main_text }</h2>
                if let Some(row) = &narration.scene.clients {
                    { clients(row, &narration.scene) }
                }
                { scene(&narration.scene, &self.dispatch.reform(FigureMsg::ClickStage)) }
                { faults(&narration.scene.footnotes()) }
            </div>
        }
    }

    /// The link to the full playground. The run pauses before the reader follows it, so that it
    /// shows this moment.
    fn playground_link(&self, embed: &EmbedView) -> Html {
        let text = text!(self.page.language, "open-in-playground");
        let is_playing = self.page.is_playing;
        let stop = move |dispatch: Dispatch| {
            if is_playing {
                dispatch.emit(PlayerMsg::PlayOrPause);
            }
        };
        let pressed = self.dispatch.player();
        let focused = self.dispatch.player();
        html! {
            <a
                class="way-out"
                href={embed.link.clone()}
                target="_blank"
                rel="noopener"
                onpointerdown={move |_| stop(pressed.clone())}
                onkeydown={move |event: KeyboardEvent| {
                    if event.key() == "Enter" { stop(focused.clone()) }
                }}
            >
                { text }
                <svg viewBox="0 0 12 12" aria-hidden="true">
                    <path d="M5 2H2v8h8V7M7 1h4v4M11 1 5.500 6.500" />
                </svg>
            </a>
        }
    }
}

/// True if a panel keeps its height during playback. As the first, it stands above the controls, as in its picture.
const fn is_diagram(panel: Panel) -> bool {
    matches!(panel, Panel::Cluster | Panel::Timeline | Panel::Tab(Tab::Roles | Tab::Logs))
}
