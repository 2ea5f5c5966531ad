//! The entries of a hotel's lists as resources of their own: room types, rate plans, extras and promotion codes. They are stored in the
//! hotel, so they have its version.

use api_types::Schema;
use contracts::reservations::{GetManagedHotel, ManagedHotel, Refusal};
use contracts::{scope, staff_may};
use domain::input::{HotelInput, PromotionRule, RatePlanInput, RoomTypeInput};
use domain::{Extra, HotelId, Promotion, RoomTypeId};
use edge::{ApiError, Created, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, WithETag};
use input::{Code, Faults, Record, Shape};
use serde_json::Value;
use use_cases::hotels::{self, Edit};

use super::operations::rejection;
use crate::{Shared, problem};

/// An entry in a response.
pub(super) type Shown<T> = Schema<<T as Entry>::Body>;

/// An entry of a list in a hotel.
pub(super) trait Entry: Clone + Send + Sync {
    /// Its form in requests and responses.
    type Body: Record + From<Self> + Into<Self> + Send + Sync;
    /// The member that has the list.
    const MEMBER: &'static str;
    /// The last segment of the list's path.
    const SEGMENT: &'static str;
    const READ_SCOPE: &'static str = scope::HOTEL_READ;
    /// The member that has [`Self::name`].
    const NAME: &'static str = "name";

    /// `room_type` is the position of the room type in the path, if there is one.
    fn list(hotel: &mut HotelInput, room_type: usize) -> &mut Vec<Self>;
    fn id(&self) -> String;
    /// Unique among the entries on sale.
    fn name(&self) -> &str;

    /// Unique among all entries.
    fn reference(&self) -> Option<&str> {
        None
    }

    fn is_on_sale(&self) -> bool {
        true
    }

    fn patch(&mut self, changes: &Value, faults: &mut Faults) {
        let mut body = Self::Body::from(self.clone());
        input::patch(&mut body, changes, faults);
        *self = body.into();
    }

    fn remove(list: &mut Vec<Self>, at: usize) {
        list.remove(at);
    }
}

impl Entry for RoomTypeInput {
    type Body = Self;
    const MEMBER: &'static str = "room_types";
    const SEGMENT: &'static str = "room-types";

    fn list(hotel: &mut HotelInput, _: usize) -> &mut Vec<Self> {
        &mut hotel.room_types
    }
    fn id(&self) -> String {
        self.room_type.id.to_string()
    }
    fn name(&self) -> &str {
        &self.room_type.name
    }
    fn reference(&self) -> Option<&str> {
        self.room_type.reference.as_deref()
    }
    fn is_on_sale(&self) -> bool {
        self.room_type.active
    }
}

impl Entry for RatePlanInput {
    type Body = Self;
    const MEMBER: &'static str = "rate_plans";
    const SEGMENT: &'static str = "rate-plans";

    fn list(hotel: &mut HotelInput, room_type: usize) -> &mut Vec<Self> {
        &mut hotel.room_types[room_type].rate_plans
    }
    fn id(&self) -> String {
        self.plan.id.to_string()
    }
    fn name(&self) -> &str {
        &self.plan.name
    }
    fn reference(&self) -> Option<&str> {
        self.plan.reference.as_deref()
    }
    fn is_on_sale(&self) -> bool {
        self.plan.active
    }

    /// Named terms replace the plan's own ones, and without their name they become its own.
    fn patch(&mut self, changes: &Value, faults: &mut Faults) {
        if let Some(name) = changes.get("cancellation_policy") {
            self.cancellation = name.is_null().then(|| self.plan.cancellation.clone());
        }
        if let Some(name) = changes.get("payment_terms_name") {
            self.payment = name.is_null().then_some(self.plan.payment);
        }
        let amount = self.amount;
        input::patch(self, changes, faults);
        let is_ignored = self.derived_from.is_some() && self.amount.is_some() && self.amount != amount;
        faults.require("amount", !is_ignored, input::Code::new("derived-with-prices"));
    }

    /// Reservations refer to it.
    fn remove(list: &mut Vec<Self>, at: usize) {
        list[at].plan.active = false;
    }
}

impl Entry for Extra {
    type Body = Self;
    const MEMBER: &'static str = "extras";
    const SEGMENT: &'static str = "extras";

    fn list(hotel: &mut HotelInput, _: usize) -> &mut Vec<Self> {
        &mut hotel.hotel.extras
    }
    fn id(&self) -> String {
        self.id.to_string()
    }
    fn name(&self) -> &str {
        &self.name
    }

    /// The id of another tax chooses that one, and keeps nothing of the present one.
    fn patch(&mut self, changes: &Value, faults: &mut Faults) {
        self.tax.take_if(|tax| changes["tax"]["id"].as_str().is_some_and(|id| id != tax.id));
        input::patch(self, changes, faults);
    }
}

impl Entry for Promotion {
    type Body = PromotionRule;
    const MEMBER: &'static str = "promotions";
    const SEGMENT: &'static str = "promotion-codes";
    const READ_SCOPE: &'static str = scope::PROMOTIONS_READ;
    const NAME: &'static str = "code";

    fn list(hotel: &mut HotelInput, _: usize) -> &mut Vec<Self> {
        &mut hotel.hotel.promotions
    }
    fn id(&self) -> String {
        self.code.clone()
    }
    fn name(&self) -> &str {
        &self.code
    }
}

/// The list that a request is about.
pub(super) struct Entries<'a> {
    shared: &'a Shared,
    caller: &'a SignedIn,
    hotel: HotelId,
    room_type: Option<RoomTypeId>,
    /// The version that the hotel must have.
    expect: Option<u32>,
    is_dry_run: bool,
}

impl Shared {
    pub(super) fn entries<'a>(&'a self, caller: &'a SignedIn, hotel: HotelId) -> Entries<'a> {
        Entries { shared: self, caller, hotel, room_type: None, expect: None, is_dry_run: false }
    }
}

impl Entries<'_> {
    pub(super) fn of_room_type(self, room_type: RoomTypeId) -> Self {
        Self { room_type: Some(room_type), ..self }
    }

    pub(super) fn if_match(self, expect: Option<u32>) -> Self {
        Self { expect, ..self }
    }

    pub(super) fn dry_run(self, is_dry_run: bool) -> Self {
        Self { is_dry_run, ..self }
    }

    pub(super) async fn list<T: Entry>(
        &self,
        limit: OptionalLimit,
        paging: Paging,
    ) -> Result<Json<Page<Shown<T>>>, ApiError> {
        let entries = self.shown::<T>(&self.read::<T>().await?)?;
        Ok(Json(paging.page(&self.shared.cursors, limit, entries, T::id)?.map(body)))
    }

    pub(super) async fn get<T: Entry>(&self, id: &str) -> Result<WithETag<Shown<T>>, ApiError> {
        self.entry_of::<T>(&self.read::<T>().await?, id)
    }

    /// An entry of this version of the hotel.
    pub(super) fn entry_of<T: Entry>(
        &self,
        stored: &ManagedHotel,
        id: &str,
    ) -> Result<WithETag<Shown<T>>, ApiError> {
        let mut entries = self.shown::<T>(stored)?;
        let at = position(&entries, id)?;
        Ok(WithETag::new(stored.version.into(), body(entries.swap_remove(at))))
    }

    pub(super) async fn create<T: Entry>(&self, new: T) -> Result<Created<Shown<T>>, ApiError> {
        let mut is_refused = false;
        let added = self.change::<T>(|list, faults| {
            // Entries on sale come first, so the last entries have been off sale longest.
            let at = list.iter().rposition(T::is_on_sale).map_or(0, |last| last + 1);
            list.insert(at, new.clone());
            check_among_others(list, at, faults);
            is_refused = !faults.is_empty();
            Ok(at)
        });
        let stored = match added.await {
            Err(error) if is_refused => {
                let first = hotels::first_reply(&self.shared.client, &self.caller.call(), self.hotel).await;
                first.map_err(api_types::failed)?.ok_or(error)?
            }
            added => added?,
        };
        let entry = self.namesake(&stored, &new)?;
        let room_type = self.room_type.map(|id| format!("/room-types/{id}")).unwrap_or_default();
        let id = edge::path_segment(&entry.id());
        let location = format!("/v1/hotels/{}{room_type}/{}/{id}", self.hotel, T::SEGMENT);
        Ok(Created::new(location, stored.version.into(), body(entry)))
    }

    /// `patch` changes the entry.
    pub(super) async fn update<T: Entry>(
        &self,
        id: &str,
        patch: impl Fn(&mut T, &mut Faults) + Send + Sync,
    ) -> Result<WithETag<Shown<T>>, ApiError> {
        let mut changed = None;
        let stored = self
            .change::<T>(|list, faults| {
                let at = position(list, id)?;
                patch(&mut list[at], faults);
                check_among_others(list, at, faults);
                changed = Some(list[at].clone());
                Ok(at)
            })
            .await?;
        match (self.entry_of::<T>(&stored, id), changed) {
            // A promotion code is its own id.
            (Err(_), Some(renamed)) => {
                Ok(WithETag::new(stored.version.into(), body(self.namesake(&stored, &renamed)?)))
            }
            (stored, _) => stored,
        }
    }

    pub(super) async fn remove<T: Entry>(&self, id: &str) -> Result<NoContent, ApiError> {
        let removed = self.change::<T>(|list, _| {
            let at = position(list, id)?;
            T::remove(list, at);
            Ok(at)
        });
        removed.await.map(|_| NoContent)
    }

    /// `edit` changes the list, and returns the position of its entry. Its faults have paths within that entry.
    async fn change<T: Entry>(
        &self,
        mut edit: impl FnMut(&mut Vec<T>, &mut Faults) -> Result<usize, ApiError> + Send,
    ) -> Result<ManagedHotel, ApiError> {
        let call = self.caller.call();
        let mut entry = String::new();
        let mut edited = |stored: &ManagedHotel| {
            self.require(scope::HOTEL_WRITE)?;
            let mut input = HotelInput::of(&stored.hotel);
            let room_type = self.room_type_in(&input)?;
            let mut faults = Faults::default();
            let at = edit(T::list(&mut input, room_type), &mut faults)?;
            let parent = self.room_type.map(|_| format!("/room_types/{room_type}")).unwrap_or_default();
            entry = format!("{parent}/{}/{at}", T::MEMBER);
            // A repetition would be reported twice.
            if faults.is_empty() {
                input.check(&mut faults);
            }
            Ok::<_, ApiError>(Edit { faults, ..Edit::from(input) })
        };
        let client = &self.shared.client;
        let changed = if self.is_dry_run {
            let stored = self.shared.call(&call, GetManagedHotel { hotel: self.hotel }).await?;
            if self.expect.is_some_and(|version| version != stored.version) {
                return Err(problem(Refusal::Changed).into());
            }
            let edit = edited(&stored)?;
            let preview = hotels::preview(client, &call, &stored.hotel, &edit).await;
            preview.map(|(hotel, _)| ManagedHotel { hotel, ..stored })
        } else {
            hotels::change(client, &call, (self.hotel, self.expect), edited).await?
        };
        changed.map_err(|why| rejection(why, &entry))
    }

    async fn read<T: Entry>(&self) -> Result<ManagedHotel, ApiError> {
        let stored = self.shared.call(&self.caller.call(), GetManagedHotel { hotel: self.hotel }).await?;
        self.require(T::READ_SCOPE)?;
        Ok(stored)
    }

    /// Only after the hotel was read, which verifies the token. All staff can read it, but not all with its promotion codes: without
    /// this check, the others would get an empty list.
    fn require(&self, scope: &str) -> Result<(), ApiError> {
        match self.caller.unverified_principal() {
            Some(caller) if !staff_may(&caller, self.hotel, scope) => {
                Err(problem(Refusal::MissingScope { scope: scope.to_owned() }).into())
            }
            _ => Ok(()),
        }
    }

    fn shown<T: Entry>(&self, stored: &ManagedHotel) -> Result<Vec<T>, ApiError> {
        let mut hotel = HotelInput::shown(&stored.hotel);
        let room_type = self.room_type_in(&hotel)?;
        Ok(std::mem::take(T::list(&mut hotel, room_type)))
    }

    /// The stored form of an entry whose id was not known before it was stored.
    fn namesake<T: Entry>(&self, stored: &ManagedHotel, entry: &T) -> Result<T, ApiError> {
        let is_same = |other: &T| (other.name(), other.is_on_sale()) == (entry.name(), entry.is_on_sale());
        self.shown::<T>(stored)?.into_iter().find(is_same).ok_or_else(missing)
    }

    fn room_type_in(&self, hotel: &HotelInput) -> Result<usize, ApiError> {
        self.room_type.map_or(Ok(0), |id| position(&hotel.room_types, &id.to_string()))
    }
}

/// A repetition is reported at this entry, also if the other one comes later.
fn check_among_others<T: Entry>(list: &[T], at: usize, faults: &mut Faults) {
    let own = &list[at];
    for other in list[..at].iter().chain(&list[at + 1..]) {
        let is_namesake = own.is_on_sale() && other.is_on_sale() && own.name() == other.name();
        faults.require(T::NAME, !is_namesake, Code::new("repeated"));
        let is_taken = own.reference().is_some() && own.reference() == other.reference();
        faults.require("reference", !is_taken, Code::new("repeated"));
    }
    let mut members = HotelInput::members().iter().chain(RoomTypeInput::members());
    if let Some(Shape::List { max, .. }) =
        members.find(|member| member.name == T::MEMBER).map(|list| &list.shape)
    {
        let on_sale = list.iter().filter(|entry| entry.is_on_sale()).count();
        faults.require("", on_sale <= *max, Code::new("too-many").with("max", *max));
    }
}

/// Guests can type a code in any case, and so can clients.
fn position<T: Entry>(list: &[T], id: &str) -> Result<usize, ApiError> {
    list.iter().position(|entry| entry.id().eq_ignore_ascii_case(id)).ok_or_else(missing)
}

fn missing() -> ApiError {
    ApiError::not_found("The hotel has nothing with this id.")
}

fn body<T: Entry>(entry: T) -> Shown<T> {
    Schema(T::Body::from(entry))
}
