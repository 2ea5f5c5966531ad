//! Sealed values: opaque values that a client returns unchanged (offers, cursors, forms).

use std::marker::PhantomData;
use std::sync::Arc;

use aws_lc_rs::aead::{AES_256_GCM_SIV, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use data_encoding::BASE64URL_NOPAD;
use pasetors::keys::SymmetricKey;
use pasetors::version4::V4;
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use zeroize::Zeroizing;

use crate::paseto;

/// The beginning of a packed value, which names its form.
const PACKED: &str = "p1.";

/// Seals and opens values for one purpose. Cheap to clone.
#[derive(Clone, derive_more::Debug)]
#[debug("Seal({purpose})")]
pub struct Seal {
    /// The first one seals, and any of them opens.
    keys: Arc<[SymmetricKey<V4>]>,
    /// The same for packed values.
    packing_keys: Arc<[LessSafeKey]>,
    purpose: Arc<str>,
}

/// A kind of value for [`Seal::pack`]. The binary encoding has no field names, so only the kind's name keeps a value from being read
/// as another type.
#[derive(Debug)]
pub struct Packed<T>(&'static str, PhantomData<fn(T) -> T>);

impl<T> Packed<T> {
    /// `name` must be unique among the kinds of one seal.
    pub const fn named(name: &'static str) -> Self {
        Self(name, PhantomData)
    }
}

/// Why a sealed value was not accepted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SealError<T> {
    /// Valid, but expired. Contains the value.
    #[error("the seal has expired")]
    Expired(T),
    /// Not sealed by this cluster for this purpose, altered, or of another type.
    #[error("not a valid seal")]
    Invalid,
}

impl<T> SealError<T> {
    /// Whether the value is valid but expired.
    pub fn is_expired(&self) -> bool {
        matches!(self, Self::Expired(_))
    }
}

#[derive(Serialize)]
struct Sealed<'a, T: ?Sized> {
    #[serde(skip_serializing_if = "Option::is_none", with = "paseto::rfc3339_option")]
    exp: Option<Timestamp>,
    val: &'a T,
}

#[derive(Deserialize)]
struct Opened<T> {
    #[serde(default, with = "paseto::rfc3339_option")]
    exp: Option<Timestamp>,
    val: T,
}

impl Seal {
    pub(crate) fn new(keys: Arc<[SymmetricKey<V4>]>, purpose: &str) -> Self {
        let packing_key = |key: &SymmetricKey<V4>| {
            let bytes = Zeroizing::new(blake3::derive_key("auberge packed values", key.as_bytes()));
            LessSafeKey::new(UnboundKey::new(&AES_256_GCM_SIV, &*bytes).expect("32 bytes are a key"))
        };
        Self { packing_keys: keys.iter().map(packing_key).collect(), keys, purpose: purpose.into() }
    }

    /// Seals `value` until `expires`, or without expiry. The value is encoded as JSON, so that a later version of its
    /// type can still read it.
    ///
    /// # Panics
    /// If `value` cannot be represented in JSON (a map with structs as keys, for example), or expires after the year
    /// 9999. Both are programming errors.
    pub fn seal<T: Serialize + ?Sized>(&self, value: &T, expires: Option<Timestamp>) -> String {
        let json =
            serde_json::to_vec(&Sealed { exp: expires, val: value }).expect("a value that JSON can hold");
        paseto::encrypt(&self.keys[0], &self.purpose, &json)
    }

    /// Opens what [`Seal::seal`] sealed.
    ///
    /// # Errors
    /// See [`SealError`]. The value is expired from the given millisecond on.
    pub fn open<T: DeserializeOwned>(&self, sealed: &str, now: Timestamp) -> Result<T, SealError<T>> {
        let json = self.keys.iter().find_map(|key| paseto::decrypt(key, &self.purpose, sealed));
        let json = json.ok_or(SealError::Invalid)?;
        let opened: Opened<T> = serde_json::from_str(&json).map_err(|_| SealError::Invalid)?;
        match opened.exp {
            Some(expires) if expires <= now => Err(SealError::Expired(opened.val)),
            Some(_) | None => Ok(opened.val),
        }
    }

    /// Seals `value` without expiry, in the encoding of [`codec`]. The result is several times shorter and cheaper than that of
    /// [`Seal::seal`], whose PASETO can only hold text. AES-GCM-SIV stays safe if two of the random nonces are equal.
    pub fn pack<T: Serialize>(&self, kind: &Packed<T>, value: &T) -> String {
        let nonce: [u8; NONCE_LEN] = rand::random();
        let mut bytes = codec::encode(value);
        self.packing_keys[0]
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::from(kind.0), &mut bytes)
            .expect("a value is shorter than 64 GiB");
        bytes.extend(nonce);
        let mut packed = PACKED.to_owned();
        BASE64URL_NOPAD.encode_append(&bytes, &mut packed);
        packed
    }

    /// Opens what [`Seal::pack`] sealed as this kind. `None` for anything else.
    pub fn unpack<T: DeserializeOwned>(&self, kind: &Packed<T>, sealed: &str) -> Option<T> {
        let Some(text) = sealed.strip_prefix(PACKED) else { return self.unpack_paseto(kind, sealed) };
        let bytes = BASE64URL_NOPAD.decode(text.as_bytes()).ok()?;
        let (encrypted, nonce) = bytes.split_last_chunk::<NONCE_LEN>()?;
        self.packing_keys.iter().find_map(|key| {
            let mut bytes = encrypted.to_vec();
            let plain =
                key.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::from(kind.0), &mut bytes);
            codec::decode(plain.ok()?).ok()
        })
    }

    /// Opens what 0.1.0 packed: the offers of open checkouts, and of requests that are retried after the upgrade.
    fn unpack_paseto<T: DeserializeOwned>(&self, kind: &Packed<T>, sealed: &str) -> Option<T> {
        let purpose = [&self.purpose, "/", kind.0].concat();
        let text = self.keys.iter().find_map(|key| paseto::decrypt(key, &purpose, sealed))?;
        codec::decode(&BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ClusterKey;

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    struct Offer {
        hotel: u128,
        nights: Vec<(i32, i64)>,
        plan: Option<String>,
    }

    fn offer() -> Offer {
        Offer { hotel: u128::MAX - 7, nights: vec![(20_000, 12_345)], plan: Some("Flexible".into()) }
    }

    #[test]
    fn a_value_opens_until_it_expires_and_is_returned_with_the_error_afterwards() {
        let seal = ClusterKey::random().seal("offers");
        let sealed = seal.seal(&offer(), Some(Timestamp(10_000)));
        assert!(sealed.starts_with("v4.local."));
        assert!(!sealed.contains("Flexible"));
        assert_eq!(seal.open(&sealed, Timestamp(9_999)), Ok(offer()));
        assert_eq!(seal.open(&sealed, Timestamp(10_000)), Err(SealError::Expired(offer())));
        let for_ever = seal.seal(&offer(), None);
        assert_eq!(seal.open(&for_ever, Timestamp(i64::MAX)), Ok(offer()));
    }

    #[test]
    fn only_unaltered_values_sealed_by_the_same_seal_open() {
        let cluster = ClusterKey::random();
        let seal = cluster.seal("offers");
        let good = seal.seal(&offer(), None);
        let body = good.strip_prefix("v4.local.").unwrap();
        let mut flipped = body.as_bytes().to_vec();
        flipped[50] = if flipped[50] == b'A' { b'B' } else { b'A' };
        let table = [
            ("another purpose", cluster.seal("cursors").seal(&offer(), None)),
            ("another cluster", ClusterKey::random().seal("offers").seal(&offer(), None)),
            ("a flipped character", format!("v4.local.{}", String::from_utf8(flipped).unwrap())),
            ("cut short", good[..good.len() - 4].to_owned()),
            ("a footer added", format!("{good}.e30")),
            ("an empty footer added", format!("{good}.")),
            ("another version", format!("v3.local.{body}")),
            ("another kind", format!("v4.public.{body}")),
            ("nothing", String::new()),
            ("header only", "v4.local.".to_owned()),
            ("another shape", seal.seal(&("abc", 1), None)),
        ];
        for (what, sealed) in table {
            assert_eq!(seal.open::<Offer>(&sealed, Timestamp(0)), Err(SealError::Invalid), "{what}");
        }
    }

    #[test]
    fn a_packed_value_opens_only_as_its_own_kind() {
        let cluster = ClusterKey::random();
        let kind = Packed::named("offer");
        let seal = cluster.seal("offers");
        let packed = seal.pack(&kind, &offer());
        assert_eq!(seal.unpack(&kind, &packed), Some(offer()));
        assert_eq!(seal.unpack(&Packed::<Offer>::named("change"), &packed), None);
        assert_eq!(cluster.seal("cursors").unpack(&kind, &packed), None);
        assert_eq!(seal.unpack(&kind, &seal.seal(&offer(), None)), None);
        assert_eq!(seal.open::<Offer>(&packed, Timestamp(0)), Err(SealError::Invalid));
    }

    #[test]
    fn a_packed_value_does_not_open_when_it_is_altered_or_cut() {
        let kind = Packed::named("offer");
        let seal = ClusterKey::random().seal("offers");
        let packed = seal.pack(&kind, &offer());
        assert_ne!(packed, seal.pack(&kind, &offer()), "each has its own nonce");
        assert_eq!(ClusterKey::random().seal("offers").unpack(&kind, &packed), None);
        for at in 0..packed.len() {
            let other = if packed[at..].starts_with('A') { 'B' } else { 'A' };
            let altered = format!("{}{other}{}", &packed[..at], &packed[at + 1..]);
            assert_eq!(seal.unpack(&kind, &altered).or(seal.unpack(&kind, &packed[..at])), None, "{at}");
        }
    }

    #[test]
    fn a_packed_value_opens_with_an_earlier_key() {
        let kind = Packed::named("offer");
        let [old, new] = [(); 2].map(|()| ClusterKey::random().seal("offers"));
        let both = Seal::new([new.keys[0].clone(), old.keys[0].clone()].into(), "offers");
        assert_eq!(both.unpack(&kind, &old.pack(&kind, &offer())), Some(offer()));
        assert_eq!(new.unpack(&kind, &both.pack(&kind, &offer())), Some(offer()));
    }

    #[test]
    fn a_value_that_0_1_0_has_packed_still_opens_as_its_own_kind() {
        let seal = ClusterKey::random().seal("offers");
        let text = BASE64URL_NOPAD.encode(&codec::encode(&offer()));
        let packed = paseto::encrypt(&seal.keys[0], "offers/offer", text.as_bytes());
        assert_eq!(seal.unpack(&Packed::named("offer"), &packed), Some(offer()));
        assert_eq!(seal.unpack(&Packed::<Offer>::named("change"), &packed), None);
    }

    #[test]
    fn debug_prints_the_purpose_and_not_the_key() {
        assert_eq!(format!("{:?}", ClusterKey::random().seal("offers")), "Seal(offers)");
    }
}
