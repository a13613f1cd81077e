//! More evidence removes no problem, and all commands agree on what holds a restart.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use orrery_analysis::difference::{Compared, Request};
use orrery_analysis::evidence::{Evidence, Snapshot};
use orrery_analysis::guard::{Contents, Guard};
use orrery_analysis::ignore::Ignore;
use orrery_analysis::plan::{self, KafkaPlanner, PlanOptions};
use orrery_analysis::registry::{self, ALL};
use orrery_analysis::volume::report::{self, LazyReport};
use orrery_analysis::{detectors, tables};
use orrery_diagnose::incident::Cause;
use orrery_diagnose::{Inputs, Options};
use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_measure::answer::Answer;
use orrery_model::base::json;
use orrery_model::base::messages::Locale;
use orrery_testing::random::{Random, every_seed};
use orrery_testing::tests;

type Names = BTreeSet<&'static str>;

struct Recorded(Contents, Extras);

impl Recorded {
    fn open(path: &Path) -> Self {
        let opened = orrery_input::open(&fs::read(path).unwrap(), "snapshot").unwrap();
        if opened.is_tables("snapshot") {
            let (tables, extras) =
                Tables::read_copy(&opened.into_tables("snapshot").unwrap()).ok().unwrap();
            return Self(Contents::Tables(tables.into()), extras);
        }
        let files = opened.into_files("snapshot", Locale::English).unwrap();
        let (volume, extras) = Volume::read_copy(files, Locale::English);
        Self(Contents::Volume(volume.into()), extras)
    }

    fn snapshot(&self) -> Snapshot<'_> {
        match &self.0 {
            Contents::Volume(volume) => Snapshot::of_volume(volume, &self.1),
            Contents::Tables(tables) => Snapshot::of_tables(tables, &self.1),
        }
    }

    fn analyze(&self) -> Answer {
        let (extras, none) = (&self.1, &mut Ignore::default());
        match &self.0 {
            Contents::Volume(volume) => {
                let options = report::Options { now: extras.time, ..report::Options::default() };
                LazyReport::of_copy(volume, extras, options, none).answer(volume)
            }
            Contents::Tables(tables) => tables::Analysis::of_copy(tables, extras, none).answer(),
        }
    }

    /// `None` if the snapshot allows no plan.
    fn plan(&self) -> Option<Answer> {
        let (restart, options, none) =
            (r#"{"restart":"all"}"#, PlanOptions::default(), &mut Ignore::default());
        let planned = match &self.0 {
            Contents::Volume(volume) => {
                let changes = plan::parse_changes(restart, volume.accepted()?).ok()?;
                plan::answered_rollout(volume, &self.1, &changes, &options, none).ok()?
            }
            Contents::Tables(tables) => {
                let planner =
                    KafkaPlanner::of_copy(tables, &self.1, &json::parse(restart).unwrap(), none)
                        .ok()?;
                orrery_model::sim::complete(planner.answered(
                    &options,
                    false,
                    &orrery_model::sim::Uninterrupted,
                ))
                .ok()?
            }
        };
        Some(planned.answer)
    }
}

/// The harms for which a guard refuses its step in a cluster that stays as it is.
fn refusal(path: &Path) -> Names {
    let mut guard = Guard::new(Ignore::parse(["code=offsets-at-risk"]).unwrap(), 80_000);
    for now_ms in [0, 80_000] {
        let Recorded(contents, extras) = Recorded::open(path);
        guard.add(contents, extras, now_ms).unwrap();
    }
    guard.outcome(&[], None).map(|outcome| names(&outcome.answer)).unwrap_or_default()
}

fn names(answer: &Answer) -> Names {
    answer.harms.iter().flat_map(|harm| harm.kinds.clone()).collect()
}

fn diagnosed(paths: &[&PathBuf]) -> Names {
    let mut inputs = Inputs::default();
    for path in paths {
        inputs.add(&path.file_name().unwrap().to_string_lossy(), &fs::read(path).unwrap());
    }
    let investigation = inputs.investigate(Options::default());
    let causes = investigation.causes.iter().map(|found| found.diagnosis.cause.id());
    causes.chain(names(&investigation.answer())).collect()
}

fn files_in(directory: &Path, is_wanted: &impl Fn(&Path) -> bool) -> Vec<PathBuf> {
    let entries =
        BTreeSet::from_iter(fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()));
    let each = entries.into_iter().flat_map(|path| match path.is_dir() {
        true => files_in(&path, is_wanted),
        false => Vec::from_iter(is_wanted(&path).then_some(path)),
    });
    each.collect()
}

/// The recorded snapshots from before and after a step.
fn pairs() -> Vec<[PathBuf; 2]> {
    let is_after = |path: &Path| {
        path.ends_with("after.tar.gz") && path.with_file_name("before.tar.gz").exists()
    };
    let mut all = files_in(&tests().join("cases"), &is_after);
    all.push(tests().join("cases/judge/kaas/erased.tar.gz"));
    all.into_iter().map(|after| [after.with_file_name("before.tar.gz"), after]).collect()
}

#[test]
fn every_problem_of_a_part_is_in_the_answer_to_all_parts_in_any_order() {
    let pairs = pairs();
    let mut logs = files_in(&tests().join("cases/logs"), &|path| {
        path.extension().is_some_and(|one| one == "log")
    });
    logs.retain(|path| fs::metadata(path).unwrap().len() < 50_000);
    let (mut compared, mut causes) = (Names::new(), Names::new());
    every_seed(60, |seed, _| {
        let mut random = Random::new(seed);
        let [before, after] = &pairs[random.below(pairs.len() as u64) as usize];
        let log = &logs[random.below(logs.len() as u64) as usize];
        let [old, new] = [before, after].map(|path| Recorded::open(path));
        let evidence = Evidence::of(old.snapshot(), new.snapshot());
        // Snapshots of two clusters have no difference.
        let of_pair = Compared::of(evidence, Request::new(&[], None).unwrap())
            .map(|one| names(&one.answer()))
            .unwrap_or_default();
        let of_log = diagnosed(&[log]);
        let parts = &(&names(&new.analyze()) | &of_pair) | &of_log;

        let mut files = vec![before, after, log];
        let order =
            Vec::from_iter((1..=3).rev().map(|left| files.remove(random.below(left) as usize)));
        let whole = diagnosed(&order);
        assert_eq!(&parts - &whole, Names::new(), "{order:?}");
        assert_eq!(whole, diagnosed(&[before, after, log]), "{order:?}");
        compared.extend(of_pair);
        causes.extend(of_log);
    });
    assert!(compared.len() >= 5 && causes.len() >= 5, "{compared:?} {causes:?}");
}

#[test]
fn all_commands_name_what_holds_a_restart() {
    let mut held = Names::new();
    let others = [
        "judge/kaas/went-back/now.tar.gz",
        "passes/reassigning.tar.gz",
        "passes/quorum-lost.tar.gz",
        "harms/frozen.tar.gz",
    ];
    let paths = pairs()
        .into_iter()
        .map(|[_, after]| after)
        .chain(others.map(|path| tests().join("cases").join(path)));
    for path in paths {
        let recorded = Recorded::open(&path);
        let problems = detectors::of_snapshot(recorded.snapshot(), &mut Ignore::default());
        let holds = Names::from_iter(
            problems.iter().filter(|one| one.holds_restart()).map(|one| one.kind.name),
        );
        // A guard waits for a rollout that is running.
        let listed = &holds - &Names::from([registry::ROLLOUT_UNFINISHED.name]);
        for (command, found) in
            [("analyze", names(&recorded.analyze())), ("diagnose", diagnosed(&[&path]))]
        {
            assert_eq!(&holds - &found, Names::new(), "{command} {path:?}");
        }
        if let Some(answer) = recorded.plan() {
            assert_eq!(&holds - &names(&answer), Names::new(), "plan {path:?}");
            let first = answer.conclusion.text();
            let is_of_cluster = answer
                .leading_harm()
                .is_some_and(|harm| harm.urgency != orrery_measure::answer::Urgency::Foreseen);
            assert!(
                first.starts_with("No-go")
                    || (first.starts_with("Hold") && is_of_cluster) != holds.is_empty(),
                "{first} {path:?}"
            );
        }
        assert_eq!(refusal(&path).is_empty(), listed.is_empty(), "guard {path:?}");
        held.extend(holds);
    }
    assert!(held.len() >= 6, "{held:?}");
}

#[test]
fn a_cause_has_the_name_of_its_kind_and_no_other_kind_has_it() {
    for cause in Cause::ALL {
        assert_eq!(cause.id(), cause.kind().name);
        assert!(ALL.iter().all(|kind| kind.name != cause.id()), "{cause:?}");
    }
}

#[test]
fn a_later_snapshot_ends_only_the_harms_that_it_shows_to_be_over() {
    let diagnosed = |snapshots: &[(&str, &str, &[&str])]| {
        let mut inputs = Inputs::default();
        for (index, (name, time, left_out)) in snapshots.iter().enumerate() {
            let bytes = fs::read(tests().join("cases").join(name)).unwrap();
            let files =
                orrery_input::open(&bytes, "snapshot").unwrap().into_tables("snapshot").unwrap();
            for file in files {
                let name = file.path.rsplit('/').next().unwrap();
                if name != "kaas-orrery.json" && !left_out.contains(&name) {
                    inputs.add(
                        &format!("{index}/{name}"),
                        format!("{time}\n{}", file.text.unwrap()).as_bytes(),
                    );
                }
            }
        }
        names(&inputs.investigate(Options::default()).answer())
    };
    let [first, second, third] =
        ["2027-01-05T10:00:00Z", "2027-01-05T10:00:10Z", "2027-01-05T10:00:20Z"];
    let (before, after) =
        ("evidence/edited/pair-1/before.tar.gz", "evidence/edited/pair-1/after.tar.gz");
    assert!(
        diagnosed(&[(before, first, &[]), (after, second, &[]), (after, third, &[])])
            .contains("offsets-topic-grown")
    );
    let offline = "topics/offline/after.tar.gz";
    assert!(
        diagnosed(&[
            (offline, first, &[]),
            (offline, second, &["topic.txt", "under-replicated.txt"])
        ])
        .contains("partition-offline")
    );
}
