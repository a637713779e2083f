//! The images that chats and search engines show for a page. All languages share them, so they have no sentence.

use crate::Outcome;
use crate::lesson::Lesson;
use render_picture::{BareStage, Fonts, Palette, png_with_fonts};
use scenario::Language;
use view_player::choice::Theme;
use view_player::stage::Scene;
use view_player::stage::measures::figure::WIDE;

pub(crate) const WIDTH: u32 = 1_200;
pub(crate) const HEIGHT: u32 = 630;
/// The height of the line with the product's name.
const HEADER: f64 = 78.0;
const MARGIN: f64 = 30.0;

/// The image of a lesson, with this text in its corner. It shows the step in which most happens.
pub(crate) fn of_lesson(lesson: &Lesson, corner: &str) -> Outcome<Vec<u8>> {
    let mut steps = Vec::new();
    for number in 1..=lesson.step_count() {
        let step = lesson.step(number, Language::ENGLISH)?;
        let is_modified = step.modifications.is_some();
        steps.extend(step.scene.map(|scene| (scene, is_modified)));
    }
    let detail = |step: &Scene| BareStage::new(step, f64::from(WIDE)).element("").len();
    let busiest = steps.iter().max_by_key(|(step, _)| detail(step));
    let (step, is_modified) = busiest.ok_or("expected a lesson with a note")?;

    let mut corner = corner.to_owned();
    if *is_modified {
        corner = format!("{} · {corner}", scenario::text!(Language::ENGLISH, "modified-raft"));
    }

    let space = f64::from(HEIGHT) - HEADER - MARGIN / 2.0;
    let scale = (space / BareStage::new(step, f64::from(WIDE)).height).min(1.7);
    let width = f64::from(WIDTH) - 2.0 * MARGIN;
    let location = format!("x=\"{MARGIN}\" y=\"{HEADER}\" width=\"{width}\" height=\"{space}\"");
    let drawing = BareStage::new(step, width / scale).element(&location);
    let Palette { panel, ink, muted, .. } = Palette::of(Theme::Light);
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{WIDTH}\" height=\"{HEIGHT}\" font-family=\"sans-serif\">\
         <rect width=\"100%\" height=\"100%\" fill=\"{panel}\"/>\
         <text x=\"52\" y=\"64\" font-size=\"36\" font-weight=\"700\" fill=\"{ink}\">Raft Playground</text>\
         <text x=\"1148\" y=\"64\" font-size=\"28\" text-anchor=\"end\" fill=\"{muted}\">{corner}</text>{drawing}</svg>"
    );
    let files = [dejavu::sans::regular(), dejavu::sans::bold(), dejavu::sans_mono::bold()];
    png_with_fonts(&svg, Fonts { files: &files, sans: "DejaVu Sans", code: "DejaVu Sans Mono" })
}

/// The image of the playground and of the indexes.
pub(crate) fn of_playground() -> Outcome<Vec<u8>> {
    of_lesson(&Lesson::built_in("newer-leader")?, "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn a_preview_has_the_size_that_chats_expect_and_draws_its_text() {
        let lesson = Lesson::built_in("split-votes").unwrap();
        let image = of_lesson(&lesson, "4 / 31").unwrap();
        assert_eq!(image[16..24], [1_200_u32.to_be_bytes(), 630_u32.to_be_bytes()].concat());
        assert!(image != of_lesson(&lesson, "").unwrap());
    }
}
