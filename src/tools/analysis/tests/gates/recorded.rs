//! Replays the copies of `guard` runs on real kaas and Apache Kafka. `tests/cases/guard/README.md` describes them.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;
use std::num::NonZeroUsize;

use flate2::read::GzDecoder;
use orrery_analysis::difference::{Compared, ProblemReport};
use orrery_analysis::guard::{Action, Contents, Guard, GuardResult};
use orrery_analysis::ignore::Ignore;
use orrery_analysis::problem::Standing;
use orrery_input::copy::Extras;
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::messages::Locale;
use orrery_testing::{golden, read, tests};
use serde::Deserialize;

use super::guide;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Run {
    archive: String,
    #[serde(flatten)]
    options: Options,
    exit_code: u8,
    /// What a replay must give, where the recorded release knew less.
    replayed_exit_code: Option<u8>,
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
    expects_restart: bool,
    /// The command, if the replay is to wait for the groups that it moves. Otherwise their moves are accepted, because the
    /// recorded guard did not wait for them.
    #[serde(skip)]
    step: Option<&'static str>,
    /// Whether the recorded guard ended where today's would take further snapshots.
    is_cut_short: bool,
    /// When it reported that no part of a snapshot had arrived.
    failed_snapshots_ms: Vec<u64>,
}

/// A step that a seed has drawn.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct DrawnStep {
    archive: String,
    #[serde(flatten)]
    options: Options,
    witness: Witness,
    exit_code: u8,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Witness {
    is_harmful: bool,
}

#[test]
fn a_drawn_step_on_real_kafka_passes_only_if_it_was_harmless() {
    for layout in ["combined", "dedicated"] {
        let path = tests().join(format!("cases/guard/steps/{layout}.json"));
        let steps: Vec<DrawnStep> = serde_json::from_str(&read(&path)).unwrap();
        assert_eq!(steps.len(), 8);
        for mut step in steps {
            step.options.expects_restart = true;
            let (outcome, _) = replay(&format!("steps/{}", step.archive), &step.options);
            let label = format!("{}: {}", step.archive, guide::text(&outcome.answer));
            assert_eq!(outcome.exit_code, step.exit_code, "{label}");
            assert_eq!(outcome.exit_code != 0, step.witness.is_harmful, "{label}");
        }
    }
}

/// A line of `guard` under which a fault or a harmless disturbance was caused.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Trial {
    archive: String,
    #[serde(flatten)]
    options: Options,
    exit_code: u8,
    replayed_exit_code: Option<u8>,
    /// The first harm of the replay's answer.
    harm: Option<String>,
}

#[test]
fn each_trial_on_a_real_cluster_gets_its_verdict_for_its_reason() {
    let trials: Vec<Trial> =
        serde_json::from_str(&read(&tests().join("cases/guard/trials/trials.json"))).unwrap();
    let results = trials.iter().map(|trial| {
        let (outcome, _) = replay(&format!("trials/{}", trial.archive), &trial.options);
        (&trial.archive, outcome.exit_code, outcome.answer.harms.first().map(|harm| harm.kinds[0]))
    });
    let expected = trials.iter().map(|trial| {
        (&trial.archive, trial.replayed_exit_code.unwrap_or(trial.exit_code), trial.harm.as_deref())
    });
    let wrong =
        Vec::from_iter(results.zip(expected).filter(|(result, expected)| result != expected));
    assert!(!trials.is_empty() && wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn after_a_failed_first_write_only_the_controller_is_restarted() {
    let run = |archive: &str, step| {
        let options = Options { step: Some(step), expects_restart: true, ..Options::default() };
        replay(&format!("trials/failed-write-{archive}.tar.gz"), &options)
    };
    for step in [
        "kubectl delete pod prod-kaas-1",
        "kubectl delete pod prod-kaas-2",
        "kubectl delete pod prod-kaas-0 prod-kaas-1",
        "kubectl rollout restart sts/prod-kaas",
    ] {
        let (outcome, step_ran) = run("next", step);
        let harm = outcome.answer.harms[0].kinds[0];
        assert_eq!(
            (outcome.exit_code, step_ran, harm),
            (1, false, "broker-without-heartbeats"),
            "{step}"
        );
    }
    let (outcome, step_ran) = run("repair", "kubectl delete pod prod-kaas-0");
    assert_eq!((outcome.exit_code, step_ran), (0, true));
}

#[test]
fn the_guard_ends_at_the_second_snapshot_that_cannot_reach_a_returned_broker() {
    let mut guard = Guard::new(Ignore::default(), 600_000);
    let copies = copies("trials/unreachable.tar.gz");
    let last = copies.iter().find(|(name, bytes)| {
        let (contents, extras) = read_copy(bytes);
        let now_ms = extras.time.unwrap().unix_ms() as u64;
        if name.contains("after") {
            guard.step_ended(true, now_ms);
        }
        matches!(guard.add(contents, extras, now_ms).unwrap(), Action::End)
    });
    assert_eq!(last.unwrap().0, "0005-after.tar.gz");
    let outcome = guard.outcome(&[], None).unwrap();
    assert_eq!(outcome.answer.harms[0].kinds, ["settings-unread"]);
}

#[test]
fn the_guard_waits_for_a_slow_broker_although_no_settings_are_read_meanwhile() {
    let copies = copies("trials/harmless.tar.gz");
    let mut guard = Guard::new(Ignore::default(), 600_000);
    let mut add = |bytes: &[u8], has_ended: bool, late_ms: u64| {
        let (contents, extras) = read_copy(bytes);
        let now_ms = extras.time.unwrap().unix_ms() as u64 + late_ms;
        if has_ended {
            guard.step_ended(true, now_ms);
        }
        guard.add(contents, extras, now_ms).unwrap()
    };
    for (_, bytes) in copies.iter().filter(|(name, _)| name.contains("before")) {
        add(bytes, false, 0);
    }
    let is_away = |bytes: &[u8]| {
        let extras = read_copy(bytes).1;
        let mut rows = extras.topics.values().flat_map(|topic| &topic.partitions);
        extras.broker_settings.is_none() && rows.any(|row| row.isr.len() < row.replicas.len())
    };
    let away = copies.values().find(|bytes| is_away(bytes)).unwrap();
    for late_ms in (0..200_000).step_by(20_000) {
        let action = add(away, late_ms == 0, late_ms);
        assert!(matches!(action, Action::Copy { .. }), "{late_ms}");
    }
}

/// A restart with the lines of a plan, while other teams work.
#[derive(Deserialize)]
struct StepInUse {
    witness: Witness,
    lines: Vec<Line>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Line {
    archive: String,
    #[serde(flatten)]
    options: Options,
    exit_code: u8,
    way_on_exit_code: Option<u8>,
}

#[test]
fn in_a_cluster_in_use_a_harmful_step_stops_and_a_harmless_one_has_a_way_on() {
    let steps: Vec<StepInUse> =
        serde_json::from_str(&read(&tests().join("cases/guard/steps/in-use.json"))).unwrap();
    assert!(steps.iter().any(|step| step.witness.is_harmful));
    for StepInUse { witness, lines } in steps {
        for line in &lines {
            let (outcome, _) = replay(&format!("steps/{}", line.archive), &line.options);
            let label = format!("{}: {}", line.archive, guide::text(&outcome.answer));
            assert_eq!(outcome.exit_code, line.exit_code, "{label}");
            assert!(
                witness.is_harmful || line.exit_code == 0 || line.way_on_exit_code == Some(0),
                "{label}"
            );
        }
        assert!(!witness.is_harmful || lines.iter().any(|line| line.exit_code == 1));
    }
}

#[test]
fn a_restart_that_is_expected_and_not_seen_is_no_pass() {
    let options = Options { expects_restart: true, ..Options::default() };
    let (outcome, _) = replay("runs/kafka-controller-restart-102.tar.gz", &options);
    let text = guide::text(&outcome.answer);
    assert!(outcome.exit_code == 2 && text.contains("waiting for the expected restart"), "{text}");
    assert_eq!(replay("runs/kaas-restart-1.tar.gz", &options).0.exit_code, 0);
}

#[test]
fn a_failure_names_the_brokers_that_were_down_together_and_the_groups_that_are_not_cleared() {
    let (outcome, _) = replay(
        "../evidence/kaas/gap-all-copies.tar.gz",
        // The step has restarted more brokers than this command names.
        &Options {
            step: Some("kubectl delete pod prod-kaas-0"),
            ignore: ["carts", "coupons", "skew-c"]
                .map(|id| format!("group={id},code=offsets-at-risk"))
                .into(),
            ..Options::default()
        },
    );
    let limits = String::from_iter(outcome.answer.limits.iter().map(|limit| limit.text() + "\n"));
    assert_eq!(outcome.exit_code, 1);
    assert!(outcome.answer.harms.iter().any(|harm| harm.kinds == ["down-together"]));
    assert!(
        limits.lines().any(|line| line.starts_with("Not cleared") && line.contains("\"search\"")),
        "{limits}"
    );
    assert!(!restore(&outcome).contains_key("search"));
}

#[test]
fn real_runs_get_their_verdict_and_the_restore_that_worked() {
    let runs: Vec<Run> =
        serde_json::from_str(&read(&tests().join("cases/guard/runs.json"))).unwrap();
    assert!(!runs.is_empty());
    for run in runs {
        let (outcome, step_ran) = replay(&run.archive, &run.options);
        let (label, restored) =
            (format!("{}: {}", run.archive, guide::text(&outcome.answer)), restore(&outcome));
        assert_eq!(
            (outcome.exit_code, step_ran),
            (run.replayed_exit_code.unwrap_or(run.exit_code), run.step_ran),
            "{label}"
        );
        if run.archive.contains("restart") {
            assert_eq!(
                changes(outcome).difference(&["idle-group-moved"].into()).next(),
                None,
                "{label}"
            );
        }
        assert!(restored.keys().eq(&run.harmed), "{label}");
        assert_eq!(restored, run.restored, "{label}");
    }
}

#[test]
fn a_stuck_upgrade_is_refused_at_once_with_its_rollback() {
    let bytes = &copies("runs/kaas-rolled-back.tar.gz").pop_first().unwrap().1;
    let mut guard = Guard::new(Ignore::default(), 600_000);
    let [_, second] = [0, 1_000].map(|now_ms| {
        let (contents, extras) = read_copy(bytes);
        guard.add(contents, extras, now_ms).unwrap()
    });
    assert!(matches!(second, Action::End));
    let outcome = guard.outcome(&[], None).unwrap();
    let commands = outcome.answer.steps.iter().filter_map(|step| step.command.as_ref());
    let commands = Vec::from_iter(commands.map(|command| command.text(&outcome.answer.target)));
    assert_eq!(outcome.exit_code, 1);
    assert_eq!(
        commands[1],
        "kaas-orrery guard --release prod -n kafka --ignore broker=kaas-2,code=broker-not-back --ignore code=rollout-unfinished --expect-restart -- helm -n kafka rollback prod"
    );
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

/// A change of wording leaves this golden file as it is, so each difference there needs a reason.
#[test]
fn every_recorded_run_decides_as_recorded() {
    let list = |path: &str| read(&tests().join("cases/guard").join(path));
    let runs: Vec<Run> = serde_json::from_str(&list("runs.json")).unwrap();
    let mut all = Vec::from_iter(runs.into_iter().map(|run| (run.archive, run.options)));
    for layout in ["combined", "dedicated"] {
        let steps: Vec<DrawnStep> =
            serde_json::from_str(&list(&format!("steps/{layout}.json"))).unwrap();
        all.extend(steps.into_iter().map(|step| {
            (format!("steps/{}", step.archive), Options { expects_restart: true, ..step.options })
        }));
    }
    let steps: Vec<StepInUse> = serde_json::from_str(&list("steps/in-use.json")).unwrap();
    let lines = steps.into_iter().flat_map(|step| step.lines);
    all.extend(lines.map(|line| (format!("steps/{}", line.archive), line.options)));
    let others = ["crashes-between-whole-snapshots", "erased-but-passed", "hidden-groups"];
    all.extend(others.map(|name| (format!("{name}.tar.gz"), Options::default())));

    let mut lines = Vec::new();
    for (archive, options) in all {
        let (outcome, step_ran) = replay(&archive, &options);
        lines.extend([archive, format!("  exit {}, step ran: {step_ran}", outcome.exit_code)]);
        lines.extend(facts(outcome).into_iter().map(|fact| format!("  {fact}")));
    }
    golden("snapshots/guard-oracle.txt", &(lines.join("\n") + "\n"));
}

/// The harms, the problems with their subjects, and the commands, without any sentence.
fn facts(outcome: GuardResult) -> Vec<String> {
    let answer = &outcome.answer;
    let harms = answer.harms.iter().map(|harm| format!("harm {}", harm.kinds.join(" ")));
    let problems = outcome.compared.into_iter().flat_map(problems);
    let problems =
        problems.map(|one| format!("{:?} {} {}", one.status, one.code, one.ignore.join(" ")));
    let commands = answer.steps.iter().filter_map(|step| step.command.as_ref());
    let commands = commands.map(|command| format!("$ {}", command.text(&answer.target)));
    harms.chain(problems).chain(commands).collect()
}

fn problems(compared: Compared) -> Vec<ProblemReport> {
    let judgement = match compared {
        Compared::Volumes(compared) => compared.judgement,
        Compared::Tables(compared) => compared.judgement,
    };
    judgement.unwrap().problems().unwrap()
}

/// The codes of the changes to review.
fn changes(outcome: GuardResult) -> BTreeSet<&'static str> {
    problems(outcome.compared.unwrap())
        .into_iter()
        .filter(|one| one.status == Standing::Changed)
        .map(|one| one.code)
        .collect()
}

fn restore(outcome: &GuardResult) -> BTreeMap<String, String> {
    let files = match &outcome.compared {
        Some(Compared::Volumes(compared)) => compared.restore.files(Locale::English),
        Some(Compared::Tables(compared)) => compared.restore.files(Locale::English),
        None => Vec::new(),
    };
    files.into_iter().filter_map(|file| Some((file.group_id?.to_string(), file.text))).collect()
}

/// Also returns whether the guard started the step. Where the recording ends, its time is up.
fn replay(archive: &str, options: &Options) -> (GuardResult, bool) {
    let timeout_ms = options.timeout_ms.unwrap_or(600_000);
    let accepted = options.step.is_none().then_some("code=offsets-at-risk");
    let ignore = Ignore::parse(options.ignore.iter().map(String::as_str).chain(accepted)).unwrap();
    let step = Vec::from_iter(options.step.unwrap_or_default().split(' ').map(str::to_owned));
    let copies = copies(archive);
    let expected = options.expects_restart.then_some(NonZeroUsize::MIN);
    let (mut guard, mut step_ran) =
        (Guard::new(ignore, timeout_ms).expecting(expected).before(&step), false);
    let mut failures = options.failed_snapshots_ms.iter().peekable();
    for (index, (name, bytes)) in copies.iter().enumerate() {
        let (contents, extras) = read_copy(bytes);
        let next = copies.keys().nth(index + 1);
        let is_last = next.is_none_or(|next| !step_ran && !next.contains("before"));
        let now_ms = extras.time.unwrap().unix_ms() as u64;
        while let Some(failed_ms) = failures.next_if(|ms| **ms < now_ms) {
            guard.copy_failed(*failed_ms);
        }
        if name.contains("after") {
            guard.step_ended(true, now_ms);
        }
        let mut action = guard.add(contents, extras, now_ms).unwrap();
        // A manifest does not have the guard's own clock, so a wait for a fixed time can need the last copy again.
        for late_ms in [30_000, timeout_ms] {
            if is_last && !options.is_cut_short && matches!(action, Action::Copy { .. }) {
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
    let (volume, extras) =
        Volume::read_copy(opened.into_files("copy", Locale::English).unwrap(), Locale::English);
    (Contents::Volume(volume.into()), extras)
}

/// The groups for which a guard still waits after the snapshots from before a recorded step.
fn awaited_groups(step: &str, installed_chart: &str) -> String {
    let step = Vec::from_iter(step.split(' ').map(str::to_owned));
    let mut guard = Guard::new(Ignore::default(), 8_000).before(&step);
    guard.compare_charts("name: kaas\nversion: 0.1.0\nappVersion: 0.3.7", installed_chart);
    let copies = copies("runs/kaas-pod-deleted-1.tar.gz");
    for (_, bytes) in copies.iter().filter(|(name, _)| name.contains("before")) {
        let (contents, extras) = read_copy(bytes);
        let ms = extras.time.unwrap().unix_ms() as u64;
        assert!(!matches!(guard.add(contents, extras, ms).unwrap(), Action::Run(_)));
    }
    let outcome = guard.outcome(&[], None).unwrap();
    assert_eq!(outcome.exit_code, 1);
    outcome.answer.steps[0].groups.join(" ")
}

#[test]
fn a_step_waits_for_the_running_groups_that_it_can_move() {
    let (installed, all) =
        ("kaas-0.1.0 0.3.7", "billing carts coupons search skew-a skew-c skew-e");
    let scale = "helm upgrade prod chart --reuse-values --set broker.replicaCount=2";
    for (step, chart, running) in [
        ("kubectl delete pod/prod-kaas-0", "", "carts coupons"),
        (scale, installed, "skew-c skew-e"),
        (scale, "kaas-0.2.0 0.3.7", all),
        (scale, "kaas-0.1.0 0.3.6", all),
        (scale, "", all),
        (&format!("{scale} --set image.tag=2"), installed, all),
        ("./restart.sh", "", all),
    ] {
        assert_eq!(awaited_groups(step, chart), running, "{step} on {chart}");
    }
}

#[test]
fn no_recorded_restart_that_erased_offsets_runs_without_an_option() {
    let options =
        Options { timeout_ms: Some(20_000), step: Some("./restart.sh"), ..Options::default() };
    for name in ["pod-deleted-1", "pod-deleted-2", "pod-deleted-3", "pod-deleted-4", "helm-running"]
    {
        let (outcome, step_ran) = replay(&format!("runs/kaas-{name}.tar.gz"), &options);
        assert_eq!((outcome.exit_code, step_ran), (1, false), "{name}");
    }
}

#[test]
fn a_restart_passes_without_an_option_once_the_files_are_75_seconds_old() {
    let options = Options { step: Some("./restart.sh"), ..Options::default() };
    let (outcome, step_ran) = replay("runs/kaas-restart-1.tar.gz", &options);
    assert_eq!((outcome.exit_code, step_ran), (0, true));
}

/// On real kaas, the consumers ran for 100 s more, and were then stopped.
#[test]
fn a_restart_waits_for_running_consumers_and_goes_on_once_they_have_stopped() {
    let (archive, mut guard) =
        ("waits-for-consumers.tar.gz", Guard::new(Ignore::default(), 600_000));
    let mut first_ms = None;
    let waited_ms = copies(archive).values().find_map(|bytes| {
        let (contents, extras) = read_copy(bytes);
        let ms = extras.time.unwrap().unix_ms() as u64;
        let waited_ms = ms - *first_ms.get_or_insert(ms);
        matches!(guard.add(contents, extras, ms).unwrap(), Action::Run(_)).then_some(waited_ms)
    });
    assert!((174_000..=177_000).contains(&waited_ms.unwrap()), "{waited_ms:?}");

    let options =
        Options { step: Some("./restart.sh"), expects_restart: true, ..Options::default() };
    let (outcome, step_ran) = replay(archive, &options);
    assert_eq!((outcome.exit_code, step_ran), (0, true));
}

#[test]
fn a_broker_that_keeps_crashing_fails_although_each_crash_makes_a_tool_fail() {
    let (outcome, _) = replay("crashes-between-whole-snapshots.tar.gz", &Options::default());
    let text = guide::text(&outcome.answer);
    assert!(
        outcome.exit_code == 1 && text.contains("restarted-again") && text.contains("Broker 1 "),
        "{text}"
    );
}

#[test]
fn groups_that_moved_to_a_crashed_broker_and_back_have_lost_no_offsets() {
    // Snapshot 19 omits the three groups whose preferred coordinator keeps crashing.
    let (outcome, _) = replay("steps/in-use-3-restart.tar.gz", &Options::default());
    let text = guide::text(&outcome.answer);
    assert!(text.contains("restarted-again") && text.contains("Broker 1 "), "{text}");
    assert!(restore(&outcome).is_empty(), "{text}");
}
