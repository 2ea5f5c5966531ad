//! The problem types of the API of `payments`.

protocol::problems! {
    /// A payment of the reservation is open.
    PAYMENT_OPEN = "payment-open", "Another payment for this reservation is open", 409;
    /// The reservation is paid.
    ALREADY_PAID = "already-paid", "The reservation is already paid", 409;
    /// The reservation has expired, was cancelled, or is not held for another reason.
    NOT_PAYABLE = "not-payable", "The reservation cannot be paid now", 409;
    /// Only a captured payment can be refunded.
    NOT_REFUNDABLE = "not-refundable", "Only a payment that succeeded can be refunded", 409;
    /// The payment is at the bank, has a refund, or is voided already.
    NOT_VOIDABLE = "not-voidable", "The payment cannot be voided", 409;
    /// A chargeback of the payment is open.
    PAYMENT_DISPUTED = "payment-disputed", "The payment is disputed", 409;
    /// The refund exceeds the refundable amount of the payment.
    REFUND_TOO_LARGE = "refund-too-large", "The refund exceeds the refundable amount", 409;
    /// Only a refund that failed can be retried or settled in another way.
    REFUND_NOT_FAILED = "refund-not-failed", "The refund has not failed", 409;
    /// Too many payments of the reservation have failed.
    TOO_MANY_ATTEMPTS = "too-many-attempts", "Too many payments for this reservation have failed", 409;
    /// The payment has not succeeded.
    NO_RECEIPT = "no-receipt", "There is no receipt until the payment succeeds", 409;
    /// The signature of a webhook is invalid.
    BAD_SIGNATURE = "bad-signature", "The signature is not from the bank", 400;
    /// The signature of a webhook is too old: a replay, or a wrong clock.
    STALE_SIGNATURE = "stale-signature", "The signature is too old", 400;
}
