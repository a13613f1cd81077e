//! The figures' commits, positions and lag are those of the simulation.

use orrery_measure::ownership::{Ownership, Records, Workload};
use orrery_model::protocol::event::EventKind;
use orrery_session::view::inspect;

use crate::support::*;

fn history(session: &Session, group: &str) -> Ownership {
    Ownership::of(session.primary().playback(), group)
}

fn records(session: &Session, group: &str) -> Vec<Records> {
    let history = history(session, group);
    history.rows.iter().map(|row| history.records(row, session.now()).unwrap()).collect()
}

fn crash() -> Edit {
    Edit::Consumer { id: "billing-1".into(), command: Command::Crash.into() }
}

#[test]
fn the_committed_offsets_of_the_records_are_the_coordinators() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        for edit in [kill("kaas-1"), crash(), add_consumers("billing", 2), Edit::Wait(7_000)] {
            let session = after(&shown(&example(), systems), [edit.clone()]);
            let group = session.primary().simulation().cluster().resident_group("billing").unwrap();
            let stored = Vec::from_iter(
                group.offsets().iter().map(|commit| commit.offset.map(|offset| offset as u64)),
            );
            let records = records(&session, "billing");
            assert_eq!(
                Vec::from_iter(
                    records.iter().map(|records| records.committed).filter(Option::is_some)
                ),
                stored,
                "{systems:?} {edit:?}"
            );
            assert!(
                records.iter().all(|records| records.end == session.now() / 100),
                "{systems:?} {edit:?}"
            );
        }
    }
}

/// The Java consumer's `onJoinPrepare` commits whenever auto-commit is on.
#[test]
fn an_orderly_rebalance_commits_first_and_repeats_nothing() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let session = after(&shown(&example(), systems), [add_consumers("billing", 1)]);
        let events = session.primary().recent_events();
        let first = |is: fn(&EventKind) -> bool| {
            events
                .iter()
                .position(|event| event.group.as_deref() == Some("billing") && is(&event.what))
                .unwrap()
        };
        assert!(
            first(|what| matches!(what, EventKind::OffsetsStored { .. }))
                < first(|what| matches!(what, EventKind::PartitionsGivenUp { .. }))
        );
        assert!(
            records(&session, "billing")
                .iter()
                .all(|records| records.repeated().is_empty() && records.skipped().is_empty())
        );
    }
}

#[test]
fn a_crash_repeats_the_records_since_the_last_commit() {
    let session = after(&example(), [crash(), Edit::Wait(5_000)]);
    let repeated = Vec::from_iter(records(&session, "billing").iter().flat_map(Records::repeated));
    assert_eq!(repeated, [380..400, 380..400, 380..400]);
}

#[test]
fn a_workload_is_an_edit_that_is_stored_and_undone() {
    let workload = Workload { produced: 2, processed: 5 };
    let session = after(&example(), [Edit::SetWorkload(workload)]);
    let restored =
        Session::restore(session.to_record(), Default::default()).unwrap().finish().unwrap();
    assert_eq!([session.workload(), restored.workload()], [Some(workload); 2]);
    assert_eq!(records(&restored, "billing")[0].end, 20);
    assert_eq!(undone(&session).workload(), Some(Workload::default()));
}

#[test]
fn a_run_without_commits_says_that_they_are_assumed() {
    let stored = open(
        r#"{"scenario": 1, "name": "a", "title": "A", "flavor": "kaas", "clock": "auto", "topics": {"t": 1},
        "steps": [{"client": "start", "id": "c", "group": "billing"}]}"#,
    );
    let source =
        |session: &Session| history(session, "billing").lag_source(Workload::default()).text();
    assert!(stored.workload().is_none() && source(&stored).contains("assumed"));
    assert!(source(&example()).starts_with("Simulated commits"));
    let has_no_offsets =
        |session| outcome(&after(session, [kill("kaas-1")])).effects.has_no_offsets;
    assert_eq!([has_no_offsets(&stored), has_no_offsets(&example())], [true, false]);
    assert_eq!(
        inspect::last_file_use(after(&stored, [kill("kaas-1")]).primary().events(), "billing"),
        None
    );
}
