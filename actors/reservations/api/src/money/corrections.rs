//! Staff puts a bill right: write-offs, split charges, explained refunds, and reinstated cancellations.

use api_types::{Body, OptionalBody, Payer, Scoped, id, scope};
use contracts::reservations::{
    ExplainRefund, ExternalAmount, NewLine, PostLine, ReasonInput, RefundExplain, Reinstate, ReinstateRoom,
    SplitLine, WriteOff, WriteOffInput,
};
use domain::input::{Amount, PositiveAmount};
use domain::{ReservationId, StayId};
use edge::{ApiError, Created, Expected, SignedIn, WithETag};
use input::Input;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;

use super::postings::{created, problem_at};
use crate::reservation::folio::{Folio, FolioLine};
use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A part of a guest's balance that the hotel gives up.
#[derive(Input)]
struct WriteOffCreate {
    #[input(flatten)]
    part: WriteOffInput,
    /// The booker or a guest. By default the only one with a balance, or else the booker.
    payer: Option<Payer>,
}

/// The part to split off a charge.
#[derive(Input)]
struct FolioLineSplit {
    /// In minor units, with its taxes. It must be less than the line's `amount`.
    #[input(PositiveAmount)]
    amount: i64,
    /// The payer of this part; by default that of the line, but a night or an extra needs another. The rest keeps its payer.
    payer: Option<Payer>,
}

/// The right value of an amount from another system.
#[derive(Input)]
struct ExternalAmountCorrect {
    /// The amount to correct.
    kind: ExternalAmount,
    /// Its whole new value in minor units, and not the difference. It can be 0.
    #[input(Amount)]
    amount: i64,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Write off a balance
    ///
    /// Posts a `write_off` line, also after a cancellation or an erasure. Revenue, taxes and invoices stay as they are. A payment that
    /// comes after all reverses it first, and `reverseFolioLine` takes it back. A company's debts are written off on its account.
    /// People need a recent sign-in. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/write-offs",
        method = "post",
        operation_id = "createWriteOff"
    )]
    async fn write_off(
        &self,
        #[oai(scope = "WriteOff::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<WriteOffCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let WriteOffCreate { part, payer } = new.0;
        let call = caller.call();
        let request = WriteOff {
            reservation,
            amount: self.0.money(&call, reservation, part.amount).await?,
            kind: part.kind,
            reason: part.why.reason,
            payer: payer.map(|payer| payer.into_contract(reservation)).transpose()?,
            expect,
        };
        Ok(created(self.0.call(&call, request).await?))
    }

    /// Split a charge
    ///
    /// An incidental or a fee is reversed, and two lines with `split_from_line_number` share its amount, its taxes and its discounts. A night or
    /// an extra stays whole and needs another `payer`: two lines of the kind `share` pass `amount` to that payer, up to what its
    /// discounts have left. They follow the charge and lapse with it, and reversing either takes both back. Other lines,
    /// and those on a valid invoice, get 409 `not-splittable`. Nothing is refunded, as with `moveFolioLines`. `If-Match` and `ETag` have
    /// the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines/:line_number/split",
        method = "post",
        operation_id = "splitFolioLine"
    )]
    async fn split(
        &self,
        #[oai(scope = "SplitLine::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The line
        line_number: Path<u32>,
        part: Body<FolioLineSplit>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let FolioLineSplit { amount, payer } = part.0;
        let payer = payer.map(|payer| payer.into_contract(reservation)).transpose()?;
        let request = SplitLine { reservation, line: line_number.0, amount, payer, expect };
        self.0.call(&caller.call(), request).await.map(Folio::with_etag)
    }

    /// Explain a refund
    ///
    /// A refund in the bank's dashboard that exceeds the payer's credit raises the balance, and is never collected automatically. This
    /// makes it a discount, or confirms that it is due again. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/explain-refund",
        method = "post",
        operation_id = "explainRefund"
    )]
    async fn explain_refund(
        &self,
        #[oai(scope = "ExplainRefund::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        choice: Body<RefundExplain>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let RefundExplain { payment_id, beyond_credit, why } = choice.0;
        let request =
            ExplainRefund { reservation, payment: payment_id, beyond_credit, reason: why.reason, expect };
        let call = caller.call();
        let refused = |refusal| problem_at("/beyond_credit", refusal);
        let changed =
            self.0.client.call(&call, request).await.map_err(|failure| edge::api_error(failure, refused))?;
        Ok(self.0.with_etag(&call, changed).await)
    }

    /// Correct an amount of a portal or a former system
    ///
    /// Posts the difference. A portal collects at most the price of its rooms and their fees, and only credit can be paid back. A `fee`
    /// or a `collected` amount closes the task `portal_amount`, and stands until the portal states another. No card is charged or
    /// refunded. A reservation without such an amount gets 409. For the money of a former system, people need a recent sign-in.
    /// Repeating it changes nothing. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/correct-external-amount",
        method = "post",
        operation_id = "correctExternalAmount"
    )]
    async fn correct_external_amount(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<ExternalAmountCorrect>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let ExternalAmountCorrect { kind, amount } = new.0;
        let request = PostLine { expect, ..PostLine::new(reservation, NewLine::External { kind, amount }) };
        Ok(Folio::with_etag(self.0.call(&caller.call(), request).await?.reservation))
    }

    /// Reinstate one cancelled room
    ///
    /// Like `reinstateReservation`, for a room that `cancelStay` has cancelled. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/reinstate",
        method = "post",
        operation_id = "reinstateStay"
    )]
    async fn reinstate_stay(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The id that the room had
        id::Path(stay_id): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay_id)?;
        self.0.change(&caller.call(), ReinstateRoom { reservation, stay, expect }).await
    }

    /// Reinstate a cancelled reservation
    ///
    /// It is confirmed again on its former terms and prices, until its check-out time and if its rooms are free. Restrictions do not
    /// apply. Its fee is reversed, its charges and discounts return, credit notes stay, and the guest is mailed. Money that has gone back
    /// is due again, and is never collected automatically. If the guest or a partner has cancelled, the saved card is not charged for
    /// the rest either: they get a payment link. A hold, and a booking that its portal has cancelled, get 409 `not-reinstatable`.
    /// The `reason` is kept as a note for staff. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/reinstate",
        method = "post",
        operation_id = "reinstateReservation"
    )]
    async fn reinstate(
        &self,
        #[oai(scope = "Reinstate::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        why: OptionalBody<ReasonInput>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.0.change(&caller.call(), Reinstate { reservation, reason: why.0.reason, expect }).await
    }
}
