//! Adds up the figures of several days in one pass. Keys are moved rather than copied.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contracts::reservations::{
    Breakdown, CountryFigures, Figures, GroupFigures, LedgerAccount, Measure, PaymentFigures, PaymentKind,
    Performance, Report, RevenueKind, Statistic, TaxFigures, TouristTaxFigures,
};
use domain::{Date, Hotel, Percent, RoomTypeId, TaxKey, TaxKind};

pub(super) fn report(hotel: &Hotel, days: Vec<(Date, Figures)>) -> Report {
    let mut sums = Sums::default();
    let mut performances = Vec::with_capacity(days.len());
    for (date, figures) in days {
        let mut day = Performance::default();
        for (measure, amount) in figures.0 {
            sums.add(date, &mut day, measure, amount);
        }
        performances.push((date, day));
    }
    Report { days: performances, ..sums.finish(hotel) }
}

#[derive(Default)]
struct Sums {
    room_types: BTreeMap<RoomTypeId, Performance>,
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
    taxable_nights: i64,
    waived_nights: i64,
}

/// One figure of a [`Performance`].
type Field = fn(&mut Performance) -> &mut i64;

impl Sums {
    fn add(&mut self, date: Date, day: &mut Performance, measure: Measure, amount: i64) {
        match measure {
            Measure::Account { account: LedgerAccount::Revenue { kind }, rate: vat } => {
                let sum = match kind {
                    RevenueKind::Rooms => &mut day.room_revenue,
                    RevenueKind::Meals => &mut day.meal_revenue,
                    RevenueKind::Extra { .. } | RevenueKind::Other => &mut day.other_revenue,
                    RevenueKind::Fees => &mut day.fee_revenue,
                    RevenueKind::ServiceCharges => &mut day.service_charges,
                };
                add(sum, amount.saturating_neg());
                if vat.is_none() {
                    add(&mut self.untaxed_revenue, amount.saturating_neg());
                }
            }
            Measure::Account { account: LedgerAccount::Tax { tax: key }, rate } => {
                add(&mut self.tax(key).rates.entry(rate).or_default().1, amount.saturating_neg());
            }
            Measure::TaxBase { tax: key, rate } => {
                let tax = self.tax(key);
                // Without a rate, the base counts nights rather than money.
                add(&mut tax.rates.entry(rate).or_default().0, rate.map_or(0, |_| amount));
            }
            Measure::TaxableNights { tax: key } => add(&mut self.tax(key).taxable_nights, amount),
            Measure::WaivedNights { tax: key } => add(&mut self.tax(key).waived_nights, amount),
            Measure::PersonNights => add(&mut self.person_nights, amount),
            Measure::Received { kind: method } => add(&mut self.method(method).received, amount),
            Measure::Refunded { kind: method } => add(&mut self.method(method).refunded, amount),
            Measure::Commission { source } => {
                add(&mut day.commission, amount);
                add(&mut self.sources.entry(source).or_default().commission, amount);
            }
            Measure::Guests { group: Breakdown::Country { country } } => {
                add(&mut self.countries.entry(country).or_default().guest_nights, amount);
            }
            Measure::Arrivals { group: Breakdown::Country { country } } => {
                add(&mut self.countries.entry(country).or_default().arrivals, amount);
            }
            Measure::RoomRevenue { group } => self.add_to(None, group, |sum| &mut sum.room_revenue, amount),
            Measure::RoomsSold { group } => self.add_to(Some(day), group, |sum| &mut sum.rooms_sold, amount),
            Measure::Guests { group } => self.add_to(Some(day), group, |sum| &mut sum.guest_nights, amount),
            Measure::RoomsWithoutPrice { group } => {
                self.add_to(Some(day), group, |sum| &mut sum.unpriced_rooms, amount);
            }
            Measure::RoomsAvailable { room_type } => {
                let group = Breakdown::RoomType { room_type };
                self.add_to(Some(day), group, |sum| &mut sum.rooms_available, amount);
            }
            Measure::RoomsClosed { room_type } => {
                let group = Breakdown::RoomType { room_type };
                self.add_to(Some(day), group, |sum| &mut sum.rooms_closed, amount);
            }
            Measure::PickUp { .. } => add(&mut day.pick_up, amount),
            // The journal has this revenue on the day of the correction. It moves from there to its night.
            Measure::Correction { night, statistic: Statistic::RoomRevenue, group } => {
                let moved = if night == date { amount } else { amount.saturating_neg() };
                self.add_to(Some(day), group, |sum| &mut sum.room_revenue, moved);
            }
            Measure::Correction { night, statistic, group } if night == date => {
                let corrected = match statistic {
                    Statistic::RoomsSold => Measure::RoomsSold { group },
                    Statistic::RoomsWithoutPrice => Measure::RoomsWithoutPrice { group },
                    Statistic::Guests => Measure::Guests { group },
                    Statistic::Arrivals => Measure::Arrivals { group },
                    Statistic::RoomRevenue => Measure::RoomRevenue { group },
                };
                self.add(date, day, corrected, amount);
            }
            _ => {}
        }
    }

    /// Adds an amount to its group. Each night appears under both a room type and a source, so only room
    /// types count towards the day.
    fn add_to(&mut self, day: Option<&mut Performance>, group: Breakdown, field: Field, amount: i64) {
        match group {
            Breakdown::RoomType { room_type } => {
                add(field(self.room_types.entry(room_type).or_default()), amount);
                if let Some(day) = day {
                    add(field(day), amount);
                }
            }
            Breakdown::Source { source: name } => add(field(self.sources.entry(name).or_default()), amount),
            Breakdown::Country { .. } => {}
        }
    }

    fn tax(&mut self, key: TaxKey) -> &mut Tax {
        self.taxes.entry(key).or_default()
    }

    fn method(&mut self, method: PaymentKind) -> &mut PaymentFigures {
        self.payments.entry(method).or_insert(PaymentFigures { method, received: 0, refunded: 0 })
    }

    fn finish(self, hotel: &Hotel) -> Report {
        let mut taxes = Vec::new();
        let mut tourist_taxes = Vec::new();
        for (key, tax) in &self.taxes {
            if key.kind == TaxKind::Tourist {
                tourist_taxes.push(TouristTaxFigures {
                    name: tax_name(hotel, key, None),
                    taxable_nights: tax.taxable_nights,
                    exempt_nights: self.person_nights.saturating_sub(tax.taxable_nights),
                    waived_nights: tax.waived_nights,
                    base: tax.rates.values().map(|sums| sums.0).fold(0, i64::saturating_add),
                    amount: tax.rates.values().map(|sums| sums.1).fold(0, i64::saturating_add),
                });
                continue;
            }
            for (&rate, &(base, amount)) in tax.rates.iter().filter(|(_, sums)| **sums != (0, 0)) {
                let name = tax_name(hotel, key, rate);
                taxes.push(TaxFigures { kind: key.kind, name, rate, base, amount });
            }
        }
        let named = |(country, sums): (Option<String>, CountryFigures)| CountryFigures { country, ..sums };
        let mut countries: Vec<_> = self.countries.into_iter().map(named).collect();
        countries.retain(|country| (country.guest_nights, country.arrivals) != (0, 0));
        countries.sort_by_key(|country| Reverse(country.guest_nights));
        let payments = self.payments.into_values().filter(|sums| (sums.received, sums.refunded) != (0, 0));
        let room_types = self.room_types.into_iter().map(|(id, sums)| {
            let known = hotel.room_types.iter().find(|room_type| room_type.id == id);
            (known.map_or_else(|| id.to_string(), |room_type| room_type.name.clone()), sums)
        });
        Report {
            days: Vec::new(),
            room_types: by_revenue(room_types),
            sources: by_revenue(self.sources.into_iter()),
            taxes,
            untaxed_revenue: self.untaxed_revenue,
            tourist_taxes,
            payments: payments.collect(),
            countries,
        }
    }
}

/// The present name of a tax, or its id if the hotel has removed it. The rates of VAT share one key, and each has its own name.
fn tax_name(hotel: &Hotel, key: &TaxKey, rate: Option<Percent>) -> String {
    let is_vat = key.kind == TaxKind::Vat;
    let rules = hotel.taxes.iter().filter(|tax| !is_vat || Some(tax.rate) == rate);
    let tourist = hotel.tourist_taxes.iter().map(|tax| (TaxKind::Tourist, &tax.id, &tax.name));
    let mut all = rules.map(|tax| (tax.kind, &tax.id, &tax.name)).chain(tourist);
    match all.find(|(kind, id, name)| TaxKey::new(*kind, id, name) == *key) {
        Some((.., name)) => name.clone(),
        None if is_vat => "VAT".to_owned(),
        None => key.id.clone(),
    }
}

fn by_revenue(groups: impl Iterator<Item = (String, Performance)>) -> Vec<GroupFigures> {
    let groups = groups.filter(|(_, sums)| *sums != Performance::default());
    let mut groups: Vec<_> = groups.map(|(name, sums)| GroupFigures { name, sums }).collect();
    groups.sort_by_cached_key(|group| (Reverse(group.sums.room_revenue), group.name.clone()));
    groups
}

const fn add(sum: &mut i64, amount: i64) {
    *sum = sum.saturating_add(amount);
}
