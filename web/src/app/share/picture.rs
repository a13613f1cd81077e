//! The stage as one SVG that needs nothing else: for a design document or a slide.

use std::collections::BTreeMap;

use orrery::base::messages::grouped;
use orrery::ownership::Tier;

use crate::app::messages::{Key, keys, say, t};
use crate::app::names::clipped;
use crate::views::cluster::model::scene::{Card, Chip, Scene};

/// Draws the scene: cards in slot order, chips with their marks, and a line for each group that moved.
pub fn svg(scene: &Scene, title: &str, dark: bool) -> String {
    let mut drawing = Drawing::default();
    let columns = scene.cards.len().max(1);
    let width = EDGE * 2 + columns * CARD + (columns - 1) * GAP;
    drawing.text(EDGE, 30, "title", &clipped(title, width / 9));
    let about = say(keys::PICTURE_ABOUT)
        .name(
            "version",
            &scene
                .version
                .map_or_else(|| "–".to_owned(), |version| version.to_string()),
        )
        .count("groups", scene.chips.len() as u64)
        .count("moved", scene.totals.moved as u64);
    drawing.text(EDGE, 50, "about", &about.text());
    let cards = scene.cards.iter().enumerate();
    let bottoms: Vec<usize> = cards
        .map(|(at, card)| drawing.card(scene, card, EDGE + at * (CARD + GAP)))
        .collect();
    let bottom = bottoms.into_iter().max().unwrap_or(TOP) + 10;
    for at in 0..scene.cards.len() {
        let x = EDGE + at * (CARD + GAP);
        let frame = scene.cards.get(at).map_or("", |card| card.health.as_str());
        drawing.frames.push_str(&format!(
            "<rect class=\"card {frame}\" x=\"{x}\" y=\"{TOP}\" width=\"{CARD}\" height=\"{}\" rx=\"8\"/>\n",
            bottom - TOP
        ));
    }
    let trails = drawing.trails();
    let legend = legend(bottom + 22);
    let height = bottom + 36;
    let (style, title) = (style(dark), escaped(title));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\">\n<title>{title}</title>\n<style>{style}</style>\n<rect class=\"ground\" width=\"{width}\" height=\"{height}\"/>\n{}{}{trails}{legend}</svg>\n",
        drawing.frames, drawing.parts
    )
}

#[derive(Default)]
struct Drawing {
    frames: String,
    parts: String,
    /// Group -> where its chip arrived.
    arrived: BTreeMap<String, (usize, usize)>,
    /// Group and where its old copy stands.
    left: Vec<(String, (usize, usize))>,
}

impl Drawing {
    /// Returns where the card ends.
    fn card(&mut self, scene: &Scene, card: &Card, x: usize) -> usize {
        let slot = card
            .slot
            .map_or_else(|| "–".to_owned(), |slot| slot.to_string());
        let (left, right) = (x + PAD, x + CARD - PAD);
        self.parts.push_str(&format!(
            "<rect class=\"slot\" x=\"{left}\" y=\"{}\" width=\"24\" height=\"24\" rx=\"3\"/>\n",
            TOP + 10
        ));
        self.text(left + 12, TOP + 27, "number", &slot);
        self.text(left + 32, TOP + 27, "name", &clipped(&card.id, 16));
        self.text(
            right,
            TOP + 27,
            &format!("end {}", card.health.as_str()),
            card.health.as_str(),
        );
        let count = grouped((card.entries + card.hashed) as u64);
        self.text(left, TOP + 58, "count", &count);
        let change = [("+", card.gained.len()), ("−", card.lost)];
        let change = change.iter().filter(|(_, count)| *count > 0);
        let change: Vec<String> = change
            .map(|(sign, count)| format!("{sign}{count}"))
            .collect();
        self.text(right, TOP + 58, "end moved", &change.join(" "));
        let mut y = TOP + 72;
        let lists = [
            (keys::GAINED, "moved", &card.gained),
            (keys::KEPT, "", &card.kept),
            (keys::STILL_IN_MEMORY, "ghost", &card.ghosts),
            (keys::SWEPT, "swept", &card.swept),
        ];
        for (title, kind, chips) in lists {
            if !chips.is_empty() {
                y = self.list(scene, (title, kind), chips, (left, y));
            }
        }
        y
    }

    fn list(
        &mut self,
        scene: &Scene,
        (title, kind): (Key, &str),
        chips: &[usize],
        (x, mut y): (usize, usize),
    ) -> usize {
        let head = format!("{} {}", t(title), grouped(chips.len() as u64));
        self.text(x, y + 12, &format!("head {kind}"), &head);
        y += 18;
        let shown = chips.iter().take(CHIPS_MAX);
        for chip in shown.filter_map(|at| scene.chips.get(*at)) {
            self.chip(chip, kind, (x, y));
            y += ROW;
        }
        if let Some(more) = chips.len().checked_sub(CHIPS_MAX).filter(|more| *more > 0) {
            let text = say(keys::AND_MORE).count("count", more as u64).text();
            self.text(x, y + 12, "head", &text);
            y += 18;
        }
        y + 4
    }

    fn chip(&mut self, chip: &Chip, kind: &str, (x, y): (usize, usize)) {
        let width = CARD - 2 * PAD;
        let tier = match chip.tier {
            Tier::Explicit if kind != "ghost" => "entry",
            _ => "hash",
        };
        self.parts.push_str(&format!(
            "<rect class=\"chip {tier} {kind}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{}\" rx=\"4\"/>\n",
            ROW - 3
        ));
        if chip.differs() && kind != "ghost" {
            self.parts.push_str(&format!(
                "<rect class=\"differs\" x=\"{x}\" y=\"{y}\" width=\"3\" height=\"{}\"/>\n",
                ROW - 3
            ));
        }
        let origin = chip.moved.as_ref().and_then(|origin| origin.slot);
        let mark = match (kind, origin, chip.hash_slot) {
            ("moved", Some(slot), _) => format!("◂{slot}"),
            ("ghost" | "swept", ..) => String::new(),
            (_, _, Some(slot)) if chip.differs() => format!("≠{slot}"),
            _ => String::new(),
        };
        self.text(
            x + 8,
            y + 13,
            &format!("group {kind}"),
            &clipped(&chip.id, 22),
        );
        self.text(x + width - 6, y + 13, &format!("end mark {kind}"), &mark);
        let group = chip.id.to_string();
        let middle = y + ROW / 2 - 1;
        match kind {
            "moved" => {
                self.arrived.insert(group, (x, middle));
            }
            "ghost" => self.left.push((group, (x, middle))),
            _ => {}
        }
    }

    fn text(&mut self, x: usize, y: usize, class: &str, text: &str) {
        if !text.is_empty() {
            let (class, text) = (class.trim(), escaped(text));
            let line = format!("<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{text}</text>\n");
            self.parts.push_str(&line);
        }
    }

    /// From each old copy to the chip of its new coordinator.
    fn trails(&self) -> String {
        let width = CARD - 2 * PAD;
        let trails = self.left.iter().filter_map(|(group, (x1, y1))| {
            let (x2, y2) = self.arrived.get(group)?;
            let (from, to) = if x2 > x1 {
                (x1 + width, *x2)
            } else {
                (*x1, x2 + width)
            };
            let middle = from.midpoint(to);
            Some(format!(
                "<path class=\"trail\" d=\"M{from} {y1}C{middle} {y1} {middle} {y2} {to} {y2}\"/>\n"
            ))
        });
        trails.collect()
    }
}

fn legend(y: usize) -> String {
    let items = [
        ("entry", keys::LEGEND_ENTRY),
        ("hash", keys::TIER_HASH),
        ("hash moved", keys::MOVED),
        ("hash ghost", keys::LEGEND_GHOST),
    ];
    let drawn = items.iter().enumerate().map(|(at, (class, key))| {
        let x = EDGE + at * 130;
        let text = escaped(&t(*key));
        format!(
            "<rect class=\"chip {class}\" x=\"{x}\" y=\"{}\" width=\"20\" height=\"12\" rx=\"3\"/><text class=\"head\" x=\"{}\" y=\"{y}\">{text}</text>\n",
            y - 10,
            x + 26
        )
    });
    drawn.collect()
}

/// Colours of `tokens.css`: a file of its own cannot refer to them.
fn style(dark: bool) -> String {
    let [ground, surface, line, ink, quiet, entry, diff, moved, ghost] = if dark {
        [
            "#0b1017", "#141b25", "#6f7f95", "#e9eef6", "#98a6b9", "#11344a", "#ffc46b", "#f7a5dd",
            "#98a6b9",
        ]
    } else {
        [
            "#eef1f5", "#ffffff", "#7f8a9b", "#131c2b", "#566275", "#d9ebf8", "#7d4300", "#8a1f6f",
            "#566275",
        ]
    };
    format!(
        "text{{font:11.5px system-ui,sans-serif;fill:{ink}}}.ground{{fill:{ground}}}.card{{fill:{surface};stroke:{line}}}.card.dead{{stroke-dasharray:5 4}}.card.draining{{stroke:{diff}}}.slot{{fill:{ink}}}.number{{font:700 13px monospace;fill:{surface};text-anchor:middle}}.title{{font-size:18px;font-weight:700}}.about{{font-size:13px;fill:{quiet}}}.name{{font-size:15px;font-weight:700}}.count{{font-size:22px;font-weight:700}}.end{{text-anchor:end}}.head{{font-weight:650;fill:{quiet}}}.chip{{fill:none;stroke:{line}}}.chip.entry{{fill:{entry};stroke:none}}.chip.moved{{stroke:{moved}}}.chip.ghost{{stroke:{ghost};stroke-dasharray:3 2}}.chip.swept{{stroke:none;fill:none}}.differs{{fill:{diff}}}text.moved{{fill:{moved}}}text.group.moved{{fill:{ink}}}text.ghost{{fill:{ghost};font-style:italic}}text.swept{{fill:{ghost};text-decoration:line-through}}.mark{{font-weight:700;fill:{diff}}}text.draining{{fill:{diff}}}.trail{{fill:none;stroke:{moved};stroke-dasharray:5 4}}"
    )
}

fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('>', "&gt;").replace('"', "&quot;")
}

const EDGE: usize = 20;
const TOP: usize = 66;
const CARD: usize = 196;
const GAP: usize = 28;
const PAD: usize = 10;
const ROW: usize = 22;
/// Chips of one list; the rest is a number.
const CHIPS_MAX: usize = 40;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;

    #[test]
    fn the_picture_shows_every_group_and_a_trail_for_each_copy_that_stayed_behind() {
        let model = Model::demo();
        let svg = svg(&model.scene(), &model.title, false);
        assert_eq!(svg.matches("class=\"trail\"").count(), 9);
        assert_eq!(svg.matches("<text class=\"group").count(), 38 + 9);
        assert!(!svg.contains("style=") && !svg.contains("href"));
    }

    #[test]
    fn names_are_text() {
        assert_eq!(
            escaped(&clipped("<a href=\"x\">&", 40)),
            "&lt;a href=&quot;x&quot;&gt;&amp;"
        );
        assert_eq!(clipped(&"x".repeat(50), 5), "xxxx…");
    }
}
