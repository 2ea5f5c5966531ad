//! The extras of a quote: how guests choose them, and how they follow a change of the stay.

use domain::party::persons;
use domain::{BookedExtra, Date, Extra, ExtraId, ExtraUnit, TaxAmount};
use input::{Input, Int};
use serde::{Deserialize, Serialize};

use super::compulsory::in_order;
use super::{InvalidField, Quote};

/// An extra to book.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct ExtraChoice {
    /// One of the hotel's `extras`. A compulsory one is ignored.
    #[input(name = "extra_id")]
    pub extra: ExtraId,
    /// The number of items or persons; 0 is none. By default one item, or all guests aged 2 and over.
    #[input(Option<Int<0, 1_000>>)]
    pub quantity: Option<u32>,
}

impl Quote {
    /// Replaces the extras in a quote for a new reservation, and updates the total. `price_list` is the
    /// hotel's list of extras. Compulsory charges are kept, and choosing one has no effect.
    ///
    /// # Errors
    /// If an extra is unknown or chosen twice, or its quantity is too large. The quote is then unchanged.
    pub fn choose_extras(
        &mut self,
        price_list: &[Extra],
        chosen: &[ExtraChoice],
    ) -> Result<(), InvalidField> {
        let wanted = self.resolve(price_list, chosen, &[])?;
        let compulsory = self.extras_where(&BookedExtra::is_compulsory);
        self.set_extras(&[], wanted);
        self.add_extras(compulsory);
        Ok(())
    }

    /// Sets the extras of an offer for a change: the `chosen` ones, or else those of the `booked` stay.
    ///
    /// Items already booked keep their price on their nights, and charges for past nights are kept.
    /// Additional items and nights have the current price. For example, if two breakfasts a night were booked
    /// at 10 and now cost 12, a third costs 12, and so do all breakfasts on an added night.
    ///
    /// The offer already has the extras that are tied to its stays. They are kept
    /// unless a different quantity is chosen, which replaces them for the whole booking.
    ///
    /// # Errors
    /// See [`Self::choose_extras`].
    pub fn change_extras(
        &mut self,
        booked: &Self,
        price_list: &[Extra],
        chosen: Option<&[ExtraChoice]>,
    ) -> Result<(), InvalidField> {
        let all = booked.current_extras();
        let chosen = chosen.map(|chosen| self.resolve(price_list, chosen, &all)).transpose()?;
        let is_replaced = |id: ExtraId| {
            chosen.as_ref().is_some_and(|chosen| {
                chosen.iter().find(|(extra, _)| extra.id == id).map_or(0, |one| one.1)
                    != quantity_of(&all, id)
            })
        };
        let is_kept =
            |one: &BookedExtra| one.is_compulsory() || (one.is_of_stays() && !is_replaced(one.extra.id));
        let of_stays = self.extras_where(&is_kept);
        let were_of_stays = booked.extras_where(&is_kept);
        let booked = &booked.clone().with_extras(booked.extras_where(&|one| !is_kept(one)));
        let current = booked.current_extras();
        let wanted = match chosen {
            Some(mut chosen) => {
                for (extra, quantity) in &mut chosen {
                    if were_of_stays.iter().any(|one| !one.is_compulsory() && one.extra.id == extra.id) {
                        *quantity = quantity_of(&current, extra.id);
                    }
                }
                chosen
            }
            None => {
                let fit_to_party = |(extra, quantity): (&Extra, u32)| {
                    let quantity = match extra.per.is_per_person() {
                        true if quantity == booked.persons() => {
                            self.persons().min(extra.most_for(self.guests))
                        }
                        true => quantity.min(self.guests),
                        false => quantity,
                    };
                    (current_terms(price_list, extra).unwrap_or(extra).clone(), quantity)
                };
                current.into_iter().map(fit_to_party).collect()
            }
        };
        self.set_extras(&booked.extras, wanted);
        if !booked.combined.is_empty() {
            self.keep_shorter_extras(booked);
        }
        self.add_extras(of_stays);
        Ok(())
    }

    fn extras_where(&self, wanted: &dyn Fn(&BookedExtra) -> bool) -> Vec<BookedExtra> {
        self.extras.iter().filter(|one| wanted(one)).cloned().collect()
    }

    fn add_extras(&mut self, more: Vec<BookedExtra>) {
        let extras = self.extras.iter().cloned().chain(more).collect();
        self.replace_extras(extras);
    }

    /// Keeps the nightly extras of rooms that leave before the others. These end early, so they are not among
    /// the booking's [current](Self::current_extras) extras. Choosing the same extra for all nights replaces
    /// them.
    fn keep_shorter_extras(&mut self, booked: &Self) {
        let current = [booked.current_extras(), self.current_extras()].concat();
        let is_shorter = |one: &BookedExtra| current.iter().all(|(extra, _)| extra.id != one.extra.id);
        let kept = booked.extras.iter().filter(|one| is_shorter(one) && one.from >= self.stay.check_in());
        let kept = kept.filter_map(|one| one.before(self.stay.check_out()));
        let extras = self.extras.iter().filter(|one| !is_shorter(one)).cloned().chain(kept).collect();
        self.replace_extras(extras);
    }

    /// The chosen extras that the guests have until check-out, each once with its quantity.
    pub fn current_extras(&self) -> Vec<(&Extra, u32)> {
        let lasts = |one: &&BookedExtra| !one.extra.per.is_nightly() || one.end() == self.stay.check_out();
        let mut current: Vec<(&Extra, u32)> = Vec::new();
        let chosen = || self.extras.iter().filter(|one| !one.is_compulsory());
        for one in chosen().filter(lasts) {
            match current.iter_mut().find(|(extra, _)| extra.id == one.extra.id) {
                Some((_, quantity)) => *quantity += one.quantity,
                None => current.push((&one.extra, one.quantity)),
            }
        }
        for (extra, quantity) in current.iter_mut().filter(|(extra, _)| extra.per == ExtraUnit::PersonNight) {
            let own = || chosen().filter(|one| one.extra.id == extra.id);
            let on = |night| {
                own()
                    .filter(|one| (one.from..one.end()).contains(&night))
                    .map(|one| one.quantity)
                    .sum::<u32>()
            };
            // Rooms with different dates have fewer people on some nights.
            if self.stay.nights().all(|night| on(night) == self.party_on(night).1) {
                *quantity = self.persons();
            }
        }
        current
    }

    /// The number of guests on a night: in total, and excluding infants.
    fn party_on(&self, night: Date) -> (u32, u32) {
        let parts =
            self.parts().iter().filter(|part| (part.stay.check_in()..part.stay.check_out()).contains(&night));
        parts.fold((0, 0), |(guests, persons), part| (guests + part.guests, persons + part.persons()))
    }

    /// The charges of its extras before a date.
    pub fn extras_before(&self, date: Date) -> Vec<BookedExtra> {
        in_order(self.extras.iter().filter_map(|one| one.before(date)).collect())
    }

    /// The price of its extras with their taxes, in minor units.
    pub fn extras_total(&self) -> i64 {
        self.extras.iter().map(|one| one.total(self.currency)).fold(0, i64::saturating_add)
    }

    /// The taxes of its nights and its extras, added up by tax and rate.
    pub fn all_taxes(&self) -> Vec<TaxAmount> {
        let mut taxes = self.taxes.clone();
        self.extras.iter().filter_map(|one| one.tax(self.currency)).for_each(|tax| tax.add_to(&mut taxes, 1));
        taxes
    }

    /// The number of guests who are not infants.
    pub fn persons(&self) -> u32 {
        persons(self.guests, &self.children)
    }

    /// Looks up the terms and quantity of each choice. Extras already `booked` can be kept even if the price
    /// list has changed.
    fn resolve(
        &self,
        price_list: &[Extra],
        chosen: &[ExtraChoice],
        booked: &[(&Extra, u32)],
    ) -> Result<Vec<(Extra, u32)>, InvalidField> {
        let mut wanted: Vec<(Extra, u32)> = Vec::new();
        for choice in chosen {
            let (extra, max) = match booked.iter().find(|(extra, _)| extra.id == choice.extra) {
                Some((agreed, quantity)) => match current_terms(price_list, agreed) {
                    Some(listed) => (
                        listed,
                        listed.most_for(self.guests).max(agreed.most_for(self.guests).min(*quantity)),
                    ),
                    None => (*agreed, *quantity),
                },
                None => {
                    let listed = price_list
                        .iter()
                        .find(|extra| extra.id == choice.extra)
                        .ok_or(InvalidField::UnknownExtra)?;
                    if listed.is_compulsory {
                        continue;
                    }
                    (listed, listed.most_for(self.guests))
                }
            };
            if wanted.iter().any(|(known, _)| known.id == extra.id) {
                return Err(InvalidField::UnknownExtra);
            }
            let quantity = choice.quantity.unwrap_or(if extra.per.is_per_person() {
                self.persons().min(max)
            } else {
                1
            });
            if quantity > max {
                return Err(InvalidField::ExtraQuantity { max });
            }
            wanted.push((extra.clone(), quantity));
        }
        Ok(wanted)
    }

    /// Replaces all extras. `booked` must not contain extras that are tied to particular stays.
    fn set_extras(&mut self, booked: &[BookedExtra], wanted: Vec<(Extra, u32)>) {
        let from = self.first_open_night();
        let check_out = self.stay.check_out();
        let is_any_over = self.nights_over > 0;
        let mut extras: Vec<_> =
            booked.iter().filter(|_| is_any_over).filter_map(|one| one.before(from)).collect();
        for (extra, mut quantity) in wanted.into_iter().filter(|_| from < check_out) {
            let is_nightly = extra.per.is_nightly();
            if !is_nightly {
                let charged = extras.iter().filter(|one| one.extra.id == extra.id).map(|one| one.quantity);
                quantity = quantity.saturating_sub(charged.sum());
            }
            for date in (from.0..if is_nightly { check_out.0 } else { from.0 + 1 }).map(Date) {
                let is_agreed = |one: &&BookedExtra| {
                    one.extra.id == extra.id
                        && if is_nightly {
                            (one.from..one.end()).contains(&date)
                        } else {
                            !is_any_over || one.from >= from
                        }
                };
                let quantity = match (extra.per, self.party_on(date)) {
                    (ExtraUnit::PersonNight, (_, persons)) if quantity == self.persons() => persons,
                    (ExtraUnit::PersonNight, (guests, _)) => quantity.min(guests),
                    _ => quantity,
                };
                for (terms, quantity) in by_price(booked.iter().filter(is_agreed), &extra, quantity) {
                    let continues = |one: &&mut BookedExtra| {
                        is_nightly
                            && !one.is_of_stays()
                            && (&one.extra, one.quantity, one.end()) == (terms, quantity, date)
                    };
                    match extras.iter_mut().find(continues) {
                        Some(one) => one.charges += 1,
                        None => extras.push(BookedExtra {
                            extra: terms.clone(),
                            quantity,
                            from: date,
                            charges: 1,
                            stays: Vec::new(),
                        }),
                    }
                }
            }
        }
        self.replace_extras(extras);
    }

    /// Replaces the extras and updates the total.
    #[must_use]
    pub fn with_extras(mut self, extras: Vec<BookedExtra>) -> Self {
        self.replace_extras(extras);
        self
    }

    fn replace_extras(&mut self, extras: Vec<BookedExtra>) {
        let without = self.total.saturating_sub(self.extras_total());
        // Sorted, so that a different order does not count as a change.
        self.extras = in_order(extras);
        self.total = without.saturating_add(self.extras_total());
    }
}

fn quantity_of(extras: &[(&Extra, u32)], id: ExtraId) -> u32 {
    extras.iter().find(|(extra, _)| extra.id == id).map_or(0, |(_, quantity)| *quantity)
}

/// The current price-list entry for a booked extra; `None` if it was withdrawn, has a different unit or has
/// become compulsory.
fn current_terms<'a>(price_list: &'a [Extra], booked: &Extra) -> Option<&'a Extra> {
    price_list
        .iter()
        .find(|listed| !listed.is_compulsory && (listed.id, listed.per) == (booked.id, booked.per))
}

/// Splits a quantity by price: the `agreed` terms up to their booked quantities, and the `current` terms for
/// the rest.
fn by_price<'a>(
    agreed: impl Iterator<Item = &'a BookedExtra>,
    current: &'a Extra,
    mut left: u32,
) -> Vec<(&'a Extra, u32)> {
    let mut parts: Vec<(&Extra, u32)> = Vec::new();
    for (terms, most) in agreed.map(|one| (&one.extra, one.quantity)).chain([(current, u32::MAX)]) {
        let quantity = left.min(most);
        left -= quantity;
        match parts.iter_mut().find(|(known, _)| *known == terms) {
            Some((_, sum)) => *sum += quantity,
            None if quantity > 0 => parts.push((terms, quantity)),
            None => {}
        }
    }
    parts
}
