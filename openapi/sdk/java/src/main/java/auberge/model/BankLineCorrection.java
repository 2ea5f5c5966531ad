// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The reference that a payer should have given.
 */
public final class BankLineCorrection {
    @JsonProperty("line") private int line;

    @JsonProperty("payment_reference") private String paymentReference;

    /**
     * The {@code line} of the result.
     */
    public int line() {
        return line;
    }

    /** Sets {@link #line()}. */
    public BankLineCorrection line(int line) {
        this.line = line;
        return this;
    }

    /**
     * One or more numbers of bookings or invoices.
     */
    public String paymentReference() {
        return paymentReference;
    }

    /** Sets {@link #paymentReference()}. */
    public BankLineCorrection paymentReference(String paymentReference) {
        this.paymentReference = paymentReference;
        return this;
    }
}
