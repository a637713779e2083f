//! The checked properties.

use log_reader::Trace;
use playback::ObservedCluster;
use playback::messages::{Narrator, warnings};
use sim::Property;

/// The properties that are checked after every action.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyBadges {
    /// The properties of Figure 3, and any other one that is violated.
    pub named: Vec<PropertyBadge>,
    /// The others, which hold.
    pub others: Vec<Property>,
}

/// One property.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyBadge {
    /// The property.
    pub property: Property,
    /// The record in which it was violated, with the sentence that describes it.
    pub violation: Option<(u64, String)>,
}

/// The most names for which the row has room.
const MAX_NAMED: usize = Property::FIGURE_3.len();

impl PropertyBadges {
    /// Names the violated properties, and as many of Figure 3 as there is room for.
    fn new(badges: impl Iterator<Item = PropertyBadge>) -> Self {
        let property_badges: Vec<PropertyBadge> = badges.collect();
        let violation_count =
            property_badges.iter().filter(|badge| badge.violation.is_some()).count();
        let mut space = MAX_NAMED.saturating_sub(violation_count);

        let mut badges = Self { named: Vec::new(), others: Vec::new() };
        for badge in property_badges {
            if badge.violation.is_some() && badge.property.harms_client() {
                // A crowded row cuts off its last badges.
                badges.named.insert(0, badge);
            } else if badge.violation.is_some() {
                badges.named.push(badge);
            } else if Property::FIGURE_3.contains(&badge.property) && space > 0 {
                space -= 1;
                badges.named.push(badge);
            } else {
                badges.others.push(badge.property);
            }
        }
        badges
    }

    pub(crate) fn of(
        shown: &ObservedCluster<'_>,
        log: Option<&Trace>,
        narrator: &Narrator<'_>,
    ) -> Self {
        let badge = |property: &Property| {
            let first = shown.first_violation(*property);
            let describe = |(record, violation)| (record, narrator.violation(record, violation));
            PropertyBadge { property: *property, violation: first.map(describe) }
        };
        let judged =
            Property::ALL.iter().filter(|property| shown.checked_properties.contains(property));
        // A property with a warning neither holds nor is violated.
        let is_open = |property: Property| {
            log.is_some_and(|log| {
                warnings(log).any(|it| it.violation.violation.property == property)
            })
        };
        Self::new(judged.filter(|it| !is_open(**it)).map(badge))
    }
}
