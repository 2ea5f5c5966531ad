package auberge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The items of all pages of a list. Pages are read when they are needed. Each loop reads the list anew.
 *
 * @param <T> the items
 */
public final class Listing<T> implements Iterable<T> {
    private final Transport transport;
    private final Call call;
    private final Class<T> type;
    private final boolean partial;

    Listing(Transport transport, Call call, Class<T> type, boolean partial) {
        this.transport = transport;
        this.call = call;
        this.type = type;
        this.partial = partial;
    }

    /** Returns the same list without the items of shards that do not answer, instead of an {@link UnreachableException}. */
    public Listing<T> allowPartial() {
        return new Listing<>(transport, call, type, true);
    }

    /** Returns the items as a stream. */
    public Stream<T> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    @Override
    public Iterator<T> iterator() {
        return new Pages();
    }

    private final class Pages implements Iterator<T> {
        private final Queue<JsonNode> items = new ArrayDeque<>();
        private final ObjectNode params = call.params() == null ? Json.MAPPER.createObjectNode() : Json.MAPPER.valueToTree(call.params());
        private boolean ended;

        @Override
        public boolean hasNext() {
            while (items.isEmpty() && !ended) {
                Call next = new Call(call.method(), call.path(), call.ids(), params, null, false);
                JsonNode page = transport.send(next, RequestOptions.NONE, JsonNode.class);
                if (!partial && !page.path("unreachable").isEmpty()) {
                    throw new UnreachableException(Json.MAPPER.convertValue(page.get("unreachable"), String[].class));
                }
                page.path("items").forEach(items::add);
                ended = !page.hasNonNull("next_cursor");
                params.set("cursor", page.get("next_cursor"));
            }
            return !items.isEmpty();
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return Json.MAPPER.convertValue(items.remove(), type);
        }
    }
}
