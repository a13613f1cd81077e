//! The advice and the confirmation fit the variant of a cause that the lines show.

use orrery_diagnose::incident::Detail;

use super::diagnose;

#[test]
fn only_the_context_of_another_kind_of_member_shows_a_group_without_records() {
    let detail = |context: &str| {
        let line = format!("09:00:00 WARN [main] {context} consumer poll timeout has expired.");
        diagnose(&[line]).diagnoses[0].facts.detail
    };
    let registry = "[Schema registry clientId=c, groupId=g]";
    assert_eq!(detail(registry), Some(Detail::NoRecords));
    for context in [
        "[Consumer instanceId=i, clientId=c, groupId=g]",
        "[Consumer clientId=c, groupId=g]",
        "[Worker clientId=c, groupId=g]",
    ] {
        // A paste or a log service may have cut off any part of its start.
        for cut in 0..context.len() {
            let rest = format!("...{}", &context[cut..]);
            assert_eq!(detail(&rest), None, "{rest}");
        }
    }
}
