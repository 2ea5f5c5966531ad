//! Operators of page contents, as pdf-canvas writes them.
//!
//! The library writes to files only, with a system call for each number: several thousand for a page with a QR code.
//! So it writes each distinct operator once, and pages are put together from copies. Documents of the same template
//! have almost all operators in common: text, which they do not, is not an operator.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek};
use std::sync::{Arc, LazyLock};

use pdf_canvas::graphicsstate::Matrix;
use pdf_canvas::{Canvas, Pdf};
use quick_cache::sync::Cache;

use super::standard::FONTS;
use super::style::{Font, Ink, PAGE_HEIGHT, PAGE_WIDTH, QR};

/// An operator with its operands. Measures are in hundredths of a point: finer than any printer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Operator {
    /// The colour of text and filled shapes.
    FillInk(Ink),
    /// The colour of lines.
    StrokeInk(Ink),
    /// A standard font and its size.
    Font(Font, i32),
    /// Moves the position of text to the right.
    Right(i32),
    /// Moves the position of text up.
    Up(i32),
    /// Left, bottom, width and height.
    Rectangle(i32, i32, i32, i32),
    Fill,
    /// The unit becomes a module of a QR code with `across` of them in a row; the origin is at the left end of its first row.
    Modules {
        left: i32,
        top: i32,
        across: u8,
    },
    /// A dark part of a row.
    Dark {
        from: u8,
        to: u8,
    },
    /// Draws the dark parts of a row.
    Stroke,
    /// Moves the origin to the next row.
    NextRow,
    /// The height of a row.
    LineWidth,
    Save,
    Restore,
}

/// Content of a page in the making.
#[derive(Default)]
pub(super) struct Content {
    parts: Vec<Part>,
    text: Vec<u8>,
}

#[derive(Clone, Copy)]
enum Part {
    Operator(Operator),
    /// The end of a part of `text`.
    Text(usize),
}

/// The library's cached output, by operator. About 1 MB.
static WRITTEN: LazyLock<Cache<Operator, Arc<[u8]>>> = LazyLock::new(|| Cache::new(8_000));

impl Content {
    pub(super) fn operator(&mut self, operator: Operator) {
        self.parts.push(Part::Operator(operator));
    }

    /// Adds content that the library cannot write.
    pub(super) fn text(&mut self, text: impl AsRef<[u8]>) {
        self.text.extend_from_slice(text.as_ref());
        match self.parts.last_mut() {
            Some(Part::Text(end)) => *end = self.text.len(),
            _ => self.parts.push(Part::Text(self.text.len())),
        }
    }

    /// The whole content.
    pub(super) fn finish(self) -> io::Result<Vec<u8>> {
        let mut new = BTreeMap::new();
        let written = self.parts.iter().map(|part| match part {
            Part::Text(_) => None,
            Part::Operator(operator) => {
                let written = WRITTEN.get(operator);
                if written.is_none() {
                    new.insert(*operator, Arc::default());
                }
                written
            }
        });
        let written: Vec<Option<Arc<[u8]>>> = written.collect();
        if !new.is_empty() {
            write(&mut new)?;
        }
        // The library begins its pages like this.
        let mut content = b"/DeviceRGB cs /DeviceRGB CS\n".to_vec();
        let mut at = 0;
        for (part, written) in self.parts.iter().zip(&written) {
            match part {
                Part::Operator(operator) => {
                    content.extend_from_slice(written.as_ref().unwrap_or_else(|| &new[operator]));
                }
                Part::Text(end) => {
                    content.extend_from_slice(&self.text[at..*end]);
                    at = *end;
                }
            }
        }
        for (operator, written) in new {
            WRITTEN.insert(operator, written);
        }
        Ok(content)
    }
}

/// Has the library write operators, all on one page.
fn write(operators: &mut BTreeMap<Operator, Arc<[u8]>>) -> io::Result<()> {
    let file = memory()?;
    let mut written = file.try_clone()?;
    let mut ends = Vec::with_capacity(operators.len());
    let mut start = 0;
    Pdf::new(file)?.render_page(PAGE_WIDTH, PAGE_HEIGHT, |canvas| {
        // The two files share their position.
        start = written.stream_position()?;
        for operator in operators.keys() {
            operator.write(canvas)?;
            ends.push(written.stream_position()?);
        }
        Ok(())
    })?;
    let mut bytes = Vec::new();
    written.seek(io::SeekFrom::Start(start))?;
    written.read_to_end(&mut bytes)?;
    let mut rest = bytes.as_slice();
    for ((operator, bytes), end) in operators.iter_mut().zip(ends) {
        let (these, others) = rest.split_at((end - std::mem::replace(&mut start, end)) as usize);
        rest = others;
        *bytes = match operator {
            // Without `BT` and `ET` around it.
            Operator::Font(..) | Operator::Right(_) | Operator::Up(_) => these[3..these.len() - 3].into(),
            _ => these.into(),
        };
    }
    Ok(())
}

/// The library writes to files only; this file is in memory and has no name.
#[cfg(target_os = "linux")]
fn memory() -> io::Result<File> {
    Ok(File::from(rustix::fs::memfd_create("document", rustix::fs::MemfdFlags::CLOEXEC)?))
}

/// The same on systems without files in memory.
#[cfg(not(target_os = "linux"))]
fn memory() -> io::Result<File> {
    tempfile::tempfile()
}

impl Operator {
    fn write(self, canvas: &mut Canvas<'_>) -> io::Result<()> {
        let points = |hundredths: i32| hundredths as f32 / 100.0;
        match self {
            Self::FillInk(ink) => canvas.set_fill_color(ink.color()),
            Self::StrokeInk(ink) => canvas.set_stroke_color(ink.color()),
            Self::Font(font, size) => {
                // Asked for in the same order each time, so that each font always has the same name.
                let fonts = FONTS.map(|font| canvas.get_font(font.builtin()));
                canvas.text(|text| text.set_font(&fonts[font as usize], points(size)))
            }
            Self::Right(x) => canvas.text(|text| text.pos(points(x), 0.0)),
            Self::Up(y) => canvas.text(|text| text.pos(0.0, points(y))),
            Self::Rectangle(x, y, width, height) => {
                canvas.rectangle(points(x), points(y), points(width), points(height))
            }
            Self::Fill => canvas.fill(),
            Self::Modules { left, top, across } => {
                let module = QR / f32::from(across);
                let top = points(top) - module / 2.0;
                canvas.concat(Matrix::scale(module, -module) * Matrix::translate(points(left), top))
            }
            Self::Dark { from, to } => canvas.line(f32::from(from), 0.0, f32::from(to), 0.0),
            Self::Stroke => canvas.stroke(),
            Self::NextRow => canvas.concat(Matrix::translate(0.0, 1.0)),
            // A little more than a row, so that no light line shows between two rows.
            Self::LineWidth => canvas.set_line_width(1.03),
            Self::Save => canvas.gsave(),
            Self::Restore => canvas.grestore(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operators_are_written_once_and_copied() {
        for _ in 0..2 {
            let mut content = Content::default();
            content.operator(Operator::Rectangle(1050, 20, 300, 400));
            content.text("BT\n");
            content.operator(Operator::Font(Font::Serif, 960));
            content.operator(Operator::Right(-25));
            content.text("(x) Tj\n");
            content.text("ET\n");
            content.operator(Operator::Fill);
            let content = String::from_utf8(content.finish().expect("written")).expect("text");
            let expected =
                "/DeviceRGB cs /DeviceRGB CS\n10.5 0.2 3 4 re\nBT\n/F4 9.6 Tf\n-0.25 0 Td\n(x) Tj\nET\nf\n";
            assert_eq!(content, expected);
        }
    }

    #[test]
    fn more_operators_than_are_kept() {
        for page in 0..3 {
            let mut content = Content::default();
            let operators = 0..9_000;
            operators.for_each(|number| content.operator(Operator::Right(page * 10_000 + number)));
            let content = String::from_utf8(content.finish().expect("written")).expect("text");
            assert_eq!(content.lines().count(), 9_001);
            assert!(content.ends_with(&format!("{} 0 Td\n", (page * 10_000 + 8_999) as f32 / 100.0)));
        }
        assert!(WRITTEN.len() <= 8_000);
    }
}
