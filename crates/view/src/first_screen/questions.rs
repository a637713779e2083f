//! The questions of the first screen. Three are runs that play to the next sentence at a click; the last
//! one is a cluster that anybody may break.

use playback::Playback;
use scenario::{Line, line};
use sim::{Script, Time};

/// A passage of a run: it stands at its beginning until the click.
pub(super) struct Passage {
    /// The sentence before the click.
    pub(super) before: Line,
    /// The sentence while the passage plays.
    pub(super) during: Line,
    /// The run, as a share link: its scenario text would put the parser into the first download.
    link: &'static str,
    from: Time,
    until: Time,
}

macro_rules! passage {
    ($key:literal, $file:literal, $from:literal..$until:literal) => {
        Passage {
            before: line(concat!("scene.", $key)),
            during: line(concat!("scene.", $key, "-now")),
            link: include_str!(concat!("runs/", $file, ".link")),
            from: Time::ms($from),
            until: Time::ms($until),
        }
    };
}

/// The passages of each question, and the sentence at its end.
pub(super) const QUESTIONS: [(&[Passage], Line); 4] = [
    (
        &[
            passage!("write-a", "write-copied", 616..900),
            passage!("write-b", "write-alone", 599..840),
        ],
        line("scene.write-end"),
    ),
    (
        &[
            passage!("two-a", "two-leaders", 699..1000),
            passage!("two-b", "two-leaders", 1000..1160),
        ],
        line("scene.two-end"),
    ),
    (
        &[
            passage!("four-a", "half-of-four", 599..1150),
            passage!("four-b", "two-of-five", 599..1110),
        ],
        line("scene.four-end"),
    ),
    (&[], line("scene.break-end")),
];

/// The number of columns left of the cut in the second question.
pub(super) const CUT: usize = 2;

/// The lesson that shows why, for each question.
pub(super) const LESSONS: [&str; 4] =
    ["leader-crashes", "cut-off-leader", "majorities", "old-entry"];

/// An open question that has passages.
#[derive(Clone, Debug)]
pub(super) struct GuidedRun {
    pub(super) playback: Playback,
    /// The number of passages that were played or begun.
    pub(super) done: usize,
    pub(super) is_playing: bool,
    remainder: f64,
}

impl GuidedRun {
    /// The milliseconds that a passage takes at most.
    const LONGEST: f64 = 8_000.0;
    const DEFAULT_RATE: f64 = 50.0;

    pub(super) fn open(passages: &[Passage]) -> Option<Self> {
        let playback = at_begin(passages.first()?);
        Some(Self { playback, done: 0, is_playing: false, remainder: 0.0 })
    }

    /// Plays the next passage.
    pub(super) fn play_next(&mut self, passages: &[Passage]) {
        if self.is_playing {
            return;
        }
        let Some(next) = passages.get(self.done) else { return };
        // The same run goes on where its last passage ended.
        if self.playback.now() != next.from {
            self.playback = at_begin(next);
        }
        self.done += 1;
        self.is_playing = true;
    }

    pub(super) fn tick(&mut self, ms: f64, passages: &[Passage]) {
        let playing = self.done.checked_sub(1).and_then(|position| passages.get(position));
        if !self.is_playing {
            return;
        }
        let Some(passage) = playing else { return };
        let whole = passage.until.since(passage.from).0 as f64;
        self.remainder += ms * (whole / Self::LONGEST).max(Self::DEFAULT_RATE);
        let micros = self.remainder as u64;
        self.remainder -= micros as f64;
        let until = (self.playback.now() + sim::Duration(micros)).min(passage.until);
        self.playback.play_to(until, 10_000);
        self.is_playing = until < passage.until;
    }
}

fn at_begin(passage: &Passage) -> Playback {
    let mut playback = Playback::new(script(passage.link));
    playback.seek_at_once(passage.from);
    playback
}

/// The script of one of our links, which a test compares with its scenario in the corpus.
fn script(text: &str) -> Script {
    scenario::link::decode(text).map(|link| link.script).unwrap_or_default()
}
