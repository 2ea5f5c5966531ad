//! A file may have any number of lines, but one that has no line ends must not be read to its end.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// Far more than a booking or a hotel needs, also in UTF-16.
pub(super) const BYTES_MAX: usize = 1 << 20;

/// Fails in the first line that has more than `bytes_max`.
pub(super) struct ShortLines<R> {
    input: R,
    bytes_max: usize,
    /// The number of the current line, and its bytes so far.
    line: u64,
    bytes: usize,
}

impl<R> ShortLines<R> {
    pub const fn new(input: R, bytes_max: usize) -> Self {
        Self { input, bytes_max, line: 1, bytes: 0 }
    }
}

impl<R: Read> Read for ShortLines<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.input.read(buffer)?;
        for byte in &buffer[..count] {
            self.line += u64::from(*byte == b'\n');
            self.bytes = if matches!(byte, b'\r' | b'\n') { 0 } else { self.bytes + 1 };
            if self.bytes > self.bytes_max {
                let why = format!("line {} is too long (more than {} bytes)", self.line, self.bytes_max);
                return Err(io::Error::other(why));
            }
        }
        Ok(count)
    }
}

pub(super) fn read(path: &Path, bytes_max: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    ShortLines::new(File::open(path)?, bytes_max).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_without_an_end_is_refused_after_little_is_read() {
        let mut bytes = Vec::new();
        let endless = b"a\r\nb\n".as_slice().chain(io::repeat(b'c'));
        let error = ShortLines::new(endless, BYTES_MAX).read_to_end(&mut bytes).unwrap_err();
        assert_eq!(error.to_string(), "line 3 is too long (more than 1048576 bytes)");
        assert!(bytes.capacity() <= 4 * BYTES_MAX);
    }

    #[test]
    fn any_number_of_short_lines_is_read() {
        let text = "abc\rdef\n".repeat(1_000);
        assert_eq!(io::read_to_string(ShortLines::new(text.as_bytes(), 3)).unwrap(), text);
    }
}
