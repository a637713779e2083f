//! The task and the buttons below the picture of an operated figure. `web/element/task.js` gives them their behaviour.

use crate::options::escape;
use view_figure::TaskView;

/// The class of the element around them.
pub(crate) const TASK_CLASS: &str = "raft-task";
const STYLE: &str = include_str!("../../../web/styles/task.css");

/// A picture followed by its task, on one line. It has only inline elements, so that it can stand in a paragraph.
pub(crate) fn with_task(picture: &str, task: &TaskView, language: &str) -> String {
    let rules = STYLE.lines().map(str::trim).filter(|line| !line.starts_with("/*"));
    let picture = picture.replacen("</style>", &(rules.collect::<String>() + "</style>"), 1);

    let mut buttons = String::new();
    for button in &task.buttons {
        let state = if button.disabled { " aria-disabled=\"true\"" } else { "" };
        buttons += &format!("<button type=\"button\"{state}>{}</button>", escape(&button.label));
    }

    let goal = escape(&task.goal);
    let conclusion = escape(&task.conclusion);
    let again = escape(task.restart_label);
    format!(
        "{picture}<span class=\"{TASK_CLASS}\" slot=\"task\" role=\"group\" lang=\"{language}\" aria-label=\"{goal}\">\
         <span class=\"raft-lines\" data-goal=\"{goal}\"><span class=\"raft-says\" role=\"status\">{goal}</span> \
         <span class=\"raft-then\">{conclusion}</span></span><span class=\"raft-buttons\">{buttons}\
         <button type=\"button\" class=\"raft-again\" aria-label=\"{again}\">{again}</button></span></span>"
    )
}
