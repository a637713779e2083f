//! The page's colours, as numbers: a picture has no style sheet around it.

use raft::Term;
use view_player::choice::Theme;

/// The colours of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Palette {
    /// `is-light` or `is-dark`: the class of the picture.
    pub name: &'static str,
    /// The background.
    pub panel: &'static str,
    /// Text.
    pub ink: &'static str,
    /// Text that matters less.
    pub muted: &'static str,
    /// Thin lines.
    pub line: &'static str,
    /// Lines that separate.
    pub strong: &'static str,
    /// An empty cell.
    pub empty: &'static str,
    /// The colour of broken, cut and lost things.
    pub danger: &'static str,
    /// A soft ground for it.
    pub(crate) danger_tint: &'static str,
    /// The colour of things that differ from the default.
    pub warning: &'static str,
    /// Text on a term's full colour.
    pub(crate) on_solid: &'static str,
    /// The colour of what the text refers to.
    pub(crate) accent: &'static str,
    /// The colour of a right answer.
    pub(crate) ok: &'static str,
    terms: [Colours; 11],
}

/// The colours of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Colours {
    /// Lines.
    pub line: &'static str,
    /// A fill under text.
    pub solid: &'static str,
    /// A soft fill.
    pub tint: &'static str,
}

const fn colours(line: &'static str, solid: &'static str, tint: &'static str) -> Colours {
    Colours { line, solid, tint }
}

/// As `tokens.css` has them; a test compares the two.
const LIGHT: Palette = Palette {
    name: "is-light",
    panel: "#ffffff",
    ink: "#1c1e21",
    muted: "#5f646c",
    line: "#dddbd3",
    strong: "#c2c0b8",
    empty: "#f5f4f0",
    danger: "#b3261e",
    danger_tint: "#fbe9e7",
    warning: "#8a5a00",
    on_solid: "#ffffff",
    accent: "#1f5fbf",
    ok: "#1f7a4d",
    terms: [
        colours("#7b8087", "#666b72", "#eeede9"),
        colours("#0072b2", "#006ba8", "#d9eaf6"),
        colours("#d55e00", "#b95200", "#fce4d6"),
        colours("#009e73", "#007f5c", "#d5efe6"),
        colours("#a6559d", "#98498f", "#f1e1ee"),
        colours("#8a6d00", "#7d6200", "#f2ead0"),
        colours("#4636a8", "#4636a8", "#e3e0f8"),
        colours("#4d6b00", "#4d6b00", "#e4efc9"),
        colours("#9c1750", "#9c1750", "#fadde8"),
        colours("#00606b", "#00606b", "#d2eef1"),
        colours("#6b4226", "#6b4226", "#ebdfd4"),
    ],
};

const DARK: Palette = Palette {
    name: "is-dark",
    panel: "#1a1d21",
    ink: "#e8e6e1",
    muted: "#9aa0a8",
    line: "#2c3036",
    strong: "#454a52",
    empty: "#1f2226",
    danger: "#ff8a80",
    danger_tint: "#3a1f1d",
    warning: "#e5b567",
    on_solid: "#121417",
    accent: "#7db2ff",
    ok: "#63c795",
    terms: [
        colours("#8b919a", "#8b919a", "#26292e"),
        colours("#56b4e9", "#56b4e9", "#17344a"),
        colours("#f0894a", "#f0894a", "#4a2a16"),
        colours("#3fcfa3", "#3fcfa3", "#133d31"),
        colours("#d79bd0", "#d79bd0", "#412a3f"),
        colours("#e0c04c", "#e0c04c", "#3d3514"),
        colours("#b3a9ff", "#b3a9ff", "#2c2850"),
        colours("#b5d96a", "#b5d96a", "#2c3814"),
        colours("#ff9fc4", "#ff9fc4", "#4a2032"),
        colours("#7fdbe6", "#7fdbe6", "#12393e"),
        colours("#d9b99b", "#d9b99b", "#3b2e23"),
    ],
};

impl Palette {
    /// Of these colours; the system's are light, since paper is.
    #[must_use]
    pub const fn of(theme: Theme) -> Self {
        match theme {
            Theme::System | Theme::Light => LIGHT,
            Theme::Dark => DARK,
        }
    }

    /// All its colours, in the same order for both themes. The first is the background.
    pub(crate) fn colours(self) -> Vec<&'static str> {
        let Self { ink, muted, line, strong, danger, warning, accent, ok, .. } = self;
        let grounds = [self.panel, self.empty, self.danger_tint, self.on_solid];
        let lines = [ink, muted, line, strong, danger, warning, accent, ok];
        let terms = self.terms.iter().flat_map(|term| [term.line, term.solid, term.tint]);
        grounds.into_iter().chain(lines).chain(terms).collect()
    }

    /// The colours of a term: ten cycle, term 0 has its own.
    #[must_use]
    pub(crate) fn term(self, term: Term) -> Colours {
        let place = if term.0 == 0 {
            0
        } else {
            (term.0 - 1) % view_player::geometry::shapes::TERM_COLOURS + 1
        };
        self.terms[place as usize]
    }
}

/// The class of a picture with the colours that its reader prefers.
const FOLLOWS: &str = "is-auto";

/// A picture that was drawn for this theme. That of the system is light, and gets a style that makes it dark where the
/// reader prefers that: each colour becomes the dark one of the same meaning.
pub(crate) fn themed(picture: String, theme: Theme) -> String {
    if theme != Theme::System {
        return picture;
    }

    let rules = dark_rules(&picture, FOLLOWS, |_, dark| dark.to_owned());
    let style = format!("<style>@media screen and (prefers-color-scheme:dark){{{rules}}}</style>");
    picture.replacen(LIGHT.name, FOLLOWS, 1).replacen("</desc>", &format!("</desc>{style}"), 1)
}

/// A rule for each colour of a light picture with this class. `value` gets the light and the dark colour.
pub(crate) fn dark_rules(picture: &str, class: &str, value: fn(&str, &str) -> String) -> String {
    let mut rules = String::new();
    let mut known = Vec::new();
    for (light, dark) in LIGHT.colours().into_iter().zip(DARK.colours()) {
        if known.contains(&light) {
            continue;
        }
        known.push(light);
        for what in ["fill", "stroke", "color"] {
            let used = format!("{what}=\"{light}\"");
            if picture.contains(&used) {
                rules.push_str(&format!(".{class} [{used}]{{{what}:{}}}", value(light, dark)));
            }
        }
    }
    rules
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_of_ten_terms_in_sight_look_the_same() {
        for theme in [Theme::Light, Theme::Dark] {
            let colours = (1..=10).map(|term| Palette::of(theme).term(Term(term)));
            let all: std::collections::BTreeSet<&str> =
                colours.flat_map(|it| [it.line, it.tint]).collect();
            assert_eq!(all.len(), 20);
        }
    }

    /// The light and the dark value of a token in `tokens.css`.
    fn token(name: &str) -> (String, String) {
        let text = include_str!("../../../web/styles/tokens.css");
        let begin = format!("  --{name}: light-dark(");
        let (_, rest) = text.split_once(&begin).unwrap_or_else(|| panic!("no token {name}"));
        let (light, rest) = rest.split_once(", ").unwrap();
        (light.to_owned(), rest.split_once(')').unwrap().0.to_owned())
    }

    #[test]
    fn the_colours_are_the_pages() {
        type Pick = fn(&Palette) -> &'static str;
        let picks: [(&str, Pick); 12] = [
            ("accent", |it| it.accent),
            ("ok", |it| it.ok),
            ("panel", |it| it.panel),
            ("ink", |it| it.ink),
            ("muted", |it| it.muted),
            ("line", |it| it.line),
            ("line-strong", |it| it.strong),
            ("empty", |it| it.empty),
            ("danger", |it| it.danger),
            ("danger-tint", |it| it.danger_tint),
            ("warning", |it| it.warning),
            ("on-solid", |it| it.on_solid),
        ];
        for (name, pick) in picks {
            assert_eq!((pick(&LIGHT).to_owned(), pick(&DARK).to_owned()), token(name), "{name}");
        }
        let names = ["none", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];
        for (position, name) in names.into_iter().enumerate() {
            let (light, dark) = (LIGHT.terms[position], DARK.terms[position]);
            let both =
                |pick: fn(Colours) -> &'static str| (pick(light).to_owned(), pick(dark).to_owned());
            let solid = if 5 < position { format!("term-{name}") } else { format!("solid-{name}") };
            assert_eq!(both(|it| it.line), token(&format!("term-{name}")));
            assert_eq!(both(|it| it.solid), token(&solid));
            assert_eq!(both(|it| it.tint), token(&format!("tint-{name}")));
        }
    }
}
