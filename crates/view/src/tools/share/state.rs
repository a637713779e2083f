//! The choices in the Share dialog.

use super::animation::AnimationOptions;

#[derive(Clone, Debug, Default)]
pub(crate) struct ShareState {
    /// True if the picture is an animation.
    pub(crate) is_animated: bool,
    /// True if a lesson is shared from its beginning; none until the user chooses.
    pub(crate) is_from_start: Option<bool>,
    /// True if the link opens in the lab; none until the user chooses.
    pub(crate) in_lab: Option<bool>,
    pub(crate) animation: Option<AnimationOptions>,
}

impl ShareState {
    /// Forgets all choices but the kind of picture.
    pub(crate) fn reset(&mut self) {
        *self = Self { is_animated: self.is_animated, ..Self::default() };
    }
}

/// A message to the Share dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareMsg {
    /// Chooses an animation, or a still picture.
    Animate(bool),
    /// Change the choices for a moving picture.
    SetAnimation(AnimationOptions),
    /// Share a lesson from its beginning, or this moment of it.
    FromStart(bool),
    /// Share a link that opens in the lab, or on the stage.
    InLab(bool),
}
