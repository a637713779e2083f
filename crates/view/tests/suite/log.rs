//! The page while it shows the log of another cluster.

use crate::support::{WithRun, open_any};
use sim::Property;
use view::msg::Msg;
use view::tools::ImportMsg;
use view::{Lab, Page};

fn open_log(text: &str) -> Lab {
    let mut lab = open_any("");
    lab.dispatch(Msg::Import(ImportMsg::Open("lab.log".to_owned(), text.into())));
    lab
}

/// A property that was violated needs more room than one that holds.
#[test]
fn violated_properties_are_named_and_the_row_stays_short() {
    let text = "{'t':1,'node':1,'role':'leader','term':1,'vote':1,'log':[1],'commit':1}\n\
        {'t':2,'node':2,'role':'leader','term':1,'vote':2,'log':[1],'commit':1}\n\
        {'t':3,'node':2,'role':'leader','term':1,'vote':1,'log':[1,1]}\n\
        {'t':4,'node':3,'role':'leader','term':2,'log':[1,1]}";
    let badges = Page::of(&open_log(text), false).run().logs.panel.badges.clone();
    let violation_count = badges.named.iter().filter(|badge| badge.violation.is_some()).count();
    assert_eq!((badges.named.len(), violation_count), (5, 2), "{badges:?}");
    assert!(badges.others.contains(&Property::StateMachineSafety));
}
