// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PaymentSettingsApi {
    private final Transport transport;

    PaymentSettingsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get the settings for a card form.
     *
     * It needs no token, because the server's own pages show the same key to every visitor. The operator or the
     * hotel can change the key, so read it when you show the form.
     */
    public PaymentSettings get() {
        return get(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public PaymentSettings get(GetPaymentSettingsParams params) {
        return get(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PaymentSettings get(GetPaymentSettingsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/payment-settings", List.of(), params, null, false), options, PaymentSettings.class);
    }
}
