// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * What went wrong: the last part of the type of a problem.
 */
public enum ProblemCode {
    ADDRESS_TAKEN("address-taken"),
    ALREADY_MOVING("already-moving"),
    ALREADY_PAID("already-paid"),
    ALREADY_REVIEWED("already-reviewed"),
    BAD_CURSOR("bad-cursor"),
    BAD_LINK("bad-link"),
    BAD_REQUEST("bad-request"),
    BAD_SIGNATURE("bad-signature"),
    BAD_TEMPLATE("bad-template"),
    CANCELLATION_CLOSED("cancellation-closed"),
    CHANGE_CLOSED("change-closed"),
    CHANGED_LATER("changed-later"),
    CLIENT_ERROR("client-error"),
    CLIENT_REVOKED("client-revoked"),
    CONFLICT("conflict"),
    CURRENCY_IN_USE("currency-in-use"),
    DATA_MISMATCH("data-mismatch"),
    DATA_STILL_NEEDED("data-still-needed"),
    DISK_TOO_FULL("disk-too-full"),
    DOCUMENT_TOO_LARGE("document-too-large"),
    EMAIL_CODE_REQUIRED("email-code-required"),
    EVENTS_REMOVED("events-removed"),
    EXPECTATION_FAILED("expectation-failed"),
    FIXED("fixed"),
    FORBIDDEN("forbidden"),
    GONE("gone"),
    GROUP_NOT_FOUNDED("group-not-founded"),
    GUEST_ERASED("guest-erased"),
    HEADERS_TOO_LARGE("headers-too-large"),
    IDEMPOTENCY_KEY_REUSED("idempotency-key-reused"),
    INACTIVE("inactive"),
    INSUFFICIENT_SCOPE("insufficient-scope"),
    INTERNAL("internal"),
    INVALID_REQUEST("invalid-request"),
    INVENTORY_BELOW_TAKEN("inventory-below-taken"),
    LAST_KEY("last-key"),
    LAST_OPERATOR("last-operator"),
    LINE_REFERENCE_TAKEN("line-reference-taken"),
    LINK_REPLACED("link-replaced"),
    METHOD_NOT_ALLOWED("method-not-allowed"),
    NO_CLIENT_SECRET("no-client-secret"),
    NO_PLACE("no-place"),
    NO_PROCESSES("no-processes"),
    NO_RECEIPT("no-receipt"),
    NO_SPARE_REPLICA("no-spare-replica"),
    NO_SUCH_CITY("no-such-city"),
    NODE_CORDONED("node-cordoned"),
    NODE_DOWN("node-down"),
    NOT_A_USER("not-a-user"),
    NOT_ACCEPTABLE("not-acceptable"),
    NOT_AN_OAUTH_CLIENT("not-an-oauth-client"),
    NOT_FOUND("not-found"),
    NOT_FOUNDED("not-founded"),
    NOT_INVOICEABLE("not-invoiceable"),
    NOT_LOST("not-lost"),
    NOT_PAYABLE("not-payable"),
    NOT_REFUNDABLE("not-refundable"),
    NOT_REINSTATABLE("not-reinstatable"),
    NOT_REVERSIBLE("not-reversible"),
    NOT_SPLITTABLE("not-splittable"),
    NOT_VOIDABLE("not-voidable"),
    OFFER_EXPIRED("offer-expired"),
    ONE_NODE("one-node"),
    ONE_NODE_AT_A_TIME("one-node-at-a-time"),
    OVERSTAYED("overstayed"),
    OWN_CLIENT("own-client"),
    OWN_ROLE("own-role"),
    PAYMENT_DISPUTED("payment-disputed"),
    PAYMENT_OPEN("payment-open"),
    PAYMENT_REQUIRED("payment-required"),
    PLACEMENT_RULE("placement-rule"),
    PRECONDITION_FAILED("precondition-failed"),
    QUORUM_AT_RISK("quorum-at-risk"),
    RATE_LIMITED("rate-limited"),
    REFERENCE_TAKEN("reference-taken"),
    REFUND_NOT_FAILED("refund-not-failed"),
    REFUND_TOO_LARGE("refund-too-large"),
    REPLICA_BEHIND("replica-behind"),
    REQUEST_TIMEOUT("request-timeout"),
    ROOM_TAKEN("room-taken"),
    SANDBOX_ONLY("sandbox-only"),
    SOLD_OUT("sold-out"),
    STALE_SIGN_IN("stale-sign-in"),
    STALE_SIGNATURE("stale-signature"),
    STAY_IN_THE_PAST("stay-in-the-past"),
    STAY_RESTRICTED("stay-restricted"),
    STOP_SELL("stop-sell"),
    TEST_CLOCK_EXISTS("test-clock-exists"),
    TOO_LARGE("too-large"),
    TOO_LATE_TO_CANCEL("too-late-to-cancel"),
    TOO_MANY_ATTEMPTS("too-many-attempts"),
    TOO_MANY_HOLDS("too-many-holds"),
    TOO_MANY_INVITATIONS("too-many-invitations"),
    TOO_MANY_WEBHOOK_ENDPOINTS("too-many-webhook-endpoints"),
    UNAUTHENTICATED("unauthenticated"),
    UNAVAILABLE("unavailable"),
    UNPROCESSABLE("unprocessable"),
    UNSUPPORTED_MEDIA_TYPE("unsupported-media-type"),
    UNVERIFIED_ADDRESS("unverified-address"),
    UPGRADE_BLOCKED("upgrade-blocked"),
    UPGRADE_NOT_CANCELLABLE("upgrade-not-cancellable"),
    URI_TOO_LONG("uri-too-long"),
    WEBHOOK_ENDPOINT_DISABLED("webhook-endpoint-disabled"),
    WRONG_DAY("wrong-day"),
    WRONG_NODE("wrong-node"),
    WRONG_PASSWORD("wrong-password"),
    WRONG_PLACE("wrong-place"),
    WRONG_STATUS("wrong-status"),
    /** A value that this version of the package does not know. */
    @JsonEnumDefaultValue UNKNOWN("unknown");

    private final String value;

    ProblemCode(String value) {
        this.value = value;
    }

    /** Returns the value as it is sent. */
    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
