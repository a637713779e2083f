//! The engine alone, to be built natively and as a wasm module without bindings, so that a test can
//! compare what the two do, and a measurement how fast.

mod travel;

pub use travel::Travel;

use sim::{
    ClientAction, Command, Duration, FaultKinds, RandomFaultsAction, Run, Script, ServerAction,
    Target, Time, TimedAction,
};

/// Work whose speed is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// Five servers that nobody asks for anything.
    Idle,
    /// Five servers, a request every ten milliseconds, one message in a hundred lost, and a server
    /// crashed and restarted every second.
    Busy,
    /// Five servers, a request every ten milliseconds, and a fault of any kind every fifty.
    Stormy,
}

impl Work {
    /// All of it, by name.
    pub const ALL: [(&str, Self); 3] =
        [("idle", Self::Idle), ("busy", Self::Busy), ("stormy", Self::Stormy)];

    /// The script of the first `ms` milliseconds.
    #[must_use]
    pub fn script(self, ms: u64) -> Script {
        let mut script = Script { seed: 7, ..Script::default() };
        if self == Self::Idle {
            return script;
        }
        if self == Self::Stormy {
            let all = FaultKinds((1 << FaultKinds::IDS.len()) - 1);
            let action = RandomFaultsAction::Start(Duration::ms(50), all).into();
            script.insert(TimedAction { at: Time::ms(500), events_before: 0, action });
        } else {
            script.settings.link.loss_ppm = 10_000;
        }
        for step in 0..ms / 10 {
            let at = Time::ms(500 + step * 10);
            let command = Command::Put { key: "x".into(), value: step.to_string() };
            let action = ClientAction::from_operation(Target::Leader, command).into();
            script.insert(TimedAction { at, events_before: 0, action });
            let server = raft::NodeId::new((step / 100 % 5) as u8 + 1);
            let server = if self == Self::Busy { server } else { None };
            let fault = server.and_then(|server| match step % 100 {
                40 => Some(ServerAction::Crash(server)),
                70 => Some(ServerAction::Restart(server)),
                _ => None,
            });
            if let Some(action) = fault {
                script.insert(TimedAction { at, events_before: 0, action: action.into() });
            }
        }
        script
    }

    /// Plays the first `ms` milliseconds of it, with every check on; returns how many actions that
    /// were.
    ///
    /// # Panics
    /// If a property was violated: then the figure would be worth nothing.
    #[must_use]
    pub fn actions(self, ms: u64) -> u64 {
        let script = self.script(ms);
        let mut run = Run::new(&script);
        while run.step(&script, Time::ms(ms)).is_some() {}
        assert!(run.world().violations().is_empty(), "a property broke");
        run.world().record().number
    }
}

/// The exports of the module. Only numbers, so they need no bindings.
#[cfg(target_arch = "wasm32")]
mod exports {
    use super::{Travel, Work};
    use std::cell::RefCell;

    thread_local! {
        static TRAVEL: RefCell<Option<Travel>> = const { RefCell::new(None) };
    }

    /// The digest of the run of [`sim::parity`] with this seed.
    #[unsafe(no_mangle)]
    extern "C" fn digest(seed: u32) -> u64 {
        sim::parity::digest(u64::from(seed)).0
    }

    /// See [`Work::Idle`].
    #[unsafe(no_mangle)]
    extern "C" fn idle(ms: u32) -> u64 {
        Work::Idle.actions(u64::from(ms))
    }

    /// See [`Work::Busy`].
    #[unsafe(no_mangle)]
    extern "C" fn busy(ms: u32) -> u64 {
        Work::Busy.actions(u64::from(ms))
    }

    /// See [`Work::Stormy`].
    #[unsafe(no_mangle)]
    extern "C" fn stormy(ms: u32) -> u64 {
        Work::Stormy.actions(u64::from(ms))
    }

    /// Plays the work of this place in [`Work::ALL`] until it has so many records.
    #[unsafe(no_mangle)]
    extern "C" fn travel(work: usize, records: u32) {
        let travel = Work::ALL.get(work).map(|(_, work)| Travel::through(*work, records.into()));
        TRAVEL.set(travel);
    }

    /// Goes to a record; returns where that is.
    #[unsafe(no_mangle)]
    extern "C" fn seek(record: u32) -> u64 {
        TRAVEL.with_borrow_mut(|it| it.as_mut().map_or(0, |travel| travel.seek(record.into())))
    }
}
