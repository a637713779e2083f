//! The kinds of faults in a search, and how often each happens.

/// A kind of fault. Client requests and a server's own timeouts are not faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Servers crash and start again.
    Crashes,
    /// The network is partitioned, or a server is isolated.
    Links,
    /// Messages are lost, delayed or duplicated.
    Messages,
    /// Clocks are too fast or too slow.
    Clocks,
    /// The members change.
    Members,
}

impl Fault {
    /// All kinds, in declaration order.
    pub const ALL: [Self; 5] =
        [Self::Crashes, Self::Links, Self::Messages, Self::Clocks, Self::Members];

    /// The name in commands, and in a scenario's random faults.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Crashes => "crashes",
            Self::Links => "links",
            Self::Messages => "messages",
            Self::Clocks => "clocks",
            Self::Members => "members",
        }
    }
}

/// The frequency of a kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Frequency {
    /// Not at all.
    Never,
    /// A quarter as often as usual.
    Rare,
    /// The default frequency, which depends on the disabled rules.
    #[default]
    Default,
    /// Three times as often as usual, and also where no rule calls for it.
    Often,
}

impl Frequency {
    /// All of them, from the least to the most.
    pub const ALL: [Self; 4] = [Self::Never, Self::Rare, Self::Default, Self::Often];

    /// The name in commands and messages.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Never => "never",
            Self::Rare => "seldom",
            Self::Default => "usual",
            Self::Often => "often",
        }
    }

    /// The weight of an action whose usual weight is this.
    pub(crate) fn of(self, default: u8) -> usize {
        let default_weight = usize::from(default);
        match self {
            Self::Never => 0,
            Self::Rare => default_weight.div_ceil(4),
            Self::Default => default_weight,
            Self::Often => 3 * default_weight,
        }
    }
}

/// The share of each kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultMix([Frequency; Fault::ALL.len()]);

impl FaultMix {
    /// The frequency of this kind.
    #[must_use]
    pub const fn frequency(self, fault: Fault) -> Frequency {
        self.0[fault as usize]
    }

    /// Returns the mix with this frequency for one kind.
    #[must_use]
    pub const fn with(mut self, fault: Fault, frequency: Frequency) -> Self {
        self.0[fault as usize] = frequency;
        self
    }

    /// True if this kind happens at all.
    pub(crate) fn has(self, fault: Fault) -> bool {
        self.frequency(fault) != Frequency::Never
    }
}
