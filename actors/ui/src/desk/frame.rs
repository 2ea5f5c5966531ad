//! The context of all front desk pages: the hotel, the signed-in user's call, and the navigation.

pub(super) mod links;
pub(super) mod period;

use std::sync::Arc;

use contracts::reservations::{
    DeskHotel, FeaturesInUse, GetDeskHotel, GetRooms, ListRooms, ManagedHotel, Reservation, Room,
    RoomSelection, RoomStatus,
};
use contracts::{HotelRole, scope};
use domain::{Date, Hotel, HotelId, RatePlan, RoomId, RoomType, RoomTypeId};
use group::Call;
use poem::Response;
use protocol::{Contract, Variant};
use serde::Serialize;
use wording::Worded;

use super::menus::{self, BarMenu, SettingsMenu};
use super::outcome;
use crate::kit::form::Choice;
use crate::kit::format::business_date;
use crate::kit::{PageContext, PageError, View, text};
use crate::parts::hotel_time;
use crate::parts::readiness::{Readiness, SalesObstacle};

/// A hotel that the signed-in user manages.
pub(super) struct Desk {
    /// A call with the user's token. Lists use [`Call::masked`]: the contact details of many people need a recent sign-in.
    pub call: Call,
    pub hotel: Hotel,
    pub uses: FeaturesInUse,
    /// The entity tag of the hotel.
    pub version: u32,
    /// The business date, which ends on the next morning.
    pub today: Date,
    /// The user's role at the hotel.
    pub role: HotelRole,
    /// Whether the user may open other hotels.
    has_others: bool,
}

/// The pages in the navigation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Section {
    Today,
    Chart,
    New,
    Bookings,
    Guests,
    Blocks,
    Invoices,
    Companies,
    Register,
    Housekeeping,
    Breakfast,
    Cash,
    Sales,
    Enquiries,
    Options,
    Deposits,
    Bank,
    Reports,
    Books,
    Rates,
    Channels,
    Hotel,
    Reviews,
    Staff,
    Clients,
    Privacy,
    Security,
    /// A page that is not in the navigation.
    Other,
}

/// A call as the signed-in user. Others sign in first, and then return to this page.
pub(super) async fn staff(context: &mut PageContext) -> Result<Call, PageError> {
    let Some(call) = context.as_user().await? else {
        return Err(PageError::SignInRequired(context.path().to_owned()));
    };
    context.has_all_languages = principal(&call).is_some_and(|user| is_only_housekeeper(&user));
    if !context.has_all_languages {
        context.locale = context.locale.among(&language::Language::STAFF);
    }
    Ok(call)
}

/// Such a user sees only the messages of guests and of `housekeeping.ftl`, which all languages have.
fn is_only_housekeeper(user: &protocol::Principal) -> bool {
    let hotels = contracts::hotels_of(user, scope::HOTEL_READ);
    !hotels.is_empty()
        && hotels.iter().all(|hotel| contracts::role_at(user, *hotel) == Some(HotelRole::Housekeeper))
}

impl Desk {
    /// [Opens](Self::open) the hotel of the route.
    pub async fn of(context: &mut PageContext, scope: &str) -> Result<Self, PageError> {
        let id: String = context.param("hotel")?;
        Self::open(context, &id, scope).await
    }

    /// Opens the hotel in a URL for the signed-in user, and sets the page's time to that of the hotel.
    ///
    /// # Errors
    /// [`PageError::NotFound`] if the user does not work for a hotel with this id; [`PageError::OtherRole`] if the role does not
    /// have the scope.
    pub async fn open(context: &mut PageContext, id: &str, scope: &str) -> Result<Self, PageError> {
        let id: HotelId = id.parse().map_err(|_| PageError::NotFound)?;
        let call = staff(context).await?;
        let DeskHotel { managed, uses } = context.find(&call, GetDeskHotel { hotel: id }).await?;
        let ManagedHotel { hotel, version, .. } = managed;
        let user = principal(&call).ok_or(PageError::NotFound)?;
        let role = contracts::role_at(&user, id).ok_or(PageError::NotFound)?;
        if !role.may(scope) {
            let start = format!("/desk/{id}");
            let own = match role {
                HotelRole::Manager | HotelRole::Receptionist => "",
                HotelRole::RevenueManager => "/rates",
                HotelRole::Housekeeper => "/housekeeping",
            };
            let explained = context.path() != start;
            return Err(PageError::OtherRole { path: format!("{start}{own}"), explained });
        }
        hotel_time::set_time(context, id).await;
        context.currency = hotel.currency;
        let has_others = contracts::may_at_all_hotels(&user, scope::HOTEL_READ)
            || contracts::hotels_of(&user, scope::HOTEL_READ).len() > 1;
        let today = business_date(&hotel, context.hotel_now);
        Ok(Self { call, hotel, uses, version, today, role, has_others })
    }

    /// The path of a page of this hotel: `path` begins with a slash or is empty.
    pub fn href(&self, path: &str) -> String {
        format!("/desk/{}{path}", self.hotel.id)
    }

    /// The numbered rooms, by number.
    pub async fn rooms(&self, context: &PageContext) -> Result<Vec<RoomStatus>, PageError> {
        Ok(context.client().call(&self.call, ListRooms { hotel: self.hotel.id }).await?)
    }

    /// The numbered rooms of a booking.
    pub async fn rooms_of(
        &self,
        context: &PageContext,
        reservation: &Reservation,
    ) -> Result<RoomSelection, PageError> {
        let request = GetRooms::of_stays(self.hotel.id, &reservation.stays);
        Ok(context.client().call(&self.call, request).await?)
    }

    /// The room that an address or a form names, if it exists.
    pub async fn room(&self, context: &PageContext, id: Option<RoomId>) -> Result<Option<Room>, PageError> {
        let Some(id) = id else { return Ok(None) };
        let mut selection = context.client().call(&self.call, GetRooms::new(self.hotel.id, [id])).await?;
        Ok(selection.rooms.pop().map(|status| status.room))
    }

    /// The name of a room type.
    pub fn room_type_name(&self, id: RoomTypeId) -> &str {
        self.hotel.room_types.iter().find(|one| one.id == id).map_or("", |one| &one.name)
    }

    /// Some of the rate plans to choose from, each with the name of its room type.
    pub fn rate_choices(&self, is_offered: impl Fn(&RoomType, &RatePlan) -> bool) -> Vec<Choice> {
        let mut choices = Vec::new();
        for room in &self.hotel.room_types {
            let plans = room.rate_plans.iter().filter(|plan| is_offered(room, plan));
            choices.extend(plans.map(|plan| Choice::new(plan.id, format!("{}: {}", room.name, plan.name))));
        }
        choices
    }

    /// The guests that an empty form proposes for a room of one of these types: two, unless all are singles.
    pub fn usual_guests(&self, is_wanted: impl Fn(RoomTypeId) -> bool) -> u32 {
        let wanted = self.hotel.room_types.iter().filter(|one| one.active && is_wanted(one.id));
        wanted.map(RoomType::usual_persons).max().unwrap_or(2)
    }

    /// Answers a button: sends its command, and redirects to `back`, which shows the message `done` or the refusal.
    pub async fn act<M>(
        &self,
        context: &mut PageContext,
        command: M,
        done: &str,
        back: &str,
    ) -> Result<Response, PageError>
    where
        M: Variant,
        <M::Contract as Contract>::Refusal: Worded,
    {
        let result = context.client().call(&self.call, command).await.map(|_| text!(context.locale, done));
        outcome::redirect(context, result, back)
    }

    /// A page of this hotel.
    pub fn show<V: View>(
        &self,
        context: &mut PageContext,
        section: Section,
        title: &str,
        view: &V,
    ) -> Result<Response, PageError> {
        let may = |scope| self.role.may(scope);
        let path = context.path().to_owned();
        let here = menus::subject(path.splitn(4, '/').nth(3).unwrap_or_default());
        // A rehearsal and a hotel that is off sale have notices of their own.
        let is_checked = matches!(section, Section::Today | Section::Hotel)
            && here != "going-live"
            && may(scope::HOTEL_WRITE)
            && self.hotel.active
            && !context.site.dependencies.bank.test;
        let readiness =
            if is_checked { Readiness::of_settings(context, &self.hotel) } else { Readiness::default() };
        let desk = DeskFrame {
            verdict: readiness.verdict(),
            obstacles: readiness.obstacles,
            here,
            menus: menus::bar(self),
            settings: menus::settings(here, context.site.has_bank()),
            is_only_hotel: context.is_only_hotel(self.hotel.id),
            name: &self.hotel.name,
            href: self.href(""),
            time_zone: &self.hotel.time_zone,
            section,
            has_others: self.has_others,
            active: self.hotel.active,
            cash: self.hotel.takes_cash(),
            bookings: may(scope::DESK_WRITE),
            rates: may(scope::RATES_WRITE),
            housekeeping: may(scope::ROOMS_WRITE),
            reports: may(scope::REPORTS_READ),
            books: may(scope::BOOKS_READ),
            manager: may(scope::HOTEL_WRITE),
        };
        context.show_form(title, &Framed { desk, view })
    }
}

#[derive(Serialize)]
struct Framed<'a, V> {
    desk: DeskFrame<'a>,
    #[serde(flatten)]
    view: &'a V,
}

impl<V: View> View for Framed<'_, V> {
    const TEMPLATE: &'static str = V::TEMPLATE;
}

/// The variable `desk` of the templates: the hotel, and the tasks that the user's role includes.
#[derive(Serialize)]
struct DeskFrame<'a> {
    name: &'a str,
    href: String,
    time_zone: &'a str,
    section: Section,
    /// The entry in the menu of the settings.
    here: &'a str,
    /// The key of the heading of the obstacles.
    verdict: &'static str,
    obstacles: Vec<SalesObstacle>,
    menus: Vec<BarMenu>,
    settings: SettingsMenu,
    /// Whether no other hotel is on sale.
    is_only_hotel: bool,
    has_others: bool,
    active: bool,
    /// Whether the hotel takes cash.
    cash: bool,
    bookings: bool,
    rates: bool,
    housekeeping: bool,
    reports: bool,
    books: bool,
    manager: bool,
}

/// The user of a call, to choose what a page shows. `auth` has issued the token to this process, and the services verify it.
pub(super) fn principal(call: &Call) -> Option<Arc<protocol::Principal>> {
    token::unverified_principal(call.token.as_deref()?)
}
