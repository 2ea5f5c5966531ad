//! Hotel details that are not part of the profile, as members of properties. They are stored separately.

use std::collections::BTreeMap;

use contracts::reservations::{
    GetManagedHotel, GetTouristTaxes, HotelInfo, ListHotelInfo, ListTouristTaxes, ManagedHotel, Reservations,
    SetHotelInfo, SetTouristTaxes,
};
use domain::{HotelId, TouristTax};
use edge::ApiError;
use group::{Call, Failure, Why};
use protocol::Variant;

use super::hotel::HotelResponse;
use super::{Shared, problem};
use crate::hotel_info;
use crate::import::InfoChange;

impl Shared {
    pub(super) async fn hotel_info(&self, call: &Call, hotel: HotelId) -> Result<HotelInfo, ApiError> {
        let found = hotel_info::read(&self.client, call, hotel).await;
        found.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))
    }

    /// Changes the hotel details. Returns whether anything has changed.
    pub(super) async fn change_hotel_info(
        &self,
        call: &Call,
        hotel: HotelId,
        mut change: InfoChange,
    ) -> Result<bool, ApiError> {
        if change == InfoChange::default() {
            return Ok(false);
        }
        let mut changed = false;
        if let Some(taxes) = change.tourist_taxes.take() {
            changed = taxes != self.tourist_taxes(call, hotel).await?;
            if changed {
                self.call(call, SetTouristTaxes { hotels: vec![(hotel, taxes)] }).await?;
            }
        }
        let before = self.hotel_info(call, hotel).await?;
        let info = change.apply(&before);
        let changes = info != before;
        if changes {
            self.call(call, SetHotelInfo { hotels: vec![(hotel, info)] }).await?;
        }
        Ok(changes || changed)
    }

    /// The taxes with an amount for each person and night. During the upgrade that introduces them, no hotel has any.
    async fn tourist_taxes(&self, call: &Call, hotel: HotelId) -> Result<Vec<TouristTax>, ApiError> {
        match self.client.call(call, GetTouristTaxes { hotel }).await {
            Err(Failure::Unavailable(unavailable)) if unavailable.why == Why::Upgrading => Ok(Vec::new()),
            found => found.map_err(|failure| edge::api_error(failure, problem)),
        }
    }

    /// The response for a hotel after a change of its profile that was stored as `stored`, and a change of its details.
    pub(super) async fn property_with(
        &self,
        call: &Call,
        stored: ManagedHotel,
        change: InfoChange,
    ) -> Result<(u64, HotelResponse), ApiError> {
        let hotel = stored.hotel.id;
        let changed = self.change_hotel_info(call, hotel, change).await?;
        // The hotel has another version then.
        let stored = if changed { self.call(call, GetManagedHotel { hotel }).await? } else { stored };
        self.property(call, stored).await
    }

    /// The version of a hotel, and the response for it.
    pub(super) async fn property(
        &self,
        call: &Call,
        stored: ManagedHotel,
    ) -> Result<(u64, HotelResponse), ApiError> {
        let hotel = stored.hotel.id;
        let (info, meals, taxes) = futures::try_join!(
            self.hotel_info(call, hotel),
            self.meal_plans(call, hotel),
            self.tourist_taxes(call, hotel),
        )?;
        Ok((stored.version.into(), HotelResponse::new(stored, info, &meals, taxes)))
    }

    /// The responses for hotels of all shards.
    pub(super) async fn properties(
        &self,
        call: &Call,
        found: Vec<ManagedHotel>,
    ) -> Result<Vec<HotelResponse>, ApiError> {
        let hotels: Vec<_> = found.iter().map(|managed| managed.hotel.id).collect();
        let meals = self.meal_plans_of(call, hotels.clone()).await?;
        let mut infos = self.every(call, ListHotelInfo { hotels: hotels.clone() }).await?;
        let mut taxes = self.every(call, ListTouristTaxes { hotels }).await?;
        let response = |managed: ManagedHotel| {
            let id = managed.hotel.id;
            let (info, taxes) =
                (infos.remove(&id).unwrap_or_default(), taxes.remove(&id).unwrap_or_default());
            HotelResponse::new(managed, info, &meals, taxes)
        };
        Ok(found.into_iter().map(response).collect())
    }

    /// The stored details of hotels. During the upgrade that introduces them, no hotel has any.
    async fn every<M, T>(&self, call: &Call, request: M) -> Result<BTreeMap<HotelId, T>, ApiError>
    where
        M: Variant<Contract = Reservations, Reply = Vec<(HotelId, T)>>,
    {
        match self.client.call_every_shard(call, request).await {
            Err(Failure::Unavailable(unavailable)) if unavailable.why == Why::Upgrading => {
                Ok(BTreeMap::new())
            }
            found => {
                let found = found.map_err(|failure| edge::api_error(failure, problem))?;
                Ok(found.into_iter().flatten().collect())
            }
        }
    }
}
