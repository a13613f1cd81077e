//! The selected group: its findings, its committed offsets and their file.

use orrery_analysis::volume::report::OffsetReport;
use yew::prelude::*;

use super::examined::{Examined, Source};
use super::excerpt::Excerpt;
use super::finding::{sentence, severity_icon};
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::app::route::{Navigation, View};
use crate::widgets::answer;
use crate::widgets::fold::Fold;
use crate::widgets::panel::Panel;
use crate::widgets::same::Same;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct GroupPanelProps {
    pub examined: Same<Examined>,
    /// An index into the source's groups.
    pub group: usize,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn GroupPanel(GroupPanelProps { examined, group, on_navigate }: &GroupPanelProps) -> Html {
    let id = examined.source.group_id(*group).to_owned();
    let findings = examined.open().filter(|one| one.groups.contains(&id));
    let on_close = on_navigate.reform(|()| Navigation::Select(None));
    let close = Command::new(t(keys::DIAGNOSE_CLOSE_GROUP), on_close.clone()).keys(&["Esc"]);
    use_commands(keys::DIAGNOSE_GROUPS, move || vec![close.clone()]);
    html! {
        <Panel class="diagnose-group" title={names::shown(&id)} {on_close}>
            <div class="row">
                <button type="button" class="btn" onclick={on_navigate.reform(|_| Navigation::Show(View::Cluster))}>{ t(keys::DIAGNOSE_IN_CLUSTER) }</button>
            </div>
            for finding in findings.take(ROWS_MAX) {
                <div>
                    <p>{ severity_icon(finding.kind.severity) }{ " " }{ sentence(&finding.message) }</p>
                    <Fold title={t(keys::INSPECTOR_ADVICE)}>{ answer::steps(&examined.source.steps(finding), &examined.answer().target, false) }</Fold>
                </div>
            }
            if let Source::Volume(volume, diagnosis) = &examined.source {
                <h3>{ t(keys::DIAGNOSE_COMMITTED) }</h3>
                if let rows @ [_, ..] = diagnosis.groups[*group].report.offsets.as_slice() { { offsets(rows) } }
                if let Some((file, text)) = volume.volume.file_of(&id).and_then(|file| Some((file, volume.text(&file.path)?))) {
                    { Excerpt::new(text, None, None).figure(&file.path) }
                } else {
                    <p class="hint">{ t(keys::DIAGNOSE_NO_FILE) }</p>
                }
            }
        </Panel>
    }
}

fn offsets(offsets: &[OffsetReport]) -> Html {
    html! {
        <table class="table">
            <thead><tr><th>{ t(keys::PAIR_PARTITION) }</th><th class="number">{ t(keys::DIAGNOSE_OFFSET) }</th></tr></thead>
            <tbody>
                for offset in offsets.iter().take(ROWS_MAX) {
                    <tr>
                        <td>{ ui::name(&offset.topic) }{ "/" }{ offset.partition }</td>
                        <td class="number">{ &offset.offset }if let Some(metadata) = &offset.metadata { <div class="hint">{ ui::name(metadata) }</div> }</td>
                    </tr>
                }
                if offsets.len() > ROWS_MAX {
                    <tr><td colspan="2">{ say(keys::COMMON_AND_MORE).count("count", offsets.len() - ROWS_MAX).text() }</td></tr>
                }
            </tbody>
        </table>
    }
}

const ROWS_MAX: usize = 50;
