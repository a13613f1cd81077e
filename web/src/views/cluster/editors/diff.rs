//! Compares the editor's text with a version of `assignment.json` from the document's history.

use std::ops::Range;

use imara_diff::{Algorithm, Diff, InternedInput};
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::movement::moves;
use orrery_model::kaas::ownership::View;
use orrery_session::Run;
use yew::prelude::*;

use crate::app::messages::{keys, say, t};
use crate::platform::dom;
use crate::widgets::fold::Fold;
use crate::widgets::listing::Listing;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::{Same, SameArc};

const PAGE_SIZE: usize = 400;
/// Unchanged lines beside a change. One is enough to show the id above a broker or a health.
const CONTEXT_LINES: u32 = 1;

/// The versions up to the playback position, newest first.
pub fn versions(run: &Run) -> impl Iterator<Item = SameArc<View>> {
    let changes = run.assignments().iter().rev();
    changes.filter_map(|change| change.file.clone().map(SameArc))
}

/// The groups whose coordinator differs between a version and the file.
#[hook]
pub fn use_moves(run: &Run, before: Option<SameArc<View>>) -> Html {
    let groups = run.scene().groups.iter().map(|group| &group.id);
    let inputs = (before, versions(run).next(), groups.len());
    let list = use_memo(inputs, |(before, after, _)| {
        let moved = moves(Some(before.as_deref()?), after.as_deref(), groups);
        let moved = Listing::of_moves(moved.into());
        Some(
            html! { if moved.count > 0 { <Fold title={moved.title.clone()}>{ moved.html() }</Fold> } },
        )
    });
    (*list).clone().unwrap_or_default()
}

/// The menu of versions, and the way back to the text.
pub fn version_menu(run: &Run, compared: &UseStateHandle<Option<SameArc<View>>>) -> Html {
    let mut versions = Vec::from_iter(versions(run));
    versions.dedup_by_key(|view| SameArc(view.assignment().clone()));
    let select = |version: Option<SameArc<View>>| {
        let compared = compared.setter();
        Callback::from(move |()| compared.set(version.clone()))
    };
    html! {
        <>
            if !versions.is_empty() {
                <Menu label={t(keys::EDITOR_COMPARE)} class="small ghost">
                    for version in versions {
                        <MenuItem label={say(keys::EDITOR_VERSION).name("version", &version.assignment().assignment_version.to_string()).text()}
                            radio=true checked={compared.as_ref() == Some(&version)} on_select={select(Some(version.clone()))} />
                    }
                </Menu>
            }
            if compared.is_some() {
                <button type="button" class="btn small" onclick={select(None).reform(|_| dom::focus(".editor"))}>{ t(keys::EDITOR_BACK_TO_TEXT) }</button>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct ComparisonProps {
    pub before: SameArc<Assignment>,
    pub after: Same<String>,
}

/// The changed lines, with the others folded.
#[component]
pub fn Comparison(props: &ComparisonProps) -> Html {
    let limit = use_state_eq(|| PAGE_SIZE);
    let before = props.before.to_pretty();
    let rows = compare(&before, &props.after);
    let [old, new] = [&before, &*props.after].map(|text| text.lines().collect::<Vec<_>>());
    let text = |lines: &[&str], sign: char, line: u32| {
        format!("{:>4} {sign} {}", line + 1, lines.get(line as usize).unwrap_or(&""))
    };
    let shown = *limit;
    let lines = rows.iter().take(shown).map(|row| match *row {
        Row::Folded(count) => html! { <p class="dim">{ say(keys::EDITOR_UNCHANGED).count("count", count).text() }</p> },
        Row::Unchanged(line) => html! { <p>{ text(&new, ' ', line) }</p> },
        Row::Removed(line) => html! { <del>{ text(&old, '−', line) }</del> },
        Row::Added(line) => html! { <ins>{ text(&new, '+', line) }</ins> },
    });
    let summary = say(keys::EDITOR_DIFF)
        .name("version", &props.before.assignment_version.to_string())
        .count("added", rows.iter().filter(|row| matches!(row, Row::Added(_))).count())
        .count("removed", rows.iter().filter(|row| matches!(row, Row::Removed(_))).count());
    html! {
        <>
            <p id="editor-diff-summary">{ summary.text() }</p>
            <section class="editor-diff mono" tabindex="0" aria-labelledby="editor-diff-summary">
                { for lines }
                if rows.len() > shown {
                    <button type="button" class="btn small" onclick={move |_| limit.set(shown * 2)}>{ t(keys::EDITOR_MORE_LINES) }</button>
                }
            </section>
        </>
    }
}

/// A row of a comparison. Lines count from 0, in the old text if removed and otherwise in the new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Row {
    /// This many unchanged lines.
    Folded(u32),
    Unchanged(u32),
    Removed(u32),
    Added(u32),
}

fn compare(before: &str, after: &str) -> Vec<Row> {
    let input = InternedInput::new(before, after);
    let mut diff = Diff::compute(Algorithm::Histogram, &input);
    diff.postprocess_no_heuristic(&input);
    let mut rows = Vec::new();
    let mut next_line = 0;
    for hunk in diff.hunks() {
        push_unchanged(&mut rows, next_line..hunk.after.start, CONTEXT_LINES);
        next_line = hunk.after.end;
        rows.extend(hunk.before.map(Row::Removed));
        rows.extend(hunk.after.map(Row::Added));
    }
    push_unchanged(&mut rows, next_line..input.after.len() as u32, 0);
    rows
}

fn push_unchanged(rows: &mut Vec<Row>, lines: Range<u32>, trailing: u32) {
    let leading = if rows.is_empty() { 0 } else { CONTEXT_LINES };
    let folded = (lines.len() as u32).saturating_sub(leading + trailing);
    // Folding a single line would save no row.
    if folded < 2 {
        return rows.extend(lines.map(Row::Unchanged));
    }
    rows.extend((lines.start..lines.start + leading).map(Row::Unchanged));
    rows.push(Row::Folded(folded));
    rows.extend((lines.end - trailing..lines.end).map(Row::Unchanged));
}

#[cfg(test)]
mod tests {
    use super::Row::{Added, Folded, Removed, Unchanged};
    use super::compare;

    #[test]
    fn unchanged_lines_are_folded() {
        let before = "a\nb\nc\nd\ne\nf\ng\nh\n";
        let expected =
            [Folded(4), Unchanged(4), Removed(5), Added(5), Unchanged(6), Unchanged(7), Added(8)];
        assert_eq!(compare(before, "a\nb\nc\nd\ne\nF\ng\nh\ni\n"), expected);
        assert_eq!(compare(before, before), [Folded(8)]);
    }
}
