//! A study as JSON, which `docs/json.md` specifies. The runs are written one by one, because there can be millions.

use playback::failover::{Distribution, Measure, Outage, Outcome, Series, Study};
use scenario::described::ms;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};
use sim::{Property, Time};
use std::io::{self, Write};

#[derive(Serialize)]
struct StudyJson<'a> {
    seeds: u32,
    variants: Vec<SeriesJson<'a>>,
    sites: Vec<SeriesJson<'a>>,
}

#[derive(Serialize)]
struct SeriesJson<'a> {
    name: &'a str,
    resumed: usize,
    stuck: usize,
    skipped: usize,
    violated: usize,
    #[serde(flatten)]
    measures: Map<String, Value>,
    runs: Runs<'a>,
}

struct Runs<'a> {
    series: &'a Series,
    /// The address of the playground; may be empty.
    home: &'a str,
}

pub(super) fn write(out: &mut dyn Write, study: &Study, home: &str) -> io::Result<()> {
    let json = StudyJson {
        seeds: study.options.seeds,
        variants: study.variants().iter().map(|series| SeriesJson::of(series, home)).collect(),
        sites: study.sites().iter().map(|series| SeriesJson::of(series, home)).collect(),
    };
    serde_json::to_writer_pretty(&mut *out, &json)?;
    out.write_all(b"\n")
}

impl<'a> SeriesJson<'a> {
    fn of(series: &'a Series, home: &'a str) -> Self {
        let mut measures = Map::new();
        for measure in Measure::ALL {
            let values = Distribution::of(&series.trials, measure);
            measures.insert(measure.id().to_owned(), percentiles(measure, &values));
        }
        let downtime = Distribution::of_downtime(&series.trials);
        measures.insert("downtime".to_owned(), percentiles(Measure::Failover, &downtime));

        Self {
            name: &series.name,
            resumed: series.count(Outcome::Resumed),
            stuck: series.count(Outcome::Stuck),
            skipped: series.skipped(),
            violated: series.trials.iter().filter(|trial| trial.violation.is_some()).count(),
            measures,
            runs: Runs { series, home },
        }
    }
}

impl Serialize for Runs<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((0..self.series.trials.len()).map(|position| self.run(position)))
    }
}

impl Runs<'_> {
    fn run(&self, position: usize) -> Value {
        let trial = &self.series.trials[position];
        let violation =
            trial.violation.and_then(|(_, property)| Property::ALL.get(usize::from(property)));
        let mut run = json!({
            "seed": self.series.plan.seed(position),
            "outcome": trial.outcome.id(),
            "faultAt": ms(Time(trial.wait.from)),
            "downtime": trial.downtime().map(|time| ms(Time(time))),
            "outages": Value::from_iter(trial.outages.iter().map(|outage| self.outage(outage))),
            "duration": ms(Time(trial.duration)),
            "leader": trial.leader.map(|number| format!("S{number}")),
            "violation": violation.map(|property| property.id()),
            "link": trial.fragment().map(|fragment| format!("{}#{fragment}", self.home)),
        });

        for measure in Measure::ALL {
            run[measure.id()] = number(measure, trial.value(measure));
        }
        run
    }

    fn outage(&self, outage: &Outage) -> Value {
        let step = outage.step.map(Time);
        json!({
            "from": ms(Time(outage.period.from)),
            "to": if outage.is_open { None } else { Some(ms(Time(outage.period.to))) },
            "step": step.map(|time| self.series.plan.step_text(time, usize::MAX)),
            "stepAt": step.map(ms),
        })
    }
}

fn percentiles(measure: Measure, values: &Distribution) -> Value {
    let ranks = [("min", 0), ("p50", 50), ("p95", 95), ("p99", 99), ("max", 100)];
    Value::from_iter(
        ranks.map(|(name, percent)| (name, number(measure, values.percentile(percent)))),
    )
}

fn number(measure: Measure, value: Option<u64>) -> Value {
    match value {
        Some(count) if measure == Measure::NeedlessElections => json!(count),
        Some(time) => json!(ms(Time(time))),
        None => Value::Null,
    }
}
