//! Finds a booking by its number and the guest's mail address.

use contracts::reservations::{BookingNumber, FindBooking, MailLink};
use group::{Call, Client, Failure};

/// Mails the guest the link, if there is such a booking. It is not opened for whoever asks: number and address are on invoices and
/// luggage, and only the guest reads the mailbox. This runs after the response, so that the response takes as long whether or
/// not there is a booking. `call` is in the name of the service that was asked.
pub fn mail_link(client: Client, call: Call, number: BookingNumber, email: String) {
    tokio::spawn(async move {
        if let Err(why) = find(&client, &call, number, email).await {
            tracing::warn!(why, "the link to a booking was not mailed");
        }
    });
}

async fn find(client: &Client, call: &Call, number: BookingNumber, email: String) -> Result<(), String> {
    let bookings = client.call_available_shards(call, FindBooking { number, email }).await;
    let bookings = bookings.map_err(|failure| failure.to_string())?;
    for reservation in bookings.replies.into_iter().flatten() {
        match client.call(call, MailLink { reservation }).await {
            Ok(()) | Err(Failure::Refused(_)) => {}
            Err(failure) => return Err(failure.to_string()),
        }
    }
    if bookings.missing.is_empty() {
        Ok(())
    } else {
        Err(format!("{} did not answer", bookings.missing.join(", ")))
    }
}
