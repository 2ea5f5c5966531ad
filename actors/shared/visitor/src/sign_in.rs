//! Sign-in with a password and, for users who have two-step verification, a code. The Booking UI and the pages for apps and
//! devices share it, so that neither is a way around the other.

use contracts::scope::is_of_staff;
use contracts::users::{
    FindUser, GetGrants, GetPasskey, GetSecondFactor, Grants, NewPasskey, Refusal, SecondFactor,
    SecondFactorProof, UsePasskey, UseSecondFactor, VerifyPassword,
};
use domain::UserId;
use edge::ClientAddress;
use group::{Call, Client, Failure, Unavailable};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};
use token::{ClusterKey, MacKey, PasskeyPublicKey, PasskeyResponse, RelyingParty, Seal, TotpSecret};

use crate::attempts::{AttemptLimits, AttemptRefused};
use crate::failures;

/// How long a user has to type the code after the password, in seconds.
const PROOF_SECS: i64 = 300;

/// How long a page can offer a passkey, in seconds.
const CHALLENGE_SECS: i64 = 3600;

/// The longest password that is verified, in bytes.
const PASSWORD_BYTES_MAX: usize = 1024;

/// The letters of recovery codes: 16 of them are 80 bits.
const RECOVERY_LETTERS: usize = 16;

/// Signs users in. Cheap to clone.
#[derive(Clone, derive_more::Debug)]
#[debug("SignIns")]
pub struct SignIns {
    client: Client,
    attempts: AttemptLimits,
    cluster: ClusterKey,
    /// Seals the proof that a password was right.
    proofs: Seal,
    /// Tags recovery codes.
    recovery: MacKey,
    /// Where passkeys are valid. `None` where browsers have none.
    site: Option<RelyingParty>,
    /// Seals the challenges that passkeys sign.
    challenges: Seal,
    staff_needs_codes: bool,
}

/// The result of a right password.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PasswordStep {
    /// The user is signed in.
    Complete(SignedIn),
    /// The user has to type a code. The page returns this proof with it.
    CodeNeeded(String),
}

/// A user who has signed in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignedIn {
    pub grants: Grants,
    /// The grants lack staff and operator permissions, because the user has to set up two-step verification first.
    pub limited: bool,
    /// Whether the user has presented a code or a passkey.
    pub with_factor: bool,
}

impl SignedIn {
    /// Whether two-step verification would permit more of these scopes.
    pub fn lacks(&self, scopes: &[String]) -> bool {
        self.limited && scopes.iter().any(|scope| is_of_staff(scope))
    }
}

fn browser_tag(browser: &str) -> u64 {
    protocol::codec::hash128(&[browser.as_bytes()]) as u64
}

/// Why a sign-in failed.
#[derive(Debug)]
pub enum SignInError {
    /// Unknown address or wrong password. The error does not tell which.
    WrongPassword,
    WrongCode,
    /// The password was typed too long ago, or has changed since.
    Expired,
    /// The number of seconds to wait.
    TooEarly(u32),
    Unavailable(Unavailable),
}

/// The state that a page keeps between the password and the code.
#[derive(Serialize, Deserialize)]
struct Proof {
    user: UserId,
    epoch: u32,
}

impl From<AttemptRefused> for SignInError {
    fn from(refused: AttemptRefused) -> Self {
        match refused {
            AttemptRefused::TooEarly(secs) => Self::TooEarly(secs),
            AttemptRefused::Unavailable(unavailable) => Self::Unavailable(unavailable),
        }
    }
}

impl From<Failure<Refusal>> for SignInError {
    fn from(failure: Failure<Refusal>) -> Self {
        match failure {
            Failure::Refused(Refusal::WrongCode) => Self::WrongCode,
            // The account was closed meanwhile.
            Failure::Refused(_) => Self::Expired,
            Failure::Unavailable(unavailable) => Self::Unavailable(unavailable),
            // The service token was rejected, for example because its key was just withdrawn. Retryable.
            Failure::Unauthenticated(_)
            | Failure::Forbidden(_)
            | Failure::KeyReused
            | Failure::StaleSignIn
            | Failure::TooLarge(_) => Self::Unavailable(Unavailable {
                why: group::Why::NoService("users".to_owned()),
                retry_after_secs: 2,
            }),
        }
    }
}

impl SignIns {
    /// `attempts` limits guesses. With `staff_needs_codes`, staff and operators without two-step verification sign in as guests.
    pub fn new(
        client: Client,
        attempts: AttemptLimits,
        cluster: &ClusterKey,
        public_url: &str,
        staff_needs_codes: bool,
    ) -> Self {
        Self {
            client,
            attempts,
            proofs: cluster.seal("password proof"),
            recovery: cluster.stored_mac("recovery code"),
            site: RelyingParty::of_url(public_url),
            challenges: cluster.seal("passkey challenge"),
            cluster: cluster.clone(),
            staff_needs_codes,
        }
    }

    /// Verifies a password. `call` is that of the service whose page it is.
    ///
    /// # Errors
    /// See [`SignInError`].
    pub async fn password(
        &self,
        call: &Call,
        email: &str,
        password: &str,
        address: ClientAddress,
    ) -> Result<PasswordStep, SignInError> {
        if email.trim().is_empty() || password.is_empty() || password.len() > PASSWORD_BYTES_MAX {
            return Err(SignInError::WrongPassword);
        }
        // Counted before the password is verified, so that concurrent attempts cannot exceed the limit.
        let attempt = self.attempts.sign_in(email, address).await?;
        let request = VerifyPassword { email: email.trim().to_owned(), password: password.to_owned() };
        let Some(grants) = self.client.call(call, request).await? else {
            let user = self.client.call(call, FindUser { email: email.trim().to_owned() }).await;
            failures::wrong_password(&self.client, call, user.ok().flatten()).await;
            return Err(SignInError::WrongPassword);
        };
        self.attempts.succeeded(attempt).await;
        let user = grants.user;
        if self.client.call(call, GetSecondFactor { user }).await?.is_some() {
            let until = Timestamp::wall_clock().plus_secs(PROOF_SECS);
            let proof = Proof { user, epoch: grants.epoch };
            return Ok(PasswordStep::CodeNeeded(self.proofs.seal(&proof, Some(until))));
        }
        Ok(PasswordStep::Complete(self.without_code(grants)))
    }

    /// Verifies the code of a user whose password was right: of the authenticator app, or a recovery code.
    ///
    /// # Errors
    /// See [`SignInError`].
    pub async fn code(&self, call: &Call, proof: &str, code: &str) -> Result<SignedIn, SignInError> {
        let proof: Proof =
            self.proofs.open(proof, Timestamp::wall_clock()).map_err(|_| SignInError::Expired)?;
        let user = proof.user;
        let attempt = self.attempts.second_factor(&user.to_string()).await?;
        let factor = self.client.call(call, GetSecondFactor { user }).await?.ok_or(SignInError::Expired)?;
        let used = self.use_code(call, user, &factor, code).await;
        if matches!(used, Err(SignInError::WrongCode)) {
            failures::wrong_code(&self.client, call, user).await;
        }
        used?;
        let grants = self.client.call(call, GetGrants { user }).await?;
        if grants.epoch != proof.epoch {
            return Err(SignInError::Expired);
        }
        self.attempts.succeeded(attempt).await;
        Ok(SignedIn { grants, limited: false, with_factor: true })
    }

    /// Accepts a code once.
    async fn use_code(
        &self,
        call: &Call,
        user: UserId,
        factor: &SecondFactor,
        code: &str,
    ) -> Result<(), SignInError> {
        let plain: String = code.chars().filter(char::is_ascii_alphanumeric).take(64).collect();
        let secret = self.cluster.unwrap_totp_secret(&factor.secret).ok_or(SignInError::WrongCode)?;
        let send = |proof| self.client.call(call, UseSecondFactor { user, proof });
        if plain.len() != RECOVERY_LETTERS {
            // While the server's clock waits for a confirmation, the app may agree with either time.
            let times = [Some(Timestamp::wall_clock()), protocol::clock::doubtful_time()];
            let step = times.into_iter().flatten().find_map(|time| secret.check(&plain, time));
            let step = step.ok_or(SignInError::WrongCode)?;
            return Ok(send(SecondFactorProof::Step(step)).await?);
        }
        // The stored tags are under the secret that was current when the codes were made.
        for tag in self.recovery.tags(&[&user.to_string(), &plain.to_ascii_lowercase()]) {
            match send(SecondFactorProof::Recovery(tag)).await {
                Err(Failure::Refused(Refusal::WrongCode)) => {}
                used => return Ok(used?),
            }
        }
        Err(SignInError::WrongCode)
    }

    /// New recovery codes of a user, and their tags for the store.
    pub fn recovery_codes(&self, user: UserId) -> (Vec<String>, Vec<String>) {
        let code = || {
            let letters =
                data_encoding::BASE32_NOPAD.encode(&token::random_bytes()[..10]).to_ascii_lowercase();
            let groups: Vec<&str> = (0..4).map(|group| &letters[group * 4..group * 4 + 4]).collect();
            groups.join("-")
        };
        let codes: Vec<String> = (0..contracts::users::RECOVERY_CODES).map(|_| code()).collect();
        let tags = codes.iter().map(|code| self.recovery_tag(user, &code.replace('-', ""))).collect();
        (codes, tags)
    }

    /// The secret of an authenticator app, encrypted for the store.
    pub fn wrap(&self, secret: &TotpSecret) -> String {
        self.cluster.wrap_totp_secret(secret)
    }

    /// Decrypts the output of [`SignIns::wrap`].
    pub fn unwrap(&self, wrapped: &str) -> Option<TotpSecret> {
        self.cluster.unwrap_totp_secret(wrapped)
    }

    /// The host for which passkeys are valid, and a new challenge. `None` where browsers have no passkeys. `browser` names the visit, in
    /// which alone the challenge can be answered.
    pub fn passkey_challenge(&self, browser: &str) -> Option<(&str, String)> {
        let now = Timestamp::wall_clock();
        let challenge =
            self.challenges.seal(&(now, browser_tag(browser)), Some(now.plus_secs(CHALLENGE_SECS)));
        Some((self.site.as_ref()?.id(), challenge))
    }

    /// The id of a new passkey, if the browser's response is right.
    pub fn new_passkey(
        &self,
        (challenge, browser): (&str, &str),
        response: &PasskeyResponse,
        key: &PasskeyPublicKey,
    ) -> Option<Vec<u8>> {
        self.challenged_at(challenge, browser)?;
        self.site.as_ref()?.registered(challenge, response, key)
    }

    /// Signs in with a passkey. The device has verified its user, so neither password nor code is asked for.
    ///
    /// # Errors
    /// See [`SignInError`]; [`SignInError::WrongCode`] if the passkey is unknown.
    pub async fn passkey(
        &self,
        call: &Call,
        (challenge, browser): (&str, &str),
        credential: Vec<u8>,
        response: &PasskeyResponse,
        signature: &[u8],
    ) -> Result<SignedIn, SignInError> {
        let challenged_at = self.challenged_at(challenge, browser).ok_or(SignInError::Expired)?;
        let request = GetPasskey { credential: credential.clone() };
        let stored = self.client.call(call, request).await?.ok_or(SignInError::WrongCode)?;
        let NewPasskey { key, algorithm, .. } = stored.passkey;
        let key = PasskeyPublicKey { algorithm, der: key };
        let site = self.site.as_ref().ok_or(SignInError::WrongCode)?;
        if !site.authenticated(challenge, response, signature, &key) {
            failures::wrong_password(&self.client, call, Some(stored.user)).await;
            return Err(SignInError::WrongCode);
        }
        self.client.call(call, UsePasskey { credential, challenged_at }).await?;
        let grants = self.client.call(call, GetGrants { user: stored.user }).await?;
        Ok(SignedIn { grants, limited: false, with_factor: true })
    }

    /// When a challenge was made, if it is still valid and for this browser.
    fn challenged_at(&self, challenge: &str, browser: &str) -> Option<Timestamp> {
        let (at, tag): (Timestamp, u64) = self.challenges.open(challenge, Timestamp::wall_clock()).ok()?;
        (tag == browser_tag(browser)).then_some(at)
    }

    fn recovery_tag(&self, user: UserId, letters: &str) -> String {
        self.recovery.tag(&[&user.to_string(), &letters.to_ascii_lowercase()])
    }

    /// The grants of a user without two-step verification.
    fn without_code(&self, grants: Grants) -> SignedIn {
        let limited = self.staff_needs_codes && grants.scopes.iter().any(|scope| is_of_staff(scope));
        if !limited {
            return SignedIn { grants, limited, with_factor: false };
        }
        let scopes = grants.scopes.into_iter().filter(|scope| !is_of_staff(scope)).collect();
        SignedIn { grants: Grants { scopes, hotels: Vec::new(), ..grants }, limited, with_factor: false }
    }
}
