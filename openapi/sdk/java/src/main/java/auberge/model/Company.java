// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
 */
public final class Company {
    @JsonProperty("active") private boolean active;

    @JsonProperty("address") private String address;

    @JsonProperty("buyer_reference") private String buyerReference;

    @JsonProperty("city") private String city;

    @JsonProperty("commission_percent") private double commissionPercent;

    @JsonProperty("country") private String country;

    @JsonProperty("debtor_number") private Integer debtorNumber;

    @JsonProperty("email") private String email;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("kind") private CompanyKind kind;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("payment_days") private int paymentDays;

    @JsonProperty("pays") private CompanyPays pays;

    @JsonProperty("postcode") private String postcode;

    @JsonProperty("promo_code") private String promoCode;

    @JsonProperty("promo_code_bills_account") private boolean promoCodeBillsAccount;

    @JsonProperty("rate_plan_ids") private List<String> ratePlanIds;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("vat_id") private String vatId;

    /**
     * Whether it can get new reservations.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public Company active(boolean active) {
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
    public Company address(String address) {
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
    public Company buyerReference(String buyerReference) {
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
    public Company city(String city) {
        this.city = city;
        return this;
    }

    /**
     * Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
     * with.
     */
    public double commissionPercent() {
        return commissionPercent;
    }

    /** Sets {@link #commissionPercent()}. */
    public Company commissionPercent(double commissionPercent) {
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
    public Company country(String country) {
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
    public Company debtorNumber(int debtorNumber) {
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
    public Company email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Company hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * {@code com_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Company id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of its business.
     */
    public CompanyKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Company kind(CompanyKind kind) {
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
    public Company language(String language) {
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
    public Company name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The days from an invoice until it is due.
     */
    public int paymentDays() {
        return paymentDays;
    }

    /** Sets {@link #paymentDays()}. */
    public Company paymentDays(int paymentDays) {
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
    public Company pays(CompanyPays pays) {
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
    public Company postcode(String postcode) {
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
    public Company promoCode(String promoCode) {
        this.promoCode = promoCode;
        return this;
    }

    /**
     * Whether bookings by its code are billed as {@code pays} states. Then whoever knows the code can charge its account.
     */
    public boolean promoCodeBillsAccount() {
        return promoCodeBillsAccount;
    }

    /** Sets {@link #promoCodeBillsAccount()}. */
    public Company promoCodeBillsAccount(boolean promoCodeBillsAccount) {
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
    public Company ratePlanIds(List<String> ratePlanIds) {
        this.ratePlanIds = ratePlanIds;
        return this;
    }

    /**
     * When its details were last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Company updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * The VAT id with its country prefix, or another tax number.
     */
    public String vatId() {
        return vatId;
    }

    /** Sets {@link #vatId()}. */
    public Company vatId(String vatId) {
        this.vatId = vatId;
        return this;
    }
}
