//! The rules, each one statement of the paper or the thesis. A step reports those that fired.
//!
//! Invariant: a rule's number and id never change, because digests and links contain them.

/// Defines each rule once: its operands, its section and its sentence.
macro_rules! rules {
    (@property) => { None };
    (@property $property:ident) => { Some(Guarantee::$property) };
    ($($(#[$doc:meta])* $name:ident = $number:literal { $($field:ident: $type:ty),* } $id:literal $section:literal $sentence:literal $(=> $property:ident)?)*
     ; $($(#[$silent_doc:meta])* $silent:ident = $silent_number:literal $silent_id:literal $silent_section:literal $silent_sentence:literal $(=> $silent_property:ident)?)*) => {
        /// A rule of the paper ("§5.2") or of the thesis ("thesis §10.2.1"). Its number is part of
        /// every digest and never changes.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $($(#[$doc])*
            #[doc = concat!("\n\nNamed `", $id, "` in links, files and tables.")]
            $name = $number,)*
            $($(#[$silent_doc])*
            #[doc = concat!("\n\nNamed `", $silent_id, "` in links, files and tables.")]
            $silent = $silent_number,)*
        }

        /// A rule that fired, with the values that it compared.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the operands are explained where the rule is")]
        pub enum Fired { $($(#[$doc])* $name { $($field: $type),* }),* }

        $(const _: () = assert!($number < CAPACITY, "the number outgrows a set of rules");)*
        $(const _: () = assert!($silent_number < CAPACITY, "the number outgrows a set of rules");)*

        impl Rule {
            /// All rules: those that fire, in the order of the paper, then those that only show
            /// when they are off.
            pub const ALL: &'static [Self] = &[$(Self::$name,)* $(Self::$silent,)*];

            /// The name in links, files and tables.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)* $(Self::$silent => $silent_id,)* }
            }

            /// The section that states it.
            #[must_use]
            pub const fn section(self) -> &'static str {
                match self { $(Self::$name => $section,)* $(Self::$silent => $silent_section,)* }
            }

            /// The sentence.
            #[must_use]
            pub const fn sentence(self) -> &'static str {
                match self { $(Self::$name => $sentence,)* $(Self::$silent => $silent_sentence,)* }
            }

            /// The property that can be violated without it; none if the rule cannot be disabled, or if no
            /// violation is known.
            #[must_use]
            pub const fn property(self) -> Option<Guarantee> {
                match self {
                    $(Self::$name => rules!(@property $($property)?),)*
                    $(Self::$silent => rules!(@property $($silent_property)?),)*
                }
            }
        }

        impl Fired {
            /// An example of each rule that fires, for tables and for tests of texts.
            pub const EXAMPLES: &'static [Self] =
                &[$(Self::$name { $($field: <$type as Example>::EXAMPLE),* }),*];

            /// Passes each compared value with its name to `sink`.
            pub fn operands(&self, sink: &mut dyn FnMut(&'static str, Operand)) {
                match self {
                    $(Self::$name { $($field),* } => { $(sink(stringify!($field), (*$field).into());)* }),*
                }
            }

            /// The rule.
            #[must_use]
            pub const fn rule(&self) -> Rule {
                match self { $(Self::$name { .. } => Rule::$name),* }
            }
        }

        impl From<Rule> for Operand {
            fn from(rule: Rule) -> Self {
                Self::Rule(rule.id())
            }
        }

        impl Example for Rule {
            const EXAMPLE: Self = Self::ALL[0];
        }

        impl StableHash for Rule {
            fn words(&self, sink: &mut impl FnMut(u64)) {
                sink(*self as u64);
            }
        }

        impl StableHash for Fired {
            fn words(&self, sink: &mut impl FnMut(u64)) {
                sink(self.rule() as u64);
                match self { $(Self::$name { $($field),* } => { $($field.words(sink);)* }),* }
            }
        }
    };
}

mod operand;
mod property;
mod switch;
mod table;

pub use operand::Operand;
pub use property::Guarantee;
pub use switch::RuleSet;
pub use table::{Fired, Rule};

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeSet;

    #[test]
    fn every_rule_has_a_name_of_its_own_a_section_and_a_sentence() {
        let ids: BTreeSet<_> = Rule::ALL.iter().map(|rule| rule.id()).collect();
        assert_eq!(ids.len(), Rule::ALL.len());
        let numbers: BTreeSet<_> = Rule::ALL.iter().map(|rule| *rule as u64).collect();
        assert_eq!(numbers.len(), Rule::ALL.len());
        for rule in Rule::ALL {
            assert!(rule.section().contains('§') || *rule == Rule::SkipsDisabledRule, "{rule:?}");
            assert!(rule.sentence().trim_end_matches('”').ends_with('.'), "{rule:?}");
        }
    }
}
