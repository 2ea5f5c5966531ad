// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class CitiesApi {
    private final Transport transport;

    CitiesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List cities.
     *
     * Returns the cities that a text can mean: whole names and beginnings of names in any language or script,
     * regions, and codes of airports. Names in English, in the local language, and in the languages of
     * {@code Accept-Language} come before names in other languages, and cities with hotels before others. Names with
     * typing errors are found if nothing else matches. Smaller towns are listed while a hotel names them. The list
     * ends after the best 100 matches.
     */
    public CityMatchPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CityMatchPage list(ListCitiesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CityMatchPage list(ListCitiesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cities", List.of(), params, null, false), options, CityMatchPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<CityMatch> listAll(ListCitiesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cities", List.of(), params, null, false), CityMatch.class, false);
    }
}
