//! The proposed rules of placement, beside what kaas 44f5471 did when it was patched with them.

use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;
use orrery_scenario::Interpreter;

const GROUPS: usize = 3_000;

/// The coordinators of many groups without a pin, on these brokers after some steps.
fn coordinators(design: Rules, brokers: &str, steps: &[&str]) -> Vec<String> {
    let mut live = Interpreter::new(&format!(r#"{{"brokers": {brokers}}}"#)).unwrap();
    for step in steps {
        live.apply(step).unwrap();
    }
    let assignment = live.kaas().unwrap().file_view().unwrap().assignment();
    let view = View::new(assignment.clone(), &design);
    let coordinator = |index| view.coordinator(&format!("group-{index}")).unwrap().to_owned();
    (0..GROUPS).map(coordinator).collect()
}

fn on_three(design: Rules, steps: &[&str]) -> Vec<String> {
    coordinators(design, r#"["kaas-0", "kaas-1", "kaas-2"]"#, steps)
}

fn percent(count: usize) -> usize {
    100 * count / GROUPS
}

/// The moves of groups that were not on kaas-1.
fn other_moves(before: &[String], after: &[String]) -> usize {
    let pairs = before.iter().zip(after);
    pairs.filter(|(from, to)| *from != "kaas-1" && from != to).count()
}

fn designs() -> [Rules; 3] {
    let only = |rule, variant| Rules::only(rule, variant).unwrap();
    [Rules::default(), only("fallback", "by-id"), only("placement", "rendezvous")]
}

#[test]
fn groups_of_a_dead_broker_spread_only_with_a_changed_rule() {
    let death = [r#"{"cluster": "kill", "broker": "kaas-1"}"#, r#"{"cluster": "recompute"}"#];
    for (design, expected) in designs().into_iter().zip([63..70, 47..53, 47..53]) {
        let [before, after] = [&[][..], &death].map(|steps| on_three(design, steps));
        let on_last = percent(after.iter().filter(|id| *id == "kaas-2").count());
        assert!(expected.contains(&on_last), "{design:?}: {on_last}");
        assert_eq!(other_moves(&before, &after), 0);
    }
}

#[test]
fn unlisted_pod_moves_the_groups_of_others_except_with_rendezvous() {
    let [kaas, by_id, rendezvous] = designs().map(|design| {
        let after = coordinators(design, r#"["kaas-0", "kaas-2"]"#, &[]);
        other_moves(&on_three(design, &[]), &after)
    });
    assert!(kaas > 0);
    assert_eq!((by_id, rendezvous), (kaas, 0));
}

#[test]
fn fourth_broker_takes_a_quarter_with_rendezvous_and_moves_three_quarters_in_kaas() {
    for (design, expected) in designs().into_iter().zip([72..78, 72..78, 22..28]) {
        let after = coordinators(design, r#"["kaas-0", "kaas-1", "kaas-2", "kaas-3"]"#, &[]);
        let before = on_three(design, &[]);
        let moved = percent(before.iter().zip(&after).filter(|(from, to)| from != to).count());
        assert!(expected.contains(&moved), "{design:?}: {moved}");
    }
}

#[test]
fn broker_with_rendezvous_disagrees_with_kaas_on_two_thirds() {
    let [kaas, _, rendezvous] = designs().map(|design| on_three(design, &[]));
    let disputed = kaas.iter().zip(&rendezvous).filter(|(old, new)| old != new);
    assert!((63..70).contains(&percent(disputed.count())));
}
