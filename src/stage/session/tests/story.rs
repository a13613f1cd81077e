//! The list of what happened, and the answer that stands while an action plays.

use orrery_testing::random::every_seed;

use crate::sequences::{frames, sessions};
use crate::support::*;

fn titles(session: &Session) -> Vec<String> {
    let lines = session.story().lines;
    let line =
        |line: &orrery_session::StoryLine| "-".repeat(line.depth.into()) + &line.title.text();
    lines.iter().map(line).collect()
}

#[test]
fn only_the_current_action_opens_into_its_phases() {
    let session = after(&example(), [Edit::AddBroker(None), kill("kaas-1")]);
    let all = titles(&session);
    assert_eq!(all[..3], ["Add kaas-3", "Kill kaas-1", "-The controller notices the change"]);
    assert_eq!(session.story().current, Some(all.len() - 1));
    assert_eq!(titles(&example()), [""; 0]);
}

#[test]
fn a_rolling_restart_opens_one_broker_at_a_time() {
    let mut session = after(&example(), [Edit::RollingRestart]);
    let closed =
        ["Rolling restart of 3 brokers", "-Restart kaas-2", "-Restart kaas-1", "-Restart kaas-0"];
    assert_eq!(titles(&session), closed[..1]);
    session.seek_position(session.story().lines[0].target);
    session.play();
    assert_eq!(titles(&session), closed);
    session.seek_position(session.story().lines[2].target);
    assert_eq!(
        titles(&session)[1..4],
        ["-Restart kaas-2", "-Shut down kaas-1", "--The controller notices the change"]
    );
    assert_eq!(session.story().current, Some(2));
}

#[test]
fn a_long_run_lists_the_actions_around_the_current_one() {
    let mut session = after(&example(), (0..80).map(|_| Edit::Wait(1_000)));
    assert_eq!(titles(&session)[0], "49 earlier actions");
    session.seek_time(0);
    assert_eq!(titles(&session).last().unwrap(), "19 later actions");
}

#[test]
fn in_every_phase_the_answer_is_the_same_and_each_phase_leads_to_its_own_line() {
    let mut phases = 0;
    every_seed(6, |seed, _| {
        for (name, mut session) in sessions(seed) {
            session.pause();
            let answers = frames(&session)
                .map(|(_, frame)| (frame.actions_answered(), frame.answered().headline(None)));
            let answers = Vec::from_iter(answers);
            for pair in answers.windows(2).filter(|pair| pair[0].0 == pair[1].0) {
                assert_eq!(pair[0].1, pair[1].1, "{name}");
            }
            for line in session.story().lines.iter().filter(|line| line.caption.is_some()) {
                let mut selected = session.clone();
                selected.seek_position(line.target);
                let story = selected.story();
                let current = &story.lines[story.current.unwrap()];
                assert_eq!(current.title.text(), line.title.text(), "{name}");
                phases += 1;
            }
        }
    });
    assert!(phases > 0);
}

#[test]
fn a_rolling_restart_cannot_start_inside_another() {
    let mut session = after(&example(), [Edit::RollingRestart]);
    assert!(session.edit(&Edit::RollingRestart).is_ok());
    session.seek_time(22_000);
    let error = session.edit(&Edit::RollingRestart).unwrap_err();
    assert!(error.0.text().contains("overlap"), "{error:?}");
}

#[test]
fn the_restart_of_the_only_broker_is_not_explained_by_moves() {
    let one = shown(&Session::with_brokers(1).unwrap(), Systems::Both);
    let session = after(&one, [add_groups("a", NewGroups::Consumers(1)), Edit::RollingRestart]);
    let reason = session.headline(None).unwrap().answer.reason.unwrap().text();
    assert!(reason.ends_with("while no broker runs."), "{reason}");
}
