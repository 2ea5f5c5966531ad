//! A hotel's colour, and shades of it that can be read.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// The least contrast of text, by WCAG 2.2 (1.4.3).
const CONTRAST_MIN: f64 = 4.5;

/// A colour in sRGB: red, green and blue. Its text form is `#1f4d3a`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("#{:02x}{:02x}{:02x}", _0[0], _0[1], _0[2])]
pub struct Colour(pub [u8; 3]);

/// The text is not a colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a colour as # and six hexadecimal digits, such as #1f4d3a")]
pub struct ColourError;

impl Colour {
    pub const BLACK: Self = Self([0; 3]);
    pub const WHITE: Self = Self([255; 3]);

    /// This colour with so many percent of another.
    #[must_use]
    pub fn mix(self, other: Self, percent: u8) -> Self {
        let share = u16::from(percent.min(100));
        let channel =
            |at: usize| (u16::from(self.0[at]) * (100 - share) + u16::from(other.0[at]) * share) / 100;
        Self(std::array::from_fn(|at| channel(at) as u8))
    }

    /// This colour, darkened or lightened just enough to be read as text on the background.
    #[must_use]
    pub fn readable_on(self, background: Self) -> Self {
        let is_light = Self::BLACK.contrast(background) > Self::WHITE.contrast(background);
        let limit = if is_light { Self::BLACK } else { Self::WHITE };
        let mut shades = (0..100).map(|percent| self.mix(limit, percent));
        shades.find(|shade| shade.contrast(background) >= CONTRAST_MIN).unwrap_or(limit)
    }

    /// The contrast ratio of WCAG 2.2, from 1 to 21.
    pub fn contrast(self, other: Self) -> f64 {
        let one = self.luminance() + 0.05;
        let other = other.luminance() + 0.05;
        one.max(other) / one.min(other)
    }

    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| match f64::from(channel) / 255.0 {
            dark @ ..=0.04045 => dark / 12.92,
            light => ((light + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

impl FromStr for Colour {
    type Err = ColourError;

    fn from_str(text: &str) -> Result<Self, ColourError> {
        let is_hexadecimal =
            |digits: &&str| digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
        let digits = text.strip_prefix('#').filter(is_hexadecimal).ok_or(ColourError)?;
        let [_, channels @ ..] = u32::from_str_radix(digits, 16).map_err(|_| ColourError)?.to_be_bytes();
        Ok(Self(channels))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_are_six_hexadecimal_digits() {
        assert_eq!("#0A4dFF".parse::<Colour>().unwrap().to_string(), "#0a4dff");
        for text in ["", "0a4dff", "#fff", "#+a4dff", "#0a4dffe", "#ääf0", "red"] {
            assert_eq!(text.parse::<Colour>(), Err(ColourError), "{text}");
        }
    }

    #[test]
    fn only_colours_that_cannot_be_read_are_changed() {
        // The lightest grey that passes on white, and the next one.
        assert_eq!(Colour([0x76; 3]).readable_on(Colour::WHITE), Colour([0x76; 3]));
        assert_eq!(Colour([0x77; 3]).readable_on(Colour::WHITE), Colour([0x75; 3]));
        assert_eq!(Colour([0, 0, 128]).readable_on(Colour::WHITE), Colour([0, 0, 128]));
        assert!(Colour([0, 0, 128]).readable_on(Colour::BLACK).contrast(Colour::BLACK) >= 4.5);
    }
}
