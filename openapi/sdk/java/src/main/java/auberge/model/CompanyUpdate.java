// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class CompanyUpdate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("address") private String address;

    @JsonProperty("buyer_reference") private Optional<String> buyerReference;

    @JsonProperty("city") private String city;

    @JsonProperty("commission_percent") private Double commissionPercent;

    @JsonProperty("country") private String country;

    @JsonProperty("debtor_number") private Optional<Integer> debtorNumber;

    @JsonProperty("email") private Optional<String> email;

    @JsonProperty("kind") private CompanyKind kind;

    @JsonProperty("language") private Optional<String> language;

    @JsonProperty("name") private String name;

    @JsonProperty("payment_days") private Integer paymentDays;

    @JsonProperty("pays") private CompanyPays pays;

    @JsonProperty("postcode") private Optional<String> postcode;

    @JsonProperty("promo_code") private Optional<String> promoCode;

    @JsonProperty("promo_code_bills_account") private Boolean promoCodeBillsAccount;

    @JsonProperty("rate_plan_ids") private List<String> ratePlanIds;

    @JsonProperty("vat_id") private Optional<String> vatId;

    /**
     * Whether it can get new reservations.
     */
    public CompanyUpdate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Street and number.
     */
    public CompanyUpdate address(String address) {
        this.address = address;
        return this;
    }

    /**
     * Its order number or cost centre, which its invoices state.
     */
    public CompanyUpdate buyerReference(String buyerReference) {
        this.buyerReference = Optional.ofNullable(buyerReference);
        return this;
    }

    /**
     * The city, town or village.
     */
    public CompanyUpdate city(String city) {
        this.city = city;
        return this;
    }

    /**
     * Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
     * with.
     */
    public CompanyUpdate commissionPercent(double commissionPercent) {
        this.commissionPercent = commissionPercent;
        return this;
    }

    /**
     * ISO 3166-1 alpha-2.
     */
    public CompanyUpdate country(String country) {
        this.country = country;
        return this;
    }

    /**
     * Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
     * 10001.
     */
    public CompanyUpdate debtorNumber(Integer debtorNumber) {
        this.debtorNumber = Optional.ofNullable(debtorNumber);
        return this;
    }

    /**
     * The address of its accounts department. Its invoices and credit notes are mailed to it.
     */
    public CompanyUpdate email(String email) {
        this.email = Optional.ofNullable(email);
        return this;
    }

    /**
     * The kind of its business.
     */
    public CompanyUpdate kind(CompanyKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The language of its invoices (such as {@code de} or {@code pt-PT}); by default the hotel's.
     */
    public CompanyUpdate language(String language) {
        this.language = Optional.ofNullable(language);
        return this;
    }

    /**
     * The name on its invoices.
     */
    public CompanyUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The days from an invoice until it is due.
     */
    public CompanyUpdate paymentDays(int paymentDays) {
        this.paymentDays = paymentDays;
        return this;
    }

    /**
     * The charges of new reservations that go to its account; by default {@code room}.
     */
    public CompanyUpdate pays(CompanyPays pays) {
        this.pays = pays;
        return this;
    }

    /**
     * Absent in places that have none.
     */
    public CompanyUpdate postcode(String postcode) {
        this.postcode = Optional.ofNullable(postcode);
        return this;
    }

    /**
     * The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
     */
    public CompanyUpdate promoCode(String promoCode) {
        this.promoCode = Optional.ofNullable(promoCode);
        return this;
    }

    /**
     * Whether bookings by its code are billed as {@code pays} states. Then whoever knows the code can charge its account.
     */
    public CompanyUpdate promoCodeBillsAccount(boolean promoCodeBillsAccount) {
        this.promoCodeBillsAccount = promoCodeBillsAccount;
        return this;
    }

    /**
     * The private rate plans that it can book, besides the public ones.
     */
    public CompanyUpdate ratePlanIds(List<String> ratePlanIds) {
        this.ratePlanIds = ratePlanIds;
        return this;
    }

    /**
     * The VAT id with its country prefix, or another tax number.
     */
    public CompanyUpdate vatId(String vatId) {
        this.vatId = Optional.ofNullable(vatId);
        return this;
    }
}
