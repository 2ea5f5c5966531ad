package auberge;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import auberge.model.DrainNodeParams;
import auberge.model.GuestUpdate;
import auberge.model.HotelRatePlanUpdate;
import auberge.model.ListReservationsParams;
import auberge.model.Offer;
import auberge.model.ProblemCode;
import auberge.model.Reservation;
import auberge.model.ReservationCreate;
import auberge.model.ReservationStatus;
import auberge.model.ReservationUpdate;
import auberge.model.SearchHotelsParams;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AubergeTest {
    @Test
    void concurrentCallsShareOneTokenRequest() {
        try (Server server = new Server()) {
            Auberge auberge = server.client();
            IntStream.range(0, 20).parallel().forEach(i -> auberge.reservations().get("rsv_1"));
            assertEquals(1, server.tokens);
            assertEquals(20, server.seen.size());
        }
    }

    @Test
    void tokensAreRenewedBeforeTheyExpire() {
        try (Server server = new Server()) {
            // Less than the 30 seconds that a token must have left.
            server.lifetime = 29;
            Auberge auberge = server.client();
            auberge.reservations().get("rsv_1");
            auberge.reservations().get("rsv_1");
            assertEquals(2, server.tokens);
        }
    }

    @Test
    void aRefusedTokenIsRenewedOnce() {
        try (Server server = new Server()) {
            server.revoked = "token-1";
            Auberge auberge = server.client();
            auberge.reservations().create(new ReservationCreate());
            assertEquals(2, server.seen.size());
            assertEquals(server.seen.get(0).key(), server.seen.get(1).key());

            server.revoked = "token-2";
            server.steps.add(Server.refuse(401, "unauthenticated", null));
            Problem problem = assertThrows(Problem.class, () -> auberge.reservations().get("rsv_1"));
            assertEquals(ProblemCode.UNAUTHENTICATED, problem.code());
            assertEquals(4, server.seen.size());
        }
    }

    @Test
    void wrongCredentialsAreReported() {
        try (Server server = new Server()) {
            Auberge auberge = server.at().clientCredentials("cli_2", "wrong").build();
            Problem problem = assertThrows(Problem.class, () -> auberge.reservations().get("rsv_1"));
            assertEquals("invalid_client", problem.type());
            assertEquals("unknown client", problem.detail());
        }
    }

    @Test
    void retriesKeepTheIdempotencyKey() {
        try (Server server = new Server(Server.drop(), Server.refuse(503, "unavailable", null), Server.refuse(429, "rate-limited", "1"))) {
            Reservation reservation = server.client().reservations().create(new ReservationCreate().offer("v4.local.x"));
            assertEquals(ReservationStatus.HELD, reservation.status());
            assertEquals(4, server.seen.size());
            assertNotNull(server.seen.get(0).key());
            for (Server.Seen request : server.seen) {
                assertEquals(server.seen.get(0).key(), request.key());
                assertEquals("{\"offer\":\"v4.local.x\"}", request.body());
            }
            assertTrue(server.seen.get(3).atMillis() - server.seen.get(2).atMillis() >= 1000, "Retry-After was ignored");
        }
    }

    @Test
    void aRequestForASecretHasNoKeyAndIsNotRepeated() {
        try (Server server = new Server(Server.drop())) {
            AubergeException error = assertThrows(AubergeException.class, () -> server.client().clients().rotateSecret("cli_1"));
            assertInstanceOf(IOException.class, error.getCause());
            assertEquals(1, server.seen.size());
            assertNull(server.seen.get(0).key());
        }
    }

    @Test
    void operationsOfTheClusterHaveNumbersInPathsAndKeys() {
        try (Server server = new Server(Server.succeed("{}"), Server.succeed("{}"))) {
            server.client().groups().get("reservations", 0);
            server.client().nodes().drain("n1", new DrainNodeParams().dryRun(true));
            assertEquals("/v1/cluster/groups/reservations/0", server.seen.get(0).target());
            assertEquals("/v1/cluster/nodes/n1/drain?dry_run=true", server.seen.get(1).target());
            assertNotNull(server.seen.get(1).key());
        }
    }

    @Test
    void finalRefusalsAndLongWaitsAreNotRepeated() {
        try (Server server = new Server(Server.refuse(409, "sold-out", null), Server.refuse(429, "rate-limited", "3600"))) {
            Auberge auberge = server.client();
            Problem soldOut = assertThrows(Problem.class, () -> auberge.reservations().create(new ReservationCreate()));
            assertEquals(ProblemCode.SOLD_OUT, soldOut.code());
            Problem limited = assertThrows(Problem.class, () -> auberge.reservations().create(new ReservationCreate()));
            assertEquals(Duration.ofHours(1), limited.retryAfter());
            assertEquals(2, server.seen.size());
        }
    }

    @Test
    void retriesEnd() {
        Server.Step bad = exchange -> Server.answer(exchange, 502, "<html>Bad gateway</html>");
        try (Server server = new Server(bad, bad, bad, bad, bad)) {
            Problem problem = assertThrows(Problem.class, () -> server.client().reservations().get("rsv_1"));
            assertEquals("The server answered 502 (502) [request request-1]", problem.getMessage());
            assertEquals(ProblemCode.UNKNOWN, problem.code());
            assertEquals(4, server.seen.size());
        }
    }

    @Test
    void aTryEndsWithItsTimeout() {
        Server.Step slow = exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        };
        try (Server server = new Server(slow)) {
            Auberge auberge = server.at().clientCredentials("cli_1", "s&cret").timeout(Duration.ofMillis(500)).tries(1).build();
            AubergeException error = assertThrows(AubergeException.class, () -> auberge.reservations().get("rsv_1"));
            assertTrue(error.getMessage().contains("no response within 500 ms"), error.getMessage());
        }
    }

    @Test
    void problemsHaveTheirMembers() {
        String body =
                "{\"type\":\"/problems/offer-expired\",\"title\":\"The offer has expired\",\"status\":410,\"detail\":\"Use the new one.\","
                + "\"errors\":[{\"pointer\":\"/offer\",\"code\":\"invalid\",\"detail\":\"expired\"}],\"offer\":{\"offer\":\"v4.local.new\"}}";
        try (Server server = new Server(exchange -> Server.answer(exchange, 410, body))) {
            Problem problem = assertThrows(Problem.class, () -> server.client().reservations().create(new ReservationCreate()));
            assertEquals("The offer has expired (410 offer-expired): Use the new one.; /offer: expired [request request-1]",
                    problem.getMessage());
            assertEquals("v4.local.new", problem.member("offer", Offer.class).orElseThrow().offer());
            assertTrue(problem.member("limit", Integer.class).isEmpty());
        }
    }

    @Test
    void listsReadAllPages() {
        try (Server server = new Server(Server.succeed("{\"items\":[{\"id\":\"rsv_1\"},{\"id\":\"rsv_2\"}],\"next_cursor\":\"a/b\"}"),
                     Server.succeed("{\"items\":[],\"next_cursor\":\"c\"}"),
                     Server.succeed("{\"items\":[{\"id\":\"rsv_3\"}],\"next_cursor\":null}"))) {
            Listing<Reservation> list =
                    server.client().reservations().listAll(new ListReservationsParams().status(ReservationStatus.CONFIRMED).limit(2));
            assertTrue(server.seen.isEmpty(), "a page was read before it was needed");
            List<String> ids = new ArrayList<>();
            for (Reservation reservation : list) {
                ids.add(reservation.id());
            }
            assertEquals(List.of("rsv_1", "rsv_2", "rsv_3"), ids);
            assertEquals(List.of("/v1/reservations?status=confirmed&limit=2", "/v1/reservations?status=confirmed&limit=2&cursor=a%2Fb",
                                 "/v1/reservations?status=confirmed&limit=2&cursor=c"),
                    server.seen.stream().map(Server.Seen::target).collect(Collectors.toList()));
        }
    }

    @Test
    void anIncompleteListIsAnErrorUnlessItIsAllowed() {
        Server.Step incomplete =
                Server.succeed("{\"items\":[{\"id\":\"rsv_1\"}],\"next_cursor\":null,\"unreachable\":[\"reservations/1\"]}");
        try (Server server = new Server(incomplete, incomplete)) {
            Listing<Reservation> list = server.client().reservations().listAll(null);
            assertEquals(List.of("reservations/1"), assertThrows(UnreachableException.class, () -> list.iterator().hasNext()).shards());
            assertEquals(List.of("rsv_1"), list.allowPartial().stream().map(Reservation::id).toList());
        }
    }

    @Test
    void optionsAndFiles() {
        try (Server server = new Server(Server.succeed("%PDF-1.7"))) {
            Auberge auberge = server.client();
            List<String> etags = new ArrayList<>();
            RequestOptions options = RequestOptions.NONE.onHeaders(headers -> headers.firstValue("ETag").ifPresent(etags::add));
            assertArrayEquals("%PDF-1.7".getBytes(StandardCharsets.US_ASCII), auberge.reservations().getConfirmation("rsv/1", options));
            assertEquals(List.of("\"7\""), etags);
            auberge.reservations().cancel("rsv_1", null, RequestOptions.idempotencyKey("order-17").header("If-Match", etags.get(0)));

            assertEquals("/v1/reservations/rsv%2F1/confirmation.pdf", server.seen.get(0).target());
            assertEquals("order-17", server.seen.get(1).key());
            assertEquals("\"7\"", server.seen.get(1).headers().getFirst("If-Match"));
            assertEquals("", server.seen.get(1).body());
            assertThrows(IllegalArgumentException.class, () -> auberge.reservations().get(""));
            assertThrows(IllegalArgumentException.class, () -> auberge.reservations().get(".."));
        }
    }

    @Test
    void updatesTellAbsentFromNull() {
        try (Server server = new Server()) {
            server.client().reservations().update(
                    "rsv_1", new ReservationUpdate().guest(new GuestUpdate().phone("+49 30 1")).requests(null));
            assertEquals("{\"guest\":{\"phone\":\"+49 30 1\"},\"requests\":null}", server.seen.get(0).body());
            server.client().ratePlans().update(
                    "htl_1", "rmt_1", "rpl_1", new HotelRatePlanUpdate().adultAmounts(Collections.singletonMap("1", null)));
            assertEquals("{\"adult_amounts\":{\"1\":null}}", server.seen.get(1).body());
        }
    }

    @Test
    void datesAndNewValuesAreRead() {
        String body = "{\"check_in\":\"2027-06-01\",\"created_at\":\"2027-05-20T09:30:00Z\",\"status\":\"upgraded\",\"new_member\":1}";
        try (Server server = new Server(Server.succeed(body))) {
            Reservation reservation = server.client().reservations().get("rsv_1");
            assertEquals(LocalDate.of(2027, 6, 1), reservation.checkIn());
            assertEquals(Instant.parse("2027-05-20T09:30:00Z"), reservation.createdAt());
            assertEquals(ReservationStatus.UNKNOWN, reservation.status());
            server.client().search().listHotels(new SearchHotelsParams().city("São Paulo").checkIn(reservation.checkIn()).limit(5));
            assertEquals("/v1/search/hotels?city=S%C3%A3o%20Paulo&check_in=2027-06-01&limit=5", server.seen.get(1).target());
        }
    }

    @Test
    void settingsAreChecked() {
        assertThrows(IllegalArgumentException.class, () -> Auberge.at("hotels.example"));
        assertThrows(IllegalArgumentException.class, () -> Auberge.at("https://a.example").tries(0));
        assertThrows(
                IllegalStateException.class, () -> Auberge.at("https://a.example").clientCredentials("a", "b").accessToken("t").build());
    }
}
