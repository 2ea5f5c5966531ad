//! Records the shares of a transfer, as staff would enter each.

use contracts::payments::{self, BankMode, HotelMethod};
use contracts::reservations::{
    CompanyRefusal, Debtor, LineFingerprint, LineNote, PaymentOpening, Payout, RecordCompanyPayment,
    RecordPayment, RecordTransfer, Refusal, SettleBookings, TRANSFER_SHARES_MAX, TransferRecord,
    TransferShare,
};
use domain::{HotelId, Money, PaymentId, ReservationId};

use super::fingerprints::{RECORDED_LINES, RecordedLine};
use super::transfers::{self, COMPANY_TRANSFERS};
use crate::booking::bank::start;
use crate::booking::settlements;
use crate::companies::ledger::last_entry;
use crate::frame::{clock, zone};
use crate::hotel::limits::{VALUE_DATE_YEARS_MAX, is_value_date};
use crate::invoices::account;
use crate::records::BANK;
use crate::{Turn, frame};

/// A refusal discards the writes of earlier shares.
#[group::handler]
fn record(turn: &mut Turn<'_>, request: RecordTransfer) -> Result<Vec<(ReservationId, PaymentId)>, Refusal> {
    let RecordTransfer { hotel, note, reference, shares } = request;
    let date = note.fingerprint.date;
    let settings = frame::hotel(turn, hotel)?;
    if !is_value_date(date, zone::date_at(turn, &settings.time_zone, clock::now(turn, hotel))) {
        return Err(CompanyRefusal::ValueDate { years_max: VALUE_DATE_YEARS_MAX.into() }.into());
    }
    if shares.len() > TRANSFER_SHARES_MAX || note.fingerprint.payer.len() > TRANSFER_SHARES_MAX {
        return Err(CompanyRefusal::TooManyAllocations { max: TRANSFER_SHARES_MAX as u32 }.into());
    }
    let (method, value_date) = (HotelMethod::BankTransfer, Some(date));
    let (mut opened, mut records) = (Vec::new(), Vec::new());
    for TransferShare { debtor, amount, invoices, payer, bookings, others } in shares {
        let require_new = |equal: usize| (equal <= others as usize).ok_or(Refusal::Changed);
        match debtor {
            Debtor::Booking(id) => {
                let booking = frame::load(turn, id).filter(|(booking, _)| booking.hotel == hotel);
                let (booking, _) = booking.ok_or(Refusal::NoSuchReservation)?;
                let known = transfers::of_booking(&booking);
                require_new(known.filter(|one| (one.amount, one.date) == (amount, date)).count())?;
                let payment = RecordPayment {
                    reservation: id,
                    method,
                    amount: Some(Money::new(amount, settings.currency)),
                    value_date,
                    mode: turn.get(&BANK, &0).unwrap_or(BankMode::None),
                    invoice: invoices.first().copied(),
                    payer,
                };
                // A payment that is still open may be this very transfer.
                match start::at_hotel(turn, &payment)? {
                    PaymentOpening::Opened(payment) => {
                        opened.push((id, payment));
                        records.push(TransferRecord::Payment { reservation: id, payment });
                    }
                    PaymentOpening::NotPayable(why) => return Err(Refusal::NotPayable(why)),
                    PaymentOpening::Refused(payments::Refusal::PaymentOpen(_)) => {
                        return Err(Refusal::PaymentOpen);
                    }
                    PaymentOpening::Refused(_) => {
                        let why = payments::NotPayable::InvalidAmount { currency: settings.currency };
                        return Err(Refusal::NotPayable(why));
                    }
                }
            }
            Debtor::Company(company) => {
                let limit = others as usize + 1;
                require_new(turn.scan(&COMPANY_TRANSFERS, &(company, date, amount), limit).len())?;
                let reference = reference.clone();
                if bookings.is_empty() {
                    let payment = RecordCompanyPayment {
                        hotel,
                        company,
                        amount,
                        method,
                        reference,
                        value_date,
                        invoices,
                        refuses_excess: false,
                    };
                    let number = account::record_payment(turn, payment)?.number;
                    records.push(TransferRecord::Entry { company, number, settlement: None });
                } else {
                    let payout = Some(Payout { amount, method, reference, value_date });
                    let settle = SettleBookings { hotel, company, reservations: bookings, payout };
                    let settlement = Some(settlements::settle(turn, settle)?.number);
                    let number = last_entry(turn, company).map_or(0, |(number, _)| number);
                    records.push(TransferRecord::Entry { company, number, settlement });
                }
            }
        }
    }
    store_note(turn, hotel, note, records)?;
    Ok(opened)
}

/// Two colleagues can assign one line to different debtors, so only the notes show that it is recorded already.
fn store_note(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    note: LineNote,
    mut records: Vec<TransferRecord>,
) -> Result<(), Refusal> {
    let LineFingerprint { amount, date, .. } = note.fingerprint;
    let rows = turn.scan(&RECORDED_LINES, &(hotel, amount, date), usize::MAX);
    let known = || rows.iter().map(|(_, known)| known);
    let equal = known().filter(|known| known.note.fingerprint == note.fingerprint);
    if equal.count() != note.equal_notes as usize
        || known().any(|known| note.replaces.is_some() && known.note.replaces == note.replaces)
    {
        return Err(Refusal::Changed);
    }
    if let Some(voided) = known().find(|known| records.is_empty() && Some(known.number) == note.replaces) {
        records.clone_from(&voided.records);
    }
    let number = rows.len() as u32;
    turn.put(&RECORDED_LINES, &(hotel, amount, date, number), &RecordedLine { number, note, records });
    Ok(())
}
