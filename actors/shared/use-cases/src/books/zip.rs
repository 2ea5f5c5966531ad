//! A ZIP archive that is handed out while it is written.

use std::io::{self, Write};
use std::sync::mpsc::{Receiver, Sender, channel};

use ::zip::write::{SimpleFileOptions, StreamWriter};
use ::zip::{CompressionMethod, DateTime, ZipWriter};
use domain::Date;

pub(super) struct Zip {
    writer: ZipWriter<StreamWriter<Pipe>>,
    written: Receiver<Vec<u8>>,
    options: SimpleFileOptions,
}

struct Pipe(Sender<Vec<u8>>);

impl Zip {
    /// All its files have this date.
    pub fn new(date: Date) -> Self {
        let date = date.civil();
        let (sender, written) = channel();
        let year = date.year().unsigned_abs();
        let month = date.month().unsigned_abs();
        let day = date.day().unsigned_abs();
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(1))
            .last_modified_time(DateTime::from_date_and_time(year, month, day, 0, 0, 0).unwrap_or_default());
        Self { writer: ZipWriter::new_stream(Pipe(sender)), written, options }
    }

    /// Begins the next file.
    pub fn begin(&mut self, name: &str) -> io::Result<()> {
        Ok(self.writer.start_file(name, self.options)?)
    }

    /// Adds to the present file, and returns the next bytes of the archive.
    pub fn write(&mut self, bytes: &[u8]) -> io::Result<Vec<u8>> {
        self.writer.write_all(bytes)?;
        Ok(self.written.try_iter().collect::<Vec<_>>().concat())
    }

    /// The rest of the archive.
    pub fn finish(self) -> io::Result<Vec<u8>> {
        self.writer.finish()?;
        Ok(self.written.try_iter().collect::<Vec<_>>().concat())
    }
}

impl Write for Pipe {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // The writer of a download that was given up still ends its archive.
        self.0.send(bytes.to_vec()).ok();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
