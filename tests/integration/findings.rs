//! Generates docs/reference/FINDINGS*.md from the catalogues; `ORRERY_BLESS=1` rewrites the files.
//!
//! `kaas-orrery analyze --explain` splits them at `## CODE`, so they can have no other such heading.

use std::collections::BTreeSet;

use orrery_analysis::registry::{self, Versions};
use orrery_analysis::volume::Severity;
use orrery_measure::answer::{Step, System, Target, sections, then};
use orrery_model::base::messages::{Catalogue, Key, Locale};
use orrery_model::protocol::version::Version;
use orrery_testing::generated_page;

use crate::messages::variables_by_id;

#[test]
fn findings_and_explanations_have_the_same_codes() {
    let codes = registry::ALL.iter().map(|kind| kind.name.to_owned());
    let explained: BTreeSet<String> = variables_by_id("en", "findings").into_keys().collect();
    assert_eq!(explained, codes.collect());
}

#[test]
fn the_findings_reference_is_up_to_date() {
    let english = reference(
        Locale::English,
        "Findings\n\n\
        This page lists the findings that `kaas-orrery analyze` can report for a volume. To print one section, run\n\
        `kaas-orrery analyze --explain CODE`. In JSON, each name is a finding's `code`.\n\
        Names are stable across releases. Words in braces are placeholders for values from\n\
        the volume.\n\n\
        In commands, RELEASE is the Helm release, BOOTSTRAP a broker's host:port, and STATE is /data/__cluster (/cluster with storage.controlPlane.enabled).\nA copy can be out of date, so check each step before you run its command. The commands need bash or zsh, and use the current kubectl namespace.\n\
        For an archive of `kaas-orrery copy`, `analyze` prints them with the real names.\n\
        With `fullnameOverride`, write that name for `${RELEASE:?}-kaas`. Creating or deleting a topic can move a few partition leaders.\n\n\
        | Code | Severity | kaas |",
        ["Error.", "Warning.", "Note."],
        ["Why it matters:", "What to do:", "What to do in the newest kaas instead:"],
    );
    generated_page(
        "FINDINGS",
        Locale::English,
        "`core.ftl` and `findings.ftl` in `src/tools/analysis/messages/en/`",
        &english,
    );
    let chinese = reference(
        Locale::Chinese,
        "检查结果\n\n\
        本页列出 `kaas-orrery analyze` 分析卷时可能报告的问题。运行 `kaas-orrery analyze --explain CODE --lang zh` 可查看其中一节。\n\
        在 JSON 中，每个名称就是检查结果的 `code`。名称在各版本间保持不变。花括号中的词是占位符，实际值来自卷。\n\n\
        命令中的 RELEASE 是 Helm release 名称，BOOTSTRAP 是 broker 的 host:port，STATE 是 /data/__cluster（启用 storage.controlPlane.enabled 时为 /cluster）。\n快照可能已过时，请先核对每个步骤再运行其命令。这些命令需要 bash 或 zsh，并使用 kubectl 当前的命名空间。\n\
        对于 `kaas-orrery copy` 生成的归档，`analyze` 输出的命令带有真实名称。\n\
        设置了 `fullnameOverride` 时，用该名称代替 `${RELEASE:?}-kaas`。创建或删除主题可能迁移少量分区的 leader。\n\n\
        | 代码 | 严重程度 | kaas |",
        ["错误。", "警告。", "提示。"],
        ["为何重要：", "处理方法：", "在最新版 kaas 中改用以下方法："],
    );
    generated_page(
        "FINDINGS",
        Locale::Chinese,
        "`src/tools/analysis/messages/zh/` 中的 `core.ftl` 和 `findings.ftl`",
        &chinese,
    );
}

fn reference(
    locale: Locale,
    introduction: &str,
    [error, warning, info]: [&str; 3],
    [impact, action, later_action]: [&str; 3],
) -> String {
    let template = |key: Key| key.format(locale, &[]).replace("{$", "{");

    let mut table = format!("# {introduction}\n|---|---|---|\n");
    let mut entries = String::new();
    for kind in registry::findings_in(System::Kaas) {
        let code = kind.name;
        let severity = match kind.severity {
            Severity::Error => error,
            Severity::Warning => warning,
            Severity::Info => info,
        };
        let label = severity.trim_end_matches(['.', '。']);
        let has_it = |version: &Version| match kind.versions {
            Versions::With(behaviour) => version.has(behaviour),
            Versions::Without(behaviour) => !version.has(behaviour),
            Versions::All | Versions::By(_) => true,
        };
        let versions = Version::ALL.into_iter().filter(has_it).map(Version::as_str);
        let versions = Vec::from_iter(versions).join(", ");
        table += &format!("| [{code}](#{code}) | {label} | {versions} |\n");
        entries += &format!(
            "\n## {code}\n\n**{severity}** {}\n\n**{impact}** {}\n\n**{action}**\n",
            template(kind.texts.unwrap()[0]),
            orrery::messages::format(Catalogue::Findings, code, locale, &[]).unwrap(),
        );
        let steps = kind.step_templates();
        entries += &listed(&steps, locale);
        let later = kind.step_templates_in(Version::default().into());
        let actions = |steps: &[Step]| Vec::from_iter(steps.iter().map(|step| step.action.text()));
        if actions(&later) != actions(&steps) {
            entries += &format!("\n**{later_action}**\n{}", listed(&later, locale));
        }
    }
    table + &entries
}

fn listed(steps: &[Step], locale: Locale) -> String {
    let mut entries = String::new();
    for (index, section) in sections(steps).into_iter().enumerate() {
        if index > 0 || steps.get(1).is_some_and(|step| step.is_alternative) {
            entries += &format!("\n**{}**\n", section.heading.text_in(locale));
        }
        for (number, step) in section.steps {
            for text in step.condition.iter().chain(&step.warnings) {
                entries += &format!("\n{}\n", text.text_in(locale));
            }
            let marker = number.map(|number| format!("{number}. "));
            let marker = marker.unwrap_or_default();
            let text = step.notes.iter().cloned().fold(step.action.clone(), then);
            entries += &format!("\n{marker}{}\n", text.text_in(locale));
            if let Some(command) = &step.command {
                let command = command.text(&Target::default());
                entries += &format!("\n{}    {command}\n", " ".repeat(marker.len()));
            }
        }
    }
    entries
}
