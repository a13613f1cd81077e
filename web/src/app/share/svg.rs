//! The brokers and their groups as a self-contained SVG image.

use gloo::utils::{document_element, window};
use orrery::session::{Run, Scene, SceneBroker};

use crate::app::document::Document;
use crate::app::messages::{keys, say, t};
use crate::app::names::{clipped, system_name, visible};
use crate::widgets::ui;

/// The image's style sheet in the page's current theme. Many SVG viewers lack CSS variables.
pub fn page_colours() -> String {
    let tokens = window()
        .get_computed_style(&document_element())
        .ok()
        .flatten();
    let names = [
        "--bg",
        "--surface",
        "--surface-2",
        "--line-2",
        "--ink",
        "--ink-3",
        "--move-soft",
        "--move-line",
    ];
    let [background, card, chip, line, ink, dim, moved, moved_line] = names.map(|name| {
        tokens
            .as_ref()
            .and_then(|tokens| tokens.get_property_value(name).ok())
            .unwrap_or_default()
    });
    format!(
        "text{{font:14px system-ui,sans-serif;fill:{ink}}}.background{{fill:{background}}}\
         .card{{fill:{card};stroke:{line}}}.chip{{fill:{chip}}}.moved{{fill:{moved};stroke:{moved_line}}}\
         .dead,.stale{{fill:none;stroke:{line};stroke-dasharray:5 4}}.title{{font-size:18px;font-weight:700}}\
         .note{{font-size:13px;fill:{dim};text-anchor:end}}"
    )
}

/// Draws each system that is shown, one above the other.
pub fn image(document: &Document, style: &str) -> String {
    let columns = document
        .primary()
        .scene()
        .brokers
        .len()
        .clamp(2, COLUMNS_MAX);
    let width = GAP + columns * (CARD_WIDTH + GAP);
    let mut drawing = Drawing {
        body: String::new(),
        bottom: 40,
    };
    drawing.text("title", GAP, 32, &clipped(&document.title(), width / 11));
    for run in document.runs() {
        drawing.system(run, columns);
    }
    let Drawing {
        body,
        bottom: height,
    } = drawing;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\">\n\
         <title>{}</title>\n<style>{style}</style>\n<rect class=\"background\" width=\"100%\" height=\"100%\"/>\n{body}</svg>\n",
        escape(&visible(&document.title()))
    )
}

struct Drawing {
    body: String,
    /// The y coordinate below everything drawn so far.
    bottom: usize,
}

impl Drawing {
    fn system(&mut self, run: &Run, columns: usize) {
        let scene = run.scene();
        let caption = say(keys::SHARE_CAPTION)
            .arg("system", system_name(run.flavor()))
            .count("groups", scene.groups.len())
            .count("moved", scene.moved);
        self.text("caption", GAP, self.bottom + 16, &caption.text());
        self.bottom += ROW_HEIGHT;
        for brokers in scene.brokers.chunks(columns) {
            let rows = brokers
                .iter()
                .map(|broker| broker.groups.len() + broker.stale.len())
                .max()
                .unwrap_or_default();
            let height = HEADER_HEIGHT + rows.min(GROUPS_MAX + 1) * ROW_HEIGHT + PADDING;
            for (column, broker) in brokers.iter().enumerate() {
                self.card(scene, broker, GAP + column * (CARD_WIDTH + GAP), height);
            }
            self.bottom += height + GAP;
        }
    }

    fn card(&mut self, scene: &Scene, broker: &SceneBroker, x: usize, height: usize) {
        let (left, right, top) = (x + PADDING, x + CARD_WIDTH - PADDING, self.bottom);
        self.rect(
            &format!("card {}", broker.health.as_str()),
            x,
            top,
            CARD_WIDTH,
            height,
        );
        self.text("title", left, top + 28, &clipped(&broker.id, 20));
        self.text("note", right, top + 28, &ui::health_word(broker.health));
        for (row, &index) in broker.groups.iter().chain(&broker.stale).enumerate() {
            let y = top + HEADER_HEIGHT + row * ROW_HEIGHT;
            if row == GROUPS_MAX {
                let more = say(keys::COMMON_AND_MORE)
                    .count("count", broker.groups.len() + broker.stale.len() - row);
                return self.text("note", right, y + 18, &more.text());
            }
            let group = &scene.groups[index];
            let (class, note) = match &group.moved_from {
                _ if row >= broker.groups.len() => ("stale", t(keys::SHARE_STALE)),
                Some(from) => (
                    "moved",
                    say(keys::SHARE_MOVED_FROM)
                        .arg("broker", clipped(from, 10))
                        .text(),
                ),
                None if group.pinned => ("chip", t(keys::SHARE_PINNED)),
                None => ("chip", String::new()),
            };
            self.rect(class, left, y, right - left, ROW_HEIGHT - 4);
            self.text("group", left + 8, y + 18, &clipped(&group.id, 22));
            self.text("note", right - 8, y + 18, &note);
        }
    }

    fn rect(&mut self, class: &str, x: usize, y: usize, width: usize, height: usize) {
        self.body += &format!(
            "<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"6\"/>\n"
        );
    }

    fn text(&mut self, class: &str, x: usize, y: usize, text: &str) {
        self.body += &format!(
            "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>\n",
            escape(text)
        );
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}

const GAP: usize = 16;
const PADDING: usize = 12;
const CARD_WIDTH: usize = 320;
const HEADER_HEIGHT: usize = 42;
const ROW_HEIGHT: usize = 30;
const COLUMNS_MAX: usize = 5;
/// Groups drawn per broker. The rest is a count.
const GROUPS_MAX: usize = 40;
