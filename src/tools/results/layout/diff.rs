//! The document of a comparison.

use orrery_analysis::difference::{GroupTrend, OffsetChange, ProblemReport};
use orrery_analysis::problem::Standing;
use orrery_analysis::registry::{OFFSET_LOST, OFFSET_RESET};
use orrery_measure::answer::{Answer, Layout, count};
use orrery_model::base::cast::u64_of;
use orrery_model::base::doc::{Block, Doc, Style, apart};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::movement::Move;

use crate::diff::Step;
use crate::keys;

/// What a comparison shows after its answer.
pub struct Details {
    pub pair: [usize; 2],
    /// Those that are lost, and those that moved back.
    pub offsets: [List<OffsetChange>; 2],
    pub problems: Option<Vec<ProblemReport>>,
    pub changes: Vec<ProblemReport>,
    /// `None` for volumes, which show no lag.
    pub groups: Option<List<GroupTrend>>,
    pub steps: Vec<Step>,
    /// The groups that only one of the two snapshots has.
    pub only: [List<String>; 2],
    pub are_partial: [bool; 2],
}

/// Unless all is wanted, a table has this many offsets.
const OFFSETS_MAX: usize = 10;

impl Details {
    /// The lists are in the order of their importance. A short document has only the first, or all that got worse.
    pub fn document(&self, answer: &Answer, layout: Layout, names: &[String]) -> Doc {
        let [open, known, changes] = self.unsaid(answer, layout).map(|texts| layout.items(&texts));
        let [lost, reset] = self.offsets.each_ref().map(|changes| offset_table(changes, layout));
        let mut lists =
            vec![layout.section(keys::DIFF_LOST, lost), layout.section(keys::DIFF_RESET, reset)];
        lists.retain(|blocks| !blocks.is_empty());
        // The moves are what a series is given for.
        let is_series = self.steps.len() > 1;
        let mut moves = self.moves(layout, names);
        lists.extend(
            is_series.then(|| std::mem::take(&mut moves)).filter(|blocks| !blocks.is_empty()),
        );
        let shown = match (layout.has_sections(), self.problems.is_some() || is_series) {
            (true, _) => usize::MAX,
            (false, true) => lists.len(),
            (false, false) => 1,
        };
        lists.extend([
            layout.section(
                keys::KAFKA_LAG,
                self.groups.iter().flat_map(|groups| lag_table(groups, layout)),
            ),
            moves,
            layout.section(keys::DIFF_OTHER_PROBLEMS, open),
            layout.section(keys::DIFF_CHANGES, changes),
            layout.section(keys::DIFF_KNOWN, known),
        ]);
        lists.extend(self.only_headings().into_iter().zip(&self.only).map(|(key, ids)| {
            let names = layout.items(&ids.map(move |id| layout.named(&*id)));
            layout.section(Message::new(key).with("count", u64_of(ids.len())), names)
        }));
        lists.retain(|blocks| !blocks.is_empty());

        let mut blocks = answer.blocks(Layout { all: layout.has_sections(), ..layout }, None);
        let compared = between(self.pair, names)
            .filter(|_| is_series || layout.has_sections())
            .map(|paths| Message::new(keys::DIFF_COMPARED).with("paths", paths));
        blocks.extend(apart(compared.map(|text| layout.line(text, Style::Dim))));
        for (index, list) in lists.into_iter().enumerate() {
            match list.first() {
                Some(Block::Heading { text, .. }) if index >= shown => {
                    blocks.push(Block::Withheld { topic: text.clone() })
                }
                _ => blocks.extend(list),
            }
        }
        Box::new(blocks.into_iter())
    }

    /// What neither the answer nor a table of offsets has: the problems that stop the gate, the old ones, and the changes.
    fn unsaid(&self, answer: &Answer, layout: Layout) -> [List<String>; 3] {
        let text = |message: &Message| message.text_in(layout.locale);
        let harms = answer.harms.iter();
        let said = Vec::from_iter(
            answer.reason.iter().chain(harms.flat_map(|harm| &harm.facts)).map(text),
        );
        let limits = Vec::from_iter(answer.limits.iter().map(text));
        let (mut open, mut known) = (Vec::new(), Vec::new());
        for problem in self
            .problems
            .iter()
            .flatten()
            .filter(|one| ![OFFSET_LOST.name, OFFSET_RESET.name].contains(&one.code))
        {
            let own = text(&problem.text);
            if !said.iter().any(|said| own.starts_with(said))
                && !limits.iter().any(|limit| limit.starts_with(&own))
            {
                if problem.status == Standing::Known { &mut known } else { &mut open }.push(own);
            }
        }
        let changes = self.changes.iter().map(|one| text(&one.text));
        [
            open.into(),
            known.into(),
            changes.filter(|own| !limits.iter().any(|limit| limit.ends_with(own))).collect(),
        ]
    }

    /// In a series, each pair of neighbours has its own table.
    fn moves(&self, layout: Layout, names: &[String]) -> Vec<Block> {
        let table = |step: &Step| {
            layout.table(move_columns(layout), &step.shown.map(move |one| move_row(&one, layout)))
        };
        if let [only] = &*self.steps {
            return layout.section(keys::DIFF_COORDINATORS, table(only));
        }
        let sections = self.steps.iter().enumerate().flat_map(|(index, step)| {
            let paths = between([index, index + 1], names)
                .unwrap_or_else(|| format!("{} → {}", index + 1, index + 2));
            let heading = match step.assignment.clone() {
                Some((version, time)) => Message::new(keys::DIFF_MOVES_UNDER)
                    .with("version", version.to_string())
                    .with("time", time),
                None => Message::new(keys::DIFF_MOVES_BETWEEN),
            };
            layout.section(heading.with("paths", paths), table(step))
        });
        sections.collect()
    }

    const fn only_headings(&self) -> [Key; 2] {
        match (&self.groups, self.are_partial) {
            (Some(_), _) => [keys::DIFF_TABLES_BEFORE, keys::DIFF_TABLES_AFTER],
            (None, [before, after]) => [
                if after { keys::DIFF_UNKNOWN_AFTER } else { keys::DIFF_ONLY_BEFORE },
                if before { keys::DIFF_UNKNOWN_BEFORE } else { keys::DIFF_ONLY_AFTER },
            ],
        }
    }
}

fn between([old, new]: [usize; 2], names: &[String]) -> Option<String> {
    Some(format!("{} → {}", names.get(old)?, names.get(new)?))
}

pub fn move_columns(layout: Layout) -> Vec<String> {
    layout.columns(
        &[keys::COLUMN_GROUP, keys::COLUMN_FROM, keys::COLUMN_TO, keys::COLUMN_REASON],
        &[],
    )
}

pub fn move_row(moved: &Move, layout: Layout) -> Vec<String> {
    let names = [Some(&*moved.group_id), moved.from.as_deref(), moved.to.as_deref()]
        .map(|id| layout.named(id));
    names.into_iter().chain([moved.reason.text_in(layout.locale)]).collect()
}

/// An offset has no separators, so that it can be pasted into a command.
fn offset_table(changes: &List<OffsetChange>, layout: Layout) -> Vec<Block> {
    let rows = changes.map(move |own| {
        let after = own.after.map_or_else(|| "-".to_owned(), |offset| offset.to_string());
        vec![
            layout.named(&*own.group_id),
            layout.named(&*own.topic),
            own.partition.to_string(),
            own.before.to_string(),
            after,
        ]
    });
    let numbers = [keys::COLUMN_PARTITION, keys::COLUMN_BEFORE, keys::COLUMN_AFTER];
    layout.short_table(
        layout.columns(&[keys::COLUMN_GROUP, keys::COLUMN_TOPIC], &numbers),
        &rows,
        OFFSETS_MAX,
    )
}

fn lag_table(groups: &List<GroupTrend>, layout: Layout) -> Vec<Block> {
    let rows = groups.map(move |own| {
        let trend =
            layout.say(Message::new(keys::DIFF_TREND).with("trend", <&str>::from(own.trend)));
        vec![
            layout.named(&*own.group_id),
            trend,
            count(own.lag_before),
            count(own.lag_after),
            count(own.consumed),
            count(own.produced),
        ]
    });
    let numbers = [
        keys::COLUMN_LAG_BEFORE,
        keys::COLUMN_LAG_AFTER,
        keys::COLUMN_CONSUMED,
        keys::COLUMN_PRODUCED,
    ];
    layout.table(layout.columns(&[keys::COLUMN_GROUP, keys::COLUMN_TREND], &numbers), &rows)
}
