//! Localizing a result translates all of its sentences and changes nothing else.

use std::num::NonZeroU32;

use orrery_analysis::plan::{PlanOptions, PlanStart, rollout};
use orrery_analysis::tables;
use orrery_analysis::volume::report::{analyze, view_of};
use orrery_analysis::volume::{File, Volume};
use orrery_input::tables::Tables;
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, ShutdownMode};
use orrery_model::base::messages::{Locale, Localize};
use orrery_model::protocol::design::{Divisor, Rules};
use orrery_testing::{read, tests};
use orrery_verify::explore::{Bounds, Explorer};
use serde::Serialize;
use serde_json::Value;

use crate::samples::volume;

#[test]
fn results_for_a_volume() {
    let (healthy, rules) = (volume("healthy"), Rules::default());
    check(analyze(&volume("messy")));
    check(orrery_measure::explain::explain(&view_of(&healthy).unwrap(), "search", &rules));
    let lone_assignment = Volume::read(vec![File {
        path: "assignment.json".to_owned(),
        text: volume("mid-rollout").accepted().map(|assignment| assignment.to_text()),
        ..File::default()
    }]);
    let diff = orrery_analysis::volume::diff::LazyDiff::of(&healthy, &lone_assignment);
    check(diff.moves(0..usize::MAX));
    check(diff.gaps);

    let start = PlanStart::of_volume(&healthy).unwrap();
    let restart = Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: ShutdownMode::Crash,
        batch: NonZeroU32::MIN,
    };
    let options =
        PlanOptions { limits: vec!["moved>1".parse().unwrap()], ..PlanOptions::default() };
    check(rollout(&start, &[restart], &options).unwrap());
}

#[test]
fn results_for_admin_tables() {
    let text = read(&tests().join("cases/kafka-tables/faults/one-replica.txt"));
    let tables = Tables::read([("input", text.as_str())]).unwrap();
    check(tables::analyze(&tables));
    check(tables::explain(&tables, &Default::default(), "orders", None));
}

#[test]
fn results_of_a_search() {
    let bounds = Bounds { brokers: 3, groups: 1, depth: 3, states: 10_000 };
    let rules = Rules { divisor: Divisor::AliveCount, ..Rules::default() };
    let mut explorer = Explorer::new(bounds, rules).unwrap();
    explorer.search(bounds.states);
    check(explorer.report());
}

fn check(result: impl Localize + Serialize) {
    let english = serde_json::to_value(&result).unwrap();
    let chinese = serde_json::to_value(result.localized(Locale::Chinese)).unwrap();
    assert_ne!(english, chinese);
    compare("$", &english, &chinese);
}

fn compare(path: &str, english: &Value, chinese: &Value) {
    match english {
        Value::Object(fields) if !path.ends_with(".args") => {
            for (name, value) in fields {
                compare(&format!("{path}.{name}"), value, &chinese[name]);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                compare(&format!("{path}[{index}]"), item, &chinese[index]);
            }
        }
        Value::String(text) if text.contains(' ') && text.ends_with('.') => {
            assert_ne!(english, chinese, "{path}");
        }
        // Headlines and the actions of a plan have no full stop.
        Value::String(text) if text.contains(' ') && !path.ends_with(".command") => {}
        _ => assert_eq!(english, chinese, "{path}"),
    }
}
