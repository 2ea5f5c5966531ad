//! Turns a file into the text of a table: CSV in any common encoding, XLS or XLSX. The content decides, not the name.
//!
//! Invariant: memory and time are proportional to the size of the file, whatever it claims to contain.

mod format;
mod grid;
#[cfg(test)]
mod tests;
mod xls;
mod xlsx;

use std::sync::LazyLock;
use std::time::Duration;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use group::work::{Deadline, FairQueue, Lane};
use language::Locale;

use self::grid::Budget;
pub(crate) use self::grid::Fault;
use crate::words::words;
use crate::{LineError, Upload, worksheets};

/// An upload has at most 2,000 rows, and this is 2 kB for each. A workbook can repeat one long text in all its cells.
const TEXT_BYTES_MAX: usize = 4 << 20;

/// A process reads one upload at a time, because of its memory. Senders and hotels take turns.
pub(crate) static READERS: LazyLock<FairQueue> = LazyLock::new(|| FairQueue::new(1, 1));

/// The table in a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    /// CSV, whose lines have the numbers of the file's lines or rows. Of several worksheets, each follows a line with its name.
    pub text: String,
    /// The encoding, if it was guessed.
    pub guess: Option<String>,
}

/// Reads a hotel's upload in its turn, and charges the sender.
///
/// # Errors
/// If the file is damaged, of another format, too large once it is unpacked, or takes too long.
pub async fn read_upload(bytes: Vec<u8>, upload: &mut Upload) -> Result<Table, LineError> {
    let locale = upload.locale;
    let parser = move |deadline: &Deadline| match table(&bytes, locale, deadline) {
        Ok(table) if table.text.len() > TEXT_BYTES_MAX => in_words(Some(Err(Fault::TooLarge)), locale),
        read => in_words(Some(read), locale),
    };
    upload.parse(&READERS, parser).await
}

/// Reads a file of the command line's user, which may take any time.
///
/// # Errors
/// If the file is damaged, of another format, or too large once it is unpacked.
pub async fn read(bytes: Vec<u8>, locale: Locale) -> Result<Table, LineError> {
    let parser = move |deadline: &Deadline| table(&bytes, locale, deadline);
    in_words(FairQueue::default().parse(None, Lane::Serial(0), Duration::MAX, parser).await, locale)
}

/// `read` is `None` after a panic of the library.
pub(crate) fn in_words(read: Option<Result<Table, Fault>>, locale: Locale) -> Result<Table, LineError> {
    read.unwrap_or(Err(Fault::Unreadable))
        .map_err(|fault| LineError::new(1, "", words(locale, fault.into(), &[])))
}

pub(crate) fn table(bytes: &[u8], locale: Locale, deadline: &Deadline) -> Result<Table, Fault> {
    let sheets = match bytes {
        [b'P', b'K', 3, 4, ..] => xlsx::read(bytes, &mut Budget::of(bytes), deadline),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => xls::read(bytes, &mut Budget::of(bytes), deadline),
        _ => return text(bytes, locale),
    };
    // To the libraries, a read that fails is a damaged file, or the end of a part.
    if deadline.has_passed() {
        return Err(Fault::TooLarge);
    }
    Ok(Table { text: worksheets::joined(sheets?), guess: None })
}

/// The text of a file, and the name of its encoding if that was guessed.
pub(crate) fn decoded(bytes: &[u8]) -> Result<(String, Option<&'static str>), Fault> {
    let (mut text, mut encoding, mut is_damaged) = UTF_8.decode(bytes);
    let is_guess = is_damaged && Encoding::for_bom(bytes).is_none();
    if is_guess {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(bytes, true);
        (text, encoding, is_damaged) = detector.guess(None, Utf8Detection::Deny).decode(bytes);
    }
    if text.contains('\0') {
        return Err(Fault::NotText);
    }
    if is_damaged {
        return Err(Fault::Unreadable);
    }
    Ok((text.into_owned(), is_guess.then(|| encoding.name())))
}

fn text(bytes: &[u8], locale: Locale) -> Result<Table, Fault> {
    let (text, guess) = decoded(bytes)?;
    // Some programs call a web page `.xls`.
    if ["<", "%PDF"].iter().any(|start| text.trim_start().starts_with(start)) {
        return Err(Fault::Unreadable);
    }
    Ok(Table {
        text: text.replace("\r\n", "\n").replace('\r', "\n"),
        guess: guess.map(|name| words(locale, "guess-encoding", &[("name", name)])),
    })
}
