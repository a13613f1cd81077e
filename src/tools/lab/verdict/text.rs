//! A report as text for a terminal.

use orrery_model::base::duration::{tenths, tenths_passed};
use orrery_model::base::json::{quoted, shortened};
use orrery_model::base::messages::{Locale, Message};

use super::report::{GroupReport, Problem, Report, Status};
use crate::keys;

impl Report {
    /// The headline, a paragraph for each group, and the notes.
    #[must_use]
    pub fn to_text(&self, locale: Locale) -> String {
        let mut text = self.headline.text_in(locale) + "\n";
        let mut add =
            |indent: &str, line: &Message| text.extend([indent, &line.text_in(locale), "\n"]);
        for exit in &self.problems {
            add("  ", &problem(exit));
        }
        // A group's doubts stand in its paragraph, and an undecided headline states the first reason.
        let group_doubts = self.group_doubts();
        let reasons = self.coverage.missing.iter().enumerate();
        for (index, reason) in reasons.skip(usize::from(self.status == Status::Unknown)) {
            if self.status != Status::Passed && !group_doubts.contains(&index) {
                add("  ", &unknown(reason));
            }
        }
        for group in &self.groups {
            let title = Message::new(keys::LAB_TEXT_GROUP)
                .with("group", quoted(&shortened(&group.group_id)));
            add("\n", &title.with("lag", group.lag));
            lines(group).for_each(|line| add("  ", &line));
        }
        for (index, note) in self.notes.iter().enumerate() {
            add(if index == 0 { "\n" } else { "" }, note);
        }
        text
    }
}

fn lines(group: &GroupReport) -> impl Iterator<Item = Message> {
    let fetched = group.fetched.zip(group.fetched_again).zip(group.skipped).map(
        |((count, again), skipped)| {
            let line = Message::new(keys::LAB_TEXT_FETCHED).with("count", count);
            line.with("again", again).with("skipped", skipped)
        },
    );
    let processed = group.processed_again.zip(group.lost);
    let figures = [
        fetched,
        processed.map(|(again, lost)| {
            Message::new(keys::LAB_TEXT_PROCESSED).with("again", again).with("lost", lost)
        }),
        (group.dropped > 0)
            .then(|| Message::new(keys::LAB_TEXT_DROPPED).with("count", group.dropped)),
        Some(Message::new(keys::LAB_TEXT_WAIT).with("seconds", tenths(group.longest_wait_ms))),
    ];
    let faults = group.faults.iter().map(|fault| {
        let line = match fault.recovery_ms {
            Some(ms) => Message::new(keys::LAB_TEXT_RECOVERED).with("seconds", tenths(ms)),
            None => Message::new(keys::LAB_TEXT_NOT_RECOVERED),
        };
        line.with("fault", quoted(&fault.fault)).with("at", tenths_passed(fault.at_ms))
    });
    let doubts = group.unknown.iter().filter(|_| group.status != Status::Failed).map(unknown);
    figures
        .into_iter()
        .flatten()
        .chain(faults)
        .chain(group.problems.iter().map(problem))
        .chain(doubts)
}

fn unknown(reason: &Message) -> Message {
    Message::new(keys::LAB_VERDICT_UNKNOWN).with("reason", vec![reason.clone()])
}

fn problem(problem: &Problem) -> Message {
    let key = if problem.fails { keys::LAB_TEXT_FAILS } else { keys::LAB_TEXT_ALLOWED };
    Message::new(key)
        .with("code", <&str>::from(problem.code))
        .with("reason", vec![problem.text.clone()])
}
