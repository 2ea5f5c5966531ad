// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class DocumentsApi {
    private final Transport transport;

    DocumentsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Render a document.
     *
     * The same template and data give the same file, byte for byte. The built-in templates ({@code confirmation},
     * {@code receipt}, …) are rendered by the services whose data they show. A caller with the scope {@code templates:manage}
     * gets a preview of them, which is marked as one on each page; for all others they are refused (403).
     *
     * Scope: {@code documents}.
     */
    public byte[] create(DocumentCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] create(DocumentCreate body, RequestOptions options) {
        return transport.sendForBytes(new Call("POST", "/v1/documents", List.of(), null, body, true), options);
    }
}
