//! Checks every lesson and generates docs/ONCALL*.md; `ORRERY_BLESS=1` rewrites the files.

use std::collections::BTreeMap;

use orrery::base::messages::Locale;
use orrery::content::{Answer, lessons};
use orrery::scenario::{self, Outcome};
use serde_json::{Value, json};

use crate::claims::assert_translated;
use crate::support::{files, golden, stem};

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
fn a_lesson_about_a_rule_variant_has_another_answer_under_the_default_rules() {
    for lesson in lessons() {
        let correct = lesson.correct_answer().unwrap().unwrap();
        let mut file = scenario_file(&lesson.answers[correct]);
        if file.as_object_mut().unwrap().remove("rules").is_some() {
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
    let mut checked = 0;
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
            checked += 1;
        }
    }
    assert!(checked > 0);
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
fn every_file_is_embedded_in_order() {
    let embedded: Vec<String> = (1..)
        .zip(lessons())
        .map(|(number, lesson)| format!("{number:02}-{}", lesson.name))
        .collect();
    let files = files("../src/content/lessons");
    let names: Vec<&str> = files.iter().map(|file| stem(file)).collect();
    assert_eq!(embedded, names);
}

#[test]
fn lessons_are_translated() {
    for lesson in lessons() {
        let texts = [
            &lesson.title,
            &lesson.symptom,
            &lesson.cause,
            &lesson.remedy,
            &lesson.question,
        ];
        for text in texts.into_iter().chain(&lesson.checks) {
            assert_translated(text);
        }
    }
}

#[test]
fn the_runbook_is_up_to_date() {
    let english = runbook(
        Locale::English,
        "On-call runbook\n\n\
        Each section describes a symptom, its cause, what to do and how to confirm the diagnosis. Unless a version is given,\n\
        \"kaas\" means kaas-rs/kaas 44f5471 (August 2026).\n\n\
        Replace the words in CAPITALS with your own values. All commands are read-only, except those with `--execute`.\n\
        If `kaas-orrery` cannot access the volume, copy it and pass `volume.tar` instead of `/data/__cluster`:\n\n\
        ```sh\nkubectl exec RELEASE-kaas-0 -c broker -- tar c -C /data/__cluster --exclude=./credentials.json --exclude=./acls.json . > volume.tar\n```\n\n\
        With `storage.controlPlane.enabled`, the files are in `/cluster` instead: use `-C /cluster`.\n\n\
        `cargo xtask bless` generates this page from `src/content/lessons/`.",
        [
            "Symptom:",
            "Cause:",
            "What to do:",
            "How to confirm:",
            "Exercise:",
        ],
    );
    golden("../docs/ONCALL.md", &english);
    let chinese = runbook(
        Locale::Chinese,
        "值班手册\n\n\
        每节介绍一种故障的现象、原因、处理方法和确认方法。未注明版本时，kaas 指 kaas-rs/kaas 44f5471（2026 年 8 月）。\n\n\
        请将命令中的大写单词替换为实际值。除带有 `--execute` 的命令外，所有命令均为只读。\n\
        如果 `kaas-orrery` 无法访问卷，请先复制卷，再用 `volume.tar` 代替 `/data/__cluster`：\n\n\
        ```sh\nkubectl exec RELEASE-kaas-0 -c broker -- tar c -C /data/__cluster --exclude=./credentials.json --exclude=./acls.json . > volume.tar\n```\n\n\
        启用 `storage.controlPlane.enabled` 时，文件位于 `/cluster`：请改用 `-C /cluster`。\n\n\
        本页由 `cargo xtask bless` 根据 `src/content/lessons/` 生成。",
        ["现象：", "原因：", "处理方法：", "确认方法：", "练习："],
    );
    golden("../docs/ONCALL.zh.md", &chinese);
}

fn runbook(locale: Locale, introduction: &str, labels: [&str; 5]) -> String {
    let [symptom, cause, remedy, checks, exercise] = labels;
    let mut out = format!("# {introduction}\n");
    for (number, lesson) in (1..).zip(lessons()) {
        out += &format!(
            "\n## {}\n\n**{symptom}** {}\n\n**{cause}** {}\n\n**{remedy}** {}\n\n**{checks}**\n\n",
            lesson.title.get(locale),
            lesson.symptom.get(locale),
            lesson.cause.get(locale),
            lesson.remedy.get(locale)
        );
        for (number, check) in (1..).zip(&lesson.checks) {
            out += &format!("{number}. {}\n", check.get(locale));
        }
        let flag = match locale {
            Locale::English => "",
            Locale::Chinese => " --lang zh",
        };
        out += &format!(
            "\n**{exercise}** {}\n\n\
            `kaas-orrery learn {number}{flag}` ([JSON](../src/content/lessons/{number:02}-{}.json))\n",
            lesson.question.get(locale),
            lesson.name
        );
    }
    out
}

fn scenario_file(answer: &Answer) -> Value {
    serde_json::from_str(&answer.scenario_text()).unwrap()
}

fn passes(file: &Value) -> bool {
    let scenario = scenario::parse(&file.to_string()).unwrap();
    scenario::run(&scenario, None).outcome() == Outcome::Passed
}
