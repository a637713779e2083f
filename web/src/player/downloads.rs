//! The player's tools that have arrived, and the download for which the user waits.

use crate::downloads::{Failure, Request};
use crate::tools::Factory;
use crate::tools::tool::Tools;
use view_player::tools::ToolSet;
use yew::Callback;

/// The state of the downloads, each of which has a name `D`.
pub(crate) struct Downloads<D> {
    installed: Vec<D>,
    /// The download for which the user waits.
    request: Option<(D, Request)>,
    /// The components of the player's tools.
    pub(crate) tools: Tools,
}

impl<D> Default for Downloads<D> {
    fn default() -> Self {
        Self { installed: Vec::new(), request: None, tools: Tools::default() }
    }
}

impl<D: Copy + PartialEq + 'static> Downloads<D> {
    pub(crate) fn has(&self, download: D) -> bool {
        self.installed.contains(&download)
    }

    /// Notes that a download has arrived. False if it was there already.
    pub(crate) fn accept(&mut self, download: D) -> bool {
        let is_new = !self.has(download);
        if is_new {
            self.installed.push(download);
        }
        is_new
    }

    /// Adds the components of a group of the player's tools, and returns the rest of them.
    pub(crate) fn add_components(&mut self, factory: Factory) -> ToolSet {
        let (tools, components) = factory();
        self.tools.0.extend(components);
        tools
    }

    /// Waits for the `missing` download in the place of an earlier one, or for none.
    pub(crate) fn wait_for<F: Future<Output = Result<(), Failure>> + 'static>(
        &mut self,
        missing: Option<D>,
        load: impl Fn(D) -> F + 'static,
        on_cancel: Callback<()>,
    ) {
        if missing == self.request.as_ref().map(|(download, _)| *download) {
            return;
        }

        let done = move |has_arrived: bool| {
            if !has_arrived {
                on_cancel.emit(());
            }
        };
        self.request = missing
            .and_then(|download| Some((download, Request::new(move || load(download), done)?)));
    }
}
