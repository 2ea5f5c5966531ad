// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class UsersApi {
    private final Transport transport;

    UsersApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Accept invitations.
     *
     * For a user with a verified address: accepts all invitations to it. Ends the user's sessions, so that new
     * access tokens have the new role. A manager cannot accept another role at that hotel: 409 {@code own-role}.
     *
     * Scope: {@code profile}.
     */
    public void acceptInvitations() {
        acceptInvitations(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void acceptInvitations(RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/me/invitations/accept", List.of(), null, null, true), options);
    }

    /**
     * List accounts.
     *
     * Sorted by email address. More than 20 accounts within an hour need a recent sign-in, and are in the security
     * log.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public UserPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public UserPage list(ListUsersParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public UserPage list(ListUsersParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/users", List.of(), params, null, false), options, UserPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<User> listAll(ListUsersParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/users", List.of(), params, null, false), User.class, false);
    }

    /**
     * Change your email address.
     *
     * A link is mailed to the new address, which is the {@code pending_email} until the link is opened. That ends all
     * sessions of the account.
     *
     * Scope: {@code profile}.
     */
    public User changeEmail(EmailChange body) {
        return changeEmail(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User changeEmail(EmailChange body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/users/me/email", List.of(), null, body, false), options, User.class);
    }

    /**
     * Change your password.
     *
     * This ends all sessions of the account.
     *
     * Scope: {@code profile}.
     */
    public User changePassword(PasswordChange body) {
        return changePassword(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User changePassword(PasswordChange body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/users/me/password", List.of(), null, body, false), options, User.class);
    }

    /**
     * Close your account.
     *
     * Needs the current password, so that nobody can do it with a token alone; without one, set a password with a
     * link by mail first. All personal data is removed from the account. Bookings remain valid and keep their guest:
     * {@code erasePersonalData} anonymises them.
     *
     * Scope: {@code profile}.
     */
    public void closeMe(UserClose body) {
        closeMe(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void closeMe(UserClose body, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/users/me", List.of(), null, body, false), options);
    }

    /**
     * Set a new password.
     *
     * Requires the token of a link from a mail. It works once.
     */
    public void confirmPasswordReset(PasswordResetConfirm body) {
        confirmPasswordReset(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void confirmPasswordReset(PasswordResetConfirm body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/password-reset/confirm", List.of(), null, body, true), options);
    }

    /**
     * Export your data.
     *
     * Your account, the reservations that you have made, and their payments and reviews. Once your address is
     * verified, also all other reservations with that address. Needs the scopes {@code reservations:read} and
     * {@code payments:read} as well, and a recent sign-in.
     *
     * Scope: {@code profile}.
     */
    public PrivacyExport exportMe() {
        return exportMe(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PrivacyExport exportMe(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/users/me/export", List.of(), null, null, false), options, PrivacyExport.class);
    }

    /**
     * Get an account.
     *
     * For operators, who find its id in the security log. A closed account is not found.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public User get(String userId) {
        return get(userId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User get(String userId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/users/{user_id}", List.of(userId), null, null, false), options, User.class);
    }

    /**
     * Get your account.
     *
     * The account of the user who has signed in. Clients that act for themselves have none (403 {@code not-a-user}).
     *
     * Scope: {@code profile}.
     */
    public User getMe() {
        return getMe(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User getMe(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/users/me", List.of(), null, null, false), options, User.class);
    }

    /**
     * Create an account.
     *
     * The response does not reveal whether the address has an account. If it has one, its owner is notified by
     * email.
     */
    public Registration register(UserCreate body) {
        return register(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Registration register(UserCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/users", List.of(), null, body, true), options, Registration.class);
    }

    /**
     * Request a password reset.
     *
     * The response does not reveal whether the address has an account.
     */
    public void requestPasswordReset(PasswordResetCreate body) {
        requestPasswordReset(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void requestPasswordReset(PasswordResetCreate body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/password-reset", List.of(), null, body, true), options);
    }

    /**
     * Send the verification mail again.
     *
     * Does nothing if the address is verified, or if a mail was sent recently.
     *
     * Scope: {@code profile}.
     */
    public void resendVerification() {
        resendVerification(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void resendVerification(RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/me/verification", List.of(), null, null, true), options);
    }

    /**
     * Turn off two-step verification.
     *
     * For a user who has lost the authenticator app and the recovery codes. Make sure that it is the user who asks.
     * The owner of the account is notified by email.
     *
     * Scope: {@code cluster:manage}.
     */
    public void resetSecondFactor(SecondFactorReset body) {
        resetSecondFactor(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void resetSecondFactor(SecondFactorReset body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/second-factor-reset", List.of(), null, body, true), options);
    }

    /**
     * Set roles.
     *
     * Replaces all roles of an account and notifies its owner by mail. The account's address must be verified,
     * unless all roles are taken away.
     *
     * Scope: {@code cluster:manage}.
     */
    public User setRoles(UserRolesUpdate body) {
        return setRoles(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User setRoles(UserRolesUpdate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/users/roles", List.of(), null, body, false), options, User.class);
    }

    /**
     * Change your account.
     *
     * Its name or its language. {@code changeEmail} and {@code changePassword} change the rest.
     *
     * Scope: {@code profile}.
     */
    public User updateMe(UserUpdate body) {
        return updateMe(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public User updateMe(UserUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/users/me", List.of(), null, body, false), options, User.class);
    }

    /**
     * Verify an email address.
     *
     * Requires the token of a link from a mail. It works once.
     */
    public void verifyEmail(EmailVerify body) {
        verifyEmail(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void verifyEmail(EmailVerify body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/users/verify-email", List.of(), null, body, true), options);
    }
}
