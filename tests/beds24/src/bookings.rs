//! Bookings. Each is for one room type; a portal's booking of several rooms is a group under its first.

use jiff::civil::{Date, DateTime};
use serde_json::{Value, json};

use crate::account::Account;
use crate::calendar::number;
use crate::http::{Request, Response, admits, dates, field, merged, remove, utc};
use crate::tokens::Grant;

const FIRST_ID: u64 = 70_000_001;
const CHANNELS: [(&str, u32, &str); 3] =
    [("booking", 19, "Booking.com"), ("airbnb", 46, "Airbnb.com"), ("expedia", 14, "Expedia")];
const STATUSES: [&str; 6] = ["confirmed", "request", "new", "cancelled", "black", "inquiry"];
const PERSONAL: &str = "title firstName lastName email phone mobile fax company address city state postcode";
const FINANCIAL: &str = "price deposit tax commission rateDescription invoiceItems";

/// The fields that the stand-in acts on, and all fields as the API shows them.
pub(crate) struct Booking {
    pub id: u64,
    master: Option<u64>,
    property: u64,
    pub room: u64,
    quantity: i64,
    pub reference: String,
    pub status: String,
    pub arrival: Date,
    pub departure: Date,
    modified: DateTime,
    pub fields: Value,
}

impl Booking {
    fn nights(&self) -> impl Iterator<Item = Date> {
        dates(self.arrival).take_while(|night| *night < self.departure)
    }

    /// The portal's number, or else its own id.
    pub fn number(&self) -> String {
        if self.reference.is_empty() { self.id.to_string() } else { self.reference.clone() }
    }

    pub fn is_sale(&self) -> bool {
        matches!(&*self.status, "new" | "confirmed") && self.fields["subStatus"] != "waitlist"
    }

    /// The status under which it is listed.
    fn listed_status(&self) -> &str {
        if STATUSES.contains(&self.status.as_str()) { &self.status } else { "confirmed" }
    }

    /// Its fields in the API and in webhooks.
    fn shown(&self) -> Value {
        let mut shown = merged(self.fields.clone(), &self.fields["shown"]);
        remove(&mut shown, "shown");
        shown
    }

    fn rooms_taken(&self, room: u64, night: Date) -> i64 {
        let counts = room == self.room && !matches!(&*self.status, "cancelled" | "inquiry");
        if counts && (self.arrival..self.departure).contains(&night) { self.quantity } else { 0 }
    }
}

impl Account {
    pub(crate) fn list_bookings(
        &self,
        now_ms: i64,
        request: &Request,
        grant: &Grant,
    ) -> Result<Response, Response> {
        let query = request.query(
            "propertyId roomId id masterId apiReference status arrivalFrom arrivalTo departureFrom departureTo \
             modifiedFrom modifiedTo includeInvoiceItems includeInfoItems includeBookingGroup",
        )?;
        let (properties, rooms) = (query.all("propertyId")?, query.all("roomId")?);
        let (ids, masters, references) =
            (query.all("id")?, query.all("masterId")?, query.all("apiReference")?);
        let statuses = query.all::<String>("status")?;
        if statuses.iter().any(|status| !STATUSES.contains(&status.as_str())) {
            return Err(Response::invalid("status"));
        }
        let arrival = (query.one("arrivalFrom")?, query.one("arrivalTo")?);
        let mut departure = (query.one("departureFrom")?, query.one("departureTo")?);
        let modified = (query.time("modifiedFrom")?, query.time("modifiedTo")?);
        if [arrival, departure] == [(None, None); 2]
            && ids.is_empty()
            && masters.is_empty()
            && references.is_empty()
        {
            departure.0 = self.today(now_ms).yesterday().ok();
        }
        let matches = |booking: &&Booking| {
            between(modified, booking.modified)
                && between(arrival, booking.arrival)
                && between(departure, booking.departure)
                && admits(&properties, &booking.property)
                && admits(&rooms, &booking.room)
                && admits(&ids, &booking.id)
                && admits(&masters, &booking.master.unwrap_or(0))
                && admits(&references, &booking.reference)
                && (statuses.iter().any(|status| status == booking.listed_status())
                    || statuses.is_empty() && booking.status != "cancelled")
        };
        let parts = [
            (query.flag("includeInvoiceItems")?, "invoiceItems"),
            (query.flag("includeInfoItems")?, "infoItems"),
            (query.flag("includeBookingGroup")?, "bookingGroup"),
            (grant.allows("read", "bookings-personal"), PERSONAL),
            (grant.allows("read", "bookings-financial"), FINANCIAL),
        ];
        let found: Vec<_> = self.bookings.values().rev().filter(matches).collect();
        query.page("booking", self.settings.page_size, &found, |booking| {
            let mut shown = booking.shown();
            parts.iter().filter(|(is_shown, _)| !is_shown).for_each(|(_, names)| remove(&mut shown, names));
            shown
        })
    }

    pub(crate) fn book(&mut self, now_ms: i64, order: &Value) -> Result<Value, String> {
        let reference = field::<Option<&str>>(order, "reference")?.unwrap_or("");
        let channel: &str = field(order, "channel")?;
        let known = CHANNELS.into_iter().find(|(name, ..)| *name == channel);
        let (_, source_id, source) = known.unwrap_or((channel, 0, channel));
        let mut group = self.with_reference(reference);
        let mut added: Vec<Booking> = Vec::new();
        for (id, given) in (FIRST_ID + self.bookings.len() as u64..).zip(field::<Vec<Value>>(order, "rooms")?)
        {
            let usual = json!({
                "id": id, "masterId": group.first(), "bookingGroup": null, "status": "new", "subStatus": "none", "roomQty": 1,
                "channel": channel, "apiSourceId": source_id, "apiSource": source, "apiReference": reference,
                "numAdult": 2, "numChild": 0, "firstName": "Ada", "lastName": "Lovelace", "phone": "", "country2": null,
                "email": format!("guest{}@portal.example", group.first().unwrap_or(&id)), "comments": "", "lang": "en",
                "deposit": 0, "tax": 0, "commission": 0, "rateDescription": "", "invoiceItems": [], "infoItems": [],
                "bookingTime": format!("{}Z", utc(now_ms)),
            });
            let mut booking = self.read_booking(now_ms, merged(usual, &given))?;
            let room = &self.rooms[&booking.room];
            let needed = |night| {
                added.iter().chain([&booking]).map(|one| one.rooms_taken(booking.room, night)).sum::<i64>()
            };
            if order["force"] != true && booking.nights().any(|night| room.free(night) < needed(night)) {
                return Err("sold out".to_owned());
            }
            if given["price"].is_null() {
                let price: f64 =
                    booking.nights().filter_map(|night| room.show(night)["price1"].as_f64()).sum();
                booking.fields["price"] = number((price * booking.quantity as f64 * 100.0).round() / 100.0);
            }
            group.push(id);
            added.push(booking);
        }
        let ids: Vec<u64> = added.iter().map(|booking| booking.id).collect();
        added.into_iter().for_each(|booking| self.store(booking));
        for id in group.iter().filter(|_| group.len() > 1) {
            let member = self.bookings.get_mut(id).expect("stored above");
            member.fields["bookingGroup"] = json!({ "master": group[0], "ids": group });
        }
        ids.iter().for_each(|id| self.announce(*id));
        Ok(json!({ "ids": ids }))
    }

    pub(crate) fn modify(&mut self, now_ms: i64, changes: &Value) -> Result<Value, String> {
        let id: u64 = field(changes, "id")?;
        let fields = self.bookings.get(&id).ok_or("unknown booking")?.fields.clone();
        self.store(self.read_booking(now_ms, merged(fields, changes))?);
        self.announce(id);
        Ok(self.bookings[&id].fields.clone())
    }

    pub(crate) fn cancel(&mut self, now_ms: i64, order: &Value) -> Result<Value, String> {
        let ids = self.with_reference(field(order, "reference")?);
        for id in &ids {
            let usual = json!({ "id": id, "status": "cancelled", "price": 0, "commission": 0 });
            let mut changes = merged(usual, order);
            remove(&mut changes, "reference");
            self.modify(now_ms, &changes)?;
        }
        if ids.is_empty() { Err("unknown booking".to_owned()) } else { Ok(json!({ "ids": ids })) }
    }

    fn with_reference(&self, reference: &str) -> Vec<u64> {
        self.bookings
            .values()
            .filter(|booking| !reference.is_empty() && booking.reference == reference)
            .map(|booking| booking.id)
            .collect()
    }

    fn read_booking(&self, now_ms: i64, mut fields: Value) -> Result<Booking, String> {
        let room = field(&fields, "roomId")?;
        let property = self.rooms.get(&room).ok_or("unknown room")?.property;
        fields["propertyId"] = property.into();
        fields["modifiedTime"] = format!("{}Z", utc(now_ms)).into();
        if fields["status"] != "cancelled" {
            fields["cancelTime"] = Value::Null;
        } else if fields["cancelTime"].is_null() {
            fields["cancelTime"] = fields["modifiedTime"].clone();
        }
        let id = field(&fields, "id")?;
        complete_items(id, &mut fields);
        Ok(Booking {
            id,
            master: field(&fields, "masterId")?,
            property,
            room,
            quantity: field(&fields, "roomQty")?,
            reference: field(&fields, "apiReference")?,
            status: field(&fields, "status")?,
            arrival: field(&fields, "arrival")?,
            departure: field(&fields, "departure")?,
            modified: utc(now_ms),
            fields,
        })
    }

    fn store(&mut self, booking: Booking) {
        let replaced = self.bookings.remove(&booking.id);
        for (booking, sign) in replaced.iter().map(|old| (old, -1)).chain([(&booking, 1)]) {
            let room = self.rooms.get_mut(&booking.room).expect("rooms are never deleted");
            for night in booking.nights() {
                room.days.entry(night).or_default().booked += sign * booking.rooms_taken(booking.room, night);
            }
        }
        self.bookings.insert(booking.id, booking);
    }

    /// Queues the webhook of the booking's property, in version 2 without personal data.
    fn announce(&mut self, id: u64) {
        let webhook = &self.properties[&self.bookings[&id].property]["webhooks"];
        let Some(url) = webhook["url"].as_str() else { return };
        let fields = self.bookings[&id].shown();
        let mut booking = fields.clone();
        remove(&mut booking, &format!("{PERSONAL} invoiceItems infoItems"));
        if let Some(booking) = booking.as_object_mut() {
            booking.retain(|_, value| !value.is_null());
        }
        let body = json!({
            "timeStamp": fields["modifiedTime"], "booking": booking, "infoItems": fields["infoItems"],
            "invoiceItems": fields["invoiceItems"], "messages": [], "retries": 0,
        });
        let custom =
            webhook["customHeader"].as_str().unwrap_or("").lines().filter_map(|line| line.split_once(':'));
        let headers = custom.chain([("content-type", "application/json")]);
        let headers = headers.map(|(name, value)| (name.to_owned(), value.trim().to_owned())).collect();
        let request =
            Request { method: "POST".to_owned(), url: url.to_owned(), headers, body: body.to_string() };
        if self.settings.record {
            self.traffic.exchanges.push(json!({ "webhook": request }));
        }
        self.webhooks.push(request);
    }
}

/// Gives each invoice item and info item the fields that it lacks. A payment has a quantity of -1, so its total is negative.
fn complete_items(booking: u64, fields: &mut Value) {
    for (id, item) in (booking * 100..).zip(fields["invoiceItems"].as_array_mut().into_iter().flatten()) {
        let quantity = item["qty"].as_f64().unwrap_or(if item["type"] == "payment" { -1.0 } else { 1.0 });
        let total = item["amount"].as_f64().map(|amount| number((quantity * amount * 100.0).round() / 100.0));
        let usual = json!({
            "id": id, "bookingId": booking, "description": "", "status": "", "vatRate": 0, "qty": number(quantity), "lineTotal": total,
        });
        *item = merged(usual, item);
    }
    for (id, item) in (booking * 100..).zip(fields["infoItems"].as_array_mut().into_iter().flatten()) {
        *item = merged(json!({ "id": id, "bookingId": booking, "text": "" }), item);
    }
}

fn between<T: Ord>((after, before): (Option<T>, Option<T>), value: T) -> bool {
    after.is_none_or(|after| value > after) && before.is_none_or(|before| value < before)
}
