//! A script and a moment of its run as the fragment of a URL; `docs/link-encoding.md` specifies it.
//!
//! Invariant: a link says all that its run depends on. What it leaves out is what format 1 says it
//! is, not what an engine's defaults happen to be.
//! Invariant: reading takes no more memory than the limits allow, whatever the link claims.

pub(crate) mod actions;
mod base64;
mod checksum;
mod coder;
mod error;
mod initial;
pub(crate) mod operands;
mod setting_value;
mod sites;
mod strings;

pub use error::{LINK_VERSION, LinkError};

use crate::play::Play;
use crate::syntax::limits::{MAX_ACTIONS, MAX_LINK_BYTES, MAX_RECORDS, MAX_TIME};
use actions::ActionCoder;
use alloc::string::String;
use alloc::vec::Vec;
use coder::{Coder, Number, Reader, Tree, Writer, unzigzag, zigzag};
use error::bad;
use raft::NodeSet;
use sim::{Digest, ENGINE_VERSION, Script, Setting, Settings, Time, TimedAction, World, roles};

/// The version without a lesson.
const WITHOUT_LESSON: u8 = 1;
/// The version with a lesson that a playground has.
const WITH_LESSON: u8 = 2;
/// The version with a scenario's own text.
const WITH_TEXT: u8 = 3;
/// The version whose actions can name a role instead of a server.
const WITH_ROLES: u8 = 4;

/// The contents of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShareLink {
    /// The script.
    pub script: Script,
    /// The moment that it shows.
    pub moment: RunPosition,
    /// The version of the engine that made it.
    pub engine: u32,
    /// The lower half of the run's digest at that moment. It guards against another engine, not
    /// against an enemy: that a run which differs goes unnoticed is one chance in four thousand
    /// million, and the other half would cost six characters in every link.
    pub digest: u32,
    /// The lesson in which it was made, and which of its notes was shown.
    pub lesson: Option<LessonPosition>,
}

/// A lesson being read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonPosition {
    /// The lesson's name; see [`crate::lessons`]. Empty for a scenario of its own.
    pub name: String,
    /// The title, notes and expectations of a scenario as text; empty without one.
    pub text: String,
    /// The number of the note that is shown, from 0.
    pub note: u32,
}

/// A moment of a run. The record alone would not say how long ago it was made, and the time alone
/// not which of several records in one microsecond is the last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunPosition {
    /// The time.
    pub time: Time,
    /// The number of the last record; 0 before the first.
    pub record: u64,
}

impl ShareLink {
    /// A link to where `world` is, which `script` led to.
    #[must_use]
    pub fn to(script: Script, world: &World) -> Self {
        let moment = RunPosition { time: world.now(), record: world.record().number };
        Self {
            script,
            moment,
            engine: ENGINE_VERSION,
            digest: lower_half(world.digest()),
            lesson: None,
        }
    }
}

/// The result of replaying a link's run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    /// The run is the shared one.
    Same,
    /// The run differs, because another version of the engine made the link.
    Differs {
        /// The version of that engine; the current one is [`ENGINE_VERSION`].
        engine: u32,
    },
}

impl ShareLink {
    /// Compares `world`, at the link's moment, with the shared run.
    #[must_use]
    pub fn compare(&self, world: &World) -> Replay {
        let is_same = world.record().number == self.moment.record
            && lower_half(world.digest()) == self.digest;
        if is_same { Replay::Same } else { Replay::Differs { engine: self.engine } }
    }

    /// Runs the script to the link's moment, and compares the run.
    #[must_use]
    pub fn replay(&self) -> Replay {
        let mut play = Play::new(&self.script, MAX_RECORDS);
        while play.world().record().number < self.moment.record
            && play.step(self.moment.time).is_some()
        {}
        self.compare(play.world())
    }
}

/// As much of a digest as a link holds.
const fn lower_half(digest: Digest) -> u32 {
    digest.0 as u32
}

/// The link as the characters of a URL's fragment.
///
/// # Errors
/// The link is too long, or has a value that the format cannot hold.
pub fn encode(link: &ShareLink) -> Result<String, LinkError> {
    let version = if link.script.actions.iter().any(|timed| timed.action.names_role()) {
        WITH_ROLES
    } else {
        lesson_format(link.lesson.as_ref())
    };

    let mut writer = Writer::new(alloc::vec![version]);
    if code_body(&mut writer, version, Some(link))? != *link {
        let what = "a value that links cannot encode";
        return Err(LinkError::Bad { value: what, action: 0 });
    }

    let mut bytes = writer.finish();
    bytes.extend_from_slice(&checksum::of(&bytes).to_be_bytes());
    let text = base64::encode(&bytes);
    if text.len() > MAX_LINK_BYTES { Err(LinkError::TooLong) } else { Ok(text) }
}

/// Decodes the fragment of a share link, without its `#` and its view options.
///
/// # Errors
/// The text is damaged or too long, has an invalid value, or is from a newer playground.
pub fn decode(text: &str) -> Result<ShareLink, LinkError> {
    if text.len() > MAX_LINK_BYTES {
        return Err(LinkError::TooLong);
    }

    let bytes = base64::decode(text)?;
    let (bytes, sum) = bytes.split_last_chunk().ok_or(LinkError::Truncated)?;
    if checksum::of(bytes) != u16::from_be_bytes(*sum) {
        return Err(LinkError::Typo);
    }

    let (version, body) = bytes.split_first().ok_or(LinkError::Truncated)?;
    match *version {
        1..=LINK_VERSION => {}
        0 => return Err(bad("the invalid format 0")),
        newer => return Err(LinkError::NewerFormat(newer)),
    }

    let mut reader = Reader::new(body)?;
    let link = code_body(&mut reader, *version, None)?;
    reader.finish()?;
    Ok(link)
}

/// Encodes or decodes the body of a link. A writer passes the link in `known`, and a reader passes none.
fn code_body(
    coder: &mut dyn Coder,
    version: u8,
    known: Option<&ShareLink>,
) -> Result<ShareLink, LinkError> {
    let mut number = Number::any();
    let engine = number.code(coder, known.map_or(0, |link| u64::from(link.engine)))?;
    let engine = u32::try_from(engine).map_err(|_| bad("an engine version of over 32 bits"))?;
    let settings = code_settings(coder, &mut number, known.map(|link| &link.script.settings))?;
    let seed = number.code(coder, known.map_or(0, |link| link.script.seed))?;

    let actions = known.map(|link| link.script.actions.as_slice());
    let servers = settings.all_servers();
    let servers = if version == WITH_ROLES { servers.union(roles()) } else { servers };
    let actions = code_actions(coder, &mut number, servers, actions)?;

    let last_action_at = actions.last().map_or(Time::ZERO, |action| action.at);
    let known_moment = known.map(|link| link.moment).unwrap_or_default();
    let moment = code_moment(coder, &mut number, last_action_at, known_moment)?;
    let digest = coder.even_bits(32, known.map_or(0, |link| u64::from(link.digest)))? as u32;

    let known_lesson = known.and_then(|link| link.lesson.as_ref());
    // Format 4 names the older format in which its lesson is coded.
    let version = match version {
        WITH_ROLES => coder.even_bits(2, u64::from(lesson_format(known_lesson)))? as u8,
        older => older,
    };
    let lesson = match version {
        WITHOUT_LESSON => None,
        WITH_LESSON | WITH_TEXT => Some(code_lesson(coder, version, &mut number, known_lesson)?),
        _ => return Err(bad("an end of an unknown kind")),
    };

    let script = Script { settings, seed, actions };
    Ok(ShareLink { script, moment, engine, digest, lesson })
}

/// The moment of a link. Its time is relative to the last action, because users mostly share right after one.
fn code_moment(
    coder: &mut dyn Coder,
    number: &mut Number,
    last_action_at: Time,
    known: RunPosition,
) -> Result<RunPosition, LinkError> {
    let origin = last_action_at.0 as i64;
    let offset = number.code(coder, zigzag((known.time.0 as i64).wrapping_sub(origin)))?;
    let Some(micros @ 0..) = origin.checked_add(unzigzag(offset)) else {
        return Err(bad("a moment before the beginning"));
    };
    let time = Time(micros as u64);
    let record = number.code(coder, known.record)?;

    if time > MAX_TIME {
        return Err(bad("a moment later than a day"));
    }
    if record > MAX_RECORDS {
        return Err(LinkError::TooLong);
    }
    Ok(RunPosition { time, record })
}

/// The oldest version that can hold this lesson.
const fn lesson_format(lesson: Option<&LessonPosition>) -> u8 {
    match lesson {
        None => WITHOUT_LESSON,
        Some(reading) if reading.text.is_empty() => WITH_LESSON,
        Some(_) => WITH_TEXT,
    }
}

/// The number of the note, and the name of the lesson or its text.
fn code_lesson(
    coder: &mut dyn Coder,
    version: u8,
    number: &mut Number,
    known: Option<&LessonPosition>,
) -> Result<LessonPosition, LinkError> {
    let note = number.code(coder, known.map_or(0, |reading| u64::from(reading.note)))?;
    let note = u32::try_from(note).map_err(|_| bad("a note of a number over 32 bits"))?;

    let (name, text) = known.map_or(("", ""), |reading| (&reading.name, &reading.text));
    let reading = match version {
        WITH_LESSON => {
            LessonPosition { name: strings::name(coder, name)?, text: String::new(), note }
        }
        _ => LessonPosition { name: String::new(), text: strings::text(coder, text)?, note },
    };

    let is_empty = reading.name.is_empty() && reading.text.is_empty();
    if is_empty { Err(bad("a lesson without a name")) } else { Ok(reading) }
}

/// The number of bits of a setting's number.
const SETTING_BITS: u32 = 5;

/// The escape for a setting's number from 31 on. The rest of the number follows it.
const LATER_SETTING: u64 = 31;

/// A setting's number, 0 for none.
fn code_field(coder: &mut dyn Coder, fields: &mut Tree<32>, known: u64) -> Result<u64, LinkError> {
    let field = fields.code(coder, known.min(LATER_SETTING))?;
    if field < LATER_SETTING {
        return Ok(field);
    }
    Ok(LATER_SETTING + coder.even_bits(SETTING_BITS, known.saturating_sub(LATER_SETTING))?)
}

/// The settings of a link that names none. A link without a revision is older than the second one.
#[must_use]
pub fn omitted_settings() -> Settings {
    Settings { revision: 0, ..Settings::default() }
}

/// The field that a writer writes after the field `last`: a setting that differs from its default, the sites, the
/// initial state, or else 0 for the end.
fn next_field(settings: &Settings, last: u64) -> u64 {
    // Rows are listed by subject, and written by number.
    let omitted = omitted_settings();
    let changed = Setting::ALL.iter().filter(|row| row.get(settings) != row.get(&omitted));
    let later = changed.map(|row| u64::from(row.number)).filter(|number| *number > last);

    if let Some(number) = later.min() {
        number
    } else if last < sites::WITH_ADDED && !settings.sites.is_empty() {
        if settings.sites.added().is_empty() { sites::FIELD } else { sites::WITH_ADDED }
    } else if last < initial::DETAILS && !settings.start.is_empty() {
        initial::field(&settings.start)
    } else {
        0
    }
}

/// The settings that differ from their defaults, by ascending numbers, then 0.
fn code_settings(
    coder: &mut dyn Coder,
    number: &mut Number,
    known: Option<&Settings>,
) -> Result<Settings, LinkError> {
    let mut fields = Tree::<32>::new(SETTING_BITS, |field| if field == 0 { 64 } else { 4 });
    let mut settings = omitted_settings();
    let mut last = 0;

    loop {
        let known_field = known.map_or(0, |known| next_field(known, last));
        let field = code_field(coder, &mut fields, known_field)?;

        match field {
            0 => return Ok(settings),
            sites::WITH_ADDED | sites::FIELD if last < sites::WITH_ADDED => {
                let known = known.map(|known| known.sites).unwrap_or_default();
                settings.sites = sites::sites(coder, settings.all_servers(), &known)?;
                if field == sites::WITH_ADDED {
                    sites::added(coder, &mut settings.sites, &known)?;
                }
            }
            initial::DETAILS | initial::TERMS if last < initial::DETAILS => {
                let known = known.map(|known| &known.start);
                settings.start = initial::initial(coder, field, settings.servers, known)?;
            }
            _ => {
                let newer = LinkError::Newer { kind: "setting", number: field };
                let setting = Setting::by_number(field).ok_or(newer)?;
                if field <= last {
                    return Err(bad("settings out of order"));
                }

                let known = known.map(|known| setting.get(known));
                setting.set(
                    &mut settings,
                    setting_value::setting_value(coder, number, setting, known)?,
                );
            }
        }
        last = field;
    }
}

/// The number of bits of the exponent of the unit of time.
const UNIT_BITS: u32 = 3;

/// The number of actions, the greatest power of ten that divides all their times, and the actions.
fn code_actions(
    coder: &mut dyn Coder,
    number: &mut Number,
    servers: NodeSet,
    known: Option<&[TimedAction]>,
) -> Result<Vec<TimedAction>, LinkError> {
    let count = number.code(coder, known.map_or(0, |actions| actions.len() as u64))?;
    let count = usize::try_from(count).ok().filter(|count| *count <= MAX_ACTIONS);
    let count = count.ok_or(LinkError::TooLong)?;

    // Times are coded in the largest power of ten that divides them all.
    let exponent = (0..1 << UNIT_BITS).rev().find(|exponent| {
        let unit = 10_u64.pow(*exponent);
        known.unwrap_or_default().iter().all(|action| action.at.0.is_multiple_of(unit))
    });
    let exponent = exponent.unwrap_or(0);
    let exponent = coder.even_bits(UNIT_BITS, u64::from(exponent))? as u32;

    let mut action_coder = ActionCoder::new(coder, 10_u64.pow(exponent), servers);
    let mut actions: Vec<TimedAction> = Vec::new();
    for position in 0..count {
        let last =
            actions.last().map_or((Time::ZERO, 0), |action| (action.at, action.events_before));
        let action = action_coder.action(last, known.and_then(|actions| actions.get(position)));
        actions.push(action.map_err(|error| error.in_action(position + 1))?);
    }
    Ok(actions)
}
