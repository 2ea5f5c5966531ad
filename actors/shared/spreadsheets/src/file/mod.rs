//! Turns a file into the text of a table: CSV in any common encoding, XLS or XLSX. The content decides, not the name.
//!
//! Invariant: memory and time are proportional to the size of the file, whatever it claims to contain.

mod grid;
#[cfg(test)]
mod tests;
mod xls;
mod xlsx;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use language::Locale;
use tokio::sync::Semaphore;

use self::grid::{Budget, Fault};
use crate::LineError;
use crate::sheet::Top;
use crate::words::words;

/// The bytes from which an encoding is guessed. Lines in ASCII do not count.
const SAMPLE_BYTES: usize = 64 << 10;

/// A process reads one upload at a time.
static READERS: Semaphore = Semaphore::const_new(1);

/// The table in a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    /// CSV, whose lines have the numbers of the file's lines or rows.
    pub text: String,
    /// The encoding or the worksheet, if it was guessed.
    pub guess: Option<String>,
}

/// Reads a file on a thread of its own, which also contains a panic of the library.
///
/// # Errors
/// If the file is damaged, of another format, or too large once it is unpacked.
pub async fn read(bytes: Vec<u8>, locale: Locale) -> Result<Table, LineError> {
    let permit = READERS.acquire().await;
    let reading = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        table(&bytes, locale)
    });
    reading.await.unwrap_or(Err(Fault::Unreadable)).map_err(|fault| {
        let key = match fault {
            Fault::Unreadable => "unreadable",
            Fault::TooLarge => "too-large",
        };
        LineError::new(1, "", words(locale, key, &[]))
    })
}

fn table(bytes: &[u8], locale: Locale) -> Result<Table, Fault> {
    let mut sheets = match bytes {
        [b'P', b'K', 3, 4, ..] => xlsx::read(bytes, &mut Budget::of(bytes))?,
        [0xd0, 0xcf, 0x11, 0xe0, ..] => xls::read(bytes, &mut Budget::of(bytes))?,
        _ => return text(bytes, locale),
    };
    sheets.retain(|(_, text)| !text.is_empty());
    let has_several = sheets.len() > 1;
    let (name, text) =
        sheets.into_iter().rev().max_by_key(|(_, text)| Top::of(text).score()).unwrap_or_default();
    Ok(Table { text, guess: has_several.then(|| words(locale, "guess-worksheet", &[("name", &name)])) })
}

fn text(bytes: &[u8], locale: Locale) -> Result<Table, Fault> {
    // In UTF-16, every other byte of digits and delimiters is zero.
    let zeros = |first| bytes.iter().skip(first).step_by(2).take(1_000).filter(|byte| **byte == 0).count();
    let encoding = match (Encoding::for_bom(bytes), zeros(0), zeros(1)) {
        (Some((encoding, _)), ..) => encoding,
        (None, 0, 0) if str::from_utf8(bytes).is_ok() => UTF_8,
        (None, 0, 0) => {
            let lines = bytes.split_inclusive(|byte| *byte == b'\n').filter(|line| !line.is_ascii());
            let sample: Vec<_> = lines.flatten().copied().take(SAMPLE_BYTES).collect();
            let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
            detector.feed(&sample, sample.len() < SAMPLE_BYTES);
            detector.guess(None, Utf8Detection::Deny)
        }
        (None, even, odd) if even > odd => UTF_16BE,
        (None, ..) => UTF_16LE,
    };
    let (text, is_damaged) = encoding.decode_with_bom_removal(bytes);
    // Some programs call a web page `.xls`.
    if is_damaged
        || text.contains('\0')
        || ["<", "%PDF"].iter().any(|start| text.trim_start().starts_with(start))
    {
        return Err(Fault::Unreadable);
    }
    let is_guess = ![UTF_8, UTF_16BE, UTF_16LE].contains(&encoding);
    Ok(Table {
        text: text.replace("\r\n", "\n").replace('\r', "\n"),
        guess: is_guess.then(|| words(locale, "guess-encoding", &[("name", encoding.name())])),
    })
}
