//! The lessons of `lessons/`, and the guide for people on call that is made of them.

use orrery::content::lesson::{Answer, Lesson, Text};
use orrery::scenario::{self, Outcome};
use support::{files, golden, read, stem};

use crate::support;

/// Each with its file's name without the ending.
fn lessons() -> Vec<(String, Lesson)> {
    let lessons = files("../src/content/lessons").into_iter().map(|file| {
        let lesson = Lesson::parse(&read(&file));
        let lesson = lesson.unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        (stem(&file).to_owned(), lesson)
    });
    lessons.collect()
}

#[test]
fn the_model_agrees_with_one_answer_of_each_lesson() {
    let mut wrong = Vec::new();
    for (file, lesson) in lessons() {
        let verdicts = (0..lesson.answers.len()).map(|answer| {
            let verdict = lesson.is_right(answer);
            verdict.unwrap_or_else(|error| panic!("{file}, answer {answer}: {error}"))
        });
        let verdicts: Vec<bool> = verdicts.collect();
        if verdicts.iter().filter(|right| **right).count() != 1 || verdicts.len() < 3 {
            wrong.push(format!("{file}: {verdicts:?}"));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

/// A lesson about a broken rule teaches that rule: with the real one its answer is wrong.
#[test]
fn a_broken_rule_is_what_hurts() {
    let mut harmless = Vec::new();
    for (file, lesson) in lessons() {
        for answer in 0..lesson.answers.len() {
            let mut played: serde_json::Value =
                serde_json::from_str(&lesson.scenario(answer).unwrap()).unwrap();
            let has_rules = played.as_object_mut().unwrap().remove("rules").is_some();
            let cured = scenario::parse(&played.to_string()).unwrap();
            let holds = scenario::run(&cured, None).outcome() == Outcome::Passed;
            if has_rules && holds && lesson.is_right(answer).unwrap() {
                harmless.push(file.clone());
            }
        }
    }
    assert_eq!(harmless, Vec::<String>::new());
}

/// What lessons say of kaas v0.2 holds for all that it did, and not for one of its rules alone.
#[test]
fn old_kaas_gives_the_same_answers() {
    let old = serde_json::json!({
        "listedBrokers": "alive-only", "firstEntry": "rendezvous", "retireEntry": "group-quiet",
        "ownershipCheck": "explicit-only", "sweep": "owned",
    });
    let mut asked = 0;
    for (file, lesson) in lessons() {
        if !lesson.question.en.contains("kaas v0.2 ") {
            continue;
        }
        for answer in 0..lesson.answers.len() {
            let mut played: serde_json::Value =
                serde_json::from_str(&lesson.scenario(answer).unwrap()).unwrap();
            let rules = std::mem::replace(&mut played["rules"], old.clone());
            for (rule, variant) in rules.as_object().unwrap() {
                assert_eq!(old.get(rule), Some(variant), "{file}");
            }
            let played = scenario::parse(&played.to_string()).unwrap();
            let holds = scenario::run(&played, None).outcome() == Outcome::Passed;
            assert_eq!(holds, lesson.is_right(answer).unwrap(), "{file}, {answer}");
            asked += 1;
        }
    }
    assert!(asked > 0);
}

#[test]
fn neither_places_nor_titles_give_answers_away() {
    let mut places = Vec::new();
    for (file, lesson) in lessons() {
        let mut answers = 0..lesson.answers.len();
        places.push(answers.find(|answer| lesson.is_right(*answer).unwrap()));
        for Answer { text, .. } in &lesson.answers {
            let told =
                |title: &str, answer: &str| title.contains(answer.trim_end_matches(['.', '。']));
            assert!(!told(&lesson.title.en, &text.en), "{file}: {}", text.en);
            assert!(!told(&lesson.title.zh, &text.zh), "{file}: {}", text.zh);
        }
    }
    let times = |place| places.iter().filter(|other| *other == place).count();
    assert!(
        places.iter().all(|place| times(place) * 2 <= places.len()),
        "{places:?}"
    );
    let mut different = places.clone();
    different.sort_unstable();
    different.dedup();
    assert!(different.len() >= 3, "{places:?}");
}

#[test]
fn lessons_are_told_in_both_languages_and_named_as_their_files() {
    let is_chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    for (number, (file, lesson)) in (1..).zip(lessons()) {
        assert_eq!(file, format!("{number:02}-{}", lesson.name));
        let texts = [
            &lesson.title,
            &lesson.symptom,
            &lesson.cause,
            &lesson.remedy,
            &lesson.question,
        ];
        for Text { en, zh } in texts.into_iter().chain(&lesson.checks) {
            let marks = [en, zh].map(|text| text.matches('`').count());
            assert!(marks[0] % 2 == 0 && marks[0] == marks[1], "{file}: {en}");
            assert!(!en.is_empty() && !is_chinese(en), "{file}: {en}");
            assert!(is_chinese(zh), "{file}: {zh}");
        }
    }
}

/// docs/ONCALL.md cannot drift: `ORRERY_BLESS=1` writes it from the lessons.
#[test]
fn the_guide_for_people_on_call_is_made_of_the_lessons() {
    let guide = |head: &str, [see, why, act, look]: [&str; 4], say: fn(&Text) -> &str| {
        let mut out = format!("# {head}\n");
        for (file, lesson) in lessons() {
            out += &format!(
                "\n## {}\n\n**{see}** {}\n\n**{why}** {}\n\n**{act}** {}\n\n**{look}**\n\n",
                say(&lesson.title),
                say(&lesson.symptom),
                say(&lesson.cause),
                say(&lesson.remedy)
            );
            for (number, check) in (1..).zip(&lesson.checks) {
                out += &format!("{number}. {}\n", say(check));
            }
            out += &format!(
                "\n[{}](../src/content/lessons/{file}.json)\n",
                say(&lesson.question)
            );
        }
        out
    };
    let english = guide(
        "On call: from a symptom to its cause\n\n\
        Fill in the words in CAPITALS. All commands only read, except those with `--execute`. Where `kaas-orrery` cannot reach\n\
        the volume, copy the file with `kubectl exec POD -- cat /data/__cluster/assignment.json > assignment.json` and write\n\
        `assignment.json` in place of `/data/__cluster`. \"kaas\" is kaas-rs/kaas 44f5471 of August 2026, where no version is named.",
        ["You see:", "Because:", "Now:", "To be sure, look at:"],
        |text| &text.en,
    );
    golden("../docs/ONCALL.md", &english);
    let chinese = guide(
        "值班：从症状到原因\n\n\
        请替换大写的词。除带有 `--execute` 的命令外，所有命令都只读取。如果 `kaas-orrery` 无法访问卷，请用\n\
        `kubectl exec POD -- cat /data/__cluster/assignment.json > assignment.json` 复制该文件，并用 `assignment.json` 代替\n\
        `/data/__cluster`。未注明版本时，kaas 指 2026 年 8 月的 kaas-rs/kaas 44f5471。",
        ["现象：", "原因：", "怎么办：", "如需确认，请检查："],
        |text| &text.zh,
    );
    golden("../docs/ONCALL.zh.md", &chinese);
}
