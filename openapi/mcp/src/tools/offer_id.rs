//! Short names of offers. The REST API seals an offer into a text of several hundred characters, which assistants copy
//! incorrectly. The short name describes the offer instead, and the room is reserved with a fresh offer of the same price.

use std::fmt;
use std::str::FromStr;

use serde::Deserialize;

/// `HOTEL.ROOM_TYPE.RATE_PLAN.CHECK_IN.CHECK_OUT.GUESTS.ROOMS`, and if any of them is not empty, `.CHILDREN.PROMO_CODE.EXTRAS`
///
/// A combination of different rooms has its [`parts`] after `RATE_PLAN`, which is only that of its first room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct OfferId {
    pub hotel_id: String,
    pub room_type_id: String,
    pub rate_plan_id: String,
    /// Empty for equal rooms.
    pub parts: String,
    pub check_in: String,
    pub check_out: String,
    pub guests: u16,
    pub rooms: u16,
    pub options: Options,
}

/// Equal rooms in a combination.
#[derive(Deserialize)]
pub(super) struct Part {
    rate_plan_id: String,
    rooms: u16,
}

/// `+ROOMSxRATE_PLAN` for each part.
pub(super) fn parts(parts: &[Part]) -> String {
    let each: Vec<_> = parts.iter().map(|part| format!("+{}x{}", part.rooms, part.rate_plan_id)).collect();
    each.concat()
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
        let Self { hotel_id, room_type_id, rate_plan_id, parts, check_in, check_out, guests, rooms, options } =
            self;
        write!(f, "{hotel_id}.{room_type_id}.{rate_plan_id}{parts}.{check_in}.{check_out}.{guests}.{rooms}")?;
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
        let (rate_plan_id, parts) =
            rate_plan_id.split_at(rate_plan_id.find('+').unwrap_or(rate_plan_id.len()));
        Ok(Self {
            hotel_id: hotel_id.to_owned(),
            room_type_id: room_type_id.to_owned(),
            rate_plan_id: rate_plan_id.to_owned(),
            parts: parts.to_owned(),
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
    fn offers_with_the_same_first_room_have_different_ids() {
        let equal: OfferId = "htl_1.rmt_2.rpl_3.2027-06-01.2027-06-03.3.2".parse().unwrap();
        let with = |second: &str| {
            let both = ["rpl_3", second].map(|plan| Part { rate_plan_id: plan.to_owned(), rooms: 1 });
            OfferId { parts: parts(&both), ..equal.clone() }
        };
        let ids = [equal.clone(), with("rpl_4"), with("rpl_5")];
        assert_eq!(ids.iter().map(OfferId::to_string).collect::<std::collections::BTreeSet<_>>().len(), 3);
        for id in ids {
            assert_eq!(id.to_string().parse(), Ok(id));
        }
    }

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
