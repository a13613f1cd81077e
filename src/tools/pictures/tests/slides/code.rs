//! The labels of a step's log lines and commands.

use orrery_pictures::walkthrough::{CodeKind, code_blocks};
use orrery_scenario::walkthrough::Step;

use super::cases;

fn blocks(lines: &[&str]) -> Vec<(CodeKind, usize)> {
    let step = Step { code: lines.iter().map(ToString::to_string).collect(), ..Step::default() };
    let blocks = code_blocks(&step).into_iter();
    blocks.map(|block| (block.kind, block.lines.len())).collect()
}

#[test]
fn each_source_of_lines_has_a_block_of_its_own() {
    let lines = [
        "INFO [Consumer clientId=a, groupId=g] Request joining group due to: group is already rebalancing",
        "INFO [Consumer clientId=a, groupId=g] Revoke previously assigned partitions [orders-0]",
        "INFO Stabilized group g generation 2 with 2 members.",
        "",
        "The nightly export has started.",
        "$ kubectl logs kaas-0",
        "INFO Stabilized group g generation 3 with 2 members.",
        "$ ls",
        "$ ls \\",
        "  -l",
    ];
    let expected = [
        (CodeKind::ConsumerLog, 2),
        (CodeKind::BrokerLog, 2),
        (CodeKind::Log, 1),
        (CodeKind::Command, 1),
        (CodeKind::Output, 1),
        (CodeKind::Command, 3),
    ];
    assert_eq!(blocks(&lines), expected);
}

#[test]
fn a_lesson_says_of_each_log_line_whether_a_broker_or_a_consumer_writes_it() {
    let mut labelled = 0;
    let mut wrong = Vec::new();
    for (name, session) in cases::built_in() {
        for block in session.walkthrough().iter().flat_map(code_blocks) {
            for line in block.lines {
                let is_of_consumer = line.contains(" [Consumer ");
                let is_right = match block.kind {
                    CodeKind::ConsumerLog => is_of_consumer,
                    CodeKind::BrokerLog => !is_of_consumer,
                    CodeKind::Log => false,
                    CodeKind::Command | CodeKind::Output => continue,
                };
                labelled += 1;
                wrong.extend((!is_right).then(|| format!("{name}, {:?}: {line}", block.kind)));
            }
        }
    }
    assert!(labelled > 0 && wrong.is_empty(), "{wrong:#?}");
}
