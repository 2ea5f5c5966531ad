// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The access to an account at Beds24.
 */
public final class ChannelConnectionCreate {
    @JsonProperty("invite_code") private String inviteCode;

    /**
     * An invite code that can read {@code bookings}, {@code bookings-personal}, {@code bookings-financial} and {@code properties}, and read
     * and write {@code inventory}. It works once, within 24 hours.
     */
    public String inviteCode() {
        return inviteCode;
    }

    /** Sets {@link #inviteCode()}. */
    public ChannelConnectionCreate inviteCode(String inviteCode) {
        this.inviteCode = inviteCode;
        return this;
    }
}
