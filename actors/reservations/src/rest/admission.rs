//! Admission of holds: the edge asks for it before it sends a hold.

use contracts::reservations::{AdmissionId, Quote};
use edge::{ApiError, ClientAddress, Problem, problem_types};
use group::Call;
use visitor::admission::{Admitted, admit};

use super::{Shared, problem};

impl Shared {
    /// The admission of a hold that will be sent with `call`; `None` if the caller needs none.
    pub(super) async fn admit(
        &self,
        call: &Call,
        address: ClientAddress,
        quote: &Quote,
    ) -> Result<Option<AdmissionId>, ApiError> {
        let admitted = admit(&self.client, call, address.hashed(&self.addresses), quote).await;
        match admitted.map_err(|failure| edge::api_error(failure, problem))? {
            Admitted::Yes(admission) => Ok(admission),
            Admitted::Later(retry_after_secs) => Err(later(retry_after_secs)),
        }
    }
}

pub(super) fn later(retry_after_secs: u32) -> ApiError {
    Problem::new(&problem_types::RATE_LIMITED)
        .detail(
            "Too many unpaid rooms are held from this network. Pay for them or cancel them, or wait as long as `Retry-After` \
             states.",
        )
        .retry_after(retry_after_secs)
        .into()
}
