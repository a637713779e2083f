//! A log for others: only the lines that its report was read from. It reads as the same log.
//!
//! A folder of logs often has keys and tokens too, so everything else stays behind, even the names of other files.
//!
//! # Format
//!
//! After the [`Export::HEADER`], each line is a record whose fields are separated by tabs:
//!
//! | Record | Meaning |
//! | --- | --- |
//! | `original READ LINES INPUTS SOURCES` | the counts of the whole log |
//! | `pattern TEXT`, `unit ID`, `dates ID`, `assume ID` | the options with which it was read |
//! | `alias NAME ALIAS` | two names of one server |
//! | `file INPUT SOURCE LABEL` | the file of the following lines |
//! | `skipped PATH REASON` | a note about one of those files |
//! | `reset` | that file was truncated here |
//! | `NUMBER TEXT` | a line, with its number in its input |

mod selection;

use crate::cluster::options::Options;
use crate::cluster::proof::Assumption;
use crate::cluster::trace::Trace;
use crate::file::{File, FileSkipReason, Limit, Original};
use crate::format::pattern::Pattern;
use crate::log::Log;
use crate::text::calendar::DateOrder;
use crate::text::path::relative;
use crate::text::stamp::Unit;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;
use selection::Selection;

/// The reasons for which only a part of a file is read, with their names in the format.
const PARTLY_SKIPPED: [(FileSkipReason, &str); 4] = [
    (FileSkipReason::Damaged, "damaged"),
    (FileSkipReason::CutLine, "cut-line"),
    (FileSkipReason::LongLine, "long-line"),
    (FileSkipReason::Unreadable, "unreadable"),
];

/// An exported log.
#[derive(Clone, Debug)]
pub struct Export {
    /// The files that it has lines of, relative to their common folder.
    pub paths: Vec<String>,
    /// The text, which [`Export::open`] reads.
    pub text: String,
}

impl Export {
    /// The first line of its text.
    pub const HEADER: &str = "raft-log-export 1\n";

    /// Exports all clusters of the log that this one is in, which was read with these options.
    #[must_use]
    pub fn of(trace: &Trace, options: &Options) -> Self {
        let file = &trace.file;
        let selection = Selection::of(trace, options.clone());
        let names = FileNames::of(file, &selection.sources);

        let mut text = String::from(Self::HEADER);
        write_counts(&mut text, trace);
        write_options(&mut text, options, selection.stated_unit);
        for (name, alias) in &file.aliases {
            write_record(&mut text, &["alias", name, alias]);
        }
        write_files(&mut text, file, &selection.sources, &names);

        let mut current = None;
        for line in &selection.lines {
            if current.replace(line.source) != Some(line.source) {
                write_file(&mut text, file, line.source, &names);
            }
            if line.follows_reset {
                write_record(&mut text, &["reset"]);
            }
            text += &format!("{}\t{}\n", line.number, line.text);
        }
        Self { paths: names.inputs.values().cloned().collect(), text }
    }

    /// Reads an exported log; none for any other text. `options` are added to its own.
    #[must_use]
    pub fn open(text: &str, mut options: Options) -> Option<Log> {
        let records = text
            .strip_prefix(Self::HEADER)?
            .lines()
            .map(|line| line.split_once('\t').unwrap_or((line, "")));

        // The options are needed before the first line is parsed.
        for (kind, value) in records.clone() {
            match kind {
                "pattern" => options.patterns.extend(Pattern::read_with_optional_captures(value)),
                "unit" => options.unit = options.unit.or(Unit::named(value)),
                "dates" => options.date_order = options.date_order.or(DateOrder::named(value)),
                "assume" => {
                    options.assumed.extend(Assumption::ALL.iter().find(|known| known.id() == value))
                }
                _ => {}
            }
        }

        let mut log = Log::new(&[], options);
        let mut inputs = LiteMap::new_vec();
        let mut current = None;
        for (kind, value) in records {
            if let (Ok(number), Some(source)) = (kind.parse::<u32>(), current) {
                log.parse(source, &format!("{value}\n"), number.min(u32::MAX / 2));
            } else {
                match (kind, value.split('\t').collect::<Vec<_>>().as_slice()) {
                    ("original", counts) => log.set_original(read_counts(counts)?),
                    ("alias", [name, alias]) => log.reader.note_alias(name, alias),
                    ("file", &[input, path, label]) if inputs.len() < Limit::Clusters.max() => {
                        let input = *inputs.entry(input).or_insert_with(|| log.add_input(input));
                        current = Some(log.select_part(input, path, label.into()));
                    }
                    ("skipped", [path, reason]) => {
                        let (why, _) = PARTLY_SKIPPED.iter().find(|(_, name)| name == reason)?;
                        log.skip(path, *why);
                    }
                    ("reset", _) => log.reset(current?),
                    _ => {}
                }
            }
            if log.limit().is_some() {
                break;
            }
        }
        Some(log)
    }
}

/// The relative paths of the exported files, by their positions.
struct FileNames {
    inputs: LiteMap<usize, String>,
    /// The sources that a heading or a prefix in an input names.
    parts: LiteMap<usize, String>,
}

impl FileNames {
    fn of(file: &File, sources: &[usize]) -> Self {
        let mut inputs = LiteMap::new_vec();
        let mut parts = LiteMap::new_vec();
        for &position in sources {
            let source = &file.sources[position];
            let input = &file.inputs[source.input];
            inputs.insert(source.input, input.path.as_str());
            if source.path != input.path {
                parts.insert(position, source.path.as_str());
            }
        }
        Self { inputs: relative_paths(&inputs), parts: relative_paths(&parts) }
    }
}

fn relative_paths(paths: &LiteMap<usize, &str>) -> LiteMap<usize, String> {
    let names = relative(&paths.values().copied().collect::<Vec<_>>());
    paths.iter().map(|(position, _)| *position).zip(names).collect()
}

fn write_record(text: &mut String, fields: &[&str]) {
    let fields: Vec<String> =
        fields.iter().map(|field| field.replace(['\t', '\n', '\r'], " ")).collect();
    *text += &fields.join("\t");
    text.push('\n');
}

fn write_counts(text: &mut String, trace: &Trace) {
    let file = &trace.file;
    let Original { read, lines, inputs, sources } = file.original.unwrap_or(Original {
        read: trace.counts.read,
        lines: trace.counts.lines,
        inputs: file.inputs.len(),
        sources: file.sources.len(),
    });
    *text += &format!("original\t{read}\t{lines}\t{inputs}\t{sources}\n");
}

fn read_counts(fields: &[&str]) -> Option<Original> {
    let counts: Option<Vec<usize>> = fields.iter().map(|count| count.parse().ok()).collect();
    let [read, lines, inputs, sources] = counts?.try_into().ok()?;
    Some(Original { read, lines, inputs, sources })
}

/// Writes the options. A unit that a line states counts as one, because that line may be omitted.
fn write_options(text: &mut String, options: &Options, stated_unit: Option<Unit>) {
    for pattern in &options.patterns {
        write_record(text, &["pattern", &pattern.to_string()]);
    }
    if let Some(unit) = options.unit.or(stated_unit) {
        write_record(text, &["unit", unit.id()]);
    }
    if let Some(order) = options.date_order {
        write_record(text, &["dates", order.id()]);
    }
    for assumption in &options.assumed {
        write_record(text, &["assume", assumption.id()]);
    }
}

/// Lists the files in their order, and the notes about them.
fn write_files(text: &mut String, file: &File, sources: &[usize], names: &FileNames) {
    for &source in sources {
        write_file(text, file, source, names);
    }

    for note in &file.skipped_files {
        // The files of a damaged archive are named after it.
        let is_about = |path: &str| {
            path.strip_prefix(&note.path)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        let is_exported = sources.iter().any(|source| is_about(&file.sources[*source].path));
        if is_exported
            && let Some((_, reason)) = PARTLY_SKIPPED.iter().find(|(why, _)| *why == note.reason)
        {
            let name = note.path.rsplit(['/', '\\']).next().unwrap_or_default();
            let input =
                names.inputs.iter().find(|(input, _)| file.inputs[**input].path == note.path);
            write_record(text, &["skipped", input.map_or(name, |(_, path)| path), reason]);
        }
    }
}

fn write_file(text: &mut String, file: &File, position: usize, names: &FileNames) {
    let source = &file.sources[position];
    let input =
        names.inputs.get(&source.input).expect("the input of each exported source has a name");
    let path = names.parts.get(&position).unwrap_or(input);
    write_record(text, &["file", input, path, &source.label]);
}
