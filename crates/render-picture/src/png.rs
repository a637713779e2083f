//! A picture as PNG or GIF, in the fonts that the machine has.

use crate::frames::Frames;
use crate::gif::{GIF_SCALE, GifWriter, Pixels, rgb};
use resvg::tiny_skia::{Color, Pixmap, Transform};
use resvg::usvg::fontdb::{Database, Family, ID, Query};
use resvg::usvg::{FontResolver, FontdbResolver, Group, Node, Options, Resolvers, Tree};
use view_player::words::Language;

/// The fonts, in order of preference.
const SANS: [&str; 6] =
    ["Noto Sans", "Segoe UI", "Helvetica Neue", "DejaVu Sans", "Liberation Sans", "Arial"];
const MONO: [&str; 5] =
    ["Noto Sans Mono", "Menlo", "Consolas", "DejaVu Sans Mono", "Liberation Mono"];
/// The fonts for Simplified Chinese. Japanese and Korean fonts have the same characters in other forms.
const CHINESE: [&str; 5] =
    ["Noto Sans CJK SC", "Noto Sans SC", "PingFang SC", "Microsoft YaHei", "WenQuanYi Micro Hei"];
/// The fonts for Korean, and for signs such as ▲ and →. Without a choice, the library takes any font, even a serif one.
const KOREAN: [&str; 4] =
    ["Noto Sans CJK KR", "Noto Sans KR", "Apple SD Gothic Neo", "Malgun Gothic"];
const SIGNS: [&str; 3] = ["DejaVu Sans", "Segoe UI Symbol", "Arial Unicode MS"];
/// The largest that there is: a picture of the widest, four times as large.
const MAX: f32 = 8_192.0;

/// The picture `svg` as PNG, `scale` times as large.
///
/// # Errors
/// That it would be too large, that this machine lacks the fonts, or that it is no picture of ours.
pub(crate) fn png(svg: &str, scale: f32, language: Language) -> Result<Vec<u8>, String> {
    let (options, fonts) = system_fonts(language)?;
    let fonts = FontdbResolver::new(move || fonts);
    let pixels = render(&legible_tree(svg, &options, &fonts)?, scale, Color::TRANSPARENT)?;
    pixels.encode_png().map_err(|error| error.to_string())
}

/// The frames as a GIF.
///
/// # Errors
/// Those of [`png`].
pub(crate) fn gif(mut frames: Frames, language: Language) -> Result<Vec<u8>, String> {
    let (options, fonts) = system_fonts(language)?;
    let fonts = FontdbResolver::new(move || fonts);
    let count = frames.count();
    for _ in 0..count {
        frames.draw_next();
    }

    let [red, green, blue] = rgb(frames.palette().panel);
    let background = Color::from_rgba8(red, green, blue, 255);
    let pixels = |position: usize| -> Result<Pixels, String> {
        let tree = legible_tree(&frames.svg(position), &options, &fonts)?;
        let pixels = render(&tree, GIF_SCALE as f32, background)?;
        Ok(Pixels { width: pixels.width() as u16, rgba: pixels.take() })
    };

    let [first, middle, last] = frames.samples().map(pixels);
    let samples = [first?, middle?, last?];
    let mut gif = GifWriter::new(frames.palette(), &samples).map_err(|it| it.to_string())?;
    for position in 0..count {
        gif.add(&pixels(position)?, position + 1 == count).map_err(|it| it.to_string())?;
    }
    gif.finish().map_err(|error| error.to_string())
}

/// The fonts of this machine, and the options that choose among them.
fn system_fonts(language: Language) -> Result<(Options, Database), String> {
    let mut fonts = Database::new();
    fonts.load_system_fonts();
    if fonts.is_empty() {
        let advice = "install one, such as DejaVu Sans, or write an SVG";
        return Err(format!("expected a font on this machine, found none: {advice}"));
    }
    let has = |name: &&str| {
        fonts.faces().any(|face| face.families.iter().any(|(family, _)| family == *name))
    };
    let sans = SANS.into_iter().find(has);
    let mono = MONO.into_iter().find(has);

    if language.code() == "zh" && first_font(&fonts, &CHINESE).is_none() {
        let advice = "install Noto Sans CJK, or write an SVG";
        return Err(format!("expected a Chinese font on this machine, found none: {advice}"));
    }

    let mut fonts = in_fallback_order(&fonts);
    let mut options = Options::default();
    if let Some(sans) = sans {
        fonts.set_sans_serif_family(sans);
        sans.clone_into(&mut options.font_family);
    }
    if let Some(mono) = mono {
        fonts.set_monospace_family(mono);
    }
    Ok((options, fonts))
}

/// The same fonts, with the preferred fallbacks first: the library tries them in order. It gives up
/// after a fallback that lacks a character of the line, so the largest fonts lead.
fn in_fallback_order(fonts: &Database) -> Database {
    let scripts: [&[&str]; 3] = [&CHINESE, &KOREAN, &SIGNS];
    let preferred: Vec<ID> = scripts.iter().filter_map(|names| first_font(fonts, names)).collect();
    let first = preferred.iter().filter_map(|&id| fonts.face(id));
    let others = fonts.faces().filter(|face| !preferred.contains(&face.id));

    let mut ordered = Database::new();
    for face in first.chain(others) {
        ordered.push_face_info(face.clone());
    }
    ordered
}

/// The first of these fonts that the machine has.
fn first_font(fonts: &Database, names: &[&str]) -> Option<ID> {
    names.iter().find_map(|name| {
        fonts.query(&Query { families: &[Family::Name(name)], ..Query::default() })
    })
}

/// The fonts for a picture that must be the same on every machine.
#[derive(Clone, Copy, Debug)]
pub struct Fonts<'a> {
    /// The font files.
    pub files: &'a [&'a [u8]],
    /// The family among them for text.
    pub sans: &'a str,
    /// The family for code.
    pub code: &'a str,
}

/// The picture `svg` as PNG, drawn with these fonts alone.
///
/// # Errors
/// That it would be too large, or that it is no SVG.
pub fn png_with_fonts(svg: &str, fonts: Fonts<'_>) -> Result<Vec<u8>, String> {
    let mut known = Database::new();
    for file in fonts.files {
        known.load_font_data(file.to_vec());
    }
    known.set_sans_serif_family(fonts.sans);
    known.set_monospace_family(fonts.code);

    let fonts = FontdbResolver::new(move || known);
    let pixels = render(&tree(svg, &Options::default(), &fonts)?, 1.0, Color::TRANSPARENT)?;
    pixels.encode_png().map_err(|error| error.to_string())
}

fn tree(svg: &str, options: &Options, font: &dyn FontResolver) -> Result<Tree, String> {
    let resolvers = Resolvers { font, ..Resolvers::default() };
    Tree::from_str(svg, options, &resolvers).map_err(|error| error.to_string())
}

/// The tree of a picture, unless one of its letters would be an empty box.
fn legible_tree(svg: &str, options: &Options, font: &dyn FontResolver) -> Result<Tree, String> {
    let tree = tree(svg, options, font)?;
    if let Some(letter) = missing_letter(tree.root()) {
        let advice = "install one, such as Noto Sans CJK or Noto Color Emoji, or write an SVG";
        return Err(format!(
            "expected a font with “{letter}” on this machine, found none: {advice}"
        ));
    }
    Ok(tree)
}

/// The first letter that no font has. It gets glyph 0.
fn missing_letter(group: &Group) -> Option<&str> {
    group.children().iter().find_map(|node| match node {
        Node::Group(group) => missing_letter(group),
        Node::Text(text) => {
            let mut glyphs = text.layouted().iter().flat_map(|span| &span.positioned_glyphs);
            let missing = glyphs.find(|glyph| glyph.id.0 == 0 && !glyph.text.trim().is_empty());
            missing.map(|glyph| glyph.text.as_str())
        }
        Node::Path(_) | Node::Image(_) => None,
    })
}

fn render(tree: &Tree, scale: f32, background: Color) -> Result<Pixmap, String> {
    let (width, height) = (tree.size().width() * scale, tree.size().height() * scale);
    if !(1.0..=MAX).contains(&width) || !(1.0..=MAX).contains(&height) {
        return Err(format!("expected at most {MAX} × {MAX} pixels, found {width} × {height}"));
    }
    let mut pixels = Pixmap::new(width.ceil() as u32, height.ceil() as u32)
        .ok_or("expected a picture of some pixels, found none")?;
    pixels.fill(background);
    resvg::render(tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
    Ok(pixels)
}
