//! Reconciliation findings, for staff and operators.

use std::time::Duration;

use api_types::{Body, Id, Money, Scoped, id, scope};
use contracts::payment_input::FindingResolve;
use contracts::payments::{
    self, FindingDetails, GetFinding, ListFindings, MailAffectedGuest, PAGE_MAX, PaymentCursor,
    ResolveFinding,
};
use contracts::reservations::BookingNumber;
use domain::{HotelId, PaymentId, ReservationId, RoomTypeId};
use edge::{ApiError, Cursor, Json, Limit, Page, Problem, SignedIn, problem_types};
use group::Call;
use poem_openapi::param::Query;
use poem_openapi::{Enum, Object, OpenApi};
use protocol::Timestamp;
use tokio::time::{Instant, timeout_at};

use super::{Api, Tag, failed};
use crate::affected_booking;
use crate::bank::Booking;

/// How long a response waits for the stays and guests of its findings.
const FETCH_MAX: Duration = Duration::from_secs(6);
/// How many of them are fetched at the same time. The bank limits the rate of requests.
const FETCHES_MAX: usize = 8;

/// The kind of difference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "payments::FindingKind")]
pub enum FindingKind {
    /// The bank had charged a payment that was missing here. It was entered again.
    PaymentLost,
    /// The reservation of a captured payment does not exist, is not paid by it, or had other refunds.
    ReservationDiffers,
    /// A reservation is paid by a payment that neither the bank nor Auberge has. Staff has to resolve it.
    PaymentMissing,
    /// The bank has charged a payment twice. Staff has to resolve it.
    ChargedTwice,
    /// A captured payment pays for no booking: the booking or a change of it was lost, or its rooms are gone. Staff books it
    /// again with `lost_reservation_id`, refunds the payment, or resolves the finding. Without an `amount`, the lost booking had only saved a card.
    BookingLost,
    /// A cancellation was lost. If its fee is unknown or unpaid, nothing is collected until staff does so.
    CancellationLost,
    /// A change of a stay with a saved card was lost, or a payment at the hotel, a discount or a waived fee. The card is not charged
    /// on schedule until it is entered again.
    ChangeLost,
}

/// How a difference ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "payments::FindingOutcome")]
pub enum FindingOutcome {
    /// The reservation is confirmed.
    Confirmed,
    /// The reservation was entered as cancelled again.
    Cancelled,
    /// The payment is refunded.
    Refunded,
    /// The reservation has the refunds of its payment again.
    Updated,
    /// Both sides agreed meanwhile.
    Agreed,
    /// Staff has resolved it.
    Resolved,
}

/// A difference between the bank, payments and reservations.
#[derive(Clone, PartialEq, Eq, Object, edge::WriteJson, derive_more::Debug)]
#[oai(skip_serializing_if_is_none)]
// Personal data is never logged.
#[debug("Finding({payment_id:?})")]
pub struct Finding {
    /// The payment. There is at most one finding of each.
    pub payment_id: Id<PaymentId>,
    /// The reservation that it is for.
    pub reservation_id: Id<ReservationId>,
    /// The hotel, if it is known.
    pub hotel_id: Option<Id<HotelId>>,
    /// The kind of difference.
    pub kind: FindingKind,
    /// Whether staff has to resolve it. All others are resolved without staff.
    pub needs_staff: bool,
    /// When it was found.
    pub found_at: edge::Instant,
    /// How it ended; absent while it is open.
    pub outcome: Option<FindingOutcome>,
    /// When it ended. It is listed for another 30 days.
    pub ended_at: Option<edge::Instant>,
    /// The action that staff took.
    pub note: Option<String>,
    /// The number by which the guest knows the booking.
    pub booking_number: String,
    /// Whether the guest's paid booking or payment was lost.
    pub guest_affected: bool,
    /// When the email about that was queued.
    pub mailed_at: Option<edge::Instant>,
    /// The captured amount in minor units, if the payment is known.
    pub amount: Option<i64>,
    /// The currency of `amount` (ISO 4217), such as `EUR`.
    pub currency: Option<String>,
    /// The part of it that is refunded, or being refunded.
    pub refunded: Option<Money>,
    /// The name of the hotel. Like the dates and the guest, it is absent while its source, which may be the bank, is unavailable.
    pub hotel_name: Option<String>,
    /// The day of arrival.
    pub check_in: Option<edge::Date>,
    /// The day of departure.
    pub check_out: Option<edge::Date>,
    /// The name of the guest.
    pub guest_name: Option<String>,
    /// The email address of the guest.
    pub guest_email: Option<String>,
    /// The rooms that are held for a lost booking while the finding is open. Absent if it was cancelled.
    pub held_rooms: Option<Vec<FindingRooms>>,
}

/// Rooms of one type that are held for a lost booking.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct FindingRooms {
    /// The room type.
    pub room_type_id: Id<RoomTypeId>,
    /// The day of arrival.
    pub check_in: edge::Date,
    /// The day of departure.
    pub check_out: edge::Date,
    /// The number of rooms.
    pub rooms: u32,
}

/// The operations on findings.
pub struct FindingsApi(pub(super) Api);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl FindingsApi {
    /// List findings
    ///
    /// The bank, payments and reservations are compared every hour by default, and at once after a loss of data. They differ when a group was recovered from
    /// a replica that lagged, or a backup was restored. Newest first: those of your hotels, or all for an administrator.
    #[oai(path = "/findings", method = "get", operation_id = "listFindings")]
    async fn list(
        &self,
        #[oai(scope = "ListFindings::SCOPE")] caller: SignedIn,
        /// Only findings that have not ended
        open: Query<Option<bool>>,
        /// Only findings of guests whose paid booking or payment was lost
        guest_affected: Query<Option<bool>>,
        /// Only if found, ended or mailed at or after this instant
        updated_since: Query<Option<edge::Instant>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<Finding>>, ApiError> {
        let open = open.0.unwrap_or_default();
        let updated_since = updated_since.0.map(Timestamp::from);
        let affected = guest_affected.0.unwrap_or_default();
        let filters = ("listFindings", open, affected, updated_since);
        let cursors = self.0.settings.cursors.of(&caller);
        let after: Option<PaymentCursor> = cursors.decode(&filters, cursor.0)?;
        let call = &caller.call();
        let missing = &group::Missing::default();
        let read = |after: Option<PaymentCursor>| async move {
            let request = ListFindings { open, after, limit: PAGE_MAX };
            let pages = use_cases::hotels::list_for_staff(&self.0.client, call, request);
            let pages = pages.await.map_err(failed)?;
            let mut findings: Vec<_> = missing.note(pages).into_iter().flatten().collect();
            findings.sort_by_key(|finding| std::cmp::Reverse(position(finding)));
            let more = findings.len() >= PAGE_MAX as usize;
            findings.truncate(PAGE_MAX as usize);
            Ok::<_, ApiError>((findings, more))
        };
        let changed_at = |finding: &payments::Finding| {
            finding.found_at.max(finding.ended_at.max(finding.mailed_at).unwrap_or_default())
        };
        let matches = |finding: &payments::Finding| {
            updated_since.is_none_or(|since| changed_at(finding) >= since)
                && (finding.guest_affected || !affected)
        };
        let (findings, next) = edge::read_matching(limit.0.get(), after, position, matches, read).await?;
        let next_cursor = next.map(|next| cursors.encode(&filters, &next));
        let mut items = Vec::new();
        let deadline = Instant::now() + FETCH_MAX;
        for some in findings.chunks(FETCHES_MAX) {
            let reads: Vec<_> =
                some.iter().map(|finding| self.read(call, finding.payment, deadline)).collect();
            items.extend(futures::future::try_join_all(reads).await?);
        }
        Ok(Json(Page { items, next_cursor, unreachable: missing.groups() }))
    }

    /// Get a finding
    ///
    /// With the stay and the guest. If the booking was lost, they are read from the bank.
    #[oai(path = "/findings/:payment_id", method = "get", operation_id = "getFinding")]
    async fn get(
        &self,
        #[oai(scope = "scope::PAYMENTS_READ", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The payment of the finding
        #[oai(name = "payment_id")]
        id::Path(payment): id::Path<PaymentId>,
    ) -> Result<Json<Finding>, ApiError> {
        Ok(Json(self.read(&caller.call(), payment, Instant::now() + FETCH_MAX).await?))
    }

    /// Email the guest of a finding
    ///
    /// Tells a guest that their booking or payment was lost, in their language. Repeating it sends no second email.
    #[oai(path = "/findings/:payment_id/mail", method = "post", operation_id = "mailFindingGuest")]
    async fn mail(
        &self,
        #[oai(scope = "MailAffectedGuest::SCOPE")] caller: SignedIn,
        /// The payment of the finding
        #[oai(name = "payment_id")]
        id::Path(payment): id::Path<PaymentId>,
    ) -> Result<Json<Finding>, ApiError> {
        let call = caller.call();
        let details = self.0.call(&call, GetFinding { payment }).await?;
        let booking = self.booking(&details, Instant::now() + FETCH_MAX).await?;
        if booking.as_ref().is_none_or(|booking| booking.guest_email.is_none()) {
            let detail = "No email was sent: the guest's address is not known.";
            return Err(Problem::new(&problem_types::CONFLICT).detail(detail).into());
        }
        let finding = self.0.call(&call, MailAffectedGuest { payment }).await?;
        Ok(Json(Finding::new(FindingDetails { finding, ..details }, booking)))
    }

    /// Resolve a finding
    ///
    /// Records how staff resolved a finding that `needs_staff`. No money moves: to refund a lost booking, create a refund of its
    /// payment instead, which ends the finding. The rooms that were held for it go on sale. Repeating it changes nothing.
    #[oai(path = "/findings/:payment_id/resolve", method = "post", operation_id = "resolveFinding")]
    async fn resolve(
        &self,
        #[oai(scope = "ResolveFinding::SCOPE")] caller: SignedIn,
        /// The payment of the finding
        #[oai(name = "payment_id")]
        id::Path(payment): id::Path<PaymentId>,
        resolution: Body<FindingResolve>,
    ) -> Result<Json<Finding>, ApiError> {
        let request = ResolveFinding { payment, note: resolution.0.note };
        let call = caller.call();
        self.0.call(&call, request).await?;
        Ok(Json(self.read(&call, payment, Instant::now() + FETCH_MAX).await?))
    }
}

impl FindingsApi {
    /// A finding is still useful without its stay and guest, so a failure to fetch them is ignored.
    async fn read(&self, call: &Call, payment: PaymentId, deadline: Instant) -> Result<Finding, ApiError> {
        let details = self.0.call(call, GetFinding { payment }).await?;
        let booking = self.booking(&details, deadline).await.ok().flatten();
        Ok(Finding::new(details, booking))
    }

    async fn booking(
        &self,
        details: &FindingDetails,
        deadline: Instant,
    ) -> Result<Option<Booking>, ApiError> {
        let fetch = async {
            let own = Call::bearer(self.0.own_token().await.ok()?, FETCH_MAX);
            affected_booking::booking(&self.0.client, &own, self.0.settings.bank.as_ref(), details).await.ok()
        };
        timeout_at(deadline, fetch).await.ok().flatten().ok_or_else(|| ApiError::unavailable(5))
    }
}

const fn position(finding: &payments::Finding) -> PaymentCursor {
    PaymentCursor { created_at: finding.found_at, payment: finding.payment }
}

impl Finding {
    fn new(details: FindingDetails, booking: Option<Booking>) -> Self {
        let FindingDetails { finding, captured, refunded, held_rooms, .. } = details;
        let rooms = |one: &payments::BookedRooms| FindingRooms {
            room_type_id: Id(one.room_type),
            check_in: api_types::date(one.check_in),
            check_out: api_types::date(one.check_out),
            rooms: one.rooms,
        };
        let booking = booking.as_ref();
        let known = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        Self {
            payment_id: Id(finding.payment),
            reservation_id: Id(finding.reservation),
            hotel_id: finding.hotel.map(Id),
            kind: finding.kind.into(),
            needs_staff: finding.kind.needs_staff(),
            found_at: finding.found_at.into(),
            outcome: finding.outcome.map(Into::into),
            ended_at: finding.ended_at.map(Into::into),
            note: finding.note,
            booking_number: BookingNumber::from(finding.reservation).to_string(),
            guest_affected: finding.guest_affected,
            mailed_at: finding.mailed_at.map(Into::into),
            amount: captured.map(|money| money.amount),
            currency: captured.map(|money| money.currency.to_string()),
            refunded: captured
                .filter(|_| refunded > 0)
                .map(|captured| Money::new(refunded, captured.currency)),
            hotel_name: booking.and_then(|booking| known(&booking.hotel_name)),
            check_in: booking.map(|booking| api_types::date(booking.check_in)),
            check_out: booking.map(|booking| api_types::date(booking.check_out)),
            guest_name: booking.and_then(|booking| known(&booking.guest_name)),
            guest_email: booking.and_then(|booking| booking.guest_email.clone()),
            held_rooms: (!held_rooms.is_empty()).then(|| held_rooms.iter().map(rooms).collect()),
        }
    }
}
