//! Every panel by its name, with the values that it draws.

use super::app::App;
use super::dialog::DialogHost;
use crate::panel::client::Client;
use crate::panel::cluster::Cluster;
use crate::panel::drawer::Drawer;
use crate::panel::drawing::drawn;
use crate::panel::lesson::Lesson;
use crate::panel::logs::Logs;
use crate::panel::pending::PendingList;
use crate::panel::roles::Roles;
use crate::panel::timeline::Timeline;
use crate::panel::undo::Undo;
use crate::panel::why::{Contents, Why};
use crate::ports;
use crate::tools::tool::DialogContext;
use crate::tools::tool::Slot;
use std::rc::Rc;
use view::choice::{Panel, Tab};
use view::{NextWrite, RunView};
use yew::prelude::*;

impl App {
    /// A panel of the run on which the user acts.
    pub(super) fn panel(&self, panel: Panel) -> Html {
        let run = &self.page.run;
        match panel {
            Panel::Cluster | Panel::Stage => self.cluster(run),
            Panel::Timeline => self.timeline(),
            Panel::Tab(Tab::Roles) => self.roles(),
            Panel::Tab(Tab::Logs) => self.logs(run),
            Panel::Tab(Tab::Lesson) => self.lesson(),
            Panel::Tab(Tab::Why) | Panel::Algorithm => self.violation_or_why(run),
            Panel::Tab(Tab::Client) => self.client(),
            // One drawer shows the tool that is open.
            Panel::Tool(_) => self.drawer(),
        }
    }

    pub(super) fn cluster(&self, run: &RunView) -> Html {
        // A narrow window has Write beside the faults, and not above the logs.
        let next_write =
            if ports::is_wider_than_phone() { None } else { run.logs.controls.next_write.clone() };
        let cluster = Cluster {
            panel: Rc::clone(&run.cluster),
            pair: run.pair.clone(),
            card: run.card.view.clone(),
            next_write,
            tools: self.tools.clone(),
            ring: Rc::new(run.cluster.layout(self.sizes.stage)),
            size: self.sizes.stage,
            is_log: run.is_log,
            has_both: self.page.compared.is_some(),
            has_legend: self.page.chrome.embed.is_none()
                && (run.is_log || run.card.has_cluster_menu()),
            language: run.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("cluster", cluster)
    }

    fn roles(&self) -> Html {
        let run = &self.page.run;
        let roles = Roles {
            panel: Rc::clone(&run.roles),
            size: self.sizes.roles,
            language: run.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("roles", roles)
    }

    pub(super) fn logs(&self, run: &RunView) -> Html {
        let logs = Logs {
            panel: Rc::clone(&run.logs),
            lanes: Rc::clone(&run.lanes),
            pinned: run.pinned.clone(),
            pair: run.pair.clone(),
            height: if self.page.chrome.embed.is_none() {
                Some(self.sizes.logs.height)
            } else {
                None
            },
            has_write: ports::is_wider_than_phone(),
            is_log: run.is_log,
            language: run.language,
            back_to_code: self.back_to_code.clone(),
            dispatch: self.dispatch.clone(),
        };
        drawn("logs", logs)
    }

    fn lesson(&self) -> Html {
        let lesson = Lesson {
            panel: self.page.lesson.clone(),
            pinned: self.page.run.pinned.clone(),
            language: self.page.chrome.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("lesson", lesson)
    }

    pub(super) fn violation_or_why(&self, run: &RunView) -> Html {
        match &run.causes {
            Some(view) => self.tools.view(Slot::Violation(view), run.language, &self.dispatch),
            None => self.why(run),
        }
    }

    pub(super) fn why(&self, run: &RunView) -> Html {
        let page = &self.page;
        let panel = &run.why;
        let contents = if panel.shows_records {
            Contents::Records(Rc::clone(&panel.records), panel.shows_losses)
        } else {
            Contents::Story(run.story.clone())
        };

        let is_alone = page.compared.is_none() && page.chrome.embed.is_none();
        let fact = match &page.headline {
            Some(headline) if is_alone && (page.lesson.is_none() || headline.has_forecast()) => {
                headline.detail.clone()
            }
            Some(_) | None => String::new(),
        };

        let why = Why {
            contents,
            algorithm: run.algorithm.clone(),
            has_handlers: panel.has_handlers,
            pair: run.pair.clone(),
            fact,
            tools: self.tools.clone(),
            hint: panel.hint,
            is_log: run.is_log,
            language: run.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("whys", why)
    }

    fn client(&self) -> Html {
        let run = &self.page.run;
        let client = Client {
            panel: Rc::clone(&run.client),
            servers: self.page.chrome.header.servers,
            named_leader: run.logs.controls.next_write.as_ref().and_then(NextWrite::named_leader),
            is_log: run.is_log,
            language: run.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("client", client)
    }

    /// The pending events of manual mode.
    pub(super) fn pending(&self) -> Html {
        let Some(pending) = self.page.pending.clone() else { return Html::default() };
        let run = &self.page.run;
        let pins = run.pinned.as_ref().map(|it| it.pins.clone()).unwrap_or_default();
        let language = run.language;
        let dispatch = self.dispatch.clone();

        // Only a desktop has room for both Why and the pending messages.
        let algorithm = match &run.algorithm {
            Some(view) if !ports::is_desktop() && (view.is_preview || run.why.wants_algorithm) => {
                Some(Rc::clone(view))
            }
            Some(_) | None => None,
        };
        let tools = self.tools.clone();
        drawn("pending", PendingList { pending, pins, algorithm, tools, language, dispatch })
    }

    pub(super) fn drawer(&self) -> Html {
        let drawer = Drawer {
            panel: self.page.drawer.clone(),
            tools: self.tools.clone(),
            language: self.page.chrome.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("drawer", drawer)
    }

    pub(super) fn recoveries(&self) -> Html {
        let run = &self.page.run;
        html! {
            if let (Some(menu), true) = (&run.card.menu, run.card.lists_recoveries) {
                { self.tools.view(Slot::Recoveries(menu), run.language, &self.dispatch) }
            }
        }
    }

    pub(super) fn dialog(&self) -> Html {
        let page = &self.page;
        let language = page.chrome.language;
        let context = DialogContext {
            branches: page.run.timeline.branches.clone(),
            header: Rc::clone(&page.chrome.header),
            theme: page.chrome.theme,
            is_log: page.run.is_log,
            has_user_code: page.chrome.has_user_code,
            is_manual: page.pending.is_some(),
            has_closed_notes: page.run.timeline.has_closed_notes,
        };
        html! {
            <DialogHost
                key={format!("{} dialog", language.code())}
                panel={page.dialog.clone()}
                tools={self.tools.clone()}
                {context}
                {language}
                dispatch={self.dispatch.clone()}
            />
        }
    }

    fn timeline(&self) -> Html {
        let page = &self.page;
        let language = page.chrome.language;
        let mut overview = Html::default();
        if page.run.timeline.is_expanded {
            let slot = Slot::Overview(&page.run.timeline, self.sizes.overview);
            overview = self.tools.view(slot, language, &self.dispatch);
        }

        html! {
            <Timeline
                key={format!("{} timeline", language.code())}
                panel={Rc::clone(&page.run.timeline)}
                now={self.store.playback().now()}
                size={self.sizes.tracks}
                {overview}
                is_embedded={page.chrome.embed.is_some()}
                is_log={page.run.is_log}
                undo={if self.is_undo_beside_play() { Some(Undo::of(&page.chrome)) } else { None }}
                pending={page.pending.clone()}
                {language}
                dispatch={self.dispatch.clone()}
            />
        }
    }
}
