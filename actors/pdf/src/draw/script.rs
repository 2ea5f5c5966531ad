//! Divides text by direction, script and font.

use std::ops::Range;

use unicode_bidi::{BidiInfo, Level};
use unicode_normalization::char::is_combining_mark;

use super::blocks::Inline;
use super::faces::Face;
use super::style::Font;
use super::{folder, standard};

/// Text in one direction, script and font.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Piece<'a> {
    pub text: &'a str,
    /// The font, unless a standard font draws it.
    pub face: Option<Face>,
    /// Odd if it runs from right to left.
    pub level: Level,
}

/// The direction of each byte of a paragraph's text.
pub(super) struct Directions {
    /// Empty if all of it runs from left to right.
    levels: Vec<Level>,
    at: usize,
}

impl Directions {
    /// Determined for the whole paragraph, whose first letter decides its direction: a name in Arabic within an English sentence
    /// keeps its place, and a Latin name after an Arabic one is on its left.
    pub(super) fn new(inlines: &[Inline]) -> Self {
        let texts = || {
            inlines.iter().map(|inline| match inline {
                Inline::Text(span) => span.text.as_str(),
                Inline::Break => "\n",
            })
        };
        let levels = if texts().any(|text| text.chars().any(runs_left)) {
            BidiInfo::new(&texts().collect::<String>(), None).levels
        } else {
            Vec::new()
        };
        Self { levels, at: 0 }
    }

    /// The next part of the paragraph, in pieces.
    pub(super) fn pieces<'a>(&mut self, text: &'a str, font: Font) -> Vec<Piece<'a>> {
        let levels = self.levels.get(self.at..self.at + text.len()).unwrap_or_default();
        self.at += text.len();
        if levels.is_empty() && standard::has(text) {
            return vec![Piece { text, face: None, level: Level::ltr() }];
        }
        let level = |at: usize| levels.get(at).copied().unwrap_or(Level::ltr());
        let bold = matches!(font, Font::Bold | Font::BoldItalic);
        let mut kinds: Vec<(Range<usize>, Script, Level)> = Vec::new();
        for (at, character) in text.char_indices() {
            let before = kinds.last().map(|(_, script, _)| *script);
            let end = at + character.len_utf8();
            let script = Script::of_character(character, before, bold);
            let level = level(at);
            match kinds.last_mut() {
                Some((range, same, direction)) if (*same, *direction) == (script, level) => range.end = end,
                _ => kinds.push((at..end, script, level)),
            }
        }
        // Latin text is in one font: a single letter that the standard font lacks changes the font of the others.
        let latin = kinds
            .iter()
            .all(|(range, script, _)| *script != Script::Latin || standard::has(&text[range.clone()]));
        let pieces = kinds.into_iter().map(|(range, script, level)| {
            let face = script.face(bold);
            // Brackets are mirrored between letters that run from right to left, which the standard fonts cannot do.
            let standard = script == Script::Latin && latin && level.is_ltr();
            Piece { text: &text[range], face: (!standard).then_some(face), level }
        });
        pieces.collect()
    }
}

/// The text with `?` for each character that no font has.
pub(super) fn without_boxes(text: &str) -> std::borrow::Cow<'_, str> {
    let is_missing = |character: char| {
        let is_drawn = |bold| Script::of_character(character, None, bold).face(bold).has(character);
        !(character.is_ascii() || is_drawn(false) && is_drawn(true))
    };
    if text.contains(is_missing) { text.replace(is_missing, "?").into() } else { text.into() }
}

/// Whether a character runs from right to left: the blocks that Unicode reserves for such scripts.
fn runs_left(character: char) -> bool {
    matches!(character, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}'
        | '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}')
}

/// Scripts that differ in their font or in how letters are joined.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Script {
    /// With Greek, Cyrillic, and all that is not in another script.
    Latin,
    Devanagari,
    Arabic,
    Hebrew,
    Thai,
    Cjk,
    /// Characters of one of the operator's fonts.
    Folder(usize),
    /// Characters that are drawn as boxes.
    None,
}

impl Script {
    /// The operator's fonts begin where the bundled ones end.
    fn of_character(character: char, before: Option<Self>, bold: bool) -> Self {
        // Marks and joiners are shaped with their letter.
        let joins = is_combining_mark(character) || matches!(character, '\u{200c}' | '\u{200d}');
        let of_folder = before.filter(|before| matches!(before, Self::Folder(_)));
        let continued = of_folder.filter(|before| before.face(bold).has(character));
        if let Some(before) = if joins { of_folder } else { continued.filter(|_| character == ' ') } {
            return before;
        }
        let bundled = Self::bundled(character, before.filter(|_| of_folder.is_none()));
        if character.is_ascii()
            || matches!(character, '\u{a0}' | '\u{200c}' | '\u{200d}')
            || bundled.face(bold).has(character)
        {
            return bundled;
        }
        continued.or_else(|| folder::find(character, bold).map(Self::Folder)).unwrap_or(bundled)
    }

    fn bundled(character: char, before: Option<Self>) -> Self {
        match character {
            // White space and joiners are in every font.
            ' ' | '\u{a0}' | '\u{200c}' | '\u{200d}' => before.unwrap_or(Self::Latin),
            '\u{590}'..='\u{5ff}' | '\u{fb1d}'..='\u{fb4f}' => Self::Hebrew,
            '\u{600}'..='\u{6ff}'
            | '\u{750}'..='\u{77f}'
            | '\u{8a0}'..='\u{8ff}'
            | '\u{fb50}'..='\u{fdff}'
            | '\u{fe70}'..='\u{feff}' => Self::Arabic,
            '\u{900}'..='\u{97f}' | '\u{a8e0}'..='\u{a8ff}' => Self::Devanagari,
            '\u{e00}'..='\u{e7f}' => Self::Thai,
            '\u{1100}'..='\u{11ff}'
            | '\u{2e80}'..='\u{9fff}'
            | '\u{a960}'..='\u{a97f}'
            | '\u{ac00}'..='\u{d7ff}'
            | '\u{f900}'..='\u{faff}'
            | '\u{fe30}'..='\u{fe4f}'
            | '\u{ff00}'..='\u{ffef}'
            | '\u{20000}'..='\u{3ffff}' => {
                if Face::Cjk.shaper().glyph_index(character).is_some() {
                    Self::Cjk
                } else {
                    Self::None
                }
            }
            _ => Self::Latin,
        }
    }

    const fn face(self, bold: bool) -> Face {
        match (self, bold) {
            (Self::Latin | Self::Devanagari | Self::None, false) => Face::Sans,
            (Self::Latin | Self::Devanagari | Self::None, true) => Face::SansBold,
            (Self::Arabic, false) => Face::Arabic,
            (Self::Arabic, true) => Face::ArabicBold,
            (Self::Hebrew, false) => Face::Hebrew,
            (Self::Hebrew, true) => Face::HebrewBold,
            (Self::Thai, false) => Face::Thai,
            (Self::Thai, true) => Face::ThaiBold,
            (Self::Cjk, _) => Face::Cjk,
            (Self::Folder(place), _) => Face::Folder(place),
        }
    }
}

/// The parts of a word between which a line may end: Chinese and Japanese have no spaces.
pub(super) fn parts(word: &str, face: Option<Face>) -> impl Iterator<Item = &str> {
    let mut rest = word;
    std::iter::from_fn(move || {
        let mut before = rest.chars().next()?;
        let end = if face == Some(Face::Cjk) {
            let end = rest
                .char_indices()
                .skip(1)
                .find(|(_, character)| may_end(std::mem::replace(&mut before, *character), *character));
            end.map_or(rest.len(), |(at, _)| at)
        } else {
            rest.len()
        };
        let (part, others) = rest.split_at(end);
        rest = others;
        Some(part)
    })
}

/// Whether a line may end between two characters. Punctuation and small letters do not begin a line, opening brackets do not end it.
/// Korean has spaces.
fn may_end(before: char, after: char) -> bool {
    let korean = |c: char| matches!(c, '\u{1100}'..='\u{11ff}' | '\u{ac00}'..='\u{d7ff}');
    let bound = "、。，．・：；？！）］｝〕〉》」』】ー々ぁぃぅぇぉっゃゅょゎァィゥェォッャュョヮ";
    !(korean(before) && korean(after)
        || bound.contains(after)
        || "（［｛〔〈《「『【".contains(before)
        || is_combining_mark(after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::blocks::Span;

    fn pieces(text: &str) -> Vec<(String, Option<Face>, u8)> {
        let inlines = [Inline::Text(Span { text: text.into(), ..Span::default() })];
        let pieces = Directions::new(&inlines).pieces(text, Font::Regular);
        pieces.into_iter().map(|piece| (piece.text.to_owned(), piece.face, piece.level.number())).collect()
    }

    #[test]
    fn text_is_divided_by_font_and_direction() {
        for (text, expected) in [
            ("Hotel Löwe", vec![("Hotel Löwe", None, 0)]),
            ("Łódź (PL)", vec![("Łódź (PL)", Some(Face::Sans), 0)]),
            ("Taro 山田 太郎", vec![("Taro ", None, 0), ("山田 太郎", Some(Face::Cjk), 0)]),
            ("Łódź 山", vec![("Łódź ", Some(Face::Sans), 0), ("山", Some(Face::Cjk), 0)]),
            ("Pearl الكويت", vec![("Pearl ", None, 0), ("الكويت", Some(Face::Arabic), 1)]),
            ("فندق Pearl 5", vec![("فندق ", Some(Face::Arabic), 1), ("Pearl 5", None, 2)]),
            ("שלום", vec![("שלום", Some(Face::Hebrew), 1)]),
        ] {
            let expected: Vec<_> =
                expected.into_iter().map(|(text, face, level)| (text.to_owned(), face, level)).collect();
            assert_eq!(pieces(text), expected, "{text}");
        }
    }

    #[test]
    fn lines_end_between_characters_without_spaces() {
        let parts = |text| parts(text, Some(Face::Cjk)).collect::<Vec<_>>();
        assert_eq!(parts("東京都、「渋谷」"), ["東", "京", "都、", "「渋", "谷」"]);
        assert_eq!(parts("서울시"), ["서울시"]);
        assert_eq!(super::parts("word", None).collect::<Vec<_>>(), ["word"]);
        assert_eq!(super::parts("", None).count(), 0);
    }
}
