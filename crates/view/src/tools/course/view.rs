//! The list of lessons, as a course.

use crate::state::course_progress::CourseProgress;
use scenario::lessons::{Lesson, heading_of};
use scenario::{lessons, text};
use view_player::Player;

/// The list of lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct Course {
    /// `21 lessons · 76 minutes · 8 done`.
    pub summary: String,
    /// The lesson to continue with; none after the last.
    pub next: Option<NextLesson>,
    /// The chapters.
    pub chapters: Vec<ChapterRows>,
    /// The reader's own lessons: title and minutes, 0 if unknown.
    pub user_lessons: Vec<(String, u32)>,
    /// The title of the one that was just taken off the list.
    pub removed: Option<String>,
    /// The reader's own scenario, if its notes are not shown.
    pub closed_scenario: Option<String>,
}

/// The lesson to continue with.
#[derive(Clone, Debug, PartialEq)]
pub struct NextLesson {
    /// The row.
    pub row: LessonRow,
    /// The number of the note at which it stands, from 1; 0 if it was not begun.
    pub note_number: usize,
    /// The number of its notes.
    pub of: usize,
    /// `step 3 of 7 · 2 min left`.
    pub summary: String,
}

/// A chapter and its lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct ChapterRows {
    /// The title.
    pub title: &'static str,
    /// The minutes that are left, `3 / 5`, or nothing if all is done.
    pub left: Option<String>,
    /// True if the next lesson is in it.
    pub is_current: bool,
    /// The lessons.
    pub lessons: Vec<LessonRow>,
}

/// A lesson in the list.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonRow {
    /// The name in addresses.
    pub name: &'static str,
    /// The number in the course, from 1.
    pub number: usize,
    /// The title.
    pub title: String,
    /// The subject in a sentence; may be empty.
    pub about: String,
    /// The minutes that it takes.
    pub minutes: u32,
    /// True if it was read to the end.
    pub is_done: bool,
}

impl Course {
    pub(crate) fn of(
        progress: &CourseProgress,
        removed: &Option<(usize, String)>,
        player: &Player,
    ) -> Self {
        let language = player.language;
        let row = |(lesson, number): (&Lesson, usize)| {
            let scenario = lesson.scenario();
            let row = LessonRow {
                name: lesson.name,
                number,
                title: scenario.title.read(language).to_owned(),
                about: scenario.lesson.about.read(language).to_owned(),
                minutes: scenario.lesson.minutes,
                is_done: progress.has_finished(lesson.name),
            };
            (heading_of(lesson, language), scenario.notes.len(), row)
        };
        let rows: Vec<_> = lessons::ALL.iter().zip(1..).map(row).collect();
        let is_begun = |name: &str| progress.current.as_ref().filter(|(begun, _)| begun == name);
        let begun = rows.iter().find(|(_, _, row)| is_begun(row.name).is_some());
        let next = begun.or_else(|| rows.iter().find(|(_, _, row)| !row.is_done));
        let current = next.map(|(chapter, _, _)| *chapter);
        let next = next.map(|(_, of, row)| {
            let position = is_begun(row.name).map_or(0, |(_, position)| position + 1);
            // Rounded up: the last note takes its time too.
            let left =
                (u64::from(row.minutes) * (of - position.min(*of)) as u64).div_ceil(*of as u64);
            let text = match position {
                0 => row.about.clone(),
                _ => text!(
                    language,
                    "course-place",
                    place = position,
                    of = of,
                    minutes = left.max(1)
                ),
            };
            NextLesson { row: row.clone(), note_number: position, of: *of, summary: text }
        });
        let done = rows.iter().filter(|(_, _, row)| row.is_done).count();
        let minutes: u32 = rows.iter().map(|(_, _, row)| row.minutes).sum();
        let chapter = |of_it: &[(&'static str, usize, LessonRow)]| {
            let title = of_it.first().map_or("", |it| it.0);
            let lessons: Vec<LessonRow> = of_it.iter().map(|(_, _, row)| row.clone()).collect();
            let done = lessons.iter().filter(|row| row.is_done).count();
            let minutes: u32 = lessons.iter().map(|row| row.minutes).sum();
            let left = match done {
                0 => Some(text!(language, "course-minutes", minutes = minutes)),
                _ if done < lessons.len() => Some(format!("{done} / {}", lessons.len())),
                _ => None,
            };
            ChapterRows { title, left, is_current: current == Some(title), lessons }
        };
        Self {
            summary: text!(
                language,
                "course-summary",
                lessons = rows.len(),
                minutes = minutes,
                done = done
            ),
            next,
            chapters: rows.chunk_by(|a, b| a.0 == b.0).map(chapter).collect(),
            user_lessons: progress.titles(language),
            removed: removed.as_ref().map(|(_, text)| {
                scenario::parse(text)
                    .map(|it| it.title.read(language).to_owned())
                    .unwrap_or_default()
            }),
            closed_scenario: closed_scenario(player),
        }
    }
}

/// The name of the reader's own scenario, if it has notes and its panel is closed.
fn closed_scenario(player: &Player) -> Option<String> {
    let lesson = player.playback.closed_notes()?;
    Some(match lesson.scenario.title.read(player.language) {
        "" => text!(player.language, "user-scenario-untitled").to_owned(),
        title => text!(player.language, "user-scenario", title = title),
    })
}
