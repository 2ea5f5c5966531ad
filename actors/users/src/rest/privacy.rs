//! Export and erasure of personal data.

use api_types::{Body, scope};
use contracts::users::{Person, PrivacyRequest, problems};
use edge::{ApiError, Json, NoStore, Problem, SignedIn};
use group::Call;
use personal_data::{Erased, Export, PersonalData, Records};
use poem_openapi::OpenApi;
use use_cases::accounts;

use super::{Tag, failed};

/// The most people whom a problem names.
const NAMES_MAX: usize = 100;

/// The operations.
pub struct PrivacyApi {
    pub(super) client: group::Client,
    pub(super) personal_data: PersonalData,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl PrivacyApi {
    /// Export your data
    ///
    /// Your account, the reservations that you have made, and their payments and reviews. Once your address is verified, also all other
    /// reservations with that address. Needs the scopes `reservations:read` and `payments:read` as well, and a recent sign-in.
    #[oai(path = "/users/me/export", method = "get", operation_id = "exportMe")]
    async fn export_own(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
    ) -> Result<NoStore<Export>, ApiError> {
        accounts::export(&self.personal_data, &caller.call(), Person::Caller)
            .await
            .map(NoStore)
            .map_err(failed)
    }

    /// Export a person's data
    ///
    /// Managers get the person's guest records and reservations at their hotels, with payments and reviews. Administrators get those
    /// of all hotels, and the account. People need a recent sign-in. An unknown address or guest has an empty export. If several
    /// people use an address, the request needs `name` or `all`.
    #[oai(path = "/privacy/exports", method = "post", operation_id = "exportPersonalData")]
    async fn export(
        &self,
        #[oai(scope = "scope::EXPORTS_READ", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        request: Body<PrivacyRequest>,
    ) -> Result<NoStore<Export>, ApiError> {
        let call = caller.call();
        let records = self.find(&call, &request.0).await?;
        self.personal_data.export(&call, records).await.map(NoStore).map_err(failed)
    }

    /// Erase a person's data
    ///
    /// Anonymises everything that the caller's export of this person has, receipts included, and removes the reviews. This cannot be
    /// undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay is still to come. The old bytes leave the
    /// disks within 24 hours, or with `vacuumCluster`. Safe to retry.
    #[oai(path = "/privacy/erasures", method = "post", operation_id = "erasePersonalData")]
    async fn erase(
        &self,
        #[oai(scope = "scope::PRIVACY_WRITE", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        request: Body<PrivacyRequest>,
    ) -> Result<Json<Erased>, ApiError> {
        let call = caller.call();
        let records = self.find(&call, &request.0).await?;
        let erased = self.personal_data.erase(&call, &records).await.map_err(failed)?;
        let erased = erased.map_err(|obstacles| {
            let reasons: Vec<_> = obstacles.iter().take(10).map(ToString::to_string).collect();
            Problem::new(&problems::STILL_NEEDED).detail(reasons.join(" "))
        })?;
        // A retry finds nothing to erase.
        api_types::first_value(&self.client, &call, protocol::Slot::default(), erased).await.map(Json)
    }
}

impl PrivacyApi {
    /// The records of a request, unless it leaves open whose are meant.
    async fn find(&self, call: &Call, request: &PrivacyRequest) -> Result<Records, ApiError> {
        let (person, name) = (request.person(), request.name.as_deref());
        let records = self.personal_data.find_named(call, person, name).await.map_err(failed)?;
        let mut names = if name.is_some() || request.all { Vec::new() } else { records.people() };
        if names.len() < 2 {
            return Ok(records);
        }
        let detail = format!(
            "{} people use this address, such as {}. Choose one with `name`, or all of them with `all`.",
            names.len(),
            names[..names.len().min(5)].join("; "),
        );
        names.truncate(NAMES_MAX);
        Err(Problem::new(&problems::SEVERAL_PEOPLE).detail(detail).with("names", &names).into())
    }
}
