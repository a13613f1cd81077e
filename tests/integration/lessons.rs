//! The lessons that diagnoses link.

use orrery_diagnose::incident::Cause;
use orrery_diagnose::{Inputs, Options};
use orrery_scenario::Flavor;

#[test]
fn a_cause_links_an_existing_lesson_unless_none_fits() {
    let mut inputs = Inputs::default();
    inputs.add("log", b"consumer poll timeout has expired.");
    let mut found = inputs.investigate(Options::default()).causes.remove(0);
    for flavor in [Flavor::Kafka, Flavor::Kaas] {
        let mut unlinked = Vec::new();
        for cause in Cause::ALL {
            (found.diagnosis.cause, found.diagnosis.facts.flavor) = (*cause, Some(flavor));
            match found.lesson() {
                Some(name) => assert!(orrery_content::lessons().iter().any(|one| one.name == name)),
                None => unlinked.push(cause.id()),
            }
        }
        unlinked.sort_unstable();
        assert_eq!(
            unlinked,
            [
                "assignor-failed",
                "broker-unreachable",
                "commit-too-large",
                "missing-codec",
                "multi-threaded-access",
                "not-authorized",
                "producer-fenced",
                "protocol-mismatch",
                "record-skipped",
                "topic-missing",
                "unstable-offsets"
            ]
        );
    }
}
