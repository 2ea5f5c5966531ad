//! The encoders of responses. To make one takes as long as to compress a small body, so each thread keeps its own.

use std::cell::RefCell;
use std::io;

use async_compression::tokio::bufread::{GzipEncoder, ZstdEncoder};
use flate2::{Compress, FlushCompress, Status};
use poem::Body;
use tokio::io::BufReader;

/// The largest window of gzip, 32 KiB, as a power of two.
const WINDOW_BITS: u8 = 15;

// A search of 9.9 kB takes 58 µs at level 1 and becomes 3.1 kB; at level 6 it takes 165 µs for 2.2 kB. Pages take a quarter less time
// at level 4 than at 6, and are 2 % larger. With zstd, lower levels than the default save little.
thread_local! {
    static FAST_GZIP: RefCell<Compress> = gzip_encoder(1);
    static SMALL_GZIP: RefCell<Compress> = gzip_encoder(4);
    static ZSTD: RefCell<zstd::bulk::Compressor<'static>> = RefCell::default();
}

/// A content coding that compresses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Compression {
    Zstd,
    Gzip,
}

/// The aim of a compression.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Effort {
    /// For the answers of APIs, whose largest cost is their compression.
    Fast,
    /// For pages, which guests load over slow lines.
    Small,
}

impl Compression {
    /// In the order in which they are chosen among equals: zstd compresses faster.
    pub const ALL: [Self; 2] = [Self::Zstd, Self::Gzip];

    pub fn name(self) -> &'static str {
        match self {
            Self::Zstd => "zstd",
            Self::Gzip => "gzip",
        }
    }

    /// Compresses a body that is in memory.
    pub fn compress(self, plain: &[u8], effort: Effort) -> io::Result<Vec<u8>> {
        let mut compressed = match (self, effort) {
            (Self::Zstd, _) => ZSTD.with_borrow_mut(|encoder| encoder.compress(plain)),
            (Self::Gzip, Effort::Fast) => FAST_GZIP.with_borrow_mut(|encoder| gzip(encoder, plain)),
            (Self::Gzip, Effort::Small) => SMALL_GZIP.with_borrow_mut(|encoder| gzip(encoder, plain)),
        }?;
        // The budget of unsent responses counts their length.
        compressed.shrink_to_fit();
        Ok(compressed)
    }

    /// Compresses a body while it is sent, with an encoder of its own.
    pub fn compress_stream(self, body: Body) -> Body {
        let plain = BufReader::new(body.into_async_read());
        match self {
            Self::Zstd => Body::from_async_read(ZstdEncoder::new(plain)),
            Self::Gzip => Body::from_async_read(GzipEncoder::new(plain)),
        }
    }
}

fn gzip_encoder(level: u32) -> RefCell<Compress> {
    RefCell::new(Compress::new_gzip(flate2::Compression::new(level), WINDOW_BITS))
}

fn gzip(encoder: &mut Compress, plain: &[u8]) -> io::Result<Vec<u8>> {
    encoder.reset();
    // More than gzip can need: a byte takes at most nine bits.
    let mut compressed = Vec::with_capacity(plain.len() + plain.len() / 4 + 100);
    match encoder.compress_vec(plain, &mut compressed, FlushCompress::Finish)? {
        Status::StreamEnd => Ok(compressed),
        Status::Ok | Status::BufError => Err(io::ErrorKind::StorageFull.into()),
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn an_encoder_that_is_used_again_writes_each_body_alone() {
        let noise: Vec<u8> = rand::random_iter().take(300_000).collect();
        let text = "a room with a view ".repeat(5000).into_bytes();
        for effort in [Effort::Fast, Effort::Small] {
            for plain in [&text[..], &noise, b"x", &text] {
                let gzip = Compression::Gzip.compress(plain, effort).unwrap();
                let mut unzipped = Vec::new();
                flate2::read::GzDecoder::new(&gzip[..]).read_to_end(&mut unzipped).unwrap();
                let zstd = Compression::Zstd.compress(plain, effort).unwrap();
                assert!(unzipped == plain && zstd::decode_all(&zstd[..]).unwrap() == plain, "{effort:?}");
            }
        }
    }
}
