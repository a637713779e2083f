//! Bugs planted into the reference server. A `source` in `bugs.json` is the public fix that a bug is
//! modelled on; the expected rules and lines are model-labelled.

use serde_json::Value;

pub(crate) struct Bug {
    pub(crate) name: String,
    pub(crate) code: String,
    /// The rule to blame and a part of the line; none if the edit does no harm.
    pub(crate) blame: Option<(String, String)>,
}

pub(crate) fn all() -> Vec<Bug> {
    let bugs: Vec<Value> = serde_json::from_str(include_str!("bugs.json")).expect("it is JSON");
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let plant = |code: String, edit: &Value| {
        let (from, to) = text(&edit[0]).zip(text(&edit[1])).expect("an edit has two texts");
        assert!(code.contains(&from), "{from}");
        code.replacen(&from, &to, 1)
    };
    let read = |bug: &Value| Bug {
        name: text(&bug["name"]).expect("a name"),
        code: bug["edits"]
            .as_array()
            .expect("edits")
            .iter()
            .fold(sim_user_server::SERVER.into(), plant),
        blame: text(&bug["rule"]).zip(text(&bug["line"])),
    };
    bugs.iter().map(read).collect()
}
