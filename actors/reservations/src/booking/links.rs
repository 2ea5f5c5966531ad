//! Replaces a reservation's secret link, at the request of the guest or the hotel, or when the guest's email
//! address changes.

use contracts::reservations::{MailLink, Refusal, Reservation, RevokeLinks, SendLink, TimelineEvent};
use protocol::Timestamp;

use crate::booking::{mail_guest, record, require_status, save};
use crate::hotel::mail_limits;
use crate::hotel::mail_limits::Wording;
use crate::{Occasion, Turn, frame};

/// The shortest time between two mails with a new link, in seconds.
const SEND_INTERVAL_SECS: i64 = 60;

#[group::handler]
fn send_link(turn: &mut Turn<'_>, request: SendLink) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    // Until confirmation, nothing shows that the address belongs to the guest.
    require_status(&reservation, Reservation::was_confirmed)?;
    // The rate limit uses the server's clock, not the hotel's.
    let server_now = turn.now();
    let wait = wait_millis(&reservation, server_now);
    if wait > 0 {
        let wait_secs = u32::try_from((wait + 999) / 1_000).unwrap_or(u32::MAX);
        return Err(Refusal::LinkJustSent { wait_secs });
    }
    // Without its mail, a new link would only lock the guest out.
    if let Some(email) = &reservation.booker.guest.email {
        mail_limits::count(turn, reservation.hotel, Wording::of_booking(&reservation), email)?;
    }
    // No refusals below this line.
    reservation.correspondence.link_sent_at = Some(server_now);
    replace_link(&mut reservation, now);
    mail_guest(turn, Occasion::LinkReplaced { number: reservation.correspondence.link }, &mut reservation);
    Ok(save(turn, reservation, now))
}

/// Resends the current link. It is not replaced, because knowing a booking number and email address must not
/// be enough to invalidate the guest's link. The reply does not reveal whether a mail was sent.
#[group::handler]
fn mail_link(turn: &mut Turn<'_>, request: MailLink) {
    let Some((mut reservation, now)) = frame::load(turn, request.reservation) else { return };
    let server_now = turn.now();
    let is_too_early = wait_millis(&reservation, server_now) > 0;
    if is_too_early || !(reservation.was_confirmed() || reservation.open_option().is_some()) {
        return;
    }
    reservation.correspondence.link_sent_at = Some(server_now);
    mail_guest(turn, Occasion::LinkRequested { at: server_now }, &mut reservation);
    save(turn, reservation, now);
}

#[group::handler]
fn revoke_links(turn: &mut Turn<'_>, request: RevokeLinks) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    replace_link(&mut reservation, now);
    Ok(save(turn, reservation, now))
}

/// Invalidates the current link.
pub(crate) fn replace_link(reservation: &mut Reservation, now: Timestamp) {
    reservation.correspondence.link = reservation.correspondence.link.saturating_add(1);
    record(reservation, now, TimelineEvent::LinkReplaced);
}

/// The time until the next mail with a link is allowed; not positive if it is allowed now.
fn wait_millis(reservation: &Reservation, server_now: Timestamp) -> i64 {
    let sent_at = reservation.correspondence.link_sent_at;
    sent_at.map_or(0, |at| at.plus_secs(SEND_INTERVAL_SECS).millis() - server_now.millis())
}
