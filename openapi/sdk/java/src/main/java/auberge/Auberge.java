package auberge;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A client of the API of Auberge, a hotel-booking platform. It can be used by many threads, and is meant to be kept: it stores the
 * access token.
 *
 * <pre>{@code
 * Auberge auberge = Auberge.at("https://hotels.example").clientCredentials(id, secret).build();
 * HotelList hotels = auberge.search().listHotels(new SearchHotelsParams().city("Munich"));
 * }</pre>
 *
 * Refused requests throw a {@link Problem}, and failed connections another {@link AubergeException}. Amounts are in minor units of
 * their currency. Members without a value are null.
 */
public final class Auberge extends Groups {
    /** The version of this package. */
    public static final String VERSION = "0.2.0";

    private Auberge(Transport transport) {
        super(transport);
    }

    /** Begins a client for a server, such as {@code https://hotels.example}. */
    public static Builder at(String url) {
        return new Builder(url);
    }

    /** Settings of a client. */
    public static final class Builder {
        final URI url;
        String clientId;
        String clientSecret;
        List<String> scopes = List.of();
        Supplier<String> token;
        Duration timeout = Duration.ofSeconds(30);
        int tries = 4;
        HttpClient http;

        private Builder(String url) {
            this.url = URI.create(url.replaceAll("/+$", ""));
            if (this.url.getHost() == null || !List.of("http", "https").contains(this.url.getScheme())) {
                throw new IllegalArgumentException("\"" + url + "\" must be an address such as https://hotels.example");
            }
        }

        /**
         * Requests access tokens with the credentials of an OAuth client, when they are needed.
         *
         * @param scopes limits the tokens; by default they have all scopes of the client
         */
        public Builder clientCredentials(String id, String secret, String... scopes) {
            this.clientId = Objects.requireNonNull(id, "id");
            this.clientSecret = Objects.requireNonNull(secret, "secret");
            this.scopes = List.of(scopes);
            return this;
        }

        /** Uses an access token that you already have. */
        public Builder accessToken(String token) {
            Objects.requireNonNull(token, "token");
            return accessToken(() -> token);
        }

        /** Asks for an access token before each request. Many threads may ask at once. */
        public Builder accessToken(Supplier<String> token) {
            this.token = Objects.requireNonNull(token, "token");
            return this;
        }

        /** How long each try may take; by default 30 seconds. */
        public Builder timeout(Duration timeout) {
            this.timeout = Objects.requireNonNull(timeout, "timeout");
            return this;
        }

        /** How often a request is sent at most; by default 4, and 1 turns retries off. */
        public Builder tries(int tries) {
            if (tries < 1) {
                throw new IllegalArgumentException("tries is " + tries + ", and must be at least 1");
            }
            this.tries = tries;
            return this;
        }

        /** Sends requests with an HTTP client of your own, for example with a proxy. */
        public Builder httpClient(HttpClient http) {
            this.http = Objects.requireNonNull(http, "http");
            return this;
        }

        /** Returns the client. It sends no request yet. */
        public Auberge build() {
            if (clientId != null && token != null) {
                throw new IllegalStateException("set either clientCredentials or accessToken, not both");
            }
            return new Auberge(new Transport(this));
        }
    }
}
