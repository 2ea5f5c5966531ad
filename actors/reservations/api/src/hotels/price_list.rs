//! Operations on rate plans, extras and promotion codes.

use api_types::{Body, Schema, Update, id, scope};
use domain::input::{PromotionRule, RatePlanInput};
use domain::{Extra, HotelId, Promotion, RoomTypeId};
use edge::{
    ApiError, Created, Expected, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, Unchecked, WithETag,
};
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Parameter};

use super::entries::Entry;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// List the rate plans of a room type
    ///
    /// Including those that are off sale.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/rate-plans",
        method = "get",
        operation_id = "listRatePlans"
    )]
    async fn list_rate_plans(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Schema<RatePlanInput>>>, ApiError> {
        self.0.entries(&caller, hotel).of_room_type(room_type).list::<RatePlanInput>(limit.0, paging).await
    }

    /// Add a rate plan
    ///
    /// Its name must differ from those of the other rate plans of the room type that are on sale.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/rate-plans",
        method = "post",
        operation_id = "createRatePlan"
    )]
    async fn add_rate_plan(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        new: Body<RatePlanInput>,
    ) -> Result<Created<Schema<RatePlanInput>>, ApiError> {
        let entries = self.0.entries(&caller, hotel).of_room_type(room_type).if_match(expect);
        entries.create::<RatePlanInput>(new.0).await
    }

    /// Get a rate plan
    ///
    /// The `ETag` is the version of the hotel.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/rate-plans/:rate_plan_id",
        method = "get",
        operation_id = "getRatePlan"
    )]
    async fn get_rate_plan(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        /// The rate plan
        rate_plan_id: Path<String>,
    ) -> Result<WithETag<Schema<RatePlanInput>>, ApiError> {
        self.0.entries(&caller, hotel).of_room_type(room_type).get::<RatePlanInput>(&rate_plan_id).await
    }

    /// Change a rate plan
    ///
    /// It keeps its id, and the rate plans that are derived from it follow. Reservations keep their prices and terms.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/rate-plans/:rate_plan_id",
        method = "patch",
        operation_id = "updateRatePlan"
    )]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn update_rate_plan(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        /// The rate plan
        rate_plan_id: Path<String>,
        /// If true, nothing changes: the response shows the rate plan as it would be
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Unchecked<Update<RatePlanInput>, true>,
    ) -> Result<WithETag<Schema<RatePlanInput>>, ApiError> {
        let entries =
            self.0.entries(&caller, hotel).of_room_type(room_type).if_match(expect).dry_run(dry_run.0);
        entries.update::<RatePlanInput>(&rate_plan_id, |entry, faults| entry.patch(&change.0, faults)).await
    }

    /// Take a rate plan off sale
    ///
    /// Its reservations stay valid, and it can still be read, with `active` false. Repeating it changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/rate-plans/:rate_plan_id",
        method = "delete",
        operation_id = "deleteRatePlan"
    )]
    async fn remove_rate_plan(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        /// The rate plan
        rate_plan_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let entries = self.0.entries(&caller, hotel).of_room_type(room_type).if_match(expect);
        entries.remove::<RatePlanInput>(&rate_plan_id).await
    }

    /// List the extras
    ///
    /// In the order in which guests see them.
    #[oai(path = "/hotels/:hotel_id/extras", method = "get", operation_id = "listExtras")]
    async fn list_extras(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Schema<Extra>>>, ApiError> {
        self.0.entries(&caller, hotel).list::<Extra>(limit.0, paging).await
    }

    /// Add an extra
    ///
    /// Its name must be new. A hotel has at most 20.
    #[oai(path = "/hotels/:hotel_id/extras", method = "post", operation_id = "createExtra")]
    async fn add_extra(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<Extra>,
    ) -> Result<Created<Schema<Extra>>, ApiError> {
        self.0.entries(&caller, hotel).if_match(expect).create::<Extra>(new.0).await
    }

    /// Get an extra
    ///
    /// The `ETag` is the version of the hotel.
    #[oai(path = "/hotels/:hotel_id/extras/:extra_id", method = "get", operation_id = "getExtra")]
    async fn get_extra(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The extra
        extra_id: Path<String>,
    ) -> Result<WithETag<Schema<Extra>>, ApiError> {
        self.0.entries(&caller, hotel).get::<Extra>(&extra_id).await
    }

    /// Change an extra
    ///
    /// It keeps its id under another name. Reservations keep the price that they have booked.
    #[oai(path = "/hotels/:hotel_id/extras/:extra_id", method = "patch", operation_id = "updateExtra")]
    async fn update_extra(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The extra
        extra_id: Path<String>,
        /// If true, nothing changes: the response shows the extra as it would be
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Unchecked<Update<Extra>, true>,
    ) -> Result<WithETag<Schema<Extra>>, ApiError> {
        let entries = self.0.entries(&caller, hotel).if_match(expect).dry_run(dry_run.0);
        entries.update::<Extra>(&extra_id, |entry, faults| entry.patch(&change.0, faults)).await
    }

    /// Remove an extra
    ///
    /// Reservations that have it keep it.
    #[oai(path = "/hotels/:hotel_id/extras/:extra_id", method = "delete", operation_id = "deleteExtra")]
    async fn remove_extra(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The extra
        extra_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.0.entries(&caller, hotel).if_match(expect).remove::<Extra>(&extra_id).await
    }

    /// List the promotion codes
    ///
    /// Including those that have expired.
    #[oai(path = "/hotels/:hotel_id/promotion-codes", method = "get", operation_id = "listPromotionCodes")]
    async fn list_promotions(
        &self,
        #[oai(scope = "scope::PROMOTIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Schema<PromotionRule>>>, ApiError> {
        self.0.entries(&caller, hotel).list::<Promotion>(limit.0, paging).await
    }

    /// Add a promotion code
    ///
    /// The code must be new, and is its id. A hotel has at most 100.
    #[oai(path = "/hotels/:hotel_id/promotion-codes", method = "post", operation_id = "createPromotionCode")]
    async fn add_promotion(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<PromotionRule>,
    ) -> Result<Created<Schema<PromotionRule>>, ApiError> {
        self.0.entries(&caller, hotel).if_match(expect).create::<Promotion>(new.0.into()).await
    }

    /// Get a promotion code
    ///
    /// The `ETag` is the version of the hotel.
    #[oai(
        path = "/hotels/:hotel_id/promotion-codes/:promo_code",
        method = "get",
        operation_id = "getPromotionCode"
    )]
    async fn get_promotion(
        &self,
        #[oai(scope = "scope::PROMOTIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The promotion code
        promo_code: Path<String>,
    ) -> Result<WithETag<Schema<PromotionRule>>, ApiError> {
        self.0.entries(&caller, hotel).get::<Promotion>(&promo_code).await
    }

    /// Change a promotion code
    ///
    /// To replace `percent` by `amount`, or the other way round, set the old one to null.
    #[oai(
        path = "/hotels/:hotel_id/promotion-codes/:promo_code",
        method = "patch",
        operation_id = "updatePromotionCode"
    )]
    async fn update_promotion(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The promotion code
        promo_code: Path<String>,
        change: Unchecked<Update<PromotionRule>, true>,
    ) -> Result<WithETag<Schema<PromotionRule>>, ApiError> {
        let entries = self.0.entries(&caller, hotel).if_match(expect);
        entries.update::<Promotion>(&promo_code, |entry, faults| entry.patch(&change.0, faults)).await
    }

    /// Remove a promotion code
    ///
    /// Reservations that have it keep their prices.
    #[oai(
        path = "/hotels/:hotel_id/promotion-codes/:promo_code",
        method = "delete",
        operation_id = "deletePromotionCode"
    )]
    async fn remove_promotion(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The promotion code
        promo_code: Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.0.entries(&caller, hotel).if_match(expect).remove::<Promotion>(&promo_code).await
    }
}
