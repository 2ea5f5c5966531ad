// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A sale without a booking, with its payment.
 */
public final class SaleCreate {
    @JsonProperty("lines") private List<SaleLineCreate> lines;

    @JsonProperty("method") private String method;

    /**
     * The items that are sold.
     */
    public List<SaleLineCreate> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public SaleCreate lines(List<SaleLineCreate> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * {@code cash}, {@code card_terminal}, {@code bank_transfer}, or the {@code id} of one of the property's {@code payment_methods}.
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public SaleCreate method(String method) {
        this.method = method;
        return this;
    }
}
