//! Leadership is handed over on request (thesis §3.10).

use crate::common::{both, does, on};
use raft::Rule;
use sim::{
    ActionError, ClientAction, Command, DiskAction, DiskState, LinkAction, LinkSelector, Outcome,
    Refusal, Script, ServerAction, Settings, Target, Time, Timeline,
};

fn timeline() -> Timeline {
    let mut timeline =
        Timeline::new(Script { settings: Settings::default(), seed: 7, actions: vec![] });
    timeline.seek(Time::ms(600));
    timeline
}

#[test]
fn the_leader_brings_the_target_up_to_date_and_has_it_campaign_at_once() {
    let mut timeline = timeline();
    let (leader, target) = both(&timeline);
    let term = timeline.world().server(leader).map(|server| server.node().current_term());
    does(&mut timeline, ServerAction::Transfer(target));
    // Much sooner than an election timeout.
    on(&mut timeline, 100);
    assert_eq!(timeline.world().leader(), Some(target));
    let new = timeline.world().server(target).map(|server| server.node().current_term());
    assert_eq!(new, term.map(|term| term.next()));
    assert_eq!(timeline.world().fired(Rule::TimesOutNow), 1);
    assert!(timeline.world().violations().is_empty());
}

/// "The prior leader stops accepting new client requests", and takes them again once it gave up.
#[test]
fn a_target_that_cannot_take_over_is_given_up_after_an_election_timeout() {
    let mut timeline = timeline();
    let (leader, target) = both(&timeline);
    does(&mut timeline, LinkAction::Cut(LinkSelector::around(target)));
    // The target lacks an entry by now.
    let put = |value: &str| {
        let command = Command::Put { key: "x".into(), value: value.into() };
        ClientAction::from_operation(Target::Server(leader), command)
    };
    does(&mut timeline, put("1"));
    on(&mut timeline, 100);
    does(&mut timeline, ServerAction::Transfer(target));
    let again = timeline.act(ServerAction::Transfer(target));
    assert_eq!(again, Err(ActionError::Refused(Refusal::AlreadyTransferring(leader))));
    does(&mut timeline, put("2"));
    let refused = &timeline.world().record().consequences.completed[0].1;
    assert!(matches!(refused, Outcome::Failed { .. }), "{refused:?}");
    on(&mut timeline, 400);
    assert_eq!(timeline.world().fired(Rule::AbortsTransfer), 1);
    assert_eq!(timeline.world().leader(), Some(leader));
    does(&mut timeline, put("3"));
    on(&mut timeline, 100);
    let last = timeline.world().completed_from(0).last().map(|request| request.status.clone());
    assert!(format!("{last:?}").contains("Acknowledged"), "{last:?}");
}

#[test]
fn who_leads_already_or_is_down_is_not_handed_the_lead() {
    let mut timeline = timeline();
    let (leader, target) = both(&timeline);
    let refused = |timeline: &mut Timeline, id| timeline.act(ServerAction::Transfer(id));
    assert_eq!(
        refused(&mut timeline, leader),
        Err(ActionError::Refused(Refusal::AlreadyLeader(leader)))
    );
    does(&mut timeline, DiskAction::SetState(target, DiskState::Slow));
    does(&mut timeline, ServerAction::Crash(target));
    assert_eq!(refused(&mut timeline, target), Err(ActionError::Refused(Refusal::Down(target))));
    does(&mut timeline, ServerAction::Pause(leader));
    does(&mut timeline, ServerAction::Restart(target));
    assert_eq!(refused(&mut timeline, target), Err(ActionError::Refused(Refusal::Frozen(leader))));
}
