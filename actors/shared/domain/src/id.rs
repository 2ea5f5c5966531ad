//! Ids: 128 bits, of which the upper 16 are the hash slot. As text, a prefix and 26 characters in Crockford's base 32.

use protocol::{Slot, Timestamp, codec};
use serde::{Deserialize, Serialize};

/// The text is not an id of the requested type.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("not an id that begins with `{0}`")]
pub struct IdError(pub &'static str);

const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

fn write(f: &mut std::fmt::Formatter<'_>, prefix: &str, value: u128) -> std::fmt::Result {
    let mut digits = [0; 26];
    for (place, digit) in digits.iter_mut().rev().enumerate() {
        *digit = ALPHABET[(value >> (place * 5)) as usize & 31];
    }
    f.write_str(prefix)?;
    f.write_str(std::str::from_utf8(&digits).map_err(|_| std::fmt::Error)?)
}

fn read(prefix: &'static str, text: &str) -> Result<u128, IdError> {
    let digits = text.strip_prefix(prefix).filter(|digits| digits.len() == 26).ok_or(IdError(prefix))?;
    digits.bytes().try_fold(0u128, |value, byte| {
        let digit = ALPHABET.iter().position(|&letter| letter == byte).ok_or(IdError(prefix))?;
        if value >> 123 != 0 { Err(IdError(prefix)) } else { Ok(value << 5 | digit as u128) }
    })
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident $prefix:literal;)*) => {$(
        $(#[$doc])*
        #[derive(
            Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, storekey::Encode, storekey::Decode,
        )]
        pub struct $name(pub u128);

        impl $name {
            /// The prefix of the text form.
            pub const PREFIX: &'static str = $prefix;

            /// The slot by which messages are routed.
            pub const fn slot(self) -> Slot {
                Slot::of(self.0)
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                write(f, $prefix, self.0)
            }
        }

        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                std::fmt::Display::fmt(self, f)
            }
        }

        impl std::str::FromStr for $name {
            type Err = IdError;
            fn from_str(text: &str) -> Result<Self, IdError> {
                read($prefix, text).map(Self)
            }
        }

        protocol::without_text!($name);

        input::text_form!(
            $name,
            Self,
            input::Shape::line(1, 64),
            input::Code::new("not-an-id").with("prefix", $prefix),
            Self(0),
            |text| text.parse().ok()
        );
    )*};
}

ids! {
    /// A hotel.
    HotelId "htl_";
    /// A room type of a hotel.
    RoomTypeId "rmt_";
    /// A rate plan of a room type.
    RatePlanId "rpl_";
    /// A reservation.
    ReservationId "rsv_";
    /// A payment.
    PaymentId "pay_";
    /// A refund.
    RefundId "ref_";
    /// A user's account.
    UserId "usr_";
    /// An event of the feed. Ids grow with time, so an id is also a position.
    EventId "evt_";
    /// A webhook endpoint.
    EndpointId "whe_";
    /// A review of a stay.
    ReviewId "rev_";
    /// A photo of a hotel.
    PhotoId "pho_";
    /// An entry of the security log. Ids grow with time, like those of events.
    SecurityEntryId "log_";
    /// An extra or an article of a hotel.
    ExtraId "ext_";
    /// A numbered room of a hotel.
    RoomId "rom_";
    /// An invoice, or the credit note that cancels one.
    InvoiceId "inv_";
    /// A portal's calendar feed of a room.
    FeedId "fed_";
    /// A guest's record at a hotel. Contains the hotel's slot.
    GuestId "gue_";
    /// A firm, travel agent or tour operator that a hotel bills. Contains the hotel's slot.
    CompanyId "com_";
    /// Rooms that are set aside for a group. Contains the hotel's slot.
    BlockId "blk_";
    /// A portal's message about a booking.
    ChannelMessageId "msg_";
    /// A visitor's request for rooms. Contains the hotel's slot.
    EnquiryId "enq_";
}

/// A stay, as the API names it: `sty_`, the digits of its reservation's id, `_` and its number. Records store only the number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct StayId {
    pub reservation: ReservationId,
    /// From 1, within the reservation.
    pub number: u16,
}

impl StayId {
    /// The prefix of the text form.
    pub const PREFIX: &'static str = "sty_";

    pub const fn new(reservation: ReservationId, number: u16) -> Self {
        Self { reservation, number }
    }
}

impl std::fmt::Display for StayId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write(f, Self::PREFIX, self.reservation.0)?;
        write!(f, "_{}", self.number)
    }
}

impl std::str::FromStr for StayId {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let (reservation, number) = text.rsplit_once('_').ok_or(IdError(Self::PREFIX))?;
        let reservation = ReservationId(read(Self::PREFIX, reservation)?);
        // One stay has one id, so `01` and `+1` are refused.
        let number = number.parse().ok().filter(|parsed: &u16| parsed.to_string() == number);
        Ok(Self { reservation, number: number.ok_or(IdError(Self::PREFIX))? })
    }
}

input::text_form!(
    StayId,
    Self,
    input::Shape::line(1, 64),
    input::Code::new("not-an-id").with("prefix", Self::PREFIX),
    Self::new(ReservationId(0), 0),
    |text| text.parse().ok()
);

const SLOT_BITS: u128 = 0xffff << 112;

impl EventId {
    /// Before all events.
    pub const START: Self = Self(0);

    /// The first id of a millisecond. The slot is 0, because all events are in one group.
    pub const fn first_at(at: Timestamp) -> Self {
        Self((at.millis() as u128 & 0xffff_ffff_ffff) << 64)
    }

    /// When the event was appended to the feed.
    pub const fn time(self) -> Timestamp {
        Timestamp((self.0 >> 64 & 0xffff_ffff_ffff) as i64)
    }
}

impl HotelId {
    /// The id of the hotel with this reference. Each import derives the same id.
    pub fn of_reference(reference: &str) -> Self {
        let hash = codec::hash128(&[b"hotel", reference.as_bytes()]);
        let slot = u128::from(Slot::of(hash).number()) << 112;
        Self(hash & !SLOT_BITS | slot)
    }
}

impl PhotoId {
    /// The id of a photo that a hotel uploads. The same file has the same id, so that a repeated upload adds nothing.
    pub fn of_file(hotel: HotelId, file: &[u8]) -> Self {
        Self(derived(b"photo", hotel.0, file))
    }
}

impl ExtraId {
    /// The id of a hotel's extra or article, from its name at creation.
    pub fn of_name(hotel: HotelId, name: &str) -> Self {
        Self(derived(b"extra", hotel.0, name.as_bytes()))
    }
}

impl RoomTypeId {
    /// The id of a hotel's room type without a reference, from its name at creation.
    pub fn of_name(hotel: HotelId, name: &str) -> Self {
        Self(derived(b"room type", hotel.0, name.as_bytes()))
    }

    /// The id of a hotel's room type, from its reference at creation.
    pub fn of_reference(hotel: HotelId, reference: &str) -> Self {
        Self(derived(b"room type by reference", hotel.0, reference.as_bytes()))
    }

    /// Another id, for a room type whose id is in use under an earlier name or reference.
    pub fn another(self) -> Self {
        Self(within(self.0, codec::hash128(&[b"another room type", &self.0.to_be_bytes()])))
    }
}

impl RatePlanId {
    /// The id of a room type's rate plan without a reference, from its name at creation.
    pub fn of_name(room_type: RoomTypeId, name: &str) -> Self {
        Self(derived(b"rate plan", room_type.0, name.as_bytes()))
    }

    /// The id of a room type's rate plan, from its reference at creation.
    pub fn of_reference(room_type: RoomTypeId, reference: &str) -> Self {
        Self(derived(b"rate plan by reference", room_type.0, reference.as_bytes()))
    }

    /// Another id, for a rate plan whose id is in use under an earlier name or reference.
    pub fn another(self) -> Self {
        Self(within(self.0, codec::hash128(&[b"another rate plan", &self.0.to_be_bytes()])))
    }
}

/// The id of an object of this kind with this name, in the slot of its owner.
fn derived(kind: &[u8], owner: u128, name: &[u8]) -> u128 {
    within(owner, codec::hash128(&[kind, &owner.to_be_bytes(), name]))
}

/// A hash with the slot of `owner`.
const fn within(owner: u128, hash: u128) -> u128 {
    hash & !SLOT_BITS | owner & SLOT_BITS
}

impl ReviewId {
    /// The id of the review of a stay. It does not reveal the id of the reservation.
    pub fn of_stay(reservation: ReservationId) -> Self {
        Self(codec::hash128(&[b"review", &reservation.0.to_be_bytes()]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_parsed_and_other_texts_are_refused() {
        for value in [0, 1, u128::MAX, 0x1234 << 112 | 99] {
            let id = ReservationId(value);
            assert_eq!(id.to_string().parse(), Ok(id));
        }
        let good = ReservationId(7).to_string();
        for bad in [
            "",
            "rsv_",
            "rsv_7",
            &good.replace("rsv_", "pay_"),
            &good.to_uppercase(),
            &format!("{good}0"),
            "rsv_zzzzzzzzzzzzzzzzzzzzzzzzzz",
        ] {
            assert_eq!(bad.parse::<ReservationId>(), Err(IdError("rsv_")), "{bad}");
        }
    }

    #[test]
    fn room_types_and_rate_plans_have_the_slot_of_their_hotel() {
        let hotel = HotelId::of_reference("grand");
        assert_eq!(hotel, HotelId::of_reference("grand"));
        assert_ne!(hotel, HotelId::of_reference("grand "));
        let room = RoomTypeId::of_name(hotel, "Double");
        assert_eq!(room.slot(), hotel.slot());
        let plan = RatePlanId::of_name(room, "Flexible");
        assert_eq!(plan.slot(), hotel.slot());
        // References and names are different namespaces.
        let others = [RoomTypeId::of_reference(hotel, "Double"), room.another(), room.another().another()];
        for (index, other) in others.into_iter().enumerate() {
            assert_eq!(other.slot(), hotel.slot());
            assert!(other != room && !others[..index].contains(&other));
        }
        let others = [RatePlanId::of_reference(room, "Flexible"), plan.another()];
        assert!(others.iter().all(|other| other.slot() == hotel.slot() && *other != plan));
    }
}
