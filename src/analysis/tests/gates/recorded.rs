//! Replays the copies of `guard` runs on real kaas and Apache Kafka. `tests/cases/guard/README.md` describes them.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;

use flate2::read::GzDecoder;
use orrery_analysis::difference::guard::{Action, Compared, Contents, Guard, GuardResult};
use orrery_analysis::ignore::Ignore;
use orrery_input::copy::Extras;
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::messages::Locale;
use orrery_testing::{read, tests};
use serde::Deserialize;

use super::guide;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Run {
    archive: String,
    #[serde(flatten)]
    options: Options,
    exit_code: u8,
    step_ran: bool,
    /// The groups that were seen harmed without the product.
    harmed: BTreeSet<String>,
    /// The CSV of each group after which no record was unread.
    restored: BTreeMap<String, String>,
}

/// The options that `guard` was given.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Options {
    ignore: Vec<String>,
    timeout_ms: Option<u64>,
}

#[test]
fn real_runs_get_their_verdict_and_the_restore_that_worked() {
    let runs: Vec<Run> =
        serde_json::from_str(&read(&tests().join("cases/guard/runs.json"))).unwrap();
    assert!(!runs.is_empty());
    for run in runs {
        let (outcome, step_ran) = replay(&run.archive, &run.options);
        let (label, restored) = (
            format!("{}: {}", run.archive, guide::text(&outcome.answer)),
            restore(&outcome),
        );
        assert_eq!(
            (outcome.exit_code, step_ran),
            (run.exit_code, run.step_ran),
            "{label}"
        );
        assert!(restored.keys().eq(&run.harmed), "{label}");
        assert_eq!(restored, run.restored, "{label}");
    }
}

#[test]
fn offsets_that_are_back_before_the_step_ends_stay_lost() {
    let (outcome, _) = replay("erased-but-passed.tar.gz", &Options::default());
    let restored = restore(&outcome);
    assert_eq!(outcome.exit_code, 1);
    assert!(restored.keys().eq(["c-latest", "k-latest"]));
    assert_eq!(
        restored["c-latest"],
        "orders,0,3515\norders,1,3515\norders,2,3513\norders,3,3513\n"
    );
}

#[test]
fn consumers_are_checked_although_a_failover_hid_them_from_one_copy() {
    let (outcome, _) = replay("hidden-groups.tar.gz", &Options::default());
    let text = guide::text(&outcome.answer);
    // The recording ends while one group has yet to catch up.
    assert_eq!(outcome.exit_code, 2, "{text}");
    assert!(text.contains("\"billing\" to consume as before"), "{text}");
}

fn restore(outcome: &GuardResult) -> BTreeMap<String, String> {
    let files = match &outcome.compared {
        Some(Compared::Volumes(compared)) => compared.restore.files(Locale::English),
        Some(Compared::Tables(compared)) => compared.restore.files(Locale::English),
        None => Vec::new(),
    };
    files
        .into_iter()
        .filter_map(|file| Some((file.group_id?.to_string(), file.text)))
        .collect()
}

/// Also returns whether the guard started the step. Where the recording ends, its time is up.
fn replay(archive: &str, options: &Options) -> (GuardResult, bool) {
    let timeout_ms = options.timeout_ms.unwrap_or(600_000);
    let ignore = Ignore::parse(&options.ignore).unwrap();
    let copies = copies(archive);
    let (mut guard, mut step_ran) = (Guard::new(ignore, timeout_ms), false);
    for (index, (name, bytes)) in copies.iter().enumerate() {
        let (contents, extras) = read_copy(bytes);
        let next = copies.keys().nth(index + 1);
        let is_last = next.is_none_or(|next| !step_ran && !next.contains("before"));
        let now_ms = extras.time.unwrap().unix_ms() as u64;
        if name.contains("after") {
            guard.step_ended(true, now_ms);
        }
        let mut action = guard.add(contents, extras, now_ms).unwrap();
        // A manifest does not have the guard's own clock, so a wait for a fixed time can need the last copy again.
        for late_ms in [30_000, timeout_ms] {
            if is_last && matches!(action, Action::Copy { .. }) {
                let (contents, extras) = read_copy(bytes);
                action = guard.add(contents, extras, now_ms + late_ms).unwrap();
            }
        }
        step_ran |= matches!(action, Action::Run(_));
        if matches!(action, Action::End) {
            break;
        }
    }
    guard.abort("no further copy succeeded".to_owned());
    (guard.outcome(&[], None).unwrap(), step_ran)
}

fn copies(archive: &str) -> BTreeMap<String, Vec<u8>> {
    let file = std::fs::File::open(tests().join("cases/guard").join(archive)).unwrap();
    let mut copies = BTreeMap::new();
    for entry in tar::Archive::new(GzDecoder::new(file)).entries().unwrap() {
        let (mut entry, mut bytes) = (entry.unwrap(), Vec::new());
        entry.read_to_end(&mut bytes).unwrap();
        copies.insert(entry.path().unwrap().display().to_string(), bytes);
    }
    copies.retain(|name, _| name.contains(".tar"));
    copies
}

fn read_copy(bytes: &[u8]) -> (Contents, Extras) {
    let opened = open(bytes, "copy").unwrap();
    if opened.is_tables("copy") {
        let (tables, extras) = Tables::read_copy(&opened.into_tables("copy").unwrap()).unwrap();
        return (Contents::Tables(tables.into()), extras);
    }
    let (volume, extras) = Volume::read_copy(
        opened.into_files("copy", Locale::English).unwrap(),
        Locale::English,
    );
    (Contents::Volume(volume.into()), extras)
}
