//! Fetches the stay and guest details for a finding, which stores neither.

use contracts::payments::{FindingDetails, GetAccountSecrets};
use contracts::reservations::{GetReceiptDetails, Guest, Refusal};
use group::{Call, Client, Failure};

use crate::bank::{Bank, BankError, Booking};

/// The guest of a finding and their language, as far as they are known. `own` is a call made as this service.
///
/// # Errors
/// If a source is currently unavailable.
pub async fn affected_guest(
    client: &Client,
    own: &Call,
    bank: &Bank,
    details: &FindingDetails,
) -> Result<Option<(Guest, String)>, String> {
    let booked = booking(client, own, Some(bank), details).await?;
    Ok(booked
        .map(|one| (Guest { name: one.guest_name, email: one.guest_email, phone: None }, one.guest_language)))
}

/// The booking from the most up-to-date source that has it: the reservation, the payment, or the bank. `own`
/// is a call made as this service.
///
/// # Errors
/// If a source is currently unavailable.
pub(crate) async fn booking(
    client: &Client,
    own: &Call,
    bank: Option<&Bank>,
    details: &FindingDetails,
) -> Result<Option<Booking>, String> {
    let reservation = details.finding.reservation;
    let payment = details.finding.payment;
    let amount = details.captured.map_or(0, |captured| captured.amount);
    match client.call(own, GetReceiptDetails { reservation, payment, amount }).await {
        Ok(payable) => return Ok(Some(payable.into())),
        Err(Failure::Refused(Refusal::NoSuchReservation)) => {}
        Err(failure) => return Err(failure.to_string()),
    }
    // Use the payment's copy even if it has no email address: an erased address must not be fetched from the
    // bank.
    if let Some(payable) = &details.payable {
        return Ok(Some(payable.clone().into()));
    }
    let (Some(bank), Some(intent)) = (bank, &details.intent) else { return Ok(None) };
    let bank = match details.account.clone() {
        None => bank.clone(),
        Some(account) => {
            let hotel = account.0;
            let secrets = client.call(own, GetAccountSecrets { account }).await;
            let Some(secrets) = secrets.map_err(|failure| failure.to_string())? else { return Ok(None) };
            bank.of_account(hotel, &secrets.keys)?
        }
    };
    match bank.retrieve_with_booking(intent).await {
        Ok((_, booking)) if details.is_erased => {
            Ok(booking.map(|booking| Booking { guest_name: String::new(), guest_email: None, ..booking }))
        }
        Ok((_, booking)) => Ok(booking),
        Err(unavailable @ BankError::Unavailable { .. }) => Err(unavailable.to_string()),
        Err(BankError::Declined { .. } | BankError::Refused { .. }) => Ok(None),
    }
}
