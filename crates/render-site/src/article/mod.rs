//! An article as a list of blocks, from Markdown or from a lesson's notes. `docs/teaching.md` has the format.

mod blocks;
mod directive;
mod markdown;
mod notes;
mod source;

pub(crate) use blocks::{Article, Block, Contrast, Heading, Kind, Span, Text, decoded};
