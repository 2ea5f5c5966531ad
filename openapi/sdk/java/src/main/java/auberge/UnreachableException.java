package auberge;

import java.util.List;

/** A page of a list lacks the items of shards that did not answer. List again later, or use {@link Listing#allowPartial()}. */
public final class UnreachableException extends AubergeException {
    private static final long serialVersionUID = 1L;

    private final String[] shards;

    UnreachableException(String[] shards) {
        super("The list is incomplete: no answer from " + String.join(", ", shards), null);
        this.shards = shards;
    }

    /** Returns the shards, such as {@code reservations/3}. */
    public List<String> shards() {
        return List.of(shards);
    }
}
