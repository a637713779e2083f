//! The names of the shapes that have a meaning of their own.

/// Defines [`Mark`] from one row for each.
macro_rules! marks {
    ($($(#[$doc:meta])* $mark:ident = $name:literal,)*) => {
        /// The meaning of a shape. It has no effect on the shape's look.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Mark {
            $($(#[$doc])* $mark,)*
        }

        impl Mark {
            /// All marks. The runs in `crates/scenario/corpus/marks` must show each.
            pub const ALL: &[Self] = &[$(Self::$mark),*];

            /// The class of its element on the page, and its `data-mark` in a picture.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$mark => $name,)*
                }
            }
        }
    };
}

marks! {
    /// The box of a role.
    RoleBox = "stand",
    /// A server in that box.
    Chip = "chip",
    /// The background of a transition's label.
    LabelBackground = "label-background",
    /// The arrow of the last transition.
    LastTransition = "last-transition",
}
