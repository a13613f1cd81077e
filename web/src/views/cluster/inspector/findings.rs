//! What the analysis of the opened volume found about the group.

use std::sync::Arc;

use yew::prelude::*;

use super::remainder;
use crate::app::messages::{keys, t, tell};
use crate::tools::{OpenedVolume, Problem, Severity};
use crate::widgets::answer;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;

const FINDINGS_MAX: usize = 10;

#[derive(PartialEq, Properties)]
pub struct FindingsProps {
    pub volume: Same<OpenedVolume>,
    pub group: Arc<str>,
}

/// The findings, worst first. They describe the files as opened, not later edits.
#[component]
pub fn Findings(props: &FindingsProps) -> Html {
    let ranked = props.volume.diagnosis.ranked().map(|(_, finding)| finding);
    let findings: Vec<_> = ranked
        .filter(|finding| {
            !finding.kind.is_overview()
                && finding.groups.iter().any(|group| **group == *props.group)
        })
        .collect();
    html! {
        if !findings.is_empty() {
            <section class="inspector-section" aria-labelledby="inspector-findings">
                <h3 id="inspector-findings">{ t(keys::INSPECTOR_FINDINGS) }</h3>
                { for findings.iter().take(FINDINGS_MAX).map(|found| finding(found, &props.volume)) }
                { remainder(findings.len(), FINDINGS_MAX) }
            </section>
        }
    }
}

fn finding(finding: &Problem, volume: &OpenedVolume) -> Html {
    let (class, severity) = severity_style(finding.kind.severity);
    html! {
        <div class={classes!("callout", class)}>
            <b>{ severity }</b>{ " " }{ tell(&finding.message) }
            <Fold title={t(keys::INSPECTOR_ADVICE)}>
                { answer::steps(&volume.diagnosis.forecast.steps(finding), &volume.target(), false) }
            </Fold>
        </div>
    }
}

fn severity_style(severity: Severity) -> (Option<&'static str>, String) {
    match severity {
        Severity::Error => (Some("err"), t(keys::INSPECTOR_ERROR)),
        Severity::Warning => (Some("warn"), t(keys::INSPECTOR_WARNING)),
        Severity::Info => (None, t(keys::INSPECTOR_NOTE)),
    }
}
