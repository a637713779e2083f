//! Quotation marks stand only around words that are in the source.

use raft::Rule;

/// FNV-1a of the words, without case and punctuation.
fn hash(sentence: &str) -> u64 {
    let letters = sentence.to_ascii_lowercase();
    let words: Vec<&str> = letters
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    words.join(" ").bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3)
    })
}

#[test]
fn every_quotation_has_the_words_of_its_source() {
    let source = include_str!("quotations.txt");
    let mut known = source.lines().filter(|line| !line.starts_with('#'));
    for rule in Rule::ALL {
        let sentence = rule.sentence();
        if sentence.contains(['“', '”']) {
            assert!(sentence.starts_with('“') && sentence.ends_with(".”"), "{sentence}");
            let line = format!("{:016x} {}", hash(sentence), rule.id());
            assert_eq!(known.next(), Some(line.as_str()), "{sentence}");
        }
    }
    assert_eq!(known.next(), None, "a quotation lost its marks");
}
