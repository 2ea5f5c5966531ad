//! A hotel's taxes as staff enter them. Each gets an id that lasts, and each extra gets a copy of the tax that it chooses.

use std::collections::BTreeSet;

use input::{Code, Faults, Input};

use super::{TaxId, TaxName};
use crate::{ExtraTax, Hotel, Percent, PricePart, TaxKind, TaxRule, TouristTax, slug};

/// The tax on an extra. Choose one of the hotel's `taxes` by its `id` alone, or spell one out: it is then added to them, unless they
/// have it. Responses have all members.
#[derive(Debug, Clone, PartialEq, Eq, Input)]
#[input(name = "ExtraTax", check = Self::check_complete)]
pub struct ExtraTaxRule {
    /// The id of one of the hotel's `taxes`. It is ignored if the other members describe another tax.
    #[input(Option<TaxId>)]
    id: Option<String>,
    /// The name that guests see. Required, unless there is only an `id`.
    #[input(Option<TaxName>)]
    name: Option<String>,
    /// Its kind, which cannot be `tourist`. Absent: `vat`.
    kind: Option<TaxKind>,
    /// Percent, with at most four decimals. Required, unless there is only an `id`.
    percent: Option<Percent>,
    /// Whether the price includes it.
    #[input(default)]
    included: bool,
}

impl ExtraTaxRule {
    fn check_complete(&self, faults: &mut Faults) {
        let has_values =
            self.name.is_some() || self.kind.is_some() || self.percent.is_some() || self.included;
        if has_values || self.id.is_none() {
            faults.require("name", self.name.is_some(), Code::new("missing"));
            faults.require("percent", self.percent.is_some(), Code::new("missing"));
        }
    }
}

impl From<ExtraTaxRule> for ExtraTax {
    fn from(ExtraTaxRule { id, name, kind, percent, included }: ExtraTaxRule) -> Self {
        Self {
            id: id.unwrap_or_default(),
            name: name.unwrap_or_default(),
            kind: kind.unwrap_or_default(),
            rate: percent.unwrap_or_default(),
            included,
            rates: Vec::new(),
        }
    }
}

impl From<ExtraTax> for ExtraTaxRule {
    fn from(ExtraTax { id, name, kind, rate, included, .. }: ExtraTax) -> Self {
        let has_values = !name.is_empty();
        Self {
            id: (!id.is_empty()).then_some(id),
            name: has_values.then_some(name),
            kind: has_values.then_some(kind),
            percent: has_values.then_some(rate),
            included,
        }
    }
}

impl Hotel {
    /// The same with an id for each tax, and with the taxes of its extras in its list. A hotel that was made of an input has both.
    #[must_use]
    pub fn with_listed_taxes(mut self) -> Self {
        resolve(&mut self, None, &mut Faults::default());
        self
    }
}

/// The rules between the taxes of a hotel.
pub(super) fn check(hotel: &Hotel, faults: &mut Faults) {
    for (index, tax) in hotel.taxes.iter().enumerate() {
        faults.at(&format!("taxes/{index}"), |faults| {
            let has_nights = tax.valid_from.is_none_or(|first| tax.is_valid(first));
            faults.require("valid_until", has_nights, Code::new("ends-before-start"));
            let mut overlapping = hotel.taxes[..index].iter().filter(|above| above.overlaps(tax));
            let is_repeated = overlapping.clone().any(|above| above.name == tax.name);
            faults.require("name", !is_repeated, Code::new("tax-repeated"));
            let is_second = tax.kind == TaxKind::Vat && overlapping.any(|above| above.kind == TaxKind::Vat);
            faults.require("kind", !is_second, Code::new("second-vat"));
            faults.require("valid_from", !begins_after_vat_gap(hotel, tax), Code::new("vat-gap"));
            if !tax.is_for_nights() {
                faults.require("kind", tax.kind != TaxKind::Tourist, Code::new("tourist-tax-without-nights"));
                // An extra finds the next rate of its tax by the name and the date.
                let has_same_date = |above: &TaxRule| {
                    (tax.valid_from.is_some() && above.valid_from == tax.valid_from)
                        || (tax.valid_until.is_some() && above.valid_until == tax.valid_until)
                };
                let is_ambiguous =
                    hotel.taxes[..index].iter().any(|above| above.is_like(tax) && has_same_date(above));
                faults.require("name", !is_ambiguous, Code::new("tax-rates-ambiguous"));
            }
        });
    }
    let too_many = Code::new("too-many-night-taxes").with("max", Hotel::NIGHT_TAXES_MAX);
    faults.require("taxes", hotel.night_taxes().count() <= Hotel::NIGHT_TAXES_MAX, too_many);
    for (index, tax) in hotel.tourist_taxes.iter().enumerate() {
        faults.at(&format!("tourist_taxes/{index}"), |faults| {
            faults.require("valid_until", tax.overlaps(tax), Code::new("ends-before-start"));
            let is_same = |above: &TouristTax| above.name == tax.name && above.overlaps(tax);
            faults.require(
                "name",
                !hotel.tourist_taxes[..index].iter().any(is_same),
                Code::new("tax-repeated"),
            );
        });
    }
    let percentages = hotel.taxes.iter().enumerate().map(|(index, tax)| ("taxes", index, &tax.id));
    let per_person =
        hotel.tourist_taxes.iter().enumerate().map(|(index, tax)| ("tourist_taxes", index, &tax.id));
    let mut seen = BTreeSet::new();
    for (list, index, id) in percentages.chain(per_person) {
        faults.require(
            &format!("{list}/{index}/id"),
            id.is_empty() || seen.insert(id),
            Code::new("repeated"),
        );
    }
}

/// Whether `tax` is a VAT that begins after nights without one, on a part of the price that had a VAT before them.
fn begins_after_vat_gap(hotel: &Hotel, tax: &TaxRule) -> bool {
    let Some(eve) = tax.valid_from.map(|first| first.plus_days(-1)) else { return false };
    [PricePart::Room, PricePart::Meals].into_iter().any(|part| {
        let is_vat = |rule: &TaxRule| rule.kind == TaxKind::Vat && rule.covers(part);
        let mut vats = hotel.taxes.iter().filter(|rule| is_vat(rule));
        is_vat(tax)
            && !vats.clone().any(|rule| rule.is_valid(eve))
            && vats.any(|rule| rule.valid_until.is_some_and(|last| last < eve))
    })
}

/// Gives each tax an id, adds those to the list that only extras or articles have, and gives each of these the present values of its tax.
pub(super) fn resolve(hotel: &mut Hotel, stored: Option<&Hotel>, faults: &mut Faults) {
    let stored = stored.map(|stored| stored.clone().with_listed_taxes()).unwrap_or_default();
    identify(hotel, &stored);
    let mut positions = Vec::new();
    let of_extras = hotel.extras.iter().enumerate().map(|(index, extra)| ("extras", index, &extra.tax));
    let of_articles = hotel.articles.iter().enumerate().map(|(index, one)| ("articles", index, &one.tax));
    for (list, index, tax) in of_extras.chain(of_articles) {
        let position = |tax| {
            faults.at(&format!("{list}/{index}/tax"), |faults| {
                choose(tax, &mut hotel.taxes, &stored.taxes, faults)
            })
        };
        positions.push(tax.as_ref().and_then(position));
    }
    let too_many = Code::new("too-many").with("max", Hotel::TAXES_MAX);
    faults.require("taxes", hotel.taxes.len() <= Hotel::TAXES_MAX, too_many);
    identify(hotel, &stored);
    let listed: Vec<_> = hotel.taxes.iter().map(|rule| hotel.item_tax(rule)).collect();
    for (tax, position) in hotel.item_taxes_mut().zip(positions) {
        *tax = position.map(|position| listed[position].clone());
    }
}

/// The position of an extra's tax in `list`, to which it is added if necessary.
fn choose(tax: &ExtraTax, list: &mut Vec<TaxRule>, stored: &[TaxRule], faults: &mut Faults) -> Option<usize> {
    let is_copy = |rule: &TaxRule| ExtraTax { rates: tax.rates.clone(), ..ExtraTax::from(rule) } == *tax;
    let by_id = list.iter().position(|rule| !tax.id.is_empty() && rule.id == tax.id);
    // A request that changes the list has the extras as they were read, with the earlier values of their taxes.
    let chosen = by_id.filter(|at| tax.name.is_empty() || is_copy(&list[*at]) || stored.iter().any(is_copy));
    if chosen.is_none() && tax.name.is_empty() {
        faults.require("id", tax.id.is_empty(), Code::new("unknown-tax"));
        return None;
    }
    // An extra follows the dates of a rate only if it chooses that rate by its id.
    let is_same = |rule: &TaxRule| {
        (&rule.name, rule.kind, rule.rate, rule.included) == (&tax.name, tax.kind, tax.rate, tax.included)
            && rule.valid_from.or(rule.valid_until).is_none()
    };
    let position = chosen.or_else(|| list.iter().position(is_same)).unwrap_or(list.len());
    if position == list.len() {
        let id = if by_id.is_some() { String::new() } else { tax.id.clone() };
        list.push(TaxRule { id, applies_to: PricePart::Other, ..tax.rule() });
    }
    faults.require("", list[position].kind != TaxKind::Tourist, Code::new("tourist-tax-without-nights"));
    Some(position)
}

/// Gives each tax without an id that of the stored tax which is most like it, or else a new one.
fn identify(hotel: &mut Hotel, stored: &Hotel) {
    let ids = |hotel: &Hotel| -> BTreeSet<String> {
        let per_person = hotel.tourist_taxes.iter().map(|tax| tax.id.clone());
        hotel.taxes.iter().map(|tax| tax.id.clone()).chain(per_person).collect()
    };
    let mut taken = ids(hotel);
    keep_ids(&mut hotel.tourist_taxes, &stored.tourist_taxes, &mut taken);
    keep_ids(&mut hotel.taxes, &stored.taxes, &mut taken);
    // A tax that this change removes keeps its account for itself.
    taken.extend(ids(stored));
    let per_person = hotel.tourist_taxes.iter_mut().map(|tax| (&mut tax.id, &tax.name));
    for (id, name) in per_person.chain(hotel.taxes.iter_mut().map(|tax| (&mut tax.id, &tax.name))) {
        if id.is_empty() {
            // Leaves room for a number.
            let stem = slug(&slug(name).chars().take(60).collect::<String>());
            let numbered = (2..1_000).map(|number| format!("{stem}-{number}"));
            let mut candidates = std::iter::once(stem.clone()).chain(numbered);
            *id = candidates.find(|candidate| taken.insert(candidate.clone())).unwrap_or_default();
        }
    }
}

fn keep_ids<T: Listed>(new: &mut [T], stored: &[T], taken: &mut BTreeSet<String>) {
    for likeness in (1..=LIKENESS_MAX).rev() {
        for tax in new.iter_mut().filter(|tax| tax.id().is_empty()) {
            let alike = stored.iter().find(|old| tax.likeness(old) == likeness && !taken.contains(old.id()));
            if let Some(old) = alike {
                taken.insert(old.id().to_owned());
                tax.set_id(old.id().to_owned());
            }
        }
    }
}

const LIKENESS_MAX: u8 = 5;

/// An entry of one of the two lists of taxes.
trait Listed {
    fn id(&self) -> &str;
    fn set_id(&mut self, id: String);
    /// From 0 for another tax to [`LIKENESS_MAX`].
    fn likeness(&self, stored: &Self) -> u8;
}

impl Listed for TaxRule {
    fn id(&self) -> &str {
        &self.id
    }

    fn set_id(&mut self, id: String) {
        self.id = id;
    }

    fn likeness(&self, stored: &Self) -> u8 {
        if (self.kind, self.is_for_nights()) != (stored.kind, stored.is_for_nights()) {
            return 0;
        }
        let has_rate = (self.rate, self.included) == (stored.rate, stored.included);
        let has_scope = (self.applies_to, self.valid_from) == (stored.applies_to, stored.valid_from);
        match (self.name == stored.name, has_scope, has_rate) {
            (true, true, true) => LIKENESS_MAX,
            (true, true, false) => 4,
            (true, false, true) => 3,
            (false, true, true) => 2,
            (true, false, false) => 1,
            (false, ..) => 0,
        }
    }
}

impl Listed for TouristTax {
    fn id(&self) -> &str {
        &self.id
    }

    fn set_id(&mut self, id: String) {
        self.id = id;
    }

    fn likeness(&self, stored: &Self) -> u8 {
        match (self.name == stored.name, self.valid_from == stored.valid_from) {
            (true, true) => LIKENESS_MAX,
            (true, false) => 2,
            (false, _) => u8::from(self.amount == stored.amount),
        }
    }
}
