//! What happens to stored offsets in five situations, under kaas and under each repair.
//!
//! A situation is one guarantee, with the usual orders of events that break it. Playing them takes no search.
//! tests/situations.rs checks that they lose offsets exactly where the search finds a loss.

use std::cmp::Ordering;

use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_scenario::RunError;

use super::event::{BROKERS, Event, Sender};
use super::play::{Order, Player, drops_own, last_loss};
use super::{Guarantee, Names};
use crate::keys;
use crate::sequence::{Sequence, chosen_name, design_name};

/// The release on which the repairs were tried.
const PATCHED: Version = Version::V0_3_7;
/// That release and its four repairs. The numbers are the failovers of patched real brokers that lost offsets, and all of them.
const REPAIRS: [(&str, &str, [u32; 2]); 5] = [
    ("offsetsLoad", "on-join", [5, 5]),
    ("offsetsLoad", "if-uncached", [4, 5]),
    ("offsetsLoad", "after-move", [0, 5]),
    ("offsetsLoad", "always", [0, 3]),
    ("commitCheck", "member", [5, 5]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Situation {
    FirstCommit,
    Return,
    BothAccept,
    Transaction,
    MovedTransaction,
}

/// What a loss needs beyond its situation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Condition {
    Assign,
    /// A broker loads an assignment late.
    Lag,
}

/// How easily a situation loses offsets, the least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Kept,
    /// Only a transaction's new offsets are lost.
    Dropped,
    OnCondition,
    Ordinarily,
}

/// What a design does about a situation in which it or kaas loses offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Change {
    Repaired,
    Narrowed,
    Same,
    Worse,
}

impl Change {
    /// `None` if both keep the offsets.
    #[must_use]
    pub fn of([kaas, own]: [Severity; 2]) -> Option<Self> {
        Some(match own.cmp(&kaas) {
            Ordering::Equal if own == Severity::Kept => return None,
            Ordering::Less if own == Severity::Kept => Self::Repaired,
            Ordering::Less => Self::Narrowed,
            Ordering::Equal => Self::Same,
            Ordering::Greater => Self::Worse,
        })
    }

    #[must_use]
    pub fn word(self) -> Message {
        Message::new(keys::SITUATION_CHANGE).with("change", <&str>::from(self))
    }
}

/// One situation under one design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub situation: Situation,
    pub design: Rules,
    /// The design that its figure shows beside it.
    baseline: Rules,
    pub loss: Option<Loss>,
    /// Whether no stored offset is lost, but those of the transaction never reach the file.
    pub is_dropped: bool,
    /// Any one of them suffices. It is empty if an ordinary order loses the offsets.
    conditions: Vec<Condition>,
    /// The most ordinary order that has this outcome.
    order: Order,
}

/// All situations under one design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    pub design: Rules,
    /// In the order of [`Situation::ALL`].
    pub outcomes: Vec<Outcome>,
}

/// A column for each of [`Table::designs`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub columns: Vec<Column>,
    /// The index of the chosen design.
    pub chosen: usize,
}

impl Situation {
    pub const ALL: [Self; 5] = [
        Self::FirstCommit,
        Self::Return,
        Self::BothAccept,
        Self::Transaction,
        Self::MovedTransaction,
    ];

    #[must_use]
    pub const fn guarantee(self) -> Guarantee {
        match self {
            Self::FirstCommit => Guarantee::ColdCommit,
            Self::Return => Guarantee::StaleCommit,
            Self::BothAccept => Guarantee::LateCommit,
            Self::Transaction => Guarantee::EndTxn,
            Self::MovedTransaction => Guarantee::MovedTransaction,
        }
    }

    /// The situation of the guarantee with this id.
    #[must_use]
    pub fn of(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|own| own.guarantee().id() == id)
    }

    /// The words that follow "if".
    #[must_use]
    pub fn clause(self) -> Message {
        Message::new(keys::SITUATION_CLAUSE).with("situation", <&str>::from(self))
    }

    #[must_use]
    pub fn title(self) -> Message {
        Message::new(keys::SITUATION_TITLE).with("clause", vec![self.clause()])
    }

    /// The label of its row where no heading precedes it.
    #[must_use]
    pub fn question(self) -> Message {
        Message::new(keys::SITUATION_QUESTION).with("clause", vec![self.clause()])
    }

    /// The first commit or the return, with moves of any cause. Under one faulty rule, only a pin gives the group a new coordinator.
    fn by_pins(self, by: &Sender) -> Vec<Event> {
        use Event::{Commit, Join, Pin, Read};
        let [home, other] = BROKERS;
        let first = |by| Commit { broker: other, partition: 0, offset: 40, by };
        let mut events = vec![Pin(other), Read(other), Read(home)];
        match self {
            Self::Return => events.extend([
                Join(other),
                first(Sender::Member("".into())),
                Pin(home),
                Read(home),
                Read(other),
                Commit { broker: home, partition: 1, offset: 50, by: by.clone() },
            ]),
            _ => events.push(first(by.clone())),
        }
        events
    }

    /// The figure of a loss after the moves in `names`. `None` if the design loses nothing in this situation.
    ///
    /// # Errors
    /// As [`Outcome::sequence`].
    pub fn loss_after(self, design: Rules, names: &Names) -> Result<Option<Sequence>, RunError> {
        let (player, [home, _]) = (Player::new(design)?, BROKERS);
        for by in [Sender::Member("".into()), Sender::Assigned] {
            let order = Order { events: self.by_pins(&by), home };
            if last_loss(&player.play(&order)?).is_some() {
                return order.beside(design.released(), design, names).map(Some);
            }
        }
        Ok(None)
    }

    /// The most ordinary one comes first.
    fn orders(self) -> Vec<(Option<Condition>, Vec<Event>)> {
        use Event::{EndTxn, Join, Pin, Read, Restart};
        let [home, other] = BROKERS;
        let kill = |broker| Event::Kill { broker, is_controller: false };
        let commit = |broker, partition, offset, by: &Sender| Event::Commit {
            broker,
            partition,
            offset,
            by: by.clone(),
        };
        let stage = |broker| Event::Stage { broker, offset: 40 };
        let (member, assigned) = (&Sender::Member("".into()), &Sender::Assigned);
        let (ordinary, assign, lag) = (None, Some(Condition::Assign), Some(Condition::Lag));
        let failover = [kill(home), Read(other)];
        let pinned = [Pin(other), Read(other), Join(other)];
        match self {
            Self::FirstCommit => {
                let first = |away: &[Event], by| [away, &[commit(other, 0, 40, by)]].concat();
                vec![
                    (ordinary, first(&failover, member)),
                    (ordinary, self.by_pins(member)),
                    (assign, first(&failover, assigned)),
                ]
            }
            Self::Return => {
                let again = |back: &[Event], by| {
                    let at_home = [Join(home), commit(home, 0, 40, member)];
                    [
                        &failover[..],
                        &[Join(other)],
                        back,
                        &at_home,
                        &failover,
                        &[commit(other, 1, 50, by)],
                    ]
                    .concat()
                };
                let by_pins = |by| self.by_pins(by);
                let late = [Pin(home), commit(home, 0, 40, member), commit(other, 1, 50, member)];
                vec![
                    (ordinary, again(&[Restart(home), Read(other)], member)),
                    (ordinary, by_pins(member)),
                    (assign, again(&[Restart(home), Read(other)], assigned)),
                    (assign, by_pins(assigned)),
                    (lag, again(&[Restart(home)], member)),
                    (lag, [&pinned[..], &late].concat()),
                ]
            }
            Self::BothAccept => {
                let both = [commit(home, 0, 40, member), commit(other, 1, 50, member)];
                vec![(ordinary, [&pinned[..], &both].concat())]
            }
            Self::Transaction => {
                let ended = |away: &[Event]| [away, &[stage(other), EndTxn(other)]].concat();
                let after_pin = [kill(home), Pin(other), Read(other)];
                // A release that stages offsets in the file writes its cache before the transaction ends.
                let away = [Pin(other), Read(other), Read(home), Join(other)];
                let back = [Pin(home), Read(home), Read(other), stage(home)];
                vec![
                    (ordinary, ended(&failover)),
                    (ordinary, ended(&after_pin)),
                    (ordinary, [&away[..], &[commit(other, 1, 50, member)], &back].concat()),
                    (lag, [&pinned[..], &[commit(home, 1, 50, member), stage(other)]].concat()),
                ]
            }
            Self::MovedTransaction => {
                vec![(
                    ordinary,
                    vec![stage(home), Pin(other), Read(home), Read(other), EndTxn(home)],
                )]
            }
        }
    }

    fn outcome(self, design: Rules, player: &Player) -> Result<Outcome, RunError> {
        let [home, _] = BROKERS;
        let (mut first, mut lost, mut conditions) = (None, None, Vec::new());
        let mut is_dropped = false;
        for (condition, events) in self.orders() {
            let order = Order { events, home };
            first.get_or_insert_with(|| order.clone());
            let moments = player.play(&order)?;
            let Some((_, loss)) = last_loss(&moments) else {
                let is_staged = matches!(order.events.last(), Some(Event::Stage { .. }));
                is_dropped |= !is_staged && drops_own(&moments);
                continue;
            };
            lost.get_or_insert((loss, order));
            match condition {
                Some(condition) => conditions.push(condition),
                None => break,
            }
        }
        conditions.dedup();
        let (loss, order) = lost.unzip();
        Ok(Outcome {
            situation: self,
            design,
            baseline: design.released(),
            loss,
            is_dropped: is_dropped && loss.is_none(),
            conditions,
            order: order.or(first).unwrap_or(Order { events: Vec::new(), home }),
        })
    }
}

impl Outcome {
    #[must_use]
    pub const fn severity(&self) -> Severity {
        match self.loss {
            None if self.is_dropped => Severity::Dropped,
            None => Severity::Kept,
            Some(_) if self.conditions.is_empty() => Severity::Ordinarily,
            Some(_) => Severity::OnCondition,
        }
    }

    /// "kept", "dropped", "erased" or "rewound".
    #[must_use]
    pub fn code(&self) -> &'static str {
        let otherwise = if self.is_dropped { "dropped" } else { "kept" };
        self.loss.map_or(otherwise, Into::into)
    }

    #[must_use]
    pub fn word(&self) -> Message {
        Message::new(keys::SITUATION_OUTCOME).with("outcome", self.code())
    }

    /// What the loss needs, unless an ordinary order of events has it. For dropped offsets, which ones they are.
    #[must_use]
    pub fn condition(&self) -> Option<Message> {
        let condition = match self.conditions.as_slice() {
            [] if self.is_dropped => "dropped",
            [] => return None,
            [Condition::Assign] => "assign",
            [Condition::Lag] => "lag",
            _ => "either",
        };
        Some(Message::new(keys::SITUATION_CONDITION).with("condition", condition))
    }

    /// The same, only if stored offsets are lost.
    #[must_use]
    pub fn condition_of_loss(&self) -> Option<Message> {
        self.loss.and(self.condition())
    }

    /// The word with its condition.
    #[must_use]
    pub fn qualified(&self) -> Message {
        self.condition().map_or(self.word(), |condition| {
            Message::new(keys::SITUATION_QUALIFIED)
                .with("word", vec![self.word()])
                .with("condition", vec![condition])
        })
    }

    /// Its order of events under kaas, and beside it under its design.
    ///
    /// # Errors
    /// None in practice, because the same events have been played before.
    pub fn sequence(&self) -> Result<Sequence, RunError> {
        self.order.beside(self.baseline, self.design, &Names::default())
    }
}

impl Column {
    /// # Errors
    /// None in practice, because the steps are constant.
    pub fn of(design: Rules) -> Result<Self, RunError> {
        let player = Player::new(design)?;
        let outcomes = Situation::ALL.map(|situation| situation.outcome(design, &player));
        Ok(Self { design, outcomes: outcomes.into_iter().collect::<Result<_, _>>()? })
    }

    /// Its figures then show this design beside its own.
    #[must_use]
    pub fn beside(mut self, baseline: Rules) -> Self {
        self.outcomes.iter_mut().for_each(|own| own.baseline = baseline);
        self
    }

    #[must_use]
    pub fn outcome(&self, situation: Situation) -> Option<&Outcome> {
        self.outcomes.iter().find(|own| own.situation == situation)
    }

    /// The outcomes in which it loses a stored offset.
    pub fn losses(&self) -> impl Iterator<Item = &Outcome> {
        self.outcomes.iter().filter(|own| own.loss.is_some())
    }

    /// How many failovers of real brokers with this design lost offsets, if it was tried.
    #[must_use]
    pub fn real_runs(&self) -> Option<Message> {
        let is_own = |(rule, variant, _): &(&str, &str, _)| {
            Rules::of(PATCHED).with(rule, variant) == Some(self.design)
        };
        let (.., [lost, all]) = REPAIRS.into_iter().find(is_own)?;
        Some(Message::new(keys::SITUATION_REAL_RUNS).with("lost", lost).with("all", all))
    }
}

impl Table {
    /// # Errors
    /// As [`Column::of`].
    pub fn of(chosen: Rules) -> Result<Self, RunError> {
        Self::default().choosing(chosen)
    }

    /// The table for another design. It plays only the column that this one lacks.
    ///
    /// # Errors
    /// As [`Column::of`].
    pub fn choosing(&self, chosen: Rules) -> Result<Self, RunError> {
        let designs = Self::designs(chosen);
        let column = |design: &Rules| Ok(self.column(*design)?.beside(chosen.released()));
        Ok(Self {
            columns: designs.iter().map(column).collect::<Result<_, RunError>>()?,
            chosen: (designs.iter().position(|own| *own == chosen)).unwrap_or_default(),
        })
    }

    /// The release of the chosen design, the repairs that it lacks, and that design if it is none of them.
    #[must_use]
    pub fn designs(chosen: Rules) -> Vec<Rules> {
        let repairs =
            REPAIRS.iter().filter_map(|(rule, variant, _)| chosen.released().with(rule, variant));
        let mut designs = Vec::from_iter(repairs.filter(|design| !design.is_adopted()));
        if !designs.contains(&chosen) {
            designs.push(chosen);
        }
        designs
    }

    /// Only kaas and the chosen design. Until one is chosen, all repairs stay.
    #[must_use]
    pub fn compared(&self) -> Self {
        let both = [0, self.chosen].map(|index| self.columns.get(index).cloned());
        match self.chosen {
            0 => self.clone(),
            _ => Self { columns: both.into_iter().flatten().collect(), chosen: 1 },
        }
    }

    /// Its rows: the situations in which some column loses offsets.
    pub fn situations(&self) -> impl Iterator<Item = Situation> + Clone {
        Situation::ALL.into_iter().filter(|situation| {
            let mut outcomes = self.columns.iter().filter_map(|own| own.outcome(*situation));
            outcomes.any(|own| own.severity() != Severity::Kept)
        })
    }

    /// Whether it compares two designs, so that each row ends with their [`Self::change`].
    #[must_use]
    pub const fn has_changes(&self) -> bool {
        self.columns.len() == 2
    }

    #[must_use]
    pub fn change(&self, situation: Situation) -> Option<Change> {
        let [kaas, own] = self.columns.as_slice() else { return None };
        Change::of([kaas.outcome(situation)?.severity(), own.outcome(situation)?.severity()])
    }

    /// The column of any design.
    ///
    /// # Errors
    /// As [`Column::of`].
    pub fn column(&self, design: Rules) -> Result<Column, RunError> {
        let known = self.columns.iter().find(|own| own.design == design);
        known.map_or_else(|| Column::of(design), |own| Ok(own.clone().beside(design.released())))
    }

    /// The heading of the column with this index. That of a chosen repair says so.
    #[must_use]
    pub fn heading(&self, index: usize) -> Message {
        let design = self.columns.get(index).map(|own| own.design);
        let name = if index == self.chosen { chosen_name } else { design_name };
        name(design.unwrap_or_default())
    }

    /// The outcome that says most about the chosen design: a loss that kaas does not have, or else its first loss, or else a loss that it repairs.
    #[must_use]
    pub fn main_outcome(&self) -> Option<&Outcome> {
        let (kaas, own) = self.columns.first().zip(self.columns.get(self.chosen))?;
        let pairs = own.outcomes.iter().zip(&kaas.outcomes);
        let main = pairs.min_by_key(|(own, kaas)| {
            (own.loss.is_none(), own.loss.is_some() == kaas.loss.is_some())
        });
        main.map(|(own, _)| own)
    }

    /// The first repair that loses no stored offset.
    #[must_use]
    pub fn sound_repair(&self) -> Option<&Column> {
        (self.columns.iter()).find(|own| !own.design.is_kaas() && own.losses().next().is_none())
    }

    /// Whether its release and that release's repairs have run on real brokers.
    #[must_use]
    pub fn has_real_runs(&self) -> bool {
        (self.columns.first()).is_some_and(|own| own.real_runs().is_some())
    }

    /// The first cell of the heading, and that of the row about real brokers.
    #[must_use]
    pub fn labels() -> [Message; 2] {
        [keys::SITUATION_HEADING, keys::SITUATION_REAL].map(Message::new)
    }

    /// What the runs on real brokers were.
    #[must_use]
    pub fn real_details() -> Message {
        keys::SITUATION_REAL_DETAILS.into()
    }
}
