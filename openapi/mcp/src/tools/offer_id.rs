//! Short names of offers. The REST API seals an offer into a text of several hundred characters, which assistants copy
//! incorrectly. The short name describes the offer instead, and the room is reserved with a fresh offer of the same price.

use std::fmt;
use std::str::FromStr;

/// `HOTEL.ROOM_TYPE.RATE_PLAN.CHECK_IN.CHECK_OUT.GUESTS.ROOMS`, and if any of them is not empty, `.CHILDREN.PROMO_CODE.EXTRAS`
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct OfferId {
    pub hotel_id: String,
    pub room_type_id: String,
    pub rate_plan_id: String,
    pub check_in: String,
    pub check_out: String,
    pub guests: u16,
    pub rooms: u16,
    pub options: Options,
}

/// The optional parameters of `listOffers`, as they are sent; empty if they are omitted.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Options {
    pub children: String,
    pub promo_code: String,
    pub extras: String,
}

impl fmt::Display for OfferId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { hotel_id, room_type_id, rate_plan_id, check_in, check_out, guests, rooms, options } = self;
        write!(f, "{hotel_id}.{room_type_id}.{rate_plan_id}.{check_in}.{check_out}.{guests}.{rooms}")?;
        let Options { children, promo_code, extras } = options;
        if *options == Options::default() { Ok(()) } else { write!(f, ".{children}.{promo_code}.{extras}") }
    }
}

impl FromStr for OfferId {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let parts: Vec<&str> = text.trim().split('.').collect();
        let [hotel_id, room_type_id, rate_plan_id, check_in, check_out, guests, rooms, ref rest @ ..] =
            parts[..]
        else {
            return Err(());
        };
        let options = match *rest {
            [] => Options::default(),
            [children, promo_code, extras] => {
                Options { children: children.into(), promo_code: promo_code.into(), extras: extras.into() }
            }
            _ => return Err(()),
        };
        Ok(Self {
            hotel_id: hotel_id.to_owned(),
            room_type_id: room_type_id.to_owned(),
            rate_plan_id: rate_plan_id.to_owned(),
            check_in: check_in.to_owned(),
            check_out: check_out.to_owned(),
            guests: guests.parse().map_err(drop)?,
            rooms: rooms.parse().map_err(drop)?,
            options,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_is_read_as_it_was_written() {
        let text = "htl_1.rmt_2.rpl_3.2027-06-01.2027-06-03.2.1";
        let id: OfferId = text.parse().unwrap();
        assert_eq!((id.rate_plan_id.as_str(), id.guests, id.rooms), ("rpl_3", 2, 1));
        assert_eq!(id.to_string(), text);
        let text = format!("{text}.1,14..ext_4:2");
        let id: OfferId = text.parse().unwrap();
        assert_eq!((id.options.children.as_str(), id.to_string()), ("1,14", text));
        for wrong in ["", "htl_1", "htl_1.rmt_2.rpl_3.2027-06-01.2027-06-03.two.1", "v4.local.AAAA"] {
            assert_eq!(wrong.parse::<OfferId>(), Err(()), "{wrong}");
        }
    }
}
