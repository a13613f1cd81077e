//! Findings as files for tickets and tables.

use std::rc::Rc;

use orrery::volume::{Finding, Severity};
use serde_json::{Value, json};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::open::Opened;
use crate::app::share::csv::Table;
use crate::platform::browser;
use crate::widgets::ui;

/// "Export findings", with the formats below it.
pub fn menu(volume: &Rc<Opened>) -> Html {
    let choice = |name: Key,
                  end: &'static str,
                  kind: &'static str,
                  write: fn(&[Finding]) -> String| {
        let volume = volume.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let text = write(&volume.report.findings);
            browser::save(&format!("findings.{end}"), kind, &text);
            close(&event);
        });
        html! { <li key={end}><button type="button" {onclick}>{ ui::icon("file") }{ t(name) }</button></li> }
    };
    html! {
        <details class="xp">
            <summary class="btn">{ ui::icon("export") }{ t(keys::EXPORT_FINDINGS) }</summary>
            <ul>
                { choice(keys::EXPORT_JSON, "json", "application/json", json) }
                { choice(keys::EXPORT_CSV, "csv", "text/csv", csv) }
                { choice(keys::EXPORT_MARKDOWN, "md", "text/markdown", markdown) }
            </ul>
        </details>
    }
}

fn close(event: &MouseEvent) {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    if let Some(menu) = target.and_then(|target| target.closest("details").ok().flatten()) {
        let _ = menu.remove_attribute("open");
        if let Ok(Some(summary)) = menu.query_selector("summary") {
            ui::focus_element(&summary);
        }
    }
}

const COLUMNS: [&str; 9] = [
    "severity", "code", "file", "path", "line", "column", "group", "message", "advice",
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
        "group": finding.group,
        "message": tell(&finding.message),
        "advice": tell(&finding.advice_message()),
    })
}

fn json(findings: &[Finding]) -> String {
    format!("{:#}\n", findings.iter().map(fields).collect::<Value>())
}

fn csv(findings: &[Finding]) -> String {
    let mut table = Table::new(&COLUMNS);
    for finding in findings.iter().map(fields) {
        let cells = COLUMNS.map(|column| match &finding[column] {
            Value::Null => String::new(),
            Value::String(text) => text.clone(),
            number => number.to_string(),
        });
        table.quoted_row(&cells.each_ref().map(String::as_str));
    }
    table.finish()
}

fn markdown(findings: &[Finding]) -> String {
    let mut out = format!("# {}\n", t(keys::FINDINGS));
    for (severity, name) in [
        (Severity::Error, keys::ERRORS),
        (Severity::Warning, keys::WARNINGS),
        (Severity::Info, keys::INFOS),
    ] {
        let mut of: Vec<&Finding> = findings.iter().collect();
        of.retain(|finding| finding.kind.severity == severity);
        if !of.is_empty() {
            out.push_str(&format!("\n## {} ({})\n\n", t(name), of.len()));
        }
        for finding in of {
            let place = finding.at.map(|at| {
                let place = say(keys::PLACE).count("line", at.line);
                format!(", {}", place.count("column", at.column).text())
            });
            out.push_str(&format!(
                "- **{}** {}{}  \n  {}  \n  {}\n",
                finding.code(),
                code(&finding.file),
                place.unwrap_or_default(),
                plain(&tell(&finding.message)),
                plain(&tell(&finding.advice_message())),
            ));
        }
    }
    out
}

/// Text in which nothing is markup.
fn plain(text: &str) -> String {
    let mut out = String::new();
    for sign in text.chars() {
        match sign {
            '\n' | '\r' => out.push(' '),
            '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '|' | '#' | '&' => {
                out.push('\\');
                out.push(sign);
            }
            sign => out.push(sign),
        }
    }
    out
}

/// A name as code, in as many backticks as it needs.
fn code(text: &str) -> String {
    let text = text.replace(['\n', '\r'], " ");
    let mut ticks = "`".to_owned();
    while text.contains(&ticks) {
        ticks.push('`');
    }
    let room = if text.contains('`') { " " } else { "" };
    format!("{ticks}{room}{text}{room}{ticks}")
}

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, FileKind, Volume};

    use super::*;

    fn findings() -> Vec<Finding> {
        let file = File {
            path: "__consumer_offsets/=1+`a`,\"b\".json".to_owned(),
            kind: FileKind::File,
            text: Some("{\"t/0\":5}".to_owned()),
            problem: None,
        };
        let mut findings = analyze(&Volume::read(vec![file])).findings;
        findings.retain(|finding| finding.code() == "offsets-in-old-shape");
        findings
    }

    #[test]
    fn hostile_names_stay_text_in_every_format() {
        let findings = findings();
        let parsed = orrery::base::json::parse(&json(&findings)).unwrap();
        let first = parsed.element(0).unwrap();
        assert_eq!(first.get("group").unwrap().as_str(), Some("=1+`a`,\"b\""));
        assert_eq!(first.get("line").unwrap().as_integer::<u32>(), Some(1));
        let csv = csv(&findings);
        let lines: Vec<&str> = csv.split("\r\n").collect();
        assert_eq!(
            lines[0],
            "severity,code,file,path,line,column,group,message,advice"
        );
        assert!(lines[1].contains(",\"'=1+`a`,\"\"b\"\"\","), "{}", lines[1]);
        assert_eq!(lines.len(), 3);
        let markdown = markdown(&findings);
        assert!(markdown.starts_with("# Findings\n\n## Errors (1)\n\n- **offsets-in-old-shape** `` __consumer_offsets/=1+`a`,\"b\".json ``, line 1"), "{markdown}");
        assert!(markdown.contains("=1+\\`a\\`"), "{markdown}");
    }
}
