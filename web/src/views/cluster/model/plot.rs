//! Where each group of a broker stands when it is a dot or a few pixels, and which pixels those are.

use orrery::ownership::Tier;

use crate::app::state::{Filter, Marks};
use crate::views::cluster::model::density::Density;
use crate::views::cluster::model::scene::{Card, Chip, Scene};

/// Groups that stand together in the band of a broker. Inside they are in the order of their names,
/// so that each keeps its place between steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// What they have in common.
    pub kind: Kind,
    /// Indexes into the chips of the scene.
    pub chips: Vec<usize>,
}

/// What the groups of a block have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Coordinated here.
    Here,
    /// Coordinated here, and their slot is that of the broker.
    Home,
    /// Coordinated here, and their slot is another one.
    Away,
    /// In memory here, coordinated elsewhere.
    Ghosts,
    /// Coordinated by nobody.
    Nobody,
}

/// The blocks of a broker's band: home, from other slots, ghosts. Dots of the first two stand together.
pub fn blocks(scene: &Scene, card: &Card, density: Density) -> Vec<Block> {
    let mut here: Vec<usize> = card.gained.iter().chain(&card.kept).copied().collect();
    here.sort();
    let at_home = |at: &usize| {
        let chip = scene.chips.get(*at);
        card.slot.is_some() && chip.is_some_and(|chip| chip.slot == card.slot)
    };
    let (mut home, away): (Vec<usize>, Vec<usize>) = here.into_iter().partition(at_home);
    let ghosts = (Kind::Ghosts, card.ghosts.clone());
    let blocks = if density == Density::Field {
        vec![(Kind::Home, home), (Kind::Away, away), ghosts]
    } else {
        home.extend(away);
        vec![(Kind::Here, home), ghosts]
    };
    blocks
        .into_iter()
        .filter(|(_, chips)| !chips.is_empty())
        .map(|(kind, chips)| Block { kind, chips })
        .collect()
}

/// Rows of equal cells, filled from the left and from above.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    /// Cells in a row.
    pub columns: usize,
    /// Side of a cell in device pixels.
    pub cell: usize,
    /// Device pixels of a CSS pixel.
    pub ratio: f64,
}

impl Grid {
    /// As many whole cells as there is room for, in CSS pixels.
    pub fn new(density: Density, width: f64, ratio: f64) -> Self {
        let pitch = match density {
            Density::Field => 2.0,
            _ => 10.0,
        };
        let cell = ((pitch * ratio).round() as usize).max(1);
        let columns = ((width * ratio) as usize / cell).max(1);
        Self {
            columns,
            cell,
            ratio,
        }
    }

    /// Rows that so many groups take.
    pub fn rows(&self, groups: usize) -> usize {
        groups.div_ceil(self.columns)
    }

    /// Left and upper edge of a cell in CSS pixels.
    pub fn corner(&self, at: usize) -> (f64, f64) {
        let side = self.side();
        let (column, row) = (at % self.columns, at / self.columns);
        (column as f64 * side, row as f64 * side)
    }

    /// Side of a cell in CSS pixels.
    pub fn side(&self) -> f64 {
        self.cell as f64 / self.ratio
    }

    /// The group at a point in CSS pixels, or the nearest one.
    pub fn nearest(&self, (x, y): (f64, f64), groups: usize) -> Option<usize> {
        let last = groups.checked_sub(1)?;
        // Casts stop at zero.
        let column = ((x / self.side()) as usize).min(self.columns - 1);
        let row = ((y / self.side()) as usize).min(last / self.columns);
        Some((row * self.columns + column).min(last))
    }

    /// The groups in the rectangle between two of them.
    pub fn between(&self, one: usize, other: usize, groups: usize) -> Vec<usize> {
        let span = |one: usize, other: usize| one.min(other)..=one.max(other);
        let columns = span(one % self.columns, other % self.columns);
        span(one / self.columns, other / self.columns)
            .flat_map(|row| columns.clone().map(move |column| (row, column)))
            .map(|(row, column)| row * self.columns + column)
            .filter(|at| *at < groups)
            .collect()
    }
}

/// Where an arrow key leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// To the group before.
    Left,
    /// To the next group.
    Right,
    /// A row up.
    Up,
    /// A row down.
    Down,
}

impl Grid {
    /// The block and the place in it that an arrow key leads to, over blocks of these lengths.
    pub fn walk(&self, lengths: &[usize], (block, at): (usize, usize), way: Way) -> (usize, usize) {
        let last = |block: usize| lengths.get(block)?.checked_sub(1);
        let Some(end) = last(block) else {
            return (0, 0);
        };
        let (column, row) = (at % self.columns, at / self.columns);
        let next = || Some((block + 1, last(block + 1)?));
        let before = || Some((block.checked_sub(1)?, last(block.checked_sub(1)?)?));
        let there = match way {
            Way::Right if at < end => Some((block, at + 1)),
            Way::Right => next().map(|(block, _)| (block, 0)),
            Way::Left if at > 0 => Some((block, at - 1)),
            Way::Left => before(),
            Way::Down if row < end / self.columns => Some((block, end.min(at + self.columns))),
            Way::Down => next().map(|(block, end)| (block, end.min(column))),
            Way::Up if row > 0 => Some((block, at - self.columns)),
            Way::Up => before().map(|(block, end)| {
                let row = end / self.columns * self.columns;
                (block, end.min(row + column))
            }),
        };
        there.unwrap_or((block, at))
    }
}

/// How a group is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sign {
    /// Its tier, or that it is a ghost.
    pub shape: Shape,
    /// It moved in the last step.
    pub moved: bool,
    /// It is not among those that somebody looks for.
    pub faint: bool,
}

/// What a sign stands for; each has its own form and colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Explicit entry.
    Entry,
    /// Hash tier, or nobody.
    Hash,
    /// Entry that differs from the hash.
    Differs,
    /// In memory, coordinated elsewhere.
    Ghost,
}

/// The signs of a block.
pub fn signs(scene: &Scene, block: &Block, filter: &Filter) -> Vec<Sign> {
    let chips = block.chips.iter().filter_map(|at| scene.chips.get(*at));
    chips.map(|chip| sign(chip, block.kind, filter)).collect()
}

fn sign(chip: &Chip, kind: Kind, filter: &Filter) -> Sign {
    let has = marks(chip, kind);
    let shape = match kind {
        Kind::Ghosts => Shape::Ghost,
        _ if has.differs => Shape::Differs,
        _ if chip.tier == Tier::Explicit => Shape::Entry,
        _ => Shape::Hash,
    };
    Sign {
        shape,
        moved: has.moved,
        faint: !filter.finds(&chip.id, has),
    }
}

/// The marks of a group in a block of this kind.
pub fn marks(chip: &Chip, kind: Kind) -> Marks {
    let here = kind != Kind::Ghosts;
    Marks {
        moved: here && chip.moved.is_some(),
        differs: here && chip.differs(),
        ghosts: !here,
        absent: here && chip.coordinator.is_some() && chip.state.is_none(),
    }
}

/// Colours of the signs, as red, green and blue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Colours {
    /// See [`Shape`].
    pub entry: [u8; 3],
    /// See [`Shape`].
    pub hash: [u8; 3],
    /// See [`Shape`].
    pub differs: [u8; 3],
    /// See [`Shape`].
    pub ghost: [u8; 3],
    /// Of what moved.
    pub moved: [u8; 3],
}

/// The pixels of a field, four bytes each, row by row. Every group shows at least one, whatever its texture.
pub fn field(signs: &[Sign], grid: Grid, colours: &Colours) -> Vec<u8> {
    let (cell, columns) = (grid.cell, grid.columns);
    let line = columns * cell;
    let mut pixels = vec![0; line * grid.rows(signs.len()) * cell * 4];
    let rows = pixels.chunks_exact_mut((line * cell * 4).max(1));
    for (row, (pixels, signs)) in rows.zip(signs.chunks(columns)).enumerate() {
        for (y, pixels) in pixels.chunks_exact_mut(line * 4).enumerate() {
            let cells = pixels.chunks_exact_mut(cell * 4).zip(signs);
            for (column, (pixels, sign)) in cells.enumerate() {
                let [r, g, b] = colour(*sign, colours);
                let rgba = [r, g, b, if sign.faint { FAINT } else { u8::MAX }];
                for (x, pixel) in pixels.chunks_exact_mut(4).enumerate() {
                    if is_inked(*sign, row + column, (2 * x / cell, 2 * y / cell)) {
                        pixel.copy_from_slice(&rgba);
                    }
                }
            }
        }
    }
    pixels
}

/// The colour of a sign: a move is told first.
fn colour(sign: Sign, colours: &Colours) -> [u8; 3] {
    match sign.shape {
        _ if sign.moved => colours.moved,
        Shape::Entry => colours.entry,
        Shape::Hash => colours.hash,
        Shape::Differs => colours.differs,
        Shape::Ghost => colours.ghost,
    }
}

/// The texture: solid, diagonal gaps, stripes, sparse dots, checker. A cell has two by two parts.
fn is_inked(sign: Sign, diagonal: usize, (x, y): (usize, usize)) -> bool {
    match sign.shape {
        _ if sign.moved => !diagonal.is_multiple_of(5) || (x, y) == (0, 0),
        Shape::Entry => true,
        Shape::Differs => y == 0,
        Shape::Hash => (x, y) == (0, 0),
        Shape::Ghost => x == y,
    }
}

/// A colour of the style sheet, `#rrggbb`.
pub fn hex(colour: &str) -> Option<[u8; 3]> {
    let digits = colour.trim().strip_prefix('#')?;
    let pair = |at: usize| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok();
    Some([pair(0)?, pair(2)?, pair(4)?])
}

/// Opacity of what nobody looks for.
const FAINT: u8 = 56;

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::app::model::Model;
    use crate::app::state::State;

    const GRID: Grid = Grid {
        columns: 3,
        cell: 2,
        ratio: 1.0,
    };

    #[test]
    fn a_band_shows_home_first_then_other_slots_then_ghosts_each_by_name() {
        let scene = Model::demo().scene();
        let names = |broker: &str, density| {
            let blocks = blocks(&scene, scene.card(broker).unwrap(), density);
            let names = |block: &Block| {
                let chips = block.chips.iter().map(|at| &*scene.chips[*at].id);
                (block.kind, chips.map(str::to_owned).collect::<Vec<_>>())
            };
            blocks.iter().map(names).collect::<Vec<_>>()
        };
        let field = names("kaas-2", Density::Field);
        let kinds: Vec<Kind> = field.iter().map(|(kind, _)| *kind).collect();
        assert_eq!(kinds, [Kind::Home, Kind::Away]);
        assert!(field.iter().all(|(_, names)| names.is_sorted()));
        assert_eq!(
            field.iter().map(|(_, names)| names.len()).sum::<usize>(),
            17
        );
        let dots = names("kaas-2", Density::Dots);
        let together = field.into_iter().flat_map(|(_, names)| names).collect();
        assert_eq!(dots, [(Kind::Here, together)]);
        let ghosts = names("kaas-1", Density::Dots);
        assert_eq!(
            (ghosts.len(), ghosts[0].0, ghosts[0].1.len()),
            (1, Kind::Ghosts, 9)
        );
    }

    #[test]
    fn a_point_finds_its_group_and_a_rectangle_all_inside() {
        assert_eq!(GRID.nearest((3.9, 2.1), 5), Some(4));
        // Beyond the edges and behind the last one the nearest counts.
        assert_eq!(GRID.nearest((5.0, 3.0), 5), Some(4));
        assert_eq!(GRID.nearest((-4.0, 99.0), 5), Some(3));
        assert_eq!(GRID.nearest((0.0, 0.0), 0), None);
        assert_eq!(GRID.between(4, 0, 5), [0, 1, 3, 4]);
        assert_eq!(GRID.between(2, 1, 5), [1, 2]);
        assert_eq!(
            (GRID.rows(6), GRID.rows(7), GRID.corner(4)),
            (2, 3, (2.0, 2.0))
        );
        let sharp = Grid::new(Density::Field, 101.0, 1.5);
        assert_eq!((sharp.cell, sharp.columns, sharp.side()), (3, 50, 2.0));
    }

    #[test]
    fn arrow_keys_lead_through_all_blocks_and_stop_at_the_ends() {
        // 0 1 2 | 0 1 2
        // 3 4   |
        let walk = |from, way| GRID.walk(&[5, 3], from, way);
        let cases = [
            ((0, 1), Way::Right, (0, 2)),
            ((0, 4), Way::Right, (1, 0)),
            ((1, 2), Way::Right, (1, 2)),
            ((1, 0), Way::Left, (0, 4)),
            ((0, 0), Way::Left, (0, 0)),
            ((0, 2), Way::Down, (0, 4)),
            ((0, 4), Way::Down, (1, 1)),
            ((1, 1), Way::Down, (1, 1)),
            ((1, 0), Way::Up, (0, 3)),
            ((1, 2), Way::Up, (0, 4)),
            ((0, 4), Way::Up, (0, 1)),
            ((0, 1), Way::Up, (0, 1)),
        ];
        for (from, way, to) in cases {
            assert_eq!(walk(from, way), to, "{from:?} {way:?}");
        }
    }

    #[test]
    fn each_sign_of_the_field_has_its_texture_and_its_colour() {
        let colours = Colours {
            entry: [1; 3],
            hash: [2; 3],
            differs: [3; 3],
            ghost: [4; 3],
            moved: [5; 3],
        };
        let sign = |shape| Sign {
            shape,
            moved: false,
            faint: false,
        };
        let moved = Sign {
            moved: true,
            faint: true,
            ..sign(Shape::Hash)
        };
        let signs = [Shape::Entry, Shape::Hash, Shape::Differs, Shape::Ghost].map(sign);
        let signs: Vec<Sign> = signs.into_iter().chain([moved]).collect();
        let pixels = field(&signs, GRID, &colours);
        let red: Vec<u8> = pixels.chunks(4).map(|pixel| pixel[0]).collect();
        #[rustfmt::skip]
        assert_eq!(red, [
            1, 1, 2, 0, 3, 3,
            1, 1, 0, 0, 0, 0,
            4, 0, 5, 5, 0, 0,
            0, 4, 5, 5, 0, 0,
        ]);
        assert_eq!((pixels[3], pixels[(2 * 6 + 2) * 4 + 3]), (255, FAINT));
    }

    #[test]
    fn what_nobody_looks_for_is_faint() {
        let mut state = State::new(Model::demo());
        state.find = Rc::from("RISK");
        let scene = &state.scene.0;
        let card = scene.card("kaas-2").unwrap();
        let block = &blocks(scene, card, Density::Dots)[0];
        let signs = signs(scene, block, &state.filter());
        assert_eq!(signs.iter().filter(|sign| !sign.faint).count(), 1);
    }

    #[test]
    fn colours_are_those_of_the_style_sheet() {
        assert_eq!(hex(" #2d5f92"), Some([45, 95, 146]));
        assert_eq!(hex("CanvasText"), None);
    }
}
