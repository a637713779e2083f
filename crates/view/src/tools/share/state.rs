//! The choices in the Share dialog.

use super::animation::AnimationOptions;
use crate::state::choice::Shared;

#[derive(Clone, Debug, Default)]
pub(crate) struct ShareState {
    pub(crate) form: Shared,
    /// True if the link was copied since the last choice.
    pub(crate) is_copied: bool,
    /// True if a lesson is shared from its beginning; none until the user chooses.
    pub(crate) is_from_start: Option<bool>,
    /// True if the link opens in the lab; none until the user chooses.
    pub(crate) in_lab: Option<bool>,
    pub(crate) animation: Option<AnimationOptions>,
}

impl ShareState {
    /// Forgets all choices but the form.
    pub(crate) fn reset(&mut self) {
        *self = Self { form: self.form, ..Self::default() };
    }
}

/// A message to the Share dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareMsg {
    /// Share the moment as this.
    Form(Shared),
    /// Change the choices for a moving picture.
    Film(AnimationOptions),
    /// The link was copied.
    Copied,
    /// Share a lesson from its beginning, or this moment of it.
    FromStart(bool),
    /// Share a link that opens in the lab, or on the stage.
    InLab(bool),
}
