//! One copy of a cluster: its brokers with their affected groups, and its findings by heading.

mod blockage;

use crate::detectors::kafka::lag::{most_lagging, without_commits};
use std::collections::{BTreeMap, BTreeSet};

use orrery_input::volume::Volume;
use orrery_measure::answer::{Diagnosed, Tone, Urgency, counted};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, natural_key, shown};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;

use crate::evidence::LAG_MIN;
use crate::ignore::Subject;
use crate::keys;
use crate::registry::{self, Kind};
use crate::tables::Analysis;
use crate::volume::report::{GroupReport, Report};
use crate::volume::{Problem, Severity};

pub use self::blockage::Blockage;

const NAMES_MAX: usize = 3;

#[derive(Debug, Default)]
pub struct Overview {
    pub cards: Vec<Card>,
    /// In the order of their worst findings.
    pub lines: Vec<Line>,
    /// How the worst effect comes about, if the cards do not show that.
    pub blockages: Vec<Blockage>,
    /// Whether the cluster may have groups that the input does not name.
    pub is_partial: bool,
    pub time: Option<String>,
    /// The index and the id of the group that the headline or the worst finding names.
    named: Option<(usize, String)>,
}

/// A broker, or the groups that have none.
#[derive(Debug, Default)]
pub struct Card {
    pub broker: Option<String>,
    pub state: State,
    pub is_controller: bool,
    /// Whether the worst finding is about this broker.
    pub is_blamed: bool,
    /// How many partitions of `__consumer_offsets` it leads.
    pub leaders: Option<u32>,
    /// Worst first. Each is the index of its worst line, and its index among the report's groups.
    pub affected: Vec<(usize, usize, String)>,
    pub others: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    Listed(Health),
    /// A Kafka broker that is in sync for no partition.
    PresumedDead,
    /// A broker that only a pin names or, on the card without a broker, no coordinator.
    Absent,
    #[default]
    Unknown,
}

/// The findings with one heading.
#[derive(Debug)]
pub struct Line {
    /// The kind of its first finding.
    pub kind: &'static Kind,
    /// The words below the name of an affected group.
    pub label: Message,
    /// An error among the findings makes it an error, as in the harms of the answer.
    pub tone: Tone,
    /// Indexes, worst first.
    pub findings: Vec<usize>,
    pub title: Message,
    /// The first groups or, without any, the first brokers.
    pub names: String,
}

/// A group's id, its coordinator, and whether it is known to be unserved.
type Placed<'a> = (&'a str, Option<&'a str>, bool);

impl Overview {
    /// `findings` are those that count, worst first, each with its index.
    #[must_use]
    pub fn of_volume<'a>(
        volume: &Volume,
        report: &Report,
        groups: impl Iterator<Item = &'a GroupReport>,
        findings: impl Iterator<Item = (usize, &'a Problem)>,
    ) -> Self {
        let cards = report.brokers.iter().map(|broker| Card {
            broker: Some(broker.id.clone()),
            state: State::Listed(broker.health),
            is_controller: report.controller.as_ref() == Some(&broker.id),
            ..Card::default()
        });
        let groups = Vec::from_iter(groups.map(|group| {
            let is_unserved = report.assignment_accepted && !group.served;
            (&*group.group_id, group.coordinator.as_deref(), is_unserved)
        }));
        Self {
            is_partial: !volume.has_all_groups(),
            time: report.snapshot_time.clone(),
            ..Self::new(cards, &groups, findings, Vec::new())
        }
    }

    #[must_use]
    pub fn of_tables(analysis: &Analysis<'_>) -> Self {
        let (report, tables) = (&analysis.report, &analysis.judged);
        let running = &analysis.replicas.running;
        let is_running = |id: &str| id.parse().is_ok_and(|id| running.contains(&id));
        let cards = report.brokers.iter().map(|broker| Card {
            broker: Some(broker.id.clone()),
            state: match broker.in_sync {
                Some(0) if !is_running(&broker.id) => State::PresumedDead,
                _ => State::Unknown,
            },
            leaders: broker.leaders,
            ..Card::default()
        });
        let groups = Vec::from_iter(report.groups.iter().map(|group| {
            let is_unserved = group.served == Some(false);
            (&*group.group_id, group.coordinator.as_deref(), is_unserved)
        }));
        let lagging = (tables.groups.iter())
            .filter(|(_, group)| group.lag() >= Some(LAG_MIN) && !group.is_stopped());
        let states = &analysis.assessment.states;
        let stalled = Vec::from_iter(states.iter().filter_map(Problem::group));
        let lagging = Vec::from_iter(lagging.map(|(id, _)| match stalled.contains(&id.as_str()) {
            true => (registry::CONSUMPTION_STOPPED, id.as_str()),
            false => (registry::LAG, id.as_str()),
        }));
        let mut all = Self::new(cards, &groups, report.findings.iter().enumerate(), lagging);
        for id in all.cards.iter_mut().flat_map(|card| &mut card.broker) {
            id.insert_str(0, "broker-");
        }
        let stalled = stalled.first().copied().filter(|_| report.totals.errors == 0);
        let lagging = most_lagging(tables)
            .map(|(id, ..)| id)
            .or(without_commits(tables).next().map(String::as_str));
        all.named = find_group(&groups, stalled).or(all.named).or(find_group(&groups, lagging));
        let reported = report.findings.iter().flat_map(|finding| &finding.parts);
        let reported = reported.filter_map(Subject::place).into_set();
        all.blockages = Blockage::leaderless(&analysis.replicas, |one| {
            one.holds_offsets() || reported.contains(&one.place())
        });
        all.is_partial = !tables.has_all_groups;
        all
    }

    /// The index of the group that the answer is most about.
    #[must_use]
    pub fn worst_group(&self) -> Option<usize> {
        let affected = self.cards.iter().flat_map(|card| &card.affected);
        let named = self.named.as_ref().map(|(index, _)| *index);
        named.or(affected.min().map(|(_, index, _)| *index))
    }

    /// The groups that its cards mark, each with its worst line.
    #[must_use]
    pub fn diagnosed(&self) -> Diagnosed {
        let harm = |line: usize| self.lines.get(line).map(|line| (line.tone, line.label.clone()));
        let affected = self.cards.iter().flat_map(|card| &card.affected);
        let blamed = self.cards.iter().filter(|card| card.is_blamed);
        // The first finding blames the broker. Only a stalled group's line can stand before its line.
        let blame = (self.lines.iter().position(|line| !line.findings.is_empty())).and_then(harm);
        Diagnosed {
            named: self.named.as_ref().map(|(_, id)| id.clone()),
            groups: (affected.filter_map(|(line, _, id)| Some((id.clone(), harm(*line)?))))
                .into_map(),
            brokers: (blamed.filter_map(|card| card.broker.clone().zip(blame.clone()))).into_map(),
        }
    }

    fn new<'a>(
        cards: impl Iterator<Item = Card>,
        groups: &[Placed<'a>],
        findings: impl Iterator<Item = (usize, &'a Problem)>,
        lagging: Vec<(&'static Kind, &'a str)>,
    ) -> Self {
        let mut findings = Vec::from_iter(findings);
        // The figure is about the harm that the answer begins with.
        findings.order_by_key(|(_, one)| one.harm().urgency);
        let ranked = || findings.iter().map(|(_, finding)| *finding);
        let first = ranked().next();
        let alike = ranked().filter(|one| {
            first.is_some_and(|first| is_of_transaction(first) && is_of_transaction(one))
        });
        let blockages = Blockage::markers(alike);
        let blamed = first.filter(|first| first.kind.matters()).and_then(Problem::broker);
        let (lines, worst) = lines(groups, findings.iter().copied(), lagging);
        let mut listed = cards.filter_map(|card| Some((card.broker.clone()?, card))).into_map();
        if let Some(card) = blamed.and_then(|id| listed.get_mut(id)) {
            card.is_blamed = true;
        }
        let mut unlisted = BTreeMap::new();
        for (index, &(id, broker, is_unserved)) in groups.iter().enumerate() {
            let card = match broker.and_then(|broker| listed.get_mut(broker)) {
                Some(card) => card,
                None => unlisted.entry((broker, is_unserved)).or_insert_with(|| Card {
                    broker: broker.map(str::to_owned),
                    state: if is_unserved { State::Absent } else { State::Unknown },
                    ..Card::default()
                }),
            };
            match worst.get(id) {
                Some(line) => card.affected.push((*line, index, id.to_owned())),
                None => card.others += 1,
            }
        }
        let mut cards = Vec::from_iter(listed.into_values());
        cards.order_by(|a, b| {
            (a.broker.as_deref().map(natural_key)).cmp(&b.broker.as_deref().map(natural_key))
        });
        cards.extend(unlisted.into_values());
        cards.iter_mut().for_each(|card| card.affected.order());
        Self {
            cards,
            lines,
            blockages,
            named: find_group(groups, affected_group(ranked()).map(String::as_str)),
            ..Self::default()
        }
    }
}

fn is_of_transaction(finding: &Problem) -> bool {
    finding.kind.heading.is_some() && finding.facts().transaction.is_some()
}

fn find_group(groups: &[Placed<'_>], id: Option<&str>) -> Option<(usize, String)> {
    let id = id?;
    Some((groups.iter().position(|group| group.0 == id)?, id.to_owned()))
}

/// The first group that a finding of the worst severity names. `findings` come worst first.
fn affected_group<'a>(findings: impl Iterator<Item = &'a Problem>) -> Option<&'a String> {
    let mut findings = findings.filter(|one| one.kind.matters()).peekable();
    let severity = findings.peek()?.kind.severity;
    let mut worst = findings.take_while(|one| one.kind.severity == severity);
    worst.find_map(|one| one.groups.first())
}

/// The lines, and for each affected group the index of its first one.
fn lines<'a>(
    groups: &[Placed<'a>],
    findings: impl Iterator<Item = (usize, &'a Problem)>,
    lagging: Vec<(&'static Kind, &'a str)>,
) -> (Vec<Line>, BTreeMap<&'a str, usize>) {
    let mut headings = BTreeMap::<_, (usize, &Kind, Vec<_>, BTreeSet<_>, BTreeSet<_>)>::new();
    let key = |kind: &Kind| (kind.heading, kind.matters());
    let empty = |rank, kind| (rank, kind, Vec::new(), BTreeSet::new(), BTreeSet::new());
    for (rank, (index, finding)) in (1..).zip(findings) {
        let kind = finding.harm();
        let (.., indexes, ids, brokers) =
            headings.entry(key(kind)).or_insert_with(|| empty(rank, kind));
        indexes.push(index);
        if kind == registry::NO_BROKER_ALIVE {
            ids.extend(groups.iter().filter(|group| group.2).map(|group| group.0));
        } else if kind.matters() {
            ids.extend(finding.groups.iter().map(String::as_str));
            brokers.extend(finding.broker().filter(|_| finding.partitions.is_none()));
        }
    }
    for (kind, id) in lagging {
        let rank = if kind.urgency == Urgency::ActNow { 0 } else { usize::MAX };
        let (.., ids, _) = headings.entry(key(kind)).or_insert_with(|| empty(rank, kind));
        ids.insert(id);
    }
    let mut headings = Vec::from_iter(headings.into_values());
    headings.order_by_key(|(rank, kind, ..)| (!kind.matters(), *rank));
    let (mut lines, mut worst) = (Vec::new(), BTreeMap::new());
    for (_, kind, findings, ids, brokers) in headings {
        let is_harmless = kind.urgency == Urgency::Review || !kind.matters();
        // Harmless findings mark their groups only if the answer is about them.
        if !is_harmless || lines.is_empty() {
            let mut marked = ids.iter().map(|id| (*id, lines.len())).into_map();
            marked.append(&mut worst);
            worst = marked;
        }
        let heading = kind.label();
        let title = counted(keys::OVERVIEW_TITLE, ids.len());
        let named = if ids.is_empty() { brokers } else { ids };
        lines.push(Line {
            kind,
            tone: match kind.severity {
                Severity::Error => Tone::Error,
                _ if is_harmless => Tone::Neutral,
                _ => Tone::Warning,
            },
            findings,
            title: title.map_or(heading.clone(), |title| title.with("label", vec![heading])),
            label: Message::new(keys::OVERVIEW_LABEL)
                .with("variant", kind.heading.unwrap_or("no-commits")),
            names: first_few(named.into_iter().map(shown), NAMES_MAX),
        });
    }
    (lines, worst)
}
