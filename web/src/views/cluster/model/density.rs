//! How closely groups stand on the stage, by their number.

use serde::{Deserialize, Serialize};

/// How groups are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Density {
    /// One with its name in the card of its broker.
    Chips,
    /// One as a dot in the band of its broker.
    Dots,
    /// One as a few pixels in the band of its broker.
    Field,
}

impl Density {
    /// All of them, the widest first.
    pub const ALL: [Self; 3] = [Self::Chips, Self::Dots, Self::Field];

    /// How so many groups are drawn: as somebody asked, where that is possible.
    pub fn of(groups: usize, asked: Option<Self>) -> Self {
        asked
            .filter(|asked| groups <= asked.most())
            .unwrap_or(match groups {
                0..=60 => Self::Chips,
                61..=2000 => Self::Dots,
                _ => Self::Field,
            })
    }

    /// How many groups can be drawn like this.
    pub const fn most(self) -> usize {
        match self {
            Self::Chips => 250,
            Self::Dots => 5000,
            Self::Field => usize::MAX,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_groups_decides_unless_somebody_asks_for_what_is_possible() {
        let cases = [
            (0, None, Density::Chips),
            (60, None, Density::Chips),
            (61, None, Density::Dots),
            (2000, None, Density::Dots),
            (2001, None, Density::Field),
            (3, Some(Density::Field), Density::Field),
            (250, Some(Density::Chips), Density::Chips),
            (251, Some(Density::Chips), Density::Dots),
            (5000, Some(Density::Dots), Density::Dots),
            (5001, Some(Density::Dots), Density::Field),
        ];
        for (groups, asked, expected) in cases {
            assert_eq!(Density::of(groups, asked), expected, "{groups} {asked:?}");
        }
    }
}
