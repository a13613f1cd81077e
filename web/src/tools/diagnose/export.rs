//! The findings as downloads and as Markdown for a ticket.

use orrery_analysis::volume::Problem;
use orrery_analysis::volume::report::ReportAnswer;
use serde_json::{Value, json};
use yew::prelude::*;

use super::examined::Examined;
use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::share::csv::Table;
use crate::platform::browser;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::Same;
use crate::widgets::ticket::CopyMarkdown;

#[derive(Clone, Copy)]
enum Format {
    Json,
    Csv,
    Markdown,
}

pub fn actions(examined: &Same<Examined>) -> Html {
    let (examined, copied) = (examined.clone(), examined.clone());
    let download = Callback::from(move |format| {
        let examined = examined.clone();
        progress::spawn(async move |task| {
            task.begin(keys::SHARE_EXPORTING);
            let findings = examined.source.findings();
            let (name, mime, text) = match format {
                Format::Json => ("findings.json", "application/json", json(findings, task).await?),
                Format::Csv => ("findings.csv", "text/csv", csv(findings, task).await?),
                Format::Markdown => (
                    "findings.md",
                    "text/markdown",
                    markdown(&examined.found, examined.open(), task).await?,
                ),
            };
            browser::download(name, mime, &text);
            Ok(())
        });
    });
    let menu = html! {
        <Menu label={t(keys::DIAGNOSE_EXPORT)} class="ghost">
            for (label, format) in [("JSON", Format::Json), ("CSV", Format::Csv), ("Markdown", Format::Markdown)] {
                <MenuItem {label} on_select={download.reform(move |()| format)} />
            }
        </Menu>
    };
    html! { <><CopyMarkdown write={move |()| ticket(&copied)} />{ menu }</> }
}

const COLUMNS: [&str; 10] =
    ["severity", "code", "file", "path", "line", "column", "group", "message", "advice", "groups"];

/// A finding with the fields of [`COLUMNS`].
fn fields(finding: &Problem) -> Value {
    json!({
        "severity": finding.kind.severity,
        "code": finding.code(),
        "file": finding.file,
        "path": finding.path,
        "line": finding.at.map(|at| at.line),
        "column": finding.at.map(|at| at.column),
        "group": finding.groups.first(),
        "message": tell(&finding.message),
        "advice": tell(&finding.advice_message()),
        "groups": finding.groups,
    })
}

async fn json(findings: &[Problem], task: &Task) -> TaskResult<String> {
    let mut items = Vec::new();
    for finding in findings {
        task.advance(items.len(), findings.len()).await?;
        items.push(format!("{:#}", fields(finding)));
    }
    Ok(format!("[{}]\n", items.join(", ")))
}

async fn csv(findings: &[Problem], task: &Task) -> TaskResult<String> {
    let mut table = Table::new(&COLUMNS);
    for (index, finding) in findings.iter().map(fields).enumerate() {
        task.advance(index, findings.len()).await?;
        let cells = COLUMNS.map(|column| match &finding[column] {
            Value::Null => String::new(),
            Value::String(text) => text.clone(),
            other => other.to_string(),
        });
        table.quoted_row(&cells.each_ref().map(String::as_str));
    }
    Ok(table.finish())
}

/// The answer, and a section for each finding that it does not describe.
async fn markdown(
    found: &ReportAnswer,
    findings: impl Iterator<Item = &Problem>,
    task: &Task,
) -> TaskResult<String> {
    let mut out = found.answer.markdown(1, locale());
    for finding in findings.filter(|one| found.finding.as_ref() != Some(one)) {
        task.pause().await?;
        let answer = finding.answer().at(found.answer.target.clone());
        out.extend(["\n", &answer.markdown(2, locale())]);
    }
    Ok(out)
}

/// The answer, and a line for each effect.
fn ticket(examined: &Examined) -> String {
    let lines = examined.overview.lines.iter().map(|line| match line.names.as_str() {
        "" => tell(&line.title),
        names => format!("{}: {names}", tell(&line.title)),
    });
    examined.found.answer.markdown(2, locale())
        + "\n"
        + &orrery_model::base::markdown::text([orrery_model::base::doc::Block::items(lines)], 2)
}

#[cfg(test)]
mod tests {
    use orrery_analysis::volume::{File, Volume};

    use super::*;
    use crate::tools::evidence::diagnosis::Diagnosis;

    #[test]
    fn group_ids_stay_text_in_every_format() {
        let volume =
            Volume::read(vec![File::new("__consumer_offsets/=1+`a`,\"b\".json", "{\"t/0\":5}")]);
        let [json, csv, markdown] = progress::block_on(async |task| {
            let found =
                Diagnosis::of(&volume, &Default::default(), Default::default(), task).await?;
            Ok([
                json(&found.findings, task).await?,
                csv(&found.findings, task).await?,
                markdown(&found.answer, found.findings.iter(), task).await?,
            ])
        })
        .unwrap();
        let findings: Vec<Value> = serde_json::from_str(&json).unwrap();
        assert!(findings.iter().any(|finding| finding["group"] == "=1+`a`,\"b\""));
        assert!(csv.contains(",\"'=1+`a`,\"\"b\"\"\","), "{csv}");
        assert!(markdown.contains(r#"\_\_consumer\_offsets/=1+\`a\`,"b".json:1:"#), "{markdown}");
        assert!(markdown.contains("=1+\\`a\\`"), "{markdown}");
    }
}
