//! The effect of messages to the drawer.

use crate::frame::{StatusView, dials};
use crate::state::choice::{Place, Tool};
use crate::state::drawer::{Draft, Judged, RuleList};
use crate::state::msg::{Ask, Copied};
use crate::state::selection::Selection;
use crate::state::store::{Request, Store};
use crate::text::file_name;
use playback::Opening;
use raft::NodeId;
use scenario::{Claim, Scenario, amount};
use sim::{
    Amount, Bounds, Faults, LinkAct, Mutability, Script, Setting, SettingAct, Settings, Span,
};
use sim::{Time, Trouble, TroubleAct, Ways};

/// Adds the unit beside the control to a plain number, and normalizes ranges: `150-300`, `150 to
/// 300 ms`.
pub(super) fn with_unit(setting: &Setting, typed: &str) -> String {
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

/// The time before a broken property at which its run is shown.
pub(crate) const BEFORE_IT_BREAKS: Time = Time::ms(300);
/// The time before the first act at which a run is shown.
const BEFORE_AN_ACT: Time = Time::ms(100);

impl Store {
    pub(crate) fn ask(&mut self, ask: Ask) -> Option<Request> {
        match ask {
            Ask::Open(tool) => self.open_tool(tool),
            Ask::Shut => return self.shut(),
            Ask::Widen(wide) => self.drawer.is_wide = wide,
            Ask::Set(setting, amount) => self.set(setting, amount),
            Ask::Type(setting, typed) => self.type_setting(setting, typed),
            Ask::Way(from, to) => self.choose_way(from, to),
            Ask::Dial(ways, dial, typed) => self.turn(ways, dial, typed),
            Ask::Same(ways) => self.set_the_same(ways),
            Ask::Profile(profile) => {
                profile.in_full().for_each(|(setting, amount)| self.set(setting, amount));
            }
            Ask::List(listed) => self.drawer.rules.listed = listed,
            Ask::Words(words) => self.drawer.rules.words = words,
            Ask::ShowRule(rule) => {
                self.drawer.rules = RuleList { words: rule.id().to_owned(), ..RuleList::default() };
                self.drawer.tool = Some(Tool::Rules);
            }
            Ask::Fold(chapter) => self.drawer.rules.turn(chapter),
            Ask::RunWithout(rule) => self.show_run(scenario::corpus::run_without(rule)),
            Ask::Find(rule) => return self.hunt(rule),
            Ask::Quest(quest) => return self.choose_quest(quest),
            Ask::StopFinding => return self.stop_hunt(),
            Ask::Hear(news, ms) => return self.hear_of_hunt(&news, ms),
            Ask::OpenFound => return self.open_found(),
            Ask::RunNamed(name) => self.show_run(scenario::corpus::named(name)),
            Ask::Trouble(trouble) => self.wish_trouble(trouble),
            Ask::TroubleEvery(typed) => self.space_trouble(&typed),
            Ask::Seed(seed) => self.plan_seed(seed),
            Ask::TypeSeed(typed) => self.type_seed(typed),
            Ask::PutBack => self.put_back(),
            Ask::Discard => self.discard(),
            Ask::Start => self.start_run(),
            Ask::Write(text, line) => self.write(text, line),
            Ask::File(bytes) => self.read_file(&bytes),
            Ask::Run => self.run(),
            Ask::Correct(place) => self.correct(place),
            Ask::NewLesson => self.write(scenario::template(self.language), String::new()),
            Ask::Reread => self.drawer.draft = None,
            Ask::Save => return Some(self.saved()),
            Ask::Differ(change) => self.differ(change),
            Ask::DifferBy(typed) => self.differ_by(typed),
            Ask::DifferFromStart(is_from_start) => self.differ_from_start(is_from_start),
            Ask::Compare => self.compare(),
            Ask::Turn => self.turn_pair(),
            Ask::ToDifference => self.seek_difference(),
            Ask::EndComparison => self.play.end_comparison(),
            Ask::OpenLog(name, bytes) => self.open_logs(vec![(name, bytes)]),
            Ask::Patterns(typed) => self.type_patterns(typed),
            Ask::LogUnit(unit) => self.choose_unit(unit),
            Ask::ReadAgain => self.read_again(),
            Ask::SaveLog => return self.save_log(),
            Ask::ShowBroken(place) => self.show_broken(place),
            Ask::CloseLog => self.close_log(),
            Ask::Copy(what) => return Some(Request::Copy(self.copied(what))),
        }
        None
    }

    /// A tool is opened, or closed if it was open.
    fn open_tool(&mut self, tool: Tool) {
        // A tool needs the panels, and Undo brings the table back.
        if self.editor.is_some() {
            self.edit(crate::state::editor::Edit::Run);
        }
        // Wrong text in one tool is nothing to another.
        (self.drawer.wrong, self.drawer.choosing) = (None, None);
        let was = self.drawer.tool.replace(tool);
        if was == Some(tool) {
            self.drawer.tool = None;
        }
    }

    /// The drawer is closed; the focus goes back to its tool.
    fn shut(&mut self) -> Option<Request> {
        self.drawer.tool.take().map(|tool| Request::Focus(Place::Tool(tool)))
    }

    /// The script of the next run: the current settings with the planned changes.
    pub(crate) fn next_run(&self) -> Script {
        let mut settings = *self.timeline().world().settings();
        for (setting, amount) in &self.drawer.planned {
            setting.set(&mut settings, *amount);
        }
        let seed = self.drawer.seed.unwrap_or(self.timeline().branch().script().seed);
        Script { settings, seed, acts: Vec::new() }
    }

    fn set(&mut self, setting: &'static Setting, amount: Amount) {
        self.drawer.wrong = None;
        let is_so = setting.get(self.timeline().world().settings()) == amount;
        match setting.change {
            Mutability::Live if is_so => {}
            Mutability::Live => self.act(SettingAct::Set((setting, amount))),
            Mutability::NewRun => {
                self.drawer.planned.retain(|(other, _)| *other != setting);
                if !is_so {
                    self.drawer.planned.push((setting, amount));
                }
            }
        }
    }

    /// Changes a setting to a typed value. An invalid text stays visible, and the setting stays as
    /// it is.
    fn type_setting(&mut self, setting: &'static Setting, typed: String) {
        let of_unit = |_| amount(setting, &with_unit(setting, &typed));
        match amount(setting, &typed).or_else(of_unit) {
            Ok(amount) => self.set(setting, amount),
            Err(_) => self.drawer.wrong = Some((Some(setting), typed)),
        }
    }

    /// The selected link, or the first one.
    pub(crate) fn chosen_way(&self) -> Option<(NodeId, NodeId)> {
        let servers = self.timeline().world().all();
        let is_there = |way: &(NodeId, NodeId)| servers.contains(way.0) && servers.contains(way.1);
        let mut first = servers.iter();
        self.drawer.way.filter(is_there).or_else(|| first.next().zip(first.next()))
    }

    fn choose_way(&mut self, from: NodeId, to: NodeId) {
        self.drawer.wrong = None;
        if self.drawer.way == Some((from, to)) {
            let ways = Ways::one(from, to);
            let is_cut = self.timeline().world().is_cut(from, to);
            self.act(if is_cut { LinkAct::Mend(ways) } else { LinkAct::Cut(ways) });
        }
        self.drawer.way = Some((from, to));
        self.drawer.tool = Some(Tool::Network);
        self.selected.select(Selection::Link(from.min(to), from.max(to)));
    }

    /// Changes a property of links to a typed value. An invalid text stays visible, and the links
    /// stay as they are.
    fn turn(&mut self, ways: Ways, dial: &'static Setting, typed: String) {
        let of_unit = |_| amount(dial, &with_unit(dial, &typed));
        match amount(dial, &typed).or_else(of_unit) {
            Ok(amount) => {
                self.drawer.wrong = None;
                let act = LinkAct::Turn(ways, (dial, amount));
                // A value that is set already needs no act.
                if self.timeline().world().allows(&act.clone().into()).is_ok() {
                    self.act(act);
                }
            }
            Err(_) => self.drawer.wrong = Some((Some(dial), typed)),
        }
    }

    /// Sets these links like the selected one, including whether it is cut.
    fn set_the_same(&mut self, ways: Ways) {
        let Some((from, to)) = self.chosen_way() else { return };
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
    pub(crate) fn wished_trouble(&self) -> Trouble {
        let usual = Trouble { every: Span::ms(500), faults: Faults::USUAL };
        let (made, _) = self.timeline().world().trouble();
        made.or(self.drawer.trouble).unwrap_or(usual)
    }

    fn wish_trouble(&mut self, trouble: Trouble) {
        self.drawer.trouble = Some(trouble);
        if self.timeline().world().trouble().0.is_some() {
            self.act(TroubleAct::Make(trouble.every, trouble.faults));
        }
    }

    /// Changes the time between random faults. An invalid text changes nothing.
    fn space_trouble(&mut self, typed: &str) {
        let every =
            scenario::span(typed.trim()).or_else(|| scenario::span(&format!("{}ms", typed.trim())));
        if let Some(every) = every.filter(|every| Span::ZERO < *every) {
            let wished = self.wished_trouble();
            self.wish_trouble(Trouble { every, ..wished });
        }
    }

    fn plan_seed(&mut self, seed: u64) {
        self.drawer.wrong = None;
        let is_so = self.timeline().branch().script().seed == seed;
        self.drawer.seed = (!is_so).then_some(seed);
    }

    fn type_seed(&mut self, typed: String) {
        match typed.trim().parse() {
            Ok(seed) => self.plan_seed(seed),
            Err(_) => self.drawer.wrong = Some((None, typed)),
        }
    }

    /// Resets every setting that can change now, and discards planned changes.
    fn put_back(&mut self) {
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

    fn discard(&mut self) {
        (self.drawer.planned, self.drawer.seed) = (Vec::new(), None);
        self.drawer.wrong = None;
    }

    fn start_run(&mut self) {
        let script = self.next_run();
        self.replace_script(script);
    }

    /// Opens this run shortly before something is done in it.
    fn show_run(&mut self, text: Option<&str>) {
        let Some(Ok(scenario)) = text.map(scenario::parse) else { return };
        let breaks = scenario.expects.iter().find_map(|expect| match expect.claim {
            Claim::Breaks(at, _) => Some(at.since(BEFORE_IT_BREAKS)),
            Claim::At(..) | Claim::Finally(_) | Claim::Costs(_) | Claim::Always(_) => None,
        });
        let acts = scenario.script.acts.first().map(|cue| cue.at.since(BEFORE_AN_ACT));
        let begin = breaks.into_iter().chain(acts).min().unwrap_or_default();
        let rules = core::mem::take(&mut self.drawer.rules);
        self.open_run(Opening::scenario(scenario));
        self.play.leap_to(Time::ZERO + begin);
        // The explanation of the broken property stands in the place of the drawer.
        (self.drawer.rules, self.drawer.tool) = (rules, None);
    }

    pub(super) fn write(&mut self, text: String, line: String) {
        let mistakes = match scenario::parse_all(&text) {
            Ok(_) => Vec::new(),
            Err(mistakes) => mistakes.iter().cloned().collect(),
        };
        self.drawer.draft = Some(Draft { text, mistakes, line });
        // A file and a new lesson may come from the list of lessons.
        self.drawer.tool = Some(Tool::Text);
        self.dialogs.close();
    }

    /// A file in an unknown encoding is shown as far as it can be read, with that mistake.
    fn read_file(&mut self, bytes: &[u8]) {
        match scenario::decode(bytes) {
            Ok(text) => self.write(text.into_owned(), String::new()),
            Err(error) => {
                let text = String::from_utf8_lossy(bytes).into_owned();
                let (mistakes, line) = (vec![error], String::new());
                self.drawer.draft = Some(Draft { text, mistakes, line });
                self.drawer.tool = Some(Tool::Text);
                self.dialogs.close();
            }
        }
    }

    fn correct(&mut self, place: usize) {
        let Some(draft) = &self.drawer.draft else { return };
        let corrected = draft.mistakes.get(place).and_then(|mistake| mistake.correct(&draft.text));
        if let Some(text) = corrected {
            self.write(text, String::new());
        }
    }

    /// Opens the edited scenario, unless it has a mistake.
    fn run(&mut self) {
        let Some(text) = self.drawer.draft.as_ref().map(|draft| draft.text.clone()) else { return };
        if let Ok(scenario) = scenario::parse(&text) {
            if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
                let why = scenario::say!(self.language, "table-needs-core").to_owned();
                return self.notices.show(crate::state::notice::Notice::Refused(why));
            }
            self.learned.keep(&scenario);
            self.open_run(Opening::scenario(self.with_engine(scenario)));
            self.drawer.written = Some(text);
        }
    }

    /// The scenario as a file with its title as the name.
    fn saved(&self) -> Request {
        let text = self.drawer.draft.as_ref().map(|draft| draft.text.clone());
        let text =
            text.unwrap_or_else(|| self.text_of(&self.with_code(self.play.judged_scenario())));
        let scenario = scenario::parse(&text).unwrap_or_default();
        Request::Save(format!("{}.raft", file_name(&scenario, self.language)), text)
    }

    fn copied(&self, what: Copied) -> String {
        match what {
            Copied::Link => format!("{}#{}", self.address, self.visit().fragment),
            Copied::Found => format!("{}#{}", self.address, self.link_to_found()),
            Copied::Text => self.text_of(&self.with_code(self.play.judged_scenario())),
            Copied::Status => StatusView::of(self).map(|status| status.text()).unwrap_or_default(),
            Copied::Trace => scenario::trace(&self.with_code(self.play.judged_scenario())),
        }
    }

    /// The trace of the run up to this moment.
    #[must_use]
    pub fn trace(&self) -> String {
        scenario::trace(&Scenario {
            end: self.timeline().now(),
            ..self.with_code(self.play.judged_scenario())
        })
    }

    /// The run as text: as its reader wrote it, as long as it is the same run.
    fn text_of(&self, scenario: &Scenario) -> String {
        let plain = scenario::print(scenario);
        let is_it = |text: &&String| {
            let own = scenario::parse(text);
            own.is_ok_and(|own| scenario::print(&Scenario { end: scenario.end, ..own }) == plain)
        };
        self.drawer.written.as_ref().filter(is_it).cloned().unwrap_or(plain)
    }

    /// Judges the expectations again if the run has changed and the tool is open.
    pub(crate) fn judge(&mut self) {
        let of = (self.timeline().current(), self.timeline().branch().script().acts.len());
        if self.drawer.tool != Some(Tool::Text) {
            self.drawer.judged = None;
        } else if self.drawer.judged.as_ref().is_none_or(|judged| judged.of != of) {
            let scenario = self.with_code(self.play.judged_scenario());
            let verdicts = scenario::verdicts(&scenario);
            let text = self.text_of(&scenario);
            self.drawer.judged = Some(Judged { of, text, verdicts });
        }
    }
}
