//! A Bloom filter of the keys of a block: most reads of keys that do not exist need not decompress it.

const BITS_PER_KEY: usize = 10;
const PROBES: u32 = 6;
/// The length of a filter is stored in two bytes.
const BYTES_MAX: usize = 8 << 10;

/// A key with its hash, which is computed once for the filters of all files.
#[derive(Debug, Clone, Copy)]
pub(crate) struct HashedKey<'a> {
    pub(super) key: &'a [u8],
    pub(super) hash: u32,
}

impl<'a> HashedKey<'a> {
    pub(crate) fn new(key: &'a [u8]) -> Self {
        Self { key, hash: hash(key) }
    }
}

/// The filter of these keys, given by their hashes.
pub(super) fn build(hashes: &[u32]) -> Vec<u8> {
    let mut filter = vec![0; (hashes.len() * BITS_PER_KEY).div_ceil(8).clamp(1, BYTES_MAX)];
    for hash in hashes {
        for bit in bits(*hash, filter.len()) {
            filter[bit / 8] |= 1 << (bit % 8);
        }
    }
    filter
}

/// Whether the block may have the key with this hash.
pub(super) fn may_contain(filter: &[u8], hash: u32) -> bool {
    bits(hash, filter.len()).all(|bit| filter[bit / 8] & (1 << (bit % 8)) != 0)
}

pub(super) fn hash(key: &[u8]) -> u32 {
    crc32fast::hash(key)
}

fn bits(hash: u32, bytes: usize) -> impl Iterator<Item = usize> {
    let mixed = u64::from(hash).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    let (first, step) = ((mixed >> 32) as u32, (mixed as u32) | 1);
    (0..PROBES).map(move |probe| first.wrapping_add(probe.wrapping_mul(step)) as usize % (bytes * 8))
}
