// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ReviewsApi {
    private final Transport transport;

    ReviewsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Answer a review.
     *
     * The answer of the hotel is shown below the review, and replaces an earlier one. For staff of the hotel.
     *
     * Scope: {@code hotel:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Review answer(String reviewId, ReviewAnswerUpdate body) {
        return answer(reviewId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Review answer(String reviewId, ReviewAnswerUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PUT", "/v1/reviews/{review_id}/answer", List.of(reviewId), null, body, false), options, Review.class);
    }

    /**
     * List the reviews of a hotel.
     *
     * Published reviews, the latest first. The hotel's {@code rating} is their mean as soon as there are three; until then
     * it is the rating with which the hotel was imported.
     */
    public ReviewPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReviewPage list(String hotelId, ListReviewsParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReviewPage list(String hotelId, ListReviewsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/reviews", List.of(hotelId), params, null, false), options, ReviewPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Review> listAll(String hotelId, ListReviewsParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/reviews", List.of(hotelId), params, null, false), Review.class, false);
    }

    /**
     * Get the review of a stay.
     *
     * The response says whether it is published. 404 if the stay has no review; a new one can take a second to
     * appear.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Review getForReservation(String reservationId) {
        return getForReservation(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Review getForReservation(String reservationId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/review", List.of(reservationId), null, null, false),
                options, Review.class);
    }

    /**
     * List the reviews that wait for a decision.
     *
     * The oldest first. For operators and staff of all hotels.
     *
     * Scope: {@code hotel:read} or {@code cluster:manage} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReviewPage listPending() {
        return listPending(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReviewPage listPending(ListPendingReviewsParams params) {
        return listPending(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReviewPage listPending(ListPendingReviewsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reviews/pending", List.of(), params, null, false), options, ReviewPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Review> listPendingAll(ListPendingReviewsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/reviews/pending", List.of(), params, null, false), Review.class, false);
    }

    /**
     * Publish a review.
     *
     * It counts for the rating of the hotel from then on. For operators and staff of all hotels.
     *
     * Scope: {@code hotel:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Review publish(String reviewId) {
        return publish(reviewId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Review publish(String reviewId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reviews/{review_id}/publish", List.of(reviewId), null, null, true), options, Review.class);
    }

    /**
     * Reject a review.
     *
     * It is not shown, also if it was published before. For operators and staff of all hotels.
     *
     * Scope: {@code hotel:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Review reject(String reviewId, ReviewReject body) {
        return reject(reviewId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Review reject(String reviewId, ReviewReject body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reviews/{review_id}/reject", List.of(reviewId), null, body, true), options, Review.class);
    }

    /**
     * Remove the answer to a review.
     *
     * The review stays on the hotel's page.
     *
     * Scope: {@code hotel:write} or {@code cluster:manage} or {@code hotel:manage}.
     */
    public Review removeAnswer(String reviewId) {
        return removeAnswer(reviewId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Review removeAnswer(String reviewId, RequestOptions options) {
        return transport.send(
                new Call("DELETE", "/v1/reviews/{review_id}/answer", List.of(reviewId), null, null, false), options, Review.class);
    }

    /**
     * Review a stay.
     *
     * Once for each stay, from the check-out on. The review is published after an operator's decision. Repeating the
     * same request changes nothing; another review is refused with 409.
     *
     * Scope: {@code reservations:write}.
     */
    public void setForReservation(String reservationId, ReviewCreate body) {
        setForReservation(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void setForReservation(String reservationId, ReviewCreate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("PUT", "/v1/reservations/{reservation_id}/review", List.of(reservationId), null, body, false), options);
    }
}
