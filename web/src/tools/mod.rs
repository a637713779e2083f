//! The components of the tools in `view/src/tools`, with the same folders, and their downloads.

#![allow(clippy::wildcard_enum_match_arm, reason = "each tool picks its own slots and effects")]

mod algorithm;
mod card;
mod compare;
mod course;
mod dialogs;
mod find;
mod import;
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
use std::rc::Rc;
use tool::Tool;
use view::ToolGroup;
use view::tools::ToolSet;
use wasm_bindgen::JsValue;

/// A function that creates a group of tools: their code for the store, and their components.
pub(crate) type Factory = fn() -> (ToolSet, Vec<Rc<dyn Tool>>);

pub(crate) const CARD: Factory = || {
    (
        ToolSet::card(),
        vec![
            Rc::new(card::Card),
            Rc::new(story::Story),
            Rc::new(dialogs::Dialogs),
            Rc::new(overview::Overview),
        ],
    )
};

split!(
    card,
    fn card() -> Factory {
        CARD
    }
);

split!(
    algorithm,
    fn algorithm() -> Factory {
        || (ToolSet::algorithm(), vec![Rc::new(algorithm::Algorithm)])
    }
);

split!(
    violation,
    fn explanation() -> Factory {
        || (ToolSet::violation(), vec![Rc::new(violation::Violation)])
    }
);

split!(
    tools,
    fn tools() -> Factory {
        || {
            let tools: Vec<Rc<dyn Tool>> = vec![
                Rc::new(settings::Settings),
                Rc::new(scenario::Scenario),
                Rc::new(compare::Compare::default()),
                Rc::new(status::Status),
                Rc::new(find::Find::default()),
                Rc::new(table::Table),
                Rc::new(share::Share::default()),
                Rc::new(course::Course),
            ];
            (ToolSet::tools(), tools)
        }
    }
);

split!(
    import,
    fn log_import() -> Factory {
        || (ToolSet::import(), vec![Rc::new(import::Import::default())])
    }
);

/// Downloads a group of tools.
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
        ToolGroup::Tools => {
            load_shared("tools").await?;
            tools().await
        }
        ToolGroup::Import => {
            load_shared("import").await?;
            log_import().await
        }
    }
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
