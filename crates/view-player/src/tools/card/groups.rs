//! The further actions of a card, in labelled rows.

use crate::panel::menu::{Item, Row, Section};

/// One labelled row.
#[derive(Clone, Debug, PartialEq)]
pub struct CardRow {
    /// The label.
    pub name: String,
    /// The current value. May be empty.
    pub value: String,
    /// The actions, each with its consequence, which may be empty.
    pub actions: Vec<(Item, String)>,
}

impl CardRow {
    /// The row of a choice, which has its own label.
    pub(super) fn of_choice(Row { name, hint, items }: Row) -> Self {
        let actions = items.into_iter().map(|item| (item, String::new())).collect();
        Self { name, value: hint, actions }
    }

    /// The rows of a menu's section: one for each choice, and one for all its single actions.
    pub(super) fn of_section(section: &Section, is_shown: &dyn Fn(&Row) -> bool) -> Vec<Self> {
        let mut rows = Vec::new();
        let mut actions = Vec::new();
        for row in section.rows.iter().filter(|row| is_shown(row)) {
            if row.name.is_empty() {
                actions.extend(row.items.iter().map(|item| (item.clone(), row.hint.clone())));
            } else {
                rows.push(Self::of_choice(row.clone()));
            }
        }

        if !actions.is_empty() {
            rows.push(Self { name: section.name.clone(), value: String::new(), actions });
        }
        rows
    }
}
