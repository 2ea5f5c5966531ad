//! The standard fonts, for text in Windows-1252: their characters and widths. Each is small, and embedded whole, so that most
//! documents need no shaping and no subsetting.

use std::io::Read;
use std::sync::OnceLock;

use flate2::Compression;
use flate2::read::ZlibEncoder;
use pdf_canvas::{BuiltinFont, FontSource};
use rustybuzz::ttf_parser::Face;

use super::file::{File, array};
use super::style::Font;

/// In the order of the enum.
pub(super) const FONTS: [Font; 6] =
    [Font::Regular, Font::Bold, Font::Italic, Font::BoldItalic, Font::Serif, Font::Mono];

/// A standard font, prepared for all documents.
struct Prepared {
    /// By code, in thousandths of the size.
    widths: [u16; 256],
    deflated: Vec<u8>,
    /// The entries of the font's dictionary and of its descriptor.
    entries: String,
    descriptor: String,
}

impl Font {
    /// Its PostScript name and its file.
    fn file(self) -> (&'static str, &'static [u8]) {
        macro_rules! latin {
            ($name:literal) => {
                ($name, include_bytes!(concat!("../../fonts/latin/", $name, ".ttf")))
            };
        }
        match self {
            Self::Regular => latin!("NotoSans-Regular"),
            Self::Bold => latin!("NotoSans-Bold"),
            Self::Italic => latin!("NotoSans-Italic"),
            Self::BoldItalic => latin!("NotoSans-BoldItalic"),
            Self::Serif => latin!("NotoSerif-Regular"),
            Self::Mono => latin!("NotoSansMono-Regular"),
        }
    }

    fn prepared(self) -> &'static Prepared {
        static PREPARED: [OnceLock<Prepared>; 6] = [const { OnceLock::new() }; 6];
        PREPARED[self as usize].get_or_init(|| self.prepare())
    }

    fn prepare(self) -> Prepared {
        let (name, file) = self.file();
        // All have 1,000 units to the em, as PDF has.
        let face = Face::parse(file, 0).expect("the bundled fonts are valid");
        let mut widths = [0; 256];
        for character in (' '..='\u{2dc}').chain('\u{2013}'..='\u{2122}') {
            if let (Some(code), Some(glyph)) = (code(character), face.glyph_index(character)) {
                widths[usize::from(code)] = face.glyph_hor_advance(glyph).unwrap_or_default();
            }
        }
        let mut deflated = Vec::new();
        ZlibEncoder::new(file, Compression::best()).read_to_end(&mut deflated).expect("memory can be read");
        let bounds = face.global_bounding_box();
        let is_italic = matches!(self, Self::Italic | Self::BoldItalic);
        // The prefix marks a subset. The flags are "nonsymbolic" and "italic".
        let entries = format!(
            "/Type /Font /Subtype /TrueType /BaseFont /WINANS+{name} /Encoding /WinAnsiEncoding /FirstChar 32 /LastChar 255 /Widths {}",
            array(&widths[32..])
        );
        let (flags, angle) = if is_italic { (96, -12) } else { (32, 0) };
        let descriptor = format!(
            "/Type /FontDescriptor /FontName /WINANS+{name} /Flags {flags} /FontBBox {} /ItalicAngle {angle} /Ascent 766 \
             /Descent -240 /CapHeight 714 /StemV 80",
            array([bounds.x_min, bounds.y_min, bounds.x_max, bounds.y_max])
        );
        Prepared { widths, deflated, entries, descriptor }
    }

    /// Embeds the font. Returns the number of its object.
    pub(super) fn write(self, file: &mut File) -> usize {
        let Prepared { deflated, entries, descriptor, .. } = self.prepared();
        let program = file.deflated(&format!("/Length1 {}", self.file().1.len()), deflated);
        let descriptor = file.object(&format!("<< {descriptor} /FontFile2 {program} 0 R >>"));
        file.object(&format!("<< {entries} /FontDescriptor {descriptor} 0 R >>"))
    }

    /// The library's font that stands for it in page contents. Only its resource name and its encoding are used.
    pub(super) const fn builtin(self) -> BuiltinFont {
        match self {
            Self::Regular => BuiltinFont::Helvetica,
            Self::Bold => BuiltinFont::Helvetica_Bold,
            Self::Italic => BuiltinFont::Helvetica_Oblique,
            Self::BoldItalic => BuiltinFont::Helvetica_BoldOblique,
            Self::Serif => BuiltinFont::Times_Roman,
            Self::Mono => BuiltinFont::Courier,
        }
    }
}

/// Whether the standard fonts have every character of `text` (Windows-1252).
pub(super) fn has(text: &str) -> bool {
    text.chars().all(|character| code(character).is_some())
}

fn code(character: char) -> Option<u8> {
    match character {
        ' '..='~' => Some(character as u8),
        '\u{ff}' | '\u{7f}'..='\u{9f}' | '\u{ad}' => None,
        // Not every PDF reader has a width for it, and it looks like a space.
        '\u{a0}' | '\u{202f}' => Some(b' '),
        _ => BuiltinFont::Helvetica.get_encoding().encode_char(character),
    }
}

/// The width of `text` in points.
pub(super) fn width(font: Font, size: f32, text: &str) -> f32 {
    let widths = &font.prepared().widths;
    let thousandths: u32 =
        text.chars().map(|c| u32::from(widths[usize::from(code(c).unwrap_or(b'?'))])).sum();
    thousandths as f32 * size / 1000.0
}

/// `text` as a string of a page's content.
pub(super) fn string(text: &str) -> Vec<u8> {
    // The library looks up each character in a tree. These ones stay as they are.
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~') && !matches!(byte, b'(' | b')' | b'\\')) {
        return text.as_bytes().to_vec();
    }
    let encoding = BuiltinFont::Helvetica.get_encoding();
    if text.contains(['\u{a0}', '\u{202f}']) {
        encoding.encode_string(&text.replace(['\u{a0}', '\u{202f}'], " "))
    } else {
        encoding.encode_string(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn standard_fonts_have_latin_letters() {
        for text in ["Hotel Löwe – €5 “x”", "naïve", "a\u{a0}b"] {
            assert!(has(text), "{text}");
        }
        for text in ["Łódź", "Σωκράτης", "山田", "ÿ", "\u{81}", "\u{9f}"] {
            assert!(!has(text), "{text}");
        }
    }

    #[test]
    fn strings_are_those_of_the_library() {
        let library = BuiltinFont::Helvetica.get_encoding();
        for character in ' '..='~' {
            let text = format!("a{character}");
            assert_eq!(string(&text), library.encode_string(&text), "{text}");
        }
    }

    #[test]
    fn widths_are_those_of_the_fonts() {
        assert!((width(Font::Regular, 1000.0, "é") - 564.0).abs() < 0.1);
        assert!((width(Font::Regular, 1000.0, "i") - 258.0).abs() < 0.1);
        assert!((width(Font::Mono, 1000.0, "im") - 1200.0).abs() < 0.1);
        for (place, font) in FONTS.into_iter().enumerate() {
            assert_eq!(font as usize, place);
            let lacks = |character: &char| {
                code(*character).is_some() && width(font, 1.0, &character.to_string()) == 0.0
            };
            assert_eq!((' '..='\u{2200}').filter(lacks).collect::<String>(), "", "{font:?}");
        }
    }

    #[test]
    fn parentheses_are_escaped() {
        assert_eq!(string("a\u{a0}(\\é"), b"a \\(\\\\\xe9");
    }
}
