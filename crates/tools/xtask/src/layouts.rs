//! The named layouts of the stylesheets, which write `@media (--phone)`. Browsers do not read such names yet.
//!
//! A layout arranges the whole window. A part that depends only on its own width has a container query instead.

/// Each name with its query, in one pair of brackets so that `not` can precede it.
const LAYOUTS: &[(&str, &str)] = &[
    // The lab. A wide desktop has room for two runs.
    ("--phone", "(max-width: 47.55em)"),
    ("--tablet", "(47.55em < width < 80em)"),
    ("--desktop", "(min-width: 80em)"),
    ("--wide", "(min-width: 106.25em)"),
    // The first screen and the lesson view.
    ("--one-column", "(max-width: 62.49em)"),
    ("--sideways", "((37.5em <= width < 62.5em) and (max-height: 32.5em))"),
    // An embed. Its picture has the same limit, in pixels.
    ("--narrow", "(max-width: 560px)"),
    // The heights at which the lab drops or gains a panel.
    ("--lowest", "(max-height: 38.74em)"),
    ("--low", "(max-height: 47.49em)"),
    ("--tall", "(min-height: 55em)"),
];

/// Replaces each name by its query.
pub(crate) fn expand(mut styles: String) -> String {
    for (name, query) in LAYOUTS {
        styles = styles.replace(&format!(" ({name})"), &format!(" {query}"));
    }
    styles
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_program_asks_only_for_named_layouts() {
        let path = crate::project::root().join("web/src/ports/document.rs");
        let source = std::fs::read_to_string(path).unwrap();
        let queries: Vec<&str> = source.split('"').filter(|it| it.starts_with("(m")).collect();

        assert!(!queries.is_empty());
        for query in queries {
            assert!(LAYOUTS.iter().any(|(_, named)| *named == query), "{query}");
        }
    }
}
