//! The data of a program: texts that only the second part reads go there.

use crate::program::Program;
use std::ops::Range;
use wasm_encoder::{ConstExpr, DataSection, MemoryType};

/// The memory of the first part, as the others import it.
pub(crate) const MEMORY: MemoryType =
    MemoryType { minimum: 0, maximum: None, memory64: false, shared: false, page_size_log2: None };

/// The least length of a text, in bytes, for which it pays to move it.
const SHORTEST: usize = 64;

/// A piece of the memory, and what is in it at the start.
pub(crate) type Piece<'a> = (u32, &'a [u8]);

/// The data without these texts, and the texts. A text that the program does not have is passed over.
pub(crate) fn part<'a>(
    program: &Program<'a>,
    texts: &[Vec<u8>],
) -> (Vec<Piece<'a>>, Vec<Piece<'a>>) {
    let (mut stays, mut goes) = (Vec::new(), Vec::new());
    for (address, data) in program.data.iter().copied() {
        let mut found: Vec<Range<usize>> = texts
            .iter()
            .filter(|text| SHORTEST <= text.len())
            .filter_map(|text| find(data, text))
            .collect();
        found.sort_by_key(|range| range.start);
        let mut from = 0;
        for range in found {
            // A text within another one went with it.
            let start = range.start.max(from);
            if range.end <= start {
                continue;
            }
            stays.push((address + from as u32, &data[from..start]));
            goes.push((address + start as u32, &data[start..range.end]));
            from = range.end;
        }
        stays.push((address + from as u32, &data[from..]));
    }
    stays.retain(|(_, data)| !data.is_empty());
    (stays, goes)
}

/// The blocks of source file names in a module. Each name ends in a zero byte, and only a panic reads it.
#[must_use]
pub fn source_names(module: &[u8]) -> Vec<Vec<u8>> {
    let is_name =
        |it: &[u8]| it.strip_suffix(b".rs\0").is_some_and(|it| it.iter().all(u8::is_ascii_graphic));
    let strings: Vec<&[u8]> = module.split_inclusive(|it| *it == 0).collect();
    let blocks = strings.chunk_by(|one, other| is_name(one) == is_name(other));
    // The first name of a block may have the end of another text before it.
    blocks.filter(|it| is_name(it[0])).map(|it| it[1..].concat()).collect()
}

fn find(data: &[u8], text: &[u8]) -> Option<Range<usize>> {
    let start = data.windows(text.len()).position(|window| window == text)?;
    Some(start..start + text.len())
}

/// The section with these pieces.
pub(crate) fn section(pieces: &[Piece<'_>]) -> DataSection {
    let mut section = DataSection::new();
    for (address, data) in pieces {
        section.active(0, &ConstExpr::i32_const(*address as i32), data.iter().copied());
    }
    section
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_source_file_names_are_found() {
        let module = b"\x01\0labelsrc/a.rs\0src/b.rs\0/lib/c.rs\0a text\0see d.rs\0e.rs";
        assert_eq!(source_names(module), [b"src/b.rs\0/lib/c.rs\0"]);
    }

    #[test]
    fn long_texts_go_and_everything_else_stays_where_it_was() {
        let (long, short) = (vec![b'x'; SHORTEST], b"short".to_vec());
        let memory = [b"before".to_vec(), long.clone(), short.clone()].concat();
        let module = {
            let mut module = wasm_encoder::Module::new();
            module.section(&section(&[(1_000, &memory)]));
            module.finish()
        };
        let program = Program::read(&module).expect("a module");
        let (stays, goes) = part(&program, &[short, long.clone(), vec![b'y'; SHORTEST]]);
        let end = 1_006 + SHORTEST as u32;
        assert_eq!(stays, [(1_000, b"before".as_slice()), (end, b"short")]);
        assert_eq!(goes, [(1_006, long.as_slice())]);
    }
}
