//! Confirms a hold for which nothing is due now.

use api_types::{OptionalBody, id, scope};
use contracts::reservations::{Awaited, EmailCode, GetReservation, Reservation, UnpaidLimit};
use domain::ReservationId;
use edge::{ApiError, Expected, Problem, SignedIn, WithETag, problem_types};
use group::Failure;
use input::{Code, Input, Shape};
use poem_openapi::OpenApi;
use use_cases::confirmation::confirm;

use super::response::ReservationResponse;
use crate::reservation::enquiries::with_enquiry_url;
use crate::{Shared, Tag, problems};

pub(crate) struct Api(pub Shared);

struct SixDigits;

input::text_form!(
    SixDigits,
    EmailCode,
    Shape::line(6, 20),
    Code::new("not-an-email-code"),
    EmailCode(0),
    |text| text.parse().ok().filter(|_| text.chars().count() <= 20)
);

/// The proof of a guest's email address, and the choice of a transfer.
#[derive(Input)]
struct ReservationConfirm {
    /// The six digits that the guest was mailed.
    #[input(Option<SixDigits>)]
    email_code: Option<EmailCode>,
    /// Whether the guest pays the amount that is due now by bank transfer: see `payment.transfer_days` of the offer. The reservation
    /// then has a `payment.deposit`, and counts as unpaid for the limits until that has arrived.
    #[input(default)]
    by_transfer: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reservations")]
impl Api {
    /// Confirm a reservation without a payment
    ///
    /// For a hold for which nothing is due now. 409 `payment-required` if it needs a payment or a card, by its rate plan or because a
    /// limit of unpaid bookings is reached. Unless it is the verified address of the user's account, the guest is mailed a code, at most once a minute: 409
    /// `email-code-required`, and 422 for a wrong code. 409 `too-many-holds` if a limit is reached and nothing can be paid.
    /// Partners and staff have no limits and need no code. Confirming again returns the same reservation.
    ///
    /// It also accepts an option. If staff confirms one that awaits a payment, that amount becomes a deposit with a due date.
    #[oai(
        path = "/reservations/:reservation_id/confirm",
        method = "post",
        operation_id = "confirmReservation"
    )]
    async fn confirm(
        &self,
        #[oai(scope = "scope::RESERVATIONS_WRITE", scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        proof: OptionalBody<ReservationConfirm>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let ReservationConfirm { email_code: code, by_transfer } = proof.0;
        let call = caller.call();
        let client = &self.0.client;
        let booking = match confirm(client, &call, &call, reservation, code, by_transfer, expect).await {
            Err(Failure::Refused(refusal)) if refusal.invites_enquiry() => {
                let hotel = self.0.call(&call, GetReservation { reservation }).await?.hotel;
                return Err(with_enquiry_url(crate::problem(refusal).into(), hotel));
            }
            booking => booking.map_err(api_types::failed)?,
        };
        match obstacle(&booking, code.is_some()) {
            Some(problem) => Err(problem.into()),
            None => Ok(self.0.with_etag(&caller.call(), booking).await),
        }
    }
}

/// Why a reservation is still held.
fn obstacle(hold: &Reservation, had_code: bool) -> Option<Problem> {
    let awaited = hold.awaited()?;
    let required =
        |detail| Problem::new(&problems::PAYMENT_REQUIRED).detail(detail).with("awaits", &awaited.into_str());
    Some(match (awaited, hold.terms.unpaid_limit) {
        (Awaited::Payment, Some(UnpaidLimit::OfGuest)) => {
            required("The guest has too many unpaid rooms at this hotel. Pay the total now.")
        }
        (Awaited::Payment, _) => required("Pay the amount `payment.due_now` of the reservation."),
        (Awaited::Card, _) => required(
            "It needs a card as guarantee. Create a payment without an amount, which saves the card.",
        ),
        _ if hold.booker.email_check.is_used_up() => {
            required("No more codes can be tried. Pay the total, or book again.")
        }
        _ if had_code => Problem::new(&problem_types::UNPROCESSABLE).field(
            "/email_code",
            "wrong-code",
            "not the code that was mailed",
        ),
        _ => Problem::new(&problems::EMAIL_CODE_REQUIRED)
            .detail("The guest was mailed six digits. Send them as `email_code`."),
    })
}
