//! What a screen shows beside the answer of `diff`: the values to draw, and the rest in a few lines.

mod pair;
mod panels;

use std::sync::Arc;

use orrery_measure::answer::{Answer, Diagnosed, GateStatus, Harm, Stage, Tone, Urgency, counted};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;
use orrery_model::kaas::movement::Move;

use super::{Compared, OffsetDiff, Restore};
use crate::detectors::changes::Regressions;
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::overview::Blockage;
use crate::problem::{Detail, Problem, Standing};

pub use self::pair::{Copies, Pair};
pub use self::panels::{Cell, Measure, Panel, Row, State};

const PANELS_MAX: usize = 2;

pub struct Overview {
    pub answer: Answer,
    pub times: [Message; 2],
    pub is_order_known: bool,
    /// Whether the interval of two tables, or the time of the second volume, could change the result.
    pub needs_time: bool,
    pub panels: Vec<Panel>,
    /// The partitions that have lost their leader since the first snapshot.
    pub blockages: Vec<Blockage>,
    /// The number of further panels that would show a problem.
    pub omitted_panels: usize,
    /// The groups and brokers that have a new problem.
    pub diagnosed: Diagnosed,
    pub statements: Vec<Statement>,
    pub offsets: OffsetDiff,
    pub moves: Arc<[Move]>,
    pub restore: Restore,
    /// What the user may accept for a pass. It is empty while more evidence can show a harm.
    pub culprits: Vec<Subject>,
    may_continue: bool,
}

/// One line, and the sentences that it stands for.
pub struct Statement {
    pub tone: Tone,
    pub title: Message,
    pub items: Vec<Message>,
}

impl Overview {
    /// `compared` has the condition `worse`. `now` is the time that the user gave for the second volume.
    #[must_use]
    pub fn of(compared: &Compared, copies: Pair<'_>, now: Option<WallTime>) -> Option<Self> {
        let [old, new] = copies.extras;
        let (situation, judgement, offsets, restore, moves) = match compared {
            Compared::Volumes(own) => {
                let moved = own.diff.without_created_and_deleted().1.into_iter();
                let moves = moved.filter_map(|id| own.diff.move_of(id)).collect();
                (
                    own.situation(),
                    &own.judgement,
                    own.offsets.clone().unwrap_or_default(),
                    &own.restore,
                    moves,
                )
            }
            Compared::Tables(own) => (
                own.situation(),
                &own.judgement,
                own.offsets.clone(),
                &own.restore,
                own.changes.moved.clone(),
            ),
        };
        let judgement = judgement.as_ref()?;
        let (status, worse) = (judgement.gate.status, judgement.worse.as_ref()?);
        let mut answer = situation.compose();
        let is_order_known = copies.is_reversed().is_some();
        let needs_time = match copies.copies {
            Copies::Volumes(_) => new.time.or(now).is_none() && status == GateStatus::Passed,
            Copies::Tables(_) => worse
                .open()
                .any(|problem| matches!(problem.detail, Detail::Lag { needs_interval: true, .. })),
        };
        let is_sure =
            is_order_known && !needs_time && worse.with(Standing::Changed).next().is_none();

        answer.urgency = Some(match status {
            GateStatus::Failed => Urgency::StopRollout,
            GateStatus::Passed if worse.is_too_early => Urgency::Wait,
            GateStatus::Passed if is_sure => Urgency::ContinueRollout,
            _ => Urgency::Check,
        });

        let source = panels::Source { copies: copies.copies, worse, offsets: &offsets, restore };
        let mut measures = source.measures().into_iter();
        let panels = measures.by_ref().filter_map(|one| source.panel(one));
        let drawn = Vec::from_iter(panels.take(PANELS_MAX));
        let mut statements = statements(worse, &offsets, &answer.harms);
        let brokers = source.panel(Measure::Brokers);
        let mut blockages = Vec::new();
        if let Copies::Tables([before, after]) = copies.copies {
            let (before, after) = (Replicas::of(before, old), Replicas::of(after, new));
            let offline = before.partitions.iter().filter(|one| one.row.leader.is_none());
            let known = offline.map(|one| one.place()).into_set();
            blockages = Blockage::leaderless(&after, |one| !known.contains(&one.place()));
            statements.extend(brokers.map(|_| {
                running(after.running.len(), after.brokers.union(&before.brokers).count())
            }));
        } else if let Some(Panel { rows, .. }) = brokers {
            let alive = rows.iter().filter(|row| row.after.state == State::Alive);
            statements.push(running(alive.count(), rows.len()));
        }
        Some(Self {
            diagnosed: diagnosed(worse, situation.worst(), &answer),
            answer,
            times: copies.times(now),
            is_order_known,
            needs_time,
            omitted_panels: measures.len(),
            panels: drawn,
            blockages,
            statements,
            offsets,
            moves: moves.into(),
            restore: restore.clone(),
            culprits: if status == GateStatus::Failed || situation.problems.is_empty() {
                judgement.culprits.clone()
            } else {
                Vec::new()
            },
            may_continue: status == GateStatus::Passed && !worse.is_too_early,
        })
    }

    /// The answer in place of a plan's, unless the gate has passed.
    #[must_use]
    pub fn hold(&self) -> Option<Answer> {
        (!self.may_continue).then(|| Answer {
            urgency: self.answer.urgency,
            reason: self.answer.reason.clone(),
            harms: self.answer.harms.clone(),
            lead: self.answer.lead,
            ..Answer::new(self.answer.tone, self.answer.conclusion.clone())
        })
    }
}

fn diagnosed(worse: &Regressions, worst: Option<&Problem>, answer: &Answer) -> Diagnosed {
    let mut all = Diagnosed::default();
    for (rank, problem) in worst.into_iter().chain(worse.open()).enumerate() {
        let subjects = problem.subjects();
        let named = |field| subjects.iter().filter_map(move |one| one.get(field));
        if rank == 0 {
            all.named = named(Field::Group).next().map(str::to_owned);
        }
        let mut harms = answer.harms.iter();
        let own = harms.find(|harm| harm.kinds.contains(&problem.kind.name));
        let Some(harm) = own.or(answer.harms.first().filter(|_| rank == 0)) else {
            continue;
        };
        for (field, marked) in [(Field::Group, &mut all.groups), (Field::Broker, &mut all.brokers)]
        {
            for id in named(field) {
                (marked.entry(id.to_owned())).or_insert_with(|| (harm.tone, harm.label.clone()));
            }
        }
    }
    all
}

/// The problems that the answer does not tell, and the offsets that are unharmed.
fn statements(worse: &Regressions, offsets: &OffsetDiff, harms: &[Harm]) -> Vec<Statement> {
    let has_failed = worse.with(Standing::Worse).next().is_some();
    let is_doubt_told = !has_failed && !worse.lacks_input();
    let mut all = Vec::new();
    for (status, is_told, tone, key) in [
        (Standing::Worse, true, Tone::Error, keys::COPIES_WORSE),
        (Standing::Unknown, is_doubt_told, Tone::Warning, keys::COPIES_UNKNOWN),
        (Standing::Changed, false, Tone::Neutral, keys::COPIES_CHANGED),
        (Standing::Known, false, Tone::Neutral, keys::COPIES_KNOWN),
    ] {
        let untold =
            worse.with(status).skip(is_told.into()).filter(|one| one.kind.stage != Stage::Offsets);
        let items = untold.map(|one| one.message.clone());
        // No sentence is shown twice.
        let is_listed = |text: &Message| harms.iter().any(|harm| harm.facts.contains(text));
        let items = Vec::from_iter(items.filter(|text| !is_listed(text)));
        all.extend(counted(key, items.len()).map(|title| Statement { tone, title, items }));
    }
    // After a loss, a higher offset may follow a skip.
    let tone = if offsets.lost.is_empty() { Tone::Ok } else { Tone::Neutral };
    let items = Vec::new();
    let kept = counted(keys::COPIES_KEPT, offsets.kept);
    all.extend(kept.map(|title| Statement { tone, title, items }));
    all
}

fn running(count: usize, total: usize) -> Statement {
    let title = Message::new(keys::COPIES_RUNNING).with("count", u64_of(count));
    Statement {
        tone: if count < total { Tone::Warning } else { Tone::Ok },
        title: title.with("total", u64_of(total)),
        items: Vec::new(),
    }
}
