// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PrivacyApi {
    private final Transport transport;

    PrivacyApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Erase a person's data.
     *
     * Anonymises everything that the caller's export of this person has, receipts included, and removes the reviews.
     * This cannot be undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay is still
     * to come. The old bytes leave the disks within 24 hours, or with {@code vacuumCluster}. Safe to retry.
     *
     * Scope: {@code privacy:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public PrivacyErasure erasePersonalData(PrivacyRequest body) {
        return erasePersonalData(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PrivacyErasure erasePersonalData(PrivacyRequest body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/privacy/erasures", List.of(), null, body, true), options, PrivacyErasure.class);
    }

    /**
     * Export a person's data.
     *
     * Managers get the person's guest records and reservations at their hotels, with payments and reviews.
     * Administrators get those of all hotels, and the account. People need a recent sign-in. An unknown address or
     * guest has an empty export. If several people use an address, the request needs {@code name} or {@code all}.
     *
     * Scope: {@code exports:read} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public PrivacyExport exportPersonalData(PrivacyRequest body) {
        return exportPersonalData(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PrivacyExport exportPersonalData(PrivacyRequest body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/privacy/exports", List.of(), null, body, true), options, PrivacyExport.class);
    }
}
