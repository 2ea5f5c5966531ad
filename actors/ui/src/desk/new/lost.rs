//! The lost booking that a new one replaces.

use contracts::payments::{BookedRooms, FindingDetails, ListHotelFindings};
use contracts::reservations::BookingNumber;
use domain::{Money, ReservationId};
use language::Language;
use serde::Serialize;

use crate::desk::findings;
use crate::desk::frame::Desk;
use crate::kit::form::FormState;
use crate::kit::{Fields, PageContext, PageError};

pub(super) struct LostBooking {
    id: ReservationId,
    /// One for each payment or saved card. None once it is replaced.
    findings: Vec<FindingDetails>,
}

#[derive(Serialize)]
pub(super) struct LostView {
    id: String,
    number: String,
    paid: Option<Money>,
    held_rooms: Vec<String>,
}

impl LostBooking {
    pub async fn read(context: &PageContext, desk: &Desk, id: ReservationId) -> Result<Self, PageError> {
        let open = context.find(&desk.call, ListHotelFindings { hotel: desk.hotel.id }).await?;
        let findings = open.into_iter().filter(|one| one.finding.reservation == id).collect();
        Ok(Self { id, findings })
    }

    /// Whether staff has booked it again, refunded it or resolved it.
    pub fn is_settled(&self) -> bool {
        self.findings.is_empty()
    }

    fn held_rooms(&self) -> &[BookedRooms] {
        self.findings.iter().map(|one| &one.held_rooms[..]).find(|held| !held.is_empty()).unwrap_or_default()
    }

    /// Gives an empty form its rooms, each with its first rate and two guests, because the bank knows neither. The form has one pair of
    /// dates, so rooms with other dates than the first are only [listed](LostView).
    pub fn add_stay(&self, fields: &mut Fields, desk: &Desk) {
        let Some(&BookedRooms { check_in, check_out, .. }) = self.held_rooms().first() else { return };
        let mut add = |name: &str, value: String| fields.0.push((name.to_owned(), value));
        add("check_in", check_in.to_string());
        add("check_out", check_out.to_string());
        let rooms: Vec<_> = (self.held_rooms().iter())
            .filter(|held| (held.check_in, held.check_out) == (check_in, check_out))
            .filter_map(|held| {
                let room_type = desk.hotel.room_types.iter().find(|one| one.id == held.room_type)?;
                Some((room_type, held.rooms))
            })
            .collect();
        if let [(room_type, count)] = rooms[..] {
            add("room_type", room_type.id.to_string());
            add("rooms", count.to_string());
            add("guests", (count * u32::from(room_type.sleeps.min(2))).to_string());
            return;
        }
        for (line, (room_type, count)) in rooms.into_iter().enumerate() {
            let rate = room_type.rate_plans.iter().find(|plan| plan.active);
            add(&format!("lines.{line}.rate"), rate.map(|plan| plan.id.to_string()).unwrap_or_default());
            add(&format!("lines.{line}.rooms"), count.to_string());
        }
    }

    /// The sum of its charges, in minor units. A booking that costs less would not accept them.
    pub fn paid(&self) -> i64 {
        self.findings.iter().filter_map(|one| one.captured).map(|sum| sum.amount).sum()
    }

    /// Fills an empty form with its guest. Staff can type what is not found.
    pub async fn fill(&self, context: &PageContext, form: &mut FormState) {
        let Some(first) = self.findings.first() else { return };
        let Some((guest, language)) = context.site.dependencies.lost_guests.guest(first).await else {
            return;
        };
        form.fill("/name", guest.name);
        form.fill("/email", guest.email.unwrap_or_default());
        if let Some(language) = Language::of_tag(&language) {
            form.fill("/language", language.code());
        }
    }

    pub fn view(&self, context: &PageContext, desk: &Desk) -> LostView {
        LostView {
            id: self.id.to_string(),
            number: BookingNumber::from(self.id).to_string(),
            held_rooms: findings::held_rooms(context, desk, self.held_rooms()),
            paid: (self.paid() > 0).then(|| Money::new(self.paid(), desk.hotel.currency)),
        }
    }
}
