// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class TemplatesApi {
    private final Transport transport;

    TemplatesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Templates.
     *
     * Sorted by name, including built-in templates.
     *
     * Scope: {@code templates:manage}.
     */
    public TemplateSummaryPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public TemplateSummaryPage list(ListTemplatesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TemplateSummaryPage list(ListTemplatesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/templates", List.of(), params, null, false), options, TemplateSummaryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<TemplateSummary> listAll(ListTemplatesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/templates", List.of(), params, null, false), TemplateSummary.class, false);
    }

    /**
     * Delete a template.
     *
     * An overridden built-in template is restored. A built-in template itself cannot be deleted (409).
     *
     * Scope: {@code templates:manage}.
     */
    public void delete(String name) {
        delete(name, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String name, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/templates/{name}", List.of(name), null, null, false), options);
    }

    /**
     * Get a template.
     *
     * With its source. For a built-in template that was not overridden, that of this version of the server.
     *
     * Scope: {@code templates:manage}.
     */
    public Template get(String name) {
        return get(name, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Template get(String name, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/templates/{name}", List.of(name), null, null, false), options, Template.class);
    }

    /**
     * Store a template.
     *
     * Creates or replaces the template. A built-in template is overridden until the stored one is deleted. Its
     * replacement is rendered with sample data first, and refused if that fails. If it fails later with the data of
     * a booking, that document is made with the built-in template, and the server logs a warning.
     *
     * Scope: {@code templates:manage}.
     */
    public Template put(String name, TemplateCreate body) {
        return put(name, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Template put(String name, TemplateCreate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/templates/{name}", List.of(name), null, body, false), options, Template.class);
    }
}
