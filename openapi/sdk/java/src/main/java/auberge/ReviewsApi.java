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
}
