//! A table of texts of any length, for the screen, CSV and Markdown.

use std::sync::Arc;

use orrery_model::kaas::movement::Move;
use yew::prelude::*;

use crate::app::messages::{Key, Locale, keys, say, t, tell};
use crate::app::names;
use crate::app::share::csv::Table;
use crate::platform::browser;

/// The most rows on the screen and in Markdown. The CSV file has all.
pub const ROWS_MAX: usize = 500;

#[derive(Clone)]
pub struct Listing {
    pub title: String,
    pub file: &'static str,
    pub columns: &'static [Key],
    pub count: usize,
    pub row: Callback<usize, Vec<String>>,
}

impl Listing {
    pub fn of_moves(moves: Arc<[Move]>) -> Self {
        Self {
            title: say(keys::PAIR_MOVES).count("count", moves.len()).text(),
            file: "moves.csv",
            columns: &[
                keys::CLUSTER_COLUMN_GROUP,
                keys::PAIR_BEFORE,
                keys::PAIR_AFTER,
                keys::PLAN_REASON,
            ],
            count: moves.len(),
            row: Callback::from(move |index: usize| {
                let moved = &moves[index];
                let [from, to] = [&moved.from, &moved.to]
                    .map(|id| id.as_deref().map_or_else(|| t(keys::PLAN_NONE), str::to_owned));
                vec![moved.group_id.to_string(), from, to, tell(&moved.reason)]
            }),
        }
    }

    pub fn rows(&self) -> impl Iterator<Item = Vec<String>> {
        (0..self.count).map(|index| self.row.emit(index))
    }

    pub fn html(&self) -> Html {
        let all = self.clone();
        html! {
            <>
                <div class="listing" role="region" tabindex="0" aria-label={self.title.clone()}>
                    <table class="table">
                        <thead><tr>for key in self.columns { <th scope="col">{ t(*key) }</th> }</tr></thead>
                        <tbody>for row in self.rows().take(ROWS_MAX) { <tr>for cell in row { <td><bdi>{ names::visible(&cell).into_owned() }</bdi></td> }</tr> }</tbody>
                    </table>
                </div>
                <p class="row">{ more(self.count) }<button type="button" class="btn small" onclick={move |_| all.download()}>{ say(keys::PLAN_DOWNLOAD).arg("format", self.file).text() }</button></p>
            </>
        }
    }

    fn download(&self) {
        let head = self.columns.iter().map(|key| say(*key).text_in(Locale::English));
        let head = Vec::from_iter(head);
        let mut table = Table::new(&Vec::from_iter(head.iter().map(String::as_str)));
        for row in self.rows() {
            table.row(&Vec::from_iter(row.iter().map(String::as_str)));
        }
        browser::download(self.file, "text/csv", &table.finish());
    }
}

/// Says how many of `count` rows are not shown, if any.
pub fn more(count: usize) -> String {
    match count.saturating_sub(ROWS_MAX) {
        0 => String::new(),
        more => say(keys::COMMON_AND_MORE).count("count", more).text(),
    }
}
