//! Lays an answer out, for the command and for Markdown.

use orrery_model::base::doc::{Block, Fact, Style, apart};
use orrery_model::base::markdown;
use orrery_model::base::messages::{Locale, Message};

use super::{Answer, Harm, Layout, Step, Target, Tone, sections, then, variables};
use crate::keys;

/// Unless all is wanted, a step lists this many groups.
const GROUPS_MAX: usize = 50;

impl Tone {
    #[must_use]
    pub const fn style(self) -> Option<Style> {
        match self {
            Self::Error => Some(Style::Error),
            Self::Warning => Some(Style::Warning),
            Self::Neutral => None,
            Self::Ok => Some(Style::Ok),
        }
    }
}

impl Answer {
    /// All parts, with the conclusion as a heading of this level.
    #[must_use]
    pub fn markdown(&self, level: usize, locale: Locale) -> String {
        markdown::text(self.blocks(Layout::whole(locale), None), level)
    }

    /// `source` names the input.
    #[must_use]
    pub fn blocks(&self, layout: Layout, source: Option<&str>) -> Vec<Block> {
        self.blocks_around(Vec::new(), layout, source)
    }

    /// Like [`Self::blocks`], with a command's own table before the steps.
    #[must_use]
    pub fn blocks_around(
        &self,
        table: Vec<Block>,
        layout: Layout,
        source: Option<&str>,
    ) -> Vec<Block> {
        let say = |message: &Message, tone| {
            paragraph(message.text_in(layout.locale), tone, self.marks_code)
        };
        let (shown, hidden): (Vec<_>, Vec<_>) =
            self.steps.iter().cloned().partition(|step| layout.all || step.is_shown());
        let mut blocks = self.opening(layout, source);
        let (opening, mut costs) = (blocks.len(), self.cost_blocks(layout));
        blocks.extend(self.harm_blocks(layout));
        blocks.extend(table);
        if !self.costs.is_avoidable {
            blocks.append(&mut costs);
        }
        let has_facts = blocks.len() > opening;
        blocks.extend(step_blocks(&self.steps, &self.target, layout, self.marks_code));
        blocks.extend(apart(
            variables(&shown, &self.target).map(|legend| layout.line(legend, Style::Dim)),
        ));
        blocks.extend(costs);
        let limits = self.limits.iter().map(|limit| say(limit, Some(Style::Warning)));
        // Without anything in between, the limits continue the reason.
        blocks.extend(match (shown.is_empty(), has_facts) {
            (false, _) => layout.section(keys::ANSWER_LIMITS, limits),
            (true, true) => apart(limits),
            (true, false) => limits.collect(),
        });
        blocks.extend(apart(self.notes.iter().filter(|_| layout.all).map(|note| say(note, None))));
        blocks.extend(hidden.iter().map(|step| {
            layout.withheld(if step.is_deferred {
                keys::ANSWER_OTHER_REPAIRS
            } else {
                keys::ANSWER_ACCEPTANCE
            })
        }));
        blocks
    }

    /// The urgency and the conclusion.
    #[must_use]
    pub fn first_line(&self) -> Message {
        self.urgency.iter().fold(self.conclusion.clone(), |conclusion, urgency| {
            Message::new(keys::SUMMARY_URGENT)
                .with("urgency", vec![urgency.describe().1])
                .with("conclusion", vec![conclusion])
        })
    }

    fn opening(&self, layout: Layout, source: Option<&str>) -> Vec<Block> {
        let mut title = self.first_line();
        if let Some(source) = source {
            title =
                Message::new(keys::ANALYZE_TITLE).with("verdict", vec![title]).with("path", source);
        }
        let cause = self.cause().map(|cause| cause.text_in(layout.locale));
        let rest = cause
            .into_iter()
            .chain(self.leading_harm().map(Harm::codes))
            .reduce(|cause, codes| cause + " " + &codes);
        let mut blocks = vec![Block::title(layout.say(title), self.tone.style())];

        blocks.extend(rest.map(|rest| paragraph(rest, None, self.marks_code)));
        blocks.extend(self.release_note().map(|note| layout.line(note, Style::Dim)));
        blocks
    }

    fn harm_blocks(&self, layout: Layout) -> Vec<Block> {
        let mut blocks = Vec::new();
        for (heading, harms) in self.other_harms() {
            blocks.push(Block::heading(layout.say(heading), None));
            let rows = harms.iter().map(|harm| {
                let mut texts =
                    Vec::from_iter(harm.facts.iter().map(|fact| fact.text_in(layout.locale)));
                let last = texts.pop().map(|last| last + " ").unwrap_or_default();
                texts.push(last + &harm.codes());
                Fact { label: harm.label.text_in(layout.locale), texts, tone: harm.tone.style() }
            });
            blocks.push(Block::Facts { rows: rows.collect() });
        }
        blocks
    }

    fn cost_blocks(&self, layout: Layout) -> Vec<Block> {
        let (costs, text) = (&self.costs, |message: &Message| message.text_in(layout.locale));
        let mut columns = vec![String::new()];
        columns.extend(costs.columns.iter().map(|name| format!(">{}", text(name))));
        columns.extend(costs.columns.is_empty().then(|| ">".to_owned()));
        let rows = costs
            .rows
            .iter()
            .map(|row| [&row.label].into_iter().chain(row.texts()).map(text).collect());
        let caption = costs.caption().map(|caption| Block::line(text(caption), Style::Dim));
        apart(
            caption
                .into_iter()
                .chain((!costs.rows.is_empty()).then(|| Block::table(columns, rows))),
        )
    }
}

/// The steps under their headings.
#[must_use]
pub fn step_blocks(
    steps: &[Step],
    target: &Target,
    layout: Layout,
    marks_code: bool,
) -> Vec<Block> {
    let joined = |parts: &[Message]| Some(layout.say(parts.iter().cloned().reduce(then)?));
    let (mut blocks, mut heading) = (Vec::new(), String::new());
    for section in sections(steps) {
        let own = layout.say(section.heading);
        for (number, step) in
            section.steps.into_iter().filter(|(_, step)| layout.all || step.is_shown())
        {
            if heading != own {
                heading.clone_from(&own);
                blocks.push(Block::heading(own.clone(), None));
            }
            blocks.extend(
                joined(step.condition.as_slice()).map(|text| paragraph(text, None, marks_code)),
            );
            blocks.extend(
                joined(&step.warnings)
                    .map(|text| paragraph(text, Some(Style::Warning), marks_code)),
            );
            let listed = step.listed_groups();
            let groups = listed.iter().take(if layout.all { usize::MAX } else { GROUPS_MAX });
            let more = layout.omitted(listed.len() - groups.len());
            blocks.push(Block::Step {
                number,
                text: step.action.text_in(layout.locale),
                note: joined(&step.notes),
                groups: groups.map(|id| layout.named(&**id)).collect(),
                command: step
                    .command
                    .as_ref()
                    .map(|command| command.localized(target, layout.locale)),
                marks_code,
            });
            blocks.extend(more);
        }
    }
    blocks
}

const fn paragraph(text: String, tone: Option<Style>, marks_code: bool) -> Block {
    if marks_code { Block::Prose { text, tone } } else { Block::Line { text, tone } }
}
