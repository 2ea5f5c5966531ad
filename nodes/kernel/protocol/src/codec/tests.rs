use std::collections::BTreeMap;

use serde::Deserialize;

use super::*;

/// A record and a command as one release defines them.
mod old {
    use super::*;

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Guest {
        pub name: String,
    }

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Booking {
        pub guests: Vec<Guest>,
        pub nights: u32,
    }

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Audit;

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        Book(Booking),
        Cancel { booking: u64 },
        Audit(Audit),
    }
}

/// The same in the next release: each has gained a field, and there is another command.
mod new {
    use super::*;

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Guest {
        pub name: String,
        pub phone: Option<String>,
    }

    #[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
    pub struct Parking {
        pub plate: String,
        pub spaces: u8,
    }

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Booking {
        pub guests: Vec<Guest>,
        pub nights: u32,
        pub parking: Parking,
    }

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub struct Audit {
        pub dry_run: bool,
    }

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        Book(Booking),
        Cancel { booking: u64, reason: String },
        Audit(Audit),
        Close,
    }
}

fn old_booking() -> old::Booking {
    old::Booking { guests: ["Ann", ""].map(|name| old::Guest { name: name.into() }).into(), nights: 3 }
}

fn new_booking() -> new::Booking {
    let guests = ["Ann", ""].map(|name| new::Guest { name: name.into(), phone: None }).into();
    new::Booking { guests, nights: 3, parking: new::Parking::default() }
}

#[test]
fn a_value_that_uses_no_new_field_has_the_same_bytes_in_both_releases() {
    assert_eq!(encode(&old_booking()), encode(&new_booking()));
    assert_eq!(decode(&encode(&old_booking())), Ok(new_booking()));
    assert_eq!(decode(&encode(&new_booking())), Ok(old_booking()));
    for (old, new) in [
        (old::Command::Book(old_booking()), new::Command::Book(new_booking())),
        (old::Command::Cancel { booking: 7 }, new::Command::Cancel { booking: 7, reason: String::new() }),
        (old::Command::Audit(old::Audit), new::Command::Audit(new::Audit { dry_run: false })),
    ] {
        assert_eq!(encode(&old), encode(&new));
        assert_eq!(decode(&encode(&old)), Ok(new.clone()));
        assert_eq!(decode(&encode(&new)), Ok(old));
    }
}

#[test]
fn the_old_release_names_the_new_field_that_it_cannot_read() {
    let (mut with_phone, mut with_parking) = (new_booking(), new_booking());
    with_phone.guests[0].phone = Some(String::new());
    with_parking.parking.spaces = 1;
    for (new, unknown) in [
        (new::Command::Book(with_phone), "field 2 of `Guest`"),
        (new::Command::Book(with_parking), "field 3 of `Booking`"),
        (new::Command::Cancel { booking: 0, reason: "ill".into() }, "field 2 of `Command`"),
        (new::Command::Audit(new::Audit { dry_run: true }), "field 1 of `Audit`"),
        (new::Command::Close, "variant 4 of `Command`"),
    ] {
        assert_eq!(decode::<old::Command>(&encode(&new)), Err(DecodeError::NewerDefinition(unknown.into())));
        assert_eq!(decode(&encode(&new)), Ok(new));
    }
}

#[test]
fn a_struct_is_a_count_and_its_fields_up_to_the_last_that_is_not_empty() {
    let parking = |plate: &str, spaces| encode(&new::Parking { plate: plate.into(), spaces });
    assert_eq!(parking("", 0), [FORMAT, 0]);
    assert_eq!(parking("A", 0), [FORMAT, 1, 1, b'A']);
    assert_eq!(parking("", 2), [FORMAT, 2, 0, 2]);
}

#[test]
fn everything_but_structs_is_plain_bincode() {
    let value = (
        (true, 'é', "Łukasz", -3_i8, 300_u16, -70_000_i32, u64::MAX, i128::MIN, -0.0_f32, 1.5_f64),
        (Some(0_u32), None::<u8>, vec![1_u8, 2], [7_u32; 3], BTreeMap::from([(1_u8, ())]), Err::<u8, u8>(4)),
    );
    let mut plain = vec![FORMAT];
    positional::encode_into(&mut plain, &value);
    assert_eq!(encode(&value), plain);
}

#[test]
fn every_mixture_of_empty_and_other_fields_is_read_back() {
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Record {
        choice: Result<new::Parking, u8>,
        price: f64,
        hash: [u8; 32],
        nested: Vec<new::Parking>,
        map: BTreeMap<u8, char>,
        pair: (i64, Option<bool>),
    }
    for bits in 0_u8..128 {
        let bit = |nth: u8| bits >> nth & 1;
        let parking = || new::Parking { plate: String::new(), spaces: bit(6) };
        let record = Record {
            choice: if bit(0) == 0 { Ok(parking()) } else { Err(0) },
            price: bit(1).into(),
            hash: [bit(2); 32],
            nested: vec![parking(); bit(3).into()],
            map: (0..bit(4)).map(|key| (key, '\0')).collect(),
            pair: (0, (bit(5) == 1).then_some(false)),
        };
        // The value after it shows that the reader has left the omitted fields.
        let value = (record, 9_u8);
        assert_eq!(decode(&encode(&value)).as_ref(), Ok(&value));
    }
}

#[test]
fn other_bytes_are_refused_with_the_reason() {
    assert_eq!(decode::<u8>(&[]), Err(DecodeError::Empty));
    assert_eq!(decode::<u8>(&[9, 1]), Err(DecodeError::NewerVersion(9)));
    assert!(matches!(decode::<String>(&[1, 200, 1]), Err(DecodeError::Malformed(_))));
    assert!(matches!(decode::<String>(&[1, 1, 0xff]), Err(DecodeError::Malformed(_))));
    let bytes = encode(&new_booking());
    for length in 1..bytes.len() {
        assert!(
            matches!(decode::<new::Booking>(&bytes[..length]), Err(DecodeError::Malformed(_))),
            "{length}"
        );
    }
}

#[test]
fn the_hash_depends_on_where_parts_end() {
    assert_ne!(hash128(&[b"ab", b"c"]), hash128(&[b"a", b"bc"]));
}
