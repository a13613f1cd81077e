//! The table of what each repair does to stored offsets, and the order of events of its selected cell.

use orrery_review::{Event, Picture};
use orrery_verify::offsets::situation::{Column, Outcome, Situation, Table};
use yew::prelude::*;

use super::details::Opened;
use super::results::{ResultsProps, link};
use super::selection::select_cell;
use crate::app::messages::{keys, t, tell};
use crate::tools::picture;
use crate::tools::picture::DrawnPicture;
use crate::widgets::same::Same;

/// The cells of several repairs are radio buttons, and so are the rows of one. The table is one tab stop, and the arrow
/// keys select.
pub fn table(
    props: &ResultsProps,
    table: &Table,
    selected: &Outcome,
    on_open: &Callback<Option<Opened>>,
) -> Html {
    let ([heading, real], columns) = (Table::labels(), table.columns.iter().enumerate());
    let class = |index: usize| classes!((index > 0 && index == table.chosen).then_some("chosen"));
    let cell = |situation: Situation, (index, column): (usize, &Column)| {
        let outcome = column.outcome(situation)?;
        // The URL counts the columns of all repairs.
        let among_all =
            if table.has_changes() { props.review.comparison.table.chosen } else { index };
        let onchange =
            props.view.on_navigate.reform(move |_| select_cell(Some((situation, among_all))));
        let label = [situation.title(), table.heading(index), outcome.qualified()]
            .map(|text| tell(&text))
            .join(", ");
        Some(html! {
            <td class={class(index)}>
                if table.has_changes() && index != table.chosen {
                    { picture::outcome(outcome) }
                } else {
                    <label><input type="radio" name="cell" aria-label={label} checked={outcome == selected} {onchange} />{ picture::outcome(outcome) }</label>
                }
            </td>
        })
    };
    html! {
        <section class={classes!("card", "design-repairs", table.has_changes().then_some("compared"))}>
            <table class="table">
                <thead><tr>
                    <th scope="col">{ tell(&heading) }</th>
                    for (index, _) in columns.clone() { <th scope="col" class={class(index)}>{ tell(&table.heading(index)) }</th> }
                    if table.has_changes() { <th scope="col"><span class="visually-hidden">{ t(keys::DESIGN_CHANGE) }</span></th> }
                </tr></thead>
                <tbody>
                    for situation in table.situations() {
                        <tr>
                            <th scope="row" class={classes!((situation == selected.situation).then_some("selected"))}>{ tell(&situation.clause()) }</th>
                            { for columns.clone().filter_map(|column| cell(situation, column)) }
                            if let Some(change) = table.change(situation) { <td class="dim">{ tell(&change.word()) }</td> }
                        </tr>
                    }
                </tbody>
                if table.has_real_runs() { <tfoot><tr>
                    <th scope="row"><button type="button" onclick={on_open.reform(|_| Some(Opened::RealRuns))}>{ tell(&real) }</button></th>
                    for (index, column) in columns { <td class={class(index)}>{ column.real_runs().as_ref().map_or("–".to_owned(), tell) }</td> }
                </tr></tfoot> }
            </table>
        </section>
    }
}

pub fn events(
    props: &ResultsProps,
    selected: &Outcome,
    picture: &Same<Picture>,
    earlier: Html,
) -> Html {
    let (comparison, situation) = (&props.review.comparison, selected.situation);
    let is_played = |event: Event| {
        comparison.events.iter().any(|own| own.event == event && own.problem.is_none())
    };
    // The cluster plays the document's design beside kaas, and no other repair.
    let design = props.view.document.design();
    let is_playable = [design, design.released()].contains(&selected.design);
    html! {
        <section class="card design-figure">
            <div class="row">
                <h2>{ tell(&situation.title()) }</h2>
                { earlier }
                if is_playable && Event::causing(situation).is_some_and(is_played) {
                    { link(t(keys::DESIGN_PLAY_HERE), None, props.play(move |review| review.script_of_loss(situation))) }
                }
            </div>
            <DrawnPicture picture={picture.clone()} />
        </section>
    }
}
