//! Every comparison starts at rest, ends when its variant has settled, and calls the same thing the same.

use orrery_measure::answer::{Answer, Metric, Worse, value};
use orrery_measure::experiment::rest::has_committed;
use orrery_model::sim::complete;
use orrery_session::{Job, TimedDesign, Variation};
use orrery_testing::random::{Random, every_seed};

use crate::support::*;

fn ranking(session: &Session, variations: &[Variation]) -> Answer {
    complete(session.ranking("billing", variations, async |job| job.and_then(Job::finish)))
        .unwrap()
        .answer
}

fn of_both(session: &Session) -> Answer {
    after(&shown(session, Systems::Both), []).headline(None).unwrap().answer
}

fn numbers(answer: &Answer, metric: Metric) -> Vec<[u64; 2]> {
    let mut rows = answer.costs.rows.iter().chain(&answer.costs.hidden_rows);
    let values = rows.find(|row| row.metric == metric).unwrap().values.iter();
    values.map(|own| [own.number, own.up_to.or(own.number)].map(Option::unwrap)).collect()
}

fn two_groups() -> Session {
    after(&Session::empty().unwrap(), [add_groups("billing search", NewGroups::Consumers(2))])
}

fn action(random: &mut Random) -> Edit {
    match random.below(4) {
        0 => consumer("billing-1", Command::Crash),
        1 => consumer("billing-1", Command::Stop { leaves: None }),
        2 => add_consumers("billing", 1),
        _ => Edit::RestartConsumer { id: "billing-2".into(), settings: None },
    }
}

/// What happens before the action, and does not concern billing.
fn prelude(random: &mut Random) -> Edit {
    match random.below(3) {
        0 => add_consumers("search", 1),
        1 => consumer("search-1", Command::Crash),
        _ => Edit::Wait(30_000 + random.below(60_000)),
    }
}

#[test]
fn a_protocol_is_not_charged_with_the_start_of_its_group() {
    let crashed =
        after(&shown(&example(), Systems::Kafka), [consumer("billing-1", Command::Crash)]);
    let slow = crashed.with_takeover("billing", 1_000).unwrap().finish().unwrap();
    let answer = ranking(&slow, &slow.protocol_variations(Some("billing")));
    assert!(answer.conclusion.text().starts_with("No protocol is clearly best"));
    // Its 3 partitions wait for the session timeout, a heartbeat and their takeover.
    let [_, most] = numbers(&answer, Metric::Unconsumed)[2];
    assert!((3 * 45..=3 * (45 + 5 + 3)).contains(&most), "{most}");
}

#[test]
fn the_first_action_finds_both_systems_at_rest() {
    let answer = of_both(&after(&example(), [consumer("billing-1", Command::Crash)]));
    assert_eq!(answer.worse, Some(Worse::Neither));
    assert_eq!(numbers(&answer, Metric::Skipped), [[0; 2]; 2]);
}

#[test]
fn an_action_before_the_first_commit_keeps_its_time_and_does_not_rank_the_records() {
    let crashed = after(&example(), [consumer("billing-1", Command::Crash)]);
    let index = crashed.actions().len() - 1;
    let mut early = after(&crashed, [Edit::MoveAction { index, at: 10_000 }]);
    early.seek_action(usize::MAX);
    let stored = open(&early.to_scenario("Early").unwrap());
    assert_eq!(stored.actions().last().unwrap().at, 10_000);
    let answer = of_both(&stored);
    assert!(numbers(&answer, Metric::Skipped)[1][0] > 0);
    assert_eq!(answer.worse, Some(Worse::Neither));
    assert!(answer.limits.iter().any(|limit| limit.key.id == "outcome-not-committed"));
}

#[test]
fn a_design_that_only_spreads_the_groups_differs() {
    let session = after(&example(), [rule("fallback", "by-id"), kill("kaas-1")]);
    let kaas = session.under(TimedDesign::default()).unwrap().finish().unwrap();
    let answer = session.contrast(&kaas, ["Design", "kaas"].map(value::name)).answer;
    assert_eq!(numbers(&answer, Metric::BusiestAfterwards), [[5; 2], [7; 2]]);
    assert!(answer.conclusion.text().ends_with("5 groups on the busiest broker instead of 7"));
}

#[test]
fn an_unrelated_earlier_action_or_a_later_start_changes_no_ranking() {
    let start = shown(&two_groups(), Systems::Kafka);
    every_seed(8, |seed, _| {
        let random = &mut Random::new(seed);
        let (edit, earlier) = (action(random), prelude(random));
        let [plain, later] = [after(&start, [edit.clone()]), after(&start, [earlier, edit])];
        let variations = match seed % 2 {
            0 => plain.protocol_variations(Some("billing")),
            _ => plain.membership_variations(Some("billing")),
        };
        let [one, other] = [&plain, &later].map(|session| ranking(session, &variations));
        assert_eq!(numbers(&one, Metric::Unconsumed), numbers(&other, Metric::Unconsumed));
        assert_eq!(one.conclusion, other.conclusion);
        assert_eq!(of_both(&plain).worse, of_both(&later).worse);
    });
}

#[test]
fn the_worse_system_in_a_failover_does_not_depend_on_its_time() {
    every_seed(12, |seed, _| {
        let random = &mut Random::new(seed);
        let broker = random.one_of(&["kaas-0", "kaas-1", "kaas-2"]);
        let edit = if seed % 2 == 0 { kill(broker) } else { Edit::Stop(broker.into()) };
        let later = after(&example(), [prelude(random), edit.clone()]);
        assert_eq!(of_both(&after(&example(), [edit])).worse, of_both(&later).worse);
    });
}

#[test]
fn a_variant_compared_with_itself_is_the_same() {
    let start = two_groups();
    every_seed(6, |seed, _| {
        let random = &mut Random::new(seed);
        let session =
            after(&start, [action(random), kill(random.one_of(&["kaas-0", "kaas-1", "kaas-2"]))]);
        let own = random.one_of(&session.protocol_variations(Some("billing")));
        assert_eq!(ranking(&session, &[own, own]).worse, Some(Worse::Neither));
        let again = session.under(session.timed_design()).unwrap().finish().unwrap();
        assert_eq!(
            session.contrast(&again, ["One", "Other"].map(value::name)).answer.worse,
            Some(Worse::Neither)
        );
    });
}

#[test]
fn a_slide_does_not_charge_a_protocol_with_the_start_of_its_group() {
    let crashed = after(&example(), [consumer("billing-1", Command::Crash)]);
    assert_eq!(crashed.total_stretch(), crashed.stretch());
}

#[test]
fn the_phase_of_a_commit_is_no_difference_between_two_runs() {
    let crashed = |wait_ms| {
        let crash = consumer("billing-1", Command::Crash);
        after(&example(), [Edit::Wait(wait_ms), crash])
    };
    let answer =
        crashed(41_000).contrast(&crashed(42_500), ["One", "Other"].map(value::name)).answer;
    let [one, other] = numbers(&answer, Metric::Repeated).try_into().unwrap();
    assert_ne!(one, other);
    assert_eq!(answer.worse, Some(Worse::Neither));
}

#[test]
fn a_group_has_not_committed_before_its_first_commit_interval() {
    let session = after(&example(), [Edit::Wait(30_000)]);
    let playback = session.primary().playback();
    let at = |ms| has_committed(&playback.state_at(playback.frames_by(ms)));
    assert_eq!([4_000, 30_000].map(at), [false, true]);
}

#[test]
fn a_group_in_the_middle_of_a_move_has_committed() {
    let crashed = after(&example(), [kill("kaas-1")]);
    let playback = crashed.primary().playback();
    let first = crashed.actions().last().unwrap().at;
    let states = (0..playback.len()).map(|frame| playback.state_at(frame));
    let moving = Vec::from_iter(
        states.filter(|state| state.now() > first).map(|state| has_committed(&state)),
    );
    assert!(!moving.is_empty() && !moving.contains(&false), "{moving:?}");
}
