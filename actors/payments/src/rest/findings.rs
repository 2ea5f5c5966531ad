//! Differences that the reconciliation has found, for staff and operators.

use contracts::payments::{self, ListFindings, PAGE_MAX, PaymentCursor, ResolveFinding};
use edge::{ApiError, Cursor, Cursors, Json, Limit, Page, SignedIn};
use group::Client;
use poem_openapi::param::{Path, Query};
use poem_openapi::{Enum, Object, OpenApi};
use protocol::Timestamp;

use super::{Tag, failed};

/// The kind of difference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum FindingKind {
    /// The bank had charged a payment that was missing here. It was entered again.
    PaymentLost,
    /// The reservation of a captured payment does not exist, is not paid by it, or had other refunds.
    ReservationDiffers,
    /// A reservation is paid by a payment that neither the bank nor Auberge has. Staff has to resolve it.
    PaymentMissing,
    /// The bank has charged a payment twice. Staff has to resolve it.
    ChargedTwice,
}

/// How a difference ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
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
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct Finding {
    /// The payment. There is at most one finding of each.
    pub payment_id: String,
    /// The reservation that it is for.
    pub reservation_id: String,
    /// The hotel, if it is known.
    #[oai(skip_serializing_if_is_none)]
    pub hotel_id: Option<String>,
    /// The kind of difference.
    pub kind: FindingKind,
    /// Whether staff has to resolve it. All others are resolved without staff.
    pub needs_staff: bool,
    /// When it was found.
    pub found_at: edge::Instant,
    /// How it ended; absent while it is open.
    #[oai(skip_serializing_if_is_none)]
    pub outcome: Option<FindingOutcome>,
    /// When it ended. It is listed for another 30 days.
    #[oai(skip_serializing_if_is_none)]
    pub ended_at: Option<edge::Instant>,
    /// The action that staff took.
    #[oai(skip_serializing_if_is_none)]
    pub note: Option<String>,
}

/// The action that staff took to resolve a difference.
#[derive(Debug, Clone, Object)]
pub struct FindingResolve {
    /// For example `Second charge refunded at the bank on 24 November`.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub note: String,
}

/// The operations on findings.
pub struct FindingsApi {
    pub(super) client: Client,
    pub(super) cursors: Cursors,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl FindingsApi {
    /// List findings
    ///
    /// The bank, payments and reservations are compared all the time. They differ after data was lost: a group was recovered from
    /// a replica that lagged, or a backup was restored. Newest first: those of your hotels, or all for an administrator.
    #[oai(path = "/findings", method = "get", operation_id = "listFindings")]
    async fn list(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        /// Only findings that have not ended
        open: Query<Option<bool>>,
        /// Only if found or ended at or after this instant
        updated_since: Query<Option<edge::Instant>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<Finding>>, ApiError> {
        let open = open.0.unwrap_or_default();
        let updated_since = updated_since.0.map(Timestamp::from);
        let filters = ("listFindings", open, updated_since);
        let cursors = self.cursors.of(&caller);
        let after: Option<PaymentCursor> = cursors.decode(&filters, cursor.0)?;
        let call = &caller.call();
        let read = |after: Option<PaymentCursor>| async move {
            let request = ListFindings { open, after, limit: PAGE_MAX };
            let pages = self.client.call_every_shard(call, request).await.map_err(failed)?;
            let mut found: Vec<_> = pages.into_iter().flatten().collect();
            found.sort_by_key(|finding| std::cmp::Reverse(position(finding)));
            let more = found.len() >= PAGE_MAX as usize;
            found.truncate(PAGE_MAX as usize);
            Ok::<_, ApiError>((found, more))
        };
        let changed_at =
            |finding: &payments::Finding| finding.found_at.max(finding.ended_at.unwrap_or_default());
        let matches =
            |finding: &payments::Finding| updated_since.is_none_or(|since| changed_at(finding) >= since);
        let (found, next) = edge::read_matching(limit.0.get(), after, position, matches, read).await?;
        let next_cursor = next.map(|next| cursors.encode(&filters, &next));
        Ok(Json(Page { items: found.into_iter().map(Finding::from).collect(), next_cursor }))
    }

    /// Resolve a finding
    ///
    /// Records how staff resolved a finding that `needs_staff`. Repeating it changes nothing.
    #[oai(path = "/findings/:payment_id/resolve", method = "post", operation_id = "resolveFinding")]
    async fn resolve(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        /// The payment of the finding
        payment_id: Path<String>,
        resolution: Json<FindingResolve>,
    ) -> Result<Json<Finding>, ApiError> {
        let payment = api_types::id_in_path(&payment_id)?;
        let request = ResolveFinding { payment, note: resolution.0.note };
        let finding = self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(Json(finding.into()))
    }
}

const fn position(finding: &payments::Finding) -> PaymentCursor {
    PaymentCursor { created_at: finding.found_at, payment: finding.payment }
}

impl From<payments::Finding> for Finding {
    fn from(finding: payments::Finding) -> Self {
        Self {
            payment_id: finding.payment.to_string(),
            reservation_id: finding.reservation.to_string(),
            hotel_id: finding.hotel.map(|hotel| hotel.to_string()),
            kind: match finding.kind {
                payments::FindingKind::PaymentLost => FindingKind::PaymentLost,
                payments::FindingKind::ReservationDiffers => FindingKind::ReservationDiffers,
                payments::FindingKind::PaymentMissing => FindingKind::PaymentMissing,
                payments::FindingKind::ChargedTwice => FindingKind::ChargedTwice,
            },
            needs_staff: finding.kind.needs_staff(),
            found_at: finding.found_at.into(),
            outcome: finding.outcome.map(|outcome| match outcome {
                payments::FindingOutcome::Confirmed => FindingOutcome::Confirmed,
                payments::FindingOutcome::Cancelled => FindingOutcome::Cancelled,
                payments::FindingOutcome::Refunded => FindingOutcome::Refunded,
                payments::FindingOutcome::Updated => FindingOutcome::Updated,
                payments::FindingOutcome::Agreed => FindingOutcome::Agreed,
                payments::FindingOutcome::Resolved => FindingOutcome::Resolved,
            }),
            ended_at: finding.ended_at.map(Into::into),
            note: finding.note,
        }
    }
}
