// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A sale without a booking, with its payment.
 */
public final class SaleCreate {
    @JsonProperty("lines") private List<SaleLineCreate> lines;

    @JsonProperty("payment_method") private String paymentMethod;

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
     * {@code cash}, {@code card_terminal}, {@code bank_transfer}, or the {@code id} of one of the hotel's {@code payment_methods}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public SaleCreate paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }
}
