//! Refusals and link errors in words.

use super::edit::edit_refusal_text;
use super::values::Values;
use crate::language::Language;
use crate::link::{LINK_VERSION, LinkError};
use crate::rows;
use alloc::string::String;
use raft::Timer;
use sim::{Bounds, Record, Refusal, WorldInput};

/// The reason why the action of a record was refused, if it was.
pub(crate) fn refusal_in(record: &Record, language: Language) -> Option<String> {
    let refusal = record.refusal.as_ref()?;
    Some(match (&record.input, refusal) {
        (WorldInput::Action(_), Refusal::NothingToSync(server)) => {
            crate::text!(language, "torn-idle", server = server)
        }
        (_, _) => refusal_text(refusal, language),
    })
}

/// The reason of a refusal, without a full stop.
#[must_use]
pub fn refusal_text(refusal: &Refusal, language: Language) -> String {
    let mut values = Values::default();
    match refusal {
        Refusal::Edit(edit, error) => return edit_refusal_text(*edit, *error, language),
        Refusal::UserServer => return crate::text!(language, "recovery-user-server").into(),
        Refusal::Blocked(server) => {
            return crate::text!(language, "fault-blocked", server = server);
        }
        Refusal::NoSuchServer(server)
        | Refusal::Down(server)
        | Refusal::Up(server)
        | Refusal::Frozen(server)
        | Refusal::NotFrozen(server)
        | Refusal::NoSuchTimer(server, Timer::Election | Timer::Heartbeat)
        | Refusal::SameDisk(server)
        | Refusal::SameRate(server)
        | Refusal::NothingToSync(server)
        | Refusal::NothingToCompact(server)
        | Refusal::AlreadyLeader(server)
        | Refusal::SameMember(server)
        | Refusal::NoMember(server)
        | Refusal::Unhealthy(server)
        | Refusal::NoQuorumWithout(server)
        | Refusal::LearnerBehind(server)
        | Refusal::OnlyAutopilot(server)
        | Refusal::AlreadyTransferring(server) => values.add("server", server),
        Refusal::NotOnDisk(server, index) | Refusal::Corrupt(server, index) => {
            values.add("server", server);
            values.add("index", index);
        }
        Refusal::LinkIsCut(from, to) => {
            values.add("from", from);
            values.add("to", to);
        }
        Refusal::TooManyLearners(max) => values.add("max", max),
        Refusal::TooManyMessages => values.add("max", sim::World::MAX_MESSAGES),
        Refusal::MessageHeld(id) => values.add("server", id.to),
        Refusal::OnlyForANewRun(setting)
        | Refusal::SameSetting(setting)
        | Refusal::SameLinkSetting(setting)
        | Refusal::NotLinkSetting(setting) => {
            values.add("setting", setting.name);
        }
        Refusal::OutOfBounds(why) => {
            values.add("setting", why.setting);
            values.add("bounds", bounds(why.bounds, true, language));
        }
        Refusal::AlreadyRetried(request, last) => {
            values.add("request", request.0);
            values.add("last", last.0);
        }
        Refusal::NoSuchRequest(request)
        | Refusal::AlreadyAnswered(request)
        | Refusal::NotClientRequest(request)
        | Refusal::NotWatching(request)
        | Refusal::Abandoned(request) => values.add("request", request.0),
        Refusal::NoSuchMessage(_)
        | Refusal::NotPartitioned
        | Refusal::InvalidGroups
        | Refusal::SamePartition
        | Refusal::NoLeader
        | Refusal::NotInPaxos
        | Refusal::SameMembers
        | Refusal::NotMembers
        | Refusal::NothingToCut
        | Refusal::NothingToRestore
        | Refusal::NoneInFlight
        | Refusal::NoSuchRate
        | Refusal::TooFewTimers
        | Refusal::InvalidDuration
        | Refusal::SameRandomFaults
        | Refusal::NoRandomFaults
        | Refusal::MultipleKeys
        | Refusal::InvalidRange
        | Refusal::BadCommand => {}
    }
    crate::syntax::value::with_roles(values.fill(language.part(rows!("refusal"), refusal.id(), 0)))
}

/// The allowed values of a setting, in full or as short as possible.
#[must_use]
pub fn bounds(bounds: Bounds, in_full: bool, language: Language) -> String {
    let values = Values::default();
    let (id, values) = match bounds {
        Bounds::Number(min, max) => ("number", values.with("min", min).with("max", max)),
        Bounds::Fraction => ("share", values),
        Bounds::Duration(min, max) => ("span", values.with("min", min).with("max", max)),
        Bounds::Range(min, max) => ("range", values.with("min", min).with("max", max)),
        Bounds::Switch => ("switch", values),
        Bounds::Rules => ("rules", values),
    };
    let full = language.part(rows!("bounds"), id, 1);
    let short = full.is_empty() || !in_full;
    values.fill(if short { language.part(rows!("bounds"), id, 0) } else { full })
}

/// The reason why a link could not be read or made, in one sentence.
#[must_use]
pub fn explain_link_error(error: &LinkError, language: Language) -> String {
    let mut values = Values::default().with("ours", LINK_VERSION);
    match error {
        LinkError::NotBase64 { at } => values.add("at", at),
        LinkError::NewerFormat(version) => values.add("version", version),
        LinkError::Newer { kind: what, number } => {
            values.add("what", what);
            values.add("number", number);
        }
        LinkError::OutOfBounds(why) => {
            values.add("setting", why.setting);
            values.add("bounds", bounds(why.bounds, true, language));
        }
        LinkError::Bad { value: what, action } => {
            values.add("what", what);
            values.add("act", action);
        }
        LinkError::TooLong | LinkError::Truncated | LinkError::Typo | LinkError::Trailing => {}
    }
    values.fill(language.part(rows!("link"), error.id(), 0))
}
