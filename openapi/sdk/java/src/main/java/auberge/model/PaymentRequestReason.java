// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * Why a guest was asked to pay: staff has sent the link, no card is saved, its charge has failed, or it needs
 * 3-D Secure.
 */
public enum PaymentRequestReason {
    STAFF("staff"),
    NO_CARD("no_card"),
    CHARGE_FAILED("charge_failed"),
    AUTHENTICATION_REQUIRED("authentication_required"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    PaymentRequestReason(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
