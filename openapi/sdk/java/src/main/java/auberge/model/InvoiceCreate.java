// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * An invoice to issue.
 */
public final class InvoiceCreate {
    @JsonProperty("buyer") private Buyer buyer;

    @JsonProperty("language") private String language;

    @JsonProperty("line_numbers") private List<Integer> lineNumbers;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_days") private Integer paymentDays;

    @JsonProperty("plain_bill") private Boolean plainBill;

    @JsonProperty("prepaid_amount") private Long prepaidAmount;

    /**
     * The company or person that it is addressed to. Without one it is {@code simplified}, up to the limit of the hotel's
     * country.
     */
    public Buyer buyer() {
        return buyer;
    }

    /** Sets {@link #buyer()}. */
    public InvoiceCreate buyer(Buyer buyer) {
        this.buyer = buyer;
        return this;
    }

    /**
     * The language of the document, such as {@code de} or {@code pt-PT}; by default the guest's.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public InvoiceCreate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The numbers of charges on the folio; by default all of the payer that are on no valid invoice.
     */
    public List<Integer> lineNumbers() {
        return lineNumbers;
    }

    /** Sets {@link #lineNumbers()}. */
    public InvoiceCreate lineNumbers(List<Integer> lineNumbers) {
        this.lineNumbers = lineNumbers;
        return this;
    }

    /**
     * The booker or a guest, whose charges it has; by default the payer of the {@code line_numbers}, or else the booker.
     * The charges of a company are invoiced on its account.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public InvoiceCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * The days until the rest is due; by default 0, or the hotel's {@code payment_days} for a buyer with a {@code vat_id}. With
     * 0, it stays the guest's balance: the saved card is charged on schedule, and check-out warns of it.
     */
    public Integer paymentDays() {
        return paymentDays;
    }

    /** Sets {@link #paymentDays()}. */
    public InvoiceCreate paymentDays(int paymentDays) {
        this.paymentDays = paymentDays;
        return this;
    }

    /**
     * Issues a plain bill, which is no tax document and needs no buyer.
     */
    public Boolean plainBill() {
        return plainBill;
    }

    /** Sets {@link #plainBill()}. */
    public InvoiceCreate plainBill(boolean plainBill) {
        this.plainBill = plainBill;
        return this;
    }

    /**
     * The part of its total that is paid already, in minor units. By default its nights are paid as far as the stay
     * is.
     */
    public Long prepaidAmount() {
        return prepaidAmount;
    }

    /** Sets {@link #prepaidAmount()}. */
    public InvoiceCreate prepaidAmount(long prepaidAmount) {
        this.prepaidAmount = prepaidAmount;
        return this;
    }
}
