//! Adds up the figures of several days in one pass. Keys are moved rather than copied.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contracts::reservations::{
    Breakdown, CountryFigures, Figures, GroupFigures, LedgerAccount, Measure, PaymentFigures, PaymentKind,
    Performance, Report, RevenueKind, TaxFigures, TouristTaxFigures,
};
use domain::{Date, Percent, TaxKey, TaxKind};

pub(super) fn report(days: Vec<(Date, Figures)>) -> Report {
    let mut sums = Sums::default();
    let mut performances = Vec::with_capacity(days.len());
    for (date, figures) in days {
        let mut day = Performance::default();
        for (measure, amount) in figures.0 {
            sums.add(&mut day, measure, amount);
        }
        performances.push((date, day));
    }
    Report { days: performances, ..sums.finish() }
}

#[derive(Default)]
struct Sums {
    room_types: BTreeMap<String, Performance>,
    sources: BTreeMap<String, Performance>,
    countries: BTreeMap<Option<String>, CountryFigures>,
    payments: BTreeMap<PaymentKind, PaymentFigures>,
    taxes: BTreeMap<TaxKey, Tax>,
    untaxed_revenue: i64,
    person_nights: i64,
}

#[derive(Default)]
struct Tax {
    /// The base and the amount at each rate.
    rates: BTreeMap<Option<Percent>, (i64, i64)>,
    /// The weight of each name at each rate.
    names: BTreeMap<(Option<Percent>, String), i64>,
    taxable_nights: i64,
    waived_nights: i64,
}

/// One figure of a [`Performance`].
type Field = fn(&mut Performance) -> &mut i64;

impl Sums {
    fn add(&mut self, day: &mut Performance, measure: Measure, amount: i64) {
        match measure {
            Measure::Account(LedgerAccount::Revenue(kind), vat) => {
                let sum = match kind {
                    RevenueKind::Rooms => &mut day.room_revenue,
                    RevenueKind::Meals => &mut day.meal_revenue,
                    RevenueKind::Extra(_) | RevenueKind::Other => &mut day.other_revenue,
                    RevenueKind::Fees => &mut day.fee_revenue,
                    RevenueKind::ServiceCharges => &mut day.service_charges,
                };
                add(sum, amount.saturating_neg());
                if vat.is_none() {
                    add(&mut self.untaxed_revenue, amount.saturating_neg());
                }
            }
            Measure::Account(LedgerAccount::Tax(key), rate) => {
                add(&mut self.tax(key).rates.entry(rate).or_default().1, amount.saturating_neg());
            }
            Measure::TaxBase(key, rate, name) => {
                let tax = self.tax(key);
                // Without a rate, the base counts nights rather than money.
                add(&mut tax.rates.entry(rate).or_default().0, rate.map_or(0, |_| amount));
                add(tax.names.entry((rate, name)).or_default(), amount.saturating_abs());
            }
            Measure::TaxableNights(key) => add(&mut self.tax(key).taxable_nights, amount),
            Measure::WaivedNights(key, name) => {
                let tax = self.tax(key);
                add(&mut tax.waived_nights, amount);
                tax.names.entry((None, name)).or_default();
            }
            Measure::PersonNights => add(&mut self.person_nights, amount),
            Measure::Received(method) => add(&mut self.method(method).received, amount),
            Measure::Refunded(method) => add(&mut self.method(method).refunded, amount),
            Measure::Commission(source) => {
                add(&mut day.commission, amount);
                add(&mut self.sources.entry(source).or_default().commission, amount);
            }
            Measure::Guests(Breakdown::Country(country)) => {
                add(&mut self.countries.entry(country).or_default().guest_nights, amount);
            }
            Measure::Arrivals(Breakdown::Country(country)) => {
                add(&mut self.countries.entry(country).or_default().arrivals, amount);
            }
            Measure::RoomRevenue(group) => self.add_to(None, group, |sum| &mut sum.room_revenue, amount),
            Measure::RoomsSold(group) => self.add_to(Some(day), group, |sum| &mut sum.rooms_sold, amount),
            Measure::Guests(group) => self.add_to(Some(day), group, |sum| &mut sum.guest_nights, amount),
            Measure::RoomsWithoutPrice(group) => {
                self.add_to(Some(day), group, |sum| &mut sum.unpriced_rooms, amount);
            }
            Measure::RoomsAvailable(name) => {
                self.add_to(Some(day), Breakdown::RoomType(name), |sum| &mut sum.rooms_available, amount);
            }
            Measure::RoomsClosed(name) => {
                self.add_to(Some(day), Breakdown::RoomType(name), |sum| &mut sum.rooms_closed, amount);
            }
            Measure::PickUp(_) => add(&mut day.pick_up, amount),
            _ => {}
        }
    }

    /// Adds an amount to its group. Each night appears under both a room type and a source, so only room
    /// types count towards the day.
    fn add_to(&mut self, day: Option<&mut Performance>, group: Breakdown, field: Field, amount: i64) {
        match group {
            Breakdown::RoomType(name) => {
                add(field(self.room_types.entry(name).or_default()), amount);
                if let Some(day) = day {
                    add(field(day), amount);
                }
            }
            Breakdown::Source(name) => add(field(self.sources.entry(name).or_default()), amount),
            Breakdown::Country(_) => {}
        }
    }

    fn tax(&mut self, key: TaxKey) -> &mut Tax {
        self.taxes.entry(key).or_default()
    }

    fn method(&mut self, method: PaymentKind) -> &mut PaymentFigures {
        self.payments.entry(method).or_insert(PaymentFigures { method, received: 0, refunded: 0 })
    }

    fn finish(self) -> Report {
        let mut taxes = Vec::new();
        let mut tourist_taxes = Vec::new();
        for (key, tax) in &self.taxes {
            if key.kind == TaxKind::Tourist {
                tourist_taxes.push(TouristTaxFigures {
                    name: tax.name(key, &|_| true),
                    taxable_nights: tax.taxable_nights,
                    exempt_nights: self.person_nights.saturating_sub(tax.taxable_nights),
                    waived_nights: tax.waived_nights,
                    base: tax.rates.values().map(|sums| sums.0).fold(0, i64::saturating_add),
                    amount: tax.rates.values().map(|sums| sums.1).fold(0, i64::saturating_add),
                });
                continue;
            }
            for (&rate, &(base, amount)) in tax.rates.iter().filter(|(_, sums)| **sums != (0, 0)) {
                let name = tax.name(key, &|own| own == rate);
                taxes.push(TaxFigures { kind: key.kind, name, rate, base, amount });
            }
        }
        let named = |(country, sums): (Option<String>, CountryFigures)| CountryFigures { country, ..sums };
        let mut countries: Vec<_> = self.countries.into_iter().map(named).collect();
        countries.sort_by_key(|country| Reverse(country.guest_nights));
        let payments = self.payments.into_values().filter(|sums| (sums.received, sums.refunded) != (0, 0));
        Report {
            days: Vec::new(),
            room_types: by_revenue(self.room_types),
            sources: by_revenue(self.sources),
            taxes,
            untaxed_revenue: self.untaxed_revenue,
            tourist_taxes,
            payments: payments.collect(),
            countries,
        }
    }
}

impl Tax {
    /// The name used by most charges at the `wanted` rates. Using the tax's current name could change the
    /// report of a closed day.
    fn name(&self, key: &TaxKey, wanted: &dyn Fn(Option<Percent>) -> bool) -> String {
        match self.names.iter().max_by_key(|((rate, _), weight)| (wanted(*rate), **weight)) {
            Some(((_, name), _)) => name.clone(),
            // A day's only tax entry can be an invoice's rounding difference, which has no name.
            None if key.id.is_empty() => "VAT".to_owned(),
            None => key.id.clone(),
        }
    }
}

fn by_revenue(groups: BTreeMap<String, Performance>) -> Vec<GroupFigures> {
    let groups = groups.into_iter().filter(|(_, sums)| *sums != Performance::default());
    let mut groups: Vec<_> = groups.map(|(name, sums)| GroupFigures { name, sums }).collect();
    groups.sort_by_key(|group| Reverse(group.sums.room_revenue));
    groups
}

const fn add(sum: &mut i64, amount: i64) {
    *sum = sum.saturating_add(amount);
}
