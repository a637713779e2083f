//! The list of programs in `docs/own-log.md` is that of the formats. `UPDATE=1` writes it anew.

use log_reader::Format;
use std::fs;

#[test]
fn the_document_lists_every_format() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/own-log.md");
    let text = fs::read_to_string(path).expect("the document");
    let begin = "<!-- formats: written by the tests, UPDATE=1 -->\n";
    let (before, rest) = text.split_once(begin).expect("the beginning of the list");
    let (old, after) = rest.split_once("<!-- end -->").expect("its end");
    let mut programs: Vec<&str> = Format::all().map(|format| format.programs).collect();
    programs.sort_unstable_by_key(|programs| programs.to_lowercase());
    let list: String = programs.iter().map(|programs| format!("- {programs}\n")).collect();
    if old != list && std::env::var_os("UPDATE").is_some() {
        fs::write(path, [before, begin, &list, "<!-- end -->", after].concat()).expect("room");
    } else {
        assert_eq!(old, list, "UPDATE=1 writes it anew");
    }
}
