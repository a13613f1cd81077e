//! The placeholders that make a step draw a picture of a design review, and the slides of a review.

use std::sync::Arc;

use orrery_model::base::messages::{Locale, Message};
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_review::{Comparison, Line, Picture, Population, Shares};
use orrery_scenario::walkthrough::{Step, Text};
use orrery_session::{Session, VERSION};
use orrery_verify::matrix::{Matrix, conclusion};
use orrery_verify::offsets::situation::{Column, Outcome, Situation, Table};
use orrery_verify::search::Subject;
use orrery_verify::sequence::design_name;

use super::slides::{as_caption, plain};
use super::{caption, costs};
use crate::keys;

/// `{repairs}`, `{repairs chosen}`, `{situation NAME}`, `{situation NAME RULE=VARIANT}`, `{situation NAME version=VERSION}` or `{shares POPULATION}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Placeholder {
    /// The table of all repairs, or of kaas and the session's design alone.
    Repairs {
        has_all: bool,
    },
    /// Without a design of its own, it has that of the session.
    Situation(Situation, Option<Other>),
    Shares(Population),
}

/// A column of the table beside the session's design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Other {
    /// The session's release with the changes of these rules.
    Changed(Rules),
    Release(Version),
}

impl Placeholder {
    /// `inner` is the text between the braces.
    pub(super) fn parse(inner: &str) -> Option<Self> {
        Some(match Vec::from_iter(inner.split(' ')).as_slice() {
            ["repairs"] => Self::Repairs { has_all: true },
            ["repairs", "chosen"] => Self::Repairs { has_all: false },
            ["situation", name] => Self::Situation(name.parse().ok()?, None),
            ["situation", name, change] => {
                let (rule, variant) = change.split_once('=')?;
                let other = match rule {
                    VERSION => Other::Release(variant.parse().ok()?),
                    _ => Other::Changed(Rules::only(rule, variant)?),
                };
                Self::Situation(name.parse().ok()?, Some(other))
            }
            ["shares", population] => Self::Shares(population.parse().ok()?),
            _ => return None,
        })
    }

    /// The first one in a text, and the text between its braces.
    pub(super) fn find(text: &str) -> Option<(Self, &str)> {
        caption::placeholders(text).find_map(|inner| Some((Self::parse(inner)?, inner)))
    }

    pub(super) fn of(step: &Step) -> Option<Self> {
        let texts = [Locale::English, Locale::Chinese].map(|locale| step.text.get(locale));
        texts.into_iter().find_map(Self::find).map(|(own, _)| own)
    }

    /// `None` if the session's cluster has no groups to share out.
    pub(super) fn picture(self, session: &Session) -> Option<Picture> {
        match self {
            Self::Repairs { has_all } => {
                let table = Table::of(session.design()).ok()?;
                Some(Picture::Repairs(Arc::new(if has_all { table } else { table.compared() })))
            }
            Self::Situation(situation, other) => {
                let own = session.design();
                let design = match other {
                    None => own,
                    Some(Other::Changed(rules)) => Rules { version: own.version, ..rules },
                    Some(Other::Release(version)) => Rules::of(version),
                };
                let column = Column::of(design).ok()?.beside(own.released());
                Picture::of_outcome(column.outcome(situation)?)
            }
            Self::Shares(population) => {
                Some(Picture::Shares(Shares::of(session, population).ok()??))
            }
        }
    }
}

/// The slides of a review: its verdict with the table, the selected order of events, and the shares if they are given.
/// With shares, those come first.
#[must_use]
pub fn review_slides(
    comparison: &Comparison,
    selected: &Outcome,
    shares: Option<Population>,
    has_all_repairs: bool,
) -> Vec<Step> {
    let repairs = || if has_all_repairs { "repairs" } else { "repairs chosen" }.to_owned();
    let slide = |title: &Message, paragraphs: &[Message], placeholder: String| {
        let mut step = Step {
            title: plain(title),
            text: Text::translated(|locale| as_caption(paragraphs, locale)),
            ..Step::default()
        };
        costs::append(&mut step, &format!("{{{placeholder}}}"));
        step
    };
    let conclusion = comparison.conclusion.as_ref().unwrap_or(&comparison.scope);
    let [of_offsets, of_placement] = comparison.lines.each_ref().map(|lines| {
        let lines = lines.iter().filter_map(Line::whole);
        Vec::from_iter(comparison.lead().into_iter().chain(lines))
    });
    let mut slides = match shares {
        None => vec![slide(conclusion, &of_offsets, repairs())],
        Some(population) => vec![
            slide(conclusion, &of_placement, format!("shares {}", <&str>::from(population))),
            slide(&comparison.offsets_verdict, &[], repairs()),
        ],
    };
    let is_chosen = comparison.table.columns.get(comparison.table.chosen).map(|own| own.design)
        == Some(selected.design);
    // Every other column has at most one change.
    let change = match selected.design.version {
        other if other != comparison.version => (VERSION, other.as_str()),
        _ => (selected.design.changes().next()).unwrap_or(("offsetsLoad", "on-join")),
    };
    let change = if is_chosen { String::new() } else { format!(" {}={}", change.0, change.1) };
    let key = match selected.is_dropped {
        true => keys::SLIDE_DROPPED,
        false => keys::SLIDE_SITUATION,
    };
    let title = Message::new(key)
        .with("design", vec![design_name(selected.design)])
        .with("outcome", vec![selected.word()])
        .with("clause", vec![selected.situation.clause()]);
    let condition = selected
        .condition_of_loss()
        .map(|own| Message::new(keys::SLIDE_CONDITION).with("condition", vec![own]));
    let placeholder = format!("situation {}{change}", <&str>::from(selected.situation));
    slides.push(slide(&title, condition.as_slice(), placeholder));
    slides
}

/// A slide for each table of Verify, with its picture. `None` until kaas and the chosen design have been searched.
///
/// The faulty variants have too many columns for a slide, so it compares only those two.
#[must_use]
pub fn guarantee_slides(matrices: &[Matrix]) -> Option<Vec<(Step, Picture)>> {
    let title = plain(&conclusion(matrices)?);
    let slide = |matrix: &Matrix| {
        let summary = matrix.summary();
        let step = Step {
            title: title.clone(),
            text: Text::translated(|locale| as_caption(summary.as_slice(), locale)),
            ..Step::default()
        };
        let shown = match matrix.subject {
            Subject::Offsets => matrix.clone(),
            Subject::Ownership => matrix.compared(),
        };
        (step, Picture::Guarantees(shown))
    };
    Some(matrices.iter().map(slide).collect())
}
