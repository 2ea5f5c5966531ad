//! The REST API: `/v1/users`, and the staff of hotels.

mod bodies;
mod privacy;
mod roles;
mod staff;

use std::sync::Arc;

use api_types::{Body, Update, failed, invalid, problem, scope};
use contracts::privacy::Retention;
use contracts::users::{
    Account, GetOwnAccount, ListAccounts, MailLink, NewPassword, PasswordResetCreate, Refusal,
    ResendVerification, UpdateProfile, VerifyEmail, problems,
};
use edge::{
    ApiError, ClientAddress, CreatedUnversioned, Cursors, Expected, Json, Limit, NoContent, Page, Problem,
    SignedIn, Unchecked, WithETag,
};
use group::{Client, Credentials, Failure};
use input::Faults;
use personal_data::PersonalData;
use poem::Request;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{OpenApi, Tags};
use protocol::Timestamp;
use use_cases::accounts::{AccountError, Accounts, call_anonymously};
use visitor::attempts::AttemptLimits;

use self::bodies::{
    EmailChange, EmailVerify, PasswordChange, PasswordResetConfirm, Registration, User, UserClose,
    UserCreate, UserUpdate, with_version,
};

#[derive(Tags)]
enum Tag {
    /// Accounts
    Users,
}

/// The API of `users`.
pub struct Api {
    client: Client,
    credentials: Arc<dyn Credentials>,
    cursors: Cursors,
    /// Limits password guesses with a stolen access token, and mails.
    attempts: AttemptLimits,
    /// See [`visitor::mail_link`].
    link_signatures: token::MacKey,
}

impl Api {
    /// `credentials` issue the token of `svc:users`, with which the current password is verified before a change.
    pub fn new(
        client: Client,
        credentials: Arc<dyn Credentials>,
        cursors: Cursors,
        attempts: AttemptLimits,
        link_signatures: token::MacKey,
    ) -> Self {
        Self { client, credentials, cursors, attempts, link_signatures }
    }

    /// With the operations on the staff of hotels, on the accounts of others, and on personal data.
    pub fn complete(
        self,
        retention: Retention,
    ) -> (Self, roles::RolesApi, staff::StaffApi, privacy::PrivacyApi) {
        let client = self.client.clone();
        let personal_data =
            PersonalData::new(client.clone(), Arc::clone(&self.credentials), "users", retention);
        let staff = staff::StaffApi { client: client.clone() };
        let roles = roles::RolesApi { client: client.clone() };
        (self, roles, staff, privacy::PrivacyApi { client, personal_data })
    }
}

fn account_failed(error: AccountError) -> ApiError {
    match error {
        AccountError::WrongPassword => {
            Problem::new(&problems::WRONG_PASSWORD).field("/password", "wrong-password", "is wrong").into()
        }
        AccountError::FactorRequired => {
            ApiError::forbidden("This account has a second factor: change its address on the account page.")
        }
        AccountError::Limited(refused) => refused.into(),
        AccountError::Refused(refusal) => problem(refusal).into(),
        AccountError::Failed(failure) => failed(failure),
    }
}

fn link(signatures: &token::MacKey, token: &str) -> Result<MailLink, ApiError> {
    visitor::mail_link::open(signatures, token).ok_or_else(|| problem(Refusal::BadLink).into())
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl Api {
    /// Create an account
    ///
    /// The response does not reveal whether the address has an account. If it has one, its owner is notified by email.
    #[oai(path = "/users", method = "post", operation_id = "registerUser")]
    async fn register(
        &self,
        request: &Request,
        caller: edge::Caller,
        user: Body<UserCreate>,
    ) -> Result<CreatedUnversioned<Registration>, ApiError> {
        let UserCreate { account, language } = user.0;
        let email = account.email.clone();
        let accounts = self.accounts(request, &caller).await?;
        accounts.register(account, language).await.map_err(account_failed)?;
        let registration = Registration { email, status: "verification_sent".to_owned() };
        Ok(CreatedUnversioned { location: "/v1/users/me".to_owned(), value: registration })
    }

    /// Verify an email address
    ///
    /// Requires the token of a link from a mail. It works once.
    #[oai(path = "/users/verify-email", method = "post", operation_id = "verifyEmail")]
    async fn verify_email(
        &self,
        caller: edge::Caller,
        link_token: Body<EmailVerify>,
    ) -> Result<NoContent, ApiError> {
        let request = VerifyEmail { link: link(&self.link_signatures, &link_token.0.token)? };
        call_anonymously(&self.client, &caller.call(), request).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// Request a password reset
    ///
    /// The response does not reveal whether the address has an account.
    #[oai(path = "/users/password-reset", method = "post", operation_id = "requestPasswordReset")]
    async fn request_reset(
        &self,
        request: &Request,
        caller: edge::Caller,
        reset: Body<PasswordResetCreate>,
    ) -> Result<NoContent, ApiError> {
        let email = reset.0.email;
        let accounts = self.accounts(request, &caller).await?;
        accounts.request_reset(email).await.map_err(account_failed)?;
        Ok(NoContent)
    }

    /// Set a new password
    ///
    /// Requires the token of a link from a mail. It works once.
    #[oai(path = "/users/password-reset/confirm", method = "post", operation_id = "confirmPasswordReset")]
    async fn confirm_reset(
        &self,
        request: &Request,
        caller: edge::Caller,
        reset: Body<PasswordResetConfirm>,
    ) -> Result<NoContent, ApiError> {
        let PasswordResetConfirm { token, password } = reset.0;
        let link = link(&self.link_signatures, &token)?;
        let accounts = self.accounts(request, &caller).await?;
        accounts.reset_password(link, password).await.map_err(account_failed)?;
        Ok(NoContent)
    }

    /// Get your account
    ///
    /// The account of the user who has signed in. Clients that act for themselves have none (403 `not-a-user`).
    #[oai(path = "/users/me", method = "get", operation_id = "getMe")]
    async fn me(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
    ) -> Result<WithETag<User>, ApiError> {
        self.account(&caller.call(), None).await.map(with_version)
    }

    /// Change your account
    ///
    /// Its name or its language. `changeEmail` and `changePassword` change the rest.
    #[oai(path = "/users/me", method = "patch", operation_id = "updateMe")]
    async fn update(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        change: Unchecked<Update<UserUpdate>, true>,
    ) -> Result<WithETag<User>, ApiError> {
        let UserUpdate { name, language } = api_types::changes(&change)?;
        let (name, language) = (change.sent("name", name), change.sent("language", language));
        let (call, expected_version) = (caller.call(), expect);
        let account = if name.is_some() || language.is_some() {
            let request = UpdateProfile { name, expected_version, language };
            self.client.call(&call, request).await.map_err(failed)?
        } else {
            self.account(&call, expected_version).await?
        };
        Ok(with_version(account))
    }

    /// Change your email address
    ///
    /// A link is mailed to the new address, which is the `pending_email` until the link is opened. That ends all sessions of the account.
    #[oai(path = "/users/me/email", method = "put", operation_id = "changeEmail")]
    async fn change_email(
        &self,
        request: &Request,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expected_version): Expected<u64>,
        change: Body<EmailChange>,
    ) -> Result<WithETag<User>, ApiError> {
        let EmailChange { email, password } = change.0;
        let account = self.account(&caller.call(), expected_version).await?;
        let accounts = self.accounts(request, &caller).await?;
        let changed = accounts.change_email(&account, password, email, expected_version).await;
        changed.map(with_version).map_err(account_failed)
    }

    /// Change your password
    ///
    /// This ends all sessions of the account.
    #[oai(path = "/users/me/password", method = "put", operation_id = "changePassword")]
    async fn change_password(
        &self,
        request: &Request,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        change: Body<PasswordChange>,
    ) -> Result<WithETag<User>, ApiError> {
        let PasswordChange { password, new_password } = change.0;
        let account = self.account(&caller.call(), expect).await?;
        let mut faults = Faults::default();
        NewPassword::check_for(&account.email, "new_password", &new_password, &mut faults);
        faults.or(()).map_err(invalid)?;
        let accounts = self.accounts(request, &caller).await?;
        let changed = accounts.change_password(&account, password, new_password).await;
        changed.map(with_version).map_err(account_failed)
    }

    /// Close your account
    ///
    /// Needs the current password, so that nobody can do it with a token alone; without one, set a password with a link by
    /// mail first. All personal data is removed from the account. Bookings remain valid and keep their guest: `erasePersonalData`
    /// anonymises them.
    #[oai(path = "/users/me", method = "delete", operation_id = "closeMe")]
    async fn close(
        &self,
        request: &Request,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expected_version): Expected<u64>,
        closure: Body<UserClose>,
    ) -> Result<NoContent, ApiError> {
        let account = self.account(&caller.call(), expected_version).await?;
        let accounts = self.accounts(request, &caller).await?;
        accounts.close(&account, closure.0.password, expected_version).await.map_err(account_failed)?;
        Ok(NoContent)
    }

    /// Send the verification mail again
    ///
    /// Does nothing if the address is verified, or if a mail was sent recently.
    #[oai(path = "/users/me/verification", method = "post", operation_id = "resendVerification")]
    async fn resend(&self, #[oai(scope = "scope::PROFILE")] caller: SignedIn) -> Result<NoContent, ApiError> {
        self.client.call(&caller.call(), ResendVerification).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// List accounts
    ///
    /// Sorted by email address. More than 20 accounts within an hour need a recent sign-in, and are in the security log.
    #[oai(path = "/users", method = "get", operation_id = "listUsers")]
    async fn list(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: SignedIn,
        /// Only if changed at or after this instant. The list is then in the order of the last changes.
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<edge::Cursor>>,
    ) -> Result<Json<Page<User>>, ApiError> {
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = ("listUsers", updated_since);
        let cursors = self.cursors.of(&caller);
        let after: Option<(String, Timestamp, domain::UserId)> = cursors.decode(&list, cursor.0)?;
        let changed_after = updated_since
            .map(|since| after.as_ref().map_or((since, domain::UserId(0)), |(_, at, user)| (*at, *user)));
        // One more shows whether there is a next page.
        let size = u16::try_from(limit.0.get()).unwrap_or(Limit::MAX) + 1;
        let request = ListAccounts { after: after.map(|(address, ..)| address), limit: size, changed_after };
        let accounts = self.client.call(&caller.call(), request).await.map_err(failed)?;
        let position = |last: &Account| (last.email.to_lowercase(), last.updated_at, last.id);
        Ok(Json(cursors.page(accounts, limit.0, &list, position).map(User::from)))
    }
}

impl Api {
    /// The caller's account, unless it has another version than the expected one.
    async fn account(&self, call: &group::Call, expected_version: Option<u64>) -> Result<Account, ApiError> {
        let account = self.client.call(call, GetOwnAccount).await.map_err(failed)?;
        if expected_version.is_some_and(|expected| expected != account.version) {
            return Err(problem(Refusal::Stale(account.version)).into());
        }
        Ok(account)
    }

    /// The use cases, as `svc:users`. A token does not show whether its user has presented a second factor.
    async fn accounts(&self, request: &Request, caller: &edge::Caller) -> Result<Accounts, ApiError> {
        let token = self.credentials.service_token("users", None).await;
        let token = token.map_err(|unavailable| failed(Failure::<Refusal>::Unavailable(unavailable)))?;
        Ok(Accounts {
            client: self.client.clone(),
            attempts: self.attempts.clone(),
            call: group::Call { token: Some(token), ..caller.call() },
            address: ClientAddress::of(request),
            with_factor: false,
        })
    }
}

#[cfg(test)]
mod tests {
    use contracts::users::VerifyPassword;
    use group::NoEffects;
    use group::testing::TestServices;
    use protocol::Principal;
    use use_cases::accounts::NewAccount;

    use super::*;

    #[tokio::test]
    async fn password_guesses_with_a_token_are_limited() {
        let services = TestServices::new();
        services.add(crate::Users::new(token::ClusterKey::random().mac("users")), NoEffects);
        let attempts = AttemptLimits::in_memory();
        let timeout = std::time::Duration::from_secs(60);
        let own = group::Call::bearer(services.token(&Principal::service("users")), timeout);
        let from = |ip: &str| Accounts {
            client: services.client(),
            attempts: attempts.clone(),
            call: own.clone(),
            address: ClientAddress { ip: ip.parse().ok(), local: false },
            with_factor: false,
        };
        let here = from("192.0.2.1");
        let elsewhere = from("192.0.2.2");
        let email = "ann@example.org";
        let right = "correct horse battery";
        let new = NewAccount { name: "Ann".into(), email: email.into(), password: right.into() };
        here.register(new, String::new()).await.unwrap();
        let request = VerifyPassword { email: email.into(), password: right.into() };
        let grants = services.client().call(&own, request).await.unwrap().expect("the right password");
        let me = Principal {
            subject: grants.user.to_string(),
            scopes: vec!["profile".into()],
            ..Principal::default()
        };
        let call = group::Call::bearer(services.token(&me), timeout);
        let account = services.client().call(&call, GetOwnAccount).await.unwrap();
        let change = async |accounts: &Accounts, current: &str| {
            let changed = accounts.change_password(&account, current.to_owned(), right.to_owned()).await;
            changed.err().map(|error| account_failed(error).problem().status().as_u16())
        };
        assert_eq!(change(&here, right).await, None);
        for guess in 0..5 {
            assert_eq!(change(&here, &format!("guess number {guess}")).await, Some(403));
        }
        assert_eq!(change(&here, right).await, Some(429), "even when it is right");
        assert_eq!(change(&elsewhere, right).await, None, "the owner is not delayed");
    }
}
