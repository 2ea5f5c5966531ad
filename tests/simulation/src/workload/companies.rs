//! Companies book, get invoices and pay, and the invariant of their accounts.

use std::collections::BTreeMap;

use contracts::payments::HotelMethod;
use contracts::reservations::{
    AccountEntry, AllocateCompanyPayment, CompanyDetails, CompanyPays, CreateCompany, GetAccount,
    InvoiceCompany, IssueCreditNote, Payout, RecordCompanyPayment, ReverseCompanyPayment, SettleBookings,
    UpdateCompany,
};
use domain::{CompanyId, Date, HotelId, Percent, StayDates};
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::{hotel_id, private_rates, staff};
use crate::world::World;

/// The code of each hotel's company.
const CODE: &str = "NORDWIND";

impl World {
    /// A hotel's company books at the desk or by its code, and staff works on its account.
    pub fn deal_with_company(&mut self) -> Result<(), Violation> {
        let Some(place) = self.some_place() else { return Ok(()) };
        let (hotel, today) = (hotel_id(place), self.hotel_date(place)?);
        let Some(company) = self.put_company(hotel)? else { return Ok(()) };
        let check_in = today.plus_days(self.rng.between(0, 4) as i32);
        match (self.rng.below(4), StayDates::new(check_in, check_in.plus_days(2))) {
            (0 | 1, _) => self.book_for_guest(place, Some(company))?,
            (2, Ok(stay)) => self.book_by_code(hotel, stay, CODE.to_owned())?,
            _ => {}
        }
        let until = today.plus_days(self.rng.between(0, 8) as i32);
        // Its commission lowers its debt like a payment, and is reversed like one.
        if self.rng.chance(40)
            && let Some(entry) = self.settle_bookings(hotel, company, false)?
        {
            self.known.company_payments.insert((company, entry.number), -entry.amount);
        }
        self.keep_account(hotel, company, until)
    }

    /// Settles most open items of a portal's or an agent's bookings. A payout is sometimes short.
    pub fn settle_bookings(
        &mut self,
        hotel: HotelId,
        company: CompanyId,
        has_payout: bool,
    ) -> Result<Option<AccountEntry>, Violation> {
        let account = self.call::<Reservations, _>(&staff(hotel), GetAccount { hotel, company })?;
        let mut items = account.map(|account| account.unsettled).unwrap_or_default();
        items.retain(|_| self.rng.chance(80));
        let net: i64 = items.iter().map(|(_, item)| item.net()).sum();
        let amount = if self.rng.chance(40) { net - 200 * net.signum() } else { net };
        let payout = Payout { amount, method: HotelMethod::BankTransfer, reference: None, value_date: None };
        let request = SettleBookings {
            hotel,
            company,
            reservations: items.iter().map(|(_, item)| item.reservation).collect(),
            payout: (has_payout && amount != 0).then_some(payout),
        };
        Ok(self.call::<Reservations, _>(&staff(hotel), request)?.ok())
    }

    /// Creates the hotel's company, and now and then changes its terms.
    fn put_company(&mut self, hotel: HotelId) -> Result<Option<CompanyId>, Violation> {
        let details = CompanyDetails {
            name: "Nordwind AG".into(),
            address: "Kai 1".into(),
            city: "Kiel".into(),
            country: "DE".into(),
            commission_percent: Percent::from_basis_points(1_000),
            pays: [CompanyPays::All, CompanyPays::Room, CompanyPays::Room, CompanyPays::Nothing]
                [self.rng.below(4)],
            rate_plans: private_rates(hotel).to_vec(),
            code: Some(CODE.to_owned()),
            code_bills_account: self.rng.chance(60),
            active: self.rng.chance(95),
            ..CompanyDetails::default()
        };
        if let Some(company) = self.known.companies.get(&hotel).copied() {
            if self.rng.chance(30) {
                let request = UpdateCompany { hotel, company, details, expect: None };
                let _ = self.call::<Reservations, _>(&staff(hotel), request)?;
            }
            return Ok(Some(company));
        }
        let created = self.call::<Reservations, _>(&staff(hotel), CreateCompany { hotel, details })?;
        let company = created.ok().map(|company| company.id);
        self.known.companies.extend(company.map(|company| (hotel, company)));
        Ok(company)
    }

    /// An invoice, and some of a payment, a credit note, and the reversal or the allocation of a payment.
    fn keep_account(&mut self, hotel: HotelId, company: CompanyId, until: Date) -> Result<(), Violation> {
        let (manager, letterhead) = (staff(hotel), String::new());
        let request = InvoiceCompany { hotel, company, until, reservation: None, is_test: true, letterhead };
        let invoice = self.call::<Reservations, _>(&manager, request)?.ok().map(|one| one.invoice.content.id);
        if self.rng.chance(70) {
            // A negative amount pays out credit.
            let (amount, method) = ((self.rng.between(1, 460) - 60) * 100, HotelMethod::BankTransfer);
            let invoices = Vec::from_iter(invoice.filter(|_| self.rng.chance(50) && amount > 0));
            let request = RecordCompanyPayment {
                hotel,
                company,
                amount,
                method,
                reference: None,
                value_date: None,
                refuses_excess: false,
                invoices,
            };
            if let Ok(entry) = self.call::<Reservations, _>(&manager, request)? {
                self.known.company_payments.insert((company, entry.number), amount);
            }
        }
        if let Some(invoice) = invoice.filter(|_| self.rng.chance(30)) {
            let _ = self.call::<Reservations, _>(&manager, IssueCreditNote { invoice, expect: None })?;
        }
        let paid = self.known.company_payments.keys().filter(|(own, _)| *own == company);
        let paid: Vec<u32> = paid.map(|(_, entry)| *entry).collect();
        match (self.rng.pick(&paid).copied(), self.rng.below(4)) {
            (Some(entry), 0) => {
                let request = ReverseCompanyPayment { hotel, company, entry, reason: "Entered twice".into() };
                if self.call::<Reservations, _>(&manager, request)?.is_ok() {
                    self.known.company_payments.remove(&(company, entry));
                }
            }
            (Some(entry), 1) => {
                let request = AllocateCompanyPayment { hotel, company, entry, invoices: Vec::new() };
                let _ = self.call::<Reservations, _>(&manager, request)?;
            }
            _ => {}
        }
        Ok(())
    }
}

/// A company owes its charges on all folios, less its payments and its settled commission: on open invoices, or not yet invoiced.
///
/// # Errors
/// The first company for which this does not hold.
pub fn companies_owe_their_charges_less_payments(world: &mut World) -> Result<(), Violation> {
    let mut owed = BTreeMap::<CompanyId, i64>::new();
    for (id, _) in world.known.reservations.clone() {
        for line in world.reservation(id)?.folio.lines {
            if let Some(company) = line.payer.company() {
                *owed.entry(company).or_default() += line.amount;
            }
        }
    }
    for ((company, _), amount) in &world.known.company_payments {
        *owed.entry(*company).or_default() -= amount;
    }
    for (hotel, company) in world.known.companies.clone() {
        let account = world.call::<Reservations, _>(&staff(hotel), GetAccount { hotel, company })?;
        let account = account.map_err(|refused| format!("{company}: {refused:?}"))?;
        let expected = owed.get(&company).copied().unwrap_or(0);
        if account.ages.balance() + account.uninvoiced_total != expected {
            return Err(format!("{company} owes {expected}, and its account has {account:?}"));
        }
    }
    Ok(())
}
