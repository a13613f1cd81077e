//! Hand-written requests: defaults, validation, predictions and scripts.

use orrery_model::base::json::Json;
use orrery_scenario::{Playback, requests};
use orrery_session::view::activity::Traffic;
use orrery_session::view::compose::{Composer, Draft, Prediction, Script};
use serde_json::{Value, json};

use crate::activity::play;

#[derive(Clone)]
struct Run {
    flavor: &'static str,
    steps: Vec<Value>,
    now: u64,
}

impl Run {
    fn new(flavor: &'static str) -> Self {
        Self { flavor, steps: vec![json!({"cluster": "heal"})], now: 0 }
    }

    fn playback(&self, end: u64) -> Playback {
        play(self.flavor, &json!(self.steps), end)
    }

    fn composer(&self) -> Composer {
        let playback = self.playback(self.now);
        Composer::new(&playback, playback.len(), self.now).unwrap()
    }

    fn with(&self, steps: &[Json]) -> Self {
        let mut run = self.clone();
        for step in steps {
            let mut step: Value = serde_json::from_str(&step.to_text()).unwrap();
            run.now = self.now + step["at"].as_u64().unwrap_or_default();
            step["at"] = json!(run.now);
            run.steps.push(step);
        }
        run
    }

    fn after(&self, script: Script) -> Self {
        self.with(&self.composer().script(script, "search").unwrap())
    }

    fn group(&self, id: &str) -> (&'static str, usize) {
        let composer = self.composer();
        let group = composer.simulation().cluster().resident_group(id).unwrap();
        (group.state().as_str(), group.member_count())
    }
}

fn draft(api: &str, group: &str) -> Draft {
    Draft { api: api.to_owned(), group: Some(group.to_owned()), ..Draft::default() }
}

#[test]
fn every_default_request_gets_its_predicted_response() {
    let [kaas, kafka] = ["kaas", "kafka"].map(|flavor| Run::new(flavor).after(Script::Join));
    let producing =
        kaas.with(&[kaas.composer().form(&draft("InitProducerId", "search")).unwrap().step]);
    for run in [Run::new("kaas"), Run::new("kafka"), kaas, kafka, producing] {
        let composer = run.composer();
        for api in requests(composer.flavor()) {
            for version in (api.versions.0..=api.versions.1).map(Some).chain([None]) {
                let form = composer.form(&Draft { version, ..draft(&api.name, "search") }).unwrap();
                let context = format!("{} {}", run.flavor, form.step.to_text());
                let Ok(Prediction::Response(predicted, _)) =
                    composer.predict(&form.request.expect(&context))
                else {
                    panic!("no response to {context}");
                };
                let playback = run.with(&[form.step]).playback(predicted.at);
                let sent = Traffic::of(&playback).exchanges.pop().expect(&context);
                assert_eq!(sent.response(&playback), Some(*predicted), "{context}");
            }
        }
    }
}

#[test]
fn scripts_join_commit_and_leave_in_both_systems() {
    for flavor in ["kaas", "kafka"] {
        let run = Run::new(flavor);
        let error = run.composer().script(Script::Leave, "search").unwrap_err();
        assert_eq!(error.text(), "Group \"search\" has no members.");
        let run = run.after(Script::Join).after(Script::Join).after(Script::Commit);
        assert_eq!(run.group("search"), ("Stable", 2));
        for exchange in Traffic::of(&run.playback(run.now)).exchanges {
            assert!(!exchange.reply.unwrap().summary.is_failure(), "{flavor} {}", exchange.name);
        }
        assert_eq!(run.after(Script::Leave).group("search"), ("PreparingRebalance", 1));
    }
}

#[test]
fn a_scripted_member_joins_simulated_consumers() {
    for flavor in ["kaas", "kafka"] {
        let steps = vec![json!({"client": "start", "id": "c", "group": "search"})];
        assert_eq!(
            Run { flavor, steps, now: 10_000 }.after(Script::Join).group("search"),
            ("Stable", 2)
        );
    }
}

#[test]
fn group_ids_are_sent_literally() {
    let run = Run::new("kaas");
    for group in ["$r1.memberId", "$", "$$x", "<img src=x>", " ", "\u{202e}x", &"a".repeat(10_240)]
    {
        let form = run.composer().form(&draft("JoinGroup", group)).unwrap();
        assert_eq!(run.with(&[form.step]).group(group), ("PreparingRebalance", 1));
    }
}

#[test]
fn invalid_input_is_reported_with_its_path() {
    let composer = Run::new("kaas").after(Script::Join).composer();
    let path = |draft: &Draft| {
        composer.form(draft).unwrap().request.err().map(|errors| errors[0].path.clone())
    };
    for (field, text, expected) in [
        ("generationIdOrMemberEpoch", "x", Some("$.body.generationIdOrMemberEpoch")),
        ("generationIdOrMemberEpoch", "7", None),
        ("topics", r#"[{"name": oops}]"#, Some("$.body.topics[0].name")),
        ("topics", r#"[{"name": 1}]"#, Some("$.body.topics[0].name")),
        ("topics", "", None),
    ] {
        let fields = [(("OffsetCommit".to_owned(), field.to_owned()), text.to_owned())].into();
        assert_eq!(path(&Draft { fields, ..draft("OffsetCommit", "search") }).as_deref(), expected);
    }
    for (text, expected) in [
        (r#"{"request":"Heartbeat","member":"r9"}"#, "$.member"),
        (r#"{"request":"ListGroups","at":1}"#, "$.at"),
        (r#"{"request":"ListGroups","as":"r1"}"#, "$.as"),
        (r#"{"request":"WriteTxnMarkers"}"#, "$.request"),
        (r#"{"cluster":"recompute"}"#, "$"),
        ("[]", "$"),
    ] {
        let draft = Draft { is_json: true, json: Some(text.to_owned()), ..Draft::default() };
        assert_eq!(path(&draft).as_deref(), Some(expected), "{text}");
    }
}
