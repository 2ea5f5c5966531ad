//! Embedded fonts: the glyphs that a document uses, and the text that they stand for.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::{Arc, LazyLock};

use quick_cache::sync::Cache;
use rustybuzz::Direction;
use rustybuzz::ttf_parser::{RawFace, Tag};
use subsetter::GlyphRemapper;

use super::faces::{Face, Glyph};
use super::file::{File, array, deflated, hexadecimal};

/// The embedded fonts of a document.
#[derive(Default)]
pub(super) struct Fonts(BTreeMap<Face, Subset>);

/// The part of a font that a document uses.
#[derive(Default)]
struct Subset {
    /// From the glyphs of the font to those of the part.
    glyphs: GlyphRemapper,
    /// By code: the glyph of the part, and the text that readers find and copy.
    codes: Vec<(u16, String)>,
    /// The codes of each glyph by text.
    known: BTreeMap<u16, BTreeMap<String, u16>>,
}

/// Part of a font file.
struct Program {
    deflated: Vec<u8>,
    /// Before it was deflated.
    length: usize,
}

impl Fonts {
    /// Operators that draw `text` at the current position.
    pub(super) fn draw(&mut self, face: Face, size: f32, text: &str, direction: Direction) -> String {
        let subset = self.0.entry(face).or_default();
        let glyphs = face.shape(text, direction);
        let mut ends: Vec<usize> = glyphs.iter().map(|glyph| glyph.cluster).chain([text.len()]).collect();
        ends.sort_unstable();
        let mut row = Row { operators: format!("/{} {size} Tf\n", resource(face)), size, open: false };
        for cluster in glyphs.chunk_by(|one, other| one.cluster == other.cluster) {
            let start = cluster[0].cluster;
            let end = ends[ends.partition_point(|end| *end <= start)];
            let text = &text[start..end];
            if direction == Direction::RightToLeft {
                // Readers turn the characters of such text around, also those of a single glyph. So only the first belongs to its glyph,
                // which is the last one; the others get glyphs without width on its left.
                let first = text.chars().next().map_or(0, char::len_utf8);
                for character in text[first..].chars().rev() {
                    let blank = face.blank();
                    let code = subset.code(face, blank.id, character.encode_utf8(&mut [0; 4]));
                    row.glyph(code, &blank, face.advance(blank.id));
                }
                let (last, marks) = cluster.split_last().expect("clusters have a glyph");
                if !marks.is_empty() {
                    row.read_as("", |row| row.glyphs(subset, face, marks, ""));
                }
                row.glyphs(subset, face, &[*last], &text[..first]);
            } else if cluster.len() == 1 {
                row.glyphs(subset, face, cluster, text);
            } else {
                row.read_as(text, |row| row.glyphs(subset, face, cluster, text));
            }
        }
        row.close();
        row.operators
    }

    /// Writes the fonts. Returns their names in page contents with the numbers of their objects.
    pub(super) fn write(&self, file: &mut File) -> Result<Vec<(String, usize)>, &'static str> {
        self.0.iter().map(|(face, subset)| Ok((resource(*face), subset.write(*face, file)?))).collect()
    }
}

/// The name of a font in page contents. The library's names begin with `F`.
fn resource(face: Face) -> String {
    format!("N{}", face.number())
}

impl Subset {
    /// The code that draws a glyph and stands for a text. In a font with PostScript outlines, it is the glyph, which stands for the
    /// first text that it was used for.
    fn code(&mut self, face: Face, glyph: u16, text: &str) -> u16 {
        let glyph = self.glyphs.remap(glyph);
        if self.codes.is_empty() {
            // The first code is that of the box for missing characters.
            self.codes.push((0, String::new()));
            self.known.insert(0, BTreeMap::from([(String::new(), 0)]));
        }
        let key = if face.is_postscript() { "" } else { text };
        let known = self.known.entry(glyph).or_default();
        if let Some(code) = known.get(key) {
            return *code;
        }
        // Only boxes can be so many.
        let Ok(code) = u16::try_from(self.codes.len()) else { return 0 };
        known.insert(key.to_owned(), code);
        self.codes.push((glyph, text.to_owned()));
        code
    }

    fn program(&self, face: Face, glyphs: &[u16]) -> Result<Arc<Program>, &'static str> {
        type Key = (Face, Vec<u16>);
        /// Documents of the same hotel often need the same glyphs. Up to 4 MB.
        static PROGRAMS: LazyLock<Cache<Key, Arc<Program>>> = LazyLock::new(|| Cache::new(256));
        const KEPT_BYTES_MAX: usize = 16_000;
        let key = (face, glyphs.to_vec());
        if let Some(program) = PROGRAMS.get(&key) {
            return Ok(program);
        }
        let part = subsetter::subset(face.file(), 0, &self.glyphs).map_err(|_| "a font cannot be subset")?;
        // PostScript outlines are embedded without the tables around them.
        let part = if face.is_postscript() {
            let table = RawFace::parse(&part, 0).ok().and_then(|file| file.table(Tag::from_bytes(b"CFF ")));
            table.ok_or("a font has no outlines")?
        } else {
            &part
        };
        let program = Arc::new(Program { deflated: deflated(part)?, length: part.len() });
        if program.deflated.len() <= KEPT_BYTES_MAX {
            PROGRAMS.insert(key, program.clone());
        }
        Ok(program)
    }

    fn write(&self, face: Face, file: &mut File) -> Result<usize, &'static str> {
        let glyphs: Vec<u16> = self.glyphs.remapped_gids().collect();
        let program = self.program(face, &glyphs)?;
        let (kind, key, entries) = if face.is_postscript() {
            ("CIDFontType0".to_owned(), "FontFile3", "/Subtype /CIDFontType0C".to_owned())
        } else {
            let glyphs: Vec<u8> = self.codes.iter().flat_map(|(glyph, _)| glyph.to_be_bytes()).collect();
            let map = file.stored("", &glyphs);
            (
                format!("CIDFontType2 /CIDToGIDMap {map} 0 R"),
                "FontFile2",
                format!("/Length1 {}", program.length),
            )
        };
        let program = file.deflated(&entries, &program.deflated);
        let texts = self.to_unicode();
        // To deflate a few glyphs costs more time than it saves space.
        let texts = if texts.len() < 2_000 {
            file.stored("", texts.as_bytes())
        } else {
            file.stream("", texts.as_bytes())?
        };
        // Six letters that differ between parts of the same font.
        let mut hash = glyphs.iter().fold(5381u32, |hash, glyph| hash.wrapping_mul(33) ^ u32::from(*glyph));
        let mut name = String::new();
        for _ in 0..6 {
            name.push(char::from(b'A' + (hash % 26) as u8));
            hash /= 26;
        }
        let name = format!("{name}+{}", face.name());
        let shaper = face.shaper();
        let unit = 1000.0 / shaper.units_per_em() as f32;
        let measure = |units: i16| (f32::from(units) * unit).round();
        let bounds = shaper.global_bounding_box();
        // Heights are those of letters without accents, as the format demands.
        let descriptor = file.object(&format!(
            "<< /Type /FontDescriptor /FontName /{name} /Flags 4 /FontBBox [ {} {} {} {} ] /ItalicAngle 0 /Ascent 766 /Descent -240 \
             /CapHeight 714 /StemV 80 /{key} {program} 0 R >>",
            measure(bounds.x_min),
            measure(bounds.y_min),
            measure(bounds.x_max),
            measure(bounds.y_max),
        ));
        let widths = array(self.codes.iter().map(|(glyph, _)| face.advance(glyphs[usize::from(*glyph)])));
        let glyphs = file.object(&format!(
            "<< /Type /Font /Subtype /{kind} /BaseFont /{name} /FontDescriptor {descriptor} 0 R \
             /CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> /W [ 0 {widths} ] >>",
        ));
        Ok(file.object(&format!(
            "<< /Type /Font /Subtype /Type0 /BaseFont /{name} /Encoding /Identity-H /DescendantFonts [ {glyphs} 0 R ] \
             /ToUnicode {texts} 0 R >>"
        )))
    }

    /// The characters of the glyphs, as a CMap.
    fn to_unicode(&self) -> String {
        let mut map = "/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n/CMapType 2 def\n/CMapName /Text def\n\
                       /CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n\
                       1 begincodespacerange\n<0000> <FFFF>\nendcodespacerange\n"
            .to_owned();
        let texts: Vec<(usize, &str)> =
            self.codes.iter().enumerate().map(|(code, (_, text))| (code, text.as_str())).collect();
        // The format allows no more than 100 in a row.
        for texts in texts[1..].chunks(100) {
            writeln!(map, "{} beginbfchar", texts.len()).expect("strings take everything");
            for (code, text) in texts {
                write!(map, "<{code:04X}> <").expect("strings take everything");
                for unit in text.encode_utf16() {
                    write!(map, "{unit:04X}").expect("strings take everything");
                }
                map.push_str(">\n");
            }
            map.push_str("endbfchar\n");
        }
        map + "endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend\n"
    }
}

/// Glyphs in a row, as operators.
struct Row {
    operators: String,
    /// Of the font, in points.
    size: f32,
    /// Whether the last operator is not finished.
    open: bool,
}

impl Row {
    fn write(&mut self, text: std::fmt::Arguments<'_>) {
        self.operators.write_fmt(text).expect("strings take everything");
    }

    /// Draws something for which readers find and copy `text`, whatever its glyphs stand for.
    fn read_as(&mut self, text: &str, draw: impl FnOnce(&mut Self)) {
        self.close();
        self.write(format_args!("/Span << /ActualText {} >> BDC\n", hexadecimal(text)));
        draw(self);
        self.close();
        self.operators.push_str("EMC\n");
    }

    /// Draws glyphs, the first of which stands for `text`.
    fn glyphs(&mut self, subset: &mut Subset, face: Face, glyphs: &[Glyph], text: &str) {
        for (place, glyph) in glyphs.iter().enumerate() {
            let code = subset.code(face, glyph.id, if place == 0 { text } else { "" });
            self.glyph(code, glyph, face.advance(glyph.id));
        }
    }

    /// `advance` is the glyph's own. Where the glyph or the next one is shifted, a number between the strings says so.
    fn glyph(&mut self, id: u16, glyph: &Glyph, advance: f32) {
        if glyph.up != 0.0 {
            self.close();
            self.write(format_args!("{} Ts\n", glyph.up * self.size / 1000.0));
        }
        if !self.open {
            self.operators.push_str("[<");
            self.open = true;
        }
        self.shift(-glyph.right);
        self.write(format_args!("{id:04X}"));
        self.shift(glyph.right + advance - glyph.advance);
        if glyph.up != 0.0 {
            self.close();
            self.operators.push_str("0 Ts\n");
        }
    }

    /// Moves the next glyph to the left.
    fn shift(&mut self, thousandths: f32) {
        if thousandths.abs() > 0.5 {
            self.write(format_args!(">{}<", thousandths.round()));
        }
    }

    fn close(&mut self) {
        if std::mem::take(&mut self.open) {
            self.operators.push_str(">] TJ\n");
        }
    }
}
