//! The findings as downloads and as Markdown for a ticket.

use orrery_analysis::volume::Problem;
use serde_json::json;
use yew::prelude::*;

use super::examined::Examined;
use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::share::csv::Table;
use crate::platform::browser;
use crate::tools::evidence;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::Same;
use crate::widgets::ticket::CopyMarkdown;

#[derive(Clone, Copy)]
enum Format {
    Json,
    Csv,
    Markdown,
}

/// `name` is that of the snapshot.
pub fn actions(examined: &Same<Examined>, name: Option<&str>) -> Html {
    let (result, names) = (examined.result.clone(), Vec::from_iter(name.map(str::to_owned)));
    let write = Callback::from(move |()| evidence::markdown(&result.assessment().answer, &names));
    let (examined, markdown) = (examined.clone(), write.clone());
    let download = Callback::from(move |format| {
        let (examined, markdown) = (examined.clone(), markdown.clone());
        progress::spawn(async move |task| {
            task.begin(keys::SHARE_EXPORTING);
            task.show().await?;
            let (name, mime, text) = match format {
                Format::Json => {
                    let json = serde_json::to_string_pretty(
                        &orrery::Report::clone(&examined.result).in_locale(locale()),
                    );
                    ("findings.json", "application/json", json.map_err(|error| error.to_string())?)
                }
                Format::Csv => {
                    ("findings.csv", "text/csv", csv(examined.source.findings(), task).await?)
                }
                Format::Markdown => ("findings.md", "text/markdown", markdown.emit(())),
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
    html! { <><CopyMarkdown {write} />{ menu }</> }
}

const COLUMNS: [&str; 10] =
    ["severity", "code", "file", "path", "line", "column", "group", "message", "advice", "groups"];

async fn csv(findings: &[Problem], task: &Task) -> TaskResult<String> {
    let mut table = Table::new(&COLUMNS);
    for (index, finding) in findings.iter().enumerate() {
        task.advance(index, findings.len()).await?;
        let [line, column] = [finding.at.map(|at| at.line), finding.at.map(|at| at.column)]
            .map(|number| number.map(|own| own.to_string()).unwrap_or_default());
        table.quoted_row(&[
            json!(finding.kind.severity).as_str().unwrap_or_default(),
            finding.code(),
            &finding.file,
            finding.path.as_deref().unwrap_or_default(),
            &line,
            &column,
            finding.groups.first().map_or("", String::as_str),
            &tell(&finding.message),
            &tell(&finding.advice_message()),
            &json!(finding.groups).to_string(),
        ]);
    }
    Ok(table.finish())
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
        let found = progress::block_on(async |task| {
            Diagnosis::of(&volume.into(), &Default::default(), Default::default(), task).await
        })
        .unwrap();
        let csv = progress::block_on(async |task| csv(&found.findings, task).await).unwrap();
        let markdown = evidence::markdown(&found.result.assessment().answer, &[]);
        assert_eq!(json!(*found.result)["groups"][0]["groupId"], "=1+`a`,\"b\"");
        assert!(csv.contains(",\"'=1+`a`,\"\"b\"\"\","), "{csv}");
        assert!(markdown.contains(r#"\_\_consumer\_offsets/=1+\`a\`,"b".json:1:"#), "{markdown}");
        assert!(markdown.contains("=1+\\`a\\`"), "{markdown}");
    }
}
