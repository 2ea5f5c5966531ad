//! Gives the open nights and the extras of a reservation the hotel's present taxes. The price is agreed; the tax is the law's.
//!
//! A night is outdated if the taxes on its lines are not those that it would get today. Only such nights are posted again, so a second
//! run changes nothing, and a wrong rate is put right like any other. Nights before the business date are closed, and keep their lines.
//!
//! For example, a night at 109 includes 9 % VAT, which is 9. At 21 % it still costs 109, and includes 18.92. If the VAT is added to a
//! price of 100, the night goes from 109 to 121, unless the total is kept: then the price falls to 90.08.

use std::borrow::Cow;

use contracts::channels::ChannelTouristTax;
use contracts::reservations::{
    BookedPart, Folio, FolioItem, FolioLine, PortalStay, Quote, Reservation, Stay,
};
use domain::pricing::{allocate, round};
use domain::tourist_tax::{self};
use domain::{BookedExtra, Currency, Date, Extra, Hotel, Percent, TaxAmount, TaxDue};

use super::agreed_price::{day_use_charge, prices_for_total, set_total};
use super::change::kept_nights::{Taxes, is_rounding, set_taxes};
use super::external::channel::conversion::with_tourist_tax;
use crate::booking::quotes;
use crate::folio::{self, Posting};

/// The reservation with the hotel's taxes; `None` if it has them. No money moves: staff collects an increase, and refunds a decrease.
pub(super) fn retaxed(before: &Reservation, hotel: &Hotel, posting: Posting) -> Option<Reservation> {
    // A pending change has the former taxes of the nights that it keeps, so it has to end first.
    if !super::is_active(before)
        || before.changes.pending.is_some()
        || before.currency != hotel.currency
        || folio::is_full(before)
    {
        return None;
    }
    let since = before.folio.lines.len();
    let mut after = before.clone();
    if before.terms.is_day_use {
        retax_day_use(&mut after, hotel, posting);
    } else {
        for index in 0..before.parts.len() {
            retax_part(&mut after, index, hotel, posting);
        }
    }
    let of_extra = |booked| retaxed_extra(booked, hotel, posting.today);
    let extras: Vec<_> = before.extras.iter().flat_map(of_extra).collect();
    if extras != before.extras {
        after.extras = before.as_quote().with_extras(extras).extras;
    }
    posting.finish_retaxing(&mut after, since);
    if after.folio.lines.len() == since {
        return None;
    }
    let increase = after.booker_totals().due_for_stay - before.booker_totals().due_for_stay;
    after.folio.left_to_staff = (after.folio.left_to_staff + increase).max(0);
    posting.withhold_overpayment(&mut after, &before.totals_by_payer());
    after.terms.retaxed_at = Some(posting.now);
    Some(after)
}

/// Makes a portal's new `quote` for a stay keep the stay's closed nights, if the hotel's taxes for them have changed since. The other
/// nights get the rest of its total, and of a tourist tax that the portal has stated.
pub(super) fn keep_closed_nights(
    quote: &mut Quote,
    reservation: &Reservation,
    stay: &Stay,
    hotel: &Hotel,
    today: Date,
    has_stated_tax: bool,
) {
    let dates = quote.stay;
    let (closed, others): (Vec<Date>, Vec<Date>) =
        dates.nights().partition(|night| *night < today && stay.night(*night).is_some());
    let Some(part) = reservation.part(stay.part_number).filter(|_| !closed.is_empty()) else { return };
    let booked = reservation.quote_of(part);
    let posted = reservation.folio_of(part);
    // A stated tourist tax is not outdated, although it differs from the hotel's.
    let stated = quote.taxes.iter().find(|tax| has_stated_tax && tax.is_tourist_tax()).cloned();
    let (mut hotel, mut compared) = (Cow::Borrowed(hotel), posted.clone());
    if stated.is_some() {
        hotel = Cow::Owned(with_tourist_tax(hotel.into_owned(), ChannelTouristTax::RemittedByChannel));
        compared.lines.retain(|line| !is_tourist_tax(line));
    }
    let present = for_total(hotel.clone(), &booked, true);
    if !closed.iter().any(|night| is_outdated(&booked, &compared, *night, &present)) {
        return;
    }
    let is_closed = |date: Date| closed.contains(&date);
    let rest = quote.total - gross(&posted, is_closed);
    if others.is_empty() && rest != 0 {
        // Only closed nights can take the new total. They get other prices, at the rates that they had.
        let Taxes([mut taxes, taxes_at_hotel]) = Taxes::posted(&compared, is_closed);
        taxes.extend(stated);
        let former = Hotel { taxes: taxes.iter().filter_map(TaxAmount::rule).collect(), ..Hotel::default() };
        let mut repriced = Quote { taxes, taxes_at_hotel, ..quote.clone() };
        if set_total(&mut repriced, quote.total, &quote.nightly, &former).is_ok() {
            *quote = repriced;
        }
        return;
    }
    let present = for_total(hotel, quote, true);
    for (night, price) in dates.nights().zip(&mut quote.nightly) {
        *price = stay.night(night).filter(|_| night < today).map_or(*price, |own| own.price);
    }
    let closed_tax = gross(&posted, is_closed) - gross(&compared, is_closed);
    let amount = stated.as_ref().map_or(0, |tax| (tax.amount - closed_tax).min(rest).max(0));
    tax_nights(quote, &posted, &others, Some(rest - amount), &present);
    if let Some(tax) = stated.filter(|_| amount > 0) {
        let share = tax.share(others.len() as i64, i64::from(dates.length()));
        TaxAmount { amount, ..share }.add_to(&mut quote.taxes, 1);
        quote.total += amount;
    }
    quote.untouched_nights = closed;
}

/// Records new prices in a portal's version of a room, so that they do not count as changes by the front desk.
pub(super) fn record_portal_prices(base: &mut PortalStay, before: &Quote, after: &Quote) {
    for (night, price) in base.dates.nights().zip(&mut base.prices) {
        let mut prices = before.priced_nights().zip(&after.nightly);
        *price = prices.find(|(old, _)| *old == (night, *price)).map_or(*price, |(_, new)| *new);
    }
}

fn retax_part(reservation: &mut Reservation, index: usize, hotel: &Hotel, posting: Posting) {
    let part = &reservation.parts[index];
    if reservation.has_ended(part) || reservation.stays_of(part).any(Stay::is_shortened) {
        return;
    }
    let booked = reservation.quote_of(part);
    let mut posted = reservation.folio_of(part);
    let is_external = reservation.stays_of(part).any(|stay| stay.is_external);
    let portal = reservation.origin.portal.as_ref().filter(|_| is_external);
    let mut collection = portal.map(|record| record.tourist_tax);
    // A tourist tax that the portal has stated stays as it is.
    let mut stated = Folio::default();
    let is_stated = |base: &PortalStay| {
        base.tourist_tax > 0 && reservation.stays_of(part).any(|stay| stay.number == base.number)
    };
    if portal.is_some_and(|record| record.stays.iter().any(is_stated)) {
        (stated.lines, posted.lines) =
            std::mem::take(&mut posted.lines).into_iter().partition(is_tourist_tax);
        collection = Some(ChannelTouristTax::RemittedByChannel);
    }
    let hotel = &*hotel.after_nights(reservation.origin.nights_before);
    let hotel = match collection {
        None | Some(ChannelTouristTax::AsConfigured) => Cow::Borrowed(hotel),
        Some(collected) => Cow::Owned(with_tourist_tax(hotel.clone(), collected)),
    };
    let hotel = for_total(hotel, &booked, is_external);
    let is_due = |night: &Date| *night >= posting.today && is_outdated(&booked, &posted, *night, &hotel);
    let (outdated, fixed): (Vec<Date>, Vec<Date>) = booked.stay.nights().partition(is_due);
    let Some(&last) = outdated.last() else { return };
    // A line that rounds a tax has the date of the check-out. It is posted again with these nights, so it counts as theirs.
    posted
        .lines
        .iter_mut()
        .filter(|line| line.date == booked.stay.check_out())
        .for_each(|line| line.date = last);
    // Another system has told the guest the total.
    let total =
        (is_external || hotel.absorbs_tax_changes).then(|| gross(&posted, |date| !fixed.contains(&date)));
    let mut quote = booked.clone();
    tax_nights(&mut quote, &posted, &outdated, total, &hotel);
    quote.taxes.extend(stated.taxes(FolioItem::is_in_room_price));
    quote.taxes_at_hotel.extend(stated.taxes(FolioItem::is_tax_at_hotel));
    set_prices(reservation, &booked, &quote);
    let part = BookedPart {
        taxes: quote.taxes,
        taxes_at_hotel: quote.taxes_at_hotel,
        ..reservation.parts[index].clone()
    };
    posting.nights(reservation, &part, &fixed);
    reservation.parts[index] = part;
}

fn is_tourist_tax(line: &FolioLine) -> bool {
    matches!(line.item, FolioItem::Tax { .. }) && line.taxes.iter().any(TaxAmount::is_tourist_tax)
}

/// The hotel without the taxes per person that a total cannot contain. A complimentary stay has none, and those that exceed a portal's
/// total are paid at the hotel.
fn for_total<'a>(mut hotel: Cow<'a, Hotel>, quote: &Quote, is_external: bool) -> Cow<'a, Hotel> {
    let people = quotes::occupancy(quote.stay, quote.guests, &quote.children);
    if quote.total >= tourist_tax::added(&hotel.tourist_taxes, people, quote.currency) {
        return hotel;
    }
    if quote.total == 0 {
        hotel.to_mut().tourist_taxes.retain(|tax| tax.due == TaxDue::AtHotel);
    } else if is_external {
        hotel = Cow::Owned(with_tourist_tax(hotel.into_owned(), ChannelTouristTax::AtHotel));
    }
    hotel
}

/// Whether the taxes that are posted for a night differ from the hotel's by more than rounding. A percentage at another rate is another
/// tax, so its whole base counts as a difference.
fn is_outdated(booked: &Quote, posted: &Folio, night: Date, hotel: &Hotel) -> bool {
    let is_night = |date: Date| date == night;
    let difference = Taxes::posted(posted, is_night).plus(&Taxes::calculated(booked, is_night, hotel), -1);
    let increment = booked.currency.rounding_increment();
    difference.0.iter().flatten().any(|tax| match tax.rate {
        Some(_) => !is_rounding(tax, rounding(booked)),
        None => tax.base != 0 || increment == 1 || tax.amount.abs() > increment,
    })
}

/// The most by which rounding changes a tax on any nights of a quote, in minor units. One night can have the differences of all.
fn rounding(quote: &Quote) -> i64 {
    (quote.nightly.len() + quote.taxes.len() + 1) as i64 * quote.currency.rounding_increment()
}

/// The sum of the nights on some dates, with the taxes that are part of the total.
fn gross(posted: &Folio, dates: impl Fn(Date) -> bool) -> i64 {
    let lines = posted.lines.iter().filter(|line| line.item.is_in_room_price() && dates(line.date));
    lines.map(|line| line.amount).sum()
}

/// Gives some nights of a quote the hotel's taxes, and the others those that are posted. With a `total` for these nights, their prices
/// change so that they add up to it.
fn tax_nights(quote: &mut Quote, posted: &Folio, nights: &[Date], total: Option<i64>, hotel: &Hotel) {
    let dates = quote.stay;
    let is_chosen = |night: Date| nights.contains(&night);
    let mut taxes = Taxes::calculated(quote, is_chosen, hotel)
        .rounded_as(Taxes::posted(posted, is_chosen), rounding(quote));
    let own = quote.priced_nights().filter(|(night, _)| nights.contains(night));
    let prices: Vec<i64> = own.map(|(_, price)| price).collect();
    let in_total = &mut taxes.0[0];
    let added: i64 = in_total.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
    let per_person: i64 = in_total.iter().filter(|tax| tax.rate.is_none()).map(|tax| tax.amount).sum();
    if let Some(total) = total.filter(|total| *total != prices.iter().sum::<i64>() + added)
        && let Some(priced) =
            prices_for_total(quote, (nights, prices.as_slice()), (total - per_person).max(0), hotel)
    {
        for (night, price) in priced.nightly {
            quote.nightly[night.0.abs_diff(dates.check_in().0) as usize] = price;
        }
        in_total.retain(|tax| tax.rate.is_none());
        in_total.splice(0..0, priced.taxes);
    }
    let is_kept =
        |date: Date| (dates.check_in()..dates.check_out()).contains(&date) && !nights.contains(&date);
    set_taxes(quote, taxes.plus(&Taxes::posted(posted, is_kept), 1));
}

/// Divides the new prices of a part's nights among its rooms, in proportion to their former ones.
fn set_prices(reservation: &mut Reservation, before: &Quote, after: &Quote) {
    let is_own = |stay: &Stay| stay.part_number == before.part_number;
    for ((date, price), _) in after.priced_nights().zip(&before.nightly).filter(|(new, old)| new.1 != **old) {
        let stays = reservation.stays.iter_mut().filter(|stay| is_own(stay));
        let nights: Vec<_> =
            stays.flat_map(|stay| &mut stay.nights).filter(|night| night.date == date).collect();
        let weights: Vec<_> = nights.iter().map(|night| night.price).collect();
        let shares = allocate(price, &weights, after.currency.rounding_increment());
        nights.into_iter().zip(shares).for_each(|(night, share)| night.price = share);
    }
    // Each room of a portal is a part.
    let numbers: Vec<_> =
        reservation.stays.iter().filter(|stay| is_own(stay)).map(|stay| stay.number).collect();
    let bases = reservation.origin.portal.iter_mut().flat_map(|record| &mut record.stays);
    bases
        .filter(|base| numbers.contains(&base.number))
        .for_each(|base| record_portal_prices(base, before, after));
}

/// The price of a day use was agreed with its taxes, so it keeps its amount.
fn retax_day_use(reservation: &mut Reservation, hotel: &Hotel, posting: Posting) {
    let mut replaced = Vec::new();
    let open =
        reservation.folio.standing().filter(|(_, line)| line.is_day_price() && line.date >= posting.today);
    for (number, line) in open {
        let Ok(charge) = day_use_charge(&mut reservation.as_quote(), line.amount, hotel) else { continue };
        let is_same = charge.taxes.len() == line.taxes.len()
            && charge.taxes.iter().zip(&line.taxes).all(|(new, old)| new.is_same_tax(old));
        if !is_same {
            let new =
                FolioLine { posted_at: posting.now, taxes: charge.taxes, moved_from: None, ..line.clone() };
            replaced.push((number, new));
        }
    }
    for (number, line) in replaced {
        posting.reverse(&mut reservation.folio, |own, _| own == number);
        reservation.folio.lines.push(line);
    }
}

/// The charges of an extra: as booked until the first open one with an outdated tax, and from then on with the present tax.
fn retaxed_extra(booked: &BookedExtra, hotel: &Hotel, today: Date) -> Vec<BookedExtra> {
    let present = Extra { tax: hotel.tax_of_booked(&booked.extra), ..booked.extra.clone() };
    let tax_on =
        |extra: &Extra, date: Date| extra.tax.as_ref().map(|tax| (tax.kind, tax.included, tax.rate_on(date)));
    let mut open = (booked.from.max(today).0..booked.end().0).map(Date);
    let Some(from) = open.find(|date| tax_on(&present, *date) != tax_on(&booked.extra, *date)) else {
        return vec![booked.clone()];
    };
    let rest =
        BookedExtra { extra: present, from, charges: (booked.end().0 - from.0) as u8, ..booked.clone() };
    let with_price = |mut period: BookedExtra| {
        if hotel.absorbs_tax_changes {
            period.extra.amount = absorbing(&booked.extra, &period, hotel.currency);
        }
        period
    };
    booked.before(from).into_iter().chain(rest.by_rate().map(with_price)).collect()
}

/// The price of one item with which it costs as much with its new tax as before, apart from rounding.
fn absorbing(before: &Extra, after: &BookedExtra, currency: Currency) -> i64 {
    let factor = |extra: &Extra| {
        let added = extra.tax.as_ref().filter(|tax| !tax.included);
        Percent::WHOLE + added.map_or(0, |tax| tax.rate_on(after.from).millionths())
    };
    round(i128::from(before.amount) * factor(before), factor(&after.extra), currency)
}
