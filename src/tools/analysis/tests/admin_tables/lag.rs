//! Lag in one table and in two, and the conditions of `analyze`.

use orrery_analysis::assessment::Conditions;
use orrery_analysis::difference::{Compared, ComparedTables, GroupTrend, Request};
use orrery_analysis::evidence::{Evidence, Snapshot};
use orrery_analysis::tables::{Trend, analyze};
use orrery_analysis::volume::Severity;
use orrery_analysis::volume::report::Status;
use orrery_input::tables::Tables;

use super::{HEALTHY, fixture, healthy, read};

/// The rows of group `g` in topic `t`: the committed and the end offset, and the member.
fn table(rows: &[(i64, i64, &str)]) -> String {
    let row = |(index, (committed, end, member)): (usize, &(i64, i64, &str))| match committed {
        -1 => format!("g t {index} - {end} - {member} /h c\n"),
        _ => format!("g t {index} {committed} {end} {} {member} /h c\n", end - committed),
    };
    let header =
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
    header.to_owned() + &String::from_iter(rows.iter().enumerate().map(row))
}

#[test]
fn a_gate_judges_the_trends() {
    let extras = Default::default();
    let exit_code = |committed| {
        let [before, after] =
            [(10, 500, "a"), (committed, 900, "a")].map(|row| read(&table(&[row])));
        let evidence = Evidence {
            interval_ms: Some(60_000),
            ..Evidence::of(
                Snapshot::of_tables(&before, &extras),
                Snapshot::of_tables(&after, &extras),
            )
        };
        let mut compared =
            Compared::of(evidence, Request::new(&["stalled".to_owned()], None).unwrap()).unwrap();
        compared.judgement().as_ref().unwrap().gate.exit_code
    };
    assert_eq!([10, 900].map(exit_code), [1, 0]);
}

#[test]
fn lag_is_located_and_judged() {
    let lag = analyze(&read(&table(&[(0, 10, "a"), (0, 300, "b"), (0, 295, "a"), (-1, 7, "b")])))
        .lag
        .unwrap();
    assert_eq!((lag.total, lag.is_lower_bound, lag.topics[0].partitions), (605, true, 3));
    assert_eq!(
        (lag.partitions[0].partition, &*lag.members[0].member_id, lag.members[0].lag),
        (1, "a", 305)
    );

    let many: Vec<_> =
        (0..12).map(|n| (0, 500, ["a", "b", "c"].get(n).copied().unwrap_or("a"))).collect();
    let cases: [(&[_], _); 6] = [
        (&[(0, 99, "-")], Some(("finding-empty-group-lag-small", Severity::Info))),
        (&[(0, 100, "-")], Some(("finding-empty-group-lag", Severity::Warning))),
        (&[(0, 999, "a"), (0, 0, "b")], None),
        (&[(0, 90_000, "a"), (0, 80_000, "b")], None),
        (
            &[(0, 5_000, "a"), (0, 10, "b"), (0, 0, "c")],
            Some(("finding-lag-skewed", Severity::Warning)),
        ),
        (&many, Some(("tables-skewed-member", Severity::Warning))),
    ];
    for (rows, expected) in cases {
        let found = analyze(&read(&table(rows))).findings;
        let first = found.first().map(|finding| (finding.message.key.id, finding.kind.severity));
        assert_eq!(first, expected, "{rows:?}");
    }
}

#[test]
fn a_lagging_cluster_is_healthy_only_within_a_limit() {
    let text = healthy(&HEALTHY).replace(
        "10              10              0               worker-",
        "10              510             500             worker-",
    );
    let tables = read(&text);
    let report = analyze(&tables);
    assert_eq!(report.verdict.status, Status::Inconclusive);
    let situation =
        orrery_analysis::tables::Analysis::new(&tables, &mut Default::default()).situation();
    let worst = situation.worst().unwrap();
    let subjects = worst.subjects();
    assert_eq!(
        (worst.code(), subjects[0].get(orrery_analysis::ignore::Field::Group)),
        ("lag", Some("atlas"))
    );
    for (fail_on, exit_code) in [("error", 2), ("lag>3000", 0), ("lag>2999", 1)] {
        let conditions = Conditions::parse(&[fail_on.to_owned()], true).unwrap();
        assert_eq!(
            conditions
                .judge_tables(&orrery_analysis::tables::Analysis::new(
                    &tables,
                    &mut Default::default()
                ))
                .gate
                .exit_code,
            exit_code,
            "{fail_on}"
        );
    }
}

#[test]
fn a_lag_limit_never_passes_for_lack_of_data() {
    let small = table(&[(0, 50, "a")]);
    let cases = [
        (small.clone(), 0),
        (table(&[(0, 50, "a"), (-1, 50, "a")]), 0),
        (table(&[(0, 50, "a"), (-1, 51, "a")]), 2),
        (table(&[(0, 101, "a"), (-1, 51, "a")]), 1),
        (format!("{small}g t 1 0 9"), 2),
        (format!("{small}..."), 2),
        (format!("{small}\nGROUP STATE\nother Stable\n"), 2),
        (format!("{small}Error: Executing consumer group command failed due to a timeout"), 2),
        (healthy(&["offsets-topic"]), 2),
        (healthy(&["state"]), 2),
        ("TOPIC PARTITION LAG\nt 0 900\nTOPIC PARTITION LAG\nu 0 0".to_owned(), 2),
    ];
    let conditions = Conditions::parse(&["LAG > 100".to_owned()], false).unwrap();
    for (text, exit_code) in cases {
        let tables = read(&text);
        assert_eq!(
            conditions
                .judge_tables(&orrery_analysis::tables::Analysis::new(
                    &tables,
                    &mut Default::default()
                ))
                .gate
                .exit_code,
            exit_code,
            "{text}"
        );
    }
}

#[test]
fn two_tables_give_the_trend_and_the_time_left() {
    let before = read(&table(&[(1_000, 7_000, "a"), (1_000, 7_000, "b")]));
    let cases = [
        ([(1_000, 8_000), (1_000, 8_000)], Trend::Stalled, None),
        ([(1_000, 7_100), (7_000, 7_100)], Trend::Stalled, None),
        ([(1_500, 8_000), (1_500, 8_000)], Trend::Slow, None),
        ([(1_050, 7_100), (7_000, 7_100)], Trend::Slow, None),
        ([(4_000, 8_000), (4_000, 8_000)], Trend::CatchingUp, Some(120)),
        // The slower member decides.
        ([(3_000, 8_000), (7_000, 8_000)], Trend::CatchingUp, Some(300)),
        ([(7_990, 8_000), (8_000, 8_000)], Trend::CaughtUp, None),
        ([(0, 8_000), (4_000, 8_000)], Trend::Reset, None),
        ([(-1, 8_000), (-1, 8_000)], Trend::Unknown, None),
    ];
    for (offsets, trend, seconds_left) in cases {
        let [first, second] = offsets;
        let after = read(&table(&[(first.0, first.1, "a"), (second.0, second.1, "b")]));
        let group = &diff(&before, &after, Some(60_000)).groups[0];
        assert_eq!((group.trend, group.seconds_left), (trend, seconds_left), "{offsets:?}");
        assert_eq!(diff(&before, &after, None).groups[0].seconds_left, None);
        let swapped = diff(&after, &before, None);
        assert_eq!(swapped.reversed, trend != Trend::Unknown, "{offsets:?}");
    }
}

#[test]
fn caught_up_needs_every_consumed_partition() {
    let idle = table(&[(5, 5, "a")]);
    let cases = [
        (idle.clone(), table(&[(5, 6, "a")]), Trend::CaughtUp),
        (idle.clone(), table(&[(5, 7, "a")]), Trend::Unknown),
        (idle.clone(), table(&[(5, 30, "a")]), Trend::Stalled),
        (idle.clone(), table(&[(5, 5, "a"), (1, 900, "a")]), Trend::Unknown),
        (idle.clone(), format!("{idle}g t 1 1"), Trend::Unknown),
        (
            format!("{idle}g u 0 1 1 0 b /h c"),
            format!("{idle}g u 0 1 901 900 - - -"),
            Trend::Stalled,
        ),
    ];
    for (before, after, trend) in cases {
        let found = diff(&read(&before), &read(&after), None);
        assert_eq!(found.groups[0].trend, trend, "{after}");
    }
}

#[test]
fn the_times_come_from_date_watch_or_a_prefix() {
    let stamps: [fn(u32, &str) -> String; 5] = [
        |minute, text| format!("Mon Mar  9 09:1{minute}:02 UTC 2026\n{text}"),
        |minute, text| {
            format!(
                "$ date\nMon 09 Mar 2026 09:1{minute}:02 PM CET\n$ kafka-consumer-groups --describe --group g\n{text}"
            )
        },
        |minute, text| format!("2026-03-09T09:1{minute}:02+08:00\n\n{text}"),
        |minute, text| {
            format!(
                "Every 2.0s: kafka-consumer-groups --describe --group g   node-1: Mon Mar  9 09:1{minute}:02 2026\n\n{text}"
            )
        },
        |minute, text| {
            text.lines().map(|line| format!("2026-03-09T09:1{minute}:02.5Z {line}\n")).collect()
        },
    ];
    for stamp in stamps {
        let [before, after] = [(0, 0), (2, 500)].map(|(minute, committed)| {
            let tables = read(&stamp(minute, &table(&[(committed, 1_000, "a")])));
            orrery_input::tables::Tables::of_files(&tables.files).unwrap()
        });
        let group = &diff(&before, &after, None).groups[0];
        assert_eq!(
            (group.interval_ms, group.seconds_left),
            (Some(120_000), Some(120)),
            "{}",
            stamp(0, "")
        );
        assert!(diff(&after, &before, None).reversed);
    }
}

#[test]
fn trends_and_times_agree_with_a_real_broker() {
    let compare = |prefix: &str| {
        let [before, after] = ["before", "after"]
            .map(|name| read(&fixture(&format!("catching-up/{prefix}{name}.txt"))));
        diff(&before, &after, None).groups
    };
    let (backlog, steady) = (compare(""), compare("steady-"));
    let find = |groups: &[GroupTrend], id: &str| {
        groups.iter().find(|group| group.group_id == id).unwrap().clone()
    };
    // The measured seconds, and the allowed error in percent.
    let cases = [
        ("even", 121, 7),
        ("even-small-fetch", 121, 7),
        ("even-small-records", 121, 7),
        ("uneven", 121, 7),
        ("hot-partition", 128, 18),
    ];
    for (id, measured, percent) in cases {
        let left = find(&backlog, id).seconds_left.expect(id);
        assert!(left.abs_diff(measured) * 100 <= measured * percent, "{id}: {left}");
        assert_eq!(find(&steady, id).trend, Trend::CaughtUp, "{id}");
    }
    for groups in [&backlog, &steady] {
        let trends = ["slow", "paused"].map(|id| find(groups, id).trend);
        assert_eq!(trends, [Trend::Slow, Trend::Stalled]);
    }
}

#[test]
fn progress_is_judged_against_what_arrived() {
    let before = read(&table(&[(1_000, 1_020, "a"), (1_000, 1_000, "a")]));
    for (rows, interval_ms, trend) in [
        // 20 records arrive per second, and the last commit is 55 s old.
        ([(2_300, 3_420, "a"); 2], Some(120_000), Trend::CaughtUp),
        ([(2_300, 3_420, "a"); 2], None, Trend::Unknown),
        ([(1_500, 3_420, "a"); 2], Some(120_000), Trend::Slow),
        ([(93_400, 93_420, "a"), (1_000, 1_600, "a")], Some(120_000), Trend::Stalled),
    ] {
        let found = diff(&before, &read(&table(&rows)), interval_ms);
        assert_eq!(found.groups[0].trend, trend, "{rows:?}");
    }
}

#[test]
fn date_is_read_in_other_locales() {
    let time = |date: &str| read(&format!("{date}\n{}", table(&[(1, 2, "a")]))).groups["g"].time_ms;
    let expected = time("Tue Mar  9 09:10:00 UTC 2027");
    assert!(expected.is_some());
    for date in [
        "2027年 03月 09日 星期二 09:10:00 UTC",
        "2027年  3月  9日 火曜日 09:10:00 UTC",
        "2027. 03. 09. (화) 09:10:00 UTC",
        "Tue 9. Mar 10:10:00 CET 2027",
        "Tue  9 Mar 09:10:00 UTC 2027",
    ] {
        assert_eq!(time(date), expected, "{date}");
    }
    // A month in another language leaves the time unknown. The French "mar." is Tuesday.
    for date in ["Di 9. Mär 10:10:00 CET 2027", "mar. 06 avril 2027 09:10:00 UTC"] {
        assert_eq!(time(date), None, "{date}");
    }
}

struct Diff {
    groups: Vec<GroupTrend>,
    reversed: bool,
}

fn diff(before: &Tables, after: &Tables, interval_ms: Option<u64>) -> Diff {
    let extras = Default::default();
    let [first, second] = [before, after].map(|tables| Snapshot::of_tables(tables, &extras));
    let evidence = Evidence { interval_ms, ..Evidence::of(first, second) };
    let compared = ComparedTables::of(evidence, [before, after], Default::default()).unwrap();
    Diff {
        groups: compared.groups.iter().map(|group| group.report()).collect(),
        reversed: compared.changes.reversed,
    }
}
