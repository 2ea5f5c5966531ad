//! The problem types of the API of `users`.

protocol::problems! {
    /// A link from a mail has expired or was used.
    BAD_LINK = "bad-link", "The link is no longer valid", 410;
    /// The current password is required to change the password or the address, and to close the account.
    WRONG_PASSWORD = "wrong-password", "The current password is wrong", 403;
    /// The token of a client or service was sent where a user's token is required.
    NOT_A_USER = "not-a-user", "Only a signed-in user can do this", 403;
    /// Roles go to accounts only whose address is verified.
    UNVERIFIED = "unverified-address", "The email address of the account is not verified", 409;
    /// Another account has the email address.
    ADDRESS_TAKEN = "address-taken", "Another account has this email address", 409;
    /// Staff cannot take the role away from themselves.
    OWN_ROLE = "own-role", "Only another member of staff can revoke your role", 409;
    /// A hotel has at most 50 open invitations.
    TOO_MANY_INVITATIONS = "too-many-invitations", "The hotel has too many open invitations", 409;
    /// A stay is still to come, a payment or a refund is open, or the account has a role. The detail names each reason.
    STILL_NEEDED = "data-still-needed", "The data is still needed", 409;
    /// Several people use the email address. `names` lists them.
    SEVERAL_PEOPLE = "several-people", "Several people use this address", 409;
}
