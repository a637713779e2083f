//! Checks that our own code uses no item of `view/src/compat`. Those are kept for programs of earlier releases.

use super::modules::{Module, absolute, crates, defined, modules, name};
use super::source::Source;
use crate::{Outcome, project};
use std::collections::BTreeMap;

const VIEW: &str = "view";
const COMPAT: &str = "compat";

type Sources = BTreeMap<Module, Source>;

pub(super) fn check() -> Outcome {
    let view_folder = project::root().join("crates").join(VIEW).join("src");
    let view = modules(&view_folder)?;

    let mut uses = Vec::new();
    for folder in crates()? {
        for (module, source) in &modules(&folder)? {
            let module_of_view = if folder == view_folder { Some(module) } else { None };
            for path in used_items(source, module_of_view, &view) {
                uses.push(format!("{}: {} uses {path}", folder.display(), name(module)));
            }
        }
    }

    if uses.is_empty() {
        return Ok(());
    }
    Err(format!(
        "expected no use of `view/src/compat` outside tests. Read the value from its panel in `Page`:\n{}",
        uses.join("\n")
    ))
}

/// The items of `compat` that a source uses. `module` is the source's own, if it is in `view`.
fn used_items(source: &Source, module: Option<&Module>, view: &Sources) -> Vec<String> {
    if module.is_some_and(is_compat) {
        return Vec::new();
    }

    let mut used = Vec::new();
    for path in source.imports.iter().chain(&source.mentions) {
        // After `use view::frame`, the path `frame::Frame` continues that import.
        let import = source.imports.iter().find(|import| import.last() == path.first());
        let path = match import {
            Some(import) if import != path => [import, &path[1..]].concat(),
            Some(_) | None => path.clone(),
        };

        let in_view = match module {
            Some(module) => absolute(module, &path, view),
            None => path.strip_prefix(&[VIEW.to_owned()]).map(<[String]>::to_vec),
        };
        if in_view.and_then(|it| defined(&it, view, 0)).is_some_and(|it| is_compat(&it)) {
            used.push(path.join("::"));
        }
    }
    used
}

fn is_compat(module: &Module) -> bool {
    module.first().is_some_and(|folder| folder == COMPAT)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_rejected(text: &str, module: Option<&str>) -> bool {
        let files = [
            (vec![], "mod compat; mod frame;"),
            (vec![COMPAT], "pub struct Annex;"),
            (vec!["frame"], "pub use crate::compat::Annex; pub struct Header;"),
        ];
        let view: Sources = files
            .into_iter()
            .map(|(module, text)| {
                (module.into_iter().map(String::from).collect(), Source::of(text))
            })
            .collect();
        let module = module.map(|name| vec![name.to_owned()]);
        !used_items(&Source::of(text), module.as_ref(), &view).is_empty()
    }

    #[test]
    fn a_released_view_model_is_found_under_each_of_its_paths() {
        for text in [
            "use view::frame::{Header, Annex};",
            "fn f() { view::frame::Annex::of(store); }",
            "use view::frame; fn f(annex: frame::Annex) {}",
            "use view::frame::{self, Header}; fn f(annex: frame::Annex) {}",
        ] {
            assert!(is_rejected(text, None), "{text}");
        }
        assert!(is_rejected("use crate::frame::Annex;", Some("page")));
    }

    #[test]
    fn a_re_export_a_test_and_compat_itself_may_name_it() {
        assert!(!is_rejected("use view::frame::Header; enum Msg { Annex }", None));
        assert!(!is_rejected("#[cfg(test)]\nmod tests { use view::frame::Annex; }", None));
        assert!(!is_rejected("pub use crate::compat::Annex;", Some("frame")));
        assert!(!is_rejected("use crate::frame::Annex;", Some(COMPAT)));
    }
}
