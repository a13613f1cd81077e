//! Checks the figure of two copies against the numbers from which their files are written.

use orrery_analysis::difference::{Compared, Request};
use orrery_analysis::evidence::{Evidence, Snapshot};
use orrery_analysis::tables::TrendConditions;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use orrery_analysis::difference::overview::{Copies, Overview, Pair};
use orrery_figure::{Figure, Frame};
use orrery_input::tables::Tables;
use orrery_input::volume::{File, Volume};
use orrery_measure::answer::Urgency;
use orrery_model::base::messages::Locale;
use orrery_pictures::copies;
use orrery_testing::random::{Random, every_seed};
use serde_json::{Value, json};

use crate::drawing::Drawing;
use crate::lettering::collisions;

/// By the name of a row: its values before and after, and whether it shows harm.
type Truth = BTreeMap<String, ([Option<u64>; 2], bool)>;

#[derive(Clone, Copy, PartialEq)]
enum Harm {
    Nothing,
    Lost,
    Lower,
    Broker,
    Stall,
    Truncation,
}

const HARMS: [Harm; 6] =
    [Harm::Nothing, Harm::Lost, Harm::Lower, Harm::Broker, Harm::Stall, Harm::Truncation];
/// 2026-01-01T00:00:00Z.
const START_MS: i64 = 1_767_225_600_000;

/// One group on the first of three brokers, or on the second while that is down.
struct Cluster {
    /// The committed offset and the end of each partition.
    partitions: Vec<(Option<u64>, u64)>,
    is_down: bool,
    minute: i64,
}

impl Cluster {
    fn tables(&self) -> Vec<File> {
        let leader = if self.is_down {
            "1\tReplicas: 0,1,2\tIsr: 1,2"
        } else {
            "0\tReplicas: 0,1,2\tIsr: 0,1,2"
        };
        let topic = format!(
            "Topic: __consumer_offsets\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n\tTopic: __consumer_offsets\tPartition: 0\tLeader: {leader}\n"
        );
        let mut rows = format!(
            "2026-01-01T00:0{}:00Z\n\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n",
            self.minute
        );
        for (index, (offset, end)) in self.partitions.iter().enumerate() {
            let cells = offset.map_or(format!("- {end} -"), |at| {
                format!("{at} {end} {}", end.saturating_sub(at))
            });
            writeln!(rows, "billing t {index} {cells} c-{index} /h c").unwrap();
        }
        vec![
            File::new("topic.txt", topic),
            File::new("list.txt", "GROUP STATE\nbilling Stable\n"),
            File::new("groups.txt", rows),
        ]
    }

    fn volume(&self) -> Vec<File> {
        let time = format!("2026-01-01T00:0{}:00Z", self.minute);
        let brokers = [0, 1, 2].map(|id| json!({"id": format!("kaas-{id}"), "health": if self.is_down && id == 0 { "dead" } else { "alive" }, "lastSeen": time}));
        let pin = json!({"groupId": "billing", "broker": format!("kaas-{}", u8::from(self.is_down)), "epoch": 1});
        let partitions = Vec::from_iter((0..self.partitions.len()).map(|index| json!({"topic": "t", "partition": index, "broker": "kaas-2", "epoch": 1, "role": "leader"})));
        let assignment = json!({"controllerEpoch": 1, "assignmentVersion": self.minute + 1, "generatedAt": time, "controller": "kaas-2",
            "brokers": brokers, "partitions": partitions, "consumerGroups": [pin]});
        let offsets = self
            .partitions
            .iter()
            .enumerate()
            .filter_map(|(index, (at, _))| Some((format!("t/{index}"), (*at)?)));
        let offsets = json!({"offsets": BTreeMap::from_iter(offsets)});
        let files = [("assignment.json", assignment), ("__consumer_offsets/billing.json", offsets)];
        Vec::from(files.map(|(path, text)| File {
            modified_ms: Some(START_MS + self.minute * 60_000),
            ..File::new(format!("__cluster/{path}"), text.to_string())
        }))
    }
}

fn generate(seed: u64) -> (Overview, Truth) {
    let (mut random, mut truth) = (Random::new(seed), Truth::new());
    let (harm, is_kafka) = (HARMS[(seed % 10 % 6) as usize], seed % 10 < 6);
    let (count, size) = (1 + random.below(14), random.one_of(&[10, 100_000, 1 << 52]));
    let (victim, mut old, mut new) = (random.below(count), Vec::new(), Vec::new());
    for index in 0..count {
        let (at, arrived) = (9 + random.below(size), 500 + random.below(5_000));
        let is_hit = index == victim || random.below(2) == 0;
        let (offset, end) = match harm {
            Harm::Lost if is_hit => (None, at + arrived),
            Harm::Lower if is_hit => (Some(at - 3), at + 2),
            Harm::Stall if is_hit => (Some(at), at + arrived),
            Harm::Truncation if is_hit => (Some(at), at),
            _ => (Some(at + arrived), at + arrived + 1),
        };
        old.push((Some(at), at + 2));
        new.push((offset, end));
        let values = match harm {
            Harm::Lost | Harm::Lower => [Some(at), offset],
            Harm::Stall => [Some(2), offset.map(|offset| end - offset)],
            Harm::Truncation => [Some(at + 2), Some(end)],
            Harm::Nothing | Harm::Broker => continue,
        };
        // After a loss, the offsets that have advanced need the restore too.
        truth.insert(format!("t-{index}"), (values, is_hit || harm == Harm::Lost));
    }
    let is_down = harm == Harm::Broker;
    if truth.is_empty() {
        for id in 0..3 {
            let name = format!("{}{id}", if is_kafka { "broker-" } else { "kaas-" });
            let groups =
                [0, u8::from(is_down)].map(|coordinator| Some(u64::from(coordinator == id)));
            truth.insert(name, (groups, is_down && id == 0));
        }
    }
    if harm == Harm::Nothing && is_kafka {
        truth.insert("billing".into(), ([Some(2 * count), Some(count)], false));
    }
    let clusters = [(old, false, 0), (new, is_down, 3)]
        .map(|(partitions, is_down, minute)| Cluster { partitions, is_down, minute });
    let write = if is_kafka { Cluster::tables } else { Cluster::volume };
    (compare(clusters.each_ref().map(write), is_kafka), truth)
}

fn compare(files: [Vec<File>; 2], is_kafka: bool) -> Overview {
    let of = |pair: Pair<'_>| {
        assert_eq!((pair.is_one_set(), pair.seems_reversed()), (false, false));
        let [before, after] = [0, 1].map(|at| match pair.copies {
            Copies::Volumes(both) => Snapshot::of_volume(both[at], pair.extras[at]),
            Copies::Tables(both) => Snapshot::of_tables(both[at], pair.extras[at]),
        });
        let request =
            Request { conditions: Some(TrendConditions::ONLY_WORSE), ..Request::default() };
        Overview::of(&Compared::of(Evidence::of(before, after), request).unwrap(), pair, None)
            .unwrap()
    };
    if is_kafka {
        let [old, new] = files.map(|files| Tables::read_copy(&files).unwrap());
        return of(Pair { copies: Copies::Tables([&old.0, &new.0]), extras: [&old.1, &new.1] });
    }
    let [old, new] = files.map(|files| Volume::read_copy(files, Locale::English));
    of(Pair { copies: Copies::Volumes([&old.0, &new.0]), extras: [&old.1, &new.1] })
}

fn numbers(text: &str) -> Vec<u64> {
    let text = text.replace(',', "");
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

fn check(figure: &Figure, truth: &Truth) {
    assert_eq!(collisions(&Drawing::of(figure)), [""; 0]);
    let parts = Vec::from_iter(figure.parts.iter().map(Drawing::of));
    let is_row = |part: &Drawing| part.count("before") + part.count("after") > 0;
    let has_loss = truth.values().any(|(values, _)| values[1].is_none());
    let mut left = truth.clone();
    for panel in parts.chunk_by(|_, next| is_row(next)) {
        let mut bars = Vec::new();
        for row in &panel[1..] {
            let (values, is_harmed) = left.remove(&row.texts[0]).expect(&row.texts[0]);
            let is_tinted = !row.elements[0].attributes.contains(&("fill", "#ffffff".into()));
            assert_eq!(is_tinted, is_harmed, "harm in {:?}", row.texts);
            assert_eq!(row.count("gone") == 1, is_harmed && values[1] < values[0]);
            for ((class, value), text) in
                ["before", "after"].into_iter().zip(values).zip(&row.texts[1..])
            {
                let width = row
                    .of_class(class)
                    .flat_map(|bar| &bar.attributes)
                    .find(|(name, _)| *name == "width");
                assert_eq!(width.is_some(), value.is_some(), "bar of {:?}", row.texts);
                bars.extend(value.zip(width.map(|(_, width)| numbers(width)[0])));
                // After a loss, a label may name the value to restore, and otherwise its change.
                let change = value
                    .zip(values[0])
                    .map(|(new, old)| if has_loss { old } else { new.abs_diff(old) });
                let (said, true_ones) =
                    (numbers(text), Vec::from_iter(value.or(values[0]).into_iter().chain(change)));
                assert!(
                    true_ones.starts_with(&said) && said.len() >= usize::from(value.is_some()),
                    "label {text} of {values:?}"
                );
            }
        }
        for (value, width) in &bars {
            let (most, longest) = bars.iter().max().unwrap();
            assert!(
                (*longest > 100) == (*most > 0)
                    && width.abs_diff(value * longest / most.max(&1)) <= 1,
                "scale of {bars:?}"
            );
        }
    }
    if !left.is_empty() {
        let harmed = |rows: &Truth| rows.values().filter(|(_, is_harmed)| *is_harmed).count();
        assert_eq!(harmed(&left), harmed(truth).saturating_sub(truth.len() - left.len()));
        assert_eq!(
            numbers(&parts.last().unwrap().texts[0]),
            [left.len() as u64, harmed(&left) as u64]
        );
    }
}

fn judge(overview: &Overview, truth: &Truth) {
    for width in [366, 600, 809] {
        for locale in [Locale::English, Locale::Chinese] {
            let frame = Frame { width, height: 0, locale };
            let figure = copies::draw(frame, overview, [&"a-long-name-".repeat(9), "after"]);
            assert!(
                width < 809
                    || figure.area.height <= 420
                    || truth.values().any(|(values, _)| values[0] > Some(1 << 40))
            );
            check(&figure, truth);
        }
    }
}

#[test]
fn generated_copies_are_drawn_as_they_were_written() {
    every_seed(100, |seed, _| {
        let (overview, truth) = generate(seed);
        judge(&overview, &truth);
    });
}

#[test]
fn only_a_pass_without_a_doubt_continues_the_rollout() {
    let [passed, failed, without_time] = [0, 1, 6].map(|seed| generate(seed).0.answer.urgency);
    assert_eq!(passed, Some(Urgency::ContinueRollout));
    assert_eq!(failed, Some(Urgency::StopRollout));
    assert_eq!(without_time, Some(Urgency::Check));
    let close = [0, 1]
        .map(|minute| Cluster { partitions: vec![(Some(5), 5)], is_down: false, minute }.tables());
    assert_eq!(compare(close.clone(), true).answer.urgency, Some(Urgency::Wait));
    let untimed = close.map(|mut files| {
        files[2].text.as_mut().unwrap().replace_range(..20, "");
        files
    });
    assert_eq!(compare(untimed, true).answer.urgency, Some(Urgency::Check));
}

#[test]
#[should_panic(expected = "bar of")]
fn the_judge_notices_a_lost_offset_that_is_drawn_as_zero() {
    let (mut overview, truth) = generate(1);
    overview.panels[0].rows[0].after.value = Some(0);
    judge(&overview, &truth);
}

#[test]
fn recorded_losses_are_drawn_as_their_files_show_them() {
    for (names, is_kafka) in [
        (["gates/before", "gates/erased"], false),
        (["clusters/volume-before", "clusters/volume-after"], false),
        (["rehearsals/kafka-partial-loss/before", "rehearsals/kafka-partial-loss/after"], true),
    ] {
        let files = names.map(|name| {
            let bytes = std::fs::read(orrery_testing::tests().join(format!("cases/{name}.tar.gz")))
                .unwrap();
            let opened = orrery_input::open(&bytes, "copy.tar.gz").unwrap();
            match is_kafka {
                true => opened.into_tables("").unwrap(),
                false => opened.into_files("", Locale::English).unwrap(),
            }
        });
        let [old, new] = files.each_ref().map(|files| offsets_of_billing(files));
        let has_loss = old.keys().any(|name| !new.contains_key(name));
        let truth = Truth::from_iter(old.into_iter().map(|(name, before)| {
            let after = new.get(&name).copied();
            let is_harmed = after < Some(before) || has_loss && after > Some(before);
            (name, ([Some(before), after], is_harmed))
        }));
        judge(&compare(files, is_kafka), &truth);
    }
}

fn offsets_of_billing(files: &[File]) -> BTreeMap<String, u64> {
    let text = |name| {
        files.iter().find(|file| file.path.rsplit('/').next() == Some(name))?.text.as_deref()
    };
    if let Some(json) = text("billing.json") {
        let file: Value = serde_json::from_str(json).unwrap();
        let offsets = file["offsets"].as_object().unwrap().iter();
        return offsets.map(|(key, at)| (key.replace('/', "-"), at.as_u64().unwrap())).collect();
    }
    let rows = text("groups.txt").unwrap().lines().filter_map(|line| {
        let cells = Vec::from_iter(line.strip_prefix("billing ")?.split_whitespace());
        Some((format!("{}-{}", cells[0], cells[1]), cells[2].parse().ok()?))
    });
    rows.collect()
}
