//! The values that fill the placeholders of a text.

use crate::language::fill;
use alloc::borrow::Cow;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// Values by their names.
#[derive(Default)]
pub(super) struct Values(Vec<(Cow<'static, str>, String)>);

impl Values {
    pub(super) fn with(mut self, name: &'static str, value: impl Display) -> Self {
        self.add(name, value);
        self
    }

    pub(super) fn add(&mut self, name: impl Into<Cow<'static, str>>, value: impl Display) {
        self.0.push((name.into(), value.to_string()));
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.0.iter().any(|(known, _)| known == name)
    }

    /// Filled in with one value more.
    pub(super) fn fill_with(&self, name: &str, value: impl Display, template: &str) -> String {
        self.fill(&fill(template, &[(name, &value)]))
    }

    pub(super) fn fill(&self, template: &str) -> String {
        let values: Vec<(&str, &dyn Display)> =
            self.0.iter().map(|(name, value)| (name.as_ref(), value as &dyn Display)).collect();
        fill(template, &values)
    }
}
