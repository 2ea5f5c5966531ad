//! The problem types of the API of `search`.

protocol::problems! {
    /// No city has the requested id or name.
    NO_SUCH_CITY = "no-such-city", "There is no such city", 404;
    /// The check-in date is in the past.
    STAY_IN_THE_PAST = "stay-in-the-past", "The stay begins in the past", 422;
}
