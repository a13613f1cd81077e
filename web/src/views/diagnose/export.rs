//! Downloads of the findings.

use orrery::volume::Finding;
use orrery::volume::report::ReportAnswer;
use serde_json::{Value, json};
use yew::prelude::*;

use crate::app::diagnosis::Diagnosis;
use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::share::csv::Table;
use crate::platform::browser;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::Same;

#[derive(Clone, Copy)]
enum Format {
    Json,
    Csv,
    Markdown,
}

pub fn menu(diagnosis: &Same<Diagnosis>) -> Html {
    let diagnosis = diagnosis.clone();
    let download = Callback::from(move |format| {
        let diagnosis = diagnosis.clone();
        progress::spawn(async move |task| {
            task.begin(keys::SHARE_EXPORTING);
            let (name, mime, text) = match format {
                Format::Json => (
                    "findings.json",
                    "application/json",
                    json(&diagnosis, task).await?,
                ),
                Format::Csv => ("findings.csv", "text/csv", csv(&diagnosis, task).await?),
                Format::Markdown => (
                    "findings.md",
                    "text/markdown",
                    markdown(&diagnosis, task).await?,
                ),
            };
            browser::download(name, mime, &text);
            Ok(())
        });
    });
    html! {
        <Menu label={t(keys::DIAGNOSE_EXPORT)} class="ghost">
            for (label, format) in [("JSON", Format::Json), ("CSV", Format::Csv), ("Markdown", Format::Markdown)] {
                <MenuItem {label} on_select={download.reform(move |()| format)} />
            }
        </Menu>
    }
}

const COLUMNS: [&str; 11] = [
    "severity", "code", "file", "path", "line", "column", "group", "message", "advice", "command",
    "groups",
];

/// A finding with the fields of [`COLUMNS`].
fn fields(finding: &Finding) -> Value {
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
        "command": finding.command(),
        "groups": finding.groups,
    })
}

async fn json(diagnosis: &Diagnosis, task: &Task) -> TaskResult<String> {
    let mut items = Vec::new();
    for finding in &diagnosis.findings {
        task.advance(items.len(), diagnosis.findings.len()).await?;
        items.push(format!("{:#}", fields(finding)));
    }
    Ok(format!("[{}]\n", items.join(", ")))
}

async fn csv(diagnosis: &Diagnosis, task: &Task) -> TaskResult<String> {
    let mut table = Table::new(&COLUMNS);
    for (index, finding) in diagnosis.findings.iter().map(fields).enumerate() {
        task.advance(index, diagnosis.findings.len()).await?;
        let cells = COLUMNS.map(|column| match &finding[column] {
            Value::Null => String::new(),
            Value::String(text) => text.clone(),
            other => other.to_string(),
        });
        table.quoted_row(&cells.each_ref().map(String::as_str));
    }
    Ok(table.finish())
}

async fn markdown(diagnosis: &Diagnosis, task: &Task) -> TaskResult<String> {
    let mut out = diagnosis.answer.answer.markdown(1, locale());
    for (_, finding) in diagnosis.ranked() {
        task.pause().await?;
        out.extend(other_finding(&diagnosis.answer, finding));
    }
    Ok(out)
}

/// A finding as a section of Markdown, unless the answer describes it.
pub fn other_finding(found: &ReportAnswer, finding: &Finding) -> Option<String> {
    let answer = || finding.answer().at(found.answer.target.clone());
    (found.finding.as_ref() != Some(finding))
        .then(|| format!("\n{}", answer().markdown(2, locale())))
}

#[cfg(test)]
mod tests {
    use orrery::volume::{File, Volume};

    use super::*;

    #[test]
    fn group_ids_stay_text_in_every_format() {
        let volume = Volume::read(vec![File::new(
            "__consumer_offsets/=1+`a`,\"b\".json",
            "{\"t/0\":5}",
        )]);
        let [json, csv, markdown] = progress::block_on(async |task| {
            let found = Diagnosis::of(&volume, Default::default(), task).await?;
            Ok([
                json(&found, task).await?,
                csv(&found, task).await?,
                markdown(&found, task).await?,
            ])
        })
        .unwrap();
        let findings: Vec<Value> = serde_json::from_str(&json).unwrap();
        assert!(
            findings
                .iter()
                .any(|finding| finding["group"] == "=1+`a`,\"b\"")
        );
        assert!(csv.contains(",\"'=1+`a`,\"\"b\"\"\","), "{csv}");
        assert!(
            markdown.contains(r#"\_\_consumer\_offsets/=1+\`a\`,"b".json:1:"#),
            "{markdown}"
        );
        assert!(markdown.contains("=1+\\`a\\`"), "{markdown}");
    }
}
