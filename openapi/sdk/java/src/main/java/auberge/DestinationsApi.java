// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class DestinationsApi {
    private final Transport transport;

    DestinationsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List destinations.
     *
     * Returns the cities, regions and hotels that a text can mean, the most likely one first: the suggestions of a
     * search box. Case and accents are ignored. The words of a hotel's name may be in any order, and may be followed
     * by its town. The list ends after the best 100 matches.
     */
    public DestinationPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public DestinationPage list(ListDestinationsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public DestinationPage list(ListDestinationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/destinations", List.of(), params, null, false), options, DestinationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Destination> listAll(ListDestinationsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/destinations", List.of(), params, null, false), Destination.class, false);
    }
}
