//! The public items of a crate, read from rustdoc's JSON. `#[doc(hidden)]` items are not in it.

use public_api::tokens::Token;
use public_api::{Builder, PublicItem};
use rustdoc_types::{Attribute, Crate, Id, Item, ItemEnum, StructKind, VariantKind};
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::Path;

/// Structs that gain a field with each new setting. Callers build them with `..Default::default()`.
const EXTENSIBLE: [&str; 1] = ["pub struct sim::Settings"];

/// Unstable auto traits, which no caller can name.
const UNSTABLE: [&str; 3] = [" Freeze for ", " UnsafeUnpin for ", " StructuralPartialEq for "];

/// The public items, by signature.
pub(crate) type Surface = BTreeMap<String, Entry>;

/// The facts about an item that its signature does not show.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// The variants, fields or required trait items, if a caller can name all of them.
    pub(crate) parts: Option<Vec<String>>,
    /// True if the item is a struct or an enum.
    pub(crate) is_type: bool,
    /// The item, which is the same under each of its public paths.
    id: Id,
}

/// The current name of each type that is re-exported under another, by its crate and that other name.
pub(crate) type Renames = BTreeMap<(String, String), String>;

fn load(json: &Path) -> Result<Crate, Box<dyn Error>> {
    let bytes = std::fs::read(json).map_err(|why| format!("{}: {why}", json.display()))?;
    Ok(serde_json::from_slice(&bytes)?)
}

/// The types of a crate that are re-exported with `pub use New as Old`. A name that a type of the crate still has is
/// left out, so that a signature cannot change from that type to the renamed one unnoticed.
pub(crate) fn renames(json: &Path) -> Result<Renames, Box<dyn Error>> {
    let docs = load(json)?;
    let type_name = |item: &Item| {
        let is_type =
            matches!(item.inner, ItemEnum::Struct(_) | ItemEnum::Enum(_) | ItemEnum::Trait(_));
        if is_type { item.name.clone() } else { None }
    };
    let defined: BTreeSet<String> =
        docs.index.values().filter(|it| it.crate_id == 0).filter_map(type_name).collect();
    let rename = |item: &Item| {
        let ItemEnum::Use(export) = &item.inner else { return None };
        let new = type_name(docs.index.get(&export.id?)?)?;
        let name = docs.index.get(&docs.root)?.name.clone()?;
        (!defined.contains(&export.name)).then(|| ((name, export.name.clone()), new))
    };
    Ok(docs.index.values().filter_map(rename).collect())
}

pub(crate) fn read(json: &Path, renames: &Renames) -> Result<Surface, Box<dyn Error>> {
    let docs = load(json)?;
    let mut surface = Surface::new();
    for public in Builder::from_rustdoc_json(json).omit_blanket_impls(true).build()?.items() {
        let Some(item) = docs.index.get(&public.id()) else { continue };
        let parent = public.parent_id().and_then(|id| docs.index.get(&id)).map(|it| &it.inner);
        let signature = signature(public, renames);
        let is_implied = matches!(&item.inner, ItemEnum::Impl(it) if it.trait_.is_none() || it.is_negative)
            || matches!((&item.inner, parent), (ItemEnum::Function(_), Some(ItemEnum::Impl(it))) if it.trait_.is_some());
        if is_implied || UNSTABLE.iter().any(|it| signature.contains(it)) {
            continue;
        }
        let mut parts = parts(item, &docs);
        if EXTENSIBLE.contains(&signature.as_str()) {
            parts.iter_mut().for_each(Vec::clear);
        }
        let is_type = matches!(item.inner, ItemEnum::Struct(_) | ItemEnum::Enum(_));
        surface.insert(signature, Entry { parts, is_type, id: item.id });
    }
    Ok(surface)
}

/// The signature, with the types that it mentions by their current name only: their private modules may move.
fn signature(item: &PublicItem, renames: &Renames) -> String {
    let mut tokens = item.tokens().peekable();
    let mut text = String::new();
    let mut owner = None;
    let mut is_own_path =
        item.tokens().all(|it| it.text() != "impl") || item.tokens().any(|it| it.text() == "pub");
    while let Some(token) = tokens.next() {
        let is_prefix = tokens.peek().is_some_and(|next| next.text() == "::");
        if is_prefix && !is_own_path && matches!(token, Token::Identifier(_)) {
            owner.get_or_insert(token.text());
            tokens.next();
            continue;
        }
        is_own_path &= !matches!(token, Token::Symbol(sign) if sign != "::");
        let renamed = owner.take().and_then(|it| renames.get(&(it.into(), token.text().into())));
        text += renamed.map_or(token.text(), String::as_str);
    }
    text
}

#[allow(clippy::wildcard_enum_match_arm, reason = "rustdoc's other kinds of items have no parts")]
fn parts(item: &Item, docs: &Crate) -> Option<Vec<String>> {
    if item.attrs.contains(&Attribute::NonExhaustive) {
        return None;
    }
    let is_required = |id: &&Id| match docs.index.get(id).map(|it| &it.inner) {
        Some(ItemEnum::Function(function)) => !function.has_body,
        Some(ItemEnum::AssocConst { value, .. }) => value.is_none(),
        other => other.is_some(),
    };
    let ids: Vec<Id> = match &item.inner {
        ItemEnum::Enum(it) if !it.has_stripped_variants => it.variants.clone(),
        ItemEnum::Struct(it) => match &it.kind {
            StructKind::Plain { fields, has_stripped_fields: false } => fields.clone(),
            StructKind::Tuple(fields) => fields.iter().copied().collect::<Option<_>>()?,
            StructKind::Unit => Vec::new(),
            StructKind::Plain { .. } => return None,
        },
        ItemEnum::Variant(it) => match &it.kind {
            VariantKind::Struct { fields, has_stripped_fields: false } => fields.clone(),
            VariantKind::Plain => Vec::new(),
            _ => return None,
        },
        ItemEnum::Trait(it) => it.items.iter().filter(is_required).copied().collect(),
        _ => return None,
    };
    let mut names: Vec<String> =
        ids.iter().filter_map(|id| docs.index.get(id)?.name.clone()).collect();
    names.sort();
    Some(names)
}

/// Each pair of paths of the same type, as the prefixes of its members.
fn aliases(surface: &Surface) -> Vec<(String, String)> {
    let prefix = |signature: &str| {
        let path = signature.split(['<', '(']).next()?.rsplit(' ').next()?;
        let generics = signature.split_once(path)?.1.split('(').next()?;
        Some(format!(" {path}{generics}::"))
    };
    let types = || surface.iter().filter(|(_, it)| it.is_type);
    let pairs = types().flat_map(|one| types().map(move |other| (one, other)));
    let same = pairs.filter(|(one, other)| one.0 != other.0 && one.1.id == other.1.id);
    same.filter_map(|(one, other)| prefix(one.0).zip(prefix(other.0))).collect()
}

/// The edits that break a program written against `released`, and new types that could never grow.
pub(crate) fn objections(released: &Surface, current: &Surface) -> Vec<String> {
    let aliases = aliases(current);
    // A type with several paths has its methods and constants listed under only one of them.
    let find = |signature: &String| {
        let mut others = aliases.iter().map(|(one, other)| signature.replacen(one, other, 1));
        current.get(signature).or_else(|| others.find_map(|it| current.get(&it)))
    };
    let broken = released.iter().filter_map(|(signature, before)| match find(signature) {
        None if current.contains_key(&signature.replacen("pub fn", "pub const fn", 1)) => None,
        None => Some(format!("removed or changed: {signature}")),
        Some(now) if before.parts.is_some() && before.parts != now.parts => {
            Some(format!("callers name all parts of this, and they changed: {signature}"))
        }
        Some(_) => None,
    });
    let kept: BTreeSet<Id> = released.keys().filter_map(|it| Some(current.get(it)?.id)).collect();
    let frozen = current
        .iter()
        .filter(|(_, now)| now.is_type && now.parts.is_some() && !kept.contains(&now.id));
    let frozen = frozen.map(|(signature, _)| {
        format!("add #[non_exhaustive] or a private field, or move to `internal`: {signature}")
    });
    broken.chain(frozen).collect()
}
