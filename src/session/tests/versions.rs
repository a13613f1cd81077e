//! A document has a release of kaas, and its risks and comparisons are those of that release.

use orrery_model::protocol::version::Version;

use crate::support::*;

fn in_version(session: &Session, version: Version) -> Session {
    let design = session.timed_design().in_version(version);
    session.redesign(design).unwrap().finish().unwrap()
}

fn exposed(session: &Session) -> usize {
    session.headline(None).unwrap().exposed.len()
}

#[test]
fn only_a_return_to_a_stale_broker_puts_offsets_at_risk_in_0_3_63() {
    let crashed = after(&example(), [kill("kaas-1")]);
    assert_eq!(exposed(&crashed), 4);
    let crashed = in_version(&crashed, Version::V0_3_63);
    assert_eq!(exposed(&crashed), 0);
    let back = after(&crashed, [Edit::Start("kaas-1".into())]);
    assert_eq!(exposed(&back), 0);
    assert_eq!(exposed(&after(&back, [kill("kaas-1")])), 4);
}

#[test]
fn a_version_is_no_change_of_the_design_and_is_saved() {
    let session = in_version(&example(), Version::V0_3_63);
    assert!(session.timed_design().is_kaas());
    let opened = open(&session.to_scenario("New").unwrap());
    assert_eq!(opened.design().version, Version::V0_3_63);
    let file = in_version(&opened, Version::V0_3_7)
        .to_scenario("Old")
        .unwrap();
    assert_eq!(open(&file).design().version, Version::V0_3_7);
}
