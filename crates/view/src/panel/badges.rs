//! The checked properties.

use log_reader::Trace;
use playback::Observed;
use playback::messages::{Narrator, warnings};
use sim::Property;

/// The properties that are checked after every action.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyBadges {
    /// The properties of Figure 3, and any other one that is broken.
    pub named: Vec<Lamp>,
    /// The others, which hold.
    pub others: Vec<Property>,
}

/// One property.
#[derive(Clone, Debug, PartialEq)]
pub struct Lamp {
    /// The property.
    pub property: Property,
    /// The record in which it broke, with the sentence that describes it.
    pub broken: Option<(u64, String)>,
}

/// The most names for which the row has room.
const MAX_NAMED: usize = Property::FIGURE_3.len();

impl PropertyBadges {
    /// Names the broken properties, and as many of Figure 3 as there is room for.
    fn new(lamps: impl Iterator<Item = Lamp>) -> Self {
        let lamps: Vec<Lamp> = lamps.collect();
        let broken = lamps.iter().filter(|lamp| lamp.broken.is_some()).count();
        let mut room = MAX_NAMED.saturating_sub(broken);

        let mut badges = Self { named: Vec::new(), others: Vec::new() };
        for lamp in lamps {
            if lamp.broken.is_some() {
                badges.named.push(lamp);
            } else if Property::FIGURE_3.contains(&lamp.property) && room > 0 {
                room -= 1;
                badges.named.push(lamp);
            } else {
                badges.others.push(lamp.property);
            }
        }
        badges
    }

    pub(crate) fn of(shown: &Observed<'_>, log: Option<&Trace>, narrator: &Narrator<'_>) -> Self {
        let lamp = |property: &Property| {
            let first = shown.broken(*property);
            let describe = |(record, violation)| (record, narrator.violation(record, violation));
            Lamp { property: *property, broken: first.map(describe) }
        };
        let judged = Property::ALL.iter().filter(|property| shown.judged.contains(property));
        // A property with a warning neither holds nor is violated.
        let is_open = |property: Property| {
            log.is_some_and(|log| warnings(log).any(|it| it.broken.violation.property == property))
        };
        Self::new(judged.filter(|it| !is_open(**it)).map(lamp))
    }
}
