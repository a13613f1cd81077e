//! Looks up real errors in the runbook, and generates docs/reference/ONCALL*.md; `ORRERY_BLESS=1` rewrites them.

use indexmap::IndexMap;
use orrery_analysis::registry;
use orrery_content::{RunbookEntry, Scope, lessons, runbook, search_runbook};
use orrery_diagnose::incident::Cause;
use orrery_measure::answer::System;
use orrery_model::base::doc::Block;
use orrery_model::base::markdown;
use orrery_model::base::messages::Locale;
use orrery_testing::{generated_page, read, tests};

use super::{remedies, steps_of};

fn ids(query: &str) -> Vec<&'static str> {
    runbook(query, Locale::English).iter().map(|entry| entry.id).collect()
}

#[test]
fn every_kafka_error_is_found_by_name_wording_and_code() {
    for error in orrery_input::log::kafka_errors() {
        let wording = error.wordings.last().map_or(error.name, |(_, text)| text);
        for query in [error.name, wording, &error.code.to_string()] {
            let entries = orrery_content::runbook(query, Locale::English);
            let mut errors = entries.iter().flat_map(|entry| &entry.errors);
            assert!(errors.any(|name| *name == error.name), "{query}");
        }
    }
}

#[test]
fn what_people_see_leads_to_its_cause() {
    #[rustfmt::skip]
    let cases = [
        ("poll-timeout", "Failing OffsetCommit request since the consumer is not part of an active group"),
        ("poll-timeout", "Application maximum poll interval (12000ms) exceeded by 247ms"),
        ("coordinator-moved", "heartbeat error response in state up: Broker: Not coordinator"),
        ("coordinator-moved", "Group coordinator 127.0.0.1:19091 is unavailable or invalid due to cause: null"),
        ("coordinator-unavailable", "GroupCoordinator response error: Broker: Group coordinator not available"),
        ("coordinator-unavailable", "SyncGroup failed: The coordinator is not available. Marking coordinator unknown."),
        ("coordinator-unavailable", "Topic: __consumer_offsets\tPartition: 2\tLeader: none\tReplicas: 0"),
        ("coordinator-unavailable", "is unavailable or invalid due to cause: session timed out without receiving a heartbeat response"),
        ("coordinator-unavailable", "org.apache.kafka.common.errors.NotEnoughReplicasException"),
        ("protocol-mismatch", "The group member's supported protocols are incompatible with those of existing members"),
        ("member-churn", "in state PreparingRebalance (reason: Removing member probe-f770 on LeaveGroup)"),
        ("offsets-expired", "Removed 1 expired offsets in 5 milliseconds."),
        ("offsets-expired", "GROUP_ID_NOT_FOUND"),
        ("sync-timeout", "in state PreparingRebalance (reason: Removing Set(a) on pending sync request expiration)"),
        ("metadata-changed", "We received an assignment [old-0] that doesn't match our current subscription"),
        ("duplicate-instance-id", "UNRELEASED_INSTANCE_ID"),
        ("invalid-session-timeout", "invalid_session_timeout"),
        ("conflicting-settings", "Heartbeat must be set lower than the session timeout"),
        ("normal-rebalance", "rebalance failed due to 'The group member needs to have a valid member id'"),
        ("normal-rebalance", "The group is rebalancing, so a rejoin is needed"),
        ("rebalance-timeout", "stuck rebalancing"),
        ("offsets-and-lag", "lag growing"),
        ("session-timeout", "has failed"),
        ("coordinator-moved", "not coordinator"),
        ("coordinator-unavailable", "__consumer_offsets"),
        ("added-partitions", "add partitions"),
        ("offset-out-of-range", "OffsetOutOfRangeException"),
        ("coordinator-moved", "[16] Not Coordinator For Group"),
        ("commit-too-large", "Broker: Offset metadata string too large"),
        ("INVALID_REQUIRED_ACKS", "Broker: Invalid required acks value"),
        ("kaas-no-current-controller", "[FIRING:1] KaasNoCurrentController"),
        ("finding-the-coordinator", "which broker"),
        ("processing-stalled", "consumer lag keeps growing"),
        ("one-consumer-per-partition", "idle"),
        ("one-consumer-per-partition", "uneven"),
    ];
    let wrong = cases.iter().filter(|(id, query)| ids(query).first() != Some(id));
    assert_eq!(Vec::from_iter(wrong.map(|(_, query)| (*query, ids(query)))), []);
}

#[test]
fn a_question_finds_an_entry_that_answers_it_among_the_first_three() {
    let text = read(&tests().join("cases/on-call/questions.json"));
    let questions: IndexMap<String, Vec<String>> = serde_json::from_str(&text).unwrap();
    assert_eq!(questions.len(), 10);
    let own = [
        ("lag keeps growing on one partition only", "poison-record"),
        ("after the weekend the consumer reread the whole topic", "offsets-expired"),
        ("reset offsets fails because the group is active", "group-id-shared"),
    ];
    let own = own.map(|(question, id)| (question.to_owned(), vec![id.to_owned()]));
    for (question, right) in questions.into_iter().chain(own) {
        let found = ids(&question);
        let is_right = |id: &&str| right.iter().any(|own| own == id);
        assert!(found.iter().take(3).any(is_right), "{question}: {found:?}");
        let in_chinese = runbook(&question, Locale::Chinese);
        assert!(in_chinese.iter().map(|entry| entry.id).eq(found));
    }
}

#[test]
fn a_word_is_found_inflected_mistyped_unfinished_and_by_its_synonyms() {
    for (one, other) in [
        ("lagging", "lags"),
        ("incompatable assignor", "incompatible assignor"),
        ("skewed paritions", "skewed partitions"),
        ("RebalanceInProgressError", "RebalanceInProgressException"),
        ("coopera", "cooperative"),
        ("skipped records", "skips events"),
    ] {
        assert_eq!(ids(one)[0], ids(other)[0], "{one}");
    }
}

#[test]
fn entries_that_share_only_some_words_are_a_guess() {
    for (query, is_guess) in [
        ("my web console shows an empty consumers page", true),
        ("consumer leaks memory with large compressed messages", true),
        ("消费者内存泄漏，压缩消息占用太大", true),
        ("new pod waits a minute before it gets messages", false),
        ("消费者一直重平衡", false),
        ("UNKNOWN_MEMBER_ID", false),
        ("poll-timeout", false),
    ] {
        let found = search_runbook(query, Locale::English);
        assert!(!found.entries.is_empty(), "{query}");
        assert_eq!(found.is_guess, is_guess, "{query}");
    }
}

#[test]
fn an_error_without_a_remedy_does_not_hide_the_answer() {
    assert_eq!(
        ids("stuck forever on an invalid message")[..2],
        ["CORRUPT_MESSAGE", "poison-record"]
    );
}

#[test]
fn an_entry_begins_with_its_usual_remedy() {
    for (id, start) in
        [("poll-timeout", "With Java: Fit each batch"), ("session-timeout", "Check the process")]
    {
        let first = &remedies(id, Locale::English)[0];
        assert!(first.starts_with(start), "{first}");
    }
}

#[test]
fn each_client_has_its_steps_under_its_own_heading() {
    let steps = steps_of("unclean-shutdown", None, Locale::English);
    let python = steps.iter().filter(|(_, text)| text.starts_with("Python skips"));
    assert_eq!(
        Vec::from_iter(python.map(|(heading, _)| heading)),
        ["With kafka-python", "With aiokafka"]
    );
}

#[test]
fn no_entry_resets_some_partitions_on_kaas_without_a_warning() {
    for entry in runbook("", Locale::English) {
        let is_for_kafka = entry.scope == Scope::Only(System::Kafka);
        let mut heading_of_list = String::new();
        for (heading, text) in steps_of(entry.id, None, Locale::English) {
            if !heading.starts_with("Or ") && !heading.starts_with("Either ") {
                heading_of_list = heading;
            }
            let is_partial = text.contains("--reset-offsets --topic");
            let is_safe = is_for_kafka
                || heading_of_list.ends_with("(Apache Kafka)")
                || text.contains("rewind or erase");
            assert!(!is_partial || is_safe, "{}: {heading_of_list}: {text}", entry.id);
        }
    }
}

#[test]
fn text_about_something_else_finds_nothing() {
    for text in [
        "xyzzy",
        "__proto__",
        "the",
        "???",
        "banana bread recipe",
        "my cat is stuck in a tree",
        "my cat is slow and stuck",
        "postgres vacuum is slow",
        "react component not rendering",
        "今天天气怎么样",
    ] {
        assert_eq!(ids(text), [""; 0], "{text}");
    }
}

#[test]
fn every_entry_has_symptoms_in_both_languages_that_find_it() {
    let text = read(&tests().join("../src/tools/content/runbook/symptoms.txt"));
    let sections = text.split("\n[").skip(1);
    let sections = Vec::from_iter(sections.map(|section| section.split_once("]\n").unwrap()));
    let mut expected = ids("");
    let mut listed = Vec::from_iter(sections.iter().map(|(id, _)| *id));
    listed.sort_unstable();
    expected.sort_unstable();
    assert_eq!(listed, expected);
    let mut wrong = Vec::new();
    for (id, lines) in sections {
        let (english, chinese): (Vec<_>, Vec<_>) =
            lines.trim().lines().partition(|line| line.is_ascii());
        for line in [english[0], chinese[0]] {
            let found = ids(line);
            wrong.extend((!found.contains(&id)).then(|| format!("{id}: {line}: {found:?}")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn an_unknown_member_id_leads_to_timeouts_before_old_kaas() {
    let found = ids("UNKNOWN_MEMBER_ID");
    assert_eq!(found[..3], ["poll-timeout", "session-timeout", "coordinator-moved"]);
    assert!(found.contains(&"check-that-reads-entries-only"));
}

#[test]
fn the_errors_of_later_releases_of_kaas_have_entries() {
    let refused = runbook("GROUP_AUTHORIZATION_FAILED", Locale::English).remove(0);
    assert_eq!(refused.scope, Scope::Both);
    assert!(ids("offsets: could not load group file").starts_with(&["offsets-file-refused"]));
}

#[test]
fn every_cause_and_lesson_has_an_entry() {
    for cause in Cause::ALL {
        assert_eq!(ids(cause.id()), [cause.id()]);
    }
    for lesson in lessons() {
        let id = lesson.entry();
        let entry = runbook(id, Locale::English).remove(0);
        assert!(entry.id == id && entry.lesson.is_some(), "{id}");
        assert!(!entry.steps(None).is_empty(), "{id}");
    }
}

#[test]
fn every_declared_problem_has_one_entry_with_its_steps() {
    let all = ids("");
    assert!(registry::harms().count() > 60);
    for problem in registry::harms() {
        assert_eq!(all.iter().filter(|id| **id == problem.name).count(), 1, "{}", problem.name);
        for locale in [Locale::English, Locale::Chinese] {
            let entry = runbook(problem.name, locale).remove(0);
            assert!(
                !problem.step_templates().is_empty() && !entry.explanation.is_empty(),
                "{}",
                entry.id
            );
            let texts = remedies(entry.id, locale);
            assert_eq!(texts.len(), problem.step_templates().len());
            for (text, step) in texts.iter().zip(&problem.step_templates()) {
                assert!(
                    text.contains(&step.action.text_in(locale)) && !text.contains("{$"),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn the_documents_are_up_to_date() {
    let copy = r#"```sh
kaas-orrery copy --release "${RELEASE:?}" -o .
```"#;
    let english = format!(
        "# On-call runbook\n\n\
        If you have a log, run `kaas-orrery diagnose FILE`. Otherwise find the error below, or describe the problem to `kaas-orrery runbook TEXT`.\n\
        Set the shell variables in commands to your own values. Commands under \"How to confirm it\" change nothing.\n\n\
        ## Index\n\n| You see | Possible causes, commonest first |\n|---|---|\n{}\n\
        ## Copying a kaas volume\n\n\
        If `kaas-orrery` cannot access the volume, copy it and pass the printed path instead of `/data/__cluster`. This also saves the offsets files.\n\n{copy}\n\n\
        Unless a version is given, \"kaas\" means both 0.3.7 and 0.3.63. In the name of a group's offsets file, 0.3.63 writes `%2F` for `/` and `%25` for `%`.\n",
        body(Locale::English, "No error message")
    );
    generated_page(
        "ONCALL",
        Locale::English,
        "`src/tools/diagnose/incident`, `causes.ftl` and `src/tools/content/lessons`",
        &english,
    );
    let chinese = format!(
        "# 值班手册\n\n\
        如果有日志，请运行 `kaas-orrery diagnose FILE`。否则请在下表中查找错误，或运行 `kaas-orrery runbook TEXT`。\n\
        请将命令中的 shell 变量设为实际值。“确认方法”中的命令均为只读。\n\n\
        ## 索引\n\n| 看到的信息 | 可能的原因（最常见的在前） |\n|---|---|\n{}\n\
        ## 复制 kaas 的卷\n\n\
        如果 `kaas-orrery` 无法访问卷，请先复制卷，再用输出的路径代替 `/data/__cluster`。这同时也保存了 Offset 文件。\n\n{copy}\n\n\
        未注明版本时，kaas 同时指 0.3.7 和 0.3.63。在组的 Offset 文件名中，0.3.63 把 `/` 写作 `%2F`，把 `%` 写作 `%25`。\n",
        body(Locale::Chinese, "没有错误信息")
    );
    generated_page(
        "ONCALL",
        Locale::Chinese,
        "`src/tools/diagnose/incident`、`causes.ftl` 和 `src/tools/content/lessons`",
        &chinese,
    );
}

fn body(locale: Locale, no_error: &str) -> String {
    let entries = runbook("", locale);
    let mut out = index(&entries, no_error, locale);
    for entry in &entries {
        let mut blocks = entry.blocks(locale);
        blocks.insert(1, Block::Prose { text: format!("`{}`", entry.id), tone: None });
        out += &format!("\n<a id=\"{}\"></a>\n\n{}", entry.id, markdown::text(blocks, 2));
    }
    out
}

/// One row for each set of error texts that have the same causes.
fn index(entries: &[RunbookEntry], no_error: &str, locale: Locale) -> String {
    let mut links_by_error: IndexMap<String, Vec<String>> = IndexMap::new();
    for entry in entries {
        let errors = entry.errors.iter().map(|error| format!("`{error}`"));
        for error in errors.chain(entry.errors.is_empty().then(|| no_error.to_owned())) {
            let link = format!(
                "[{}](#{}) ({})",
                entry.title,
                entry.id,
                entry.scope.label().text_in(locale)
            );
            links_by_error.entry(error).or_default().push(link);
        }
    }
    let mut rows: IndexMap<String, Vec<String>> = IndexMap::new();
    for (error, links) in links_by_error {
        rows.entry(links.join("<br>")).or_default().push(error);
    }
    rows.iter().map(|(links, errors)| format!("| {} | {links} |\n", errors.join("<br>"))).collect()
}

#[test]
fn a_code_finds_what_its_name_finds() {
    let ids = |query| Vec::from_iter(runbook(query, Locale::English).iter().map(|entry| entry.id));
    assert_eq!(ids("16"), ids("NOT_COORDINATOR"));
    for query in ["error code 16", "error_code=16", "ErrorCode: 16"] {
        assert_eq!(ids(query)[0], "coordinator-moved", "{query}");
    }
}

#[test]
fn skipped_records_of_an_added_partition_lead_to_the_entry_about_them() {
    let mut inputs = orrery_diagnose::Inputs::default();
    for name in ["added-a.log", "added-b.log"] {
        inputs.add(name, read(&tests().join("cases/on-call").join(name)).as_bytes());
    }
    let report = inputs.investigate(orrery_diagnose::Options::default());
    assert_eq!(ids(report.causes[0].runbook_entry()), ["added-partitions"]);
}

#[test]
fn an_entry_begins_with_the_usual_remedy_and_not_that_of_a_rare_variant() {
    for (id, rare) in
        [("session-timeout", "towards one broker"), ("rebalance-timeout", "revocation listener")]
    {
        let remedies = remedies(id, Locale::English);
        let position = remedies.iter().position(|text| text.contains(rare));
        assert!(position > Some(0), "{remedies:?}");
    }
}

#[test]
fn a_remedy_for_an_ambiguous_symptom_begins_with_its_condition() {
    let (stuck, full) =
        ("group stuck in PreparingRebalance", "__consumer_offsets is filling the disk");
    for (query, index, condition) in [
        (stuck, 0, "If a consumer's `last-poll-seconds-ago`"),
        (full, 0, "If a load is in progress"),
        (full, 2, "If `__consumer_offsets` keeps growing"),
    ] {
        let remedies = remedies(ids(query)[0], Locale::English);
        assert!(remedies[index].starts_with(condition), "{remedies:?}");
    }
}

#[test]
fn the_advice_for_the_framework_of_a_log_comes_before_that_for_other_clients() {
    let mut inputs = orrery_diagnose::Inputs::default();
    inputs.add("app.log", read(&tests().join("cases/logs/reports/01/input.log")).as_bytes());
    let cause = inputs.investigate_for_figures().causes.remove(0);
    let steps = steps_of(cause.runbook_entry(), cause.client_name(), Locale::English);
    let of_client = steps.iter().find(|(heading, _)| heading.starts_with("With "));
    assert_eq!(of_client.unwrap().0, "With Spring Kafka");
}
