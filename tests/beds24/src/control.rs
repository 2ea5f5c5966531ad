//! The control API: the actions of the hotel and the portals, and the test's view of the state.

use jiff::civil::Date;
use serde_json::{Value, json};

use crate::account::Account;
use crate::calendar::{PRICES, Room};
use crate::http::{dates, field, merged};

const FIRST_PROPERTY: u64 = 1_001;
const FIRST_ROOM: u64 = 50_001;

impl Account {
    /// Performs one of the actions that the README lists.
    ///
    /// # Errors
    /// The reason, if the action is invalid or refused.
    pub fn control(&mut self, now_ms: i64, name: &str, body: &Value) -> Result<Value, String> {
        match name {
            "property" => return self.add_property(body),
            "room" => return self.change_room(body),
            "invite" => return Ok(json!({ "code": self.tokens.invite(now_ms, field(body, "scopes")?) })),
            "book" => return self.book(now_ms, body),
            "modify" => return self.modify(now_ms, body),
            "cancel" => return self.cancel(now_ms, body),
            "bookings" => return Ok(self.bookings.values().map(|booking| booking.fields.clone()).collect()),
            "calendar" => return self.days(body),
            "traffic" => {
                return Ok(merged(json!(self.traffic), &json!({ "creditsLeft": self.credits_left(now_ms) })));
            }
            "spend" => self.spend(now_ms, field(body, "credits")?),
            "hang" => self.hang = serde_json::from_value(body.clone()).map_err(|error| error.to_string())?,
            "edit" => {
                if let Some(errors) = self.write_room(now_ms, body, None).get("errors") {
                    return Err(errors.to_string());
                }
            }
            "webhook" => {
                let (url, header): (&str, Option<&str>) = (field(body, "url")?, field(body, "customHeader")?);
                let property =
                    self.properties.get_mut(&field(body, "propertyId")?).ok_or("unknown property")?;
                property["webhooks"] = json!({ "version": "twoNoPersonalData", "url": url, "customHeader": header.unwrap_or("") });
            }
            "settings" => {
                let limit = self.settings.credit_limit;
                let settings = serde_json::from_value(merged(json!(self.settings), body));
                self.settings = settings.map_err(|error| error.to_string())?;
                if self.settings.credit_limit != limit {
                    self.credits_reset_ms = now_ms;
                }
            }
            "faults" => self.faults = field(body, "next")?,
            "revoke" => {
                self.tokens.access.clear();
                if body["refreshTokens"] == true {
                    self.tokens.refresh.clear();
                }
            }
            _ => return Err(format!("unknown action: {name}")),
        }
        Ok(json!({}))
    }

    fn add_property(&mut self, given: &Value) -> Result<Value, String> {
        let property = FIRST_PROPERTY + self.properties.len() as u64;
        let rule =
            |id| json!({ "id": id, "name": format!("Price {id}"), "priceFor": { "type": "maxCapacity" } });
        let mut rooms = Vec::new();
        for given in field::<Vec<Value>>(given, "roomTypes")? {
            let id = FIRST_ROOM + self.rooms.len() as u64;
            let usual = json!({
                "id": id, "propertyId": property, "maxAdult": null, "maxChildren": null, "minStay": null, "maxStay": null,
                "restrictionStrategy": "firstNight", "priceRules": (1..=PRICES).map(rule).collect::<Value>(),
            });
            let shown = with_all_slots(merged(usual, &given));
            let mut room = Room::of(property);
            room.configure(&shown)?;
            self.rooms.insert(id, room);
            rooms.push(shown);
        }
        let own = json!({ "id": property, "account": { "ownerId": 1 }, "roomTypes": rooms });
        let shown = merged(given.clone(), &own);
        self.properties.insert(property, shown.clone());
        Ok(shown)
    }

    fn change_room(&mut self, changes: &Value) -> Result<Value, String> {
        let id: u64 = field(changes, "id")?;
        let room = self.rooms.get_mut(&id).ok_or("unknown room")?;
        let property = self.properties.get_mut(&room.property).expect("properties are never deleted");
        let mut listed = property["roomTypes"].as_array_mut().into_iter().flatten();
        let shown = listed.find(|shown| shown["id"] == id).expect("rooms are never deleted");
        let changed = with_all_slots(merged(shown.clone(), changes));
        room.configure(&changed)?;
        shown.clone_from(&changed);
        Ok(changed)
    }

    fn days(&self, body: &Value) -> Result<Value, String> {
        let room = self.rooms.get(&field(body, "roomId")?).ok_or("unknown room")?;
        let to: Date = field(body, "to")?;
        let days = dates(field(body, "from")?).take_while(|date| *date <= to);
        let show = |date| merged(room.show(date), &json!({ "date": date, "inventory": room.free(date) }));
        Ok(days.map(show).collect())
    }
}

/// Adds an empty price rule for each slot that a room does not use.
fn with_all_slots(mut room: Value) -> Value {
    if let Some(rules) = room["priceRules"].as_array_mut() {
        for id in 1..=PRICES {
            if !rules.iter().any(|rule| rule["id"] == id) {
                rules.push(json!({ "id": id, "name": "" }));
            }
        }
    }
    room
}
