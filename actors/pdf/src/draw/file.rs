//! The structure of a PDF file: numbered objects, and where they are.

use std::fmt::{Display, Write};
use std::sync::{Mutex, PoisonError};

use flate2::{Compress, Compression, FlushCompress, Status};

/// A file in the making.
pub(super) struct File {
    bytes: Vec<u8>,
    /// Where the objects begin, from number 1 on. 0 for objects not yet written.
    starts: Vec<usize>,
}

/// The fastest level: the next one takes twice the time, and makes a document of 5 kB 0.6 kB smaller.
const LEVEL: Compression = Compression::new(1);

impl File {
    pub(super) fn new() -> Self {
        let mut bytes = Vec::with_capacity(32 << 10);
        bytes.extend_from_slice(b"%PDF-1.7\n%\xB5\xED\xAE\xFB\n");
        Self { bytes, starts: Vec::new() }
    }

    /// The number of an object that is written later.
    pub(super) fn number(&mut self) -> usize {
        self.starts.push(0);
        self.starts.len()
    }

    /// Writes the object with this number.
    pub(super) fn write(&mut self, number: usize, value: &str) {
        self.starts[number - 1] = self.bytes.len();
        self.text(format_args!("{number} 0 obj\n{value}\nendobj\n"));
    }

    /// Writes the next object.
    pub(super) fn object(&mut self, value: &str) -> usize {
        let number = self.number();
        self.write(number, value);
        number
    }

    /// Writes content, deflated. `entries` are further entries of its dictionary.
    pub(super) fn stream(&mut self, entries: &str, content: &[u8]) -> Result<usize, &'static str> {
        Ok(self.deflated(entries, &deflated(content)?))
    }

    /// Writes content that is deflated already.
    pub(super) fn deflated(&mut self, entries: &str, content: &[u8]) -> usize {
        self.stored(&format!("/Filter /FlateDecode {entries}"), content)
    }

    /// Writes content as it is.
    pub(super) fn stored(&mut self, entries: &str, content: &[u8]) -> usize {
        let number = self.number();
        self.starts[number - 1] = self.bytes.len();
        let length = content.len();
        self.text(format_args!("{number} 0 obj\n<< /Length {length} {entries} >>\nstream\n"));
        self.bytes.extend_from_slice(content);
        self.bytes.extend_from_slice(b"\nendstream\nendobj\n");
        number
    }

    /// The whole file.
    pub(super) fn finish(mut self, catalogue: usize, information: usize) -> Vec<u8> {
        let id = format!("{:032X}", protocol::codec::hash128(&[&self.bytes]));
        let table = self.bytes.len();
        let size = self.starts.len() + 1;
        self.text(format_args!("xref\n0 {size}\n0000000000 65535 f \n"));
        for start in std::mem::take(&mut self.starts) {
            self.text(format_args!("{start:010} 00000 n \n"));
        }
        self.text(format_args!(
            "trailer\n<< /Size {size} /Root {catalogue} 0 R /Info {information} 0 R /ID [ <{id}> <{id}> ] >>\nstartxref\n{table}\n%%EOF\n"
        ));
        self.bytes
    }

    fn text(&mut self, text: std::fmt::Arguments<'_>) {
        std::io::Write::write_fmt(&mut self.bytes, text).expect("memory takes everything");
    }
}

/// Deflates content.
pub(super) fn deflated(content: &[u8]) -> Result<Vec<u8>, &'static str> {
    /// Each takes 300 kB, and time to set up.
    static IDLE: Mutex<Vec<Compress>> = Mutex::new(Vec::new());
    const IDLE_MAX: usize = 8;
    let idle = || IDLE.lock().unwrap_or_else(PoisonError::into_inner);
    let mut compress = idle().pop().unwrap_or_else(|| Compress::new(LEVEL, true));
    // More than deflating can need: with the fixed codes of the fastest level, a byte can take nine bits.
    let mut deflated = Vec::with_capacity(content.len() + content.len() / 4 + 100);
    let done = compress.compress_vec(content, &mut deflated, FlushCompress::Finish);
    compress.reset();
    let mut idle = idle();
    if idle.len() < IDLE_MAX {
        idle.push(compress);
    }
    match done {
        Ok(Status::StreamEnd) => Ok(deflated),
        Ok(Status::Ok | Status::BufError) | Err(_) => Err("the content cannot be compressed"),
    }
}

/// A text string in UTF-16, as hexadecimal digits: text of users is never part of the file's structure.
pub(super) fn hexadecimal(text: &str) -> String {
    let mut digits = "<FEFF".to_owned();
    for unit in text.encode_utf16() {
        write!(digits, "{unit:04X}").expect("strings take everything");
    }
    digits + ">"
}

/// The items of an array.
pub(super) fn array<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    let mut array = "[ ".to_owned();
    for item in items {
        write!(array, "{item} ").expect("strings take everything");
    }
    array + "]"
}
