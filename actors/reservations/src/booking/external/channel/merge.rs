//! Three-way merge of a portal's message with the front desk's changes. The base is the booking as the portal
//! last sent it. A value changes only if the portal's new value differs from the base. If the front desk has
//! changed it to a third value, the two clash, and staff choose one.
//!
//! For example, the base has 2 adults and the front desk has entered 3. A message with 2 adults leaves the 3,
//! a message with 3 agrees, and a message with 4 clashes.

use contracts::channels::{Clash, GuestField, Problem, Side, StaySummary};
use contracts::privacy::ERASED_NAME;
use contracts::reservations::{
    InvalidField, Night, PortalRecord, PortalStay, Quote, Reservation, Status, Stay, StayState,
};
use domain::pricing::allocate;
use domain::{Date, Money};

use super::conversion::{IncomingStay, Price};
use super::{Revision, base};

/// The changes to the rooms of a reservation.
#[derive(Default)]
pub(super) struct Plan {
    /// The new base.
    pub base: Vec<PortalStay>,
    /// The rooms that are new or change, by their index in `base`.
    pub quotes: Vec<(usize, Quote)>,
    /// New guest names, by their index in `base`.
    pub names: Vec<(usize, String)>,
    /// The numbers of the stays that are cancelled.
    pub cancelled: Vec<u16>,
    pub is_too_late: bool,
}

impl Revision<'_> {
    pub(super) fn merge_texts(&mut self, reservation: &mut Reservation, record: &mut PortalRecord) {
        let booking = &self.request.booking;
        let side = self.request.decisions.side;
        let fields = [
            (GuestField::Name, Some(&booking.guest.name)),
            (GuestField::Email, booking.guest.email.as_ref()),
            (GuestField::Phone, booking.guest.phone.as_ref()),
            (GuestField::Country, booking.country.as_ref()),
            (GuestField::Requests, booking.requests.as_ref()),
        ];
        let mut texts = base::texts(reservation);
        record.texts.resize(texts.len(), String::new());
        for (((field, portal), desk), base) in fields.into_iter().zip(&mut texts).zip(&mut record.texts) {
            // Portals and the inbox remove a guest's details after a while, so an empty value changes nothing.
            let is_given = |text: &str| !text.is_empty() && text != ERASED_NAME;
            let Some(portal) = portal.filter(|portal| is_given(portal) && **portal != *base) else {
                continue;
            };
            if *desk == *base || *desk == *portal || side == Some(Side::Portal) {
                desk.clone_from(portal);
            } else if side.is_none() {
                let clash = Clash::Text { field, desk: desk.clone(), portal: portal.clone() };
                self.report(Problem::Clash(clash));
                continue;
            }
            base.clone_from(portal);
        }
        let [name, optional @ ..] = texts;
        let booker = &mut reservation.booker;
        booker.guest.name = name;
        [booker.guest.email, booker.guest.phone, booker.details.country, booker.requests] =
            optional.map(|text| (!text.is_empty()).then_some(text));
    }

    pub(super) fn plan(
        &mut self,
        reservation: &Reservation,
        record: &PortalRecord,
        wanted: Vec<IncomingStay>,
    ) -> Result<Plan, InvalidField> {
        let mut plan = Plan::default();
        let is_cancellation = wanted.is_empty();
        let mut stays = record.stays.iter().filter_map(|base| present(reservation, base));
        // Once any stay has begun, no room is cancelled, so there is nothing for staff to decide.
        if is_cancellation && stays.any(|stay| stay.state != StayState::Expected) {
            return Ok(Plan { base: record.stays.clone(), is_too_late: true, ..plan });
        }
        let mut dropped: Vec<_> = record.stays.iter().collect();
        for (base, wanted) in pair(&mut dropped, &wanted).into_iter().zip(wanted) {
            if wanted.is_mapped {
                self.plan_room(&mut plan, reservation, record, base, wanted)?;
            } else {
                plan.base.extend(base.cloned());
            }
        }
        for base in dropped {
            let Some(stay) = present(reservation, base) else { continue };
            let desk = base::stay(reservation, stay);
            // The portal cannot cancel nights that the desk has sold.
            let has_own_nights = desk.dates.nights().any(|night| on(base, night).is_none());
            let side = if stay.state != StayState::Expected {
                plan.is_too_late = true;
                None
            } else if !self.request.booking.doubts.is_empty() {
                None
            } else if has_own_nights {
                self.clash(Some(&desk), None)
            } else {
                Some(Side::Portal)
            };
            match side {
                Some(Side::Portal) => plan.cancelled.push(stay.number),
                Some(Side::Desk) => {}
                None => plan.base.push(base.clone()),
            }
        }
        // A cancellation has one fee, so it is applied whole or not at all.
        if is_cancellation && !plan.base.is_empty() {
            (plan.base, plan.cancelled) = (record.stays.clone(), Vec::new());
        }
        Ok(plan)
    }

    fn plan_room(
        &mut self,
        plan: &mut Plan,
        reservation: &Reservation,
        record: &PortalRecord,
        base: Option<&PortalStay>,
        mut wanted: IncomingStay,
    ) -> Result<(), InvalidField> {
        let status = reservation.status();
        let index = plan.base.len();
        let stay = base.and_then(|base| present(reservation, base));
        let desk = stay.map(|stay| base::stay(reservation, stay));
        if let Some(base) = base {
            self.complete(&mut wanted, base);
        }
        let IncomingStay { stay: mut portal, guest_name, .. } = wanted;
        let has_ended = matches!(status, Status::CheckedOut | Status::NoShow)
            || stay.is_some_and(|stay| stay.state.has_ended());
        let takes_name =
            base.zip(desk.as_ref()).is_none_or(|(base, desk)| base.name_check == desk.name_check);
        let name = guest_name.filter(|_| takes_name && !has_ended).map(|name| (index, name));
        let is_retaxed =
            record.tourist_tax != self.request.booking.tourist_tax && stay.is_some() && !has_ended;
        let is_reinstated = status == Status::Cancelled && self.request.decisions.side == Some(Side::Portal);
        if let Some(base) = base.filter(|base| is_same(base, &portal) && !is_retaxed && !is_reinstated) {
            plan.base.push(PortalStay { prices: base.prices.clone(), ..portal });
            plan.names.extend(name);
            return Ok(());
        }
        if has_ended {
            plan.is_too_late = true;
            plan.base.extend(base.cloned());
            return Ok(());
        }
        self.price(&mut portal)?;
        let (mut merged, clashes) = match (base, stay.zip(desk.as_ref())) {
            (Some(base), Some((stay, desk))) => {
                let (merged, clashes) = merge(base, desk, &portal);
                let clashes = clashes || undoes_record(stay, &merged);
                (merged, clashes)
            }
            // The desk has cancelled this room, or all of them.
            _ => {
                (portal.clone(), base.is_some() || (status == Status::Cancelled && !record.stays.is_empty()))
            }
        };
        match if clashes { self.clash(desk.as_ref(), Some(&merged)) } else { Some(Side::Portal) } {
            Some(Side::Portal) => {
                plan.quotes.push((index, self.price(&mut merged)?));
                plan.names.extend(name);
                // After a merge with the front desk's nights, the portal's nights may be rounded differently.
                for ((night, gross), price) in
                    portal.dates.nights().zip(&portal.gross).zip(&mut portal.prices)
                {
                    *price =
                        on(&merged, night).filter(|(own, _)| own == gross).map_or(*price, |(_, net)| net);
                }
                plan.base.push(portal);
            }
            Some(Side::Desk) => plan.base.push(portal),
            None => {
                let is_taken = |date: Date| {
                    stay.and_then(|stay| stay.night(date))
                        .is_some_and(|night| night.room_type == merged.room_type)
                };
                let further = merged.dates.nights().filter(|night| !is_taken(*night));
                self.claims.push(further.map(|night| (merged.room_type, night)).collect());
                plan.base.extend(base.cloned());
            }
        }
        Ok(())
    }

    /// Fills in the values that a message omits from the base.
    fn complete(&self, wanted: &mut IncomingStay, base: &PortalStay) {
        let stay = &mut wanted.stay;
        stay.number = base.number;
        let mut room_types = self.recorder.hotel.room_types.iter();
        if !wanted.has_plan
            && room_types.any(|own| own.id == stay.room_type && own.rate_plan(base.rate_plan).is_some())
        {
            stay.rate_plan = base.rate_plan;
        }
        let is_as_before = (stay.dates, total(stay)) == (base.dates, total(base));
        if wanted.price == Price::Unknown || (wanted.price == Price::Total && is_as_before) {
            stay.gross =
                stay.dates.nights().map(|night| on(base, night).map_or(0, |(gross, _)| gross)).collect();
        }
        if wanted.price == Price::Unknown {
            stay.tourist_tax = base.tourist_tax;
        }
        // A message with doubts does not lower the price, even if it drops nights.
        if !self.request.booking.doubts.is_empty() && total(stay) != total(base) {
            let increment = self.recorder.hotel.currency.rounding_increment();
            stay.gross = allocate(total(base), &vec![1; stay.gross.len()], increment);
        }
    }

    /// The side that staff have chosen. If they have not chosen yet, reports the clash.
    fn clash(&mut self, desk: Option<&PortalStay>, portal: Option<&PortalStay>) -> Option<Side> {
        let side = self.request.decisions.side;
        let currency = self.recorder.hotel.currency;
        let summary = |stay: &PortalStay| StaySummary {
            room_type: stay.room_type,
            dates: stay.dates,
            guests: stay.adults.saturating_add(stay.children.len() as u32),
            total: Money::new(total(stay), currency),
        };
        if side.is_none() {
            self.report(Problem::Clash(Clash::Stay { desk: desk.map(summary), portal: portal.map(summary) }));
        }
        side
    }
}

/// Pairs each room of the message with its base, and removes that from `bases`. Rooms without keys can come
/// in any order, so the most similar ones are paired first.
fn pair<'a>(bases: &mut Vec<&'a PortalStay>, wanted: &[IncomingStay]) -> Vec<Option<&'a PortalStay>> {
    let mut paired = vec![None; wanted.len()];
    let distance = |base: &PortalStay, stay: &PortalStay| match (&base.key, &stay.key) {
        (Some(one), Some(other)) => (one == other).then_some([false; 6]),
        _ => Some([
            true,
            base.room_type != stay.room_type,
            base.dates != stay.dates,
            base.name_check != stay.name_check,
            (base.adults, &base.children) != (stay.adults, &stay.children),
            total(base) != total(stay),
        ]),
    };
    loop {
        let mut pairs = Vec::new();
        for (index, one) in wanted.iter().enumerate().filter(|(index, _)| Option::is_none(&paired[*index])) {
            let rank = |(nth, base): (usize, &&PortalStay)| Some((distance(base, &one.stay)?, index, nth));
            pairs.extend(bases.iter().enumerate().filter_map(rank));
        }
        let Some((_, index, nth)) = pairs.into_iter().min() else { return paired };
        paired[index] = Some(bases.remove(nth));
    }
}

/// Merges both sides' changes to a room, and returns whether they clash. Clashing fields get the portal's
/// value.
fn merge(base: &PortalStay, desk: &PortalStay, portal: &PortalStay) -> (PortalStay, bool) {
    let mut clashes = false;
    let mut pick = |are_equal: fn(&PortalStay, &PortalStay) -> bool| {
        clashes |= !are_equal(portal, base) && !are_equal(desk, base) && !are_equal(desk, portal);
        if are_equal(portal, base) { desk } else { portal }
    };
    let dates = pick(|one, other| one.dates == other.dates).dates;
    let room = pick(|one, other| (one.room_type, one.rate_plan) == (other.room_type, other.rate_plan));
    let party = pick(|one, other| (one.adults, &one.children) == (other.adults, &other.children));
    let price = |night| match [base, desk, portal].map(|side| on(side, night)) {
        [Some((before, quoted)), Some((own, net)), Some((new, _))] if net != quoted => {
            clashes |= new != before && new != own;
            if new == before { own } else { new }
        }
        [_, own, new] => new.or(own).map_or(0, |(gross, _)| gross),
    };
    let gross = dates.nights().map(price).collect();
    let children = party.children.clone();
    let tourist_tax = portal.tourist_tax;
    (PortalStay { dates, gross, tourist_tax, adults: party.adults, children, ..room.clone() }, clashes)
}

/// Whether a change would undo a check-in, or a mid-stay move to another room type.
fn undoes_record(stay: &Stay, merged: &PortalStay) -> bool {
    let room_type = stay.last_night().room_type;
    stay.nights.iter().any(|night: &Night| night.room_type != room_type)
        || (stay.state == StayState::InHouse
            && (stay.check_in(), room_type) != (merged.dates.check_in(), merged.room_type))
}

/// The stay that corresponds to a base, unless the front desk has cancelled it.
fn present<'a>(reservation: &'a Reservation, base: &PortalStay) -> Option<&'a Stay> {
    reservation.stay(base.number).filter(|_| reservation.status() != Status::Cancelled)
}

/// A night's gross price and its quoted price.
fn on(stay: &PortalStay, night: Date) -> Option<(i64, i64)> {
    let index = usize::try_from(night.0.checked_sub(stay.dates.check_in().0)?).ok()?;
    Some((*stay.gross.get(index)?, *stay.prices.get(index)?))
}

fn total(stay: &PortalStay) -> i64 {
    stay.gross.iter().sum()
}

fn is_same(one: &PortalStay, other: &PortalStay) -> bool {
    (one.room_type, one.rate_plan, one.dates, one.adults, &one.children, &one.gross)
        == (other.room_type, other.rate_plan, other.dates, other.adults, &other.children, &other.gross)
        && one.tourist_tax == other.tourist_tax
}
