//! The options of an embedded playground, as the query of its address gives them:
//! `?embed&panels=cluster,logs&theme=dark&autoplay&start=1s&end=2s&speed=1/10&loop&readonly`.

use sim::Time;
use view_player::choice::{Panel, Tab, Theme};
use view_player::words::Language;
use view_player::{EmbedMoment, OptionError, Pace, Speed, moment, words};

/// The options of an embedded playground.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedOptions {
    /// The panels, in this order.
    pub(crate) panels: Vec<Panel>,
    /// True if an option has chosen the panels.
    pub(crate) names_panels: bool,
    /// True if the page around it gives it the height of its contents, so that it has room for another panel.
    pub(crate) has_auto_height: bool,
    /// True if it stands in for the lab in a frame of a fixed size.
    pub(crate) is_framed: bool,
    /// The name of the algorithm's line at which it opens; may be empty.
    pub(crate) line: String,
    /// True if there are playback controls and a time line.
    pub(crate) has_controls: bool,
    /// True if readers cannot act on the cluster.
    pub is_readonly: bool,
    /// True if it plays by itself.
    pub(crate) autoplay: bool,
    /// True if it repeats from its start.
    pub(crate) loops: bool,
    /// The start, if it differs from the link's moment.
    pub(crate) start: Option<EmbedMoment>,
    /// True if it shows its outcome at first, and plays from the beginning: `start=end`.
    pub(crate) shows_outcome: bool,
    /// The time from which it plays, if it shows its end at first.
    pub(crate) from: Option<Time>,
    /// The end, if it has one.
    pub(crate) end: Option<EmbedMoment>,
    /// The speed, if an option has chosen one.
    pub(crate) speed: Option<Speed>,
    /// The language, if it differs from the browser's.
    pub language: Option<Language>,
    /// The colour theme, if it differs from the page's around it.
    pub theme: Theme,
}

impl Default for EmbedOptions {
    fn default() -> Self {
        Self {
            panels: vec![Panel::Cluster],
            names_panels: false,
            has_auto_height: false,
            is_framed: false,
            line: String::new(),
            has_controls: true,
            is_readonly: false,
            autoplay: false,
            loops: false,
            start: None,
            shows_outcome: false,
            from: None,
            end: None,
            speed: None,
            language: None,
            theme: Theme::System,
        }
    }
}

impl EmbedOptions {
    /// The names of its options.
    pub const OPTIONS: [&'static str; 12] = [
        "panels", "controls", "readonly", "autoplay", "loop", "start", "from", "end", "speed",
        "theme", "lang", "line",
    ];

    /// The panels, in this order.
    #[must_use]
    pub fn panels(&self) -> &[Panel] {
        &self.panels
    }

    /// True if the stage is shown in the place of the cluster.
    #[must_use]
    pub fn has_stage(&self) -> bool {
        self.panels.contains(&Panel::Stage)
    }

    /// True if the algorithm is shown in the place of Why.
    pub(crate) fn has_algorithm(&self) -> bool {
        self.panels.contains(&Panel::Algorithm)
    }

    /// True if it shows Why, or the algorithm in its place.
    pub(crate) fn has_why(&self) -> bool {
        self.panels.contains(&Panel::Tab(Tab::Why)) || self.has_algorithm()
    }

    /// True if it plays by itself.
    #[must_use]
    pub const fn autoplays(&self) -> bool {
        self.autoplay
    }

    /// The start, if it differs from the link's moment.
    #[must_use]
    pub fn start(&self) -> Option<Time> {
        self.start.map(|start| start.time)
    }

    /// The time from which it plays, if it shows its end at first.
    #[must_use]
    pub const fn from(&self) -> Option<Time> {
        self.from
    }

    /// The end, if it has one.
    #[must_use]
    pub fn end(&self) -> Option<Time> {
        self.end.map(|end| end.time)
    }

    /// The same with its record.
    #[must_use]
    pub const fn exact_end(&self) -> Option<EmbedMoment> {
        self.end
    }

    /// The speed that an option has chosen. A range is fitted.
    pub(crate) fn speed(&self) -> Option<Speed> {
        if self.from.is_some() { self.speed.or(Some(Speed::Fit)) } else { self.speed }
    }

    /// True if its speed is a number, which does not depend on the run.
    #[must_use]
    pub const fn has_fixed_speed(&self) -> bool {
        matches!(self.speed, Some(Speed::Fixed(_)))
    }

    /// The factor by which it plays slower than the run.
    #[must_use]
    pub fn slowdown(&self) -> f64 {
        let mut player = Pace::default();
        player.choose_speed(self.speed.unwrap_or(Speed::Auto));
        1.0 / player.rate()
    }

    /// The number of characters of an invalid value that are repeated in its error.
    const LONGEST_FOUND: usize = 40;

    /// True if a query asks for an embedded playground.
    #[must_use]
    pub fn is_embed(query: &str) -> bool {
        parameters(query).any(|(name, _)| name == "embed")
    }

    /// The options in a query; none if it does not ask for an embedded playground. Invalid values
    /// are reported and ignored.
    #[must_use]
    pub fn of(query: &str) -> Option<(Self, Vec<OptionError>)> {
        if !Self::is_embed(query) {
            return None;
        }

        let mut embed = Self::default();
        let mut errors = Vec::new();
        for (name, value) in parameters(query) {
            if let Err(expected) = embed.set(&name, value.trim()) {
                let found = value.chars().take(Self::LONGEST_FOUND).collect();
                errors.push(OptionError { name, expected, found });
            }
        }
        Some((embed, errors))
    }

    /// An address without the parameters that are not the playground's, such as its host's tokens.
    #[must_use]
    pub fn without_foreign_query(address: &str) -> String {
        let Some((path, query)) = address.split_once('?') else { return address.to_owned() };
        let is_own = |pair: &&str| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            *pair == "embed"
                || Self::OPTIONS.contains(&name)
                    && Self::default().set(name, &scenario::decoded(value)).is_ok()
        };

        let own: Vec<&str> = query.split('&').filter(is_own).collect();
        if own.is_empty() { path.to_owned() } else { format!("{path}?{}", own.join("&")) }
    }

    /// Sets an option; on an invalid value returns the allowed ones. Unknown names are ignored.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "panels" => {
                self.panels = panels(value)?;
                self.names_panels = true;
            }
            "auto-height" => self.has_auto_height = switch(value)?,
            "line" => value.clone_into(&mut self.line),
            "controls" => self.has_controls = switch(value)?,
            "readonly" => self.is_readonly = switch(value)?,
            "autoplay" => self.autoplay = switch(value)?,
            "loop" => self.loops = switch(value)?,
            "start" => {
                self.start = if value == OUTCOME { None } else { Some(EmbedMoment::parse(value)?) };
                self.shows_outcome = value == OUTCOME;
            }
            "from" => self.from = Some(moment(value)?),
            "end" => self.end = Some(EmbedMoment::parse(value)?),
            "speed" => self.speed = Some(speed(value)?),
            "theme" => self.theme = theme(value)?,
            "lang" => self.language = Some(language(value)?),
            _ => {}
        }
        Ok(())
    }

    /// Gives an option its default. The language stays, because only the page knows the browser's.
    pub(crate) fn unset(&mut self, name: &str) {
        let default = Self::default();
        match name {
            "panels" => {
                self.panels = default.panels;
                self.names_panels = false;
            }
            "auto-height" => self.has_auto_height = default.has_auto_height,
            "line" => self.line.clear(),
            "controls" => self.has_controls = default.has_controls,
            "readonly" => self.is_readonly = default.is_readonly,
            "autoplay" => self.autoplay = default.autoplay,
            "loop" => self.loops = default.loops,
            "start" => {
                self.start = None;
                self.shows_outcome = false;
            }
            "from" => self.from = None,
            "end" => self.end = None,
            "speed" => self.speed = None,
            "theme" => self.theme = default.theme,
            _ => {}
        }
    }
}

/// The value of `start` with which an embed shows its outcome.
pub const OUTCOME: &str = "end";

/// `cluster,logs`: each once.
pub fn panels(value: &str) -> Result<Vec<Panel>, String> {
    let mut panels: Vec<Panel> = Vec::new();
    for name in value.split([',', ' ']).filter(|name| !name.is_empty()) {
        let panel = Panel::named(name).ok_or_else(names)?;
        if panels.iter().any(|other| other.lab_counterpart() == panel.lab_counterpart()) {
            return Err(names());
        }
        let is_tool = |panel: &Panel| matches!(panel, Panel::Tool(_));
        if is_tool(&panel) && panels.iter().any(is_tool) {
            return Err(names());
        }
        panels.push(panel);
    }
    if panels.is_empty() { Err(names()) } else { Ok(panels) }
}

fn names() -> String {
    let of = |is_tool: bool| {
        let those = Panel::all().filter(|panel| matches!(panel, Panel::Tool(_)) == is_tool);
        those.map(Panel::id).collect::<Vec<_>>().join(", ")
    };
    format!("{}; {} (1)", of(false), of(true))
}

/// The names and the values of a query.
fn parameters(query: &str) -> impl Iterator<Item = (String, String)> {
    query.trim_start_matches('?').split('&').map(|pair| {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        (scenario::decoded(name), scenario::decoded(value))
    })
}

/// An attribute without a value is on.
fn switch(value: &str) -> Result<bool, String> {
    match value {
        "" | "true" | "yes" | "on" | "1" => Ok(true),
        "false" | "no" | "off" | "0" | "none" => Ok(false),
        _ => Err("true, false".to_owned()),
    }
}

/// `auto`, `fit`, or the nearest that there is to `1/20`, `0.5`, `2` or `2×`.
fn speed(value: &str) -> Result<Speed, String> {
    if value == "auto" {
        return Ok(Speed::Auto);
    }
    if value == "fit" {
        return Ok(Speed::Fit);
    }
    let rate = rate(value).ok_or_else(|| "auto, fit, 1/1000 … 10".to_owned())?;
    Ok(Speed::Fixed(Pace::nearest(rate)))
}

/// A speed such as `1/20`, `0.5` or `2×`: simulated time per real time.
#[must_use]
pub fn rate(value: &str) -> Option<f64> {
    let value = value.trim_end_matches(['x', '×']);
    let (part, whole) = value.split_once('/').unwrap_or((value, "1"));
    let number = |text: &str| text.trim().parse().ok().filter(|number: &f64| *number > 0.0);
    let rate = number(part)? / number(whole)?;
    if rate.is_normal() { Some(rate) } else { None }
}

fn theme(value: &str) -> Result<Theme, String> {
    match value {
        "" | "auto" | "system" => Ok(Theme::System),
        "light" => Ok(Theme::Light),
        "dark" => Ok(Theme::Dark),
        _ => Err("auto, light, dark".to_owned()),
    }
}

fn language(value: &str) -> Result<Language, String> {
    let codes = || Language::ALL.iter().map(|it| it.code()).collect::<Vec<_>>().join(", ");
    words::of_codes([value]).ok_or_else(codes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use view_player::choice::Tool;

    #[test]
    fn a_query_that_does_not_ask_for_it_is_the_page() {
        assert_eq!(EmbedOptions::of(""), None);
        assert_eq!(EmbedOptions::of("?utm_source=embedded&panels=logs"), None);
    }

    #[test]
    fn every_option_is_read() {
        let all = "?embed&panels=cluster%2Clogs,settings&controls=no&theme=dark&lang=ko-KR&autoplay\
            &start=400ms&from=1s&end=2s:57&speed=1%2F20&loop&line=read.confirm&readonly=true&utm_source=x";
        let (embed, errors) = EmbedOptions::of(all).unwrap();
        assert_eq!(errors, []);
        let panels = vec![Panel::Cluster, Panel::Tab(Tab::Logs), Panel::Tool(Tool::Settings)];
        let expected = EmbedOptions {
            shows_outcome: false,
            line: "read.confirm".into(),
            panels,
            names_panels: true,
            has_auto_height: false,
            is_framed: false,
            has_controls: false,
            is_readonly: true,
            autoplay: true,
            loops: true,
            start: Some(EmbedMoment::at(Time::ms(400))),
            from: Some(Time::ms(1_000)),
            end: Some(EmbedMoment { time: Time::ms(2_000), record: Some(57) }),
            speed: Some(Speed::Fixed(17)),
            language: Some(Language::KOREAN),
            theme: Theme::Dark,
        };
        assert_eq!(embed, expected);
    }

    #[test]
    fn what_cannot_be_is_reported_and_the_rest_is_as_asked() {
        let languages = Language::ALL.iter().map(|it| it.code()).collect::<Vec<_>>().join(", ");
        let wrong = [
            (
                "panels",
                "clutser",
                "cluster, timeline, why, logs, client, lesson, roles, stage, algorithm; settings, network, rules, compare, text, status, find (1)",
            ),
            (
                "panels",
                "logs,logs",
                "cluster, timeline, why, logs, client, lesson, roles, stage, algorithm; settings, network, rules, compare, text, status, find (1)",
            ),
            (
                "panels",
                "rules,text",
                "cluster, timeline, why, logs, client, lesson, roles, stage, algorithm; settings, network, rules, compare, text, status, find (1)",
            ),
            ("loop", "often", "true, false"),
            ("start", "soon", "1.6s, 400ms"),
            ("end", "2", "1.6s, 400ms"),
            ("speed", "0", "auto, fit, 1/1000 … 10"),
            ("speed", "1/0", "auto, fit, 1/1000 … 10"),
            ("theme", "mauve", "auto, light, dark"),
            ("lang", "tlh", &languages),
        ];
        for (name, found, expected) in wrong {
            let (embed, errors) =
                EmbedOptions::of(&format!("?embed&{name}={found}&readonly")).unwrap();
            let (name, found, expected) = (name.into(), found.into(), expected.into());
            assert_eq!(errors, [OptionError { name, expected, found }]);
            assert_eq!(embed, EmbedOptions { is_readonly: true, ..EmbedOptions::default() });
        }
    }

    #[test]
    fn a_speed_is_the_nearest_that_there_is() {
        for (text, place) in [("1", 30), ("1/20", 17), ("0.5×", 27), ("1000", 40), ("1/9999", 0)] {
            assert_eq!(speed(text), Ok(Speed::Fixed(place)), "{text}");
        }
    }
}
