//! Changing settings, links and random faults, and opening the example runs.

use super::network::dials;
use crate::state::choice::Tool;
use crate::state::selection::Selection;
use crate::state::store::Store;
use crate::update::runs::BEFORE_IT_BREAKS;
use playback::Opening;
use raft::NodeId;
use scenario::{Claim, amount};
use sim::{
    Amount, Bounds, Faults, LinkAct, Mutability, Script, Setting, SettingAct, Settings, Span,
};
use sim::{LinkSelector, RandomFaults, Time, TroubleAct};

/// Adds the unit beside the control to a plain number, and normalizes ranges: `150-300`, `150 to
/// 300 ms`.
pub(in crate::tools) fn with_unit(setting: &Setting, typed: &str) -> String {
    let typed = typed.trim();
    match setting.bounds {
        Bounds::Share => format!("{typed}%"),
        Bounds::Span(..) => format!("{typed}ms"),
        Bounds::Range(..) => {
            let typed = typed.replace(" to ", "..").replace(['-', '–', '~'], "..").replace(' ', "");
            let unit = typed.trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == '.');
            let unit = if unit.is_empty() { "ms" } else { unit };
            let part = |part: &str| {
                let has_unit = part.ends_with(|last: char| last.is_ascii_alphabetic());
                if has_unit { part.to_owned() } else { format!("{part}{unit}") }
            };
            typed.split("..").map(part).collect::<Vec<_>>().join("..")
        }
        Bounds::Number(..) | Bounds::Switch | Bounds::Rules => typed.to_owned(),
    }
}

/// The time before the first act at which a run is shown.
const BEFORE_AN_ACT: Time = Time::ms(100);

impl Store {
    /// The script of the next run: the current settings with the planned changes.
    pub(in crate::tools) fn next_run(&self) -> Script {
        let mut settings = *self.timeline().world().settings();
        for (setting, amount) in &self.settings.planned {
            setting.set(&mut settings, *amount);
        }
        let seed = self.settings.seed.unwrap_or(self.timeline().branch().script().seed);
        Script { settings, seed, acts: Vec::new() }
    }

    pub(super) fn set(&mut self, setting: &'static Setting, amount: Amount) {
        self.settings.invalid = None;
        let is_so = setting.get(self.timeline().world().settings()) == amount;
        match setting.change {
            Mutability::Live if is_so => {}
            Mutability::Live => self.act(SettingAct::Set((setting, amount))),
            Mutability::NewRun => {
                self.settings.planned.retain(|(other, _)| *other != setting);
                if !is_so {
                    self.settings.planned.push((setting, amount));
                }
            }
        }
    }

    /// Changes a setting to a typed value. An invalid text stays visible, and the setting stays as
    /// it is.
    pub(super) fn type_setting(&mut self, setting: &'static Setting, typed: String) {
        let of_unit = |_| amount(setting, &with_unit(setting, &typed));
        match amount(setting, &typed).or_else(of_unit) {
            Ok(amount) => self.set(setting, amount),
            Err(_) => self.settings.invalid = Some((Some(setting), typed)),
        }
    }

    /// The selected link, or the first one.
    pub(in crate::tools) fn selected_link(&self) -> Option<(NodeId, NodeId)> {
        let servers = self.timeline().world().all();
        let is_there = |way: &(NodeId, NodeId)| servers.contains(way.0) && servers.contains(way.1);
        let mut first = servers.iter();
        self.settings.link.filter(is_there).or_else(|| first.next().zip(first.next()))
    }

    pub(super) fn select_link(&mut self, from: NodeId, to: NodeId) {
        self.settings.invalid = None;
        if self.settings.link == Some((from, to)) {
            let ways = LinkSelector::one(from, to);
            let is_cut = self.timeline().world().is_cut(from, to);
            self.act(if is_cut { LinkAct::Mend(ways) } else { LinkAct::Cut(ways) });
        }
        self.settings.link = Some((from, to));
        self.drawer.tool = Some(Tool::Network);
        self.selected.select(Selection::Link(from.min(to), from.max(to)));
    }

    /// Changes a property of links to a typed value. An invalid text stays visible, and the links
    /// stay as they are.
    pub(super) fn turn(&mut self, ways: LinkSelector, dial: &'static Setting, typed: String) {
        let of_unit = |_| amount(dial, &with_unit(dial, &typed));
        match amount(dial, &typed).or_else(of_unit) {
            Ok(amount) => {
                self.settings.invalid = None;
                let act = LinkAct::Turn(ways, (dial, amount));
                // A value that is set already needs no act.
                if self.timeline().world().allows(&act.clone().into()).is_ok() {
                    self.act(act);
                }
            }
            Err(_) => self.settings.invalid = Some((Some(dial), typed)),
        }
    }

    /// Sets these links like the selected one, including whether it is cut.
    pub(super) fn copy_link_settings(&mut self, ways: LinkSelector) {
        let Some((from, to)) = self.selected_link() else { return };
        let world = self.timeline().world();
        let settings = Settings { link: *world.link(from, to), ..*world.settings() };
        let cut = if world.is_cut(from, to) { LinkAct::Cut } else { LinkAct::Mend };
        let turns = dials().map(|dial| LinkAct::Turn(ways, (dial, dial.get(&settings))));
        for act in turns.chain([cut(ways)]) {
            if self.timeline().world().allows(&act.clone().into()).is_ok() {
                self.act(act);
            }
        }
    }

    /// The faults that happen by themselves, or would.
    pub(in crate::tools) fn random_faults(&self) -> RandomFaults {
        let usual = RandomFaults { every: Span::ms(500), faults: Faults::USUAL };
        let (made, _) = self.timeline().world().trouble();
        made.or(self.settings.faults).unwrap_or(usual)
    }

    pub(super) fn set_random_faults(&mut self, faults: RandomFaults) {
        self.settings.faults = Some(faults);
        if self.timeline().world().trouble().0.is_some() {
            self.act(TroubleAct::Make(faults.every, faults.faults));
        }
    }

    /// Changes the time between random faults. An invalid text changes nothing.
    pub(super) fn type_fault_interval(&mut self, typed: &str) {
        let every =
            scenario::span(typed.trim()).or_else(|| scenario::span(&format!("{}ms", typed.trim())));
        if let Some(every) = every.filter(|every| Span::ZERO < *every) {
            let wished = self.random_faults();
            self.set_random_faults(RandomFaults { every, ..wished });
        }
    }

    pub(super) fn plan_seed(&mut self, seed: u64) {
        self.settings.invalid = None;
        let is_so = self.timeline().branch().script().seed == seed;
        self.settings.seed = (!is_so).then_some(seed);
    }

    pub(super) fn type_seed(&mut self, typed: String) {
        match typed.trim().parse() {
            Ok(seed) => self.plan_seed(seed),
            Err(_) => self.settings.invalid = Some((None, typed)),
        }
    }

    /// Resets every setting that can change now, and discards planned changes.
    pub(super) fn reset_settings(&mut self) {
        self.discard();
        let unusual = |settings: &Settings| {
            let mut rows = Setting::ALL.iter().filter(|row| row.change == Mutability::Live);
            rows.find(|row| !row.is_usual(settings))
        };
        while let Some(setting) = unusual(self.timeline().world().settings()) {
            let before = *self.timeline().world().settings();
            self.set(setting, setting.unsaid);
            if before == *self.timeline().world().settings() {
                return;
            }
        }
    }

    pub(super) fn discard(&mut self) {
        (self.settings.planned, self.settings.seed) = (Vec::new(), None);
        self.settings.invalid = None;
    }

    pub(super) fn start_run(&mut self) {
        let script = self.next_run();
        self.replace_script(script);
    }

    /// Opens this run shortly before something is done in it.
    pub(super) fn show_run(&mut self, text: Option<&str>) {
        let Some(scenario) = text.and_then(scenario::corpus::parse) else { return };
        let breaks = scenario.expects.iter().find_map(|expect| match expect.claim {
            Claim::Breaks(at, _) => Some(at.since(BEFORE_IT_BREAKS)),
            Claim::At(..) | Claim::Finally(_) | Claim::Costs(_) | Claim::Always(_) => None,
        });
        let acts = scenario.script.acts.first().map(|timed| timed.at.since(BEFORE_AN_ACT));
        let begin = breaks.into_iter().chain(acts).min().unwrap_or_default();
        let rules = core::mem::take(&mut self.settings.rules);
        self.open_run(Opening::scenario(scenario));
        self.play.leap_to(Time::ZERO + begin);
        // The explanation of the broken property stands in the place of the drawer.
        (self.settings.rules, self.drawer.tool) = (rules, None);
    }
}
