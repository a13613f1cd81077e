//! Checks every lesson.

use std::collections::BTreeMap;

use orrery_content::{Answer, Chapter, Section, course, lesson, lessons};
use orrery_model::base::messages::Locale;
use orrery_model::protocol::version::Version;
use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::{Tally, files, stem};
use serde_json::{Value, json};

use crate::claims::assert_translated;

#[test]
fn each_lesson_has_exactly_one_correct_answer() {
    for lesson in lessons() {
        assert!(lesson.answers.len() >= 3, "{}", lesson.name);
        let correct: Vec<usize> = (0..lesson.answers.len())
            .filter(|index| lesson.answers[*index].is_correct().expect(&lesson.name))
            .collect();
        assert_eq!(correct.len(), 1, "{}: {correct:?}", lesson.name);
        assert_eq!(lesson.correct_answer(), Ok(Some(correct[0])));
    }
}

#[test]
fn each_wrong_answer_is_explained() {
    for lesson in lessons() {
        let correct = lesson.correct_answer().unwrap();
        for (index, answer) in lesson.answers.iter().enumerate() {
            let why = answer.why_wrong();
            assert_eq!(why.is_none(), Some(index) == correct, "{} {index}", lesson.name);
            why.into_iter().for_each(assert_translated);
        }
    }
}

#[test]
fn a_lesson_about_a_rule_variant_has_another_answer_under_the_default_rules() {
    const RULE: &str = "a lesson sets a rule variant";
    let tally = Tally::new(&[RULE]);
    for lesson in lessons() {
        let correct = lesson.correct_answer().unwrap().unwrap();
        let mut file = scenario_file(&lesson.answers[correct]);
        if file.as_object_mut().unwrap().remove("rules").is_some() {
            tally.count(RULE);
            assert!(!passes(&file), "{}", lesson.name);
        }
    }
}

/// A lesson sets only the rule that it teaches, but kaas v0.2 had all of these variants at once.
#[test]
fn lessons_about_kaas_0_2_hold_under_all_its_rules() {
    let old_rules = json!({
        "listedBrokers": "alive-only", "firstEntry": "rendezvous", "retireEntry": "group-quiet",
        "ownershipCheck": "explicit-only", "sweep": "owned",
    });
    const RULE: &str = "an answer holds under all rules of kaas v0.2";
    let tally = Tally::new(&[RULE]);
    for lesson in lessons() {
        if !lesson.question.en.contains("kaas v0.2 ") {
            continue;
        }
        for answer in &lesson.answers {
            let mut file = scenario_file(answer);
            let rules = std::mem::replace(&mut file["rules"], old_rules.clone());
            for (rule, variant) in rules.as_object().unwrap() {
                assert_eq!(old_rules.get(rule), Some(variant), "{}", lesson.name);
            }
            assert_eq!(Ok(passes(&file)), answer.is_correct(), "{}", lesson.name);
            tally.count(RULE);
        }
    }
}

#[test]
fn the_lessons_on_kaas_run_the_newest_release_and_their_answers_hold_in_each() {
    for lesson in Section::Kaas.lessons() {
        let correct = lesson.correct_answer().unwrap().unwrap();
        let mut file = scenario_file(&lesson.answers[correct]);
        assert_eq!(file["version"], Version::default().as_str(), "{}", lesson.name);
        // The other steps may expect what only the newest release does.
        let steps = file["steps"].as_array_mut().unwrap();
        let answer = steps.pop().unwrap();
        steps.retain(|step| step.get("expectClient").is_none());
        steps.push(answer);
        for version in Version::ALL {
            file["version"] = version.as_str().into();
            assert!(passes(&file), "{} in {version:?}", lesson.name);
        }
    }
}

#[test]
fn the_newer_release_keeps_the_offset_that_the_old_lesson_erases() {
    let old = lesson("move-erases-offsets").unwrap();
    assert!(Section::History.lessons().any(|own| own.name == old.name));
    let results = old.answers.iter().map(|answer| {
        let mut file = scenario_file(answer);
        file["version"] = Version::default().as_str().into();
        passes(&file)
    });
    assert_eq!(Vec::from_iter(results), [false, false, true]);
}

/// The page stores the position of each given answer under the name of its lesson.
#[test]
fn the_answers_that_released_lessons_of_the_path_have_stored_stay_correct() {
    for (name, stored) in [
        ("crash-against-drain", 2),
        ("move-erases-offsets", 1),
        ("restart-without-a-loss", 0),
        ("restore-lost-offsets", 2),
        ("group-cannot-commit", 1),
        ("transactional-offsets-never-appear", 0),
    ] {
        let correct = lesson(name).unwrap().correct_answer();
        assert_eq!(correct, Ok(Some(stored)), "{name}");
    }
}

#[test]
fn neither_position_nor_title_reveals_the_answer() {
    let mut positions = BTreeMap::new();
    for lesson in lessons() {
        let correct = lesson.correct_answer().unwrap();
        *positions.entry(correct).or_insert(0) += 1;
        for answer in &lesson.answers {
            for locale in [Locale::English, Locale::Chinese] {
                let text = answer.text.get(locale).trim_end_matches(['.', '。']);
                assert!(!lesson.title.get(locale).contains(text), "{text}");
            }
        }
    }
    assert!(positions.len() >= 3, "{positions:?}");
    let most = positions.values().max().unwrap();
    assert!(most * 2 <= lessons().len(), "{positions:?}");
}

#[test]
fn every_file_is_embedded_under_its_name() {
    let embedded = Vec::from_iter(lessons().iter().map(|lesson| lesson.name.as_str()));
    let files = files("../src/tools/content/lessons");
    let names: Vec<&str> = files.iter().map(|file| stem(file)).collect();
    assert_eq!(embedded, names);
}

#[test]
fn lessons_are_translated() {
    for lesson in lessons() {
        let texts =
            [&lesson.title, &lesson.symptom, &lesson.cause, &lesson.remedy, &lesson.question];
        for text in texts.into_iter().chain(&lesson.checks) {
            assert_translated(text);
        }
    }
}

#[test]
fn the_course_has_every_lesson_once() {
    let mut names = Vec::from_iter(course().map(|lesson| &lesson.name));
    let mut all = Vec::from_iter(lessons().iter().map(|lesson| &lesson.name));
    names.sort_unstable();
    all.sort_unstable();
    assert_eq!(names, all);
}

fn scenario_file(answer: &Answer) -> Value {
    serde_json::from_str(&answer.scenario_text()).unwrap()
}

fn passes(file: &Value) -> bool {
    let scenario = scenario::parse(&file.to_string()).unwrap();
    scenario::run(&scenario, None).outcome() == Outcome::Passed
}

#[test]
fn the_path_takes_twenty_minutes_and_each_lesson_has_the_answer_of_the_product() {
    let path = Chapter::on_call();
    assert_eq!(path.length().text(), "6 lessons, about 20 minutes");
    let kinds = path.lessons.iter().map(|lesson| {
        let harms = lesson
            .diagnoses(Locale::English)
            .into_iter()
            .map(|(_, answer)| answer.harms.first().map_or("none", |harm| harm.kinds[0]));
        Vec::from_iter(harms).join(" ")
    });
    assert_eq!(
        Vec::from_iter(kinds),
        [
            "broker-not-back",
            "offset-reset",
            "none offsets-at-risk",
            "offset-lost",
            "entry-names-dead-broker offsets-file-refused broker-not-ready",
            "staged-offsets-stranded"
        ]
    );
    assert!(
        course()
            .map(|lesson| &lesson.name)
            .take(6)
            .eq(path.lessons.iter().map(|lesson| &lesson.name))
    );
}
