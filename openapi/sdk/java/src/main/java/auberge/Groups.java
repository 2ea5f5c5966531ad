// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

/** The operations of the API, by the resource that they are about. */
abstract class Groups {
    /** The version of the API that this package was made for. Newer servers behave as in this version. */
    static final String API_VERSION = "2026-12-19";

    final Transport transport;

    Groups(Transport transport) {
        this.transport = transport;
    }

    /** The operations of this resource. */
    public AuthorizedAppsApi authorizedApps() {
        return new AuthorizedAppsApi(transport);
    }

    /** The operations of this resource. */
    public CitiesApi cities() {
        return new CitiesApi(transport);
    }

    /** The operations of this resource. */
    public ClientsApi clients() {
        return new ClientsApi(transport);
    }

    /** The operations of this resource. */
    public ClusterApi cluster() {
        return new ClusterApi(transport);
    }

    /** The operations of this resource. */
    public DestinationsApi destinations() {
        return new DestinationsApi(transport);
    }

    /** The operations of this resource. */
    public DocumentsApi documents() {
        return new DocumentsApi(transport);
    }

    /** The operations of this resource. */
    public EventsApi events() {
        return new EventsApi(transport);
    }

    /** The operations of this resource. */
    public FindingsApi findings() {
        return new FindingsApi(transport);
    }

    /** The operations of this resource. */
    public HotelsApi hotels() {
        return new HotelsApi(transport);
    }

    /** The operations of this resource. */
    public InvoicesApi invoices() {
        return new InvoicesApi(transport);
    }

    /** The operations of this resource. */
    public PaymentSettingsApi paymentSettings() {
        return new PaymentSettingsApi(transport);
    }

    /** The operations of this resource. */
    public PaymentsApi payments() {
        return new PaymentsApi(transport);
    }

    /** The operations of this resource. */
    public PrivacyApi privacy() {
        return new PrivacyApi(transport);
    }

    /** The operations of this resource. */
    public PropertiesApi properties() {
        return new PropertiesApi(transport);
    }

    /** The operations of this resource. */
    public ReservationsApi reservations() {
        return new ReservationsApi(transport);
    }

    /** The operations of this resource. */
    public ReviewsApi reviews() {
        return new ReviewsApi(transport);
    }

    /** The operations of this resource. */
    public SecurityLogApi securityLog() {
        return new SecurityLogApi(transport);
    }

    /** The operations of this resource. */
    public SessionsApi sessions() {
        return new SessionsApi(transport);
    }

    /** The operations of this resource. */
    public SigningKeysApi signingKeys() {
        return new SigningKeysApi(transport);
    }

    /** The operations of this resource. */
    public TemplatesApi templates() {
        return new TemplatesApi(transport);
    }

    /** The operations of this resource. */
    public TestClocksApi testClocks() {
        return new TestClocksApi(transport);
    }

    /** The operations of this resource. */
    public UsersApi users() {
        return new UsersApi(transport);
    }

    /** The operations of this resource. */
    public WebhookEndpointsApi webhookEndpoints() {
        return new WebhookEndpointsApi(transport);
    }
}
