//! Reports failed sign-ins to the security log. Attempts that a limit refuses are not reported: no credential was tried.

use contracts::users::{FailedSignIn, RecordFailedSignIn};
use domain::UserId;
use group::{Call, Client};

/// Reports a wrong password or passkey. `user` is `None` if the address has no account.
pub async fn wrong_password(client: &Client, call: &Call, user: Option<UserId>) {
    report(client, call, RecordFailedSignIn { user, step: FailedSignIn::PasswordOrPasskey }).await;
}

/// Reports a wrong code after a right password.
pub(crate) async fn wrong_code(client: &Client, call: &Call, user: UserId) {
    report(client, call, RecordFailedSignIn { user: Some(user), step: FailedSignIn::Code }).await;
}

/// The visitor gets the same response whether or not this succeeds.
async fn report(client: &Client, call: &Call, request: RecordFailedSignIn) {
    let user = request.user;
    if let Err(failure) = client.call(call, request).await {
        tracing::warn!(%failure, ?user, "a failed sign-in is not in the security log");
    }
}
