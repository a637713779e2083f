//! The moments that an embed's options name.

use sim::Time;
use std::fmt;

/// A moment of a run, to the event: `600ms`, or `600ms:57`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EmbedMoment {
    /// The time.
    pub time: Time,
    /// The last record, if later ones have the same time.
    pub record: Option<u64>,
}

impl EmbedMoment {
    /// The moment after all events of this time.
    #[must_use]
    pub const fn at(time: Time) -> Self {
        Self { time, record: None }
    }

    /// Reads the value of an option.
    ///
    /// # Errors
    /// The allowed values.
    pub fn parse(value: &str) -> Result<Self, String> {
        let Some((time, record)) = value.split_once(':') else {
            return moment(value).map(Self::at);
        };
        let record = record.parse().map_err(|_| "1.6s, 400ms, 400ms:57".to_owned())?;
        Ok(Self { time: moment(time)?, record: Some(record) })
    }
}

impl fmt::Display for EmbedMoment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.record {
            Some(record) => write!(f, "{}:{record}", self.time),
            None => self.time.fmt(f),
        }
    }
}

/// Reads a time. The error has examples.
pub fn moment(value: &str) -> Result<Time, String> {
    scenario::moment(value).map_err(|_| "1.6s, 400ms".to_owned())
}
