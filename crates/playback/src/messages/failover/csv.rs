//! The trials as CSV. No field needs quotes, apart from a name or an address that a user has chosen.

use super::numbers::milliseconds;
use crate::failover::{Measure, Series};

/// The first line.
#[must_use]
pub fn csv_header() -> String {
    format!(
        "name,seed,outcome,faultAt,{},leader,link,downtime\n",
        Measure::ALL.map(Measure::id).join(",")
    )
}

/// The line of one trial. `home` is the address of the playground, and may be empty.
#[must_use]
pub fn csv_row(series: &Series, position: usize, home: &str) -> String {
    let trial = &series.trials[position];
    let mut fields = vec![
        quoted(&as_text(&series.name)),
        series.plan.seed(position).to_string(),
        trial.outcome.id().to_owned(),
        milliseconds(trial.wait.from),
    ];

    for measure in Measure::ALL {
        fields.push(match trial.value(measure) {
            Some(count) if measure == Measure::NeedlessElections => count.to_string(),
            Some(time) => milliseconds(time),
            None => String::new(),
        });
    }

    fields.push(trial.leader.map(|number| format!("S{number}")).unwrap_or_default());
    fields.push(trial.fragment().map(|it| quoted(&format!("{home}#{it}"))).unwrap_or_default());
    fields.push(trial.downtime().map(milliseconds).unwrap_or_default());
    fields.join(",") + "\n"
}

/// A name with an apostrophe in front, if a spreadsheet would take it for a formula.
fn as_text(name: &str) -> String {
    if name.starts_with(['=', '+', '-', '@']) { format!("'{name}") } else { name.to_owned() }
}

fn quoted(field: &str) -> String {
    if !csv_core::Writer::new().should_quote(field.as_bytes()) {
        return field.to_owned();
    }
    let mut escaped = vec![0; 2 * field.len()];
    let (_, _, length) = csv_core::quote(field.as_bytes(), &mut escaped, b'"', b'\\', true);
    format!("\"{}\"", String::from_utf8_lossy(&escaped[..length]))
}
