//! Draws groups on a canvas.

use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, CssStyleDeclaration, HtmlCanvasElement, ImageData};

use super::Mark;
use super::grid::Grid;
use crate::views::cluster::state::Density;

/// How one group is drawn.
#[derive(Clone, Copy)]
pub struct Cell {
    pub mark: Mark,
    /// Groups that do not match the filter are faint.
    pub matches: bool,
}

/// Returns `None` if the browser cannot draw.
pub fn paint(
    canvas: &HtmlCanvasElement,
    cells: &[Cell],
    grid: Grid,
    density: Density,
) -> Option<()> {
    let [width, height] = grid.size().map(|side| side as u32);
    canvas.set_width(width);
    canvas.set_height(height);
    canvas
        .style()
        .set_property("width", &format!("{}px", f64::from(width) / grid.ratio))
        .ok()?;
    let style = gloo::utils::window().get_computed_style(canvas).ok()??;
    let mut pixels = vec![[0; 4]; (width * height) as usize];
    for (mark, token) in COLOURS {
        let sprite = sprite(mark, density, grid.cell);
        stamp(
            &mut pixels,
            cells,
            grid,
            mark,
            &sprite,
            colour(&style, token)?,
        );
    }
    let image =
        ImageData::new_with_u8_clamped_array_and_sh(Clamped(pixels.as_flattened()), width, height)
            .ok()?;
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context.put_image_data(&image, 0.0, 0.0).ok()
}

/// Draws the sprite in every cell that has the mark.
fn stamp(
    pixels: &mut [[u8; 4]],
    cells: &[Cell],
    grid: Grid,
    mark: Mark,
    sprite: &[(usize, usize)],
    [red, green, blue]: [u8; 3],
) {
    let [width, _] = grid.size();
    for (index, cell) in cells
        .iter()
        .enumerate()
        .filter(|(_, cell)| cell.mark == mark)
    {
        let corner = (index / grid.columns * width + index % grid.columns) * grid.cell;
        for (x, y) in sprite {
            pixels[corner + y * width + x] = [
                red,
                green,
                blue,
                if cell.matches { u8::MAX } else { FAINT_ALPHA },
            ];
        }
    }
}

/// The coloured pixels of a cell.
fn sprite(mark: Mark, density: Density, side: usize) -> Vec<(usize, usize)> {
    let from_centre = |pixel: usize| ((2 * pixel + 1) as f64 / side as f64 - 1.0).abs();
    let is_coloured = |&(x, y): &(usize, usize)| match density {
        Density::Field => is_in_texture(mark, 2 * x < side, 2 * y < side),
        _ => is_in_shape(mark, from_centre(x), from_centre(y)),
    };
    (0..side * side)
        .map(|pixel| (pixel % side, pixel / side))
        .filter(is_coloured)
        .collect()
}

/// A square, diamond, cross, dashed outline or outline. `x` and `y` are 0 at the centre and 1 at the edge.
fn is_in_shape(mark: Mark, x: f64, y: f64) -> bool {
    let is_outline = (0.5..0.7).contains(&x.max(y));
    match mark {
        Mark::Pinned => x.max(y) < 0.7,
        Mark::OffHash => x + y < 0.9,
        Mark::Moved => x.max(y) < 0.85 && x.min(y) < 0.35,
        Mark::Stale => is_outline && x.min(y) > 0.2,
        _ => is_outline,
    }
}

/// Which quarters of a cell are coloured, so that areas differ in texture.
fn is_in_texture(mark: Mark, is_left: bool, is_top: bool) -> bool {
    match mark {
        Mark::Pinned => true,
        Mark::OffHash => is_top,
        Mark::Moved => is_left || is_top,
        Mark::Stale => is_left == is_top,
        _ => is_left && is_top,
    }
}

/// Reads a token of the form `#rrggbb`.
fn colour(style: &CssStyleDeclaration, token: &str) -> Option<[u8; 3]> {
    let value = style.get_property_value(token).ok()?;
    let [_, red, green, blue] = u32::from_str_radix(value.trim().strip_prefix('#')?, 16)
        .ok()?
        .to_be_bytes();
    Some([red, green, blue])
}

const COLOURS: [(Mark, &str); 5] = [
    (Mark::Hashed, "--ink-2"),
    (Mark::Pinned, "--entry-line"),
    (Mark::OffHash, "--diff-line"),
    (Mark::Moved, "--move-line"),
    (Mark::Stale, "--ink-3"),
];
const FAINT_ALPHA: u8 = 48;

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn marks_are_visible_and_differ_without_colour() {
        for density in [Density::Dots, Density::Field] {
            for ratio in [1.0, 1.25, 1.5, 2.0, 3.0] {
                let side = Grid::new(density, 1, 100.0, ratio).cell;
                let sprites = BTreeSet::from(COLOURS.map(|(mark, _)| sprite(mark, density, side)));
                assert_eq!(sprites.len(), COLOURS.len(), "{density:?} {ratio}");
                assert!(!sprites.contains(&Vec::new()), "{density:?} {ratio}");
            }
        }
    }
}
