//! The amounts of one row.
//!
//! `price` is the booking's total, and the other fields explain it: the invoice items, the info codes and the rate description. Each of
//! them may be absent, because they depend on the settings of the account. Where they are present they must agree with the price, or the
//! row gets a doubt.
//!
//! For example, Airbnb sells nights for 357 and cleaning for 28, and keeps 71. `price` is 385 and `commission` is 71. The invoice has
//! charges of either 385 or 314, the payout, and perhaps a payment of one of these. Each form means the same: Airbnb collects 385.

use contracts::channels::{
    ChannelBooking, ChannelPayment, ChannelStatus, ChannelTouristTax, Doubt, DoubtKind, IncludedCharge,
    VirtualCard,
};
use domain::{Currency, Money};
use serde_json::Value;

use super::invoice::{self, Item, Kind, has_any, is_tourist_tax, is_vat};
use super::texts::{self, RateLine, lower};
use super::values::{Scale, date, decimal, items, text};

const CARD_CODES: [&str; 2] = ["bookingcomvirtcard", "virtualcard"];
const COLLECT_CODES: [&str; 4] = ["bookingcombanktrans", "expediacollect", "agodacollect", "ctripcollect"];
/// Parts of the info codes that tell who collects. Hotels and other programs add many other codes, which mean nothing here.
const PAYMENT_STEMS: &str = "collect virt vcc banktrans prepaid";
/// The most by which rounded parts differ from their sum, in minor units.
const ROUNDING_MAX: u64 = 2;
/// The most that a portal's discounts take off the nights of a rate description.
const DISCOUNT_PERCENT_MAX: i64 = 40;

pub(super) struct Figures<'a> {
    row: &'a Value,
    /// Beds24's name of the portal.
    portal: Option<&'a str>,
    /// In a group, one row may have the payments of all.
    is_alone: bool,
    pub currency: Currency,
    scale: Scale,
    pub price: i64,
    commission: i64,
    /// The price of each night, or none.
    pub nights: Vec<i64>,
    lines: Vec<RateLine>,
    items: Vec<Item>,
    doubts: Vec<Doubt>,
}

impl<'a> Figures<'a> {
    /// `usual` is the currency of the property.
    pub fn new(row: &'a Value, portal: Option<&'a str>, is_alone: bool, usual: Currency) -> Self {
        let lines = texts::rate_lines(row);
        let stated = row["currency"].as_str().and_then(texts::currency);
        let mut currencies: Vec<_> = lines.iter().filter_map(|line| line.currency).chain(stated).collect();
        if currencies.is_empty() {
            currencies = texts::named_currencies(row);
        }
        currencies.dedup();
        let currency = currencies.first().copied().unwrap_or(usual);
        let scale = Scale::new(Some(currency));
        let stay = date(&row["arrival"]).zip(date(&row["departure"]));
        let mut figures = Self {
            row,
            portal,
            is_alone,
            currency,
            scale,
            price: scale.read(&row["price"]).unwrap_or(0),
            commission: scale.read(&row["commission"]).unwrap_or(0),
            nights: stay.map(|(from, to)| texts::nightly(&lines, from, to, scale)).unwrap_or_default(),
            lines,
            items: invoice::read(items(&row["invoiceItems"]), scale),
            doubts: Vec::new(),
        };
        if figures.commission == 0 {
            figures.commission = figures.line("host fee").map_or(0, i64::abs);
        }
        // Beds24 can convert a price, and leave the nights in the portal's currency.
        let nights = figures.nights_total().filter(|_| currency != usual && row["status"] != "cancelled");
        if currencies.len() > 1
            || nights.is_some_and(|sum| sum.abs_diff(figures.price) > sum.unsigned_abs() / 2)
        {
            figures.doubt_description(DoubtKind::Figure);
        }
        for field in ["price", "commission"] {
            if text(&row[field]).is_some() && decimal(&row[field]).is_none_or(|number| number < 0.0) {
                figures.doubt(DoubtKind::Figure, field, row[field].to_string());
            }
        }
        figures
    }

    /// Sets the amounts of a booking that has its status, and adds the doubts about them.
    pub fn apply(mut self, booking: &mut ChannelBooking) {
        let has_ended = booking.has_ended();
        // The charges of a cancelled booking are often those of the stay that was planned.
        let unknown = self.items.iter().filter(|item| {
            item.kind == Kind::UnknownPayment
                || (item.kind == Kind::UnknownCharge && item.amount != 0 && !has_ended)
        });
        for shown in unknown.map(|item| item.shown.clone()).collect::<Vec<_>>() {
            self.doubt(DoubtKind::Item, "invoiceItems", shown);
        }
        booking.commission = self.money(self.commission);
        self.read_payments(booking, has_ended);
        if has_ended {
            // The commission on the stay that was planned must not be left on its fee, nor come from an outdated description.
            if self
                .line("expected payout amount")
                .is_none_or(|payout| !agree(payout + self.commission, self.price))
            {
                let stated = self.scale.read(&self.row["commission"]).unwrap_or(0);
                booking.commission = Some(Money::new(stated, self.currency));
            }
            let fee = self.fee(booking.payment);
            booking.cancellation_fee = fee.map(|fee| Money::new(fee, self.currency));
            if let Some((collected, fee)) = booking.collected.as_mut().zip(fee).filter(|_| self.is_alone) {
                collected.amount = collected.amount.min(fee);
            }
        } else {
            self.check_charges();
            self.read_included(booking);
            if self.doubts.is_empty() {
                self.check_limits();
            }
        }
        // The amounts of a request count only once it is confirmed.
        if booking.status != ChannelStatus::Requested || !booking.doubts.is_empty() {
            booking.doubts.append(&mut self.doubts);
        }
    }

    fn read_payments(&mut self, booking: &mut ChannelBooking, has_ended: bool) {
        let codes: Vec<_> = items(&self.row["infoItems"]).iter().map(|item| lower(&item["code"])).collect();
        let has_code = |known: &[&str]| codes.iter().any(|code| known.contains(&code.as_str()));
        let notes = if self.portal.is_some() { texts::notes(self.row) } else { String::new() };
        let has_card = has_code(&CARD_CODES)
            || self.items.iter().any(|item| item.kind == Kind::Card)
            || notes.contains("received a virtual credit card");
        let collects = self.is_airbnb() || has_code(&COLLECT_CODES);
        let (mut collected, mut card, paid) =
            (self.sum(Kind::Collected), self.sum(Kind::Card), self.sum(Kind::Paid));
        if has_card && (card == 0 || card == collected) {
            // Beds24 also lists the amount on a card as collected, although the hotel still has to charge it.
            (collected, card) = (0, collected);
        } else if collects && collected > 0 && agree(collected + self.commission, self.price) {
            collected = self.price;
        }

        let about_payment: Vec<_> =
            codes.iter().map(String::as_str).filter(|code| has_any(code, PAYMENT_STEMS)).collect();
        let is_understood = |code: &&str| match *code {
            "hotelcollect" => !collects && !has_card,
            code => CARD_CODES.contains(&code) || COLLECT_CODES.contains(&code),
        };
        if !has_ended && !about_payment.iter().all(is_understood) {
            self.doubt(DoubtKind::Item, "infoItems", about_payment.join(", ").to_ascii_uppercase());
        }
        // A guest could have written this, so it proves nothing by itself.
        let is_unexplained = self.is_alone && !collects && !has_card && collected == 0 && paid == 0;
        if !has_ended && is_unexplained && notes.contains("has been pre-paid") {
            self.doubt(DoubtKind::Item, "comments", "THIS RESERVATION HAS BEEN PRE-PAID".to_owned());
        }

        let by_portal = if collects && !has_card && collected == 0 { self.price } else { collected };
        let is_too_much = by_portal > 0 && by_portal + paid.max(card) > self.price + ROUNDING_MAX as i64;
        let is_part_of_airbnb = self.is_airbnb() && collected > 0 && !agree(collected, self.price);
        let is_impossible = collected.min(card).min(paid) < 0 || (collected > 0 && self.portal.is_none());
        if is_impossible || (!has_ended && self.is_alone && (is_too_much || is_part_of_airbnb)) {
            self.doubt_items(DoubtKind::Figure, false);
        }

        booking.paid = self.money(paid);
        booking.collected = self.money(collected).filter(|_| !self.is_airbnb());
        booking.payment = if has_card {
            let amount = self.money(card).or_else(|| texts::card_balance(self.row).filter(|_| self.is_alone));
            booking.card = VirtualCard {
                amount: amount.filter(|_| !has_ended),
                chargeable_from: texts::chargeable_from(self.row),
            };
            ChannelPayment::VirtualCard
        } else if self.is_airbnb()
            || (collects && collected == 0)
            || (collected > 0 && collected >= self.price)
        {
            ChannelPayment::AtChannel
        } else {
            ChannelPayment::AtHotel
        };
    }

    /// The fee of a cancellation or a no-show, if the row states one.
    ///
    /// When a portal cancels, Beds24 sets the price to the fee, or to 0 if it was told none. When staff cancel, the price stays. So a
    /// whole price is a fee only if the portal has the money, and the guest has cancelled or has not come.
    fn fee(&self, payment: ChannelPayment) -> Option<i64> {
        let fees = self.items.iter().filter(|item| item.is_fee).map(|item| item.amount);
        if let Some(fee) = fees.reduce(|sum, one| sum + one).filter(|fee| *fee > 0 || self.price == 0) {
            return Some(fee.max(0));
        }
        if ["cancelledbyhost", "waitlist"].contains(&lower(&self.row["subStatus"]).as_str()) {
            return Some(0);
        }
        if self.price == 0 {
            return (self.is_airbnb() && self.line("expected payout amount").unwrap_or(0) == 0).then_some(0);
        }
        let is_cancelled = self.row["status"] == "cancelled";
        let may_be_by_staff = is_cancelled && lower(&self.row["subStatus"]) != "cancelledbyguest";
        let is_whole = self
            .nights_total()
            .map_or(self.portal.is_none() || !is_cancelled || may_be_by_staff, |sum| self.price >= sum);
        (!is_whole || (payment != ChannelPayment::AtHotel && !may_be_by_staff)).then_some(self.price)
    }

    /// The charges add up to the price, or to the payout if the portal deducts its commission from them.
    fn check_charges(&mut self) {
        let charges: Vec<_> =
            self.items.iter().filter(|item| item.kind.is_charge() && item.amount != 0).collect();
        let total = self.sum(Kind::Total);
        let parts = charges.iter().map(|item| item.amount).sum::<i64>() - total;
        let may_be_net = self.is_airbnb() || charges.iter().any(|item| item.subtype == Some(9));
        let is_price =
            |sum: i64| agree(sum, self.price) || (may_be_net && agree(sum + self.commission, self.price));
        // Without a line for the room, the portal's own taxes and extras are within its price.
        let is_within =
            parts < self.price && charges.iter().all(|item| matches!(item.subtype, Some(10 | 11 | 101)));
        let is_total_right = total == 0 || is_price(total);
        let adds_up = charges.is_empty()
            || is_price(total + parts)
            || (is_total_right && (is_price(parts) || is_within));
        if !adds_up {
            self.doubt_items(DoubtKind::Sum, true);
        } else if text(&self.row["price"]).is_none() {
            self.doubt(DoubtKind::Figure, "price", self.row["price"].to_string());
        } else if self.price == 0 && self.is_alone && self.nights_total().is_some() {
            self.doubt_description(DoubtKind::Sum);
        }
    }

    /// Neither the commission nor the nights exceed the price, except for a discount on the nights.
    fn check_limits(&mut self) {
        if self.is_alone && self.commission > self.price {
            let value = format!("{}; price: {}", self.scale.show(self.commission), self.row["price"]);
            self.doubt(DoubtKind::Figure, "commission", value);
        }
        let is_too_much = |sum: i64| sum / 100 * (100 - DISCOUNT_PERCENT_MAX) > self.price;
        if self.price > 0 && self.nights_total().is_some_and(is_too_much) {
            self.doubt_description(DoubtKind::Sum);
        }
    }

    fn read_included(&mut self, booking: &mut ChannelBooking) {
        let currency = self.currency;
        let charge = |is_tourist_tax, name: &str, amount| IncludedCharge {
            is_tourist_tax,
            name: name.to_owned(),
            amount: Money::new(amount, currency),
        };
        let within = self.items.iter().filter(|item| matches!(item.kind, Kind::TouristTax | Kind::Extra));
        booking.included = within
            .filter(|item| item.amount > 0)
            .map(|item| charge(item.kind == Kind::TouristTax, &item.name, item.amount))
            .collect();
        if !self.is_airbnb() {
            return;
        }

        // Airbnb's breakdown is in the rate description, also if the invoice has only the payout.
        let mut described = Vec::<IncludedCharge>::new();
        for line in self.lines.iter().filter(|line| line.night.is_none() && line.number > 0.0) {
            let label = lower(&line.label.as_str().into());
            if is_vat(&label) || has_any(&label, "host payout") || label.starts_with("guest") {
                continue;
            }
            if label.starts_with("airbnb") {
                // Airbnb collects this tax on top of the price, and pays it to the authority.
                if is_tourist_tax(&label) {
                    booking.tourist_tax = ChannelTouristTax::RemittedByChannel;
                }
            } else if label.contains("fee") || is_tourist_tax(&label) {
                let is_tax = is_tourist_tax(&label) && !label.contains("clean");
                described.push(charge(is_tax, &line.label, self.scale.minor(line.number)));
            }
        }
        let base = self.line("base price");
        let with_base = |charges: &[IncludedCharge]| {
            Some(base? + charges.iter().map(|one| one.amount.amount).sum::<i64>())
        };
        let fees: Vec<_> = described.iter().filter(|one| !one.is_tourist_tax).cloned().collect();
        if fees.len() < described.len() && with_base(&fees).is_some_and(|sum| agree(sum, self.price)) {
            // The price is complete without the tax.
            booking.tourist_tax = ChannelTouristTax::RemittedByChannel;
            described = fees;
        }
        let payout = self.line("expected payout amount").map(|payout| payout + self.commission);
        let sum = payout.or_else(|| with_base(&described));
        if sum.is_some_and(|sum| !agree(sum, self.price)) {
            self.doubt_description(DoubtKind::Sum);
        }
        if booking.included.is_empty() {
            booking.included = described;
        }
    }

    fn is_airbnb(&self) -> bool {
        self.portal == Some("airbnb")
    }

    fn sum(&self, kind: Kind) -> i64 {
        self.items.iter().filter(|item| item.kind == kind).map(|item| item.amount).sum()
    }

    fn nights_total(&self) -> Option<i64> {
        (!self.nights.is_empty()).then(|| self.nights.iter().sum())
    }

    /// The amount of a line of the rate description.
    fn line(&self, label: &str) -> Option<i64> {
        let line = self.lines.iter().find(|line| line.label.eq_ignore_ascii_case(label))?;
        Some(self.scale.minor(line.number))
    }

    fn money(&self, amount: i64) -> Option<Money> {
        (amount > 0).then_some(Money::new(amount, self.currency))
    }

    fn doubt(&mut self, kind: DoubtKind, field: &str, value: String) {
        self.doubts.push(Doubt { kind, field: field.to_owned(), value });
    }

    /// Shows the price with either the charges or the payments.
    fn doubt_items(&mut self, kind: DoubtKind, are_charges: bool) {
        let listed =
            self.items.iter().filter(|item| item.kind.is_charge() == are_charges && item.amount != 0);
        let shown = listed.map(|item| {
            let subtype = item.subtype.map(|subtype| format!(", subType {subtype}")).unwrap_or_default();
            let comma = if item.name.is_empty() { "" } else { ", " };
            format!("; invoice item: {}{subtype}{comma}{}", self.scale.show(item.amount), item.name)
        });
        let value = format!("price: {}{}", self.row["price"], shown.collect::<Vec<_>>().concat());
        self.doubt(kind, "invoiceItems", value);
    }

    fn doubt_description(&mut self, kind: DoubtKind) {
        let lines: Vec<_> = self.row["rateDescription"].as_str().unwrap_or_default().lines().collect();
        self.doubt(kind, "rateDescription", format!("price: {}; {}", self.row["price"], lines.join("; ")));
    }
}

const fn agree(one: i64, other: i64) -> bool {
    one.abs_diff(other) <= ROUNDING_MAX
}
