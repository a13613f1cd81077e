//! The drills on kaas' real incidents: their evidence, and what each order of actions leads to.

use orrery_content::DrillAction::{self, *};
use orrery_content::{KaasCause, KaasDrill, runbook};
use orrery_input::log::{Program, Scanner, Store};
use orrery_measure::answer::Command;
use orrery_model::base::messages::Locale;
use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::golden;

fn drill(cause: KaasCause) -> KaasDrill {
    drills().find(|drill| drill.cause() == cause).unwrap()
}

fn drills() -> impl Iterator<Item = KaasDrill> {
    (1..=KaasDrill::COUNT).map(|seed| KaasDrill::new(seed).unwrap())
}

/// The actions that the product's own steps stand for.
fn advised(drill: &KaasDrill) -> Vec<DrillAction> {
    let steps = drill.diagnosis().unwrap().steps;
    let main = steps.iter().filter(|step| step.is_shown() && !step.is_alternative);
    main.filter_map(|step| {
        let action = step.action.text();
        let says = |words| action.contains(words);
        Some(match &step.command {
            Some(Command::Guarded(_)) => DeletePod,
            Some(Command::Recompute) => NewAssignment,
            _ if says("put that back") => PutFileBack,
            _ if says("Restore all offsets") => RestoreOffsets,
            _ if says("Kubernetes API") => RepairApi,
            _ if says("Stop the consumers") => StopConsumers,
            _ if says("start the consumers") => StartConsumers,
            _ => return None,
        })
    })
    .collect()
}

#[test]
fn the_steps_of_the_product_solve_each_drill_and_doing_nothing_solves_none() {
    for drill in drills() {
        let (cause, actions) = (drill.cause(), advised(&drill));
        let outcome = drill.attempt(&actions).unwrap();
        assert!(
            outcome.is_solved && outcome.skipped == 0,
            "{cause:?} {actions:?}: {}",
            outcome.verdict.text()
        );
        let file = scenario::parse(&outcome.scenario.to_string()).unwrap();
        assert_eq!(scenario::run(&file, None).outcome(), Outcome::Passed, "{cause:?}");
        assert!(!drill.attempt(&[]).unwrap().is_solved, "{cause:?}");
    }
}

#[test]
fn the_tempting_action_skips_records_or_does_not_help() {
    let cases: [(_, &[_], _, _); 8] = [
        (KaasCause::OffsetLost, &[StopConsumers, StartConsumers], false, "were skipped"),
        (KaasCause::OffsetLost, &[RestoreOffsets], false, "were skipped"),
        (
            KaasCause::OffsetLost,
            &[StopConsumers, PutFileBack, StartConsumers],
            false,
            "were skipped",
        ),
        (
            KaasCause::EntryNamesDeadBroker,
            &[StopConsumers, StartConsumers],
            false,
            "still cannot commit",
        ),
        (KaasCause::BrokerNotReady, &[NewAssignment], false, "still cannot commit"),
        (KaasCause::OffsetsFileRefused, &[DeletePod], false, "still cannot commit"),
        (
            KaasCause::OffsetsFileRefused,
            &[StopConsumers, RestoreOffsets, StartConsumers],
            false,
            "still cannot commit",
        ),
        (KaasCause::KaasNoCurrentController, &[DeletePod], false, "still keeps changing"),
    ];
    for (cause, actions, skips_more, verdict) in cases {
        let drill = drill(cause);
        let [tried, untouched] = [actions, &[]].map(|actions| drill.attempt(actions).unwrap());
        assert!(
            !tried.is_solved && tried.verdict.text().contains(verdict),
            "{cause:?} {actions:?}: {}",
            tried.verdict.text()
        );
        assert_eq!(tried.skipped > untouched.skipped, skips_more, "{cause:?} {actions:?}");
    }
}

#[test]
fn neither_a_damaged_file_nor_a_move_to_a_fresh_broker_skips_records() {
    for (cause, action) in
        [(KaasCause::OffsetsFileRefused, PutFileBack), (KaasCause::BrokerNotReady, DeletePod)]
    {
        let outcome = drill(cause).attempt(&[action]).unwrap();
        assert!(outcome.is_solved && outcome.skipped == 0, "{cause:?}");
    }
}

/// A link has the seed and the actions.
#[test]
fn each_seed_keeps_its_cause_and_its_solution_and_names_its_release() {
    let around = |action| vec![StopConsumers, action, StartConsumers];
    let linked = [
        (KaasCause::OffsetLost, around(RestoreOffsets)),
        (KaasCause::EntryNamesDeadBroker, around(NewAssignment)),
        (KaasCause::BrokerNotReady, around(DeletePod)),
        (KaasCause::OffsetsFileRefused, vec![PutFileBack, StartConsumers]),
        (KaasCause::KaasNoCurrentController, vec![RepairApi]),
    ];
    for (drill, (cause, actions)) in drills().zip(linked) {
        let outcome = drill.attempt(&actions).unwrap();
        assert_eq!((drill.cause(), outcome.is_solved), (cause, true));
        assert_eq!(outcome.scenario["version"], "0.3.68");
        assert!(drill.briefing().text().contains("on kaas 0.3.68."));
        let brokers = &drill.observations(Locale::English)[0];
        assert!(brokers.rows.iter().all(|row| row[3] == "0.3.68-preview"));
    }
}

#[test]
fn a_restore_repeats_the_records_since_the_snapshot() {
    let outcome = drill(KaasCause::OffsetLost)
        .attempt(&[StopConsumers, RestoreOffsets, StartConsumers])
        .unwrap();
    // Two partitions get 10 records a second. The snapshot is from 40 s, and the consumers stop at 130 s.
    assert!((1700..=2000).contains(&outcome.repeated), "{}", outcome.repeated);
}

#[test]
fn an_action_that_the_model_cannot_run_says_so() {
    let outcome = drill(KaasCause::KaasNoCurrentController).attempt(&[RepairApi]).unwrap();
    assert!(outcome.remarks[0].text().contains("cannot run that repair"));
}

#[test]
fn every_pair_of_actions_runs_without_a_rejected_step() {
    for drill in drills() {
        for (first, second) in DrillAction::ALL
            .iter()
            .flat_map(|one| DrillAction::ALL.iter().map(move |next| (*one, *next)))
        {
            let file =
                scenario::parse(&drill.attempt(&[first, second]).unwrap().scenario.to_string())
                    .unwrap();
            assert_eq!(
                scenario::run(&file, None).outcome(),
                Outcome::Passed,
                "{:?} {first:?} {second:?}",
                drill.cause()
            );
        }
    }
}

#[test]
fn the_product_finds_the_cause_in_the_evidence() {
    for drill in drills() {
        let answer = drill.diagnosis().unwrap();
        match drill.cause() {
            KaasCause::KaasNoCurrentController => {
                assert!(answer.conclusion.text().contains("keeps losing its Lease"))
            }
            cause => assert!(
                answer.harms[0].kinds.contains(&cause.id()),
                "{cause:?}: {}",
                answer.conclusion.text()
            ),
        }
    }
    for cause in KaasCause::ALL {
        assert_eq!(runbook(cause.id(), Locale::English)[0].id, cause.id());
    }
}

#[test]
fn no_evidence_has_the_words_of_a_cause_and_every_broker_line_is_one_of_kaas() {
    let mut all = String::new();
    for drill in drills() {
        let mut evidence = drill.briefing().text();
        for table in drill.observations(Locale::English) {
            evidence += &format!("\n{}: {}", table.title, table.columns.join(" | "));
            for row in &table.rows {
                evidence += &format!("\n  {}", row.join(" | "));
                if table.id == "broker-log" {
                    let (mut scanner, mut store) = (Scanner::new(0), Store::default());
                    scanner.push(row[2].as_bytes(), &mut store);
                    scanner.finish(&mut store);
                    let program = store.events().next().map(|(event, _)| event.program);
                    assert_eq!(program, Some(Program::Kaas), "{}", row[2]);
                }
            }
        }
        for word in ["frozen", "erased", "damaged", "losing", "pinned to"] {
            assert!(!evidence.contains(word), "{word}");
        }
        all += &format!("{evidence}\n\n");
    }
    golden("snapshots/kaas-drills.txt", &all);
}

#[test]
fn an_action_that_recovers_nothing_or_takes_a_risk_says_so() {
    for (cause, actions, remark) in [
        (
            KaasCause::OffsetLost,
            &[StopConsumers, PutFileBack, StartConsumers][..],
            "recovers nothing",
        ),
        (KaasCause::BrokerNotReady, &[NewAssignment], "does not help"),
        (KaasCause::EntryNamesDeadBroker, &[NewAssignment], "can then rewind or erase offsets"),
        (KaasCause::BrokerNotReady, &[DeletePod], "stale cache"),
        (KaasCause::OffsetsFileRefused, &[StopConsumers, RestoreOffsets], "cannot read"),
    ] {
        let remarks = drill(cause).attempt(actions).unwrap().remarks;
        assert!(remarks[0].text().contains(remark), "{cause:?}");
    }
}
