//! Operations on test clocks, for staff of stores with the sandbox bank. A hotel has at most one, so its id is the hotel's.

use api_types::{Body, Id, Scoped, id};
use contracts::reservations::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, GetTestClock, ListTestClocks, Refusal,
};
use domain::HotelId;
use domain::input::Instant;
use edge::{ApiError, CreatedUnversioned, Cursor, Json, Limit, NoContent, Page, Problem, SignedIn};
use group::{Call, Failure};
use input::Input;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;

use super::{Shared, Tag, problems};

pub(super) struct Api(pub Shared);

/// The clock of a hotel for tests. It goes on at the normal pace, and can be advanced.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct TestClock {
    /// The hotel.
    hotel_id: Id<HotelId>,
    /// The time at the hotel.
    now: edge::Instant,
    /// When it was created, by the server's time.
    created_at: edge::Instant,
}

impl From<contracts::reservations::TestClock> for TestClock {
    fn from(clock: contracts::reservations::TestClock) -> Self {
        let contracts::reservations::TestClock { hotel, now, created_at } = clock;
        Self { hotel_id: Id(hotel), now: now.into(), created_at: created_at.into() }
    }
}

/// A test clock to create.
#[derive(Input)]
struct TestClockCreate {
    /// The hotel.
    hotel_id: HotelId,
    /// Advances the clock to this time at once. If omitted, it shows the server's time.
    #[input(Option<Instant>)]
    now: Option<Timestamp>,
}

/// The new time of a test clock.
#[derive(Input)]
struct TestClockAdvance {
    /// The time, not before that of the clock, and at most 730 days after the server's.
    #[input(Instant)]
    now: Timestamp,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::TestClocks")]
impl Api {
    /// Create a test clock
    ///
    /// From then on the hotel has a time of its own. Its offers, holds, cancellation deadlines, rules of the front desk, mails
    /// and events follow it; other hotels, payments and tokens do not. 409 `sandbox-only` unless the bank is the sandbox
    /// bank, `test-clock-exists` if the hotel has one.
    #[oai(path = "/test-clocks", method = "post", operation_id = "createTestClock")]
    async fn create(
        &self,
        #[oai(scope = "CreateTestClock::SCOPE")] caller: SignedIn,
        new: Body<TestClockCreate>,
    ) -> Result<CreatedUnversioned<TestClock>, ApiError> {
        let TestClockCreate { hotel_id: hotel, now: to } = new.0;
        if !self.0.links.sandbox {
            return Err(Problem::new(&problems::SANDBOX_ONLY)
                .detail(
                    "This server charges real cards, and its guests rely on its time. Test with a server of your own that uses the \
                     sandbox bank: `auberge serve` starts one.",
                )
                .into());
        }
        let call = caller.call().part(&hotel.to_string());
        let clock = self.0.call(&call, CreateTestClock { hotel, to }).await?;
        let clock = self.reach(&caller.call(), clock, to).await?;
        Ok(CreatedUnversioned { location: format!("/v1/test-clocks/{hotel}"), value: clock.into() })
    }

    /// List the test clocks of the hotels that you manage
    ///
    /// Sorted by the hotel's id.
    #[oai(path = "/test-clocks", method = "get", operation_id = "listTestClocks")]
    async fn list(
        &self,
        #[oai(scope = "ListTestClocks::SCOPE")] caller: SignedIn,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<TestClock>>, ApiError> {
        let list = self.0.cursors.list_for(&caller, &"listTestClocks");
        let after = list.decode::<HotelId>(cursor.0)?;
        let request = ListTestClocks { after, limit: limit.0.with_next() };
        let pages = self.0.list_for_staff(&caller.call(), request).await?;
        let mut clocks: Vec<_> = pages.replies.into_iter().flatten().collect();
        clocks.sort_by_key(|clock| clock.hotel);
        let page = list.page(clocks, limit.0, |last| last.hotel);
        Ok(Json(Page { unreachable: pages.missing, ..page.map(TestClock::from) }))
    }

    /// Get the test clock of a hotel
    ///
    /// Returns the present time at the hotel.
    #[oai(path = "/test-clocks/:hotel_id", method = "get", operation_id = "getTestClock")]
    async fn get(
        &self,
        #[oai(scope = "GetTestClock::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<TestClock>, ApiError> {
        Ok(Json(self.0.call(&caller.call(), GetTestClock { hotel }).await?.into()))
    }

    /// Delete a test clock
    ///
    /// The hotel is back at the server's time. Its open holds expire, and refunds that are due later are sent now. Other
    /// reservations stay, with times that may be in the future.
    #[oai(path = "/test-clocks/:hotel_id", method = "delete", operation_id = "deleteTestClock")]
    async fn delete(
        &self,
        #[oai(scope = "DeleteTestClock::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        let call = caller.call();
        while !self.0.call(&call, DeleteTestClock { hotel }).await? {}
        Ok(NoContent)
    }

    /// Advance a test clock
    ///
    /// Everything due by then happens in order, each at its time: holds expire, and refunds of no-shows are sent. The response
    /// follows when this is done.
    #[oai(path = "/test-clocks/:hotel_id/advance", method = "post", operation_id = "advanceTestClock")]
    async fn advance(
        &self,
        #[oai(scope = "AdvanceTestClock::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        advance: Body<TestClockAdvance>,
    ) -> Result<Json<TestClock>, ApiError> {
        let to = advance.0.now;
        let call = caller.call();
        let clock = self.0.call(&call, AdvanceTestClock { hotel, to }).await?;
        Ok(Json(self.reach(&caller.call(), clock, Some(to)).await?.into()))
    }
}

impl Api {
    /// Continues an advance for which one turn was not enough.
    async fn reach(
        &self,
        call: &Call,
        mut clock: contracts::reservations::TestClock,
        to: Option<Timestamp>,
    ) -> Result<contracts::reservations::TestClock, ApiError> {
        let hotel = clock.hotel;
        while let Some(to) = to.filter(|to| clock.now < *to) {
            clock = match self.0.client.call(call, AdvanceTestClock { hotel, to }).await {
                Ok(clock) => clock,
                // The clock runs, and has passed the time meanwhile.
                Err(Failure::Refused(Refusal::TestClockIsLater { now })) => {
                    contracts::reservations::TestClock { now, ..clock }
                }
                Err(failure) => return Err(api_types::failed(failure)),
            };
        }
        Ok(clock)
    }
}
