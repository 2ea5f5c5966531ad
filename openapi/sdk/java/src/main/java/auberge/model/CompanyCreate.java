// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
 */
public final class CompanyCreate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("address") private String address;

    @JsonProperty("buyer_reference") private String buyerReference;

    @JsonProperty("city") private String city;

    @JsonProperty("commission_percent") private Double commissionPercent;

    @JsonProperty("country") private String country;

    @JsonProperty("debtor_number") private Integer debtorNumber;

    @JsonProperty("email") private String email;

    @JsonProperty("kind") private CompanyKind kind;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("payment_days") private Integer paymentDays;

    @JsonProperty("pays") private CompanyPays pays;

    @JsonProperty("postcode") private String postcode;

    @JsonProperty("promo_code") private String promoCode;

    @JsonProperty("promo_code_bills_account") private Boolean promoCodeBillsAccount;

    @JsonProperty("rate_plan_ids") private List<String> ratePlanIds;

    @JsonProperty("vat_id") private String vatId;

    /**
     * Whether it can get new reservations.
     */
    public Boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public CompanyCreate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public CompanyCreate address(String address) {
        this.address = address;
        return this;
    }

    /**
     * Its order number or cost centre, which its invoices state.
     */
    public String buyerReference() {
        return buyerReference;
    }

    /** Sets {@link #buyerReference()}. */
    public CompanyCreate buyerReference(String buyerReference) {
        this.buyerReference = buyerReference;
        return this;
    }

    /**
     * The city, town or village.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public CompanyCreate city(String city) {
        this.city = city;
        return this;
    }

    /**
     * Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
     * with.
     */
    public Double commissionPercent() {
        return commissionPercent;
    }

    /** Sets {@link #commissionPercent()}. */
    public CompanyCreate commissionPercent(double commissionPercent) {
        this.commissionPercent = commissionPercent;
        return this;
    }

    /**
     * ISO 3166-1 alpha-2.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public CompanyCreate country(String country) {
        this.country = country;
        return this;
    }

    /**
     * Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
     * 10001.
     */
    public Integer debtorNumber() {
        return debtorNumber;
    }

    /** Sets {@link #debtorNumber()}. */
    public CompanyCreate debtorNumber(int debtorNumber) {
        this.debtorNumber = debtorNumber;
        return this;
    }

    /**
     * The address of its accounts department. Its invoices and credit notes are mailed to it.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public CompanyCreate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The kind of its business.
     */
    public CompanyKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CompanyCreate kind(CompanyKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The language of its invoices (such as {@code de} or {@code pt-PT}); by default the hotel's.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public CompanyCreate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The name on its invoices.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public CompanyCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The days from an invoice until it is due.
     */
    public Integer paymentDays() {
        return paymentDays;
    }

    /** Sets {@link #paymentDays()}. */
    public CompanyCreate paymentDays(int paymentDays) {
        this.paymentDays = paymentDays;
        return this;
    }

    /**
     * The charges of new reservations that go to its account; by default {@code room}.
     */
    public CompanyPays pays() {
        return pays;
    }

    /** Sets {@link #pays()}. */
    public CompanyCreate pays(CompanyPays pays) {
        this.pays = pays;
        return this;
    }

    /**
     * Absent in places that have none.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public CompanyCreate postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }

    /**
     * The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
     */
    public String promoCode() {
        return promoCode;
    }

    /** Sets {@link #promoCode()}. */
    public CompanyCreate promoCode(String promoCode) {
        this.promoCode = promoCode;
        return this;
    }

    /**
     * Whether bookings by its code are billed as {@code pays} states. Then whoever knows the code can charge its account.
     */
    public Boolean promoCodeBillsAccount() {
        return promoCodeBillsAccount;
    }

    /** Sets {@link #promoCodeBillsAccount()}. */
    public CompanyCreate promoCodeBillsAccount(boolean promoCodeBillsAccount) {
        this.promoCodeBillsAccount = promoCodeBillsAccount;
        return this;
    }

    /**
     * The private rate plans that it can book, besides the public ones.
     */
    public List<String> ratePlanIds() {
        return ratePlanIds;
    }

    /** Sets {@link #ratePlanIds()}. */
    public CompanyCreate ratePlanIds(List<String> ratePlanIds) {
        this.ratePlanIds = ratePlanIds;
        return this;
    }

    /**
     * The VAT id with its country prefix, or another tax number.
     */
    public String vatId() {
        return vatId;
    }

    /** Sets {@link #vatId()}. */
    public CompanyCreate vatId(String vatId) {
        this.vatId = vatId;
        return this;
    }
}
