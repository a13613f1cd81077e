//! What a finding is, why it matters and what to do: one text for the documentation and for `analyze --explain`.

use std::collections::BTreeMap;

use orrery::base::messages::{english, fill};
use orrery::volume::{Severity, finding_kinds};
use support::golden;

use crate::build;
use crate::support;

/// docs/FINDINGS.md cannot drift: `ORRERY_BLESS=1` writes it from the catalogues. The package carries it.
#[test]
fn each_finding_is_explained_in_both_languages() {
    golden(
        "../docs/FINDINGS.md",
        &guide(
            "Findings\n\n\
            What `analyze` reports about a volume. `kaas-orrery analyze --explain CODE` prints one of these sections. Words in braces\n\
            stand for what the finding names. Codes are stable. Rows are those of tests/snapshots/messy.findings.md.\n\n\
            | code | severity | row |",
            ["Error.", "Warning.", "Information."],
            ["Why it matters:", "What to do:"],
            [
                include_str!("../../src/base/messages/en.ftl"),
                include_str!("../../docs/findings.en.ftl"),
            ],
        ),
    );
    golden(
        "../docs/FINDINGS.zh.md",
        &guide(
            "发现\n\n\
            `analyze` 对一个卷的报告。`kaas-orrery analyze --explain CODE --lang zh` 打印其中一节。花括号中的词代表该发现所指的内容。\n\
            代码不会改变。行号指 tests/snapshots/messy.findings.md。\n\n\
            | 代码 | 严重程度 | 行 |",
            ["错误。", "警告。", "信息。"],
            ["为何重要：", "怎么办："],
            [
                include_str!("../../web/locales/zh-core.ftl"),
                include_str!("../../docs/findings.zh.ftl"),
            ],
        ),
    );
}

fn guide(
    head: &str,
    severities: [&str; 3],
    [why, act]: [&str; 2],
    [says, matters]: [&str; 2],
) -> String {
    let says = build::compile(says).unwrap();
    let mut matters = build::compile(matters).unwrap();
    let (mut table, mut sections) = (format!("# {head}\n|---|---|---|\n"), String::new());
    for kind in finding_kinds() {
        let code = kind.code();
        let severity = match kind.severity {
            Severity::Error => severities[0],
            Severity::Warning => severities[1],
            Severity::Info => severities[2],
        };
        let named = severity.trim_end_matches(['.', '。']);
        table += &format!("| [{code}](#{code}) | {named} | {} |\n", kind.row);
        let text = |key: &str| said(&says, key);
        sections += &format!(
            "\n## {code}\n\n**{severity}** {}\n\n**{why}** {}\n\n**{act}** {}\n",
            text(kind.message.id),
            matters
                .remove(code)
                .unwrap_or_else(|| panic!("no reason for {code}")),
            text(kind.advice.id)
        );
    }
    assert_eq!(matters, BTreeMap::new(), "reasons without a finding");
    table + &sections
}

/// A sentence with the names of its values.
fn said(catalogue: &BTreeMap<String, String>, key: &str) -> String {
    fill(&catalogue[key], english, &[]).replace("{$", "{")
}
