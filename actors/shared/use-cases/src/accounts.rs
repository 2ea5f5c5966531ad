//! Creates, changes and closes accounts, and exports and erases personal data.

use contracts::users::{
    Account, AccountEmail, ChangeEmail, ChangePassword, CloseAccount, GetSecondFactor, HashPassword,
    ListPasskeys, MailLink, NewPassword, Person, PersonName, Refusal, Register, RequestPasswordReset,
    ResetPassword, Users, VerifyPassword,
};
use domain::UserId;
use edge::ClientAddress;
use group::{Call, Client, Failure, Unavailable, Why};
use input::{Faults, Input};
use personal_data::{Erased, Export, Obstacle, PersonalData};
use protocol::Variant;
use visitor::attempts::{AttemptLimits, AttemptRefused};

/// An account to create.
#[derive(Clone, Input)]
#[input(check = Self::check_password)]
pub struct NewAccount {
    /// The user's name in mails and on pages
    #[input(PersonName)]
    pub name: String,
    /// The email address
    #[input(AccountEmail)]
    pub email: String,
    /// 10 to 128 characters
    #[input(NewPassword)]
    pub password: String,
}

impl NewAccount {
    fn check_password(&mut self, faults: &mut Faults) {
        NewPassword::check_for(&self.email, "password", &self.password, faults);
    }
}

/// Why an account was not created or changed.
#[derive(Debug)]
pub enum AccountError {
    WrongPassword,
    /// The account has a second factor, which the user has not just presented.
    FactorRequired,
    Limited(AttemptRefused),
    Refused(Refusal),
    /// Any failure but a refusal.
    Failed(Failure<Refusal>),
}

impl From<Failure<Refusal>> for AccountError {
    fn from(failure: Failure<Refusal>) -> Self {
        match failure {
            Failure::Refused(refusal) => Self::Refused(refusal),
            failure => Self::Failed(failure),
        }
    }
}

type Result<T, E = AccountError> = std::result::Result<T, E>;

/// The use cases of one request.
pub struct Accounts {
    pub client: Client,
    pub attempts: AttemptLimits,
    /// A call as the service that has the request: `ui` or `users`.
    pub call: Call,
    pub address: ClientAddress,
    /// The user has just signed in with a second factor.
    pub with_factor: bool,
}

impl Accounts {
    /// Creates an account. The result does not reveal whether the address has one.
    pub async fn register(&self, account: NewAccount, language: String) -> Result<()> {
        let NewAccount { name, email, password } = account;
        self.attempts.mail(self.address).await.map_err(AccountError::Limited)?;
        let password_hash = hash(&self.client, &self.call, password).await?;
        Ok(call_anonymously(&self.client, &self.call, Register { email, name, password_hash, language })
            .await?)
    }

    /// Mails a link to set a password, if the address has an account.
    pub async fn request_reset(&self, email: String) -> Result<()> {
        self.attempts.mail(self.address).await.map_err(AccountError::Limited)?;
        Ok(call_anonymously(&self.client, &self.call, RequestPasswordReset { email }).await?)
    }

    /// Sets a password with such a link, which ends all sessions. The owner can then sign in from here while others are guessing.
    pub async fn reset_password(&self, link: MailLink, password: String) -> Result<()> {
        let password_hash = hash(&self.client, &self.call, password).await?;
        let account =
            call_anonymously(&self.client, &self.call, ResetPassword { link, password_hash }).await?;
        self.attempts.trust(&account.email, self.address).await;
        Ok(())
    }

    /// Changes the password, which ends all sessions.
    pub async fn change_password(&self, account: &Account, current: String, new: String) -> Result<Account> {
        self.require_password(account, current).await?;
        let password_hash = hash(&self.client, &self.call, new).await?;
        Ok(self.client.call(&self.call, ChangePassword { user: account.id, password_hash }).await?)
    }

    /// Requests another address. It changes when the link in the mail to it is opened.
    pub async fn change_email(
        &self,
        account: &Account,
        password: String,
        email: String,
        expected_version: Option<u64>,
    ) -> Result<Account> {
        self.require_password(account, password).await?;
        self.require_factor(account.id).await?;
        Ok(self.client.call(&self.call, ChangeEmail { user: account.id, email, expected_version }).await?)
    }

    /// Closes the account. The password confirms that it is the owner who does it, and not somebody with a token or at an unlocked screen.
    pub async fn close(
        &self,
        account: &Account,
        password: String,
        expected_version: Option<u64>,
    ) -> Result<()> {
        self.require_password(account, password).await?;
        self.client.call(&self.call, CloseAccount { user: account.id, expected_version }).await?;
        Ok(())
    }

    /// Erases the data of the user whose call `user` is.
    pub async fn erase_own(
        &self,
        data: &PersonalData,
        user: &Call,
        account: &Account,
        password: String,
    ) -> Result<Result<Erased, Vec<Obstacle>>> {
        self.require_factor(account.id).await?;
        self.require_password(account, password).await?;
        Ok(erase(data, user, &self.call, Person::Caller).await?)
    }

    /// Guards the ways into an account that has a second factor. Otherwise the password alone would be enough to add another.
    pub async fn require_factor(&self, user: UserId) -> Result<()> {
        let is_missing = !self.with_factor
            && (self.client.call(&self.call, GetSecondFactor { user }).await?.is_some()
                || !self.client.call(&self.call, ListPasskeys { user }).await?.is_empty());
        if is_missing { Err(AccountError::FactorRequired) } else { Ok(()) }
    }

    /// Wrong passwords count like failed sign-ins.
    async fn require_password(&self, account: &Account, password: String) -> Result<()> {
        // Counted before the password is verified, so that concurrent attempts cannot exceed the limit.
        let attempt =
            self.attempts.sign_in(&account.email, self.address).await.map_err(AccountError::Limited)?;
        let request = VerifyPassword { email: account.email.clone(), password };
        if self.client.call(&self.call, request).await?.is_none_or(|grants| grants.user != account.id) {
            visitor::failures::wrong_password(&self.client, &self.call, Some(account.id)).await;
            return Err(AccountError::WrongPassword);
        }
        self.attempts.succeeded(attempt).await;
        Ok(())
    }
}

/// Sends a command that needs no token. Anonymous callers share one quota of idempotency keys. If it is used up, the command goes
/// without its key, so that nobody can keep others from registering.
pub async fn call_anonymously<M: Variant<Contract = Users> + Clone>(
    client: &Client,
    call: &Call,
    request: M,
) -> Result<M::Reply, Failure<Refusal>> {
    let call = Call { token: None, ..call.clone() };
    match client.call(&call, request.clone()).await {
        Err(Failure::Unavailable(Unavailable { why: Why::TooManyKeys, .. })) => {}
        result => return result,
    }
    client.call(&Call { key: None, keyed: None, ..call }, request).await
}

/// Hashes a password with a query to `users`, so that commands contain the hash only. `call` is that of `ui` or `users`.
pub async fn hash(client: &Client, call: &Call, password: String) -> Result<String, Failure<Refusal>> {
    let random = token::random_bytes();
    client.call(call, HashPassword { password, salt: std::array::from_fn(|at| random[at]) }).await
}

/// Exports the data of a person, as far as `caller` may see it.
pub async fn export(data: &PersonalData, caller: &Call, person: Person) -> Result<Export, Failure<Refusal>> {
    data.export(caller, data.find(caller, person).await?).await
}

/// Erases the data that [`export`] gives `caller`, in the name of `eraser`, unless it is still needed.
pub async fn erase(
    data: &PersonalData,
    caller: &Call,
    eraser: &Call,
    person: Person,
) -> Result<Result<Erased, Vec<Obstacle>>, Failure<Refusal>> {
    data.erase(eraser, &data.find(caller, person).await?).await
}
