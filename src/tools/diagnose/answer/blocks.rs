//! Lays a diagnosis out, for the command and for Markdown.

use orrery_measure::answer::{Answer, Layout};
use orrery_model::base::doc::{Block, Style, apart, as_section};
use orrery_model::base::list::List;
use orrery_model::base::markdown;
use orrery_model::base::messages::{Locale, Message, grouped};

use crate::{DiagnosedCause, Investigation, Line, Remark, keys};

/// Unless all is wanted, a cause quotes this many lines, and a line this many characters.
const LINES_MAX: usize = 3;
const QUOTE_CHARS_MAX: usize = 320;

/// The length of `09:14:02.117`.
const TIME_OF_DAY: usize = 12;

impl Investigation {
    /// The answers with their masked lines, for a ticket. It has no replay, which can take seconds.
    #[must_use]
    pub fn markdown(&self, locale: Locale) -> String {
        markdown::text(self.blocks(Layout::whole(locale)), 1)
    }

    /// The answer and the lines that show its first cause. Only with all parts does each further cause have its own answer.
    #[must_use]
    pub fn blocks(&self, layout: Layout) -> Vec<Block> {
        let layout = Layout { all: layout.has_sections(), ..layout };
        let mut blocks =
            if self.causes.is_empty() { self.answer().blocks(layout, None) } else { Vec::new() };
        for (rank, found) in
            self.causes.iter().enumerate().take(if layout.all { usize::MAX } else { 1 })
        {
            let mut answer = if rank == 0 { self.answer() } else { found.answer() };
            let replay = layout.all.then(|| found.replay_at(rank));
            answer.notes.extend(replay.as_ref().and_then(|replay| replay.as_ref().err()).cloned());
            let mut own = found.blocks(&answer, layout);
            own.extend(
                replay
                    .into_iter()
                    .flatten()
                    .flat_map(|replay| as_section(replay.answer().blocks(layout, None))),
            );
            blocks.extend(if rank == 0 { own } else { as_section(own) });
        }
        blocks.extend(
            (self.causes.len() > 1 && !layout.all).then(|| layout.withheld(keys::DIAGNOSE_OTHERS)),
        );
        for section in self.sections().into_iter().filter(|one| layout.all || !one.is_detail) {
            let texts = List::from_iter(
                section.remarks.iter().map(|one| remark(one, section.explains, layout)),
            );
            blocks.extend(layout.section(section.title, layout.items(&texts)));
        }
        if layout.all {
            blocks.extend(layout.section(keys::DIAGNOSE_TIMELINE, self.timeline_table(layout)));
        }
        blocks
    }

    fn timeline_table(&self, layout: Layout) -> Vec<Block> {
        let names = [
            keys::COLUMN_LOGGED,
            keys::COLUMN_GROUP,
            keys::COLUMN_ROLE,
            keys::COLUMN_SOURCE,
            keys::COLUMN_LOG_MESSAGE,
        ];
        let rows = self.timeline.iter().map(|entry| {
            vec![
                entry.line.time.clone().unwrap_or_else(|| "-".to_owned()),
                Layout { all: false, ..layout }.named(entry.group_id.as_deref()),
                layout.say(entry.role.message()),
                place(&entry.line),
                text(&entry.line, layout).to_owned() + &times(entry.count),
            ]
        });
        layout.table(layout.columns(&names, &[]), &rows.collect())
    }
}

impl DiagnosedCause {
    fn blocks(&self, answer: &Answer, layout: Layout) -> Vec<Block> {
        let found = &self.diagnosis;
        let field =
            |key, value: String| layout.line(Message::new(key).with("value", value), Style::Dim);
        let member = found.member.as_deref().filter(|id| !id.is_empty());
        let mut details = Vec::from_iter(
            member.map(|id| field(keys::DIAGNOSE_MEMBER, Layout { all: true, ..layout }.named(id))),
        );
        details.extend(found.coordinator.clone().map(|id| field(keys::DIAGNOSE_COORDINATOR, id)));
        for (label, lines, limit) in [
            (
                Message::new(keys::DIAGNOSE_EVIDENCE).with("count", found.occurrences),
                &found.evidence,
                LINES_MAX,
            ),
            (keys::DIAGNOSE_CONSEQUENCES.into(), &found.consequences, 0),
        ] {
            let mut shown = Vec::from_iter(lines);
            if !layout.all {
                shown.dedup_by_key(|line| &line.text);
                shown.truncate(limit);
            }
            if !shown.is_empty() {
                details.extend([
                    layout.line(label, Style::Dim),
                    Block::items(shown.into_iter().map(|line| quote(line, layout))),
                ]);
            }
        }
        [answer.blocks(layout, None), apart(details)].concat()
    }
}

fn remark(remark: &Remark, explains: bool, layout: Layout) -> String {
    let group = remark.group_id.as_deref().map(|id| layout.named(id) + ": ").unwrap_or_default();
    let explanation = if explains {
        format!("{group}{} ", remark.text.text_in(layout.locale))
    } else {
        String::new()
    };
    let repeats = match &remark.span {
        None => times(remark.count),
        Some(span) => {
            let is_one_day = day_and_time(&span[0]).0 == day_and_time(&span[1]).0;
            let mut ends = Vec::from(span.each_ref().map(|time| {
                let time = if is_one_day { day_and_time(time).1 } else { time };
                time.rsplit_once('.').map_or(time, |(seconds, _)| seconds)
            }));
            ends.dedup();
            format!(" (×{}, {})", grouped(remark.count), ends.join("–"))
        }
    };
    format!("{explanation}{}{repeats}", quote(&remark.example, layout))
}

fn day_and_time(time: &str) -> (&str, &str) {
    time.split_at_checked(time.len().saturating_sub(TIME_OF_DAY)).unwrap_or(("", time))
}

fn times(count: u64) -> String {
    if count > 1 { format!(" (×{})", grouped(count)) } else { String::new() }
}

fn place(line: &Line) -> String {
    format!("{}:{}", line.file, line.line)
}

/// A report may be shared, so it has none of the words of an application's line.
fn text(line: &Line, layout: Layout) -> &str {
    if layout.is_report { &line.shared_text } else { &line.text }
}

fn quote(line: &Line, layout: Layout) -> String {
    let mut text = text(line, layout).to_owned();
    if let Some((end, _)) = text.char_indices().nth(QUOTE_CHARS_MAX).filter(|_| !layout.all) {
        text.replace_range(end.., "…");
    }
    let time = line.time.as_deref().map(|time| day_and_time(time).1).unwrap_or_default();
    let mut parts = vec![place(line), time.to_owned(), text];
    parts.retain(|part| !part.is_empty());
    parts.join("  ")
}
