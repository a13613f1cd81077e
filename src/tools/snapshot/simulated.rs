//! The snapshot that `copy` would take of a simulated kaas cluster, and what the commands answer about it.

use std::collections::BTreeMap;

use orrery_analysis::difference::{Compared, Request};
use orrery_analysis::evidence::{self, Evidence};
use orrery_analysis::ignore::Ignore;
use orrery_analysis::plan::{self, PlanOptions};
use orrery_analysis::tables::TrendConditions;
use orrery_analysis::volume::report::{Analysis, Options};
use orrery_input::copy::{Extras, Pod, Rollout};
use orrery_input::volume::{File, Volume};
use orrery_measure::answer::{Answer, Source, Target};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::time::{Millis, WallTime};
use orrery_model::client::{NetworkFault, TrafficFilter};
use orrery_model::kaas::assignment::{Assignment, Health, PartitionEntry};
use orrery_model::protocol::Cluster;
use orrery_model::protocol::event::EventKind;
use orrery_scenario::Playback;

const ASSIGNMENT: &str = "assignment.json";

/// The files of the volume with their times, and the pods.
pub struct VolumeSnapshot {
    pub files: Vec<File>,
    pub volume: Volume,
    pub extras: Extras,
}

impl VolumeSnapshot {
    /// `None` for Apache Kafka. A broker that no client reaches counts as frozen, so its pod is not Ready.
    #[must_use]
    pub fn at(playback: &Playback, at: Millis) -> Option<Self> {
        let frames = playback.frames_by(at);
        let simulation = playback.state_at(frames);
        let cluster = simulation.system().kaas().ok()?;
        let (mut written, mut started) = (BTreeMap::new(), BTreeMap::new());
        for event in playback.events().iter().take(playback.events_before(frames)) {
            match (&event.what, &event.broker) {
                (EventKind::FileWritten { path }, _) => written.insert(&**path, event.at),
                (EventKind::BrokerStarted, Some(broker)) => started.insert(&**broker, event.at),
                _ => None,
            };
        }
        let text = |path: &str| match (path, cluster.file_view()) {
            (ASSIGNMENT, Some(view)) => {
                Some(with_partitions(view.assignment(), simulation.cluster()))
            }
            _ => Some(cluster.file_text(path)?.to_string()),
        };
        let file = |path: &str| {
            let time = cluster.wall_time(written.get(path).copied().unwrap_or(0));
            Some(File {
                modified_ms: time.map(WallTime::unix_ms),
                ..File::new(format!("__cluster/{path}"), text(path)?)
            })
        };
        let files = Vec::from_iter(cluster.file_paths().iter().filter_map(|path| file(path)));
        let is_frozen = |broker: &str| {
            let whole =
                TrafficFilter { broker: Some(broker.to_owned()), ..TrafficFilter::default() };
            let mut faults = simulation.clients().active_faults();
            faults.any(|fault| fault.kind == NetworkFault::Cut && fault.between == whole)
        };
        let pods = simulation.snapshot().brokers.into_iter().map(|broker| {
            let pod = Pod {
                version: Some(cluster.design().version.as_str().to_owned()),
                ready: broker.health != Health::Dead && !is_frozen(&broker.id),
                instance: started.get(&*broker.id).copied().unwrap_or(0).to_string(),
            };
            (broker.id.to_string(), pod)
        });
        let pods = pods.into_map();
        let replicas = u32_of(pods.len());
        let extras = Extras {
            source: Some(Source::Kaas {
                release: "prod".to_owned(),
                namespace: None,
                context: None,
                state_directory: "/data/__cluster".to_owned(),
                stateful_set: None,
            }),
            time: cluster.wall_time(at),
            rollout: Some(Rollout {
                desired_replicas: replicas,
                replicas,
                updated_replicas: replicas,
                ..Rollout::default()
            }),
            pods: Some(pods),
            ..Extras::default()
        };
        let mut volume = Volume::read(files.clone());
        volume.identify(&extras);
        Some(Self { volume, files, extras })
    }

    fn analyzed(&self) -> Answer {
        let options = Options { now: self.extras.time, ..Options::default() };
        let analysis = Analysis::of_copy(&self.volume, &self.extras, options).finish(&self.volume);
        let answer = analysis.answer(&self.volume);
        answer.at(self.target(&["snapshot.tar.gz"]))
    }

    fn compared_with(&self, earlier: &Self) -> Option<Answer> {
        let [before, after] =
            [earlier, self].map(|one| evidence::Snapshot::of_volume(&one.volume, &one.extras));
        let request = Request {
            conditions: TrendConditions::parse(&["worse".to_owned()]).ok()?,
            target: self.target(&["before.tar.gz", "after.tar.gz"]),
            ..Request::default()
        };
        Some(Compared::of(Evidence::of(before, after), request).ok()?.answer())
    }

    fn planned(&self) -> Option<Answer> {
        let changes = plan::parse_changes(r#"{"restart":"all"}"#, self.volume.accepted()?).ok()?;
        let options = PlanOptions { skips_alternatives: true, ..PlanOptions::default() };
        let planned = plan::answered_rollout(
            &self.volume,
            &self.extras,
            &changes,
            &options,
            &mut Ignore::default(),
        );
        Some(planned.ok()?.answer.at(self.target(&["snapshot.tar.gz"])))
    }

    fn target(&self, paths: &[&str]) -> Target {
        let paths = paths.iter().copied().map(str::to_owned).collect();
        Extras::target_of(&[&self.extras], paths, Vec::new())
    }
}

/// The model places no partitions, but a snapshot shows by their rows which topics exist. The controller leads all of them.
fn with_partitions(assignment: &Assignment, cluster: &dyn Cluster) -> String {
    let mut assignment = assignment.clone();
    if assignment.partitions.is_empty() {
        for (topic, count) in cluster.partition_counts().iter() {
            let rows = (0..).zip(0..*count).map(|(partition, _)| PartitionEntry {
                topic: topic.to_string(),
                partition,
                broker: assignment.controller.clone(),
                epoch: 1,
                role: "leader".to_owned(),
                extra: Default::default(),
            });
            assignment.partitions.extend(rows);
        }
    }
    assignment.to_text()
}

/// A command that reads snapshots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    Analyze,
    /// `diff --fail-on worse` with the snapshot of this earlier time. `guard` ends with the same comparison.
    Diff(Millis),
    /// `plan --restart all`.
    Plan,
}

impl Check {
    /// Reads `answer analyze`, `answer diff MS` or `answer plan`, which a caption has between braces.
    #[must_use]
    pub fn parse(placeholder: &str) -> Option<Self> {
        match Vec::from_iter(placeholder.split(' ')).as_slice() {
            ["answer", "analyze"] => Some(Self::Analyze),
            ["answer", "diff", earlier] => earlier.parse().ok().map(Self::Diff),
            ["answer", "plan"] => Some(Self::Plan),
            _ => None,
        }
    }

    /// The first one that a caption has.
    #[must_use]
    pub fn in_caption(text: &str) -> Option<Self> {
        let mut pieces = text.split('{').skip(1);
        pieces.find_map(|piece| Self::parse(piece.split_once('}')?.0))
    }

    /// `None` if the run is one of Apache Kafka, or if the command would refuse the snapshots.
    #[must_use]
    pub fn answer(self, playback: &Playback, at: Millis) -> Option<Answer> {
        let snapshot = VolumeSnapshot::at(playback, at)?;
        match self {
            Self::Analyze => Some(snapshot.analyzed()),
            Self::Diff(earlier) if earlier < at => {
                snapshot.compared_with(&VolumeSnapshot::at(playback, earlier)?)
            }
            Self::Diff(_) => None,
            Self::Plan => snapshot.planned(),
        }
    }
}
