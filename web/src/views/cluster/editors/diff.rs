//! What differs between the text and an earlier version of `assignment.json`.

use std::rc::Rc;
use std::sync::Arc;

use orrery::base::messages::grouped;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::text::{Row, difference};

/// The difference, with what did not change folded.
#[component]
pub fn Diff(shared: &Shared) -> Html {
    let state = &shared.state;
    let against = state.against().map(|version| version.after);
    let now = Arc::as_ptr(state.model.cluster());
    let before: Rc<Rc<str>> = use_memo((against, now), |(against, _)| {
        let file = against.map(|after| state.model.file_after(after));
        file.map_or_else(|| Rc::from(""), |file| Rc::clone(&file))
    });
    let after: Rc<str> = state.shown();
    let found = use_memo((before.clone(), after.clone()), |(before, after)| {
        difference(before, after)
    });
    let shown = use_state_eq(|| ROWS);
    let (mut old, mut new) = (Lines::of(&before), Lines::of(&after));
    let more = found.rows.len().saturating_sub(*shown);
    let show_more = {
        let (shown, next) = (shown.setter(), *shown + ROWS);
        Callback::from(move |_: MouseEvent| shown.set(next))
    };
    let counts = say(keys::DIFF_COUNTS)
        .count("added", found.added)
        .count("removed", found.removed)
        .text();
    html! {
        <>
            <span class="pill delta" title={counts.clone()}>
                <span aria-hidden="true">{ format!("+{} −{}", grouped(found.added.into()), grouped(found.removed.into())) }</span>
                <span class="vh">{ counts }</span>
            </span>
            <div class="code diff" tabindex="0" role="region" aria-label={t(keys::DIFFERENCE)}>
                <div class="lines">
                    { for found.rows.iter().take(*shown).map(|row| match row {
                        Row::Fold(count) => html! {
                            <div class="ln fold"><i>{ "⋯" }</i><u></u><span>{ say(keys::UNCHANGED).count("count", *count).text() }</span></div>
                        },
                        Row::Same(line) => line_of("", "", *line, new.at(*line)),
                        Row::Removed(line) => line_of("del", "−", *line, old.at(*line)),
                        Row::Added(line) => line_of("add", "+", *line, new.at(*line)),
                    }) }
                    if more > 0 {
                        <button class="btn sm" onclick={show_more}>{ say(keys::MORE_LINES).count("count", more as u64).text() }</button>
                    }
                </div>
            </div>
        </>
    }
}

fn line_of(class: &'static str, sign: &'static str, line: u32, text: &str) -> Html {
    html! { <div class={classes!("ln", class)}><i>{ line + 1 }</i><u>{ sign }</u><span>{ text.to_owned() }</span></div> }
}

/// The lines of a text, asked for in order.
struct Lines<'t> {
    rest: std::str::Split<'t, char>,
    next: u32,
}

impl<'t> Lines<'t> {
    fn of(text: &'t str) -> Self {
        Self {
            rest: text.split('\n'),
            next: 0,
        }
    }

    fn at(&mut self, line: u32) -> &'t str {
        let skipped = line.saturating_sub(self.next) as usize;
        self.next = line + 1;
        self.rest.nth(skipped).unwrap_or_default()
    }
}

const ROWS: usize = 400;
