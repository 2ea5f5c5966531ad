//! The fields of a new booking on which its price depends.

use contracts::reservations::{
    CHILD_AGE_MAX, ExtraChoice, GetOffers, LATE_ENTRY_DAYS, PARTS_MAX, ROOMS_MAX, Reason, RoomChoice,
};
use domain::{CompanyId, Date, Extra, Hotel, RatePlan, RatePlanId, RoomType, StayDates};
use input::{Input, Int, List, Text};

use crate::desk::frame::Desk;
use crate::desk::words::read_ages;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, Locale, PageContext, text};

type Rooms = Int<1, { ROOMS_MAX as i64 }>;
type Guests = Int<1, 100>;
/// `4, 9`
type Ages = Text<0, 60>;

#[derive(Clone, Input)]
pub(super) struct Stay {
    check_in: Date,
    check_out: Date,
    #[input(Guests)]
    guests: u32,
    #[input(Ages, default)]
    children: String,
    #[input(Rooms)]
    rooms: u32,
    #[input(Option<Text<0, 30>>)]
    promo_code: Option<String>,
    company: Option<CompanyId>,
    #[input(Option<Reason>)]
    pub override_reason: Option<String>,
    /// Different rooms, in place of the guests and rooms above.
    #[input(List<Line, 0, PARTS_MAX>, default)]
    lines: Vec<Line>,
}

#[derive(Clone, PartialEq, Input)]
struct Line {
    rate: Option<RatePlanId>,
    #[input(Rooms, default = 1)]
    rooms: u32,
    /// In all its rooms. `None`: the children, and two adults in each room that sleeps so many.
    #[input(Option<Guests>)]
    guests: Option<u32>,
    #[input(Ages, default)]
    children: String,
}

/// Completes the address of a link, which can have `nights` in place of `check_out`. Without dates it is for tonight.
pub(super) fn add_defaults(fields: &mut Fields, today: Date, guests: u32) {
    let check_in = fields.one::<Date, Date>("check_in").unwrap_or(today);
    let nights = fields.one::<Int<1, 1_000>, i32>("nights").unwrap_or(1).min(StayDates::NIGHTS_MAX);
    let guests = fields.one::<Rooms, u32>("rooms").unwrap_or(1).max(guests);
    let defaults =
        [check_in.to_string(), check_in.plus_days(nights).to_string(), guests.to_string(), "1".to_owned()];
    fields.0.extend(["check_in", "check_out", "guests", "rooms"].map(String::from).into_iter().zip(defaults));
}

/// The form, and the request for its offers if it is valid.
pub(super) fn read(
    context: &PageContext,
    desk: &Desk,
    fields: &Fields,
    companies: Vec<Choice>,
) -> (Form<Stay>, Option<GetOffers>) {
    let mut form = Form::<Stay>::new(context);
    form.offer("/company", companies);
    let on_sale = desk.rate_choices(|room, plan| room.active && plan.active);
    let none = Choice::new("", text!(context.locale, "desk-none"));
    form.offer("/lines/rate", [none].into_iter().chain(on_sale));
    let typed = form.read(fields);
    let lines = (0..form.value.lines.len()).map(|row| format!("/lines/{row}/children"));
    for path in lines.chain(["/children".to_owned()]) {
        if read_ages(form.typed(&path)).iter().any(|age| *age > CHILD_AGE_MAX) {
            form.reject(&path, text!(context.locale, "desk-ages-wrong", max = CHILD_AGE_MAX));
        }
    }
    let request = typed.filter(|_| form.is_valid()).and_then(|stay| {
        let request = stay.request(context.locale, desk, fields);
        request.map_err(|why| form.fail(text!(context.locale, "desk-check-stay"), why)).ok()
    });
    (form, request)
}

fn rates(hotel: &Hotel) -> impl Iterator<Item = (&RoomType, &RatePlan)> {
    let rooms = hotel.room_types.iter().filter(|room| room.active);
    rooms.flat_map(|room| room.rate_plans.iter().filter(|plan| plan.active).map(move |plan| (room, plan)))
}

/// The number in the field of an extra, which is named by its id. `None` if it is no number.
pub(super) fn quantity(fields: &Fields, extra: &Extra) -> Option<u32> {
    fields.one::<Option<Int<0, 9_999>>, Option<u32>>(&extra.id.to_string()).map(Option::unwrap_or_default)
}

impl Stay {
    /// `reservations` checks the party.
    fn request(self, locale: Locale, desk: &Desk, fields: &Fields) -> Result<GetOffers, String> {
        let stay = StayDates::new(self.check_in, self.check_out)
            .map_err(|_| text!(locale, "desk-departure-after-arrival", max = StayDates::NIGHTS_MAX))?;
        if self.check_in < desk.today.plus_days(-LATE_ENTRY_DAYS) {
            return Err(text!(locale, "desk-arrival-too-long-ago", days = LATE_ENTRY_DAYS.unsigned_abs()));
        }
        let choice = |line: &Line| {
            let rate = rates(&desk.hotel).find(|(_, plan)| Some(plan.id) == line.rate);
            let (room, plan) = rate.ok_or_else(|| text!(locale, "desk-rate-required"))?;
            let rooms = line.rooms;
            let children = read_ages(&line.children);
            let guests = line.guests.unwrap_or(rooms * u32::from(room.sleeps.min(2)) + children.len() as u32);
            Ok(RoomChoice { room_type: room.id, rate_plan: plan.id, stay, rooms, guests, children })
        };
        let lines = self.lines.iter().filter(|line| line.rate.is_some());
        let chosen_rooms: Vec<_> = lines.map(choice).collect::<Result<_, String>>()?;
        let guests =
            chosen_rooms.iter().map(|line| line.guests).reduce(u32::saturating_add).unwrap_or(self.guests);
        let extra = |extra: &Extra| match (quantity(fields, extra), extra.most_for(guests)) {
            (Some(quantity), max) if quantity <= max => {
                Ok(ExtraChoice { extra: extra.id, quantity: Some(quantity) })
            }
            (_, max) => Err(text!(locale, "desk-extra-quantity", extra = &extra.name, max = max)),
        };
        Ok(GetOffers {
            children: Some(read_ages(&self.children)),
            promo_code: self.promo_code,
            extras: Some(desk.hotel.optional_extras().map(extra).collect::<Result<_, _>>()?),
            chosen_rooms,
            company: self.company,
            overrides_restrictions: self.override_reason.is_some(),
            ..GetOffers::new(desk.hotel.id, stay, self.guests, self.rooms)
        })
    }
}
