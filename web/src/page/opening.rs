//! The state with which the lab begins.

use crate::{downloads, ports, single_file};
use view::embed::Embed;
use view::internal::Toolbox;
use view::msg::{DrawerMsg, Msg};
use view::store::Store;

/// Opens what the address, the history or the file names.
pub(super) fn store(is_embedded: bool) -> Store {
    let (address, fragment) = ports::address();
    let address = single_file::home().unwrap_or(address);
    let is_lesson = fragment.starts_with("lesson/");
    let embed = Embed::of(&ports::query());
    // A link wins over what was kept beside another; what was kept says all that its link does,
    // and that is played once.
    let kept = ports::kept_visit().filter(|visit| !is_embedded && visit.fragment == fragment);
    let fragment = if kept.is_some() { "" } else { &fragment };
    let language = downloads::language();
    let tools = Toolbox::default();
    let mut store = match embed {
        Some(embed) => Store::embedded_with(&address, fragment, embed, language, tools),
        None => Store::open_with(&address, fragment.as_bytes(), language, ports::theme(), tools)
            .with_learned(ports::learned()),
    };
    let language = downloads::usable(store.language());
    if language != store.language() {
        store.dispatch(Msg::Speak(language));
    }
    if let Some(visit) = kept {
        store.dispatch(Msg::Reload(Box::new(visit)));
    }
    // The diagnosis of a log links to lessons.
    if let Some((name, log)) = single_file::log()
        && !is_lesson
    {
        store.dispatch(Msg::Drawer(DrawerMsg::OpenLog(name, log.into_bytes())));
    }
    if store.is_moving() && ports::prefers_stillness() {
        store.hold_still();
    }
    store
}
