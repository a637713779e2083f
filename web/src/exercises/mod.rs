//! The exercises: a [`view_exercises::ViewModel`] drawn with Yew, and the messages that go back.

mod draw;
mod editor;
mod screen;
mod storage;
mod threads;

pub(crate) use threads::work;

use crate::screen::{OpenScreen, Screen};
use crate::{downloads, page, ports};
use playback::Playback;
use screen::{ExerciseScreen, Props};
use view::{Lab, Route, Toolboxes};
use view_player::user_code::UserCode;
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

/// Draws the exercise that the address names.
pub(crate) fn open(element: &Element, replace: Callback<OpenScreen>) -> Box<dyn Screen> {
    let lab = replace.reform(|run: Box<(Playback, UserCode)>| -> OpenScreen {
        let lab = store_for_lab(run.0, run.1);
        Box::new(|element| page::open(element, Some(lab)))
    });
    Box::new(
        Renderer::<ExerciseScreen>::with_root_and_props(element.clone(), Props { lab }).render(),
    )
}

/// The state in which the lab shows a run of the user's code.
fn store_for_lab(playback: Playback, code: UserCode) -> Box<Lab> {
    let (_, fragment) = ports::address();
    let address = ports::share_address();
    let kept = ports::saved_visit().filter(|visit| visit.fragment == fragment);
    let playback = kept.and_then(|visit| playback.with_branches_of(&visit)).unwrap_or(playback);
    let language = downloads::language();
    let theme = ports::theme();
    let lab =
        Lab::user_code_with(&address, (playback, code), language, theme, Toolboxes::default());
    let lab = lab.with_course_progress(ports::course_progress());
    let mut lab = Box::new(lab.with_run_ids(ports::random_id()));
    // Back returns to the code, unless the address has asked for the lab itself.
    let words: Vec<String> =
        scenario::unescaped(&fragment).split(';').skip(1).map(str::to_owned).collect();
    lab.show_options(&words);
    if words.is_empty() {
        ports::push_visit(&lab.visit());
    }
    lab
}

impl Screen for AppHandle<ExerciseScreen> {
    fn follow(&self, _: Route) -> bool {
        // Each address of an exercise opens anew.
        false
    }

    fn close(self: Box<Self>) {
        self.destroy();
    }
}
