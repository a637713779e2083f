//! The pictures of the Share dialog, which are drawn once for each choice.

use render_picture::AnimationRange;
use std::rc::Rc;
use view::animation::AnimationOptions;
use view::choice::{Panel, Tab};
use view::file_name;
use view::msg::Msg;
use view::panel::Chrome;
use view::stage::{Screen, StageSize};
use view::store::Store;
use view::tools::Dialog;
use view::tools::StoryMsg;

/// The dialog's picture, with the choices that it was drawn for.
#[derive(Default)]
pub(crate) struct Drawn(Option<(Choices, Rc<Picture>)>);

#[derive(PartialEq)]
struct Choices {
    /// The animation; without one, the picture shows the current moment.
    animation: Option<AnimationOptions>,
    /// True if a lesson is shared from its beginning.
    is_from_start: bool,
}

/// A picture of the run.
#[derive(PartialEq)]
pub(super) struct Picture {
    /// The SVG, or the reason why there is none.
    pub(super) svg: Result<String, String>,
    /// The preview of the link, which shows the whole run. An animation has no previews.
    pub(super) link: Option<String>,
    /// The preview of the embed.
    pub(super) embed: Option<String>,
    /// The name of the run's files, without an extension.
    pub(super) name: String,
}

impl Drawn {
    /// Draws the picture of the dialog, unless it is there already.
    pub(crate) fn follow(&mut self, dialog: Option<&Dialog>, store: &Store) {
        let Some(Dialog::Share(view)) = dialog else {
            self.0 = None;
            return;
        };
        let is_from_start = view.is_from_start == Some(true);
        let choices = Choices {
            animation: view.animation.as_ref().map(|it| it.options.clone()),
            is_from_start,
        };
        if self.0.as_ref().is_some_and(|(drawn, _)| *drawn == choices) {
            return;
        }

        let name = file_name(&store.scenario(), store.language());
        let picture = match choices.animation.clone() {
            Some(options) => {
                Picture { svg: animation(store, options), link: None, embed: None, name }
            }
            None => {
                let embed =
                    if is_from_start { embedded(&at_first_step(store)) } else { embedded(store) };
                Picture { svg: still(store), link: whole_run(store), embed, name }
            }
        };
        self.0 = Some((choices, Rc::new(picture)));
    }

    pub(super) fn picture(&self) -> Option<Rc<Picture>> {
        self.0.as_ref().map(|(_, drawn)| drawn.clone())
    }
}

/// The current moment: the stage if it is shown, or else the cluster, the last event and the logs.
fn still(store: &Store) -> Result<String, String> {
    let is_staged = store.screen() != Screen::Lab;
    let stage = is_staged.then(|| StageSize::of(&store.scenario())).flatten();
    let panels = [Panel::Cluster, Panel::Tab(Tab::Why), Panel::Tab(Tab::Logs)];
    let panels = panels[..if stage.is_some() { 1 } else { 3 }].to_vec();
    let picture =
        render_picture::Picture { panels, theme: Chrome::of(store).theme, ..Default::default() };
    picture.draw_on(store, stage).map_err(|why| why.to_string())
}

fn whole_run(store: &Store) -> Option<String> {
    let panels = vec![Panel::Cluster, Panel::Timeline];
    let theme = Chrome::of(store).theme;
    render_picture::Picture { panels, theme, ..Default::default() }.draw(store).ok()
}

fn at_first_step(store: &Store) -> Store {
    let mut store = store.for_picture();
    store.dispatch(Msg::Story(StoryMsg::ShowRecords(false)));
    store.show_options(&["step.1".to_owned()]);
    while store.is_seeking() {
        store.dispatch(Msg::Tick(0.0));
    }
    store
}

/// The current moment as an embed shows it.
fn embedded(store: &Store) -> Option<String> {
    let stage = StageSize::of(&store.scenario());
    let mut picture =
        render_picture::Picture { theme: Chrome::of(store).theme, ..Default::default() };
    if store.algorithm_option().is_some() {
        picture.panels = vec![Panel::Tab(Tab::Why), Panel::Tab(Tab::Logs)];
        return picture.draw(store).ok();
    }
    if stage.is_some() {
        picture.panels = vec![Panel::Cluster];
    }
    picture.draw_on(store, stage).ok()
}

fn animation(store: &Store, animation: AnimationOptions) -> Result<String, String> {
    let AnimationOptions { from, until, slowdown, panels, theme } = animation;
    let picture = render_picture::Picture { panels, theme, ..Default::default() };
    let passage = AnimationRange { from, until, slowdown: f64::from(slowdown) };
    picture.play(store, passage).map_err(|error| error.to_string())
}
