//! Export and erasure of personal data.

use api_types::scope;
use contracts::users::Person;
use edge::{ApiError, Json, NoStore, Problem, SignedIn};
use personal_data::{Erased, Export, PersonalData};
use poem_openapi::{Object, OpenApi};
use use_cases::accounts;

use super::{STILL_NEEDED, Tag, failed};

/// The operations.
pub struct PrivacyApi {
    pub(super) client: group::Client,
    pub(super) personal_data: PersonalData,
}

/// The person whose data is meant: either `email` or `guest_id`.
#[derive(Object)]
struct PrivacyRequest {
    /// The email address, regardless of case
    #[oai(validator(min_length = 3, max_length = 254))]
    email: Option<String>,
    /// The guest's record at one property. It reaches the reservations that the guest has made there, and the guest's rooms in those of
    /// others, but no account
    #[oai(validator(max_length = 64))]
    guest_id: Option<String>,
}

impl PrivacyRequest {
    fn person(self) -> Result<Person, ApiError> {
        match (self.email, self.guest_id) {
            (Some(email), None) => Ok(Person::Address(email)),
            (None, Some(id)) => api_types::id_in_body(&id, "/guest_id").map(Person::Guest),
            (None, None) => Err(ApiError::invalid("/email", "is missing, and so is `guest_id`")),
            (Some(_), Some(_)) => Err(ApiError::invalid("/guest_id", "cannot be combined with `email`")),
        }
    }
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
        self.export_of(&caller, Person::Caller).await
    }

    /// Export a person's data
    ///
    /// Managers get the person's guest records and reservations at their properties, with payments and reviews. Administrators get those
    /// of all properties, and the account. People need a recent sign-in. An unknown address or guest has an empty export.
    #[oai(path = "/privacy/exports", method = "post", operation_id = "exportPersonalData")]
    async fn export(
        &self,
        #[oai(scope = "scope::EXPORTS_READ", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        request: Json<PrivacyRequest>,
    ) -> Result<NoStore<Export>, ApiError> {
        self.export_of(&caller, request.0.person()?).await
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
        request: Json<PrivacyRequest>,
    ) -> Result<Json<Erased>, ApiError> {
        let call = caller.call();
        let erased =
            accounts::erase(&self.personal_data, &call, &call, request.0.person()?).await.map_err(failed)?;
        let erased = erased.map_err(|obstacles| {
            let reasons: Vec<_> = obstacles.iter().take(10).map(ToString::to_string).collect();
            Problem::new(&STILL_NEEDED).detail(reasons.join(" "))
        })?;
        // A retry finds nothing to erase.
        api_types::first_value(&self.client, &call, protocol::Slot::default(), erased).await.map(Json)
    }
}

impl PrivacyApi {
    async fn export_of(&self, caller: &SignedIn, person: Person) -> Result<NoStore<Export>, ApiError> {
        accounts::export(&self.personal_data, &caller.call(), person).await.map(NoStore).map_err(failed)
    }
}
