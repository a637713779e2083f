//! The named sizes of the stylesheets, which write `@media (--phone)`. Browsers do not read such names yet.

/// Each name with its query.
const SIZES: &[(&str, &str)] = &[
    // The lab has one of these layouts.
    ("--phone", "(max-width: 47.55em)"),
    ("--tablet", "(min-width: 47.5625em) and (max-width: 79.99em)"),
    ("--desktop", "(min-width: 80em)"),
    ("--above-phone", "(min-width: 47.5625em)"),
    ("--below-desktop", "(max-width: 79.99em)"),
    // The first screen and the lesson view have one of these. A low tablet has three columns from the same width.
    ("--one-column", "(max-width: 62.49em)"),
    ("--columns", "(min-width: 62.5em)"),
    ("--sideways", "(min-width: 37.5em) and (max-width: 62.49em) and (max-height: 32.5em)"),
    // An embed has one of these. Its picture has the same limit, in pixels.
    ("--narrow", "(max-width: 560px)"),
    ("--above-narrow", "(min-width: 561px)"),
    // Small phones and large desktops.
    ("--tiny", "(max-width: 23em)"),
    ("--small", "(max-width: 24.32em)"),
    ("--roomy", "(min-width: 88em)"),
    ("--wide", "(min-width: 106.25em)"),
    ("--below-wide", "(max-width: 106.24em)"),
    // Heights.
    ("--lowest", "(max-height: 38.74em)"),
    ("--above-lowest", "(min-height: 38.75em)"),
    ("--lower", "(max-height: 43.74em)"),
    ("--above-lower", "(min-height: 43.75em)"),
    ("--low", "(max-height: 47.49em)"),
    ("--above-low", "(min-height: 47.5em)"),
    ("--medium", "(max-height: 49.99em)"),
    ("--above-medium", "(min-height: 50em)"),
    ("--below-tall", "(max-height: 54.99em)"),
    ("--tall", "(min-height: 55em)"),
    ("--below-tallest", "(max-height: 64em)"),
    // Screens on which the type grows.
    ("--full-hd", "(min-width: 106.25em) and (min-height: 56.25em)"),
    ("--quad-hd", "(min-width: 137.5em) and (min-height: 75em)"),
    ("--ultra-hd", "(min-width: 212.5em) and (min-height: 112.5em)"),
];

/// Replaces each name by its query.
pub(crate) fn expand(mut styles: String) -> String {
    for (name, query) in SIZES {
        styles = styles.replace(&format!(" ({name})"), &format!(" {query}"));
    }
    styles
}
