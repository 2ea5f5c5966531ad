//! Fonts for text that the standard fonts lack.
//!
//! The bundled ones are members of Noto Sans. `fonts/subset.py` makes them and says which characters they have.

use std::io::Read;
use std::sync::{Arc, LazyLock, OnceLock};

use flate2::read::ZlibDecoder;
use quick_cache::sync::Cache;
use rustybuzz::ttf_parser::GlyphId;
use rustybuzz::{BufferClusterLevel, Direction, Face as Shaper, Script, ShapePlan, UnicodeBuffer};

use super::folder;

/// A font that comes with the program, or one of the operator's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Face {
    /// Latin, Greek, Cyrillic, Devanagari.
    Sans,
    SansBold,
    Arabic,
    ArabicBold,
    Hebrew,
    HebrewBold,
    Thai,
    ThaiBold,
    /// Chinese, Japanese, Korean. It has one weight.
    Cjk,
    /// The position in [`folder::fonts`].
    Folder(usize),
}

impl Face {
    /// A number that no other font has.
    pub(super) const fn number(self) -> usize {
        match self {
            Self::Sans => 0,
            Self::SansBold => 1,
            Self::Arabic => 2,
            Self::ArabicBold => 3,
            Self::Hebrew => 4,
            Self::HebrewBold => 5,
            Self::Thai => 6,
            Self::ThaiBold => 7,
            Self::Cjk => 8,
            Self::Folder(place) => 9 + place,
        }
    }

    pub(super) fn has(self, character: char) -> bool {
        self.shaper().glyph_index(character).is_some()
    }

    /// Its PostScript name.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Sans => "NotoSans-Regular",
            Self::SansBold => "NotoSans-Bold",
            Self::Arabic => "NotoSansArabic-Regular",
            Self::ArabicBold => "NotoSansArabic-Bold",
            Self::Hebrew => "NotoSansHebrew-Regular",
            Self::HebrewBold => "NotoSansHebrew-Bold",
            Self::Thai => "NotoSansThai-Regular",
            Self::ThaiBold => "NotoSansThai-Bold",
            Self::Cjk => "NotoSansCJKjp-Regular",
            Self::Folder(place) => &folder::fonts()[place].name,
        }
    }

    /// The font file.
    pub(super) fn file(self) -> &'static [u8] {
        match self {
            Self::Sans => include_bytes!("../../fonts/NotoSans-Regular.ttf"),
            Self::SansBold => include_bytes!("../../fonts/NotoSans-Bold.ttf"),
            Self::Arabic => include_bytes!("../../fonts/NotoSansArabic-Regular.ttf"),
            Self::ArabicBold => include_bytes!("../../fonts/NotoSansArabic-Bold.ttf"),
            Self::Hebrew => include_bytes!("../../fonts/NotoSansHebrew-Regular.ttf"),
            Self::HebrewBold => include_bytes!("../../fonts/NotoSansHebrew-Bold.ttf"),
            Self::Thai => include_bytes!("../../fonts/NotoSansThai-Regular.ttf"),
            Self::ThaiBold => include_bytes!("../../fonts/NotoSansThai-Bold.ttf"),
            Self::Cjk => {
                static CJK: LazyLock<Vec<u8>> = LazyLock::new(|| {
                    let packed = include_bytes!("../../fonts/NotoSansCJKjp-Regular.otf.zlib").as_slice();
                    let mut font = Vec::new();
                    ZlibDecoder::new(packed)
                        .read_to_end(&mut font)
                        .expect("the fonts that come along are sound");
                    font
                });
                &CJK
            }
            Self::Folder(place) => folder::fonts()[place].file,
        }
    }

    /// Whether its outlines are PostScript, not TrueType.
    pub(super) fn is_postscript(self) -> bool {
        self.shaper().tables().glyf.is_none()
    }

    /// Parsed when it is needed for the first time.
    pub(super) fn shaper(self) -> &'static Shaper<'static> {
        static SHAPERS: [OnceLock<Shaper<'static>>; 9] = [const { OnceLock::new() }; 9];
        if let Self::Folder(place) = self {
            return &folder::fonts()[place].shaper;
        }
        SHAPERS[self.number()]
            .get_or_init(|| Shaper::from_slice(self.file(), 0).expect("the fonts that come along are sound"))
    }

    /// The width of `text` in points.
    pub(super) fn width(self, size: f32, text: &str, direction: Direction) -> f32 {
        // Asked for with each word.
        if text == " " {
            let space = self.shaper().glyph_index(' ').unwrap_or_default();
            return self.advance(space.0) * size / 1000.0;
        }
        self.shape(text, direction).iter().map(|glyph| glyph.advance).sum::<f32>() * size / 1000.0
    }

    /// The glyphs of `text`, which is all in one script. They are in the order of their places, from left to right.
    pub(super) fn shape(self, text: &str, direction: Direction) -> Arc<[Glyph]> {
        type Key = (Face, String, bool);
        /// Layout measures each word several times, and hotels have the same name in all their documents. Up to 2 MB.
        static WORDS: LazyLock<Cache<Key, Arc<[Glyph]>>> = LazyLock::new(|| Cache::new(2_000));
        const KEPT_BYTES_MAX: usize = 60;
        if text.len() > KEPT_BYTES_MAX {
            return self.shape_anew(text, direction).into();
        }
        let key = (self, text.to_owned(), direction == Direction::RightToLeft);
        WORDS.get(&key).unwrap_or_else(|| {
            let glyphs: Arc<[Glyph]> = self.shape_anew(text, direction).into();
            WORDS.insert(key, glyphs.clone());
            glyphs
        })
    }

    fn shape_anew(self, text: &str, direction: Direction) -> Vec<Glyph> {
        type Key = (Face, Script, bool);
        static PLANS: LazyLock<Cache<Key, Arc<ShapePlan>>> = LazyLock::new(|| Cache::new(64));
        let shaper = self.shaper();
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        // Marks from right to left stay with their letter.
        buffer.set_cluster_level(match direction {
            Direction::RightToLeft => BufferClusterLevel::MonotoneGraphemes,
            _ => BufferClusterLevel::MonotoneCharacters,
        });
        buffer.set_direction(direction);
        buffer.guess_segment_properties();
        let script = buffer.script();
        let key = (self, script, direction == Direction::RightToLeft);
        let plan = PLANS.get(&key).unwrap_or_else(|| {
            let plan = Arc::new(ShapePlan::new(shaper, direction, Some(script), None, &[]));
            PLANS.insert(key, plan.clone());
            plan
        });
        let shaped = rustybuzz::shape_with_plan(shaper, &plan, buffer);
        let unit = 1000.0 / shaper.units_per_em() as f32;
        let glyphs = shaped.glyph_infos().iter().zip(shaped.glyph_positions());
        let glyphs = glyphs.map(|(info, position)| Glyph {
            id: u16::try_from(info.glyph_id).unwrap_or_default(),
            cluster: info.cluster as usize,
            advance: position.x_advance as f32 * unit,
            right: position.x_offset as f32 * unit,
            up: position.y_offset as f32 * unit,
        });
        glyphs.collect()
    }

    /// A glyph that draws nothing, placed without width.
    pub(super) fn blank(self) -> Glyph {
        let blank = if matches!(self, Self::Folder(_)) { ' ' } else { '\u{200c}' };
        let id = self.shaper().glyph_index(blank).unwrap_or_default().0;
        Glyph { id, cluster: 0, advance: 0.0, right: 0.0, up: 0.0 }
    }

    /// The advance of a glyph without its neighbours, in thousandths of the font size.
    pub(super) fn advance(self, glyph: u16) -> f32 {
        let shaper = self.shaper();
        let advance = shaper.glyph_hor_advance(GlyphId(glyph)).unwrap_or_default();
        f32::from(advance) * 1000.0 / shaper.units_per_em() as f32
    }
}

/// A glyph in its place. Measures are in thousandths of the font size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Glyph {
    pub id: u16,
    /// Where its characters begin in the text.
    pub cluster: usize,
    pub advance: f32,
    pub right: f32,
    pub up: f32,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bold_text_is_wider() {
        for [thin, heavy] in [[Face::Sans, Face::SansBold], [Face::Hebrew, Face::HebrewBold]] {
            let text = if thin == Face::Sans { "Łódź" } else { "שלום" };
            let [thin, heavy] = [thin, heavy].map(|face| face.width(10.0, text, Direction::LeftToRight));
            assert!(thin > 15.0 && heavy > thin, "{thin} {heavy}");
        }
    }

    #[test]
    fn fonts_have_what_their_names_say() {
        for (face, text) in [
            (Face::Sans, "ŁΩЖễ₪"),
            (Face::SansBold, "ŁΩЖễ₪"),
            (Face::Arabic, "كپچ ٣،"),
            (Face::ArabicBold, "كپچ ٣،"),
            (Face::Hebrew, "שלום־"),
            (Face::HebrewBold, "שלום־"),
            (Face::Thai, "กุ้ง๓"),
            (Face::ThaiBold, "กุ้ง๓"),
            (Face::Cjk, "山田ひらカナ漢语灣堃김민수、「（ｱ"),
        ] {
            let missing: String = text.chars().filter(|c| face.shaper().glyph_index(*c).is_none()).collect();
            assert_eq!(missing, "", "{face:?}");
            assert_eq!(face.shaper().units_per_em(), 1000);
        }
    }
}
