// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class StaffApi {
    private final Transport transport;

    StaffApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get the staff of a hotel.
     *
     * For managers of the hotel and administrators.
     *
     * Scope: {@code staff:read} or {@code staff:write}.
     */
    public Staff get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Staff get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/staff", List.of(hotelId), null, null, false), options, Staff.class);
    }

    /**
     * Get an invitation.
     *
     * It is not found once it is accepted, revoked or expired.
     *
     * Scope: {@code staff:read} or {@code staff:write}.
     */
    public Invitation getInvitation(String hotelId, String email) {
        return getInvitation(hotelId, email, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invitation getInvitation(String hotelId, String email, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/invitations/{email}", List.of(hotelId, email), null, null, false),
                options, Invitation.class);
    }

    /**
     * Invite somebody to the staff of a hotel.
     *
     * By mail. The invitation is valid for 14 days; whoever accepts it gets the role. Its address identifies it.
     *
     * Scope: {@code staff:write}.
     */
    public Invitation invite(String hotelId, InvitationCreate body) {
        return invite(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invitation invite(String hotelId, InvitationCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/invitations", List.of(hotelId), null, body, true), options, Invitation.class);
    }

    /**
     * Remove a member of staff.
     *
     * The user is signed out, and the clients that they have made are revoked, unless somebody has taken them over.
     * If the hotel's {@code email} is theirs, it is removed. Nobody can remove themselves: 409 {@code own-role}.
     *
     * Scope: {@code staff:write}.
     */
    public void removeMember(String hotelId, String userId) {
        removeMember(hotelId, userId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void removeMember(String hotelId, String userId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/staff/{user_id}", List.of(hotelId, userId), null, null, false), options);
    }

    /**
     * Take back an invitation.
     *
     * Without effect if there is none.
     *
     * Scope: {@code staff:write}.
     */
    public void revokeInvitation(String hotelId, String email) {
        revokeInvitation(hotelId, email, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revokeInvitation(String hotelId, String email, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/invitations/{email}", List.of(hotelId, email), null, null, false), options);
    }

    /**
     * Set the name of a colleague.
     *
     * All postings of this user at the hotel show it. It begins as the name of the account, does not follow changes
     * of the account, and is kept for as long as invoices are. The user can be one of another server, whose postings
     * were imported. A name that a colleague has gets a number, as in {@code Ada King(2)}.
     *
     * Scope: {@code staff:write}.
     */
    public void setName(String hotelId, String userId, StaffNameCreate body) {
        setName(hotelId, userId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void setName(String hotelId, String userId, StaffNameCreate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("PUT", "/v1/hotels/{hotel_id}/staff/{user_id}/name", List.of(hotelId, userId), null, body, false), options);
    }

    /**
     * Change the role of a member of staff.
     *
     * The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
     * {@code own-role}.
     *
     * Scope: {@code staff:write}.
     */
    public void updateMember(String hotelId, String userId, StaffMemberUpdate body) {
        updateMember(hotelId, userId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void updateMember(String hotelId, String userId, StaffMemberUpdate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("PATCH", "/v1/hotels/{hotel_id}/staff/{user_id}", List.of(hotelId, userId), null, body, false), options);
    }
}
