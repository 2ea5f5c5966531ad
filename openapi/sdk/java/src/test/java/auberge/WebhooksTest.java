package auberge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import auberge.model.Event;
import auberge.model.UnknownEvent;
import auberge.model.UserCreatedEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures are made as the server does, with OpenSSL: {@code printf '1700000000.%s' "$BODY" | openssl dgst -sha256 -hmac whsec_new}. */
class WebhooksTest {
    private static final String BODY = "{\"id\":\"evt_1\",\"type\":\"user.created\",\"created_at\":\"2023-11-14T22:13:20Z\","
            + "\"test\":false,\"data\":{\"object\":{\"object\":\"user\",\"id\":\"usr_1\",\"test\":false}}}";
    private static final String UNKNOWN = "{\"id\":\"evt_2\",\"type\":\"spa.booked\",\"created_at\":\"2023-11-14T22:13:20Z\","
            + "\"test\":true,\"data\":{\"object\":[\"a\"]}}";
    private static final String NEW = "144c7d2f0f94867c966d45b4cd3a78adc61bb501d8228f3e71fbc0d33a176e3a";
    private static final String OLD = "fc6a2e32fae190969f4edd66082d78d10d1f0b41911127df20ef73698e854242";
    private static final String BOTH = "t=1700000000,v1=" + NEW + ",v1=" + OLD;

    private static Event verify(String body, String signature, String secret, long at) throws Webhooks.SignatureException {
        return Webhooks.verify(body.getBytes(StandardCharsets.UTF_8), signature, secret, Instant.ofEpochSecond(at));
    }

    @ParameterizedTest
    @CsvSource({"whsec_new, 1700000000", "whsec_old, 1700000000", "whsec_new, 1700000300"})
    void signedEventsAreReturned(String secret, long at) throws Webhooks.SignatureException {
        assertEquals("usr_1", ((UserCreatedEvent) verify(BODY, BOTH, secret, at)).data().object().id());
    }

    @Test
    void eventsHaveTheirTypesAndUnknownOnesAreKept() throws Webhooks.SignatureException {
        try (Server server = new Server(Server.succeed("{\"items\":[" + BODY + "," + UNKNOWN + "],\"last_event_id\":\"evt_2\"}"))) {
            List<Event> feed = server.client().events().list().items();
            assertEquals("user.created", ((UserCreatedEvent) feed.get(0)).type());
            String signature = "t=1700000000,v1=3cad8d2ab4338ebd6b67b197ca365ee8f639ceaaa0f07cfea30a7423a1dcca14";
            for (Event event : List.of(feed.get(1), verify(UNKNOWN, signature, "whsec_new", 1700000000))) {
                assertEquals("spa.booked", event.type());
                assertEquals(List.of("a"), ((UnknownEvent) event).data().object());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"whsec_new, 1700000301", "whsec_new, 1699999699", "whsec_other, 1700000000"})
    void otherSecretsAndTimesAreRefused(String secret, long at) {
        assertThrows(Webhooks.SignatureException.class, () -> verify(BODY, BOTH, secret, at));
    }

    @Test
    void changedRequestsAreRefused() {
        for (String signature : new String[] {null, "", "t=1700000000", "v1=" + NEW, "t=1700000001,v1=" + NEW, "t=1700000000,v1=zz"}) {
            assertThrows(Webhooks.SignatureException.class, () -> verify(BODY, signature, "whsec_new", 1700000000), signature);
        }
        assertThrows(Webhooks.SignatureException.class, () -> verify(BODY + " ", BOTH, "whsec_new", 1700000000));
    }
}
