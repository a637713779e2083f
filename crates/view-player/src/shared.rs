//! The view model of a panel, as a page holds it.

use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// A view model that later pages share for as long as it is unchanged, so that its address tells.
pub struct Shared<T> {
    value: Rc<T>,
    /// The version of the player from which it was computed; none if it must be computed each time.
    version: Option<u64>,
}

impl<T: PartialEq> Shared<T> {
    /// A value without a predecessor.
    pub fn new(value: T) -> Self {
        Self { value: Rc::new(value), version: None }
    }

    /// The earlier value if it was computed from this version, and otherwise a new one.
    pub(crate) fn at(version: u64, earlier: Option<&Self>, compute: impl FnOnce() -> T) -> Self {
        match earlier {
            Some(earlier) if earlier.version == Some(version) => earlier.clone(),
            Some(_) | None => Self { version: Some(version), ..Self::after(earlier, compute()) },
        }
    }

    /// A value that was computed anew. If it equals the earlier one, it gets that one's address.
    pub fn after(earlier: Option<&Self>, value: T) -> Self {
        match earlier {
            Some(earlier) if *earlier.value == value => Self { version: None, ..earlier.clone() },
            Some(_) | None => Self::new(value),
        }
    }

    /// True if both are the very same value.
    #[must_use]
    pub fn is(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.value, &other.value)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<T> AsRef<T> for Shared<T> {
    fn as_ref(&self) -> &T {
        self
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self { value: Rc::clone(&self.value), version: self.version }
    }
}

impl<T: PartialEq> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        self.is(other) || self.value == other.value
    }
}

impl<T: fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        T::fmt(self, f)
    }
}
