// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class TestClocksApi {
    private final Transport transport;

    TestClocksApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Advance a test clock.
     *
     * Everything due by then happens in order, each at its time: holds expire, and refunds of no-shows are sent. The
     * response follows when this is done.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public TestClock advance(String hotelId, TestClockAdvance body) {
        return advance(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TestClock advance(String hotelId, TestClockAdvance body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/test-clocks/{hotel_id}/advance", List.of(hotelId), null, body, true), options, TestClock.class);
    }

    /**
     * List the test clocks of the hotels that you manage.
     *
     * Sorted by the hotel's id.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public TestClockPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public TestClockPage list(ListTestClocksParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TestClockPage list(ListTestClocksParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/test-clocks", List.of(), params, null, false), options, TestClockPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<TestClock> listAll(ListTestClocksParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/test-clocks", List.of(), params, null, false), TestClock.class, false);
    }

    /**
     * Create a test clock.
     *
     * From then on the hotel has a time of its own. Its offers, holds, cancellation deadlines, rules of the front
     * desk, mails and events follow it; other hotels, payments and tokens do not. 409 {@code sandbox-only} unless the bank
     * is the sandbox bank, {@code test-clock-exists} if the hotel has one.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public TestClock create(TestClockCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TestClock create(TestClockCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/test-clocks", List.of(), null, body, true), options, TestClock.class);
    }

    /**
     * Delete a test clock.
     *
     * The hotel is back at the server's time. Its open holds expire, and refunds that are due later are sent now.
     * Other reservations stay, with times that may be in the future.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId) {
        delete(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/test-clocks/{hotel_id}", List.of(hotelId), null, null, false), options);
    }

    /**
     * Get the test clock of a hotel.
     *
     * Returns the present time at the hotel.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public TestClock get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TestClock get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/test-clocks/{hotel_id}", List.of(hotelId), null, null, false), options, TestClock.class);
    }
}
