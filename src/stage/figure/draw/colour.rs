//! The colours of figures. They are the page's tokens, and a test keeps the two equal.

/// How an SVG names its colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Palette {
    /// The values of the light theme.
    #[default]
    Light,
    /// The values of the dark theme.
    Dark,
    /// The page's CSS variables. Many SVG viewers lack them.
    #[serde(skip)]
    Variables,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour(&'static [&'static str; 3]);

impl Colour {
    pub const BACKGROUND: Self = Self(&["bg", "#f3f4f8", "#0b1017"]);
    pub const SURFACE: Self = Self(&["surface", "#ffffff", "#141b25"]);
    pub const RAISED: Self = Self(&["surface-2", "#f3f5f9", "#1a232f"]);
    pub const SUNKEN: Self = Self(&["surface-3", "#e8ecf2", "#232e3d"]);
    pub const LINE: Self = Self(&["line", "#dfe3eb", "#2a3646"]);
    pub const OUTLINE: Self = Self(&["line-2", "#7f8a9b", "#6f7f95"]);
    pub const INK: Self = Self(&["ink", "#131c2b", "#e9eef6"]);
    pub const DIM: Self = Self(&["ink-2", "#3f4b5e", "#bac5d4"]);
    pub const FAINT: Self = Self(&["ink-3", "#566275", "#98a6b9"]);
    pub const ACCENT: Self = Self(&["accent", "#3544c4", "#9dabff"]);
    pub const ON_ACCENT: Self = Self(&["on-accent", "#ffffff", "#0d1330"]);
    pub const ACCENT_SOFT: Self = Self(&["accent-soft", "#e7e9fb", "#222a52"]);
    pub const PIN: Self = Self(&["entry", "#0a517c", "#8fd0f5"]);
    pub const PIN_SOFT: Self = Self(&["entry-soft", "#d9ebf8", "#11344a"]);
    pub const WARNING: Self = Self(&["diff", "#7d4300", "#ffc46b"]);
    pub const WARNING_SOFT: Self = Self(&["diff-soft", "#ffe9c7", "#402c0d"]);
    pub const WARNING_LINE: Self = Self(&["diff-line", "#d67600", "#f3a63c"]);
    pub const MOVE: Self = Self(&["move", "#8a1f6f", "#f7a5dd"]);
    pub const MOVE_SOFT: Self = Self(&["move-soft", "#fbe3f3", "#42193a"]);
    pub const MOVE_LINE: Self = Self(&["move-line", "#cb38b2", "#d6498a"]);
    pub const OK: Self = Self(&["ok", "#0a5f46", "#78dcb8"]);
    pub const OK_SOFT: Self = Self(&["ok-soft", "#d8f0e7", "#10372b"]);
    pub const ERROR: Self = Self(&["err", "#a3201a", "#ffa79d"]);
    pub const ERROR_SOFT: Self = Self(&["err-soft", "#fde4e1", "#481b19"]);
    pub const ERROR_LINE: Self = Self(&["err-line", "#93231c", "#ee4a34"]);
    pub const HATCH: Self = Self(&["hatch", "#c3cbd7", "#364456"]);
    const OWNERS: [Self; 8] = [
        Self(&["owner-0", "#bcd9f5", "#1d4368"]),
        Self(&["owner-1", "#f8dca0", "#57430f"]),
        Self(&["owner-2", "#b4e2cd", "#174b39"]),
        Self(&["owner-3", "#d9c8f2", "#41306b"]),
        Self(&["owner-4", "#b3e5ec", "#134a52"]),
        Self(&["owner-5", "#dde3a3", "#434a14"]),
        Self(&["owner-6", "#e3cfbf", "#503a29"]),
        Self(&["owner-7", "#cbd2de", "#38445a"]),
    ];
    const OWNER_LINES: [Self; 8] = [
        Self(&["owner-0-line", "#1c63a8", "#7db8f2"]),
        Self(&["owner-1-line", "#8f6200", "#f0c35a"]),
        Self(&["owner-2-line", "#0f7554", "#6fd6ad"]),
        Self(&["owner-3-line", "#6b43b8", "#b9a0f0"]),
        Self(&["owner-4-line", "#0b6f7d", "#6fd3e0"]),
        Self(&["owner-5-line", "#626d0c", "#c5d257"]),
        Self(&["owner-6-line", "#80522c", "#d6a882"]),
        Self(&["owner-7-line", "#4a5873", "#a5b3cc"]),
    ];

    /// The fill for the consumer with this index. The colours repeat.
    pub fn owner(index: usize) -> Self {
        Self::OWNERS.get(index % Self::OWNERS.len()).copied().unwrap_or(Self::SUNKEN)
    }

    /// The stronger shade of [`Self::owner`].
    pub fn owner_line(index: usize) -> Self {
        Self::OWNER_LINES.get(index % Self::OWNERS.len()).copied().unwrap_or(Self::OUTLINE)
    }

    pub fn value(self, palette: Palette) -> String {
        let [token, light, dark] = *self.0;
        match palette {
            Palette::Light => light.to_owned(),
            Palette::Dark => dark.to_owned(),
            Palette::Variables => format!("var(--{token})"),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_colour_has_the_values_of_its_token() {
        let tokens = include_str!("../../../../web/assets/tokens.css");
        let definitions = include_str!("colour.rs").split("Self(&[\"").skip(1);
        let colours: Vec<Vec<_>> =
            definitions.map(|rest| rest.split('"').step_by(2).take(3).collect()).collect();
        assert_eq!(colours.len(), 42);
        for colour in colours {
            let name = format!("--{}:", colour[0]);
            let values: Vec<_> =
                tokens.split(&name).skip(1).filter_map(|rest| rest.get(..7)).collect();
            assert_eq!(values, [colour[1], colour[2], colour[2]], "{name}");
        }
    }
}
