//! Sample accounts: a guest, who also uses a phone and an app, and a member of staff.

use contracts::auth::{
    ClientAuthentication, ClientKind, CreateClient, ExchangeCode, GrantType, IssueAuthorizationCode,
    StartBrowserSession, StartSession,
};
use contracts::scope;
use contracts::users::{CreateAdministrator, Grants, Register, Roles, SetRoles, VerifyPassword};
use protocol::Principal;
use token::random_bytes;

use crate::{Gallery, hotels};

/// The address of the guest's account. It is not verified.
pub const EMAIL: &str = "ada@analytical.example";
/// The address of a manager of all sample hotels.
pub const STAFF_EMAIL: &str = "desk@analytical.example";
/// The password of both accounts.
pub const PASSWORD: &str = "notes by the translator";

/// The hash of [`PASSWORD`] with the lowest costs that Argon2 allows, so that sign-ins are fast in a debug build.
const PASSWORD_HASH: &str =
    "$argon2id$v=19$m=8,t=1,p=1$Z2FsbGVyeSBhY2NvdW50cw$BxI95M8Kgx+gqTnaBWe/IJjwuhjqFSaWJv4DRaZDgCc";

impl Gallery {
    pub(crate) async fn add_accounts(&self) {
        self.add_guest().await;
        self.add_staff().await;
    }

    async fn add_guest(&self) {
        let (email, name) = (EMAIL.to_owned(), "Ada Lovelace".to_owned());
        self.call(
            &Principal::anonymous(),
            Register { email, name, password_hash: PASSWORD_HASH.into(), language: String::new() },
        )
        .await;
        let ui = Principal::service("ui");
        let grants = self.call(&ui, VerifyPassword { email: EMAIL.into(), password: PASSWORD.into() }).await;
        let grants = grants.expect("the hash matches the password");
        let session = StartSession { grants: grants.clone(), scopes: None, refresh_hash: random_bytes() };
        self.call(&ui, StartBrowserSession { session, browser: "Safari on iPhone".into() }).await;
        self.authorize_app(grants).await;
    }

    /// Registers an app, and gives it access to the user's reservations.
    async fn authorize_app(&self, grants: Grants) {
        let redirect_uri = "https://trips.example/callback".to_owned();
        let scopes = vec![scope::RESERVATIONS_READ.to_owned(), scope::RESERVATIONS_WRITE.to_owned()];
        let app = CreateClient {
            id: None,
            name: "Trip Planner".into(),
            kind: ClientKind::Public,
            secret_hash: None,
            redirect_uris: vec![redirect_uri.clone()],
            scopes: scopes.clone(),
            grant_types: vec![GrantType::AuthorizationCode, GrantType::RefreshToken],
            hotels: Vec::new(),
        };
        let client_id = self.as_administrator(app).await.id;
        let (auth, code_hash, challenge) =
            (Principal::service("auth"), random_bytes(), "challenge".to_owned());
        let consent = IssueAuthorizationCode {
            code_hash,
            client_id: client_id.clone(),
            redirect_uri: redirect_uri.clone(),
            challenge: challenge.clone(),
            scopes,
            grants,
        };
        self.call(&auth, consent).await;
        let client = ClientAuthentication { client_id, secret_hash: None };
        let refresh_hash = random_bytes();
        self.call(&auth, ExchangeCode { client, code_hash, redirect_uri, challenge, refresh_hash }).await;
    }

    /// Roles need a verified address. Only an administrator's account has one without a mail, so this account is created as
    /// one, and its roles are then replaced.
    async fn add_staff(&self) {
        let (email, name) = (STAFF_EMAIL.to_owned(), "Charles Babbage".to_owned());
        let account = CreateAdministrator { email: email.clone(), name, password_hash: PASSWORD_HASH.into() };
        self.call(&Principal::service("users"), account).await;
        let roles = Roles {
            hotels: hotels::ids().map(|hotel| (hotel, contracts::HotelRole::Manager)).collect(),
            ..Roles::default()
        };
        self.as_administrator(SetRoles { email, roles, kept_hotels: Vec::new(), expect: None }).await;
    }
}
