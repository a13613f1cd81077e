//! Findings that the user has accepted: a list for `--ignore-file`, stored in this browser.

use std::cell::Cell;
use std::collections::BTreeSet;

use orrery_analysis::ignore::{Ignore, Subject, toggled};
use orrery_analysis::volume::Problem;
use yew::prelude::*;

use crate::app::messages::{keys, t, tell};
use crate::app::{names, progress};
use crate::platform::{browser, dom};
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;

/// The stored list, for a view that does not change it.
pub fn stored() -> Ignore {
    Ignore::parse(browser::stored(LIST).as_deref()).unwrap_or_default().shared()
}

/// The stored list.
pub struct Accepted {
    pub text: String,
    pub ignore: Ignore,
    on_change: Callback<String>,
}

impl Accepted {
    pub fn has(&self, finding: &Problem) -> bool {
        !self.ignore.is_empty() && self.ignore.covers_all(&finding.subjects())
    }

    /// Accepts or reopens a finding.
    pub fn toggle(&self, subjects: &[Subject]) {
        // Another tab may have changed the list.
        let text = browser::stored(LIST).unwrap_or_else(|| self.text.clone());
        self.on_change.emit(toggled(&text, subjects));
    }
}

/// `findings` are those of `source`. If it `is_large`, a change waits until progress is shown, because
/// the next analysis cannot pause.
#[hook]
pub fn use_accepted<T: PartialEq + 'static>(
    source: T,
    findings: &[Problem],
    is_large: bool,
) -> Same<Accepted> {
    let edited = use_state_eq(|| None::<String>);
    let setter = edited.setter();
    Same(use_memo((source, (*edited).clone()), |(_, edited)| {
        // Without storage, the list lasts as long as the view.
        let text = browser::stored(LIST).or_else(|| edited.clone());
        let text = migrated(text.unwrap_or_default(), findings);
        let pending = Cell::new(None);
        Accepted {
            ignore: Ignore::parse([&text]).unwrap_or_default().shared(),
            text,
            on_change: Callback::from(move |text: String| {
                browser::store(LIST, &text);
                if !is_large {
                    return setter.set(Some(text));
                }
                let setter = setter.clone();
                let task = progress::spawn(async move |task| {
                    task.begin(keys::OPEN_ANALYSING);
                    task.show().await.map(|()| setter.set(Some(text)))
                });
                pending.replace(Some(task)).inspect(|older| older.cancel());
            }),
        }
    }))
}

/// Earlier releases stored a [`key`] for each finding. It becomes an entry when its finding is seen again.
fn migrated(mut list: String, findings: &[Problem]) -> String {
    let stored = browser::stored(KEYS).unwrap_or_default();
    let mut keys: BTreeSet<String> = serde_json::from_str(&stored).unwrap_or_default();
    let count = keys.len();
    for finding in findings {
        if keys.iter().any(|key| key.starts_with(finding.code())) && keys.remove(&key(finding)) {
            let subjects = finding.subjects();
            if !Ignore::parse([&list]).is_ok_and(|ignore| ignore.covers_all(&subjects)) {
                list = toggled(&list, &subjects);
            }
        }
    }
    if keys.len() < count {
        browser::store(LIST, &list);
        if browser::stored(LIST).as_ref() == Some(&list) {
            browser::store(KEYS, &serde_json::json!(keys).to_string());
        }
    }
    list
}

pub fn button(finding: &Problem, is_accepted: bool, on_accept: &Callback<Vec<Subject>>) -> Html {
    let subjects = finding.subjects();
    html! {
        <button type="button" class="btn ghost" title={t(keys::DIAGNOSE_ACCEPT_HINT)} onclick={on_accept.reform(move |_| subjects.clone())}>
            { t(if is_accepted { keys::DIAGNOSE_REOPEN } else { keys::DIAGNOSE_ACCEPT }) }
        </button>
    }
}

#[derive(PartialEq, Properties)]
pub struct ListProps {
    pub accepted: Same<Accepted>,
}

/// The list as text, to edit, paste or save.
#[component]
pub fn IgnoreList(ListProps { accepted }: &ListProps) -> Html {
    let draft = use_state_eq(|| None::<String>);
    let text = draft.as_ref().unwrap_or(&accepted.text).clone();
    let error = Ignore::parse([&text]).err();
    // An entry that is still being typed stays when an earlier change takes effect.
    let stored = error.is_none().then(|| draft.setter());
    use_effect_with(accepted.clone(), move |_| stored.iter().for_each(|draft| draft.set(None)));
    let (set_draft, on_change) = (draft.setter(), accepted.on_change.clone());
    let oninput = move |event: InputEvent| {
        let text = dom::value(&event);
        set_draft.set(Some(text.clone()));
        if Ignore::parse([&text]).is_ok() {
            on_change.emit(text);
        }
    };
    let saved = accepted.text.clone();
    html! {
        <Fold title={t(keys::DIAGNOSE_IGNORE_LIST)}>
            <div class="stack">
                <label class="field">{ t(keys::DIAGNOSE_IGNORE_ENTRIES) }
                    <textarea class="mono" rows="5" spellcheck="false" aria-invalid={error.is_some().to_string()} value={text} {oninput} />
                </label>
                if let Some(error) = &error { <p class="error-text" role="status">{ names::visible(&tell(error)).into_owned() }</p> }
                <div class="row">
                    <button type="button" class="btn" onclick={move |_| browser::download("ignore.txt", "text/plain", &saved)}>{ t(keys::DIAGNOSE_IGNORE_SAVE) }</button>
                </div>
            </div>
        </Fold>
    }
}

/// Identifies a finding across snapshots by its code, file, JSON path and subject. The key stays the
/// same when an entry moves within its list.
pub fn key(finding: &Problem) -> String {
    let names = finding.stored_names();
    let path = finding.path.as_deref().unwrap_or_default();
    let path = if names.is_none() { path.to_owned() } else { without_indexes(path) };
    [finding.code(), &finding.file, &path, &names.unwrap_or_default()].join("\n")
}

/// `$.consumerGroups[3].broker` as `$.consumerGroups[].broker`.
fn without_indexes(path: &str) -> String {
    let mut parts = path.split('[');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        out.push('[');
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        out.push_str(if rest.starts_with(']') { rest } else { part });
    }
    out
}

pub const LIST: &str = "orrery.ignore";
const KEYS: &str = "orrery.accepted";

#[cfg(test)]
mod tests {
    use orrery_analysis::volume::report::analyze;
    use orrery_analysis::volume::{File, Volume};

    use super::*;

    #[test]
    fn an_entry_keeps_its_key_at_another_index() {
        let keys = |entries: &str| {
            let text = format!(
                r#"{{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
                "brokers":[{{"id":"b","health":"alive","lastSeen":"t"}}],"partitions":[],"consumerGroups":[{entries}]}}"#
            );
            let report = analyze(&Volume::read(vec![File::new("assignment.json", text)]));
            let unknown = report.findings.iter();
            let unknown = unknown.filter(|finding| finding.code() == "entry-names-unknown-broker");
            unknown.map(key).collect::<Vec<_>>()
        };
        let entry = |group: &str| format!(r#"{{"groupId":"{group}","broker":"x","epoch":1}}"#);
        let (first, second) = (entry("a"), entry("b"));
        let mut turned = keys(&format!("{second},{first}"));
        turned.reverse();
        let straight = keys(&format!("{first},{second}"));
        assert_eq!(straight, turned);
        assert_eq!(
            straight.first().map(String::as_str),
            Some("entry-names-unknown-broker\nassignment.json\n$.consumerGroups[].broker\na\nx")
        );
    }

    #[test]
    fn only_list_indexes_are_left_out_of_a_path() {
        let path = r#"$["beans[7]"].list[12]["0"]"#;
        assert_eq!(without_indexes(path), r#"$["beans[]"].list[]["0"]"#);
    }
}
