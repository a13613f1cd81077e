//! Who consumed each partition when, and the lag that follows.

use orrery_measure::ownership::{Consumption, Lag, Ownership, TimerWait, Workload};
use orrery_model::client::ImpactTotals;
use orrery_scenario::{self as scenario, Playback, SETTLE_MS};
use orrery_testing::{Tally, files, parse};
use serde_json::{Value, json};

/// Consumers `c-0` and `c-1` of the group `g` on two partitions, until 200 s.
fn play(flavor: &str, settings: &Value, later: &Value) -> Ownership {
    let mut start = json!({"client": "start", "id": "c", "group": "g", "count": 2});
    start.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    let steps: Vec<_> = [&start].into_iter().chain(later.as_array().unwrap()).collect();
    let mut file = json!({"scenario": 1, "name": "t", "title": "t", "flavor": flavor, "elections": "auto", "brokers": ["b0", "b1", "b2"], "topics": {"t": 2}, "steps": steps});
    if flavor == "kaas" {
        file["clock"] = "auto".into();
    }
    Ownership::of(
        &Playback::new(scenario::parse(&file.to_string()).unwrap(), 200_000).unwrap(),
        "g",
    )
}

fn lag(ownership: &Ownership) -> Lag {
    ownership.lag(Workload::default())
}

/// When the partitions were first assigned, which starts the commit interval.
fn assigned_at(ownership: &Ownership) -> u64 {
    ownership.intervals(&ownership.rows[0])[0].end
}

#[test]
fn the_history_of_every_scenario_adds_up_to_its_reported_impact() {
    const RULE: &str = "the unconsumed time adds up";
    let tally = Tally::new(&[RULE]).at_least(31, RULE);
    for file in files("scenarios/clients") {
        let scenario = parse(&file);
        let end = scenario.steps.last().unwrap().at + SETTLE_MS;
        let playback = Playback::new(scenario, end).unwrap();
        for (group, impact) in playback.impact(playback.len()) {
            let (ownership, totals) =
                (Ownership::of(&playback, &group), ImpactTotals::of([&impact]));
            let duplicate_ms =
                ownership.total_ms(|what| matches!(what, Consumption::Duplicate(..)));
            assert_eq!(
                (ownership.rows.len(), ownership.unconsumed_ms(), duplicate_ms),
                (impact.partitions.len(), totals.unconsumed_ms, totals.duplicate_ms),
                "{}",
                file.display()
            );
            tally.count_if(RULE, totals.unconsumed_ms > 0);
        }
    }
}

#[test]
fn a_healthy_group_lags_by_at_most_one_commit_interval() {
    for (settings, seconds) in [(json!({}), 5), (json!({"autoCommitIntervalMs": 1000}), 1)] {
        let lag = lag(&play("kafka", &settings, &json!([])));
        assert!((10 * seconds..=20 * seconds).contains(&lag.peak()), "{}", lag.peak());
        assert_eq!((lag.repeated, lag.skipped), (0, 0));
    }
}

#[test]
fn a_crash_repeats_the_records_since_the_last_commit_and_a_close_repeats_none() {
    for settings in
        [json!({}), json!({"assignor": "cooperative-sticky"}), json!({"groupProtocol": "consumer"})]
    {
        let [crashed, closed] = ["crash", "stop"].map(|command| {
            play("kafka", &settings, &json!([{"at": 61_500, "client": command, "id": "c-1"}]))
        });
        let gaps =
            |row| crashed.intervals(row).into_iter().filter(|interval| interval.start == 61_500);
        let row = crashed.rows.iter().find(|row| gaps(row).count() > 0).unwrap();
        let intervals = crashed.intervals(row);
        let gap = intervals.iter().position(|interval| interval.start == 61_500).unwrap();
        let uncommitted_ms = (61_500 - intervals[gap - 1].start) % 5_000;
        assert_eq!(lag(&crashed).repeated, uncommitted_ms / 100, "{settings}");
        let backlog = crashed.backlog(row, Workload::default(), 91_500);
        assert_eq!((backlog.unprocessed, backlog.lag), (300, 300 + uncommitted_ms / 100));
        assert!(
            crashed
                .waits
                .iter()
                .any(|wait| wait.start == 61_500 && wait.setting.ends_with("session.timeout.ms"))
        );
        assert!(lag(&crashed).samples.last().unwrap().1.lag <= 100);
        assert_eq!((lag(&closed).repeated, lag(&closed).skipped), (0, 0));
    }
}

#[test]
fn a_crash_before_the_first_commit_skips_to_the_end() {
    let ownership = play(
        "kafka",
        &json!({"autoCommitIntervalMs": 100_000}),
        &json!([{"at": 20_000, "client": "crash", "id": "c-1"}]),
    );
    let intervals = ownership.rows.iter().flat_map(|row| ownership.intervals(row));
    let gap = intervals.into_iter().find(|interval| interval.start == 20_000).unwrap();
    assert_eq!(
        (lag(&ownership).skipped, lag(&ownership).repeated),
        ((gap.end - gap.start) / 100, 0)
    );
}

#[test]
fn consumers_slower_than_the_producer_fall_behind_for_good() {
    let ownership = play("kafka", &json!({}), &json!([]));
    let backlog = ownership.backlog(
        &ownership.rows[0],
        Workload { produced: 10, processed: 4 },
        assigned_at(&ownership) + 100_000,
    );
    assert_eq!((backlog.unprocessed, backlog.lag), (600, 600));
}

#[test]
fn a_consumer_that_is_cut_off_processes_what_its_successor_processes_again() {
    let ownership =
        play("kafka", &json!({}), &json!([{"at": 30_000, "cluster": "cut", "id": "c-1"}]));
    assert!(ownership.total_ms(|what| matches!(what, Consumption::Duplicate(..))) > 100_000);
    // It commits every 5 s until the first heartbeat that fails, and processes 10 records a second to the end.
    let last_commit = 33_000 - (33_000 - assigned_at(&ownership)) % 5_000;
    assert_eq!(lag(&ownership).repeated, (200_000 - last_commit) / 100);
}

#[test]
fn the_gap_after_a_kaas_failover_is_attributed_to_the_move() {
    let settings = |broker| {
        let kill = json!([{"at": 30_000, "cluster": "kill", "broker": broker}]);
        let waits = play("kaas", &json!({}), &kill).waits;
        Vec::from_iter(waits.iter().map(|wait| wait.setting))
    };
    assert_eq!(["b0", "b1", "b2"].map(settings).concat(), [TimerWait::COORDINATOR_MOVED]);
}

#[test]
fn a_stalled_consumer_owns_its_partition_until_the_poll_interval_ends() {
    let stall = json!([{"at": 30_000, "client": "pause", "id": "c-1", "what": "poll"}]);
    let ownership = play("kafka", &json!({"maxPollIntervalMs": 60_000}), &stall);
    assert!(ownership.total_ms(|what| matches!(what, Consumption::Stalled(_))) >= 60_000);
    let wait = ownership.waits.iter().find(|wait| wait.setting == "max.poll.interval.ms").unwrap();
    assert_eq!((wait.start, wait.end), (30_000, 90_000));
}

#[test]
fn a_coordinator_failover_repeats_records_in_kaas_only() {
    let repeated = |flavor: &str| {
        let kills = (0..3).map(
            |broker| json!([{"at": 61_500, "cluster": "kill", "broker": format!("b{broker}")}]),
        );
        kills.map(|kill| lag(&play(flavor, &json!({}), &kill)).repeated).sum::<u64>()
    };
    assert!(repeated("kaas") > 0);
    assert_eq!(repeated("kafka"), 0);
}
