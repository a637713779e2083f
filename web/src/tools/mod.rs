//! The components of the tools in `view-player/src/tools` and `view/src/tools`, with the same folders, and their downloads.

#![allow(clippy::wildcard_enum_match_arm, reason = "each tool picks its own slots and effects")]

mod algorithm;
mod card;
mod compare;
mod course;
mod dialogs;
mod find;
mod import;
pub(crate) mod lab_tool;
mod overview;
mod scenario;
mod settings;
mod share;
mod status;
mod story;
mod table;
pub(crate) mod tool;
mod violation;

use crate::downloads::{self, Failure};
use crate::split::split;
use lab_tool::LabTool;
use std::rc::Rc;
use tool::Tool;
use view::Download;
use view_player::ToolGroup;
use wasm_bindgen::JsValue;

/// A function that creates a group of the player's tools: their code for the player, and their components.
pub(crate) type Factory = fn() -> (view_player::tools::ToolSet, Vec<Rc<dyn Tool>>);
/// The same for a group of the lab's tools.
pub(crate) type LabFactory = fn() -> (view::tools::ToolSet, Vec<Rc<dyn LabTool>>);

pub(crate) const CARD: Factory =
    || (view_player::tools::ToolSet::card(), vec![Rc::new(card::Card), Rc::new(story::Story)]);

split!(
    card,
    fn card() -> Factory {
        CARD
    }
);

split!(
    algorithm,
    fn algorithm() -> Factory {
        || (view_player::tools::ToolSet::algorithm(), vec![Rc::new(algorithm::Algorithm)])
    }
);

split!(
    violation,
    fn explanation() -> Factory {
        || (view_player::tools::ToolSet::violation(), vec![Rc::new(violation::Violation)])
    }
);

split!(
    dialogs,
    fn small_dialogs() -> LabFactory {
        || {
            (
                view::tools::ToolSet::dialogs(),
                vec![Rc::new(dialogs::Dialogs), Rc::new(overview::Overview)],
            )
        }
    }
);

split!(
    tools,
    fn tools() -> LabFactory {
        || {
            let tools: Vec<Rc<dyn LabTool>> = vec![
                Rc::new(settings::Settings),
                Rc::new(scenario::Scenario),
                Rc::new(compare::Compare::default()),
                Rc::new(status::Status),
                Rc::new(find::Find::default()),
                Rc::new(table::Table),
                Rc::new(share::Share::default()),
                Rc::new(course::Course),
            ];
            (view::tools::ToolSet::tools(), tools)
        }
    }
);

split!(
    import,
    fn log_import() -> LabFactory {
        || (view::tools::ToolSet::import(), vec![Rc::new(import::Import::default())])
    }
);

/// Downloads a group of the player's tools.
pub(crate) async fn load(group: ToolGroup) -> Result<Factory, Failure> {
    match group {
        ToolGroup::Card => {
            downloads::prefetch("card");
            downloads::fetch("card-styles").await?;
            card().await
        }
        ToolGroup::Algorithm => {
            downloads::prefetch("algorithm");
            downloads::fetch("algorithm-styles").await?;
            algorithm().await
        }
        ToolGroup::Violation => {
            downloads::prefetch("violation");
            downloads::fetch("card-styles").await?;
            explanation().await
        }
    }
}

/// The tools that one download has brought.
#[derive(Clone, Copy)]
pub(crate) enum Arrival {
    Player(Factory),
    Lab(LabFactory),
}

/// Downloads a group of tools for the lab.
pub(crate) async fn load_for_lab(download: Download) -> Result<Arrival, Failure> {
    Ok(match download {
        Download::Player(group) => Arrival::Player(load(group).await?),
        Download::Dialogs => {
            downloads::prefetch("dialogs");
            downloads::fetch("dialog-styles").await?;
            Arrival::Lab(small_dialogs().await?)
        }
        Download::Tools => {
            load_shared("tools").await?;
            Arrival::Lab(tools().await?)
        }
        Download::Import => {
            load_shared("import").await?;
            Arrival::Lab(log_import().await?)
        }
    })
}

/// Downloads the styles and the lessons that the tools use, beside the download with their code.
async fn load_shared(download: &'static str) -> Result<(), Failure> {
    downloads::prefetch(download);
    downloads::prefetch("lessons");
    downloads::fetch("tool-styles").await?;
    downloads::lessons().await
}

/// Runs a search or trials in a worker.
pub(crate) fn search(task: JsValue, send: &dyn Fn(JsValue) -> bool) {
    let is_done = compare::workers::work(task.clone(), send)
        || find::question_worker::work(task.clone(), send);
    if !is_done {
        find::workers::work(task, send);
    }
}
